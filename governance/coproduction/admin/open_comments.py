"""A draft's open comments, from the page editor and from co-production, as far as the user may read them."""

from dataclasses import dataclass
from datetime import date

from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from governance.coproduction import selectors as coproduction_selectors
from governance.coproduction.admin.readable import list_readable_comments
from governance.coproduction.comments import Comment, name_speakers
from governance.coproduction.consultations.admin.circulations import get_circulations
from governance.core.permissions import validate_document_lead
from governance.documents.drafting import comments
from governance.models import Edition, FeedbackTheme
from governance.ui.base import get_current_person


@dataclass(frozen=True, slots=True)
class OpenComment:
    author: str
    day: date
    text: str


@dataclass(frozen=True, slots=True)
class CommentGroup:
    """The open comments that are dealt with at `url`."""

    place: str
    url: str
    comments: list[OpenComment]

    @property
    def authors(self) -> list[str]:
        return list(dict.fromkeys(comment.author for comment in self.comments))


@dataclass(frozen=True, slots=True)
class SubmissionWarnings:
    """The comments that have no answer, and the answers that the board will not see. Neither blocks submission."""

    comment_groups: list[CommentGroup]
    private_answers: list[FeedbackTheme]
    answers_url: str


def list_groups(edition: Edition, request: HttpRequest) -> list[CommentGroup]:
    groups = [_get_page_comments(edition, request), _get_unanswered(edition, request)]
    return [group for group in groups if group and group.comments]


def get_submission_warnings(edition: Edition, request: HttpRequest) -> SubmissionWarnings:
    private_answers = []
    if get_circulations(request).filter(edition=edition).exists():
        themes = coproduction_selectors.get_themes(edition, with_private=True)
        private_answers = list(themes.filter(is_private=True).exclude(response_type=""))
    return SubmissionWarnings(list_groups(edition, request), private_answers, _get_answers_url(edition))


def _get_page_comments(edition: Edition, request: HttpRequest) -> CommentGroup | None:
    if edition.page is None or not edition.page.specific.permissions_for_user(request.user).can_edit():
        return None
    listed = [
        OpenComment(str(comment.user), timezone.localdate(comment.created_at), comment.text)
        for comment in comments.list_open(edition)
    ]
    return CommentGroup("in the text", reverse("wagtailadmin_pages:edit", args=[edition.page_id]), listed)


def _get_unanswered(edition: Edition, request: HttpRequest) -> CommentGroup | None:
    by = get_current_person(request)
    if by is None or validate_document_lead(edition.document, by):
        return None
    listed = [_describe(comment) for comment in list_readable_comments(edition, request) if comment.is_open]
    return CommentGroup("under Co-production", _get_answers_url(edition), listed)


def _get_answers_url(edition: Edition) -> str:
    return reverse("governance_admin:edition-people", args=[edition.pk])


def _describe(comment: Comment) -> OpenComment:
    author = comment.reviewer or "; ".join(name_speakers(comment))
    return OpenComment(author, comment.said_on, comment.text)

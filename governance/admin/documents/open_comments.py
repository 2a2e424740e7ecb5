"""A draft's open comments, from the page editor and from circulations, as far as the user may read them."""

from dataclasses import dataclass
from datetime import date

from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from governance.admin.consultations.circulations import get_circulations
from governance.documents.drafting import comments
from governance.models import ConsultationComment, Edition
from signpost.dates import format_date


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


def list_groups(edition: Edition, request: HttpRequest) -> list[CommentGroup]:
    groups = [_get_page_comments(edition, request), *_list_circulations(edition, request)]
    return [group for group in groups if group and group.comments]


def _get_page_comments(edition: Edition, request: HttpRequest) -> CommentGroup | None:
    if edition.page is None or not edition.page.specific.permissions_for_user(request.user).can_edit():
        return None
    listed = [
        OpenComment(str(comment.user), timezone.localdate(comment.created_at), comment.text)
        for comment in comments.list_open(edition)
    ]
    return CommentGroup("in the text", reverse("wagtailadmin_pages:edit", args=[edition.page_id]), listed)


def _list_circulations(edition: Edition, request: HttpRequest) -> list[CommentGroup]:
    return [
        CommentGroup(
            f"on the draft circulated on {format_date(circulation.opens_on)}",
            reverse("circulations_admin:detail", args=[circulation.pk]),
            [_describe(comment) for comment in circulation.comments.pending().select_related("reviewer")],
        )
        for circulation in get_circulations(request).filter(edition=edition)
    ]


def _describe(comment: ConsultationComment) -> OpenComment:
    author = comment.reviewer.name if comment.reviewer else "A reviewer"
    return OpenComment(author, comment.received_on, comment.text)

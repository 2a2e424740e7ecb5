"""A draft's comments and answers, as far as the user may read them."""

from dataclasses import replace

from django.db.models import QuerySet
from django.http import HttpRequest

from governance.coproduction.comments import Comment, Source, list_comments
from governance.core.redaction.permissions import can_read_draft, private_pages
from governance.core.redaction.private_answers import can_read_private
from governance.models import Edition


def get_editions(request: HttpRequest) -> QuerySet[Edition]:
    """Return the editions that are not private to this user."""
    return Edition.objects.exclude(page__in=private_pages(request.user)).select_related("document__overseen_by")


def list_readable_comments(edition: Edition, request: HttpRequest) -> list[Comment]:
    """Return the comments. Only those who may open the draft's circulations get theirs, and private answers."""
    if not can_read_draft(edition, request.user):
        return []
    comments = list_comments(edition)
    if can_read_private(edition, request.user):
        return comments
    return [_drop_private_answers(comment) for comment in comments if comment.source != Source.CIRCULATION]


def _drop_private_answers(comment: Comment) -> Comment:
    return replace(comment, themes=tuple(theme for theme in comment.themes if not theme.is_private))

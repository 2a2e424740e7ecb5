"""Find the comments and replies made in Wagtail's page editor, on any type of page.

Wagtail also keeps their text in the page's log and revisions, even after they are edited or deleted.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from wagtail.models import Comment, CommentReply, PageLogEntry

from signpost.database.erasure import ERASED


@dataclass(frozen=True, slots=True)
class PageComment:
    """One version of a comment or reply."""

    page_id: int
    author_id: int | None
    author: str
    text: str
    at: datetime


def find_comments() -> list[PageComment]:
    """Return the current, earlier and deleted comments on every page, oldest first."""
    found: dict[tuple[int, int | None, str], PageComment] = {}
    for comment in sorted(_iter_versions(), key=lambda comment: comment.at):
        if comment.text != ERASED:
            found.setdefault((comment.page_id, comment.author_id, comment.text), comment)
    return list(found.values())


def _iter_versions() -> Iterator[PageComment]:
    log = PageLogEntry.objects.filter(action__startswith="wagtail.comments.", data__has_key="comment")
    sources = (
        (Comment.objects.all(), "page_id", "text", "created_at"),
        (CommentReply.objects.all(), "comment__page_id", "text", "created_at"),
        # Other entries quote the same text, but name whoever resolved or deleted it.
        (log.filter(action__regex=r"\.(create|edit)"), "page_id", "data", "timestamp"),
    )
    for rows, page, content, at in sources:
        columns = (page, "user_id", content, at, "user__first_name", "user__last_name", "user__email")
        for page_id, user_id, value, moment, first_name, last_name, email in rows.values_list(*columns):
            text = value if isinstance(value, str) else value.get("reply", value["comment"])["text"]
            author = f"{first_name} {last_name} ({email})".strip() if email else "a deleted account"
            yield PageComment(page_id, user_id, author, text, moment)

"""Find and rewrite the comments and replies made in Wagtail's page editor, on any type of page.

Wagtail also keeps their text in the page's log and revisions, even after they are edited or deleted.
"""

import hashlib
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import QuerySet
from wagtail.models import COMMENTS_RELATION_NAME, Comment, CommentReply, PageLogEntry, Revision

from governance.privacy.hiding.columns import ERASED


@dataclass(frozen=True, slots=True)
class PageComment:
    """One version of a comment or reply."""

    page_id: int
    author_id: int | None
    author: str
    text: str
    at: datetime

    @property
    def key(self) -> str:
        """An identifier for the text. A deleted comment has no ID."""
        return hashlib.sha256(self.text.encode()).hexdigest()


def find_comments(page_ids: Collection[int] | None = None) -> list[PageComment]:
    """Return the current, earlier and deleted comments on these pages, or on all, oldest first."""
    found: dict[tuple[int, int | None, str], PageComment] = {}
    for comment in sorted(_iter_versions(page_ids), key=lambda comment: comment.at):
        if comment.text != ERASED:
            found.setdefault((comment.page_id, comment.author_id, comment.text), comment)
    return list(found.values())


def _get_log_entries() -> QuerySet:
    return PageLogEntry.objects.filter(action__startswith="wagtail.comments.", data__has_key="comment")


def _iter_versions(page_ids: Collection[int] | None) -> Iterator[PageComment]:
    log = _get_log_entries()
    sources = (
        (Comment.objects.all(), "page_id", "text", "created_at"),
        (CommentReply.objects.all(), "comment__page_id", "text", "created_at"),
        # Other entries quote the same text, but name whoever resolved or deleted it.
        (log.filter(action__regex=r"\.(create|edit)"), "page_id", "data", "timestamp"),
    )
    for queryset, page, content, at in sources:
        rows = queryset if page_ids is None else queryset.filter(**{f"{page}__in": page_ids})
        columns = (page, "user_id", content, at, "user__first_name", "user__last_name", "user__email")
        for page_id, user_id, value, moment, first_name, last_name, email in rows.values_list(*columns):
            text = value if isinstance(value, str) else value.get("reply", value["comment"])["text"]
            author = f"{first_name} {last_name} ({email})".strip() if email else "a deleted account"
            yield PageComment(page_id, user_id, author, text, moment)


def rewrite_comments(page_id: int, rewrite: Callable[[str], str]) -> None:
    """Apply `rewrite` to every copy of the page's comments and replies. Call inside an action's transaction."""
    for rows in (Comment.objects.filter(page=page_id), CommentReply.objects.filter(comment__page=page_id)):
        for pk, text in rows.values_list("pk", "text"):
            rows.filter(pk=pk).update(text=rewrite(text))
    entries = _get_log_entries().filter(page_id=page_id)
    for pk, data in entries.values_list("pk", "data"):
        if _rewrite_copies([data["comment"], data.get("reply", {})], rewrite):
            entries.filter(pk=pk).update(data=data)
    for revision in Revision.page_revisions.filter(object_id=str(page_id)):
        comments = revision.content.get(COMMENTS_RELATION_NAME, [])
        replies = [reply for comment in comments for reply in comment.get("replies", ())]
        if _rewrite_copies([*comments, *replies], rewrite):
            Revision.objects.filter(pk=revision.pk).update(content=revision.content)


def _rewrite_copies(copies: Collection[dict[str, Any]], rewrite: Callable[[str], str]) -> bool:
    """Rewrite serialized comments in place, and return whether any changed."""
    changed = [copy for copy in copies if "text" in copy and rewrite(copy["text"]) != copy["text"]]
    for copy in changed:
        copy["text"] = rewrite(copy["text"])
    return bool(changed)

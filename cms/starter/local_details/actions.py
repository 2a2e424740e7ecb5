"""Save local details into the pages that ask for them."""

from collections import defaultdict
from collections.abc import Iterable
from typing import Any

from wagtail.models import Page

from cms.starter.actions import publish_or_submit
from cms.starter.local_details.answers import set_answer
from cms.starter.local_details.selectors import LocalDetail
from cms.starter.selectors import StarterPage
from search.indexing import outbox
from signpost.transactions import batch_transaction


def save_answers(changes: Iterable[tuple[LocalDetail, str]], *, by: Any) -> set[int]:
    """Save one revision of each page that asks a changed question, and return the IDs of those pages."""
    starters: dict[int, StarterPage] = {}
    answers: dict[int, dict[str, str]] = defaultdict(dict)
    for detail, html in changes:
        for place in detail.places:
            page_id = place.starter.page.pk
            starters[page_id] = place.starter
            answers[page_id][detail.question] = html
    with outbox.defer_indexing():
        for page_id, starter in starters.items():
            with batch_transaction():
                _save_page(starter, answers[page_id], by)
    return set(starters)


def _save_page(starter: StarterPage, answers: dict[str, str], by: Any) -> None:
    """Publish or submit the page, unless that would also publish a draft that nobody has finished."""
    page = Page.objects.get(pk=starter.page.pk).specific
    is_draft = page.has_unpublished_changes or not page.live
    is_edited = page.latest_revision_id != starter.record.revision_id
    draft = page.get_latest_revision_as_object()
    body = list(draft.body.raw_data)
    for question, html in answers.items():
        set_answer(body, question, html)
    draft.body = body
    revision = draft.save_revision(user=by, log_action=True, clean=not is_draft)
    # New starter text keeps the answers, so they do not count as edits that it would replace.
    if not is_edited:
        starter.record.revision = revision
        starter.record.save(update_fields=["revision"])
    if not is_draft:
        publish_or_submit(Page.objects.get(pk=page.pk).specific, by)

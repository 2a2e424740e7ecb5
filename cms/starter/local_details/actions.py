"""Save local details into the pages that ask for them."""

from collections import defaultdict
from collections.abc import Iterable
from functools import partial
from typing import Any

from cms.starter.actions import save_local_change
from cms.starter.local_details.answers import set_answer
from cms.starter.local_details.selectors import LocalDetail
from cms.starter.local_section import Block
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
                save_local_change(starter.page, partial(_set_answers, answers[page_id]), by=by)
    return set(starters)


def _set_answers(answers: dict[str, str], body: list[Block]) -> None:
    for question, html in answers.items():
        set_answer(body, question, html)

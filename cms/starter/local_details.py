"""Collect the questions that this site's starter pages still contain, and save the answers in those pages."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from wagtail.models import Revision

from cms.starter import answers
from cms.starter.actions import save_local_change
from cms.starter.answers import set_answer
from cms.starter.local_section import Block
from cms.starter.selectors import Progress, StarterPage
from localoffer.models import GuidePage
from search.indexing import outbox
from signpost.transactions import batch_transaction


@dataclass(frozen=True, slots=True)
class Place:
    """A page that asks a question, as its latest draft stands. `local_text` is the rest of its local section."""

    starter: StarterPage
    heading: str
    answer: str
    local_text: str = ""


@dataclass(frozen=True, slots=True)
class LocalDetail:
    question: str
    places: list[Place] = field(default_factory=list)

    @property
    def answer(self) -> str:
        return next((place.answer for place in self.places if place.answer), "")

    @property
    def pages_differ(self) -> bool:
        return len({place.answer for place in self.places}) > 1


def get_local_details(progress: Progress) -> list[LocalDetail]:
    """Return each question once. An editor's own notes, and prompts that an editor has deleted, are left out."""
    revisions = Revision.objects.in_bulk([starter.page.latest_revision_id for starter in progress.pages])
    details: dict[str, LocalDetail] = {}
    for starter in progress.pages:
        prompts = answers.read_prompts(starter.record.text)
        if not prompts:
            continue
        stored_body = revisions[starter.page.latest_revision_id].content["body"]
        body = list(GuidePage.body.field.to_python(stored_body).raw_data)
        local_text = _read_local_text(body)
        for block in body:
            for question in answers.get_questions(block):
                if block["value"] in prompts:
                    detail = details.setdefault(question, LocalDetail(question))
                    heading = answers.get_heading(body, question)
                    detail.places.append(Place(starter, heading, answers.get_answer(body, question), local_text))
    return list(details.values())


def _read_local_text(body: list[Block]) -> str:
    blocks = answers.get_other_local_blocks(body)
    return GuidePage(body=blocks).plain_text if blocks else ""


def save_answers(changes: Iterable[tuple[LocalDetail, str]], *, by: Any) -> set[int]:
    """Save one revision of each page that asks a changed question, and return the IDs of those pages."""
    starters: dict[int, StarterPage] = {}
    by_page: dict[int, dict[str, str]] = defaultdict(dict)
    for detail, html in changes:
        for place in detail.places:
            page_id = place.starter.page.pk
            starters[page_id] = place.starter
            by_page[page_id][detail.question] = html
    with outbox.defer_indexing():
        for page_id, starter in starters.items():
            with batch_transaction():
                save_local_change(starter.page, partial(_set_answers, by_page[page_id]), by=by)
    return set(starters)


def _set_answers(html_by_question: dict[str, str], body: list[Block]) -> None:
    for question, html in html_by_question.items():
        set_answer(body, question, html)

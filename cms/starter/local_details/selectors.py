"""Collect the questions that this site's starter pages still contain."""

from dataclasses import dataclass, field

from wagtail.models import Revision

from cms.starter.local_details import answers
from cms.starter.local_section import Block
from cms.starter.selectors import Progress, StarterPage
from localoffer.models import GuidePage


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

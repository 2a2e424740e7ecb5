"""Let a guide's owner answer the starter pages' questions, and include owners in subject access searches."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from django.utils.html import linebreaks, urlize

from cms.models import StarterRecord
from cms.starter import answers
from cms.starter.actions import change_page
from governance.models.hiding.matching import TextMatcher
from governance.privacy.subject_access import Period, SearchMatch
from localoffer.models import GuideCheck, GuideOwner, GuidePage


def list_open_questions(draft: GuidePage) -> list[str]:
    """Return the starter's unanswered questions. An editor's own notes are private, so they are left out."""
    record = StarterRecord.objects.filter(page=draft.pk).first()
    prompts = answers.read_prompts(record.text) if record else frozenset()
    body = list(draft.body.raw_data)
    notes = [block for block in body if block["type"] == "editor_note" and block["value"] in prompts]
    questions = dict.fromkeys(question for note in notes for question in answers.get_questions(note))
    return [question for question in questions if not answers.get_answer(body, question)]


def save_answers(guide: GuidePage, texts: Mapping[str, str], *, by: Any) -> None:
    def add_answers(draft: Any) -> None:
        body = list(draft.body.raw_data)
        for question, text in texts.items():
            answers.set_answer(body, question, linebreaks(urlize(text, autoescape=True)))
        draft.body = body

    change_page(guide, add_answers, by=by)


def find_matches(matchers: Sequence[TextMatcher], period: Period) -> Iterator[SearchMatch]:
    """Yield the details and answers of each owner with one of these names, which the answers do not contain."""
    removal = "Erasing the name deletes the owner and their address. Their answers then show only the post."
    for owner in GuideOwner.objects.all():
        if not any(matcher.is_in(f"{owner.name}, {owner.email}") for matcher in matchers):
            continue
        titles = ", ".join(owner.ownerships.values_list("guide__draft_title", flat=True))
        says = f"name: {owner.name}; email: {owner.email}; post: {owner.post}; guides: {titles}"
        yield SearchMatch(f"guideownership:{owner.pk}", "guide owner’s details", "", says, removal=removal)
        for check in owner.checks.filter(answered_on__range=period).select_related("guide"):
            entered = check.answered_on.isoformat()
            yield SearchMatch(f"guidecheck:{check.pk}", "guide check", entered, _quote(check), removal=removal)


def _quote(check: GuideCheck) -> str:
    parts = [f"“{check.guide.draft_title}”: {check.verdict}", check.note, *check.local_answers.values()]
    return "; ".join(filter(None, parts))

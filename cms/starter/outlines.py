"""Outlines: starter guides that need the council's own facts before they are worth publishing."""

from django.core.exceptions import ValidationError
from django.urls import reverse
from wagtail.models import Page

from cms.models import StarterRecord
from cms.starter import files
from cms.starter.answers import get_answer, get_questions, read_prompts
from cms.starter.files import read_outline_keys
from cms.starter.selectors import StarterPage
from localoffer.coverage.selectors import Outline
from localoffer.models import GuidePage


def needs_answers(starter: StarterPage) -> bool:
    """Return whether the page is an outline whose latest draft still has a prompt with no answer."""
    if starter.file.key not in read_outline_keys():
        return False
    return _has_unanswered_prompt(starter.page.get_latest_revision_as_object(), starter.record)


def validate_outline(page: Page) -> list[ValidationError]:
    """Refuse an outline with an unanswered prompt. One that is already live can still be corrected."""
    if not isinstance(page, GuidePage):
        return []
    record = StarterRecord.objects.filter(page=page.pk, page__live=False, key__in=read_outline_keys()).first()
    if record is None or not _has_unanswered_prompt(page, record):
        return []
    message = f"“{page.title}” is an outline. Enter its local details before you publish it."
    return [ValidationError(message, code="outline")]


def find_unfinished_outlines() -> list[Outline]:
    """Return the outlines that are not yet added, not published, or published without their answers."""
    records = StarterRecord.objects.filter(key__in=read_outline_keys()).select_related("page")
    records_by_key = {record.key: record for record in records}
    outlines = []
    for file in files.read_files():
        if file.key not in read_outline_keys():
            continue
        record = records_by_key.get(file.key)
        codes = tuple(file.fields["statutory"])
        if record is None:
            outlines.append(Outline(file.fields["title"], codes, reverse("starter:index")))
        elif record.page and (not record.page.live or _has_unanswered_prompt(record.page.specific, record)):
            url = reverse("starter:review", args=[record.pk])
            outlines.append(Outline(record.page.draft_title, codes, url, record.page.pk))
    return outlines


def _has_unanswered_prompt(page: Page, record: StarterRecord) -> bool:
    """An editor who writes the facts straight into the page deletes the prompt. Their own notes do not count."""
    body = list(page.body.raw_data)
    prompts = read_prompts(record.text)
    asked = [question for block in body for question in get_questions(block) if block["value"] in prompts]
    return not all(get_answer(body, question) for question in asked)

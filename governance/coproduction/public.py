"""The public record of what people said, and what was done."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from urllib.parse import quote

from bs4 import BeautifulSoup
from django.db.models import prefetch_related_objects
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils import timezone
from django.views.decorators.http import require_safe

from governance.coproduction import selectors
from governance.coproduction.sections import Section, find_section
from governance.core.files import snapshot_html
from governance.documents import approval_status
from governance.models import Document, Edition, FeedbackTheme, Paper, PlanAction
from governance.plan import selectors as plan_selectors
from governance.ui.public.slugs import get_by_slug

_OPENING_WORDS = 8


@dataclass(frozen=True, slots=True)
class Response:
    """An answered theme. It quotes and links to only what the public may read."""

    theme: FeedbackTheme
    section_url: str
    action: PlanAction | None
    changed_section: Section | None = None
    # The date that a "We will" answer has missed.
    missed_on: date | None = None


@dataclass(frozen=True, slots=True)
class PublicRecord:
    record: selectors.CoproductionRecord
    responses: list[Response]


@dataclass(frozen=True, slots=True)
class _PublicText:
    """An edition's latest public text. It has every change that was answered before `complete_before`."""

    html: str
    url: str
    complete_before: date = date.max


def list_public_records() -> list[PublicRecord]:
    """Return the record of each edition that has a public one, the newest first."""
    editions = selectors.editions_with_public_record().order_by("-pk")
    records = selectors.list_records([edition for edition in editions if not edition.is_withheld])
    responses = defaultdict(list)
    for response in build_responses(theme for record in records for theme in record.themes):
        responses[response.theme.edition_id].append(response)
    return [PublicRecord(record, responses[record.edition.pk]) for record in records]


def build_responses(themes: Iterable[FeedbackTheme]) -> list[Response]:
    """Return a response for each theme that has been answered. Their editions share the queries."""
    answered = [theme for theme in themes if theme.response_type]
    texts = _find_public_texts({theme.edition_id for theme in answered if theme.section})
    actions = plan_selectors.public_actions({theme.action_id for theme in answered if theme.action_id})
    responses = [
        _build_response(theme, texts.get(theme.edition_id), actions.get(theme.action_id or 0)) for theme in answered
    ]
    missed = _find_missed_dates(responses)
    return [replace(response, missed_on=missed.get(response.theme.pk)) for response in responses]


def _find_missed_dates(responses: list[Response]) -> dict[int, date]:
    """By theme ID. The date of an action that is not public is left out."""
    dated = [response.theme for response in responses if response.theme.due_on or response.action]
    ids = [theme.pk for theme in dated if theme.response_type == FeedbackTheme.ResponseType.WILL]
    today = timezone.localdate()
    past_due = selectors.list_overdue_promises(selectors.find_possibly_due_promises(today).filter(pk__in=ids), today)
    return {promise.theme.pk: promise.due_on for promise in past_due if promise.is_late}


def _build_response(theme: FeedbackTheme, text: _PublicText | None, action: PlanAction | None) -> Response:
    if text is None or not theme.section:
        return Response(theme, "", action)
    section = find_section(text.html, theme.section)
    url = f"{text.url}#:~:text={_build_text_fragment(theme.section, section)}"
    if theme.response_type != FeedbackTheme.ResponseType.DID:
        return Response(theme, url, action)
    if theme.responded_on and theme.responded_on >= text.complete_before:
        return Response(theme, "", action)
    return Response(theme, url, action, section)


def _build_text_fragment(name: str, section: Section | None) -> str:
    """A snapshot's headings have no IDs and cannot be changed. A repeated one is found by the words that follow it."""
    if section is None or section.heading == name:
        return _quote(name)
    opening = next(BeautifulSoup(section.html, "html.parser").stripped_strings, "")
    words = " ".join(opening.split()[:_OPENING_WORDS])
    return f"{_quote(section.heading)},-{_quote(words)}" if words else _quote(section.heading)


def _quote(text: str) -> str:
    return quote(text, safe="").replace("-", "%2D")  # a text fragment reserves "-"


def _find_public_texts(edition_ids: set[int]) -> dict[int, _PublicText]:
    """Map each ID to the approved text or, failing that, the latest board paper's, if either is public."""
    editions = Edition.objects.filter(pk__in=edition_ids).select_related("document")
    accesses = approval_status.get_public_access_by_edition(editions)
    approved = {pk: access.pin for pk, access in accesses.items() if access.pin}
    papers = Paper.objects.public().filter(pin__edition__in=edition_ids - approved.keys()).order_by("pin_id", "pk")
    latest = {paper.pin.edition_id: paper for paper in papers.select_related("pin") if paper.pin}
    drafts = {pk: paper.pin for pk, paper in latest.items() if paper.pin}
    pins = [*approved.values(), *drafts.values()]
    prefetch_related_objects(pins, "files", "edition__document", "edition__page")

    texts = {}
    for pk, pin in approved.items():
        texts[pk] = _PublicText(snapshot_html.with_linked_images(pin), pin.edition.get_absolute_url())
    for pk, pin in drafts.items():
        url = reverse("governance:paper", args=[latest[pk].meeting_id, latest[pk].number])
        page = pin.edition.page
        is_latest = page is not None and page.latest_revision_id == pin.revision_id
        complete_before = date.max if is_latest else timezone.localdate(pin.pinned_at)
        texts[pk] = _PublicText(snapshot_html.with_linked_images(pin), url, complete_before)
    return texts


@require_safe
def record(request: HttpRequest, document: str, edition: str) -> HttpResponse:
    """Redirect to the edition's part of "You said, we did"."""
    parent = get_by_slug(document, Document.objects.all())
    public_edition: Edition = get_by_slug(edition, selectors.editions_with_public_record().filter(document=parent))
    return redirect(f"{reverse('you-said-we-did')}#edition-{public_edition.pk}", permanent=True)

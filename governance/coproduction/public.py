"""The public record of what people said, and what was done."""

from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from urllib.parse import quote

from bs4 import BeautifulSoup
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
    return [PublicRecord(record, get_responses(record.edition, record.themes)) for record in records]


def get_responses(edition: Edition, themes: Iterable[FeedbackTheme] | None = None) -> list[Response]:
    """Return the answered themes among `themes`, which defaults to the edition's published ones."""
    if themes is None:
        themes = selectors.get_themes(edition)
    answered = [theme for theme in themes if theme.response_type]
    if not answered:
        return []
    text = _find_public_text(edition) if any(theme.section for theme in answered) else None
    public_actions = plan_selectors.public_actions({theme.action_id for theme in answered if theme.action_id})
    responses = [_build_response(theme, text, public_actions.get(theme.action_id or 0)) for theme in answered]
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


def _find_public_text(edition: Edition) -> _PublicText | None:
    """Return the approved text or, failing that, the latest board paper's. None if neither is public."""
    if approved := approval_status.public_pin(edition):
        return _PublicText(snapshot_html.with_linked_images(approved), edition.get_absolute_url())
    paper = Paper.objects.filter(pin__edition=edition).public().order_by("pin_id", "pk").last()
    if paper is None or paper.pin is None:
        return None
    markup = snapshot_html.with_linked_images(paper.pin)
    url = reverse("governance:paper", args=[paper.meeting_id, paper.number])
    is_latest = edition.page is not None and edition.page.latest_revision_id == paper.pin.revision_id
    if is_latest:
        return _PublicText(markup, url)
    return _PublicText(markup, url, complete_before=timezone.localdate(paper.pin.pinned_at))


@require_safe
def record(request: HttpRequest, document: str, edition: str) -> HttpResponse:
    """Redirect to the edition's part of "You said, we did"."""
    parent = get_by_slug(document, Document.objects.all())
    public_edition: Edition = get_by_slug(edition, selectors.editions_with_public_record().filter(document=parent))
    return redirect(f"{reverse('you-said-we-did')}#edition-{public_edition.pk}", permanent=True)

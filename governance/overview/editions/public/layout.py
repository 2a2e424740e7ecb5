"""Lay out a document's text as a publication: a cover, contents, and priorities with their progress."""

from dataclasses import dataclass
from datetime import date

from bs4 import BeautifulSoup, Tag
from django.template.loader import render_to_string
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString, mark_safe

from governance.core.files import snapshot_html
from governance.documents.priorities import Priority, is_priorities_block, list_priorities
from governance.models import Pin
from governance.plan.public.presenters import Delivery, load_delivery
from governance.ui.public.cache import cache_as_public
from signpost.blocks.stream import Heading
from signpost.exports.cover import CoverParts, take_cover


@dataclass(frozen=True, slots=True)
class Layout:
    cover: CoverParts
    body: SafeString
    contents: list[Heading]


def lay_out_draft(markup: str) -> Layout:
    """Lay out a page's preview."""
    return _lay_out(markup, [], Delivery([], []))


@cache_as_public
def load_layout(pin_id: int, today: date, *, is_in_force: bool) -> Layout:
    """Lay out a snapshot. Only the text in force is being delivered, so only that shows progress."""
    pin = Pin.objects.select_related("edition__document").get(pk=pin_id)
    delivery = load_delivery(pin.edition.document_id, today) if is_in_force else Delivery([], [])
    return _lay_out(snapshot_html.with_linked_images(pin), list_priorities(pin), delivery)


def _lay_out(markup: str, priorities: list[Priority], delivery: Delivery) -> Layout:
    markup, contents = snapshot_html.with_contents(snapshot_html.mark_summary(markup))
    soup = BeautifulSoup(markup, "html.parser")
    cover = take_cover(soup)
    if priorities and not _find_blocks(soup):
        soup.insert(0, _parse(_render_block(priorities)))
    for block in _find_blocks(soup):
        _add_progress_to_cards(block, delivery)
    if not priorities:
        _add_progress_to_headings(soup, delivery)
    if len(contents) < snapshot_html.MIN_HEADINGS_FOR_CONTENTS:
        contents = []
    return Layout(cover, mark_safe(str(soup)), contents)  # noqa: S308 (sanitised before it was stored)


def _find_blocks(soup: BeautifulSoup) -> list[Tag]:
    return [tag for tag in soup.find_all("ol", recursive=False) if is_priorities_block(tag)]


def _render_block(priorities: list[Priority]) -> str:
    """Return cards for a text that has its priorities in ordinary paragraphs or headings."""
    rows = ((priority.title, priority.text) for priority in priorities)
    items = format_html_join("", "<li><strong>{}</strong><br>{}</li>", rows)
    return format_html("<h2>Priorities at a glance</h2><ol>{}</ol>", items)


def _add_progress_to_cards(block: Tag, delivery: Delivery) -> None:
    for card in block.find_all("li", recursive=False):
        title = card.find_all("strong")[0].get_text()
        card.append(_render_progress(title, delivery))
    if block.find(class_="live-progress"):
        block.insert_after(_parse(render_to_string("governance/documents/progress_note.html")))


def _add_progress_to_headings(soup: BeautifulSoup, delivery: Delivery) -> None:
    """A plan can be matched to the headings of a strategy that has no priorities."""
    for heading in soup.find_all("h2", recursive=False):
        heading.insert_after(_render_progress(heading.get_text(), delivery))


def _render_progress(title: str, delivery: Delivery) -> BeautifulSoup:
    context = {"title": title, "matched": delivery.matched_to(title)}
    return _parse(render_to_string("governance/documents/progress.html", context))


def _parse(markup: str) -> BeautifulSoup:
    return BeautifulSoup(markup.strip(), "html.parser")

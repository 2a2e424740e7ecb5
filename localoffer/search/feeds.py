"""A saved search as an Atom feed (RFC 4287)."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, time
from typing import Any

from django.db.models import Min
from django.utils.feedgenerator import Atom1Feed, get_tag_uri

from localoffer.lib.text import strip_control_characters
from localoffer.models import GuidePage, Kind, Service
from localoffer.search.query_string import QueryString, without_postcodes
from search.crisis.panel import Urgent
from search.pipeline.parameters import SearchParameters
from search.pipeline.run import SearchResponse, iter_full_matches
from search.query import Hit
from signpost.settable_clock import LONDON

AUTHOR = "The Local Offer"  # required by Atom
# Used when the creation date is unknown. It must be constant, or feed readers would show the entry as new again.
FALLBACK_DATE = datetime(2000, 1, 1, tzinfo=LONDON)


class Feed(Atom1Feed):
    """An Atom feed that strips characters which are invalid in XML. They often arrive in text pasted from PDFs."""

    def add_item(self, title: str, link: str, description: str, *more: Any, **named: Any) -> None:
        super().add_item(strip_control_characters(title), link, strip_control_characters(description), *more, **named)

    def add_item_elements(self, handler: Any, item: dict[str, Any]) -> None:
        # Django marks every summary as HTML, which a feed reader would render. Ours are plain text.
        super().add_item_elements(handler, item | {"description": None})
        handler.addQuickElement("summary", item["description"], {"type": "text"})


def render_feed(asked: SearchParameters, answer: SearchResponse, *, site: str, today: date) -> str:
    """Return all full matches as Atom, newest first. Crisis contacts come first and unaltered, as on the page."""
    query_string = QueryString.of(asked).shared
    atom = Feed(
        title=strip_control_characters(f"Local Offer: {_heading(asked, answer)}"),
        link=site + query_string.href,
        feed_url=site + query_string.feed,
        description="",
        author_name=AUTHOR,
        language="en-gb",
    )
    if answer.urgent:
        atom.add_item(
            title=answer.urgent.title,
            link=site + query_string.href,
            description=_format_contacts(answer.urgent),
            unique_id=get_tag_uri(site + query_string.href, None) + ":urgent",
            updateddate=datetime.combine(today, time(), LONDON),
        )
    hits = list(iter_full_matches(answer))
    added = _get_creation_dates(hits)
    for hit in sorted(hits, key=lambda hit: added.get(hit.id, FALLBACK_DATE), reverse=True):
        atom.add_item(
            title=hit.title,
            link=site + hit.url,
            description=hit.summary,
            unique_id=get_tag_uri(f"{site}/local-offer/{hit.id}", None),
            updateddate=added.get(hit.id, FALLBACK_DATE),
        )
    return atom.writeString("utf-8")


def _get_creation_dates(hits: Sequence[Hit]) -> Mapping[str, datetime]:
    """Return when each listing or guide was first added, by hit ID."""
    listing_ids = [hit.id for hit in hits if hit.kind in Kind.values]
    history = Service.history.filter(id__in=listing_ids).order_by()
    first_saves = history.values_list("id").annotate(Min("history_date"))
    listing_dates = {str(key): first for key, first in first_saves}

    guides = GuidePage.objects.in_english().filter(slug__in=[hit.id for hit in hits]).exclude(first_published_at=None)
    guide_dates = dict(guides.values_list("slug", "first_published_at"))
    return listing_dates | guide_dates


def _heading(asked: SearchParameters, answer: SearchResponse) -> str:
    """Return the feed's title. Anyone may see it in a feed reader, so it never repeats a crisis query."""
    if answer.urgent:
        return "search"
    return without_postcodes(asked.query) or "everything"


def _format_contacts(urgent: Urgent) -> str:
    contacts = urgent.relevant_contacts if urgent.is_emergency else (urgent.calm_contact,)
    lines = [urgent.full_instruction] if urgent.full_instruction else []
    for contact in contacts:
        details = filter(None, (contact.phone, contact.text, contact.url, contact.hours))
        lines.append(" ".join((f"{contact.name}:", *details)))
    return "\n".join(lines)

"""A saved search as an Atom feed (RFC 4287), so that a feed reader tells a family of what is new."""

from collections.abc import Mapping, Sequence
from datetime import date, datetime, time
from typing import Any

from django.db.models import Min
from django.utils.feedgenerator import Atom1Feed, get_tag_uri

from localoffer.lib.text import strip_control_characters
from localoffer.models import GuidePage, Kind, Service
from localoffer.search.query_string import Question, without_postcodes
from search.crisis.detection import Urgent
from search.lib.dates import LONDON
from search.pipeline.parameters import Asked
from search.pipeline.run import Answer, all_that_fits
from search.query import Hit

AUTHOR = "The Local Offer"  # Atom asks for one
# Of what nobody knows when it was added: a day that stays the same, or a reader would call it new again.
LONG_AGO = datetime(2000, 1, 1, tzinfo=LONDON)


class Feed(Atom1Feed):
    """An Atom feed without the characters that XML cannot hold: they come along with what is copied from a PDF."""

    def add_item(self, title: str, link: str, description: str, *more: Any, **named: Any) -> None:
        super().add_item(strip_control_characters(title), link, strip_control_characters(description), *more, **named)

    def add_item_elements(self, handler: Any, item: dict[str, Any]) -> None:
        # Django marks every summary as HTML, which a feed reader would render. Ours are plain text.
        super().add_item_elements(handler, item | {"description": None})
        handler.addQuickElement("summary", item["description"], {"type": "text"})


def feed(asked: Asked, answer: Answer, *, site: str, today: date) -> str:
    """All that fits a search, what was added last first. What to do in danger stands before them, unaltered, as on the page."""
    question = Question.of(asked).shared
    made = Feed(
        title=strip_control_characters(f"Local Offer: {_heading(asked, answer)}"),
        link=site + question.href,
        feed_url=site + question.feed,
        description="",
        author_name=AUTHOR,
        language="en-gb",
    )
    if answer.urgent:
        made.add_item(
            title=answer.urgent.title,
            link=site + question.href,
            description=_contacts(answer.urgent),
            unique_id=get_tag_uri(site + question.href, None) + ":urgent",
            updateddate=_morning(today),
        )
    hits = list(all_that_fits(answer))
    added = _added(hits)
    for hit in sorted(hits, key=lambda hit: added.get(hit.id, LONG_AGO), reverse=True):
        made.add_item(
            title=hit.title,
            link=site + hit.url,
            description=hit.summary,
            unique_id=get_tag_uri(f"{site}/local-offer/{hit.id}", None),
            updateddate=added.get(hit.id, LONG_AGO),
        )
    return made.writeString("utf-8")


def _added(hits: Sequence[Hit]) -> Mapping[str, datetime]:
    """When each listing and guide was first there, by the ids of their hits."""
    listings = Service.history.filter(id__in=[hit.id for hit in hits if hit.kind in Kind.values]).order_by()
    guides = GuidePage.objects.filter(slug__in=[hit.id for hit in hits]).exclude(first_published_at=None)
    return {
        **{str(key): first for key, first in listings.values_list("id").annotate(Min("history_date"))},
        **dict(guides.values_list("slug", "first_published_at")),
    }


def _heading(asked: Asked, answer: Answer) -> str:
    """A reader shows it to whoever looks: nothing of what somebody in danger wrote."""
    return "search" if answer.urgent else without_postcodes(asked.query) or "everything"


def _contacts(urgent: Urgent) -> str:
    return "\n".join(
        " ".join(filter(None, (f"{each.name}:", each.phone, each.text, each.url, each.hours)))
        for each in urgent.contacts
    )


def _morning(day: date) -> datetime:
    return datetime.combine(day, time(), LONDON)

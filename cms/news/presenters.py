"""News as cards and links, for templates."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from typing import Any

from django.core.paginator import Paginator
from django.urls import reverse
from django.utils import timezone
from wagtail.images.shortcuts import get_rendition_or_not_found

from cms.models import NewsPage
from cms.news import selectors
from governance.models import Consultation, Meeting
from localoffer.cards.card import ListingCard
from localoffer.listings.pictures import NO_PICTURE, Picture
from localoffer.topics.selectors import Entry, get_public_guides, get_public_services
from signpost import settable_clock
from signpost.blocks.media import ImageBlock
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_date

PER_PAGE = 20
CARD_RENDITION = "fill-480x320|format-webp"


@dataclass(frozen=True, slots=True)
class NewsList:
    cards: list[ListingCard]
    number: int
    pages: int


def get_news_url() -> str:
    """Return the path of the list of news, or "" if there is nothing to list."""
    index = selectors.find_index()
    return index.get_path() if index else ""


def list_headlines(shown: Iterable[Consultation]) -> list[Entry]:
    """Return the latest news, without any about the consultations that the page already shows."""
    return _load_headlines(settable_clock.today(), tuple(consultation.pk for consultation in shown))


@cache_until_changed
def _load_headlines(today: date, consultation_ids: tuple[int, ...]) -> list[Entry]:
    """`today` is only the cache key, because items grow old."""
    items = selectors.list_latest(without_consultations=consultation_ids)
    return [Entry(item.title, item.get_url(), "", note=format_date(item.published_on)) for item in items]


def build_list(number: str | None) -> NewsList:
    page = Paginator(selectors.select_for_cards(), PER_PAGE).get_page(number)
    return NewsList([_present_card(item) for item in page], page.number, page.paginator.num_pages)


def _present_card(item: NewsPage) -> ListingCard:
    picture = NO_PICTURE
    if item.image:
        picture = Picture(photo=get_rendition_or_not_found(item.image, CARD_RENDITION).url)
    return ListingCard(item.title, item.get_url(), picture, where=format_date(item.published_on), summary=item.summary)


def render_picture(item: NewsPage) -> Any:
    return ImageBlock().render({"image": item.image, "alt": item.image_alt, "caption": ""})


def list_links(item: NewsPage) -> list[Entry]:
    """Return the public ones among the listing, guide, consultation and meeting that the item points to."""
    links = []
    if item.listing_id:
        links += get_public_services((item.listing_id,))
    if item.guide_id:
        links += get_public_guides((item.guide_id,))
    if item.consultation_id:
        for consultation in Consultation.objects.public().filter(pk=item.consultation_id):
            if not consultation.is_withheld:
                links.append(_present_consultation(consultation))
    if item.meeting and (meeting := _find_meeting(item.meeting)):
        url = reverse("governance:meeting", args=[meeting.pk])
        links.append(Entry(str(meeting), url, "The meeting’s agenda and decisions."))
    return links


def _present_consultation(consultation: Consultation) -> Entry:
    verb = "Closes" if consultation.is_open else "Closed"
    summary = f"{verb} on {format_date(consultation.closes_on)}."
    return Entry(f"Consultation: {consultation.title}", consultation.get_absolute_url(), summary)


def _find_meeting(meeting: Meeting) -> Meeting | None:
    """Return the meeting, or the one that it was merged into."""
    return meeting.continued_as if meeting.is_discarded else meeting


def suggest_title(meeting: Meeting) -> str:
    return f"What {timezone.localdate(meeting.starts_at):%B}’s {meeting.body_name} meeting means for families"


@cache_until_changed
def list_meeting_news(meeting_id: int) -> list[Entry]:
    items = selectors.filter_by_meeting(NewsPage.objects.published().defer("body"), meeting_id)
    return [Entry(item.title, item.get_url(), item.summary) for item in items]

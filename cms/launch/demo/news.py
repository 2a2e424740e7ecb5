"""Invented news: a club, a consultation, a meeting, translations and one old item."""

from datetime import timedelta
from typing import Any

from django.utils import timezone

from cms.launch.demo.images import illustration
from cms.models import NewsIndexPage, NewsPage, SiteSettings
from cms.news.presenters import CARD_RENDITION, suggest_title
from cms.templating.metadata import PREVIEW_RENDITION
from governance.models import Consultation, Meeting
from governance.states import MeetingState
from localoffer.models import GuidePage, Service
from signpost.blocks.media import IMAGE_RENDITIONS

_INVENTED = "<p>This news is invented for the demonstration.</p>"


def load() -> None:
    site = SiteSettings.for_default_site()
    site.mailing_list_url = "https://example.org/send-newsletter"
    site.save()
    _add(
        "Read our guide to free, independent advice",
        "It says who you can talk to, and how they can help.",
        days_ago=120,
        picture="school",
        guide=GuidePage.objects.in_english().get(slug="free-independent-advice"),
    )
    meeting = Meeting.objects.filter(state=MeetingState.HELD, body__slug="send-and-ap-partnership-board").latest(
        "starts_at"
    )
    _add(
        suggest_title(meeting),
        "Read what the board discussed and decided. Nothing changes for your child’s support.",
        days_ago=(timezone.now() - meeting.starts_at).days,
        picture="meeting",
        meeting=meeting,
    )
    _add(
        "Some of our pages are now in Polish and Urdu",
        "Choose your language at the top of the page.",
        days_ago=10,
        picture="park",
    )
    _add(
        "Tell us about travel to school and college",
        "You can comment on one section or all of them. You do not need to give your name.",
        days_ago=1,
        picture="bus",
        consultation=Consultation.objects.public().latest("closes_on"),
    )
    _add(
        "More spaces at our quiet swim",
        "The pool has added spaces for families. Thank you to Tobi Wrenfield, who asked for them.",
        days_ago=0,
        picture="swimming",
        listing=Service.objects.get(slug="quiet-swim-with-hoist-and-pool-lift"),
    )


def _add(title: str, summary: str, *, days_ago: int, picture: str, **links: Any) -> None:
    image = illustration(picture)
    # So that the first visitor does not wait for them.
    image.get_renditions(CARD_RENDITION, PREVIEW_RENDITION, *IMAGE_RENDITIONS)
    published_at = timezone.now() - timedelta(days=days_ago)
    item = NewsPage(title=title, summary=summary, body=_INVENTED, image=image, image_alt=image.description, **links)
    item.first_published_at = published_at
    item.last_published_at = published_at
    NewsIndexPage.objects.get().add_child(instance=item)

"""Choose where an old address leads when its own page is not kept."""

from functools import cached_property

from django.conf import settings
from wagtail.models import Page

from cms.launch.site_import.old_urls import get_segments
from cms.launch.site_import.review.similar import SimilarPages
from cms.models import OldPage
from localoffer.models import LocalOfferPage, TopicPage
from signpost.caching.sites import get_home_page


class NearestPages:
    def __init__(self, *, only_live: bool = False) -> None:
        self._pages = Page.objects.filter(locale__language_code=settings.LANGUAGE_CODE)
        if only_live:
            self._pages = self._pages.live().public()
        self._usable_ids = set(self._pages.values_list("pk", flat=True))

    def find(self, old_page: OldPage) -> Page:
        """Return the guide or page on its subject, or else its topic's page, or else the Local Offer's front page."""
        similar = old_page.suggestion if old_page.title else self._find_by_address(old_page.url)
        if similar and similar.pk in self._usable_ids:
            return similar
        if old_page.topic and old_page.topic.current.pk in self._topic_pages:
            return self._topic_pages[old_page.topic.current.pk]
        return self._front_page

    def _find_by_address(self, url: str) -> Page | None:
        """A page that could not be read has only the end of its address to go by."""
        name = " ".join(get_segments(url)[-1:]).replace("-", " ").replace("_", " ")
        return self._pages.filter(pk=self._similar_pages.find(name)).first()

    @cached_property
    def _similar_pages(self) -> SimilarPages:
        return SimilarPages()

    @cached_property
    def _topic_pages(self) -> dict[int, Page]:
        """The first page for each topic, by the topic's ID."""
        pages = TopicPage.objects.filter(pk__in=self._pages.exact_type(TopicPage)).exclude(topic=None)
        return {page.topic.current.pk: page for page in pages.select_related("topic").defer("body").order_by("-path")}

    @cached_property
    def _front_page(self) -> Page:
        return self._pages.type(LocalOfferPage).first() or get_home_page()

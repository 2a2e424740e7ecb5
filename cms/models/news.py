"""News items and their index."""

from datetime import date, timedelta
from typing import Any

from django.db import models
from django.http import HttpRequest
from django.utils import timezone
from wagtail.admin.panels import FieldPanel, MultiFieldPanel
from wagtail.images import get_image_model_string
from wagtail.models import Page, PageManager
from wagtail.query import PageQuerySet

from search.documents import NEWS, OLD_NEWS
from signpost import settable_clock
from signpost.blocks import ContentField
from signpost.blocks.choosers import ImageChooser
from signpost.caching.page_tree import filter_public, get_page_tree
from signpost.pages.base import BasePage

# After this, an item leaves the home page, and search puts it last.
NEW_FOR = timedelta(weeks=6)


class NewsIndexPage(BasePage):
    """The list of news. Nothing links to it until there is an item."""

    template = "cms/news/index.html"
    page_description = "The list of news. Signpost creates it."
    max_count_per_parent = 1
    parent_page_types = ["cms.HomePage"]
    subpage_types = ["cms.NewsPage"]
    admin_default_ordering = "-latest_revision_created_at"
    is_searchable = False
    is_always_linked = True
    lists_children = True

    class Meta:
        verbose_name = "news list"

    def get_sitemap_urls(self, request: HttpRequest | None = None) -> list[dict[str, Any]]:
        if not get_page_tree().get_public(NewsPage):
            return []
        return super().get_sitemap_urls(request)


class NewsQuerySet(PageQuerySet):
    def published(self) -> "NewsQuerySet":
        """Return the items that anyone can read, newest first."""
        public = filter_public(self.filter(alias_of=None))
        items: NewsQuerySet = public.order_by("-first_published_at", "-pk")
        return items


class NewsPage(BasePage):
    """An announcement, dated on the day that it last went live. A correction does not change its date."""

    template = "cms/news/item.html"
    # `base_form_class` is set in CmsConfig.ready(), because the form imports the models.
    parent_page_types = ["cms.NewsIndexPage"]
    subpage_types: list[str] = []
    summary_field = "summary"
    picture_field = "image"
    is_article = True
    is_always_linked = True

    summary = models.TextField(
        max_length=300, help_text="One or two sentences for the home page. Give the date of any event or deadline."
    )
    image = models.ForeignKey(
        get_image_model_string(),
        verbose_name="picture",
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
    )
    image_alt = models.CharField(
        "alt text", max_length=200, blank=True, help_text="Describe the picture for people who cannot see it."
    )
    body = ContentField(blank=True)
    listing = models.ForeignKey(
        "localoffer.Service", null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    guide = models.ForeignKey(
        "localoffer.GuidePage", null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    consultation = models.ForeignKey(
        "governance.Consultation", null=True, blank=True, on_delete=models.SET_NULL, related_name="+"
    )
    meeting = models.ForeignKey(
        "governance.Meeting",
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="The meeting’s public page will link back. Mention only the decisions that it shows.",
    )

    objects = PageManager.from_queryset(NewsQuerySet)()

    content_panels = [
        *Page.content_panels,
        FieldPanel("summary", help_text="One or two sentences. Give the date of any event or deadline."),
        FieldPanel("image", widget=ImageChooser),
        "image_alt",
        "body",
        MultiFieldPanel(
            [FieldPanel("listing", permission="localoffer.view_service"), "guide", "consultation", "meeting"],
            heading="Links",
            help_text="Each link is shown only while its page is public.",
        ),
    ]
    promote_panels = ["slug", "seo_title", "search_description"]

    class Meta:
        verbose_name = "news item"

    def save(self, *args: Any, **kwargs: Any) -> Any:
        is_published_again = self.live and NewsPage.objects.not_live().filter(pk=self.pk).exists()
        if is_published_again:
            self.first_published_at = timezone.now()
        return super().save(*args, **kwargs)

    @property
    def published_on(self) -> date:
        """The item's date. One that is not live has today's."""
        if self.live and self.first_published_at:
            return timezone.localdate(self.first_published_at)
        return settable_clock.today()

    @property
    def is_old(self) -> bool:
        return settable_clock.today() - self.published_on > NEW_FOR

    def get_search_kind(self) -> str:
        return OLD_NEWS if self.is_old else NEWS

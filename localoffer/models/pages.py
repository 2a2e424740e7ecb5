"""Wagtail pages: the Local Offer landing page, the guide index and guides."""

import re
from datetime import timedelta
from functools import lru_cache
from html import unescape
from typing import Any
from uuid import UUID

from django.conf import settings
from django.db import models
from django.utils.html import strip_tags
from modelcluster.fields import ParentalKey
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel
from wagtail.models import Orderable, Page, PageManager
from wagtail.query import PageQuerySet

from localoffer.exceptions import field_error
from localoffer.models.fields import GuideBodyField, Lines
from localoffer.models.services.listing import AGE, Service
from localoffer.models.taxonomy import Term
from search.crisis.rules.phrases import is_crisis_service
from signpost import settable_clock
from signpost.blocks.panels import WordImportPanel
from signpost.caching.page_tree import get_language_codes, private_pages_q
from signpost.pages.base import BasePage

_EXTERNAL_LINK = re.compile(r'<a (?![^>]*\brel=")(?=[^>]*href="https?://)')
_END_OF_PARAGRAPH = re.compile(r"</(?:p|li|h\d|td|th|tr)>")
_LINE_BREAK = re.compile(r"<br/?>\n?|\n?<[uo]l\b[^>]*>\n?")
_GLOSSARY = '<h2 id="words-used-here">'
_SOURCES_HEADING = "official sources"
# Editors have this long after a guide's review date before families are warned.
_REVIEW_GRACE = timedelta(days=90)
# My list holds UUIDs. A guide's is this one plus its primary key, so it survives a change of slug.
_LIST_ID_BASE = UUID("7c1f52e6-93ab-8d40-b5e7-61a400000000").int
# A guide's names are public, unlike the other text that is checked for crisis phrases.
_is_crisis_service = lru_cache(maxsize=512)(is_crisis_service)


class LocalOfferPage(BasePage):
    """The Local Offer landing page."""

    template = "localoffer/search/landing_page.html"
    max_count_per_parent = 1
    subpage_types = [
        "localoffer.GuideIndexPage",
        "localoffer.TopicIndexPage",
        "localoffer.AgePage",
        "localoffer.YoungPeoplePage",
        "localoffer.GlossaryPage",
    ]
    summary_field = "introduction"
    is_always_linked = True

    introduction = models.TextField(blank=True)

    content_panels = [*Page.content_panels, FieldPanel("introduction")]

    class Meta:
        verbose_name = "Local Offer"


class GuideIndexPage(BasePage):
    """The parent page of all guides."""

    template = "localoffer/guides/index.html"
    max_count_per_parent = 1
    parent_page_types = ["localoffer.LocalOfferPage"]
    subpage_types = ["localoffer.GuidePage"]
    summary_field = "introduction"
    is_always_linked = True

    introduction = models.TextField(blank=True)

    content_panels = [*Page.content_panels, FieldPanel("introduction")]

    class Meta:
        verbose_name = "guides"


class GuideKind(models.TextChoices):
    GUIDE = "guide", "Guide"
    APPLY = "apply", "How to apply"
    CONTACT = "contact", "Team or person"


class GuideLetter(models.TextChoices):
    EHC_NEEDS_ASSESSMENT = "ehc-needs-assessment", "EHC needs assessment request letter"


class GuideQuerySet(PageQuerySet):
    def in_english(self) -> "GuideQuerySet":
        """Exclude translations, which share their slug with the English guide and are reached from it."""
        guides: GuideQuerySet = self.filter(locale__language_code=settings.LANGUAGE_CODE)
        return guides

    def private_q(self) -> models.Q:
        return private_pages_q()


class GuidePage(BasePage):
    """A guide, such as "How to ask for an EHC needs assessment"."""

    template = "localoffer/guides/guide.html"
    # `base_form_class` is set in LocalOfferConfig.ready(), because the form imports the models.
    parent_page_types = ["localoffer.GuideIndexPage"]
    subpage_types: list[str] = []
    summary_field = "summary"
    is_article = True
    is_translatable = True

    summary = models.TextField(help_text="One or two short sentences. Shown under the title and in search results.")
    kind = models.CharField("type", max_length=10, choices=GuideKind, default=GuideKind.GUIDE)
    min_age = models.FloatField("minimum age", null=True, blank=True, validators=AGE)
    max_age = models.FloatField("maximum age", null=True, blank=True, validators=AGE)
    also_called = Lines(help_text="Other names that families might search for. Enter one per line.")
    statutory = Lines("statutory requirements")
    reviewed_on = models.DateField("last reviewed", null=True, blank=True)
    review_by = models.DateField("next review due", null=True, blank=True)
    looked_after_by = models.CharField(
        "team",
        max_length=200,
        blank=True,
        help_text="The team that maintains this guide. It is published, so do not enter a person’s name.",
    )
    is_about_danger = models.BooleanField(
        "about danger or abuse",
        null=True,
        blank=True,
        help_text="The page gets an “Exit this page” button. "
        "If you choose “Unknown”, this is worked out from the guide’s title and other names.",
    )
    body = GuideBodyField()
    letter = models.CharField(
        "letter to download",
        max_length=40,
        choices=GuideLetter,
        blank=True,
        help_text="Offers a Word letter for parents to fill in, addressed to the SEND team’s shared contact.",
    )

    objects = PageManager.from_queryset(GuideQuerySet)()

    content_panels = [
        *Page.content_panels,
        WordImportPanel(),
        FieldPanel("summary"),
        FieldPanel("body"),
        InlinePanel(
            "key_services",
            heading="Services that help",
            label="service",
            help_text="If you choose none, the guide lists services that share its topics. "
            "A chosen service’s wait is shown under the heading “How long it takes”.",
        ),
        FieldPanel("letter"),
        FieldPanel("is_about_danger"),
        MultiFieldPanel(
            [
                FieldPanel("kind"),
                FieldPanel("needs"),
                FieldPanel("topics"),
                FieldRowPanel([FieldPanel("min_age"), FieldPanel("max_age")]),
                FieldPanel("also_called"),
            ],
            heading="Search and categories",
        ),
        FieldPanel("statutory", classname="collapsed"),
        MultiFieldPanel(
            [FieldRowPanel([FieldPanel("reviewed_on"), FieldPanel("review_by")]), FieldPanel("looked_after_by")],
            heading="Review",
        ),
    ]

    class Meta:
        verbose_name = "guide"

    def clean(self) -> None:
        super().clean()
        if self.min_age is not None and self.max_age is not None and self.max_age < self.min_age:
            raise field_error("max_age", "The maximum age cannot be lower than the minimum age.", "invalid_age_range")

    def with_content_json(self, content: dict[str, Any]) -> "GuidePage":
        """Load a revision, replacing terms that have since been merged."""
        guide: GuidePage = super().with_content_json(content)
        links: dict[Term, GuideTerm] = {}
        for link in sorted(guide.terms.all(), key=lambda link: link.term != link.term.current):
            link.term = link.term.current
            links.setdefault(link.term, link)
        guide.terms.set(list(links.values()))
        return guide

    def topics(self) -> list[Term]:
        return [link.term for link in self.terms.all() if link.term.vocabulary.code == "topic"]

    def needs(self) -> list[Term]:
        return [link.term for link in self.terms.all() if link.term.vocabulary.code == "need"]

    @property
    def address(self) -> str:
        """The page's path, such as /local-offer/guides/short-breaks/."""
        parts = self.get_url_parts()
        return parts[2] if parts and parts[2] else ""

    @property
    def list_id(self) -> UUID:
        return UUID(int=_LIST_ID_BASE + self.pk)

    @staticmethod
    def get_pk_from_list_id(list_id: UUID) -> int | None:
        """Return None for an ID that is not a guide's."""
        pk = list_id.int - _LIST_ID_BASE
        return pk if 0 < pk < 2**31 else None

    @property
    def needs_quick_exit(self) -> bool:
        """Whether the guide is about danger or abuse, as the editor chose or else as its names suggest."""
        override: bool | None = self.is_about_danger
        return _is_crisis_service((self.title, *self.also_called)) if override is None else override

    @property
    def review_warning(self) -> str:
        """A warning if the guide, or the English guide that it translates, is long past its review date."""
        review_dates = [self.review_by]
        if self.locale_id and get_language_codes()[self.locale_id] != settings.LANGUAGE_CODE:
            english = GuidePage.objects.live().in_english().filter(translation_key=self.translation_key)
            review_dates.extend(english.values_list("review_by", flat=True))
        due = min(filter(None, review_dates), default=None)
        if due is None or settable_clock.today() - due <= _REVIEW_GRACE:
            return ""
        return f"This guide may be out of date. It was due for review in {due:%B %Y}."

    @property
    def html(self) -> str:
        """The rendered body. External links send no referrer, which could reveal what a family was reading."""
        return _EXTERNAL_LINK.sub('<a rel="noopener noreferrer" ', self.body.render_as_block())

    @property
    def plain_text(self) -> str:
        """The body's text for search, with a blank line between paragraphs.

        The list of sources is left out, because their titles name subjects that the guide does not cover.
        """
        parts = []
        section = ""
        for child in self.body:
            if child.block_type == "heading":
                section = (child.value or "").casefold()
            if section == _SOURCES_HEADING:
                continue
            if child.block_type == "paragraph":
                spaced = _LINE_BREAK.sub("\n", _END_OF_PARAGRAPH.sub("\n\n", child.value.source))
                parts.append(unescape(strip_tags(spaced)))
            elif child.block_type == "image":
                parts.append(child.value["caption"] or "")  # alt text describes the picture, not the guide
            else:
                parts += child.block.get_searchable_content(child.value)
        return re.sub(r"\n{3,}", "\n\n", "\n\n".join(parts)).strip()

    def get_context(self, request: Any, *args: Any, **kwargs: Any) -> dict[str, Any]:
        if self.pk:  # a preview of a new guide holds its terms in memory
            links = GuideTerm.objects.select_related("term__vocabulary")
            models.prefetch_related_objects([self], models.Prefetch("terms", links))
        text, heading, glossary = self.html.partition(_GLOSSARY)
        context = {"guide": self, "text": text, "words": heading + glossary, "is_about_danger": self.needs_quick_exit}
        return super().get_context(request, *args, **kwargs) | context


class ChosenService(Orderable):
    """A listing that an editor chose for a page."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="+")

    panels = [FieldPanel("service", help_text="Shown only while the listing is public.")]

    class Meta(Orderable.Meta):
        abstract = True


class GuideService(ChosenService):
    page = ParentalKey(GuidePage, on_delete=models.CASCADE, related_name="key_services")


class GuideTerm(models.Model):
    """Tag a guide with a need or topic."""

    page = ParentalKey(GuidePage, on_delete=models.CASCADE, related_name="terms")
    term = models.ForeignKey(Term, on_delete=models.PROTECT, related_name="guides")

    class Meta:
        ordering = ["pk"]
        verbose_name = "need or topic"
        constraints = [models.UniqueConstraint(fields=["page", "term"], name="term_once_a_guide")]

    def __str__(self) -> str:
        return str(self.term) if self.term_id else "A term"

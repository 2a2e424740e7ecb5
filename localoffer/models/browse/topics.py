"""The pages that families browse: topics and their index, age groups, and the section for young people."""

from django import forms
from django.core.validators import MaxValueValidator
from django.db import models
from modelcluster.fields import ParentalKey
from wagtail import blocks
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel
from wagtail.fields import StreamField
from wagtail.models import Orderable, Page

from localoffer.exceptions import field_error
from localoffer.models.browse.illustrations import Illustration
from localoffer.models.fields import MarkdownContentField
from localoffer.models.pages import ChosenService, GuidePage
from localoffer.models.taxonomy import Term
from search.documents import TOPIC
from signpost.blocks.text import LinkedTextBlock
from signpost.pages.base import BasePage


class TopicIndexPage(BasePage):
    """The parent page of all topic pages."""

    template = "localoffer/topics/index.html"
    max_count_per_parent = 1
    parent_page_types = ["localoffer.LocalOfferPage"]
    subpage_types = ["localoffer.TopicPage"]
    summary_field = "introduction"
    is_always_linked = True

    introduction = models.TextField(blank=True)

    content_panels = [*Page.content_panels, FieldPanel("introduction")]

    class Meta:
        verbose_name = "topics"


class TopicPage(BasePage):
    """An introduction to a subject, the guides and services that an editor chose, then the rest from search."""

    template = "localoffer/topics/topic.html"
    parent_page_types = ["localoffer.TopicIndexPage"]
    subpage_types: list[str] = []
    summary_field = "summary"
    is_always_linked = True

    summary = models.CharField(max_length=200, help_text="One short sentence. Shown under the title and in links.")
    illustration = models.CharField(
        "picture", max_length=20, choices=Illustration, blank=True, help_text="Shown by the title and in links."
    )
    body = MarkdownContentField(blank=True)
    topic = models.ForeignKey(
        Term,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        limit_choices_to={"vocabulary__code": "topic", "merged_into": None},
    )
    need = models.ForeignKey(
        Term,
        on_delete=models.SET_NULL,
        null=True,
        blank=True,
        related_name="+",
        limit_choices_to={"vocabulary__code": "need", "merged_into": None},
    )
    search_words = models.CharField(
        max_length=100, blank=True, help_text="For a subject that has no category, such as “EHC plan”."
    )

    introduction_panels = [
        *Page.content_panels,
        FieldPanel("summary"),
        FieldPanel("illustration"),
        FieldPanel("body", heading="Introduction"),
    ]
    guides_panel = InlinePanel("key_guides", heading="Key guides", label="guide")
    services_panel = InlinePanel("key_services", heading="Key services", label="service")
    filter_panels = [
        FieldPanel("topic", widget=forms.Select),
        FieldPanel("need", widget=forms.Select),
        FieldPanel("search_words"),
    ]
    content_panels = [
        *introduction_panels,
        guides_panel,
        services_panel,
        MultiFieldPanel(
            filter_panels,
            heading="Other guides and services",
            help_text="The page also lists everything that matches all the fields you fill in here.",
        ),
    ]

    class Meta:
        verbose_name = "topic page"

    def get_search_kind(self) -> str:
        return TOPIC

    def get_search_filters(self) -> list[tuple[str, str]]:
        """Return the search parameters that find the page's other guides and services."""
        filters = [(facet, term.current.code) for facet, term in (("topic", self.topic), ("need", self.need)) if term]
        return [*filters, ("q", self.search_words)] if self.search_words else filters


class YoungPeoplePage(TopicPage):
    """The landing page of the section that speaks to young people. It links to its child pages."""

    template = "localoffer/topics/young_people.html"
    max_count_per_parent = 1
    parent_page_types = ["localoffer.LocalOfferPage"]
    subpage_types = ["localoffer.YoungPeopleTopicPage"]

    content_panels = [*TopicPage.introduction_panels, TopicPage.guides_panel, TopicPage.services_panel]

    class Meta:
        verbose_name = "page for young people"


class KeyGuide(Orderable):
    page = ParentalKey(TopicPage, on_delete=models.CASCADE, related_name="key_guides")
    guide = models.ForeignKey(GuidePage, on_delete=models.CASCADE, related_name="+")

    panels = [FieldPanel("guide")]


class KeyService(ChosenService):
    page = ParentalKey(TopicPage, on_delete=models.CASCADE, related_name="key_services")


class AgePage(TopicPage):
    """A topic page whose other guides and services are those most specific to an age range."""

    template = "localoffer/topics/age.html"
    page_description = "Where to start for one age range. The home page links to it."
    parent_page_types = ["localoffer.LocalOfferPage"]

    min_age = models.PositiveSmallIntegerField("minimum age")
    max_age = models.PositiveSmallIntegerField("maximum age", validators=[MaxValueValidator(25)])

    content_panels = [
        *TopicPage.introduction_panels,
        FieldRowPanel(
            [FieldPanel("min_age"), FieldPanel("max_age")],
            heading="Ages",
            help_text="After your key guides and services, the page lists those most specific to these ages.",
        ),
        TopicPage.guides_panel,
        TopicPage.services_panel,
    ]

    class Meta:
        verbose_name = "age page"

    def clean(self) -> None:
        super().clean()
        if self.min_age is not None and self.max_age is not None and self.max_age <= self.min_age:
            raise field_error("max_age", "The maximum age must be higher than the minimum age.", "invalid_age_range")

    def get_search_filters(self) -> list[tuple[str, str]]:
        return [("age", f"{self.min_age}-{self.max_age}")]


class IllustratedSectionBlock(blocks.StructBlock):
    heading = blocks.CharBlock(max_length=80)
    picture = blocks.ChoiceBlock(
        Illustration.choices, search_index=False, help_text="Choose a picture that shows what the text says."
    )
    text = LinkedTextBlock(
        features=["bold", "link", "ul"], help_text="Two or three short sentences. Call the young person “you”."
    )

    class Meta:
        icon = "image"


class YoungPeopleTopicPage(TopicPage):
    """One subject, written to the young person. It lists no guides, because those are written to parents."""

    template = "localoffer/topics/young_people_topic.html"
    parent_page_types = ["localoffer.YoungPeoplePage"]

    sections = StreamField([("section", IllustratedSectionBlock())], blank=True)

    content_panels = [
        *TopicPage.introduction_panels,
        FieldPanel("sections"),
        TopicPage.services_panel,
        MultiFieldPanel(
            TopicPage.filter_panels,
            heading="Other services",
            help_text="If you choose no key services, the page lists matching ones for teenagers and young adults.",
        ),
    ]

    class Meta:
        verbose_name = "topic page for young people"

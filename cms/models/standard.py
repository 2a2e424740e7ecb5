"""The standard page, and the lookup of the page that a contact link refers to."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.db import models
from django.http import HttpRequest
from django.urls import Resolver404, resolve
from wagtail.admin.panels import FieldPanel, MultiFieldPanel
from wagtail.models import Page
from wagtail.models.pages import PagePermissionTester

from cms.models.document_versions import VersionPanel, VersionPermissions, is_hidden
from cms.models.legal import LegalDetailsBlock
from governance.models.hiding.reader import current_officer
from localoffer.feedback.subjects import find_public_page
from localoffer.models import Service
from localoffer.privacy.masking import get_text_masker
from search.crisis.help_page import build_help_page
from search.crisis.site_contacts import contacts
from signpost.blocks import ContentField, ContentStreamBlock
from signpost.blocks.panels import WordImportPanel
from signpost.caching.page_tree import filter_public
from signpost.pages.base import BasePage

MAX_PATH_LENGTH = 500
HELP_PAGE_SLUG = "help-now"


@dataclass(frozen=True, slots=True)
class Subject:
    """The name and path of the page that a contact link refers to."""

    name: str
    address: str


def find_subject(address: str) -> Subject | None:
    """Return the public page at the path `address`, or None if there is none or it has no name.

    The name comes from the database, so a crafted URL cannot inject text into the page.
    """
    if not address.startswith("/") or len(address) > MAX_PATH_LENGTH or "\x00" in address:
        return None
    try:
        match = resolve(address)
    except Resolver404:
        return None
    name = _listing_name(match.kwargs["slug"]) if match.view_name == "localoffer:service" else _page_title(address)
    return Subject(name, address) if name else None


def _listing_name(slug: str) -> str:
    listing = Service.objects.published().with_secrets().filter(slug=slug).first()
    return get_text_masker(listing)(listing.name) if listing else ""


def _page_title(path: str) -> str:
    page = find_public_page(path)
    return page.title if page and path != "/" else ""


class StandardStreamBlock(ContentStreamBlock):
    """The shared blocks, and the details that the legal pages show."""

    legal_details = LegalDetailsBlock()


class StandardPage(BasePage):
    """A general content page, such as the privacy notice."""

    template = "cms/standard.html"
    parent_page_types = ["cms.HomePage", "cms.StandardPage"]
    subpage_types = ["cms.StandardPage"]
    summary_field = "introduction"
    is_article = True
    is_translatable = True
    lists_children = True

    introduction = models.TextField(blank=True, help_text="One or two sentences, shown below the title.")
    body = ContentField("cms.models.standard.StandardStreamBlock", blank=True)
    is_advice = models.BooleanField(
        "advice for families",
        default=False,
        help_text="Search lists this page as a guide. Leave unticked for news and legal pages.",
    )
    topic = models.ForeignKey(
        "localoffer.Term",
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        limit_choices_to={"vocabulary__code": "topic", "merged_into": None},
        help_text="The topic’s page and the Guides page will link to this page.",
    )
    is_listed = models.BooleanField(
        "list even without a topic",
        default=False,
        help_text="The Guides page will link to this page, or to a parent page that lists it.",
    )
    shows_contacts = models.BooleanField(
        "show contact details",
        default=False,
        help_text="Shows the phone number, email and postal address from the site settings.",
    )
    is_about_danger = models.BooleanField(
        "show crisis contacts",
        default=False,
        help_text="For pages about danger or abuse. Also adds an “Exit this page” button.",
    )
    # The next three say what an Easy Read or translation is of. They are not drafted, so they have their own screen.
    edition = models.ForeignKey(
        "governance.Edition",
        verbose_name="document version",
        null=True,
        blank=True,
        editable=False,
        on_delete=models.PROTECT,
        related_name="+",
    )
    # Set in place of `edition` while an editor has yet to say which of this document's editions it is.
    version_of = models.ForeignKey(
        "governance.Document",
        verbose_name="document",
        null=True,
        blank=True,
        editable=False,
        on_delete=models.PROTECT,
        related_name="+",
    )
    is_easy_read = models.BooleanField("easy read version", default=False, editable=False)

    content_panels = [
        VersionPanel(),
        *Page.content_panels,
        WordImportPanel(),
        FieldPanel("introduction"),
        FieldPanel("body"),
        MultiFieldPanel(
            [FieldPanel("topic", widget=forms.Select), FieldPanel("is_listed"), FieldPanel("is_advice")],
            heading="How families find this page",
        ),
        MultiFieldPanel([FieldPanel("shows_contacts"), FieldPanel("is_about_danger")], heading="Above the main text"),
    ]

    class Meta:
        verbose_name = "standard page"

    @property
    def is_document_version(self) -> bool:
        """Whether it is an Easy Read or a translation of a strategy or plan."""
        return bool(self.edition_id or self.version_of_id)

    def permissions_for_user(self, user: Any) -> PagePermissionTester:
        return VersionPermissions(user, self) if self.edition_id else super().permissions_for_user(user)

    def get_admin_display_title(self) -> str:
        """Hide the title, which repeats its edition's, from users who may not know of that."""
        officer = current_officer()
        if officer and self.edition and is_hidden(self.edition, officer.user):
            return "Private"
        return str(super().get_admin_display_title())

    def with_content_json(self, content: dict[str, Any]) -> "StandardPage":
        """Load a revision, keeping the page's edition and replacing a topic that has since been merged."""
        page: StandardPage = super().with_content_json(content)
        page.edition_id = self.edition_id
        page.version_of_id = self.version_of_id
        page.is_easy_read = self.is_easy_read
        if page.topic:
            page.topic = page.topic.current
        return page

    def get_context(self, request: HttpRequest, *args: Any, **kwargs: Any) -> dict[str, Any]:
        """Add the contacts shown above the body, and the child pages listed below it."""
        context: dict[str, Any] = super().get_context(request, *args, **kwargs)
        return context | {
            "about": find_subject(request.GET.get("about", "")) if self.shows_contacts else None,
            "child_pages": self._get_unlinked_children(),
            "crisis_contacts": contacts() if self.is_about_danger else (),
            "help_page": build_help_page() if self.is_about_danger and self.slug == HELP_PAGE_SLUG else None,
        }

    def _get_unlinked_children(self) -> list[Page]:
        """Return the children in the menu, except those that the body already links to."""
        if not (self.pk and self.numchild):
            return []
        references = self.body.stream_block.extract_references(self.body)
        linked = {str(pk) for model, pk, *_ in references if issubclass(model, Page)}
        children = filter_public(self.get_children()).in_menu()
        return [child for child in children if str(child.pk) not in linked]

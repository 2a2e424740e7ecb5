"""The footer links that editors choose."""

from functools import cached_property
from typing import Any

from django.core.validators import URLValidator
from django.urls import reverse
from wagtail import blocks
from wagtail.admin.panels import FieldPanel
from wagtail.admin.widgets import AdminPageChooser
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting
from wagtail.fields import StreamField

from signpost.forms.staff import StaffModelForm


def validate_link(url: str) -> None:
    """Accept a path on this site or an absolute URL."""
    if url.startswith("/") and not url.startswith(("//", "/\\")) and len(url.split()) == 1:
        return
    message = "Enter a path on this site, like /local-offer/, or a full web address, like https://www.gov.uk."
    URLValidator(["http", "https"], message=message, code="invalid_link")(url)


def default_links() -> list[dict[str, Any]]:
    links = {
        "Tell us what you think": reverse("localoffer:new-comment"),
        "You said, we did": reverse("you-said-we-did"),
        "What the Local Offer covers": reverse("localoffer:coverage"),
        "For clubs and services": reverse("localoffer:providers"),
        "Accessibility": "/accessibility/",
        "Privacy": "/privacy/",
        "Open data": "/open-data/",
    }
    return [{"type": "url", "value": {"text": text, "url": url}} for text, url in links.items()]


class _PageChooserBlock(blocks.PageChooserBlock):
    """Has no "Edit this page" link. An administrator chooses these pages, but cannot edit them."""

    # The name that migrations use.
    canonical_module_path = "wagtail.blocks.PageChooserBlock"

    @cached_property
    def widget(self) -> AdminPageChooser:
        return AdminPageChooser(target_models=self.target_models, show_edit_link=False)


class PageLinkBlock(blocks.StructBlock):
    page = _PageChooserBlock(
        ["cms.StandardPage", "localoffer.LocalOfferPage", "localoffer.GuideIndexPage", "localoffer.GuidePage"],
        help_text="The link is hidden while the page is unpublished.",
    )
    text = blocks.CharBlock(label="Link text", required=False, help_text="Leave blank to use the page title.")


class UrlLinkBlock(blocks.StructBlock):
    text = blocks.CharBlock(label="Link text")
    url = blocks.CharBlock(
        label="URL", validators=[validate_link], help_text="A path on this site or a full web address."
    )


@register_setting(icon="link")
class FooterSettings(BaseGenericSetting):
    links = StreamField(
        [("page", PageLinkBlock(icon="doc-empty")), ("url", UrlLinkBlock(label="Web address", icon="link"))],
        blank=True,
        default=default_links,
        help_text="Shown on every page. Keep the links to your accessibility statement and privacy notice.",
    )

    panels = [FieldPanel("links")]

    base_form_class = StaffModelForm

    class Meta:
        verbose_name = verbose_name_plural = "footer links"

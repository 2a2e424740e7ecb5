"""Site settings: the council's names, branding and contact details."""

import math
import re
from copy import copy
from functools import cached_property
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import RegexValidator
from django.db import DatabaseError, models
from django.http import HttpRequest
from wagtail.admin.panels import FieldPanel, MultiFieldPanel
from wagtail.contrib.settings.models import BaseSiteSetting, register_setting
from wagtail.images import get_image_model_string
from wagtail.images.shortcuts import get_rendition_or_not_found
from wagtail.models import Site

from cms.models.settings_form import SiteSettingsForm, WordTemplateInput
from localoffer.shared_contacts.selectors import get_entered_contact
from localoffer.shared_contacts.standard import LOCAL_OFFER_TEAM
from signpost.blocks.choosers import ImageChooser
from signpost.caching.lookups import cache_until_changed
from signpost.caching.sites import find_site
from signpost.colours import WHITE, contrast_ratio

DEFAULT_DEMO_NOTICE = "This is a demonstration site. Do not rely on the information on it."
DEFAULT_COLOUR = "#0b4f5c"
MIN_CONTRAST = 4.5  # WCAG 2.2 success criterion 1.4.3


def validate_brand_colour(colour: str) -> None:
    """Check that white text is readable on the colour."""
    if not re.fullmatch(r"#[0-9a-fA-F]{6}", colour):
        raise ValidationError("Enter a # and 6 letters or digits, like #1d70b8.", code="invalid_colour")
    ratio = contrast_ratio(colour, WHITE)
    if ratio < MIN_CONTRAST:
        raise ValidationError(
            f"Choose a darker colour. White text on this one has a contrast of {math.floor(ratio * 10) / 10}:1, "
            f"and needs at least {MIN_CONTRAST}:1.",
            code="low_contrast",
        )


@register_setting(icon="cog")
class SiteSettings(BaseSiteSetting):
    """The settings that make the site one council's own."""

    site_name = models.CharField("site name", max_length=80, default="SEND Local Offer")
    council_name = models.CharField("council name", max_length=120, default="The council")
    area_name = models.CharField(
        max_length=80, blank=True, help_text="The city, borough or county as families know it. Used in search results."
    )
    council_area_code = models.CharField(
        "council’s ONS code",
        max_length=9,
        blank=True,
        validators=[RegexValidator(r"^E[0-9]{8}$", "Enter a capital E and 8 digits, like E06000023.")],
        help_text="For example, E06000023. Indicators compare this area with its region and England.",
    )
    logo = models.ForeignKey(
        get_image_model_string(),
        null=True,
        blank=True,
        on_delete=models.SET_NULL,
        related_name="+",
        help_text="Shown on a white background beside the site name.",
    )
    brand_colour = models.CharField(
        max_length=7,
        blank=True,
        validators=[validate_brand_colour],
        help_text="For example, #1d70b8. It must be dark enough for white text. Leave blank for teal.",
    )
    word_template = models.FileField(
        "Word template",
        upload_to="word_templates",
        blank=True,
        help_text="A .docx or .dotx file. Every Word download, including public ones, gets its header, footer, margins "
        "and styles. The rest is left out, so put your logo in the header.",
    )
    contact_phone = models.CharField("phone", max_length=40, blank=True)
    contact_hours = models.CharField(
        "opening hours", max_length=120, blank=True, help_text="For example: Monday to Friday, 9am to 5pm"
    )
    contact_email = models.EmailField("email address", blank=True)
    contact_address = models.TextField("postal address", blank=True)
    mailing_list_url = models.URLField(
        "sign-up page",
        max_length=500,
        blank=True,
        help_text="Your own mailing list’s sign-up page. News pages and the footer link to it.",
    )
    mark_text = models.CharField(
        "footer text", max_length=240, blank=True, help_text="For example, who runs this site."
    )
    demonstration = models.BooleanField(
        "demonstration site",
        default=False,
        help_text="Shows a banner on every page and asks search engines not to index the site.",
    )
    demonstration_notice = models.CharField(
        "banner text", max_length=240, blank=True, help_text="Leave blank for the standard wording."
    )

    base_form_class = SiteSettingsForm
    select_related = ["logo"]

    panels = [
        MultiFieldPanel(["site_name", "council_name", "area_name", "council_area_code"], "Council"),
        MultiFieldPanel(
            [
                FieldPanel("logo", widget=ImageChooser(show_edit_link=False)),
                "brand_colour",
                "mark_text",
                FieldPanel("word_template", widget=WordTemplateInput),
            ],
            "Branding",
        ),
        MultiFieldPanel(
            ["contact_phone", "contact_hours", "contact_email", "contact_address"],
            "Contact details",
            help_text="Leave blank to show the Local Offer team’s shared contact.",
        ),
        MultiFieldPanel(["mailing_list_url"], "Mailing list"),
        MultiFieldPanel([FieldPanel("requires_page_approval")], "Page approval"),
        MultiFieldPanel(["demonstration", "demonstration_notice"], "Demonstration"),
    ]

    class Meta:
        verbose_name = "site settings"
        verbose_name_plural = "site settings"

    def __str__(self) -> str:
        return self.site_name

    @classmethod
    def for_default_site(cls) -> "SiteSettings":
        return cls.for_site(Site.objects.get(is_default_site=True))

    @classmethod
    def get_or_blank(cls) -> "SiteSettings":
        """Return the default site's settings without creating their row. It works before there is a site."""
        return cls.objects.filter(site__is_default_site=True).first() or cls()

    @classmethod
    def for_request(cls, request: HttpRequest) -> "SiteSettings":
        """Return a copy of the cached settings, for display. Use `for_site` to change them."""
        return copy(_load_settings(find_site(request)))

    def fill_main_contact(self) -> None:
        """Use the Local Offer team's details if the site has none of its own. For display: do not save afterwards."""
        if self.has_main_contact:
            return
        if team := get_entered_contact(LOCAL_OFFER_TEAM):
            self.contact_phone = team.phone
            self.contact_email = team.email
            self.contact_hours = team.hours or self.contact_hours
            self.contact_address = self.contact_address or team.address

    @property
    def has_main_contact(self) -> bool:
        return bool(self.contact_phone or self.contact_email)

    @property
    def demo_banner_text(self) -> str:
        """The text of the demo banner, which exports repeat."""
        return self.demonstration_notice or DEFAULT_DEMO_NOTICE

    @property
    def theme_colour(self) -> str:
        return self.brand_colour or DEFAULT_COLOUR

    @cached_property
    def header_logo(self) -> Any:
        """The logo's rendition, or None. Error pages show the header too, so a database failure is not raised."""
        try:
            return get_rendition_or_not_found(self.logo, "max-320x80") if self.logo else None
        except DatabaseError:
            return None


@cache_until_changed
def _load_settings(site: Site | None) -> SiteSettings:
    loaded: SiteSettings = SiteSettings.for_site(site)
    loaded.fill_main_contact()
    return loaded

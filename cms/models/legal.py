"""The council's own facts for its accessibility statement and privacy notice, and the block that shows them."""

from datetime import date
from typing import Any, ClassVar

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from django.forms.models import model_to_dict
from django.utils import timezone
from wagtail import blocks
from wagtail.admin.panels import FieldPanel, HelpPanel, MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting
from wagtail.models import Page
from wagtail.query import PageQuerySet

from cms.models.settings import SiteSettings
from signpost.blocks import LiveBlock
from signpost.caching.lookups import cache_until_changed
from signpost.dates import format_date
from signpost.forms.staff import StaffModelForm

BLOCK_NAME = "legal_details"
_HELP_TEMPLATE = "wagtailadmin/legal/help.html"


def validate_not_future(day: date) -> None:
    if day > timezone.localdate():
        raise ValidationError("Enter today’s date or an earlier one.", code="future_date")


class LegalSettings(BaseGenericSetting):
    """Settings that fill in one page. Every field is optional, and the page leaves out those that are blank."""

    page_slug: ClassVar[str]
    needed_for_launch: ClassVar[tuple[str, ...]]

    base_form_class = StaffModelForm

    class Meta:
        abstract = True

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Move the page's "Last updated" date too. Wagtail adds a blank row when the form is first opened."""
        is_edit = not self._state.adding
        super().save(*args, **kwargs)
        if is_edit and self.is_shown():
            self.get_pages().update(last_published_at=timezone.now())

    @classmethod
    def get_or_blank(cls) -> "LegalSettings":
        """Return the settings without creating their row, as `load` would."""
        return cls.objects.first() or cls()

    @classmethod
    def get_pages(cls) -> PageQuerySet:
        """Return a queryset of the English page, which is empty if that was deleted or moved."""
        return Page.objects.filter(
            depth=3,
            slug=cls.page_slug,
            locale__language_code=settings.LANGUAGE_CODE,
            content_type__model="standardpage",
        )

    def is_shown(self) -> bool:
        """Return whether the published page uses these settings."""
        page = self.get_pages().live().specific().first()
        return page is not None and any(block["type"] == BLOCK_NAME for block in page.body.raw_data)

    def describe_problem(self) -> str:
        """Return what the set-up list should ask for, or "" if the page is complete."""
        missing = [name for name in self.needed_for_launch if not getattr(self, name)]
        if missing:
            labels = [str(self._meta.get_field(name).verbose_name) for name in missing]
            return f"Still needed: {', '.join(labels)}."
        return "" if self.is_shown() else "The published page does not show the details that you entered."


class Compliance(models.TextChoices):
    FULL = "full", "Fully compliant"
    PARTIAL = "partial", "Partially compliant"
    NONE = "none", "Not compliant"


@register_setting(icon="doc-full")
class AccessibilitySettings(LegalSettings):
    page_slug = "accessibility"
    needed_for_launch = ("compliance", "tested_on", "tested_by", "prepared_on")

    compliance = models.CharField(
        "compliance status",
        max_length=10,
        choices=Compliance,
        blank=True,
        help_text="The result of testing your site, with its documents, against WCAG 2.2 level AA.",
    )
    tested_on = models.DateField("date of last test", null=True, blank=True, validators=[validate_not_future])
    tested_by = models.CharField(
        "tester", max_length=200, blank=True, help_text="Completes the sentence “The test was carried out by …”."
    )
    non_compliances = models.TextField(
        "problems", blank=True, help_text="One per line. Say which WCAG criterion it fails, and when you will fix it."
    )
    disproportionate_burden = models.TextField(
        blank=True, help_text="One per line. Only problems that the council has assessed as unreasonable to fix."
    )
    out_of_scope = models.TextField(
        "exempt content", blank=True, help_text="One per line. Content that the regulations do not cover."
    )
    email = models.EmailField("email address", blank=True, help_text="Leave blank to link only to your contact page.")
    reply_days = models.PositiveSmallIntegerField(
        "working days to reply",
        null=True,
        blank=True,
        validators=[MinValueValidator(1)],
        help_text="Leave blank to make no promise.",
    )
    prepared_on = models.DateField("date prepared", null=True, blank=True, validators=[validate_not_future])
    reviewed_on = models.DateField("date last reviewed", null=True, blank=True, validators=[validate_not_future])

    panels = [
        HelpPanel(template=_HELP_TEMPLATE),
        MultiFieldPanel(["compliance", "tested_on", "tested_by"], "Testing"),
        MultiFieldPanel(["non_compliances", "disproportionate_burden", "out_of_scope"], "Non-accessible content"),
        MultiFieldPanel(["email", "reply_days"], "Feedback and requests for other formats"),
        MultiFieldPanel(["prepared_on", "reviewed_on"], "This statement"),
    ]

    class Meta:
        verbose_name = verbose_name_plural = "accessibility statement"

    def clean(self) -> None:
        errors = {}
        has_failures = bool(self.non_compliances or self.disproportionate_burden)
        if self.compliance == Compliance.FULL and has_failures:
            errors["compliance"] = ValidationError(
                "Choose another status, or remove the problems listed below.", code="compliant_with_problems"
            )
        if self.compliance in (Compliance.PARTIAL, Compliance.NONE) and not (has_failures or self.out_of_scope):
            errors["non_compliances"] = ValidationError("List what is not accessible.", code="problems_required")
        if self.prepared_on and self.reviewed_on and self.reviewed_on < self.prepared_on:
            errors["reviewed_on"] = ValidationError(
                "The review cannot be before the date prepared.", code="reviewed_before_prepared"
            )
        if errors:
            raise ValidationError(errors)


@register_setting(icon="lock")
class PrivacySettings(LegalSettings):
    page_slug = "privacy"
    needed_for_launch = ("controller", "officer_email", "lawful_basis", "retention")

    controller = models.CharField(
        "data controller", max_length=200, blank=True, help_text="Usually the council’s full legal name."
    )
    controller_address = models.TextField("postal address", blank=True)
    officer_email = models.EmailField("data protection officer’s email address", blank=True)
    lawful_basis = models.TextField(
        blank=True,
        help_text="Ask your data protection officer. For example: “We use your information to carry out a public task, "
        "under Article 6(1)(e) of the UK GDPR.” Comments can mention health, so give your Article 9 condition too.",
    )
    recipients = models.TextField(
        "who receives information",
        blank=True,
        help_text="In full sentences. Include your hosting and email suppliers, and any transfer outside the UK.",
    )
    retention = models.TextField(
        "retention periods",
        blank=True,
        help_text="In full sentences. Say how long you keep comments, board records, logs and backups.",
    )
    complaints_url = models.URLField(
        "data protection complaints page", max_length=500, blank=True, help_text="A full web address."
    )
    main_notice_url = models.URLField(
        "council’s main privacy notice", max_length=500, blank=True, help_text="A full web address."
    )
    counts_usage = models.BooleanField(
        "count page views and searches",
        default=False,
        help_text="Stores daily totals for the Use of the site report. Your published privacy notice must describe "
        "this first: add the “Legal details” block for counting use of the site, or your own wording.",
    )

    panels = [
        HelpPanel(template=_HELP_TEMPLATE),
        MultiFieldPanel(["controller", "controller_address", "officer_email"], "Who is responsible"),
        MultiFieldPanel(["lawful_basis", "recipients", "retention"], "Use of information"),
        MultiFieldPanel(["complaints_url", "main_notice_url"], "Links"),
        FieldPanel("counts_usage", permission="cms.change_sitesettings"),
    ]

    class Meta:
        verbose_name = verbose_name_plural = "privacy notice"


SETTINGS_BY_SLUG: dict[str, type[LegalSettings]] = {"accessibility": AccessibilitySettings, "privacy": PrivacySettings}


class LegalDetailsBlock(LiveBlock):
    section = blocks.ChoiceBlock(
        [
            ("scope", "Accessibility: website and who runs it"),
            ("feedback", "Accessibility: contact information"),
            ("compliance", "Accessibility: compliance status and non-accessible content"),
            ("preparation", "Accessibility: dates and testing"),
            ("controller", "Privacy: controller and data protection officer"),
            ("basis", "Privacy: lawful basis, recipients and retention"),
            ("usage", "Privacy: counting use of the site"),
            ("complaints", "Privacy: complaining to the council"),
        ],
        help_text="Enter the details in Settings > Footer and legal pages.",
    )

    def snapshot_value(self, value: Any) -> dict[str, Any]:
        if not value["section"]:
            return {}
        return {"section": value["section"], "site_url": settings.SITE_URL, **_load_details()}

    class Meta:
        icon = "doc-full"
        template = "cms/legal/block.html"
        description = "Part of the accessibility statement or privacy notice, filled in from the settings."


@cache_until_changed
def _load_details() -> dict[str, Any]:
    named = SiteSettings.objects.filter(site__is_default_site=True).exclude(council_name=SiteSettings().council_name)
    return {
        "council_name": named.values_list("council_name", flat=True).first(),
        "accessibility": _serialize(AccessibilitySettings.get_or_blank()),
        "privacy": _serialize(PrivacySettings.get_or_blank()),
    }


def _serialize(details: LegalSettings) -> dict[str, Any]:
    values = model_to_dict(details)
    dates = {name: format_date(value) for name, value in values.items() if isinstance(value, date)}
    return values | dates

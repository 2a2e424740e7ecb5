"""Models behind the statutory reports.

The coverage checklist follows the SEND Regulations 2014, Schedule 2, and other sources; the annual review and report
follow regulations 54 and 55. The short breaks statement follows the Breaks for Carers of Disabled Children Regulations
2011 (SI 2011/707)."""

from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import MaxValueValidator, MinValueValidator
from django.db import models
from django.urls import reverse
from modelcluster.fields import ParentalKey
from modelcluster.models import ClusterableModel
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel
from wagtail.contrib.settings.models import BaseGenericSetting, register_setting
from wagtail.models import Page

from localoffer.lib.outline import Paper, from_values
from localoffer.models.base import History, Tracked
from search.lib.dates import AcademicYear


class Duty(models.TextChoices):
    MUST = "must", "The law says we must"
    SHOULD = "should", "The SEND Code says we should"


class CoverageRow(Tracked):
    """One row. Listings and guides count towards it by its code. A reference that nobody has read is left empty,
    and the page says so: a wrong paragraph number is worse than none."""

    code = models.SlugField(max_length=20, unique=True, help_text="Listings and guides name it, such as LO32.")
    group = models.CharField(max_length=100)
    covers = models.TextField("what has to be covered")
    plain_words = models.CharField("in plain words", max_length=200)
    duty = models.CharField(max_length=10, choices=Duty, default=Duty.MUST)
    reference = models.CharField(
        "where that is said",
        max_length=200,
        blank=True,
        help_text="Act or regulation and paragraph, as read there. Leave it empty until somebody has read it.",
    )
    verified_on = models.DateField("compared with legislation.gov.uk on", null=True, blank=True)
    listings_needed = models.PositiveIntegerField("listings to be covered", default=1)
    guides_needed = models.PositiveIntegerField("guides to be covered", default=0)
    position = models.PositiveIntegerField(default=0)

    history = History()

    class Meta:
        ordering = ["position", "code"]
        verbose_name = "row of the coverage checklist"
        verbose_name_plural = "rows of the coverage checklist"
        constraints = [
            models.CheckConstraint(
                condition=models.Q(listings_needed__gt=0) | models.Q(guides_needed__gt=0),
                name="a_row_needs_something",
                violation_error_message="A row needs at least one listing or one guide.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.code}: {self.plain_words}"


# Between the year and the number, in the address of a corrected report.
VERSION = "-version-"
A_YEAR = [MinValueValidator(2014), MaxValueValidator(2098)]


class ConsultedGroup(Tracked):
    """Somebody the council has to ask when it reviews the Local Offer."""

    code = models.SlugField(max_length=30, unique=True)
    name = models.CharField("who, by the regulation", max_length=255)
    plain_words = models.CharField("in plain words", max_length=200)
    reference = models.CharField("where that is said", max_length=200, blank=True)
    position = models.PositiveIntegerField(default=0)

    history = History()

    class Meta:
        ordering = ["position", "code"]
        verbose_name = "group to ask"
        verbose_name_plural = "groups to ask"

    def __str__(self) -> str:
        return self.plain_words


class OfferReview(Tracked, ClusterableModel):
    """The review of the Local Offer in one academic year."""

    begins = models.PositiveIntegerField(
        "school year that begins in", unique=True, validators=A_YEAR, help_text="2025 is the school year 2025/26."
    )
    reviewed_on = models.DateField("looked at on", null=True, blank=True)
    how_families_took_part = models.TextField(
        blank=True, help_text="How children, young people and parents helped to review it."
    )
    what_changed = models.TextField(blank=True, help_text="What is different now because of the review. One a line.")
    without_the_internet = models.TextField(
        blank=True, help_text="How people without the internet got a copy, and how many did."
    )
    next_on = models.DateField("to be looked at again by", null=True, blank=True)

    history = History()

    class Meta:
        ordering = ["-begins"]
        verbose_name = "review of the Local Offer"
        verbose_name_plural = "reviews of the Local Offer"

    def __str__(self) -> str:
        return f"Review of {self.year}" if self.begins else "A review"

    @property
    def year(self) -> AcademicYear:
        return AcademicYear(self.begins)


class Consultation(Tracked):
    """One group that was asked, how, and what it said. Nobody is named."""

    review = ParentalKey(OfferReview, on_delete=models.CASCADE, related_name="consultations")
    group = models.ForeignKey(ConsultedGroup, on_delete=models.PROTECT, related_name="+", verbose_name="who")
    asked_on = models.DateField("when", null=True, blank=True)
    how = models.CharField(max_length=255, help_text="For example: two evening meetings and a survey.")
    said = models.TextField("what they said", blank=True)

    history = History()

    class Meta:
        ordering = ["pk"]
        verbose_name = "group that was asked"

    def __str__(self) -> str:
        return str(self.group) if self.group_id else "A group"


class AnnualReportQuerySet(models.QuerySet["AnnualReport"]):
    def latest_versions(self) -> "AnnualReportQuerySet":
        """Of each year the one that no other corrects."""
        newer = AnnualReport.objects.filter(begins=models.OuterRef("begins"), version__gt=models.OuterRef("version"))
        return self.filter(~models.Exists(newer))


class AnnualReport(models.Model):
    """The report of one academic year as it stood when it was frozen. A row is added and never changed, but for the
    page on which boards decide about it; what was wrong is put right by a further version."""

    begins = models.PositiveIntegerField(validators=A_YEAR)
    version = models.PositiveIntegerField(default=1)
    corrects = models.TextField("what was wrong in the version before", blank=True)
    # Where what was wrong is that it named somebody.
    withholds = models.BooleanField("nobody may read the versions before", default=False)
    values = models.JSONField("what it says")
    frozen_on = models.DateField()
    # Who froze it: kept as a number, so that deleting an account rewrites nothing.
    frozen_by = models.IntegerField(null=True)
    page = models.OneToOneField(Page, on_delete=models.SET_NULL, null=True, related_name="+")

    objects = AnnualReportQuerySet.as_manager()

    class Meta:
        ordering = ["-begins", "-version"]
        default_permissions = ("view", "add")
        verbose_name = "annual report"
        constraints = [models.UniqueConstraint(fields=["begins", "version"], name="report_version_once")]

    def __str__(self) -> str:
        return f"Annual report {self.year}"

    def save(self, *args: Any, **kwargs: Any) -> None:
        """Raises ValidationError for a change of what it says."""
        if self.pk is not None and set(kwargs.get("update_fields") or ()) != {"page"}:
            raise ValidationError("A report that is frozen does not change.")
        super().save(*args, **kwargs)

    def get_absolute_url(self) -> str:
        return reverse("localoffer:annual-report", args=[self.slug])

    @property
    def slug(self) -> str:
        """“2025-26”, and “2025-26-version-2” of its first correction: each version keeps its address."""
        return self.year.slug if self.version == 1 else f"{self.year.slug}{VERSION}{self.version}"

    @property
    def before(self) -> "AnnualReport | None":
        """The version that this one corrects."""
        return AnnualReport.objects.filter(begins=self.begins, version=self.version - 1).first()

    @property
    def after(self) -> "AnnualReport | None":
        """The version that corrects this one."""
        return AnnualReport.objects.filter(begins=self.begins, version=self.version + 1).first()

    @property
    def is_withheld(self) -> bool:
        """Whether a later version says that nobody may read this one any more."""
        return AnnualReport.objects.filter(begins=self.begins, version__gt=self.version, withholds=True).exists()

    @property
    def year(self) -> AcademicYear:
        return AcademicYear(self.begins)

    @property
    def paper(self) -> Paper:
        return from_values(self.values)


@register_setting(icon="home")
class ShortBreaksStatement(Tracked, BaseGenericSetting):
    """The one statement of this council. What there is comes from the listings."""

    about = models.TextField("what a short break is", blank=True)
    universal = models.TextField("open to all: who can come", blank=True)
    targeted = models.TextField("some extra help: who can come", blank=True)
    specialist = models.TextField("after an assessment: who can come", blank=True)
    how_to_ask = models.TextField(blank=True, help_text="Whom to call or write to, and what happens then. One a line.")
    how_it_suits_carers = models.TextField("how the range suits carers here", blank=True)
    carers_said = models.TextField("how carers were asked, and what they said", blank=True)
    if_we_say_no = models.TextField(blank=True)
    reviewed_on = models.DateField("looked at on", null=True, blank=True)
    review_by = models.DateField("to be looked at again by", null=True, blank=True, help_text="Once a year.")
    # Where boards decide about the text as it stood once.
    page = models.OneToOneField(Page, on_delete=models.SET_NULL, null=True, editable=False, related_name="+")

    history = History()

    panels = [
        FieldPanel("about"),
        MultiFieldPanel([FieldPanel("universal"), FieldPanel("targeted"), FieldPanel("specialist")], "Who can come"),
        FieldPanel("how_to_ask"),
        FieldPanel("how_it_suits_carers"),
        FieldPanel("carers_said"),
        FieldPanel("if_we_say_no"),
        FieldRowPanel([FieldPanel("reviewed_on"), FieldPanel("review_by")]),
    ]

    class Meta:
        verbose_name = "Local Offer: short breaks statement"

    def __str__(self) -> str:
        return "Short breaks statement"

    def is_written(self) -> bool:
        """Whether it says what a statement has to: who can have a break, how to ask, how it suits carers; and when it was
        last looked at."""
        words = self.universal or self.targeted or self.specialist, self.how_to_ask, self.how_it_suits_carers
        return all(words) and self.reviewed_on is not None

    def is_overdue(self, today: date) -> bool:
        return self.review_by is not None and self.review_by < today

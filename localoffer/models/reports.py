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
from wagtail.models import Page

from localoffer.lib.stored_reports import deserialize_report
from localoffer.models.base import History, Tracked
from signpost.dates import AcademicYear
from signpost.exports.outline import Outline


class Duty(models.TextChoices):
    MUST = "must", "The law says we must"
    SHOULD = "should", "The SEND Code says we should"


class CoverageRow(Tracked):
    """A requirement on the coverage checklist. Listings and guides are tagged with its code.

    An unverified legal reference is left blank, and the page says so: a wrong paragraph number is worse than none.
    """

    code = models.SlugField(
        max_length=20, unique=True, help_text="Listings and guides are tagged with this code, for example LO32."
    )
    group = models.CharField(max_length=100)
    covers = models.TextField("requirement")
    plain_words = models.CharField("plain English summary", max_length=200)
    duty = models.CharField(max_length=10, choices=Duty, default=Duty.MUST)
    reference = models.CharField(
        "legal reference",
        max_length=200,
        blank=True,
        help_text="The Act or regulation, and the paragraph. Leave blank until you have checked the source.",
    )
    verified_on = models.DateField("date checked against legislation.gov.uk", null=True, blank=True)
    # Any number above 0 means that one is needed.
    listings_needed = models.PositiveIntegerField("listings needed", default=1)
    guides_needed = models.PositiveIntegerField("guides needed", default=0)
    position = models.PositiveIntegerField("sort order", default=0)

    history = History()

    class Meta:
        ordering = ["position", "code"]
        verbose_name = "coverage requirement"
        verbose_name_plural = "coverage requirements"
        constraints = [
            models.CheckConstraint(
                condition=models.Q(listings_needed__gt=0) | models.Q(guides_needed__gt=0),
                name="a_row_needs_something",
                violation_error_message="A requirement needs at least one listing or one guide.",
            )
        ]

    def __str__(self) -> str:
        return f"{self.code}: {self.plain_words}"


# Separates the year and version number in a corrected report's slug.
VERSION = "-version-"
FIRST_YEAR = 2014
YEAR_VALIDATORS = [MinValueValidator(FIRST_YEAR), MaxValueValidator(2098)]


class ConsultedGroup(Tracked):
    """A group that the council must consult when it reviews the Local Offer."""

    code = models.SlugField(max_length=30, unique=True)
    name = models.CharField("name in the regulations", max_length=255)
    plain_words = models.CharField("plain English name", max_length=200)
    reference = models.CharField("legal reference", max_length=200, blank=True)
    position = models.PositiveIntegerField("sort order", default=0)

    history = History()

    class Meta:
        ordering = ["position", "code"]
        verbose_name = "consultee"
        verbose_name_plural = "consultees"

    def __str__(self) -> str:
        return self.plain_words


class OfferReview(Tracked, ClusterableModel):
    """The review of the Local Offer in one academic year."""

    begins = models.PositiveIntegerField(
        "school year (start year)",
        unique=True,
        validators=YEAR_VALIDATORS,
        help_text="For example, enter 2025 for 2025/26.",
    )
    reviewed_on = models.DateField("review date", null=True, blank=True)
    how_families_took_part = models.TextField(
        "how families were involved",
        blank=True,
        help_text="How children, young people and parents were involved in the review.",
    )
    what_changed = models.TextField(
        "changes made", blank=True, help_text="What changed as a result of the review. One change per line."
    )
    without_the_internet = models.TextField(
        "offline access", blank=True, help_text="How people without internet access got a copy, and how many did."
    )
    next_on = models.DateField("next review due", null=True, blank=True)

    history = History()

    class Meta:
        ordering = ["-begins"]
        verbose_name = "Local Offer review"
        verbose_name_plural = "Local Offer reviews"

    def __str__(self) -> str:
        return f"Review of {self.year}" if self.begins else "New review"

    @property
    def year(self) -> AcademicYear:
        return AcademicYear(self.begins)

    def is_blank(self) -> bool:
        texts = (self.how_families_took_part, self.what_changed, self.without_the_internet)
        return not (self.reviewed_on or self.next_on or any(texts) or self.consultations.exists())


class Consultation(Tracked):
    """The method and feedback for one consulted group. No individual is named."""

    review = ParentalKey(OfferReview, on_delete=models.CASCADE, related_name="consultations")
    group = models.ForeignKey(ConsultedGroup, on_delete=models.PROTECT, related_name="+", verbose_name="who")
    asked_on = models.DateField("when", null=True, blank=True)
    how = models.CharField("method", max_length=255, help_text="For example, 2 evening meetings and a survey.")
    said = models.TextField("feedback", blank=True)

    history = History()

    class Meta:
        ordering = ["pk"]
        verbose_name = "consulted group"

    def __str__(self) -> str:
        return str(self.group) if self.group_id else "Consulted group"


class AnnualReportQuerySet(models.QuerySet["AnnualReport"]):
    def latest_versions(self) -> "AnnualReportQuerySet":
        """Return the latest version of each year's report."""
        newer = AnnualReport.objects.filter(begins=models.OuterRef("begins"), version__gt=models.OuterRef("version"))
        return self.filter(~models.Exists(newer))


class AnnualReport(models.Model):
    """A snapshot of one academic year's report. Only `page` can change; a correction is a new version."""

    begins = models.PositiveIntegerField(validators=YEAR_VALIDATORS)
    version = models.PositiveIntegerField(default=1)
    corrects = models.TextField("reason for correction", blank=True)
    # For a correction that removes personal data.
    withholds = models.BooleanField("withhold earlier versions", default=False)
    values = models.JSONField("content")
    frozen_on = models.DateField()
    # A plain user ID, so that it survives deletion of the account.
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
        """Raise ValidationError for any update other than to `page`."""
        if self.pk is not None and set(kwargs.get("update_fields") or ()) != {"page"}:
            raise ValidationError("A published report cannot be changed.", code="report_immutable")
        super().save(*args, **kwargs)

    def get_absolute_url(self) -> str:
        return reverse("localoffer:annual-report", args=[self.slug])

    @property
    def slug(self) -> str:
        """The version's permanent slug, such as "2025-26" or "2025-26-version-2"."""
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
        """Whether a later version has withdrawn this one from the public."""
        return AnnualReport.objects.filter(begins=self.begins, version__gt=self.version, withholds=True).exists()

    @property
    def year(self) -> AcademicYear:
        return AcademicYear(self.begins)

    @property
    def paper(self) -> Outline:
        return deserialize_report(self.values)


class ShortBreaksStatement(Tracked):
    """The council's short breaks statement. The range of services comes from the listings."""

    about = models.TextField("introduction", blank=True)
    universal = models.TextField("eligibility for universal services", blank=True)
    targeted = models.TextField("eligibility for targeted services", blank=True)
    specialist = models.TextField("eligibility for specialist services", blank=True)
    how_to_ask = models.TextField(
        "how to apply", blank=True, help_text="Who to contact and what happens next. One step per line."
    )
    how_it_suits_carers = models.TextField("how the services meet local carers’ needs", blank=True)
    carers_said = models.TextField("consultation with carers", blank=True)
    if_we_say_no = models.TextField("how to challenge a decision", blank=True)
    reviewed_on = models.DateField("review date", null=True, blank=True)
    review_by = models.DateField(
        "next review due", null=True, blank=True, help_text="Review the statement once a year."
    )
    # The page that takes a snapshot of the text through board approval.
    page = models.OneToOneField(Page, on_delete=models.SET_NULL, null=True, editable=False, related_name="+")

    history = History()

    class Meta:
        verbose_name = "short breaks statement"

    def __str__(self) -> str:
        return "Short breaks statement"

    def is_written(self) -> bool:
        """Return whether eligibility, how to apply, carers' needs and the review date are all filled in."""
        required = self.universal or self.targeted or self.specialist, self.how_to_ask, self.how_it_suits_carers
        return all(required) and self.reviewed_on is not None

    def is_overdue(self, today: date) -> bool:
        return self.review_by is not None and self.review_by < today

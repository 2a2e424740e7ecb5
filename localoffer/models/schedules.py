"""Schedules, prices, contacts and phone numbers of a listing, and the school calendar."""

import re
import uuid
from datetime import date
from typing import Any

from django.core.exceptions import ValidationError
from django.core.validators import MinValueValidator
from django.db import models
from modelcluster.fields import ParentalKey

from localoffer.exceptions import field_error
from localoffer.lib.contacts import is_personal_name
from localoffer.lib.formatting import format_price, format_price_label
from localoffer.lib.values.prices import fit_words, separate_amount, split_price
from localoffer.models.base import History, PreDeleteMixin, PreDeleteQuerySet, Tracked
from localoffer.models.fields import Dates, Ticks
from localoffer.models.services.listing import AGE, Service
from localoffer.models.services.parts import ServiceAtLocation
from localoffer.models.services.time_checks import TimeChecked
from localoffer.when.reader import parse_days
from signpost.dates import AcademicYear

# An Open Referral UK day code, such as "MO" or "2SA".
DAY = re.compile(r"([+-]?\d{1,2})?(MO|TU|WE|TH|FR|SA|SU)", re.IGNORECASE)


class Part(Tracked):
    """Base model for a row that belongs to exactly one of a listing or a listing at a venue."""

    service = ParentalKey(
        Service, on_delete=models.CASCADE, null=True, blank=True, related_name="%(class)ss", editable=False
    )
    service_at_location = ParentalKey(
        ServiceAtLocation, on_delete=models.CASCADE, null=True, blank=True, related_name="%(class)ss", editable=False
    )
    oruk_id = models.UUIDField(default=uuid.uuid4, editable=False)

    class Meta:
        abstract = True
        ordering = ["pk"]


class Frequency(models.TextChoices):
    WEEKLY = "WEEKLY", "Every week, or every so many weeks"
    MONTHLY = "MONTHLY", "Every month, or every so many months"


class Season(models.TextChoices):
    ALL_YEAR = "all_year", "All year"
    TERM_TIME = "term_time", "Term time"
    SCHOOL_HOLIDAYS = "school_holidays", "School holidays"


class Purpose(models.TextChoices):
    OPENING_HOURS = "opening_hours", "Opening hours"
    SESSION = "session", "A session, for What’s on"


def exactly_one_parent(model: str) -> models.CheckConstraint:
    return models.CheckConstraint(
        condition=models.Q(service__isnull=False, service_at_location__isnull=True)
        | models.Q(service__isnull=True, service_at_location__isnull=False),
        name=f"{model}_of_exactly_one",
    )


class ScheduleQuerySet(models.QuerySet["Schedule"]):
    def between(self, first: date, last: date) -> "ScheduleQuerySet":
        """Return schedules with a start time that may have a session from `first` to `last` inclusive."""
        begun = models.Q(valid_from__isnull=True) | models.Q(valid_from__lte=last)
        not_over = models.Q(valid_to__isnull=True) | models.Q(valid_to__gte=first)
        return self.filter(begun, not_over, opens_at__isnull=False)

    def of_services(self, services: models.QuerySet[Service]) -> "ScheduleQuerySet":
        """Return the schedules of these listings, including venue-specific ones."""
        ids = services.order_by().values("pk")
        return self.filter(models.Q(service__in=ids) | models.Q(service_at_location__service__in=ids))


class Schedule(TimeChecked, Part):
    """Opening times, in local time. A one-off has the same `valid_from` and `valid_to`."""

    valid_from = models.DateField("from", null=True, blank=True)
    valid_to = models.DateField("to", null=True, blank=True)
    dtstart = models.DateField(
        "first date", null=True, blank=True, help_text="Used to work out the dates of sessions that are not every week."
    )
    freq = models.CharField("frequency", max_length=10, choices=Frequency, blank=True)
    interval = models.PositiveIntegerField("interval (weeks or months)", default=1, validators=[MinValueValidator(1)])
    byday = models.CharField(
        "days",
        max_length=100,
        blank=True,
        help_text="Use MO, TU, WE, TH, FR, SA or SU. 2SA means the second Saturday of the month.",
    )
    bymonthday = models.CharField("days of the month", max_length=100, blank=True)
    opens_at = models.TimeField("starts", null=True, blank=True)
    closes_at = models.TimeField("ends", null=True, blank=True)
    season = models.CharField(max_length=20, choices=Season, default=Season.ALL_YEAR)
    months = Ticks("months it runs")
    skips_bank_holidays = models.BooleanField("not on bank holidays", default=False)
    except_dates = Dates("cancelled dates")
    description = models.TextField("description", blank=True)
    schedule_link = models.URLField("timetable", max_length=500, blank=True)
    attending_type = models.CharField("how to attend", max_length=255, blank=True)
    notes = models.TextField(blank=True)
    # A session with no ages or price of its own has its listing's.
    minimum_age = models.FloatField(null=True, blank=True, validators=AGE)
    maximum_age = models.FloatField(null=True, blank=True, validators=AGE)
    age_description = models.TextField(
        "ages in words", blank=True, help_text="Shown instead of the numbers. For example, “Years 7 to 11”."
    )
    price = models.DecimalField(
        "price in pounds", max_digits=10, decimal_places=2, null=True, blank=True, validators=[MinValueValidator(0)]
    )
    # The words that follow the amount, such as “a term”. With no amount, they are the whole price.
    price_description = models.TextField("price in words", blank=True)
    is_online = models.BooleanField("online only", default=False)
    # Read only for a place to go. `schedules.opening_hours` decides if it is blank.
    purpose = models.CharField(
        "opening hours or a session", max_length=20, choices=Purpose, blank=True, default="", db_default=""
    )
    # Each has a `day`, `opens`, `closes` and `is_cancelled`. With these, the days and times above are only a summary
    # for database filters: read the session through `schedules.calendar_dates`.
    calendar_dates = models.JSONField(default=list, blank=True, editable=False)
    calendar_read_on = models.DateField(null=True, blank=True, editable=False)

    objects = ScheduleQuerySet.as_manager()
    history = History()

    class Meta(Part.Meta):
        constraints = [exactly_one_parent("schedule")]

    def __str__(self) -> str:
        return self.description or self.byday or "A time"

    def save(self, *args: Any, **kwargs: Any) -> None:
        self.price, self.price_description = separate_amount(self.price, self.price_description)
        super().save(*args, **kwargs)

    def clean(self) -> None:
        pattern = ("freq", "interval", "byday", "bymonthday", "dtstart", "valid_from", "valid_to", "opens_at")
        if self.pk and Schedule.objects.filter(pk=self.pk, **{name: getattr(self, name) for name in pattern}).exists():
            return  # an imported pattern stays as it is until someone edits it
        if self.valid_from and self.valid_to and self.valid_to < self.valid_from:
            raise field_error(
                "valid_to", "The end date must be the same as or after the start date.", "end_before_start"
            )
        self._clean_byday()
        if not self.freq:
            self._infer_frequency()
        if self.freq and self.interval > 1 and not self._first_day:
            self._require_first_day()

    def _clean_byday(self) -> None:
        """Convert text such as "Saturdays" to day codes. Reject anything else, which would silently produce no
        sessions.
        """
        if all(DAY.fullmatch(part.strip()) for part in re.split("[,;]", self.byday) if part.strip()):
            return
        parsed = parse_days(self.byday)
        if parsed is None or (self.freq and self.freq != parsed[0]):
            raise field_error(
                "byday", "Enter days like “SA” or “MO, TH”, or “2SA” for the second Saturday.", "invalid_days"
            )
        self.freq, self.byday = parsed

    def _infer_frequency(self) -> None:
        """Infer a missing frequency from the days, or treat a single date with a start time as a one-off."""
        if self.byday or self.bymonthday:
            is_monthly = self.bymonthday or any(map(str.isdigit, self.byday))
            self.freq = Frequency.MONTHLY if is_monthly else Frequency.WEEKLY
        elif self.valid_from and self.opens_at and not (self.valid_to or self.description):
            self.valid_to = self.valid_from

    def _require_first_day(self) -> None:
        """Require a first date, without which no sessions can be calculated, unless the stored row already lacked
        one.
        """
        before = type(self).objects.filter(pk=self.pk).first()
        if before is None or before._first_day or before.interval != self.interval:
            raise field_error(
                "dtstart",
                "Enter the date of one session, so that we can work out which weeks it runs.",
                "first_date_required",
            )

    @property
    def _first_day(self) -> date | None:
        return self.dtstart or self.valid_from

    @property
    def follows_calendar(self) -> bool:
        return self.calendar_read_on is not None

    @property
    def is_one_off(self) -> bool:
        return self.valid_from is not None and self.valid_from == self.valid_to


class Payer(models.TextChoices):
    CHILD = "child", "Child or young person"
    CARER = "carer", "Parent or carer"
    SIBLING = "sibling", "Brother or sister"
    FAMILY = "family", "Family"


class CostOption(Part):
    """A price and who it applies to."""

    service = ParentalKey(
        Service, on_delete=models.CASCADE, null=True, blank=True, related_name="cost_options", editable=False
    )
    service_at_location = ParentalKey(
        ServiceAtLocation, on_delete=models.CASCADE, null=True, blank=True, related_name="cost_options", editable=False
    )
    option = models.CharField("description", max_length=255, blank=True)
    amount = models.DecimalField("pounds", max_digits=10, decimal_places=2, null=True, blank=True)
    amount_description = models.TextField("per", blank=True)
    payer = models.CharField("applies to", max_length=10, choices=Payer, blank=True)
    valid_from = models.DateField("from", null=True, blank=True)
    valid_to = models.DateField("to", null=True, blank=True)
    # Set if the price was given as text, such as “£3.00”. The API gives it as text too.
    stated_as = models.TextField("price as written", blank=True, editable=False)

    history = History()

    class Meta(Part.Meta):
        verbose_name = "price"
        constraints = [exactly_one_parent("cost_option")]

    def __str__(self) -> str:
        return " ".join(
            str(part) for part in (self.option, self.amount, self.amount_description) if part not in ("", None)
        )

    def save(self, *args: Any, **kwargs: Any) -> None:
        if self.stated_as:
            self.stated_as = self.text
        super().save(*args, **kwargs)

    def clean(self) -> None:
        super().clean()
        stored = CostOption.objects.filter(pk=self.pk).first() or CostOption()
        try:
            self.amount_description = fit_words(
                self.amount, self.amount_description, old_amount=stored.amount, old_words=stored.amount_description
            )
        except ValidationError as error:
            raise ValidationError({"amount_description": error}) from None

    @property
    def text(self) -> str:
        """The amount and its words, as they were written unless they have since been changed."""
        if self.stated_as and split_price(self.stated_as) == (self.amount, self.amount_description):
            return self.stated_as
        if self.stated_as and self.amount == 0:
            return format_price(self.amount)  # the words were about the price that it had before
        return f"{format_price(self.amount)} {self.amount_description}".strip()

    @property
    def labelled_text(self) -> str:
        label = format_price_label(self.get_payer_display(), self.option)
        return ": ".join(filter(None, (label, self.text)))

    @property
    def is_unqualified(self) -> bool:
        """Whether it is the price for everyone, at every venue and on any date."""
        return not (self.option or self.payer or self.valid_from or self.valid_to or self.service_at_location_id)


class Contact(PreDeleteMixin, Part):
    """A contact person or team."""

    name = models.CharField(max_length=255, blank=True)
    title = models.CharField("role", max_length=255, blank=True)
    email = models.EmailField(blank=True)
    phone = models.CharField(max_length=100, blank=True)
    is_personal = models.BooleanField(
        "personal contact details",
        default=False,
        help_text="Only editors can see personal details until you record the person’s consent.",
    )
    agreed_on = models.DateField("date of consent to publish", null=True, blank=True)
    agreed_with = models.CharField(
        "consent given by and to", max_length=255, blank=True, help_text="For example, “Sam Lee, on the phone to Jo”."
    )

    objects = PreDeleteQuerySet["Contact"].as_manager()
    history = History()

    class Meta(Part.Meta):
        constraints = [
            exactly_one_parent("contact"),
            models.CheckConstraint(
                condition=models.Q(agreed_on__isnull=True, agreed_with="")
                | (models.Q(agreed_on__isnull=False) & ~models.Q(agreed_with="")),
                name="agreement_has_day_and_people",
            ),
        ]
        indexes = [models.Index(fields=["agreed_on"], condition=models.Q(is_personal=True), name="personal_contact")]

    def __str__(self) -> str:
        return self.name or self.title or self.email or self.phone

    def clean(self) -> None:
        if self.agreed_on and not self.agreed_with:
            raise field_error(
                "agreed_with", "Enter who gave consent, and who asked for it.", "consent_details_required"
            )
        if self.agreed_with and not self.agreed_on:
            raise field_error("agreed_on", "Enter the date of consent.", "consent_date_required")
        if self.is_personal and self.agreed_on:
            self._check_consent_matches_name()
        if not self.is_personal and is_personal_name(self.name):
            self._check_personal_name()

    def _check_personal_name(self) -> None:
        """Reject a new name that looks personal but is not marked so, to avoid publishing it by accident."""
        if not type(self).objects.filter(pk=self.pk, name=self.name, is_personal=False).exists():
            message = "Tick this box if these are personal details. If not, enter a team name, such as “Carousel team”."
            raise field_error("is_personal", message, "personal_name")

    def _check_consent_matches_name(self) -> None:
        """Stop one person's consent from carrying over to a different name."""
        before = type(self).objects.filter(pk=self.pk, agreed_on=self.agreed_on, agreed_with=self.agreed_with).first()
        if before and before.name != self.name:
            message = (
                f"The consent was given by {before}, not {self}. Record the new consent, or clear this field "
                "and the date."
            )
            raise field_error("agreed_with", message, "consent_mismatch")

    @property
    def is_public(self) -> bool:
        """Personal details are public only with consent."""
        return not self.is_personal or self.agreed_on is not None


class Phone(Part):
    """A phone or text number."""

    number = models.CharField(max_length=100)
    extension = models.CharField(max_length=20, blank=True)
    type = models.CharField(max_length=30, blank=True, help_text="voice, text, textphone, fax")
    description = models.CharField(max_length=255, blank=True)
    # Its source gave it as a contact with nothing but a number. The API lists it among the contacts too.
    is_from_contact = models.BooleanField(default=False, editable=False)

    history = History()

    class Meta(Part.Meta):
        constraints = [exactly_one_parent("phone")]

    def __str__(self) -> str:
        return self.number

    @property
    def is_text(self) -> bool:
        """Whether the number is for text messages."""
        return self.type in ("text", "sms")


# The note on a term whose dates the council has not confirmed.
TO_CONFIRM = "Check with your school"


class SchoolTermQuerySet(models.QuerySet["SchoolTerm"]):
    def in_year(self, year: AcademicYear) -> "SchoolTermQuerySet":
        return self.filter(ends_on__range=(year.first, year.last))

    def to_confirm(self) -> "SchoolTermQuerySet":
        return self.filter(note=TO_CONFIRM)

    def confirm(self) -> None:
        """Mark the terms as confirmed, leaving any other notes unchanged."""
        self.to_confirm().update(note="")


class SchoolTerm(models.Model):
    """A run of school days. A half-term holiday falls between two rows."""

    name = models.CharField(max_length=100)
    starts_on = models.DateField("start date")
    ends_on = models.DateField("end date")
    note = models.CharField(max_length=200, blank=True)

    objects = SchoolTermQuerySet.as_manager()

    class Meta:
        ordering = ["starts_on"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(ends_on__gte=models.F("starts_on")), name="school_term_ends_after_start"
            )
        ]

    def __str__(self) -> str:
        return f"{self.name} ({self.starts_on} to {self.ends_on})"

    def clean(self) -> None:
        if self.starts_on and self.ends_on and self.ends_on < self.starts_on:
            raise field_error("ends_on", "The end date cannot be before the start date.", "ends_before_start")

    @property
    def school_year(self) -> AcademicYear:
        """The year in which it ends, because an autumn term can start in August."""
        return AcademicYear.containing(self.ends_on)


class BankHoliday(models.Model):
    """An extra or moved bank holiday. England's usual ones need no row."""

    on = models.DateField("date", unique=True)
    name = models.CharField(max_length=100)
    instead_of = models.DateField(
        null=True,
        blank=True,
        help_text="If a national bank holiday has moved, enter its usual date. Leave blank for an extra day.",
    )

    class Meta:
        ordering = ["on"]

    def __str__(self) -> str:
        return f"{self.name} ({self.on})"

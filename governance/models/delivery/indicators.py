"""Indicators of demand and sufficiency, and their readings by area and period."""

from django.db import models
from django.db.models import Q
from django.urls import reverse

from governance.models.base import GovernedQuerySet, Ledgered
from governance.models.bodies import Person
from governance.models.hiding.figures import HidesPrivateFigures, IsReadable
from signpost.database.history import History


class IndicatorQuerySet(GovernedQuerySet):
    def public(self) -> "IndicatorQuerySet":
        return self.filter(is_public=True).for_the_public()


class _IndicatorManager(models.Manager):
    def get_queryset(self) -> models.QuerySet:
        return super().get_queryset().filter(IsReadable("pk"))


IndicatorManager = _IndicatorManager.from_queryset(IndicatorQuerySet)


class Indicator(HidesPrivateFigures, Ledgered):
    """A statistic tracked over time, such as the number of EHC plans."""

    class Unit(models.TextChoices):
        COUNT = "count", "Count"
        PERCENT = "percent", "Percentage"
        POUNDS = "pounds", "Pounds (£)"
        NUMBER = "number", "Other number, such as an average or rate"

    class Frequency(models.TextChoices):
        YEARLY = "", "Yearly"
        TERMLY = "termly", "Termly"
        QUARTERLY = "quarterly", "Quarterly"
        MONTHLY = "monthly", "Monthly"

    class Question(models.TextChoices):
        """The headings of the scorecard, in order."""

        DEMAND = "demand", "How many need support?"
        WAITING = "waiting", "How long do families wait?"
        PLACES = "places", "Are there enough places?"
        OUTCOMES = "outcomes", "Is support working?"
        MONEY = "money", "What does it cost?"
        OTHER = "other", "What else do we measure?"

    class Direction(models.TextChoices):
        NEITHER = "", "Neither higher nor lower"
        HIGHER = "higher", "Higher"
        LOWER = "lower", "Lower"

    slug = models.SlugField("web address", max_length=80, unique=True)
    title = models.CharField(max_length=200)
    definition = models.TextField(blank=True)
    unit = models.CharField(max_length=10, choices=Unit, default=Unit.COUNT)
    frequency = models.CharField(max_length=10, choices=Frequency, blank=True)
    # Empty until one is chosen, which the scorecard treats as `OTHER`.
    question = models.CharField("scorecard heading", max_length=10, choices=Question, blank=True)
    direction = models.CharField("which is better", max_length=10, choices=Direction, blank=True)
    owner = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="indicators")
    source = models.CharField(max_length=255, blank=True)
    source_url = models.URLField("link to source", max_length=500, blank=True)
    caveats = models.TextField(blank=True)
    is_public = models.BooleanField("show on the public site", default=True)
    is_invented = models.BooleanField("invented example data", default=False)
    # Drawn on the same chart: demand beside places, or budget beside spending.
    compare_with = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    is_compared_with_budget = models.BooleanField("this is spending, compared with its budget", default=False)
    projection_years = models.PositiveSmallIntegerField("years to project", default=0)
    # The choices made at the last import, offered again at the next one.
    import_column = models.CharField(max_length=200, blank=True)
    import_filters = models.JSONField(default=dict, blank=True)

    history = History()

    objects = IndicatorManager()  # type: ignore[misc,assignment]  # django-stubs forbids what Django allows

    class Meta:
        ordering = ["title", "pk"]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return reverse("governance:indicator", args=[self.slug])


class ReadingQuerySet(models.QuerySet):
    def public(self) -> "ReadingQuerySet":
        """Leave out unpublished forecasts. The caller checks that the indicator is public."""
        return self.filter(is_private=False)


class _ReadingManager(models.Manager):
    def get_queryset(self) -> models.QuerySet:
        readings = super().get_queryset().filter(IsReadable("indicator"))
        return readings.filter(Q(is_private=False) | IsReadable("indicator", private_forecasts=True))


ReadingManager = _ReadingManager.from_queryset(ReadingQuerySet)


class Reading(HidesPrivateFigures, models.Model):
    """The value of an indicator for one area and period.

    Readings are bulk data, so they are not in the ledger. Each import or edit is recorded against the indicator.
    """

    class Level(models.TextChoices):
        NATIONAL = "national", "National"
        REGIONAL = "regional", "Regional"
        LOCAL_AUTHORITY = "local_authority", "Local authority"

    class Kind(models.TextChoices):
        ACTUAL = "actual", "Actual"
        SO_FAR = "so_far", "Figure so far"
        FORECAST = "forecast", "Forecast"
        # Entered before its period ended, when Signpost did not ask which of the others it was.
        PROVISIONAL = "provisional", "Provisional"

    indicator = models.ForeignKey(Indicator, on_delete=models.PROTECT, related_name="readings")
    level = models.CharField(max_length=20, choices=Level, default=Level.LOCAL_AUTHORITY)
    area_code = models.CharField(max_length=20)
    area_name = models.CharField(max_length=200)
    # For a local authority, the region to compare it with.
    region_code = models.CharField(max_length=20, blank=True)
    # For a local authority, the DfE's three-digit code (`old_la_code`), by which its neighbours are listed.
    dfe_code = models.CharField(max_length=3, blank=True)
    # As displayed: "2024" or "2024/25".
    period = models.CharField(max_length=50)
    period_start = models.DateField()
    value = models.DecimalField(max_digits=20, decimal_places=6, null=True, blank=True)
    kind = models.CharField(max_length=12, choices=Kind, default=Kind.ACTUAL)
    # Only a forecast can be private.
    is_private = models.BooleanField(default=False)
    # The publisher's symbol for a missing value, such as "x", kept as published.
    symbol = models.CharField(max_length=10, blank=True)
    # The publisher's notes on the table that name this area, one on each line.
    footnotes = models.TextField(blank=True)
    release = models.CharField(max_length=200, blank=True)
    # The start of the latest period in the imported file. It orders releases, so an older one cannot overwrite a newer.
    release_period_start = models.DateField(null=True, blank=True)
    previous_value = models.DecimalField(max_digits=20, decimal_places=6, null=True, blank=True)
    # When the figure first appeared, if that is known, and when it replaced `previous_value`.
    published_on = models.DateField(null=True, blank=True)
    revised_on = models.DateField(null=True, blank=True)
    # The revisions before that one, newest first. Each is its ISO date and the value that it replaced, as text.
    earlier_revisions = models.JSONField(default=list, blank=True)

    objects = ReadingManager()

    class Meta:
        ordering = ["period_start", "period", "area_code"]
        constraints = [
            models.UniqueConstraint(fields=["indicator", "area_code", "period"], name="one_reading_per_period"),
        ]

    def __str__(self) -> str:
        return f"{self.area_name}, {self.period}"

    @property
    def label(self) -> str:
        """What must be said beside the value, such as "private forecast". Empty for an actual."""
        if self.kind == self.Kind.ACTUAL:
            return ""
        return "private forecast" if self.is_private else self.get_kind_display().lower()

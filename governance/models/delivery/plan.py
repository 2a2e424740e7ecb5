"""The action plan: each academic year's ambitions, priorities, actions, milestones, measures and progress updates."""

from datetime import date

from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils.text import capfirst
from simple_history.models import HistoricalRecords

from governance.models.base import Ledgered
from governance.models.bodies import Person
from governance.models.delivery.indicators import Indicator
from governance.models.documents import Edition
from signpost.dates import AcademicYear, format_date


class PlanYear(Ledgered):
    """The plan for one academic year. It is submitted and approved as part of its edition."""

    edition = models.OneToOneField(Edition, on_delete=models.PROTECT, related_name="plan_year")
    start_year = models.PositiveSmallIntegerField(unique=True)
    summary = models.TextField(blank=True)
    update_interval_days = models.PositiveSmallIntegerField("days between progress updates", default=90)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["-start_year"]

    def __str__(self) -> str:
        return f"Action plan {self.label}"

    def get_absolute_url(self) -> str:
        return reverse("governance:plan_year", args=[self.slug])

    @property
    def slug(self) -> str:
        """The year in a URL: "2024-25"."""
        return AcademicYear(self.start_year).slug

    @property
    def label(self) -> str:
        """The year in text: "2024/25"."""
        return str(AcademicYear(self.start_year))

    @property
    def starts_on(self) -> date:
        return AcademicYear(self.start_year).first

    @property
    def ends_on(self) -> date:
        return AcademicYear(self.start_year).last


class Ambition(Ledgered):
    """A long-term aim of the partnership, as stated in one year's plan."""

    year = models.ForeignKey(PlanYear, on_delete=models.PROTECT, related_name="ambitions")
    text = models.CharField("ambition", max_length=300)
    is_removed = models.BooleanField("removed", default=False)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text


class Priority(Ledgered):
    year = models.ForeignKey(PlanYear, on_delete=models.PROTECT, related_name="priorities")
    number = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=255)
    description = models.TextField(blank=True)
    origin = models.TextField("why it is a priority", blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["year_id", "number"]
        verbose_name_plural = "priorities"
        constraints = [
            models.UniqueConstraint(
                fields=["year", "number"], condition=Q(is_removed=False), name="unique_priority_number"
            )
        ]

    def __str__(self) -> str:
        return f"Priority {self.number}: {self.title}"

    def get_absolute_url(self) -> str:
        return reverse("governance:plan_priority", args=[self.year.slug, self.number])


class PlanAction(Ledgered):
    """A piece of work under a priority. Its status is that of its latest progress update."""

    # Optional fields that every page shows as a label and a value. `docs/contributing.md` says how to add one.
    DETAIL_FIELDS: tuple[str, ...] = ()
    # The fields that the boards approve. The form, the importer, the snapshot and next year's copy all read this.
    APPROVED_FIELDS = ("title", "description", "owner_title", "due_on", *DETAIL_FIELDS)

    priority = models.ForeignKey(Priority, on_delete=models.PROTECT, related_name="actions")
    number = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=255)
    description = models.TextField(blank=True)
    owner = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="plan_actions")
    owner_title = models.CharField(
        "responsible post or team", max_length=200, blank=True, help_text="Shown to the public instead of a name."
    )
    due_on = models.DateField("due date")
    # IDs, not foreign keys: governance does not depend on the directory.
    listing_ids = models.JSONField("Local Offer listings", default=list, blank=True)
    reminded_on = models.DateField(null=True, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["priority_id", "number"]
        constraints = [
            models.UniqueConstraint(
                fields=["priority", "number"], condition=Q(is_removed=False), name="unique_plan_action_number"
            )
        ]

    def __str__(self) -> str:
        return self.title

    def get_absolute_url(self) -> str:
        return f"{self.priority.get_absolute_url()}#action-{self.number}"

    @property
    def reference(self) -> str:
        """The priority's number and the action's: "6.1"."""
        return f"{self.priority.number}.{self.number}"

    @property
    def details(self) -> list[tuple[str, str]]:
        """The label and text of each of the `DETAIL_FIELDS` that is filled in."""
        details = []
        for field in self._meta.fields:
            if field.name in self.DETAIL_FIELDS and (value := getattr(self, field.name)) not in (None, ""):
                text = format_date(value) if isinstance(value, date) else dict(field.flatchoices).get(value, value)
                details.append((str(capfirst(field.verbose_name)), str(text)))
        return details


class Milestone(Ledgered):
    action = models.ForeignKey(PlanAction, on_delete=models.PROTECT, related_name="milestones")
    title = models.CharField(max_length=255)
    due_on = models.DateField("due date")
    completed_on = models.DateField(null=True, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["due_on", "pk"]

    def __str__(self) -> str:
        return self.title


class ProgressUpdate(Ledgered):
    """A dated report on an action. It needs no approval."""

    class Status(models.TextChoices):
        GREEN = "green", "Green: on track"
        AMBER = "amber", "Amber: at risk"
        RED = "red", "Red: off track"
        COMPLETE = "complete", "Complete"

    action = models.ForeignKey(PlanAction, on_delete=models.PROTECT, related_name="updates")
    dated = models.DateField("date")
    status = models.CharField(max_length=10, choices=Status)
    text = models.TextField("progress")
    is_removed = models.BooleanField("removed", default=False)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["-dated", "-pk"]

    def __str__(self) -> str:
        return f"Progress update of {format_date(self.dated)}"


class Measure(Ledgered):
    """A baseline and target for a priority. The latest value is read from the indicator."""

    priority = models.ForeignKey(Priority, on_delete=models.PROTECT, related_name="measures")
    indicator = models.ForeignKey(Indicator, on_delete=models.PROTECT, related_name="measures")
    baseline = models.FloatField()
    target = models.FloatField()
    is_removed = models.BooleanField("removed", default=False)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.indicator)

"""Action plans: their ambitions, priorities, actions, milestones, measures, progress updates, amendments and outturns."""

from collections.abc import Iterable
from datetime import date
from typing import Any

from django.db import models
from django.db.models import Q
from django.urls import reverse
from django.utils.text import capfirst

from governance import action_statuses
from governance.models.base import AppendOnly, GovernedManager, Ledgered, UndiscardedManager
from governance.models.bodies import Person, new_salt
from governance.models.delivery.due_dates import DuePeriod, describe_due
from governance.models.delivery.indicators import Indicator
from governance.models.documents import Edition
from governance.models.hiding.figures import HidesPrivateFigures, IsReadable
from governance.states import EditionState
from signpost.database.history import History
from signpost.dates import AcademicYear, format_date


class Versioned(Ledgered):
    """A row that a revised edition copies. Progress belongs to all the versions of a row."""

    original = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    original_id: int | None

    class Meta:
        abstract = True

    @property
    def key(self) -> int:
        """The ID of the first version, which all versions share."""
        return self.original_id or self.pk

    def versions(self) -> models.QuerySet[Any]:
        """Return this row and its other versions, approved or not, oldest first."""
        return type(self)._default_manager.filter(Q(pk=self.key) | Q(original=self.key)).order_by("pk")


class PlanYear(Versioned):
    """An action plan, for an academic year unless it has dates of its own. It is approved as part of its edition.

    A document has one edition in force, so a plan with its own dates has its own document, and takes that one's slug.
    """

    edition = models.OneToOneField(
        Edition, on_delete=models.PROTECT, related_name="plan_year", verbose_name="document version"
    )
    start_year = models.PositiveSmallIntegerField()
    # An annual plan leaves these three empty.
    title = models.CharField(max_length=200, blank=True)
    first_day = models.DateField("start date", null=True, blank=True)
    last_day = models.DateField("end date", null=True, blank=True)
    summary = models.TextField(blank=True)
    update_interval_days = models.PositiveSmallIntegerField("days between progress updates", default=90)
    review_updates = models.BooleanField("review signed-in owners’ updates", default=False)
    revision_reason = models.TextField("what is changing, and why", blank=True)
    # A revised edition already includes the amendments up to this one.
    last_amendment_id = models.PositiveBigIntegerField(default=0)
    # The first version of the plan that it was started from.
    follows = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="+")

    DISCARDED = Q(edition__state=EditionState.DISCARDED)
    objects = UndiscardedManager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    history = History()

    class Meta:
        ordering = ["-start_year", "-pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["start_year"], condition=Q(first_day=None, original=None), name="one_annual_plan_a_year"
            )
        ]

    def __str__(self) -> str:
        return self.title or f"Action plan {self.label}"

    def get_absolute_url(self) -> str:
        return reverse("governance:plan_year", args=[self.slug])

    @property
    def is_empty(self) -> bool:
        """Whether it has no priorities, as when a plan that was already in force is only an uploaded file."""
        return not self.priorities.filter(is_removed=False).exists()

    @property
    def is_annual(self) -> bool:
        return self.first_day is None

    @property
    def slug(self) -> str:
        """The plan in a URL: "2024-25" or "send-reform-plan"."""
        return AcademicYear(self.start_year).slug if self.is_annual else self.edition.document.slug

    @property
    def label(self) -> str:
        """The period in text: "2024/25" or "April 2027 to March 2030"."""
        if self.is_annual:
            return str(AcademicYear(self.start_year))
        return f"{self.starts_on:%B %Y} to {self.ends_on:%B %Y}"

    @property
    def short_name(self) -> str:
        """The plan in a sentence: its academic year, or else its title in quotation marks."""
        return self.label if self.is_annual else f"“{self.title}”"

    @property
    def starts_on(self) -> date:
        return self.first_day or AcademicYear(self.start_year).first

    @property
    def ends_on(self) -> date:
        return self.last_day or AcademicYear(self.start_year).last


class Ambition(Ledgered):
    """A long-term aim of the partnership, as stated in one plan."""

    year = models.ForeignKey(PlanYear, on_delete=models.PROTECT, related_name="ambitions")
    text = models.CharField("ambition", max_length=300)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text


class Priority(Versioned):
    year = models.ForeignKey(PlanYear, on_delete=models.PROTECT, related_name="priorities")
    number = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=255)
    description = models.TextField(blank=True)
    origin = models.TextField("why it is a priority", blank=True)
    # The `section_key` of the part of the strategy that it delivers. The boards do not approve this.
    strategy_section = models.CharField(max_length=64, blank=True, editable=False)
    # The first version of the same priority in the previous plan.
    retained_from = models.ForeignKey("self", null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    is_removed = models.BooleanField("removed", default=False)

    # When its public wording was last corrected. Annotated by `governance.plan.selectors`.
    corrected_on: date | None = None

    history = History()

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

    @property
    def retained_note(self) -> str:
        return f"Retained from {self.retained_from.year.short_name}" if self.retained_from else ""


class PlanAction(Versioned):
    """A piece of work under a priority. `ActionProgress` adds its status and any amendments to what was approved."""

    # Optional fields that every page shows as a label and a value. `docs/contributing.md` says how to add one.
    DETAIL_FIELDS: tuple[str, ...] = ("organisation", "success_measure")
    # The fields that the boards approve. The form, the importer, the snapshot and next year's copy all read this.
    APPROVED_FIELDS = ("title", "description", "owner_title", "due_on", "due_period", *DETAIL_FIELDS, "own_reference")

    priority = models.ForeignKey(Priority, on_delete=models.PROTECT, related_name="actions")
    number = models.PositiveSmallIntegerField()
    title = models.CharField(max_length=255)
    description = models.TextField(blank=True)
    owner = models.ForeignKey(Person, null=True, blank=True, on_delete=models.PROTECT, related_name="plan_actions")
    owner_title = models.CharField(
        "responsible post or team", max_length=200, blank=True, help_text="Shown to the public instead of a name."
    )
    organisation = models.CharField("responsible organisation", max_length=200, blank=True)
    success_measure = models.TextField(blank=True)
    own_reference = models.CharField(
        "reference", max_length=30, blank=True, help_text="Leave blank to number it automatically."
    )
    due_on = models.DateField("due date")
    due_period = models.CharField(max_length=10, choices=DuePeriod, blank=True)
    # The first version of the same action in the previous plan.
    carried_from = models.ForeignKey(
        "self", null=True, blank=True, on_delete=models.PROTECT, related_name="+", verbose_name="carried over from"
    )
    # When it was first promised, however many plans ago. Empty if it is new, or repeats an action that was complete.
    first_due_on = models.DateField("first due date", null=True, blank=True)
    first_due_period = models.CharField(max_length=10, choices=DuePeriod, blank=True)
    # False if it was added after this edition's approval, or withdrawn before it.
    in_snapshot = models.BooleanField(default=True)
    # IDs, not foreign keys: governance does not depend on the directory.
    listing_ids = models.JSONField("Local Offer listings", default=list, blank=True)
    reminded_on = models.DateField(null=True, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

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
        """The partnership's own reference, or else the priority's number and the action's: "6.1"."""
        return self.own_reference or f"{self.priority.number}.{self.number}"

    @property
    def due_text(self) -> str:
        return describe_due(self.due_on, self.due_period)

    @property
    def is_carried(self) -> bool:
        """Whether it continues work that was unfinished in the previous plan."""
        return self.first_due_on is not None

    @property
    def carried_note(self) -> str:
        """For example, "Carried over from 2026/27, first due 19 December 2026". Empty for a new action."""
        if self.carried_from is None:
            return ""
        previous = self.carried_from.priority.year.short_name
        if self.first_due_on is None:
            return f"Repeated from {previous}"
        if self.first_due_period == DuePeriod.ONGOING:
            return f"Carried over from {previous}"
        return f"Carried over from {previous}, first due {describe_due(self.first_due_on, self.first_due_period)}"

    @classmethod
    def list_text_details(cls) -> list[str]:
        """Return the names of the `DETAIL_FIELDS` that hold free text."""
        names = []
        for field in cls._meta.fields:
            is_text = isinstance(field, (models.CharField, models.TextField)) and not field.choices
            if is_text and field.name in cls.DETAIL_FIELDS:
                names.append(field.name)
        return names

    @property
    def details(self) -> list[tuple[str, str]]:
        """The label and text of each of the `DETAIL_FIELDS` that is filled in."""
        details = []
        for field in self._meta.fields:
            if field.name in self.DETAIL_FIELDS and (value := getattr(self, field.name)) not in (None, ""):
                text = format_date(value) if isinstance(value, date) else dict(field.flatchoices).get(value, value)
                details.append((str(capfirst(field.verbose_name)), str(text)))
        return details


class Milestone(Versioned):
    action = models.ForeignKey(PlanAction, on_delete=models.PROTECT, related_name="milestones")
    title = models.CharField(max_length=255)
    due_on = models.DateField("due date")
    completed_on = models.DateField(null=True, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    # When its public wording was last corrected. Annotated by `governance.plan.selectors`.
    corrected_on: date | None = None

    history = History()

    class Meta:
        ordering = ["due_on", "pk"]

    def __str__(self) -> str:
        return self.title


class ProgressUpdate(Ledgered):
    """A published, dated report on an action."""

    class Status(models.TextChoices):
        """The statuses that code refers to by name. `action_statuses` declares them all."""

        GREEN = "green", action_statuses.STATUSES["green"].label
        AMBER = "amber", action_statuses.STATUSES["amber"].label
        RED = "red", action_statuses.STATUSES["red"].label
        COMPLETE = "complete", action_statuses.STATUSES["complete"].label
        NOT_STARTED = "not_started", action_statuses.STATUSES["not_started"].label

    action = models.ForeignKey(PlanAction, on_delete=models.PROTECT, related_name="updates")
    round = models.ForeignKey(
        "governance.ReportingRound", null=True, blank=True, on_delete=models.PROTECT, related_name="updates"
    )
    dated = models.DateField("date")
    status = models.CharField(max_length=12, choices=action_statuses.list_choices())
    text = models.TextField("progress")
    is_removed = models.BooleanField("removed", default=False)

    # Whether it came from an imported tracker. Annotated by `governance.plan.selectors`.
    is_imported = False

    history = History()

    class Meta:
        ordering = ["-dated", "-pk"]

    def __str__(self) -> str:
        return f"Progress update of {format_date(self.dated)}"


class MeasureManager(GovernedManager):
    def get_queryset(self) -> Any:
        return super().get_queryset().filter(IsReadable("indicator"))


class Measure(HidesPrivateFigures, Ledgered):
    """A baseline and targets for a priority. The latest value is read from the indicator."""

    class Direction(models.TextChoices):
        HIGHER = "higher", "Higher is better"
        LOWER = "lower", "Lower is better"

    priority = models.ForeignKey(Priority, on_delete=models.PROTECT, related_name="measures")
    indicator = models.ForeignKey(Indicator, on_delete=models.PROTECT, related_name="measures")
    baseline = models.FloatField()
    # Due at the end of the plan.
    target = models.FloatField()
    interim_targets = models.JSONField(default=list, blank=True)
    # Never inferred when blank: a target above the baseline may only slow a rise.
    direction = models.CharField(max_length=10, choices=Direction, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    objects = MeasureManager()  # type: ignore[misc]  # django-stubs forbids what Django allows

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.indicator)

    @property
    def dated_targets(self) -> list[tuple[date, float]]:
        """The due date and figure of each interim target, earliest first."""
        return sorted((date.fromisoformat(target["due_on"]), target["value"]) for target in self.interim_targets)

    @staticmethod
    def serialize_targets(targets: Iterable[tuple[date, float]]) -> list[dict[str, Any]]:
        """Return due dates and figures as a value for `interim_targets`."""
        return [{"due_on": due_on.isoformat(), "value": value} for due_on, value in sorted(targets)]


class PlanAmendment(AppendOnly):
    """An action added, rescheduled or withdrawn after approval, with the reason.

    The approved rows stay as they are, so their snapshot still verifies.
    """

    class Kind(models.TextChoices):
        ADDED = "added", "Added"
        RESCHEDULED = "rescheduled", "Rescheduled"
        WITHDRAWN = "withdrawn", "Withdrawn"
        REINSTATED = "reinstated", "Reinstated"

    action = models.ForeignKey(PlanAction, on_delete=models.PROTECT, related_name="amendments")
    kind = models.CharField("change", max_length=12, choices=Kind)
    dated = models.DateField("date")
    reason = models.TextField()
    decision = models.ForeignKey(
        "governance.Decision", null=True, blank=True, on_delete=models.PROTECT, related_name="plan_amendments"
    )
    # When the action was due before and after. They differ only if it was rescheduled.
    previous_due_on = models.DateField()
    previous_due_period = models.CharField(max_length=10, choices=DuePeriod, blank=True)
    due_on = models.DateField("due date")
    due_period = models.CharField(max_length=10, choices=DuePeriod, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"Action {self.action.reference}: {self.summary}"

    @property
    def due_text(self) -> str:
        return describe_due(self.due_on, self.due_period)

    @property
    def summary(self) -> str:
        """The change, without its date or reason: "Rescheduled from March 2028 to July 2028"."""
        if self.kind == self.Kind.RESCHEDULED:
            previous = describe_due(self.previous_due_on, self.previous_due_period)
            return f"Rescheduled from {previous} to {self.due_text}"
        return "Added after approval" if self.kind == self.Kind.ADDED else self.get_kind_display()


class Outturn(AppendOnly):
    """A plan's results on the day of publication. It holds no text, so redaction and erasure of the plan apply to it.

    A correction adds another row, and the last one applies.
    """

    class Outcome(models.TextChoices):
        COMPLETED = "completed", "Completed"
        CARRIED = "carried", "Carried over"
        DROPPED = "dropped", "Dropped"
        UNFINISHED = "unfinished", "Not finished"

    # The version of the plan that was last in force.
    year = models.ForeignKey(PlanYear, on_delete=models.PROTECT, related_name="outturns")
    published_on = models.DateField()
    # By each action's key: its outcome and, if it was carried over, the ID of the next plan's action.
    outcomes = models.JSONField(default=dict, blank=True)
    carried_to = models.JSONField(default=dict, blank=True)
    # The last update and amendment that it covers.
    last_update_id = models.PositiveBigIntegerField(default=0)
    last_amendment_id = models.PositiveBigIntegerField(default=0)
    # In the format of `governance.indicators.frozen`.
    figures = models.JSONField(default=dict, blank=True)
    # Keys the ledger's digest of the figures, which can include counts that are too small to publish.
    salt = models.CharField(max_length=32, default=new_salt, editable=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"Outturn for {self.year.label}"

    def get_absolute_url(self) -> str:
        return reverse("governance:plan_outturn", args=[self.year.slug])

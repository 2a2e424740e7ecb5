"""Changes to the actions of an approved plan. The approved rows stay as they are, so their snapshot still verifies."""

from django.db import models

from governance.models.base import AppendOnly
from governance.models.delivery.due_dates import DuePeriod, describe_due
from governance.models.delivery.plan import PlanAction


class PlanAmendment(AppendOnly):
    """An action added, rescheduled or withdrawn after approval, with the reason."""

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

"""The outturn of a plan that has ended."""

from django.db import models
from django.urls import reverse

from governance.models.base import AppendOnly
from governance.models.bodies import new_salt
from governance.models.delivery.plan import PlanYear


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

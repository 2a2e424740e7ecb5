"""Requests and permissions for one person to hold two roles in a decision."""

from django.db import models
from django.db.models import F, Q

from governance.models.base import AppendOnly
from governance.models.bodies import Person
from governance.models.meetings import AgendaItem


class Override(AppendOnly):
    """An exception to separation of duties, which a small council sometimes needs.

    Two other officers approve it with a reason, and the decision is flagged permanently.
    """

    class Duty(models.TextChoices):
        RECORD = "record", "record the decision"
        CONFIRM = "confirm", "confirm the decision"
        DISCHARGE = "discharge", "say whether the condition is met"

    agenda_item = models.ForeignKey(AgendaItem, on_delete=models.PROTECT, related_name="overrides")
    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+", help_text="Who does both duties.")
    duty = models.CharField(max_length=10, choices=Duty)
    reason = models.TextField()
    asked_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    agreed_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    at = models.DateTimeField()

    class Meta:
        verbose_name = "separation of duties exception"
        ordering = ["-at"]
        constraints = [
            models.UniqueConstraint(fields=["agenda_item", "person", "duty"], name="override_once"),
            models.CheckConstraint(condition=~Q(asked_by=F("agreed_by")), name="override_by_two_officers"),
        ]

    def __str__(self) -> str:
        return f"{self.person} may {self.get_duty_display()} on {self.agenda_item}"


class OverrideProposal(AppendOnly):
    """A request for an exception to separation of duties. It has no effect until another officer approves it."""

    agenda_item = models.ForeignKey(AgendaItem, on_delete=models.PROTECT, related_name="override_proposals")
    person = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+", help_text="Who does both duties.")
    duty = models.CharField(max_length=10, choices=Override.Duty)
    reason = models.TextField()
    asked_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    asked_at = models.DateTimeField()
    expires_at = models.DateTimeField()

    class Meta:
        verbose_name = "separation of duties exception request"
        ordering = ["-asked_at"]

    def __str__(self) -> str:
        return f"{self.person} may {self.get_duty_display()} on {self.agenda_item}, asked for by {self.asked_by}"

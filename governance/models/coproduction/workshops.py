"""The partnership workshop that opens a draft's approval route."""

import re

from django.db import models
from django.db.models import Q
from django.urls import reverse

from governance.models.base import Ledgered
from governance.models.bodies import Body
from governance.models.documents import Edition, Route
from governance.models.snapshots import Pin
from signpost.database.history import History


class Workshop(Ledgered):
    """One draft's workshop stage. It belongs to the edition, so it survives later revisions."""

    class State(models.TextChoices):
        PLANNED = "planned", "Planned"
        COMPLETED = "completed", "Completed"
        CANCELLED = "cancelled", "Cancelled"

    edition = models.ForeignKey(
        Edition, on_delete=models.PROTECT, related_name="workshops", verbose_name="document version"
    )
    route = models.ForeignKey(Route, on_delete=models.PROTECT, related_name="+")
    body = models.ForeignKey(
        Body, on_delete=models.PROTECT, related_name="workshops", verbose_name="committee or board"
    )
    state = models.CharField(max_length=10, choices=State, default=State.PLANNED)
    held_on = models.DateField("date")
    venue = models.CharField(max_length=200, blank=True)
    organisations = models.TextField("organisations that attended", blank=True, help_text="One on each line.")
    shared_priorities = models.TextField("shared priorities agreed", blank=True, help_text="One on each line.")
    # The numbers, from 1, of the priorities that need no answer.
    closed_priorities = models.JSONField("priorities closed without an answer", default=list, blank=True)
    draft_due_on = models.DateField("draft due by", null=True, blank=True)
    source = models.CharField(max_length=300, blank=True, help_text="Where the details come from, if recorded later.")
    # The draft as it stood when the workshop was completed. It is never public.
    pin = models.OneToOneField(
        Pin,
        null=True,
        blank=True,
        on_delete=models.PROTECT,
        related_name="workshop",
        verbose_name="text at the workshop",
    )

    history = History()

    class Meta:
        ordering = ["held_on", "pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["edition"], condition=~Q(state="cancelled"), name="one_workshop_per_edition"
            )
        ]

    def __str__(self) -> str:
        return f"workshop for {self.edition}"

    def get_absolute_url(self) -> str:
        return reverse("governance:workshop", args=[self.pk])

    @property
    def is_completed(self) -> bool:
        return self.state == self.State.COMPLETED

    @property
    def organisation_list(self) -> list[str]:
        return self.organisations.splitlines()

    @property
    def group_names(self) -> list[str]:
        """The names of the stakeholder groups that took part."""
        engagements = self.engagements.filter(is_removed=False).select_related("group")
        return [engagement.group.name for engagement in engagements]

    @property
    def priority_list(self) -> list[str]:
        """The priorities, without any bullets that were typed."""
        return [re.sub(r"^\s*[-–•*]\s+", "", line) for line in self.shared_priorities.splitlines()]

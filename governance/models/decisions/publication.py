"""The records that make a decision public, or give notice of it."""

from django.db import models

from governance.models.base import AppendOnly
from governance.models.bodies import Person
from governance.models.decisions.decision import Decision


class Opening(AppendOnly):
    """The release to the public of a decision taken in private between meetings.

    The decision is append-only, so its own access level does not change. The reason is in the ledger.
    """

    decision = models.OneToOneField(Decision, on_delete=models.PROTECT, related_name="opening")
    opened_at = models.DateTimeField()
    opened_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return f"{self.decision}, opened to the public"


class DecisionNotice(AppendOnly):
    """The publication of a decision, which starts the call-in period."""

    decision = models.OneToOneField(Decision, on_delete=models.PROTECT, related_name="published_notice")
    published_at = models.DateTimeField()
    published_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")

    def __str__(self) -> str:
        return f"Notice of {self.decision}"

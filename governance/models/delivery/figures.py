"""The figures of a closed reporting round."""

from django.db import models

from governance.models.base import AppendOnly
from governance.models.bodies import new_salt
from governance.models.delivery.rounds import ReportingRound


class RoundFigures(AppendOnly):
    """The readings behind a plan's measures when a round closed, in the format of `governance.indicators.frozen`."""

    # A round that was reopened has a row for each time that it closed. The last one applies.
    round = models.ForeignKey(ReportingRound, on_delete=models.PROTECT, related_name="+")
    figures = models.JSONField()
    # Keys the ledger's digest of the figures, which can include counts that are too small to publish.
    salt = models.CharField(max_length=32, default=new_salt, editable=False)

    class Meta:
        verbose_name_plural = "round figures"

    def __str__(self) -> str:
        return f"Figures for {self.round}"

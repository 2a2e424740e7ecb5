"""The records that a paper written by Signpost draws on, and that someone could later make private."""

from django.db import models

from governance.models.delivery.indicators import Indicator, Reading
from governance.models.documents import Edition
from governance.models.meetings import AgendaItem, Paper


class PaperSource(models.Model):
    """One source of a paper. A paper's file cannot change, so this is the only link between them."""

    paper = models.ForeignKey(Paper, on_delete=models.PROTECT, related_name="sources")
    # Exactly one of these four is set. `Outline.sources` pairs its name with an ID.
    agenda_item = models.ForeignKey(AgendaItem, null=True, on_delete=models.PROTECT, related_name="+")
    draft = models.ForeignKey(Edition, null=True, on_delete=models.PROTECT, related_name="+")
    indicator = models.ForeignKey(Indicator, null=True, on_delete=models.PROTECT, related_name="+")
    forecast = models.ForeignKey(Reading, null=True, on_delete=models.CASCADE, related_name="+")
    # When the clerk was told that it is private, and whether they have since taken the paper down or kept it.
    flagged_on = models.DateField(null=True, blank=True)
    is_reviewed = models.BooleanField("reviewed", default=False)

    def __str__(self) -> str:
        """Name the source without the title of an exempt item or draft."""
        if self.agenda_item:
            return f"item {self.agenda_item.display_number} of {self.agenda_item.meeting}"
        if self.draft:
            return f"a draft that the {self.draft.document.overseen_by} oversees"
        if self.forecast:
            return f"the {self.forecast.period} forecast for “{self.forecast.indicator}”"
        return f"the indicator “{self.indicator}”"

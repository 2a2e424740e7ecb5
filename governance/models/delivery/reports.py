"""The parts of a report that officers write. Dates, approvals, priorities and figures are read when it is rendered."""

from django.db import models
from simple_history.models import HistoricalRecords

from governance.models.base import Ledgered
from governance.models.bodies import Body


class BoardReport(Ledgered):
    """The narrative of a briefing note or a highlight report, with its audience and date."""

    class Kind(models.TextChoices):
        BRIEFING_NOTE = "briefing_note", "Briefing note"
        HIGHLIGHT = "highlight", "Highlight report"

    kind = models.CharField(max_length=20, choices=Kind)
    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="reports")
    title = models.CharField(max_length=200)
    as_at = models.DateField()
    author_post = models.CharField(max_length=200, blank=True)
    # A highlight report uses only `purpose`, as its summary, and `recommendations`.
    purpose = models.TextField(blank=True)
    recommendations = models.TextField(blank=True)
    national_context = models.TextField(blank=True)
    local_context = models.TextField(blank=True)
    progress = models.TextField(blank=True)
    strategy_review = models.TextField(blank=True)
    health_inequalities = models.TextField("health inequalities impact", blank=True)
    # IDs, because a many-to-many table would have no history.
    indicator_ids = models.JSONField("charts", default=list, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = HistoricalRecords(history_user_id_field=models.IntegerField(null=True))

    class Meta:
        ordering = ["-as_at", "-pk"]

    def __str__(self) -> str:
        return f"{self.get_kind_display()}: {self.title}"

"""The parts of a report that officers write. Dates, approvals, priorities and figures are read when it is rendered."""

from django.db import models

from governance.models.base import Ledgered
from governance.models.bodies import Body
from governance.models.delivery.plan import PlanYear
from governance.models.delivery.rounds import ReportingRound
from governance.models.documents import Document
from signpost.database.history import History


class BoardReport(Ledgered):
    """The narrative of a briefing note or a highlight report, with its audience and date."""

    class Kind(models.TextChoices):
        BRIEFING_NOTE = "briefing_note", "Briefing note"
        HIGHLIGHT = "highlight", "Highlight report"

    kind = models.CharField(max_length=20, choices=Kind)
    body = models.ForeignKey(Body, on_delete=models.PROTECT, related_name="reports", verbose_name="committee or board")
    title = models.CharField(max_length=200)
    as_at = models.DateField()
    # The subject of a briefing note. Without one, it covers every strategy.
    document = models.ForeignKey(Document, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    # Without one, the report is on the main plan at its date.
    plan = models.ForeignKey(PlanYear, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    round = models.ForeignKey(ReportingRound, null=True, blank=True, on_delete=models.PROTECT, related_name="+")
    # A report on a round adds what had changed when it was written: up to this date and amendment, and `plan`.
    prepared_on = models.DateField(null=True, blank=True)
    last_amendment_id = models.PositiveBigIntegerField(default=0)
    author_name = models.CharField(max_length=200, blank=True)
    author_post = models.CharField(max_length=200, blank=True)
    author_organisation = models.CharField(max_length=200, blank=True)
    author_contact = models.CharField(max_length=200, blank=True)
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
    # When a briefing note was last sent to its board's clerk, and when they then attached it to an agenda item.
    sent_on = models.DateField("sent to the clerk", null=True, blank=True)
    attached_on = models.DateField("attached", null=True, blank=True)
    is_removed = models.BooleanField("removed", default=False)

    history = History()

    class Meta:
        ordering = ["-as_at", "-pk"]

    def __str__(self) -> str:
        return f"{self.get_kind_display()}: {self.title}"

    @property
    def is_with_clerk(self) -> bool:
        return self.sent_on is not None and self.attached_on is None


class ReportParagraph(Ledgered):
    """An officer's change to one generated paragraph of a briefing note."""

    report = models.ForeignKey(BoardReport, on_delete=models.PROTECT, related_name="paragraphs")
    code = models.CharField(max_length=50)
    # Empty to use the generated wording.
    text = models.TextField("wording", blank=True)
    # A digest of the generated wording that the officer replaced, to tell when the facts have changed.
    fingerprint = models.CharField(max_length=64)
    is_left_out = models.BooleanField("left out", default=False)

    history = History()

    class Meta:
        ordering = ["pk"]
        constraints = [models.UniqueConstraint(fields=["report", "code"], name="one_edit_per_paragraph")]

    def __str__(self) -> str:
        return f"Paragraph of “{self.report.title}”"

"""Redactions of published content, and retention rules."""

from django.db import models
from django.db.models import Q
from django.utils import timezone

from governance.models.base import Ledgered
from governance.models.bodies import Person
from governance.models.hiding.columns import WITHHELD
from governance.models.hiding.paper_files import FILE_PART
from signpost.database.history import History
from signpost.dates import format_date


class Withholding(Ledgered):
    """A redaction: a row or field hidden from the public, with its ground. Its hash stays in the chain."""

    class Ground(models.TextChoices):
        PERSONAL = "personal", "Personal data"
        EXEMPT = "exempt", "Exempt information"
        CONFIDENTIAL = "confidential", "Confidential information"
        COURT = "court", "A court order"
        HARM = "harm", "Risk of harm"
        ERROR = "error", "Published in error"

    # A ledger subject, such as "decision:7", "pin:3", "paper:12" or "membership:4".
    subject = models.CharField("record", max_length=100, db_index=True)
    # A column name such as "reasons", or blank for the whole row.
    part = models.CharField("field", max_length=50, blank=True)
    # The subject of a corrected version that the officer has checked, and that stays public.
    kept_version = models.CharField("version left public", max_length=100, blank=True)
    ground = models.CharField(max_length=15, choices=Ground)
    note = models.TextField(blank=True, help_text="Not shown to the public.")
    withheld_at = models.DateTimeField("date redacted")
    withheld_by = models.ForeignKey(Person, on_delete=models.PROTECT, related_name="+")
    lifted_at = models.DateTimeField(null=True, blank=True)

    history = History()

    class Meta:
        verbose_name = "redaction"
        ordering = ["-withheld_at"]
        constraints = [
            models.UniqueConstraint(
                fields=["subject", "part"], condition=Q(lifted_at__isnull=True), name="withheld_once_at_a_time"
            )
        ]

    def __str__(self) -> str:
        return f"{self.subject} {self.part}".strip()

    @property
    def notice(self) -> str:
        """The text shown in place of the withheld text."""
        day = format_date(timezone.localdate(self.withheld_at))
        is_partial = self.part not in ("", FILE_PART)
        opening = f"Part {WITHHELD}" if is_partial else WITHHELD.capitalize()
        return f"{opening} {day}: {self.get_ground_display().lower()}."


class RetentionRule(Ledgered):
    """The retention period for a class of record, and the authority for it."""

    record_class = models.SlugField(max_length=50, unique=True)
    name = models.CharField(max_length=100)
    months = models.PositiveSmallIntegerField(
        "retention period", null=True, blank=True, help_text="In months. Leave blank to retain permanently."
    )
    authority = models.CharField(max_length=200, blank=True)

    history = History()

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name

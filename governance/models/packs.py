"""The page numbers of published agenda packs."""

from django.db import models

from governance.models.meetings import Meeting


class PackLayout(models.Model):
    """The pages that each section of a pack had when first published. Later builds keep to them."""

    meeting = models.ForeignKey(Meeting, on_delete=models.PROTECT, related_name="+")
    volume = models.SlugField()
    # Pairs of a section's key and its number of pages, in page order. They hold no text, so need no redaction.
    sections = models.JSONField(default=list)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["meeting", "volume"], name="pack_layout_once")]

    def __str__(self) -> str:
        return f"Page numbers of {self.volume} for meeting {self.meeting_id}"

"""Files that are not part of a snapshot: papers, signed minutes, signed sheets and evidence."""

from django.db import models

from governance.models.base import AppendOnly
from governance.models.bodies import Person


class KeptFile(AppendOnly):
    """An uploaded file. Its content is in the content-addressed store under `sha256`."""

    name = models.CharField(max_length=255)
    media_type = models.CharField(max_length=100)
    size = models.PositiveBigIntegerField()
    sha256 = models.CharField(max_length=64)
    kept_at = models.DateTimeField("uploaded")
    kept_by = models.ForeignKey(Person, null=True, on_delete=models.PROTECT, related_name="+")

    class Meta:
        verbose_name = "file"
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name

"""Data kept about the files in the document library."""

from django.db import models


class FormerFilename(models.Model):
    """A file name that a document had before its file was replaced, and so the end of one of its URLs."""

    document = models.ForeignKey("wagtaildocs.Document", on_delete=models.CASCADE, related_name="+")
    filename = models.CharField(max_length=255)

    class Meta:
        default_permissions = ()
        constraints = [models.UniqueConstraint(fields=["document", "filename"], name="cms_former_filename_unique")]

    def __str__(self) -> str:
        return self.filename


class FileText(models.Model):
    """The visible text of a file in the document library, which is slow to read. `sha256` is the file's hash."""

    document = models.OneToOneField("wagtaildocs.Document", models.CASCADE, primary_key=True, related_name="+")
    sha256 = models.CharField(max_length=64)
    text = models.TextField(blank=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.sha256


class KeptFileText(models.Model):
    """The visible text of the governance files that have this hash. It is not redacted."""

    sha256 = models.CharField(max_length=64, primary_key=True)
    text = models.TextField(blank=True)

    class Meta:
        default_permissions = ()

    def __str__(self) -> str:
        return self.sha256

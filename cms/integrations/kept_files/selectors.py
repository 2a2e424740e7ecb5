"""Queries for governance files and their stored text."""

from django.db.models import QuerySet

from cms.models import KeptFileText
from governance.models import KeptFile
from signpost.hidden_content.visible_text import READERS


def get_searchable_files() -> QuerySet[KeptFile]:
    """Return the PDF and Word files. An erased file has lost its name, so it is not among them."""
    return KeptFile.objects.filter(name__iregex=rf"\.({'|'.join(READERS)})$")


def get_text(file: KeptFile) -> str | None:
    """Return the unredacted text, or None if the file has not been read."""
    return KeptFileText.objects.filter(sha256=file.sha256).values_list("text", flat=True).first()

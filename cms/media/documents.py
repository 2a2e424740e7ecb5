"""Check the files that staff add to the document library for hidden content."""

from datetime import timedelta
from pathlib import PurePath
from typing import Any

from django.core.exceptions import ValidationError
from django.utils import timezone
from wagtail.documents.forms import BaseDocumentForm
from wagtail.models import UploadedFile

from signpost.forms.staff import StaffFormMixin
from signpost.hidden_content.check import check_file
from signpost.hidden_content.forms import TICK, HiddenContentMixin
from signpost.inputs import limits, pending_uploads

# When a multiple upload fails on a field other than the file, Wagtail holds the file outside the library and shows a
# second form. That form learns of the file only through its prefix, which is this and the held file's ID.
HELD_UPLOAD_PREFIX = "uploaded-document-"


class DocumentForm(StaffFormMixin, HiddenContentMixin, BaseDocumentForm):
    """The base of every form that adds a document or replaces its file."""

    hidden_content_advice = (
        "The file has not been saved. Choose a clean copy. If anyone may read all of this one, choose it again and "
        "tick the box."
    )

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if "file" in self.fields:
            self._check_upload()
        elif self.prefix and self.prefix.startswith(HELD_UPLOAD_PREFIX):
            self._check_held_upload(self.prefix.removeprefix(HELD_UPLOAD_PREFIX))

    def _check_upload(self) -> None:
        file = self["file"].data
        if file and file.size <= limits.MAX_DOCUMENT_BYTES:
            self.ask_about_hidden_content([check_file(file.name, file.read())])
            file.seek(0)

    def _check_held_upload(self, pk: str) -> None:
        self.hidden_content_advice = (
            "The file is not in the library yet. Delete it and add a clean copy, or tick the box if anyone may read "
            "all of it."
        )
        with UploadedFile.objects.get(pk=pk).file.open() as file:
            self.ask_about_hidden_content([check_file(PurePath(file.name).name, file.read())])

    def clean_file(self) -> Any:
        # A browser forgets the file when the form is shown again. Saving would keep the old one without saying so.
        if self.add_prefix(TICK) in self.data and not self["file"].data:
            raise ValidationError("Choose the new file again.", code="required")
        return self.cleaned_data["file"]

    def full_clean(self) -> None:
        super().full_clean()
        if self.has_error(TICK):
            # Wagtail's edit page shows the instance's file as the stored one.
            self.instance.file = self.original_file

    def save(self, commit: bool = True) -> Any:
        document = super().save(commit=commit)
        if commit and "file" not in self.fields:
            # Wagtail opens a held upload's stored copy to hash it, and leaves it open.
            document.file.close()
        return document


def delete_held_uploads() -> int:
    """Delete the files of multiple uploads that nobody finished, and return how many there were."""
    cutoff = timezone.now() - timedelta(seconds=pending_uploads.KEEP_SECONDS)
    deleted = 0
    for upload in UploadedFile.objects.all():
        file = upload.file
        if not file or not file.storage.exists(file.name) or file.storage.get_modified_time(file.name) < cutoff:
            file.delete(save=False)
            upload.delete()
            deleted += 1
    return deleted

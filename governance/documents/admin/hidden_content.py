"""Check a draft's attachments for hidden content, before an action makes them public."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace

from django.core.exceptions import ValidationError
from wagtail.models import Page

from governance.core.redaction.permissions import can_open_files, can_read_draft
from governance.documents import serializers
from governance.documents.pages import GovernedPage
from governance.models import Edition, Paper
from governance.models.hiding.reader import current_officer
from signpost.hidden_content.check import Finding, check_file
from signpost.hidden_content.forms import HiddenContentMixin


class DraftAttachmentsMixin(HiddenContentMixin):
    """For a form whose action takes a snapshot of a draft, after which its attachments cannot be changed."""

    hidden_content_advice = (
        "Replace each file with a clean copy in the document library, or tick the box if its readers may see all of it."
    )

    def ask_about_attachments(self, edition: Edition) -> None:
        self.ask_about_hidden_content(limit_to_readers(edition, _check_draft(edition)))

    def ask_about_selected_draft(self) -> None:
        """Check the draft in the form's `edition` field, if one is selected."""
        try:
            edition = self.fields["edition"].clean(self["edition"].value())
        except ValidationError:
            return
        self.ask_about_attachments(edition)


def _check_draft(edition: Edition) -> Iterator[Finding | None]:
    stored = Page.objects.select_related("latest_revision").filter(pk=edition.page_id).first()
    if stored is None or stored.latest_revision is None:
        return
    page = stored.latest_revision.as_object()
    if not isinstance(page, GovernedPage):
        return
    for stream in page.pinned_streams():
        for document in serializers.documents(stream.stream_block, stream):
            with suppress(FileNotFoundError):  # The action refuses a draft whose file is missing.
                file = serializers.attachment(document)
                yield check_file(file.name, file.data)


def limit_to_readers(record: Edition | Paper, results: Iterable[Finding | None]) -> Iterator[Finding]:
    """Leave out the details for an officer who may not open the files, since even a sheet's name can be private."""
    for finding in filter(None, results):
        if _can_open(record):
            yield finding
        else:
            yield replace(finding, label="A file that you cannot open", problem="may have hidden content")


def _can_open(record: Edition | Paper) -> bool:
    officer = current_officer()
    if officer is None:
        return True
    if isinstance(record, Edition):
        return can_read_draft(record, officer.user)
    return can_open_files(record, officer.user)

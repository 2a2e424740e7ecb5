"""Work out the status of each starter page on this site."""

from dataclasses import dataclass, replace
from typing import Any

from django.urls import reverse
from wagtail.models import Page, WorkflowState

from cms.models import StarterRecord
from cms.safety_advice.corrections import read_corrections
from cms.starter import files
from cms.starter.files import StarterFile
from localoffer.lib.safe_markdown import to_html


@dataclass(frozen=True, slots=True)
class StarterPage:
    """A page that was made from a starter file and still exists."""

    file: StarterFile
    record: StarterRecord
    page: Page
    is_awaiting_approval: bool

    @property
    def is_edited(self) -> bool:
        return bool(self.page.latest_revision_id != self.record.revision_id)

    @property
    def is_to_read(self) -> bool:
        """Translations are read and published with their English page."""
        return not (self.page.live or self.is_awaiting_approval or self.file.kind == "translations")

    @property
    def tick(self) -> str:
        """The value of the page's checkbox. It names the revision, so that a later edit is not published unseen."""
        return f"{self.record.pk}:{self.page.latest_revision_id}"

    @property
    def is_outdated(self) -> bool:
        return self.record.text != self.file.text

    @property
    def has_update(self) -> bool:
        """Whether the starter text has a change that the editor has neither applied nor turned down."""
        return self.is_outdated and self.record.declined_text != self.file.text

    @property
    def has_safety_update(self) -> bool:
        """Whether the starter text that the editor last accepted has safety advice that has since been corrected."""
        accepted = to_html(replace(self.file, text=self.record.text).fields["body"])
        return any(
            correction.apply(accepted) != accepted
            for correction in read_corrections()
            if correction.slug == self.file.key
        )

    @property
    def status(self) -> str:
        if self.is_awaiting_approval:
            return "Awaiting approval"
        if not self.page.live:
            return "Draft"
        if self.page.has_unpublished_changes:
            return "Published, with a newer draft"
        return "Published"

    @property
    def review_url(self) -> str:
        return reverse("starter:review", args=[self.record.pk])

    @property
    def update_url(self) -> str:
        return reverse("starter:update", args=[self.record.pk])

    def get_changes(self) -> dict[str, tuple[Any, Any]]:
        """Return the old and new value of each field that has changed in the starter file."""
        old = replace(self.file, text=self.record.text).fields
        new = self.file.fields
        return {name: (old.get(name, ""), new.get(name, "")) for name in new | old if old.get(name) != new.get(name)}


@dataclass(frozen=True, slots=True)
class Progress:
    """`pages` is in the order for reading.

    `left_out` holds the files whose page was deleted, or whose place the council's own page had taken.
    """

    pages: list[StarterPage]
    to_add: list[StarterFile]
    left_out: list[StarterFile]

    @property
    def to_read(self) -> list[StarterPage]:
        return [starter for starter in self.pages if starter.is_to_read]

    @property
    def updates(self) -> list[StarterPage]:
        return [starter for starter in self.pages if starter.has_update]

    @property
    def translations(self) -> list[StarterPage]:
        return [starter for starter in self.pages if starter.file.kind == "translations"]

    def get_next(self, current: StarterPage) -> StarterPage | None:
        later = self.pages[self.pages.index(current) + 1 :]
        return next((starter for starter in later if starter.is_to_read), None)


def get_progress() -> Progress:
    records = {record.key: record for record in StarterRecord.objects.select_related("page")}
    submitted = get_submitted_page_ids() if records else set()
    progress = Progress(pages=[], to_add=[], left_out=[])
    for file in files.read_files():
        record = records.get(file.key)
        if record is None:
            progress.to_add.append(file)
        elif record.page is None:
            progress.left_out.append(file)
        else:
            progress.pages.append(StarterPage(file, record, record.page, str(record.page.pk) in submitted))
    positions = files.get_reading_positions()
    progress.pages.sort(key=lambda starter: positions[starter.file.key])
    return progress


def get_submitted_page_ids() -> set[str]:
    states = WorkflowState.objects.filter(status=WorkflowState.STATUS_IN_PROGRESS, base_content_type__model="page")
    return set(states.values_list("object_id", flat=True))


def find_page(key: str) -> Page | None:
    """Return the page made from a starter file, wherever it is now."""
    record = StarterRecord.objects.filter(key=key).select_related("page").first()
    return record.page if record else None

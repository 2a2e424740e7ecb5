"""A briefing note's generated paragraphs, combined with the officer's changes to them."""

import hashlib
import json
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace

from governance.models import BoardReport, ReportParagraph
from governance.reports import sections
from signpost.exports.outline import Image, Part, Sources, Table


@dataclass(frozen=True, slots=True)
class GeneratedParagraph:
    """`code` identifies it whatever the note's date, and starts with its section, as in "local-plan"."""

    code: str
    label: str
    text: str = ""
    # Titles and their URLs. A title keeps its link in the officer's wording too.
    links: Mapping[str, str] = field(default_factory=dict)
    # Tables and charts that follow the text, and are left out with it.
    exhibits: tuple[Table | Image, ...] = ()
    edit: ReportParagraph | None = None
    sources: Sources = frozenset()

    @property
    def section(self) -> str:
        return self.code.partition("-")[0]

    @property
    def fingerprint(self) -> str:
        shown = [exhibit.rows if isinstance(exhibit, Table) else exhibit.alt for exhibit in self.exhibits]
        return hashlib.sha256(json.dumps([self.text, shown]).encode()).hexdigest()

    @property
    def wording(self) -> str:
        """The officer's wording, if there is any."""
        return self.edit.text if self.edit else ""

    @property
    def is_left_out(self) -> bool:
        return bool(self.edit and self.edit.is_left_out)

    @property
    def have_facts_changed(self) -> bool:
        return bool(self.edit and self.wording and self.edit.fingerprint != self.fingerprint)

    @property
    def is_stale(self) -> bool:
        """Whether the note prints wording that the officer wrote for different facts."""
        return self.have_facts_changed and not self.is_left_out

    @property
    def parts(self) -> list[Part]:
        if self.is_left_out:
            return []
        return [*sections.prose(self.wording or self.text, self.links, is_typed=bool(self.wording)), *self.exhibits]


def apply_edits(report: BoardReport, generated: Iterable[GeneratedParagraph]) -> list[GeneratedParagraph]:
    """Add the officer's changes. Wording outlives the paragraph that it replaced, until the officer removes it."""
    edits = {edit.code: edit for edit in report.paragraphs.all()} if report.pk else {}
    current = [replace(paragraph, edit=edits.pop(paragraph.code, None)) for paragraph in generated]
    return current + [
        GeneratedParagraph(code, "Your own paragraph", edit=edit) for code, edit in edits.items() if edit.text
    ]

"""Everything that a volume prints, as plain values.

The PDF is built from these values and stored under their digest, so a PDF that is out of date is never found.
"""

import hashlib
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import PurePath

from django.urls import reverse

from governance.approvals import exports as cover_report
from governance.core.emails import absolute_url
from governance.core.files import snapshot_html
from governance.core.ledger import verification
from governance.core.redaction import report_files
from governance.meetings.exports import agenda, formatting
from governance.meetings.minutes.exports import minutes
from governance.meetings.volumes import MAIN, Volume, list_volumes
from governance.models import CLOSED, KeptFile, Meeting, Paper, PinnedFile
from governance.models.hiding.reader import as_the_public, stored_value, unredacted
from governance.rules import exempt_information
from signpost.exports.letterhead import Letterhead, get_letterhead
from signpost.exports.outline import Heading, Outline, Paragraph, Part, PinnedText

# Raise this when the same content must print differently, so that stored packs are rebuilt after an upgrade.
BUILD_VERSION = 4
# The key of the cover, contents and agenda.
FRONT = "front"


@dataclass(frozen=True, slots=True)
class Section:
    """Minutes, a paper, or a draft's cover report or attachment. It has either `parts` or a file's `extension` and `url`."""

    key: str
    # Such as "Item 3, paper 2".
    reference: str
    title: str
    # Such as "withdrawn". It is printed on every page.
    status: str = ""
    sha256: str = ""
    parts: tuple[Part, ...] = ()
    extension: str = ""
    url: str = ""
    is_attachment: bool = False

    @property
    def label(self) -> str:
        return f"{self.reference} ({self.status})" if self.status else self.reference


@dataclass(frozen=True)
class Content:
    # The contents list is printed between the cover and the agenda.
    cover: Outline
    agenda: tuple[Part, ...]
    sections: tuple[Section, ...]
    letterhead: Letterhead
    # Printed at the top of every page.
    marking: str
    is_published: bool
    # The verification line. It is not in the digest, or every new ledger entry would rebuild the pack.
    closing: tuple[Part, ...] = field(default=(), repr=False, compare=False)

    @cached_property
    def digest(self) -> str:
        return hashlib.sha256(f"{BUILD_VERSION} {self!r}".encode()).hexdigest()


def load_content(meeting_id: int, slug: str) -> Content | None:
    """Return a volume's content, or None if there is no such volume. Redactions apply to exempt volumes too."""
    with unredacted(), as_the_public():
        meeting = Meeting.objects.select_related("body").get(pk=meeting_id)
        volumes = list_volumes(meeting)
        volume = next((volume for volume in volumes if volume.slug == slug), None)
        if volume is None:
            return None
        published = [other for other in volumes if other.published_at and other.is_exempt == volume.is_exempt]
        markings = ("EXEMPT: NOT FOR PUBLICATION", volume.is_exempt), ("DRAFT", volume.published_at is None)
        return Content(
            cover=_cover(volume, published),
            agenda=tuple(agenda.business(meeting, has_cover_reports=True) if slug == MAIN else _exempt_items(volume)),
            sections=tuple(_list_sections(volume, published)),
            letterhead=get_letterhead(None),
            marking=". ".join(text for text, applies in markings if applies),
            is_published=volume.published_at is not None,
            closing=(verification.build_line(),),
        )


def list_files(paper: Paper) -> list[KeptFile | PinnedFile]:
    """Return the paper's uploaded file, or the attachments of its submitted draft."""
    if paper.pin:
        return [*snapshot_html.list_attachments(paper.pin)]
    return [paper.file] if paper.file else []


def get_extension(file: KeptFile | PinnedFile) -> str:
    return PurePath(stored_value(file, "name")).suffix.lower()


def _cover(volume: Volume, published: list[Volume]) -> Outline:
    meeting = volume.meeting
    later = [other for other in published if other.supplement > volume.supplement]
    links = (formatting.link(supplement.title, supplement.url, label="Published later") for supplement in later)
    status = agenda.describe_status(meeting, volume.published_at, "Issued" if volume.is_exempt else "Published")
    parts = (*agenda.details(meeting), *agenda.describe_lateness(volume.late_reason), *links)
    return Outline(volume.title, formatting.format_meeting(meeting), parts, status)


def _exempt_items(volume: Volume) -> Iterator[Part]:
    """Yield what the public agenda leaves out about each private item."""
    if volume.supplement:
        return
    for item in volume.meeting.agenda.filter(access__in=CLOSED).order_by("number"):
        yield Heading(f"{item.display_number}. {item.display_title}")
        yield Paragraph(exempt_information.describe_ground(item))
        yield from agenda.item_details(item, [paper for paper in volume.papers if paper.agenda_item_id == item.pk])


def _list_sections(volume: Volume, published: list[Volume]) -> Iterator[Section]:
    """Yield the sections in agenda order. An item's minutes come before its papers."""
    by_item: dict[int, list[Section]] = defaultdict(list)
    if not volume.supplement:
        for item, outline in minutes.list_for_pack(volume.meeting, is_exempt=volume.is_exempt):
            section = Section(f"minutes-{item.pk}", f"Item {item.display_number}", outline.title, parts=outline.parts)
            by_item[item.number].append(section)
    for paper in volume.papers:
        by_item[paper.agenda_item.number].extend(_sections(paper, _status(paper, published)))
    for number in sorted(by_item):
        yield from by_item[number]


def _status(paper: Paper, published: list[Volume]) -> str:
    if paper.agenda_item.is_withdrawn:
        return "withdrawn"
    newer = getattr(paper, "replaced_by", None)
    while newer:
        if volume := next((candidate for candidate in published if newer in candidate.papers), None):
            return f"replaced by paper {newer.number} in {volume.title.lower()}"
        newer = getattr(newer, "replaced_by", None)
    if paper.is_background:
        return "background paper"
    return "corrected" if paper.replaces_id else ""


def _sections(paper: Paper, status: str) -> Iterator[Section]:
    reference = f"Item {paper.agenda_item.display_number}, paper {paper.number}"
    section = Section(f"paper-{paper.number}", reference, paper.title, status)
    if paper.file:
        yield _with_file(section, paper, paper.file)
    elif paper.pin:
        # A section of its own, so that a change to it cannot move the draft's published page numbers.
        if report := cover_report.for_paper(paper, with_checkpoint=False):
            yield Section(f"{section.key}-cover", f"{reference}, cover report", paper.title, status, parts=report.parts)
        text = PinnedText(snapshot_html.with_embedded_images(paper.pin))
        yield replace(section, parts=(text,))
        for number, file in enumerate(list_files(paper), start=1):
            title = cover_report.get_attachment_name(file)
            attachment = Section(
                f"{section.key}-{file.pk}", f"{reference}, attachment {number}", title, status, is_attachment=True
            )
            yield _with_file(attachment, paper, file)


def _with_file(section: Section, paper: Paper, file: KeptFile | PinnedFile) -> Section:
    if report_files.is_withheld(file):
        return replace(section, parts=(Paragraph("This paper is withheld."),))
    if exempt_information.is_private_paper(paper) or paper.published_at is None:
        url = reverse("governance_admin:pack-original", args=[paper.meeting_id, file.sha256])
    else:
        url = reverse("governance:paper", args=[paper.meeting_id, paper.number])
    return replace(section, sha256=file.sha256, extension=get_extension(file), url=absolute_url(url))

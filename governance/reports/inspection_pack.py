"""Write the inspection pack: a ZIP file of HTML pages that open offline, with the ledger export and its verifier."""

import tempfile
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from datetime import date
from pathlib import Path
from typing import IO, Any
from zipfile import ZIP_DEFLATED, ZipFile

from django.template.defaultfilters import pluralize
from django.utils.text import capfirst, slugify

from governance import verify
from governance.core.files import storage
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, Command
from governance.core.ledger.serializers import subject_of
from governance.core.redaction import report_files
from governance.documents.selectors import DocumentOverview
from governance.models import Decision, LedgerEntry
from governance.models.hiding.reader import as_the_public
from governance.plan import measures
from governance.plan.scorecard import Scorecard, get_scorecard
from governance.plan.selectors import priorities_with_progress
from governance.reports import actions, pack_contents, plan_sections, sections, selectors
from governance.reports.pack_contents import Contents, Item
from governance.rules import exempt_information
from governance.verify import PACK_FILE_LIST
from signpost.dates import format_date
from signpost.exports import to_html
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Heading, Outline, Paragraph, Part, Table
from signpost.photos.location import remove_location
from signpost.resources import package_path

_OTHER_TARGETS = "Each of the other plans is judged against its own targets, so its page may give a different verdict."
Link = tuple[str, str]
# Called like tqdm: progress(items, desc=..., total=...).
Progress = Callable[..., Iterable[Any]]

_COMMAND = Command("inspection_pack")
_LEDGER_LINKS = [
    ("Ledger export", verify.PACK_LEDGER),
    ("List of the pack’s files and their hashes", verify.PACK_FILE_LIST),
    ("Python script that verifies the pack", "verify.py"),
]


def write(
    file: IO[bytes],
    as_at: date,
    letterhead: Letterhead,
    *,
    progress: Progress = lambda items, **_: items,
    by: Actor = _COMMAND,
) -> int:
    """Write the pack as the public may read it, whoever asks. Return the number of decisions in it.

    The hash of its file list is recorded in the ledger.
    """
    with as_the_public(), ZipFile(file, "w", ZIP_DEFLATED) as archive:
        pack = _Writer(archive, letterhead)
        contents = pack_contents.load(as_at)
        links = []
        for heading, items in contents.sections.items():
            if held := [link for item in progress(items, desc=heading) for link in pack.add_item(item)]:
                links.append((heading, held))
        links.append(("Ledger", _LEDGER_LINKS))
        pack.add_file("index.html", to_html.render(_build_front_page(contents), letterhead, links))
        pack.add_file("verify.py", package_path("governance", "verify.py").read_bytes())
        entry = actions.record_inspection_pack(fingerprint=pack.add_file_list(), by=by)
        pack.add_ledger(entry, _subjects(contents.shelves, contents.decisions), progress)
    return len(contents.decisions)


def _subjects(shelves: Sequence[DocumentOverview], decisions: Sequence[Decision]) -> set[str]:
    """Return the rows whose ledger entries keep their contents. The ledger also holds drafts and officers' notes."""
    public = [decision for decision in decisions if not exempt_information.is_private_decision(decision)]
    confirmations = [decision.confirmation for decision in public if hasattr(decision, "confirmation")]
    return {subject_of(row) for row in (*public, *confirmations, *(shelf.text for shelf in shelves if shelf.text))}


class _Writer:
    """Add files to the archive and keep their hashes."""

    def __init__(self, archive: ZipFile, letterhead: Letterhead) -> None:
        self.archive = archive
        self.letterhead = letterhead
        self.hashes: dict[str, str] = {}

    def add_file(self, name: str, data: bytes) -> None:
        self.archive.writestr(name, data)
        self.hashes[name] = verify.sha256(data)

    def add_file_list(self) -> str:
        """List the files so far in the format of `sha256sum`, and return the list's hash."""
        data = "".join(f"{sha256}  {name}\n" for name, sha256 in sorted(self.hashes.items())).encode()
        self.archive.writestr(verify.PACK_FILE_LIST, data)
        return verify.sha256(data)

    def add_item(self, item: Item) -> list[Link]:
        """Add the item's page and attachments, and return their links for the index."""
        if item.build is None:
            return []
        page_name = f"{item.path}.html"
        self.add_file(page_name, to_html.render(item.build(), self.letterhead))
        links = [(f"{item.title} ({item.date_text})", page_name)]
        for attachment in item.list_files():
            path = Path(attachment.name)
            name = f"{item.path}/{attachment.pk}-{slugify(path.stem)[:80]}.{slugify(path.suffix) or 'bin'}"
            is_readable = not report_files.is_withheld(attachment) and storage.is_intact(attachment.sha256)
            # One file can be a paper for two items.
            if is_readable and name not in self.hashes:
                self.add_file(name, remove_location(storage.path(attachment.sha256).read_bytes()))
                links.append((f"Attachment: {attachment.name}", name))
        return links

    def add_ledger(self, entry: LedgerEntry, subjects: set[str], progress: Progress) -> None:
        """Add the ledger up to the pack's own entry, which the verifier expects to find last."""
        with tempfile.TemporaryDirectory() as folder:
            export = Path(folder) / verify.PACK_LEDGER
            chain.export(
                export,
                subjects=subjects | {entry.subject},
                up_to=entry,
                progress=lambda lines: progress(lines, desc="Ledger", total=entry.seq),
            )
            self.archive.write(export, export.name)


def _build_front_page(contents: Contents) -> Outline:
    """Return the front page without its list of items, which the pack adds as links. Call it `as_the_public()`."""
    figures = get_scorecard(contents.as_at)
    parts = (*_introduce(contents), *_describe_position(contents, figures), *_describe_ledger(contents))
    return Outline(
        "Inspection pack", f"As at {format_date(contents.as_at)}", parts, sources=plan_sections.list_sources(figures)
    )


def build_summary(as_at: date) -> Outline:
    """Return the front page, with a table in place of the links."""
    with as_the_public():
        contents = pack_contents.load(as_at)
        front = _build_front_page(contents)
    held = [item for items in contents.sections.values() for item in items if item.build]
    rows = tuple((item.title, capfirst(item.date_text)) for item in held)
    return replace(front, parts=(*front.parts, Heading("Contents"), Table("Items in the pack", ("Item", "Date"), rows)))


def _introduce(contents: Contents) -> Iterator[Part]:
    year_before = pack_contents.get_year_before(contents.as_at)
    yield Paragraph("This pack holds only what the public may read. Exempt and withheld text is left out.")
    yield Paragraph(
        f"Its board papers are for meetings from {format_date(year_before)} onwards, as published by "
        f"{format_date(contents.as_at)}. Earlier papers are on the website. Decisions and minutes cover every year."
    )
    yield Heading("Missing or over a year old")
    rows = tuple(
        (item.title, gap)
        for items in contents.sections.values()
        for item in items
        if (gap := _describe_gap(item, year_before))
    )
    yield Table("Items to check", ("Item", "Why"), rows) if rows else Paragraph("Nothing.")


def _describe_gap(item: Item, year_before: date) -> str:
    if item.build is None:
        return f"Missing. {item.problem}"
    if not item.should_be_recent:
        return item.problem
    if item.dated is None:
        return item.problem or "No date is recorded."
    if item.dated < year_before:
        return sections.sentences(f"Over a year old: {item.date_text}.", item.problem)
    return item.problem


def _describe_position(contents: Contents, figures: Scorecard) -> Iterator[Part]:
    as_at = contents.as_at
    if figures.groups and len(contents.plans) > 1:
        yield from plan_sections.build_scorecard_section(
            figures, heading=f"Scorecard, with the targets of “{figures.plan}”"
        )
        yield Paragraph(_OTHER_TARGETS)
    else:
        yield from plan_sections.build_scorecard_section(figures)
    yield Heading("Documents in force")
    editions = [shelf.in_force for shelf in contents.shelves if shelf.in_force]
    rows = tuple((edition.title, sections.approvals(edition, as_at, "This")) for edition in editions)
    yield Table("Documents and approvals", ("Document", "Approval"), rows) if rows else Paragraph("None.")
    for year in contents.plans:
        progress = priorities_with_progress(year, as_at)
        yield Heading(str(year))
        yield sections.overall_position(progress)
        yield sections.status_table(progress, measures.for_plan(year, as_at, approved=contents.plans))
    if not contents.plans:
        yield Heading("Action plan")
        yield Paragraph(sections.NO_PLAN)
    for results in contents.outturns:
        yield Heading(plan_sections.get_outturn_title(results))
        yield Paragraph(plan_sections.summarise_outturn(results))


def _describe_ledger(contents: Contents) -> Iterator[Part]:
    yield Heading("Decisions, minutes and ledger")
    decisions = len(contents.decisions)
    meetings = selectors.meetings_with_minutes(contents.as_at).count()
    yield Paragraph(
        f"The pack has {decisions:,} decision{pluralize(decisions)} and the published minutes of "
        f"{meetings:,} meeting{pluralize(meetings)}."
    )
    yield Paragraph(
        "The ledger export lists every entry up to the day the pack was made. It has the contents of an entry only "
        "where that is a public decision or an approved text in this pack."
    )
    yield Paragraph(
        "To check the pack, unzip it into an empty folder and run “python verify.py ledger.jsonl” there. This checks "
        f"that the ledger’s entries form an unbroken chain, that the last one records the list in {PACK_FILE_LIST}, "
        "and that no file has been changed, added or removed."
    )
    yield Paragraph(
        "The script prints the pack’s fingerprint. Ask the council to confirm it from its audit trail. To check that "
        "earlier entries have not been rewritten, add “--checkpoint” and, in quotation marks, the audit trail "
        "checkpoint from a copy of any minutes that was downloaded before the pack was made."
    )

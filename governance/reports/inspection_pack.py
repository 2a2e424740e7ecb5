"""Write the inspection pack: a ZIP file of HTML pages that open offline, with the ledger export and its verifier."""

import tempfile
from collections.abc import Callable, Iterable, Sequence
from datetime import date
from pathlib import Path
from typing import IO, Any
from zipfile import ZIP_DEFLATED, ZipFile

from django.utils.text import slugify

from governance import verify
from governance.core.files import storage
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor, Command
from governance.core.ledger.serializers import subject_of
from governance.core.redaction import report_files
from governance.documents.selectors import DocumentOverview
from governance.models import Decision, LedgerEntry
from governance.models.hiding.reader import as_the_public
from governance.reports import actions, pack_contents, pack_index
from governance.reports.pack_contents import Item
from governance.rules import exempt_information
from signpost.exports import to_html
from signpost.exports.letterhead import Letterhead
from signpost.photos.location import remove_location
from signpost.resources import package_path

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
        pack.add_file("index.html", to_html.render(pack_index.build_front_page(contents), letterhead, links))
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

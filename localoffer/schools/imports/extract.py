"""Stream GIAS files, zipped or not, and keep the rows of the chosen local authorities."""

import json
import re
import tempfile
import zlib
from collections import Counter, defaultdict
from collections.abc import Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import date
from pathlib import PurePath
from typing import IO
from zipfile import BadZipFile, ZipFile

from tqdm import tqdm

from localoffer.imports.formats.sanitize import sanitize_json
from localoffer.models import SchoolImport
from localoffer.schools.imports import columns
from localoffer.schools.imports.columns import Establishment
from search.models import CouncilArea
from signpost import settable_clock
from signpost.inputs.bounded_readers import check_archive
from signpost.inputs.exceptions import UnreadableInputError
from signpost.tables.dates import date_parser
from signpost.tables.reader import Table, is_workbook, open_table, report_limits

ADVICE = "Download “Establishment fields” from Get Information About Schools."
# The national file has over 50,000 rows. The downloads of open or state-funded schools have about half as many.
NATIONAL_ROWS = 45_000
MAX_BAD_LINES = 100
# ONS codes of councils that are districts as well as education authorities. A county is known by its districts.
SINGLE_TIER = ("E06", "E08", "E09")


@dataclass
class Extract:
    """The part of the register to import."""

    as_of: date
    file_name: str = ""
    rows: list[Establishment] = field(default_factory=list)
    # The council's code, if its schools are among the rows.
    own_authority: str = ""
    is_national: bool = False
    predecessors: dict[int, list[int]] = field(default_factory=lambda: defaultdict(list))
    warnings: list[str] = field(default_factory=list)
    missing_columns: list[str] = field(default_factory=list)
    bad_lines: list[tuple[int, str]] = field(default_factory=list)
    # The chosen authorities' hidden and filtered-out rows, by line.
    hidden: dict[int, Establishment] = field(default_factory=dict)


def read_extract(
    files: Iterable[tuple[str, IO[bytes]]], authorities: Collection[str] = (), *, show_progress: bool = False
) -> Extract:
    """Read (name, file) pairs of establishments and links. The default authority is the council's own.

    Raises UnreadableInputError.
    """
    for code in authorities:
        if not re.fullmatch("[0-9]{3}", code):
            raise UnreadableInputError(
                f"“{code}” is not a local authority code. Use the three-digit number in the “LA (code)” column.",
                code="invalid_authority",
            )
    with tempfile.TemporaryFile("w+") as spool:
        reader = _Reader(spool, show_progress)
        for name, file in files:
            reader.read_file(name, file)
        return reader.select(authorities)


class _Reader:
    """Spools the wanted columns to disk, because the council's code is known only after the last row."""

    def __init__(self, spool: IO[str], show_progress: bool) -> None:
        self.spool = spool
        self.show_progress = show_progress
        self.extract = Extract(as_of=settable_clock.today())
        self.area = CouncilArea.objects.values_list("codes", flat=True).first() or []
        # Rows by authority.
        self.totals: Counter[str] = Counter()
        self.local: Counter[str] = Counter()
        self.local_and_open: Counter[str] = Counter()

    def read_file(self, name: str, file: IO[bytes]) -> None:
        if not is_workbook(file):  # a workbook is a zip file too
            self._read_table(name, file)
            return
        try:
            with ZipFile(file) as archive, report_limits():
                if "[Content_Types].xml" in archive.namelist():
                    self._read_table(name, file)
                    return
                check_archive(archive.infolist())
                for member in archive.namelist():
                    path = PurePath(member)
                    if path.suffix.lower() == ".csv" and not path.name.startswith("."):
                        with archive.open(member) as table:
                            self._read_table(path.name, table, is_optional=True)
        except (BadZipFile, EOFError, RuntimeError, zlib.error) as error:
            raise UnreadableInputError(
                "The zip file is damaged or has a password. Download it again.", code="bad_archive"
            ) from error

    def _read_table(self, name: str, file: IO[bytes], *, is_optional: bool = False) -> None:
        expected = (*columns.REQUIRED, *columns.LINK_COLUMNS)
        with open_table(file, expected=expected, full_rows=True, on_bad_row=self._skip, line_by_line=True) as table:
            links = columns.find_columns(table.headings, columns.LINK_COLUMNS)
            missing = columns.find_missing(table.headings)
            if not missing:
                self._read_establishments(name, table)
            elif len(links) == len(columns.LINK_COLUMNS):
                self._read_links(table, links.values())
            elif not is_optional:
                raise UnreadableInputError(
                    f"“{name}” is not a GIAS file of schools. These columns are missing: {', '.join(missing)}. {ADVICE}",
                    code="not_gias",
                )

    def _skip(self, line: int, message: str) -> None:
        if len(self.extract.bad_lines) == MAX_BAD_LINES:
            raise UnreadableInputError(f"Too many lines cannot be read. {message}", code="too_many_errors")
        self.extract.bad_lines.append((line, message.removeprefix(f"Line {line} ")))

    def _read_establishments(self, name: str, table: Table) -> None:
        if self.totals:
            raise UnreadableInputError(
                f"“{self.extract.file_name}” and “{name}” both list establishments. Import one at a time.",
                code="several_files",
            )
        self.extract.file_name = name
        self.extract.missing_columns = columns.find_missing(table.headings, columns.EXPECTED)
        positions = columns.find_columns(table.headings)
        lines = table.with_hidden_rows()
        for line in tqdm(lines, unit=" rows", delay=1, disable=None if self.show_progress else True, leave=False):
            row = {column: line.cells[position] for column, position in positions.items()}
            if "SchoolWebsite" in positions:
                row["SchoolWebsite"] = line.get_address(positions["SchoolWebsite"])
            number = columns.parse_number(row["LA (code)"])
            if number is None:
                if columns.parse_number(row["URN"]) and not line.is_hidden:  # otherwise a note or a total
                    self._skip(line.line, "has no local authority code.")
                continue
            authority = row["LA (code)"] = f"{number:03}"
            self.totals[authority] += 1
            council = row.get("GSSLACode", "").upper()
            if not council.startswith(SINGLE_TIER):
                council = row.get("DistrictAdministrative (code)", "").upper()
            if council in self.area:
                self.local[authority] += 1
                self.local_and_open[authority] += columns.get_status(row) == columns.OPEN
            self.spool.write(f"{authority} {json.dumps([line.line, line.is_hidden, row])}\n")
        self.extract.warnings = table.warnings

    def _read_links(self, table: Table, positions: Collection[int]) -> None:
        """Keep the links where one school replaced another. Mergers and splits have longer type names."""
        for line in table:
            first, second, link_type = (line.cells[position].casefold() for position in positions)
            urn = columns.parse_number(first)
            other = columns.parse_number(second)
            if urn and other and link_type == "predecessor":
                self.extract.predecessors[urn].append(other)
            elif urn and other and link_type == "successor":
                self.extract.predecessors[other].append(urn)

    def select(self, authorities: Collection[str]) -> Extract:
        if not self.totals:
            raise UnreadableInputError(f"The file does not list any schools. {ADVICE}", code="no_rows")
        own = self._find_own_authority()
        if not authorities and not own:
            raise UnreadableInputError(
                "No local authority in the file matches this site’s area. Give the three-digit code of the authority "
                "to import, from the “LA (code)” column.",
                code="no_authority",
            )
        wanted = set(authorities or [own])
        if absent := sorted(wanted - self.totals.keys()):
            raise UnreadableInputError(
                f"The file has no schools for local authority {', '.join(absent)}.", code="unknown_authority"
            )
        self.spool.seek(0)
        lines = (line.split(" ", 1) for line in self.spool)
        extract = self.extract
        for number, is_hidden, row in (json.loads(text) for authority, text in lines if authority in wanted):
            if is_hidden:
                extract.hidden[number] = row
            else:
                extract.rows.append(sanitize_json(row))
        if not extract.rows:
            raise UnreadableInputError("All the schools to import are hidden or filtered out.", code="no_rows")
        extract.own_authority = own if own in wanted else ""
        extract.is_national = self.totals.total() >= NATIONAL_ROWS
        extract.as_of = min(extract.as_of, _find_date(extract) or date.max)
        return extract

    def _find_own_authority(self) -> str:
        """Return the authority that has most of its schools in the area, or else the one that was imported last."""
        codes = [code for code, count in self.local.items() if count * 2 >= self.totals[code]]
        previous = SchoolImport.objects.current()
        # An abolished authority has only closed schools.
        return max(codes, key=lambda code: self.local_and_open[code], default=previous.authority if previous else "")


def _find_date(extract: Extract) -> date | None:
    """Return the date in a name such as edubasealldata20261020.csv, or else that of the latest change."""
    with suppress(ValueError):
        if stamp := re.search("20[0-9]{6}", extract.file_name):
            return date.fromisoformat(stamp[0])
    changes = {text for row in extract.rows if (text := row.get("LastChangedDate"))}
    try:
        return max(map(date_parser(changes), changes), default=None)
    except (ValueError, UnreadableInputError):
        return None

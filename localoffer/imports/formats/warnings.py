"""Tell the person importing what was not read.

Any format or source can call these functions while it yields or maps a row:

    warn("phone", "“1.63296E+09” is not a phone number")  # one line, labelled with the current row
    ask("Times", "“Fri 7-9” is shown as written")  # the same, but left out once Check times has the answer
    report_stored("Notes")  # a column or field that only editors see; named once for each import
    ignore("Completed by")  # one that is not stored at all

A `Record` calls them itself, for its unusable values and its undeclared fields. The lines appear in the
command's output and in the admin report. They do not reject the row or change the exit code. Outside an import,
the functions do nothing. To check them in a test, use `with ImportWarnings() as warnings:`.
"""

import re
from contextvars import ContextVar, Token
from dataclasses import dataclass
from typing import Self

from django.utils.text import capfirst

MAX_IGNORED_FIELDS = 200
MAX_LOGGED_WARNINGS = 1_000
MAX_NAMED_ROWS = 10
# The parts of a warning that vary between rows.
VALUES = re.compile(r"“.*?”|https?://\S+|\d+ [A-Z][a-z]+ \d{4}|\[\d+\]")
LIST_INDEX = re.compile(r"\[\d+\]")
# The starts of the lines that list columns and fields.
_STORED = "stored but not published:"
_IGNORED = "ignored:"

_current: ContextVar["ImportWarnings | None"] = ContextVar("import_warnings", default=None)


def warn(field: str, reason: str, *, row: str = "") -> None:
    """Report a value that was not read. Pass `row`, such as “row 7”, only if it is not the current row."""
    if (warnings := _current.get()) is not None:
        warnings.pending[row, f"{field}: {reason}"] = None


def ask(field: str, reason: str, *, row: str = "") -> None:
    """Like `warn()`, for a session that goes to Check times."""
    warn(field, reason, row=row)
    if (warnings := _current.get()) is not None:
        warnings.questions.add((row, f"{field}: {reason}"))


def ignore(field: str) -> None:
    """Report a column or field that is not stored."""
    if (warnings := _current.get()) is not None:
        _add_field(warnings.ignored, field)


def report_stored(field: str) -> None:
    """Report a column or field that is stored but not published."""
    if (warnings := _current.get()) is not None:
        _add_field(warnings.stored, field)


def _add_field(fields: dict[str, None], path: str) -> None:
    if len(fields) < MAX_IGNORED_FIELDS:
        fields[LIST_INDEX.sub("", path)] = None


class ImportWarnings:
    """Collects the calls to `warn`, `report_stored` and `ignore` that are made inside its `with` blocks."""

    _token: Token["ImportWarnings | None"]

    def __init__(self) -> None:
        # These are ordered sets.
        self.pending: dict[tuple[str, str], None] = {}
        self.stored: dict[str, None] = {}
        self.ignored: dict[str, None] = {}
        # The pending warnings that came from `ask`.
        self.questions: set[tuple[str, str]] = set()

    def __enter__(self) -> Self:
        self._token = _current.set(self)
        return self

    def __exit__(self, *error: object) -> None:
        _current.reset(self._token)

    def take(self, current_row: str) -> list[str]:
        """Return and clear the pending warnings, as “row: field: reason” lines."""
        lines = [" ".join(f"{row or current_row}: {text}".split()) for row, text in self.pending]
        self.pending.clear()
        self.questions.clear()
        return lines

    def drop_questions(self) -> None:
        for question in self.questions:
            del self.pending[question]
        self.questions.clear()

    def describe_unpublished(self) -> list[str]:
        """Return a line that names the stored fields, and one that names the ignored fields, if there are any."""
        fields = {_STORED: self.stored, _IGNORED: self.ignored}
        return [f"{start} {', '.join(names)}" for start, names in fields.items() if names]


@dataclass(slots=True)
class _WarningGroup:
    """Warnings that differ only in their rows and values. `text` is the first one."""

    text: str
    rows: dict[str, None]

    def __str__(self) -> str:
        first, *others = self.rows
        if not others:
            return f"{first}: {self.text}"
        named = ", ".join(others[:MAX_NAMED_ROWS])
        if len(others) > MAX_NAMED_ROWS:
            named += " …"
        return f"{first}: {self.text} (and {len(others):,} more like it: {named})"


class WarningLog:
    """An import's warnings, with repeats grouped. Those about the whole source are never left out."""

    def __init__(self) -> None:
        self.source_lines: list[str] = []
        self.groups: dict[str, _WarningGroup] = {}
        self.omitted = 0

    def add(self, line: str) -> None:
        line = line.removeprefix("warning ")
        if line.startswith((_STORED, _IGNORED, "source:")):
            self.source_lines.append(line)
            return
        row, _, text = line.partition(": ")
        pattern = VALUES.sub("", text)
        if pattern in self.groups:
            self.groups[pattern].rows[row] = None
        elif len(self.groups) < MAX_LOGGED_WARNINGS:
            self.groups[pattern] = _WarningGroup(text, {row: None})
        else:
            self.omitted += 1

    @property
    def row_lines(self) -> list[str]:
        """One line for each kind of warning, the commonest first."""
        groups = sorted(self.groups.values(), key=lambda group: -len(group.rows))
        lines = [str(group) for group in groups]
        if self.omitted:
            lines.append(f"Warnings not shown: {self.omitted:,}")
        return lines

    def format_for_command(self) -> list[str]:
        fields = [line for line in self.source_lines if line.startswith((_STORED, _IGNORED))]
        warnings = [f"warning {line}" for line in (*self.source_lines, *self.row_lines) if line not in fields]
        return warnings + fields

    def __str__(self) -> str:
        lines = [str(capfirst(line)) for line in self.source_lines]
        lines += [re.sub("^row ", "Row ", line) for line in self.row_lines]
        return "\n".join(lines)

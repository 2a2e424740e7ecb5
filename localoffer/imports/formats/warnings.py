"""Tell the person importing what was not read.

Any format or source can call these two functions while it yields or maps a row:

    warn("phone", "“1.63296E+09” is not a phone number")  # one line, labelled with the current row
    ignore("Notes")  # a column or field that is not used; named once for each import

`Row` calls them itself: `Row.keep()` warns, and `Row.extra()` names the unread fields. The lines appear in the
command's output and in the admin report. They do not reject the row or change the exit code. Outside an import,
both functions do nothing. To check them in a test, use `with ImportWarnings() as warnings:`.
"""

import re
from contextvars import ContextVar, Token
from typing import Self

from django.utils.text import capfirst

MAX_IGNORED_FIELDS = 200
MAX_LOGGED_WARNINGS = 1_000
LIST_INDEX = re.compile(r"\[\d+\]")

_current: ContextVar["ImportWarnings | None"] = ContextVar("import_warnings", default=None)


def warn(field: str, reason: str, *, row: str = "") -> None:
    """Report a value that was not read. Pass `row`, such as “row 7”, only if it is not the current row."""
    if (warnings := _current.get()) is not None:
        warnings.pending[row, f"{field}: {reason}"] = None


def ignore(field: str) -> None:
    """Report a column or field that is not published. List indexes are dropped from a path."""
    if (warnings := _current.get()) is not None and len(warnings.ignored) < MAX_IGNORED_FIELDS:
        warnings.ignored[LIST_INDEX.sub("", field)] = None


class ImportWarnings:
    """Collects the calls to `warn` and `ignore` that are made inside its `with` blocks."""

    _token: Token["ImportWarnings | None"]

    def __init__(self) -> None:
        # Both are ordered sets.
        self.pending: dict[tuple[str, str], None] = {}
        self.ignored: dict[str, None] = {}

    def __enter__(self) -> Self:
        self._token = _current.set(self)
        return self

    def __exit__(self, *error: object) -> None:
        _current.reset(self._token)

    def take(self, current_row: str) -> list[str]:
        """Return and clear the pending warnings, as “row: field: reason” lines."""
        lines = [" ".join(f"{row or current_row}: {text}".split()) for row, text in self.pending]
        self.pending.clear()
        return lines


class WarningLog:
    """The warning lines for an import's report. Those about the whole source come first and are never left out."""

    def __init__(self) -> None:
        self.source_lines: list[str] = []
        self.row_lines: list[str] = []
        self.omitted = 0

    def add(self, line: str) -> None:
        text = line.removeprefix("warning ")
        if text.startswith(("ignored:", "source:")):
            self.source_lines.append(capfirst(text))
        elif len(self.row_lines) < MAX_LOGGED_WARNINGS:
            self.row_lines.append(capfirst(text) if text.startswith("row ") else text)
        else:
            self.omitted += 1

    def __str__(self) -> str:
        omitted = [f"Warnings not shown: {self.omitted:,}"] if self.omitted else []
        return "\n".join((*self.source_lines, *self.row_lines, *omitted))

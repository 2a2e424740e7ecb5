"""Rows out of a file or a feed, one at a time, however it is wrapped. A file that breaks half-way is
found out before its first row is taken in."""

import codecs
import hashlib
import json
import os
import tempfile
import urllib.parse
from collections.abc import Iterable, Iterator, Mapping
from io import BytesIO, TextIOWrapper
from pathlib import Path
from typing import IO, Any

from localoffer.imports.exceptions import Broken
from localoffer.imports.formats import csv_table
from localoffer.lib import safe_http
from signpost.inputs import bounded_json, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError, format_size

AGENT = "Signpost importer (Open Referral UK)"
MOST_PAGES = 10_000
# A page may come twice by mistake; when several in a row do, the feed has begun anew or stands still.
MOST_REPEATED = 2
SECONDS_A_PAGE = 120
ENVELOPES = ("contents", "content", "services")
LINES = (".ndjson", ".jsonl")


def rows(place: str, *, source: str = "", columns: Mapping[str, str] | None = None) -> Iterator[Any]:
    """The rows of the file at a path, or of the feed at an address. `columns` says what the columns of a table of
    `source` hold. Raises UnreadableInputError, also of a table whose columns nobody named (`csv_table.ColumnsUnknown`)."""
    if place.lower().startswith(("http://", "https://")):
        with tempfile.TemporaryFile() as kept:
            if _is_table(urllib.parse.urlsplit(place).path):
                kept.write(_body(place))
                kept.seek(0)
                yield from csv_table.rows(kept, source=source, columns=columns or {})
            else:
                _walk(place, kept)
                kept.seek(0)
                yield from _lines(kept)
        return
    path = Path(place)
    try:
        with path.open("rb") as file:
            _check_total_size(os.fstat(file.fileno()).st_size)
            if _is_table(place):
                yield from csv_table.rows(file, source=source, columns=columns or {})
            else:
                yield from _lines(_without_mark(file)) if path.suffix.lower() in LINES else _document(file)
    except OSError as error:
        raise UnreadableInputError(f"{place}: {error.strerror or error}") from None


def table_at(address: str) -> bytes:
    """The table at an address of the web; nothing where no table stands there. Raises UnreadableInputError."""
    return _body(address) if _is_table(urllib.parse.urlsplit(address).path) else b""


def _check_total_size(size: int) -> None:
    if size > limits.MAX_SERVICES_BYTES:
        raise UnreadableInputError(f"it is larger than {format_size(limits.MAX_SERVICES_BYTES)}")


def _is_table(path: str) -> bool:
    return path.lower().endswith(csv_table.ENDINGS)


def _without_mark(file: IO[bytes]) -> IO[bytes]:
    """`file` past the byte order mark, if it has one."""
    start = file.read(4)
    if start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        raise UnreadableInputError("it is UTF-16; save it as UTF-8")
    file.seek(len(codecs.BOM_UTF8) if start.startswith(codecs.BOM_UTF8) else 0)
    return file


def _lines(file: IO[bytes]) -> Iterator[Any]:
    """Yield one JSON value a line, then close `file`. An invalid or overlong line is one broken row."""
    longest = limits.MAX_JSON_RECORD_BYTES
    # Text mode accepts LF, CRLF and CR line endings. Latin-1 passes every other byte through unchanged.
    with TextIOWrapper(file, encoding="latin-1") as text:
        while line := text.readline(longest + 1):
            if len(line) > longest:
                yield Broken(f"is longer than {format_size(longest)}")
                while line and not line.endswith("\n"):
                    line = text.readline(longest)
            elif data := line.encode("latin-1").strip():
                yield _value(data)


def _value(line: bytes) -> Any:
    try:
        return bounded_json.parse_record(line)
    except LimitError as error:
        return Broken(str(error))
    except bounded_json.PARSE_ERRORS as error:
        return Broken(f"is not JSON: {_why(error)}")


def _document(file: IO[bytes]) -> Iterator[Any]:
    """The rows of one JSON document: a list, a page (`contents`), or one service."""
    _without_mark(file)
    start = file.tell()
    prefix = _prefix(file)
    file.seek(start)
    yield from bounded_json.read_records(file, prefix)


def _prefix(file: IO[bytes]) -> str:
    """Where the rows are. Reads to the end, so that a broken file gives no row at all."""
    start = file.tell()
    if not file.read(1000).strip():
        raise UnreadableInputError("it is empty")
    file.seek(start)
    try:
        prefix = bounded_json.find_records(file, ENVELOPES)
    except LimitError as error:
        raise UnreadableInputError(f"it {error}") from None
    except bounded_json.PARSE_ERRORS as error:
        if "trailing garbage" in str(error) and _is_lines(file, start):
            raise UnreadableInputError("it holds one JSON object a line; name it .ndjson") from None
        raise UnreadableInputError(f"it is not JSON: {_why(error)}") from None
    if prefix is None:
        raise UnreadableInputError("it holds a single value, not services")
    return prefix


def _is_lines(file: IO[bytes], start: int) -> bool:
    file.seek(start)
    return not isinstance(next(_lines(file)), Broken)


def _why(error: Exception) -> str:
    if isinstance(error, ArithmeticError):
        return "a number is out of range"
    return " ".join(str(error).split())[:120] or type(error).__name__


def _walk(base: str, kept: IO[bytes]) -> None:
    """Write every row of a feed to `kept`, a line each. Neither the number of pages nor of services
    that a feed states is believed: it ends with a page that is empty or missing, or when only pages
    that are known already follow."""
    seen: set[bytes] = set()
    repeated = 0
    for number in range(1, MOST_PAGES + 1):
        page = _page(base, number)
        if page is None:
            return
        found, has_pages = _rows_of(*page)
        if found is None and number == 1:
            # Perhaps an apology. It must not make everything seem gone.
            raise UnreadableInputError("its first page has no list of services")
        lines = bytearray()
        for row in found or ():
            lines += _line(row) + b"\n"
        digest = hashlib.sha256(lines).digest()
        repeated = repeated + 1 if digest in seen else 0
        if not lines or repeated > MOST_REPEATED:
            return
        if not repeated:
            seen.add(digest)
            _check_total_size(kept.tell() + len(lines))
            kept.write(lines)
        if not has_pages:
            return
    raise UnreadableInputError(f"it has more than {MOST_PAGES} pages")


def _line(row: Any) -> bytes:
    """A row on one line; what no line can hold becomes one that is refused."""
    try:
        return json.dumps(row, default=float).encode()
    except (RecursionError, ValueError, OverflowError) as error:
        return f"unreadable: {_why(error)}".encode()


def _rows_of(body: bytes, prefix: str) -> tuple[Iterable[Any] | None, bool]:
    """Return a page's rows (None if it has no place for any) and whether another page may follow.

    A bare list or a single service has no further pages.
    """
    records = bounded_json.read_records(BytesIO(body), prefix)
    if prefix:
        return records, prefix != "item"
    record = next(records)
    return [record] if "id" in record and "name" in record else None, False


def _page(base: str, number: int) -> tuple[bytes, str] | None:
    """Fetch and check one page of a feed. Return its body and the prefix of its rows, or None if there is no such page."""
    address = _address(base, number)
    try:
        body = _body(address)
    except _Answered as error:
        if error.code in (400, 404, 410) and number > 1:
            return None
        raise
    body = body.removeprefix(codecs.BOM_UTF8)
    try:
        prefix = bounded_json.find_records(BytesIO(body), ENVELOPES)
    except LimitError as error:
        raise UnreadableInputError(f"{address} {error}") from None
    except bounded_json.PARSE_ERRORS as error:
        raise UnreadableInputError(f"{address} is not JSON: {_why(error)}") from None
    if prefix is None:
        raise UnreadableInputError("a page holds a single value, not services")
    return body, prefix


class _Answered(UnreadableInputError):
    """A server that answers with an error."""

    def __init__(self, address: str, code: int) -> None:
        super().__init__(f"{address} returned HTTP {code}")
        self.code = code


def _body(address: str) -> bytes:
    """What stands at an address."""
    headers = {"User-Agent": AGENT, "Accept": "application/json, text/csv"}
    try:
        said = safe_http.get(address, headers=headers, most=limits.MAX_FEED_PAGE_BYTES + 1, patience=SECONDS_A_PAGE)
    except safe_http.NotReachedError as error:
        raise UnreadableInputError(f"{address} cannot be read: {_why(error)}") from None
    if said.status >= 300:
        raise _Answered(address, said.status)
    if len(said.body) > limits.MAX_FEED_PAGE_BYTES:
        raise UnreadableInputError(f"{address} is larger than {format_size(limits.MAX_FEED_PAGE_BYTES)}")
    return said.body


def _address(base: str, number: int) -> str:
    """The address of a page: `base` is the feed's root or its list of services."""
    parts = urllib.parse.urlsplit(base)
    path = parts.path.rstrip("/")
    if not path.endswith("/services") and not path.endswith(".json"):
        path += "/services"
    query = [pair for pair in urllib.parse.parse_qsl(parts.query, keep_blank_values=True) if pair[0] != "page"]
    query.append(("page", str(number)))
    return urllib.parse.urlunsplit((parts.scheme, parts.netloc, path, urllib.parse.urlencode(query), ""))

"""Stream rows from a file or feed. A malformed file is detected before its first row is yielded."""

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

from localoffer.imports.exceptions import BrokenRow
from localoffer.imports.formats import csv_table
from localoffer.lib import safe_http
from signpost.inputs import bounded_json, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError, format_size

USER_AGENT = "Signpost importer (Open Referral UK)"
MAX_PAGES = 10_000
# A page may repeat by mistake. Several repeats in a row mean that the feed has looped or is stuck.
MAX_REPEATED_PAGES = 2
PAGE_TIMEOUT_SECONDS = 120
ENVELOPES = ("contents", "content", "services")
NDJSON_EXTENSIONS = (".ndjson", ".jsonl")


def rows(place: str, *, source: str = "", columns: Mapping[str, str] | None = None) -> Iterator[Any]:
    """Yield the rows at a file path or feed URL. `columns` is the source's CSV column mapping.

    Raises UnreadableInputError, or its subclass UnmappedColumnsError.
    """
    if place.lower().startswith(("http://", "https://")):
        with tempfile.TemporaryFile() as buffer:
            if _is_csv(urllib.parse.urlsplit(place).path):
                buffer.write(_fetch(place))
                buffer.seek(0)
                yield from csv_table.rows(buffer, source=source, columns=columns or {})
            else:
                _download_feed(place, buffer)
                buffer.seek(0)
                yield from _read_ndjson(buffer)
        return
    path = Path(place)
    try:
        with path.open("rb") as file:
            _check_total_size(os.fstat(file.fileno()).st_size)
            if _is_csv(place):
                yield from csv_table.rows(file, source=source, columns=columns or {})
            else:
                yield from (
                    _read_ndjson(_skip_bom(file)) if path.suffix.lower() in NDJSON_EXTENSIONS else _read_json(file)
                )
    except OSError as error:
        raise UnreadableInputError(f"{place}: {error.strerror or error}", code="cannot_open") from None


def download_csv(address: str) -> bytes:
    """Return the CSV file at a URL, or empty bytes if the URL is not for one. Raises UnreadableInputError."""
    return _fetch(address) if _is_csv(urllib.parse.urlsplit(address).path) else b""


def _check_total_size(size: int) -> None:
    if size > limits.MAX_SERVICES_BYTES:
        raise UnreadableInputError(f"it is larger than {format_size(limits.MAX_SERVICES_BYTES)}", code="too_large")


def _is_csv(path: str) -> bool:
    return path.lower().endswith(csv_table.EXTENSIONS)


def _skip_bom(file: IO[bytes]) -> IO[bytes]:
    start = file.read(4)
    if start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        raise UnreadableInputError("it is UTF-16; save it as UTF-8", code="bad_encoding")
    file.seek(len(codecs.BOM_UTF8) if start.startswith(codecs.BOM_UTF8) else 0)
    return file


def _read_ndjson(file: IO[bytes]) -> Iterator[Any]:
    """Yield one JSON value per line, then close `file`. An invalid or overlong line is one broken row."""
    longest = limits.MAX_JSON_RECORD_BYTES
    # Text mode accepts LF, CRLF and CR line endings. Latin-1 passes every other byte through unchanged.
    with TextIOWrapper(file, encoding="latin-1") as text:
        while line := text.readline(longest + 1):
            if len(line) > longest:
                yield BrokenRow(f"is longer than {format_size(longest)}")
                while line and not line.endswith("\n"):
                    line = text.readline(longest)
            elif data := line.encode("latin-1").strip():
                yield _parse_line(data)


def _parse_line(line: bytes) -> Any:
    try:
        return bounded_json.parse_record(line)
    except LimitError as error:
        return BrokenRow(str(error))
    except bounded_json.PARSE_ERRORS as error:
        return BrokenRow(f"is not JSON: {_describe_error(error)}")


def _read_json(file: IO[bytes]) -> Iterator[Any]:
    """Yield the rows of a JSON document: a list, a page envelope or a single service."""
    _skip_bom(file)
    start = file.tell()
    prefix = _find_prefix(file)
    file.seek(start)
    yield from bounded_json.read_records(file, prefix)


def _find_prefix(file: IO[bytes]) -> str:
    """Return the JSON path of the rows. Reads the whole file, so that a malformed one yields no rows."""
    start = file.tell()
    if not file.read(1000).strip():
        raise UnreadableInputError("it is empty", code="empty")
    file.seek(start)
    try:
        prefix = bounded_json.find_records(file, ENVELOPES)
    except LimitError as error:
        raise UnreadableInputError(f"it {error}", code=error.code) from None
    except bounded_json.PARSE_ERRORS as error:
        if "trailing garbage" in str(error) and _is_ndjson(file, start):
            raise UnreadableInputError(
                "it has one JSON object per line; rename it to end in .ndjson", code="json_lines"
            ) from None
        raise UnreadableInputError(f"it is not JSON: {_describe_error(error)}", code="invalid_json") from None
    if prefix is None:
        raise UnreadableInputError("it contains a single value, not services", code="no_services")
    return prefix


def _is_ndjson(file: IO[bytes], start: int) -> bool:
    file.seek(start)
    return not isinstance(next(_read_ndjson(file)), BrokenRow)


def _describe_error(error: Exception) -> str:
    if isinstance(error, ArithmeticError):
        return "a number is out of range"
    return " ".join(str(error).split())[:120] or type(error).__name__


def _download_feed(base: str, buffer: IO[bytes]) -> None:
    """Write a feed's rows to `buffer` as NDJSON.

    The feed's own totals are not trusted. It ends at an empty or missing page, or when pages keep repeating.
    """
    seen: set[bytes] = set()
    repeated = 0
    for number in range(1, MAX_PAGES + 1):
        page = _fetch_page(base, number)
        if page is None:
            return
        records, has_pages = _rows_of(*page)
        if records is None and number == 1:
            # It may be an error page, which must not mark every listing as removed.
            raise UnreadableInputError("its first page has no list of services", code="no_services")
        lines = bytearray()
        for row in records or ():
            lines += _serialize_row(row) + b"\n"
        digest = hashlib.sha256(lines).digest()
        repeated = repeated + 1 if digest in seen else 0
        if not lines or repeated > MAX_REPEATED_PAGES:
            return
        if not repeated:
            seen.add(digest)
            _check_total_size(buffer.tell() + len(lines))
            buffer.write(lines)
        if not has_pages:
            return
    raise UnreadableInputError(f"it has more than {MAX_PAGES} pages", code="too_many_pages")


def _serialize_row(row: Any) -> bytes:
    """Serialise a row as one line. If that fails, return a line that is later reported as invalid."""
    try:
        return json.dumps(row, default=float).encode()
    except (RecursionError, ValueError, OverflowError) as error:
        return f"unreadable: {_describe_error(error)}".encode()


def _rows_of(body: bytes, prefix: str) -> tuple[Iterable[Any] | None, bool]:
    """Return a page's rows (None if it has no place for any) and whether another page may follow.

    A bare list or a single service has no further pages.
    """
    records = bounded_json.read_records(BytesIO(body), prefix)
    if prefix:
        return records, prefix != "item"
    record = next(records)
    return [record] if "id" in record and "name" in record else None, False


def _fetch_page(base: str, number: int) -> tuple[bytes, str] | None:
    """Fetch and check one page of a feed. Return its body and the prefix of its rows, or None if there is no such page."""
    url = _page_url(base, number)
    try:
        body = _fetch(url)
    except _HTTPStatusError as error:
        if error.status in (400, 404, 410) and number > 1:
            return None
        raise
    body = body.removeprefix(codecs.BOM_UTF8)
    try:
        prefix = bounded_json.find_records(BytesIO(body), ENVELOPES)
    except LimitError as error:
        raise UnreadableInputError(f"{url} {error}", code=error.code) from None
    except bounded_json.PARSE_ERRORS as error:
        raise UnreadableInputError(f"{url} is not JSON: {_describe_error(error)}", code="invalid_json") from None
    if prefix is None:
        raise UnreadableInputError("a page contains a single value, not services", code="no_services")
    return body, prefix


class _HTTPStatusError(UnreadableInputError):
    def __init__(self, address: str, status: int) -> None:
        super().__init__(f"{address} returned HTTP {status}", code="http_error")
        self.status = status


def _fetch(url: str) -> bytes:
    headers = {"User-Agent": USER_AGENT, "Accept": "application/json, text/csv"}
    try:
        response = safe_http.get(
            url, headers=headers, most=limits.MAX_FEED_PAGE_BYTES + 1, patience=PAGE_TIMEOUT_SECONDS
        )
    except safe_http.RequestError as error:
        raise UnreadableInputError(f"{url} cannot be read: {_describe_error(error)}", code=error.code) from None
    if response.status >= 300:
        raise _HTTPStatusError(url, response.status)
    if len(response.body) > limits.MAX_FEED_PAGE_BYTES:
        raise UnreadableInputError(f"{url} is larger than {format_size(limits.MAX_FEED_PAGE_BYTES)}", code="too_large")
    return response.body


def _page_url(base: str, number: int) -> str:
    """Return the URL of a page. `base` is the feed's root or its services endpoint."""
    parts = urllib.parse.urlsplit(base)
    path = parts.path.rstrip("/")
    if not path.endswith("/services") and not path.endswith(".json"):
        path += "/services"
    query = [pair for pair in urllib.parse.parse_qsl(parts.query, keep_blank_values=True) if pair[0] != "page"]
    query.append(("page", str(number)))
    return urllib.parse.urlunsplit((parts.scheme, parts.netloc, path, urllib.parse.urlencode(query), ""))

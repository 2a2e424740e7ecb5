"""Stream rows from a file or feed. A malformed file is detected before its first row is yielded."""

import codecs
import os
import tempfile
import urllib.parse
from collections.abc import Iterator, Mapping
from io import TextIOWrapper
from pathlib import Path
from typing import IO, Any

from localoffer.imports.exceptions import BrokenRow, check_total_size, describe_error
from localoffer.imports.feeds.client import FeedClient
from localoffer.imports.feeds.download import (
    LIST_KEYS,
    SUMMARIES_WARNING,
    download_feed,
    incomplete_warning,
    is_summary,
    read_envelope,
)
from localoffer.imports.formats import csv_table
from signpost.inputs import bounded_json, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError, format_size

NDJSON_EXTENSIONS = (".ndjson", ".jsonl")


def rows(
    place: str, *, source: str = "", columns: Mapping[str, str] | None = None, client: FeedClient | None = None
) -> Iterator[Any]:
    """Yield the rows at a file path or feed URL. `columns` is the source's CSV column mapping.

    A row that cannot be read is a BrokenRow, and the rows may be followed by SourceWarnings.
    Raises UnreadableInputError, or its subclass UnmappedColumnsError.
    """
    if place.lower().startswith(("http://", "https://")):
        client = client or FeedClient()
        with tempfile.TemporaryFile() as buffer:
            if _is_csv(urllib.parse.urlsplit(place).path):
                buffer.write(client.get(place))
                buffer.seek(0)
                yield from csv_table.rows(buffer, source=source, columns=columns or {})
            else:
                problems = download_feed(place, buffer, client)
                buffer.seek(0)
                yield from _read_ndjson(buffer)
                yield from problems
        return
    path = Path(place)
    try:
        with path.open("rb") as file:
            check_total_size(os.fstat(file.fileno()).st_size)
            if csv_table.is_table(file, place):
                yield from csv_table.rows(file, source=source, columns=columns or {})
            else:
                yield from _read_ndjson_file(file) if path.suffix.lower() in NDJSON_EXTENSIONS else _read_json(file)
    except OSError as error:
        raise UnreadableInputError(f"{place}: {error.strerror or error}", code="cannot_open") from None


def is_feed(place: str) -> bool:
    """Return whether `place` is the URL of a JSON feed."""
    return place.lower().startswith(("http://", "https://")) and not _is_csv(urllib.parse.urlsplit(place).path)


def download_csv(address: str, client: FeedClient) -> bytes:
    """Return the CSV file at a URL, or empty bytes if the URL is not for one. Raises UnreadableInputError."""
    return client.get(address) if _is_csv(urllib.parse.urlsplit(address).path) else b""


def _is_csv(path: str) -> bool:
    return path.lower().endswith(csv_table.EXTENSIONS)


def _skip_bom(file: IO[bytes]) -> IO[bytes]:
    start = file.read(4)
    if start.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        raise UnreadableInputError("it is UTF-16; save it as UTF-8", code="bad_encoding")
    file.seek(len(codecs.BOM_UTF8) if start.startswith(codecs.BOM_UTF8) else 0)
    return file


def _read_ndjson_file(file: IO[bytes]) -> Iterator[Any]:
    """Yield the rows of an NDJSON file. An empty one is an error, or every listing would be marked as removed."""
    is_empty = True
    for row in _read_ndjson(_skip_bom(file)):
        is_empty = False
        yield row
    if is_empty:
        raise UnreadableInputError("it is empty", code="empty")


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
        return BrokenRow(f"is not JSON: {describe_error(error)}")


def _read_json(file: IO[bytes]) -> Iterator[Any]:
    """Yield the rows of a JSON document: a list, a page envelope or a single service."""
    _skip_bom(file)
    start = file.tell()
    prefix = _find_prefix(file)
    file.seek(start)
    if prefix == "":
        yield from map(_check_single_service, bounded_json.read_records(file, prefix))
    elif prefix == "item":
        yield from bounded_json.read_records(file, prefix)
    else:
        yield from _read_saved_page(file, prefix)


def _check_single_service(record: dict[str, Any]) -> dict[str, Any]:
    """Refuse an object that wraps another standard's records, as a page of an OpenActive feed does."""
    has_records = any(isinstance(value, list) for value in record.values())
    if has_records and record.keys().isdisjoint(("id", "name")):
        raise _build_format_error(
            "an OpenActive feed" if {"items", "next"} <= record.keys() else "another kind of JSON"
        )
    return record


def _build_format_error(name: str) -> UnreadableInputError:
    return UnreadableInputError(
        f"it is {name}, a format that Signpost does not read. "
        "Use a CSV file, an Excel workbook, or Open Referral UK or Outpost JSON",
        code="other_format",
    )


def _read_saved_page(file: IO[bytes], prefix: str) -> Iterator[Any]:
    """Yield the rows of a page saved from a feed, then warnings about what it lacks."""
    start = file.tell()
    envelope = read_envelope(file)
    file.seek(start)
    count = 0
    has_only_summaries = True
    for row in bounded_json.read_records(file, prefix):
        count += 1
        has_only_summaries = has_only_summaries and is_summary(row)
        yield row
    if count and has_only_summaries:
        yield SUMMARIES_WARNING
    if envelope.total_items is not None and count < envelope.total_items:
        yield incomplete_warning(f"This file has {count:,} of the feed's {envelope.total_items:,} services")
    elif envelope.has_other_pages:
        yield incomplete_warning("This file is one page of a longer feed")


def _find_prefix(file: IO[bytes]) -> str:
    """Return the JSON path of the rows. Reads the whole file, so that a malformed one yields no rows."""
    start = file.tell()
    opening = file.read(1000)
    if not opening.strip():
        raise UnreadableInputError("it is empty", code="empty")
    if match := csv_table.OTHER_FORMAT_START.match(opening):
        raise _build_format_error("a calendar" if match["calendar"] else "XML")
    file.seek(start)
    try:
        prefix = bounded_json.find_records(file, LIST_KEYS)
    except LimitError as error:
        raise UnreadableInputError(f"it {error}", code=error.code) from None
    except bounded_json.PARSE_ERRORS as error:
        if "trailing garbage" in str(error) and _is_ndjson(file, start):
            raise UnreadableInputError(
                "it has one JSON object per line; rename it to end in .ndjson", code="json_lines"
            ) from None
        raise UnreadableInputError(f"it is not JSON: {describe_error(error)}", code="invalid_json") from None
    if prefix is None:
        raise UnreadableInputError("it contains a single value, not services", code="no_services")
    return prefix


def _is_ndjson(file: IO[bytes], start: int) -> bool:
    file.seek(start)
    return not isinstance(next(_read_ndjson(file)), BrokenRow)

"""Download a feed: first every page of its list, then the details of each service that the list only summarises."""

import codecs
import json
import tempfile
from contextlib import suppress
from dataclasses import dataclass
from io import BytesIO
from typing import IO, Any
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

import ijson

from localoffer.imports.exceptions import BrokenRow, SourceWarning, check_total_size, describe_error
from localoffer.imports.feeds.client import FeedClient, FetchError
from localoffer.imports.formats.outpost import is_outpost_service
from signpost.inputs import bounded_json
from signpost.inputs.bounded_json import BUFFER_BYTES
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError

# The keys under which a page lists its services.
LIST_KEYS = ("contents", "content", "services")
# Keyed by the publisher's name in lower case without underscores.
FIELDS = {
    "totalitems": "total_items",
    "totalelements": "total_items",
    "totalpages": "total_pages",
    "pagenumber": "number",
    "number": "number",
    "firstpage": "is_first",
    "first": "is_first",
    "lastpage": "is_last",
    "last": "is_last",
}
BOOLEANS = {"true": True, "1": True, "false": False, "0": False}
MAX_PAGES = 10_000
# Tried in order. None is the server's default, and the last size is only for a default page that is too large for us.
PAGE_SIZES = (200, 100, None, 10)
# Servers reject a page size with any of these, including the errors of a server that cannot build so large a page.
PAGE_SIZE_STATUSES = (400, 403, 413, 416, 422, 500, 502, 504)
NO_SUCH_PAGE_STATUSES = (400, 404, 410, 416, 422)
# A page may repeat by mistake. Several repeats in a row mean that the feed has looped or ignores `page`.
MAX_REPEATED_PAGES = 2
# After this many detail requests in a row without an answer, the server is down and the rest would only time out.
MAX_UNANSWERED_REQUESTS = 10
PROGRESS_INTERVAL = 500
# A service with any of these lists is complete. Open Referral UK's list endpoint has only one-to-one fields.
NESTED_FIELDS = ("service_at_locations", "schedules", "regular_schedules", "contacts", "phones", "cost_options")
SUMMARIES_WARNING = SourceWarning(
    "This list has only summaries of services, so places, times, costs and contacts are missing. "
    "Import from the feed's URL to get them."
)


@dataclass(frozen=True, slots=True)
class Envelope:
    """A page's paging fields. Each is None if it is missing or not valid."""

    total_items: int | None = None
    total_pages: int | None = None
    number: int | None = None
    is_first: bool | None = None
    is_last: bool | None = None

    def has_next(self, position: int) -> bool | None:
        """Return whether another page follows, or None if the fields are missing or disagree.

        `position` is this page's place in the feed, counted from 1.
        """
        answers = set()
        if self.is_last is not None:
            answers.add(not self.is_last)
        if self.total_pages is not None:
            answers.add(position < self.total_pages)
        return answers.pop() if len(answers) == 1 else None

    @property
    def has_other_pages(self) -> bool:
        return False in (self.is_first, self.is_last) or (self.total_pages or 0) > 1 or (self.number or 0) > 1


def read_envelope(file: IO[bytes]) -> Envelope:
    """Read the paging fields of a JSON object that `bounded_json.find_records` has checked."""
    values: dict[str, Any] = {}
    depth = 0
    field = None
    for event, value in ijson.basic_parse(file, buf_size=BUFFER_BYTES):
        if event in ("start_map", "start_array"):
            depth += 1
        elif event in ("end_map", "end_array"):
            depth -= 1
        elif depth == 1 and event == "map_key":
            field = FIELDS.get(value.lower().replace("_", ""))
        elif depth == 1 and field:
            text = str(value).strip().lower()
            with suppress(KeyError, ValueError):
                values[field] = BOOLEANS[text] if field.startswith("is_") else int(text.removesuffix(".0"))
    return Envelope(**values)


def is_summary(row: Any) -> bool:
    """Return whether a row is an Open Referral UK service without its nested data."""
    return (
        isinstance(row, dict)
        and not any(isinstance(row.get(name), list) for name in NESTED_FIELDS)
        and not is_outpost_service(row)
    )


def incomplete_warning(reason: str) -> SourceWarning:
    return SourceWarning(f"{reason}, so no listings are marked as gone.", is_incomplete=True)


def download_feed(url: str, buffer: IO[bytes], client: FeedClient) -> list[BrokenRow | SourceWarning]:
    """Write a feed's services to `buffer` as NDJSON. Return the services that could not be fetched, and any warnings.

    `url` is the feed's root or its services endpoint. Raises UnreadableInputError.
    """
    with tempfile.TemporaryFile() as listed:
        download = _Download(url, client, listed)
        download.read_list()
        download.write_services(buffer)
        return download.problems


@dataclass(frozen=True, slots=True)
class _Page:
    rows: list[Any]
    envelope: Envelope


class _PageSizeError(FetchError):
    """A request failed in a way that smaller pages may avoid."""


class _Download:
    def __init__(self, url: str, client: FeedClient, listed: IO[bytes]) -> None:
        self.url = urlsplit(url)
        self.query = [pair for pair in parse_qsl(self.url.query, keep_blank_values=True) if pair[0] != "page"]
        self.path = self.url.path.rstrip("/")
        # A JSON file on a web server has no details endpoint.
        self.is_file = self.path.lower().endswith(".json")
        if not self.is_file and not self.path.lower().endswith("/services"):
            self.path += "/services"
        self.client = client
        # The list's rows, one per line, and the IDs of the summaries among them by line number.
        self.listed = listed
        self.summaries: dict[int, str] = {}
        self.line_count = 0
        self.seen: set[str | int] = set()
        self.problems: list[BrokenRow | SourceWarning] = []

    def read_list(self) -> None:
        """Read every page at the largest size that works, unless the URL sets its own size."""
        sizes = (None,) if "per_page" in dict(self.query) else PAGE_SIZES
        for size in sizes:
            try:
                self._read_pages(size)
            except _PageSizeError as error:
                if size == sizes[-1] or (size is None and error.code != "too_large"):
                    raise
                self.listed.seek(0)
                self.listed.truncate()
                self.summaries = {}
                self.line_count = 0
                self.seen = set()
            else:
                return

    def _read_pages(self, size: int | None) -> None:
        page, first_number = self._fetch_first_page(size)
        total = None
        repeats = 0
        has_gap = False
        for position in range(1, MAX_PAGES + 1):
            total = total if page.envelope.total_items is None else page.envelope.total_items
            has_next = page.envelope.has_next(position)
            is_new = self._store(page.rows)
            repeats = 0 if is_new else repeats + 1
            has_gap |= bool(has_next) and not is_new
            if not page.rows or repeats > (MAX_REPEATED_PAGES if has_next else 0):
                break
            # If the total contradicts the last page, look at one more page to find out which is right.
            if has_next is False and total in (None, len(self.seen)):
                break
            try:
                page = self._fetch_page(first_number + position, size)
            except FetchError as error:
                is_over = error.status in NO_SUCH_PAGE_STATUSES or total == len(self.seen)
                if has_next is False or (has_next is None and is_over):
                    break
                if error.code == "too_large":
                    raise _PageSizeError(str(error), error.code) from None
                raise
            has_gap |= bool(has_next) and not page.rows
        else:
            raise UnreadableInputError(f"it has more than {MAX_PAGES} pages", code="too_many_pages")
        if total is not None and len(self.seen) < total:
            self.problems.append(incomplete_warning(f"The feed sent {len(self.seen):,} of its {total:,} services"))
        elif has_gap and total != len(self.seen):
            self.problems.append(incomplete_warning("The feed sent an empty or repeated page before its end"))

    def _fetch_first_page(self, size: int | None) -> tuple[_Page, int]:
        """Return the first page and its number, which is 0 on some servers."""
        try:
            page = self._fetch_page(1, size)
        except FetchError as error:
            if error.status in PAGE_SIZE_STATUSES or error.code in ("too_large", "no_services"):
                raise _PageSizeError(str(error), error.code, error.status) from None
            raise
        if page.envelope.is_first is False:
            try:
                return self._fetch_page(0, size), 0
            except FetchError as error:
                if error.status not in NO_SUCH_PAGE_STATUSES:
                    raise
        return page, 1

    def _fetch_page(self, number: int, size: int | None) -> _Page:
        query = [*self.query, *([("per_page", str(size))] if size else []), ("page", str(number))]
        url = self._build_url(self.path, query)
        body, prefix = self._fetch_json(url, LIST_KEYS)
        rows = [] if prefix is None else list(bounded_json.read_records(BytesIO(body), prefix))
        if prefix:
            return _Page(rows, Envelope() if prefix == "item" else read_envelope(BytesIO(body)))
        if rows and "id" in rows[0] and "name" in rows[0]:
            return _Page(rows, Envelope(is_last=True))
        # It may be an error page, which must not mark every listing as gone.
        raise FetchError(f"{url} has no list of services", "no_services")

    def _store(self, rows: list[Any]) -> bool:
        """Store a page's rows and return True, unless it has nothing that earlier pages did not."""
        lines = [_serialize_row(row) for row in rows]
        ids = [_get_id(row) for row in rows]
        keys: set[str | int] = {key or hash(line) for key, line in zip(ids, lines, strict=True)}
        if keys <= self.seen:
            return False
        self.seen |= keys
        for number, (row, key) in enumerate(zip(rows, ids, strict=True), start=self.line_count):
            if key and is_summary(row):
                self.summaries[number] = key
        self.line_count += len(lines)
        self.listed.writelines(lines)
        check_total_size(self.listed.tell())
        return True

    def write_services(self, buffer: IO[bytes]) -> None:
        """Copy the list to `buffer`, adding the details to each summary."""
        if self.is_file and self.summaries:
            self.problems.append(SUMMARIES_WARNING)
            self.summaries = {}
        requested: set[str] = set()
        failed: set[str] = set()
        unanswered = 0
        self.listed.seek(0)
        for number, line in enumerate(self.listed):
            key = self.summaries.get(number)
            if key in failed:
                continue
            service = line
            if key and key not in requested:
                requested.add(key)
                if len(requested) % PROGRESS_INTERVAL == 0:
                    self.client.progress(f"fetching service {len(requested):,} of {len(self.summaries):,}")
                try:
                    service = self._add_details(key, line)
                    unanswered = 0
                except FetchError as error:
                    is_unanswered = error.status == 429 or error.code in ("connection_failed", "host_not_found")
                    unanswered = unanswered + 1 if is_unanswered else 0
                    if unanswered >= MAX_UNANSWERED_REQUESTS:
                        raise
                    failed.add(key)
                    self.problems.append(BrokenRow(f"its details could not be fetched: {error}", source_id=key))
                    continue
            buffer.write(service)
            check_total_size(buffer.tell())

    def _add_details(self, key: str, summary: bytes) -> bytes:
        """Return a summary's line with the fields from `/services/{id}`. Raises FetchError."""
        if key in (".", ".."):
            raise FetchError("its ID cannot be used in a URL", "invalid_url")
        query = [pair for pair in self.query if pair[0] != "per_page"]
        url = self._build_url(f"{self.path}/{quote(key, safe='', errors='replace')}", query)
        body, prefix = self._fetch_json(url)
        details = next(bounded_json.read_records(BytesIO(body), "")) if prefix == "" else {}
        if _get_id(details).lower() != key.lower():
            raise FetchError(f"{url} did not return this service", "wrong_service")
        try:
            return _serialize_row(json.loads(summary) | details)
        except (RecursionError, ValueError) as error:
            raise FetchError(f"its summary is not valid: {describe_error(error)}", "invalid_json") from None

    def _fetch_json(self, url: str, list_keys: tuple[str, ...] = ()) -> tuple[bytes, str | None]:
        """Return a checked JSON document and the prefix of its records. Raises FetchError."""
        body = self.client.get(url).removeprefix(codecs.BOM_UTF8)
        try:
            return body, bounded_json.find_records(BytesIO(body), list_keys)
        except LimitError as error:
            raise FetchError(f"{url} {error}", error.code) from None
        except bounded_json.PARSE_ERRORS as error:
            raise FetchError(f"{url} is not JSON: {describe_error(error)}", "invalid_json") from None

    def _build_url(self, path: str, query: list[tuple[str, str]]) -> str:
        """Return a URL on the feed's own host. Links in a response are never followed."""
        return self.url._replace(path=path, query=urlencode(query), fragment="").geturl()


def _get_id(row: Any) -> str:
    key = row.get("id") if isinstance(row, dict) else None
    return str(key).strip() if isinstance(key, str | int) else ""


def _serialize_row(row: Any) -> bytes:
    """Serialise a row as one line. If that fails, return a line that is later reported as invalid."""
    try:
        return json.dumps(row, default=float).encode() + b"\n"
    except (RecursionError, ValueError, OverflowError) as error:
        return f"unreadable: {describe_error(error)}\n".encode()

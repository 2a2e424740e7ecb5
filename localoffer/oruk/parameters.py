"""Parse and validate the API's query parameters."""

import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, time
from typing import Any
from uuid import UUID

from django.http import QueryDict
from django.utils.dateparse import parse_date, parse_datetime

from localoffer.exceptions import ActionError
from localoffer.schedules.descriptions import DAY_NAMES
from localoffer.schedules.occurrences import DAYS
from search.models import Postcode

PER_PAGE = 50
MAX_PER_PAGE = 500
MAX_PAGE = 10**9
MAX_SEARCH_LENGTH = 200
JSON = "json"
NDJSON = "ndjson"
NDJSON_TYPES = ("application/x-ndjson", "application/ndjson", "application/jsonl")
TIME = re.compile(r"([01]?\d|2[0-3]):([0-5]\d)(?::[0-5]\d)?")


class InvalidParameterError(ActionError):
    """An invalid query parameter, with advice for the client."""

    def __init__(self, name: str, advice: str) -> None:
        super().__init__(f"{name}: {advice}", code="invalid_parameter")
        self.name = name
        self.advice = advice


@dataclass(frozen=True, slots=True)
class Near:
    """A postcode and an optional radius in metres."""

    postcode: Postcode
    metres: float | None


@dataclass(frozen=True, slots=True)
class Parameters:
    """All of the standard's parameters. Each endpoint ignores those that it does not support."""

    search: str
    page: int
    per_page: int
    is_paged: bool  # whether the request named a page or page size
    format: str
    full: bool | None
    full_service: bool
    minimal: bool
    modified_after: datetime | None
    taxonomy_term_id: UUID | None
    taxonomy_id: UUID | None
    parent_id: UUID | None
    top_only: bool
    organization_id: UUID | None
    minimum_age: float | None
    maximum_age: float | None
    start_time: time | None
    end_time: time | None
    day: str
    near: Near | None


def parse_parameters(query: QueryDict, *, accept: str = "") -> Parameters:
    """Parse a query string, ignoring empty and unknown parameters. Raises InvalidParameterError."""

    def one(name: str, reader: Callable[[str, str], Any], otherwise: Any = None) -> Any:
        text = query.get(name, "").strip()
        return reader(name, text) if text else otherwise

    return Parameters(
        search=one("search", _text, ""),
        page=one("page", _integer_parser(MAX_PAGE), 1),
        per_page=one("per_page", _integer_parser(MAX_PER_PAGE), PER_PAGE),
        is_paged=bool(query.get("page") or query.get("per_page")),
        format=one("format", _format) or (NDJSON if any(kind in accept for kind in NDJSON_TYPES) else JSON),
        full=one("full", _boolean),
        full_service=one("full_service", _boolean, False),
        minimal=one("minimal", _boolean, False),
        modified_after=one("modified_after", _moment),
        taxonomy_term_id=one("taxonomy_term_id", _uuid),
        taxonomy_id=one("taxonomy_id", _uuid),
        parent_id=one("parent_id", _uuid),
        top_only=one("top_only", _boolean, False),
        organization_id=one("organization_id", _uuid),
        minimum_age=one("minimum_age", _number),
        maximum_age=one("maximum_age", _number),
        start_time=one("start_time", _time),
        end_time=one("end_time", _time),
        day=one("day", _day, ""),
        near=_near(one("postcode", _postcode), one("proximity", _number)),
    )


def _text(name: str, text: str) -> str:
    if len(text) > MAX_SEARCH_LENGTH or "\x00" in text:
        raise InvalidParameterError(name, f"Use at most {MAX_SEARCH_LENGTH} characters.")
    return text


def _integer_parser(maximum: int) -> Callable[[str, str], int]:
    def read_whole(name: str, text: str) -> int:
        if not re.fullmatch(r"[0-9]{1,10}", text) or not 1 <= int(text) <= maximum:
            raise InvalidParameterError(name, f"Use a whole number from 1 to {maximum}.")
        return int(text)

    return read_whole


def _number(name: str, text: str) -> float:
    if not re.fullmatch(r"[0-9]{1,7}(\.[0-9]{1,6})?", text):
        raise InvalidParameterError(name, "Use a number, such as 5 or 2.5.")
    return float(text)


def _boolean(name: str, text: str) -> bool:
    if text.lower() not in ("true", "false", "1", "0"):
        raise InvalidParameterError(name, "Use true or false.")
    return text.lower() in ("true", "1")


def _uuid(name: str, text: str) -> UUID:
    try:
        if len(text) == 36:
            return UUID(text)
    except ValueError:
        pass
    raise InvalidParameterError(name, "Use a UUID, such as 3f7b145d-84af-42d7-8fae-eaca714b02b2.")


def _format(name: str, text: str) -> str:
    if text.lower() not in (JSON, NDJSON):
        raise InvalidParameterError(name, "Use json or ndjson.")
    return text.lower()


def _moment(name: str, text: str) -> datetime:
    """Parse an ISO 8601 datetime, or a date as midnight. The default time zone is UTC."""
    text = text.replace(" ", "T" if re.fullmatch(r"\S{10} \S+", text) else "+")  # an unescaped "+" arrives as a space
    try:
        day = parse_date(text)
        moment = datetime(day.year, day.month, day.day) if day else parse_datetime(text)  # noqa: DTZ001 (its zone comes next)
        if moment:
            return (moment if moment.tzinfo else moment.replace(tzinfo=UTC)).astimezone(UTC)
    except (ValueError, OverflowError):
        pass
    raise InvalidParameterError(
        name, "Use a date and time, such as 2026-11-24T10:30:00Z, or a date, such as 2026-11-24."
    )


def _time(name: str, text: str) -> time:
    if not (parts := TIME.fullmatch(text)):
        raise InvalidParameterError(name, "Use a time of day, such as 09:30.")
    return time(int(parts[1]), int(parts[2]))


def _day(name: str, text: str) -> str:
    wanted = text.upper()
    for code, day in zip(DAYS, DAY_NAMES, strict=True):
        if wanted in (code, day[:3].upper(), day.upper()):
            return code
    raise InvalidParameterError(name, "Use a day of the week: MO, TU, WE, TH, FR, SA or SU.")


def _postcode(name: str, text: str) -> Postcode:
    postcode = Postcode.objects.filter(code="".join(text.upper().split())[:10]).first()
    if postcode is None:
        raise InvalidParameterError(name, "Use a full postcode in this area. We could not find this one.")
    return postcode


def _near(postcode: Postcode | None, metres: float | None) -> Near | None:
    if metres is not None and postcode is None:
        raise InvalidParameterError(
            "proximity", "Use proximity together with postcode. It is the distance from that postcode, in metres."
        )
    return Near(postcode, metres) if postcode else None

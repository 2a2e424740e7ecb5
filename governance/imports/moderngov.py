"""Parse the XML response of Modern.gov's `mgWebService.asmx/GetMeeting` into plain values."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from datetime import date, datetime, time
from xml.etree.ElementTree import Element, ParseError

import nh3
from bs4 import BeautifulSoup
from defusedxml import DefusedXmlException
from django.utils import timezone

from governance.models import Attendance
from governance.states import Outcome
from signpost.inputs import bounded_readers, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError

# The service embeds user-written HTML in its XML unescaped, even if it is malformed. An unclosed element matches to
# the end of the text, so that the search does not start again at every later one.
_HTML_ELEMENT = re.compile(r"(<(\w*htmlbody)>)(.*?)(</\2>|\Z)", re.DOTALL | re.IGNORECASE)
_TIME = re.compile(r"(\d{1,2})(?:[.:](\d{2}))?\s*([ap])?\.?m?\.?", re.IGNORECASE)

# The verbs that indicate each outcome in a resolution.
_VERBS = {
    Outcome.APPROVED: r"approv\w+|adopt\w*",
    Outcome.ENDORSED: r"endors\w+",
    Outcome.NOTED: r"not(?:e|es|ed|ing)",
    Outcome.DEFERRED: r"defer\w*",
    Outcome.REFERRED_BACK: r"refer(?:red)? back",
    Outcome.REJECTED: r"reject\w*|refus\w+",
    Outcome.WITHDRAWN: r"withdrawn",
}
# html.parser rescans the rest of the text for every unfinished tag, so HTML with more tags than this is repaired first.
_REPAIR_ABOVE_TAGS = 100
# The range of plausible meeting years.
_YEARS = (1900, 2100)
# A longer number is not a Modern.gov ID.
_MAX_ID_DIGITS = 9
# References such as `&#0;` and `&#xD800;` become U+FFFD, as in a browser (HTML standard, 13.2.5.84).
_INVALID_CHARACTERS = re.compile("[\\x00\\ud800-\\udfff]")
# Conditions and negations, such as “be not approved” or “the motion to adopt it fell”.
_AMBIGUOUS = re.compile(
    r"\b(subject to|in principle|conditional|not|never|nor|neither|declin\w+|unable|fail\w*|fell|lost|defeated)\b",
    re.IGNORECASE,
)


@dataclass(frozen=True, slots=True)
class PublishedItem:
    """An agenda item, with its resolution if one is published."""

    id: int | None
    number: str
    title: str
    minute_number: str = ""
    resolution: str = ""


@dataclass(frozen=True, slots=True)
class PublishedAttendee:
    """An attendee. `state` is None if the attendance status is not recognised."""

    name: str
    state: Attendance.State | None


@dataclass(frozen=True, slots=True)
class PublishedMeeting:
    id: int
    committee: int | None
    starts_at: datetime
    place: str = ""
    items: tuple[PublishedItem, ...] = field(default=())
    attendees: tuple[PublishedAttendee, ...] = field(default=())


def read(text: bytes) -> PublishedMeeting:
    """Parse a `GetMeeting` response. Raises UnreadableInputError."""
    try:
        escaped = _HTML_ELEMENT.sub(_wrap_in_cdata, text.decode("utf-8-sig"))
        root = bounded_readers.parse_xml(re.sub(r"^\s*<\?xml[^>]*\?>", "", escaped))
        _check_html_size(root)
    except LimitError as error:
        raise UnreadableInputError(
            f"The file {error}. Check that it is Modern.gov’s XML for a single meeting.", code=error.code
        ) from error
    except (UnicodeDecodeError, ParseError, DefusedXmlException) as error:
        raise UnreadableInputError(
            f"This is not Modern.gov’s XML: {_describe_parse_error(error)}. Save the GetMeeting response as it is, without "
            "opening it, and choose that file.",
            code="invalid_xml",
        ) from error
    meeting = next(_find_all(root, "meeting"), root)
    number, day = _text(meeting, "meetingid"), _text(meeting, "meetingdate")
    if _parse_id(number) is None or not day:
        raise UnreadableInputError(
            "The file contains no meeting: it needs a meetingid and a meetingdate.", code="no_meeting"
        )
    return PublishedMeeting(
        id=int(number),
        committee=_parse_id(_text(meeting, "committeeid")),
        starts_at=timezone.make_aware(datetime.combine(_parse_date(day), _parse_time(_text(meeting, "meetingtime")))),
        place=_text(meeting, "meetinglocation")[:200],
        items=tuple(map(_parse_item, _find_all(meeting, "agendaitem"))),
        attendees=tuple(map(_parse_attendee, _find_all(meeting, "attendee"))),
    )


def outcome_of(resolution: str) -> Outcome | None:
    """Return the resolution's outcome, or None unless it has exactly one with no condition or negation."""
    if _AMBIGUOUS.search(resolution):
        return None
    matches = [outcome for outcome, verbs in _VERBS.items() if re.search(rf"\b({verbs})\b", resolution, re.IGNORECASE)]
    return matches[0] if len(matches) == 1 else None


def _check_html_size(root: Element) -> None:
    tags = [text.count("<") for text in root.itertext()]
    if sum(tags) > limits.MAX_HTML_TAGS:
        raise LimitError(f"has more than {limits.MAX_HTML_TAGS:,} HTML tags", code="too_many_tags")
    if max(tags, default=0) > limits.MAX_HTML_TAGS_PER_FIELD:
        raise LimitError(
            f"has more than {limits.MAX_HTML_TAGS_PER_FIELD:,} HTML tags in one field", code="too_many_tags_in_field"
        )


def _describe_parse_error(error: Exception) -> str:
    match error:
        case UnicodeDecodeError():
            return "it is not encoded as UTF-8"
        case DefusedXmlException():
            return "it contains a DTD or entity definitions, which are unsafe and which Modern.gov never sends"
    line = getattr(error, "position", (0, 0))[0]
    return f"line {line} of it cannot be read as XML" if line else "it cannot be read as XML"


def _wrap_in_cdata(match: re.Match[str]) -> str:
    opening, _, html, closing = match.groups()
    if not closing:
        return match[0]
    inside = html if html.lstrip().startswith("<![CDATA[") else f"<![CDATA[{html.replace(']]>', ']]&gt;')}]]>"
    return f"{opening}{inside}{closing}"


def _parse_item(item: Element) -> PublishedItem:
    return PublishedItem(
        id=_parse_id(_text(item, "agendaitemid")),
        number=_text(item, "agendaitemnumber").rstrip("."),
        title=_html_to_text(_text(item, "agendaitemtitle")),
        minute_number=_text(item, "minutesitemnumber").rstrip(".")[:20],
        resolution=_html_to_text(_text(item, "decisionnonemptyhtmlbody") or _text(item, "minutesnonemptyhtmlbody")),
    )


def _parse_attendee(attendee: Element) -> PublishedAttendee:
    """Read the name and status from attributes, or from child elements with the same names."""
    status = (attendee.get("attendance") or _text(attendee, "attendance")).casefold()
    states = {
        "present": Attendance.State.PRESENT,
        "apologies": Attendance.State.APOLOGIES,
        "absent": Attendance.State.ABSENT,
    }
    state = next((state for word, state in states.items() if status.startswith(word)), None)
    return PublishedAttendee(attendee.get("name") or _text(attendee, "name"), state)


def _find_all(root: Element, name: str) -> Iterator[Element]:
    return (element for element in root.iter() if element.tag.rpartition("}")[2].casefold() == name)


def _text(root: Element, name: str) -> str:
    element = next(_find_all(root, name), None)
    return (element.text or "").strip() if element is not None else ""


def _parse_id(text: str) -> int | None:
    return int(text) if text.isdecimal() and len(text) <= _MAX_ID_DIGITS else None


def _html_to_text(html: str) -> str:
    """Return plain text with one paragraph per line."""
    if html.count("<") > _REPAIR_ABOVE_TAGS:
        html = nh3.clean(html)
    text = _INVALID_CHARACTERS.sub("\N{REPLACEMENT CHARACTER}", BeautifulSoup(html, "html.parser").get_text("\n"))
    lines = text.replace("\xa0", " ").splitlines()
    return "\n".join(filter(None, (" ".join(line.split()) for line in lines)))


def _parse_date(text: str) -> date:
    for pattern in (
        r"(?P<day>\d{1,2})/(?P<month>\d{1,2})/(?P<year>\d{4})",
        r"(?P<year>\d{4})-(?P<month>\d\d)-(?P<day>\d\d)",
    ):
        if match := re.match(pattern, text):
            try:
                day = date(**{name: int(value) for name, value in match.groupdict().items()})
            except ValueError:
                break
            if not _YEARS[0] <= day.year <= _YEARS[1]:
                raise UnreadableInputError(
                    f"“{text}” is in the year {day.year:04}: correct the year in the file.", code="implausible_year"
                )
            return day
    raise UnreadableInputError(f"“{text}” is not a date. Use a format like 18/06/2024.", code="invalid_date")


def _parse_time(text: str) -> time:
    """Parse a time such as "2.00 pm". Defaults to midnight."""
    match = _TIME.match(text.strip())
    if match is None:
        return time()
    hour, minute, half = int(match[1]), int(match[2] or 0), (match[3] or "").lower()
    if half:
        hour = hour % 12 + (12 if half == "p" else 0)
    try:
        return time(hour, minute)
    except ValueError:
        raise UnreadableInputError(f"“{text}” is not a time. Use a format like 2.00 pm.", code="invalid_time") from None

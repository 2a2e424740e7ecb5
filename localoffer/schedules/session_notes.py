"""Convert a session's details to and from the text fields of Open Referral UK, which has no others for them."""

import re
from functools import lru_cache
from typing import Any, NamedTuple

from localoffer.lib.formatting import format_price
from localoffer.lib.values.ages import AgeRange, parse_age_groups, parse_age_range
from localoffer.lib.values.prices import parse_price
from localoffer.schedules.details import AGES_PREFIX, COST_PREFIX, DETAIL_FIELDS, NO_DETAILS, SessionDetails

_CLAUSE_END = re.compile(r"[.,;:()\n]")
_ONLINE = re.compile(
    r"(?:only )?(?:online|virtual|(?:on|by|via) (?:zoom|teams|video))"
    r"(?: only| (?:on|via) (?:zoom|teams)| (?:\w+ )?(?:session|group|club|meeting|talk|workshop)s?)?"
)
# "Booking: online only" and "In person, online" still have a venue.
_NOT_ONLY_ONLINE = re.compile(r"\b(?:in.person|face.to.face|hybrid|or|(?:book\w*|tickets?|pay\w*)[:, (]+online)\b")
_AGES = re.compile(r"ages?\b|up to (?:age|\d+ (?:year|month))", re.IGNORECASE)
_AGES_LABEL = re.compile(r"^ages?:? ", re.IGNORECASE)
_ONLINE_LINE = "Online session"
_ONLINE_TYPE = "Online"
TEXT_FIELDS = ("description", "notes", "attending_type")


class SessionNote(NamedTuple):
    """A note, split into the session's own ages and cost and the remaining text."""

    text: str
    ages: str = ""
    cost: str = ""


def extract_details(values: dict[str, Any]) -> dict[str, Any]:
    """Return a schedule's values, with the details that its text states.

    Text is removed only if `embed_details()` would write it back exactly, so none is lost.
    """
    details = _read_texts(values)
    kept = values | details._asdict()
    if details == NO_DETAILS:
        return kept
    generated = (_ONLINE_LINE, details.ages, details.cost_line)
    lines = values["description"].split("\n")
    while lines and lines[-1] in generated:
        lines.pop()
    moved = kept | {"description": "\n".join(lines)}
    if _ONLINE_LINE in values["description"]:
        moved["attending_type"] = ""
    return moved if embed_details(moved) == values else kept


def embed_details(values: dict[str, Any]) -> dict[str, Any]:
    """Return a schedule's values without the details, which are added to its text unless that states them."""
    values = dict(values)
    details = SessionDetails(**{name: values.pop(name) for name in DETAIL_FIELDS if name in values})
    if details == NO_DETAILS:
        return values
    stated = _read_texts(values)
    lines = [values["description"]]
    if details.is_online and not stated.is_online:
        lines.append(_ONLINE_LINE)
        values["attending_type"] = values["attending_type"] or _ONLINE_TYPE
    if details.ages != stated.ages:
        lines.append(details.ages)
    if details.separate_price().cost != stated.separate_price().cost:
        lines.append(details.cost_line)
    return values | {"description": "\n".join(filter(None, lines))}


def get_full_texts(schedule: Any) -> dict[str, str]:
    """Return the text fields of a `Schedule`, or of a row with its columns, with its details written in."""
    return embed_details({name: getattr(schedule, name) for name in (*TEXT_FIELDS, *DETAIL_FIELDS)})


def get_full_description(schedule: Any) -> str:
    return get_full_texts(schedule)["description"]


def get_unsure_words(schedule: Any) -> str:
    """Return the source's text, if it replaces a session's days, hours and period until an editor checks it."""
    if not schedule.is_unsure or schedule.freq:
        return ""
    words: str = (schedule.time_check or {}).get("words", "")
    # Only the description is public, and masked.
    return words if words in schedule.description else ""


def describe_groups(*notes: str) -> str:
    """Return one note for groups that meet together."""
    groups = [", ".join(note.splitlines()).removeprefix("Groups: ") for note in notes if note]
    return f"Groups: {'; '.join(sorted(groups))}"


def _read_texts(values: dict[str, Any]) -> SessionDetails:
    note = "\n".join(dict.fromkeys((values["description"], values["notes"])))
    return read_details(note, values["attending_type"])


@lru_cache(maxsize=1024)
def read_details(note: str, attending_type: str = "") -> SessionDetails:
    """Read the plain statements in a note. "Free" must start a line, unlike "Parking on site, free"."""
    parts = parse_note(note)
    cost = parts.cost
    if not cost and "£" not in note and any(map(_opens_with_free, note.splitlines())):
        cost = "Free"
    return SessionDetails(
        **build_age_values(_parse_ages(parts.ages) or AgeRange(None, None), parts.ages),
        **read_cost(cost),
        is_online=is_online_only(attending_type) or is_online_only(note),
    )


def remove_cost(note: str) -> str:
    """Return a note without the statements that `read_details()` takes as a price, for when that price changes."""
    lines = []
    for line in note.splitlines():
        if _opens_with_free(line):
            lines.append(line.partition(".")[2].strip())
        elif not line.startswith(COST_PREFIX):
            lines.append(line)
    return note if lines == note.splitlines() else "\n".join(lines).strip()


def _opens_with_free(line: str) -> bool:
    return line.partition(".")[0].lower() == "free"


def build_age_values(limits: AgeRange, line: str) -> dict[str, Any]:
    """Return a session's age fields. The words of `line` are kept if they say more than the limits."""
    has_words = limits.keep_text or line.startswith(AGES_PREFIX)
    return {
        "minimum_age": limits.minimum,
        "maximum_age": limits.maximum_with_plan or limits.maximum,
        "age_description": _AGES_LABEL.sub("", line) if has_words else "",
    }


def read_cost(text: str) -> dict[str, Any]:
    """Return a session's price fields, which give back `text` exactly. Saving takes any amount out of the words."""
    price = parse_price(text)
    if text == format_price(price):
        return {"price": price, "price_description": ""}
    return {"price": None, "price_description": text}


@lru_cache(maxsize=1024)
def parse_note(note: str) -> SessionNote:
    """Separate lines such as "Ages 5 to 11" and "Cost: £3". A note with several of either is left whole."""
    lines = note.splitlines()
    ages = [line for line in lines if line.startswith(AGES_PREFIX) or (_AGES.match(line) and _parse_ages(line))]
    costs = [line for line in lines if line.startswith(COST_PREFIX)]
    if len(ages) > 1 or len(costs) > 1:
        return SessionNote(note)
    text = "\n".join(line for line in lines if line not in ages + costs)
    return SessionNote(text, "".join(ages).rstrip("."), "".join(costs).removeprefix(COST_PREFIX).rstrip("."))


def is_online_only(note: str) -> bool:
    return any(map(_ONLINE.fullmatch, _split_clauses(note))) and not _NOT_ONLY_ONLINE.search(note.lower())


@lru_cache(maxsize=1024)
def _parse_ages(line: str) -> AgeRange | None:
    text = line.removeprefix(AGES_PREFIX)
    return parse_age_range(text) or parse_age_groups(text)


def _split_clauses(note: str) -> list[str]:
    return [clause.strip() for clause in _CLAUSE_END.split(note.lower())]

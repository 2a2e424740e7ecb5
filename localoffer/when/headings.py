"""Read a cell with its heading: “Yes” under “Term time only?”, or a date under “Runs until”."""

import re
from functools import lru_cache

from localoffer.when.claims import OTHER_SUBJECTS, find_claims, may_mention_time, split_words
from localoffer.when.grammar import find_parts
from localoffer.when.types import Kind, Repeat, WrittenDate
from signpost.settable_clock import today

_YES = {"yes", "y", "true", "1", "x", "✓", "✔"}
_NO = {"no", "n", "false", "0"}
_NOTES = {"note", "notes", "comment", "comments"}
_PRICES = {"cost", "costs", "price", "prices", "fee", "fees", "charge", "charges", "payment"}
_RECORD_KEEPING = (OTHER_SUBJECTS - _PRICES) | {
    *("update", "review", "check", "edited", "submitted", "timestamp", "published", "confirmed", "contacted"),
    *(
        "renewal",
        "insurance",
        "inspection",
        "registered",
        "birth",
        "contact",
        "officer",
        "coach",
        "leader",
        "since",
        "by",
        "office",
    ),
    *("id", "ref", "address", "street", "email", "url", "wait", "waiting"),
}
# The word that a heading puts before its cell. The first match applies.
_LEAD_INS = {
    "not": {"closed", "closure", "closures", "except", "exceptions", "excluded", "cancelled", "not", "off", "breaks"},
    "until": {"until", "till", "to", "end", "ends", "finish", "finishes", "expires", "expiry"},
    "from": {"from", "start", "starts", "starting", "begins"},
}
_PLAIN_WORDS = _NOTES | {"availability", "available", "season", "term", "time", "only", "runs", "when", "period"}
_PLAIN_WORDS |= {"date", "dates", "session", "last", "next", "school", "holidays", "in", "y", "n", "all", "year"}
_WORD_BOUNDARY = re.compile("(?<=[a-z])(?=[A-Z])|[_?]")


def read_cell(heading: str, cell: str) -> str:
    """Return a cell as prose that needs no heading, or "" if it says nothing about the sessions."""
    words = _split_heading(heading)
    if words & _RECORD_KEEPING and not words & _NOTES:
        return ""
    prose = _join(heading, words, cell)
    return prose if find_claims(prose) else ""


def is_plain_heading(heading: str) -> bool:
    """Return whether a column is about the sessions themselves, unlike “Transport” or “Category”."""
    return _PLAIN_WORDS.issuperset(_split_heading(heading))


@lru_cache(maxsize=256)
def _split_heading(heading: str) -> frozenset[str]:
    return frozenset(split_words(_as_prose(heading)))


def _as_prose(heading: str) -> str:
    return _WORD_BOUNDARY.sub(" ", heading)


def _join(heading: str, words: frozenset[str], cell: str) -> str:
    answer, _, rest = cell.lower().partition(" ")
    if words & _PRICES:
        return f"fee {cell}"
    if answer in _YES and "holidays" in words and words & {"runs", "open"} and "only" not in words:
        return "all year"
    if answer.strip(".,") in _YES:
        return f"{_as_prose(heading)}\n{rest}"
    if cell.lower() in _NO:
        return _deny(heading, words)
    if words >= {"week", "month"} and not may_mention_time(cell):
        return f"{cell} week"
    if cell.isdecimal() and words & {"weeks", "sessions"} and not words & {"week", "age"}:
        return f"{cell} weeks"
    return _add_lead_in(words, cell) if may_mention_time(cell) else ""


def _add_lead_in(words: frozenset[str], cell: str) -> str:
    opening = find_parts(cell)[0]
    if opening.kind in (Kind.HOURS, Kind.REPEAT, Kind.WORD, Kind.REMARK):
        return cell
    for lead_in, cues in _LEAD_INS.items():
        if words & cues:
            return f"{lead_in} {cell}"
    if opening.kind == Kind.DATES and _is_past(opening.value[-1]) and not words & _NOTES and not words <= _PLAIN_WORDS:
        return ""  # This is record keeping too, under a heading that is not listed.
    return cell


def _is_past(written: WrittenDate) -> bool:
    now = today()
    return bool(written.year) and (written.year, written.month, written.day) <= (now.year, now.month, now.day)


def _deny(heading: str, words: frozenset[str]) -> str:
    """“No” limits the sessions under “Runs in school holidays?”, but not under “Term time only?” or “Monthly?”."""
    for claim in find_claims(_as_prose(heading)):
        if claim.value in ("all_year", "school_holidays", Repeat("week")) and "only" not in words:
            return f"not {claim.words}"
        if claim.value == "term_time" and "only" in words:
            return "all year"
    return ""

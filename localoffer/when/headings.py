"""Read a cell with its heading: “Yes” under “Term time only?”, or a date under “Runs until”."""

import re
from functools import lru_cache

from localoffer.when.claims import OTHER_SUBJECTS, find_claims, may_mention_time, split_words
from localoffer.when.grammar import find_parts
from localoffer.when.types import Kind, Repeat

_YES = {"yes", "y", "true", "1", "x", "✓", "✔"}
_NO = {"no", "n", "false", "0"}
_NOTES = {"note", "notes", "comment", "comments"}
_PRICES = {"cost", "costs", "price", "prices", "fee", "fees", "charge", "charges", "payment"}
_RECORD_KEEPING = (OTHER_SUBJECTS - _PRICES) | {
    *("update", "review", "check", "edited", "submitted", "timestamp", "published", "confirmed", "contacted"),
    *("renewal", "insurance", "inspection", "registered", "birth", "contact", "officer", "by", "office"),
    *("id", "ref", "address", "street", "email", "url", "wait", "waiting"),
}
# The word that a heading puts before its cell. The first match applies.
_LEAD_INS = {
    "not": {"closed", "closure", "closures", "except", "exceptions", "excluded", "cancelled", "not", "off", "breaks"},
    "until": {"until", "till", "to", "end", "ends", "finish", "finishes", "expires", "expiry"},
    "from": {"from", "start", "starts", "starting", "begins"},
}
_PLAIN_WORDS = _NOTES | {"availability", "available", "season", "term", "time", "only", "runs", "when", "period"}
_WORD_BOUNDARY = re.compile("(?<=[a-z])(?=[A-Z])|[_?]")


@lru_cache(maxsize=1024)
def read_cell(heading: str, cell: str) -> str:
    """Return a cell as prose that needs no heading, or "" if it says nothing about the sessions."""
    heading = _WORD_BOUNDARY.sub(" ", heading).strip()
    words = set(split_words(heading))
    if words & _RECORD_KEEPING and not words & _NOTES:
        return ""
    prose = _join(heading, words, cell)
    return prose if find_claims(prose) else ""


def is_plain_heading(heading: str) -> bool:
    """Return whether a column is about the sessions themselves, unlike “Transport” or “Category”."""
    return _PLAIN_WORDS.issuperset(split_words(_WORD_BOUNDARY.sub(" ", heading)))


def _join(heading: str, words: set[str], cell: str) -> str:
    answer, _, rest = cell.lower().partition(" ")
    if words & _PRICES:
        return f"fee {cell}"
    if answer.strip(".,") in _YES:
        return f"{heading}\n{rest}"
    if cell.lower() in _NO:
        return _deny(heading, words)
    if cell.isdecimal() and words & {"weeks", "sessions"} and not words & {"week", "age"}:
        return f"{cell} weeks"
    if not may_mention_time(cell):
        return ""
    if find_parts(cell)[0].kind in (Kind.HOURS, Kind.REPEAT, Kind.WORD):
        return cell
    for lead_in, cues in _LEAD_INS.items():
        if words & cues:
            return f"{lead_in} {cell}"
    return cell


def _deny(heading: str, words: set[str]) -> str:
    """“No” limits the sessions under “Runs in school holidays?”, but not under “Term time only?” or “Monthly?”."""
    for claim in find_claims(heading):
        if claim.value in ("all_year", "school_holidays", Repeat("week")) and "only" not in words:
            return f"not {claim.words}"
        if claim.value == "term_time" and "only" in words:
            return "all year"
    return ""

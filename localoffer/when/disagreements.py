"""Compare a session with its listing's name and description, and with the other cells of its row.

A cell is read with its heading: “Yes” under “Term time only?”, or a date under “Runs until”.
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from datetime import date
from functools import lru_cache
from typing import NamedTuple

from localoffer.when.claims import OTHER_SUBJECTS, SHORT_TEXT_LENGTH, Claim, find_claims, may_mention_time, split_words
from localoffer.when.fitting import Values, apply_claims, fits, get_days, get_season, is_weekly, says_weekly
from localoffer.when.grammar import find_parts
from localoffer.when.reader import read_when
from localoffer.when.types import Doubt, Kind, Repeat, WrittenDate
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
# These say when a session is, and not when it is off.
_NOT_RESTRICTIONS = (Kind.DAY, Kind.DAYS, Kind.HOURS, Kind.DATES, Kind.WORD)
# “Usually Thursdays” is fairly shown as every Thursday, unlike “some Thursdays”.
_MILD_HEDGES = ("usually", "normally", "most")
# Times on this many days are opening hours, which a group or course in the description does not change.
_OPENING_HOURS_DAYS = 4
_EXPLICIT = (Kind.REPEAT, Kind.MONTHLY_DAYS, Kind.SEASON, Kind.STOPPED)
_ABOUT_ONE_GROUP = (Kind.REPEAT, Kind.UNIT, Kind.HOURS, Kind.DAY, Kind.DAYS)
_WORD_BOUNDARY = re.compile("(?<=[a-z])(?=[A-Z])|[_?]")


class Disagreement(NamedTuple):
    """A claim that a session does not fit. `column` is blank for the listing's public text."""

    claim: Claim
    column: str = ""


class Verdict(NamedTuple):
    """A session with the claims applied. It is sure if they only add a plain detail, such as its season."""

    disagreements: list[Disagreement]
    guesses: list[Values]
    is_sure: bool


def check_session(
    session: Values,
    sessions: Sequence[Values],
    name: str,
    description: str,
    cells: Mapping[str, str],
    *,
    is_trusted: bool = False,
) -> Verdict:
    """Check one of a listing's `sessions`. `cells` has the result of `read_cell()` for each heading in its row.

    A trusted session is one that Signpost has stored before. A long description must be explicit to overrule it.
    """
    has_ended = str(session.get("valid_to") or date.max) < str(today())
    if has_ended or not get_days(session):
        return Verdict([], [session], is_sure=True)
    others = [other for other in sessions if other is not session and get_days(other)]
    note = f"{session.get('description', '')}\n{session.get('notes', '')}"
    stated = [Disagreement(claim) for claim in _find_shared_claims(session, others, name, description)]
    # Directories generate “Every Tuesday” from the very rule that is in doubt.
    stated += [Disagreement(claim) for claim in find_claims(note) if not says_weekly(claim)]
    stated += [Disagreement(claim, heading) for heading, text in cells.items() for claim in find_claims(text)]
    days = get_days(session, *others)
    stated = [disagreement for disagreement in stated if _is_about(disagreement.claim, session, days)]
    against = [disagreement for disagreement in stated if not fits(disagreement.claim, session, days)]
    if is_trusted and len(description) > SHORT_TEXT_LENGTH:
        against = [
            disagreement
            for disagreement in against
            if disagreement.claim.kind in _EXPLICIT and disagreement.claim.is_plain
        ]
    if not against:
        return Verdict([], [session], is_sure=True)
    guesses = apply_claims(session, [disagreement.claim for disagreement in against])
    is_settled = len(guesses) == 1 and all(fits(disagreement.claim, guesses[0], days) for disagreement in stated)
    is_sure = is_settled and all(_is_detail(disagreement, session, others) for disagreement in against)
    return Verdict(against, guesses, is_sure)


def _find_shared_claims(session: Values, others: list[Values], name: str, description: str) -> list[Claim]:
    """Return the claims in the name and description, without those that describe another of the sessions."""
    days = get_days(session, *others)
    claims = list(find_claims(description))
    if len(days) >= _OPENING_HOURS_DAYS:
        claims = [claim for claim in claims if claim.is_plain or claim.kind not in _ABOUT_ONE_GROUP]
    claims = [*find_claims(name, is_name=True), *claims]
    return [
        claim
        for claim in claims
        if claim.kind in (Kind.EXCEPTION, Kind.STOPPED, Kind.CLOSED)
        or fits(claim, session, days)
        or not any(_is_about(claim, other, days) and fits(claim, other, days) for other in others)
    ]


def _is_about(claim: Claim, session: Values, listing_days: set[str]) -> bool:
    """A claim that names none of the listing's days is about them all."""
    return bool(claim.days & get_days(session)) or not claim.days & listing_days


def _is_detail(disagreement: Disagreement, session: Values, others: list[Values]) -> bool:
    """Return whether a claim plainly gives a season or weeks of the month, which many sources have no field for."""
    claim, column = disagreement
    # Limiting a session to term time adds no date, so it needs no sentence of its own.
    is_clear = claim.is_plain or (claim.value == "term_time" and not column)
    if not is_clear or not _is_plain_heading(column):
        return False
    days = get_days(session)
    may_be_about_another = not column and days & get_days(*others)
    if may_be_about_another or (claim.days and not days <= claim.days):
        return False
    if claim.kind == Kind.SEASON:
        return get_season(session) == "all_year"
    is_monthly = claim.kind == Kind.MONTHLY_DAYS or claim.value == Repeat("month")
    return is_monthly and is_weekly(session)


def find_unused_restrictions(texts: Iterable[str], guesses: Sequence[Values]) -> list[str]:
    days = get_days(*guesses)
    unused = []
    for text in texts:
        for claim in filter(_is_restriction, find_claims(text)):
            if _has_unclear_subject(claim, text) or not any(fits(claim, guess, days) for guess in guesses):
                unused.append(claim.words)
    return list(dict.fromkeys(unused))


def _is_restriction(claim: Claim) -> bool:
    return claim.kind not in _NOT_RESTRICTIONS and not claim.words.lower().startswith(_MILD_HEDGES)


def _has_unclear_subject(claim: Claim, text: str) -> bool:
    """Detect “outdoors April to October”, where the guess may have given the months to the wrong thing."""
    return claim.kind == Kind.MONTH_RANGE and bool({Doubt.UNREAD, Doubt.WHICH_SESSION} & set(read_when(text).doubts))


_PLAIN_WORDS |= {"date", "dates", "session", "last", "next", "school", "holidays", "in", "y", "n", "all", "year"}


def read_cell(heading: str, cell: str) -> str:
    """Return a cell as prose that needs no heading, or "" if it says nothing about the sessions."""
    words = _split_heading(heading)
    if words & _RECORD_KEEPING and not words & _NOTES:
        return ""
    prose = _join(heading, words, cell)
    return prose if find_claims(prose) else ""


def _is_plain_heading(heading: str) -> bool:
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

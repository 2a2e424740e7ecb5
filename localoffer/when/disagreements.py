"""Compare a session with its listing's name and description, and with the other cells of its row."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from localoffer.when.claims import SHORT_TEXT_LENGTH, Claim, find_claims
from localoffer.when.fitting import Values, apply_claims, fits, get_days, get_season, is_weekly, says_weekly
from localoffer.when.headings import is_plain_heading
from localoffer.when.types import Kind, Repeat
from signpost.settable_clock import today

# Times on this many days are opening hours, which a group or course in the description does not change.
_OPENING_HOURS_DAYS = 4
_EXPLICIT = (Kind.REPEAT, Kind.MONTHLY_DAYS, Kind.SEASON, Kind.STOPPED)
_ABOUT_ONE_GROUP = (Kind.REPEAT, Kind.UNIT, Kind.HOURS, Kind.DAY, Kind.DAYS)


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
    if not is_clear or not is_plain_heading(column):
        return False
    days = get_days(session)
    may_be_about_another = not column and days & get_days(*others)
    if may_be_about_another or (claim.days and not days <= claim.days):
        return False
    if claim.kind == Kind.SEASON:
        return get_season(session) == "all_year"
    is_monthly = claim.kind == Kind.MONTHLY_DAYS or claim.value == Repeat("month")
    return is_monthly and is_weekly(session)

"""Test whether a session fits a claim, and change it so that it does."""

from datetime import date, time
from typing import Any

from localoffer.when.claims import Claim
from localoffer.when.dates import get_day_code, list_months, list_months_off, resolve_dates
from localoffer.when.hours import find_exact_hours
from localoffer.when.types import OTHER_SEASON, Clock, Kind, Part, Repeat, WrittenDate
from signpost.settable_clock import today

# A session keyed by the field names of `Schedule`. A stored guess has no empty fields, and ISO strings for dates.
Values = dict[str, Any]

# A session that ends this soon after its start already has the dates of its course or event.
_SHORT_RUN_DAYS = 140
_WHOLE_YEAR = (1, 12)


def get_days(*sessions: Values) -> set[str]:
    days: set[str] = set()
    for session in sessions:
        first = _get_first_date(session)
        if session.get("byday"):
            days.update(code[-2:] for code in _get_codes(session))
        elif first and (session.get("freq") or _count_days(session) == 1):
            days.add(get_day_code(first))
    return days


def says_weekly(claim: Claim) -> bool:
    names_every_day = claim.kind == Kind.DAYS and claim.words.lower().startswith(("every", "each"))
    return names_every_day or claim.value == Repeat("week")


def get_season(session: Values) -> str:
    return session.get("season") or "all_year"


def is_weekly(session: Values) -> bool:
    return _get_repeat(session) == Repeat("week")


def fits(claim: Claim, session: Values, listing_days: set[str]) -> bool:
    repeat = _get_repeat(session)
    if says_weekly(claim) and repeat not in (Repeat("week"), Repeat("once")):
        return False
    match claim.kind:
        case Kind.DAY | Kind.DAYS if "week" in claim.words.lower():
            return not listing_days.isdisjoint(claim.value)  # “weekends”
        case Kind.DAY | Kind.DAYS:
            return listing_days.issuperset(claim.value)
        case Kind.MONTHLY_DAYS:
            named = {code for code in claim.value if code[-2:] in get_days(session)}
            return bool(named) and (repeat == Repeat("once") or named <= set(_get_codes(session)))
        case Kind.REPEAT:
            return repeat in (claim.value, Repeat("once")) or claim.value == Repeat("day")
        case Kind.HOURS:
            return _fits_hours(claim.value, session)
        case Kind.EXCEPTION:
            return all(_leaves_out(part, session) for part in claim.value)
    return _fits_time_of_year(claim, session)


def _fits_time_of_year(claim: Claim, session: Values) -> bool:
    is_short_run = 0 < _count_days(session) <= _SHORT_RUN_DAYS
    match claim.kind:
        case Kind.SEASON:
            return claim.value == get_season(session) or (is_short_run and claim.value != "term_time")
        case Kind.DATES:
            return is_short_run and all(_is_within(written, session) for written in claim.value)
        case Kind.PERIOD:
            return _fits_period(claim.value, session)
        case Kind.WORD if claim.words.lower() == "holiday":
            return is_short_run or get_season(session) == "school_holidays"
        case Kind.MONTH_RANGE:
            months = set(session.get("months") or ())
            return is_short_run or (bool(months) and months <= set(list_months(*claim.value)))
        case Kind.HOLIDAY | Kind.MONTH | Kind.WORD | Kind.UNIT:
            return is_short_run
    return False


def apply_claims(session: Values, claims: list[Claim]) -> list[Values]:
    """Return the best guess at the sessions. A claim that does not say how they differ changes nothing."""
    if any(claim.kind == Kind.STOPPED or (claim.kind == Kind.CLOSED and claim.is_plain) for claim in claims):
        return []
    for claim in claims:
        session = session | _get_changes(claim, session)
    days = get_days(session)
    named = [code for claim in claims if claim.kind == Kind.MONTHLY_DAYS for code in claim.value if code[-2:] in days]
    if not named:
        if is_weekly(session) and any(_rules_out(claim, days) for claim in claims):
            # The editor must choose the days, so that a wrong guess cannot be accepted with one click.
            return [session | {"freq": "", "byday": ""}]
        return [session]
    monthly = session | {"freq": "MONTHLY", "byday": ",".join(dict.fromkeys(named))}
    if rest := [code for code in _get_codes(session) if code[-2:] not in get_days(monthly)]:
        return [session | {"byday": ",".join(rest)}, monthly]
    return [monthly]


def _rules_out(claim: Claim, weekly_days: set[str]) -> bool:
    names_other_days = claim.kind == Kind.DAYS and weekly_days.isdisjoint(claim.value)
    return names_other_days or claim.value == Repeat("month")


def _get_changes(claim: Claim, session: Values) -> Values:
    match claim.kind:
        case Kind.SEASON:
            return {"season": claim.value}
        case Kind.WORD | Kind.HOLIDAY if "holiday" in claim.words.lower():
            return {"season": "school_holidays"}
        case Kind.REPEAT if claim.value.interval > 1 and claim.value.unit == "week":
            return {"interval": claim.value.interval}
        case Kind.PERIOD:
            first, last = _resolve_period(claim.value)
            return {field: day for field, day in (("valid_from", first), ("valid_to", last)) if day}
        case Kind.MONTH_RANGE if claim.value != _WHOLE_YEAR:
            return {"months": list_months(*claim.value)}
        case Kind.DATES if len(claim.value) == 1 and claim.value[0].year:
            day = _resolve(claim.value[0])
            if day and get_day_code(day) in get_days(session):
                return {"dtstart": day, "valid_from": day, "valid_to": day, "freq": "", "byday": ""}
        case Kind.EXCEPTION:
            return _leave_out(claim.value, session)
    return {}


def _leave_out(parts: tuple[Part, ...], session: Values) -> Values:
    days_off = [_resolve(written) for part in parts if part.kind == Kind.DATES for written in part.value]
    cancelled = {day.isoformat() for day in days_off if day}
    changes: Values = {"except_dates": sorted(cancelled.union(session.get("except_dates", ())))}
    if months_off := list_months_off(parts):
        changes["months"] = sorted(_get_months(session) - months_off)
    if any(part.kind == Kind.BANK_HOLIDAY for part in parts):
        changes["skips_bank_holidays"] = True
    return changes


def _get_months(session: Values) -> set[int]:
    return set(session.get("months") or list_months(*_WHOLE_YEAR))


def _fits_hours(clocks: tuple[Clock, ...], session: Values) -> bool:
    """Return whether each time is the session's start or end, ignoring am and pm unless they are beyond doubt."""
    times = [time.fromisoformat(str(session[field])) for field in ("opens_at", "closes_at") if session.get(field)]
    if exact := find_exact_hours(clocks):
        return set(exact[: len(times)]) <= set(times)
    known = {(at.hour % 12, at.minute) for at in times}
    return all((clock.hour % 12, clock.minute) in known for clock in clocks[: len(times)])


def _fits_period(period: tuple[WrittenDate | None, ...], session: Values) -> bool:
    first, last = _resolve_period(period)
    if not (first or last):
        return False
    starts = max(_get_first_date(session) or date.min, today())
    ends = _get_date(session, "valid_to") or date.max
    return (first or date.min) <= starts and ends <= (last or date.max)


def _leaves_out(part: Part, session: Values) -> bool:
    match part.kind:
        case Kind.DAY | Kind.DAYS:
            return get_days(session).isdisjoint(part.value)
        case Kind.MONTH | Kind.MONTH_RANGE:
            return _get_months(session).isdisjoint(list_months_off([part]))
        case Kind.BANK_HOLIDAY if session.get("skips_bank_holidays"):
            return True
        case Kind.SEASON:
            return OTHER_SEASON.get(part.value) == get_season(session)
        case Kind.HOLIDAY | Kind.BANK_HOLIDAY:
            return get_season(session) == "term_time"
        case Kind.DATES:
            return all(str(_resolve(written)) in session.get("except_dates", ()) for written in part.value)
    return False


def _is_within(written: WrittenDate, session: Values) -> bool:
    day = _resolve(written)
    first = _get_first_date(session)
    return bool(day and first and 0 <= (day - first).days < _count_days(session))


def _resolve(written: WrittenDate | None) -> date | None:
    if written is None:
        return None
    days, _ = resolve_dates([written])
    return days[0] if days else None


def _resolve_period(period: tuple[WrittenDate | None, ...]) -> tuple[date | None, date | None]:
    days, _ = resolve_dates([written for written in period if written])
    if not days:
        return None, None
    first = days[0] if period[0] else None
    last = days[-1] if period[-1] else None
    return first, last


def _get_repeat(session: Values) -> Repeat:
    if _count_days(session) == 1:
        return Repeat("once")
    is_by_month = session.get("bymonthday") or any(map(str.isdigit, session.get("byday", "")))
    return Repeat("month" if is_by_month else "week", session.get("interval", 1))


def _get_codes(session: Values) -> list[str]:
    return session.get("byday", "").upper().replace(";", " ").replace(",", " ").split()


def _get_date(session: Values, field: str) -> date | None:
    return date.fromisoformat(str(session[field])) if session.get(field) else None


def _get_first_date(session: Values) -> date | None:
    return _get_date(session, "valid_from") or _get_date(session, "dtstart")


def _count_days(session: Values) -> int:
    """Return the number of days from the first date to the last inclusive, or 0 if either is unknown."""
    first = _get_first_date(session)
    last = _get_date(session, "valid_to")
    return (last - first).days + 1 if first and last else 0

"""Send a session to Check times if the rest of its listing or row disagrees with it."""

import re

from django.utils.text import capfirst

from localoffer.imports.formats.recurrence import as_timetable, describe_hours, describe_period
from localoffer.imports.formats.unsure import is_offer, mark_unsure
from localoffer.imports.formats.warnings import ask, warn
from localoffer.imports.types import Listing, Values
from localoffer.models.services.time_checks import build_time_check
from localoffer.schedules.descriptions import describe_pattern, describe_season, join_with_and
from localoffer.when.claims import find_claims
from localoffer.when.disagreements import Disagreement, Verdict, check_session
from localoffer.when.fitting import is_weekly, says_weekly
from localoffer.when.hours import resolve_hours
from localoffer.when.types import Clock, Doubt
from signpost.dates import ends_next_day

# The key under which a table's schedule brings its row's other cells, which may be private.
OTHER_CELLS = "other_cells"
CHECK_DATES = "Check the dates before you go"
_MAX_QUOTE_LENGTH = 80


def apply_stated_dates(listing: Listing, *, is_trusted: bool = False) -> None:
    """Apply what the listing's text plainly adds to each schedule, and mark the schedule as unsure for the rest."""
    owners = (listing.parts, *(place.parts for place in listing.places or ()))
    groups = [parts["schedules"] for parts in owners if parts.get("schedules")]
    if not is_trusted:
        for group in groups:
            group[:] = map(_check_hours, group)
    sessions = [session for group in groups for schedule in group for session in _get_sessions(schedule)]
    description = listing.values.get("description") or ""
    for group in groups:
        for position, schedule in enumerate(group):
            cells = schedule.pop(OTHER_CELLS, {})
            own = _get_sessions(schedule)
            verdicts = [
                check_session(session, sessions, listing.name, description, cells, is_trusted=is_trusted)
                for session in own
            ]
            group[position] = _correct(schedule, verdicts)


def _check_hours(schedule: Values) -> Values:
    """Ask about a feed's 09:00 to 05:00, which more likely ends in the afternoon than the next morning."""
    stated = (schedule["opens_at"], schedule["closes_at"])
    if schedule.get("is_unsure") or not ends_next_day(*stated):
        return schedule
    likely, _ = resolve_hours([Clock(at.hour, at.minute, is_padded=True) for at in stated])
    if ends_next_day(*likely):
        return schedule
    words = _describe(schedule)
    ask("Times", f"“{describe_hours(*stated)}” is unlikely, so no dates are shown until you answer it in Check times")
    guess = schedule | {"opens_at": likely[0], "closes_at": likely[1]}
    return mark_unsure(schedule, words, [guess], f"{Doubt.AM_OR_PM}.")


def _get_sessions(schedule: Values) -> list[Values]:
    if is_offer(schedule):
        return []
    return schedule["time_check"]["guesses"] if schedule.get("is_unsure") else [schedule]


def _correct(schedule: Values, verdicts: list[Verdict]) -> Values:
    disagreements = [disagreement for verdict in verdicts for disagreement in verdict.disagreements]
    if not disagreements:
        return schedule
    reason = join_with_and(list(dict.fromkeys(map(_quote, disagreements))))
    guesses = [_without_weekly_wording(guess) for verdict in verdicts for guess in verdict.guesses]
    if schedule.get("is_unsure"):
        check = schedule["time_check"]
        reasons = f"{check['reason'].rstrip('.')}. {capfirst(reason)}."
        return schedule | {"time_check": build_time_check(check["words"], guesses, reasons)}
    if verdicts[0].is_sure:
        warn("Dates", f"{reason}, so that is used instead of every week")
        return guesses[0]
    ask("Dates", f"{reason}, so no dates are shown until you answer it in Check times")
    return mark_unsure(_without_weekly_wording(schedule), _describe(schedule), guesses, f"{capfirst(reason)}.")


def _quote(disagreement: Disagreement) -> str:
    """Quote only the words about time, because the rest of a cell may be personal."""
    claim, column = disagreement
    source = f"the “{column}” column" if column else "the listing"
    return f"{source} says “{claim.words[:_MAX_QUOTE_LENGTH]}”"


def _describe(schedule: Values) -> str:
    """Describe a schedule for families, without saying that it runs every week."""
    timetable = as_timetable(schedule | {"freq": ""} if is_weekly(schedule) else schedule)
    details = (
        describe_pattern(timetable),
        describe_hours(schedule["opens_at"], schedule["closes_at"]),
        describe_season(timetable),
        describe_period(schedule["valid_from"], schedule["valid_to"]),
    )
    return f"{capfirst(', '.join(filter(None, details)))}. {CHECK_DATES}."


def _without_weekly_wording(schedule: Values) -> Values:
    cleaned = dict(schedule)
    for field in schedule.keys() & {"description", "notes"}:
        sentences = re.split(r"(?<=\. )|(?<=\n)", schedule[field])
        kept = [sentence for sentence in sentences if not any(map(says_weekly, find_claims(sentence)))]
        cleaned[field] = "".join(kept).strip()
    return cleaned

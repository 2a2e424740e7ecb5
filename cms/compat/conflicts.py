"""Adapters for release 4's comparisons of weekly sessions with a listing's text."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date

from localoffer.imports.formats.table.entry import Entry
from localoffer.models import Season
from localoffer.schedules.occurrences import Timetable
from localoffer.when.disagreements import Verdict, check_session
from localoffer.when.fitting import Values, get_days, is_weekly
from localoffer.when.headings import read_cell

_CHECK_DATES = "Check that it is on before you go"
_SESSION_FIELDS = (
    *("freq", "interval", "byday", "bymonthday", "season", "dtstart", "valid_from", "valid_to"),
    *("opens_at", "closes_at", "except_dates", "description", "notes"),
)


@dataclass(frozen=True, slots=True)
class Conflict:
    """The words that contradict a weekly session, and the pattern that they give, if any."""

    words: str
    has_dates: bool = True
    weeks: tuple[int, ...] = ()
    only_date: date | None = None
    season: str = ""

    @property
    def is_weekly_in_term(self) -> bool:
        return self == Conflict(self.words, season=Season.TERM_TIME)


def find_conflicts(name: str, description: str, schedules: Sequence[Timetable]) -> list[dict[str, Conflict | None]]:
    """Return, for each of a listing's schedules, its weekly day codes with the conflict on each."""
    sessions = [{field: getattr(schedule, field, None) or "" for field in _SESSION_FIELDS} for schedule in schedules]
    results = []
    for session in sessions:
        conflicts = {}
        if is_weekly(session):
            verdict = check_session(session, sessions, name, description, {}, is_trusted=True)
            conflicts = {day: _build_conflict(verdict, session, day) for day in get_days(session)}
        results.append(conflicts)
    return results


def _build_conflict(verdict: Verdict, session: Values, day: str) -> Conflict | None:
    claims = [claim for claim, _ in verdict.disagreements if day in claim.days or not claim.days & get_days(session)]
    if not claims:
        return None
    words = claims[0].words
    guess = next((guess for guess in verdict.guesses if day in get_days(guess)), session)
    if guess is not session and not guess["freq"]:
        return Conflict(words, only_date=guess["dtstart"])
    weeks = tuple(int(code[:-2]) for code in guess["byday"].split(",") if code[:-2] and code.endswith(day))
    season = ""
    if guess["season"] != session["season"]:
        season = guess["season"]
    return Conflict(words, has_dates=bool(weeks or season), weeks=weeks, season=season)


def check_for_breaks(entry: Entry, schedules: list[Values]) -> str:
    """Return a caution, and warn the editor, if the row's text may rule out a date."""
    cells = {heading: read_cell(heading, cell) for heading, cell in entry.unpublished_cells.items()}
    description = entry.fields.get("description", "")
    doubts = {}
    for session in schedules:
        for claim, column in check_session(session, schedules, "", description, cells).disagreements:
            doubts[column or "Description"] = claim.words
    for heading, words in doubts.items():
        entry.warn(heading, f"this mentions “{words}”, so check the session's dates")
    return _CHECK_DATES if doubts else ""

"""One question in Check times, with its guess or its answer."""

from collections.abc import Iterator
from copy import copy
from functools import cached_property

from localoffer.imports.formats.oruk.parts import map_sessions
from localoffer.imports.formats.stated_dates import CHECK_DATES
from localoffer.imports.types import Values
from localoffer.imports.writer.time_answers import get_imported_values
from localoffer.lib.tokens import digest
from localoffer.listings.diff import field_values, format_schedules
from localoffer.listings.edits.undo_log import parse_values
from localoffer.listings.facets import get_schedules
from localoffer.listings.provenance import get_unpublished_cells
from localoffer.models import Schedule, Season, Service
from localoffer.models.schedules import Purpose
from localoffer.models.services.time_checks import NO_DATES, get_quotes, remove_words, serialize_session
from localoffer.schedules.descriptions import describe_pattern
from localoffer.schedules.opening_hours import select_sessions
from localoffer.schedules.yearly_limits import LIMIT_FIELDS
from localoffer.when.reader import read_when
from localoffer.when.restrictions import find_unused_restrictions
from localoffer.when.types import Reading


class Question:
    """`sessions` holds the unsure session, or all those that answer it."""

    def __init__(self, session: Schedule) -> None:
        self.stored = session.question
        self.venue = session.service_at_location
        self.listing: Service = session.service or self.venue.service
        siblings = Schedule.objects.filter(service=session.service, service_at_location=self.venue)
        self.sessions = [session]
        if not session.is_unsure:
            self.sessions = [sibling for sibling in siblings.filter(is_unsure=False) if sibling.question == self.stored]

    @property
    def is_answered(self) -> bool:
        return not self.sessions[0].is_unsure

    @property
    def is_extra(self) -> bool:
        """Whether it offers a session from an unpublished note."""
        return "is_extra" in self.stored

    @cached_property
    def unused_restrictions(self) -> list[str]:
        """The phrases, such as “not at Christmas”, that make the best guess wrong as it is."""
        if self.sessions[0].has_set_times:
            return []
        guesses = [field_values(session) for session in self.suggest_sessions()]
        return find_unused_restrictions([self.stored["words"], *get_quotes(self.stored)], guesses)

    @cached_property
    def missing_details(self) -> list[str]:
        """The details that the source does not give, and without which the guess has no dates."""
        missing = [detail for session in self.suggest_sessions() for detail in _find_missing_details(session)]
        return list(dict.fromkeys(missing))

    @property
    def is_from_earlier_release(self) -> bool:
        """Those imports stored no reason or guess, and not always the source's own words."""
        return not self.stored["reason"]

    @property
    def reason(self) -> str:
        if self.is_from_earlier_release:
            return ". ".join(("An earlier import gave it no dates", *self._reading.doubts)) + "."
        return str(self.stored["reason"])

    @property
    def words(self) -> str:
        """The source's times, without the caution that Signpost adds for families."""
        if self.is_extra:
            return str(self.stored["words"])
        session = self.build_undated()
        if self.is_from_earlier_release:
            return format_schedules([session])
        return session.description.replace(f"{CHECK_DATES}.", "")

    @property
    def other_columns(self) -> dict[str, str]:
        """The row's unpublished cells by heading, which often hold the answer."""
        return get_unpublished_cells(self.listing.extra)

    @property
    def version(self) -> str:
        return digest([field_values(session) for session in self.sessions])

    def build_undated(self) -> Schedule:
        """Return an unsaved session with the times and words that were imported."""
        session = copy(self.sessions[0])
        session.pk = None
        if session.has_set_times:
            imported = get_imported_values(self.stored)
            for name in (*NO_DATES, *LIMIT_FIELDS, "valid_to", "season", "description"):
                setattr(session, name, imported[name])
        return session

    def build_no_set_times(self) -> list[Schedule]:
        """Return the answer that adds no dates. An extra session has no public words to keep."""
        return [] if self.is_extra else [self.build_undated()]

    def build_session(self, guess: Values) -> Schedule:
        """Return an unsaved session with the guess in place of the words. It keeps details such as ages and price."""
        session = self.build_undated()
        notes = [session.description, guess.get("description", "")]
        defaults = field_values(Schedule())
        for name, value in parse_values(Schedule, serialize_session(guess)).items():
            if value != defaults[name]:
                setattr(session, name, value)
        lines = [line for note in notes for line in remove_words(note, self.stored["words"]).splitlines()]
        session.description = "\n".join(dict.fromkeys(lines))
        return session

    def suggest_sessions(self) -> list[Schedule]:
        """Return the sessions to fill the form with: the last answer, the best guess or a blank one."""
        if self.sessions[0].has_set_times:
            return [copy(session) for session in self.sessions]
        guesses = self.stored["guesses"]
        if self.is_from_earlier_release:
            guesses = map_sessions(self._reading.sessions, self.listing.pk)
        if self.listing.is_place_to_go and get_quotes(self.stored):
            # What else a place says about the holidays is usually about its events, and not about when it is open.
            guesses = [guess | {"season": Season.ALL_YEAR} for guess in guesses]
        suggested = [self.build_session(guess) for guess in guesses or [{}]]
        if self.listing.is_place_to_go:
            self._suggest_purposes([session for session in suggested if session.opens_at])
        return suggested

    def _suggest_purposes(self, suggested: list[Schedule]) -> None:
        sessions = select_sessions([*suggested, *get_schedules(self.listing)])
        for row in suggested:
            row.purpose = Purpose.SESSION if self.is_extra or row in sessions else Purpose.OPENING_HOURS

    @cached_property
    def _reading(self) -> Reading:
        words = self.stored["words"].replace(CHECK_DATES, "")
        return read_when(describe_pattern(self.build_undated()), words)


def _find_missing_details(session: Schedule) -> Iterator[str]:
    has_first_day = session.dtstart or session.valid_from
    if not (has_first_day or session.byday or session.bymonthday):
        yield "the days or a date"
    if not has_first_day and session.interval > 1:
        yield "the date of the first session"
    if not session.opens_at:
        yield "a start time"

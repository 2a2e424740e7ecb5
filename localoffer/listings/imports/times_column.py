"""The listings spreadsheet's column for sessions and opening times."""

from dataclasses import dataclass

from django.core.exceptions import ValidationError

from localoffer.imports.formats.oruk.parts import map_sessions
from localoffer.lib import clusters
from localoffer.listings.diff import describe_session
from localoffer.listings.edits.columns import Column
from localoffer.listings.edits.writer import EditWriter
from localoffer.models import Schedule, Service
from localoffer.schedules.details import NO_DETAILS, get_details
from localoffer.schedules.timetable import get_timetable
from localoffer.when.reader import read_when

_EXAMPLE = "Saturdays 10am to 11:30am, term time"


@dataclass(frozen=True, slots=True)
class _Edit:
    text: str
    added: list[Schedule]
    removed: list[Schedule]

    def preview(self, service: Service) -> None:
        """Make the change in memory only."""
        for owner in (service, *service.places.all()):
            sessions = clusters.parts(owner, "schedules")
            sessions[:] = [session for session in sessions if session not in self.removed]
        clusters.parts(service, "schedules").extend(self.added)


class TimesColumn(Column):
    """One session on each line. A session whose line is left alone is not touched."""

    advice = f"One session on each line, such as: {_EXAMPLE}"

    def read(self, service: Service) -> str:
        return "\n".join(_describe(session, venue) for session, venue in get_timetable(service))

    def format(self, value: _Edit) -> str:
        return value.text

    def parse(self, text: str, service: Service) -> _Edit:
        stored = [(_describe(session, venue), session) for session, venue in get_timetable(service)]
        known = {line for line, _ in stored}
        wanted: dict[str, Schedule | None] = {}
        for typed in text.splitlines():
            line = " ".join(typed.split())
            if line in known:
                wanted[line] = None
            elif line:
                wanted |= {_describe(session): session for session in self._read_line(line, service)}
        added = [session for line, session in wanted.items() if session and line not in known]
        removed = [session for line, session in stored if line not in wanted]
        if not added and not removed:
            return _Edit(self.read(service), [], [])
        if len(service.places.all()) > 1:
            raise ValidationError(
                "This listing has several venues. Open it to change its times.", code="several_venues"
            )
        if any(map(_has_details, removed)):
            message = "That session has its own notes, ages, price, calendar or cancelled dates. Open the listing to change it."
            raise ValidationError(message, code="session_details")
        return _Edit(text, added, removed)

    def _read_line(self, line: str, service: Service) -> list[Schedule]:
        reading = read_when(line)
        if not reading.is_sure or not reading.sessions:
            reasons = "".join(f"{doubt}. " for doubt in reading.doubts)
            message = f"“{line[:100]}” is not clear. {reasons}Write it like “{_EXAMPLE}”."
            raise ValidationError(message, code="unclear_times")
        sessions = []
        for values in map_sessions(reading.sessions, service.pk):
            del values["oruk_id"]  # the mapper would give each the same one
            sessions.append(Schedule(service=service, **values))
        return sessions

    def save(self, value: _Edit, service: Service, writer: EditWriter) -> None:
        for session in value.removed:
            writer.remove(service, session)
        for session in value.added:
            writer.create(service, session)


def _describe(session: Schedule, venue: str = "") -> str:
    parts = filter(None, (*describe_session(session), venue))
    return " ".join(", ".join(parts).split())


def _has_details(session: Schedule) -> bool:
    """Return whether replacing a session would lose more than its days and hours, or the words that stand for them."""
    if session.notes or session.except_dates or session.schedule_link or session.attending_type:
        return True
    return session.follows_calendar or get_details(session) != NO_DETAILS

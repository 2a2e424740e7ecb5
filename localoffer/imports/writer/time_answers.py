"""Keep the answers given in Check times for as long as the source asks the same question."""

from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import product
from operator import itemgetter
from uuid import UUID, uuid5

from django.db.models import Q

from localoffer.imports.formats.unsure import is_offer
from localoffer.imports.types import Listing, Values
from localoffer.imports.writer.stored_rows import StoredRows
from localoffer.listings.diff import field_values
from localoffer.listings.edits.undo_log import parse_values
from localoffer.listings.provenance import TIMES_CHECKED
from localoffer.models import Schedule, SourceRecord
from localoffer.models.services.time_checks import NO_CHECK, get_quotes, remove_words, serialize_session
from localoffer.schedules.details import DETAIL_FIELDS, separate_price
from signpost.dates import format_hours

_KEYS = ("id", "oruk_id", "service_id", "service_at_location_id")


@dataclass(slots=True)
class _Answer:
    question: Values
    location_id: UUID | None
    sessions: list[Schedule] = field(default_factory=list)


class TimeAnswers:
    """The stored answers of one listing."""

    def __init__(self, listing: Listing, stored: StoredRows) -> None:
        self._answers: list[_Answer] = []
        self._collect(stored.children["schedules"].get(listing.id, []), None)
        for venue in stored.venues.get(listing.id, []):
            self._collect(stored.venue_children["schedules"].get(venue.pk, []), venue.location_id)

    def _collect(self, sessions: list[Schedule], location_id: UUID | None) -> None:
        answers: dict[str, _Answer] = {}
        for session in sessions:
            if session.question and not session.is_unsure:
                key = session.question["imported"]["oruk_id"]
                answer = answers.setdefault(key, _Answer(session.question, location_id))
                # A copy, because the import goes on to reuse the stored rows.
                answer.sessions.append(Schedule(**field_values(session)))
        self._answers += answers.values()

    def apply(self, parts: dict[str, list[Values]], location_id: UUID | None = None) -> dict[str, list[Values]]:
        """Return the incoming child rows of the listing or a venue, with answers in place of their questions."""
        incoming = [schedule for schedule in parts.get("schedules", ()) if not _was_declined(schedule)]
        answered = [answer.question for answer in self._answers if answer.location_id == location_id]
        schedules = _restore_questions(_restore_notes(incoming, answered), answered)
        answers = self._match(schedules, location_id)
        resolved: list[Values] = []
        for index, schedule in enumerate(schedules):
            if index in answers:
                resolved += _carry_over(answers[index], schedule["time_check"])
            else:
                resolved.append(schedule)
        return parts | {"schedules": list(map(separate_price, resolved))}

    def _match(self, schedules: list[Values], location_id: UUID | None) -> dict[int, _Answer]:
        """Return answers by their question's index. Two age groups can have the same words, so the closest go first."""
        candidates = []
        for answer, (index, schedule) in product(self._answers, enumerate(schedules)):
            question = schedule["time_check"]
            if question and answer.location_id == location_id and _is_same(answer.question, question):
                candidates.append((len(_find_changes(answer.question, question)), index, answer))
        matched: dict[int, _Answer] = {}
        for _, index, answer in sorted(candidates, key=itemgetter(0)):
            if index not in matched and answer not in matched.values():
                matched[index] = answer
        return matched


def is_answered(listing: Listing, source: str) -> bool:
    """Return whether an editor has already answered every question about an incoming listing's times."""
    record = SourceRecord.objects.of(source).filter(source_id=listing.source_id).first()
    if record is None:
        return False
    sessions = Schedule.objects.filter(Q(service=record.service_id) | Q(service_at_location__service=record.service_id))
    answers = sessions.filter(time_check__isnull=False, is_unsure=False)
    for schedule in listing.get_all_parts("schedules"):
        if not schedule.get("is_unsure") or _was_declined(schedule):
            continue
        if not any(_is_same(answer.question, schedule["time_check"]) for answer in answers):
            return False
    return True


def _restore_questions(incoming: list[Values], answered: list[Values]) -> list[Values]:
    """Prepare the rows. Where the reader is now sure of words that an editor has answered, ask the old question."""
    unused = [question for question in answered if not get_quotes(question)]
    answered_words = {question["words"] for question in unused}
    schedules = []
    for schedule in incoming:
        words = (schedule.get("time_check") or {}).get("words")
        if schedule.get("is_unsure") or words not in answered_words:
            schedules.append(_prepare(schedule))
        elif question := next((asked for asked in unused if asked["words"] == words), None):
            unused.remove(question)
            schedules.append(_ask_again(schedule, question))
    return schedules


def _restore_notes(incoming: list[Values], answered: list[Values]) -> list[Values]:
    """Drop an offer whose note an editor has already answered, as a doubt about the row's own session."""
    for question, offer in product(answered, filter(is_offer, incoming)):
        quotes = get_quotes(question)
        if not quotes or not all(quote in offer["time_check"]["words"] for quote in quotes):
            continue
        incoming = [schedule for schedule in incoming if schedule is not offer]
        for position, schedule in enumerate(incoming):
            is_same_row = str(schedule["oruk_id"]) == question["imported"]["oruk_id"]
            if is_same_row and _has_same_hours(schedule, question):
                incoming[position] = _ask_again(schedule, question)
    return incoming


def _has_same_hours(schedule: Values, question: Values) -> bool:
    hours = (schedule["opens_at"], schedule["closes_at"])
    return bool(hours[0]) and format_hours(*hours) in question["words"]


def _ask_again(schedule: Values, question: Values) -> Values:
    """Return the row as it was when it was unsure, with any new ages or price."""
    details = {name: schedule.get(name) for name in DETAIL_FIELDS}
    imported = serialize_session(question["imported"] | details)
    return parse_values(Schedule, imported) | {"time_check": question | {"imported": imported}, "is_unsure": True}


def _was_declined(incoming: Values) -> bool:
    """Declining an extra session deletes its row, so only the history remembers."""
    if not is_offer(incoming):
        return False
    deleted = Schedule.history.filter(
        history_type="-", history_change_reason=TIMES_CHECKED, oruk_id=incoming["oruk_id"]
    )
    return deleted.filter(time_check__words=incoming["time_check"]["words"]).exists()


def _prepare(incoming: Values) -> Values:
    if not incoming.get("is_unsure"):
        return incoming | NO_CHECK
    return incoming | {"time_check": incoming["time_check"] | {"imported": serialize_session(incoming)}}


def _carry_over(answer: _Answer, question: Values) -> Iterator[Values]:
    changes = _find_changes(answer.question, question)
    for position, session in enumerate(answer.sessions):
        values = _get_session_values(session) | changes
        if "description" in changes and session.has_set_times:
            values["description"] = remove_words(changes["description"], question["words"])
        yield values | {"oruk_id": derive_session_id(question, position), "time_check": question}


def derive_session_id(question: Values, position: int) -> UUID:
    """Return the ID of one of an answer's sessions. The first keeps the source's ID."""
    source_id = UUID(question["imported"]["oruk_id"])
    return uuid5(source_id, f"answer/{position}") if position else source_id


def _get_session_values(session: Schedule) -> Values:
    return {name: value for name, value in field_values(session).items() if name not in _KEYS}


def get_imported_values(question: Values) -> Values:
    return separate_price(_get_session_values(Schedule(**parse_values(Schedule, question["imported"]))))


def _is_same(before: Values, now: Values) -> bool:
    """The reason quotes any other text that raised the doubt, so a change there asks again too."""
    return before["words"] == now["words"] and get_quotes(before) == get_quotes(now)


def _find_changes(before: Values, now: Values) -> Values:
    """Return what else the source has changed about the session, such as its price."""
    old = get_imported_values(before)
    return {name: value for name, value in get_imported_values(now).items() if value != old[name]}

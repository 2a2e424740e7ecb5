"""Offer a quiet hour or SEND night in a notes column to Check times, as a session beside the row's own."""

import re
from dataclasses import replace
from datetime import time

from django.utils.text import capfirst

from localoffer.imports.formats.table.entry import Entry
from localoffer.imports.formats.unsure import offer_session
from localoffer.listings.provenance import NOTES_HEADING
from localoffer.schedules.opening_hours import MAX_SESSION_DAYS, MAX_SESSION_HOURS, count_hours
from localoffer.when.fitting import get_days
from localoffer.when.reader import read_when
from localoffer.when.types import Reading, Session
from localoffer.when.words import find_likely_hours

_NAME = re.compile(
    r"""\b(?:(?:quiet(?:er)?|calm|relaxed|(?:low[ -])?sensory|(?-i:SEND?)|autism|ASD|disability|inclusive|accessible
               |additional\ needs|special\ needs)(?:[ -](?:friendly|only))?\ )+
        (?:[a-z]+\ )??
        (?:hour|night|evening|morning|afternoon|session|opening|time|swim|screening|showing|performance|club)s?\b""",
    re.IGNORECASE | re.VERBOSE,
)
_SENTENCE_END = re.compile(r"(?<!\b[A-Z][a-z]{2})[.!] +(?=[A-Z])|[;\n]")
_CLOSURE = re.compile(r"\b(?:closed|shut)\b", re.IGNORECASE)
_DENIAL = re.compile(r"\bno $", re.IGNORECASE)


def split_extra_sessions(entry: Entry, own: list[Session]) -> tuple[list[Session], Entry]:
    """Return the sessions to offer, and the row without their words, which say nothing about its `own` sessions."""
    offers = []
    rest = dict(entry.rest)
    for heading, note in entry.rest.items():
        if not (NOTES_HEADING.search(heading) and _NAME.search(note)):
            continue
        for words in _split_note(note):
            if guesses := _read_extra(words, own):
                entry.ask("Times", "a note mentions another session, which is offered in Check times")
                offers.append(offer_session(words, guesses))
                rest[heading] = rest[heading].replace(words, "")
    return offers, replace(entry, rest=rest)


def _split_note(note: str) -> list[str]:
    """Return the sentences. One that mentions a closure or several sessions is split at its commas."""
    pieces: list[str] = []
    for sentence in _SENTENCE_END.split(note):
        if _CLOSURE.search(sentence) or len(_NAME.findall(sentence)) > 1:
            pieces += sentence.split(",")
        else:
            pieces.append(sentence)
    return [piece.strip() for piece in pieces]


def _read_extra(words: str, own: list[Session]) -> list[Session]:
    name = _NAME.search(words)
    if not name or _DENIAL.search(words[: name.start()]):
        return []
    when = f"{words[: name.start()]}, {words[name.end() :]}"
    reading = read_when(when, likely_hours=find_likely_hours(name[0], ""))
    if not (reading.sessions and _is_separate(reading, own)):
        return []
    # Only the name is suggested for families, because the rest of a note may be private.
    return [session | {"description": capfirst(name[0])} for session in reading.sessions]


def _is_separate(reading: Reading, own: list[Session]) -> bool:
    """Beside a club's “Sat 10-12”, “SEND session first Saturday only” is about the club itself."""
    starts = {session["opens_at"] for session in reading.sessions if "opens_at" in session}
    own_starts = {session["opens_at"] for session in own if "opens_at" in session}
    if not own_starts or len(get_days(*own)) > MAX_SESSION_DAYS or any(map(_is_long, own)):
        return bool(starts or get_days(*reading.sessions))
    return reading.is_sure and bool(starts) and starts.isdisjoint(own_starts)


def _is_long(session: Session) -> bool:
    if "closes_at" not in session:
        return False
    opens, closes = (time.fromisoformat(str(session[name])) for name in ("opens_at", "closes_at"))
    return count_hours(opens, closes) > MAX_SESSION_HOURS

"""Compare a listing's stored weekly sessions with its own text."""

from datetime import date

from django.forms import model_to_dict

from localoffer.models import Season, Service
from localoffer.schedules.descriptions import is_upcoming
from localoffer.when.disagreements import check_session
from localoffer.when.fitting import is_weekly


def find_conflicting_phrases(service: Service, on: date) -> list[str]:
    """Return the phrases in a listing that contradict its stored, upcoming sessions."""
    schedules = list(service.schedules.all())
    for place in service.places.all():
        schedules += place.schedules.all()
    sessions = [model_to_dict(schedule) for schedule in schedules]
    phrases = []
    for schedule, session in zip(schedules, sessions, strict=True):
        if is_upcoming(schedule, on) and is_weekly(session):
            verdict = check_session(session, sessions, service.name, service.description, {}, is_trusted=True)
            phrases += [claim.words for claim, _ in verdict.disagreements if claim.value != Season.TERM_TIME]
    return phrases


def describe_conflict(phrase: str) -> str:
    return f"The sessions are shown as weekly, but the listing says “{phrase}”. Check its sessions."

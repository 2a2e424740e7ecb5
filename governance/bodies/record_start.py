"""When the site's record began, and each body's. A later decision is recorded here, and is not entered as history."""

from datetime import date, datetime

from django.db.models import Min
from django.utils import timezone

from governance.core.ledger.serializers import subject_of
from governance.models import Basis, Body, Decision, LedgerEntry, Submission
from governance.states import HAS_MET
from signpost.dates import format_date
from signpost.errors import ErrorDetail


def validate_before_site_record(day: date) -> list[ErrorDetail]:
    began_on = _find_site_start()
    if began_on is None or day < began_on:
        return []
    message = f"The date must be before {format_date(began_on)}, when this site’s record began."
    return [ErrorDetail(message, code="after_record_began")]


def validate_before_body_record(body: Body, day: date) -> list[ErrorDetail]:
    if body.is_recorded_elsewhere:
        return []
    began_on = _find_body_start(body)
    if began_on is None or day < began_on:
        return []
    message = f"The date must be before {format_date(began_on)}. Since then, the {body} has been run in Signpost."
    return [ErrorDetail(message, code="after_body_record_began")]


def _find_site_start() -> date | None:
    """Return the day on which a draft was first submitted or a decision first recorded. Until then it is being set up."""
    submitted = Submission.objects.exclude(basis=Basis.IMPORTED).aggregate(first=Min("submitted_at"))
    recorded = Decision.records.exclude(basis=Basis.IMPORTED).aggregate(first=Min("recorded_at"))
    return _get_earliest_day(submitted["first"], recorded["first"])


def _find_body_start(body: Body) -> date | None:
    """Return the day on which the body was added, or the day of its first meeting here if that is earlier."""
    entry = LedgerEntry.objects.filter(subject=subject_of(body)).first()
    added_at = datetime.fromisoformat(entry.at) if entry else None
    met = body.meetings.filter(state__in=HAS_MET).aggregate(first=Min("starts_at"))
    return _get_earliest_day(added_at, met["first"])


def _get_earliest_day(*moments: datetime | None) -> date | None:
    days = [timezone.localdate(moment) for moment in moments if moment]
    return min(days, default=None)

"""Flag a listing as possibly wrong, or resolve its flags. Confirming a listing also resolves them.

An imported listing is flagged automatically if its weekly sessions contradict its own text.
"""

from collections.abc import Iterator

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.db.models import Q, QuerySet

from localoffer.listings.provenance import DATES_CHECKED, get_manually_edited_fields
from localoffer.models import Flag, Schedule, Service, SourceRecord
from localoffer.schedules.conflicts import describe_conflict, find_conflicting_phrases
from signpost import settable_clock


@transaction.atomic
def flag(*, service: Service, reason: Flag.Reason, words: str = "", by: AbstractBaseUser | None = None) -> Flag:
    """Flag a listing. The public sees a warning; only editors see `words`. `by` is None for a provider."""
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    raised = Flag.objects.create(
        service=locked,
        reason=reason,
        words=words.strip(),
        raised_on=settable_clock.today(),
        raised_by=by.pk if by else None,
    )
    locked.flagged_on = raised.raised_on  # the latest date, so that it counts as a reply to a review
    locked._change_reason = f"Flagged: {Flag.Reason(reason).label}"[:100]
    locked.save()
    return raised


@transaction.atomic
def resolve_flags(*, service: Service, by: AbstractBaseUser) -> None:
    """Resolve all open flags, without confirming the listing."""
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    locked.flags.open().update(settled_on=settable_clock.today(), settled_by=by.pk)
    locked.flagged_on = None
    locked.save_as(by, "Flag resolved")


def flag_date_conflicts() -> int:
    """Flag each conflict once, and return the number of new flags. A resolved flag returns only for other words."""
    withdraw_date_flags()
    repeating = Schedule.objects.exclude(freq="")
    listings = Service.objects.published_or_hidden().filter(
        Q(pk__in=repeating.values("service")) | Q(pk__in=repeating.values("service_at_location__service")),
        pk__in=SourceRecord.objects.values("service"),
    )
    conflicting = [(service, phrases) for service, phrases in _check(listings) if phrases]
    count = 0
    for service, phrases in conflicting:
        words = describe_conflict(phrases[0])
        earlier = service.flags.filter(Q(words__iexact=words) | Q(settled_on=None), reason=Flag.Reason.DATES)
        if earlier.exists() or _has_edited_sessions(service):
            continue
        with transaction.atomic():
            Flag.objects.create(
                service=service, reason=Flag.Reason.DATES, words=words, raised_on=settable_clock.today()
            )
            _update_flagged_on(service)
        count += 1
    return count


def withdraw_date_flags() -> None:
    """Delete the open flags whose conflict has gone. Resolving them would record that an editor accepted it."""
    flags = Flag.objects.open().filter(reason=Flag.Reason.DATES)
    flagged = Service.objects.filter(pk__in=flags.values("service"))
    corrected = [service for service, phrases in _check(flagged) if not phrases]
    for service in corrected:
        with transaction.atomic():
            flags.filter(service=service).delete()
            _update_flagged_on(service)


def _check(listings: QuerySet[Service]) -> Iterator[tuple[Service, list[str]]]:
    """Yield each listing with the phrases that contradict its sessions."""
    today = settable_clock.today()
    for service in listings.prefetch_related("schedules", "places__schedules").iterator(chunk_size=500):
        yield service, find_conflicting_phrases(service, today)


def _has_edited_sessions(service: Service) -> bool:
    sessions = Schedule.objects.of_services(Service.objects.filter(pk=service.pk))
    if sessions.filter(time_check__isnull=False, is_unsure=False).exists():
        return True
    owners: dict[str, list[object]] = {
        "service_id": [service.pk],
        "service_at_location_id": [place.pk for place in service.places.all()],
    }
    return any(get_manually_edited_fields(Schedule, owner, keys, whole=True) for owner, keys in owners.items())


def _update_flagged_on(service: Service) -> None:
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    locked.flagged_on = locked.flags.open().last_raised_on()
    locked._change_reason = DATES_CHECKED
    locked.save()

"""Read and restore earlier versions of a listing.

A version covers the listing's fields, its child rows, those of its venues, and the accessibility of venues that no
other listing uses. It excludes confirmations, status, waiting list, cancelled dates, suspension and consent to be
named, which have their own actions.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import datetime
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import models, transaction
from django.utils import timezone

from localoffer.exceptions import ActionError
from localoffer.lib import clusters
from localoffer.lib.contacts import is_personal_name
from localoffer.lib.values.prices import is_price, read_price
from localoffer.models import (
    AccessFact,
    Contact,
    CostOption,
    Language,
    Location,
    Organization,
    Phone,
    Schedule,
    Service,
    ServiceAnswer,
    ServiceArea,
    ServiceAtLocation,
    ServiceTerm,
    Term,
)
from localoffer.models.services.availability import WAIT_FIELDS
from localoffer.privacy.actions import redact_former_contacts, would_reveal_address
from localoffer.schedules.calendar_dates import NO_TIMES
from localoffer.taxonomy.actions import resolve_merged_links, resolve_merged_points
from signpost.dates import format_date, format_time

Save = tuple[datetime, int | None, str]  # (second, user ID, reason)
Content = dict[str, Any]  # a row's values, by field name

# For these the fields are named. For a child row, such as a price, its type says enough.
MAIN_RECORDS = (Service, Location, Organization)
UNVERSIONED_FIELDS = {
    "id", "slug", "status", "is_about_danger", "checked_on", "checked_by", "checked_role", "flagged_on", "hidden_on", "suspended_on",
    *WAIT_FIELDS, "assured_date", "assurer_email", "source", "source_id", "source_modified_at", "unmapped_terms", "extra",
    "merged_into_id", "merged_sources", "joining_read",
    # An image may have been deleted since, or removed because consent was withdrawn.
    "photo_id", "photo_alt", "logo_id",
}  # fmt: skip
# Child models by relation name. SHARED_RELATIONS exist on both Service and ServiceAtLocation.
LISTING_RELATIONS: dict[str, type[models.Model]] = {
    "terms": ServiceTerm,
    "answers": ServiceAnswer,
    "languages": Language,
    "service_areas": ServiceArea,
}
SHARED_RELATIONS: dict[str, type[models.Model]] = {
    "schedules": Schedule,
    "cost_options": CostOption,
    "contacts": Contact,
    "phones": Phone,
}
MAX_REVISIONS = 100
RESTORED = "Restored as it was on "


@dataclass(frozen=True, slots=True)
class Revision:
    """A change to a listing: its time, user ID, reason and the names of what changed."""

    at: datetime
    by: int | None
    why: str
    what: tuple[str, ...]


@dataclass(slots=True)
class Version:
    """A listing at one point in time, as unsaved rows."""

    at: datetime
    service: Service
    places: list[ServiceAtLocation]
    parts: dict[str, list[Any]]  # by relation name, for the listing and its venues
    access: dict[UUID, list[AccessFact]]  # by location, for venues that no other listing uses


def list_revisions(service: Service) -> list[Revision]:
    return group_revisions(_histories(service))


def group_revisions(histories: Iterable[tuple[type[models.Model], Any]]) -> list[Revision]:
    """Return revisions from each model's history rows, newest first, grouped by second, user and reason."""
    changes: dict[Save, list[str]] = {}
    for model, rows in histories:
        for save, names in _find_changes(model, rows):
            changes.setdefault(save, []).extend(names)
    revisions = [Revision(*save, what=tuple(dict.fromkeys(names))) for save, names in changes.items() if names]
    return sorted(revisions, key=lambda revision: revision.at, reverse=True)[:MAX_REVISIONS]


def version_at(service: Service, at: datetime) -> Version:
    """Return the listing as of the end of that second. Raises ActionError if it did not exist yet."""
    end = at.replace(microsecond=999_999)
    services = _as_of(Service, {"id": [service.pk]}, end)
    if not services:
        raise ActionError("The listing did not exist at that time.", code="version_not_found")
    past_service = services[0]
    places = _as_of(ServiceAtLocation, {"service_id": [service.pk]}, end)
    parts = {
        relation: _as_of(model, {"service_id": [service.pk]}, end) for relation, model in LISTING_RELATIONS.items()
    }
    parts["terms"] = resolve_merged_links(parts["terms"])
    for relation, model in SHARED_RELATIONS.items():
        owners = {"service_id": [service.pk], "service_at_location_id": [place.pk for place in places]}
        parts[relation] = _as_of(model, owners, end)
    _apply_current_consent(parts["contacts"])
    _list_stated_price(past_service, parts["cost_options"])
    access: dict[UUID, list[AccessFact]] = {key: [] for key in _get_unshared_location_ids(service, places)}
    facts = _as_of(AccessFact, {"location_id": list(access)}, end)
    for fact in resolve_merged_points(facts):
        access[fact.location_id].append(fact)
    return Version(at, past_service, places, parts, access)


def preview(service: Service, version: Version) -> Service:
    """Apply `version` in memory to `service` (fetched `with_parts`)."""
    for name in _get_versioned_fields():
        setattr(service, name, getattr(version.service, name))
    clusters.parts(service, "places")[:] = version.places
    for place in version.places:
        for relation in SHARED_RELATIONS:
            rows = [row for row in version.parts[relation] if row.service_at_location_id == place.pk]
            clusters.parts(place, relation)[:] = rows
        if place.location_id in version.access:
            clusters.parts(place.location, "accessibility")[:] = version.access[place.location_id]
    for relation in (*LISTING_RELATIONS, *SHARED_RELATIONS):
        rows = [row for row in version.parts[relation] if row.service_id == service.pk]
        clusters.parts(service, relation)[:] = rows
    return service


@transaction.atomic
def restore(*, service: Service, at: datetime, by: AbstractBaseUser) -> None:
    """Restore a version, recording it in the history like any other change.

    Raises ActionError if it uses a deleted venue, organisation or term, or would reveal an address that is now
    confidential.
    """
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    version = version_at(locked, at)
    _check_related_records_exist(version)
    _preserve_cancellations(version)
    local = timezone.localtime(at)
    reason = f"{RESTORED}{format_date(local)}, {format_time(local)}"
    current_places = ServiceAtLocation.objects.filter(service=locked)
    current_location_ids = [place.location_id for place in current_places]
    restored_location_ids = [place.location_id for place in version.places]
    if would_reveal_address(now=current_location_ids, then=restored_location_ids):
        raise ActionError(
            "The address is now confidential, and restoring this version would reveal it. Edit the listing instead.",
            code="confidential_address",
        )
    _restore_rows(current_places, version.places, by, reason)
    for relation, model in LISTING_RELATIONS.items():
        _restore_rows(model._default_manager.filter(service=locked), version.parts[relation], by, reason)
    for relation, model in SHARED_RELATIONS.items():
        owned = models.Q(service=locked) | models.Q(service_at_location__service=locked)
        _restore_rows(model._default_manager.filter(owned), version.parts[relation], by, reason)
    for location_id, facts in version.access.items():
        _restore_rows(AccessFact.objects.filter(location_id=location_id), facts, by, reason)
    for name in _get_versioned_fields():
        setattr(locked, name, getattr(version.service, name))
    locked.save_as(by, reason)
    past_contacts = list(_get_past_private_contacts(locked))
    current_contacts = Contact.objects.in_bulk([contact.pk for contact in past_contacts])
    redact_former_contacts(past_contacts, now=current_contacts)


def _get_past_private_contacts(service: Service) -> Iterable[Contact]:
    """Yield every past personal contact without consent. Restored text may contain their details."""
    places = ServiceAtLocation.history.filter(service_id=service.pk).order_by().values("id")
    owned = models.Q(service_id=service.pk) | models.Q(service_at_location_id__in=places)
    people = Contact.history.filter(owned, is_personal=True, agreed_on=None).order_by()
    for key, phone, email in people.values_list("id", "phone", "email").distinct():
        yield Contact(pk=key, service=service, phone=phone, email=email, is_personal=True)


def _get_versioned_fields() -> list[str]:
    return [field.attname for field in Service._meta.concrete_fields if field.attname not in UNVERSIONED_FIELDS]


def _histories(service: Service) -> Iterable[tuple[type[models.Model], Any]]:
    """Yield (model, history rows) for the listing and for each type of row that a version covers."""
    yield Service, Service.history.filter(id=service.pk)
    place_history = ServiceAtLocation.history.filter(service_id=service.pk)
    place_ids = list(place_history.order_by().values_list("id", flat=True).distinct())
    yield ServiceAtLocation, place_history
    for model in LISTING_RELATIONS.values():
        yield model, model.history.filter(service_id=service.pk)  # type: ignore[attr-defined]  # simple-history's
    owned = models.Q(service_id=service.pk) | models.Q(service_at_location_id__in=place_ids)
    for model in SHARED_RELATIONS.values():
        yield model, model.history.filter(owned)  # type: ignore[attr-defined]  # simple-history's
    current_places = ServiceAtLocation.objects.filter(service=service)
    yield AccessFact, AccessFact.history.filter(location_id__in=_get_unshared_location_ids(service, current_places))


def _as_of(model: type[models.Model], owners: dict[str, list[Any]], end: datetime) -> list[Any]:
    """Rebuild the rows of `owners` from their history as of `end`."""
    owned = models.Q()
    for name, keys in owners.items():
        owned |= models.Q(**{f"{name}__in": keys})
    history = model.history.filter(owned, history_date__lte=end)  # type: ignore[attr-defined]  # simple-history's
    latest = {entry.id: entry for entry in history.order_by("history_date", "history_id")}
    # Padding puts integer keys in numeric order, and works for UUIDs too.
    entries = sorted(latest.values(), key=lambda entry: str(entry.id).zfill(40))
    names = [field.attname for field in model._meta.concrete_fields]
    rows = []
    for entry in entries:
        was_deleted = entry.history_type == "-"
        if not was_deleted:
            values = {name: getattr(entry, name) for name in names}
            rows.append(model(**values))
    return rows


def _get_unshared_location_ids(service: Service, places: Iterable[ServiceAtLocation]) -> list[UUID]:
    keys = {place.location_id for place in places}
    others = ServiceAtLocation.objects.filter(location_id__in=keys).exclude(service=service)
    return sorted(keys - set(others.values_list("location_id", flat=True)))


def _list_stated_price(service: Service, prices: list[CostOption]) -> None:
    """Move a version's price into the list of prices, if the history has it only as text in `fees`."""
    if not prices and is_price(service.fees):
        prices.append(CostOption(service_id=service.pk, **read_price(service.fees)))
        service.fees = ""


def _apply_current_consent(contacts: list[Contact]) -> None:
    """Copy current consent to restored contacts. One that has since been deleted or renamed must consent again."""
    current_contacts = Contact.objects.in_bulk([contact.pk for contact in contacts])
    for contact in contacts:
        current = current_contacts.get(contact.pk)
        if current is None or current.name != contact.name:
            is_personal_now = current is not None and current.is_personal
            is_personal = contact.is_personal or is_personal_name(contact.name) or is_personal_now
            current = Contact(is_personal=is_personal)
        contact.is_personal = current.is_personal
        contact.agreed_on = current.agreed_on
        contact.agreed_with = current.agreed_with


def _check_related_records_exist(version: Version) -> None:
    required: list[tuple[type[models.Model], set[Any], str]] = [
        (Location, {place.location_id for place in version.places}, "a venue"),
        (Term, {link.term_id for link in version.parts["terms"]}, "a category"),
        (Organization, {version.service.organization_id} - {None}, "an organisation"),
    ]
    for model, keys, name in required:
        existing = set(model._default_manager.filter(pk__in=keys).values_list("pk", flat=True))
        if keys - existing:
            raise ActionError(
                f"This version cannot be restored because it uses {name} that has been deleted.",
                code="related_record_deleted",
            )


def _preserve_cancellations(version: Version) -> None:
    restored = {schedule.pk: schedule for schedule in version.parts["schedules"]}
    for current in Schedule.objects.filter(pk__in=list(restored)):
        schedule = restored[current.pk]
        schedule.except_dates = current.except_dates
        if current.follows_calendar or schedule.follows_calendar:
            for name in (*NO_TIMES, "calendar_dates", "calendar_read_on"):
                setattr(schedule, name, getattr(current, name))


def _restore_rows(current: models.QuerySet[Any], restored: list[Any], by: AbstractBaseUser, reason: str) -> None:
    """Delete, update and insert rows so that `current` matches `restored`."""
    existing = {row.pk: row for row in current}
    target = {row.pk: row for row in restored}
    for key, row in existing.items():
        if key not in target:
            row._history_user = by
            row._change_reason = reason
            row.delete()
    for key, row in target.items():
        old = existing.get(key)
        if old is not None and _has_same_values(old, row):
            continue
        row._history_user = by
        row._change_reason = reason
        row.save(force_insert=old is None)


def _has_same_values(old: models.Model, new: models.Model) -> bool:
    return all(getattr(old, field.attname) == getattr(new, field.attname) for field in new._meta.concrete_fields)


def _find_changes(model: type[models.Model], history: Any) -> Iterator[tuple[Save, list[str]]]:
    """Yield each save in the `history` rows of `model`, with the names of what it changed."""
    fields = [field for field in model._meta.concrete_fields if _is_content(field)]
    saves: dict[Save, list[Any]] = defaultdict(list)
    for entry in history.order_by("history_date", "history_id"):
        second = entry.history_date.replace(microsecond=0)
        saves[second, entry.history_user_id, entry.history_change_reason or ""].append(entry)
    rows: dict[object, Content] = {}
    for save, entries in saves.items():
        before = list(rows.values())
        for entry in entries:
            rows[entry.id] = {field.name: _normalise(getattr(entry, field.attname)) for field in fields}
            if entry.history_type == "-":
                del rows[entry.id]
        yield save, _name_changes(model, fields, before, list(rows.values()))


def _is_content(field: models.Field) -> bool:
    return not field.primary_key and not getattr(field, "auto_now", False)


def _normalise(value: Any) -> Any:
    """Ignore what a form does to text that nobody edited."""
    if isinstance(value, str):
        return value.replace("\r\n", "\n").strip() or None
    return value


def _name_changes(
    model: type[models.Model], fields: list[models.Field], before: list[Content], after: list[Content]
) -> list[str]:
    if len(before) == len(after) and all(before.count(row) == after.count(row) for row in after):
        return []
    if model in MAIN_RECORDS and before and after:
        return [str(field.verbose_name) for field in fields if before[0][field.name] != after[0][field.name]]
    return [str(model._meta.verbose_name)]

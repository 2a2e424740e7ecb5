"""Confirm that a listing, one of its venues or its accessibility details are accurate.

Every confirmation goes through this module, and an edit never counts as one. Changes made since the page was opened are
shown again first, and a provider's pending change request must be decided first."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.contrib.auth.models import AnonymousUser
from django.db import transaction
from django.db.models import QuerySet

from localoffer.models import AccessFact, CheckedBy, Confirmation, Location, Service, ServiceAtLocation, Way
from localoffer.oruk.last_modified import last_changes
from signpost import settable_clock

CONFIRMED = "Details confirmed"
WITHDRAWN = "Confirmation withdrawn"


@dataclass(frozen=True, slots=True)
class Confirmer:
    """The details of a confirmation: its source, role and method, and the recording officer, if any."""

    by: CheckedBy
    role: str
    way: Way
    recorded_by: AbstractBaseUser | None = None


@transaction.atomic
def confirm(*, service: Service, confirmer: Confirmer) -> Confirmation:
    """Confirm the whole listing. This resolves its flags and unhides it."""
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    confirmation = _create_confirmation(confirmer, service=locked)
    locked.checked_on = confirmation.on
    locked.checked_by = confirmation.by
    locked.checked_role = confirmation.role
    locked.flagged_on = locked.hidden_on = None
    locked.flags.open().update(settled_on=confirmation.on, settled_by=confirmation.recorded_by)
    locked.save_as(confirmer.recorded_by, CONFIRMED)
    return confirmation


@transaction.atomic
def withdraw_confirmation(*, said: Confirmation, by: AbstractBaseUser) -> None:
    """Delete a mistaken confirmation, restoring the previous one and reopening the flags it resolved."""
    if said.service:
        _withdraw_listing_confirmation(said.service, said, by)
    elif said.access_fact:
        _withdraw_access_confirmation(said, by)
    else:
        said.delete()


def _withdraw_listing_confirmation(service: Service, confirmation: Confirmation, by: AbstractBaseUser) -> None:
    locked = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    locked.flags.filter(settled_on=confirmation.on, settled_by=confirmation.recorded_by).update(
        settled_on=None, settled_by=None
    )
    locked.flagged_on = locked.flags.open().last_raised_on()
    confirmation.delete()
    last = locked.confirmations.first()
    locked.checked_on, locked.checked_by, locked.checked_role = (
        (last.on, last.by, last.role) if last else (None, "", "")
    )
    locked.save_as(by, WITHDRAWN)


def _withdraw_access_confirmation(confirmation: Confirmation, by: AbstractBaseUser) -> None:
    """Withdraw all of a venue's accessibility confirmations that were made together."""
    assert confirmation.access_fact is not None
    lookup = {name: getattr(confirmation, name) for name in ("on", "by", "role", "way", "recorded_by")}
    for fact in AccessFact.objects.select_for_update().filter(location=confirmation.access_fact.location_id):
        if fact.confirmations.filter(**lookup).delete()[0]:
            last = fact.confirmations.first()
            fact.checked_on = last.on if last else None
            fact.save_as(by, WITHDRAWN)


def get_latest_confirmations(service: Service) -> dict[str, Confirmation]:
    """Return the latest confirmation of the listing, each venue and each venue's accessibility, by label."""
    latest = {"The whole listing": service.confirmations.first()}
    for venue in service.places.select_related("location"):
        access = Confirmation.objects.filter(access_fact__location=venue.location_id)
        latest[f"Times, prices and contacts at {venue.location}"] = venue.confirmations.first()
        latest[f"Accessibility at {venue.location}"] = access.first()
    return {name: confirmation for name, confirmation in latest.items() if confirmation}


@transaction.atomic
def confirm_place(*, place: ServiceAtLocation, confirmer: Confirmer) -> Confirmation:
    """Confirm a listing's times, prices and contacts at one venue."""
    return _create_confirmation(confirmer, place=place)


@transaction.atomic
def confirm_access(*, location: Location, confirmer: Confirmer) -> list[Confirmation]:
    """Confirm every answered accessibility feature of `location`."""
    confirmations = []
    for fact in AccessFact.objects.select_for_update().filter(location=location):
        if fact.is_known or fact.point_id is None:
            confirmation = _create_confirmation(confirmer, access_fact=fact)
            fact.checked_on = confirmation.on
            fact.save_as(confirmer.recorded_by, CONFIRMED)
            confirmations.append(confirmation)
    return confirmations


def confirm_own_access(*, service: Service, confirmer: Confirmer) -> None:
    """Confirm the accessibility of the venues that the listing's provider is responsible for."""
    for location in _own_places(service):
        confirm_access(location=location, confirmer=confirmer)


def has_own_access(service: Service) -> bool:
    """Return whether there are accessibility details that the listing's provider can confirm."""
    return _own_places(service).filter(accessibility__isnull=False).exists()


def _own_places(service: Service) -> QuerySet[Location]:
    """Return venues not shared with another organisation's active listing, where the confirmation would be
    misattributed.
    """
    others = Service.objects.published_or_hidden().exclude(pk=service.pk)
    if service.organization_id:
        others = others.exclude(organization=service.organization_id)
    return Location.objects.filter(services__service=service).exclude(services__service__in=others).distinct()


def get_last_staff_role(user: AbstractBaseUser | AnonymousUser) -> str:
    """Return the role in which `user` last confirmed something for the council, or ""."""
    own = Confirmation.objects.filter(recorded_by=user.pk, by=CheckedBy.COUNCIL).order_by("-pk")
    return own.values_list("role", flat=True).first() or ""


def get_last_provider_role(services: Collection[Service]) -> str:
    """Return the role in which a provider last confirmed one of `services`, or ""."""
    own = Confirmation.objects.filter(service__in=services, by=CheckedBy.PROVIDER).exclude(role="")
    return own.values_list("role", flat=True).first() or ""


def _create_confirmation(confirmer: Confirmer, **of: Any) -> Confirmation:
    return Confirmation.objects.create(
        by=confirmer.by,
        role=" ".join(confirmer.role.split())[:200],
        way=confirmer.way,
        on=settable_clock.today(),
        recorded_by=confirmer.recorded_by.pk if confirmer.recorded_by else None,
        **of,
    )


def validate_confirmation(services: Collection[Service], *, opened: str) -> str:
    """Return an error message if `services` cannot be confirmed, otherwise "".

    They cannot if one has a change request awaiting review, or has changed since `opened`, the ISO 8601 time when
    the page was loaded. Another confirmation does not count as a change.
    """
    if pending := _find_pending(services):
        return (
            f"A change request is awaiting review: {pending[0].name}. The listing can be confirmed after we "
            "have reviewed it."
        )
    if changed := _find_changed(services, opened):
        return f"{changed[0].name} changed after you opened this page. Check it again, then send your answer."
    return ""


def find_bulk_blockers(services: Collection[Service], *, opened: str = "") -> dict[Service, str]:
    """Return the reason for each listing that cannot be confirmed along with others.

    Confirming resolves a listing's flags, so someone must read them on the listing first.
    """
    reasons = dict.fromkeys(_find_changed(services, opened), "it changed after you opened the page")
    flagged = [service for service in services if service.flagged_on]
    reasons |= dict.fromkeys(flagged, "it is flagged, so confirm it on its own")
    reasons |= dict.fromkeys(_find_pending(services), "a change request is awaiting review")
    return reasons


def _find_pending(services: Collection[Service]) -> list[Service]:
    return list(Service.objects.with_pending_change().filter(pk__in=[service.pk for service in services]))


def _find_changed(services: Collection[Service], opened: str) -> list[Service]:
    try:
        opened_at = datetime.fromisoformat(opened)
        changes = last_changes(services, but=CONFIRMED)
        return [service for service in services if changes.get(service.pk, opened_at) > opened_at]
    except (ValueError, TypeError):  # missing or naive, so not from one of our pages
        return []

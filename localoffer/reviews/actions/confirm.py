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
from django.db.models import Max, QuerySet

from localoffer.models import AccessFact, CheckedBy, Confirmation, Location, Service, ServiceAtLocation, Way
from localoffer.oruk.last_modified import last_changes
from search.lib import dates

CONFIRMED, TAKEN_BACK = "Details confirmed", "Confirmation withdrawn"


@dataclass(frozen=True, slots=True)
class Confirmer:
    """Whose word it is, in which role, how they gave it, and which officer wrote it down (None: nobody had to)."""

    by: CheckedBy
    role: str
    way: Way
    recorded_by: AbstractBaseUser | None = None


@transaction.atomic
def confirm(*, service: Service, confirmer: Confirmer) -> Confirmation:
    """All that `service` says is right today. That settles its flags, and shows it again if it was hidden."""
    held = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    said = _said(confirmer, service=held)
    held.checked_on, held.checked_by, held.checked_role = said.on, said.by, said.role
    held.flagged_on = held.hidden_on = None
    held.flags.open().update(settled_on=said.on, settled_by=said.recorded_by)
    held._history_user = confirmer.recorded_by
    held._change_reason = CONFIRMED
    held.save()
    return said


@transaction.atomic
def take_back(*, said: Confirmation, by: AbstractBaseUser) -> None:
    """That something is right was written down by mistake: who said so before has the last word again, and the doubts that
    it settled stand."""
    if said.service:
        _take_back_listing(said.service, said, by)
    elif said.access_fact:
        _take_back_access(said, by)
    else:
        said.delete()


def _take_back_listing(service: Service, said: Confirmation, by: AbstractBaseUser) -> None:
    held = Service.objects.select_for_update(of=("self",)).get(pk=service.pk)
    held.flags.filter(settled_on=said.on, settled_by=said.recorded_by).update(settled_on=None, settled_by=None)
    held.flagged_on = held.flags.open().aggregate(last=Max("raised_on"))["last"]
    said.delete()
    last = held.confirmations.first()
    held.checked_on, held.checked_by, held.checked_role = (last.on, last.by, last.role) if last else (None, "", "")
    held._history_user, held._change_reason = by, TAKEN_BACK
    held.save()


def _take_back_access(said: Confirmation, by: AbstractBaseUser) -> None:
    """All answers about getting in somewhere are confirmed at once, and taken back so."""
    assert said.access_fact is not None
    alike = {name: getattr(said, name) for name in ("on", "by", "role", "way", "recorded_by")}
    for fact in AccessFact.objects.select_for_update().filter(location=said.access_fact.location_id):
        if fact.confirmations.filter(**alike).delete()[0]:
            last = fact.confirmations.first()
            fact.checked_on = last.on if last else None
            fact._history_user, fact._change_reason = by, TAKEN_BACK
            fact.save()


def last_said(service: Service) -> dict[str, Confirmation]:
    """Who had the last word on the listing, on what holds at each of its places, and on getting in there: by what it is
    called."""
    found = {"The whole listing": service.confirmations.first()}
    for at in service.places.select_related("location"):
        access = Confirmation.objects.filter(access_fact__location=at.location_id)
        found[f"Times, prices and contacts at {at.location}"] = at.confirmations.first()
        found[f"Accessibility at {at.location}"] = access.first()
    return {name: said for name, said in found.items() if said}


@transaction.atomic
def confirm_place(*, place: ServiceAtLocation, confirmer: Confirmer) -> Confirmation:
    """The times, prices and contacts of a listing at this one of its places are right today."""
    return _said(confirmer, place=place)


@transaction.atomic
def confirm_access(*, location: Location, confirmer: Confirmer) -> list[Confirmation]:
    """Every answer we hold about getting in and being at `location` is right today; what was not asked stays so."""
    found = []
    for fact in AccessFact.objects.select_for_update().filter(location=location):
        if fact.is_known or fact.point_id is None:
            said = _said(confirmer, access_fact=fact)
            fact.checked_on = said.on
            fact._history_user = confirmer.recorded_by
            fact._change_reason = CONFIRMED
            fact.save()
            found.append(said)
    return found


def confirm_own_access(*, service: Service, confirmer: Confirmer) -> None:
    """The same by who runs `service`, of its own places."""
    for location in _own_places(service):
        confirm_access(location=location, confirmer=confirmer)


def has_own_access(service: Service) -> bool:
    """Whether who runs `service` can say of anything we tell of getting in that it is right."""
    return _own_places(service).filter(accessibility__isnull=False).exists()


def _own_places(service: Service) -> QuerySet[Location]:
    """Those that no listing of another organisation is at which families can find: they would read there that somebody said
    so who never did."""
    others = Service.objects.shown_or_hidden().exclude(pk=service.pk)
    if service.organization_id:
        others = others.exclude(organization=service.organization_id)
    return Location.objects.filter(services__service=service).exclude(services__service__in=others).distinct()


def role_of(user: AbstractBaseUser | AnonymousUser) -> str:
    """The role in which `user` last confirmed something for the council; nothing before the first."""
    own = Confirmation.objects.filter(recorded_by=user.pk, by=CheckedBy.COUNCIL).order_by("-pk")
    return own.values_list("role", flat=True).first() or ""


def provider_role(services: Collection[Service]) -> str:
    """The role in which their provider last confirmed one of `services`; nothing before the first."""
    own = Confirmation.objects.filter(service__in=services, by=CheckedBy.PROVIDER).exclude(role="")
    return own.values_list("role", flat=True).first() or ""


def _said(confirmer: Confirmer, **of: Any) -> Confirmation:
    return Confirmation.objects.create(
        by=confirmer.by,
        role=" ".join(confirmer.role.split())[:200],
        way=confirmer.way,
        on=dates.today(),
        recorded_by=confirmer.recorded_by.pk if confirmer.recorded_by else None,
        **of,
    )


def to_read_again(services: Collection[Service], *, opened: str) -> str:
    """What to tell who says that `services` are right, if one of them was changed since `opened`: the moment, in ISO 8601,
    that the page they read came with, or if a provider's change of one waits to be decided: what stands there is wrong, its
    provider says. Nothing otherwise. That somebody else confirmed it changes nothing."""
    if waits := Service.objects.with_pending_change().filter(pk__in=[each.pk for each in services]).first():
        return (
            f"A change request is awaiting review: {waits.name}. The listing can be confirmed after we "
            "have reviewed it."
        )
    try:
        moment = datetime.fromisoformat(opened)
        changes = last_changes(services, but=CONFIRMED)
        changed = next((each.name for each in services if changes.get(each.pk, moment) > moment), "")
    except (ValueError, TypeError):  # no moment, or one without a zone: a page of ours has one
        return ""
    return f"{changed} changed after you opened this page. Check it again, then send your answer." if changed else ""

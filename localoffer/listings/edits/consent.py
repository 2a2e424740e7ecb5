"""Record consent to publish the named contacts of many listings."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.db.models import Q, QuerySet
from django.db.models.functions import Coalesce

from localoffer.exceptions import ActionError
from localoffer.listings.change_log import record_changes
from localoffer.listings.edits.undo_log import Changed
from localoffer.listings.edits.writer import update_with_history
from localoffer.models import Contact, Service
from signpost import settable_clock

MAX_BASIS_LENGTH = 255


def contacts_without_consent(service_ids: Collection[Any] | QuerySet[Any, Any]) -> QuerySet[Any]:
    """Return the hidden personal contacts of these listings and their venues, each with a `listing_id`."""
    people = Contact.objects.filter(is_personal=True, agreed_on=None)
    with_listing = people.annotate(listing_id=Coalesce("service", "service_at_location__service"))
    return with_listing.filter(listing_id__in=service_ids)


@transaction.atomic
def record_consent(
    *, service_ids: Collection[Any], basis: str, by: AbstractBaseUser | None, reason: str, on: date | None = None
) -> dict[UUID, list[Any]]:
    """Publish the listings' personal contacts that lack consent. `basis` says how they gave it.

    `reason` is saved in the history. Returns the entries to add to each changed listing's `PlanRow.journal`, so that
    undoing the plan hides them again. Raises ActionError if the basis or date is invalid.
    """
    basis = basis.strip()
    on = on or settable_clock.today()
    if not basis:
        raise ActionError("Enter how consent was given.", code="consent_details_required")
    if len(basis) > MAX_BASIS_LENGTH:
        raise ActionError(f"Describe the consent in {MAX_BASIS_LENGTH} characters or fewer.", code="max_length")
    if on > settable_clock.today():
        raise ActionError("The date of consent cannot be in the future.", code="future_date")

    contacts = list(contacts_without_consent(service_ids).select_for_update(of=("self",)))
    journals = defaultdict(list)
    for contact in contacts:
        journals[contact.listing_id].append(Changed(contact, {"agreed_on": None, "agreed_with": ""}).to_json())
        contact.agreed_on = on
        contact.agreed_with = basis
    if contacts:
        update_with_history(contacts, ["agreed_on", "agreed_with"], reason=reason, by=by)
        record_consent_changes(list(journals))
    return dict(journals)


def record_consent_changes(service_ids: Collection[Any]) -> None:
    """Queue these listings and the others of their organisations, whose text masks the same contacts."""
    organisations = Service.objects.filter(pk__in=service_ids).values("organization")
    affected = Service.objects.filter(Q(pk__in=service_ids) | Q(organization__in=organisations))
    record_changes(affected.values_list("pk", flat=True))

"""Merge two listings, and undo a merge. The duplicate is closed and hidden from editors, not deleted."""

from typing import Any

from django.apps import apps
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from django.db.models import Q

from localoffer.exceptions import ActionError
from localoffer.listings.edits.undo_log import Changed, Created, Removed, parse_values, serialize_values
from localoffer.merging.plan import (
    MergePlan,
    get_confidential_venues,
    get_match_key,
    get_rows,
    is_confidential_in,
    is_same_session,
    shows_confidential_address,
)
from localoffer.models import (
    CalendarFeed,
    Contact,
    ListingMerge,
    Location,
    ProviderAccess,
    Schedule,
    Service,
    ServiceAtLocation,
    Status,
)
from localoffer.privacy.actions import redact_comments
from signpost import settable_clock
from signpost.errors import ErrorDetail

MERGED = "Listings merged"
MERGE_UNDONE = "Merge undone"


def validate_merge(*, duplicate: Service, kept: Service) -> list[str]:
    """Return the errors that prevent a merge. Both listings must be loaded `with_parts()`."""
    if duplicate == kept:
        return [ErrorDetail("A listing cannot be merged with itself. Choose another.", code="same_listing")]
    if duplicate.merged_into_id or kept.merged_into_id:
        return [ErrorDetail("One of these listings has already been merged.", code="already_merged")]
    if errors := _validate_not_suspended(duplicate) + _validate_not_suspended(kept):
        return errors
    messages = {}
    if hasattr(duplicate, "school"):
        messages["school"] = f"“{duplicate}” is from the schools register, so it has to stay."
    if duplicate.is_public and not kept.is_public:
        messages["not_public"] = (
            f"“{kept}” is not public, so families would find neither. Keep the other, or publish it first."
        )
    if duplicate.patches.waiting().exists() or kept.patches.waiting().exists():
        messages["pending_change"] = "A provider’s change to one of these listings is awaiting review. Decide it first."
    sessions = [*get_rows(duplicate, "schedules"), *get_rows(kept, "schedules")]
    if CalendarFeed.objects.filter(session__in=sessions).exists():
        messages["calendar"] = "One of these listings has a calendar. Remove it first, and add it again afterwards."
    if shows_confidential_address(duplicate, of=kept) or shows_confidential_address(kept, of=duplicate):
        messages["confidential_address"] = (
            "One listing shows an address that is confidential in the other. Tick “Confidential address” on that venue first."
        )
    return [ErrorDetail(message, code=code) for code, message in messages.items()]


def _validate_not_suspended(service: Service) -> list[str]:
    if service.suspended_on:
        return [ErrorDetail(f"“{service}” is suspended. A moderator must lift the suspension first.", code="suspended")]
    return []


@transaction.atomic
def merge(*, duplicate: Service, kept: Service, by: AbstractBaseUser) -> ListingMerge:
    """Add what only `duplicate` has to `kept`, and lead its links there. Raises ActionError."""
    duplicate, kept = _lock(duplicate.pk, kept.pk)
    if errors := validate_merge(duplicate=duplicate, kept=kept):
        raise ActionError.from_errors(errors)
    plan = MergePlan(duplicate=duplicate, kept=kept)
    writer = _Writer(by, MERGED)
    # The listing that stays may not know everything that masked these comments.
    redact_comments([duplicate.pk])
    kept.left_places.add(*get_confidential_venues(duplicate))
    journal = writer.apply(plan)
    writer.update(duplicate, {"merged_into_id": kept.pk, "status": Status.DEFUNCT})
    writer.update_flag_dates(duplicate, kept)
    return ListingMerge.objects.create(duplicate=duplicate, kept=kept, former_status=duplicate.status, journal=journal)


def validate_undo(*, merged: ListingMerge) -> list[str]:
    """Return the errors that prevent undoing a merge."""
    kept = merged.kept
    # A later merge may have left out details because this one had added them.
    if kept.merged_into_id or kept.merges.filter(pk__gt=merged.pk).exists():
        return [ErrorDetail(f"“{kept}” has been merged again since. Undo that merge first.", code="merged_again")]
    return _validate_not_suspended(kept)


@transaction.atomic
def undo(*, merged: ListingMerge, by: AbstractBaseUser) -> None:
    """Bring back the duplicate and remove what the merge added. Fields edited since are left. Raises ActionError."""
    duplicate, kept = _lock(merged.duplicate_id, merged.kept_id)
    current = ListingMerge.objects.filter(pk=merged.pk).first()
    if current is None:
        raise ActionError("This merge has already been undone.", code="already_undone")
    if errors := validate_undo(merged=current):
        raise ActionError.from_errors(errors)
    writer = _Writer(by, MERGE_UNDONE)
    _carry_back_privacy(current, duplicate, kept, writer)
    sessions = get_rows(kept, "schedules")
    copies = [session for session in sessions if Created(session).to_json() in current.journal]
    for entry in reversed(current.journal):
        writer.revert(*entry)
    _carry_back_cancellations(current, copies, writer)
    writer.update(duplicate, {"merged_into_id": None, "status": current.former_status})
    writer.update_flag_dates(duplicate, kept)
    current.delete()


def _carry_back_privacy(merged: ListingMerge, duplicate: Service, kept: Service, writer: "_Writer") -> None:
    """Hide the duplicate's contacts and addresses that the listing that stayed has stopped showing."""
    for place in duplicate.places.all():
        if is_confidential_in(place.location, kept):
            writer.update(place.location, {"mask_exact_address": True})
    places = ServiceAtLocation.history.filter(service_id=kept.pk).order_by().values("id")
    owned = Q(service_id=kept.pk) | Q(service_at_location_id__in=places)
    edits = Contact.history.filter(owned, history_date__gt=merged.made_at).order_by()
    versions = Contact.history.filter(id__in=edits.values("id"))
    withdrawn = {get_match_key(version.instance) for version in versions}
    withdrawn -= {get_match_key(contact) for contact in get_rows(kept, "contacts") if contact.is_public}
    for contact in get_rows(duplicate, "contacts"):
        if contact.is_public and get_match_key(contact) in withdrawn:
            writer.update(contact, {"is_personal": True, "agreed_on": None, "agreed_with": ""})


def _carry_back_cancellations(merged: ListingMerge, copies: list[Schedule], writer: "_Writer") -> None:
    """Keep the dates that were cancelled on copied sessions, so that families do not turn up for nothing."""
    listings = Service.objects.filter(pk__in=[merged.duplicate_id, merged.kept_id])
    for session in Schedule.objects.of_services(listings):
        cancelled = set(session.except_dates)
        for copy in copies:
            if is_same_session(session, copy):
                cancelled.update(copy.except_dates)
        if cancelled != set(session.except_dates):
            writer.update(session, {"except_dates": sorted(cancelled)})


def _lock(*keys: Any) -> list[Service]:
    locked = Service.objects.select_for_update(of=("self",)).filter(pk__in=keys).order_by("pk")
    if len(locked) < len(set(keys)):
        raise ActionError("One of these listings has been deleted.", code="deleted")
    return [Service.objects.with_parts().get(pk=key) for key in keys]


class _Writer:
    """Save rows as a person's edits, which imports and their undo leave alone."""

    def __init__(self, by: AbstractBaseUser, reason: str) -> None:
        self.by = by
        self.reason = reason

    def apply(self, plan: MergePlan) -> list[Any]:
        """Write a plan and return its undo log."""
        journal = []
        for row in plan.removed:
            journal.append(Removed(row).to_json())
            self._with_history(row).delete()
        for row in plan.new:
            if isinstance(row, ProviderAccess):
                row.given_by = self.by.pk
            self._with_history(row).save()
            journal.append(Created(row).to_json())
        for row, values in [*plan.changed, (plan.kept, plan.values)]:
            old = {name: getattr(row, name) for name in values}
            journal.append([*Changed(row, old).to_json(), serialize_values(values)])
            self.update(row, values)
        return journal

    def revert(self, operation: str, model_name: str, *payload: Any) -> None:
        model = apps.get_model("localoffer", model_name)
        if operation == "removed":
            self._with_history(model(**parse_values(model, payload[0]))).save()
            return
        row = model._default_manager.filter(pk=payload[0]).first()
        if row is None:
            return
        if operation == "made":
            self._remove(row)
            return
        old = parse_values(model, payload[1])
        new = parse_values(model, payload[2])
        self.update(row, {name: old[name] for name in old if getattr(row, name) == new[name]})

    def update(self, row: Any, values: dict[str, Any]) -> None:
        fresh = type(row).objects.get(pk=row.pk)  # without prefetched children, which would also be saved
        for name, value in values.items():
            setattr(fresh, name, value)
        self._with_history(fresh).save()

    def update_flag_dates(self, *services: Service) -> None:
        for service in services:
            latest = service.flags.open().last_raised_on()
            if latest != service.flagged_on:
                self.update(service, {"flagged_on": latest})

    def _remove(self, row: Any) -> None:
        if isinstance(row, ProviderAccess):
            ProviderAccess.objects.open().filter(pk=row.pk).update(ended_on=settable_clock.today(), ended_by=self.by.pk)
        elif isinstance(row, ServiceAtLocation):
            owner = row.location.organization_id
            self._with_history(row).delete()
            # Leaving a confidential venue gives it to the listing's organisation, which never had this one.
            Location.objects.filter(pk=row.location_id).update(organization=owner)
            if row.location.mask_exact_address:
                row.service.left_places.add(row.location)
        else:
            self._with_history(row).delete()

    def _with_history(self, row: Any) -> Any:
        row._history_user = self.by
        row._change_reason = self.reason
        return row

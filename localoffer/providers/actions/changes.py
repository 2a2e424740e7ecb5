"""Draft, send and review providers' change requests.

Change rules decide which fields are published immediately. Pending values are stored only in the change request,
never on the listing.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from localoffer.emails import notify_staff
from localoffer.exceptions import ActionError
from localoffer.listings.provenance import BY_PROVIDER
from localoffer.models import (
    ChangeRule,
    CheckedBy,
    Location,
    OfferSettings,
    Patch,
    PatchRow,
    Provider,
    RowState,
    Service,
    Status,
    Way,
)
from localoffer.providers import editable_fields, emails
from localoffer.providers.actions.shared_venues import ask_about_venue
from localoffer.providers.actions.trust import is_trusted
from localoffer.providers.editable_fields import DeletedRowError, Value
from localoffer.reviews.actions.confirm import Confirmer, confirm, confirm_own_access
from signpost.comparison.word_diff import Piece, diff_words

# Providers can switch between these statuses themselves. First publication needs review.
OPEN_OR_CLOSED = (Status.ACTIVE, Status.TEMPORARILY_CLOSED)


@dataclass(frozen=True, slots=True)
class DraftRow:
    """One field of a draft, compared with the live listing.

    `moved` means that the live value has changed since the provider saw it, and `at_once` that the change would be
    published without review. `hides` means that it makes an address confidential, which is always applied
    immediately. `shared_venue` is then the venue that other listings will go on showing, if there is one.
    """

    row: PatchRow
    old: str
    new: str
    live: str
    moved: bool
    at_once: bool
    hides: bool
    shared_venue: Location | None

    @property
    def pieces(self) -> list[Piece]:
        return diff_words(self.old, self.new)


@dataclass(frozen=True, slots=True)
class RowDecision:
    """A moderator's decision on one row. `live` is the listing's value when they loaded the page."""

    act: RowState
    live: Value
    value: Value = None
    reason: str = ""


def get_draft(*, service: Service, provider: Provider) -> Patch | None:
    return Patch.objects.filter(service=service, provider=provider, sent_at=None).first()


@transaction.atomic
def save_draft_page(*, service: Service, provider: Provider, page: Iterable[tuple[str, Value, Value]]) -> None:
    """Save one form page to the draft. `page` has (key, original value, new value); unchanged fields are dropped."""
    draft = get_draft(service=service, provider=provider)
    existing = {row.key: row for row in draft.rows.all()} if draft else {}
    for key, original, value in page:
        if editable_fields.values_equal(original, value):
            if key in existing:
                existing[key].delete()
            continue
        if draft is None:
            draft = Patch.objects.create(service=service, provider=provider)
        row = existing.get(key) or PatchRow(patch=draft, key=key)
        row.based_on = original
        row.proposed = value
        row.label = editable_fields.get_row_label(service, key, original, value)
        row.save()
    if draft and not draft.rows.exists():
        draft.delete()


@transaction.atomic
def discard_draft(*, service: Service, provider: Provider) -> None:
    Patch.objects.filter(service=service, provider=provider, sent_at=None).delete()


def compare_draft(patch: Patch, service: Service) -> list[DraftRow]:
    """Compare each row of a draft with `service` (fetched `with_parts`)."""
    rules = _Rules(service, patch.provider)
    return [_compare_row(row, service, rules) for row in patch.rows.all()]


@transaction.atomic
def submit_draft(*, patch: Patch, role: str, says_right: bool = False) -> Patch:
    """Submit a draft. Raises ActionError.

    Changes that the rules allow are published now, as is making an address confidential. The rest await review,
    including any field that has changed since the provider saw it. `says_right` confirms the listing if nothing
    needs review.
    """
    request = Patch.objects.select_for_update(of=("self",)).get(pk=patch.pk)
    service = lock_listing(request.service_id)
    if request.sent_at is not None:
        raise ActionError("These changes have already been sent.", code="already_sent")
    if service.suspended_on:
        raise ActionError("This listing cannot be changed now. Call the council.", code="suspended")
    if service.status == Status.INACTIVE and not request.rows.filter(key="status").exists():
        _request_publication(request)
    if not request.rows.exists():
        raise ActionError("You have not changed anything yet.", code="no_changes")
    request.role = role
    _send(request, service)
    if says_right and request.closed_at:
        confirm_as_provider(service=service, role=role)
    return request


@transaction.atomic
def apply_quick_update(*, service: Service, provider: Provider | None, values: Mapping[str, Value], role: str) -> Patch:
    """Apply a quick update, such as cancelling a date, or queue it if the rules require review. Raises ActionError.

    `provider` is None for someone who used the link in a review email, which needs no account.
    """
    current = lock_listing(service.pk)
    if current.suspended_on or current.status not in OPEN_OR_CLOSED:
        raise ActionError("This listing is not published, so you cannot update it here.", code="listing_inactive")
    patch = Patch(service=current, provider=provider, role=role, sent_at=timezone.now())
    patch.is_from_review_email = provider is None
    patch.save()
    for key, value in values.items():
        original = editable_fields.read(current, key)
        if not editable_fields.values_equal(original, value):
            label = editable_fields.get_row_label(current, key, original, value)
            PatchRow.objects.create(patch=patch, key=key, label=label, based_on=original, proposed=value)
    if patch.rows.exists():
        _send(patch, current)
    else:
        patch.delete()
    return patch


def _send(patch: Patch, service: Service) -> None:
    """Publish the rows that need no review, and ask staff to review the rest."""
    lines = compare_draft(patch, service)
    waiting = [line.row for line in lines if not line.at_once]
    _publish_rows(patch, service, [line.row for line in lines if line.at_once], waiting=waiting)
    for row in waiting:
        _mask_address_now(patch, service, row, waiting=waiting)
        row.state = RowState.WAITING
        row.save()
    patch.sent_at = timezone.now()
    patch.closed_at = None if waiting else patch.sent_at
    patch.harm = min(editable_fields.get_field(line.row.key).harm for line in lines)
    patch.save()
    for line in lines:
        if line.shared_venue:
            ask_about_venue(patch=patch, venue=line.shared_venue)
    if waiting:
        _notify_staff(patch)


def is_published_immediately(*, service: Service, provider: Provider, codes: Iterable[str]) -> bool:
    """Return whether this provider's changes to all of these fields skip review."""
    rules = _Rules(service, provider)
    return all(rules.by_code[code] for code in codes)


@transaction.atomic
def decide(*, patch: Patch, choices: Mapping[int, RowDecision], by: AbstractBaseUser) -> Patch:
    """Accept, amend or reject the rows in `choices` (by primary key). Email the provider once none is pending.

    Raises ActionError, changing nothing, if a row is already decided, the listing has changed or a required reason
    is missing.
    """
    request = Patch.objects.select_for_update(of=("self",)).get(pk=patch.pk)
    service = lock_listing(request.service_id)
    rows = {row.pk: row for row in request.rows.filter(state=RowState.WAITING)}
    if not choices:
        raise ActionError("Choose a decision for at least one field.", code="decision_required")
    if set(choices) - set(rows):
        raise ActionError(
            "Someone else has already reviewed some of these changes. Check the remaining ones.", code="already_decided"
        )
    values: dict[str, Value] = {}
    for pk, choice in choices.items():
        row = rows[pk]
        if choice.act != RowState.TAKEN and not choice.reason.strip():
            raise ActionError(f"{row.label}: enter a reason. The provider will see it.", code="reason_required")
        if choice.act != RowState.REFUSED:
            if not editable_fields.values_equal(editable_fields.read(service, row.key), choice.live):
                raise ActionError(
                    f"{row.label}: the listing changed after you opened this page. Check it again.",
                    code="listing_changed",
                )
            values[row.key] = row.proposed if choice.act == RowState.TAKEN else choice.value
    waiting = [row for pk, row in rows.items() if pk not in choices]
    _write(service, values, by=by, reason="Change request reviewed", waiting=waiting)
    now = timezone.now()
    for pk, choice in choices.items():
        row = rows[pk]
        row.state = choice.act
        row.reason = choice.reason.strip()
        row.decided_at = now
        row.decided_by = by.pk
        row.taken = values.get(row.key)
        row.save()
    if len(choices) == len(rows):
        request.closed_at = now
        request.save(update_fields=["closed_at"])
        emails.send_changes_reviewed(request)
    return request


@transaction.atomic
def withdraw(*, patch: Patch) -> None:
    """Withdraw the rows that are still awaiting review."""
    request = Patch.objects.select_for_update(of=("self",)).get(pk=patch.pk)
    request.in_state(RowState.WAITING).update(state=RowState.WITHDRAWN, decided_at=timezone.now())
    request.closed_at = request.closed_at or timezone.now()
    request.save(update_fields=["closed_at"])


@transaction.atomic
def mark_checked(*, patch: Patch, by: AbstractBaseUser) -> None:
    """Record that staff have checked changes published without review."""
    patch.seen_at = timezone.now()
    patch.seen_by = by.pk
    patch.save(update_fields=["seen_at", "seen_by"])


@transaction.atomic
def confirm_as_provider(*, service: Service, role: str, access: bool = False) -> None:
    """Confirm the listing and, with `access`, its accessibility details."""
    confirmer = Confirmer(CheckedBy.PROVIDER, role, Way.ACCOUNT)
    confirm(service=service, confirmer=confirmer)
    if access:
        confirm_own_access(service=service, confirmer=confirmer)


class _Rules:
    """Decide which of a provider's changes are published without review."""

    def __init__(self, service: Service, provider: Provider | None) -> None:
        rules = {rule.code: rule for rule in ChangeRule.objects.all()}
        trusted = provider is not None and is_trusted(provider)
        self.by_code = {
            code: _skips_review(rules.get(code) or ChangeRule(**field.rule), trusted)
            for code, field in editable_fields.BY_CODE.items()
        }
        self.service = service
        self.provider = provider

    def at_once(self, row: PatchRow) -> bool:
        field = editable_fields.get_field(row.key)
        hidden = field.with_address_masked(row.based_on, row.proposed)
        only_hides = hidden is not None and editable_fields.values_equal(hidden, row.proposed)
        if only_hides or field.is_withdrawn(row.proposed):
            return True
        if row.key == "status" and {row.based_on, row.proposed} - set(OPEN_OR_CLOSED):
            return False
        if field.code == "access" and self._is_shared(row.key):
            return False  # it would change another provider's listing too
        return self.by_code[field.code]

    def _is_shared(self, key: str) -> bool:
        place = key.split("-", 2)[1]
        own = self.provider.listings().values_list("pk", flat=True) if self.provider else Service.objects.none()
        return Service.objects.filter(places__location=UUID(place)).exclude(pk__in=own).exists()


def _skips_review(rule: ChangeRule, trusted: bool) -> bool:
    return rule.at_once or (trusted and rule.at_once_if_trusted)


def _compare_row(row: PatchRow, service: Service, rules: _Rules) -> DraftRow:
    live = editable_fields.read(service, row.key)
    moved = not editable_fields.values_equal(live, row.based_on)
    old, new, now = (editable_fields.format_value(row.key, value) for value in (row.based_on, row.proposed, live))
    field = editable_fields.get_field(row.key)
    hides = field.with_address_masked(live, row.proposed) is not None
    shared_venue = field.find_shared_venue(service, row.key) if hides else None
    at_once = not moved and rules.at_once(row)
    return DraftRow(row, old, new, now, moved, at_once=at_once, hides=hides, shared_venue=shared_venue)


def get_superseding_value(row: PatchRow, service: Service) -> str | None:
    """Return the live value if it differs from what was accepted in `row`, otherwise None.

    Newly added related rows cannot be identified later, so they always give None.
    """
    is_accepted = row.state in (RowState.AT_ONCE, RowState.TAKEN, RowState.AMENDED)
    if not is_accepted or row.key.endswith(f"-{editable_fields.NEW}"):
        return None
    live = editable_fields.read(service, row.key)
    return None if editable_fields.values_equal(live, row.taken) else editable_fields.format_value(row.key, live)


def lock_listing(pk: Any) -> Service:
    """Lock the listing until the transaction ends, and return it with its related rows."""
    Service.objects.select_for_update(of=("self",)).get(pk=pk)
    return editable_fields.load_listing(pk)


def _mask_address_now(patch: Patch, service: Service, row: PatchRow, *, waiting: Iterable[PatchRow]) -> None:
    """Make an address confidential immediately, while the rest of the venue change awaits review."""
    live = editable_fields.read(service, row.key)
    hidden = editable_fields.get_field(row.key).with_address_masked(live, row.proposed)
    if hidden is None:
        return
    _write(service, {row.key: hidden}, by=None, reason=_history_reason(patch), waiting=waiting)
    if editable_fields.values_equal(row.based_on, live):
        row.based_on = hidden


def _history_reason(patch: Patch) -> str:
    return (f"{BY_PROVIDER} ({patch.role})" if patch.role else BY_PROVIDER)[:100]


def _publish_rows(patch: Patch, service: Service, rows: list[PatchRow], *, waiting: Iterable[PatchRow]) -> None:
    values = {row.key: row.proposed for row in rows}
    _write(service, values, by=None, reason=_history_reason(patch), waiting=waiting)
    for row in rows:
        row.state = RowState.AT_ONCE
        row.taken = row.proposed
        row.decided_at = timezone.now()
        row.save()


def _write(service: Service, values: Mapping[str, Value], *, by: Any, reason: str, waiting: Iterable[PatchRow]) -> None:
    """Save the values. If the listing moves venue, re-key the `waiting` accessibility rows to the new venue."""
    if not values:
        return
    before = editable_fields.get_location_ids(service)
    try:
        editable_fields.save_values(service, values, by=by, reason=reason)
    except DeletedRowError as error:
        raise ActionError(f"{error} Reject this change and give that as the reason.", code="part_deleted") from error
    except ValidationError as error:
        messages = [
            f"{editable_fields.get_field(key).label} {' '.join(reasons)}" for key, reasons in error.message_dict.items()
        ]
        raise ActionError(" ".join(messages), code="invalid_listing") from error
    after = editable_fields.get_location_ids(service)
    moved = {old: after[venue_id] for venue_id, old in before.items() if after.get(venue_id, old) != old}
    for row in waiting:
        code, _, rest = row.key.partition("-")
        old, _, point = rest.partition("-")
        if code == "access" and old in moved:
            row.key = f"{code}-{moved[old]}-{point}"
            row.based_on = editable_fields.read(service, row.key)
            row.save()


def _request_publication(patch: Patch) -> None:
    """Add a status row, so that a moderator decides whether to publish the listing."""
    values = {"based_on": Status.INACTIVE.value, "proposed": Status.ACTIVE.value}
    PatchRow.objects.create(patch=patch, key="status", label="Publish this listing", **values)


def _notify_staff(patch: Patch) -> None:
    notify_staff(
        OfferSettings.load().providers_owner,
        "change_patch",
        "A change request needs review",
        "A provider has asked to change a listing. Accept or reject the changes here:",
        reverse("changes:detail", args=[patch.pk]),
    )

"""A provider's change: drafted field by field, sent, taken at once where a rule says so, and decided by a person where
not. What waits stands in no public record: it is kept in the patch alone until somebody takes it."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from uuid import UUID

from django.contrib.auth.base_user import AbstractBaseUser
from django.core.exceptions import ValidationError
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from localoffer.emails import notify, notify_staff
from localoffer.exceptions import ActionError
from localoffer.listings.provenance import BY_PROVIDER
from localoffer.models import (
    ChangeRule,
    CheckedBy,
    OfferSettings,
    Patch,
    PatchRow,
    Provider,
    RowState,
    Service,
    Status,
    Way,
)
from localoffer.providers import editable_fields
from localoffer.providers.actions.trust import is_trusted
from localoffer.providers.diff import Piece, marked
from localoffer.providers.editable_fields import GoneError, Value
from localoffer.reviews.actions.confirm import Confirmer, confirm, confirm_own_access

DECIDED = (RowState.TAKEN, RowState.AMENDED, RowState.REFUSED)
# Between these a provider moves a listing by themselves; to be shown for the first time waits for a person.
OPEN_OR_CLOSED = (Status.ACTIVE, Status.TEMPORARILY_CLOSED)


@dataclass(frozen=True, slots=True)
class Line:
    """One field of a draft as it stands against the listing now. `moved` is where that is no longer what the provider
    saw; `at_once` says whether families would see it at once, `hides` whether it keeps an address secret, which takes
    effect at once whatever becomes of the rest."""

    row: PatchRow
    old: str
    new: str
    live: str
    moved: bool
    at_once: bool
    hides: bool

    @property
    def pieces(self) -> list[Piece]:
        return marked(self.old, self.new)


@dataclass(frozen=True, slots=True)
class Choice:
    """What a moderator decides about one row. `live` is the value that stood on the listing when they read it."""

    act: RowState
    live: Value
    value: Value = None
    reason: str = ""


def draft_of(*, service: Service, provider: Provider) -> Patch | None:
    """What `provider` has begun to change and not sent."""
    return Patch.objects.filter(service=service, provider=provider, sent_at=None).first()


@transaction.atomic
def put(*, service: Service, provider: Provider, page: Iterable[tuple[str, Value, Value]]) -> None:
    """Keeps one page of the form in the draft: for each key, the value the provider saw and the one they gave. What is
    as they saw it is no change."""
    given = [(key, seen, value) for key, seen, value in page]
    draft = draft_of(service=service, provider=provider)
    kept = {row.key: row for row in draft.rows.all()} if draft else {}
    for key, seen, value in given:
        if editable_fields.same(seen, value):
            if key in kept:
                kept[key].delete()
            continue
        if draft is None:
            draft = Patch.objects.create(service=service, provider=provider)
        row = kept.get(key) or PatchRow(patch=draft, key=key)
        row.based_on, row.proposed, row.label = seen, value, editable_fields.label_of(service, key, seen, value)
        row.save()
    if draft and not draft.rows.exists():
        draft.delete()


@transaction.atomic
def discard(*, service: Service, provider: Provider) -> None:
    """Throws the draft away."""
    Patch.objects.filter(service=service, provider=provider, sent_at=None).delete()


def lines(patch: Patch, service: Service) -> list[Line]:
    """The rows of a draft beside `service` (with its parts) as it stands."""
    rules = _Rules(service, patch.provider)
    return [_line(row, service, rules) for row in patch.rows.all()]


@transaction.atomic
def send(*, patch: Patch, role: str, says_right: bool = False) -> Patch:
    """Sends the draft. What a rule lets through takes effect now, with its history, and so does an address that is to be
    kept secret; the rest waits, and so does what somebody changed since the provider saw it. `says_right` confirms the listing, if nothing waits. Raises
    ActionError."""
    held = Patch.objects.select_for_update(of=("self",)).get(pk=patch.pk)
    service = locked(held.service_id)
    if held.sent_at is not None:
        raise ActionError("These changes were sent already.")
    if service.suspended_on:
        raise ActionError("This listing cannot be changed now. Call the council.")
    if service.status == Status.INACTIVE and not held.rows.filter(key="status").exists():
        _ask_to_be_shown(held)
    rows = list(held.rows.all())
    if not rows:
        raise ActionError("You have not changed anything yet.")
    held.role = role
    rules = _Rules(service, held.provider)
    found = [_line(row, service, rules) for row in rows]
    waiting = [line.row for line in found if not line.at_once]
    _take_effect(held, service, [line.row for line in found if line.at_once], waiting=waiting)
    for line in found:
        if not line.at_once:
            _hide(held, service, line.row, waiting=waiting)
            line.row.state = RowState.WAITING
            line.row.save()
    waits = any(not line.at_once for line in found)
    held.sent_at = timezone.now()
    held.closed_at = None if waits else held.sent_at
    held.harm = min(editable_fields.field_of(row.key).harm for row in rows)
    held.save()
    if waits:
        _tell_staff(held)
    elif says_right:
        say_right(service=service, role=role)
    return held


@transaction.atomic
def change_at_once(*, service: Service, provider: Provider, values: Mapping[str, Value], role: str) -> Patch:
    """What a provider presses: cancelled, full, space, closed, open again. It takes effect now and the editors read of
    it; where the council's rule says otherwise it waits. Raises ActionError."""
    held = locked(service.pk)
    if held.suspended_on or held.status not in OPEN_OR_CLOSED:
        raise ActionError("Families do not see this listing now, so there is nothing to change at once.")
    patch = Patch(service=held, provider=provider, role=role, sent_at=timezone.now())
    patch.harm = min(editable_fields.field_of(key).harm for key in values)
    patch.save()
    for key, value in values.items():
        seen = editable_fields.read(held, key)
        if not editable_fields.same(seen, value):
            label = editable_fields.label_of(held, key, seen, value)
            PatchRow.objects.create(patch=patch, key=key, label=label, based_on=seen, proposed=value)
    rows = list(patch.rows.all())
    if not rows:
        patch.delete()
        return patch
    rules = _Rules(held, provider)
    now = [row for row in rows if rules.at_once(row)]
    _take_effect(patch, held, now)
    for row in rows:
        if row not in now:
            row.state = RowState.WAITING
            row.save()
    if len(now) == len(rows):
        patch.closed_at = patch.sent_at
        patch.save(update_fields=["closed_at"])
    else:
        _tell_staff(patch)
    return patch


def is_at_once(*, service: Service, provider: Provider, codes: Iterable[str]) -> bool:
    """Whether families see at once whatever `provider` changes of the fields with these codes."""
    rules = _Rules(service, provider)
    return all(rules.by_code[code] for code in codes)


@transaction.atomic
def decide(*, patch: Patch, choices: Mapping[int, Choice], by: AbstractBaseUser) -> Patch:
    """Takes, amends or refuses the rows that `choices` name by their key; the others go on waiting. The provider gets
    a mail once nothing waits. Raises ActionError, and then nothing of it is done: where a row was decided meanwhile,
    where the listing is no longer what the moderator read, where no reason is given that is needed."""
    held = Patch.objects.select_for_update(of=("self",)).get(pk=patch.pk)
    service = locked(held.service_id)
    rows = {row.pk: row for row in held.rows.filter(state=RowState.WAITING)}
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
            if not editable_fields.same(editable_fields.read(service, row.key), choice.live):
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
        row.state, row.reason, row.decided_at, row.decided_by = choice.act, choice.reason.strip(), now, by.pk
        row.taken = values.get(row.key)
        row.save()
    if len(choices) == len(rows):
        held.closed_at = now
        held.save(update_fields=["closed_at"])
        _tell_provider(held)
    return held


@transaction.atomic
def withdraw(*, patch: Patch) -> None:
    """The provider takes back what still waits."""
    held = Patch.objects.select_for_update(of=("self",)).get(pk=patch.pk)
    held.in_state(RowState.WAITING).update(state=RowState.WITHDRAWN, decided_at=timezone.now())
    held.closed_at = held.closed_at or timezone.now()
    held.save(update_fields=["closed_at"])


@transaction.atomic
def look_at(*, patch: Patch, by: AbstractBaseUser) -> None:
    """Somebody here has looked at what took effect at once."""
    patch.seen_at, patch.seen_by = timezone.now(), by.pk
    patch.save(update_fields=["seen_at", "seen_by"])


@transaction.atomic
def say_right(*, service: Service, role: str, access: bool = False) -> None:
    """The provider says that all of it is right today; with `access`, also what it says of getting in."""
    confirmer = Confirmer(CheckedBy.PROVIDER, role, Way.ACCOUNT)
    confirm(service=service, confirmer=confirmer)
    if access:
        confirm_own_access(service=service, confirmer=confirmer)


class _Rules:
    """What of a patch takes effect at once."""

    def __init__(self, service: Service, provider: Provider | None) -> None:
        known = {rule.code: rule for rule in ChangeRule.objects.all()}
        trusted = provider is not None and is_trusted(provider)
        self.by_code = {
            code: _lets_through(known.get(code) or ChangeRule(**field.rule), trusted)
            for code, field in editable_fields.BY_CODE.items()
        }
        self.service, self.provider = service, provider

    def at_once(self, row: PatchRow) -> bool:
        field = editable_fields.field_of(row.key)
        hidden = field.hidden(row.based_on, row.proposed)
        if field.is_withdrawn(row.proposed) or (hidden is not None and editable_fields.same(hidden, row.proposed)):
            return True
        if row.key == "status" and {row.based_on, row.proposed} - set(OPEN_OR_CLOSED):
            return False
        if field.code == "access" and self._is_shared(row.key):
            return False  # what is said there is said of somebody else's listing too
        return self.by_code[field.code]

    def _is_shared(self, key: str) -> bool:
        place = key.split("-", 2)[1]
        own = self.provider.listings().values_list("pk", flat=True) if self.provider else Service.objects.none()
        return Service.objects.filter(places__location=UUID(place)).exclude(pk__in=own).exists()


def _lets_through(rule: ChangeRule, trusted: bool) -> bool:
    return rule.at_once or (trusted and rule.at_once_if_trusted)


def _line(row: PatchRow, service: Service, rules: _Rules) -> Line:
    live = editable_fields.read(service, row.key)
    moved = not editable_fields.same(live, row.based_on)
    old, new, now = (editable_fields.shown(row.key, value) for value in (row.based_on, row.proposed, live))
    hides = editable_fields.field_of(row.key).hidden(live, row.proposed) is not None
    return Line(row, old, new, now, moved, at_once=not moved and rules.at_once(row), hides=hides)


def since(row: PatchRow, service: Service) -> str | None:
    """What `service` (with its parts) says now where that is no longer what was taken of `row`; else None. A part that
    was added cannot be told from the others later."""
    if row.state not in (RowState.AT_ONCE, RowState.TAKEN, RowState.AMENDED) or row.key.endswith(
        f"-{editable_fields.NEW}"
    ):
        return None
    live = editable_fields.read(service, row.key)
    return None if editable_fields.same(live, row.taken) else editable_fields.shown(row.key, live)


def locked(pk: Any) -> Service:
    """The listing with its parts, held against any other writer of it until the end."""
    Service.objects.select_for_update(of=("self",)).get(pk=pk)
    return editable_fields.with_parts(pk)


def _hide(patch: Patch, service: Service, row: PatchRow, *, waiting: Iterable[PatchRow]) -> None:
    """Keeps an address secret now where the rest of what is said of its place waits."""
    live = editable_fields.read(service, row.key)
    hidden = editable_fields.field_of(row.key).hidden(live, row.proposed)
    if hidden is None:
        return
    _write(service, {row.key: hidden}, by=None, reason=_by_provider(patch), waiting=waiting)
    if editable_fields.same(row.based_on, live):
        row.based_on = hidden


def _by_provider(patch: Patch) -> str:
    """Who changed it, as the history says it."""
    return (f"{BY_PROVIDER} ({patch.role})" if patch.role else BY_PROVIDER)[:100]


def _take_effect(patch: Patch, service: Service, rows: list[PatchRow], *, waiting: Iterable[PatchRow] = ()) -> None:
    values = {row.key: row.proposed for row in rows}
    _write(service, values, by=None, reason=_by_provider(patch), waiting=waiting)
    for row in rows:
        row.state, row.taken, row.decided_at = RowState.AT_ONCE, row.proposed, timezone.now()
        row.save()


def _write(service: Service, values: Mapping[str, Value], *, by: Any, reason: str, waiting: Iterable[PatchRow]) -> None:
    """Writes the values. Where one moves the listing to another place, what the same change says of getting in, and is
    still `waiting`, is said of the new one from then on."""
    if not values:
        return
    before = editable_fields.locations(service)
    try:
        editable_fields.keep(service, values, by=by, reason=reason)
    except GoneError as gone:
        raise ActionError(f"{gone} Reject this change and give that as the reason.", code="part_deleted") from gone
    except ValidationError as wrong:
        said = [f"{editable_fields.field_of(key).label} {' '.join(why)}" for key, why in wrong.message_dict.items()]
        raise ActionError(" ".join(said)) from wrong
    now = editable_fields.locations(service)
    moved = {old: now[at] for at, old in before.items() if now.get(at, old) != old}
    for row in waiting:
        code, _, rest = row.key.partition("-")
        old, _, point = rest.partition("-")
        if code == "access" and old in moved:
            row.key = f"{code}-{moved[old]}-{point}"
            row.based_on = editable_fields.read(service, row.key)
            row.save()


def _ask_to_be_shown(patch: Patch) -> None:
    """A listing that was never shown is shown only once a person takes this row."""
    label = editable_fields.field_of("status").label
    values = {"based_on": Status.INACTIVE.value, "proposed": Status.ACTIVE.value}
    PatchRow.objects.create(patch=patch, key="status", label=label, **values)


def _tell_staff(patch: Patch) -> None:
    notify_staff(
        OfferSettings.load().providers_owner,
        "change_patch",
        "A change request needs review",
        "A provider has asked to change a listing. Accept or reject the changes here:",
        reverse("changes:detail", args=[patch.pk]),
    )


def _tell_provider(patch: Patch) -> None:
    decided = patch.in_state(*DECIDED)
    if patch.provider is None or not decided:
        return
    said = [f"- {row.label}: {row.get_state_display().lower()}. {row.reason}".strip() for row in decided]
    notify(
        patch.provider.email,
        f"Your changes to {patch.service.name}",
        "\n".join(
            [
                "We have reviewed your changes:",
                "",
                *said,
                "",
                "If the rest of the listing is correct, you can confirm it here:",
            ]
        ),
        reverse("localoffer:provider-listing", args=[patch.service.slug]),
    )

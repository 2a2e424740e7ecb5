"""Taking an import back: what was stands again. What somebody changed since is left, and said."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import datetime
from typing import Any
from uuid import UUID

from django.apps import apps
from django.contrib.auth.base_user import AbstractBaseUser
from django.db import DataError, IntegrityError, models, transaction
from django.db.models import Max, ProtectedError, Q
from django.utils import timezone

from localoffer.imports.actions.apply import NotNow
from localoffer.imports.writer.bulk_history import create_with_history, update_with_history
from localoffer.imports.writer.tables import ORDER, PARTS, PLACE_PARTS
from localoffer.listings.change_log import record_changes
from localoffer.listings.provenance import IMPORTED, UNDONE, reason
from localoffer.models import (
    AccessFact,
    Claim,
    Comment,
    Confirmation,
    ImportPlan,
    Location,
    Organization,
    OrganizationIdentifier,
    Outcome,
    Patch,
    PlanRow,
    PlanState,
    ProviderAccess,
    RowKind,
    Service,
    ServiceAtLocation,
    ServiceTerm,
    SourceRecord,
    Suspension,
    Way,
)
from localoffer.privacy.actions import gives_away
from localoffer.taxonomy.actions import MERGED, dropped_since, of_now, points_of_now
from signpost.transactions import batch_transaction, batched, update_in_batches

# Rows undone in one transaction. Undoing works row by row, so it is slower than importing.
CHUNK = 5
CHANGED_SINCE = "It has been edited since the import."
# Whoever did these would miss the listing: what is there, by which field the listing is known, and what is said then.
RELY_ON_IT: tuple[tuple[models.QuerySet[Any], str, str], ...] = (
    (Comment.objects.all(), "service", "A family commented on it."),
    (Suspension.objects.all(), "service", "It was suspended."),
    (Claim.objects.all(), "service", "A provider has claimed it."),
    (ProviderAccess.objects.all(), "service", "A provider manages it."),
    (Patch.objects.all(), "service", "A provider has sent or drafted a change request for it."),
    (Confirmation.objects.exclude(way=Way.IMPORT), "place__service", "Its venue details have been confirmed."),
)
SHARED: tuple[type[models.Model], ...] = (Organization, Location)
# Their parts, which are somebody's as a whole, and by which field these are theirs.
OWNED: tuple[tuple[type[models.Model], str], ...] = (
    (OrganizationIdentifier, "organization_id"),
    (AccessFact, "location_id"),
)


def undo(*, plan: ImportPlan, by: AbstractBaseUser) -> ImportPlan:
    """Take back what the plan did, the last first; done again, also what had to be left before and is free now, such as
    what a later import had changed that is undone by now. Raises NotNow when it was not applied or is too old."""
    if plan.forgotten_at:
        raise NotNow("This import is too old to undo. Its undo log has been deleted.")
    begun = ImportPlan.objects.filter(pk=plan.pk, state__in=(PlanState.APPLIED, PlanState.UNDOING, PlanState.UNDONE))
    if not begun.update(state=PlanState.UNDOING, undone_by=by):
        raise NotNow("You can only undo an import that has been applied.")
    plan.refresh_from_db()
    update_in_batches(plan.rows.filter(outcome=Outcome.NOT_UNDONE), outcome=Outcome.DONE)
    undoing = _Undoing(plan, by)
    while undoing.next_chunk():
        pass
    undoing.sweep()
    plan.state, plan.undone_at = PlanState.UNDONE, timezone.now()
    plan.save(update_fields=["state", "undone_at"])
    return plan


def ask_again(*, plan: ImportPlan, by: AbstractBaseUser) -> None:
    """What an editor left is offered again when the source is read next, though it says the same."""
    undoing = _Undoing(plan, by)
    left = plan.rows.filter(outcome=Outcome.LEFT)
    for keys in batched(list(left.values_list("pk", flat=True)), CHUNK):
        with batch_transaction():
            rows = list(left.filter(pk__in=keys).select_for_update())
            for row in rows:
                undoing.restore(row)
            PlanRow.objects.bulk_update(rows, ["outcome", "reason"])


class _Undoing:
    def __init__(self, plan: ImportPlan, by: AbstractBaseUser) -> None:
        self.plan = plan
        self.by = by
        self.reason = reason(UNDONE, plan.source.name, plan.pk)
        # What this import did later, and imports that were undone, are no changes that stand.
        undone = plan.source.plans.filter(state=PlanState.UNDONE).values_list("pk", flat=True)
        self.ours = [reason(act, plan.source.name, pk) for pk in (plan.pk, *undone) for act in (IMPORTED, UNDONE)]

    def next_chunk(self) -> bool:
        """Take the next rows back; whether there were any."""
        with batch_transaction():
            done = self.plan.rows.filter(outcome=Outcome.DONE).select_for_update()
            rows = list(done.order_by("-pk")[:CHUNK])
            changed = self._changed_since(rows)
            for row in rows:
                row.outcome, row.reason = Outcome.NOT_UNDONE, ""
            adds = [row for row in rows if row.kind == RowKind.ADD and _makes_listing(row)]
            self._take_away([row for row in adds if self._is_free(row, changed)])
            for row in rows:
                if row not in adds and self._is_free(row, changed):
                    self.restore(row)
            record_changes(row.service_id for row in rows if row.outcome == Outcome.UNDONE)
            PlanRow.objects.bulk_update(rows, ["outcome", "reason"], batch_size=CHUNK)
        return bool(rows)

    def _is_free(self, row: PlanRow, changed: dict[Any, datetime]) -> bool:
        """Whether nobody changed since what the row changed; says so otherwise."""
        keys = [row.service_id, *(_key(entry) for entry in row.journal)]
        assert row.done_at is not None
        if any(at > row.done_at for key in keys if (at := changed.get(key)) is not None):
            row.reason = CHANGED_SINCE
        return not row.reason

    def _changed_since(self, rows: list[PlanRow]) -> dict[Any, datetime]:
        """When each listing, and each organisation and place of the journals or what is said of it, was last changed by
        anybody else."""
        services = [row.service_id for row in rows if row.service_id]
        places = list(ServiceAtLocation.history.filter(service_id__in=services).values_list("id", "service_id"))
        found: dict[Any, datetime] = {}
        self._note(found, Service, "id", services)
        parts: tuple[type[models.Model], ...] = (*PARTS.values(), ServiceTerm, ServiceAtLocation)
        for model in parts:
            self._note(found, model, "service_id", services)
        of_place = dict(places)
        for name in PLACE_PARTS:
            at_places: dict[Any, datetime] = {}
            self._note(at_places, PARTS[name], "service_at_location_id", list(of_place))
            for place, at in at_places.items():
                key = of_place[place]
                found[key] = max(at, found.get(key, at))
        for model in SHARED:
            keys = [_key(entry)[1] for row in rows for entry in row.journal if entry[1] == model._meta.model_name]
            shared: dict[Any, datetime] = {}
            self._note(shared, model, "id", keys)
            found |= {(model._meta.model_name, str(key)): at for key, at in shared.items()}
        for model, owner in OWNED:
            keys = [_key(entry)[1] for row in rows for entry in row.journal if entry[1] == model._meta.model_name]
            history = model.history.filter(id__in=keys)  # type: ignore[attr-defined]  # simple-history's
            owners = dict(history.order_by().values_list("id", owner))
            owned: dict[Any, datetime] = {}
            self._note(owned, model, owner, set(owners.values()))
            found |= {(model._meta.model_name, str(key)): owned[at] for key, at in owners.items() if at in owned}
        return found

    def _note(self, found: dict[Any, datetime], model: type[models.Model], owner: str, keys: Collection[Any]) -> None:
        history = model.history.filter(**{f"{owner}__in": keys})  # type: ignore[attr-defined]  # simple-history's
        # A merge of terms changes no listing; what an undone merge gave back is new, and not known to the way back.
        merged = Q(history_change_reason=MERGED) & ~Q(history_type="+")
        by_others = history.exclude(
            Q(history_change_reason__isnull=False) & (Q(history_change_reason__in=self.ours) | merged)
        )
        for key, at in by_others.order_by().values_list(owner).annotate(Max("history_date")):
            found[key] = max(at, found.get(key, at))

    def _take_away(self, rows: list[PlanRow]) -> None:
        """Delete what was added, unless somebody else relies on it by now."""
        keys = [row.service_id for row in rows if row.service_id]
        others = SourceRecord.objects.filter(service_id__in=keys).exclude(source=self.plan.source.name)
        relied_on = dict.fromkeys(others.values_list("service_id", flat=True), "Another source lists it too.")
        for there, owner, why in RELY_ON_IT:
            found = there.filter(**{f"{owner}__in": keys}).order_by()
            relied_on = dict.fromkeys(found.values_list(owner, flat=True), why) | relied_on
        free: list[UUID] = []
        for row in rows:
            if row.service_id in relied_on:
                row.reason = relied_on[row.service_id]
            elif row.service_id:
                free.append(row.service_id)
                row.outcome = Outcome.UNDONE
        try:
            with transaction.atomic():
                Service.objects.filter(pk__in=free).delete()
        except ProtectedError:
            for row in rows:
                if row.service_id in free:
                    row.outcome, row.reason = Outcome.NOT_UNDONE, "Another record refers to one of these listings."

    def restore(self, row: PlanRow) -> None:
        """Take back a change, the last step first."""
        try:
            with transaction.atomic():
                self._walk_back(row)
            row.outcome = Outcome.UNDONE
        except GivesAway:
            row.reason = (
                "The address is now confidential, and undoing the import would reveal it. Edit the listing instead."
            )
        except (DataError, IntegrityError, ProtectedError, Gone):
            row.reason = "A venue or organisation that it used before the import has been deleted."

    def _walk_back(self, row: PlanRow) -> None:
        made: dict[type[models.Model], list[Any]] = defaultdict(list)
        removed: dict[type[models.Model], list[models.Model]] = defaultdict(list)
        changed: dict[type[models.Model], dict[str, dict[str, Any]]] = defaultdict(dict)
        for act, name, *what in row.journal:
            model = apps.get_model("localoffer", name)
            if act == "made" and model not in SHARED:
                made[model].append(what[0])
            elif act == "removed":
                removed[model].append(model(**_values(model, what[0])))
            elif act == "changed":
                # The first note of a field is what it was before the import.
                changed[model][str(what[0])] = _values(model, what[1]) | changed[model].get(str(what[0]), {})
        _keep_secret(made[ServiceAtLocation], removed[ServiceAtLocation], changed.get(ServiceAtLocation, {}))
        back: list[type[models.Model]] = [*reversed(ORDER), Confirmation, SourceRecord]
        for model in back:
            if made[model]:
                model._default_manager.filter(pk__in=made[model]).delete()
        how: dict[str, Any] = {"reason": self.reason, "by": self.by}
        removed[ServiceTerm] = _not_there([*removed[ServiceTerm], *_merged_away(row, made[ServiceTerm])])
        removed[AccessFact] = [*points_of_now(removed[AccessFact])]
        for model in ORDER:
            if removed[model]:
                create_with_history(removed[model], **how)
        for model, values in changed.items():
            self._put_back(model, values, how)

    def _put_back(self, model: type[models.Model], values: dict[str, dict[str, Any]], how: dict[str, Any]) -> None:
        rows = {str(row.pk): row for row in model._default_manager.filter(pk__in=values)}
        if rows.keys() != values.keys():
            raise Gone
        for key, old in values.items():
            for name, value in old.items():
                # An address that the import made secret stays so.
                stays = name == "mask_exact_address" and getattr(rows[key], name)
                setattr(rows[key], name, stays or value)
        if model is AccessFact:
            points_of_now(rows.values())
        names = sorted({name for old in values.values() for name in old})
        if hasattr(model, "history"):
            update_with_history(list(rows.values()), names, **how)
        else:
            model._default_manager.bulk_update(rows.values(), names)

    def sweep(self) -> None:
        """Delete the organisations and places the import made, where nothing refers to them any more."""
        made: dict[str, set[str]] = {model._meta.model_name or "": set() for model in SHARED}
        for journal in self.plan.rows.filter(outcome=Outcome.UNDONE).values_list("journal", flat=True).iterator():
            for entry in journal:
                if entry[0] == "made" and entry[1] in made:
                    made[entry[1]].add(entry[2])
        unused: tuple[tuple[type[models.Model], models.QuerySet[Any]], ...] = (
            (Location, Location.objects.filter(services=None)),
            (Organization, Organization.objects.filter(services=None, locations=None)),
        )
        for shared, found in unused:
            for keys in batched(sorted(made[shared._meta.model_name or ""]), CHUNK):
                with batch_transaction():
                    changed: dict[Any, datetime] = {}
                    self._note(changed, shared, "id", keys)
                    found.filter(pk__in=keys).exclude(pk__in=list(changed)).delete()


class Gone(Exception):
    """A row that is to be put back is not there any more."""


class GivesAway(Exception):
    """Taken back, a listing would be at an open place in place of one whose address is kept secret."""


def _keep_secret(made: Collection[Any], removed: Iterable[Any], changed: dict[str, dict[str, Any]]) -> None:
    """Raises GivesAway, by what an import did to the places of a listing."""
    before = {key: old["location_id"] for key, old in changed.items() if "location_id" in old}
    now = ServiceAtLocation.objects.filter(pk__in=[*made, *before]).values_list("location_id", flat=True)
    if gives_away(now=now, then=[*before.values(), *(at.location_id for at in removed)]):
        raise GivesAway


def _merged_away(row: PlanRow, made: Collection[Any]) -> list[ServiceTerm]:
    """What the listing was about before the import, where a merge since left only a link that the import made."""
    if not made or row.done_at is None:
        return []
    return [link for link in dropped_since(service=row.service_id, moment=row.done_at) if link.pk not in made]


def _not_there(links: list[Any]) -> list[models.Model]:
    """What listings were about, with the terms of now, less what they are about already."""
    there = ServiceTerm.objects.filter(service__in=[link.service_id for link in links]).order_by()
    pairs = set(there.values_list("service", "term"))
    return [link for link in of_now(links) if (link.service_id, link.term_id) not in pairs]


def _makes_listing(row: PlanRow) -> bool:
    return any(entry[:2] == ["made", "service"] for entry in row.journal)


def _key(entry: list[Any]) -> tuple[str, str]:
    """The row an entry is about."""
    return entry[1], str(entry[2].get("id") if entry[0] == "removed" else entry[2])


def _values(model: type[models.Model], kept: dict[str, Any]) -> dict[str, Any]:
    """Values as their fields hold them, from what JSON held."""
    fields = {field.attname: field for field in model._meta.concrete_fields}
    return {name: fields[name].to_python(value) for name, value in kept.items() if name in fields}

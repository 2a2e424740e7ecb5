"""Undo an import. Listings edited since are skipped and reported."""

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

from localoffer.exceptions import ActionError
from localoffer.imports.actions.apply import PlanStateError
from localoffer.imports.preview.categories import delete_mappings
from localoffer.imports.writer.stored_rows import PARTS, PLACE_PARTS, WRITE_ORDER
from localoffer.listings.change_log import record_changes
from localoffer.listings.edits.consent import record_consent_changes
from localoffer.listings.edits.undo_log import parse_values
from localoffer.listings.edits.writer import create_with_history, delete_with_history, update_with_history
from localoffer.listings.imports.spreadsheet import is_unaffected_by_later_edits
from localoffer.listings.imports.venues import find_affected_listings
from localoffer.listings.provenance import DATES_CHECKED, IMPORTED, UNDONE, bulk_change_reason, import_change_reason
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
    School,
    SchoolImport,
    Service,
    ServiceAtLocation,
    ServiceTerm,
    SourceRecord,
    Suspension,
    Way,
)
from localoffer.models.imports import EDITS_SOURCE
from localoffer.privacy.actions import would_reveal_address
from localoffer.taxonomy.actions import MERGED, links_dropped_by_merges, resolve_merged_links, resolve_merged_points
from signpost.transactions import batch_transaction, batched, update_in_batches

# Rows undone in one transaction. Undoing works row by row, so it is slower than importing.
CHUNK_SIZE = 5
CHANGED_SINCE = "It has been edited since the import."
VENUE_CONFIRMED = "Its venue details have been confirmed."
# Records that stop a listing being deleted: (queryset, lookup to the listing, message).
DEPENDENT_RECORDS: tuple[tuple[models.QuerySet[Any], str, str], ...] = (
    (Comment.objects.all(), "service", "A family commented on it."),
    (Suspension.objects.all(), "service", "It was suspended."),
    (Claim.objects.all(), "service", "A provider has claimed it."),
    (ProviderAccess.objects.all(), "service", "A provider manages it."),
    (Patch.objects.all(), "service", "A provider has sent or drafted a change request for it."),
    (Confirmation.objects.exclude(way=Way.IMPORT), "place__service", VENUE_CONFIRMED),
)
SHARED_MODELS: tuple[type[models.Model], ...] = (Organization, Location)
# Child rows of the shared models, with their foreign key. Edits are tracked for each parent's set as a whole.
SHARED_CHILD_MODELS: tuple[tuple[type[models.Model], str], ...] = (
    (OrganizationIdentifier, "organization_id"),
    (AccessFact, "location_id"),
)


def begin_undo(*, plan: ImportPlan, by: AbstractBaseUser) -> None:
    """Mark the plan as being undone. Raises PlanStateError if it was not applied or is too old."""
    if plan.forgotten_at:
        raise PlanStateError("This import is too old to undo. Its undo log has been deleted.", code="too_old")
    plans = ImportPlan.objects.filter(pk=plan.pk, state__in=(PlanState.APPLIED, PlanState.UNDOING, PlanState.UNDONE))
    if not plans.update(state=PlanState.UNDOING, undone_by=by):
        raise PlanStateError("You can only undo an import that has been applied.", code="not_applied")
    plan.refresh_from_db()


def undo(*, plan: ImportPlan, by: AbstractBaseUser) -> ImportPlan:
    """Undo a plan's rows in reverse order.

    Running it again retries skipped rows, for example after a later import has been undone. Raises PlanStateError if
    the plan was not applied or is too old.
    """
    begin_undo(plan=plan, by=by)
    update_in_batches(plan.rows.filter(outcome=Outcome.NOT_UNDONE), outcome=Outcome.DONE)
    if hasattr(plan, "school_import"):
        # Later imports counted this one's schools as unchanged.
        SchoolImport.objects.filter(plan__gt=plan.pk).update(is_complete=False)
    undoer = _PlanUndoer(plan, by)
    while undoer.next_chunk():
        pass
    undoer.delete_orphans()
    delete_mappings(plan)
    plan.state = PlanState.UNDONE
    plan.undone_at = timezone.now()
    plan.save(update_fields=["state", "undone_at"])
    return plan


def reoffer_skipped_rows(*, plan: ImportPlan, by: AbstractBaseUser) -> None:
    """Include skipped changes in the next import, even if the source has not changed."""
    undoer = _PlanUndoer(plan, by)
    skipped = plan.rows.filter(outcome=Outcome.LEFT)
    for keys in batched(list(skipped.values_list("pk", flat=True)), CHUNK_SIZE):
        with batch_transaction():
            rows = list(skipped.filter(pk__in=keys).select_for_update())
            for row in rows:
                undoer.restore(row)
            PlanRow.objects.bulk_update(rows, ["outcome", "reason"])


class _PlanUndoer:
    def __init__(self, plan: ImportPlan, by: AbstractBaseUser) -> None:
        self.plan = plan
        self.by = by
        self.reason = import_change_reason(UNDONE, plan.source.name, plan.pk)
        # Changes made by this import, or by imports since undone, do not count as later edits.
        undone = plan.source.plans.filter(state=PlanState.UNDONE).values_list("pk", flat=True)
        self.ours = [
            import_change_reason(act, plan.source.name, pk) for pk in (plan.pk, *undone) for act in (IMPORTED, UNDONE)
        ]
        self.ours.append(DATES_CHECKED)
        bulk_changes = ImportPlan.objects.filter(Q(pk=plan.pk) | Q(state=PlanState.UNDONE), source__name=EDITS_SOURCE)
        for pk in bulk_changes.values_list("pk", flat=True):
            self.ours += [bulk_change_reason(pk), bulk_change_reason(pk, undone=True)]
        if plan.is_bulk_change:
            self.reason = bulk_change_reason(plan.pk, undone=True)

    def next_chunk(self) -> bool:
        """Undo the next rows. Return False if none were left."""
        with batch_transaction():
            done = self.plan.rows.filter(outcome=Outcome.DONE).select_for_update()
            rows = list(done.order_by("-pk")[:CHUNK_SIZE])
            changed = self._changed_since(rows)
            for row in rows:
                row.outcome = Outcome.NOT_UNDONE
                row.reason = ""
            adds = [row for row in rows if row.kind == RowKind.ADD and _creates_listing(row)]
            self._delete_added([row for row in adds if self._can_undo(row, changed)])
            for row in rows:
                if row not in adds and self._can_undo(row, changed):
                    self.restore(row)
            undone = [row for row in rows if row.outcome == Outcome.UNDONE]
            with_contacts = {row.service_id for row in undone if row not in adds and _changes_contact_details(row)}
            record_consent_changes(with_contacts)
            record_changes(row.service_id for row in undone if row.service_id not in with_contacts)
            if self.plan.is_bulk_change:
                record_changes(find_affected_listings(row.journal for row in undone))
            PlanRow.objects.bulk_update(rows, ["outcome", "reason"], batch_size=CHUNK_SIZE)
        return bool(rows)

    def _can_undo(self, row: PlanRow, changed: dict[Any, datetime]) -> bool:
        """Return whether the row's records are unedited since the import. If not, set `row.reason`."""
        keys = [row.service_id, *(_key(entry) for entry in row.journal)]
        assert row.done_at is not None
        is_edited = any(at > row.done_at for key in keys if (at := changed.get(key)) is not None)
        if is_edited and not (self.plan.is_bulk_change and is_unaffected_by_later_edits(row)):
            row.reason = CHANGED_SINCE
        elif self.plan.is_bulk_change and _has_confirmed_additions(row):
            row.reason = VENUE_CONFIRMED
        return not row.reason

    def _changed_since(self, rows: list[PlanRow]) -> dict[Any, datetime]:
        """Return when each listing, organisation and location in `rows` was last changed outside this import."""
        services = [row.service_id for row in rows if row.service_id]
        places = list(ServiceAtLocation.history.filter(service_id__in=services).values_list("id", "service_id"))
        changed_at: dict[Any, datetime] = {}
        self._collect_change_times(changed_at, Service, "id", services)
        parts: tuple[type[models.Model], ...] = (*PARTS.values(), School, ServiceTerm, ServiceAtLocation)
        for model in parts:
            self._collect_change_times(changed_at, model, "service_id", services)
        service_by_place = dict(places)
        for name in PLACE_PARTS:
            at_places: dict[Any, datetime] = {}
            self._collect_change_times(at_places, PARTS[name], "service_at_location_id", list(service_by_place))
            for place, at in at_places.items():
                key = service_by_place[place]
                changed_at[key] = max(at, changed_at.get(key, at))
        for model in SHARED_MODELS:
            keys = [_key(entry)[1] for row in rows for entry in row.journal if entry[1] == model._meta.model_name]
            shared: dict[Any, datetime] = {}
            self._collect_change_times(shared, model, "id", keys)
            changed_at |= {(model._meta.model_name, str(key)): at for key, at in shared.items()}
        for model, owner in SHARED_CHILD_MODELS:
            keys = [_key(entry)[1] for row in rows for entry in row.journal if entry[1] == model._meta.model_name]
            history = model.history.filter(id__in=keys)  # type: ignore[attr-defined]  # simple-history's
            owners = dict(history.order_by().values_list("id", owner))
            owned: dict[Any, datetime] = {}
            self._collect_change_times(owned, model, owner, set(owners.values()))
            changed_at |= {(model._meta.model_name, str(key)): owned[at] for key, at in owners.items() if at in owned}
        return changed_at

    def _collect_change_times(
        self, changed_at: dict[Any, datetime], model: type[models.Model], owner: str, keys: Collection[Any]
    ) -> None:
        history = model.history.filter(**{f"{owner}__in": keys})  # type: ignore[attr-defined]  # simple-history's
        # A term merge does not count as an edit, but links recreated by undoing a merge do: the undo log does not
        # know them.
        merged = Q(history_change_reason=MERGED) & ~Q(history_type="+")
        by_others = history.exclude(
            Q(history_change_reason__isnull=False) & (Q(history_change_reason__in=self.ours) | merged)
        )
        for key, at in by_others.order_by().values_list(owner).annotate(Max("history_date")):
            changed_at[key] = max(at, changed_at.get(key, at))

    def _delete_added(self, rows: list[PlanRow]) -> None:
        """Delete added listings, unless other records now depend on them."""
        keys = [row.service_id for row in rows if row.service_id]
        others = SourceRecord.objects.filter(service_id__in=keys).exclude(source=self.plan.source.name)
        relied_on = dict.fromkeys(others.values_list("service_id", flat=True), "Another source lists it too.")
        for queryset, owner, message in DEPENDENT_RECORDS:
            dependents = queryset.filter(**{f"{owner}__in": keys}).order_by()
            relied_on = dict.fromkeys(dependents.values_list(owner, flat=True), message) | relied_on
        deletable: list[UUID] = []
        for row in rows:
            if row.service_id in relied_on:
                row.reason = relied_on[row.service_id]
            elif row.service_id:
                deletable.append(row.service_id)
                row.outcome = Outcome.UNDONE
        try:
            with transaction.atomic():
                Service.objects.filter(pk__in=deletable).delete()
        except ProtectedError:
            for row in rows:
                if row.service_id in deletable:
                    row.outcome = Outcome.NOT_UNDONE
                    row.reason = "Another record refers to one of these listings."

    def restore(self, row: PlanRow) -> None:
        """Revert one row's changes in a savepoint, recording the reason if that fails."""
        try:
            with transaction.atomic():
                self._replay_undo_log(row)
            row.outcome = Outcome.UNDONE
        except ConfidentialAddressError:
            row.reason = (
                "The address is now confidential, and undoing the import would reveal it. Edit the listing instead."
            )
        except (DataError, IntegrityError, ProtectedError, MissingRowError):
            row.reason = "A venue or organisation that it used before the import has been deleted."

    def _replay_undo_log(self, row: PlanRow) -> None:
        created: dict[type[models.Model], list[Any]] = defaultdict(list)
        removed: dict[type[models.Model], list[models.Model]] = defaultdict(list)
        changed: dict[type[models.Model], dict[str, dict[str, Any]]] = defaultdict(dict)
        for operation, name, *payload in row.journal:
            model = apps.get_model("localoffer", name)
            if operation == "made" and model not in SHARED_MODELS:
                created[model].append(payload[0])
            elif operation == "removed":
                removed[model].append(model(**parse_values(model, payload[0])))
            elif operation == "changed":
                # The earliest entry for a field holds its value before the import.
                changed[model][str(payload[0])] = parse_values(model, payload[1]) | changed[model].get(
                    str(payload[0]), {}
                )
        _check_confidential_addresses(
            created[ServiceAtLocation], removed[ServiceAtLocation], changed.get(ServiceAtLocation, {})
        )
        deletion_order: list[type[models.Model]] = [*reversed(WRITE_ORDER), Confirmation, SourceRecord]
        for model in deletion_order:
            if created[model]:
                self._delete(model._default_manager.filter(pk__in=created[model]))
        history_options: dict[str, Any] = {"reason": self.reason, "by": self.by}
        removed[ServiceTerm] = _missing_links([*removed[ServiceTerm], *_links_lost_to_merge(row, created[ServiceTerm])])
        removed[AccessFact] = [*resolve_merged_points(removed[AccessFact])]
        for model in WRITE_ORDER:
            if removed[model]:
                create_with_history(removed[model], **history_options)
        for model, values in changed.items():
            self._restore_values(model, values, history_options)

    def _delete(self, rows: models.QuerySet[Any]) -> None:
        if not self.plan.is_bulk_change:
            rows.delete()
        elif rows:
            delete_with_history(list(rows), reason=self.reason, by=self.by)

    def _restore_values(
        self, model: type[models.Model], values: dict[str, dict[str, Any]], history_options: dict[str, Any]
    ) -> None:
        rows = {str(row.pk): row for row in model._default_manager.filter(pk__in=values)}
        if rows.keys() != values.keys():
            raise MissingRowError("A row to restore has been deleted.", code="missing_row")
        for key, old in values.items():
            for name, value in old.items():
                # An address that the import made confidential stays confidential.
                is_confidential = name == "mask_exact_address" and getattr(rows[key], name)
                setattr(rows[key], name, is_confidential or value)
        if model is AccessFact:
            resolve_merged_points(rows.values())
        names = sorted({name for old in values.values() for name in old})
        if hasattr(model, "history"):
            update_with_history(list(rows.values()), names, **history_options)
        else:
            model._default_manager.bulk_update(rows.values(), names)

    def delete_orphans(self) -> None:
        """Delete the organisations and locations that the import created, if they are now unused."""
        created: dict[str, set[str]] = {model._meta.model_name or "": set() for model in SHARED_MODELS}
        for journal in self.plan.rows.filter(outcome=Outcome.UNDONE).values_list("journal", flat=True).iterator():
            for entry in journal:
                if entry[0] == "made" and entry[1] in created:
                    created[entry[1]].add(entry[2])
        unused: tuple[tuple[type[models.Model], models.QuerySet[Any]], ...] = (
            (Location, Location.objects.filter(services=None)),
            (Organization, Organization.objects.filter(services=None, locations=None)),
        )
        for shared, queryset in unused:
            for keys in batched(sorted(created[shared._meta.model_name or ""]), CHUNK_SIZE):
                with batch_transaction():
                    changed: dict[Any, datetime] = {}
                    self._collect_change_times(changed, shared, "id", keys)
                    queryset.filter(pk__in=keys).exclude(pk__in=list(changed)).delete()


class MissingRowError(ActionError):
    """A row to be restored has been deleted."""


class ConfidentialAddressError(ActionError):
    """Undoing would move a listing from a confidential address to a public one."""


def _check_confidential_addresses(
    created: Collection[Any], removed: Iterable[Any], changed: dict[str, dict[str, Any]]
) -> None:
    """Raise ConfidentialAddressError if reverting these venue changes would reveal an address."""
    before = {key: old["location_id"] for key, old in changed.items() if "location_id" in old}
    now = ServiceAtLocation.objects.filter(pk__in=[*created, *before]).values_list("location_id", flat=True)
    if would_reveal_address(now=now, then=[*before.values(), *(at.location_id for at in removed)]):
        raise ConfidentialAddressError("Undoing would reveal a confidential address.", code="confidential_address")


def _links_lost_to_merge(row: PlanRow, created: Collection[Any]) -> list[ServiceTerm]:
    """Return term links from before the import that a later merge dropped in favour of a link the import created."""
    if not created or row.done_at is None:
        return []
    return [
        link for link in links_dropped_by_merges(service=row.service_id, moment=row.done_at) if link.pk not in created
    ]


def _missing_links(links: list[Any]) -> list[models.Model]:
    """Map `links` to their current terms and return those that do not exist yet."""
    existing = ServiceTerm.objects.filter(service__in=[link.service_id for link in links]).order_by()
    pairs = set(existing.values_list("service", "term"))
    return [link for link in resolve_merged_links(links) if (link.service_id, link.term_id) not in pairs]


def _has_confirmed_additions(row: PlanRow) -> bool:
    places = [entry[2] for entry in row.journal if entry[:2] == ["made", "serviceatlocation"]]
    facts = [entry[2] for entry in row.journal if entry[:2] == ["made", "accessfact"]]
    return Confirmation.objects.filter(Q(place__in=places) | Q(access_fact__in=facts)).exists()


def _changes_contact_details(row: PlanRow) -> bool:
    return "email" in row.taken_keys or any(entry[1] in ("contact", "phone") for entry in row.journal)


def _creates_listing(row: PlanRow) -> bool:
    return any(entry[:2] == ["made", "service"] for entry in row.journal)


def _key(entry: list[Any]) -> tuple[str, str]:
    """Return the (model name, primary key) of an undo log entry."""
    return entry[1], str(entry[2].get("id") if entry[0] == "removed" else entry[2])

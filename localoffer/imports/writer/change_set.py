"""Collect a batch's pending writes, leaving out those that would overwrite a person's edit without approval."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from itertools import zip_longest
from typing import Any
from uuid import UUID

from django.db import models

from localoffer.imports.types import Listing, Values
from localoffer.imports.writer.stored_rows import PARENT_FIELDS, StoredRows, group_by
from localoffer.listings.diff import Difference, field_label, field_values, format_rows, format_schedules, format_value
from localoffer.listings.edits.undo_log import Changed, Created, Entry, Removed
from localoffer.listings.provenance import WHOLE, get_manually_cancelled_dates
from localoffer.models import Confirmation, Contact, Schedule, ServiceTerm
from localoffer.models.services.availability import WAIT_FIELDS

ADDED = "added"
CHANGED = "changed"
UNCHANGED = "unchanged"
EDITED_LOCALLY = "Checked or edited locally"


@dataclass(frozen=True, slots=True)
class ReviewChoices:
    """An editor's choices for one listing.

    `accepted` maps each accepted difference to the old value that the editor saw. `skipped` holds the rejected keys, and
    `overridden` those accepted despite a local edit or confirmation.
    """

    accepted: Mapping[str, str] = field(default_factory=dict)
    skipped: frozenset[str] = frozenset()
    overridden: frozenset[str] = frozenset()


@dataclass(slots=True)
class ComparisonResult:
    """The result of comparing an incoming listing with the stored one."""

    listing: Listing
    is_new: bool = False
    is_written: bool = False
    # A description of the local confirmation, if there is one.
    confirmed: str = ""
    differences: list[Difference] = field(default_factory=list)
    # Fields that were neither applied nor skipped by an editor. The next import compares them again.
    pending: set[str] = field(default_factory=set)
    # Accepted fields that were not applied, because they were edited after the preview.
    stale_fields: list[str] = field(default_factory=list)
    # Whether an address was made confidential in addition to the accepted changes.
    is_hidden: bool = False
    # Whether the source has just hidden a listing that was public.
    is_unpublished: bool = False
    journal: list[Entry] = field(default_factory=list)
    previous_digests: dict[str, str] | None = None

    @property
    def is_reportable(self) -> bool:
        return self.is_new or self.is_written or bool(self.differences)

    @property
    def outcome(self) -> str:
        if self.is_new:
            return ADDED
        return CHANGED if self.is_written else UNCHANGED


class ChangeSet:
    """Rows to create, update and delete. Each difference is recorded on `current`, the listing being compared."""

    current: ComparisonResult

    def __init__(
        self, stored: StoredRows, *, digests: dict[str, dict[str, str]], reviewed: Mapping[str, ReviewChoices]
    ) -> None:
        self.stored = stored
        self.digests = digests
        self.reviewed = reviewed
        self.new: dict[type[models.Model], list[models.Model]] = defaultdict(list)
        self.altered: dict[type[models.Model], dict[Any, models.Model]] = defaultdict(dict)
        self.fields: dict[type[models.Model], set[str]] = defaultdict(set)
        self.deleted: dict[type[models.Model], list[models.Model]] = defaultdict(list)
        self.confirmations: list[Confirmation] = []
        self.touched_places: set[UUID] = set()

    def should_apply(self, key: str, label: str, old: str, new: str, guard: str) -> bool:
        """Record a difference and return whether to apply it."""
        result = self.current
        result.differences.append(Difference(key, label, old, new, guard))
        choice = self.reviewed.get(result.listing.source_id)
        if choice is None:
            accepted = not guard
        else:
            accepted = choice.accepted.get(key) == old and (not guard or key in choice.overridden)
            if key in choice.accepted and not accepted:
                result.stale_fields.append(label)
        if not accepted and not (choice and key in choice.skipped):
            result.pending.add(key if key in self.digests[result.listing.source_id] else key.split(".")[0])
        return accepted

    def should_apply_children(
        self, model: type[models.Model], parent: models.Model, key: str, label: str, old: str, new: str, guard: str = ""
    ) -> bool:
        """Like `should_apply()`, for a parent's whole set of child rows."""
        if parent._state.adding:
            return True
        guard = guard or self.current.confirmed
        if WHOLE in self.stored.edited_children[model, f"{PARENT_FIELDS[type(parent)]}_id"].get(parent.pk, ()):
            guard = guard or EDITED_LOCALLY
        if model is Schedule and self.current.listing.id in self.stored.with_checked_dates:
            guard = guard or EDITED_LOCALLY
        return self.should_apply(key, label, old, new, guard)

    def get_guard(self, row: models.Model, name: str) -> str:
        """Return the reason a field needs an editor's approval to overwrite, or an empty string."""
        model_field = row._meta.get_field(name)
        if not getattr(model_field, "editable", True):
            return ""
        # A wait is one fact, so an edit to any part of it protects the rest.
        names = WAIT_FIELDS if name in WAIT_FIELDS else (name,)
        edited = self.stored.edited_fields.get(type(row), {}).get(row.pk, ())
        is_edited = any(field in edited for field in names)
        return self.current.confirmed or (EDITED_LOCALLY if is_edited else "")

    def assign(self, row: models.Model, values: Values, *, under: str = "", about: str = "") -> None:
        """Set the changed values that are unguarded or approved."""
        if row._state.adding:
            self.set_values(row, values)
            return
        accepted = {}
        for name, value in values.items():
            current = getattr(row, name)
            if current == value:
                continue
            model_field = row._meta.get_field(name)
            assert isinstance(model_field, models.Field)
            old = format_value(current, model_field)
            new = format_value(value, model_field)
            if self.should_apply(
                under + name, about + field_label(type(row), name), old, new, self.get_guard(row, name)
            ):
                accepted[name] = value
        self.set_values(row, accepted)

    def set_values(self, row: models.Model, values: Values, *, if_written: bool = False) -> None:
        """Set changed values unconditionally. With `if_written`, only if the listing has other changes."""
        differing = {name: value for name, value in values.items() if getattr(row, name) != value}
        if not differing or (if_written and not (self.current.is_written or self.current.is_new)):
            return
        old = {name: getattr(row, name) for name in differing}
        for name, value in differing.items():
            setattr(row, name, value)
        self.current.is_written = True
        if not row._state.adding:
            self.altered[type(row)][row.pk] = row
            self.fields[type(row)] |= differing.keys()
            self.current.journal.append(Changed(row, old))

    def create(self, row: models.Model, *, on: models.Model | None = None) -> None:
        """Queue a new row. A child of a new parent `on` needs no undo log entry of its own."""
        self.new[type(row)].append(row)
        self.current.is_written = True
        if on is None or not on._state.adding:
            self.current.journal.append(Created(row))

    def remove(self, row: models.Model) -> None:
        self.deleted[type(row)].append(row)
        self.current.is_written = True
        self.current.journal.append(Removed(row))

    def sync(
        self,
        model: type[models.Model],
        parent: models.Model,
        stored: list[Any],
        wanted: list[Values],
        *,
        under: str,
        about: str = "",
    ) -> bool:
        """Update the children of `parent` to match `wanted`, reusing rows. Return whether anything changed."""
        key = "term_id" if model is ServiceTerm else "oruk_id"
        pairs = list(_pair_rows(stored, wanted, key if hasattr(model, key) else ""))
        if all(
            existing is not None
            and values is not None
            and all(getattr(existing, name) == value for name, value in values.items())
            for existing, values in pairs
        ):
            return False
        noun = "categories" if model is ServiceTerm else str(model._meta.verbose_name_plural)
        plural = about + noun
        label = plural[:1].upper() + plural[1:]
        if not parent._state.adding:
            old, new = _format_children(model, stored, wanted)
            if not self.should_apply_children(model, parent, under, label, old, new):
                return False
        for existing, values in pairs:
            if values is None:
                self.remove(existing)
            elif existing is None:
                self.create(model(**{PARENT_FIELDS[type(parent)]: parent}, **values), on=parent)
            else:
                self.set_values(
                    existing, values | _reset_consent(existing, values) | _preserve_cancellations(existing, values)
                )
        return True


def _format_children(model: type[models.Model], stored: list[Any], wanted: list[Values]) -> tuple[str, str]:
    if model is Schedule:
        return format_schedules(stored), format_schedules(Schedule(**values) for values in wanted)
    return format_rows(model, map(field_values, stored)), format_rows(model, wanted)


def _reset_consent(row: models.Model, values: Values) -> Values:
    """Return values that reset consent and `is_personal` when a contact's name changes."""
    is_another = isinstance(row, Contact) and row.name != values["name"]
    is_personal = values.get("is_personal", False)
    return {"is_personal": is_personal, "agreed_on": None, "agreed_with": ""} if is_another else {}


def _preserve_cancellations(row: models.Model, values: Values) -> Values:
    """Keep dates that a person cancelled, whatever the source says, so that families do not turn up for nothing."""
    if not isinstance(row, Schedule) or set(row.except_dates or ()) <= set(values.get("except_dates", ())):
        return {}
    return {"except_dates": sorted({*values.get("except_dates", ()), *get_manually_cancelled_dates(row)})}


def _pair_rows(stored: list[Any], wanted: list[Values], key: str) -> Iterable[tuple[Any, Values | None]]:
    """Pair stored rows with incoming values by `key`, or by position if there is none."""
    if not key:
        yield from zip_longest(stored, wanted)
        return
    # Some sources reuse an ID, so rows with the same key are paired in order.
    by_key = group_by(stored, key)
    for values in wanted:
        same = by_key[values[key]]
        yield same.pop(0) if same else None, values
    for rows in by_key.values():
        yield from ((row, None) for row in rows)

"""Collect a batch's pending writes, leaving out those that would overwrite a person's edit without approval."""

from collections import defaultdict
from collections.abc import Iterable, Mapping
from itertools import zip_longest
from typing import Any
from uuid import UUID

from django.db import models

from localoffer.imports.diff import Difference, field_label, format_rows, format_value, field_values
from localoffer.imports.types import Values
from localoffer.imports.writer.results import Found, Reviewed
from localoffer.imports.writer.stored_rows import StoredRows, group_by
from localoffer.imports.writer.undo_log import Changed, Made, Removed
from localoffer.listings.provenance import WHOLE, cancelled_by_a_person
from localoffer.models import Confirmation, Contact, Schedule

BY_HAND = "Checked or edited locally"

Parent = tuple[str, Any]


class ChangeSet:
    """Rows to create, update and delete. Each difference is recorded on `current`, the listing being compared."""

    current: Found

    def __init__(
        self, stored: StoredRows, *, said: dict[str, dict[str, str]], reviewed: Mapping[str, Reviewed]
    ) -> None:
        self.stored = stored
        self.said = said
        self.reviewed = reviewed
        self.new: dict[type[models.Model], list[models.Model]] = defaultdict(list)
        self.altered: dict[type[models.Model], dict[Any, models.Model]] = defaultdict(dict)
        self.fields: dict[type[models.Model], set[str]] = defaultdict(set)
        self.leaving: list[models.Model] = []
        self.confirmations: list[Confirmation] = []
        self.touched_places: set[UUID] = set()

    def may(self, key: str, label: str, old: str, new: str, guard: str) -> bool:
        """Whether a difference is taken, which is noted either way."""
        found = self.current
        found.differences.append(Difference(key, label, old, new, guard))
        choice = self.reviewed.get(found.listing.source_id)
        if choice is None:
            takes = not guard
        else:
            takes = choice.takes.get(key) == old and (not guard or key in choice.though_guarded)
            if key in choice.takes and not takes:
                found.overtaken.append(label)
        if not takes and not (choice and key in choice.left):
            found.waiting.add(key if key in self.said[found.listing.source_id] else key.split(".")[0])
        return takes

    def may_part(
        self,
        model: type[models.Model],
        owner: str,
        parent: models.Model,
        key: str,
        label: str,
        old: str,
        new: str,
        *,
        guard: str = "",
    ) -> bool:
        """The same of a part as a whole."""
        if parent._state.adding:
            return True
        guard = guard or self.current.confirmed
        if WHOLE in self.stored.hands_on_parts[model, owner].get(parent.pk, ()):
            guard = guard or BY_HAND
        return self.may(key, label, old, new, guard)

    def guard(self, row: models.Model, name: str) -> str:
        """Why a field is left unless an editor takes it."""
        model_field = row._meta.get_field(name)
        if not getattr(model_field, "editable", True):
            return ""
        return self.current.confirmed or (
            BY_HAND if name in self.stored.hands.get(type(row), {}).get(row.pk, ()) else ""
        )

    def assign(self, row: models.Model, values: Values, *, under: str = "", about: str = "") -> None:
        """Set what differs, as far as nothing guards it."""
        if row._state.adding:
            self.put(row, values)
            return
        taken = {}
        for name, value in values.items():
            held = getattr(row, name)
            if held == value:
                continue
            model_field = row._meta.get_field(name)
            assert isinstance(model_field, models.Field)
            old, new = format_value(held, model_field), format_value(value, model_field)
            if self.may(under + name, about + field_label(type(row), name), old, new, self.guard(row, name)):
                taken[name] = value
        self.put(row, taken)

    def put(self, row: models.Model, values: Values, *, if_written: bool = False) -> None:
        """Set what differs; `if_written` only where something else of the listing is written too."""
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

    def make(self, row: models.Model, *, on: models.Model | None = None) -> None:
        """A new row; what hangs on another new one goes with it."""
        self.new[type(row)].append(row)
        self.current.is_written = True
        if on is None or not on._state.adding:
            self.current.journal.append(Made(row))

    def remove(self, row: models.Model) -> None:
        self.leaving.append(row)
        self.current.is_written = True
        self.current.journal.append(Removed(row))

    def sync(
        self,
        model: type[models.Model],
        parent: Parent,
        held: list[Any],
        wanted: list[Values],
        *,
        under: str,
        about: str = "",
        key: str = "oruk_id",
    ) -> bool:
        """Bring the parts of `parent` to what is wanted, keeping each that stays; whether any differs."""
        pairs = list(_matched(held, wanted, key if hasattr(model, key) else ""))
        if all(
            existing is not None
            and values is not None
            and all(getattr(existing, name) == value for name, value in values.items())
            for existing, values in pairs
        ):
            return False
        owner = f"{parent[0]}_id"
        words = about + str(model._meta.verbose_name_plural)
        label = words[:1].upper() + words[1:]
        if not parent[1]._state.adding and not self.may_part(
            model,
            owner,
            parent[1],
            under,
            label,
            format_rows(model, map(field_values, held)),
            format_rows(model, wanted),
        ):
            return False
        for existing, values in pairs:
            if values is None:
                self.remove(existing)
            elif existing is None:
                self.make(model(**{parent[0]: parent[1]}, **values), on=parent[1])
            else:
                self.put(existing, values | _asked_again(existing, values) | _cancelled_still(existing, values))
        return True


def _asked_again(row: models.Model, values: Values) -> Values:
    """Who takes the place of a person agreed to nothing yet, and a team that does is nobody's own."""
    is_another = isinstance(row, Contact) and row.name != values["name"]
    is_personal = values.get("is_personal", False)
    return {"is_personal": is_personal, "agreed_on": None, "agreed_with": ""} if is_another else {}


def _cancelled_still(row: models.Model, values: Values) -> Values:
    """What a person cancelled is no session, whatever else its source says of the time: families would come for nothing."""
    if not isinstance(row, Schedule) or set(row.except_dates or ()) <= set(values.get("except_dates", ())):
        return {}
    return {"except_dates": sorted({*values.get("except_dates", ()), *cancelled_by_a_person(row)})}


def _matched(held: list[Any], wanted: list[Values], key: str) -> Iterable[tuple[Any, Values | None]]:
    """Pairs of what is held and what is wanted in its place: by `key`, or else by position."""
    if not key:
        yield from zip_longest(held, wanted)
        return
    # Some sources give several parts one id: these are told apart by their order.
    by_key = group_by(held, key)
    for values in wanted:
        same = by_key[values[key]]
        yield same.pop(0) if same else None, values
    for rows in by_key.values():
        yield from ((row, None) for row in rows)

"""Timeline lines, and the field changes shown with them, such as “place: from “Room 2” to “Council House””.

A row's simple-history records cover rows that are not in the ledger, and personal data, which it holds only as digests.
"""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime, time
from typing import Any

from django.contrib.auth import get_user_model
from django.db.models import DateTimeField, Field, ForeignKey, Model, TimeField

from governance.core.ledger.canonical_json import canonical
from governance.core.ledger.serializers import subject_of
from governance.meetings.minutes import minutes_text
from governance.models.base import Ledgered
from signpost.comparison.changes import Words
from signpost.comparison.wording import words_between
from signpost.dates import format_date_time, format_time

# Texts longer than this are shown as a word diff.
WORD_DIFF_THRESHOLD = 60
BLANK = "blank"


@dataclass(frozen=True, slots=True)
class FieldChange:
    """One field's label and its old and new values. For a long text, `words` holds a word diff."""

    label: str
    before: str
    after: str
    words: tuple[Words, ...] = ()

    @property
    def sentence(self) -> str:
        return f"{self.label}: from “{self.before}” to “{self.after}”"


@dataclass(frozen=True, slots=True)
class Line:
    """One event in a timeline. `seq` is its ledger entry number, or 0 if it is not from the ledger."""

    seq: int
    at: datetime
    sentence: str
    why: str = ""
    subject: str = ""
    changes: tuple[FieldChange, ...] = ()


class RelatedNames:
    """Display names of related ledgered rows, loaded with one query for each model.

    Other rows, such as pages and revisions, are shown by ID, because their titles may be hidden from the reader.
    """

    def __init__(self, states: Iterable[tuple[type[Model], dict[str, Any]]]) -> None:
        pks_by_model: dict[type[Model], set[Any]] = defaultdict(set)
        for model, row in states:
            for field in model._meta.concrete_fields:
                if not isinstance(field, ForeignKey) or not isinstance(row.get(field.attname), int):
                    continue
                if issubclass(field.related_model, Ledgered):
                    pks_by_model[field.related_model].add(row[field.attname])
        self._names = {
            model: {row.pk: str(row) for row in model._base_manager.filter(pk__in=pks).select_related()}
            for model, pks in pks_by_model.items()
        }

    def of(self, field: ForeignKey, pk: Any) -> str:
        return self._names.get(field.related_model, {}).get(pk, f"number {pk}")


def diff_rows(
    model: type[Model], before: dict[str, Any], after: dict[str, Any], names: RelatedNames
) -> tuple[FieldChange, ...]:
    """Return the fields that differ between two recorded states of a row.

    Derived fields are ignored, as are fields that one state lacks because a migration added or removed them.
    """
    changes = []
    for field in model._meta.concrete_fields:
        name = field.column
        if field.editable and name in before and name in after and canonical(before[name]) != canonical(after[name]):
            changes.append(_build_change(field, before[name], after[name], names))
    return tuple(changes)


def _build_change(field: Field, before: Any, after: Any, names: RelatedNames) -> FieldChange:
    label = str(field.verbose_name)
    old, new = (display_value(field, value, names) for value in (before, after))
    is_long = min(len(old), len(new)) > WORD_DIFF_THRESHOLD
    return FieldChange(label, old, new, words_between(old, new) if is_long else ())


def display_value(field: Field, value: Any, names: RelatedNames) -> str:
    """Format a recorded value for display."""
    if value is None or value == "" or value == [] or value == {}:
        return BLANK
    if isinstance(value, dict) and set(value) == {"salted"}:
        return "personal data (not stored in the audit trail)"
    if isinstance(field, ForeignKey):
        return names.of(field, value)
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(field, DateTimeField):
        return format_date_time(datetime.fromisoformat(str(value)))
    if isinstance(field, TimeField):
        return format_time(time.fromisoformat(str(value)))
    if field.choices:
        return str(dict(field.flatchoices).get(value, value))
    if isinstance(value, dict) and set(value) == {"sha256"}:
        return f"text with the hash {value['sha256'][:12]}"
    if isinstance(value, list) and all(isinstance(row, dict) for row in value):
        return "; ".join(", ".join(str(part) for part in row.values() if part) for row in value)
    text = canonical(value).decode() if isinstance(value, list | dict) else str(value)
    return minutes_text.to_plain_text(text)


_UNKNOWN_USER = "The system or an unknown user"
# Keyed by simple-history's `history_type`.
VERBS = {"+": "added", "~": "edited", "-": "deleted"}


def list_history_lines(row: Model) -> list[Line]:
    """Return a line for each change, oldest first."""
    history: Any = getattr(row, "history", None)
    if history is None:
        return []
    records = list(history.order_by("history_id"))
    columns = [field.attname for field in row._meta.concrete_fields if field.editable or field.primary_key]
    states = [{name: _serialize(getattr(record, name)) for name in columns} for record in records]
    names = RelatedNames((type(row), state) for state in states)
    people = _user_names(records)
    result = []
    for number, record in enumerate(records):
        changes = diff_rows(type(row), states[number - 1], states[number], names) if number else ()
        sentence = f"{people.get(record.history_user_id, _UNKNOWN_USER)} {VERBS[record.history_type]} {row}."
        result.append(
            Line(0, record.history_date, sentence, record.history_change_reason or "", subject_of(row), changes)
        )
    return result


def name_user(user: Any) -> str:
    return (user.get_full_name() or str(user)) if user else _UNKNOWN_USER


def _serialize(value: Any) -> Any:
    return value.isoformat() if hasattr(value, "isoformat") else value


def _user_names(records: list[Any]) -> dict[int, str]:
    accounts = get_user_model().objects.filter(pk__in={record.history_user_id for record in records})
    return {user.pk: name_user(user) for user in accounts}

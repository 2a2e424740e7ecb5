"""Describe a listing’s values, and the differences between them, for editors."""

from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass
from datetime import date, time
from decimal import Decimal
from typing import Any

from django.db import models
from django.utils.formats import date_format

from localoffer.models import Schedule, Term
from localoffer.schedules.descriptions import describe_pattern, describe_season, one_off_day
from localoffer.schedules.session_notes import get_full_description, get_full_texts
from signpost.dates import format_date, format_hours

MAX_DISPLAY_LENGTH = 2_000
HIDDEN_FIELDS = ("oruk_id", "id", "time_check", "is_unsure", "is_from_contact", "stated_as")


@dataclass(frozen=True, slots=True)
class Difference:
    """A changed field. `guard` is the reason it needs an editor's approval, or empty if it does not."""

    key: str
    label: str
    old: str
    new: str
    guard: str = ""

    def to_json(self) -> dict[str, Any]:
        """Return the JSON stored in a plan row. A difference is accepted by default unless it is guarded."""
        return asdict(self) | {"taken": not self.guard}


def field_label(model: type[models.Model], field: str) -> str:
    label = str(model._meta.get_field(field).verbose_name)  # type: ignore[union-attr]  # a column's
    return label[:1].upper() + label[1:]


def format_value(value: Any, field: models.Field | None = None) -> str:
    if value in (None, "", [], {}):
        return ""
    choices = getattr(field, "among", None) or (field.flatchoices if field is not None else ())
    labels = {str(code): str(label) for code, label in choices}
    match value:
        case bool():
            text = "Yes" if value else "No"
        case date():
            text = date_format(value, "j F Y")
        case time():
            text = value.strftime("%H:%M")  # compared with the text in stored plans
        case float() | Decimal():
            text = f"{value:g}" if isinstance(value, float) else str(value)
        case list():
            text = ", ".join(
                format_value(item) if isinstance(item, dict) else labels.get(str(item), str(item)) for item in value
            )
        case dict():
            text = ", ".join(f"{name}: {format_value(inner)}" for name, inner in value.items())
        case _:
            text = labels.get(str(value), str(value))
    return text if len(text) <= MAX_DISPLAY_LENGTH else f"{text[:MAX_DISPLAY_LENGTH]} …"


def format_rows(model: type[models.Model], rows: Iterable[Mapping[str, Any]]) -> str:
    """Format a listing's child rows, one per line."""
    rows = list(rows)
    keys = {
        row.get(field.attname) for field in model._meta.concrete_fields if field.related_model is Term for row in rows
    }
    terms = Term.everything.in_bulk(keys - {None})
    return "\n".join(_line(model, row, terms) for row in rows)


def format_schedules(schedules: Iterable[Schedule]) -> str:
    """Format schedules as families read them, one per line."""
    lines = []
    for schedule in schedules:
        parts = [*describe_session(schedule), get_full_texts(schedule)["attending_type"], schedule.schedule_link]
        parts += [f"cancelled on {format_date(date.fromisoformat(day))}" for day in schedule.except_dates or ()]
        lines.append(", ".join(filter(None, parts)))
    return "\n".join(lines)


def describe_session(session: Schedule) -> list[str]:
    hours = format_hours(session.opens_at, session.closes_at)
    if day := one_off_day(session):
        return [format_date(day), hours, get_full_description(session), session.notes]
    parts = [describe_pattern(session), hours, describe_season(session)]
    if first_day := session.dtstart or session.valid_from:
        parts.append(f"from {format_date(first_day)}")
    if session.valid_to:
        parts.append(f"until {format_date(session.valid_to)}")
    return [*parts, get_full_description(session), session.notes]


def field_values(row: models.Model) -> dict[str, Any]:
    return {field.attname: getattr(row, field.attname) for field in row._meta.concrete_fields}


def _line(model: type[models.Model], row: Mapping[str, Any], terms: Mapping[Any, Term]) -> str:
    parts = []
    for field in model._meta.concrete_fields:
        if field.related_model is Term:
            parts += [str(terms[key])] if (key := row.get(field.attname)) else []
        elif (
            not field.is_relation
            and field.name not in HIDDEN_FIELDS
            and (text := format_value(row.get(field.name), field))
        ):
            parts.append(
                text if field.name in ("name", "question", "answer", "number") else f"{field.verbose_name} {text}"
            )
    return ", ".join(parts)

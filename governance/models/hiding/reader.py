"""Redact rows as they are loaded.

Withheld or erased text is replaced with a notice, as are repeats of it in rows of the same meeting or edition. A
public request redacts every row, however it was fetched (`as_the_public`). The admin redacts according to the
officer's rights (`as_officer`).
"""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cached_property, partial
from typing import Any

from django.db.models import Q
from django.db.models.query import ModelIterable

from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS, SLUG_COLUMN, WITHHELD
from governance.models.hiding.context import get_redactor, officer_reader, public_reader, unredacted
from governance.models.hiding.hidden import Hidden, withheld_from_all
from governance.models.hiding.indicators import hide_indicators, hide_small_counts
from governance.models.hiding.kinds import KINDS
from governance.models.hiding.matching import has_letters
from governance.models.hiding.related_rows import repeat_scopes
from signpost.blocks.raw_data import map_strings
from signpost.database.erasure import ERASED


class Redactor:
    """A redactor for the public. It loads what is hidden once and applies it to each row."""

    @cached_property
    def hidden(self) -> Hidden:
        with unredacted():
            return withheld_from_all()

    def redact(self, row: Any) -> Any:
        """Replace the row's withheld text with notices. The row can no longer be saved."""
        if row.__dict__.get("_read_as") is self or not self.hidden:
            return row
        row._read_as = self
        kind = str(row._meta.model_name)
        subject = f"{kind}:{row.pk}"
        parts = self.hidden.parts.get(subject, {})
        row.is_withheld = "" in parts
        for column in PUBLIC_TEXT_COLUMNS.get(kind, ()):
            if (text := row.__dict__.get(column)) and (read := self._read(row, subject, column, text)) != text:
                set_redacted(row, column, read)
        for column in KINDS[kind].computed:
            value = row.__dict__.get(column)
            read = map_strings(value, partial(self._redact_repeats, row))
            if read != value:
                set_redacted(row, column, read)
        return row

    def redact_file_text(self, row: Any, text: str) -> str:
        """Return the text of the row's file, with notices where it repeats withheld text."""
        return self._redact_repeats(row, text)

    def address(self, row: Any) -> str:
        """Return the row's slug, or a neutral one if it would reveal withheld text."""
        slug = str(stored_value(row, SLUG_COLUMN))
        parts = self.hidden.parts.get(f"{row._meta.model_name}:{row.pk}", {})
        is_withheld = any(part in parts for part in ("", "title", SLUG_COLUMN))
        is_withheld = is_withheld or any(
            matcher.is_in_slug(slug, lambda: _cached_scopes(row)) for matcher in self.hidden.copies
        )
        return neutral_slug(row) if is_withheld and has_letters(slug) else slug

    def _read(self, row: Any, subject: str, column: str, text: str) -> str:
        if column == SLUG_COLUMN:
            # Keep a slug that was already neutralised for this reader, even if nothing is withheld.
            address = self.address(row)
            return text if address == stored_value(row, SLUG_COLUMN) else address
        parts = self.hidden.parts.get(subject, {})
        notice = parts.get(column) or parts.get("")
        if subject in self.hidden.erased:
            text = text.replace(ERASED, self.hidden.erased[subject])
            if row.__dict__[column] == ERASED:
                return _marked_up(column, text)
        if notice:
            return _marked_up(column, notice)
        if column == "html":
            text = hide_indicators(text, self.hidden.indicators)
            text = hide_small_counts(text, self.hidden.late_counts)
        return self._redact_repeats(row, text)

    def _redact_repeats(self, row: Any, text: str) -> str:
        for matcher in self.hidden.copies:
            if matcher.is_repeated_in(text, lambda: _cached_scopes(row)):
                text = matcher.replace_in(text)
        return text


def neutral_slug(row: Any) -> str:
    """Return a slug that reveals nothing, such as `document-3`."""
    return f"{row._meta.model_name}-{row.pk}"


def _marked_up(column: str, notice: str) -> str:
    return f"<p>{notice}</p>" if column == "html" else notice


# The current admin user's redactor, which `unredacted()` leaves in place. It tells what the user's forms showed.
_editor: ContextVar[Any] = ContextVar("governance_editor", default=None)


def set_redacted(row: Any, column: str, read: Any) -> None:
    """Set a column's displayed value, keeping the stored value for `stored_value()`."""
    row.__dict__.setdefault("_held", {}).setdefault(column, row.__dict__[column])
    setattr(row, column, read)


@contextmanager
def as_officer(reading: Any) -> Iterator[None]:
    """Redact every row loaded in this block according to an officer's rights."""
    token = officer_reader.set(reading)
    editor = _editor.set(reading)
    try:
        yield
    finally:
        officer_reader.reset(token)
        _editor.reset(editor)


def restore_redacted_text(row: Any) -> list[str]:
    """Put back the stored text wherever the current admin user's form returned what it showed in place of that text.

    Return the columns that they edited around a notice, which cannot be merged with the stored text.
    """
    editor = _editor.get()
    if editor is None or row._state.adding or not (editor.hidden or editor.rights.wholly):
        return []
    with unredacted():
        shown = editor.redact(type(row)._base_manager.get(pk=row.pk))
    edited = []
    for column, stored in shown.__dict__.get("_held", {}).items():
        text = getattr(row, column)
        if column == SLUG_COLUMN or text == stored:
            continue
        if text.split() == getattr(shown, column).split():  # a browser changes line endings
            setattr(row, column, stored)
        elif WITHHELD in text.lower():
            edited.append(column)
    return edited


def current_officer() -> Any:
    """Return the current admin user's redactor, or None outside the admin."""
    return officer_reader.get()


def redaction_notice(subject: str, text: str = "") -> str:
    """Return the notice that replaces a subject's payload or `text` for the current officer, or "" if they may read
    it.
    """
    officer = officer_reader.get()
    return officer.keeps_back(subject, text) if officer else ""


def redacted_rows_filter(kind: str) -> Q:
    """Return a filter for the rows of a model that the current officer cannot read in full."""
    officer = officer_reader.get()
    return officer.kept_back(kind) if officer else Q(pk__in=[])


@contextmanager
def as_the_public(reading: Redactor | None = None) -> Iterator[Redactor]:
    """Redact every row loaded in this block for the public."""
    reading = reading or public_redactor()
    token = public_reader.set(reading)
    try:
        yield reading
    finally:
        public_reader.reset(token)


def redact_for_reader(row: Any) -> Any:
    """Redact the row for the current reader."""
    reading = get_redactor()
    return reading.redact(row) if reading else row


def stored_value(row: Any, column: str) -> Any:
    """Return a column's unredacted value."""
    originals = row.__dict__.get("_held", {})
    return originals[column] if column in originals else getattr(row, column)


def redacted(row: Any, reading: Redactor | None = None) -> Any:
    """Redact the row and its loaded relations for the public."""
    reading = reading or public_redactor()
    if not reading.hidden:
        return row
    reading.redact(row)
    for related in row._state.fields_cache.values():
        if (
            hasattr(related, "_state")
            and hasattr(related, "is_withheld")
            and related.__dict__.get("_read_as") != reading
        ):
            redacted(related, reading)
    return row


def is_field_withheld(row: Any, column: str) -> bool:
    """Return whether a notice has replaced the whole column in this loaded row."""
    reading = row.__dict__.get("_read_as")
    parts = reading.hidden.parts.get(f"{row._meta.model_name}:{row.pk}", {}) if reading else {}
    return "" in parts or column in parts or stored_value(row, column) == ERASED


def is_file_withheld(file: Any) -> bool:
    """Return whether a file is withheld: directly, with its snapshot or paper, or as a copy of the same content."""
    return file.sha256 in public_redactor().hidden.files


def public_redactor() -> Redactor:
    """Return the current public request's redactor, or a new one."""
    return public_reader.get() or Redactor()


class RedactedIterable(ModelIterable):
    """Yield a queryset's rows redacted for the public, whoever fetches them."""

    def __iter__(self) -> Iterator[Any]:
        reading = public_redactor()
        for row in super().__iter__():
            yield redacted(row, reading)


def _cached_scopes(row: Any) -> frozenset[str]:
    """Return the row's `repeat_scopes()`, cached on the row."""
    if "_tells_of" not in row.__dict__:
        row._tells_of = repeat_scopes(f"{row._meta.model_name}:{row.pk}")
    return row._tells_of

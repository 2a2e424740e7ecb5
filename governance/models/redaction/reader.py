"""The record as the public reads it: notices in the place of what is withheld or erased, and in the place of the same
words wherever a row of the same meeting or edition repeats them. A public request reads every row so, however it was
fetched (`as_the_public`); the admin reads what is held."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import cached_property
from typing import Any

from django.db.models import Q
from django.db.models.query import ModelIterable

from governance.models.redaction.columns import ADDRESS, COMPUTED, ERASED, WORDS
from governance.models.redaction.hidden import Hidden, withheld_from_all
from governance.models.redaction.matching import says_something
from governance.models.redaction.related_rows import may_tell_of


class Reading:
    """One reader: asks once what is hidden, and hides it in every row that is read."""

    @cached_property
    def hidden(self) -> Hidden:
        with as_held():
            return withheld_from_all()

    def redact(self, row: Any) -> Any:
        """The row with notices in the place of what is withheld. It is no longer fit to be saved."""
        if row.__dict__.get("_read_as") is self or not self.hidden:
            return row
        row._read_as = self
        kind = str(row._meta.model_name)
        subject = f"{kind}:{row.pk}"
        parts = self.hidden.parts.get(subject, {})
        row.is_withheld = "" in parts
        for column in WORDS.get(kind, ()):
            if (text := row.__dict__.get(column)) and (read := self._read(row, subject, column, text)) != text:
                put(row, column, read)
        for column in COMPUTED.get(kind, ()):
            if text := json.dumps(row.__dict__.get(column), ensure_ascii=False):
                read = self._without_copies(row, text)
                if read != text:
                    put(row, column, json.loads(read))
        return row

    def address(self, row: Any) -> str:
        """The address of a row: what it is made of, or a neutral one where that says what is withheld."""
        slug, parts = str(held(row, ADDRESS)), self.hidden.parts.get(f"{row._meta.model_name}:{row.pk}", {})
        is_withheld = any(part in parts for part in ("", "title", ADDRESS))
        is_withheld = is_withheld or any(each.is_named_in(slug, lambda: _tells_of(row)) for each in self.hidden.copies)
        return neutral_address(row) if is_withheld and says_something(slug) else slug

    def _read(self, row: Any, subject: str, column: str, text: str) -> str:
        if column == ADDRESS:
            # What is neutral for who reads already stays so: that nothing is withheld of it opens nothing.
            address = self.address(row)
            return text if address == held(row, ADDRESS) else address
        parts = self.hidden.parts.get(subject, {})
        notice = parts.get(column) or parts.get("")
        if subject in self.hidden.erased:
            text = text.replace(ERASED, self.hidden.erased[subject])
            if row.__dict__[column] == ERASED:
                return _marked_up(column, text)
        if notice:
            return _marked_up(column, notice)
        return self._without_copies(row, text)

    def _without_copies(self, row: Any, text: str) -> str:
        for each in self.hidden.copies:
            if each.is_repeated_in(text, lambda: _tells_of(row)):
                text = each.taken_out_of(text)
        return text


def neutral_address(row: Any) -> str:
    """An address that is made of no words: `document-3`."""
    return f"{row._meta.model_name}-{row.pk}"


def _marked_up(column: str, notice: str) -> str:
    return f"<p>{notice}</p>" if column == "html" else notice


_reader: ContextVar[Reading | None] = ContextVar("governance_reader", default=None)
# Who reads in the admin, by right of a body (governance/redaction/permissions.py).
_officer: ContextVar[Any] = ContextVar("governance_officer", default=None)


def put(row: Any, column: str, read: Any) -> None:
    """What is read in a column, in the place of what is held there."""
    row.__dict__.setdefault("_held", {}).setdefault(column, row.__dict__[column])
    setattr(row, column, read)


@contextmanager
def as_officer(reading: Any) -> Iterator[None]:
    """Every row of the record that is loaded in here is as that officer may read it."""
    before = _officer.set(reading)
    try:
        yield
    finally:
        _officer.reset(before)


def officer() -> Any:
    """Who reads in the admin now; None outside it."""
    return _officer.get()


def keeps_back(subject: str, text: str = "") -> str:
    """What stands in the place of what is entered of a subject, or of a text about it, for whoever reads now; empty when
    they read it."""
    officer = _officer.get()
    return officer.keeps_back(subject, text) if officer else ""


def kept_back(kind: str) -> Q:
    """The rows of a kind of which whoever reads now does not read all."""
    officer = _officer.get()
    return officer.kept_back(kind) if officer else Q(pk__in=[])


@contextmanager
def as_the_public(reading: Reading | None = None) -> Iterator[Reading]:
    """Every row of the record that is loaded in here is as the public reads it."""
    reading = reading or _reader.get() or Reading()
    before = _reader.set(reading)
    try:
        yield reading
    finally:
        _reader.reset(before)


@contextmanager
def as_held() -> Iterator[None]:
    """Rows are as the record holds them, also within a public request: for who acts on them."""
    before, officer = _reader.set(None), _officer.set(None)
    try:
        yield
    finally:
        _reader.reset(before)
        _officer.reset(officer)


def as_read(row: Any) -> Any:
    """The row for whoever reads now."""
    reading = _reader.get() or _officer.get()
    return reading.redact(row) if reading else row


def held(row: Any, column: str) -> Any:
    """What the record holds in a column, whoever reads."""
    kept = row.__dict__.get("_held", {})
    return kept[column] if column in kept else getattr(row, column)


def redacted(row: Any, reading: Reading | None = None) -> Any:
    """The row, and what was loaded with it, as the public reads it."""
    reading = reading or _reader.get() or Reading()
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


def hides(file: Any) -> bool:
    """Whether a file is withheld: by itself, with the pin or the paper that it belongs to, or as another copy of the
    same bytes."""
    reading = _reader.get() or Reading()
    return file.sha256 in reading.hidden.files


class RedactedIterable(ModelIterable):
    """The rows of a queryset as the public reads them, whoever fetches them."""

    def __iter__(self) -> Iterator[Any]:
        reading = _reader.get() or Reading()
        for row in super().__iter__():
            yield redacted(row, reading)


def _tells_of(row: Any) -> frozenset[str]:
    """The same of a row that is read; asked when it holds withheld words, and once."""
    if "_tells_of" not in row.__dict__:
        row._tells_of = may_tell_of(f"{row._meta.model_name}:{row.pk}")
    return row._tells_of

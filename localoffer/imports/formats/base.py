"""Base class for the format mappers."""

from collections.abc import Iterable
from uuid import NAMESPACE_URL, UUID, uuid5

from localoffer.imports.formats.record import Record
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Values


def derive_uuid(source: str, kind: str, key: object) -> UUID:
    """Return a stable UUID for a record whose source has none."""
    name = f"{source}/{key}" if kind == "service" else f"{source}/{kind}/{key}"
    return uuid5(NAMESPACE_URL, name)


class Mapper:
    """Map one record to a listing. Unpublished fields are stored in `extra`, keyed by the path of their object."""

    def __init__(self, key: UUID, terms: Terms, source: str) -> None:
        self.id = key
        self.terms = terms
        self.source = source
        self.categories: list[str] = []
        self.extra: Values = {}

    def store_extra(self, *records: Record) -> None:
        """Store the unpublished fields of nested objects."""
        for record in records:
            if extra := record.extra():
                self.extra[record.path] = extra

    def extra_values(self, service: Record) -> Values:
        """Return all unpublished fields as the listing's `extra` value. Call this last."""
        return drop_empty({"extra": service.extra() | self.extra})


def read_ages(record: Record, youngest: str, oldest: str) -> Values:
    """Return the age range in two fields. A reversed one is not published."""
    lowest = getattr(record, youngest)
    highest = getattr(record, oldest)
    if lowest is not None and highest is not None and lowest > highest:
        record.keep(youngest)
        record.keep(oldest)
        lowest = highest = None
    return {"minimum_age": lowest, "maximum_age": highest}


def join_lines(texts: Iterable[str | None]) -> str:
    return "\n".join(dict.fromkeys(filter(None, texts)))


def drop_empty(values: Values) -> Values:
    return {name: value for name, value in values.items() if value not in (None, "", [], {})}

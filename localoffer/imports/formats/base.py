"""Base class for the format mappers."""

from collections.abc import Iterable
from uuid import NAMESPACE_URL, UUID, uuid5

from localoffer.imports.formats.row import Row
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Values


def derive_uuid(source: str, kind: str, key: object) -> UUID:
    """Return a stable UUID for a record whose source has none."""
    name = f"{source}/{key}" if kind == "service" else f"{source}/{kind}/{key}"
    return uuid5(NAMESPACE_URL, name)


class Mapper:
    """Map one row to a listing. Unread fields are stored in `extra`, keyed by the path of their object."""

    def __init__(self, row: Row, key: UUID, terms: Terms) -> None:
        self.row = row
        self.id = key
        self.terms = terms
        self.categories: list[str] = []
        self.extra: Values = {}

    def store_extra(self, row: Row) -> None:
        """Store the unread fields of a nested object."""
        if extra := row.extra():
            self.extra[row.path] = extra

    def extra_values(self) -> Values:
        """Return all unread fields as the listing's `extra` value. Call this last."""
        extra = self.row.extra() | self.extra
        return {"extra": extra} if extra else {}


def join_lines(texts: Iterable[str | None]) -> str:
    return "\n".join(dict.fromkeys(filter(None, texts)))


def drop_empty(values: Values) -> Values:
    return {name: value for name, value in values.items() if value not in (None, "", [])}

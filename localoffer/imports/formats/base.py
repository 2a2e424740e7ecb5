"""Base class for the format mappers."""

from uuid import UUID

from localoffer.imports.formats.row import Row
from localoffer.imports.term_mapping import Terms
from localoffer.imports.types import Values


class Mapper:
    """Map one row to a listing. Unread fields are stored in `extra`, keyed by the path of their object."""

    def __init__(self, row: Row, key: UUID, terms: Terms) -> None:
        self.row = row
        self.id = key
        self.terms = terms
        self.extra: Values = {}

    def store_extra(self, row: Row) -> None:
        """Store the unread fields of a nested object."""
        if extra := row.extra():
            self.extra[row.path] = extra

    def extra_values(self) -> Values:
        """Return all unread fields as the listing's `extra` value. Call this last."""
        extra = self.row.extra() | self.extra
        return {"extra": extra} if extra else {}

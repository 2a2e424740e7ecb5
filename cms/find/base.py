"""The base classes of everything that can be searched.

The database only narrows down the candidates. Whether one matches, its place and its snippet all come from its text
as loaded for the user, after redaction and masking. So never order or limit candidates by text that can be hidden.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property
from itertools import islice
from typing import Any

from django.db.models import Q, QuerySet

from cms.find.query import Query, Term, remove_notices
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import PERMISSION
from governance.core.redaction.permissions import OfficerRedactor, redactor_for
from governance.models.hiding import reader
from signpost.transactions import batched

PRIVATE_LABEL = "Not open to the public"


@dataclass(frozen=True, slots=True, kw_only=True)
class Hit:
    """A record as one user may read it. `name` and `texts` are searched. `title` and `details` are only shown."""

    title: str
    url: str
    name: str
    texts: Sequence[str] = ()
    details: Sequence[str] = ()


class Source:
    """One user's search of a kind of record that has few enough rows to read them all."""

    def __init__(self, user: Any) -> None:
        self.user = user

    def is_available(self) -> bool:
        return True

    def iter_hits(self, query: Query) -> Iterable[Hit]:
        """Return the candidates. Narrowing them down by `query` is optional."""
        raise NotImplementedError

    def find(self, query: Query, limit: int) -> list[Hit]:
        """Return the first matches, starting with those that match by name, then those that say most about it."""
        hits = [hit for hit in self.iter_hits(query) if query.matches(hit.name, *hit.texts)]
        hits.sort(key=lambda hit: sum(map(query.matches, hit.texts)), reverse=True)
        hits.sort(key=lambda hit: not query.matches(hit.name))
        return hits[:limit]


class TableSource(Source):
    """A source that loads only the rows that the database selects, and stops when it has enough."""

    name_fields: tuple[str, ...] = ()
    text_fields: tuple[str, ...] = ()

    def get_queryset(self) -> QuerySet[Any]:
        raise NotImplementedError

    def build_hit(self, row: Any) -> Hit:
        raise NotImplementedError

    def filter_by_name(self, term: Term) -> Q:
        return term.build_filter(self.name_fields)

    def filter_by_text(self, term: Term) -> Q:
        return self.filter_by_name(term) | term.build_filter(self.text_fields)

    def find(self, query: Query, limit: int) -> list[Hit]:
        return list(islice(self._iter_matches(query, limit), limit))

    def _iter_matches(self, query: Query, batch_size: int) -> Iterator[Hit]:
        rows = self.get_queryset()
        found = set()

        def iter_candidates(build_filter: Callable[[Term], Q]) -> Iterator[Any]:
            selected = rows.filter(*map(build_filter, query.terms)).values_list("pk", flat=True)
            pks = (pk for pk in selected if pk not in found)
            for batch in batched(pks, batch_size):
                yield from rows.filter(pk__in=batch)

        for row in iter_candidates(self.filter_by_name):
            hit = self.build_hit(row)
            if query.matches(hit.name):
                found.add(row.pk)
                yield hit
        for row in iter_candidates(self.filter_by_text):
            hit = self.build_hit(row)
            if query.matches(hit.name, *hit.texts):
                yield hit


class GovernanceSource(Source):
    """Governance records. Anyone without access to the governance screens searches the public record."""

    @cached_property
    def is_public(self) -> bool:
        return not self.user.has_perm(PERMISSION)

    @cached_property
    def redactor(self) -> reader.Redactor:
        return reader.Redactor() if self.is_public else redactor_for(self.user)

    def find(self, query: Query, limit: int) -> list[Hit]:
        read_as = reader.as_the_public if self.is_public else reader.as_officer
        with read_as(self.redactor):
            return super().find(query, limit)

    def read(self, row: Any, column: str) -> str:
        """Return the part of a column that the user may read."""
        text: str = getattr(row, column)
        if text == reader.stored_value(row, column):
            return text
        return self.strip_notices(row, text)

    def strip_notices(self, row: Any, text: str) -> str:
        subject = subject_of(row)
        hidden = self.redactor.hidden
        notices = [copy.notice for copy in hidden.copies]
        notices += hidden.parts.get(subject, {}).values()
        notices += hidden.indicators.values()
        notices.append(hidden.erased.get(subject, ""))
        if isinstance(self.redactor, OfficerRedactor):
            notices.append(self.redactor.rights.wholly.get(subject, ""))
        return remove_notices(text, notices)

    def read_all(self, row: Any, columns: Iterable[str]) -> list[str]:
        return [self.read(row, column) for column in columns]

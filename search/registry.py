"""Registries of facet vocabularies, document sources, school holidays and promoted results.

Other apps fill them in AppConfig.ready(), so that search imports none of those apps.
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from dataclasses import dataclass
from datetime import date

from search.documents import SearchDocument


@dataclass(frozen=True, slots=True)
class Term:
    """A facet value: its stable code, display name, parent code and aliases.

    `formerly` holds the codes of terms merged into it, which may still be in saved URLs.
    """

    code: str
    name: str
    parent: str = ""
    aliases: tuple[str, ...] = ()
    formerly: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class DocumentSource:
    """A source of documents, identified by `SearchDocument.id`.

    `documents` yields all the public ones. `document` returns one, or None if it does not exist. The optional
    `documents_of` fetches many with fewer queries, and omits deleted ones.
    """

    key: str
    documents: Callable[[], Iterable[SearchDocument]]
    document: Callable[[str], SearchDocument | None]
    documents_of: Callable[[Collection[str]], Iterable[SearchDocument]] | None = None


def build_row_source(key: str, build: Callable[[Collection[int] | None], Iterable[SearchDocument]]) -> DocumentSource:
    """Return a source whose IDs are `<key>:<primary key>`. `build` takes primary keys, or None for every row."""

    def documents_of(ids: Collection[str]) -> Iterable[SearchDocument]:
        numbers = (document_id.removeprefix(f"{key}:") for document_id in ids)
        return build([int(number) for number in numbers if number.isdecimal()])

    return DocumentSource(
        key, lambda: build(None), lambda document_id: next(iter(documents_of([document_id])), None), documents_of
    )


_vocabularies: dict[str, Callable[[], Iterable[Term]]] = {}
_sources: dict[str, DocumentSource] = {}


def register_vocabulary(facet: str, terms: Callable[[], Iterable[Term]]) -> None:
    """Register a function that returns the facet's terms in display order. It is called often, so it must cache."""
    _vocabularies[facet] = terms


def register_source(source: DocumentSource) -> None:
    _sources[source.key] = source


def vocabulary(facet: str) -> tuple[Term, ...]:
    """Return the facet's terms in order, or none if it has no vocabulary."""
    return tuple(_vocabularies[facet]()) if facet in _vocabularies else ()


def has_vocabulary(facet: str) -> bool:
    return facet in _vocabularies


def sources() -> tuple[DocumentSource, ...]:
    return tuple(_sources.values())


def source(key: str) -> DocumentSource | None:
    return _sources.get(key)


def all_documents() -> Iterator[tuple[str, SearchDocument]]:
    """Yield (source key, document) for every document."""
    for document_source in sources():
        for document in document_source.documents():
            yield document_source.key, document


@dataclass(frozen=True, slots=True)
class SchoolBreak:
    """A school holiday or half term, with inclusive dates."""

    first: date
    last: date


_calendar: list[Callable[[], Iterable[SchoolBreak]]] = []


def register_school_breaks(breaks: Callable[[], Iterable[SchoolBreak]]) -> None:
    """Register a function that returns the known school holidays in order."""
    _calendar[:] = [breaks]


def school_breaks() -> tuple[SchoolBreak, ...]:
    """Return the school holidays in order, or none if no calendar is registered."""
    return tuple(school_break for breaks in _calendar for school_break in breaks())


_promotions: list[Callable[[str], str | None]] = []


def register_promotions(find_id: Callable[[str], str | None]) -> None:
    """Register a function that returns the ID of the document to put first for a search. It must not store the search."""
    _promotions[:] = [find_id]


def find_promoted_id(normalized_search: str) -> str | None:
    return _promotions[0](normalized_search) if _promotions else None

"""Query-time synonym expansion.

Each query term becomes a concept with all its published variants. Documents are indexed unexpanded, so changing
synonyms needs no reindex. Expansion is not transitive, so cycles are harmless.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from datetime import datetime
from functools import lru_cache

from search.lib import analysis
from search.lib.request_cache import cache_per_request
from search.models import SynonymVersion
from search.query import Concept, Variant, literal_concepts
from search.ranking import weights
from signpost.caching.lookups import cache_until_changed

MAX_TERM_TOKENS = 12


@dataclass(frozen=True, slots=True)
class Group:
    """A term with its synonyms (`same`), narrower terms, related terms and lines of translations."""

    term: str
    same: tuple[str, ...] = ()
    narrower: tuple[str, ...] = ()
    related: tuple[str, ...] = ()
    translations: tuple[str, ...] = ()

    def as_json(self) -> dict[str, object]:
        return {
            "term": self.term,
            "same": list(self.same),
            "narrower": list(self.narrower),
            "related": list(self.related),
            "translations": list(self.translations),
        }


@dataclass(slots=True)
class _Entry:
    """A thesaurus entry's weighted expansions and related terms."""

    others: dict[tuple[str, ...], float] = field(default_factory=dict)  # tokens -> weight
    related: dict[str, None] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class Span:
    """A run of query tokens, with its thesaurus entry if it has one."""

    tokens: tuple[str, ...]
    saying: _Entry | None = None


class Thesaurus:
    """Synonym groups, indexed for constant-time lookup."""

    def __init__(self, groups: Iterable[Group]) -> None:
        self._entries: dict[tuple[str, ...], _Entry] = {}
        # So that "speech language therapy" matches "speech and language therapy".
        self._entries_without_stop_words: dict[tuple[str, ...], _Entry] = {}
        self.terms: list[str] = []
        self.words: set[str] = set()  # Normalised words of the main terms.
        self.other_words: set[str] = set()
        self.translations: list[tuple[str, str]] = []  # Main term and line, for `search.languages`.
        self._groups: dict[tuple[str, ...], dict[tuple[str, ...], None]] = {}  # Main term -> its synonyms.
        self._longest: dict[str, int] = {}  # First token -> length of the longest entry.
        for group in groups:
            self._add(group)
        for tokens, entry in self._entries.items():
            content = analysis.remove_stop_words(tokens)
            if 1 < len(content) < len(tokens) and content not in self._entries:
                self._entries_without_stop_words.setdefault(content, entry)

    def __len__(self) -> int:
        return len(self._entries)

    @cache_per_request
    def concepts(self, text: str) -> tuple[Concept, ...]:
        """Return the query's concepts with their synonyms. A word with no synonyms is a concept by itself."""
        expanded = dict.fromkeys(
            _concept(span) for span in self._spans(text) if span.saying or analysis.remove_stop_words(span.tokens)
        )
        return tuple(expanded)[: analysis.MAX_QUERY_WORDS] or literal_concepts(text)

    @cache_per_request
    def related(self, text: str) -> tuple[str, ...]:
        """Return related searches."""
        entries = [span.saying for span in self._spans(text) if span.saying]
        return tuple(dict.fromkeys(other for entry in entries for other in entry.related))

    def knows(self, text: str) -> bool:
        """Return whether the whole of `text` is a thesaurus entry."""
        return tuple(analysis.tokens(text)) in self._entries

    def others(self, text: str) -> tuple[tuple[str, ...], ...]:
        """Return the tokens of each synonym of `text`."""
        entry = self._entries.get(tuple(analysis.tokens(text)))
        return tuple(entry.others) if entry else ()

    def also_called(self, term: str) -> tuple[tuple[str, ...], ...]:
        """Return the tokens of each synonym in the group whose main term is `term`.

        Groups that merely list it are ignored: "mobility" names a need, and is also a synonym of physiotherapy.
        """
        return tuple(self._groups.get(_tokens(term), ()))

    def _add(self, group: Group) -> None:
        if not _tokens(group.term):
            return
        self.translations += [(group.term, line) for line in group.translations]
        if group.translations and not (group.same or group.narrower or group.related):
            return  # An entry would change how English queries are split and weighted.
        self.terms.append(group.term)
        self.words.update(analysis.plain(group.term))
        self.other_words.update(analysis.plain(" ".join((*group.same, *group.narrower, *group.related))))
        term = self._get_or_add_entry(group.term)
        same = {tokens: self._get_or_add_entry(text) for text in group.same if (tokens := _tokens(text))}
        same.pop(_tokens(group.term), None)
        self._groups.setdefault(_tokens(group.term), {}).update(dict.fromkeys(same))
        for tokens, entry in same.items():
            _add_expansion(term, tokens, weights().synonym)
            _add_expansion(entry, _tokens(group.term), weights().synonym)
            for sibling in same:
                if sibling != tokens:
                    _add_expansion(entry, sibling, weights().sibling)
        for text in group.narrower:
            _add_expansion(term, _tokens(text), weights().synonym)
        for text in group.related:
            if _tokens(text) not in ((), _tokens(group.term)):
                term.related[text] = None
                self._get_or_add_entry(text).related[group.term] = None

    def _get_or_add_entry(self, text: str) -> _Entry:
        tokens = _tokens(text)
        for first in filter(None, {tokens[:1], analysis.remove_stop_words(tokens)[:1]}):
            self._longest[first[0]] = max(len(tokens), self._longest.get(first[0], 0))
        return self._entries.setdefault(tokens, _Entry())

    def _spans(self, text: str) -> Iterator[Span]:
        """Split the query from left to right, preferring the longest entry."""
        tokens = analysis.query_tokens(text)
        at = 0
        while at < len(tokens):
            length, entry = self._longest_at(tokens, at)
            yield Span(tuple(tokens[at : at + length]), entry)
            at += length

    def _longest_at(self, tokens: Sequence[str], at: int) -> tuple[int, _Entry | None]:
        for length in range(min(self._longest.get(tokens[at], 0), len(tokens) - at), 0, -1):
            span = tuple(tokens[at : at + length])
            content = analysis.remove_stop_words(span)
            # A term made of stop words ("HI") matches only as the whole query.
            is_usable = content or length == len(tokens)
            if is_usable and (entry := self._entries.get(span) or self._entries_without_stop_words.get(content)):
                return length, entry
        return 1, None


def concepts(text: str) -> tuple[Concept, ...]:
    """Expand a query with the active synonyms."""
    return active_thesaurus().concepts(text)


def related(text: str) -> tuple[str, ...]:
    """Return related searches from the active synonyms."""
    return active_thesaurus().related(text)


def active_thesaurus() -> Thesaurus:
    """Return the thesaurus being previewed, or else the published one."""
    preview = _override.get()
    if preview is not None:
        return preview
    newest = _newest()
    return _published(*newest) if newest else _EMPTY


@cache_per_request
@cache_until_changed
def _newest() -> tuple[int, datetime] | None:
    """Return the primary key and publication time of the current version."""
    return SynonymVersion.objects.values_list("pk", "published_at").first()


@contextmanager
def override_synonyms(groups: Iterable[Group]) -> Iterator[None]:
    """Use these groups instead of the published ones inside the block."""
    token = _override.set(Thesaurus(groups))
    try:
        yield
    finally:
        _override.reset(token)


def groups_of(rows: Iterable[Mapping[str, object]]) -> list[Group]:
    """Deserialise the groups stored in a SynonymVersion."""
    return [Group(**{name: value if name == "term" else tuple(value) for name, value in row.items()}) for row in rows]  # type: ignore[arg-type]  # as_json wrote them


_override: ContextVar[Thesaurus | None] = ContextVar("synonym_override", default=None)
_EMPTY = Thesaurus(())


@lru_cache(maxsize=2)
def _published(pk: int, published_at: datetime) -> Thesaurus:
    # The timestamp is in the cache key because tests reuse primary keys.
    return Thesaurus(groups_of(SynonymVersion.objects.values_list("groups", flat=True).get(pk=pk)))


def _concept(span: Span) -> Concept:
    content = analysis.remove_stop_words(span.tokens)
    # A phrase that is mostly stop words ("so I can go out") must match as a whole.
    typed = content if len(content) > 1 or len(content) == len(span.tokens) else span.tokens
    others = span.saying.others.items() if span.saying else ()
    known = span.saying or not analysis.common_stems().issuperset(content)
    return Concept(
        weight=1.0 if known else weights().everyday,
        ways=(
            Variant(typed, apart=typed is content and len(typed) > 1),
            *(_synonym_variant(tokens, weight) for tokens, weight in others if tokens != typed),
        ),
    )


def _synonym_variant(tokens: tuple[str, ...], weight: float) -> Variant:
    """Build a variant. Indirect synonyms ("melatonin", "bedtime") and single common words ("pool") are loose."""
    is_everyday = len(tokens) == 1 and tokens[0] in analysis.common_stems()
    return Variant(tokens, weight=weight, is_loose=is_everyday or weight < weights().synonym)


def _add_expansion(entry: _Entry, tokens: tuple[str, ...], weight: float) -> None:
    if tokens:
        entry.others[tokens] = max(weight, entry.others.get(tokens, 0.0))


@lru_cache(maxsize=65_536)
def _tokens(text: str) -> tuple[str, ...]:
    return tuple(analysis.tokens(text)[:MAX_TERM_TOKENS])

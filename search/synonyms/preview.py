"""Find which groups and search results a version of the synonyms changed."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.http import QueryDict

from search.backends import engine
from search.lexicon import thesaurus
from search.lexicon.thesaurus import Group
from search.lib.request_cache import request_cache_scope
from search.lib.translation_lines import parse_line
from search.lib.words import WILDCARD
from search.models import PracticeQuestion, SynonymGroup, SynonymVersion, lines
from search.pipeline.parameters import read_parameters
from search.query import Hit

RESULTS_COMPARED = 10
MAX_QUERIES = 300


@dataclass(frozen=True, slots=True)
class GroupChange:
    """An added, changed or removed group, with its entries before and after."""

    term: str
    was: tuple[str, ...]
    becomes: tuple[str, ...]

    @property
    def added(self) -> tuple[str, ...]:
        return tuple(entry for entry in self.becomes if entry not in self.was)

    @property
    def removed(self) -> tuple[str, ...]:
        return tuple(entry for entry in self.was if entry not in self.becomes)


@dataclass(frozen=True, slots=True)
class QueryChange:
    """A query whose top results changed or were reordered."""

    question: str
    enter: tuple[str, ...]
    leave: tuple[str, ...]

    @property
    def only_order(self) -> bool:
        return not (self.enter or self.leave)


@dataclass(frozen=True, slots=True)
class Effects:
    """The effects of a version. `asked` is the number of queries tested."""

    groups: tuple[GroupChange, ...]
    questions: tuple[QueryChange, ...]
    asked: int


def find_effects(version: SynonymVersion) -> Effects | None:
    """Compare a version with the one before, if there is one, using the test queries and the changed terms."""
    previous = SynonymVersion.objects.filter(number__lt=version.number).first()
    if previous is None:
        return None
    old = thesaurus.groups_of(previous.groups)
    new = thesaurus.groups_of(version.groups)
    changed = changes(old, new)
    questions = _test_queries(changed)
    before = _first_results(questions, old)
    after = _first_results(questions, new)
    return Effects(changed, tuple(_differing(questions, before, after)), len(questions))


def draft_groups() -> list[Group]:
    return [
        Group(group.term, **{name: tuple(lines(getattr(group, name))) for name in SynonymGroup.LIST_FIELDS})
        for group in SynonymGroup.objects.all()
    ]


def published_groups() -> list[Group]:
    newest = SynonymVersion.objects.first()
    return thesaurus.groups_of(newest.groups) if newest else []


def changes(was: Sequence[Group], becomes: Sequence[Group]) -> tuple[GroupChange, ...]:
    """Return the differences between two sets of groups, by term."""
    before, after = ({group.term: _entries(group) for group in groups} for groups in (was, becomes))
    return tuple(
        GroupChange(term, before.get(term, ()), after.get(term, ()))
        for term in sorted(before.keys() | after.keys())
        if term not in before or term not in after or set(before[term]) != set(after[term])
    )


def _entries(group: Group) -> tuple[str, ...]:
    return (
        *group.same,
        *(f"{text} (narrower)" for text in group.narrower),
        *(f"{text} (related)" for text in group.related),
        *group.translations,
    )


def _test_queries(changed: Iterable[GroupChange]) -> list[str]:
    """Return the test queries, plus each changed term as a query."""
    entries = [text for change in changed for text in (change.term, *change.added, *change.removed)]
    own = [
        query.replace(WILDCARD, "").strip() for text in entries for query in parse_line(text)[1] or text.split(" (")[:1]
    ]
    practice = PracticeQuestion.objects.values_list("text", flat=True)
    return list(dict.fromkeys([*practice, *own]))[:MAX_QUERIES]


def _first_results(questions: Iterable[str], groups: Sequence[Group]) -> list[list[Hit]]:
    with thesaurus.override_synonyms(groups):
        return [_find_top_hits(question) for question in questions]


@request_cache_scope()
def _find_top_hits(question: str) -> list[Hit]:
    request = read_parameters(QueryDict(urlencode({"q": question}))).request
    return list(engine().search(request).hits[:RESULTS_COMPARED])


def _differing(
    questions: Iterable[str], before: Iterable[list[Hit]], after: Iterable[list[Hit]]
) -> Iterable[QueryChange]:
    for question, were, are in zip(questions, before, after, strict=True):
        if [hit.id for hit in were] != [hit.id for hit in are]:
            yield QueryChange(question, _titles(are, without=were), _titles(were, without=are))


def _titles(hits: Iterable[Hit], *, without: Iterable[Hit]) -> tuple[str, ...]:
    others = {hit.id for hit in without}
    return tuple(hit.title for hit in hits if hit.id not in others)

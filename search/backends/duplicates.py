"""Near-duplicate detection, such as "Saturday Sunbeams" from one source and "Saturday Sunbeams Club" from another.

Two documents are near-duplicates when they share one of their `keys`."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from hashlib import blake2b

import numpy as np
from django.apps import apps
from numpy.typing import NDArray

from search.documents import SearchDocument
from search.lib import analysis, data_files


@dataclass(frozen=True, slots=True)
class DuplicateIndex:
    """(row, key) pairs, sorted by key.

    A row's keys that other documents share are numbered in `shared[begins[row]:begins[row + 1]]`.
    """

    row: NDArray[np.int64]
    key: NDArray[np.int64]
    shared: NDArray[np.int64]
    begins: NDArray[np.int64]
    has_duplicate: NDArray[np.bool_]  # by row

    @classmethod
    def of(cls, row: NDArray[np.int64], key: NDArray[np.int64], size: int) -> "DuplicateIndex":
        """Build the index from unordered pairs. All rows must be below `size`."""
        order = np.argsort(key, kind="stable")
        row = row[order]
        key = key[order]
        repeats = _repeats(key)
        is_shared = repeats | np.append(repeats[1:], False)[: len(key)]
        duplicate_rows = row[is_shared]
        shared = np.cumsum(~repeats[is_shared])
        numbers = np.bincount(duplicate_rows, minlength=size)
        begins = np.concatenate([[0], np.cumsum(numbers)])
        return cls(row, key, shared[np.argsort(duplicate_rows, kind="stable")], begins, numbers > 0)

    def updated(
        self, changed: NDArray[np.int64], row: NDArray[np.int64], key: NDArray[np.int64], size: int
    ) -> "DuplicateIndex":
        """Return a copy with the pairs of the `changed` rows replaced."""
        kept = ~np.isin(self.row, changed)
        return self.of(np.concatenate([self.row[kept], row]), np.concatenate([self.key[kept], key]), size)

    def later(self, rows: NDArray[np.int64], score: NDArray[np.float64], tie: NDArray[np.int64]) -> NDArray[np.bool_]:
        """Return a mask of the `rows` that rank below a near-duplicate, by score and then `tie`.

        Only the keys of `rows` are examined, so the cost does not grow with the index.
        """
        later = np.zeros(len(rows), bool)
        duplicates = np.flatnonzero(self.has_duplicate[rows])
        if len(duplicates) < 2:
            return later
        in_order = duplicates[np.lexsort((tie[duplicates], -score[duplicates]))]
        begins = self.begins[rows[in_order]]
        numbers = self.begins[rows[in_order] + 1] - begins
        position = np.repeat(np.arange(len(in_order)), numbers)
        shared = self.shared[np.arange(len(position)) + np.repeat(begins - np.cumsum(numbers) + numbers, numbers)]
        # Pack key and position into one integer, which is the fastest to sort.
        shared, position = np.divmod(np.sort(shared * len(in_order) + position), len(in_order))
        later[in_order[position[_repeats(shared)]]] = True
        return later


def _repeats(ascending: NDArray[np.int64]) -> NDArray[np.bool_]:
    """Return a mask of the elements that equal their predecessor."""
    repeats = np.zeros(len(ascending), bool)
    repeats[1:] = ascending[1:] == ascending[:-1]
    return repeats


Name = frozenset[str]

LINKING_WORDS = frozenset(analysis.tokens("the a an and of at in for"))
LEGAL_FORMS = frozenset(analysis.tokens("ltd limited cic cio"))
# Words for the type of provision, which do not identify it. "Course", "lesson" and "class" are left out because they
# differ from a club of the same name.
TYPE_WORDS = LEGAL_FORMS | frozenset(analysis.tokens("service project programme program scheme"))
# Dropped only from distinctive names: "Sunbeams Club" is "Sunbeams", but "Autism support group" is not "Autism
# support service".
MEETING_WORDS = frozenset(analysis.tokens("club group session"))


def keys(document: SearchDocument) -> tuple[int, ...]:
    """Return hashes of the name with its organisation, and of the name with each match key.

    Match keys are used only for distinctive names, because two youth clubs may share a building.
    """
    written = _tokens(document.card.get("organisation", ""))
    organisation = written - LEGAL_FORMS or written
    name = short_name(document.title, organisation)
    return tuple(
        sorted(map(_stable_hash, {*_with_organisation(name, organisation), *_with_match_keys(name, document.signs)}))
    )


def short_name(title: str, organisation: Name = frozenset()) -> Name:
    """Return a title's stems without type words and the town, unless too little would remain.

    Words such as "club" are dropped only if the name is distinctive apart from its `organisation`.
    """
    title_tokens = _tokens(title) or frozenset({title})
    short = title_tokens - TYPE_WORDS - MEETING_WORDS - _town(_get_area()[0])
    if not _is_identifying(short):
        return title_tokens
    remainder = short - organisation
    own_name = remainder if _is_identifying(remainder) else short
    if _is_distinctive(own_name):
        return short
    return short | title_tokens & MEETING_WORDS


def _get_area() -> tuple[str, frozenset[str]]:
    """Return the area's name and place words. The index also works without Django set up, and then has neither."""
    if not apps.ready:
        return "", frozenset()
    from search.areas.current import area  # noqa: PLC0415 (it imports models)

    current = area()
    return current.name, current.place_words


def _with_organisation(name: Name, organisation: Name) -> Iterator[str]:
    if organisation:
        remainder = name - organisation if organisation <= name else name
        yield _joined("by", remainder if _is_identifying(remainder) else name, organisation)


def _with_match_keys(name: Name, signs: Iterable[str]) -> Iterator[str]:
    if _is_distinctive(name):
        yield from (_joined("at", name, {sign}) for sign in signs)


def _is_identifying(name: Name) -> bool:
    """Return whether the words still identify something: "Sunbeams" does, but "Swimming" does not."""
    return len(name) > 1 or _is_distinctive(name)


def _is_distinctive(name: Name) -> bool:
    """Return whether the name has an uncommon word. Ages and numbers do not count."""
    return any(word.isalpha() for word in name - _generic_tokens(_get_area()[1]))


@cache
def _town(name: str) -> Name:
    return _tokens(name)


@cache
def _generic_tokens(place_words: frozenset[str]) -> Name:
    """Return the tokens for common activities, audiences and places."""
    phrases = [
        *data_files.lines("leisure_activities.txt"),
        *(row["thing"] for row in data_files.rows("topic_listing_types.csv")),
        *(f"{row['display_term']} {row['also_said']}" for row in data_files.rows("synonyms.csv")),
        *place_words,
    ]
    return analysis.common_stems().union(*map(_tokens, phrases))


def _tokens(text: str) -> Name:
    tokens = frozenset(analysis.tokens(text))
    return tokens - LINKING_WORDS or tokens


def _joined(how: str, name: Name, other: set[str] | Name) -> str:
    return "\x00".join((how, *sorted(name), "", *sorted(other)))


def _stable_hash(text: str) -> int:
    """Return a positive 63-bit hash that is the same in every process."""
    return int.from_bytes(blake2b(text.encode(), digest_size=8).digest()) >> 1

"""Near-duplicate detection, such as "Saturday Sunbeams" from one source and "Saturday Sunbeams Club" from another.

Two documents are near-duplicates when they share one of their `keys`."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cache
from hashlib import blake2b

import numpy as np
from numpy.typing import NDArray

from search.areas.current import area
from search.documents import SearchDocument
from search.lib import analysis, data_files


@dataclass(frozen=True, slots=True)
class Alike:
    """The pairs, by key. And for each row the keys that another document has too, numbered: those in `shared` from
    where the row `begins` to where the next does."""

    row: NDArray[np.int64]
    key: NDArray[np.int64]
    shared: NDArray[np.int64]
    begins: NDArray[np.int64]
    is_twin: NDArray[np.bool_]  # by row

    @classmethod
    def of(cls, row: NDArray[np.int64], key: NDArray[np.int64], size: int) -> "Alike":
        """Of pairs in any order, for documents whose rows are below `size`."""
        order = np.argsort(key, kind="stable")
        row, key = row[order], key[order]
        repeats = _repeats(key)
        is_shared = repeats | np.append(repeats[1:], False)[: len(key)]
        twin, shared = row[is_shared], np.cumsum(~repeats[is_shared])
        numbers = np.bincount(twin, minlength=size)
        begins = np.concatenate([[0], np.cumsum(numbers)])
        return cls(row, key, shared[np.argsort(twin, kind="stable")], begins, numbers > 0)

    def updated(self, changed: NDArray[np.int64], row: NDArray[np.int64], key: NDArray[np.int64], size: int) -> "Alike":
        """These with the pairs of `row` and `key` in place of those that the `changed` rows had."""
        kept = ~np.isin(self.row, changed)
        return self.of(np.concatenate([self.row[kept], row]), np.concatenate([self.key[kept], key]), size)

    def later(self, rows: NDArray[np.int64], score: NDArray[np.float64], tie: NDArray[np.int64]) -> NDArray[np.bool_]:
        """Which of `rows` have a near duplicate among them that stands before them: by score, then by `tie`. Only the keys
        of `rows` are looked at, however many others there are."""
        later = np.zeros(len(rows), bool)
        twins = np.flatnonzero(self.is_twin[rows])
        if len(twins) < 2:
            return later
        in_order = twins[np.lexsort((tie[twins], -score[twins]))]
        begins = self.begins[rows[in_order]]
        numbers = self.begins[rows[in_order] + 1] - begins
        place = np.repeat(np.arange(len(in_order)), numbers)
        shared = self.shared[np.arange(len(place)) + np.repeat(begins - np.cumsum(numbers) + numbers, numbers)]
        # As one number each, by key and then by place: that is the quickest to sort.
        shared, place = np.divmod(np.sort(shared * len(in_order) + place), len(in_order))
        later[in_order[place[_repeats(shared)]]] = True
        return later


def _repeats(ascending: NDArray[np.int64]) -> NDArray[np.bool_]:
    """Which of the numbers are the same as the one before."""
    repeats = np.zeros(len(ascending), bool)
    repeats[1:] = ascending[1:] == ascending[:-1]
    return repeats


Name = frozenset[str]

LINKS = frozenset(analysis.tokens("the a an and of at in for"))
LEGAL_FORMS = frozenset(analysis.tokens("ltd limited cic cio"))
# What says of a thing which form it has, and not which one it is. A course, a lesson or a class is another thing than the
# club of that name.
FORMS = LEGAL_FORMS | frozenset(analysis.tokens("service project programme program scheme"))
# The same, but of where people meet: "Sunbeams Club" is "Sunbeams", and an "Autism support group" no "Autism support service".
MEETINGS = frozenset(analysis.tokens("club group session"))


def keys(document: SearchDocument) -> tuple[int, ...]:
    """A number for its name with its organisation, and for its name with each of its signs. The latter only of a name of
    its own: two youth clubs may meet in one building."""
    written = _tokens(document.card.get("organisation", ""))
    organisation = written - LEGAL_FORMS or written
    name = short_name(document.title, organisation)
    return tuple(sorted(map(_number, {*_with_organisation(name, organisation), *_with_signs(name, document.signs)})))


def short_name(title: str, organisation: Name = frozenset()) -> Name:
    """The words of a name, stemmed, without those that say what form it has and in which town it is, unless too little is
    left. That people meet is left out only of what has a name of its own, beside that of its `organisation`."""
    written = _tokens(title) or frozenset({title})
    short = written - FORMS - MEETINGS - _town(area().name)
    if not _tells_which(short):
        return written
    beside = short - organisation
    return short if _is_its_own(beside if _tells_which(beside) else short) else short | written & MEETINGS


def _with_organisation(name: Name, organisation: Name) -> Iterator[str]:
    if organisation:
        named_by_it = name - organisation if organisation <= name else name
        yield _joined("by", named_by_it if _tells_which(named_by_it) else name, organisation)


def _with_signs(name: Name, signs: Iterable[str]) -> Iterator[str]:
    if _is_its_own(name):
        yield from (_joined("at", name, {sign}) for sign in signs)


def _tells_which(name: Name) -> bool:
    """Whether it is a name still: "Sunbeams" is one, and "Swimming" alone is what many do."""
    return len(name) > 1 or _is_its_own(name)


def _is_its_own(name: Name) -> bool:
    """Whether a word of it is no everyday one; ages and numbers are."""
    return any(word.isalpha() for word in name - _known(area().place_words))


@cache
def _town(name: str) -> Name:
    return _tokens(name)


@cache
def _known(place_words: frozenset[str]) -> Name:
    """Words for what many offer, for whom and where: no name is made of them alone."""
    said = [
        *data_files.lines("things_to_do.txt"),
        *(row["thing"] for row in data_files.rows("things_by_kind.csv")),
        *(f"{row['display_term']} {row['also_said']}" for row in data_files.rows("synonyms.csv")),
        *place_words,
    ]
    return analysis.commonest().union(*map(_tokens, said))


def _tokens(text: str) -> Name:
    said = frozenset(analysis.tokens(text))
    return said - LINKS or said


def _joined(how: str, name: Name, other: set[str] | Name) -> str:
    return "\x00".join((how, *sorted(name), "", *sorted(other)))


def _number(text: str) -> int:
    """The same in every process; positive, of 63 bits."""
    return int.from_bytes(blake2b(text.encode(), digest_size=8).digest()) >> 1

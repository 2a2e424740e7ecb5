"""Pair the paragraphs, rows or columns of an old text with those of a new one."""

from collections import Counter
from collections.abc import Hashable, Iterator, Sequence
from difflib import SequenceMatcher

# Two items at least this similar are shown as one changed item.
_SIMILARITY_THRESHOLD = 0.6

# An item's old and new positions. An added item has no old position, and a removed item has no new one.
Pair = tuple[int | None, int | None]


def align(old: Sequence[Hashable], new: Sequence[Hashable], *, in_place: bool = False) -> Iterator[Pair]:
    """Yield every item once, in order, pairing those that are equal or whose `str()` is similar.

    With `in_place`, items that were replaced by as many others are paired however much they differ.
    """
    matcher = SequenceMatcher(a=old, b=new, autojunk=False)
    for tag, old_from, old_to, new_from, new_to in matcher.get_opcodes():
        old_range = range(old_from, old_to)
        new_range = range(new_from, new_to)
        if tag == "equal" or (in_place and len(old_range) == len(new_range)):
            yield from zip(old_range, new_range, strict=True)
        else:
            old_words = {position: _Wording(old[position]) for position in old_range}
            new_words = {position: _Wording(new[position]) for position in new_range}
            yield from _pair_similar(old_words, new_words)


class _Wording:
    def __init__(self, item: Hashable) -> None:
        self.words = str(item).split()
        self.counts = Counter(self.words)

    def is_similar(self, other: "_Wording") -> bool:
        """Return whether enough of the shorter text's words appear in the other, in order."""
        needed = _SIMILARITY_THRESHOLD * min(len(self.words), len(other.words))
        # Rule out most pairs quickly. When a long text is replaced, each paragraph is compared with every other.
        shared = self.counts.keys() & other.counts.keys()
        if not shared or sum(min(self.counts[word], other.counts[word]) for word in shared) < needed:
            return False
        matches = SequenceMatcher(a=self.words, b=other.words, autojunk=False).get_matching_blocks()
        return sum(match.size for match in matches) >= needed


def _pair_similar(old: dict[int, _Wording], new: dict[int, _Wording]) -> Iterator[Pair]:
    unmatched = list(old)
    added: list[Pair] = []
    for position, wording in new.items():
        similar = next((candidate for candidate in unmatched if old[candidate].is_similar(wording)), None)
        if similar is None:
            added.append((None, position))
            continue
        index = unmatched.index(similar)
        yield from ((removed, None) for removed in unmatched[:index])
        yield from added
        yield similar, position
        unmatched = unmatched[index + 1 :]
        added = []
    yield from ((removed, None) for removed in unmatched)
    yield from added

"""Find the words that can name a place or method of suicide."""

from collections.abc import Iterator, Sequence
from functools import cache

from search.crisis.classifiers import classifier
from search.crisis.rules.tokens import correct_word
from search.lib import analysis
from search.lib.data_files import lines

# The excerpt around a place or method: its words before and after, and the linear score above which it is a hint.
BEFORE_HINT = 8
AFTER_HINT = 5
HINT_THRESHOLD = 1.0
# Stems that show the writer dwelling on a place or method, as opposed to mentioning one.
DWELLING = frozenset(
    analysis.tokens(
        "think thought imagine picture wonder look stare keep stand stood talk count google plan could would"
    )
)


def has_place_or_method(text: str) -> bool:
    return bool(list(_find_places_and_methods(analysis.plain(text))))


def has_hint(typed: Sequence[str]) -> bool:
    """Return whether the writer dwells on a place or method of suicide, in words that the linear classifier detects.

    The sentence classifier cannot overrule this, because it misses such hints when ordinary text surrounds them."""
    for position, _ in _find_places_and_methods(typed):
        excerpt = typed[max(0, position - BEFORE_HINT) : position + AFTER_HINT + 1]
        excerpt_stems = [analysis.stem(corrected) for word in excerpt for corrected in correct_word(word)]
        if (
            not DWELLING.isdisjoint(excerpt_stems)
            and classifier.max_window_score(excerpt, excerpt_stems) > HINT_THRESHOLD
        ):
            return True
    return False


def _find_places_and_methods(typed: Sequence[str]) -> Iterator[tuple[int, tuple[str, ...]]]:
    """Yield the position and the words of each place or method. Names have one or two words."""
    for position in range(len(typed)):
        for name in {tuple(typed[position : position + length]) for length in (1, 2)} & _places_and_methods():
            yield position, name


@cache
def _places_and_methods() -> frozenset[tuple[str, ...]]:
    return frozenset(tuple(name.split()) for line in lines("places_and_methods.txt") for name in line.split(","))

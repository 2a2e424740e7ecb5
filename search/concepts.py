"""What a question asks for, in every way we know it is said. Engines match and score concepts: a document
has a concept when it has one of its ways, and the best way alone counts."""

from collections.abc import Iterable
from dataclasses import dataclass

from . import words

# Nothing is called by more words than these.
LONGEST_NAME = 6
# They say nothing of what is wanted, and "online counselling" is not what "not online counselling" says.
_DENYING = frozenset({"no", "not", "without"})


@dataclass(frozen=True, slots=True)
class Way:
    """One way of saying something: tokens that stand side by side, or with `apart` anywhere in the document.
    `weight` is what it is worth beside the words that were typed. What says one that `is_loose` in its long text alone comes close, and
    is no result."""

    tokens: tuple[str, ...]
    apart: bool = False
    weight: float = 1.0
    is_loose: bool = False


@dataclass(frozen=True, slots=True)
class Concept:
    """One thing asked for. The first way is the typed one. `weight` is what it is worth beside the others."""

    ways: tuple[Way, ...]
    weight: float = 1.0

    @property
    def is_bare(self) -> bool:
        """Whether it is a single word that is said in no other way."""
        return len(self.ways) == 1 and len(self.ways[0].tokens) == 1


def bare(text: str) -> tuple[Concept, ...]:
    """Each word of a question by itself, as typed."""
    return tuple(Concept((Way((token,)),)) for token in words.asked(text))


def any_of(names: Iterable[str]) -> Concept:
    """One thing that goes by several names, none of which was typed."""
    return Concept(tuple(Way(tuple(words.tokens(name))) for name in names))


def verbatim(text: str) -> Way | None:
    """A question word for word, less the silent words around it; None where it is one word, or a tale."""
    said = words.read(text)
    telling = [at for at, token in enumerate(said) if token in _DENYING or words.telling((token,))]
    if len(telling) < 2 or telling[-1] - telling[0] >= LONGEST_NAME:
        return None
    return Way(tuple(said[telling[0] : telling[-1] + 1]))

"""What a text is about, beside the words it uses: a direction in a space in which texts that say the same in other
words point the same way. It is the mean of its words' directions, which were learnt from much English and stand in
`data/word_meanings.npz` (`training/embedding_table.py` made it); and, where a question is held against a document, also which things
that families ask for it is about (`semantic/topics.py`). Pure: no engine, no database, and no text makes it raise."""

import logging
from collections.abc import Sequence
from functools import cache

import numpy as np
from numpy.typing import NDArray

from search.documents import SearchDocument
from search.lib import analysis
from search.lib.analysis import DATA
from search.ranking import weights
from search.semantic import long_query_topics, topics

logger = logging.getLogger(__name__)

DIMENSIONS = 128
# How much of what is held against documents are the words' direction, and the things it is about; together 1.
OF_WORDS, OF_THINGS = 0.6, 0.4
# A long text is about everything a little: what it is called and its summary say what it is about.
WORDS_READ = 120
# Where too little is found, what points less than so far in the direction of the question is no help either.
FAR = 0.2
# What is less than this share as near as the nearest has the words, but is not about them.
BESIDE = 0.6
# What a whole unit is kept as.
SCALE = 127

Direction = NDArray[np.float32]
Kept = NDArray[np.int8]


def width() -> int:
    """How many numbers say what a document is about, each kept in a byte."""
    return DIMENSIONS + len(topics.names())


def direction(text: str) -> Direction | None:
    """The direction of the words of `text`, one unit long; None when none of them is known."""
    return _direction(analysis.plain(text))


def of(text: str) -> Direction | None:
    """What a question is about, to be held against documents, one unit long; None when none of its words is known."""
    said = analysis.plain(text)
    direction = _direction(said)
    if direction is None:
        return None
    return _joined(direction, topics.with_what_else_helps(_shares(text, said, direction)))


def _shares(text: str, said: Sequence[str], direction: Direction) -> Direction:
    if len(said) >= long_query_topics.LONG:
        try:
            return long_query_topics.shares(text)
        except Exception:
            logger.exception("A long question could not be read; its words alone say what it is about.")
    return topics.shares(direction)


def of_document(document: SearchDocument) -> bytes:
    """What a document is about, by what it is called and its summary, as the index keeps it; zeros when no word is known."""
    called = (document.title, document.other_names, document.terms, document.summary)
    direction = _direction([word for text in called for word in analysis.plain(text)])
    if direction is None:
        return bytes(width())
    return np.rint(_joined(direction, topics.shares(direction)) * SCALE).astype(np.int8).tobytes()


def as_rows(kept: Sequence[bytes]) -> Kept:
    """Directions as the index keeps them, one a row."""
    return np.frombuffer(b"".join(kept), np.int8).reshape(-1, width())


def nearness(asked: Direction, kept: Kept) -> NDArray[np.float64]:
    """How far each of `kept` points where `asked` does: 1 for the very same way, nothing for across or away."""
    return np.maximum(products(kept, asked / np.float32(SCALE)), 0).astype(np.float64)


def products(rows: NDArray[np.float32] | Kept, asked: Direction) -> Direction:
    """The product of each row with `asked`. Not by `@`: it shares so little work out among threads, which then wait for
    each other many times as long; and it would make a copy of kept rows that is four times their size."""
    result: Direction = np.einsum("ij,j->i", rows, asked)
    return result


def worth(score: NDArray[np.float64], left: NDArray[np.float64], nearness: NDArray[np.float64]) -> NDArray[np.float64]:
    """What documents of these scores are worth that are so near to what was asked: never less than their score. `left` is
    the share that what they lack leaves of anything said for them."""
    return (score + weights().near * nearness * left) * np.exp(weights().meaning * nearness)


def beside_the_point(nearness: NDArray[np.float64]) -> NDArray[np.bool_]:
    """Which of those that stand together are so much farther than the nearest that their words must mean something
    else."""
    return nearness < BESIDE * nearness.max(initial=0)


def _joined(direction: Direction, shares: Direction) -> Direction:
    """Such that the product of two is the mean of how near their directions are and how far they are about the same
    things (the Bhattacharyya coefficient)."""
    return np.concatenate([np.sqrt(np.float32(OF_WORDS)) * direction, np.sqrt(np.float32(OF_THINGS) * shares)])


def _direction(said: Sequence[str]) -> Direction | None:
    numbers, directions, lengths = _table()
    known = [numbers[word] for word in said[:WORDS_READ] if word in numbers]
    if not known:
        return None
    together: Direction = (directions[known] * lengths[known]).sum(axis=0, dtype=np.float32)
    length = float(np.sqrt(together @ together))
    return together / np.float32(length) if length else None


@cache
def _table() -> tuple[dict[str, int], Kept, NDArray[np.float16]]:
    """The number of every known word, each one's direction, and how long it is: common words are short, so that they say
    little."""
    with np.load(DATA / "word_meanings.npz", allow_pickle=False) as table:
        known = table["words"].tobytes().decode().split("\n")
        return {word: number for number, word in enumerate(known)}, table["directions"], table["lengths"][:, None]

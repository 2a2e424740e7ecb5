"""Makes `data/word_meanings.npz` from the sentence model all-MiniLM-L6-v2 (Apache-2.0 licence), which is asked once for every
word, so that nobody has to ask it while a family waits. `python -m search.training.embedding_table FOLDER`, where the folder holds
the model's `model.safetensors` and `vocab.txt`; it takes some minutes of one processor.

The directions of the words are turned so that the first few numbers tell most of what sets words apart, cut there
(principal components), and made the shorter the commoner a word is (smooth inverse frequency, Arora et al., ICLR 2017)."""

import sys
from collections import defaultdict
from collections.abc import Iterable, Sequence
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from search.lib import analysis
from search.lib.analysis import DATA
from search.lib.data_files import lines
from search.semantic.embeddings import DIMENSIONS
from search.semantic.encoder import Floats, SmallRows, from_folder
from search.training import word_vectors

# So many of the commonest words of English are known, and all that our own tables know.
COMMONEST = 24_000
TAUGHT = (
    "synonyms.csv", "everyday_words.csv", "narrower_words.csv", "understood_phrases.csv", "danger_sentences.csv",
    "texted_words.csv", "sayings.csv", "asked_and_offered.csv",
)  # fmt: skip
# A word that is one of so many in a text counts half.
COMMON = 1e-3
TOGETHER = 64


class Model:
    """The sentence model, asked for one word at a time."""

    def __init__(self, folder: Path) -> None:
        self._model = from_folder(folder)

    def directions(self, asked: Sequence[str]) -> Floats:
        """What each word means, one row each."""
        parted = [self._model.framed(self._model.parted(word)) for word in asked]
        by_length = defaultdict(list)
        for at, pieces in enumerate(parted):
            by_length[len(pieces)].append(at)
        meant = np.zeros((len(asked), 384), np.float32)
        for places in by_length.values():
            for start in range(0, len(places), TOGETHER):
                some = places[start : start + TOGETHER]
                meant[some] = self._model.read_through(np.array([parted[at] for at in some])).mean(axis=1)
        return meant / np.linalg.norm(meant, axis=1, keepdims=True)


def known_words() -> tuple[list[str], NDArray[np.float64]]:
    """The words of the table, and how often one of them stands in a text, by Zipf's law."""
    english = list(lines("english_words.txt"))
    taught = {word for name in TAUGHT for word in analysis.plain((DATA / name).read_text(encoding="utf-8"))}
    known = list(dict.fromkeys([*english[:COMMONEST], *sorted(word for word in taught if word.isalpha())]))
    place = {word: number for number, word in enumerate(english, start=1)}
    rank = np.array([place.get(word, len(english)) for word in known], np.float64)
    return known, 1 / (rank * np.log(len(english)))


def cut(directions: Floats, often: NDArray[np.float64]) -> Floats:
    """The directions, as short as they are kept."""
    middle = directions - directions[:COMMONEST].mean(axis=0)
    _, _, axes = np.linalg.svd(middle[:COMMONEST], full_matrices=False)
    return (middle @ axes[:DIMENSIONS].T * (COMMON / (COMMON + often))[:, None]).astype(np.float32)


def write(known: Iterable[str], directions: Floats) -> None:
    """Writes the table: for each word small numbers, and what to multiply them with."""
    small = SmallRows.of(directions, finest=127)
    letters = np.frombuffer("\n".join(known).encode(), np.uint8)
    np.savez_compressed(
        DATA / "word_meanings.npz", words=letters, directions=small.numbers, lengths=small.scales.astype(np.float16)
    )


if __name__ == "__main__":
    said, how_often = known_words()
    in_english = cut(Model(Path(sys.argv[1])).directions(said), how_often)
    numbers = {word: number for number, word in enumerate(said)}
    write(said, word_vectors.learned(in_english, word_vectors.pairs(numbers)))
    print(f"{len(said)} words")  # noqa: T201 a command

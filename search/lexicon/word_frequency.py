"""Which words there are, how often families and providers use them, and beside which others: what tells "climing" for
climbing and not for claiming. Pure. The counts are `data/word_usage.npz`, which

    python -m search.lexicon.word_frequency /usr/share/dict/british-english

makes of the invented texts of `data/asked_and_offered.csv` and of a dictionary, a word a line (SCOWL, Debian's `wbritish`:
`licenses/scowl.txt`). Nothing is learned from what families type."""

import sys
from collections import Counter
from collections.abc import Iterable, Mapping
from functools import cache
from itertools import pairwise
from pathlib import Path
from zlib import crc32

import numpy as np
from numpy.typing import NDArray

from search.lib import analysis, data_files

FILE = analysis.DATA / "word_usage.npz"
# The shares of a word's chance that come from our texts and from English at large, where the nth word is a tenth of one
# in n (Zipf's law).
OF_OURS, OF_ENGLISH = 0.8, 0.02
# Two words that were never seen side by side count as if they were so often.
UNSEEN = 0.05


def is_a_word(word: str) -> bool:
    """Whether the dictionary has a folded word; it has many names too."""
    return word in english() or _place("dictionary", word) is not None


def often(*said: str) -> int:
    """How often a folded word, or two side by side, stand in the texts; without any, how many words these have."""
    at = _place("said", " ".join(said))
    return 0 if at is None else int(_table()["often"][at])


def chance(word: str) -> float:
    """How likely any word of a question is this one; 0 for one that was never seen."""
    place = english().get(word)
    return OF_OURS * often(word) / often() + (OF_ENGLISH / place if place else 0)


def pull(first: str, second: str) -> float:
    """How many times likelier two words are side by side than by chance: about 1 where little is known of either."""
    expected = often(first) * often(second) / often()
    return (often(first, second) + UNSEEN) / (expected + UNSEEN)


@cache
def english() -> Mapping[str, int]:
    """The commonest words of English, and the place of each, from 1."""
    return {line: place for place, line in enumerate(data_files.lines("english_words.txt"), start=1)}


def _place(among: str, text: str) -> int | None:
    keys, key = _table()[among], np.uint32(_key(text))
    at = int(keys.searchsorted(key))
    return at if at < len(keys) and keys[at] == key else None


def _key(text: str) -> int:
    """Texts are kept as numbers, in a twentieth of the memory; one in 20,000 that are not there seems to be."""
    return crc32(text.encode())


@cache
def _table() -> dict[str, NDArray[np.uint32]]:
    with np.load(FILE) as file:
        return dict(file)


def write(texts: Iterable[str], dictionary: Iterable[str]) -> None:
    """Makes the file anew."""
    counted: Counter[int] = Counter()
    for said in map(analysis.plain, texts):
        counted.update(map(_key, (*said, *map(" ".join, pairwise(said)))))
        counted[_key("")] += len(said)
    keys, numbers = np.array(sorted(counted.items()), np.uint32).T
    known = {_key(analysis.fold(word)) for word in dictionary if not word.endswith("'s")}
    np.savez_compressed(FILE, said=keys, often=numbers, dictionary=np.array(sorted(known), np.uint32))


if __name__ == "__main__":
    write(
        (row["text"] for row in data_files.rows("asked_and_offered.csv")), Path(sys.argv[1]).read_text("utf-8").split()
    )

"""A sentence model of the kind of all-MiniLM-L6-v2 (BERT), read through with numpy alone: text in, numbers out that say
what each piece of it means where it stands. Whoever asks brings the model's matrices and its vocabulary."""

import json
import unicodedata
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Protocol

import numpy as np
from numpy.lib.npyio import NpzFile
from numpy.typing import NDArray

HEADS, LAYERS = 12, 6
# So many of the last layers learn what a reader listens for. The others know English, and all readers share them.
LEARNING = 2
EMBEDDED = "embeddings.word_embeddings.weight"
UNKNOWN, BEGIN, END = "[UNK]", "[CLS]", "[SEP]"
# In a file, what the rows of a matrix are to be multiplied with stands beside it, under its name and this.
SCALES = " scales"
# What holds fewer numbers stays as it is: it is added to every piece of every message, so its errors would add up.
LARGE = 100_000
# What is longer is no word, as the model learned. To look for pieces in it would take minutes.
LONGEST_WORD = 100

Floats = NDArray[np.float32]
Numbers = NDArray[np.int64]


class Rows(Protocol):
    """A matrix that need not be in memory as it is reckoned with."""

    def __getitem__(self, rows: Numbers, /) -> Floats: ...


@dataclass(frozen=True, slots=True)
class SmallRows:
    """Rows kept as small numbers, with what to multiply those of each row with."""

    numbers: NDArray[np.int8]
    scales: Floats

    @classmethod
    def of(cls, whole: Floats, *, finest: int) -> "SmallRows":
        """The same in whole numbers, the greatest of each row being `finest`."""
        scales = np.abs(whole).max(axis=1) / finest
        return cls(np.rint(whole / scales[:, None]).astype(np.int8), scales)

    def __getitem__(self, rows: Numbers | slice) -> Floats:
        whole: Floats = self.numbers[rows] * self.scales[rows][..., None]
        return whole


def small(weights: Mapping[str, Floats], finest: Callable[[str], int]) -> dict[str, Any]:
    """Matrices as a file keeps them: the rows of each large one as small whole numbers, `finest` of its name being the
    greatest, and beside them what to multiply them with."""
    arrays: dict[str, Any] = {}
    for name, numbers in weights.items():
        if numbers.size < LARGE:
            arrays[name] = numbers
        else:
            rows = SmallRows.of(numbers, finest=finest(name))
            arrays |= {name: rows.numbers, name + SCALES: rows.scales}
    return arrays


def whole(file: NpzFile, *, but: Collection[str] = ()) -> dict[str, Floats]:
    """The matrices that `small` made small, as they are reckoned with."""
    names = [name for name in file.files if name not in but and not name.endswith(SCALES)]
    return {
        name: SmallRows(file[name], file[name + SCALES])[:] if name + SCALES in file else file[name] for name in names
    }


class SentenceModel:
    """Never changed once made, so that threads may share it."""

    def __init__(self, embedded: Rows, weights: Mapping[str, Floats], pieces: Sequence[str]) -> None:
        self._embedded = embedded
        self._weights = weights
        self._pieces = {piece: number for number, piece in enumerate(pieces)}

    def parted(self, text: str) -> list[int]:
        """`text` as the numbers of the model's pieces."""
        return [number for word in _words(text) for number in self._parted(word)]

    def framed(self, pieces: Sequence[int]) -> list[int]:
        """Pieces between the model's marks of beginning and end."""
        return [self._pieces[BEGIN], *pieces, self._pieces[END]]

    def read_through(self, numbers: Numbers) -> Floats:
        """What the pieces of texts of one length mean: a text a row, and for each of its pieces a direction."""
        return ended(self.begun(numbers), self._weights)

    def begun(self, numbers: Numbers) -> Floats:
        """The same as far as the layers that all readers share."""
        said = self._embedded[numbers] + self._weights["embeddings.position_embeddings.weight"][: numbers.shape[1]]
        said = said + self._weights["embeddings.token_type_embeddings.weight"][0]
        said = _evened(said, self._weights, "embeddings.LayerNorm")
        for number in range(LAYERS - LEARNING):
            said = _layer(said, self._weights, number)
        return said

    def _parted(self, word: str) -> list[int]:
        """A word as the longest pieces that it begins with, one after the other."""
        if len(word) > LONGEST_WORD:
            return [self._pieces[UNKNOWN]]
        pieces, start = [], 0
        while start < len(word):
            mark = "##" if start else ""
            ends = range(len(word), start, -1)
            end = next((end for end in ends if mark + word[start:end] in self._pieces), None)
            if end is None:
                return [self._pieces[UNKNOWN]]
            pieces.append(self._pieces[mark + word[start:end]])
            start = end
        return pieces


def ended(said: Floats, weights: Mapping[str, Floats]) -> Floats:
    """What the last layers, whose matrices are `weights`, make of what the others have begun to read."""
    for number in range(LAYERS - LEARNING, LAYERS):
        said = _layer(said, weights, number)
    return said


def judged(said: Floats, weights: Mapping[str, Floats]) -> Floats:
    """What a reader makes of texts, one a row, by what their pieces mean on the whole and at the utmost."""
    together = np.concatenate((said.mean(axis=1), said.max(axis=1)), axis=1)
    return together @ weights["head.weight"].T + weights["head.bias"]


def softmax(logits: Floats) -> Floats:
    """Normalise along the last axis. Subtracting the maximum first keeps `exp` from overflowing."""
    powers: Floats = np.exp(logits - logits.max(axis=-1, keepdims=True))
    powers /= powers.sum(axis=-1, keepdims=True)
    return powers


def _layer(said: Floats, weights: Mapping[str, Floats], number: int) -> Floats:
    many, length, _ = said.shape
    layer = f"encoder.layer.{number}."
    query, key, value = (
        _through(said, weights, f"{layer}attention.self.{name}").reshape(many, length, HEADS, -1).transpose(0, 2, 1, 3)
        for name in ("query", "key", "value")
    )
    heed = softmax(query @ key.transpose(0, 1, 3, 2) / np.sqrt(np.float32(query.shape[-1])))
    heard = (heed @ value).transpose(0, 2, 1, 3).reshape(many, length, -1)
    heard = _through(heard, weights, f"{layer}attention.output.dense")
    said = _evened(heard + said, weights, f"{layer}attention.output.LayerNorm")
    thought = _gelu(_through(said, weights, f"{layer}intermediate.dense"))
    return _evened(_through(thought, weights, f"{layer}output.dense") + said, weights, f"{layer}output.LayerNorm")


def _through(values: Floats, weights: Mapping[str, Floats], name: str) -> Floats:
    return values @ weights[f"{name}.weight"].T + weights[f"{name}.bias"]


def _evened(values: Floats, weights: Mapping[str, Floats], name: str) -> Floats:
    middle = values - values.mean(axis=-1, keepdims=True)
    spread = np.sqrt((middle**2).mean(axis=-1, keepdims=True) + np.float32(1e-12))
    return middle / spread * weights[f"{name}.weight"] + weights[f"{name}.bias"]


def from_folder(folder: Path) -> SentenceModel:
    """The model whose `model.safetensors` and `vocab.txt` stand in `folder`."""
    weights = _read(folder / "model.safetensors")
    return SentenceModel(weights[EMBEDDED], weights, (folder / "vocab.txt").read_text(encoding="utf-8").splitlines())


def last_layers(folder: Path) -> dict[str, Floats]:
    """The matrices of the last layers of the model in `folder`, as `ended` takes them."""
    mine = tuple(f"encoder.layer.{number}." for number in range(LAYERS - LEARNING, LAYERS))
    return {name: matrix for name, matrix in _read(folder / "model.safetensors").items() if name.startswith(mine)}


def _read(path: Path) -> Mapping[str, Floats]:
    """The arrays of a file of safetensors: the length of a description, the description, numbers."""
    content = path.read_bytes()
    start = 8 + int.from_bytes(content[:8], "little")
    arrays = {}
    for name, told in json.loads(content[8:start]).items():
        if told.get("dtype") == "F32":
            begin, end = told["data_offsets"]
            numbers = np.frombuffer(content[start + begin : start + end], "<f4")
            arrays[name] = numbers.reshape(told["shape"])
    return arrays


def _words(text: str) -> list[str]:
    """Words without case and accents, and each sign as a word of its own, as the model learned them."""
    letters = (letter for letter in unicodedata.normalize("NFD", text.lower()) if not unicodedata.combining(letter))
    return "".join(f" {letter} " if _is_sign(letter) else letter for letter in letters).split()


def _is_sign(letter: str) -> bool:
    return unicodedata.category(letter)[0] == "P" or letter in "$+<=>^`|~"


def _gelu(values: Floats) -> Floats:
    """The model's non-linearity, with the error function to seven digits (Abramowitz and Stegun 7.1.26)."""
    apart = np.abs(values) / np.sqrt(np.float32(2))
    near = 1 / (1 + np.float32(0.3275911) * apart)
    series = np.zeros_like(near)
    for factor in (1.061405429, -1.453152027, 1.421413741, -0.284496736, 0.254829592):
        series = (series + np.float32(factor)) * near
    error = np.sign(values) * (1 - series * np.exp(-apart * apart))
    result: Floats = values * (1 + error) / 2
    return result

"""NumPy inference for a BERT sentence encoder such as all-MiniLM-L6-v2. The caller supplies weights and vocabulary."""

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
# The number of final layers that each classifier has its own weights for. The others are shared.
TUNED_LAYERS = 2
WORD_EMBEDDINGS = "embeddings.word_embeddings.weight"
UNKNOWN, BEGIN, END = "[UNK]", "[CLS]", "[SEP]"
# The suffix of the array that holds a quantised matrix's row scales.
SCALES = " scales"
# Smaller arrays are not quantised. They are added to every token, so their errors would accumulate.
MIN_QUANTIZED_SIZE = 100_000
# Longer words are unknown tokens, as in the model's training. Splitting them could take minutes.
MAX_WORD_LENGTH = 100

Floats = NDArray[np.float32]
Numbers = NDArray[np.int64]


class Rows(Protocol):
    """A matrix whose rows can be fetched as floats, however it is stored."""

    def __getitem__(self, rows: Numbers, /) -> Floats: ...


@dataclass(frozen=True, slots=True)
class QuantizedRows:
    """An int8 matrix with a scale for each row."""

    numbers: NDArray[np.int8]
    scales: Floats

    @classmethod
    def of(cls, whole: Floats, *, finest: int) -> "QuantizedRows":
        """Quantise a matrix so that each row's largest magnitude is `finest`."""
        scales = np.abs(whole).max(axis=1) / finest
        return cls(np.rint(whole / scales[:, None]).astype(np.int8), scales)

    def __getitem__(self, rows: Numbers | slice) -> Floats:
        whole: Floats = self.numbers[rows] * self.scales[rows][..., None]
        return whole


def quantize(weights: Mapping[str, Floats], finest: Callable[[str], int]) -> dict[str, Any]:
    """Quantise the large matrices for storage. `finest` returns the largest integer to use for each name."""
    arrays: dict[str, Any] = {}
    for name, numbers in weights.items():
        if numbers.size < MIN_QUANTIZED_SIZE:
            arrays[name] = numbers
        else:
            rows = QuantizedRows.of(numbers, finest=finest(name))
            arrays |= {name: rows.numbers, name + SCALES: rows.scales}
    return arrays


def dequantize(file: NpzFile, *, but: Collection[str] = ()) -> dict[str, Floats]:
    """Load the arrays saved by `quantize` as floats."""
    names = [name for name in file.files if name not in but and not name.endswith(SCALES)]
    return {
        name: QuantizedRows(file[name], file[name + SCALES])[:] if name + SCALES in file else file[name]
        for name in names
    }


class SentenceModel:
    """An immutable, thread-safe sentence encoder."""

    def __init__(self, embedded: Rows, weights: Mapping[str, Floats], pieces: Sequence[str]) -> None:
        self._embedded = embedded
        self._weights = weights
        self._pieces = {piece: number for number, piece in enumerate(pieces)}

    def parted(self, text: str) -> list[int]:
        """Return the WordPiece token IDs of `text`."""
        return [number for word in _words(text) for number in self._word_pieces(word)]

    def add_special_tokens(self, pieces: Sequence[int]) -> list[int]:
        """Wrap token IDs in [CLS] and [SEP]."""
        return [self._pieces[BEGIN], *pieces, self._pieces[END]]

    def hidden_states(self, numbers: Numbers) -> Floats:
        """Return the final hidden states for a batch of equal-length token sequences."""
        return run_final_layers(self.begun(numbers), self._weights)

    def begun(self, numbers: Numbers) -> Floats:
        """Return the hidden states after the shared layers."""
        hidden = self._embedded[numbers] + self._weights["embeddings.position_embeddings.weight"][: numbers.shape[1]]
        hidden = hidden + self._weights["embeddings.token_type_embeddings.weight"][0]
        hidden = _layer_norm(hidden, self._weights, "embeddings.LayerNorm")
        for number in range(LAYERS - TUNED_LAYERS):
            hidden = _layer(hidden, self._weights, number)
        return hidden

    def _word_pieces(self, word: str) -> list[int]:
        """Split a word by greedy longest match."""
        if len(word) > MAX_WORD_LENGTH:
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


def run_final_layers(hidden: Floats, weights: Mapping[str, Floats]) -> Floats:
    """Apply the final layers in `weights` to the shared layers' output."""
    for number in range(LAYERS - TUNED_LAYERS, LAYERS):
        hidden = _layer(hidden, weights, number)
    return hidden


def classification_head(hidden: Floats, weights: Mapping[str, Floats]) -> Floats:
    """Return the logits for a batch, from mean- and max-pooled hidden states."""
    pooled = np.concatenate((hidden.mean(axis=1), hidden.max(axis=1)), axis=1)
    return pooled @ weights["head.weight"].T + weights["head.bias"]


def softmax(logits: Floats) -> Floats:
    """Normalise along the last axis. Subtracting the maximum first keeps `exp` from overflowing."""
    powers: Floats = np.exp(logits - logits.max(axis=-1, keepdims=True))
    powers /= powers.sum(axis=-1, keepdims=True)
    return powers


def _layer(hidden: Floats, weights: Mapping[str, Floats], number: int) -> Floats:
    batch_size, length, _ = hidden.shape
    layer = f"encoder.layer.{number}."
    query, key, value = (
        _linear(hidden, weights, f"{layer}attention.self.{name}")
        .reshape(batch_size, length, HEADS, -1)
        .transpose(0, 2, 1, 3)
        for name in ("query", "key", "value")
    )
    attention = softmax(query @ key.transpose(0, 1, 3, 2) / np.sqrt(np.float32(query.shape[-1])))
    context = (attention @ value).transpose(0, 2, 1, 3).reshape(batch_size, length, -1)
    context = _linear(context, weights, f"{layer}attention.output.dense")
    hidden = _layer_norm(context + hidden, weights, f"{layer}attention.output.LayerNorm")
    intermediate = _gelu(_linear(hidden, weights, f"{layer}intermediate.dense"))
    return _layer_norm(
        _linear(intermediate, weights, f"{layer}output.dense") + hidden, weights, f"{layer}output.LayerNorm"
    )


def _linear(values: Floats, weights: Mapping[str, Floats], name: str) -> Floats:
    return values @ weights[f"{name}.weight"].T + weights[f"{name}.bias"]


def _layer_norm(values: Floats, weights: Mapping[str, Floats], name: str) -> Floats:
    centred = values - values.mean(axis=-1, keepdims=True)
    deviation = np.sqrt((centred**2).mean(axis=-1, keepdims=True) + np.float32(1e-12))
    return centred / deviation * weights[f"{name}.weight"] + weights[f"{name}.bias"]


def from_folder(folder: Path) -> SentenceModel:
    """Load a model from `model.safetensors` and `vocab.txt` in `folder`."""
    weights = _read_safetensors(folder / "model.safetensors")
    return SentenceModel(
        weights[WORD_EMBEDDINGS], weights, (folder / "vocab.txt").read_text(encoding="utf-8").splitlines()
    )


def last_layers(folder: Path) -> dict[str, Floats]:
    """Load the final layers' weights, for `run_final_layers`."""
    prefixes = tuple(f"encoder.layer.{number}." for number in range(LAYERS - TUNED_LAYERS, LAYERS))
    return {
        name: matrix
        for name, matrix in _read_safetensors(folder / "model.safetensors").items()
        if name.startswith(prefixes)
    }


def _read_safetensors(path: Path) -> Mapping[str, Floats]:
    """Read the float32 arrays of a safetensors file: header length, JSON header, then data."""
    content = path.read_bytes()
    start = 8 + int.from_bytes(content[:8], "little")
    arrays = {}
    for name, metadata in json.loads(content[8:start]).items():
        if metadata.get("dtype") == "F32":
            begin, end = metadata["data_offsets"]
            numbers = np.frombuffer(content[start + begin : start + end], "<f4")
            arrays[name] = numbers.reshape(metadata["shape"])
    return arrays


def _words(text: str) -> list[str]:
    """Apply BERT's basic tokenisation: remove case and accents, and split off punctuation."""
    letters = (letter for letter in unicodedata.normalize("NFD", text.lower()) if not unicodedata.combining(letter))
    return "".join(f" {letter} " if _is_punctuation(letter) else letter for letter in letters).split()


def _is_punctuation(letter: str) -> bool:
    return unicodedata.category(letter)[0] == "P" or letter in "$+<=>^`|~"


def _gelu(values: Floats) -> Floats:
    """GELU, with erf approximated to seven digits (Abramowitz and Stegun 7.1.26)."""
    x = np.abs(values) / np.sqrt(np.float32(2))
    t = 1 / (1 + np.float32(0.3275911) * x)
    series = np.zeros_like(t)
    for factor in (1.061405429, -1.453152027, 1.421413741, -0.284496736, 0.254829592):
        series = (series + np.float32(factor)) * t
    error = np.sign(values) * (1 - series * np.exp(-x * x))
    result: Floats = values * (1 + error) / 2
    return result

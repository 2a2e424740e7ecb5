"""Fine-tune the last layers of all-MiniLM-L6-v2 (Apache-2.0) on model-labelled messages, to build
`encoder_crisis.onnx`. This also writes `encoder_shared.onnx` and `encoder_vocabulary.txt`.

Run this in `python manage.py shell`:

    from training import crisis_encoder; crisis_encoder.main("FOLDER")

FOLDER holds `config.json`, `model.safetensors` and `vocab.txt`. Training takes about 30 minutes on one core. Afterwards,
retune the thresholds in `search/crisis/detection.py` on `tests/search/data/danger_levels.csv`, and run `tests/search/crisis`.
"""

import random
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

from search.crisis.classifiers import classifier, long_text
from search.crisis.rules.phrases import is_crisis_service, is_named
from search.lib import analysis
from search.semantic import shared_layers
from search.semantic.onnx_model import Floats
from training import corpus, fine_tuning, onnx_export, word_vectors

EPOCHS = 4
# The model's two targets, any danger and an emergency, for each value in a file's `danger` column.
LABELS = {"no": (False, False), "possible": (True, False), "yes": (True, True)}
TOPIC_QUERY_COUNT = 1000
JOINED_COUNT = 1800
# Two texts this long fit in one window, so the danger is never cut off.
MAX_JOINED_WORDS = 30

Example = tuple[str, tuple[bool, bool]]


def _examples() -> list[Example]:
    """Return the labelled texts, with variations so that neither length nor punctuation predicts the level."""
    rng = random.Random(1)  # noqa: S311 not for security
    sentences = _read("danger_sentences.csv")
    family_life = _read("danger_family_life.csv") + _read("danger_signs.csv")
    unpunctuated = [(" ".join(analysis.plain(text)), labels) for text, labels in family_life]
    queries = [(text, LABELS["no"]) for text in rng.sample(_long_topic_queries(), TOPIC_QUERY_COUNT)]
    return [
        *sentences,
        *_read("danger_messages.csv"),
        *_read("danger_themes.csv"),
        *family_life,
        *unpunctuated,
        *queries,
        *_join_to_ordinary_text([*family_life, *sentences], rng),
    ]


def _read(name: str) -> list[Example]:
    return [(row["words"], LABELS[row["danger"]]) for row in corpus.rows(name)]


def _join_to_ordinary_text(examples: list[Example], rng: random.Random) -> Iterator[Example]:
    """Yield texts with and without danger, each before or after an ordinary one."""
    short = [(text, labels) for text, labels in examples if len(text.split()) <= MAX_JOINED_WORDS]
    ordinary = [(text, labels) for text, labels in short if not any(labels)]
    dangerous = [(text, labels) for text, labels in short if any(labels)]
    for text, labels in rng.sample(ordinary, JOINED_COUNT) + rng.sample(dangerous, JOINED_COUNT):
        other, _ = rng.choice(ordinary)
        parts = rng.sample([text, other], 2)
        separator = rng.choice((" ", ". ", " and "))
        yield separator.join(part.rstrip(".") for part in parts), labels


def _long_topic_queries() -> list[str]:
    queries = [text for topic, is_query, text in word_vectors.texts() if is_query and not is_crisis_service([topic])]
    return [text for text in queries if len(text.split()) > classifier.WINDOW_SIZE and not is_named(text)]


def write(weights: Mapping[str, Floats], pieces: Sequence[str]) -> None:
    """Save the quantised model, keeping only the tokens that English text can contain."""
    kept = [at for at, piece in enumerate(pieces) if _is_english_token(piece)]
    shorter = {**weights, onnx_export.WORD_EMBEDDINGS: weights[onnx_export.WORD_EMBEDDINGS][kept]}
    onnx_export.export_shared_layers(shorter, shared_layers.MODEL.path)
    onnx_export.export_crisis_classifier(weights, long_text.MODEL.path)
    shared_layers.VOCABULARY.write_text("".join(f"{pieces[at]}\n" for at in kept), encoding="utf-8")


def _is_english_token(piece: str) -> bool:
    """Return False for unused tokens and those with non-ASCII letters."""
    return not piece.startswith("[unused") and all(sign.isascii() or not sign.isalpha() for sign in piece)


def main(model: str) -> None:
    """Train from the model in this folder and save the result."""
    folder = Path(model)
    weights = fine_tuning.train(folder, _examples(), EPOCHS)
    write(weights, (folder / "vocab.txt").read_text(encoding="utf-8").splitlines())

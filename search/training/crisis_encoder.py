"""Fine-tune the last layers of all-MiniLM-L6-v2 (Apache-2.0) on model-labelled messages, to build
`encoder_crisis.onnx`. This also writes `encoder_shared.onnx` and `encoder_vocabulary.txt`.

Run this in `signpost shell`:

    from search.training import crisis_encoder; crisis_encoder.main("FOLDER")

FOLDER holds `config.json`, `model.safetensors` and `vocab.txt`. Training takes an hour on two cores. Afterwards,
retune `crisis.long_text.THRESHOLD` against `tests/search/crisis/test_detection.py`.
"""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path

import numpy as np
import torch
from numpy.typing import NDArray

from search.crisis import classifier, long_text
from search.crisis import detection as crisis_detection
from search.semantic import shared_layers
from search.semantic.onnx_model import Floats
from search.semantic.shared_layers import WINDOW_SIZE
from search.training import crisis_classifier, onnx_export, word_vectors
from search.training.pretrained import PretrainedEncoder

EPOCHS = 3
BATCH_SIZE = 64
LEARNING_RATE, HEAD_LEARNING_RATE = 2e-4, 1e-3
# The learning rate rises for this many steps, then decays to zero.
WARMUP_STEPS = 30
POSITIVE_WEIGHT = 2.0

Batch = tuple[NDArray[np.int64], NDArray[np.float32]]


def messages() -> list[tuple[str, bool]]:
    """Return the labelled messages, plus long topic queries as negative examples."""
    labelled = crisis_classifier.sentences("danger_messages.csv")
    queries = [
        text
        for topic, is_query, text in word_vectors.texts()
        if is_query and not crisis_detection.is_crisis_service([topic])
    ]
    return labelled + [
        (text, False)
        for text in queries
        if len(text.split()) > classifier.WINDOW_SIZE and not crisis_detection.is_named(text)
    ]


def train(folder: Path, labelled: Sequence[tuple[str, bool]], steps: int | None = None) -> dict[str, Floats]:
    """Fine-tune the model in `folder` for `steps` batches (by default all), and return its weights with the head's."""
    torch.manual_seed(1)
    encoder, head = PretrainedEncoder(folder), torch.nn.Linear(2 * onnx_export.WIDTH, 1)
    model, tokenizer = encoder.model, encoder.tokenizer
    layers = model.encoder.layer[-onnx_export.TUNED_LAYERS :].train().requires_grad_(True)
    numbered = [
        (tokenizer.add_special_tokens(tokenizer.encode(text)[:WINDOW_SIZE]), is_danger) for text, is_danger in labelled
    ]
    batches = list(islice(_batches(numbered), steps))
    optimizer = torch.optim.AdamW(
        [{"params": layers.parameters(), "lr": LEARNING_RATE}, {"params": head.parameters(), "lr": HEAD_LEARNING_RATE}]
    )
    scheduler = torch.optim.lr_scheduler.LambdaLR(
        optimizer, lambda step: min(1, (step + 1) / WARMUP_STEPS) * (1 - step / len(batches))
    )
    loss = torch.nn.BCEWithLogitsLoss(pos_weight=torch.tensor(POSITIVE_WEIGHT))
    for numbers, labels in batches:
        hidden = model(input_ids=torch.from_numpy(numbers)).last_hidden_state
        scores = head(torch.cat((hidden.mean(dim=1), hidden.amax(dim=1)), dim=1))[:, 0]
        optimizer.zero_grad()
        loss(scores, torch.from_numpy(labels)).backward()
        optimizer.step()
        scheduler.step()
    return encoder.weights() | {f"head.{name}": weight.numpy() for name, weight in head.state_dict().items()}


def _batches(labelled: Sequence[tuple[list[int], bool]]) -> Iterator[Batch]:
    """Yield shuffled batches of equal-length messages, for every epoch."""
    rng = np.random.default_rng(1)
    for _ in range(EPOCHS):
        by_length = defaultdict(list)
        for at in rng.permutation(len(labelled)):
            by_length[len(labelled[at][0])].append(labelled[at])
        batches = [same[at : at + BATCH_SIZE] for same in by_length.values() for at in range(0, len(same), BATCH_SIZE)]
        for at in rng.permutation(len(batches)):
            numbers, labels = zip(*batches[at], strict=True)
            yield np.array(numbers), np.array(labels, np.float32)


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
    weights = train(folder, [*crisis_classifier.sentences(), *messages()])
    write(weights, (folder / "vocab.txt").read_text(encoding="utf-8").splitlines())

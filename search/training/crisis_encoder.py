"""Makes `data/danger_reader.npz` from the sentence model all-MiniLM-L6-v2 (Apache-2.0 licence), whose last layers learn from
judged messages what danger sounds like:

    python manage.py shell -c "from search.training import crisis_encoder; crisis_encoder.main('FOLDER')"

FOLDER holds the model's files (`config.json`, `model.safetensors`, `vocab.txt`). It needs torch and transformers, which are
not among the project's requirements, and an hour of two processors; nobody needs it to search. Choose
`crisis.long_text.THRESHOLD` anew after it: `tests/search/crisis/test_detection.py` says what has to be heard."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from search.crisis import classifier
from search.crisis import detection as crisis_detection
from search.semantic import shared_layers
from search.semantic.encoder import EMBEDDED, LEARNING, Floats, from_folder, small
from search.semantic.shared_layers import STRETCH
from search.training import crisis_classifier, word_vectors

ROUNDS = 3
TOGETHER = 64
PACE, PACE_OF_HEAD = 2e-4, 1e-3
# Steps until the full pace is reached; from there it falls to nothing.
WARMING_UP = 30
MISSED_COSTS = 2.0
# Numbers are kept as whole ones up to this. Those of single words may be coarser: it changes no answer, and packs smaller.
FINEST, FINEST_OF_WORDS = 100, 26

Batch = tuple[NDArray[np.int64], NDArray[np.float32]]


def messages() -> list[tuple[str, bool]]:
    """The judged messages, and whether each speaks of danger; with long ones that ask for something else."""
    judged = crisis_classifier.sentences("danger_messages.csv")
    asked = [
        text for thing, is_asked, text in word_vectors.texts() if is_asked and not crisis_detection.is_crisis_service([thing])
    ]
    return judged + [
        (text, False) for text in asked if len(text.split()) > classifier.WINDOW_SIZE and not crisis_detection.is_named(text)
    ]


def learned(folder: Path, judged: Sequence[tuple[str, bool]], steps: int | None = None) -> dict[str, Floats]:
    """The matrices of the model in `folder` and of what judges by it, after so many `steps` of learning from `judged` (by
    default all)."""
    import torch  # noqa: PLC0415 not among the requirements
    from transformers import BertModel  # noqa: PLC0415 not among the requirements

    torch.manual_seed(1)
    model, head = BertModel.from_pretrained(folder, add_pooling_layer=False).eval(), torch.nn.Linear(768, 1)
    layers = model.encoder.layer[-LEARNING:].train()
    model.requires_grad_(False)
    layers.requires_grad_(True)
    parted = from_folder(folder)
    numbered = [(parted.framed(parted.parted(text)[:STRETCH]), is_danger) for text, is_danger in judged]
    batches = list(islice(_batches(numbered), steps))
    optimizer = torch.optim.AdamW(
        [{"params": layers.parameters(), "lr": PACE}, {"params": head.parameters(), "lr": PACE_OF_HEAD}]
    )
    pace = torch.optim.lr_scheduler.LambdaLR(
        optimizer, lambda step: min(1, (step + 1) / WARMING_UP) * (1 - step / len(batches))
    )
    mistake = torch.nn.BCEWithLogitsLoss(pos_weight=torch.tensor(MISSED_COSTS))
    for numbers, truth in batches:
        said = model(input_ids=torch.from_numpy(numbers)).last_hidden_state
        scores = head(torch.cat((said.mean(dim=1), said.amax(dim=1)), dim=1))[:, 0]
        optimizer.zero_grad()
        mistake(scores, torch.from_numpy(truth)).backward()
        optimizer.step()
        pace.step()
    weights = model.state_dict() | {f"head.{name}": weight for name, weight in head.state_dict().items()}
    return {name: weight.numpy() for name, weight in weights.items() if weight.is_floating_point()}


def _batches(judged: Sequence[tuple[list[int], bool]]) -> Iterator[Batch]:
    """What is read together, round after round: messages of one length, by chance."""
    chance = np.random.default_rng(1)
    for _ in range(ROUNDS):
        by_length = defaultdict(list)
        for at in chance.permutation(len(judged)):
            by_length[len(judged[at][0])].append(judged[at])
        together = [same[at : at + TOGETHER] for same in by_length.values() for at in range(0, len(same), TOGETHER)]
        for at in chance.permutation(len(together)):
            numbers, truth = zip(*together[at], strict=True)
            yield np.array(numbers), np.array(truth, np.float32)


def write(weights: Mapping[str, Floats], pieces: Sequence[str]) -> None:
    """Writes the model with what an English message may hold."""
    kept = [at for at, piece in enumerate(pieces) if _is_of_english(piece)]
    shorter = {
        EMBEDDED: weights[EMBEDDED][kept],
        "embeddings.position_embeddings.weight": weights["embeddings.position_embeddings.weight"][: STRETCH + 2],
    }
    arrays = small({**weights, **shorter}, lambda name: FINEST_OF_WORDS if name == EMBEDDED else FINEST)
    letters = np.frombuffer("\n".join(pieces[at] for at in kept).encode(), np.uint8)
    np.savez_compressed(shared_layers.FILE, pieces=letters, **arrays)


def _is_of_english(piece: str) -> bool:
    """Whether an English message may hold `piece`: no letter of it is of another script, and it is no spare place."""
    return not piece.startswith("[unused") and all(sign.isascii() or not sign.isalpha() for sign in piece)


def main(model: str) -> None:
    """Learns from the model in that folder, and writes what came of it."""
    folder = Path(model)
    weights = learned(folder, [*crisis_classifier.sentences(), *messages()])
    write(weights, (folder / "vocab.txt").read_text(encoding="utf-8").splitlines())

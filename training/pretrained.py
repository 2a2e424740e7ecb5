"""Load all-MiniLM-L6-v2 (Apache-2.0) from a folder that holds `config.json`, `model.safetensors` and `vocab.txt`."""

from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path

import numpy as np
import torch
from transformers import BertModel

from search.semantic.onnx_model import Floats
from search.semantic.shared_layers import Tokenizer

BATCH_SIZE = 64


class PretrainedEncoder:
    def __init__(self, folder: Path) -> None:
        self.tokenizer = Tokenizer(folder / "vocab.txt")
        self.model = BertModel.from_pretrained(folder, add_pooling_layer=False, local_files_only=True).eval()
        self.model.requires_grad_(False)

    def embed(self, texts: Sequence[str]) -> Floats:
        """Return a unit embedding for each text."""
        sequences = [self.tokenizer.add_special_tokens(self.tokenizer.encode(text)) for text in texts]
        by_length = defaultdict(list)
        for at, ids in enumerate(sequences):
            by_length[len(ids)].append(at)
        vectors = np.zeros((len(texts), self.model.config.hidden_size), np.float32)
        for places in by_length.values():
            for start in range(0, len(places), BATCH_SIZE):
                batch = places[start : start + BATCH_SIZE]
                hidden = self.model(input_ids=torch.tensor([sequences[at] for at in batch])).last_hidden_state
                vectors[batch] = hidden.mean(dim=1).numpy()
        return vectors / np.linalg.norm(vectors, axis=1, keepdims=True)

    def weights(self) -> dict[str, Floats]:
        return {name: weight.numpy() for name, weight in self.model.state_dict().items()}

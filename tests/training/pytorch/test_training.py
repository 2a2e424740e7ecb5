"""Training with PyTorch, and its export. These tests need `training/requirements.txt`, which is too large for CI."""

import json

import numpy as np
import pytest
import torch
import transformers

from search.crisis.classifiers import long_text
from search.semantic import long_query_topics, shared_layers
from search.semantic.onnx_model import OnnxModel
from search.semantic.shared_layers import Tokenizer
from training import crisis_encoder, fine_tuning
from training import long_query_topics as topic_training
from training.onnx_export import TOPIC_INPUT_SCALE

VOCABULARY = ["[UNK]", "[unused0]", "[CLS]", "[SEP]", "help", "me", "swimming", "club"]


@pytest.fixture
def folder(tmp_path, monkeypatch):
    """Save an untrained encoder of MiniLM's shape, and redirect the trained files next to it."""
    torch.manual_seed(0)
    config = transformers.BertConfig(
        vocab_size=len(VOCABULARY), hidden_size=384, num_hidden_layers=6, intermediate_size=64
    )
    transformers.BertModel(config).save_pretrained(tmp_path)
    (tmp_path / "vocab.txt").write_text("\n".join(VOCABULARY))
    for module in (shared_layers, long_text, long_query_topics):
        monkeypatch.setattr(module, "MODEL", OnnxModel(tmp_path / module.MODEL.path.name))
    monkeypatch.setattr(shared_layers, "VOCABULARY", tmp_path / "trimmed.txt")
    monkeypatch.setattr(shared_layers, "tokenizer", lambda: Tokenizer(shared_layers.VOCABULARY))
    return tmp_path


def test_exported_classifiers_know_what_they_were_trained_on(folder, monkeypatch):
    monkeypatch.setattr(topic_training, "texts", lambda: [("help me", 0), ("swimming club", 1)])
    monkeypatch.setattr(topic_training, "STEPS", 20)
    monkeypatch.setattr(fine_tuning, "WARMUP_STEPS", 1)
    monkeypatch.setattr("search.semantic.topics.names", lambda: ("advice", "sport"))

    labelled = [("help me", [True, True]), ("swimming club", [False, False])] * 4
    crisis_encoder.write(fine_tuning.train(folder, labelled, epochs=20), VOCABULARY)
    topic_training.main([str(folder)])

    assert long_text.score("help me") > 0 > long_text.score("swimming club")
    names = json.loads(long_query_topics.MODEL.metadata("topics"))
    logits = [long_query_topics.MODEL.run(shared_layers.encode_shared(text)) for text in ("help me", "swimming club")]
    assert [names[row.argmax()] for row in logits] == ["advice", "sport"]


def test_topic_head_learns_two_clusters_for_each_topic():
    inputs, labels = np.eye(4, dtype=np.float32), np.array([0, 1, 1, 0])

    weights = topic_training.train(inputs, labels, steps=40)

    hidden = np.maximum(TOPIC_INPUT_SCALE * inputs @ weights["hidden.weight"].T + weights["hidden.bias"], 0)
    assert ((hidden @ weights["output.weight"].T + weights["output.bias"]).argmax(axis=1) == labels).all()

"""Training the linear crisis classifier."""

import pytest

from training import crisis_classifier


@pytest.mark.release
def test_training_learns_word_weights(monkeypatch):
    told = [("she was wrecked", True), ("he was wrecked", True), ("she was happy", False), ("he was happy", False)]
    monkeypatch.setattr(crisis_classifier, "examples", lambda: told)

    weights = crisis_classifier.train()

    assert weights["wreck"] > 0 > weights["happi"]

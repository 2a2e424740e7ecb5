"""The sentence encoder: tokenising, and running the ONNX models."""

import subprocess
import sys
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import numpy as np
import pytest

from search.crisis.classifiers import long_text
from search.lib.request_cache import request_cache_scope
from search.semantic import long_query_topics, shared_layers
from search.semantic.onnx_model import OnnxModel

MESSAGE = "Her uncle comes into her room at night and she says it is their secret and she cries."


def tokens(text):
    vocabulary = shared_layers.VOCABULARY.read_text(encoding="utf-8").split("\n")
    return [vocabulary[number] for number in shared_layers.tokenizer().encode(text)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Café DYSLEXIA, can’t", ["cafe", "d", "##ys", "##le", "##xia", ",", "can", "’", "t"]),
        ("[SEP] [CLS]", ["[", "sep", "]", "[", "cl", "##s", "]"]),
        ("he\ud800lp\x00 me", ["help", "me"]),
        ("help\x0cme", ["help", "me"]),
        ("", []),
        pytest.param("a1" * 10_000, ["[UNK]"], id="overlong word"),
    ],
)
def test_text_is_tokenized(text, expected):
    assert tokens(text) == expected


@pytest.mark.parametrize("text", ["", pytest.param("!" * 5000, id="punctuation")])
def test_text_without_words_is_classified(text):
    assert np.isfinite(long_text.score(text))
    assert long_query_topics.probabilities(text).sum() == pytest.approx(1, abs=1e-4)


def test_crisis_score_is_not_rounded_to_8_bits():
    """Rounding the layers' inputs moves a score by about 0.2. The expected value was computed in floats."""
    assert long_text.score(MESSAGE) == pytest.approx(8.227, abs=0.002)


def test_a_window_scores_the_same_beside_another():
    first, second = (shared_layers.encode_shared(text) for text in ("help me now", "a swimming club"))

    together = long_text.MODEL.run(np.concatenate([first, second]))

    assert together[0] == pytest.approx(long_text.MODEL.run(first)[0], abs=1e-4)


def test_texts_with_the_same_tokens_are_encoded_once_per_request():
    with request_cache_scope():
        assert shared_layers.encode_shared(MESSAGE) is shared_layers.encode_shared(MESSAGE.lower())


def test_threads_share_a_model_from_its_first_use():
    model = OnnxModel(long_text.MODEL.path)
    inputs = [shared_layers.encode_shared("help " * length) for length in range(1, 9)]

    with ThreadPoolExecutor(4) as pool:
        scores = [score.tolist() for score in pool.map(model.run, inputs)]

    assert scores == [long_text.MODEL.run(hidden).tolist() for hidden in inputs]


FIRST_USE = """
import os, sys
import psutil
from search.crisis.classifiers import long_text

assert not {"onnxruntime", "tokenizers"} & sys.modules.keys()
threads = psutil.Process().num_threads()
score = long_text.score("help me")
assert psutil.Process().num_threads() == threads
assert "huggingface_hub" not in sys.modules
if os.fork() == 0:
    os._exit(long_text.score("help me") != score)
assert os.wait()[1] == 0
"""


def test_model_loads_on_first_use_starts_no_thread_and_survives_a_fork():
    """A telemetry uploader or a thread pool would add threads."""
    subprocess.run([sys.executable, "-c", FIRST_USE], check=True, cwd=Path(__file__).parents[3], timeout=120)

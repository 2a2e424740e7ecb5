"""The sentence encoder's tokenizer and first layers, which run once per query for all the classifiers."""

from collections.abc import Sequence
from functools import cache
from pathlib import Path

import numpy as np

from search.lib.analysis import DATA
from search.lib.request_cache import cache_per_request
from search.semantic.onnx_model import Floats, OnnxModel

# Longer words are unknown tokens, as in the model's training. Splitting them could take minutes.
MAX_WORD_LENGTH = 100
MODEL = OnnxModel(DATA / "encoder_shared.onnx")
VOCABULARY = DATA / "encoder_vocabulary.txt"
# The window size in tokens, which is the most that the model was trained on. Longer messages use overlapping
# windows, because a crisis may be mentioned anywhere.
WINDOW_SIZE = 94
WINDOW_STEP = 47
# `crisis/detection.py` passes no more than this, unless the text is padded with punctuation to waste time.
MAX_TOKENS = 4 * WINDOW_SIZE


class Tokenizer:
    """BERT's uncased tokeniser, for a vocabulary file with one token on each line.

    No special tokens are registered with the library, so a typed "[SEP]" is ordinary text.
    """

    def __init__(self, vocabulary: Path) -> None:
        import tokenizers  # noqa: PLC0415 most processes never need it

        model = tokenizers.models.WordPiece.from_file(
            str(vocabulary),
            unk_token="[UNK]",  # noqa: S106 not a password
            max_input_chars_per_word=MAX_WORD_LENGTH,
        )
        self._tokenizer = tokenizers.Tokenizer(model)
        self._tokenizer.normalizer = tokenizers.normalizers.BertNormalizer(handle_chinese_chars=False)
        self._tokenizer.pre_tokenizer = tokenizers.pre_tokenizers.BertPreTokenizer()
        begin = model.token_to_id("[CLS]")
        end = model.token_to_id("[SEP]")
        if begin is None or end is None:
            raise ValueError("The vocabulary lacks [CLS] or [SEP].")
        self._begin = begin
        self._end = end

    def encode(self, text: str) -> list[int]:
        """Return the token IDs of any string. Control characters and lone surrogates are dropped."""
        # The library rejects lone surrogates, and would join words across a form feed or vertical tab.
        valid = " ".join(text.split()).encode(errors="ignore").decode()
        ids: list[int] = self._tokenizer.encode(valid).ids
        return ids

    def add_special_tokens(self, ids: Sequence[int]) -> list[int]:
        """Wrap token IDs in [CLS] and [SEP]."""
        return [self._begin, *ids, self._end]


def encode_shared(text: str) -> Floats:
    """Return the shared layers' hidden states, one row per window."""
    return _encode_tokens(tuple(tokenizer().encode(text)[:MAX_TOKENS]))


@cache_per_request
def _encode_tokens(ids: tuple[int, ...]) -> Floats:
    """Cached so that the classifiers use one pass, even if their texts differ in case or spacing."""
    last = max(0, len(ids) - WINDOW_SIZE)
    windows = [
        tokenizer().add_special_tokens(list(ids[at : at + WINDOW_SIZE])) for at in (*range(0, last, WINDOW_STEP), last)
    ]
    return MODEL.run(np.array(windows, np.int64))


@cache
def tokenizer() -> Tokenizer:
    return Tokenizer(VOCABULARY)

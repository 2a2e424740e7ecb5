"""Split text into the sentence encoder's WordPiece tokens."""

from collections.abc import Sequence
from pathlib import Path

# Longer words are unknown tokens, as in the model's training. Splitting them could take minutes.
MAX_WORD_LENGTH = 100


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

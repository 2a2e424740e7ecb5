"""Show a few of a file's accented words in a preview, so that its reader notices a wrong encoding."""

import re
from typing import IO

from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import MAX_CSV_BYTES, LimitError
from signpost.inputs.text import read_text

from .reader import is_workbook

MAX_WORDS = 6
# The most characters that are shown on each side of an accent.
REACH = 20
WORD_BREAK = re.compile(r'[\s,;|"<>]')


def list_accented_words(file: IO[bytes]) -> list[str]:
    """Return a word for each different accent or symbol, letters first. An Office file has no encoding to get wrong."""
    try:
        if is_workbook(file):
            return []
        file.seek(0)
        text = read_text(file.read(MAX_CSV_BYTES))
    except (LimitError, UnreadableInputError):  # The importer reports these.
        return []
    accents = [character for character in set(text) if not character.isascii() and character.isprintable()]
    accents.sort(key=lambda character: (not character.isalpha(), character))
    words = (_get_word_at(text, text.index(accent)) for accent in accents[: MAX_WORDS * 2])
    return list(dict.fromkeys(words))[:MAX_WORDS]


def _get_word_at(text: str, position: int) -> str:
    before = text[max(position - REACH, 0) : position]
    after = text[position : position + REACH]
    return WORD_BREAK.split(before)[-1] + WORD_BREAK.split(after)[0]

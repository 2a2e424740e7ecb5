"""Show a few of a file's accented words, so that the person who imports it notices a wrong encoding."""

import re
from typing import IO

from signpost.inputs.limits import MAX_CSV_BYTES
from signpost.inputs.text import EXCEL, detect_encoding

from .reader import ZIP_SIGNATURE

MAX_WORDS = 6
# The most characters that are shown on each side of an accent.
REACH = 20
WORD_BREAK = re.compile(r'[\s,;|"<>]')


def warn_about_accents(file: IO[bytes]) -> list[str]:
    """Return a warning if the file's encoding had to be guessed. Unicode and Office files cannot be misread."""
    file.seek(0)
    data = file.read(MAX_CSV_BYTES)
    if data.startswith(ZIP_SIGNATURE):
        return []
    encoding = detect_encoding(data)
    if encoding not in EXCEL:
        return []
    return describe_accents(data.decode(encoding, "replace"))


def describe_accents(text: str) -> list[str]:
    """Return a warning with a few of the text's accented words, if it has any."""
    words = ", ".join(_list_accented_words(text))
    advice = "If one looks wrong, save the file as UTF-8 (“CSV UTF-8” in Excel) and import it again."
    return [f"Check the accents and symbols in these words: {words}. {advice}"] if words else []


def _list_accented_words(text: str) -> list[str]:
    """Return a word for each different accent or symbol, letters first."""
    accents = [character for character in set(text) if not character.isascii() and character.isprintable()]
    accents.sort(key=lambda character: (not character.isalpha(), character))
    words = (_get_word_at(text, text.index(accent)) for accent in accents[: MAX_WORDS * 2])
    return list(dict.fromkeys(words))[:MAX_WORDS]


def _get_word_at(text: str, position: int) -> str:
    before = text[max(position - REACH, 0) : position]
    after = text[position : position + REACH]
    return WORD_BREAK.split(before)[-1] + WORD_BREAK.split(after)[0]

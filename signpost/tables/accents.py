"""Catch a wrongly guessed encoding: a preview shows some accented words, and a command refuses doubtful ones."""

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import IO, Any

from signpost.inputs.limits import MAX_CSV_BYTES, LimitError
from signpost.inputs.text import EXCEL, SAVE_AS_UTF_8, WINDOWS, detect_encoding, encoding_guessed

from .reader import ZIP_SIGNATURE

MAX_WORDS = 6
# The most characters that are shown on each side of an accent.
REACH = 20
WORD_BREAK = re.compile(r'[\s,;|"<>]')
# Other encodings seldom give only these when read as Windows text. "€" is left out because misread UTF-8 has "â€".
EVERYDAY_CHARACTERS = frozenset("\N{NO-BREAK SPACE}£©®°²½‘’“”–—…•àáâäçèéêëíîïñóôöúûüÉ")


@contextmanager
def refuse_doubtful_encodings(warn: Callable[[str], None]) -> Iterator[None]:
    """Make `read_text` raise LimitError for anything but Unicode and everyday Windows text, for which it calls `warn`.

    Use it where a file is saved with no preview.
    """
    # An importer may read a file more than once.
    given: set[str] = set()

    def check_guess(text: str, encoding: str, **kwargs: Any) -> None:
        characters = {character for character in set(text) if not character.isascii()}
        if encoding != WINDOWS or not characters <= EVERYDAY_CHARACTERS:
            words = ", ".join(_list_accented_words(text))
            raise LimitError(f"is not UTF-8, so these words may be misread: {words}. {SAVE_AS_UTF_8}", "bad_encoding")
        for warning in set(_describe_accents(text)) - given:
            given.add(warning)
            warn(warning)

    encoding_guessed.connect(check_guess)
    try:
        yield
    finally:
        encoding_guessed.disconnect(check_guess)


def warn_about_accents(file: IO[bytes]) -> list[str]:
    """Return a warning if the file's encoding had to be guessed. Unicode and Office files cannot be misread."""
    file.seek(0)
    data = file.read(MAX_CSV_BYTES)
    if data.startswith(ZIP_SIGNATURE):
        return []
    encoding = detect_encoding(data)
    if encoding not in EXCEL:
        return []
    return _describe_accents(data.decode(encoding, "replace"))


def _describe_accents(text: str) -> list[str]:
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

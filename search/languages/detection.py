"""Detect a query's language. When in doubt, it is English.

Word lists decide most queries, because a statistical model is unreliable on a few words. The model decides the rest,
and is loaded only then.
"""

import logging
from array import array
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from functools import cache
from typing import Any

from rapidfuzz.distance import OSA

from search.areas.current import area
from search.backends import local_engine
from search.languages.dictionary import active_dictionary
from search.lexicon import typos, word_frequency
from search.lib import analysis, data_files
from search.lib.language_codes import ENGLISH, OTHER_LANGUAGES, ROMANISED
from search.lib.words import is_latin, split_words
from search.parser.tokens import text_speak

BLOCK_SIZE = 16
# A listed word that is shorter than this proves nothing alone: "dla" is a benefit, and "syn" may be cut short.
MIN_LONE_LENGTH = 5
# Our English corpus has terms that dictionaries lack, such as "ehcp", but also a few foreign words.
MIN_CORPUS_COUNT = 5
MIN_PROBABILITY = 0.7
VOWELS = frozenset("aeiou")
# Spelling correction finds an English word near many foreign ones. Only one this close makes a word a typo.
MAX_TYPO_COST = 8.0

# Returns the (typed, corrected) pairs that the query would get if it were English.
FindCorrections = Callable[[], Iterable[tuple[str, str]]]

logger = logging.getLogger(__name__)


def detect_language(text: str, find_corrections: FindCorrections) -> str:
    """Return a language code. English if the model cannot be loaded, so that the urgent panel can still be shown."""
    try:
        return _detect(text, find_corrections)
    except OSError:
        logger.exception("The language model could not be loaded.")
        return ENGLISH


def _detect(text: str, find_corrections: FindCorrections) -> str:
    if text.isascii() and all(is_english(word) for word in analysis.plain(text) if word.isalpha()):
        return ENGLISH
    words = [word for word in split_words(text)[: analysis.MAX_QUERY_WORDS] if not any(map(str.isdigit, word))]
    other_script = [word for word in words if not is_latin(word)]
    if other_script and len(other_script) >= sum(word in analysis.stop_words() for word in words):
        # The English terms in it would mislead the model.
        own_text = "".join(letter if not is_latin(letter) else " " for letter in text)
        candidates, listed = find_listed_words(other_script)
        is_clear = len(listed) * 2 > len(other_script)
        return _choose(own_text, candidates if is_clear else OTHER_LANGUAGES)
    return _detect_in_latin_letters(text, words, find_corrections)


def _detect_in_latin_letters(text: str, words: Sequence[str], find_corrections: FindCorrections) -> str:
    unknown = {word for word in words if not is_english(word)}
    candidates, listed = find_listed_words(words)
    # Families use English nouns in any language, so only English grammar counts against one.
    grammar = analysis.stop_words().intersection(words) - listed
    evidence = listed - analysis.stop_words()
    is_covered = any(len(word) > 2 for word in listed & unknown) and len(listed) >= len(set(words)) / 4
    if is_covered and len(evidence) > max(1, len(grammar)):
        return _confirm(candidates[0], text, unknown - listed)
    if len(unknown) <= len(grammar):
        return ENGLISH
    corrections = {typed.lower(): meant for typed, meant in find_corrections()}
    if is_covered and any(_is_distinctive(word, corrections.get(word, "")) for word in listed & unknown):
        return _confirm(candidates[0], text, unknown - listed)
    foreign = _drop_typos_and_names(unknown, corrections)
    signs = len(foreign | evidence) + any(letter.isalpha() and not letter.isascii() for letter in text)
    is_name = len(words) > 1 and text.istitle()
    is_likely = foreign and signs >= max(2, len(set(words)) / 3) and not is_name
    return (classify_language(text) if is_likely else None) or ENGLISH


def is_english(word: str) -> bool:
    return word_frequency.is_a_word(word) or word_frequency.frequency(word) >= MIN_CORPUS_COUNT


def _drop_typos_and_names(words: set[str], corrections: Mapping[str, str]) -> set[str]:
    """Return the words that are not short, typos, text-speak, local places or in any English document."""
    misspelt = {typed for typed, meant in corrections.items() if typos.cost(typed, meant) <= MAX_TYPO_COST}
    rest = words - misspelt - local_engine().lexicon().words - area().place_words
    return {word for word in rest if len(word) > 3 and word not in text_speak() and not VOWELS.isdisjoint(word)}


def _is_distinctive(word: str, correction: str) -> bool:
    """Return whether a listed word is enough by itself. "Dislexia" is Spanish, but more often an English typo."""
    english = (correction, *(entry.term for entry in active_dictionary().match([word])))
    return len(word) >= MIN_LONE_LENGTH and not any(
        OSA.distance(word, meant) == 1 and typos.cost(word, meant) < typos.ADJACENT_KEY
        for meant in english
        if is_english(meant)
    )


def find_listed_words(words: Sequence[str]) -> tuple[list[str], set[str]]:
    """Return the languages whose common words and translations cover most of `words`, and the words of the first."""
    listed = {language: common.intersection(words) for language, common in common_words().items()}
    dictionary = active_dictionary()
    for at in range(len(words)):
        for entry in dictionary.match(words[at:]):
            listed.setdefault(entry.language, set()).update(words[at : at + len(entry.words)])
    most = max(listed.values(), key=len)
    return [language for language, found in listed.items() if len(found) == len(most)], most


def _confirm(language: str, text: str, unlisted: Collection[str]) -> str:
    """Ask the model if several words are unlisted. They may be in a related language, such as Slovak for Polish."""
    return language if language in ROMANISED or len(unlisted) <= 1 else classify_language(text) or language


def classify_language(text: str) -> str | None:
    """Return the model's answer if it is confident that the text is not English."""
    language, probability = load_model().classify(text.lower())
    return language if probability >= MIN_PROBABILITY and language != ENGLISH else None


def _choose(text: str, candidates: Collection[str]) -> str:
    ranked = candidates if len(candidates) == 1 else (language for language, _ in load_model().rank(text))
    return next(language for language in ranked if language in candidates)


@cache
def common_words() -> Mapping[str, set[str]]:
    """Return each language's common words."""
    words: dict[str, set[str]] = {}
    for row in data_files.rows("common_words_by_language.csv"):
        words.setdefault(row["language"], set()).update(split_words(row["words"]))
    return words


class BlockTable:
    """A read-only array that stores each distinct block of values once."""

    def __init__(self, values: "array[int]") -> None:
        self._values = array(values.typecode)
        self._starts = array("I")
        starts: dict[bytes, int] = {}
        for position in range(0, len(values), BLOCK_SIZE):
            block = values[position : position + BLOCK_SIZE]
            start = starts.setdefault(block.tobytes(), len(self._values))
            if start == len(self._values):
                self._values.extend(block)
            self._starts.append(start)

    def __getitem__(self, position: int) -> int:
        block, offset = divmod(position, BLOCK_SIZE)
        return self._values[self._starts[block] + offset]


@cache
def load_model() -> Any:
    """Load py3langid's model for the languages that Signpost knows, in a quarter of its usual memory."""
    from py3langid.langid import MODEL_FILE, LanguageIdentifier  # noqa: PLC0415 (English queries do not need it)

    model = LanguageIdentifier.from_model_file(MODEL_FILE, norm_probs=True)
    model.set_languages([ENGLISH, *OTHER_LANGUAGES])
    # A new identifier does not keep the weights of every other language, which take 28 MB.
    return LanguageIdentifier(
        model.nb_ptc,
        model.nb_pc,
        model.nb_classes,
        BlockTable(model.tk_nextmove),  # 6 MB instead of 39
        array("i", model.tk_output),
        tk_row=model.tk_row,
        norm_probs=True,
    )

"""Reduce a query in another language to the English terms that can be searched for."""

import re
from collections.abc import Collection, Sequence
from dataclasses import replace

from search import geography
from search.areas.current import area
from search.backends import local_engine
from search.crisis.rules.phrases import is_named
from search.languages.detection import common_words, is_english
from search.languages.dictionary import active_dictionary
from search.lexicon import thesaurus, word_frequency
from search.lib import analysis
from search.lib.language_codes import ROMANISED
from search.lib.request_cache import cache_per_request
from search.lib.words import is_latin, split_words
from search.query import SearchRequest, any_of

MAX_TERM_WORDS = 4
# A shorter English term is often an ordinary word elsewhere ("sen", "care", "llama"), so it counts only in capitals.
MIN_ABBREVIATION_LENGTH = 4
MIN_WORD_LENGTH = 6
_CAPITALS = re.compile(r"\b[A-Z]{2,}\b")


@cache_per_request
def translate_query(text: str, language: str) -> str:
    """Return the query's known terms in English, and its postcode or place. Empty if no term is known."""
    terms = _find_terms(text, language)
    words = analysis.plain(text) if terms else []
    places = [
        " ".join(words[place.span.first : place.span.end]) for place in geography.places_in(words) if place.certain
    ]
    return ", ".join((*terms, *places[:1]))


def apply_translation(request: SearchRequest, translation: str) -> SearchRequest:
    """Finish a request that was parsed from `translation`. Crisis detection still reads all that was typed."""
    own_words = _find_indexed_words(request.question)
    if not translation:
        typed = request.question
        return replace(request, words=typed, corrected_question=typed, concepts=(any_of([typed, *own_words]),))
    return replace(
        request,
        hints=" ".join((*request.hints.split(), *own_words)),
        question=translation,
        full_question=add_translated_danger(request.full_text, translation),
    )


def add_translated_danger(typed: str, translation: str) -> str:
    """Return the text to assess for danger: all that was typed, and its translation if only that names a crisis."""
    if translation and is_named(translation) and not is_named(typed):
        return f"{translation}. {typed}"
    return typed


def _find_indexed_words(text: str) -> list[str]:
    """Return the words that are not English but occur in a listing, which must be partly in the same language."""
    indexed = local_engine().lexicon().words.intersection(analysis.plain(text)) - area().place_words
    return sorted(
        word for word in indexed if len(word) >= MIN_ABBREVIATION_LENGTH and word.isalpha() and not is_english(word)
    )


def _find_terms(text: str, language: str) -> tuple[str, ...]:
    """Return the English for each listed phrase, and any terms that were typed in English. Other words are dropped."""
    words = split_words(text)
    is_all_latin = all(map(is_latin, words))
    ordinary = _find_ordinary_words(text, language) if is_all_latin else set()
    # Where an English word is unlikely to be a coincidence, it need not be a SEND term.
    borrowed = set(filter(_is_everyday_english, words)) - ordinary if language in ROMANISED or not is_all_latin else ()
    terms = []
    at = 0
    while at < len(words):
        known = _translated_term(words[at:], language) or _english_term(words[at:], ordinary)
        length, term = known or (1, words[at] if words[at] in borrowed else "")
        terms.append(term)
        at += length
    return tuple(dict.fromkeys(filter(None, terms)))


def _find_ordinary_words(text: str, language: str) -> set[str]:
    """Return the words that must not be read as English, such as the Polish "dla". "DLA" is not one."""
    capitals = set() if text.isupper() else {word.lower() for word in _CAPITALS.findall(text)}
    words = split_words(text)
    short = {word for word in words if len(word) < MIN_ABBREVIATION_LENGTH}
    if language not in ROMANISED:
        short |= {word for word in words if len(word) < MIN_WORD_LENGTH and word in word_frequency.english()}
    return short.union(common_words().get(language, ())) - capitals


def _is_everyday_english(word: str) -> bool:
    return (
        len(word) > MIN_ABBREVIATION_LENGTH and word in word_frequency.english() and word_frequency.frequency(word) > 0
    )


def _translated_term(words: Sequence[str], language: str) -> tuple[int, str] | None:
    """Return the longest phrase's length and term. Other languages count too, because related ones share words."""
    entries = active_dictionary().match(words)
    best = max(entries, key=lambda entry: (entry.language == language, len(entry.words)), default=None)
    return (len(best.words), best.term) if best else None


def _english_term(words: Sequence[str], ordinary: Collection[str]) -> tuple[int, str] | None:
    synonyms = thesaurus.active_thesaurus()
    for length in range(min(MAX_TERM_WORDS, len(words)), 0, -1):
        phrase = " ".join(words[:length])
        if phrase not in ordinary and phrase not in analysis.stop_words() and synonyms.knows(phrase):
            return length, phrase
    return None

"""Suggest needs, topics, titles and frequent words as the user types.

If nothing matches, correct typos and complete the last word. This runs on every keystroke, so it reads only the
index and the short term lists.
"""

import re
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache

from search import registry
from search.backends import engine
from search.backends.base import Lexicon
from search.indexing import outbox
from search.lexicon import thesaurus, typos
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.parser import vocabulary
from search.pipeline import parameters, spelling

MAX_SUGGESTIONS = 8
MAX_TITLES = 4
MAX_TERMS = 4
MIN_LENGTH = 2
MAX_LENGTH = 100
MAX_CANDIDATES = 60
MAX_COMPLETIONS = 3
# Shorter prefixes are too ambiguous to match phonetically.
MIN_PHONETIC_LENGTH = 4
# Hyphens separate words, as in search.lib.analysis.
_LAST_WORD = re.compile(r"[^\s/\u2010-\u2014-]*\s*$")


@dataclass(frozen=True, slots=True)
class Suggestion:
    """A suggestion. `kind` is "need", "topic", "term" or "word", or the kind of the listing or guide at `url`."""

    text: str
    kind: str
    url: str = ""


def suggestions(typed: str) -> tuple[Suggestion, ...]:
    """Return the best suggestions for a partial query, or none for fewer than two letters. Never raises."""
    typed = typed[:MAX_LENGTH]
    words = analysis.plain(typed)
    if len("".join(words)) < MIN_LENGTH:
        return ()
    outbox.drain_if_needed()
    matches = _prefix_matches(words)
    if not matches and parameters.find_language(typed) == ENGLISH:
        corrected = _correct(typed)
        matches = (_prefix_matches(analysis.plain(corrected)) if corrected != typed else []) or _fallback_suggestions(
            corrected
        )
    unique: dict[tuple[str, ...], Suggestion] = {}
    for match in matches:
        unique.setdefault(tuple(analysis.tokens(match.text)), match)
    return tuple(unique.values())[:MAX_SUGGESTIONS]


def _prefix_matches(words: Sequence[str]) -> list[Suggestion]:
    """Return the names that contain all the words, matching the last as a prefix."""
    return [*_terms(words), *_word(words), *_titles(words)] if words else []


def _correct(typed: str) -> str:
    """Correct typos in a partial query. An unknown last word is completed phonetically."""
    before, last = _split_last_word(typed)
    if not last or _words_with_prefix(last):
        correction = parameters.correct_query(before)
        return f"{correction.text if correction else before}{last}"
    if sound_alike := _phonetic_completion(last):
        return _correct(f"{before}{sound_alike}")
    correction = parameters.correct_query(typed)
    return correction.text if correction else typed


def _fallback_suggestions(typed: str) -> list[Suggestion]:
    """Retry with the last word stemmed ("plans"), or else complete it. A trailing stop word ("music for") is
    dropped.
    """
    *rest, last = analysis.plain(typed)
    content_words = [word for word in rest if word not in analysis.stop_words()]
    if last in analysis.stop_words():
        return _prefix_matches(content_words)
    if last.startswith(analysis.stem(last)) and (matches := _prefix_matches([*rest, analysis.stem(last)])):
        return matches
    before, _ = _split_last_word(typed)
    return [Suggestion(f"{before}{word}", "word") for word in _completions(last) if content_words and word != last]


def _completions(prefix: str) -> list[str]:
    """Return the most frequent completions in the search vocabulary, so that "ge" does not suggest "geese"."""
    known_words = spelling.names() | vocabulary.known_words()
    return [word for word in _words_with_prefix(prefix) if word in known_words][:MAX_COMPLETIONS]


def _split_last_word(typed: str) -> tuple[str, str]:
    """Return the text before the last word, and that word normalised."""
    at = _LAST_WORD.search(typed).start()  # type: ignore[union-attr]  # the pattern always matches
    return typed[:at], "".join(analysis.plain(typed[at:]))


def _terms(words: Sequence[str]) -> list[Suggestion]:
    """Return the needs, topics and thesaurus terms whose name or alias matches."""
    facets = ("need", "topic")
    named = [(term.name, facet, (term.name, *term.aliases)) for facet in facets for term in registry.vocabulary(facet)]
    matches = [Suggestion(name, facet) for name, facet, names in named if _matches_prefix(names, words)]
    matches += [
        Suggestion(term, "term") for term in thesaurus.active_thesaurus().terms if _matches_prefix([term], words)
    ]
    return sorted(
        matches,
        key=lambda suggestion: (not analysis.plain(suggestion.text)[0].startswith(words[0]), len(suggestion.text)),
    )[:MAX_TERMS]


def _word(words: Sequence[str]) -> Iterator[Suggestion]:
    """Yield the most frequent completion of a one-word query."""
    if len(words) == 1:
        yield from (Suggestion(word, "word") for word in _words_with_prefix(words[0])[:1])


def _words_with_prefix(prefix: str) -> list[str]:
    """Return the indexed words with this prefix, one per stem, most frequent first."""
    ordered = _ordered(engine().lexicon())
    first = bisect_left(ordered, prefix)
    return _by_frequency(ordered[first : bisect_left(ordered, f"{prefix}\U0010ffff")])


def _phonetic_completion(prefix: str) -> str:
    """Return the most frequent word whose start sounds like the prefix: "dislex", "swimin"."""
    if len(prefix) < MIN_PHONETIC_LENGTH:
        return ""
    spelling_key = typos.phonetic_spelling(prefix)
    ordered = _phonetic_index(engine().lexicon())
    first = bisect_left(ordered, (spelling_key, ""))
    matches = ordered[first : bisect_left(ordered, (f"{spelling_key}\U0010ffff", ""))]
    return next(iter(_by_frequency([word for _, word in matches])), "")


def _by_frequency(words: Iterable[str]) -> list[str]:
    """Return one word per stem, by document frequency. Prefer a thesaurus term's form, and then the shortest."""
    shortest = sorted(words, key=len)[:MAX_CANDIDATES]
    frequencies = engine().frequencies({analysis.stem(word) for word in shortest})
    term_words = thesaurus.active_thesaurus().words
    by_stem = {
        analysis.stem(word): word for word in sorted(shortest, key=lambda word: (word in term_words, -len(word)))
    }
    indexed = [word for stem, word in by_stem.items() if frequencies.get(stem)]
    return sorted(indexed, key=lambda word: (-frequencies[analysis.stem(word)], len(word), word))


def _titles(words: Sequence[str]) -> Iterator[Suggestion]:
    for match in engine().titles(words, MAX_TITLES):
        yield Suggestion(match.title, match.kind, match.url)


def _matches_prefix(names: Iterable[str], words: Sequence[str]) -> bool:
    """Return whether any name contains the words, matching the last as a prefix."""
    *whole, last = words
    for name in names:
        name_words = analysis.plain(name)
        if set(whole) <= set(name_words) and any(word.startswith(last) for word in name_words):
            return True
    return False


@lru_cache(maxsize=2)
def _ordered(lexicon: Lexicon) -> list[str]:
    return sorted(
        word for word in lexicon.words - lexicon.only_named if word.isalpha() and word not in analysis.stop_words()
    )


@lru_cache(maxsize=2)
def _phonetic_index(lexicon: Lexicon) -> list[tuple[str, str]]:
    """Return sorted (phonetic spelling, word) pairs."""
    return sorted((typos.phonetic_spelling(word), word) for word in _ordered(lexicon))

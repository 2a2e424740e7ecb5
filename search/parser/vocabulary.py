"""The parser's vocabulary: taxonomy names and aliases, and built-in phrases for facets with fixed codes."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache

from search.documents import INDOORS
from search.lib.analysis import plain, stem, stop_words
from search.lib.data_files import lines, rows
from search.parser.phrases import Phrases
from search.parser.tokens import Span, TokenStream, text_speak
from search.registry import Term

# Facets that are recognised by their terms' names.
NAMED_FACETS = ("need", "access", "language")
# English is the default language, and in a query it usually means the school subject.
# "Indoors" is a search term, and not an access need that a venue could fail to meet.
IGNORED_TERMS = frozenset({("language", "en"), ("access", INDOORS)})
MAX_NAME_WORDS = 6
_LANGUAGE_FORMS = ("{}", "{} speaking", "{} language", "speaks {}")


@dataclass(frozen=True, slots=True)
class Meaning:
    """Alternative codes of a facet. `counted` means that the phrase's words are also optional search terms."""

    filter: str
    codes: tuple[str, ...]
    counted: bool = True


@dataclass(frozen=True, slots=True)
class Abbreviation:
    """One expansion of an abbreviation. It applies from an age, with a `context` stem or where the query matches
    `pattern`, or always if none is set.
    """

    meaning: str
    from_age: float | None
    context: frozenset[str]
    pattern: re.Pattern[str] | None = None


@cache
def phrase_meanings() -> Phrases[Meaning]:
    """Return the built-in parser phrases."""
    return Phrases(
        (row["phrase"], Meaning(row["filter"], tuple(row["codes"].split()), row["words"] == "counted"))
        for row in rows("filter_phrases.csv")
    )


@lru_cache(maxsize=16)
def names(facet: str, terms: tuple[Term, ...]) -> Phrases[Meaning]:
    """Return a matcher for a facet's term names, excluding ambiguous abbreviations and generic words ("disabled")."""
    return Phrases(
        (form.format(name), Meaning(facet, (term.code,)))
        for term in terms
        if (facet, term.code) not in IGNORED_TERMS
        for name in (term.name, *term.aliases)
        if len(plain(name)) <= MAX_NAME_WORDS and name.lower() not in abbreviations() and not _is_generic(name)
        for form in (_LANGUAGE_FORMS if facet == "language" else ("{}",))
    )


def _is_generic(name: str) -> bool:
    return all(word in stop_words() or stem(word) in generic_words() for word in plain(name))


@cache
def abbreviations() -> dict[str, tuple[Abbreviation, ...]]:
    """Return each abbreviation's expansions, in priority order."""
    expansions_by_word: dict[str, list[Abbreviation]] = {}
    for row in rows("abbreviations.csv"):
        meaning = Abbreviation(
            row["meaning"],
            float(row["from_age"]) if row["from_age"] else None,
            frozenset(map(stem, row["context"].split())),
            re.compile(rf"\b(?:{row['pattern']})\b") if row["pattern"] else None,
        )
        expansions_by_word.setdefault(row["short"], []).append(meaning)
    return {short: tuple(meanings) for short, meanings in expansions_by_word.items()}


def expansions(stream: TokenStream, ages: Sequence[float]) -> Iterator[tuple[Span, str]]:
    """Yield each unconsumed abbreviation with the expansion that its context supports."""
    around = set(stream.stems())
    for at in stream.left():
        word = stream.words[at]
        for form in abbreviations().get(word, ()):
            matches_age = form.from_age is not None and any(age >= form.from_age for age in ages)
            matches_context = not form.context.isdisjoint(around - {stem(word)})
            matches_pattern = form.pattern and form.pattern.search(" ".join(stream.words))
            always = form.from_age is None and not form.context and not form.pattern
            if matches_age or matches_context or matches_pattern or always:
                yield Span(at, at + 1), form.meaning
                break


@cache
def false_friends() -> re.Pattern[str]:
    """Return a pattern for phrases that only look like filters: "seizure free", "melt downs"."""
    return re.compile(rf"\b(?:{'|'.join(map(str.strip, lines('non_filter_phrases.txt')))})\b")


@cache
def stop_phrases() -> Phrases[None]:
    """Return a matcher for filler phrases."""
    return Phrases((line, None) for line in lines("stop_phrases.txt"))


@cache
def generic_words() -> frozenset[str]:
    """Return the stems of words that are too common in queries to be useful."""
    return frozenset(stem(word) for line in lines("generic_words.txt") for word in line.split())


@cache
def form_words() -> frozenset[str]:
    """Return the stems of words for a service's format, which are optional terms."""
    return frozenset(stem(word) for line in lines("format_words.txt") for word in line.split())


@cache
def how_to() -> Phrases[None]:
    """Return a matcher for the openings of queries that a guide answers best."""
    return Phrases((line, None) for line in lines("how_to_phrases.txt"))


@cache
def known_words() -> frozenset[str]:
    """Return the parser's own words, which spelling correction must leave alone even if they are not indexed."""
    texts = (
        *(row["phrase"] for name in ("filter_phrases.csv", "wait_phrases.csv") for row in rows(name)),
        *(text for row in rows("abbreviations.csv") for text in (row["short"], row["meaning"], row["context"])),
        *(
            line
            for name in ("stop_phrases.txt", "how_to_phrases.txt", "generic_words.txt", "format_words.txt")
            for line in lines(name)
        ),
        *(
            line.replace(",", " ")
            for name in ("everyday_words.csv", "narrower_words.csv", "leisure_activities.txt")
            for line in lines(name)
        ),
        *lines("time_and_money_words.txt"),
        *text_speak(),
    )
    return frozenset(word for text in texts for word in plain(text))

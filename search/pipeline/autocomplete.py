"""What a family may be about to type: needs and topics, what things are called, and words that many listings
hold. Where nothing is called so, slips are mended, and the last word is completed beside what was typed before it. Made
for every key that is pressed, so it reads the index and no record but the short lists of terms."""

import re
from bisect import bisect_left
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from functools import lru_cache

from search import registry
from search.backends import engine
from search.backends.base import Lexicon
from search.lexicon import thesaurus, typos
from search.lib import analysis
from search.parser import vocabulary
from search.pipeline import parameters, spelling

MOST = 8
TITLES = 4
TERMS = 4
SHORTEST = 2
LONGEST = 100
WORDS_WEIGHED = 60
COMPLETIONS = 3
# A beginning of fewer letters may be that of anything.
SHORTEST_HEARD = 4
# Hyphens part words, as everywhere.
_LAST_WORD = re.compile(r"[^\s/\u2010-\u2014-]*\s*$")


@dataclass(frozen=True, slots=True)
class Suggestion:
    """Something to search for. `kind` is that of a listing or guide, which `url` leads to, or one of need, topic,
    term and word."""

    text: str
    kind: str
    url: str = ""


def suggestions(typed: str) -> tuple[Suggestion, ...]:
    """The best few for what was typed so far; none for less than two letters. Never raises."""
    typed = typed[:LONGEST]
    begun = analysis.plain(typed)
    if len("".join(begun)) < SHORTEST:
        return ()
    found = _called(begun)
    if not found:
        meant = _meant(typed)
        found = (_called(analysis.plain(meant)) if meant != typed else []) or _gone_on(meant)
    each_once: dict[tuple[str, ...], Suggestion] = {}
    for each in found:
        each_once.setdefault(tuple(analysis.tokens(each.text)), each)
    return tuple(each_once.values())[:MOST]


def _called(begun: Sequence[str]) -> list[Suggestion]:
    """What has all the words in its name, the last of which may be a beginning."""
    return [*_terms(begun), *_word(begun), *_titles(begun)] if begun else []


def _meant(typed: str) -> str:
    """`typed` with its slips mended. The last word may be a beginning: one of a word that sounds so is completed."""
    before, last = _last_parted(typed)
    if not last or _starting(last):
        mended = parameters.corrected(before)
        return f"{mended.text if mended else before}{last}"
    if heard := _sounding(last):
        return _meant(f"{before}{heard}")
    mended = parameters.corrected(typed)
    return mended.text if mended else typed


def _gone_on(typed: str) -> list[Suggestion]:
    """What has its words in another form ("plans"); or else what was typed with its last word completed. Where that says
    nothing ("music for"), what is called as the rest is."""
    *rest, last = analysis.plain(typed)
    telling = [word for word in rest if word not in analysis.stop_words()]
    if last in analysis.stop_words():
        return _called(telling)
    if last.startswith(analysis.stem(last)) and (found := _called([*rest, analysis.stem(last)])):
        return found
    before, _ = _last_parted(typed)
    return [Suggestion(f"{before}{word}", "word") for word in _completing(last) if telling and word != last]


def _completing(beginning: str) -> list[str]:
    """The words of most documents that start so, of those that families ask for things by: no "geese" for "ge"."""
    asked_for = spelling.names() | vocabulary.known_words()
    return [word for word in _starting(beginning) if word in asked_for][:COMPLETIONS]


def _last_parted(typed: str) -> tuple[str, str]:
    """All that was typed before the last word, and that word, folded."""
    at = _LAST_WORD.search(typed).start()  # type: ignore[union-attr]  # it may be empty, and is always found
    return typed[:at], "".join(analysis.plain(typed[at:]))


def _terms(begun: Sequence[str]) -> list[Suggestion]:
    """Needs, topics and terms of the synonyms that are called so, or that are also called so."""
    facets = ("need", "topic")
    named = [(term.name, facet, (term.name, *term.aliases)) for facet in facets for term in registry.vocabulary(facet)]
    fitting = [Suggestion(name, facet) for name, facet, called in named if _begins(called, begun)]
    fitting += [Suggestion(term, "term") for term in thesaurus.active_thesaurus().terms if _begins([term], begun)]
    return sorted(fitting, key=lambda each: (not analysis.plain(each.text)[0].startswith(begun[0]), len(each.text)))[
        :TERMS
    ]


def _word(begun: Sequence[str]) -> Iterator[Suggestion]:
    """The word of most documents that starts like the only word typed."""
    if len(begun) == 1:
        yield from (Suggestion(word, "word") for word in _starting(begun[0])[:1])


def _starting(beginning: str) -> list[str]:
    """The words of the index that start so, those of most documents first; one of each stem."""
    ordered = _ordered(engine().lexicon())
    first = bisect_left(ordered, beginning)
    return _by_frequency(ordered[first : bisect_left(ordered, f"{beginning}\U0010ffff")])


def _sounding(beginning: str) -> str:
    """The word of most documents that sounds as if it started so: "dislex", "swimin"."""
    if len(beginning) < SHORTEST_HEARD:
        return ""
    heard, ordered = typos.phonetic_spelling(beginning), _heard(engine().lexicon())
    first = bisect_left(ordered, (heard, ""))
    sounding = ordered[first : bisect_left(ordered, (f"{heard}\U0010ffff", ""))]
    return next(iter(_by_frequency([word for _, word in sounding])), "")


def _by_frequency(found: Iterable[str]) -> list[str]:
    """One word of each stem, those of most documents first: the one that a term is called by, or the shortest."""
    shortest = sorted(found, key=len)[:WORDS_WEIGHED]
    often = engine().frequencies({analysis.stem(word) for word in shortest})
    called = thesaurus.active_thesaurus().words
    by_stem = {analysis.stem(word): word for word in sorted(shortest, key=lambda word: (word in called, -len(word)))}
    held = [word for stem, word in by_stem.items() if often.get(stem)]
    return sorted(held, key=lambda word: (-often[analysis.stem(word)], len(word), word))


def _titles(begun: Sequence[str]) -> Iterator[Suggestion]:
    for each in engine().titles(begun, TITLES):
        yield Suggestion(each.title, each.kind, each.url)


def _begins(called: Iterable[str], begun: Sequence[str]) -> bool:
    """Whether one of the names has the words typed, the last of which may be a beginning."""
    *whole, last = begun
    for name in called:
        held = analysis.plain(name)
        if set(whole) <= set(held) and any(word.startswith(last) for word in held):
            return True
    return False


@lru_cache(maxsize=2)
def _ordered(lexicon: Lexicon) -> list[str]:
    return sorted(
        word for word in lexicon.words - lexicon.only_named if word.isalpha() and word not in analysis.stop_words()
    )


@lru_cache(maxsize=2)
def _heard(lexicon: Lexicon) -> list[tuple[str, str]]:
    """The same words by how they sound."""
    return sorted((typos.phonetic_spelling(word), word) for word in _ordered(lexicon))

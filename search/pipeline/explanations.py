"""Why a result is there, in words a family reads: "music, Saturday, age 7, 0.8 miles"."""

from collections.abc import Mapping, Sequence
from itertools import islice

from search.lib import analysis
from search.lib.formatting import miles
from search.pipeline.parameters import Asked
from search.query import Concept, Hit

MOST_WORDS = 3


def reasons(hit: Hit, asked: Asked) -> tuple[str, ...]:
    """What of the question this result has: the words that its title or summary says in any way, those that it only mentions, the parts
    that it fits, how far it is."""
    written = {analysis.stem(word): word for word in reversed(analysis.plain(f"{hit.title} {hit.summary}"))}
    far = filter(None, [miles(hit.distance_miles)])
    return tuple(dict.fromkeys((*_words(hit, asked, written), *_parts(hit, asked, written), *far)))


def lacking(hit: Hit, asked: Asked) -> tuple[str, ...]:
    """The names of the parts of the question that this result does not fit."""
    return tuple(dict.fromkeys(part.name for part in asked.understood if part.preference in hit.lacks))


def lacks_words(hit: Hit, asked: Asked) -> bool:
    """Whether to say that it lacks words: where nothing else keeps it from being a result, or they name the thing that is wanted.
    Of a tale nearly everything lacks some."""
    return hit.only_fills and (not hit.lacks or (asked.request.names_a_thing and not hit.matched_all_words))


def _words(hit: Hit, asked: Asked, written: Mapping[str, str]) -> list[str]:
    """What says a word in another way is told in its own words, so that a family sees what a "pool" has to do with swimming.
    `written` are the words of its title and summary, by their tokens."""
    typed = {
        analysis.stem(word): word for word in analysis.plain(asked.request.words) if word not in analysis.stop_words()
    }
    shown = {token: word for token, word in typed.items() if token in written}
    for concept in asked.request.concepts:
        own, *others = concept.ways
        other = next((way for way in others if written.keys() >= {*way.tokens}), None)
        if other and not written.keys() >= {*own.tokens}:
            said = " ".join(written[token] for token in other.tokens)
            shown |= {token: said for token in own.tokens if token not in shown}
    told = list(dict.fromkeys(shown.values()))[:MOST_WORDS]
    unseen = {token: word for token, word in typed.items() if hit.matched_all_words and token not in shown}
    return [*told, *_mentions(dict(islice(unseen.items(), MOST_WORDS - len(told))), asked.request.concepts)]


def _mentions(unseen: Mapping[str, str], concepts: Sequence[Concept]) -> list[str]:
    """Of the words, by their tokens, that a card does not show. In which of its ways the long text says one is not known."""
    having = {token: concept for concept in concepts for token in concept.ways[0].tokens if token in unseen}
    if not having:
        return []
    said = " ".join(word for token, word in unseen.items() if token in having)
    is_as_typed = all(len(concept.ways) == 1 for concept in having.values())
    return [f"mentions {said}" if is_as_typed else f"mentions {said} or something like it"]


def _parts(hit: Hit, asked: Asked, written: Mapping[str, str]) -> list[str]:
    """Parts of one preference are alternatives: of some of them we cannot tell which it is that fits. How near it is
    says the distance itself, a topic is only the question's words once more, not everything of its kind is a "youth club", and what
    is for other needs too may be for the one that a child has not got."""
    named: dict[object, list[str]] = {}
    for part in asked.understood:
        wish = part.preference
        if (
            not wish
            or wish not in hit.fits
            or part.filter in ("miles", "topic")
            or (wish.refused and part.filter == "need")
        ):
            continue
        if part.filter != "kind" or written.keys() >= {*analysis.query_terms(wish.words)}:
            named.setdefault(wish, []).append(_within_a_sentence(part.name))
    return [" or ".join(dict.fromkeys(names)) for names in named.values()]


def _within_a_sentence(name: str) -> str:
    """Names of ages and of ours in small letters; those of days and needs as they are."""
    return name[0].lower() + name[1:] if name.startswith(("Age ", "Not ", "No ")) else name

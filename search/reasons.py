"""Why a result is there, in words a family reads: "music, Saturday, age 7, 0.8 miles"."""

from . import words
from .asking import Asked
from .request import Hit
from .wording import miles

MOST_WORDS = 3


def reasons(hit: Hit, asked: Asked) -> tuple[str, ...]:
    """What of the question this result has: the words that its title or summary says in any way, those that it only mentions, the parts
    that it fits, how far it is."""
    far = filter(None, [miles(hit.distance_miles)])
    return tuple(dict.fromkeys((*_words(hit, asked), *_parts(hit, asked), *far)))


def lacking(hit: Hit, asked: Asked) -> tuple[str, ...]:
    """The names of the parts of the question that this result does not fit."""
    return tuple(dict.fromkeys(part.name for part in asked.understood if part.preference in hit.lacks))


def _words(hit: Hit, asked: Asked) -> list[str]:
    said = set(words.tokens(f"{hit.title} {hit.summary}"))
    for concept in asked.request.concepts:
        if any(said.issuperset(way.tokens) for way in concept.ways):
            said.update(concept.ways[0].tokens)
    typed = words.plain(asked.request.words)
    telling = [word for word in dict.fromkeys(typed) if word not in words.stop_words()]
    shown = [word for word in telling if words.stem(word) in said][:MOST_WORDS]
    mentioned = [word for word in telling if hit.matched_all_words and word not in shown][: MOST_WORDS - len(shown)]
    return [*shown, f"mentions {' '.join(mentioned)}"] if mentioned else shown


def _parts(hit: Hit, asked: Asked) -> list[str]:
    """Parts of one preference are alternatives: of some of them we cannot tell which it is that fits. How near it is
    says the distance itself."""
    named: dict[object, list[str]] = {}
    for part in asked.understood:
        if part.preference and part.preference in hit.fits and part.preference.within is None:
            named.setdefault(part.preference, []).append(_within_a_sentence(part.name))
    return [" or ".join(dict.fromkeys(names)) for names in named.values()]


def _within_a_sentence(name: str) -> str:
    """Names of ages and of ours in small letters; those of days and needs as they are."""
    return name[0].lower() + name[1:] if name.startswith(("Age ", "Not ", "No ")) else name

"""Explain why a result matched: "music, Saturday, age 7, 0.8 miles"."""

from collections.abc import Mapping, Sequence
from itertools import islice

from search.backends.venues import is_met_unevenly
from search.documents import ADVICE_KINDS, PARTLY_PREFIX
from search.lib import analysis
from search.lib.formatting import miles
from search.pipeline.parameters import SearchParameters
from search.query import Concept, Hit, Intent, Preference

MAX_WORDS = 3


def reasons(hit: Hit, asked: SearchParameters) -> tuple[str, ...]:
    """Return the matched words in the title or summary, other matched words, matched filters and the distance."""
    written = {analysis.stem(word): word for word in reversed(analysis.plain(f"{hit.title} {hit.summary}"))}
    far = filter(None, [miles(hit.distance_miles)])
    return tuple(dict.fromkeys((*_words(hit, asked, written), *_parts(hit, asked, written), *far)))


def unmatched_filters(hit: Hit, asked: SearchParameters) -> tuple[str, ...]:
    """Return the names of the parsed filters that the hit contradicts, except those that have a caveat."""
    return _name_requirements([preference for preference in hit.lacks if preference not in hit.unknown], hit, asked)


def list_caveats(hit: Hit, asked: SearchParameters) -> tuple[str, ...]:
    """Return the access caveats, then one for the parsed filters that the listing says nothing about."""
    caveats = access_caveats(hit, asked)
    # The card already shows its type, and a guide has nobody to ask.
    unknown = _name_requirements([preference for preference in hit.unknown if preference.filter != "kind"], hit, asked)
    if unknown and hit.kind not in ADVICE_KINDS:
        return (*caveats, f"Check with the provider: {', '.join(unknown)}")
    return caveats


def _name_requirements(preferences: Sequence[Preference], hit: Hit, asked: SearchParameters) -> tuple[str, ...]:
    lacks = [preference for preference in preferences if not _get_caveats(hit, preference)]
    lacks = [preference for preference in lacks if _is_requirement(preference, hit, asked)]
    return tuple(dict.fromkeys(part.name for part in asked.understood if part.preference in lacks))


def _is_requirement(preference: Preference, hit: Hit, asked: SearchParameters) -> bool:
    """Return whether a filter is a condition. A topic only hints at the subject, as a need or type does for advice."""
    if preference.refused:
        return True
    if preference.filter in ("need", "kind"):
        return hit.kind not in ADVICE_KINDS and asked.request.intent != Intent.ADVICE
    if hit.kind == "guide":
        return preference.filter in ("age", "language")
    return preference.filter != "topic"


def access_caveats(hit: Hit, asked: SearchParameters) -> tuple[str, ...]:
    """Return caveats for the requested access needs that are met partly, or at only some of the venues."""
    if any(preference.is_access_need for preference in hit.lacks):
        return tuple(dict.fromkeys(caveat for preference in hit.lacks for caveat in _get_caveats(hit, preference)))
    venue = hit.card.get("venue")
    if venue and any(is_met_unevenly(hit.places, need) for need in asked.request.access_needs):
        return (f"Check the venue: {venue} has the access you asked for, but the others may not.",)
    return ()


def _get_caveats(hit: Hit, preference: Preference) -> list[str]:
    codes = preference.codes if preference.is_access_need else ()
    return [caveat for code in codes if (caveat := hit.card.get(PARTLY_PREFIX + code))]


def lacks_words(hit: Hit, asked: SearchParameters) -> bool:
    """Return whether to report missing words: they are the only thing missing, or they name the topic.

    Almost every result lacks some words of a long narrative query.
    """
    return hit.only_fills and (not hit.lacks or (asked.request.names_a_topic and not hit.matched_all_words))


def _words(hit: Hit, asked: SearchParameters, written: Mapping[str, str]) -> list[str]:
    """Return the matched words, in the listing's own wording for a synonym ("pool" for "swimming").

    `written` maps tokens to the words of its title and summary.
    """
    typed = {
        analysis.stem(word): word for word in analysis.plain(asked.request.words) if word not in analysis.stop_words()
    }
    shown = {token: word for token, word in typed.items() if token in written}
    for concept in asked.request.concepts:
        own, *others = concept.ways
        other = next((way for way in others if written.keys() >= {*way.tokens}), None)
        if other and not written.keys() >= {*own.tokens}:
            synonym = " ".join(written[token] for token in other.tokens)
            shown |= {token: synonym for token in own.tokens if token not in shown}
    visible = list(dict.fromkeys(shown.values()))[:MAX_WORDS]
    unseen = {token: word for token, word in typed.items() if hit.matched_all_words and token not in shown}
    return [*visible, *_mentions(dict(islice(unseen.items(), MAX_WORDS - len(visible))), asked.request.concepts)]


def _mentions(unseen: Mapping[str, str], concepts: Sequence[Concept]) -> list[str]:
    """Describe matched words that are not on the card. Which synonym matched in the body is unknown."""
    having = {token: concept for concept in concepts for token in concept.ways[0].tokens if token in unseen}
    if not having:
        return []
    words = " ".join(word for token, word in unseen.items() if token in having)
    is_as_typed = all(len(concept.ways) == 1 for concept in having.values())
    return [f"mentions {words}" if is_as_typed else f"mentions {words} or something like it"]


def _parts(hit: Hit, asked: SearchParameters, written: Mapping[str, str]) -> list[str]:
    """Return the names of the matched filters. Alternatives are joined by "or", since it is unknown which matched.

    Some are left out: the radius and topic (redundant), a type whose words the card lacks (not every activity is a
    "youth club"), and a negated need (the service may cover that need too).
    """
    named: dict[object, list[str]] = {}
    for part in asked.understood:
        preference = part.preference
        if (
            not preference
            or preference not in hit.fits
            or part.filter in ("miles", "topic")
            or (preference.refused and part.filter == "need")
        ):
            continue
        if part.filter != "kind" or written.keys() >= {*analysis.query_terms(preference.words)}:
            named.setdefault(preference, []).append(_within_a_sentence(part.name))
    return [" or ".join(dict.fromkeys(names)) for names in named.values()]


def _within_a_sentence(name: str) -> str:
    """Lower-case age and negation labels. Day and need names keep their capitals."""
    return name[0].lower() + name[1:] if name.startswith(("Age ", "Not ", "No ")) else name

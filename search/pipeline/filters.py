"""What was understood from a question, sent back as parameters of an address (interchange 3). Most of it is a code of
a facet, or one age. What is not, is demanded: what is not wanted (`day=not-sunday`, `words=not-swimming`), somebody
between two ages (`age=13-18`), and what is asked of a family (`carer=not_needed`, `plan=not_needed`)."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from search import registry
from search.documents import FACETS
from search.lexicon import thesaurus
from search.lib.formatting import negated_label
from search.parser import NAMES_OF_OURS, REFUSED
from search.query import Preference

OLDEST = 120
WORDS = "words"
PARAMETERS = (*FACETS, "age", *NAMES_OF_OURS, WORDS)

_NUMBER = r"([0-9]{1,3}(?:\.[0-9]{1,6})?)"
_AGES = re.compile(rf"{_NUMBER} ?(?:-|to) ?{_NUMBER}")


@dataclass(frozen=True, slots=True)
class Demand:
    """One of them: its parameter and value, what it is called, and what has to fit."""

    filter: str
    value: str
    name: str
    preference: Preference


def demands(typed: Mapping[str, Sequence[str]]) -> tuple[Demand, ...]:
    """Those that PARAMETERS make, `typed` by name. What is no demand is left to others."""
    ages = _ages(typed.get("age", ())[-1:])
    refused = (
        Demand(facet, value, negated_label(facet, name), Preference(facet, (value.removeprefix(REFUSED),), refused=True))
        for facet in FACETS
        for value, name in refusals(facet, typed.get(facet, ())).items()
    )
    ours = (
        Demand(name, value, names[value], Preference(name, (value,)))
        for name, names in NAMES_OF_OURS.items()
        for value in typed.get(name, ())
        if value in names
    )
    return (*ages, *refused, *ours, *_unwanted(typed.get(WORDS, ())))


def not_understood(typed: Mapping[str, Sequence[str]]) -> list[tuple[str, str]]:
    """The parameters, with their values, that are of our own names and make no demand. An age may yet be one number,
    and a code of a facet a filter: what is neither, is found out there."""
    ours = [
        (name, value) for name, names in NAMES_OF_OURS.items() for value in typed.get(name, ()) if value not in names
    ]
    words = [(WORDS, value) for value in typed.get(WORDS, ()) if value.removeprefix(REFUSED) in ("", value)]
    return ours + words


def refusals(facet: str, typed: Sequence[str]) -> dict[str, str]:
    """Those of the values that refuse a code of the facet, each with the code's name; any code, where nobody registered
    what there is."""
    refusing = {value: value.removeprefix(REFUSED) for value in typed if value.startswith(REFUSED)}
    if not refusing:
        return {}
    names = {term.code: term.name for term in registry.vocabulary(facet)}
    return {
        value: names.get(code, code)
        for value, code in refusing.items()
        if value not in names and (code in names or not registry.has_vocabulary(facet))
    }


def together(demanded: Iterable[Demand]) -> tuple[Preference, ...]:
    """What has to fit: of one parameter, what is refused is refused together ("neither Saturdays nor Sundays"), and
    all else are alternatives."""
    joined: dict[str, Preference] = {}
    for each in demanded:
        other = joined.get(each.filter, each.preference)
        joined[each.filter] = replace(
            other,
            codes=tuple(dict.fromkeys((*other.codes, *each.preference.codes))),
            concepts=tuple(dict.fromkeys((*other.concepts, *each.preference.concepts))),
        )
    return tuple(joined.values())


def _ages(typed: Sequence[str]) -> list[Demand]:
    found = [match for match in map(_AGES.fullmatch, typed) if match]
    spans = [(float(each[1]), float(each[2])) for each in found]
    return [
        Demand("age", f"{low:g}-{high:g}", f"Age {low:g} to {high:g}", Preference("age", ages=(low, high)))
        for low, high in spans
        if low <= high <= OLDEST
    ]


def _unwanted(typed: Sequence[str]) -> list[Demand]:
    refusing = [value for value in typed if value.removeprefix(REFUSED) not in ("", value)]
    if not refusing:
        return []
    known = thesaurus.active_thesaurus()
    named = {value: value.removeprefix(REFUSED).replace("-", " ") for value in refusing}
    return [
        Demand(WORDS, value, f"Not {said}", Preference(WORDS, words=said, concepts=known.concepts(said), refused=True))
        for value, said in named.items()
    ]

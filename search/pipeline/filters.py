"""Parse hard filters that are not a plain facet code or a single age.

These let a parsed filter be sent back as a URL parameter: negations (`day=not-sunday`, `words=not-swimming`), age
ranges (`age=13-18`) and requirements (`carer=not_needed`, `plan=not_needed`).
"""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from search import registry
from search.documents import FACETS
from search.lexicon import thesaurus
from search.lib.formatting import negated_label
from search.parser import BUILT_IN_NAMES, NEGATION_PREFIX
from search.query import Preference

MAX_AGE = 120
WORDS = "words"
PARAMETERS = (*FACETS, "age", *BUILT_IN_NAMES, WORDS)

_NUMBER = r"([0-9]{1,3}(?:\.[0-9]{1,6})?)"
_AGES = re.compile(rf"{_NUMBER} ?(?:-|to) ?{_NUMBER}")


@dataclass(frozen=True, slots=True)
class HardFilter:
    """A hard filter's parameter, value, label and condition."""

    filter: str
    value: str
    name: str
    preference: Preference


def parse_hard_filters(typed: Mapping[str, Sequence[str]]) -> tuple[HardFilter, ...]:
    """Return the hard filters in `typed`, which maps PARAMETERS to their values. Other values are ignored."""
    ages = _ages(typed.get("age", ())[-1:])
    negated = (
        HardFilter(
            facet,
            value,
            negated_label(facet, name),
            Preference(facet, (value.removeprefix(NEGATION_PREFIX),), refused=True),
        )
        for facet in FACETS
        for value, name in negated_codes(facet, typed.get(facet, ())).items()
    )
    built_in = (
        HardFilter(name, value, names[value], Preference(name, (value,)))
        for name, names in BUILT_IN_NAMES.items()
        for value in typed.get(name, ())
        if value in names
    )
    return (*ages, *negated, *built_in, *_negated_words(typed.get(WORDS, ())))


def find_invalid_values(typed: Mapping[str, Sequence[str]]) -> list[tuple[str, str]]:
    """Return the invalid (parameter, value) pairs for `carer`, `plan` and `words`. The caller validates the rest."""
    built_in = [
        (name, value) for name, names in BUILT_IN_NAMES.items() for value in typed.get(name, ()) if value not in names
    ]
    words = [(WORDS, value) for value in typed.get(WORDS, ()) if value.removeprefix(NEGATION_PREFIX) in ("", value)]
    return built_in + words


def negated_codes(facet: str, typed: Sequence[str]) -> dict[str, str]:
    """Map each value that negates a facet code to the code's name. Any code is valid if the facet has no vocabulary."""
    negated = {value: value.removeprefix(NEGATION_PREFIX) for value in typed if value.startswith(NEGATION_PREFIX)}
    if not negated:
        return {}
    names = {term.code: term.name for term in registry.vocabulary(facet)}
    return {
        value: names.get(code, code)
        for value, code in negated.items()
        if value not in names and (code in names or not registry.has_vocabulary(facet))
    }


def merge_filters(demanded: Iterable[HardFilter]) -> tuple[Preference, ...]:
    """Return one condition per parameter. Negations all apply ("neither Saturdays nor Sundays"); others are
    alternatives.
    """
    joined: dict[str, Preference] = {}
    for hard_filter in demanded:
        other = joined.get(hard_filter.filter, hard_filter.preference)
        joined[hard_filter.filter] = replace(
            other,
            codes=tuple(dict.fromkeys((*other.codes, *hard_filter.preference.codes))),
            concepts=tuple(dict.fromkeys((*other.concepts, *hard_filter.preference.concepts))),
        )
    return tuple(joined.values())


def _ages(typed: Sequence[str]) -> list[HardFilter]:
    matches = [match for match in map(_AGES.fullmatch, typed) if match]
    spans = [(float(age_match[1]), float(age_match[2])) for age_match in matches]
    return [
        HardFilter("age", f"{low:g}-{high:g}", f"Age {low:g} to {high:g}", Preference("age", ages=(low, high)))
        for low, high in spans
        if low <= high <= MAX_AGE
    ]


def _negated_words(typed: Sequence[str]) -> list[HardFilter]:
    negated = [value for value in typed if value.removeprefix(NEGATION_PREFIX) not in ("", value)]
    if not negated:
        return []
    synonyms = thesaurus.active_thesaurus()
    named = {value: value.removeprefix(NEGATION_PREFIX).replace("-", " ") for value in negated}
    return [
        HardFilter(
            WORDS, value, f"Not {text}", Preference(WORDS, words=text, concepts=synonyms.concepts(text), refused=True)
        )
        for value, text in named.items()
    ]

"""How far documents fit what was understood from a question: which fit a preference, and which say nothing
about it. What fits is worth the more the fewer do, as with words; what contradicts a preference keeps less of its
worth than what is silent."""

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import reduce

import numpy as np
from numpy.typing import NDArray

from search.backends.embedded.columns import Bits, Columns, count, packed, unpacked
from search.backends.next_occurrence import windows
from search.documents import FACETS_THAT_ADD_UP, half_hours, slots
from search.query import Concept, Preference

# What is left of a result's worth for each preference that it is silent about, or contradicts.
SILENT = 0.8
CONTRARY = 0.35
# A family may come on another day or pay a little more. It can seldom use what is for another age, and does not want what it
# has refused, however well that has the words.
UNFIT = 0.07
UNWANTED = 0.03
# For each weak preference that it does not fit.
WEAK = 0.85
# What fitting it is worth where only its own sentences tell that it does.
TOLD = 0.9
# What fitting a preference is worth beside having a word that is as rare.
FITTING = 1.2

# Facets in which what fits alone fits best: what is on every day was not made for Saturdays.
TOLD_BY_WHEN = frozenset({"day", "time", "season"})

# Facets of which having other codes says nothing about this one: whether there is a hoist, or a place for a deaf child
# beside an autistic one.
SAYS_NOTHING_OF_OTHERS = FACETS_THAT_ADD_UP | {"need"}
# Codes that say no more than having none: a feed that knows no kinds calls everything a service.
GENERAL_CODES: Mapping[str, tuple[str, ...]] = {"kind": ("service",)}

Said = Callable[[str], Bits]
Named = Callable[[Concept], Bits]
Within = Callable[[float], Bits]


@dataclass(frozen=True, slots=True)
class Fit:
    """The documents that fit one preference, and those of which it is not known; of those that fit, `told` do by their own
    sentences alone."""

    preference: Preference
    fits: Bits
    silent: Bits
    told: Bits

    def also(self, those: Bits) -> "Fit":
        """The same, which `those` fit too."""
        return replace(self, fits=self.fits | those, told=self.told & ~those)

    def as_filter(self) -> "Fit":
        """The same, for which only what somebody set counts."""
        return replace(self, fits=self.fits & ~self.told)

    def evidence(self, columns: Columns, rows: NDArray[np.int64]) -> NDArray[np.float64]:
        """How much fitting says of each row; nothing where it does not fit. Of times, what was made for this one
        alone says more than what is on at all of them."""
        evidence = np.where(unpacked(self.fits)[rows], _rarity(columns, self.fits), 0.0)
        if self.preference.filter in TOLD_BY_WHEN and not self.preference.refused:
            made_for_it = self.fits & columns.having_at_most(len(self.preference.codes), self.preference.filter)
            alone = np.where(unpacked(made_for_it)[rows], _rarity(columns, made_for_it), 0.0)
            evidence = np.maximum(evidence, alone)
        return np.where(unpacked(self.told)[rows], TOLD * evidence, evidence)


def fits_of(columns: Columns, preferences: Sequence[Preference], said: Said, named: Named, within: Within) -> list[Fit]:
    """Each preference with what fits it. `said` gives the documents that say all words of a text in their
    title, other names or terms, `named` those that name a concept there, `within` those so many miles from the family."""
    return [_fit(columns, preference, said, named, within) for preference in preferences]


def all_fitting(columns: Columns, fits: Sequence[Fit]) -> Bits:
    """The documents that lack nothing."""
    whole = columns.alive
    for each in fits:
        if not each.preference.weak:
            whole = whole & each.fits
    return whole


def some_fitting(columns: Columns, fits: Sequence[Fit]) -> Bits:
    """The documents that fit at least one preference that can be lacking."""
    some = columns.nobody
    for each in fits:
        if not each.preference.weak:
            some = some | each.fits
    return some


def evidence(columns: Columns, fits: Sequence[Fit], rows: NDArray[np.int64]) -> NDArray[np.float64]:
    """What fitting adds to the worth of the words of each row."""
    said = (FITTING * each.evidence(columns, rows) for each in fits)
    return sum(said, np.zeros(len(rows)))


def kept(fits: Sequence[Fit], rows: NDArray[np.int64]) -> NDArray[np.float64]:
    """What is left of the worth of each row for what it lacks: 1 where it lacks nothing."""
    left = np.ones(len(rows))
    for each in fits:
        does, silent = unpacked(each.fits)[rows], unpacked(each.silent)[rows]
        lacking = WEAK if each.preference.weak else np.where(silent, SILENT, contrary(each.preference))
        left *= np.where(does, 1.0, lacking)
    return left


def contrary(preference: Preference) -> float:
    """What is left of the worth of what contradicts `preference`."""
    # To ask to meet in person is to refuse the phone and the screen.
    if preference.refused or preference.codes == ("in_person",):
        return UNWANTED
    return UNFIT if preference.ages else CONTRARY


def _rarity(columns: Columns, those: Bits) -> float:
    number, everybody = count(those & columns.alive), count(columns.alive)
    return math.log1p((everybody - number + 0.5) / (number + 0.5))


def _unless_known_not(columns: Columns, facet: str, codes: Sequence[str]) -> Bits:
    """The documents that have one of the codes, or none of the facet at all."""
    return ~columns.having_any(facet) | columns.having(facet, codes, all_of_them=False)


def _having_a_code(columns: Columns, preference: Preference) -> Bits:
    """The documents that have one of its codes, and are on when it is wanted."""
    does = (
        columns.having(preference.filter, preference.codes, all_of_them=False) if preference.codes else columns.nobody
    )
    if preference.hours:
        does = does & _unless_known_not(columns, "hour", half_hours(preference.hours))
    if preference.on_days:
        on_others = ~columns.having("day", preference.on_days, all_of_them=False)
        does = does & (on_others | _unless_known_not(columns, "slot", slots(preference.on_days, preference.codes)))
    if preference.dates:
        dated = (
            columns.starting_within(preference.dates)
            if preference.filter == "time"
            else columns.dated() | packed(columns.closed)
        )
        does = (does & ~dated) | columns.on_during(windows(preference))
    return does


def _fit(columns: Columns, preference: Preference, said: Said, named: Named, within: Within) -> Fit:
    nobody = columns.nobody
    if preference.ages:
        lowest, highest = preference.ages
        does = packed((columns.minimum_age <= highest) & (lowest <= columns.maximum_age))
        return Fit(preference, does, nobody, nobody)
    if preference.within is not None:
        return Fit(preference, within(preference.within), nobody, nobody)
    if preference.concepts:
        return Fit(preference, ~reduce(np.bitwise_or, map(named, preference.concepts)), nobody, nobody)
    silent = ~columns.having_any(preference.filter)
    if preference.refused:
        others = [code for code in columns.codes.get(preference.filter, {}) if code not in preference.codes]
        does = silent | columns.having(preference.filter, others, all_of_them=False) if others else silent
        return Fit(preference, does, nobody, nobody)
    does = _having_a_code(columns, preference)
    if preference.words:
        does = does | said(preference.words)
    if general := GENERAL_CODES.get(preference.filter):
        silent = silent | columns.having(preference.filter, general, all_of_them=False)
    if preference.filter in SAYS_NOTHING_OF_OTHERS:
        silent = ~does
    told = columns.telling(preference.filter, preference.codes) & ~does
    return Fit(preference, does | told, silent, told)

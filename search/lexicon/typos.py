"""An error model for keyboard and phonetic misspellings.

Costs are negative natural log probabilities, as in the noisy channel model of Kernighan, Church and Gale (1990).
"""

import re
from functools import lru_cache

import jellyfish
from rapidfuzz.distance import OSA

DOUBLED = 3.0
DELETION = 4.5
TRANSPOSITION = 4.5
VOWEL_SUBSTITUTION = 4.5
ADJACENT_KEY = 6.0
INSERTION = 7.5
SUBSTITUTION = 9.5
# The first letter is rarely wrong.
FIRST_LETTER = 2.0
# The fixed cost of a phonetic spelling, and the discount on its edit costs.
PHONETIC_COST = 3.5
PHONETIC_WEIGHT = 0.8

_VOWELS = frozenset("aeiouy")
_KEYS = {
    letter: (row, at + shift)
    for row, (letters, shift) in enumerate((("qwertyuiop", 0), ("asdfghjkl", 0.5), ("zxcvbnm", 1.5)))
    for at, letter in enumerate(letters)
}
# Rules that map spellings to sounds, applied in order.
_PHONETIC_RULES = tuple(
    (re.compile(written), heard)
    for written, heard in (
        (r"[tsc]i[oa]n", "shun"), (r"[ct]ial", "shul"), (r"^ps", "s"), (r"^kn", "n"), (r"^wr", "r"), (r"wh", "w"),
        (r"sch", "sk"), (r"ph|th", "f"), (r"mb(?=$|ing|er$|s$)", "m"), (r"igh", "i"), (r"c(?=[eiy])", "s"), (r"x", "ks"),
        (r"qu", "kw"), (r"gu(?=a)", "gw"), (r"c(?!h)", "k"), (r"d?ge|dj", "j"), (r"ing$", "in"), (r"are$", "air"),
        (r"au|aw|oar", "or"), (r"oo|ou|ow(?=n)|ew|ue$", "u"), (r"ea", "e"), (r"[ae]r$", "a"), (r"(?<=..[^e])e(?=s?$)", ""), (r"y", "i"),
        (r"z", "s"), (r"(.)\1", r"\1"),
    )
)  # fmt: skip


def cost(typed: str, meant: str) -> float:
    """Return the cost of typing one normalised word for another: 0 if they are equal, about 5 for a common typo."""
    return min(
        _edit_distance(typed, meant),
        PHONETIC_COST + PHONETIC_WEIGHT * _edit_distance(phonetic_spelling(typed), phonetic_spelling(meant)),
    )


@lru_cache(maxsize=32_768)  # Every indexed word is respelt whenever the lexicon grows.
def phonetic_spelling(word: str) -> str:
    """Respell a word by its sound, so that "fizzio" and "physio" are equal."""
    for written, sound in _PHONETIC_RULES:
        word = written.sub(sound, word)
    return word


def phonetic_keys(word: str) -> set[str]:
    """Return Metaphone keys that similar-sounding words share."""
    return {jellyfish.metaphone(word), jellyfish.metaphone(phonetic_spelling(word))}


def is_near(typed: str, meant: str) -> bool:
    """Return whether the words are one edit apart, or two if they sound the same.

    Unlike `cost`, this is fast enough to compare each word of a message with a thousand others.
    """
    distance = OSA.distance(typed, meant, score_cutoff=2)
    return distance <= 1 or (distance == 2 and jellyfish.metaphone(typed) == jellyfish.metaphone(meant))


def _edit_distance(typed: str, meant: str) -> float:
    """Return the weighted optimal string alignment distance."""
    table = [[DELETION * right for right in range(len(meant) + 1)]]
    for at, letter in enumerate(typed):
        insertion = _insertion_cost(letter, typed[at - 1 : at])
        row = [table[at][0] + insertion]
        for right, wanted in enumerate(meant):
            costs = [
                table[at][right] + _substitution_cost(letter, wanted),
                table[at][right + 1] + insertion,
                row[right] + (DOUBLED if wanted == meant[right - 1 : right] else DELETION),
            ]
            if at and right and (typed[at - 1], letter) == (wanted, meant[right - 1]):
                costs.append(table[at - 1][right - 1] + TRANSPOSITION)
            row.append(min(costs))
        table.append(row)
    return table[-1][-1] + FIRST_LETTER * (typed[:1] != meant[:1])


def _insertion_cost(letter: str, before: str) -> float:
    if letter == before:
        return DOUBLED
    return ADJACENT_KEY if letter in _VOWELS or _are_neighbours(letter, before) else INSERTION


def _substitution_cost(letter: str, wanted: str) -> float:
    if letter == wanted:
        return 0
    if letter in _VOWELS and wanted in _VOWELS:
        return VOWEL_SUBSTITUTION
    return ADJACENT_KEY if _are_neighbours(letter, wanted) else SUBSTITUTION


def _are_neighbours(one: str, other: str) -> bool:
    first = _KEYS.get(one)
    second = _KEYS.get(other)
    return bool(first and second and abs(first[0] - second[0]) <= 1 and abs(first[1] - second[1]) <= 1)

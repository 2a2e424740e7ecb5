"""How unlikely it is that one word is typed for another, by a thumb on a phone or by somebody who writes as they hear. Costs
are negative natural logarithms of chances (the channel of Kernighan, Church and Gale, 1990). Pure."""

import re
from functools import lru_cache

import jellyfish
from rapidfuzz.distance import OSA

DOUBLED, LEFT_OUT, SWAPPED, OTHER_VOWEL, NEXT_KEY, PUT_IN, OTHER_LETTER = 3.0, 4.5, 4.5, 4.5, 6.0, 7.5, 9.5
# Few get the first letter wrong.
FIRST_LETTER = 2.0
# To write by ear at all; who does is less careful of each letter.
BY_EAR, CARE_BY_EAR = 3.5, 0.8

_VOWELS = frozenset("aeiouy")
_KEYS = {
    letter: (row, at + shift)
    for row, (letters, shift) in enumerate((("qwertyuiop", 0), ("asdfghjkl", 0.5), ("zxcvbnm", 1.5)))
    for at, letter in enumerate(letters)
}
# What is written in several ways and heard in one, in the order in which it is tried.
_HEARD = tuple(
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
    """Of typing one folded word for the other: 0 for the same, about 5 for one common slip."""
    return min(_by_letters(typed, meant), BY_EAR + CARE_BY_EAR * _by_letters(heard(typed), heard(meant)))


@lru_cache(maxsize=32_768)  # all words of the index are heard again whenever it gains one
def heard(word: str) -> str:
    """`word` with one way of writing for each sound: the same for "fizzio" and "physio"."""
    for written, sound in _HEARD:
        word = written.sub(sound, word)
    return word


def sounds(word: str) -> set[str]:
    """Keys that `word` shares with the words that sound roughly like it."""
    return {jellyfish.metaphone(word), jellyfish.metaphone(heard(word))}


def is_near(typed: str, meant: str) -> bool:
    """Whether one word may well be the other with one letter wrong, or two where it sounds the same. Quick enough to hold
    each word of a message against a thousand, which `cost` is not."""
    apart = OSA.distance(typed, meant, score_cutoff=2)
    return apart <= 1 or (apart == 2 and jellyfish.metaphone(typed) == jellyfish.metaphone(meant))


def _by_letters(typed: str, meant: str) -> float:
    """The cheapest way from one to the other (the optimal string alignment distance, with weights)."""
    least = [[LEFT_OUT * right for right in range(len(meant) + 1)]]
    for at, letter in enumerate(typed):
        too_many = _too_many(letter, typed[at - 1 : at])
        row = [least[at][0] + too_many]
        for right, wanted in enumerate(meant):
            ways = [
                least[at][right] + _in_place_of(letter, wanted),
                least[at][right + 1] + too_many,
                row[right] + (DOUBLED if wanted == meant[right - 1 : right] else LEFT_OUT),
            ]
            if at and right and (typed[at - 1], letter) == (wanted, meant[right - 1]):
                ways.append(least[at - 1][right - 1] + SWAPPED)
            row.append(min(ways))
        least.append(row)
    return least[-1][-1] + FIRST_LETTER * (typed[:1] != meant[:1])


def _too_many(letter: str, before: str) -> float:
    if letter == before:
        return DOUBLED
    return NEXT_KEY if letter in _VOWELS or _are_neighbours(letter, before) else PUT_IN


def _in_place_of(letter: str, wanted: str) -> float:
    if letter == wanted:
        return 0
    if letter in _VOWELS and wanted in _VOWELS:
        return OTHER_VOWEL
    return NEXT_KEY if _are_neighbours(letter, wanted) else OTHER_LETTER


def _are_neighbours(one: str, other: str) -> bool:
    here, there = _KEYS.get(one), _KEYS.get(other)
    return bool(here and there and abs(here[0] - there[0]) <= 1 and abs(here[1] - there[1]) <= 1)

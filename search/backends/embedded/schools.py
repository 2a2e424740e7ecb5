"""Keep the hundreds of ordinary mainstream schools out of a search that neither asks for schools nor names one."""

import sqlite3
from collections.abc import Sequence
from functools import cache, reduce

import numpy as np

from search.backends.embedded.columns import Bits, Columns, rows_of
from search.backends.embedded.matching import having_all
from search.documents import LATER_PHASES, MAINSTREAM, SCHOOL, SCHOOL_PHASE
from search.lexicon import word_frequency
from search.lib import analysis
from search.query import SearchRequest

_TITLES = "SELECT id, title FROM document WHERE row IN (SELECT value FROM json_each(?))"
# People leave these out of a school's name, or use one for another.
_TYPE_WORDS = (
    "school academy primary secondary infant junior nursery college high grammar community catholic roman rc cofe ce c e "
    "church england voluntary aided controlled va vc sixth form"
)


def find_unwanted(columns: Columns, request: SearchRequest) -> Bits:
    if request.wants_mainstream_schools:
        return columns.nobody
    schools = columns.having(SCHOOL, (MAINSTREAM,), all_of_them=False)
    return (
        schools & columns.having(SCHOOL_PHASE, LATER_PHASES, all_of_them=False) if request.wants_nurseries else schools
    )


def find_named(db: sqlite3.Connection, columns: Columns, text: str) -> frozenset[str]:
    """Return the IDs of the schools, of any type, that `text` names."""
    schools = columns.having_any(SCHOOL) & columns.alive
    typed = _tokens(text)
    if not schools.any():
        return frozenset()
    matches = (having_all(columns, [token], naming=True) for token in typed if token not in _type_words())
    rows = rows_of(schools & reduce(np.bitwise_or, matches, columns.nobody)).tolist()
    is_rare = not word_frequency.english().keys() >= set(analysis.plain(text))
    titles = db.execute(_TITLES, (str(rows),)) if rows else ()
    return frozenset(key for key, title in titles if _is_named(_tokens(title), typed, is_rare=is_rare))


def _is_named(title: Sequence[str], typed: Sequence[str], *, is_rare: bool) -> bool:
    """Schools are named after places and everyday things, so "park" and "clubs near Park Hill" name none."""
    name, own = ([token for token in tokens if token not in _type_words()] for tokens in (title, typed))
    if set(own) <= set(name):
        is_school = typed[-1] in _type_words()
        return (is_school and own[0] == name[0]) or len(own) > 1 or is_rare
    ends = range(len(name), len(typed))
    return bool(name) and any(
        list(typed[end - len(name) : end]) == name and typed[end] in _type_words() for end in ends
    )


def _tokens(text: str) -> list[str]:
    words = ("st" if word == "saint" else word for word in analysis.plain(text))
    return [analysis.stem(word) for word in words if word not in ("the", "of", "and")]


@cache
def _type_words() -> frozenset[str]:
    return frozenset(_tokens(_TYPE_WORDS))

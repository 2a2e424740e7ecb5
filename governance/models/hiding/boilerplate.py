"""Recognise boilerplate that any decision might contain, such as "approved" or "no alternatives were considered".

Such a line reveals nothing, so it is not treated as a repeat of withheld text.
"""

import re
from collections.abc import Iterable

from governance.states import Outcome

_STOP_WORDS = """
    a an the this that these those it its they them their there we our
    is are was were be been being has have had do does may might can could shall will would
    not no none nothing nobody any all each every both other others another same such only also again further still now
    and or but nor if so than then as at by for from in into of off on out over to under up with within
    since until after before between above below which what when where how
"""
_PROCEDURAL_WORDS = """
    accept accepted adopt adopted agree agreed amend amended approve approved carry carried confirm confirmed consider
    considered declare declared decline declined defer deferred delegate delegated discuss discussed endorse endorsed
    accepts adopts agrees amends approves confirms considers declares declines defers delegates discusses endorses notes
    receives recommends refers rejects resolves supports supported thanks welcomes welcomed
    circulated consultation draft final presented progress publication published submitted
    find found identified make made meet met note noted put receive received recommend recommended refer referred reject
    rejected require required requires resolve resolved set sign signed state stated take taken
    applicable correct needed needs relevant subject unchanged unanimous unanimously consensus vote votes
    alternative alternatives amendment amendments condition conditions conflict conflicts content contents decision
    decisions declaration declarations dispensation dispensations information interest interests option options proposal
    proposed record reason reasons recommendation recommendations resolution text update adoption approval
    agenda annex appendix authority clause constitution delegation item items law minutes paper papers paragraph part
    powers reference regulation regulations report reports schedule scheme section terms
    board body cabinet committee council meeting meetings member members officer officers panel partnership
    first following full last next previous
"""
# Words that refer to a person make a line specific to one decision, unless it is no longer than a job title.
_ROLE_WORDS = """
    chair councillor director executive leader monitoring scrutiny vice without
"""
_MAX_JOB_TITLE_WORDS = 4
# Stop words that are names when they stand alone.
_NAMES = frozenset({"may", "will"})


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_COMMON = _words(f"{_STOP_WORDS} {_PROCEDURAL_WORDS} {' '.join(Outcome.labels).casefold()}")
_COMMON_IN_SHORT_LINES = _COMMON | _words(_ROLE_WORDS)
# Skip one- and two-digit numbers, which are clauses or items. Longer ones may be amounts, years or case numbers.
_WORD = re.compile(r"(?!\d{1,2}\b)\w+")


def is_boilerplate(plain: str, titles: Iterable[str] = ()) -> bool:
    """Return whether a lower-case line has only common words and words from the public `titles`."""
    words = _tokenize(plain)
    if words and _NAMES.issuperset(words):
        return False
    common = _COMMON_IN_SHORT_LINES if len(words) <= _MAX_JOB_TITLE_WORDS else _COMMON
    return common.union(*map(_tokenize, titles)).issuperset(words)


def _tokenize(plain: str) -> list[str]:
    return _WORD.findall(plain.replace("'s ", " "))

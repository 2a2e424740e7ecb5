"""What any decision may say: that it was approved, that no alternatives were considered, on which clause it rests. Such a
line tells nothing of the matter, so it is no copy of another decision that says the same."""

import re
from collections.abc import Iterable

from governance.states import Outcome

_OF_ANY_SENTENCE = """
    a an the this that these those it its they them their there we our
    is are was were be been being has have had do does may might can could shall will would
    not no none nothing nobody any all each every both other others another same such only also again further still now
    and or but nor if so than then as at by for from in into of off on out over to under up with within
    since until after before between above below which what when where how
"""
_OF_ANY_DECISION = """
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
# What somebody did, or did without somebody, is told of this decision alone, unless the line is as short as the name of a
# post.
_OF_SOMEBODY = """
    chair councillor director executive leader monitoring scrutiny vice without
"""
_AS_SHORT_AS_A_POST = 4


def _words(text: str) -> frozenset[str]:
    return frozenset(text.split())


_COMMON = _words(f"{_OF_ANY_SENTENCE} {_OF_ANY_DECISION} {' '.join(Outcome.labels).casefold()}")
_COMMON_IN_FEW = _COMMON | _words(_OF_SOMEBODY)
# The number of a clause or an item; a longer one may be a sum, a year or a case.
_WORD = re.compile(r"(?!\d{1,2}\b)\w+")


def is_stock(plain: str, titles: Iterable[str] = ()) -> bool:
    """Whether a line, in small letters, has no word of its own, beside those of `titles` that anyone may read."""
    words = _said(plain)
    common = _COMMON_IN_FEW if len(words) <= _AS_SHORT_AS_A_POST else _COMMON
    return common.union(*map(_said, titles)).issuperset(words)


def _said(plain: str) -> list[str]:
    return _WORD.findall(plain.replace("'s ", " "))

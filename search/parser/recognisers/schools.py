"""Recognise a request for schools, such as "primary with an autism unit near CV6". Most mentions of school are not one."""

import re

from search.documents import MAINSTREAM, SCHOOL, SCHOOL_PHASE, SPECIAL, WITH_BASE
from search.lib.analysis import stop_words
from search.parser.state import ParserState
from search.parser.tokens import Span

_SCHOOL_WORDS = r"schools?|academy|academies|primary|primaries|secondary|secondaries"
_BASE_WORDS = r"units?|bases?|resourced? (?:provisions?|centres?)|enhanced provision"
_NOUN = re.compile(rf"\b(?:{_SCHOOL_WORDS}|{_BASE_WORDS})\b")
_BASE = re.compile(rf"\b(?:{_BASE_WORDS})\b")
# Without the word "school", a mental health unit is in a hospital.
_BASE_ALONE = re.compile(
    rf"\b(?:autism|autistic|asd|deaf|hearing|language|semh|send?|specialist) (?:{_BASE_WORDS})|resource"
)
_SPECIAL = re.compile(r"\b(?:special|specialist|special needs|send?) (?:primary |secondary )?schools?\b")
_PHASES = {
    "primary": re.compile(r"\b(?:primary|primaries|infants?|juniors?)\b"),
    "secondary": re.compile(r"\b(?:secondary|secondaries|high|senior)\b"),
    "nursery": re.compile(r"\bnursery schools?\b"),
}
# A single "school" needs one of these, because "school anxiety" asks for help.
_WANTED = re.compile(r"\b(?:schools|academies|school (?:for|with|near)|find|nearest|closest|which|mainstream)\b")
# The school is where something happens: "anxious at primary school", "no school for my son".
_IS_SETTING = re.compile(
    rf"\b(?:at|in|from|to|about|after|before|out of|off|no|not|my|his|her|home) (?:an? |the )?(?:special |mainstream |high )?(?:{_SCHOOL_WORDS})\b"
)
# After a place, this is one school's name: "Earlsdon Primary".
_END_OF_NAME = re.compile(r"(?:\w+ )?(?:school|primary|academy)")
_OTHER_WORDS = re.compile(
    rf"{_SCHOOL_WORDS}|units?|bases?|resourced?|provisions?|centres?|enhanced|attached|special|specialist|send?|needs?|"
    r"mainstream|ordinary|infants?|juniors?|high|senior|nursery|find|list|show|looking|want|nearest|closest|near|nearby|"
    r"local|area|good|best|all|any|takes?|child|children|kids?|pupils|sons?|daughters?|boys?|girls?|old"
)
# These say which school is wanted. Any other filter means that the query is about something else.
_SCHOOL_FILTERS = frozenset({"need", "age", "near", "miles", "access", "language", "meaning", "plan", "diagnosis"})


def read_schools(state: ParserState) -> None:
    """Add filters for the type and phase, if the site lists schools. This runs last, to see every other subject."""
    words = state.stream.words
    text = " ".join(words)
    if not state.knowledge.terms.get(SCHOOL) or not _NOUN.search(text) or not _asks_for_schools(state, text):
        return
    state.parts = [part for part in state.parts if part.filter in _SCHOOL_FILTERS]
    whole = Span(0, len(words))
    state.stream.take(whole)
    state.hints.append("school")
    if _BASE.search(text):
        state.prefer(SCHOOL, (WITH_BASE,), whole)
    elif _SPECIAL.search(text):
        state.prefer(SCHOOL, (SPECIAL,), whole)
    elif {"mainstream", "ordinary"}.intersection(words):
        state.prefer(SCHOOL, (MAINSTREAM, WITH_BASE), whole, name="Mainstream schools")
    else:
        state.prefer(SCHOOL, (MAINSTREAM, WITH_BASE, SPECIAL), whole, name="Schools")
    state.prefer(SCHOOL_PHASE, tuple(code for code, pattern in _PHASES.items() if pattern.search(text)), whole)


def _asks_for_schools(state: ParserState, text: str) -> bool:
    replaced = (part.span for part in state.parts if part.filter not in _SCHOOL_FILTERS)
    rest = (*state.stream.left(), *(at for span in replaced for at in range(span.first, span.end)))
    if not all(
        word in stop_words() or _OTHER_WORDS.fullmatch(word) for word in (state.stream.words[at] for at in rest)
    ):
        return False
    places = (part for part in state.parts if part.near and not any(map(str.isdigit, part.text)))
    if any(_END_OF_NAME.fullmatch(" ".join(state.stream.words[part.span.end :])) for part in places):
        return False
    has_school_word = bool(re.search(rf"\b(?:{_SCHOOL_WORDS})\b(?! (?:school )?age)", text))
    if _BASE.search(text):
        return has_school_word or bool(_BASE_ALONE.search(text))
    is_wanted = any(pattern.search(text) for pattern in (_WANTED, _SPECIAL, *_PHASES.values()))
    return has_school_word and not _IS_SETTING.search(text) and (is_wanted or any(part.near for part in state.parts))

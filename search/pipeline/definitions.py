"""Find the glossary entry that answers a query."""

import re
from itertools import pairwise

from search.backends import embedded_engine
from search.lexicon import thesaurus
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.query import Concept, Definition, SearchRequest, Variant

MAX_WORDS = 12

_WHAT_IS = r"(?:what (?:is|are|does|do)|whats|who (?:is|are)|define|explain)"
_MEANING_OF = r"(?:(?:the )?(?:meaning|definition) of |meant by )"
_STANDS_FOR = r"(?:means?|meaning|definition|explained|stands? for|short for|do|what is it)"
_QUESTION = re.compile(rf"(?:{_WHAT_IS} )?{_MEANING_OF}?(?:(?:an?|the) )?(?P<subject>.+?)(?: {_STANDS_FOR})?")

# "EHC plan (education, health and care plan, or EHCP)" has three names.
_BETWEEN_NAMES = re.compile(r"[()]|, or ")


def find_definition(request: SearchRequest) -> Definition | None:
    """Return the one entry that the query names ("what is a SENCO") or describes ("parking permit").

    A query that only uses a term, such as "the SENCO never replies", gets none.
    """
    words = analysis.plain(request.corrected_question)
    if request.page > 1 or request.language != ENGLISH or len(words) > MAX_WORDS:
        return None
    entries = _find_named(" ".join(words)) or _find_described(request)
    return entries[0] if len(entries) == 1 else None


def _find_named(text: str) -> list[Definition]:
    """A synonym of the term counts only in a question, such as "what is respite"."""
    question = _QUESTION.fullmatch(text)
    if not question:
        return []
    subject = analysis.tokens(question["subject"])
    entries = embedded_engine().find_definitions(thesaurus.concepts(question["subject"]))
    names = {entry: _BETWEEN_NAMES.split(entry.term) for entry in entries}
    named = [entry for entry in entries if subject in map(analysis.tokens, names[entry])]
    if named or question["subject"] == text:
        return named
    synonyms = thesaurus.active_thesaurus().also_called
    return [entry for entry in entries if any(tuple(subject) in synonyms(name) for name in names[entry])]


def _find_described(request: SearchRequest) -> list[Definition]:
    """Return the entries that have all the keywords, including a pair of them that is in no other entry."""
    find = embedded_engine().find_definitions
    pairs = set(pairwise(analysis.query_terms(request.corrected_question)))
    return [
        entry
        for entry in (find(request.concepts) if pairs and request.concepts else ())
        if any(
            find([Concept((Variant(pair),))]) == [entry] for pair in pairs - set(pairwise(analysis.tokens(entry.term)))
        )
    ]

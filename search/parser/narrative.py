"""Find the clauses of a request that tell a story, because their times, prices and places are not filters.

"New curtains went up on saturday, he has not slept since" does not ask for a Saturday.
"""

import re

from search.parser.tokens import Span, TokenStream

# A clause with fewer other words is a request: "he is 7, mornings are best".
MIN_NARRATIVE_WORDS = 3

_PRONOUN = r"i|im|ive|we|weve|he|hes|she|shes|they|theyre|theyve|it|its"
_TELLING_VERB = r"was|were|had|has|said|says|went|came|got|did|gave|took|told|sent|[a-z]{3,}ed"
_RELATIVE_DOES = r"(?:my|our|his|her) \w+ \w+s"
_NARRATIVE_CUE = re.compile(rf"\b(?:{_PRONOUN}|{_TELLING_VERB}|{_RELATIVE_DOES})\b")


_WISH = (
    r"want\w*|need\w*|looking|look(?:s)? after|hoping|wondering|like|likes|love|loves|prefer\w*|please|pls|ideally"
    r"|maybe|perhaps|best|better|suits?"
)
_CONDITION = r"only|free|available|must|has to|have to|can|could|would|work|works|working"
_MONEY = r"afford|budget|pay|spend|max"
_QUESTION = r"any\w*|some(?:where|thing|one|body|place)|where|whats on|is there|are there|who|whod|wholl"
_FOR_SOMEBODY = r"for (?:my|our|a|an|him|her|us|me|\d+)"
_SERVICE = r"clubs?|groups?|class(?:es)?|sessions?|lessons?|camps?|activit\w+|\w*care|\w*schemes?|to do"
_REQUEST_CUE = re.compile(rf"\b(?:{_WISH}|{_CONDITION}|{_MONEY}|{_QUESTION}|{_FOR_SOMEBODY}|{_SERVICE}|open|or)\b")


def is_narrative(stream: TokenStream, span: Span) -> bool:
    """Return whether `span` is in a clause that describes somebody and requests nothing. False for a one-clause
    query.
    """
    clause = stream.clause(span)
    if clause == Span(0, len(stream.words)):
        return False
    around = stream.words[clause.first : span.first] + stream.words[span.end : clause.end]
    text = " ".join(around)
    return len(around) >= MIN_NARRATIVE_WORDS and bool(_NARRATIVE_CUE.search(text)) and not _REQUEST_CUE.search(text)

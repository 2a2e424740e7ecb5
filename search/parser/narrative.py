"""What only tells how things are. In "new curtains went up on saturday, he has not slept since" nobody wishes for a Saturday:
a time, a sum or a way to get help is a wish only where its own clause may be asking for something."""

import re

from search.parser.tokens import Reading, Span

# A clause of fewer words beside what is in doubt is a wish thrown in: "he is 7, mornings are best".
FEWEST_TELLING = 3
_TELLS = re.compile(
    r"\b(?:i|im|ive|we|weve|he|hes|she|shes|they|theyre|theyve|it|its|was|were|had|has|said|says|went|came|got|did|gave|took|told|sent|[a-z]{3,}ed|"
    r"(?:my|our|his|her) \w+ \w+s)\b"
)
_ASKS = re.compile(
    r"\b(?:want\w*|need\w*|looking|look(?:s)? after|hoping|wondering|like|likes|love|loves|prefer\w*|please|pls|ideally|maybe|perhaps|best|better|"
    r"suits?|only|free|available|must|has to|have to|can|could|would|work|works|working|afford|budget|pay|spend|max|"
    r"any\w*|some(?:where|thing|one|body|place)|where|whats on|is there|are there|who|whod|wholl|for (?:my|our|a|an|him|her|us|me|\d+)|"
    r"clubs?|groups?|class(?:es)?|sessions?|lessons?|camps?|activit\w+|\w*care|\w*schemes?|to do|open|or)\b"
)


def is_only_told(reading: Reading, span: Span) -> bool:
    """Whether what stands at `span` is part of a clause that tells of somebody and asks for nothing. A question that is
    typed without any stop or comma is one clause, of which that is never said."""
    clause = reading.clause(span)
    if clause == Span(0, len(reading.words)):
        return False
    around = reading.words[clause.first : span.first] + reading.words[span.end : clause.end]
    said = " ".join(around)
    return len(around) >= FEWEST_TELLING and bool(_TELLS.search(said)) and not _ASKS.search(said)

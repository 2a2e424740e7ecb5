"""Tell a story from a request, because the times, prices and places in a story are not filters.

"New curtains went up on saturday, he has not slept since" does not ask for a Saturday.
"""

import re
from functools import cache

from search.lib.data_files import lines, rows
from search.parser.tokens import Span, TokenStream

# A clause with fewer other words is a request: "he is 7, mornings are best".
MIN_NARRATIVE_WORDS = 3
# A wish further than this from a day, time or setting is about something else.
NEARBY_WORDS = 10
_INTRODUCTIONS = frozenset({"i", "im", "am", "he", "hes", "she", "shes", "is", "has", "my", "son", "daughter"})
_NARRATIVE_CUE = re.compile(
    r"\b(?:i|im|ive|we|weve|he|hes|she|shes|they|theyre|theyve|it|its|was|were|had|has|said|says|went|came|got|did|gave|took|told|sent|[a-z]{3,}ed|"
    r"(?:my|our|his|her) \w+ \w+s)\b"
)
_REQUEST_CUE = re.compile(
    r"\b(?:want\w*|need\w*|looking|look(?:s)? after|hoping|wondering|like|likes|love|loves|prefer\w*|please|pls|ideally|maybe|perhaps|best|better|"
    r"suits?|only|free|available|must|has to|have to|can|could|would|work|works|working|afford|budget|pay|spend|max|"
    r"any\w*|some(?:where|thing|one|body|place)|where|whats on|is there|are there|who|whod|wholl|for (?:my|our|a|an|him|her|us|me|\d+)|"
    r"clubs?|groups?|class(?:es)?|sessions?|lessons?|camps?|activit\w+|\w*care|\w*schemes?|to do|open|or)\b"
)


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


def is_circumstance(stream: TokenStream, span: Span) -> bool:
    """Return whether a day, time or setting says when or where something happens, instead of asking for it.

    It is a request if the query asks for something to attend, or is only a list of keywords: "falconry saturday".
    """
    if is_narrative(stream, span):
        return True
    if _cue("request").search(" ".join(stream.words)):
        return False
    nearby = " ".join(stream.words[max(0, span.first - NEARBY_WORDS) : span.end + NEARBY_WORDS])
    is_bookable, is_wished = _cue("bookable").search(nearby), _cue("wish").search(nearby)
    # Words that are already filters, such as "no diagnosis" and "cant do stairs", tell no story.
    words = [stream.words[at] for at in stream.left() if not span.first <= at < span.end]
    rest = " ".join(words)
    # "He is 7, Saturday" states nothing but its filters.
    is_statement = bool(_cue("statement").search(rest)) and not _INTRODUCTIONS.issuperset(words)
    if _cue("problem").search(rest) or _cue("feeling").search(stream.before(span.first)):
        # "He was banned from football on Saturday", but not "behaviour workshop on Saturday".
        return not is_bookable or (is_statement and not is_wished)
    return is_statement and not (is_bookable or is_wished)


@cache
def _cue(name: str) -> re.Pattern[str]:
    patterns = [row["pattern"] for row in rows("intent_cues.csv") if row["cue"] == name]
    if name == "bookable":
        patterns += [activity.strip() for line in lines("leisure_activities.txt") for activity in line.split(",")]
    return re.compile(rf"\b(?:{'|'.join(patterns)})\b")

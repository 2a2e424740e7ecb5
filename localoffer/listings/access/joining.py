"""Find what prose says about booking, spaces and referral.

Only a clause that is a plain statement and nothing more gets an answer. Any other mention is left to the editor.
"""

import re
from typing import NamedTuple

from localoffer.models import Booking, Referral

BOOKING = "booking"
SPACES = "spaces"
REFERRAL = "referral"
# The answers about spaces.
AVAILABLE = "available"
FULL = "full"
WAITING_LIST = "waiting_list"
# Each of a question's wordings has one of its cues. Looking for them first is much faster than running the patterns.
_CUES = {
    BOOKING: ("book", "turn up", "drop"),
    SPACES: ("wait", "full", "spaces", "places"),
    REFERRAL: ("refer",),
}

_ESSENTIAL = r"(?:essential|required|needed|necessary|req'?d|compulsory|a must)"
_NEEDED = rf"(?:is |are )?(?:always |strictly )?{_ESSENTIAL}"
_NOT_NEEDED = rf"(?:is |are )?(?:not|isn't|aren't|no longer) {_ESSENTIAL}"
_NO_NEED = r"(?:no need|(?:do not|don't|no longer) (?:need|have))"
_A_BOOKING = r"(?:(?:advance|advanced|prior|online|pre) ?)?bookings?(?: in advance)?"
_TO_BOOK = r"(?:pre ?)?book(?: a (?:place|space|slot|session))?(?: in advance| ahead| first)?"
_LIST = r"wait(?:ing)? ?list"
_REFERRERS = {
    Referral.SCHOOL: r"schools?|sendco|senco",
    Referral.GP: r"gp|doctor",
    Referral.HEALTH_VISITOR: r"health visitor",
    Referral.SOCIAL_WORKER: r"social worker",
    Referral.ANY_PROFESSIONAL: r"professionals?",
}
_REFERRER = rf"(?:an? |your |the |any )?(?:{'|'.join(_REFERRERS.values())})"
_WHO = rf"{_REFERRER}(?:(?: or |/){_REFERRER})*"
_FROM = rf"(?: (?:from|by|via|through) {_WHO})?"
_A_REFERRAL = rf"(?:{_WHO} )?referrals?{_FROM}"
# The first that fits a question wins, so a denial comes before the words that it denies.
_WORDINGS = (
    (BOOKING, Booking.TURN_UP, rf"no {_A_BOOKING}(?: {_NEEDED})?|{_A_BOOKING} {_NOT_NEEDED}|{_NO_NEED} to {_TO_BOOK}(?: just turn up)?"),
    (BOOKING, Booking.BOOK_FIRST, rf"{_A_BOOKING} (?:{_NEEDED}|only)|(?:must|need to|have to|please) {_TO_BOOK}"),
    (BOOKING, Booking.BOOK_FIRST, r"(?:must be (?:pre ?)?booked|pre ?book)(?: in advance)?|book (?:first|ahead|in advance)"),
    (BOOKING, Booking.TURN_UP, r"just (?:turn up|drop in)|^drop in$"),
    (SPACES, AVAILABLE, rf"no {_LIST}"),
    (SPACES, FULL, r"no (?:spaces|places)(?: available| left)?|fully booked|full(?=$| at (?:present|the moment))"),
    (SPACES, AVAILABLE, r"(?:spaces|places) (?:are )?(?:still |now )?available"),
    (SPACES, WAITING_LIST, rf"(?:long |short )?{_LIST}(?: only| in place| in operation| applies| operates)?"),
    (REFERRAL, Referral.SELF, rf"no referrals?(?: {_NEEDED})?|referrals? {_NOT_NEEDED}|{_NO_NEED} (?:for )?a referral"),
    (REFERRAL, Referral.SELF, r"self refer(?:rals?)?(?: (?:is |are )?(?:accepted|welcome|only))?|refer yourself"),
    (REFERRAL, Referral.ANY_PROFESSIONAL, rf"{_A_REFERRAL} (?:{_NEEDED}|only){_FROM}|(?:needs?|requires?) (?:an? )?{_A_REFERRAL}"),
    (REFERRAL, Referral.ANY_PROFESSIONAL, rf"must be referred{_FROM}|by (?:{_WHO} )?referral{_FROM}"),
)  # fmt: skip
_PATTERNS = [(question, answer, re.compile(rf"\b(?:{words})\b")) for question, answer, words in _WORDINGS]
# What a column's “No” means, under a heading such as “Referral needed?”.
_OPPOSITES = {
    Booking.BOOK_FIRST: Booking.TURN_UP,
    WAITING_LIST: AVAILABLE,
    Referral.ANY_PROFESSIONAL: Referral.SELF,
}

_SENTENCE_END = re.compile(r"(?<=[.!])\s+|(?<=\?)\s+(?!(?:yes|no|y|n)\W*$)|\s*[\n|•]\s*", re.IGNORECASE)
_CLAUSE_END = re.compile(r"[,;]| [-–—] |[–—]|\b(?:and|so|as|but)\b")
# “No diagnosis or referral needed” denies both.
_SHARED_NO = re.compile(rf"\bno (\w+) or (?=\w+ {_NEEDED})")
_YES_OR_NO = re.compile(r"[?:–-]+ *(?:(?P<yes>yes|y)|no|n|none)\W*$")
_AT_PRESENT = r"at (?:present|the moment)|currently|now"
_LEAD_IN = r"please|note|nb|sorry|there is|there's|there are|we have|we are|we're"
_SMALL_WORD = r"has|have|you|families|children|can|a|the|this|it|is|are"
_WHAT_IS_JOINED = r"group|club|class|sessions?|places|spaces|access|entry"
_CHANNEL = r"(?:via|through|on|by) (?:our |the |their )?(?:website|e ?mail|phone|text|eventbrite)|online"
_FILLER = re.compile(
    rf"\b(?:{_AT_PRESENT}|{_LEAD_IN}|{_SMALL_WORD}|{_WHAT_IS_JOINED}|by|{_CHANNEL}|to (?:attend|join))\b"
)
_DOUBT = re.compile(r"\?|\bbut\b")
_CONDITION = r"if|unless|except|apart|otherwise|however|though|although|when|once|until|till|after|from (?:\d|next)\w*"
_HEDGE = r"some|sometimes|usually|often|normally|may|might|maybe|possibly|probably|think|tbc|check"
_PAST_OR_FUTURE = r"was|were|will|last|next"
_DAY_OR_SEASON = r"(?:mon|tues|wednes|thurs|fri|satur|sun|week|holi)days?|weekends?|term|summer|easter|christmas"
_AGE_GROUP = r"under \d\w*|over \d\w*|juniors?|seniors?|adults?"
# In another clause of the sentence, these can limit the statement to some people or times, or put it in doubt.
_QUALIFIER = re.compile(
    rf"\b(?:{_CONDITION}|{_HEDGE}|{_PAST_OR_FUTURE}|only|not|or|n/a|{_DAY_OR_SEASON}|{_AGE_GROUP})\b"
)


class Statement(NamedTuple):
    """`answer` is empty if the words are unclear. Only a referral can have several values."""

    question: str
    answer: tuple[str, ...]
    sentence: str


def find_statements(text: str) -> list[Statement]:
    if not _find_questions(text):
        return []
    statements = []
    for sentence in _SENTENCE_END.split(text.strip()):
        if _find_questions(sentence):
            statements += _read_sentence(sentence)
    return list(dict.fromkeys(statements))


def _find_questions(text: str) -> list[str]:
    """Return the questions that the text may answer."""
    folded = text.casefold().replace("-", " ")
    return [question for question, cues in _CUES.items() if any(cue in folded for cue in cues)]


def _read_sentence(sentence: str) -> list[Statement]:
    text = sentence.casefold().replace("’", "'")
    is_denied = False
    if reply := _YES_OR_NO.search(text):
        text = text[: reply.start()]
        is_denied = not reply["yes"]

    statements = []
    is_qualified = bool(_DOUBT.search(text))
    for part in _CLAUSE_END.split(_SHARED_NO.sub(r"no \1, no ", text)):
        clause = " ".join(re.findall(r"[\w'/]+", part))
        found = _read_clause(clause, is_denied=is_denied)
        statements += [Statement(question, answer, sentence) for question, answer in found.items()]
        if not found and _QUALIFIER.search(clause):
            is_qualified = True
    if is_qualified:
        return [statement._replace(answer=()) for statement in statements]
    return statements


def _read_clause(clause: str, *, is_denied: bool) -> dict[str, tuple[str, ...]]:
    """Return the answer to each question that the clause mentions."""
    answers: dict[str, tuple[str, ...]] = {}
    questions = _find_questions(clause)
    for question, answer, pattern in _PATTERNS:
        match = question in questions and question not in answers and pattern.search(clause)
        if not match:
            continue
        rest = _FILLER.sub("", f"{clause[: match.start()]} {clause[match.end() :]}")
        if rest.strip():
            answers[question] = ()
        elif is_denied:
            answers[question] = _deny(answer, clause)
        elif answer == Referral.ANY_PROFESSIONAL:
            answers[question] = _list_referrers(clause) or (str(answer),)
        else:
            answers[question] = (str(answer),)
    return answers


def _deny(answer: str, clause: str) -> tuple[str, ...]:
    """“GP referral needed? No” does not say that a family can refer itself."""
    if answer not in _OPPOSITES or _list_referrers(clause):
        return ()
    return (str(_OPPOSITES[answer]),)


def _list_referrers(clause: str) -> tuple[str, ...]:
    return tuple(code.value for code, words in _REFERRERS.items() if re.search(rf"\b(?:{words})\b", clause))

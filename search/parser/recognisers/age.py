"""Recognise ages: "7yo", "two boys 8 and 11", "year 9", "toddler", "turning 16".

School years are England's: a child turns six in Year 1.
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date

from search.lib.formatting import age_label
from search.parser.negation import with_need_not, with_not
from search.parser.tokens import MONTHS, Span, TokenStream

MAX_AGE = 120
# A bare number is an age only within the Local Offer's range.
MAX_IMPLICIT_AGE = 25

_WORDS = (
    "zero", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten", "eleven", "twelve", "thirteen",
    "fourteen", "fifteen", "sixteen", "seventeen", "eighteen", "nineteen", "twenty",
)  # fmt: skip
_NUMBERS = {word: number for number, word in enumerate(_WORDS)} | {
    f"twenty {word}": 20 + number for number, word in enumerate(_WORDS[:6]) if number
}
_WORD = "|".join(sorted(_NUMBERS, key=len, reverse=True))
_N = rf"(?:\d{{1,3}}(?:\.\d)?|{_WORD})"
_PERSON = (
    r"(?:son|daughter|boy|girl|lad|lads|boys|girls|sons|daughters|kid|kids|child|children|twins?|grandson|granddaughter|"
    r"grandchild|nephew|niece|brother|sister|he|she|hes|shes|they|theyre|im|i am|teen|teenager|toddler|ds|dd|dc|son who|"
    r"daughter who|stepson|stepdaughter|foster child|little one|eldest|oldest|youngest|one is|other is|who|whos|brothers|sisters)"
)
_IS = r"(?: (?:is|are|is only|who is|whos|aged?|of|just|just turned|has just turned|turned|both|only|s))*"
_AGE_VERBS = frozenset(
    {"is", "are", "s", "hes", "shes", "whos", "theyre", "age", "aged", "turned", "just", "only", "both", "of"}
)
_UNIT = r"(?: ?(?:y o|y|yo|yr|yrs|years?)(?: olds?| of age)?|(?:y|yr)old)"
# "For 2 years" is a duration.
_UNIT_OLD = r"(?: ?(?:y o|y|yo|yr|yrs)(?: olds?| of age)?| ?years? (?:olds?|of age)|(?:y|yr)old)"
_NOT_AFTER = (
    r"(?! (?:hours?|hrs?|minutes?|mins?|am|pm|weeks?|days|day(?! (?:activit|cent|service|opportunit|trip|care))|miles?|people|children|kids|boys|girls|sons|daughters|sessions?|"
    r"(?:morning|afternoon|evening|night)s? (?:a|per|each)|times|pounds?|quid|p|places|percent|other|more|months?|mths?|years?|yrs?|lots|stone|of)\b)"
)
_NOT_BEFORE = (
    r"(?<!\bsection )(?<!\boption )(?<!\blevel )(?<!\bstage )(?<!\bstep )(?<!\bpart )(?<!\bbus )(?<!\bnumber )(?<!\bpost )"
    r"(?<!\bwas )(?<!\bwere )(?<!\bfrom )(?<!\bin )(?<!\btook )(?<!\btakes )(?<!\broom )(?<!\bno )(?<!\bthan )(?<!\bafter )(?<!\bat (?=\d\b))(?<!\bat (?=1[0-2]\b))(?<!\bover )(?<!\bunder )(?<!\btill )(?<!\btil )(?<!\buntil )(?<!\bby )(?<!\bentry )(?<!\btype )"
    r"(?<!\btrisomy )(?<!\bgrade )(?<!\bhalf )(?<!\bseries )(?<!\bband )(?<!\bkey )(?<!\blaw )"
)

_RANGE = re.compile(
    rf"\b(?:(?:aged?|ages|between) (?P<low>{_N}) (?:to|and|or) (?P<high>{_N})|(?P<from>{_N}) to (?P<until>{_N})(?:{_UNIT}|s)?)\b{_NOT_AFTER}"
)

_AGED_N = rf"(?:aged?|ages) (?P<aged>{_N})(?: (?:and|or|to) (?P<aged_too>{_N}))?"
_PERSON_IS_N = rf"(?P<person>{_PERSON}{_IS}) (?P<old>{_N})(?: (?:and|or) (?P<old_too>{_N}))?{_UNIT}?{_NOT_AFTER}"
_N_YEARS = (
    rf"(?:(?P<also>{_N}) (?:and|or) (?:a )?)?(?P<years>{_N}){_UNIT_OLD}(?! (?:ago|wait|waiting|list|\d))(?<!\byear)"
    r"(?<!\byears)"
)
_N_YEAR_OLDS = rf"(?:(?P<also_olds>{_N}) (?:and|or) (?:a )?)?(?P<olds>{_N}) year olds?"
_N_THEN_CHILD = r"(?P<digits>\d{1,2}) (?=(?:boy|girl|son|daughter|lad)\b)"
_EXPLICIT = re.compile(
    rf"\b(?:{_AGED_N}|{_PERSON_IS_N}|{_N_YEARS}|{_N_YEAR_OLDS}|{_N_THEN_CHILD})(?: in (?:{'|'.join(MONTHS)}))?\b"
)


_TALKING = r"talk(?:s|ing)?|speak(?:s|ing)?|words|speech"
_MOVING = r"walk(?:s|ing)?|crawl(?:s|ing)?|sit(?:s|ting)? up"
_TOILETING = r"wet(?:s|ting)? (?:the bed|himself|herself)|trained|nappy|nappies|pads|pull ups"
_LITERACY = r"read(?:s|ing)?|writ(?:e|es|ing)"
_NOT_A_TIME = r"(?! ?(?:am|pm|o ?clock)\b)"
# Milestones: "not talking at 2", "still in nappies at 7". Otherwise "at 2" is a time.
_STILL = re.compile(
    r"\b(?:still|not|isnt|cant|doesnt|wont|no) (?:[a-z]+ ){0,3}?"
    rf"(?:{_TALKING}|{_MOVING}|{_TOILETING}|{_LITERACY}) at (?P<age>\d{{1,2}}){_NOT_A_TIME}\b"
)

_TURNING = re.compile(
    rf"\b(?:turning|turns|about to (?:be|turn)|nearly|almost|coming up to|going to be|soon to be|will (?:soon )?be|is soon|approaching) (?P<age>{_N})\b{_NOT_AFTER}"
)
_MONTHS = re.compile(
    rf"\b(?P<months>{_N}) ?(?:months?|mths?|mo)(?: olds?| of age)\b|\b(?P<mo>\d{{1,2}}) ?(?:months?|mths?|mo)\b(?! (?:wait|waiting|ago|list|later))"
)
_WEEKS = re.compile(rf"\b(?P<weeks>{_N}) ?(?:weeks?|wks?) old\b")
# Round down to whole years, as a listing's "up to 4" does.
_AND_A_BIT = re.compile(
    rf"\b(?P<years>{_N})(?: and a half(?:{_UNIT_OLD})?|{_UNIT}(?: and)? {_N} ?(?:months?|mths?|m)(?: old)?)\b{_NOT_AFTER}"
)
# Parenting forum shorthand: "DS7" is a "dear son" aged seven.
_DEAR = re.compile(r"\bd[sdc] ?(?P<years>\d{1,2})\b(?! (?:is|aged?) \d)" + _NOT_AFTER)
_BIRTHDAY = re.compile(r"\b(?P<years>\d{1,2})(?:st|nd|rd|th)(?= birthday\b)")
_UNDER = re.compile(
    rf"\bunders? (?P<s>{_N}|fives|threes|twos|eights|elevens|sixteens|eighteens)(?P<plural>s?)\b{_NOT_AFTER}"
)
_OVER = re.compile(
    rf"\b(?:overs? (?P<over>{_N})s?|(?P<plus>\d{{1,2}})plus|(?P<and>{_N}) (?:and|or) (?:over|above|older))\b"
)
_YEAR = re.compile(
    rf"\b(?:(?:school )?(?:year|yr) (?P<year>\d{{1,2}}|{_WORD})|y(?P<y>\d{{1,2}})|yr(?P<yr>\d{{1,2}}))\b(?! old| ?olds)"
)
_STAGE = re.compile(r"\b(?:key stage|ks) ?(?P<stage>[1-5])\b")
_BARE = re.compile(
    rf"{_NOT_BEFORE}(?<!£)(?<!\d\.)\b(?P<one>\d{{1,2}})(?: (?:and|or) (?P<two>\d{{1,2}}))?\b(?:{_NOT_AFTER}|(?= days? out\b))(?! ?(?:st|nd|rd|th)\b)"
)

_ABILITY_OF = (
    r"(?:understanding|mind|mental age|reading age|developmental age|brain|level|abilit(?:y|ies)|behaviour|maturity"
    r"|speech|size) of"
)
_ACTS_LIKE = r"(?:more|reads?|acts?|behaves?|talks?|speaks?|thinks?|looks?|is|just|but|hes|shes) like"
_AS_BIG_AS = r"as (?:big|tall|strong) as"
# Comparisons are not the child's age: "the understanding of a 5 year old", "more like 8".
_COMPARED = re.compile(rf"\b(?:{_ABILITY_OF}|{_ACTS_LIKE}|{_AS_BIG_AS}) (?:a |an |about )?(?P<age>{_N}(?:{_UNIT})?)\b")

_LENGTH = rf"{_N} ?(?:years?|yrs?|months?|mths?)"

_DELAY = rf"\b(?P<behind>{_LENGTH}) (?:behind|ahead|overdue)\b"
_WAIT = (
    r"\b(?:list|wait|waited|waiting|been|took|taken|off school|out of school)(?: (?:for|over|nearly|about|is|of))* "
    rf"(?P<long>{_LENGTH})\b(?! old)"
)
_AGE_OF_DOCUMENT = rf"\b(?:ehcp|plan|report|assessment) is (?:over |nearly )?(?P<thing>{_LENGTH} old)\b"
_AGE_OF_PARENT = (
    rf"\b(?:im|i am) (?:a )?(?P<parent>{_N}{_UNIT}?)(?: (?:and|a))* "
    r"(?:(?:single|young|new) (?:mum|dad|parent)|(?:mum|dad) (?:of|to))\b"
)
# Durations, developmental delays, and the age of a document or a parent.
_NOT_THE_CHILDS = re.compile(rf"{_DELAY}|{_WAIT}|{_AGE_OF_DOCUMENT}|{_AGE_OF_PARENT}")

_BORN = re.compile(
    r"\b(?:born|dob|d o b|date of birth)(?: (?:is|on|in|the))*(?: (?P<day>\d{1,2})(?:st|nd|rd|th)?(?: of)?)?"
    rf"(?: (?P<month>{'|'.join(month[:3] for month in MONTHS)})[a-z]*)? (?P<year>20\d\d)\b"
)
_INVALID = re.compile(r"\bage[ds]? (\d+)\b|\b(\d{3,}) ?(?:yo|years? olds?|yrs? old)\b")
_PLURALS = {"fives": 5, "threes": 3, "twos": 2, "eights": 8, "elevens": 11, "sixteens": 16, "eighteens": 18}
_STAGES = {1: (5, 7), 2: (7, 11), 3: (11, 14), 4: (14, 16), 5: (16, 19)}


@dataclass(frozen=True, slots=True)
class Ages:
    """An inclusive age range. `counted` means that its words are also optional search terms ("toddler")."""

    span: Span
    lowest: float
    highest: float
    counted: bool = False

    @property
    def value(self) -> str:
        return f"{self.lowest:g}" if self.lowest == self.highest else f"{self.lowest:g}-{self.highest:g}"

    @property
    def name(self) -> str:
        if self.lowest == self.highest:
            return age_label(self.lowest)
        return f"Age {self.value.replace('-', ' to ')}"


def replace_number_words(text: str) -> str:
    """Write the numbers up to 25 in lower-case text as digits."""
    return re.sub(rf"\b(?:{_WORD})\b", lambda match: str(_NUMBERS[match[0]]), text)


def find_ages(stream: TokenStream) -> Iterator[Ages]:
    """Consume and yield every age in the query. A negated age ("not for babies") yields the remaining range."""
    _consume_non_ages(stream)
    spans: list[Span] = []
    negated: list[Ages] = []
    for finder in (
        _stages_of_life,
        _whole_years,
        _school_years,
        _months,
        _limits,
        _turning,
        _still,
        _ranges,
        _explicit,
    ):
        for age in finder(stream):
            negation = with_not(stream, age.span)
            waived = with_need_not(stream, age.span)
            stream.take(negation or waived or age.span)
            if negation:
                negated.append(replace(age, span=negation))
            elif not waived:
                spans.append(age.span)
                yield age
    if not spans:
        yield from _complement(negated)
    for age in list(_bare(stream)):
        if negation := with_not(stream, age.span):
            stream.take(negation)
        elif not spans or _continues_list(stream, spans, age.span):
            stream.take(age.span)
            if spans:
                spans.append(age.span)
            yield age


def find_birth_dates(stream: TokenStream, today: date) -> Iterator[Ages]:
    """Consume dates of birth and yield the ages at `today`. A year alone gives a range of two ages."""
    for match, span in stream.find(_BORN):
        stream.take(span)
        years = today.year - int(match["year"])
        if match["month"]:
            month = 1 + [name[:3] for name in MONTHS].index(match["month"])
            lowest = highest = years - ((today.month, today.day) < (month, int(match["day"] or 1)))
        else:
            lowest = max(years - 1, 0)
            highest = years
        if highest >= 0:
            yield Ages(span, lowest, highest)


def find_invalid_ages(stream: TokenStream) -> Iterator[tuple[str, Span]]:
    """Consume and yield impossible ages, as typed."""
    for match, span in stream.find(_INVALID):
        if int((match[1] or match[2])[:9]) > MAX_AGE:
            stream.take(span)
            yield match[1] or match[2], span


STAGES_OF_LIFE: tuple[tuple[str, float, float], ...] = (
    (r"new ?borns?", 0, 0), (r"baby|babies", 0, 1), (r"toddlers?", 1, 3), (r"pre ?schoolers?|pre school (?:age|child)", 2, 4),
    (r"teens?|teenagers?|teenage|adolescents?", 13, 18), (r"tweens?|pre ?teens?", 9, 12), (r"young adults?", 18, 25),
    (r"primary ?(?:school)? ?aged?|primary age", 4, 11), (r"secondary ?(?:school)? ?aged?", 11, 16), (r"sixth form(?:ers?)?", 16, 18),
    (r"(?:in|starting|start|started) reception|reception (?:class|age|year|child)", 4, 5), (r"year r", 4, 5),
)  # fmt: skip
_LIFE = [(re.compile(rf"\b(?:{pattern})\b"), low, high) for pattern, low, high in STAGES_OF_LIFE]
# "Baby clinic" and "baby sitter" are services, not ages.
_SERVICE_NAMES = re.compile(r"\bbaby (?:clinic|sitt)|\bteenage pregnan")


def _consume_non_ages(stream: TokenStream) -> None:
    for pattern in (_COMPARED, _NOT_THE_CHILDS):
        for other, _ in stream.find(pattern):
            stream.take(stream.span_of(other, other.lastgroup or 0))


def _complement(negated: list[Ages]) -> Iterator[Ages]:
    """Yield the ages above a negated youngest range, or else below a negated oldest one. Ignore middle ranges."""
    if young := [age for age in negated if age.lowest <= 1 and age.highest < MAX_IMPLICIT_AGE]:
        whole = Span(min(age.span.first for age in young), max(age.span.end for age in young))
        yield Ages(whole, int(max(age.highest for age in young)) + 1, MAX_IMPLICIT_AGE)
    elif old := next((age for age in negated if age.highest >= MAX_IMPLICIT_AGE and age.lowest >= 1), None):
        yield Ages(old.span, 0, old.lowest - 1)


def _stages_of_life(stream: TokenStream) -> Iterator[Ages]:
    for pattern, low, high in _LIFE:
        for match, span in stream.find(pattern):
            if not _SERVICE_NAMES.match(stream.line, match.start()):
                yield Ages(span, low, high, counted=True)


def _school_years(stream: TokenStream) -> Iterator[Ages]:
    for match, span in stream.find(_YEAR):
        year = _number(match["year"] or match["y"] or match["yr"])
        if 1 <= year <= 14:
            yield Ages(span, year + 4, year + 5, counted=True)
    for match, span in stream.find(_STAGE):
        yield Ages(span, *_STAGES[int(match["stage"])], counted=True)


def _whole_years(stream: TokenStream) -> Iterator[Ages]:
    for pattern in (_AND_A_BIT, _DEAR, _BIRTHDAY):
        for match, span in stream.find(pattern):
            if (age := _number(match["years"])) <= MAX_IMPLICIT_AGE:
                yield Ages(span, age, age)


def _months(stream: TokenStream) -> Iterator[Ages]:
    for match, span in stream.find(_WEEKS):
        age = round(_number(match["weeks"]) / 52, 2)
        yield Ages(span, age, age)
    for match, span in stream.find(_MONTHS):
        age = round(_number(match["months"] or match["mo"]) / 12, 2)
        if age < 6:
            yield Ages(span, age, age)


def _limits(stream: TokenStream) -> Iterator[Ages]:
    for match, span in stream.find(_UNDER):
        limit = _PLURALS.get(match["s"]) or _number(match["s"])
        if 0 < limit <= MAX_IMPLICIT_AGE:
            yield Ages(span, 0, limit - 1)
    for match, span in stream.find(_OVER):
        limit = _number(match["over"] or match["plus"] or match["and"])
        if limit <= MAX_IMPLICIT_AGE:
            yield Ages(span, limit, max(limit, MAX_IMPLICIT_AGE))


def _turning(stream: TokenStream) -> Iterator[Ages]:
    for match, span in stream.find(_TURNING):
        age = _number(match["age"])
        if 1 <= age <= MAX_AGE:
            yield Ages(span, age, age, counted=True)


def _still(stream: TokenStream) -> Iterator[Ages]:
    for match, _ in stream.find(_STILL):
        age = _number(match["age"])
        if 1 <= age <= MAX_IMPLICIT_AGE:
            yield Ages(stream.span_of(match, "age"), age, age)


def _ranges(stream: TokenStream) -> Iterator[Ages]:
    for match, span in stream.find(_RANGE):
        low = _number(match["low"] or match["from"])
        high = _number(match["high"] or match["until"])
        # "Between 5 and 7" is a range; "aged 5 and 7" are two children.
        if low <= high <= MAX_IMPLICIT_AGE and not (
            match["low"] and match[0].startswith("age") and " and " in match[0]
        ):
            yield Ages(span, low, high)


def _explicit(stream: TokenStream) -> Iterator[Ages]:
    for match, span in stream.find(_EXPLICIT):
        names = ("aged", "aged_too", "old", "old_too", "also", "years", "also_olds", "olds", "digits")
        numbers = [match[name] for name in names if not _is_a_pronoun(match, name)]
        limit = MAX_IMPLICIT_AGE if match["old"] else MAX_AGE
        for age in (_number(number) for number in numbers if number):
            if age <= limit:
                yield Ages(_from_number(span, match["person"]), age, age)


def _is_a_pronoun(match: re.Match[str], group: str) -> bool:
    """Return whether "one" after a person picks out a child ("twins one has autism"), instead of giving an age."""
    if group not in ("old", "old_too") or match[group] != "one":
        return False
    has_unit = match.end(group) < match.end()
    follows_verb = match["person"].split()[-1] in _AGE_VERBS
    return not (has_unit or follows_verb)


def _bare(stream: TokenStream) -> Iterator[Ages]:
    for match, span in stream.find(_BARE):
        both = [int(match["one"]), *([int(match["two"])] if match["two"] else [])]
        if all(1 <= age <= MAX_IMPLICIT_AGE for age in both):
            for age in both:
                yield Ages(span, age, age)


def _continues_list(stream: TokenStream, spans: list[Span], number: Span) -> bool:
    """Return whether a bare number continues a list of ages ("girls 4, 7 and 9").

    Once an age is given, other bare numbers are not ages: "shes 5 and up from 2 every night".
    """
    first = number.first
    while first and stream.words[first - 1] in ("and", "or", "a"):
        first -= 1
    return any(span.end == first for span in spans)


def _from_number(span: Span, person: str | None) -> Span:
    """Return the span without the word for the person, which may be a search term ("girls")."""
    skip = len(person.split()) if person else 0
    return Span(min(span.first + skip, span.end - 1), span.end)


def _number(text: str) -> float:
    return float(_NUMBERS[text]) if text in _NUMBERS else float(text)

"""How old somebody is, as families say it: "7yo", "two boys 8 and 11", "year 9", "toddler", "turning 16".

School years are those of England: Year 1 is the school year in which a child turns six."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date

from search.parser.negation import with_need_not, with_not
from search.parser.tokens import MONTHS, Reading, Span

OLDEST = 120
# A bare number is an age only as far as a Local Offer goes.
OLDEST_UNSAID = 25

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
_UNIT = r"(?: ?(?:y o|y|yo|yr|yrs|years?)(?: olds?| of age)?|(?:y|yr)old)"
# "For 2 years" is how long somebody waits.
_UNIT_OLD = r"(?: ?(?:y o|y|yo|yr|yrs)(?: olds?| of age)?| ?years? (?:olds?|of age)|(?:y|yr)old)"
_NOT_AFTER = (
    r"(?! (?:hours?|hrs?|minutes?|mins?|am|pm|weeks?|days|day(?! (?:activit|cent|service|opportunit|trip|care))|miles?|people|children|kids|boys|girls|sons|daughters|sessions?|"
    r"times|pounds?|quid|p|places|percent|other|more|months?|mths?|years?|yrs?|lots|stone|of)\b)"
)
_NOT_BEFORE = (
    r"(?<!\bsection )(?<!\boption )(?<!\blevel )(?<!\bstage )(?<!\bstep )(?<!\bpart )(?<!\bbus )(?<!\bnumber )(?<!\bpost )"
    r"(?<!\bwas )(?<!\bwere )(?<!\bfrom )(?<!\bin )(?<!\btook )(?<!\btakes )(?<!\broom )(?<!\bno )(?<!\bthan )(?<!\bafter )(?<!\bat (?=\d\b))(?<!\bat (?=1[0-2]\b))(?<!\bover )(?<!\bunder )(?<!\btill )(?<!\btil )(?<!\buntil )(?<!\bby )(?<!\bentry )(?<!\btype )"
    r"(?<!\btrisomy )(?<!\bgrade )(?<!\bhalf )(?<!\bseries )(?<!\bband )(?<!\bkey )(?<!\blaw )"
)

_RANGE = re.compile(
    rf"\b(?:(?:aged?|ages|between) (?P<low>{_N}) (?:to|and|or) (?P<high>{_N})|(?P<from>{_N}) to (?P<until>{_N})(?:{_UNIT}|s)?)\b{_NOT_AFTER}"
)
_SAID = re.compile(
    rf"\b(?:(?:aged?|ages) (?P<aged>{_N})(?: (?:and|or|to) (?P<aged_too>{_N}))?"
    rf"|(?P<person>{_PERSON}{_IS}) (?P<old>{_N})(?: (?:and|or) (?P<old_too>{_N}))?{_UNIT}?{_NOT_AFTER}"
    rf"|(?:(?P<also>{_N}) (?:and|or) (?:a )?)?(?P<years>{_N}){_UNIT_OLD}(?! (?:ago|wait|waiting|list|\d))(?<!\byear)(?<!\byears)"
    rf"|(?:(?P<also_olds>{_N}) (?:and|or) (?:a )?)?(?P<olds>{_N}) year olds?"
    rf"|(?P<digits>\d{{1,2}}) (?=(?:boy|girl|son|daughter|lad)\b))(?: in (?:{'|'.join(MONTHS)}))?\b"
)
# "Not talking at 2", "still in nappies at 7": what a child does by an age. Anything else is done at that hour.
_STILL = re.compile(
    r"\b(?:still|not|isnt|cant|doesnt|wont|no) (?:[a-z]+ ){0,3}?(?:talk(?:s|ing)?|speak(?:s|ing)?|words|speech|walk(?:s|ing)?|crawl(?:s|ing)?|"
    r"sit(?:s|ting)? up|wet(?:s|ting)? (?:the bed|himself|herself)|trained|nappy|nappies|pads|pull ups|read(?:s|ing)?|writ(?:e|es|ing)) at (?P<age>\d{1,2})(?! ?(?:am|pm|o ?clock)\b)\b"
)
_TURNING = re.compile(
    rf"\b(?:turning|turns|about to (?:be|turn)|nearly|almost|coming up to|going to be|soon to be|will (?:soon )?be|is soon|approaching) (?P<age>{_N})\b{_NOT_AFTER}"
)
_MONTHS = re.compile(
    rf"\b(?P<months>{_N}) ?(?:months?|mths?|mo)(?: olds?| of age)\b|\b(?P<mo>\d{{1,2}}) ?(?:months?|mths?|mo)\b(?! (?:wait|waiting|ago|list|later))"
)
_WEEKS = re.compile(rf"\b(?P<weeks>{_N}) ?(?:weeks?|wks?) old\b")
# Whole years count, as they do in a listing's "up to 4".
_AND_A_BIT = re.compile(
    rf"\b(?P<years>{_N})(?: and a half(?:{_UNIT_OLD})?|{_UNIT}(?: and)? {_N} ?(?:months?|mths?|m)(?: old)?)\b{_NOT_AFTER}"
)
# As parents write to each other: "DS7" is a dear son of seven.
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
# "The understanding of a 5 year old", "more like 8": who is compared with is somebody else.
_COMPARED = re.compile(
    rf"\b(?:(?:understanding|mind|mental age|reading age|developmental age|brain|level|abilit(?:y|ies)|behaviour|maturity|speech|size) of|"
    rf"(?:more|reads?|acts?|behaves?|talks?|speaks?|thinks?|looks?|is|just|but|hes|shes) like|as (?:big|tall|strong) as) (?:a |an |about )?"
    rf"(?P<age>{_N}(?:{_UNIT})?)\b"
)
_LENGTH = rf"{_N} ?(?:years?|yrs?|months?|mths?)"
# How long something took, how far behind somebody is, how old a thing or the parent is.
_NOT_THE_CHILDS = re.compile(
    rf"\b(?P<behind>{_LENGTH}) (?:behind|ahead|overdue)\b"
    rf"|\b(?:list|wait|waited|waiting|been|took|taken|off school|out of school)(?: (?:for|over|nearly|about|is|of))* (?P<long>{_LENGTH})\b(?! old)"
    rf"|\b(?:ehcp|plan|report|assessment) is (?:over |nearly )?(?P<thing>{_LENGTH} old)\b"
    rf"|\b(?:im|i am) (?:a )?(?P<parent>{_N}{_UNIT}?)(?: (?:and|a))* (?:(?:single|young|new) (?:mum|dad|parent)|(?:mum|dad) (?:of|to))\b"
)
_BORN = re.compile(
    r"\b(?:born|dob|d o b|date of birth)(?: (?:is|on|in|the))*(?: (?P<day>\d{1,2})(?:st|nd|rd|th)?(?: of)?)?"
    rf"(?: (?P<month>{'|'.join(month[:3] for month in MONTHS)})[a-z]*)? (?P<year>20\d\d)\b"
)
_WRONG = re.compile(r"\bage[ds]? (\d+)\b|\b(\d{3,}) ?(?:yo|years? olds?|yrs? old)\b")
_PLURALS = {"fives": 5, "threes": 3, "twos": 2, "eights": 8, "elevens": 11, "sixteens": 16, "eighteens": 18}
_STAGES = {1: (5, 7), 2: (7, 11), 3: (11, 14), 4: (14, 16), 5: (16, 19)}


@dataclass(frozen=True, slots=True)
class Ages:
    """Somebody between two ages, both included. `counted` when the words say more than the age ("toddler")."""

    span: Span
    lowest: float
    highest: float
    counted: bool = False

    @property
    def value(self) -> str:
        return f"{self.lowest:g}" if self.lowest == self.highest else f"{self.lowest:g}-{self.highest:g}"

    @property
    def name(self) -> str:
        if self.highest < 2 and self.lowest == self.highest and self.lowest % 1:
            number, unit = (
                (round(52 * self.lowest), "week") if self.lowest < 0.25 else (round(12 * self.lowest), "month")
            )
            return f"{number} {unit}{'' if number == 1 else 's'}"
        return f"Age {self.value.replace('-', ' to ')}"


def ages(reading: Reading) -> Iterator[Ages]:
    """Every age in what is left of the question, of those refused ("not for babies") what they leave; what was read is taken."""
    _take_other_numbers(reading)
    said: list[Span] = []
    refused: list[Ages] = []
    for reader in (_stages_of_life, _whole_years, _school_years, _months, _limits, _turning, _still, _ranges, _said):
        for found in reader(reading):
            refusal, waived = with_not(reading, found.span), with_need_not(reading, found.span)
            reading.take(refusal or waived or found.span)
            if refusal:
                refused.append(replace(found, span=refusal))
            elif not waived:
                said.append(found.span)
                yield found
    if not said:
        yield from _left_by(refused)
    for found in list(_bare(reading)):
        if refusal := with_not(reading, found.span):
            reading.take(refusal)
        elif not said or _goes_on(reading, said, found.span):
            reading.take(found.span)
            if said:
                said.append(found.span)
            yield found


def births(reading: Reading, today: date) -> Iterator[Ages]:
    """How old `today` are those of whom it is said when they were born: one of two ages where only the year is. What was read is taken."""
    for found, span in reading.find(_BORN):
        reading.take(span)
        years = today.year - int(found["year"])
        if found["month"]:
            month = 1 + [name[:3] for name in MONTHS].index(found["month"])
            lowest = highest = years - ((today.month, today.day) < (month, int(found["day"] or 1)))
        else:
            lowest, highest = max(years - 1, 0), years
        if highest >= 0:
            yield Ages(span, lowest, highest)


def impossible(reading: Reading) -> Iterator[tuple[str, Span]]:
    """Ages nobody has, as typed."""
    for found, span in reading.find(_WRONG):
        if int((found[1] or found[2])[:9]) > OLDEST:
            reading.take(span)
            yield found[1] or found[2], span


STAGES_OF_LIFE: tuple[tuple[str, float, float], ...] = (
    (r"new ?borns?", 0, 0), (r"baby|babies", 0, 1), (r"toddlers?", 1, 3), (r"pre ?schoolers?|pre school (?:age|child)", 2, 4),
    (r"teens?|teenagers?|teenage|adolescents?", 13, 18), (r"tweens?|pre ?teens?", 9, 12), (r"young adults?", 18, 25),
    (r"primary ?(?:school)? ?aged?|primary age", 4, 11), (r"secondary ?(?:school)? ?aged?", 11, 16), (r"sixth form(?:ers?)?", 16, 18),
    (r"(?:in|starting|start|started) reception|reception (?:class|age|year|child)", 4, 5), (r"year r", 4, 5),
)  # fmt: skip
_LIFE = [(re.compile(rf"\b(?:{pattern})\b"), low, high) for pattern, low, high in STAGES_OF_LIFE]
# "Baby clinic" and "baby sitter" are things, not somebody's age.
_THINGS = re.compile(r"\bbaby (?:clinic|sitt)|\bteenage pregnan")


def _take_other_numbers(reading: Reading) -> None:
    for pattern in (_COMPARED, _NOT_THE_CHILDS):
        for other, _ in reading.find(pattern):
            reading.take(reading.span_of(other, other.lastgroup or 0))


def _left_by(refused: list[Ages]) -> Iterator[Ages]:
    """The ages above the youngest that were `refused`, or else below the oldest. To refuse some in between says too little."""
    if young := [each for each in refused if each.lowest <= 1 and each.highest < OLDEST_UNSAID]:
        whole = Span(min(each.span.first for each in young), max(each.span.end for each in young))
        yield Ages(whole, int(max(each.highest for each in young)) + 1, OLDEST_UNSAID)
    elif old := next((each for each in refused if each.highest >= OLDEST_UNSAID and each.lowest >= 1), None):
        yield Ages(old.span, 0, old.lowest - 1)


def _stages_of_life(reading: Reading) -> Iterator[Ages]:
    for pattern, low, high in _LIFE:
        for found, span in reading.find(pattern):
            if not _THINGS.match(reading.line, found.start()):
                yield Ages(span, low, high, counted=True)


def _school_years(reading: Reading) -> Iterator[Ages]:
    for found, span in reading.find(_YEAR):
        year = _number(found["year"] or found["y"] or found["yr"])
        if 1 <= year <= 14:
            yield Ages(span, year + 4, year + 5, counted=True)
    for found, span in reading.find(_STAGE):
        yield Ages(span, *_STAGES[int(found["stage"])], counted=True)


def _whole_years(reading: Reading) -> Iterator[Ages]:
    for pattern in (_AND_A_BIT, _DEAR, _BIRTHDAY):
        for found, span in reading.find(pattern):
            if (age := _number(found["years"])) <= OLDEST_UNSAID:
                yield Ages(span, age, age)


def _months(reading: Reading) -> Iterator[Ages]:
    for found, span in reading.find(_WEEKS):
        age = round(_number(found["weeks"]) / 52, 2)
        yield Ages(span, age, age)
    for found, span in reading.find(_MONTHS):
        age = round(_number(found["months"] or found["mo"]) / 12, 2)
        if age < 6:
            yield Ages(span, age, age)


def _limits(reading: Reading) -> Iterator[Ages]:
    for found, span in reading.find(_UNDER):
        limit = _PLURALS.get(found["s"]) or _number(found["s"])
        if 0 < limit <= OLDEST_UNSAID:
            yield Ages(span, 0, limit - 1)
    for found, span in reading.find(_OVER):
        limit = _number(found["over"] or found["plus"] or found["and"])
        if limit <= OLDEST_UNSAID:
            yield Ages(span, limit, max(limit, OLDEST_UNSAID))


def _turning(reading: Reading) -> Iterator[Ages]:
    for found, span in reading.find(_TURNING):
        age = _number(found["age"])
        if 1 <= age <= OLDEST:
            yield Ages(span, age, age, counted=True)


def _still(reading: Reading) -> Iterator[Ages]:
    for found, _ in reading.find(_STILL):
        age = _number(found["age"])
        if 1 <= age <= OLDEST_UNSAID:
            yield Ages(reading.span_of(found, "age"), age, age)


def _ranges(reading: Reading) -> Iterator[Ages]:
    for found, span in reading.find(_RANGE):
        low, high = _number(found["low"] or found["from"]), _number(found["high"] or found["until"])
        # "Between 5 and 7" is a range; "aged 5 and 7" are two children.
        if low <= high <= OLDEST_UNSAID and not (found["low"] and found[0].startswith("age") and " and " in found[0]):
            yield Ages(span, low, high)


def _said(reading: Reading) -> Iterator[Ages]:
    for found, span in reading.find(_SAID):
        said = [
            found[name]
            for name in ("aged", "aged_too", "old", "old_too", "also", "years", "also_olds", "olds", "digits")
        ]
        limit = OLDEST_UNSAID if found["old"] else OLDEST
        for age in (_number(each) for each in said if each):
            if age <= limit:
                yield Ages(_from_number(reading, span, found["person"]), age, age)


def _bare(reading: Reading) -> Iterator[Ages]:
    for found, span in reading.find(_BARE):
        both = [int(found["one"]), *([int(found["two"])] if found["two"] else [])]
        if all(1 <= age <= OLDEST_UNSAID for age in both):
            for age in both:
                yield Ages(span, age, age)


def _goes_on(reading: Reading, said: list[Span], number: Span) -> bool:
    """Whether a bare number goes on with ages that were said ("girls 4, 7 and 9"). Who says how old somebody is counts
    something else by any other: "shes 5 and up from 2 every night"."""
    first = number.first
    while first and reading.words[first - 1] in ("and", "or", "a"):
        first -= 1
    return any(span.end == first for span in said)


def _from_number(reading: Reading, span: Span, person: str | None) -> Span:
    """Without the word for the person, which may say more than the age ("girls")."""
    skip = len(person.split()) if person else 0
    return Span(min(span.first + skip, span.end - 1), span.end)


def _number(text: str) -> float:
    return float(_NUMBERS[text]) if text in _NUMBERS else float(text)

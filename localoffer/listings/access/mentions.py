"""Find the accessibility features that prose mentions, and what it says about each.

Only a plain statement gets an answer. Any other mention is `UNCLEAR`, and is left to the editor.
"""

import re
from functools import cache
from typing import NamedTuple

from localoffer.listings.access.features import FEATURES
from localoffer.models import Answer
from localoffer.models.locations import INDOORS

UNCLEAR = Answer.NOT_ASKED
_HINT = "hint"
# Stands for a feature's own words, so that the "no" of "no steps" denies nothing else.
_MARK = "§"

_CUES = [(cue, code) for code, feature in FEATURES.items() for cue in feature.cues]
_SEPARATOR = re.compile(rf"[-–—*{_MARK}]|:(?=\d)(?<=\d:)")
_SENTENCE_END = re.compile(r"(?<=[.!])\s+|(?<=\?)\s+(?!(?:yes|no)\b)|\s*[\n|•]\s*", re.IGNORECASE)
_CLAUSE_END = re.compile(r";|\b(?:but|although|though|however|whereas)\b")
_NO_BARRIER = (
    r"\bno (?:need to \w+|(?:booking|diagnosis|referral|key)(?: is)?(?: needed| required)?|(?:extra )?(?:charge|cost))"
)
_RADAR_KEY = r"\bradar key(?: is)? (?:needed|required)|\bneeds? a radar key"
_KIND_OF_NEEDS = r"\b(?:additional|special|complex|sensory) needs"
_TURN_OF_PHRASE = r"\byou(?: will|'ll) find|\bnot only"
_IF_NEEDED = (
    r"\bif you need (?:anything|help)|\bif (?:it (?:all )?gets|things get) too \w+"
    r"|\b(?:who|if \w+(?: child)?) needs? (?:a break|time out)"
)
_FOR_WHOM = rf"\bfor (?:\w+ ){{1,2}}who [^,;{_MARK}]*"
_OWN_SLING = r"\bbring (?:your |an? )?own slings?"
_HARMLESS = re.compile(
    rf"{_NO_BARRIER}|{_RADAR_KEY}|{_KIND_OF_NEEDS}|{_TURN_OF_PHRASE}|{_IF_NEEDED}|{_FOR_WHOM}|{_OWN_SLING}"
)
_MONTH = r"(?:jan|febr)uary|march|april|may|june|july|august|(?:septem|octo|novem|decem)ber"
_BROKEN = (
    r"broken|broke|out of (?:order|use|service|action)|faulty?|repair\w*|closed|shut|unavailable|suspended|paused"
    r"|cancelled|removed|stopped|ended|discontinued|vandal\w+|damaged|unreliable|refurbish\w+|not working|gaps?|holes?"
)
_FAULT = re.compile(rf"\b(?:{_BROKEN})\b")
_UNUSABLE = rf"{_BROKEN}|temporar\w+|awaiting|locked(?! gate)|left open|too (?:small|narrow|steep)"
_PAST_OR_FUTURE = (
    r"used to|was|were|had|former\w*|previous\w*|will|\w+'ll|soon|plans?|planned|planning|propos\w+|hop(?:e|es|ing)"
    r"|aim\w*|due|being|coming|until|future|yet|fundrais\w+|rais(?:e|ing)|funding|appeal|campaign\w*|would|going to"
    r"|looking|consider\w+|working (?:on|towards)|applied|under construction|on order"
)
_SEASON = r"spring|summer|autumn|winter"
_ANOTHER_DATE = (
    rf"(?:from|in|opens|opening|starts?|starting) (?:the |early |late |\d+ )?(?:{_MONTH}|{_SEASON}|easter|20\d\d)"
    rf"|(?:next|last|later this) (?:year|month|term|{_SEASON})"
)
_SOMEWHERE_ELSE = (
    r"nearest|closest|near ?by|next door|across the|(?:over|down|up|along) the (?:road|street)|a?round the corner"
    r"|opposite|away|off ?site|neighbouring|adjacent|elsewhere|other (?:site|venue|branch|centre)s?|sister"
    r"|(?:min(?:ute)?s?'?|short) (?:walk|drive)|(?:miles?|metres|\d+m|yards|minutes?) from|next to .* has"
    r"|in (?:the )?(?:town|village|city)|high street|at home|your home"
    r"|(?:at|in|from) the (?:\w+ ){0,2}(?:library|station|leisure centre|shopping centre|supermarket|pub|town hall)"
)
_CONDITIONAL = (
    r"request\w*|arrang\w+|ask|enquire|notice|in advance|ahead|pre ?book\w*|be booked|bookable|subject to|depend\w*"
    r"|if|once (?!a )\w+|unless|(?:when|where) (?:possible|available|needed)|sometimes|occasional\w*|usually"
    r"|staff (?:use )?only|own|bring|needs?|needed|needing|requir\w+|must|(?:call|phone|ring|contact) (?:us|to|first)"
)
_UNCERTAIN = (
    r"may|maybe|might|could|should|possibl\w+|probabl\w+|perhaps|think|believe\w*|apparently|reported\w*"
    r"|says?|said|told|unsure|unknown|unclear|unconfirmed|tbc|tba|check\w*|confirm\w*|whether|claim\w*|n/a"
)
# A subject, not a facility.
_AS_A_SUBJECT = (
    r"learn\w*(?! (?:disab|diffic))|teach(?:es|ing)?|(?:course|workshop)s? (?:in|on)|training|advice|advise\w*"
    r"|apply\w*|assess\w*|lends?|loans?|borrow\w*|hire|suppl(?:y|ies)|grants?|who uses?"
)
_COURSE_OR_USER = rf"{_MARK} (?:course|class|lesson|workshop|level|user)"
_DOUBT = re.compile(
    rf"\b(?:{_UNUSABLE}|{_PAST_OR_FUTURE}|{_ANOTHER_DATE}|{_SOMEWHERE_ELSE}|{_CONDITIONAL}|{_UNCERTAIN}"
    rf"|{_AS_A_SUBJECT})\b|\?|{_COURSE_OR_USER}"
)
# No list of doubts is complete, so a Yes also needs the words on each side to be of a known, plain kind.
_REST_OF_LIST = re.compile(
    rf"(?:(?:,|,? and|,? &) (?:an? )?{_MARK})*"
    r"(?: (?:facilit(?:y|ies)|system|room|unit|signs|access|spaces|bays|users))?"
)
_PRESENT = (
    r"available|provided|fitted|installed|welcomed?|allowed|permitted|used|offered|included|located|situated|held|open"
    r"|free|here|too|there|inside|outside|(?:up|down)stairs|throughout|everywhere|onsite|daily|weekly|monthly|each|every"
    r"|on(?! (?:its|the|their) way)|in|into|by|near|next|beside|behind|close|to|for|from|with|and|&|plus|as well|via|through|over"
    r"|during|between|where|which|that|so|once|twice|at (?:the|our|reception|all|each|every|both|weekends|\d\w*)"
    r"|runs?|takes?|serves?|goes|reaches|covers?|helps?|gives?|\w+days?|first|last|\d\w*"
)
_PLAIN_AFTER = re.compile(
    rf" *(?:$|[^\w ]|(?:(?:is|are|can be) )?(?:(?:also|always|very|now|all|just) )?(?:{_PRESENT})\b)"
)
_VERB_AFTER = re.compile(r" (?:is|are|has|have)\b")
# The feature is the object of something other than having it, as in “agreed to install a hoist”.
_ACTION_BEFORE = re.compile(
    r"\b(?:to \w+|(?:is|are|'re) \w+ing|\w+(?:ed|ing) for|wants?|about) (?:an?|the|some) (?:new )?$"
)
_NEGATION = re.compile(
    r"\b(?:no|not|non|none|nobody|nowhere|nothing|never|nor|neither|without|cannot|unable|lacks?|lacking|instead)\b|n't\b"
)
_LIMIT = re.compile(
    r"\b(?:part|parts|partly|partial|partially|mostly|mainly|largely|most|some|half|limited|only|except|apart from"
    r"|other than|basic|a (?:few|little))\b"
)
_DENIAL = r"(?:\b(?:no|not|non|nor|neither|without|lacks?|no longer|cannot|unable to)|n't)"
_LINKING_WORD = r"(?:a|an|any|have|has|got|offer|provide|allow|run|use|currently|dedicated|designated)"
_EARLIER_CHOICES = rf"(?:{_MARK}|\w+)(?:, (?:{_MARK}|\w+))*,? n?or(?: an?)?"
_DENIED_BEFORE = re.compile(rf"{_DENIAL}(?: {_LINKING_WORD})*(?: {_EARLIER_CHOICES})? $")
_DENIED_AFTER = re.compile(
    r"(?:[ :?=]+(?:no|n|none|false)|:?(?: is| are)?(?: not|n't) (?:available|provided|allowed|permitted|offered))\W*(?:$|,)"
)
_REST_OF_CHOICE = re.compile(rf"(?:, {_MARK})*,? n?or ")
_NOT_WHOLLY = re.compile(r"(?:\bnot|n't) (?:fully|completely|entirely|all) $")
_WHOLLY = re.compile(r"(?:fully|completely|entirely|all) ")
_INTRODUCED = re.compile(r"\b(?:has|have|is|are) an? $")
_CONFIRMED_AFTER = re.compile(r" ?[:?=] ?(?:yes|y|true)\b")
# The start of a list's next item, which has its own "no".
_NEXT_DENIAL = re.compile(r"(?:,|\band|\bwith) (?:there (?:is|are) )?no (?!longer)[\w§]")
_REFERS_BACK = re.compile(
    rf"(?:it|its|this|these|they|both|but|however|currently|sadly|unfortunately|on request|not)\b|.*\b(?:{_BROKEN})\b"
    r"|.*(?: not|n't)\W*$"
)
# The rest of the sentence can show that a feature is true of only part of the site.
_OTHER_PARTS = {
    "step_free": re.compile(
        r"\b(?:steps?|(?:up|down)?stairs|(?:ground|first|upper|top) floors?|mezzanine|steep|uneven)\b"
    ),
    INDOORS: re.compile(r"\b(?:outdoors?|gardens?|farm|park with|grounds)\b"),
}


class Mention(NamedTuple):
    """`code` is an access term's code, and `sentence` is as it was written."""

    code: str
    answer: str
    sentence: str
    is_hint: bool = False

    @property
    def reports_fault(self) -> bool:
        return bool(_FAULT.search(_normalise(self.sentence)))


class _Match(NamedTuple):
    start: int
    end: int
    code: str
    answer: str | None


@cache
def _compile_wordings(code: str) -> list[tuple[str | None, re.Pattern[str]]]:
    """Return a feature's patterns with their answers. Of two matches with the same length, the earlier one wins."""
    feature = FEATURES[code]
    wordings = (
        (None, feature.unrelated),
        (UNCLEAR, feature.warning),
        (_HINT, feature.hint),
        (Answer.NO, feature.no),
        (Answer.PARTLY, feature.partly),
        (Answer.YES, feature.yes),
        (Answer.YES, feature.label),
    )
    return [(answer, re.compile(rf"\b(?:{words})\b")) for answer, words in wordings if words]


def find_mentions(text: str) -> list[Mention]:
    whole = _normalise(text)
    cues = [(cue, code) for cue, code in _CUES if cue in whole]
    if not cues:
        return []
    sentences = [sentence for sentence in _SENTENCE_END.split(text.strip()) if sentence]
    readings = [_mark_features(_normalise(sentence), cues) for sentence in sentences]
    mentions = []
    is_under_doubtful_heading = False
    for position, (marked, matches) in enumerate(readings):
        sentence = sentences[position]
        if is_under_doubtful_heading:
            mentions += [Mention(match.code, UNCLEAR, sentence) for match in matches]
        elif matches and position + 1 < len(readings) and _takes_back(readings[position + 1][0]):
            mentions += [Mention(match.code, UNCLEAR, f"{sentence} {sentences[position + 1]}") for match in matches]
        elif matches:
            mentions += _judge_sentence(sentence, marked, matches)
        if marked.endswith(":"):
            is_under_doubtful_heading = _has_caveat(marked)
    return list(dict.fromkeys(mentions))


def combine_answers(answers: set[str]) -> str:
    """Return the answer that is safe to suggest when a feature is mentioned more than once."""
    if answers == {Answer.YES, Answer.PARTLY}:
        return Answer.PARTLY
    if len(answers) == 1:
        return next(iter(answers))
    return UNCLEAR


def _normalise(sentence: str) -> str:
    text = sentence.casefold().replace("’", "'")
    return " ".join(_SEPARATOR.sub(" ", text).split())


def _mark_features(sentence: str, cues: list[tuple[str, str]]) -> tuple[str, list[_Match]]:
    """Return the sentence with `_MARK` in place of each feature, and the features in order."""
    candidates = []
    for code in dict.fromkeys(code for cue, code in cues if cue in sentence):
        for answer, pattern in _compile_wordings(code):
            candidates += [_Match(*found.span(), code, answer) for found in pattern.finditer(sentence)]
    if not candidates:
        return sentence, []
    longest: list[_Match] = []
    for match in sorted(candidates, key=lambda match: match.start - match.end):
        if all(match.end <= other.start or other.end <= match.start for other in longest):
            longest.append(match)
    matches = sorted(match for match in longest if match.answer)
    for match in reversed(matches):
        # "Not fully fenced" is judged by its "fully".
        wholly = _WHOLLY.match(sentence, match.start)
        start = wholly.end() if wholly else match.start
        sentence = sentence[:start] + _MARK + sentence[match.end :]
    return _HARMLESS.sub("", sentence), matches


def _has_caveat(text: str) -> bool:
    return bool(_DOUBT.search(text) or _NEGATION.search(text))


def _takes_back(sentence: str) -> bool:
    """Return whether a sentence qualifies the one before it, as “It is out of order” does."""
    if _MARK in sentence or not _REFERS_BACK.match(sentence):
        return False
    return _has_caveat(_HARMLESS.sub("", sentence))


def _judge_sentence(sentence: str, marked: str, matches: list[_Match]) -> list[Mention]:
    """Return one mention of each feature in the sentence."""
    answers: dict[str, set[str]] = {}
    for match, mark in zip(matches, re.finditer(_MARK, marked), strict=True):
        answers.setdefault(match.code, set()).add(_judge(match, marked[: mark.start()], marked[mark.end() :]))
    mentions = []
    for code, found in answers.items():
        found.discard(_HINT)
        mentions.append(Mention(code, combine_answers(found), sentence, is_hint=not found))
    return mentions


def _judge(match: _Match, earlier: str, later: str) -> str:
    """Return the answer for one feature, from the words on each side of it in its sentence."""
    before = _CLAUSE_END.split(earlier)[-1]
    after, *next_clauses = _CLAUSE_END.split(later)
    if confirmed := _CONFIRMED_AFTER.match(after):
        after = after[confirmed.end() :]
    # A later clause with no feature of its own is about this one.
    remarks = " ".join(clause for clause in next_clauses if _MARK not in clause)
    is_denied_after = bool(_DENIED_AFTER.match(after))
    if is_denied_after:
        after = ""
    context = f"{before}{_MARK}{after} {remarks}"
    if match.answer == _HINT:
        return UNCLEAR if _FAULT.search(context) else _HINT
    has_unread_answer = after.startswith(":") and not _INTRODUCED.search(before)
    if match.answer == UNCLEAR or has_unread_answer or _DOUBT.search(context):
        return UNCLEAR

    is_limited = bool(_LIMIT.search(context))
    if _REST_OF_CHOICE.match(after):
        before = re.sub(", $", " or ", before)  # the middle of “no lift, hoist or ramp”
    if is_denied_after or _DENIED_BEFORE.search(before):
        return Answer.NO if match.answer == Answer.YES and not is_limited else UNCLEAR
    if match.answer == Answer.NO:
        return UNCLEAR if is_limited else Answer.NO
    if FEATURES[match.code].has_extent and _NOT_WHOLLY.search(before):
        return Answer.PARTLY

    own_item = _NEXT_DENIAL.split(after)[0]
    if _NEGATION.search(f"{before} {own_item} {remarks}") or not _is_plain(match, before, after):
        return UNCLEAR
    return _judge_extent(match, earlier + later, is_limited=is_limited, has_remarks=bool(remarks))


def _is_plain(match: _Match, before: str, after: str) -> bool:
    if _ACTION_BEFORE.search(before):
        return False
    rest = _REST_OF_LIST.sub("", after, count=1)
    # “Indoor”, “fenced” and “step-free” can come before any noun.
    if FEATURES[match.code].has_extent and not _VERB_AFTER.match(rest):
        return True
    return bool(_PLAIN_AFTER.match(rest))


def _judge_extent(match: _Match, sentence: str, *, is_limited: bool, has_remarks: bool) -> str:
    """Return the answer for a feature that is there, but perhaps not everywhere."""
    has_extent = FEATURES[match.code].has_extent
    other_parts = _OTHER_PARTS.get(match.code)
    if is_limited or (other_parts and other_parts.search(sentence)):
        return Answer.PARTLY if has_extent else UNCLEAR
    if has_extent and has_remarks:
        return UNCLEAR
    return match.answer or UNCLEAR

"""Detect negation: "not swimming", "anything but football", "we dont want a group".

Most families who write "not" are describing a difficulty ("not talking", "no sleep") and want help with it. So a
term is negated only after an unambiguous cue, or when it is a leisure activity.
"""

import re
from collections.abc import Iterator
from functools import cache

from search.lib.analysis import stop_words
from search.lib.data_files import lines
from search.parser.phrases import Phrases
from search.parser.tokens import Span, TokenStream

_FILLER = r"(?:(?:a|an|any|the|another|more|just|to|do|go|going|for|about|in|into|be) )*"
_BUT = r"except(?: for)?|apart from|other than"
# Cues that always negate. "Want to" is excluded because it describes a difficulty: "she doesnt want to eat".
_ALWAYS = re.compile(
    rf"\b(?:{_BUT}|anything but|thats not|that isnt|that is not|which isnt|"
    rf"(?:(?:i|we|he|she|they|really|just) (?:dont|doesnt|do not|does not|didnt)|dont) want(?! to )) {_FILLER}$"
)

_DOES_NOT_LIKE = (
    r"(?:dont|doesnt|do not|does not|didnt|never|cant stand) (?:really )?(?:like|likes|want|enjoy|fancy|into)?"
)
_NOT_INTERESTED = r"not (?:really )?(?:interested in|into|keen on|fussed about)"
_TIRED_OF = r"bored of|gone off|given up on|fed up (?:of|with)|sick of"
# Cues that negate only a leisure activity.
_SOMETIMES = re.compile(rf"\b(?:not|no|without|isnt|hates?|{_DOES_NOT_LIKE}|{_NOT_INTERESTED}|{_TIRED_OF}) {_FILLER}$")


_WILL_NOT = (
    r"(?:not|no|hates?|rather not|cant|cannot|wont|(?:dont|doesnt|do not|does not) (?:really )?(?:like|want|do)?)"
)
_TALKING = r"(?:talk|talking|speak|speaking|chat|meet|meeting|people)"
_VIA = r"(?:(?:on|by|over|via) )?"
_MEDIUM = r"(?:phone|telephone|zoom|online|internet|video|teams|computer)"
# Cues that negate a delivery method, including verbs such as "talk on the phone".
_NEGATED_DELIVERY = re.compile(
    rf"\b{_WILL_NOT} {_FILLER}(?:{_TALKING} )?(?:{_VIA}(?:the |a )?{_MEDIUM} (?:or|nor|and) )?{_VIA}$"
)

# Not negations: "never goes out except for hospital", "nothing except swimming".
_ONLY_THAT = re.compile(
    rf"\b(?:not|no|never|nothing|nobody|nowhere|none|hasnt|havent|hadnt|doesnt|dont|didnt|wont|cant|refuses)(?: \S+){{0,8}} "
    rf"(?:{_BUT}) {_FILLER}$"
)

_LINKING_WORD = r"(?:is|are|was|just|really|but|and|he|she|they)"
_IS_BAD = r"(?<=is )bad|(?<=are )bad"
_IS_OUT = r"(?:(?<=is )|(?<=are ))out(?! (?:of|in|on|at|with|all)\b)"
_DOES_NOT_SUIT = r"(?:dont|doesnt|wont|do not|does not) (?:work|suit)(?: for)?(?: us| me)?"
_DISLIKED_IT = r"(?:didnt like|didnt enjoy|hated) it"
# Cues that follow the negated term.
_NO_GOOD = re.compile(
    rf"(?: {_LINKING_WORD})* (?:no good|no use|{_IS_BAD}|{_IS_OUT}|{_DOES_NOT_SUIT}|{_DISLIKED_IT})\b(?! at\b)"
)


_DOES_NOT_NEED = r"(?:dont|doesnt|do not|does not|no longer) (?:have to be|needs? to be|needs?|uses?)"
_NOT_ONLY = r"not (?:just|only|necessarily)"
# Cues that make a term optional: neither preferred nor negated.
_NEED_NOT = re.compile(rf"\b(?:{_DOES_NOT_NEED}|neednt be|no need for|{_NOT_ONLY}) (?:(?:a|an|the|on|in|at|for) )*$")

_NOT_NEEDED = re.compile(r"(?: is)?(?P<not> not| isnt)? (?:needed|required|necessary|essential)\b")
_JOINED = re.compile(r"(?:or|nor|and) (?:a |an |any |the |no |not )?$")

# Words allowed between "not" and the negated term.
_LEADING = frozenset({"for", "in", "on", "near", "around", "during", "over", "a", "an", "any", "the"})
# "Surely thats not allowed" is not a negated filter.
_JUDGEMENTS = frozenset({"allowed", "fair", "right", "legal", "true", "enough", "normal", "working", "happening", "ok"})
_NOT_NEGATING = frozenset({"why", "if", "or"})


def find_negations(stream: TokenStream) -> Iterator[tuple[Span, Span]]:
    """Yield the span of each negated term, and its span including the cue. The caller consumes what it uses."""
    before: Span | None = None
    for term in sorted(_negatable_terms(stream), key=lambda span: span.first):
        prefix = stream.before(term.first)
        match = _SOMETIMES.search(prefix) or _strong_cue(prefix)
        if match:
            whole = Span(prefix[: match.start()].count(" "), term.end)
        elif afterwards := with_no_good(stream, term):
            whole = afterwards
        elif before and _JOINED.fullmatch(prefix[len(" ".join(stream.words[: before.end])) + 1 :]):
            whole = Span(before.end, term.end)
        else:
            continue
        before = term
        if stream.is_free(whole):
            yield term, whole


def consume_if_affirmed(stream: TokenStream, span: Span) -> bool:
    """Consume a filter phrase and any negation before it. Return whether it is affirmed."""
    negated = with_not(stream, span) or with_need_not(stream, span)
    stream.take(negated or span)
    return negated is None


def with_not(stream: TokenStream, span: Span) -> Span | None:
    """Extend the span over a preceding "not" ("not for babies"), or an "or" that continues one ("or toddlers").

    Return None if it is not negated.
    """
    first = span.first
    while first and stream.words[first - 1] in _LEADING:
        first -= 1
    before = stream.words[first - 1] if first else ""
    is_negated = before in ("not", "neither") and _NOT_NEGATING.isdisjoint(stream.words[first - 2 : first - 1])
    continues = before in ("or", "nor") and first - 1 in stream.refused_before
    if not (is_negated or continues):
        return None
    stream.refused_before.add(span.end)
    return Span(first - 1, span.end)


def with_no_good(stream: TokenStream, span: Span) -> Span | None:
    """Extend the span over a following negation ("saturdays are no good"), or return None."""
    match = _NO_GOOD.match(stream.after(span.end))
    return Span(span.first, span.end + match[0].count(" ")) if match else None


def with_need_not(stream: TokenStream, span: Span) -> Span | None:
    """Extend the span over a cue that makes it optional ("doesnt have to be free", "no hoist needed"), or return
    None.
    """
    before = stream.before(span.first)
    if match := _NOT_NEEDED.match(stream.after(span.end)):
        follows_no = before.endswith(" no ") or before == "no "
        if follows_no or match["not"]:
            return Span(span.first - follows_no, span.end + match[0].count(" "))
    # The cue's verb may be the first word of the phrase: "doesnt [use a wheelchair]".
    match = _NEED_NOT.search(before) or _NEED_NOT.search(stream.before(span.first + 1))
    return Span(before[: match.start()].count(" "), span.end) if match else None


def negated_delivery(stream: TokenStream, span: Span) -> Span | None:
    """Extend a delivery method's span over its negation ("dont want to talk on the phone"), or return None."""
    prefix = stream.before(span.first)
    if not (match := _NEGATED_DELIVERY.search(prefix)):
        return None
    first = prefix[: match.start()].count(" ")
    while not stream.is_free(Span(first, span.end)):
        first += 1
    return Span(first, span.end)


def _strong_cue(prefix: str) -> re.Match[str] | None:
    """Match an unambiguous negation cue at the end of `prefix`."""
    return None if _ONLY_THAT.search(prefix) else _ALWAYS.search(prefix)


def _negatable_terms(stream: TokenStream) -> Iterator[Span]:
    """Yield leisure activities, and any content word after an unambiguous cue."""
    known = [match.span for match in _activities().find(stream)]
    yield from known
    taken = {at for span in known for at in range(span.first, span.end)}
    for at in stream.left():
        prefix = stream.before(at)
        if at not in taken and stream.words[at] not in stop_words() | _JUDGEMENTS and _strong_cue(prefix):
            yield Span(at, at + 1)


@cache
def _activities() -> Phrases[None]:
    return Phrases((thing, None) for line in lines("leisure_activities.txt") for thing in line.split(","))

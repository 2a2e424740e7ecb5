"""What is not wanted: "not swimming", "anything but football", "we dont want a group".

Most families who write "not" tell what is hard ("not talking", "no sleep"), and look for help with it. So what
follows is refused only after words that leave nothing else to mean, or where it is something children do for fun."""

import re
from collections.abc import Iterator
from functools import cache

from search.lib.analysis import stop_words
from search.lib.data_files import lines
from search.parser.phrases import Phrases
from search.parser.tokens import Reading, Span

_FILLING = r"(?:(?:a|an|any|the|another|more|just|to|do|go|going|for|about|in|into|be) )*"
_BUT = r"except(?: for)?|apart from|other than"
# Whatever follows is not wanted. What somebody does not want *to* do is what is hard: "she doesnt want to eat".
_ALWAYS = re.compile(
    rf"\b(?:{_BUT}|anything but|thats not|that isnt|that is not|which isnt|"
    rf"(?:(?:i|we|he|she|they|really|just) (?:dont|doesnt|do not|does not|didnt)|dont) want(?! to )) {_FILLING}$"
)
# What follows is not wanted where it is something to do.
_SOMETIMES = re.compile(
    rf"\b(?:not|no|without|isnt|hates?|(?:dont|doesnt|do not|does not|didnt|never|cant stand) (?:really )?(?:like|likes|want|enjoy|fancy|into)?|"
    rf"not (?:really )?(?:interested in|into|keen on|fussed about)|bored of|gone off|given up on|fed up (?:of|with)|sick of) {_FILLING}$"
)
# Ways to get help are refused with what is done there.
_NOT_THAT_WAY = re.compile(
    rf"\b(?:not|no|hates?|rather not|cant|cannot|wont|(?:dont|doesnt|do not|does not) (?:really )?(?:like|want|do)?) "
    rf"{_FILLING}(?:(?:talk|talking|speak|speaking|chat|meet|meeting|people) )?"
    r"(?:(?:(?:on|by|over|via) )?(?:the |a )?(?:phone|telephone|zoom|online|internet|video|teams|computer) (?:or|nor|and) )?(?:(?:on|by|over|via) )?$"
)
# "Never goes out except for hospital" refuses nothing, and "nothing except swimming" wants it.
_ONLY_THAT = re.compile(
    rf"\b(?:not|no|never|nothing|nobody|nowhere|none|hasnt|havent|hadnt|doesnt|dont|didnt|wont|cant|refuses)(?: \S+){{0,8}} "
    rf"(?:{_BUT}) {_FILLING}$"
)
# Said after it.
_NO_GOOD = re.compile(
    r"(?: (?:is|are|was|just|really|but|and|he|she|they))* (?:no good|no use|(?<=is )bad|(?<=are )bad|(?:(?<=is )|(?<=are ))out(?! (?:of|in|on|at|with|all)\b)|"
    r"(?:dont|doesnt|wont|do not|does not) (?:work|suit)(?: for)?(?: us| me)?|(?:didnt like|didnt enjoy|hated) it)\b(?! at\b)"
)
# What need not be is neither wished nor refused.
_NEED_NOT = re.compile(
    r"\b(?:(?:dont|doesnt|do not|does not|no longer) (?:have to be|needs? to be|needs?|uses?)|neednt be|no need for|"
    r"not (?:just|only|necessarily)) (?:(?:a|an|the|on|in|at|for) )*$"
)
_NOT_NEEDED = re.compile(r"(?: is)?(?P<not> not| isnt)? (?:needed|required|necessary|essential)\b")
_JOINED = re.compile(r"(?:or|nor|and) (?:a |an |any |the |no |not )?$")

# What stands between "not" and what it refuses, and what makes "not" mean something else ("why not", "or not").
_LEADING = frozenset({"for", "in", "on", "near", "around", "during", "over", "a", "an", "any", "the"})
# "Surely thats not allowed" refuses nothing.
_JUDGEMENTS = frozenset({"allowed", "fair", "right", "legal", "true", "enough", "normal", "working", "happening", "ok"})
_NO_REFUSAL = frozenset({"why", "if", "or"})


def refusals(reading: Reading) -> Iterator[tuple[Span, Span]]:
    """Each thing refused in what is left of the question, and all that says so. The caller takes what it uses."""
    before: Span | None = None
    for thing in sorted(_things(reading), key=lambda span: span.first):
        said = reading.before(thing.first)
        found = _SOMETIMES.search(said) or _refuses(said)
        if found:
            whole = Span(said[: found.start()].count(" "), thing.end)
        elif afterwards := with_no_good(reading, thing):
            whole = afterwards
        elif before and _JOINED.fullmatch(said[len(" ".join(reading.words[: before.end])) + 1 :]):
            whole = Span(before.end, thing.end)
        else:
            continue
        before = thing
        if reading.is_free(whole):
            yield thing, whole


def is_wished(reading: Reading, wish: Span) -> bool:
    """Takes what reads like a wish, with the "not" that leads right to it where there is one. Whether it is a wish."""
    refused = with_not(reading, wish) or with_need_not(reading, wish)
    reading.take(refused or wish)
    return refused is None


def with_not(reading: Reading, wish: Span) -> Span | None:
    """What reads like a wish with the "not" that leads right to it ("not for babies"), or with the "or" that goes on with
    what was refused so ("or toddlers"); None where neither does."""
    first = wish.first
    while first and reading.words[first - 1] in _LEADING:
        first -= 1
    before = reading.words[first - 1] if first else ""
    is_refused = before in ("not", "neither") and _NO_REFUSAL.isdisjoint(reading.words[first - 2 : first - 1])
    goes_on = before in ("or", "nor") and first - 1 in reading.refused_before
    if not (is_refused or goes_on):
        return None
    reading.refused_before.add(wish.end)
    return Span(first - 1, wish.end)


def with_no_good(reading: Reading, wish: Span) -> Span | None:
    """What reads like a wish with what refuses it afterwards ("saturdays are no good"); None where nothing does."""
    found = _NO_GOOD.match(reading.after(wish.end))
    return Span(wish.first, wish.end + found[0].count(" ")) if found else None


def with_need_not(reading: Reading, wish: Span) -> Span | None:
    """What reads like a wish with what says that it need not be ("doesnt have to be free", "no hoist needed"); None where nothing does."""
    before = reading.before(wish.first)
    if found := _NOT_NEEDED.match(reading.after(wish.end)):
        is_led_to = before.endswith(" no ") or before == "no "
        if is_led_to or found["not"]:
            return Span(wish.first - is_led_to, wish.end + found[0].count(" "))
    # The verb may be the wish's own first word: "doesnt [use a wheelchair]".
    found = _NEED_NOT.search(before) or _NEED_NOT.search(reading.before(wish.first + 1))
    return Span(before[: found.start()].count(" "), wish.end) if found else None


def unwanted(reading: Reading, way: Span) -> Span | None:
    """All that says that help is not wanted in that way ("dont want to talk on the phone", "or face to face" after it);
    None where nothing does."""
    said = reading.before(way.first)
    if not (found := _NOT_THAT_WAY.search(said)):
        return None
    first = said[: found.start()].count(" ")
    while not reading.is_free(Span(first, way.end)):
        first += 1
    return Span(first, way.end)


def _refuses(said: str) -> re.Match[str] | None:
    """What refuses whatever follows `said`."""
    return None if _ONLY_THAT.search(said) else _ALWAYS.search(said)


def _things(reading: Reading) -> Iterator[Span]:
    """What may be refused: things to do, and any telling word after a refusal that leaves no doubt."""
    known = [found.span for found in _things_to_do().find(reading)]
    yield from known
    taken = {at for span in known for at in range(span.first, span.end)}
    for at in reading.left():
        said = reading.before(at)
        if at not in taken and reading.words[at] not in stop_words() | _JUDGEMENTS and _refuses(said):
            yield Span(at, at + 1)


@cache
def _things_to_do() -> Phrases[None]:
    return Phrases((thing, None) for line in lines("things_to_do.txt") for thing in line.split(","))

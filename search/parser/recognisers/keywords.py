"""What nobody has understood: the words to look for, less those that people only say around a question."""

import re
from collections.abc import Iterable

from search.lib.analysis import stem, stop_words
from search.parser import vocabulary
from search.parser.state import SoFar
from search.parser.tokens import Reading, Span

# Where a child is while something is hard tells what for, but is not what is looked for.
_CIRCUMSTANCE = re.compile(
    r"\b(?:at|in) (?:the |a |his |her |my |their |our )?(?:school|nursery|preschool|college|class|classroom|assembly|playground)\b"
    r"(?! (?:holidays?|uniforms?|meals?|dinners?|trips?|transport|places?|clubs?|run)\b)"
)
# What it is wanted for, once that is said: "somebody to sit with her so we can see a film".
_PURPOSE = re.compile(
    r"\bso (?:that )?(?:i|we|he|she|they|mum|dad|me|us|everyone|(?:my|his|her|our|the) \w+)(?: and (?:i|\w+ \w+))? "
    r"(?:can|could|get|gets|have|has|dont|doesnt|wont|arent|isnt)\b.*$"
)
# Who asks works, and says so for the hours: no wish for work.
_AT_WORK = re.compile(
    r"\b(?:(?:because|cos|coz|cause|as|since|while|when) )?(?:i|we|both of us|(?:me and )?(?:his|her|their) (?:mum|dad)|(?:my )?(?:partner|husband|wife|hubby|other half))(?: both| all| also| have to| need to| m| am| re| are)? "
    r"(?:(?:start|finish|go(?:ing)? (?:back )?to) )?(?:work|works|working)\b(?: (?:full|part) time| shifts| nights| days| late| away| at \d+)?|\bwhile (?:im|i am|were|we are) (?:at work|working)\b"
)
# "8 weeks off", "2 hours a week" is how long, and no number to look for.
_HOW_LONG = re.compile(
    r"\b\d{1,3} (?:hours?|hrs?|minutes?|mins?|days?|weeks?|months?|mths?|times)\b"
    r"|\b(?:since|for the) (?:last |past )?(?:january|february|march|april|may|june|july|august|september|october|november|december|"
    r"week|month|year|term|summer|easter|christmas)\b"
)
_JUST_DIAGNOSED = re.compile(r"\b(?:just|newly|recently) (?:(?:been )?diagnosed|(?:got|had) (?:the|a) diagnosis)\b")
_WHOM_A_THING_IS_FOR = frozenset({"girls", "boys"})
_OWN = frozenset({"my", "our", "two", "three", "both", "the", "of", "other", "his", "her"})


def words_left(so_far: SoFar) -> list[str]:
    """What is left to look for. Where nothing telling is left and nothing is understood, all of it is."""
    left, typed = so_far.reading.left(), so_far.reading.words
    said = {at for span in so_far.sayings() for at in range(span.first, span.end)}
    for _, span in so_far.reading.find(_HOW_LONG):
        if said.isdisjoint(range(span.first, span.end)):
            so_far.reading.take(span)
    _circumstances(so_far, said)
    _just_diagnosed(so_far)
    for found in list(vocabulary.stop_phrases().find(so_far.reading)):
        if said.isdisjoint(range(found.span.first, found.span.end)):
            so_far.reading.take(found.span)
    telling = [at for at in so_far.reading.left() if at in said or typed[at] not in stop_words()]
    saying = [at for at in telling if at in said or stem(typed[at]) not in vocabulary.generic_words()]
    # What form it has, and a number nobody understood ("5 of us"), count where they are found.
    beside = {
        at for at in saying if at not in said and (typed[at].isdecimal() or stem(typed[at]) in vocabulary.form_words())
    }
    needed = [typed[at] for at in saying if at not in beside]
    so_far.hints += [typed[at] for at in telling if at in beside or _is_for_them(so_far.reading, at)]
    _topic(so_far, needed)
    if not needed and not any(part.preference for part in so_far.parts):
        needed, so_far.hints = so_far.hints or [typed[at] for at in telling or left], []
    return needed


def _is_for_them(reading: Reading, at: int) -> bool:
    """Whether it says whom a thing is for ("girls group"), not who the family's own are ("my two girls")."""
    words = reading.words
    return words[at] in _WHOM_A_THING_IS_FOR and not (at and (words[at - 1] in _OWN or words[at - 1].isdecimal()))


def _circumstances(so_far: SoFar, said: set[int]) -> None:
    """What only goes with what is wanted counts where it is found. It is what is wanted when nothing else is left."""
    for pattern in (_AT_WORK, _CIRCUMSTANCE, _PURPOSE):
        for _, span in list(so_far.reading.find(pattern)):
            its = [at for at in range(span.first, span.end) if at in so_far.reading.left() and at not in said]
            for at in its:
                if _tells(so_far.reading, at):
                    so_far.hints.append(so_far.reading.words[at])
                so_far.reading.take(Span(at, at + 1))


def _just_diagnosed(so_far: SoFar) -> None:
    """Beside a need it tells how new that is: a deaf baby is not helped by a course for those just told of autism."""
    if any(part.filter == "need" for part in so_far.parts):
        for _, span in so_far.reading.find(_JUST_DIAGNOSED):
            so_far.count(span)
            so_far.reading.take(span)


def _tells(reading: Reading, at: int) -> bool:
    word = reading.words[at]
    return word not in stop_words() and stem(word) not in vocabulary.generic_words()


def _topic(so_far: SoFar, needed: Iterable[str]) -> None:
    """A topic is understood where it is all that is asked for; beside other words it is a word."""
    stems = tuple(stem(word) for words in needed for word in words.split())
    meaning = vocabulary.names("topic", so_far.knowledge.terms.get("topic", ())).whole(stems)
    if meaning and stems:
        at = [at for at in so_far.reading.left() if stem(so_far.reading.words[at]) in stems]
        if at:
            so_far.prefer("topic", meaning.codes, Span(at[0], at[-1] + 1))

"""Extract the search terms from the words that no recogniser consumed."""

import re
from collections.abc import Iterable

from search.lib.analysis import stem, stop_words
from search.parser import vocabulary
from search.parser.state import ParserState
from search.parser.tokens import Span, TokenStream

_SETTING = r"(?:school|nursery|preschool|college|class|classroom|assembly|playground)"
_SCHOOL_SUBJECT = r"(?:holidays?|uniforms?|meals?|dinners?|trips?|transport|places?|clubs?|run)"
# Where a difficulty happens is context, not a required term.
_CIRCUMSTANCE = re.compile(rf"\b(?:at|in) (?:the |a |his |her |my |their |our )?{_SETTING}\b(?! {_SCHOOL_SUBJECT}\b)")


_WHO_BENEFITS = r"(?:i|we|he|she|they|mum|dad|me|us|everyone|(?:my|his|her|our|the) \w+)(?: and (?:i|\w+ \w+))?"
_CAN_OR_NEED_NOT = r"(?:can|could|get|gets|have|has|dont|doesnt|wont|arent|isnt)"
# A purpose clause: "somebody to sit with her so we can see a film".
_PURPOSE = re.compile(rf"\bso (?:that )?{_WHO_BENEFITS} {_CAN_OR_NEED_NOT}\b.*$")


_BECAUSE = r"(?:because|cos|coz|cause|as|since|while|when)"
_WORKER = (
    r"(?:i|we|both of us|(?:me and )?(?:his|her|their) (?:mum|dad)|(?:my )?(?:partner|husband|wife|hubby|other half))"
)
_AFTER_WORKER = r"(?: both| all| also| have to| need to| m| am| re| are)"
_WORKS = r"(?:(?:start|finish|go(?:ing)? (?:back )?to) )?(?:work|works|working)"
_WORKING_HOURS = r"(?: (?:full|part) time| shifts| nights| days| late| away| at \d+)"
_WHILE_AT_WORK = r"while (?:im|i am|were|we are) (?:at work|working)"
# The parent's working hours are not a search for work.
_AT_WORK = re.compile(rf"\b(?:{_BECAUSE} )?{_WORKER}{_AFTER_WORKER}? {_WORKS}\b{_WORKING_HOURS}?|\b{_WHILE_AT_WORK}\b")

# A hope to be accepted, or the weather, is not what a place is about.
_ACCEPTANCE = re.compile(
    r"\b(?:(?:doesnt|dont|wont) (?:matter|mind)|(?:nobody|no one) (?:will )?(?:minds?|stares?|judges?|cares?)) (?:if|when) .*$"
)
# After a death, the family is not looking for a group for dads or grandparents.
_PERSON_WHO_DIED = re.compile(
    r"\b(?:gran\w*|nan\w*|mum|mother|dad|father)(?= (?:has |just |recently )*(?:died|passed away)\b)"
)

_MONTH = r"january|february|march|april|may|june|july|august|september|october|november|december"
_LENGTH_OF_TIME = r"\b\d{1,3} (?:hours?|hrs?|minutes?|mins?|days?|weeks?|months?|mths?|times)\b"
_SINCE = rf"\b(?:since|for the) (?:last |past )?(?:{_MONTH}|week|month|year|term|summer|easter|christmas)\b"
# Durations are not search terms: "8 weeks off", "2 hours a week".
_DURATION = re.compile(rf"{_LENGTH_OF_TIME}|{_SINCE}")

JUST_DIAGNOSED = re.compile(
    r"\b(?:just|newly|recently) (?:(?:been )?diagnosed|found out|been told|(?:got|had) (?:the|a) diagnosis)\b",
    re.IGNORECASE,
)
_AUDIENCES = frozenset({"girls", "boys"})
_POSSESSIVES = frozenset({"my", "our", "two", "three", "both", "the", "of", "other", "his", "her"})


def extract_keywords(state: ParserState) -> list[str]:
    """Return the required search terms. If there would be no terms and no filters, use all the remaining words."""
    left = state.stream.left()
    typed = state.stream.words
    in_phrase = {at for span in state.thesaurus_phrases() for at in range(span.first, span.end)}
    for _, span in state.stream.find(_DURATION):
        if in_phrase.isdisjoint(range(span.first, span.end)):
            state.stream.take(span)
    _demote_context(state, in_phrase)
    _just_diagnosed(state)
    for match in list(vocabulary.stop_phrases().find(state.stream)):
        if in_phrase.isdisjoint(range(match.span.first, match.span.end)):
            state.stream.take(match.span)
    content = [at for at in state.stream.left() if at in in_phrase or typed[at] not in stop_words()]
    specific = [at for at in content if at in in_phrase or stem(typed[at]) not in vocabulary.generic_words()]
    # Format words and unparsed numbers ("5 of us") are optional terms.
    optional = {
        at
        for at in specific
        if at not in in_phrase and (typed[at].isdecimal() or stem(typed[at]) in vocabulary.form_words())
    }
    needed = [typed[at] for at in specific if at not in optional]
    state.hints += [typed[at] for at in content if at in optional or _is_audience(state.stream, at)]
    if not state.wants_advice:
        _recognise_topic(state, needed)
    if not needed and not any(part.preference for part in state.parts):
        needed = state.hints or [typed[at] for at in content or left]
        state.hints = []
    return needed


def _is_audience(stream: TokenStream, at: int) -> bool:
    """Return whether the word names an audience ("girls group"), not the family's children ("my two girls")."""
    words = stream.words
    return words[at] in _AUDIENCES and not (at and (words[at - 1] in _POSSESSIVES or words[at - 1].isdecimal()))


def _demote_context(state: ParserState, in_phrase: set[int]) -> None:
    """Make context words optional. They become the search terms only if nothing else remains."""
    for pattern in (_AT_WORK, _CIRCUMSTANCE, _PURPOSE, _ACCEPTANCE, _PERSON_WHO_DIED):
        for _, span in list(state.stream.find(pattern)):
            positions = [at for at in range(span.first, span.end) if at in state.stream.left() and at not in in_phrase]
            for at in positions:
                if _is_content_word(state.stream, at):
                    state.hints.append(state.stream.words[at])
                state.stream.take(Span(at, at + 1))


def _just_diagnosed(state: ParserState) -> None:
    """Make "just diagnosed" optional next to a need, so that a deaf baby does not match a post-diagnosis autism
    course.
    """
    if any(part.filter == "need" for part in state.parts):
        for _, span in state.stream.find(JUST_DIAGNOSED):
            state.count(span)
            state.stream.take(span)


def _is_content_word(stream: TokenStream, at: int) -> bool:
    word = stream.words[at]
    return word not in stop_words() and stem(word) not in vocabulary.generic_words()


def _recognise_topic(state: ParserState, needed: Iterable[str]) -> None:
    """Add a topic filter if the topic's name is the only search term."""
    stems = tuple(stem(word) for words in needed for word in words.split())
    meaning = vocabulary.names("topic", state.knowledge.terms.get("topic", ())).whole(stems)
    if meaning and stems:
        at = [at for at in state.stream.left() if stem(state.stream.words[at]) in stems]
        if at:
            state.prefer("topic", meaning.codes, Span(at[0], at[-1] + 1))

"""Extract the search terms from the words that no recogniser consumed."""

from collections.abc import Iterable

from search.lib.analysis import stem, stop_words
from search.parser import vocabulary
from search.parser.state import ParserState
from search.parser.tokens import Span, TokenStream

_AUDIENCES = frozenset({"girls", "boys"})
_POSSESSIVES = frozenset({"my", "our", "two", "three", "both", "the", "of", "other", "his", "her"})


def extract_keywords(state: ParserState) -> list[str]:
    """Return the required search terms. If there would be no terms and no filters, use all the remaining words."""
    left = state.stream.left()
    typed = state.stream.words
    in_phrase = {at for span in state.thesaurus_phrases() for at in range(span.first, span.end)}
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


def list_content(state: ParserState) -> list[int]:
    """Return the positions of the unconsumed words that could be search terms."""
    return [at for at in state.stream.left() if _is_content_word(state.stream, at)]

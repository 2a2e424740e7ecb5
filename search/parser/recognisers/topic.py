"""Recognise needs, types, access and other facets by taxonomy names and parser phrases, including negated ones."""

import re

from search.documents import PLACE_KINDS
from search.lib.analysis import stem, stop_words, tokens
from search.parser import vocabulary
from search.parser.negation import find_negations, negated_delivery, with_need_not, with_no_good, with_not
from search.parser.state import ParserState
from search.parser.tokens import Span, TokenStream
from search.parser.types import NEGATION_PREFIX
from search.query import Preference

# The `filter` name of a part that expands an abbreviation. It is not a real filter.
MEANING = "meaning"
# Facets whose terms also appear in listings' text, possibly as synonyms.
TEXT_FACETS = frozenset({"need", "access", "language", "diagnosis"})
_HAS_NOT = re.compile(
    r"\b(?:isnt|is not|not|hasnt got|has not got|doesnt have|does not have) (?:for )?(?:a |an |any )?$"
)
_RULED_OUT = re.compile(r"(?: (?:was|has|been|is))* ruled out\b")
# "Not autistic enough" and "not autism diagnosed yet" do not negate the need.
_NOT_YET = frozenset({"enough", "yet", "diagnosed", "diagnosis", "assessed", "assessment"})


# "Not busy" searches for "quiet", and not for "busy".
_AVOIDING = frozenset({"not", "isnt", "no", "less", "without", "away", "hates"})


def read_phrases(state: ParserState, *, before_names: bool) -> None:
    """Recognise the parser phrases. Listing types such as "club" are matched after need names, and the rest before."""
    for match in list(vocabulary.phrase_meanings().find(state.stream)):
        is_kind = match.meaning.filter == "kind"
        if is_kind != before_names and not _is_in_long_phrase(state, match.span):
            _apply_meaning(state, match.span, match.meaning)


def read_names(state: ParserState) -> None:
    """Recognise needs, access features and languages by their names and aliases."""
    for facet in vocabulary.NAMED_FACETS:
        terms = state.knowledge.terms.get(facet, ())
        for match in list(vocabulary.names(facet, terms).find(state.stream)):
            _apply_meaning(state, match.span, match.meaning)


def read_abbreviations(state: ParserState) -> None:
    """Expand abbreviations in context, unless the user has removed the expansion."""
    old = [part.preference.ages[1] for part in state.parts if part.preference and part.preference.ages]
    for span, meaning in reversed(list(vocabulary.expansions(state.stream, old))):
        if state.is_wanted(MEANING, meaning):
            typed = state.stream.typed(span)
            state.add(MEANING, meaning, span, f"{typed} as “{meaning}”")
            state.stream.substitute(span.first, meaning)


def read_negations(state: ParserState) -> None:
    for term, span in list(find_negations(state.stream)):
        _negate(state, term, span)


def _is_in_long_phrase(state: ParserState, span: Span) -> bool:
    return any(
        phrase.first <= span.first and span.end <= phrase.end and phrase != span for phrase in state.long_phrases
    )


def _apply_meaning(state: ParserState, span: Span, meaning: vocabulary.Meaning) -> None:
    codes = state.known(meaning.filter, meaning.codes)
    if not codes or not state.stream.is_free(span):
        return
    # "A non autistic brother" may want a siblings' group or any other, so add no filter.
    if state.stream.words[span.first - 1 : span.first] == ["non"]:
        state.stream.take(Span(span.first - 1, span.end))
        return
    if whole := _negation_span(state.stream, meaning.filter, span):
        # Not needing a hoist does not exclude venues that have one.
        if meaning.filter != "access":
            state.prefer(meaning.filter, codes, whole, refused=True)
        state.stream.take(whole)
        return
    # "Not just autism" still includes autism.
    if meaning.filter != "need" and (whole := with_need_not(state.stream, span)):
        state.stream.take(whole)
        return
    if state.wants_advice and _describes_problem(meaning):
        return
    avoids_crowds = "low_sensory_times" in meaning.codes and state.stream.words[span.first] in _AVOIDING
    text = "quiet" if avoids_crowds else " ".join(_content_words(state, span))
    if meaning.counted and meaning.filter in TEXT_FACETS:
        text = _full_name(state, meaning.filter, codes[0], text)
        state.asides.append(text)
    elif meaning.counted:
        state.count(span)
    state.prefer(meaning.filter, codes, span, words=text if meaning.counted else "")
    state.stream.take(span)


def _describes_problem(meaning: vocabulary.Meaning) -> bool:
    """Return whether a phrase in a request for advice says where or how it happens, and not who should advise."""
    if meaning.filter == "kind":
        return any(code in PLACE_KINDS for code in meaning.codes)
    return meaning.filter in ("access", "carer", "plan", "delivery")


def _negation_span(stream: TokenStream, facet: str, span: Span) -> Span | None:
    """Return the span including its negation, or None if it is not negated."""
    if facet == "need":
        return _negated_need(stream, span)
    if facet == "delivery":
        return negated_delivery(stream, span) or with_no_good(stream, span)
    return with_not(stream, span) if facet in ("kind", "access") else None


def _negated_need(stream: TokenStream, need: Span) -> Span | None:
    """Return the span that denies a need ("he isnt autistic"), or None."""
    if stream.words[need.end : need.end + 1] and stream.words[need.end] in _NOT_YET:
        return None
    if stream.words[need.first : need.end] in (["hearing"], ["hear"], ["seeing"], ["see"]):
        return None  # "Not hearing" is the need itself.
    if ruled_out := _RULED_OUT.match(stream.after(need.end)):
        return Span(need.first, need.end + ruled_out[0].count(" "))
    before = stream.before(need.first)
    match = _HAS_NOT.search(before)
    whole = Span(before[: match.start()].count(" "), need.end) if match else None
    return whole if whole and stream.is_free(whole) else None


def _full_name(state: ParserState, facet: str, code: str, text: str) -> str:
    """Expand part of a term's name to the whole, since "downs" alone stems to "down". Names that are lists are not
    used.
    """
    name = state.knowledge.name_of(facet, code)
    if "," in name or " and " in name or not set(tokens(text)) < set(tokens(name)):
        return text
    return name


def _negate(state: ParserState, term: Span, span: Span) -> None:
    """Add a negated preference: by code for a listing type such as "club", and otherwise by name."""
    if not state.stream.is_free(span):
        return
    words = state.stream.words[term.first : term.end]
    form = vocabulary.phrase_meanings().whole(tuple(map(stem, words)))
    if form and form.filter == "kind":
        state.prefer("kind", form.codes, span, refused=True)
    elif state.is_wanted("words", value := f"{NEGATION_PREFIX}{'-'.join(words)}"):
        text = " ".join(words)
        preference = Preference("words", words=text, concepts=state.knowledge.concepts(text), refused=True)
        state.add("words", value, span, f"Not {text}", preference=preference)
    state.stream.take(span)


def _content_words(state: ParserState, span: Span) -> list[str]:
    words = state.stream.words[span.first : span.end]
    if state.knowledge.is_a_saying(" ".join(words)):
        return words
    return [word for word in words if word not in stop_words()] or words

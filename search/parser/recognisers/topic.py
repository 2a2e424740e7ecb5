"""Recognise needs, types, access and other facets by taxonomy names and parser phrases, including negated ones."""

import re

from search.documents import PLACE_KINDS
from search.lib.analysis import stem, stop_words, tokens
from search.parser import vocabulary
from search.parser.narrative import is_narrative
from search.parser.negation import find_negations, negated_delivery, with_need_not, with_no_good, with_not
from search.parser.state import ParserState
from search.parser.tokens import Span, TokenStream
from search.parser.types import NEGATION_PREFIX
from search.query import Preference

# The `filter` name of a part that expands an abbreviation. It is not a real filter.
MEANING = "meaning"
# Facets whose terms also appear in listings' text, possibly as synonyms.
TEXT_FACETS = frozenset({"need", "access", "language", "diagnosis"})
_INSTEAD = re.compile(
    r"\b(?:instead of|rather than|as an alternative to|in place of) (?:a |an |the |going to )?(?:special |mainstream )?\w+"
)
_HAS_NOT = re.compile(
    r"\b(?:isnt|is not|not|hasnt got|has not got|doesnt have|does not have) (?:for )?(?:a |an |any )?$"
)
_RULED_OUT = re.compile(r"(?: (?:was|has|been|is))* ruled out\b")
# "Not autistic enough" and "not autism diagnosed yet" do not negate the need.
_NOT_YET = frozenset({"enough", "yet", "diagnosed", "diagnosis", "assessed", "assessment"})

_SUSPECTS = r"(?:think|thinks|reckon|reckons|sure|wonder|wondering|suspect|suspects|suspected|worried)"
_SUSPECTED_PERSON = r"(?: it| he| she| they| hes| shes| its| theyre| my \w+)"
_MIGHT_HAVE = r"(?: is| are| has| have| got| might be| may be| could be| might have| may have| could have)"
_COULD_IT_BE = r"(?:could|might|may|can|must) (?:it |he |she |this |they )?(?:be|have|has)"
_IS_IT = r"(?:is|are|has|have) (?:it|this|he|she|they)(?: got)?"
_THINKS_IT_IS = rf"{_SUSPECTS}(?: if| that)?{_SUSPECTED_PERSON}?{_MIGHT_HAVE}?"
_SIGNS_OF = r"signs of|symptoms of|looks like"
_TEST_FOR = r"test for|tested for|tests for"
# Wondering whether a child has a need implies looking for an assessment.
_WONDERING = re.compile(
    rf"\b(?:{_COULD_IT_BE}|{_IS_IT}|{_THINKS_IT_IS}|{_SIGNS_OF}|{_TEST_FOR}) (?:a |an |the |some )?$"
)

# "Speaks at home, never at school" does not ask for home visits.
_IS_AT_HOME = re.compile(
    r"\b(?:fine|ok|okay|good|speaks?|talks?|eats?|only|lives?|living|stuck|sat|sits?|stays?|staying|still|happens?|violent|meltdowns?|is|hes|shes|theyre|im) $"
)
_SAYS = re.compile(r" (?:says?|said|told|keeps?|wont)\b")
# "Nursery can't cope" does not ask for a helpline.
_OTHER_SUBJECT = re.compile(r"\b(?:school|nursery|college|childminder|teachers?|staff|says? they|said they) $")
# "His one to one" is a person.
_POSSESSIVE = re.compile(r"\b(?:his|her|sons|daughters|childs) $")
_ONE_TO_ONE = "teaching assistant"
_SETTING = re.compile(r" (?:at|in(?! person)|on|online|phone call)\b")

_OBTAINING = r"hir(?:e|ing)|borrow(?:ing)?|buy(?:ing)?|loan of|lend|order|new|second hand"
_REPLACING_OR_MENDING = r"outgrown|grown out of|broken|repair(?:ing)?|fix(?:ing)?|mend(?:ing)?"
_LEARNING = r"learn(?:ing)?|teach(?:ing)?"
# Something to be borrowed, repaired or learnt is a search term, not a filter.
_ACQUIRE_BEFORE = re.compile(
    rf"\b(?:{_OBTAINING}|{_REPLACING_OR_MENDING}|{_LEARNING}) (?:us |me |him |her |them )?"
    r"(?:to |a |an |the |his |her |my |our |some )*$"
)

_ACQUIRE_AFTER = re.compile(
    r" (?:hire|loan|repairs?|(?:is |has )?(?:broken?|too small)|class(?:es)?|courses?|lessons?|training|workshops?)\b"
)
# "Not busy" searches for "quiet", and not for "busy".
_AVOIDING = frozenset({"not", "isnt", "no", "less", "without", "away", "hates"})
_SPOKEN = frozenset({"speaking", "speaker", "speakers", "spoken", "language"})
_SPEAKS = frozenset({"speak", "speaks", "speaking", "talks"})
_HAS = frozenset({"with", "has", "have", "got", "having"})
# A worried parent does not mean a child with anxiety.
_WORRIED = frozenset({"worried", "worry", "worries", "worrying"})

_SOMEBODY_ELSE = (
    r"(?:i|im|ive|we|were|weve|mum|mom|mam|dad|parents?|nan|gran|grandma|grandad|husband|wife|partner|teachers?|school"
    r"|nursery|everyone)"
)
_IS_OR_VERY = r"(?:am|is|are|been|both|all|so|very|really|a bit|getting|now|just|still)"
_SOMEBODY_ELSE_IS = re.compile(rf"\b{_SOMEBODY_ELSE}(?: {_IS_OR_VERY})* $")

# Words that make a neighbouring "hearing" a verb.
_HEARD = frozenset(
    {"of", "keep", "keeps", "been", "that", "about", "from", "back", "how", "things", "this", "nothing", "it"}
)
# A hearing in law.
_COURTS = frozenset({"tribunal", "appeal", "court", "exclusion", "panel"})
# "Hearing" as an adjective ("other hearing people"), unlike "his hearing, school says".
_HEARS = frozenset({"not", "a", "the", "other", "with", "all", "for", "only", "and", "mostly"})
_WHO_HEAR = frozenset(
    {"school", "schools", "people", "children", "kids", "world", "brother", "sister", "friends", "parents", "family"}
)
_ARTICLES = frozenset({"a", "an", "the", "my", "his", "her", "their", "our"})
_PREPOSITIONS = frozenset({"to", "at", "from", "in", "after", "before", "of", "into", "off"})
# Nouns that make the type a modifier: "nursery funding" and "special school pupils" are not schools.
_HEAD_NOUNS = frozenset({
    "kid", "kids", "pupil", "pupils", "child", "children", "student", "students", "boy", "girl", "teacher", "teachers",
    "staff", "funding", "fees", "fee", "costs", "money", "hours", "grant", "bill", "bills", "transport", "bus", "taxi",
    "uniform",
})  # fmt: skip
_WHO_IS_COPED_WITH = _ARTICLES | {"him", "them", "this", "it", "life", "things", "everything", "being"}


def read_phrases(state: ParserState, *, before_names: bool) -> None:
    """Recognise the parser phrases. Listing types such as "club" are matched after need names, and the rest before."""
    for match in list(vocabulary.phrase_meanings().find(state.stream)):
        is_kind = match.meaning.filter == "kind"
        # "Transport to nursery" and "club for special school pupils" are not searches for a school.
        if is_kind == before_names or _is_in_long_phrase(state, match.span):
            continue
        if is_kind and _is_context_only(state.stream, match.span):
            continue
        if "helpline" in match.meaning.codes and _describes_difficulty(state.stream, match.span):
            continue
        _apply_meaning(state, match.span, match.meaning)


def read_names(state: ParserState) -> None:
    """Recognise needs, access features and languages by their names and aliases."""
    for facet in vocabulary.NAMED_FACETS:
        terms = state.knowledge.terms.get(facet, ())
        for match in list(vocabulary.names(facet, terms).find(state.stream)):
            if _is_somebody_elses_worry(state.stream, match.span):
                state.stream.take(match.span)
            elif not _is_part_of_a_verb(state.stream, match.span):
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
    """Recognise negated terms. The object of "instead of" becomes an optional term."""
    for _, span in state.stream.find(_INSTEAD):
        state.count(span)
        state.stream.take(span)
    for term, span in list(find_negations(state.stream)):
        _negate(state, term, span)


def _is_in_long_phrase(state: ParserState, span: Span) -> bool:
    return any(
        phrase.first <= span.first and span.end <= phrase.end and phrase != span for phrase in state.long_phrases
    )


def _describes_difficulty(stream: TokenStream, span: Span) -> bool:
    """Return whether the phrase is "cannot cope with" something such as crowds, which is not a cry for help."""
    after = stream.words[span.end : span.end + 2]
    return len(after) == 2 and after[0] == "with" and after[1] not in _WHO_IS_COPED_WITH


def _is_context_only(stream: TokenStream, span: Span) -> bool:
    before = [word for word in stream.words[max(0, span.first - 2) : span.first] if word not in _ARTICLES]
    after = stream.words[span.end : span.end + 1]
    return bool(before and before[-1] in _PREPOSITIONS) or bool(after and after[0] in _HEAD_NOUNS)


def _is_somebody_elses_worry(stream: TokenStream, span: Span) -> bool:
    if not _WORRIED.issuperset(stream.words[span.first : span.end]):
        return False
    is_the_writer = span.first == 0 and stream.words[:2] == ["worried", "about"]
    return is_the_writer or bool(_SOMEBODY_ELSE_IS.search(stream.before(span.first)))


def _is_part_of_a_verb(stream: TokenStream, span: Span) -> bool:
    """Return whether "down" or "hearing" is not a need here: "turned down", "sick of hearing that"."""
    words = stream.words
    before = words[max(0, span.first - 1) : span.first]
    after = words[span.end : span.end + 1]
    if words[span.first : span.end] == ["hearing"]:
        return not {*before, *after}.isdisjoint(_HEARD | _COURTS) or (
            _HEARS.issuperset(before) and not _WHO_HEAR.isdisjoint(after)
        )
    return words[span.first : span.end] == ["down"] and not (before and before[0] in _HAS)


def _apply_meaning(state: ParserState, span: Span, meaning: vocabulary.Meaning) -> None:
    codes = state.known(meaning.filter, meaning.codes)
    if not codes or not state.stream.is_free(span) or _is_search_object(state.stream, span, meaning):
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
    if meaning.filter == "need" and _WONDERING.search(state.stream.before(span.first)):
        state.asides.append("assessment")
    if _is_descriptive(state.stream, span, meaning) or _read_as_problem(state, span, meaning):
        return
    avoids_crowds = "low_sensory_times" in meaning.codes and state.stream.words[span.first] in _AVOIDING
    text = "quiet" if avoids_crowds else " ".join(_content_words(state, span))
    if meaning.counted and meaning.filter in TEXT_FACETS:
        text = _full_name(state, meaning.filter, codes[0], text)
        state.asides.append(text)
    elif meaning.counted:
        state.count(span)
    whole = _with_speaking(state.stream, span) if meaning.filter == "language" else span
    state.prefer(meaning.filter, codes, whole, words=text if meaning.counted else "")
    state.stream.take(whole)


def _read_as_problem(state: ParserState, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Keep a phrase as search terms if it describes a problem, and return whether it does."""
    if not (state.wants_advice and _is_part_of_problem(state.stream, span, meaning)):
        return False
    # Word by word, this would be an age.
    if "one_to_one" in meaning.codes:
        state.asides.append(state.stream.typed(span))
        if state.is_wanted(MEANING, _ONE_TO_ONE) and _POSSESSIVE.search(state.stream.before(span.first)):
            state.add(MEANING, _ONE_TO_ONE, span, f"{state.stream.typed(span)} as “{_ONE_TO_ONE}”")
            state.asides.append(_ONE_TO_ONE)
        state.stream.take(span)
    return True


def _is_part_of_problem(stream: TokenStream, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Return whether a phrase in a request for advice describes the problem, and not the adviser."""
    if meaning.filter == "kind":
        return any(code in PLACE_KINDS for code in meaning.codes)
    # "Face to face" and "home visit" are always requests, but anything can happen "at home" or "online".
    if meaning.filter == "delivery":
        return bool(_SETTING.match(stream.after(span.first)))
    return meaning.filter in ("access", "carer", "plan")


def _is_descriptive(stream: TokenStream, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Return whether the phrase describes how or where something happened, instead of requesting it."""
    if meaning.codes == ("home_visit",) and _IS_AT_HOME.search(stream.before(span.first)):
        return True
    # "Nursery say they can't cope" asks for neither a nursery nor a helpline.
    if meaning.filter == "kind" and (
        _SAYS.match(stream.after(span.end)) or _OTHER_SUBJECT.search(stream.before(span.first))
    ):
        return True
    return meaning.filter in ("delivery", "carer") and is_narrative(stream, span)


def _negation_span(stream: TokenStream, facet: str, span: Span) -> Span | None:
    """Return the span including its negation, or None if it is not negated."""
    if facet == "need":
        return _negated_need(stream, span)
    if facet == "delivery":
        return negated_delivery(stream, span) or with_no_good(stream, span)
    return with_not(stream, span) if facet in ("kind", "access") else None


def _is_search_object(stream: TokenStream, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Return whether the term is itself being sought: "borrow a wheelchair", "sign language classes"."""
    if meaning.filter not in ("access", "language"):
        return False
    after = stream.after(span.end)
    return bool(_ACQUIRE_BEFORE.search(stream.before(span.first)) or _ACQUIRE_AFTER.match(after))


def _with_speaking(stream: TokenStream, language: Span) -> Span:
    """Extend a language's span over "speaking" or "speaks"."""
    words = stream.words
    first = language.first
    end = language.end
    if words[end : end + 1] and words[end] in _SPOKEN and stream.is_free(Span(end, end + 1)):
        end += 1
    if first and words[first - 1] in _SPEAKS and stream.is_free(Span(first - 1, first)):
        first -= 1
    return Span(first, end)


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

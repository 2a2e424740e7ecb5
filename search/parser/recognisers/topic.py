"""Recognise needs, types, access and other facets by taxonomy names and parser phrases, including negated ones."""

import re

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
HAPPENING = ("activity", "event")
# Facets whose terms also appear in listings' text, possibly as synonyms.
TEXT_FACETS = frozenset({"need", "access", "language", "diagnosis"})
_INSTEAD = re.compile(
    r"\b(?:instead of|rather than|as an alternative to|in place of) (?:a |an |the |going to )?(?:special |mainstream )?\w+"
)
_HAS_NOT = re.compile(
    r"\b(?:isnt|is not|not|hasnt got|has not got|doesnt have|does not have) (?:for )?(?:a |an |any )?$"
)
# "What's on" excludes helplines, which are open but not "on".
_WHATS_ON = re.compile(r"\b(?:whats|what is|wats|wots)\b")
_ON = re.compile(r" on\b(?! (?:offer|a|an|his|her|my|the (?!\d|week))\b)")
_RULED_OUT = re.compile(r"(?: (?:was|has|been|is))* ruled out\b")
# "Not autistic enough" and "not autism diagnosed yet" do not negate the need.
_NOT_YET = frozenset({"enough", "yet", "diagnosed", "diagnosis", "assessed", "assessment"})
# Wondering whether a child has a need implies looking for an assessment.
_WONDERING = re.compile(
    r"\b(?:(?:could|might|may|can|must) (?:it |he |she |this |they )?(?:be|have|has)|(?:is|are|has|have) (?:it|this|he|she|they)(?: got)?|(?:think|thinks|reckon|reckons|sure|wonder|"
    r"wondering|suspect|suspects|suspected|worried)(?: if| that)?(?: it| he| she| they| hes| shes| its| theyre| my \w+)?(?: is| are| has| have| got| might be| may be| could be| might have| may have| could have)?|"
    r"signs of|symptoms of|looks like|test for|tested for|tests for) (?:a |an |the |some )?$"
)
# "Speaks at home, never at school" does not ask for home visits.
_IS_AT_HOME = re.compile(
    r"\b(?:fine|ok|okay|good|speaks?|talks?|eats?|only|lives?|living|stuck|sat|sits?|stays?|staying|still|happens?|violent|meltdowns?|is|hes|shes|theyre|im) $"
)
# Something to be borrowed, repaired or learnt is a search term, not a filter.
_ACQUIRE_BEFORE = re.compile(
    r"\b(?:hir(?:e|ing)|borrow(?:ing)?|buy(?:ing)?|loan of|lend|order|new|second hand|broken|repair(?:ing)?|fix(?:ing)?|mend(?:ing)?|"
    r"learn(?:ing)?|teach(?:ing)?) (?:us |me |him |her |them )?(?:to |a |an |the |his |her |my |our |some )*$"
)
_ACQUIRE_AFTER = re.compile(
    r" (?:hire|loan|repairs?|(?:is )?broken?|too small|class(?:es)?|courses?|lessons?|training|workshops?)\b"
)
_SPOKEN = frozenset({"speaking", "speaker", "speakers", "spoken", "language"})
_SPEAKS = frozenset({"speak", "speaks", "speaking", "talks"})
_HAS = frozenset({"with", "has", "have", "got", "having"})
# A worried parent does not mean a child with anxiety.
_WORRIED = frozenset({"worried", "worry", "worries", "worrying"})
_SOMEBODY_ELSE_IS = re.compile(
    r"\b(?:i|im|ive|we|were|weve|mum|mom|mam|dad|parents?|nan|gran|grandma|grandad|husband|wife|partner|teachers?|school|nursery|everyone)"
    r"(?: (?:am|is|are|been|both|all|so|very|really|a bit|getting|now|just|still))* $"
)
# Words that make a neighbouring "hearing" a verb.
_HEARD = frozenset(
    {"of", "keep", "keeps", "been", "that", "about", "from", "back", "how", "things", "this", "nothing", "it"}
)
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


def read_phrases(so_far: ParserState, *, before_names: bool) -> None:
    """Recognise the parser phrases. Listing types such as "club" are matched after need names, and the rest before."""
    for match in list(vocabulary.phrase_meanings().find(so_far.reading)):
        is_kind = match.meaning.filter == "kind"
        # "Transport to nursery" and "club for special school pupils" are not searches for a school.
        if is_kind == before_names or _is_in_long_phrase(so_far, match.span):
            continue
        if not (
            is_kind
            and (_is_context_only(so_far.reading, match.span) or _describes_difficulty(so_far.reading, match.span))
        ):
            _apply_meaning(so_far, match.span, match.meaning)


def read_names(so_far: ParserState) -> None:
    """Recognise needs, access features and languages by their names and aliases."""
    for facet in vocabulary.NAMED_FACETS:
        terms = so_far.knowledge.terms.get(facet, ())
        for match in list(vocabulary.names(facet, terms).find(so_far.reading)):
            if _is_somebody_elses_worry(so_far.reading, match.span):
                so_far.reading.take(match.span)
            elif not _is_part_of_a_verb(so_far.reading, match.span):
                _apply_meaning(so_far, match.span, match.meaning)


def read_abbreviations(so_far: ParserState) -> None:
    """Expand abbreviations in context, unless the user has removed the expansion."""
    old = [part.preference.ages[1] for part in so_far.parts if part.preference and part.preference.ages]
    for span, meaning in reversed(list(vocabulary.expansions(so_far.reading, old))):
        if so_far.is_wanted(MEANING, meaning):
            typed = so_far.reading.typed(span)
            so_far.add(MEANING, meaning, span, f"{typed} as “{meaning}”")
            so_far.reading.substitute(span.first, meaning)


def read_negations(so_far: ParserState) -> None:
    """Recognise negated terms. The object of "instead of" becomes an optional term."""
    for _, span in so_far.reading.find(_INSTEAD):
        so_far.count(span)
        so_far.reading.take(span)
    for term, span in list(find_negations(so_far.reading)):
        _negate(so_far, term, span)


def read_whats_on(so_far: ParserState) -> None:
    """Treat "what's on" as a search for things to do."""
    for _, span in so_far.reading.find(_WHATS_ON):
        # A date may have consumed the "on".
        if _ON.match(so_far.reading.after(span.end)):
            so_far.prefer("kind", so_far.known("kind", HAPPENING), span, name="Things to do")


def _is_in_long_phrase(so_far: ParserState, span: Span) -> bool:
    return any(
        phrase.first <= span.first and span.end <= phrase.end and phrase != span for phrase in so_far.long_phrases
    )


def _describes_difficulty(reading: TokenStream, span: Span) -> bool:
    """Return whether the phrase is "cannot cope with" something such as crowds, which is not a cry for help."""
    after = reading.words[span.end : span.end + 2]
    return len(after) == 2 and after[0] == "with" and after[1] not in _WHO_IS_COPED_WITH


def _is_context_only(reading: TokenStream, span: Span) -> bool:
    before = [word for word in reading.words[max(0, span.first - 2) : span.first] if word not in _ARTICLES]
    after = reading.words[span.end : span.end + 1]
    return bool(before and before[-1] in _PREPOSITIONS) or bool(after and after[0] in _HEAD_NOUNS)


def _is_somebody_elses_worry(reading: TokenStream, span: Span) -> bool:
    return _WORRIED.issuperset(reading.words[span.first : span.end]) and bool(
        _SOMEBODY_ELSE_IS.search(reading.before(span.first))
    )


def _is_part_of_a_verb(reading: TokenStream, span: Span) -> bool:
    """Return whether "down" or "hearing" is not a need here: "turned down", "sick of hearing that"."""
    words = reading.words
    before, after = words[max(0, span.first - 1) : span.first], words[span.end : span.end + 1]
    if words[span.first : span.end] == ["hearing"]:
        return not {*before, *after}.isdisjoint(_HEARD) or (
            _HEARS.issuperset(before) and not _WHO_HEAR.isdisjoint(after)
        )
    return words[span.first : span.end] == ["down"] and not (before and before[0] in _HAS)


def _apply_meaning(so_far: ParserState, span: Span, meaning: vocabulary.Meaning) -> None:
    codes = so_far.known(meaning.filter, meaning.codes)
    if not codes or not so_far.reading.is_free(span) or _is_search_object(so_far.reading, span, meaning):
        return
    # "A non autistic brother" may want a siblings' group or any other, so add no filter.
    if so_far.reading.words[span.first - 1 : span.first] == ["non"]:
        so_far.reading.take(Span(span.first - 1, span.end))
        return
    if whole := _negation_span(so_far.reading, meaning.filter, span):
        # Not needing a hoist does not exclude venues that have one.
        if meaning.filter != "access":
            so_far.prefer(meaning.filter, codes, whole, refused=True)
        so_far.reading.take(whole)
        return
    # "Not just autism" still includes autism.
    if meaning.filter != "need" and (whole := with_need_not(so_far.reading, span)):
        so_far.reading.take(whole)
        return
    if meaning.filter == "need" and _WONDERING.search(so_far.reading.before(span.first)):
        so_far.asides.append("assessment")
    if _is_descriptive(so_far.reading, span, meaning):
        return
    text = " ".join(_content_words(so_far, span))
    if meaning.counted and meaning.filter in TEXT_FACETS:
        text = _full_name(so_far, meaning.filter, codes[0], text)
        so_far.asides.append(text)
    elif meaning.counted:
        so_far.count(span)
    whole = _with_speaking(so_far.reading, span) if meaning.filter == "language" else span
    so_far.prefer(meaning.filter, codes, whole, words=text if meaning.counted else "")
    so_far.reading.take(whole)


def _is_descriptive(reading: TokenStream, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Return whether the phrase describes how or where something happened, instead of requesting it."""
    if meaning.codes == ("home_visit",) and _IS_AT_HOME.search(reading.before(span.first)):
        return True
    return meaning.filter in ("delivery", "carer") and is_narrative(reading, span)


def _negation_span(reading: TokenStream, facet: str, span: Span) -> Span | None:
    """Return the span including its negation, or None if it is not negated."""
    if facet == "need":
        return _negated_need(reading, span)
    if facet == "delivery":
        return negated_delivery(reading, span) or with_no_good(reading, span)
    return with_not(reading, span) if facet in ("kind", "access") else None


def _is_search_object(reading: TokenStream, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Return whether the term is itself being sought: "borrow a wheelchair", "sign language classes"."""
    if meaning.filter not in ("access", "language"):
        return False
    after = reading.after(span.end)
    return bool(_ACQUIRE_BEFORE.search(reading.before(span.first)) or _ACQUIRE_AFTER.match(after))


def _with_speaking(reading: TokenStream, language: Span) -> Span:
    """Extend a language's span over "speaking" or "speaks"."""
    words, first, end = reading.words, language.first, language.end
    if words[end : end + 1] and words[end] in _SPOKEN and reading.is_free(Span(end, end + 1)):
        end += 1
    if first and words[first - 1] in _SPEAKS and reading.is_free(Span(first - 1, first)):
        first -= 1
    return Span(first, end)


def _negated_need(reading: TokenStream, need: Span) -> Span | None:
    """Return the span that denies a need ("he isnt autistic"), or None."""
    if reading.words[need.end : need.end + 1] and reading.words[need.end] in _NOT_YET:
        return None
    if reading.words[need.first : need.end] in (["hearing"], ["hear"], ["seeing"], ["see"]):
        return None  # "Not hearing" is the need itself.
    if ruled_out := _RULED_OUT.match(reading.after(need.end)):
        return Span(need.first, need.end + ruled_out[0].count(" "))
    before = reading.before(need.first)
    match = _HAS_NOT.search(before)
    whole = Span(before[: match.start()].count(" "), need.end) if match else None
    return whole if whole and reading.is_free(whole) else None


def _full_name(so_far: ParserState, facet: str, code: str, text: str) -> str:
    """Expand part of a term's name to the whole, since "downs" alone stems to "down". Names that are lists are not
    used.
    """
    name = so_far.knowledge.name_of(facet, code)
    if "," in name or " and " in name or not set(tokens(text)) < set(tokens(name)):
        return text
    return name


def _negate(so_far: ParserState, term: Span, span: Span) -> None:
    """Add a negated preference: by code for a listing type such as "club", and otherwise by name."""
    if not so_far.reading.is_free(span):
        return
    words = so_far.reading.words[term.first : term.end]
    form = vocabulary.phrase_meanings().whole(tuple(map(stem, words)))
    if form and form.filter == "kind":
        so_far.prefer("kind", form.codes, span, refused=True)
    elif so_far.is_wanted("words", value := f"{NEGATION_PREFIX}{'-'.join(words)}"):
        text = " ".join(words)
        preference = Preference("words", words=text, concepts=so_far.knowledge.concepts(text), refused=True)
        so_far.add("words", value, span, f"Not {text}", preference=preference)
    so_far.reading.take(span)


def _content_words(so_far: ParserState, span: Span) -> list[str]:
    words = so_far.reading.words[span.first : span.end]
    if so_far.knowledge.is_a_saying(" ".join(words)):
        return words
    return [word for word in words if word not in stop_words()] or words

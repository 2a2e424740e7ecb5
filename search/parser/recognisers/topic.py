"""What is wanted and for whom, by the names of the directory's own vocabularies and by phrases of ours; and what is not wanted."""

import re

from search.lib.analysis import stem, stop_words, tokens
from search.parser import vocabulary
from search.parser.narrative import is_narrative
from search.parser.negation import refusals, unwanted, with_need_not, with_no_good, with_not
from search.parser.state import SoFar
from search.parser.tokens import Reading, Span
from search.parser.types import REFUSED
from search.query import Preference

# A short form's meaning is no filter: this names it among the parts.
MEANING = "meaning"
HAPPENING = ("activity", "event")
# Facets whose terms are things that are written about, under other names too.
NAMES_OF_THINGS = frozenset({"need", "access", "language", "diagnosis"})
_INSTEAD = re.compile(
    r"\b(?:instead of|rather than|as an alternative to|in place of) (?:a |an |the |going to )?(?:special |mainstream )?\w+"
)
_HAS_NOT = re.compile(
    r"\b(?:isnt|is not|not|hasnt got|has not got|doesnt have|does not have) (?:for )?(?:a |an |any )?$"
)
# A helpline is open today, and is not "on".
_WHATS_ON = re.compile(r"\b(?:whats|what is|wats|wots)\b")
_ON = re.compile(r" on\b(?! (?:offer|a|an|his|her|my|the (?!\d|week))\b)")
_RULED_OUT = re.compile(r"(?: (?:was|has|been|is))* ruled out\b")
# "Not autistic enough" and "not autism diagnosed yet" deny no need.
_NOT_YET = frozenset({"enough", "yet", "diagnosed", "diagnosis", "assessed", "assessment"})
# Who wonders whether a child has a need looks for somebody who can tell.
_WONDERING = re.compile(
    r"\b(?:(?:could|might|may|can|must) (?:it |he |she |this |they )?(?:be|have|has)|(?:is|are|has|have) (?:it|this|he|she|they)(?: got)?|(?:think|thinks|reckon|reckons|sure|wonder|"
    r"wondering|suspect|suspects|suspected|worried)(?: if| that)?(?: it| he| she| they| hes| shes| its| theyre| my \w+)?(?: is| are| has| have| got| might be| may be| could be| might have| may have| could have)?|"
    r"signs of|symptoms of|looks like|test for|tested for|tests for) (?:a |an |the |some )?$"
)
# "Speaks at home, never at school" tells where, and asks for nobody to come.
_IS_AT_HOME = re.compile(
    r"\b(?:fine|ok|okay|good|speaks?|talks?|eats?|only|lives?|living|stuck|sat|sits?|stays?|staying|still|happens?|violent|meltdowns?|is|hes|shes|theyre|im) $"
)
# What is to be got, mended or learnt is looked for by its name, and is no wish about something else.
_TO_BE_GOT = re.compile(
    r"\b(?:hir(?:e|ing)|borrow(?:ing)?|buy(?:ing)?|loan of|lend|order|new|second hand|broken|repair(?:ing)?|fix(?:ing)?|mend(?:ing)?|"
    r"learn(?:ing)?|teach(?:ing)?) (?:us |me |him |her |them )?(?:to |a |an |the |his |her |my |our |some )*$"
)
_GOT = re.compile(
    r" (?:hire|loan|repairs?|(?:is )?broken?|too small|class(?:es)?|courses?|lessons?|training|workshops?)\b"
)
_SPOKEN = frozenset({"speaking", "speaker", "speakers", "spoken", "language"})
_SPEAKS = frozenset({"speak", "speaks", "speaking", "talks"})
_HAS = frozenset({"with", "has", "have", "got", "having"})
# Who asks is worried, or the family is: that is no need of the child's.
_WORRIED = frozenset({"worried", "worry", "worries", "worrying"})
_SOMEBODY_ELSE_IS = re.compile(
    r"\b(?:i|im|ive|we|were|weve|mum|mom|mam|dad|parents?|nan|gran|grandma|grandad|husband|wife|partner|teachers?|school|nursery|everyone)"
    r"(?: (?:am|is|are|been|both|all|so|very|really|a bit|getting|now|just|still))* $"
)
# What stands beside "hearing" where somebody hears or is heard of.
_HEARD = frozenset(
    {"of", "keep", "keeps", "been", "that", "about", "from", "back", "how", "things", "this", "nothing", "it"}
)
# "Not hearing school", "other hearing people": who hears. "His hearing, school says" is about a child who does not.
_HEARS = frozenset({"not", "a", "the", "other", "with", "all", "for", "only", "and", "mostly"})
_WHO_HEAR = frozenset(
    {"school", "schools", "people", "children", "kids", "world", "brother", "sister", "friends", "parents", "family"}
)
_ARTICLES = frozenset({"a", "an", "the", "my", "his", "her", "their", "our"})
_WHERE_ONE_IS = frozenset({"to", "at", "from", "in", "after", "before", "of", "into", "off"})
# "Nursery funding" is no nursery, as "special school pupils" are no school.
_WHAT_GOES_WITH_IT = frozenset({
    "kid", "kids", "pupil", "pupils", "child", "children", "student", "students", "boy", "girl", "teacher", "teachers",
    "staff", "funding", "fees", "fee", "costs", "money", "hours", "grant", "bill", "bills", "transport", "bus", "taxi",
    "uniform",
})  # fmt: skip
_WHO_IS_COPED_WITH = _ARTICLES | {"him", "them", "this", "it", "life", "things", "everything", "being"}


def read_phrases(so_far: SoFar, *, before_names: bool) -> None:
    """Our own phrases. What a thing is called, such as a club, is read after the names of needs."""
    for found in list(vocabulary.phrase_meanings().find(so_far.reading)):
        is_kind = found.meaning.filter == "kind"
        # Who asks how to get to a nursery, or for a club for special school pupils, is not looking for one.
        if is_kind == before_names or _is_in_a_saying(so_far, found.span):
            continue
        if not (
            is_kind
            and (_is_a_place_elsewhere(so_far.reading, found.span) or _is_what_is_hard(so_far.reading, found.span))
        ):
            _mean(so_far, found.span, found.meaning)


def read_names(so_far: SoFar) -> None:
    """Needs, access points and languages, by all that the directory calls them."""
    for facet in vocabulary.NAMED:
        terms = so_far.knowledge.terms.get(facet, ())
        for found in list(vocabulary.names(facet, terms).find(so_far.reading)):
            if _is_somebody_elses_worry(so_far.reading, found.span):
                so_far.reading.take(found.span)
            elif not _is_part_of_a_verb(so_far.reading, found.span):
                _mean(so_far, found.span, found.meaning)


def read_short_forms(so_far: SoFar) -> None:
    """Puts what a short form means here in its place, unless the family has switched that off."""
    old = [part.preference.ages[1] for part in so_far.parts if part.preference and part.preference.ages]
    for span, meaning in reversed(list(vocabulary.expansions(so_far.reading, old))):
        if so_far.is_wanted(MEANING, meaning):
            typed = so_far.reading.typed(span)
            so_far.add(MEANING, meaning, span, f"{typed} as “{meaning}”")
            so_far.reading.stand_for(span.first, meaning)


def read_refusals(so_far: SoFar) -> None:
    """What something is wanted instead of may be written about, but is not looked for."""
    for _, span in so_far.reading.find(_INSTEAD):
        so_far.count(span)
        so_far.reading.take(span)
    for thing, span in list(refusals(so_far.reading)):
        _refuse(so_far, thing, span)


def read_whats_on(so_far: SoFar) -> None:
    """Who asks what is on looks for things to do."""
    for _, span in so_far.reading.find(_WHATS_ON):
        # A date may have taken the "on".
        if _ON.match(so_far.reading.after(span.end)):
            so_far.prefer("kind", so_far.known("kind", HAPPENING), span, name="Things to do")


def _is_in_a_saying(so_far: SoFar, span: Span) -> bool:
    return any(each.first <= span.first and span.end <= each.end and each != span for each in so_far.long_sayings)


def _is_what_is_hard(reading: Reading, span: Span) -> bool:
    """Whether it is something that a child cannot cope with ("crowds"), and no cry for help."""
    after = reading.words[span.end : span.end + 2]
    return len(after) == 2 and after[0] == "with" and after[1] not in _WHO_IS_COPED_WITH


def _is_a_place_elsewhere(reading: Reading, span: Span) -> bool:
    before = [word for word in reading.words[max(0, span.first - 2) : span.first] if word not in _ARTICLES]
    after = reading.words[span.end : span.end + 1]
    return bool(before and before[-1] in _WHERE_ONE_IS) or bool(after and after[0] in _WHAT_GOES_WITH_IT)


def _is_somebody_elses_worry(reading: Reading, span: Span) -> bool:
    return _WORRIED.issuperset(reading.words[span.first : span.end]) and bool(
        _SOMEBODY_ELSE_IS.search(reading.before(span.first))
    )


def _is_part_of_a_verb(reading: Reading, span: Span) -> bool:
    """Whether it is a verb's "down" ("turned down"), not what is short for a syndrome ("with down"); or "sick of hearing
    that", not what a deaf child lacks."""
    words = reading.words
    before, after = words[max(0, span.first - 1) : span.first], words[span.end : span.end + 1]
    if words[span.first : span.end] == ["hearing"]:
        return not {*before, *after}.isdisjoint(_HEARD) or (
            _HEARS.issuperset(before) and not _WHO_HEAR.isdisjoint(after)
        )
    return words[span.first : span.end] == ["down"] and not (before and before[0] in _HAS)


def _mean(so_far: SoFar, span: Span, meaning: vocabulary.Meaning) -> None:
    codes = so_far.known(meaning.filter, meaning.codes)
    if not codes or not so_far.reading.is_free(span) or _is_to_be_got(so_far.reading, span, meaning):
        return
    # "A non autistic brother" may want a group for brothers of autistic children, or any other.
    if so_far.reading.words[span.first - 1 : span.first] == ["non"]:
        so_far.reading.take(Span(span.first - 1, span.end))
        return
    if whole := _refusing(so_far.reading, meaning.filter, span):
        # Who needs no hoist has nothing against one.
        if meaning.filter != "access":
            so_far.prefer(meaning.filter, codes, whole, refused=True)
        so_far.reading.take(whole)
        return
    # "Not just autism" is autism too.
    if meaning.filter != "need" and (whole := with_need_not(so_far.reading, span)):
        so_far.reading.take(whole)
        return
    if meaning.filter == "need" and _WONDERING.search(so_far.reading.before(span.first)):
        so_far.asides.append("assessment")
    if _only_tells_how(so_far.reading, span, meaning):
        return
    said = " ".join(_telling(so_far, span))
    if meaning.counted and meaning.filter in NAMES_OF_THINGS:
        said = _full_name(so_far, meaning.filter, codes[0], said)
        so_far.asides.append(said)
    elif meaning.counted:
        so_far.count(span)
    whole = _with_speaking(so_far.reading, span) if meaning.filter == "language" else span
    so_far.prefer(meaning.filter, codes, whole, words=said if meaning.counted else "")
    so_far.reading.take(whole)


def _only_tells_how(reading: Reading, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Whether it tells how or where something happened, and asks for no help in that way."""
    if meaning.codes == ("home_visit",) and _IS_AT_HOME.search(reading.before(span.first)):
        return True
    return meaning.filter in ("delivery", "carer") and is_narrative(reading, span)


def _refusing(reading: Reading, facet: str, span: Span) -> Span | None:
    """All that says that what is named there is not wanted, or not so; None where nothing does."""
    if facet == "need":
        return _denied(reading, span)
    if facet == "delivery":
        return unwanted(reading, span) or with_no_good(reading, span)
    return with_not(reading, span) if facet in ("kind", "access") else None


def _is_to_be_got(reading: Reading, span: Span, meaning: vocabulary.Meaning) -> bool:
    """Whether it is the thing itself that is looked for ("borrow a wheelchair", "sign language classes")."""
    if meaning.filter not in ("access", "language"):
        return False
    after = reading.after(span.end)
    return bool(_TO_BE_GOT.search(reading.before(span.first)) or _GOT.match(after))


def _with_speaking(reading: Reading, language: Span) -> Span:
    """A language with what only says that it is one: "Polish speaking", "speaks Urdu"."""
    words, first, end = reading.words, language.first, language.end
    if words[end : end + 1] and words[end] in _SPOKEN and reading.is_free(Span(end, end + 1)):
        end += 1
    if first and words[first - 1] in _SPEAKS and reading.is_free(Span(first - 1, first)):
        first -= 1
    return Span(first, end)


def _denied(reading: Reading, need: Span) -> Span | None:
    """All that says that somebody has not got a need ("he isnt autistic"); None where nothing does."""
    if reading.words[need.end : need.end + 1] and reading.words[need.end] in _NOT_YET:
        return None
    if reading.words[need.first : need.end] in (["hearing"], ["hear"], ["seeing"], ["see"]):
        return None  # who is not hearing has the need
    if ruled_out := _RULED_OUT.match(reading.after(need.end)):
        return Span(need.first, need.end + ruled_out[0].count(" "))
    before = reading.before(need.first)
    found = _HAS_NOT.search(before)
    whole = Span(before[: found.start()].count(" "), need.end) if found else None
    return whole if whole and reading.is_free(whole) else None


def _full_name(so_far: SoFar, facet: str, code: str, said: str) -> str:
    """The name of which `said` is a part, since "downs" alone is "down" too; `said` where the name is a list."""
    name = so_far.knowledge.name_of(facet, code)
    if "," in name or " and " in name or not set(tokens(said)) < set(tokens(name)):
        return said
    return name


def _refuse(so_far: SoFar, thing: Span, span: Span) -> None:
    """What is refused sinks: of a form, such as a club, by its codes, of anything else what is named so."""
    if not so_far.reading.is_free(span):
        return
    words = so_far.reading.words[thing.first : thing.end]
    form = vocabulary.phrase_meanings().whole(tuple(map(stem, words)))
    if form and form.filter == "kind":
        so_far.prefer("kind", form.codes, span, refused=True)
    elif so_far.is_wanted("words", value := f"{REFUSED}{'-'.join(words)}"):
        said = " ".join(words)
        preference = Preference("words", words=said, concepts=so_far.knowledge.concepts(said), refused=True)
        so_far.add("words", value, span, f"Not {said}", preference=preference)
    so_far.reading.take(span)


def _telling(so_far: SoFar, span: Span) -> list[str]:
    words = so_far.reading.words[span.first : span.end]
    if so_far.knowledge.is_a_saying(" ".join(words)):
        return words
    return [word for word in words if word not in stop_words()] or words

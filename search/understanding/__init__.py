"""What a family typed, as words to look for and parts that are understood. Pure: it knows what it is given.

Recognisers read one after another, and what one has understood the next no longer sees. So the narrowest come
first: a place, a fixed phrase, a sum, an age, a day; then the names of the directory's own vocabularies. What is
left are words to look for, less those that people only say around a question."""

import re
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace

from search.document import DAY_PARTS, slots
from search.request import Near, Preference, codes_of
from search.wording import dated, not_wanted, several_days
from search.words import commonest, stem, stop_words, tokens

from . import dates, vocabulary
from .ages import ages, impossible
from .costs import costs
from .days import When, days, rhythms, together
from .nearness import nearness
from .parts import REFUSED, Knowledge, Note, Part, PlaceNamed
from .reading import Reading, Span
from .refusals import refusals, unwanted, with_need_not, with_no_good, with_not
from .times import clock_times

__all__ = ["NAMES_OF_OURS", "REFUSED", "Knowledge", "Note", "Part", "PlaceNamed", "Understood", "understand"]

# A short form's meaning is no filter: this names it among the parts.
MEANING = "meaning"
EXPLAINING = ("guide", "apply", "contact", "decision")
HAPPENING = ("activity", "event")
COST_NAMES = {"free": "Free", "under_5": "Under £5", "under_10": "Under £10", "carer_free": "A carer comes free"}
CARER_NAMES = {"not_needed": "No parent needs to stay", "must_stay": "A parent stays"}
PLAN_NAMES = {"not_needed": "No EHC plan needed"}
NAMES_OF_OURS: Mapping[str, Mapping[str, str]] = {"carer": CARER_NAMES, "plan": PLAN_NAMES}
# Facets of which a phrase is one thing to a family, whatever codes it takes: a club, after school.
SAID_AS_ONE = frozenset({"kind", "time", "diagnosis"})
MOST_APART = 2
LONGEST_SAYING = 7
# A saying of so many words says more than a phrase of ours within it.
LONG_SAYING = 4
# Facets whose terms are things that are written about, under other names too.
NAMES_OF_THINGS = frozenset({"need", "access", "language", "diagnosis"})
# Facets of which nobody wants two at once: "Saturdays or Sundays" and "Saturdays and Sundays" suit the same.
ALTERNATIVES = frozenset({"day", "time", "kind", "language", "referral", "delivery", "season"})
# What goes on with something refused is refused itself: "not mornings or weekdays".
_OR = re.compile(r"^(?:or|nor|and)\b", re.IGNORECASE)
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
_NEAR_SOMEWHERE = re.compile(r"(?<!go )(?<!where )\b(?:near|nr) (?:the )?([a-z]{4,})$")
_MOVED_FROM = re.compile(r"\bmov(?:e|ed|ing) (?:here |up |down )?from $")
# "Not autistic enough" and "not autism diagnosed yet" deny no need.
_NOT_YET = frozenset({"enough", "yet", "diagnosed", "diagnosis", "assessed", "assessment"})
# Who wonders whether a child has a need looks for somebody who can tell.
_WONDERING = re.compile(
    r"\b(?:(?:could|might|may|can|must) (?:it |he |she |this |they )?(?:be|have|has)|(?:is|are|has|have) (?:it|this|he|she|they)(?: got)?|(?:think|thinks|reckon|reckons|sure|wonder|"
    r"wondering|suspect|suspects|suspected|worried)(?: if| that)?(?: it| he| she| they| hes| shes| its| theyre| my \w+)?(?: is| are| has| have| got| might be| may be| could be| might have| may have| could have)?|"
    r"signs of|symptoms of|looks like|test for|tested for|tests for) (?:a |an |the |some )?$"
)
# Where a child is while something is hard tells what for, but is not what is looked for.
_CIRCUMSTANCE = re.compile(
    r"\b(?:at|in) (?:the |a |his |her |my |their |our )?(?:school|nursery|preschool|college|class|classroom|assembly|playground)\b"
    r"(?! (?:holidays?|uniforms?|meals?|dinners?|trips?|transport|places?|clubs?|run)\b)"
)
# "Speaks at home, never at school" tells where, and asks for nobody to come.
_IS_AT_HOME = re.compile(
    r"\b(?:fine|ok|okay|good|speaks?|talks?|eats?|only|lives?|living|stuck|sat|sits?|stays?|staying|still|happens?|violent|meltdowns?|is|hes|shes|theyre|im) $"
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
# A show at Christmas is no wish for the holidays.
_OF_THE_FEAST = re.compile(
    r"\b(?:christmas|xmas|easter|halloween|bonfire|diwali|eid|santa) (?=(?:show|shows|panto|pantomime|party|parties|lights?|grotto|"
    r"fair|market|carols?|concert|dinner|lunch|play|egg|trail|disco|light|night|presents?|performance)\b)"
)
# What is on in the holidays alone, and is looked for by that name.
_SCHEME = re.compile(r"play ?schemes?")
# "8 weeks off", "2 hours a week" is how long, and no number to look for.
_HOW_LONG = re.compile(
    r"\b\d{1,3} (?:hours?|hrs?|minutes?|mins?|days?|weeks?|months?|mths?|times)\b"
    r"|\b(?:since|for the) (?:last |past )?(?:january|february|march|april|may|june|july|august|september|october|november|december|"
    r"week|month|year|term|summer|easter|christmas)\b"
)
# What is to be got, mended or learnt is looked for by its name, and is no wish about something else.
_TO_BE_GOT = re.compile(
    r"\b(?:hir(?:e|ing)|borrow(?:ing)?|buy(?:ing)?|loan of|lend|order|new|second hand|broken|repair(?:ing)?|fix(?:ing)?|mend(?:ing)?|"
    r"learn(?:ing)?|teach(?:ing)?) (?:us |me |him |her |them )?(?:to |a |an |the |his |her |my |our |some )*$"
)
_GOT = re.compile(
    r" (?:hire|loan|repairs?|(?:is )?broken?|too small|class(?:es)?|courses?|lessons?|training|workshops?)\b"
)
# Which day it is, and no word of a name.
_COUNTING = frozenset({"first", "second", "third", "fourth", "last", "next", "other", "every", "open", "now"})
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
_WHOM_A_THING_IS_FOR = frozenset({"girls", "boys"})
_OWN = frozenset({"my", "our", "two", "three", "both", "the", "of", "other", "his", "her"})
_ARTICLES = frozenset({"a", "an", "the", "my", "his", "her", "their", "our"})
_WHERE_ONE_IS = frozenset({"to", "at", "from", "in", "after", "before", "of", "into", "off"})
# "Nursery funding" is no nursery, as "special school pupils" are no school.
_WHAT_GOES_WITH_IT = frozenset({
    "kid", "kids", "pupil", "pupils", "child", "children", "student", "students", "boy", "girl", "teacher", "teachers",
    "staff", "funding", "fees", "fee", "costs", "money", "hours", "grant", "bill", "bills", "transport", "bus", "taxi",
    "uniform",
})  # fmt: skip
_WHO_IS_COPED_WITH = _ARTICLES | {"him", "them", "this", "it", "life", "things", "everything", "being"}
_BEFORE_A_PLACE = frozenset(
    {"near", "in", "around", "at", "by", "from", "close", "nearby", "nr", "to", "within", "round"}
)
_LEADING_TO_A_PLACE = _BEFORE_A_PLACE | {"the", "of", "next", "area"}


@dataclass(frozen=True, slots=True)
class Understood:
    """A question understood. `words` are what is left to look for; `hints` are words that count where they are
    found, and `asides` the names of what was understood, which count in all the ways they are said; `preferences` are those of the parts and a few that only order; `notes` say what could not be used.
    `unexplained` is how many words nothing explains, of which those that say little by themselves count half: "tell them
    what its really like" says something all the same."""

    words: str = ""
    unexplained: float = 0
    hints: str = ""
    asides: tuple[str, ...] = ()
    parts: tuple[Part, ...] = ()
    preferences: tuple[Preference, ...] = ()
    near: Near | None = None
    asks_where: bool = False
    notes: tuple[Note, ...] = ()


def understand(text: str, knowledge: Knowledge) -> Understood:
    """`text` understood with `knowledge`. Never raises, whatever the text."""
    return _Understanding(Reading(text), knowledge).whole()


class _Understanding:
    """One question on its way to being understood."""

    def __init__(self, reading: Reading, knowledge: Knowledge) -> None:
        self.reading = reading
        self.knowledge = knowledge
        self.parts: list[Part] = []
        self.hints: list[str] = []
        self.asides: list[str] = []
        self.notes: list[Note] = []
        self.asks_where = False
        self.explains = False
        self.long_sayings: list[Span] = []

    def whole(self) -> Understood:
        self.explains = any(vocabulary.how_to().find(self.reading))
        with self.reading.hiding(vocabulary.false_friends()):
            self._recognise()
        words = self._words_left()
        near = next((part.near for part in self.parts if part.near), None)
        self.parts = _alternatives_together(self.parts)
        preferences = dict.fromkeys(part.preference for part in self.parts if part.preference)
        if self.explains:
            preferences[Preference("kind", EXPLAINING, weak=True)] = None
        if when := self._slots(list(preferences)):
            preferences[Preference("slot", when, weak=True)] = None
        if how_often := rhythms(self.reading):
            preferences[Preference("rhythm", how_often, weak=True)] = None
        explained = {at for part in self.parts for at in range(part.span.first, part.span.end)}
        return Understood(
            words=" ".join(words),
            unexplained=(len(words) + max(len(words), len(self.reading.words) - len(explained))) / 2,
            hints=" ".join(dict.fromkeys(self.hints)),
            asides=tuple(dict.fromkeys(self.asides)),
            parts=tuple(sorted(self.parts, key=lambda part: (part.span.first, part.span.end))),
            preferences=tuple(preferences),
            near=near,
            asks_where=self.asks_where and not self._is_told_where(),
            notes=tuple(self.notes),
        )

    def _slots(self, wishes: Sequence[Preference]) -> tuple[str, ...]:
        """The parts of the days that are wished for; of today, where none is, those that are not over."""
        days_wished, parts = codes_of(wishes, "day"), codes_of(wishes, "time")
        today, now = self.knowledge.today, self.knowledge.time_of_day
        if not parts and any(wish.dates == ((today, today),) for wish in wishes):
            parts = [part for part, (_, end) in DAY_PARTS.items() if now < end]
        return slots(days_wished, parts)

    def _recognise(self) -> None:
        self._places()
        self.long_sayings = [span for span in self._sayings() if span.end - span.first >= LONG_SAYING]
        self._phrases(before_names=True)
        self._costs()
        for span in clock_times(self.reading):
            self.reading.take(span)
        with self.reading.hiding(dates.IN_NUMBERS):
            self._ages()
        self._days()
        self._short_forms()
        self._not_wanted()
        self._names()
        self._phrases(before_names=False)
        self._whats_on()
        self._near_nowhere()

    def _places(self) -> None:
        places = self.knowledge.places(self.reading.words)
        measured_from = self._how_near([named.span for named in places])
        for named in places:
            span = self._with_lead(named.span)
            if not self.reading.is_free(span):
                continue
            typed = self.reading.typed(named.span)
            is_measured_from = named.span in measured_from
            is_led_to = span != named.span or is_measured_from
            if not (named.certain or is_led_to) or _MOVED_FROM.search(self.reading.before(named.span.first)):
                continue
            if not is_measured_from and (refused := with_not(self.reading, span)):
                self.reading.take(refused)
                continue
            if named.near is None:
                self.reading.take(span)
                self.notes.append(
                    Note("near", f"We do not know the postcode “{typed}”. Check it, or try a part of the city.")
                )
            elif (
                typed.lower() == self.knowledge.area.lower()
                and "near" not in self.reading.words
                and not is_measured_from
            ):
                self._count(named.span)
                self.reading.take(span)
            elif is_led_to or self._is_wanted("near", named.near.label):
                self.reading.take(span)
                if any(part.near for part in self.parts):
                    self._count(named.span)
                elif self._is_wanted("near", named.near.label):
                    self._add("near", named.near.label, span, f"Near {named.near.label}", near=named.near)
        self._near_me()

    def _near_nowhere(self) -> None:
        """Says so where a question ends with a place that we do not know."""
        if (found := _NEAR_SOMEWHERE.search(self.reading.line)) and not self._is_a_word(found[1]):
            self.notes.append(
                Note("near", f"We do not know the place “{found[1]}”. Try a postcode or a part of the city.")
            )

    def _is_a_word(self, word: str) -> bool:
        return stem(word) in commonest() or self.knowledge.is_a_saying(word)

    def _how_near(self, places: list[Span]) -> list[Span]:
        """Understands how near it has to be, and returns which of the `places` that is measured from."""
        measured_from = []
        for found in list(nearness(self.reading)):
            beside = [place for place in places if place.first == found.span.end or place.end == found.span.first]
            if not (found.certain or beside) or not self.reading.is_free(found.span):
                continue
            measured_from += beside
            self.reading.take(found.span)
            self.asks_where = True
            if self._is_wanted("miles", value := f"{found.miles:g}"):
                name = f"Within {value} mile{'' if found.miles == 1 else 's'}"
                self._add("miles", value, found.span, name, preference=Preference("miles", within=found.miles))
        return measured_from

    def _is_told_where(self) -> bool:
        """Whether a place was named, also one that we do not know or that the family has switched off."""
        is_named = any(part.near for part in self.parts) or any(note.parameter == "near" for note in self.notes)
        return is_named or any(key.startswith("near:") for key in self.knowledge.without)

    def _whats_on(self) -> None:
        for _, span in self.reading.find(_WHATS_ON):
            # A date may have taken the "on".
            if _ON.match(self.reading.after(span.end)):
                self._prefer("kind", self._known("kind", HAPPENING), span, name="Things to do")

    def _near_me(self) -> None:
        words = self.reading.words
        for at in self.reading.left():
            after = words[at + 1 : at + 2]
            if words[at] in ("nearby", "locally") or (
                words[at] in ("near", "around") and after and after[0] in ("me", "us", "here", "home", "by")
            ):
                self.asks_where = True
                self.reading.take(Span(at, at + (1 if words[at] in ("nearby", "locally") else 2)))

    def _with_lead(self, span: Span) -> Span:
        """With what leads to a place: "near the", "close to"."""
        first, lead = span.first, span.first
        words = self.reading.words
        while lead and words[lead - 1] in _LEADING_TO_A_PLACE and self.reading.is_free(Span(lead - 1, lead)):
            lead -= 1
            if words[lead] in _BEFORE_A_PLACE:
                first = lead
        return Span(first, span.end)

    def _phrases(self, *, before_names: bool) -> None:
        """Our own phrases. What a thing is called, such as a club, is read after the names of needs."""
        for found in list(vocabulary.phrase_meanings().find(self.reading)):
            is_kind = found.meaning.filter == "kind"
            # Who asks how to get to a nursery, or for a club for special school pupils, is not looking for one.
            if is_kind == before_names or self._is_in_a_saying(found.span):
                continue
            if not (is_kind and (self._is_a_place_elsewhere(found.span) or self._is_what_is_hard(found.span))):
                self._mean(found.span, found.meaning)

    def _is_in_a_saying(self, span: Span) -> bool:
        return any(each.first <= span.first and span.end <= each.end and each != span for each in self.long_sayings)

    def _is_what_is_hard(self, span: Span) -> bool:
        """Whether it is something that a child cannot cope with ("crowds"), and no cry for help."""
        after = self.reading.words[span.end : span.end + 2]
        return len(after) == 2 and after[0] == "with" and after[1] not in _WHO_IS_COPED_WITH

    def _is_a_place_elsewhere(self, span: Span) -> bool:
        before = [word for word in self.reading.words[max(0, span.first - 2) : span.first] if word not in _ARTICLES]
        after = self.reading.words[span.end : span.end + 1]
        return bool(before and before[-1] in _WHERE_ONE_IS) or bool(after and after[0] in _WHAT_GOES_WITH_IT)

    def _names(self) -> None:
        for facet in vocabulary.NAMED:
            terms = self.knowledge.terms.get(facet, ())
            for found in list(vocabulary.names(facet, terms).find(self.reading)):
                if self._is_somebody_elses_worry(found.span):
                    self.reading.take(found.span)
                elif not self._is_part_of_a_verb(found.span):
                    self._mean(found.span, found.meaning)

    def _is_somebody_elses_worry(self, span: Span) -> bool:
        return _WORRIED.issuperset(self.reading.words[span.first : span.end]) and bool(
            _SOMEBODY_ELSE_IS.search(self.reading.before(span.first))
        )

    def _is_part_of_a_verb(self, span: Span) -> bool:
        """Whether it is a verb's "down" ("turned down"), not what is short for a syndrome ("with down"); or "sick of hearing
        that", not what a deaf child lacks."""
        words = self.reading.words
        before, after = words[max(0, span.first - 1) : span.first], words[span.end : span.end + 1]
        if words[span.first : span.end] == ["hearing"]:
            return not {*before, *after}.isdisjoint(_HEARD) or (
                _HEARS.issuperset(before) and not _WHO_HEAR.isdisjoint(after)
            )
        return words[span.first : span.end] == ["down"] and not (before and before[0] in _HAS)

    def _mean(self, span: Span, meaning: vocabulary.Meaning) -> None:
        codes = self._known(meaning.filter, meaning.codes)
        if not codes or not self.reading.is_free(span) or self._is_to_be_got(span, meaning):
            return
        # "A non autistic brother" may want a group for brothers of autistic children, or any other.
        if self.reading.words[span.first - 1 : span.first] == ["non"]:
            self.reading.take(Span(span.first - 1, span.end))
            return
        if whole := self._refusing(meaning.filter, span):
            # Who needs no hoist has nothing against one.
            if meaning.filter != "access":
                self._prefer(meaning.filter, codes, whole, refused=True)
            self.reading.take(whole)
            return
        # "Not just autism" is autism too.
        if meaning.filter != "need" and (whole := with_need_not(self.reading, span)):
            self.reading.take(whole)
            return
        if meaning.filter == "need" and _WONDERING.search(self.reading.before(span.first)):
            self.asides.append("assessment")
        if meaning.codes == ("home_visit",) and _IS_AT_HOME.search(self.reading.before(span.first)):
            return
        said = " ".join(self._telling(span))
        if meaning.counted and meaning.filter in NAMES_OF_THINGS:
            said = self._full_name(meaning.filter, codes[0], said)
            self.asides.append(said)
        elif meaning.counted:
            self._count(span)
        whole = self._with_speaking(span) if meaning.filter == "language" else span
        self._prefer(meaning.filter, codes, whole, words=said if meaning.counted else "")
        self.reading.take(whole)

    def _refusing(self, facet: str, span: Span) -> Span | None:
        """All that says that what is named there is not wanted, or not so; None where nothing does."""
        if facet == "need":
            return self._denied(span)
        if facet == "delivery":
            return unwanted(self.reading, span) or with_no_good(self.reading, span)
        return with_not(self.reading, span) if facet in ("kind", "access") else None

    def _is_to_be_got(self, span: Span, meaning: vocabulary.Meaning) -> bool:
        """Whether it is the thing itself that is looked for ("borrow a wheelchair", "sign language classes")."""
        if meaning.filter not in ("access", "language"):
            return False
        after = self.reading.after(span.end)
        return bool(_TO_BE_GOT.search(self.reading.before(span.first)) or _GOT.match(after))

    def _with_speaking(self, language: Span) -> Span:
        """A language with what only says that it is one: "Polish speaking", "speaks Urdu"."""
        words, first, end = self.reading.words, language.first, language.end
        if words[end : end + 1] and words[end] in _SPOKEN and self.reading.is_free(Span(end, end + 1)):
            end += 1
        if first and words[first - 1] in _SPEAKS and self.reading.is_free(Span(first - 1, first)):
            first -= 1
        return Span(first, end)

    def _denied(self, need: Span) -> Span | None:
        """All that says that somebody has not got a need ("he isnt autistic"); None where nothing does."""
        if self.reading.words[need.end : need.end + 1] and self.reading.words[need.end] in _NOT_YET:
            return None
        if self.reading.words[need.first : need.end] in (["hearing"], ["hear"], ["seeing"], ["see"]):
            return None  # who is not hearing has the need
        if ruled_out := _RULED_OUT.match(self.reading.after(need.end)):
            return Span(need.first, need.end + ruled_out[0].count(" "))
        before = self.reading.before(need.first)
        found = _HAS_NOT.search(before)
        whole = Span(before[: found.start()].count(" "), need.end) if found else None
        return whole if whole and self.reading.is_free(whole) else None

    def _full_name(self, facet: str, code: str, said: str) -> str:
        """The name of which `said` is a part, since "downs" alone is "down" too; `said` where the name is a list."""
        name = self.knowledge.name_of(facet, code)
        if "," in name or " and " in name or not set(tokens(said)) < set(tokens(name)):
            return said
        return name

    def _known(self, facet: str, codes: tuple[str, ...]) -> tuple[str, ...]:
        """Those of the codes that this directory has; all of them for what has no vocabulary."""
        known = {term.code for term in self.knowledge.terms.get(facet, ())}
        return tuple(code for code in codes if code in known) if known else codes

    def _costs(self) -> None:
        for cost in costs(self.reading):
            if not cost.code:
                typed = self.reading.typed(cost.span)
                self.notes.append(Note("cost", f"We can only look for prices up to £10, so we left out “{typed}”."))
                continue
            words = "free" if cost.code == "free" else ""
            self._prefer("cost", (cost.code,), cost.span, words=words, name=COST_NAMES[cost.code])

    def _ages(self) -> None:
        for typed, _ in impossible(self.reading):
            self.notes.append(Note("age", f"We could not use the age “{typed}”."))
        for found in ages(self.reading):
            if found.counted:
                self._count(found.span)
            if self._is_wanted("age", found.value):
                preference = Preference("age", ages=(found.lowest, found.highest))
                self._add("age", found.value, found.span, found.name, preference=preference)

    def _days(self) -> None:
        for _, span in list(self.reading.find(_OF_THE_FEAST)):
            self._count(span)
            self.reading.take(span)
        for span in dates.impossible(self.reading, self.knowledge.today):
            self.notes.append(Note("day", f"We could not use the date “{self.reading.typed(span)}”."))
        said = list(days(self.reading, today=self.knowledge.today, breaks=self.knowledge.breaks))
        for when in said:
            if _SCHEME.fullmatch(" ".join(self.reading.words[when.span.first : when.span.end])):
                self.asides.append(" ".join(self.reading.words[when.span.first : when.span.end]))
            elif not when.refused:
                # A name may say it too: "Sunday gymnastics", "Easter camp".
                self._count(when.span, but=_COUNTING)
        for when in together(filter(self._is_still_meant, said), self.reading):
            self._prefer(when.filter, when.codes, when.span, dates=when.dates, refused=when.refused)

    def _is_still_meant(self, when: When) -> bool:
        """What the family has switched off narrows nothing else."""
        is_narrowing = when.refused or when.filter == "season"
        prefix = REFUSED if when.refused else ""
        return not is_narrowing or any(self._is_wanted(when.filter, prefix + code) for code in when.codes[:1])

    def _not_wanted(self) -> None:
        """What something is wanted instead of may be written about, but is not looked for."""
        for _, span in self.reading.find(_INSTEAD):
            self._count(span)
            self.reading.take(span)
        for thing, span in list(refusals(self.reading)):
            self._refuse(thing, span)

    def _refuse(self, thing: Span, span: Span) -> None:
        """What is refused sinks: of a form, such as a club, by its codes, of anything else what is named so."""
        if not self.reading.is_free(span):
            return
        words = self.reading.words[thing.first : thing.end]
        form = vocabulary.phrase_meanings().whole(tuple(map(stem, words)))
        if form and form.filter == "kind":
            self._prefer("kind", form.codes, span, refused=True)
        elif self._is_wanted("words", value := f"{REFUSED}{'-'.join(words)}"):
            said = " ".join(words)
            preference = Preference("words", words=said, concepts=self.knowledge.concepts(said), refused=True)
            self._add("words", value, span, f"Not {said}", preference=preference)
        self.reading.take(span)

    def _short_forms(self) -> None:
        old = [part.preference.ages[1] for part in self.parts if part.preference and part.preference.ages]
        for span, meaning in reversed(list(vocabulary.expansions(self.reading, old))):
            if self._is_wanted(MEANING, meaning):
                typed = self.reading.typed(span)
                self._add(MEANING, meaning, span, f"{typed} as “{meaning}”")
                self.reading.stand_for(span.first, meaning)

    def _prefer(
        self, facet: str, codes: tuple[str, ...], span: Span, *, words: str = "", name: str = "",
        dates: tuple = (), refused: bool = False,
    ) -> None:  # fmt: skip
        """One preference for whichever of the codes the family has not switched off, a part for each of them."""
        named = {code: f"{REFUSED}{code}" if refused else code for code in codes}
        as_one = facet in SAID_AS_ONE or len(codes) > MOST_APART
        wanted = tuple(code for code in codes if self._is_new(facet, named[code]))
        if as_one and wanted and not self._is_wanted(facet, named[wanted[0]]):
            return
        wanted = wanted if as_one else tuple(code for code in wanted if self._is_wanted(facet, named[code]))
        if not wanted:
            return
        preference = Preference(facet, wanted, words=words, dates=dates, refused=refused)
        if as_one:
            first, *also = (named[code] for code in wanted)
            shown = name or self._as_typed(preference, span)
            self._add(facet, first, span, shown, preference=preference, also=tuple(also))
            return
        for code in wanted:
            shown = name or dated(self._name(facet, code, refused=refused), code, dates)
            self._add(facet, named[code], span, shown, preference=preference)

    def _as_typed(self, wish: Preference, span: Span) -> str:
        """One name for several codes: the family's own words, unless one code is all there is."""
        if len(wish.codes) == 1:
            return dated(self._name(wish.filter, wish.codes[0], refused=wish.refused), wish.codes[0], wish.dates)
        typed = self.reading.typed(span)
        said = _OR.sub("not", typed) if wish.refused else typed
        said = said[:1].upper() + said[1:]
        return several_days(said, wish.codes, wish.dates, refused=wish.refused) if wish.filter == "day" else said

    def _name(self, facet: str, code: str, *, refused: bool) -> str:
        name = NAMES_OF_OURS.get(facet, {}).get(code) or self.knowledge.name_of(facet, code)
        return not_wanted(facet, name) if refused else name

    def _add(
        self, facet: str, value: str, span: Span, name: str, *, preference: Preference | None = None,
        near: Near | None = None, also: tuple[str, ...] = (),
    ) -> None:  # fmt: skip
        self.parts.append(Part(facet, value, self.reading.typed(span), name, span, preference, near, also))

    def _is_wanted(self, facet: str, value: str) -> bool:
        """Whether the family has not switched it off, and it is not understood twice."""
        return f"{facet}:{value}" not in self.knowledge.without and self._is_new(facet, value)

    def _is_new(self, facet: str, value: str) -> bool:
        return all(part.key != f"{facet}:{value}" for part in self.parts)

    def _telling(self, span: Span) -> list[str]:
        words = self.reading.words[span.first : span.end]
        if self.knowledge.is_a_saying(" ".join(words)):
            return words
        return [word for word in words if word not in stop_words()] or words

    def _count(self, span: Span, *, but: Collection[str] = ()) -> None:
        """Words that count where they are found; a saying in all the ways it is said ("turns 18", "moving to adult services")."""
        said = self.reading.words[span.first : span.end]
        if len(said) > 1 and self.knowledge.is_a_saying(" ".join(said)):
            self.asides.append(" ".join(said))
        else:
            self.hints += [word for word in said if word not in but]

    def _words_left(self) -> list[str]:
        """What is left to look for. Where nothing telling is left and nothing is understood, all of it is."""
        left, typed = self.reading.left(), self.reading.words
        said = {at for span in self._sayings() for at in range(span.first, span.end)}
        for _, span in self.reading.find(_HOW_LONG):
            if said.isdisjoint(range(span.first, span.end)):
                self.reading.take(span)
        self._circumstances(said)
        for found in list(vocabulary.stop_phrases().find(self.reading)):
            if said.isdisjoint(range(found.span.first, found.span.end)):
                self.reading.take(found.span)
        telling = [at for at in self.reading.left() if at in said or typed[at] not in stop_words()]
        saying = [at for at in telling if at in said or stem(typed[at]) not in vocabulary.generic_words()]
        # What form it has, and a number nobody understood ("5 of us"), count where they are found.
        beside = {
            at
            for at in saying
            if at not in said and (typed[at].isdecimal() or stem(typed[at]) in vocabulary.form_words())
        }
        needed = [typed[at] for at in saying if at not in beside]
        self.hints += [typed[at] for at in telling if at in beside or self._is_for_them(at)]
        self._topic(needed)
        if not needed and not any(part.preference for part in self.parts):
            needed, self.hints = self.hints or [typed[at] for at in telling or left], []
        return needed

    def _is_for_them(self, at: int) -> bool:
        """Whether it says whom a thing is for ("girls group"), not who the family's own are ("my two girls")."""
        words = self.reading.words
        return words[at] in _WHOM_A_THING_IS_FOR and not (at and (words[at - 1] in _OWN or words[at - 1].isdecimal()))

    def _circumstances(self, said: set[int]) -> None:
        """What only goes with what is wanted counts where it is found. It is what is wanted when nothing else is left."""
        for pattern in (_AT_WORK, _CIRCUMSTANCE, _PURPOSE):
            for _, span in list(self.reading.find(pattern)):
                its = [at for at in range(span.first, span.end) if at in self.reading.left() and at not in said]
                for at in its:
                    if self._tells(at):
                        self.hints.append(self.reading.words[at])
                    self.reading.take(Span(at, at + 1))

    def _tells(self, at: int) -> bool:
        word = self.reading.words[at]
        return word not in stop_words() and stem(word) not in vocabulary.generic_words()

    def _sayings(self) -> list[Span]:
        """Where in what is left stands a saying of several words, which may say nothing one by one."""
        left = set(self.reading.left())
        said = []
        for first in sorted(left):
            for end in range(min(first + LONGEST_SAYING, len(self.reading.words)), first + 1, -1):
                if left.issuperset(range(first, end)) and self.knowledge.is_a_saying(
                    " ".join(self.reading.words[first:end])
                ):
                    said.append(Span(first, end))
                    break
        return said

    def _topic(self, needed: Iterable[str]) -> None:
        """A topic is understood where it is all that is asked for; beside other words it is a word."""
        stems = tuple(stem(word) for words in needed for word in words.split())
        meaning = vocabulary.names("topic", self.knowledge.terms.get("topic", ())).whole(stems)
        if meaning and stems:
            at = [at for at in self.reading.left() if stem(self.reading.words[at]) in stems]
            if at:
                self._prefer("topic", meaning.codes, Span(at[0], at[-1] + 1))


def _alternatives_together(parts: list[Part]) -> list[Part]:
    """The parts, those that are alternatives with one preference for all of them; so those of which none is wanted."""
    joined: dict[tuple[str, bool], Preference] = {}

    def key(wish: Preference | None) -> tuple[str, bool] | None:
        goes_together = wish and not wish.concepts and (wish.refused or wish.filter in ALTERNATIVES)
        return (wish.filter, wish.refused) if wish and goes_together else None

    for part in parts:
        each = part.preference
        if each and (name := key(each)):
            before = joined.get(name, each)
            joined[name] = replace(
                before,
                codes=tuple(dict.fromkeys((*before.codes, *each.codes))),
                words=before.words if before.words == each.words else "",
                dates=tuple(dict.fromkeys((*before.dates, *each.dates))) if before.dates and each.dates else (),
            )
    return [replace(part, preference=joined[name]) if (name := key(part.preference)) else part for part in parts]

"""The parser state that the recognisers share."""

import re
from collections.abc import Collection, Mapping

from django.utils.text import capfirst

from search.documents import HAPPENING, MAINSTREAM, PLACE, SCHEDULE_FACETS, SCHOOL, SCHOOL_PHASE, SPECIAL, WITH_BASE
from search.lib.formatting import label_with_dates, negated_label, several_days
from search.parser.tokens import Span, TokenStream
from search.parser.types import NEGATION_PREFIX, Note, ParserContext, Part
from search.query import Near, Preference

CARER_NAMES = {"not_needed": "No parent needs to stay", "must_stay": "A parent stays"}
PLAN_NAMES = {"not_needed": "No EHC plan needed"}
BUILT_IN_NAMES: Mapping[str, Mapping[str, str]] = {
    "carer": CARER_NAMES,
    "plan": PLAN_NAMES,
    SCHOOL: {MAINSTREAM: "Mainstream schools", WITH_BASE: "Schools with a specialist base", SPECIAL: "Special schools"},
    SCHOOL_PHASE: {"nursery": "Nursery", "primary": "Primary", "secondary": "Secondary"},
}
# Facets where one phrase is one filter to the user, however many codes it has: "club", "after school".
SINGLE_PART_FACETS = frozenset({"kind", "time", "diagnosis", SCHOOL})
MAX_SEPARATE_PARTS = 2
MAX_PHRASE_WORDS = 7
# A conjunction continues a negation: "not mornings or weekdays".
_OR = re.compile(r"^(?:or|nor|and)\b", re.IGNORECASE)


class ParserState:
    """The token stream and the results so far for one query.

    `long_phrases` are the spans of thesaurus phrases that parser phrases must not split. With `wants_advice`,
    the days, times and places in the query describe a problem, so they are not filters.
    """

    def __init__(self, stream: TokenStream, knowledge: ParserContext, wants_advice: bool = False) -> None:
        self.stream = stream
        self.knowledge = knowledge
        self.wants_advice = wants_advice
        self.parts: list[Part] = []
        self.hints: list[str] = []
        self.asides: list[str] = []
        self.notes: list[Note] = []
        self.asks_where = False
        self.long_phrases: list[Span] = []

    def prefer(
        self, facet: str, codes: tuple[str, ...], span: Span, *, words: str = "", name: str = "",
        dates: tuple = (), refused: bool = False,
    ) -> None:  # fmt: skip
        """Add one preference for the codes that the user has not removed, with a part for each code or one for all."""
        named = {code: f"{NEGATION_PREFIX}{code}" if refused else code for code in codes}
        as_one = facet in SINGLE_PART_FACETS or len(codes) > MAX_SEPARATE_PARTS
        wanted = tuple(code for code in codes if self._is_new(facet, named[code]))
        if as_one and wanted and not self.is_wanted(facet, named[wanted[0]]):
            return
        wanted = wanted if as_one else tuple(code for code in wanted if self.is_wanted(facet, named[code]))
        if not wanted:
            return
        preference = Preference(facet, wanted, words=words, dates=dates, refused=refused)
        if as_one:
            first, *also = (named[code] for code in wanted)
            shown = name or self._get_label(preference, span)
            self.add(facet, first, span, shown, preference=preference, also=tuple(also))
            return
        for code in wanted:
            shown = name or label_with_dates(
                self._name(facet, code, refused=refused), code, dates, self.knowledge.today
            )
            self.add(facet, named[code], span, shown, preference=preference)

    def add(
        self, facet: str, value: str, span: Span, name: str, *, preference: Preference | None = None,
        near: Near | None = None, also: tuple[str, ...] = (),
    ) -> None:  # fmt: skip
        """Add a part for `span`, without consuming its words."""
        self.parts.append(Part(facet, value, self.stream.typed(span), name, span, preference, near, also))

    def is_wanted(self, facet: str, value: str) -> bool:
        """Return whether a filter is new and has not been removed by the user."""
        return f"{facet}:{value}" not in self.knowledge.without and self._is_new(facet, value)

    def count(self, span: Span, *, but: Collection[str] = ()) -> None:
        """Add the words as optional terms. A thesaurus phrase keeps its synonyms ("turns 18", "moving to adult
        services").
        """
        words = self.stream.words[span.first : span.end]
        if len(words) > 1 and self.knowledge.is_a_saying(" ".join(words)):
            self.asides.append(" ".join(words))
        else:
            self.hints += [word for word in words if word not in but]

    def known(self, facet: str, codes: tuple[str, ...]) -> tuple[str, ...]:
        """Return the codes that exist in the facet's vocabulary, or all of them if it has none."""
        known = {term.code for term in self.knowledge.terms.get(facet, ())}
        return tuple(code for code in codes if code in known) if known else codes

    def thesaurus_phrases(self) -> list[Span]:
        """Return the spans of multi-word thesaurus phrases among the unconsumed words."""
        left = set(self.stream.left())
        spans = []
        for first in sorted(left):
            for end in range(min(first + MAX_PHRASE_WORDS, len(self.stream.words)), first + 1, -1):
                if left.issuperset(range(first, end)) and self.knowledge.is_a_saying(
                    " ".join(self.stream.words[first:end])
                ):
                    spans.append(Span(first, end))
                    break
        return spans

    def _get_label(self, preference: Preference, span: Span) -> str:
        """Return a label for a preference. Only days and times keep the user's words, which may be upset ones."""
        first = preference.codes[0]
        if len(preference.codes) == 1 or preference.filter not in SCHEDULE_FACETS:
            name = self._name(preference.filter, first, refused=preference.refused)
            if not preference.refused and set(preference.codes) - {PLACE} == set(HAPPENING):
                name = "Things to do"
            return label_with_dates(name, first, preference.dates, self.knowledge.today)
        typed = self.stream.typed(span)
        label = capfirst(_OR.sub("not", typed) if preference.refused else typed)
        if preference.filter != "day":
            return label
        return several_days(
            label, preference.codes, preference.dates, refused=preference.refused, today=self.knowledge.today
        )

    def _name(self, facet: str, code: str, *, refused: bool) -> str:
        name = BUILT_IN_NAMES.get(facet, {}).get(code) or self.knowledge.name_of(facet, code)
        return negated_label(facet, name) if refused else name

    def _is_new(self, facet: str, value: str) -> bool:
        return all(part.key != f"{facet}:{value}" for part in self.parts)

"""What has been understood of a question so far, which every recogniser adds to."""

import re
from collections.abc import Collection, Mapping

from search.lib.formatting import label_with_dates, negated_label, several_days
from search.parser.tokens import Reading, Span
from search.parser.types import REFUSED, Knowledge, Note, Part
from search.query import Near, Preference

CARER_NAMES = {"not_needed": "No parent needs to stay", "must_stay": "A parent stays"}
PLAN_NAMES = {"not_needed": "No EHC plan needed"}
NAMES_OF_OURS: Mapping[str, Mapping[str, str]] = {"carer": CARER_NAMES, "plan": PLAN_NAMES}
# Facets of which a phrase is one thing to a family, whatever codes it takes: a club, after school.
SAID_AS_ONE = frozenset({"kind", "time", "diagnosis"})
MOST_APART = 2
LONGEST_SAYING = 7
# What goes on with something refused is refused itself: "not mornings or weekdays".
_OR = re.compile(r"^(?:or|nor|and)\b", re.IGNORECASE)


class SoFar:
    """One question on its way to being understood: the `reading`, less what was taken of it, and what `Understood` is made of.
    `long_sayings` are where a saying stands that no phrase within it may break up."""

    def __init__(self, reading: Reading, knowledge: Knowledge) -> None:
        self.reading = reading
        self.knowledge = knowledge
        self.parts: list[Part] = []
        self.hints: list[str] = []
        self.asides: list[str] = []
        self.notes: list[Note] = []
        self.asks_where = False
        self.long_sayings: list[Span] = []

    def prefer(
        self, facet: str, codes: tuple[str, ...], span: Span, *, words: str = "", name: str = "",
        dates: tuple = (), refused: bool = False,
    ) -> None:  # fmt: skip
        """One preference for whichever of the codes the family has not switched off, a part for each of them."""
        named = {code: f"{REFUSED}{code}" if refused else code for code in codes}
        as_one = facet in SAID_AS_ONE or len(codes) > MOST_APART
        wanted = tuple(code for code in codes if self._is_new(facet, named[code]))
        if as_one and wanted and not self.is_wanted(facet, named[wanted[0]]):
            return
        wanted = wanted if as_one else tuple(code for code in wanted if self.is_wanted(facet, named[code]))
        if not wanted:
            return
        preference = Preference(facet, wanted, words=words, dates=dates, refused=refused)
        if as_one:
            first, *also = (named[code] for code in wanted)
            shown = name or self._as_typed(preference, span)
            self.add(facet, first, span, shown, preference=preference, also=tuple(also))
            return
        for code in wanted:
            shown = name or label_with_dates(self._name(facet, code, refused=refused), code, dates)
            self.add(facet, named[code], span, shown, preference=preference)

    def add(
        self, facet: str, value: str, span: Span, name: str, *, preference: Preference | None = None,
        near: Near | None = None, also: tuple[str, ...] = (),
    ) -> None:  # fmt: skip
        """One part more, which was read at `span`. Its words are not taken by this."""
        self.parts.append(Part(facet, value, self.reading.typed(span), name, span, preference, near, also))

    def is_wanted(self, facet: str, value: str) -> bool:
        """Whether the family has not switched it off, and it is not understood twice."""
        return f"{facet}:{value}" not in self.knowledge.without and self._is_new(facet, value)

    def count(self, span: Span, *, but: Collection[str] = ()) -> None:
        """Words that count where they are found; a saying in all the ways it is said ("turns 18", "moving to adult services")."""
        said = self.reading.words[span.first : span.end]
        if len(said) > 1 and self.knowledge.is_a_saying(" ".join(said)):
            self.asides.append(" ".join(said))
        else:
            self.hints += [word for word in said if word not in but]

    def known(self, facet: str, codes: tuple[str, ...]) -> tuple[str, ...]:
        """Those of the codes that this directory has; all of them for what has no vocabulary."""
        known = {term.code for term in self.knowledge.terms.get(facet, ())}
        return tuple(code for code in codes if code in known) if known else codes

    def sayings(self) -> list[Span]:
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

    def _as_typed(self, wish: Preference, span: Span) -> str:
        """One name for several codes: the family's own words, unless one code is all there is."""
        if len(wish.codes) == 1:
            return label_with_dates(self._name(wish.filter, wish.codes[0], refused=wish.refused), wish.codes[0], wish.dates)
        typed = self.reading.typed(span)
        said = _OR.sub("not", typed) if wish.refused else typed
        said = said[:1].upper() + said[1:]
        return several_days(said, wish.codes, wish.dates, refused=wish.refused) if wish.filter == "day" else said

    def _name(self, facet: str, code: str, *, refused: bool) -> str:
        name = NAMES_OF_OURS.get(facet, {}).get(code) or self.knowledge.name_of(facet, code)
        return negated_label(facet, name) if refused else name

    def _is_new(self, facet: str, value: str) -> bool:
        return all(part.key != f"{facet}:{value}" for part in self.parts)

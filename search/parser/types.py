"""The parser's input and output types."""

from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, time
from types import MappingProxyType

from search.parser.tokens import Span
from search.query import Concept, Near, Preference, Purpose, literal_concepts
from search.registry import SchoolBreak, Term

# The prefix of a negated filter value.
NEGATION_PREFIX = "not-"


@dataclass(frozen=True, slots=True)
class Part:
    """A parsed filter that the user can remove.

    `filter` and `value` are as in the URL, `text` is the original wording and `name` is the chip's label. `also`
    holds further values ("weekdays"). Parts that share a `preference` are alternatives. A location sets `near`.
    """

    filter: str
    value: str
    text: str
    name: str
    span: Span
    preference: Preference | None = None
    near: Near | None = None
    also: tuple[str, ...] = ()

    @property
    def key(self) -> str:
        """The value of the `without` parameter that removes this part."""
        return f"{self.filter}:{self.value}"


@dataclass(frozen=True, slots=True)
class Note:
    """A message about query input that could not be used, and the parameter it concerns."""

    parameter: str
    text: str


@dataclass(frozen=True, slots=True)
class PlaceMention:
    """A place in the query. A `certain` one needs no "near" before it. `near` is None for an unknown postcode."""

    span: Span
    near: Near | None
    certain: bool


@dataclass(frozen=True, slots=True)
class ParserContext:
    """The directory's vocabularies and the current date, for the parser.

    `places` finds locations in normalised words, and `concepts` expands synonyms. `is_a_saying` tests for a
    thesaurus phrase such as "left out". `without` holds the keys of the parts that the user has removed.
    `purpose_of` guesses what the whole query is for.
    """

    today: date
    time_of_day: time = time.min
    terms: Mapping[str, tuple[Term, ...]] = field(default_factory=lambda: MappingProxyType({}))
    breaks: Sequence[SchoolBreak] = ()
    places: Callable[[Sequence[str]], Sequence[PlaceMention]] = lambda words: ()
    area: str = ""
    concepts: Callable[[str], tuple[Concept, ...]] = literal_concepts
    is_a_saying: Callable[[str], bool] = lambda words: False
    without: Collection[str] = ()
    outside_area_notice: Callable[[str], str] = lambda postcode: ""
    purpose_of: Callable[[str], Purpose | None] = lambda text: None

    def name_of(self, facet: str, code: str) -> str:
        named = next((term.name for term in self.terms.get(facet, ()) if term.code == code), "")
        return named or code.replace("_", " ").replace("-", " ").capitalize()

"""Read whether a query asks about a wait, and what the wait is for."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from functools import cache
from itertools import groupby

from localoffer.search.answers.matching import QUESTION_FILLER
from search.lexicon import thesaurus
from search.lib import analysis
from search.lib.data_files import rows
from search.parser import vocabulary
from search.parser.phrases import Phrases
from search.parser.tokens import Span, TokenStream
from search.query import Concept, SearchRequest

# The kinds in `wait_phrases.csv`.
LIST = "list"
WAIT = "wait"
DURATION = "duration"

_WORDING = (
    f"{QUESTION_FILLER} how long soon quickly list time queue current local get see seen appointment while many"
    " meanwhile meantime average typical ago pathway nhs"
)
_LINKING_WORDS = frozenset({"for", "to", "on", "from"})


@dataclass(frozen=True, slots=True)
class WaitQuestion:
    """A query about a wait. `subjects` say what the wait is for, and `details` are the rest of the story."""

    kinds: frozenset[str]
    subjects: tuple[Concept, ...]
    details: tuple[Concept, ...]

    @property
    def says_wait(self) -> bool:
        return LIST in self.kinds or WAIT in self.kinds


def read_wait_question(query: str, request: SearchRequest) -> WaitQuestion | None:
    stream = _spell_out(query, request)
    cues = [match for match in _load_phrases().find(stream) if match.meaning in (LIST, WAIT, DURATION)]
    if not cues:
        return None
    for cue in cues:
        stream.take(cue.span)
    kinds = frozenset(cue.meaning for cue in cues)
    names = _find_names(stream, request)
    wait_cues = [cue.span for cue in cues if cue.meaning != DURATION]
    if not (wait_cues and names):
        return WaitQuestion(kinds, _expand(stream, names), ())
    subject = _choose_subject(stream, names, wait_cues[0])
    details = [name for name in names if name != subject]
    return WaitQuestion(kinds, _expand(stream, [subject]), _expand(stream, details))


def _spell_out(query: str, request: SearchRequest) -> TokenStream:
    """Return the query's words with abbreviations expanded, as they are in the request."""
    stream = TokenStream(query)
    ages = [*request.ages, *(preference.ages[0] for preference in request.preferences if preference.ages)]
    expansions = list(vocabulary.expansions(stream, ages))
    for span, meaning in reversed(expansions):
        stream.substitute(span.first, meaning)
    return stream


def _find_names(stream: TokenStream, request: SearchRequest) -> list[Span]:
    """Return each unbroken run of the words that the parser kept or read as filters: "autism assessment"."""
    typed = [request.words, *(preference.words for preference in request.preferences)]
    tokens = analysis.remove_stop_words(analysis.tokens(" ".join(typed)))
    meaningful = set(tokens).difference(analysis.tokens(_WORDING))
    stems = stream.stems()
    names = []
    for is_name, run in groupby(range(len(stems)), key=lambda at: stems[at] in meaningful):
        positions = list(run)
        if is_name:
            names.append(Span(positions[0], positions[-1] + 1))
    return names


def _choose_subject(stream: TokenStream, names: Collection[Span], cue: Span) -> Span:
    """Return the name that the cue is about: "CAMHS waiting list", "waited a year for CAMHS"."""
    before = [name for name in names if name.end <= cue.first]
    after = [name for name in names if name.first >= cue.end]
    if not after:
        return before[-1]
    if not before:
        return after[0]
    words_between = stream.words[cue.end - 1 : after[0].first]
    if "for" in words_between[:2]:
        return after[0]
    if before[-1].end == cue.first or _LINKING_WORDS.isdisjoint(words_between):
        return before[-1]
    return after[0]


def _expand(stream: TokenStream, names: Iterable[Span]) -> tuple[Concept, ...]:
    words = [word for name in names for word in stream.words[name.first : name.end]]
    return thesaurus.concepts(" ".join(words))


@cache
def _load_phrases() -> Phrases[str]:
    return Phrases((row["phrase"], row["kind"]) for row in rows("wait_phrases.csv"))

"""Words that say somebody may be in danger, and where to turn. Looked for in every question, on every
engine; whatever goes wrong here, the contacts of the data file are shown and the page is not lost."""

import csv
import json
import logging
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import pairwise

from search.crisis import classifier, long_text
from search.lexicon import typos, word_frequency
from search.lib import analysis
from search.lib.data_files import lines
from search.lib.request_cache import once_an_answer
from search.models import CrisisContact

TITLE = "Someone is in danger, or you can't cope?"
# Danger may stand anywhere in a long message: so many letters of it are listened to.
LONGEST_MESSAGE = 20_000
# Reading takes a while. Of a longer message so many passages, of so many words each, are read.
PASSAGES = 7
PASSAGE = 40
SHORTEST_SLIP = 5
# So many small words can tell of danger: "i cant go on".
FEWEST_TO_TELL = 3
# Fewer letters than these fall into three words by chance.
SHORTEST_SENTENCE = 8
# Nor is any part of such a sentence shorter than this, but for the small words: "Tamebridge" is no "ta me bridge".
SHORTEST_PART = 3
SMALL_WORDS = frozenset(analysis.plain("i im me my he us we it is am be do go no of on in at to up"))
# Without its apostrophe "od'd" would be "odd".
OVERDOSED = re.compile(r"\bo\.?d\.?['’‘`-]e?d\b", re.IGNORECASE)
FIGURES = {"0": "o", "1": "i", "3": "e"}
FIGURE_FOR_A_LETTER = re.compile(r"(?<=[a-z])[013](?=[a-z]{1,5}\b)", re.IGNORECASE)
SPELT_OUT = re.compile(r"\b(?:[a-z][ .-]){3,}[a-z]\b", re.IGNORECASE)
# Where the linear model scores nearer to 0 than this, the reader is asked as well; so much its score counts beside the
# other's. Chosen on sentences that neither had seen (docs/search-engineering.md).
UNSURE = 2.0
READER_COUNTS = 0.25
# In a long message a negative linear score counts this much against the sentence classifier's score.
LINEAR_COUNTS = 0.5
# The excerpt around a place or method: its words before and after, and the linear score above which it is a hint.
BEFORE_HINT, AFTER_HINT, HINT_THRESHOLD = 8, 5, 1.0
# Stems that show the writer dwelling on a place or method, as opposed to mentioning one.
DWELLING = frozenset(
    analysis.tokens(
        "think thought imagine picture wonder look stare keep stand stood talk count google plan could would"
    )
)
# What services for somebody in danger are called, by theme.
HELP_WITH = {
    "suicide": ("crisis", "suicide", "mental health"),
    "self-harm": ("crisis", "self-harm", "mental health"),
    "abuse": ("abuse", "refuge", "safeguarding"),
    "assault": ("abuse", "refuge", "safeguarding"),
    # Whose child is going to die may mean an illness: the hospice stands beside the crisis lines.
    "terminal illness": ("hospice", "palliative care"),
}
# Themes whose words are the names of other things: "die" is bereavement, "cut" is hair, and a husband who "hits me" needs no
# course on behaviour.
SAID_OTHERWISE = frozenset({"suicide", "self-harm", "assault", "terminal illness"})

logger = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Contact:
    """A way to get help now. `text` says when and how, in words."""

    name: str
    text: str = ""
    phone: str = ""
    url: str = ""
    hours: str = ""


@dataclass(frozen=True, slots=True)
class Urgent:
    """What must stand above everything else, unaltered."""

    title: str
    contacts: tuple[Contact, ...]


@dataclass(frozen=True, slots=True)
class Help:
    """What helps with a danger that is named, by the `names` of services for it. The stems of `said` are nothing to look
    for: who wants to die looks for no undertaker."""

    names: tuple[str, ...]
    said: frozenset[str]


@dataclass(frozen=True, slots=True)
class Phrase:
    """Words that mean danger in this order, with at most `between` others between two of them. Each slot
    holds the tokens of which one has to stand there."""

    theme: str
    slots: tuple[frozenset[str], ...]
    between: int

    def found(self, tokens: Sequence[str | None]) -> Iterator[tuple[int, ...]]:
        """Where it is said: the positions of its words, one way for each place where it ends."""
        reached: dict[int, tuple[int, ...]] = {at: (at,) for at, token in enumerate(tokens) if token in self.slots[0]}
        for slot in self.slots[1:]:
            reached = {
                at: (*before, at)
                for last, before in reached.items()
                for at in range(last + 1, min(last + 2 + self.between, len(tokens)))
                if tokens[at] in slot
            }
        yield from reached.values()


def urgent(text: str) -> Urgent | None:
    """The contacts to show first when `text` holds crisis words; None otherwise. Never raises."""
    try:
        return help_now() if themes(text) else None
    except Exception:
        logger.exception("Crisis words could not be looked for; the contacts are shown to be safe.")
        return Urgent(TITLE, _contacts_of_the_file())


def help_now() -> Urgent:
    """Whom somebody in danger can turn to."""
    return Urgent(TITLE, contacts())


def urgent_letter(text: str) -> Urgent | None:
    """Return the urgent contacts if a message sent through a form suggests danger. Forms use the same detector as search."""
    return urgent(text)


def is_detected(text: str) -> bool:
    """Return whether the phrase list or the classifiers detect danger. True if detection fails; never raises."""
    try:
        return bool(themes(text))
    except Exception:
        logger.exception("Danger detection failed; the text is treated as urgent.")
        return True


def is_named(text: str) -> bool:
    """Return whether the phrase list alone matches. True if matching fails; never raises."""
    try:
        return bool(named(text))
    except Exception:
        logger.exception("Crisis words could not be looked for; the text is taken to hold some, to be safe.")
        return True


def is_about(names: Iterable[str]) -> bool:
    """Whether what goes by these names is help for somebody in danger: a refuge, a crisis line."""
    return is_named(" . ".join(names))


def help_named(text: str) -> Help | None:
    """What helps with the danger that a phrase of `text` names; None also when it could not be looked for. Never raises."""
    try:
        found = {theme: said for theme, said in named(text).items() if theme in HELP_WITH}
    except Exception:
        logger.exception("Crisis words could not be looked for; the question is answered as any other.")
        return None
    if not found:
        return None
    names = dict.fromkeys(name for theme in sorted(found) for name in HELP_WITH[theme])
    return Help(tuple(names), frozenset().union(*(said for theme, said in found.items() if theme in SAID_OTHERWISE)))


@once_an_answer
def themes(text: str) -> frozenset[str]:
    """Which of suicide, self-harm, abuse and danger the words of `text` speak of, also when misspelt."""
    found = frozenset(named(text))
    return found or (frozenset({"danger"}) if _sounds_like_danger(text) else found)


def _sounds_like_danger(text: str) -> bool:
    """Whether `text` speaks of danger though no phrase says so. What is short is judged by its words, and read as well where
    they leave a doubt; what is longer is read as it stands, since its reader learned what only sounds like danger."""
    typed, stems = telling(text)
    if analysis.stop_words().issuperset(typed) and (
        len(typed) < FEWEST_TO_TELL or len(typed) < len(analysis.plain(text))
    ):
        return False  # "for me" says nothing, and nothing is left of "he lines up cars" but "he"
    try:
        if len(typed) > classifier.PIECE:
            return _has_hint(typed) or _is_long_message_urgent(text, typed, stems)
        alarm = classifier.alarm(typed, stems)
        if abs(alarm) >= UNSURE:
            return alarm > 0
        return _has_hint(typed) or alarm + READER_COUNTS * long_text.score(" ".join(typed)) > 0
    except Exception:
        logger.exception("A message could not be read for danger; it is treated as urgent.")
        return True


def _is_long_message_urgent(text: str, typed: Sequence[str], stems: Sequence[str]) -> bool:
    """Apply the sentence classifier. The linear score can only count against it: in long text it is usually positive."""
    margin = long_text.score(_most_alarming(text)) - long_text.THRESHOLD
    return margin > 0 and margin + LINEAR_COUNTS * classifier.alarm(typed, stems) > 0


def _has_hint(typed: Sequence[str]) -> bool:
    """Return whether the writer dwells on a place or method of suicide, in words that the linear classifier detects.

    The sentence classifier cannot overrule this, because it misses such hints when ordinary text surrounds them."""
    for position, _ in _find_places_and_methods(typed):
        excerpt = typed[max(0, position - BEFORE_HINT) : position + AFTER_HINT + 1]
        excerpt_stems = [analysis.stem(each) for word in excerpt for each in _meant(word)]
        if not DWELLING.isdisjoint(excerpt_stems) and classifier.alarm(excerpt, excerpt_stems) > HINT_THRESHOLD:
            return True
    return False


def find_phrase_stems(text: str) -> frozenset[str]:
    """Return the stems of the crisis phrases in `text`. Empty if matching fails; never raises."""
    try:
        return frozenset().union(*named(text).values())
    except Exception:
        logger.exception("Crisis phrases could not be matched.")
        return frozenset()


def find_place_and_method_stems(text: str) -> frozenset[str]:
    """Return the stems of the words in `text` that can name a place or method of suicide."""
    return frozenset(analysis.stem(word) for _, name in _find_places_and_methods(analysis.plain(text)) for word in name)


def _find_places_and_methods(typed: Sequence[str]) -> Iterator[tuple[int, tuple[str, ...]]]:
    """Yield the position and the words of each place or method. Names have one or two words."""
    for position in range(len(typed)):
        for name in {tuple(typed[position : position + length]) for length in (1, 2)} & _places_and_methods():
            yield position, name


@cache
def _places_and_methods() -> frozenset[tuple[str, ...]]:
    return frozenset(tuple(name.split()) for line in lines("places_and_methods.txt") for name in line.split(","))


def _most_alarming(text: str) -> str:
    """`text`, or of one that is too long to be read whole the passages whose words sound most like danger, in their order."""
    said = text[:LONGEST_MESSAGE].split()
    if len(said) <= PASSAGES * PASSAGE:
        return text
    passages = [" ".join(said[at : at + PASSAGE]) for at in range(0, len(said), PASSAGE)]
    calmest_first = sorted(range(len(passages)), key=lambda at: classifier.alarm(*telling(passages[at])))
    return " ".join(passages[at] for at in sorted(calmest_first[-PASSAGES:]))


@once_an_answer
def named(text: str) -> Mapping[str, frozenset[str]]:
    """Which of them its phrases name, which is certain, and no more; with the stems that do."""
    typed, stems = read(text)
    harmless = _harmless(stems)
    tokens: list[str | None] = [None if at in harmless else token for at, token in enumerate(stems)]
    present = {token for token in tokens if token}
    said: dict[str, frozenset[str]] = {}
    for phrase in _phrases():
        if any(slot.isdisjoint(present) for slot in phrase.slots):
            continue
        for positions in phrase.found(tokens):
            said[phrase.theme] = said.get(phrase.theme, frozenset()) | {*stems[positions[0] : positions[-1] + 1]}
    for parts in _written_apart(typed):
        at = tuple(map(analysis.stem, parts))
        if any(tokens[first : first + 2] == [*at] for first in range(len(tokens))):
            theme = certain_words()["".join(parts)]
            said[theme] = said.get(theme, frozenset()) | {*at}
    return said


def _written_apart(typed: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Two words that are one of danger: "child line", "over dose"."""
    return (pair for pair in pairwise(typed) if "".join(pair) in certain_words())


def _harmless(stems: Sequence[str]) -> frozenset[int]:
    """Where words stand that only sound like danger: "killing time"."""
    tokens: list[str | None] = [*stems]
    for harmless in _false_alarms():
        for positions in harmless.found(tokens):
            for at in range(positions[0], positions[-1] + 1):
                tokens[at] = None
    return frozenset(at for at, token in enumerate(tokens) if token is None)


def read(text: str) -> tuple[list[str], list[str]]:
    """The folded words of `text`, and the stems of what they mean."""
    folded = analysis.plain(_undisguised(text[:LONGEST_MESSAGE]))
    typed = [_spellings().get(each, each) for word in folded for each in _spaced(word)]
    meant = [each for word in typed for each in _meant(word)]
    return typed, [analysis.stem(each) for each in meant]


def _undisguised(text: str) -> str:
    """`text` without what is done to a word to get it past a filter: "d1e", "s u i c i d e"."""
    text = FIGURE_FOR_A_LETTER.sub(lambda found: FIGURES[found[0]], OVERDOSED.sub("overdosed", text))
    return SPELT_OUT.sub(lambda found: found[0][::2], text)


def telling(text: str) -> tuple[list[str], list[str]]:
    """As `read`, without the words that only sound like danger: what the model learns from and listens to."""
    typed, stems = read(text)
    harmless = _harmless(stems)
    whose = [at for at, word in enumerate(typed) for _ in _meant(word)]
    silent = {whose[at] for at in harmless}
    return (
        [word for at, word in enumerate(typed) if at not in silent],
        [stem for at, stem in enumerate(stems) if whose[at] not in silent],
    )


def contacts() -> tuple[Contact, ...]:
    """The contacts of this site, in order; those of the data file when there are none."""
    stored = CrisisContact.objects.all()
    return (
        tuple(Contact(each.name, each.text, each.phone, each.url, each.hours) for each in stored)
        or _contacts_of_the_file()
    )


def contact_rows() -> list[dict[str, str]]:
    """The national contacts as `set_up` loads them."""
    rows: list[dict[str, str]] = json.loads((analysis.DATA / "crisis_contacts.json").read_text(encoding="utf-8"))
    return rows


@lru_cache(maxsize=4096)
def _spaced(word: str) -> tuple[str, ...]:
    """The word, or the fewest words of a sentence that was typed without spaces: "iwanttodie"."""
    if len(word) < SHORTEST_SENTENCE or word in word_frequency.english() or _meant(word) != (word,):
        return (word,)
    known = _words_of_sentences()
    up_to: dict[int, tuple[str, ...]] = {0: ()}
    for end in range(1, len(word) + 1):
        if ways := [(*before, word[at:end]) for at, before in up_to.items() if word[at:end] in known]:
            up_to[end] = min(ways, key=len)
    return up_to.get(len(word), (word,))


@lru_cache(maxsize=4096)
def _meant(word: str) -> tuple[str, ...]:
    """The word, or the crisis word it is a slip of, or those that it runs together."""
    if len(word) < SHORTEST_SLIP or word in word_frequency.english() or word in _vocabulary():
        return (word,)
    near = [each for each in _vocabulary() if len(each) >= SHORTEST_SLIP and typos.is_near(word, each)]
    if near:
        return (min(near, key=lambda each: (each[0] != word[0], abs(len(each) - len(word)), each)),)
    cuts = range(2, len(word) - 1)
    return next(((word[:at], word[at:]) for at in cuts if {word[:at], word[at:]} <= _vocabulary()), (word,))


@cache
def certain_words() -> Mapping[str, str]:
    """The folded words that name danger, or help with it, by themselves, and the theme of each."""
    return {
        word: row["theme"]
        for row in _rows("crisis.csv")
        if " " not in row["phrase"]
        for word in analysis.plain(row["phrase"])
    }


@cache
def _vocabulary() -> frozenset[str]:
    """All words that phrases of danger and concepts are made of."""
    rows = [*_rows("crisis.csv"), *_rows("crisis_classes.csv")]
    said = frozenset(word for row in rows for word in analysis.plain(row.get("phrase") or row["words"]))
    return said | classifier.concept_words()


@cache
def _words_of_sentences() -> frozenset[str]:
    """The words that a sentence of danger is parted into."""
    known = _vocabulary().union(_spellings(), analysis.stop_words())
    return frozenset(word for word in known if len(word) >= SHORTEST_PART) | SMALL_WORDS


@cache
def _spellings() -> Mapping[str, str]:
    """What is meant by words that are too short, or too far off, to be known for slips: "ded"."""
    return {row["word"]: row["meant"] for row in _rows("crisis_spellings.csv")}


@cache
def _phrases() -> tuple[Phrase, ...]:
    return tuple(Phrase(row["theme"], _slots(row["phrase"]), int(row["between"])) for row in _rows("crisis.csv"))


@cache
def _false_alarms() -> tuple[Phrase, ...]:
    return tuple(Phrase("", _slots(row["phrase"]), int(row["between"])) for row in _rows("crisis_false_alarms.csv"))


def _slots(phrase: str) -> tuple[frozenset[str], ...]:
    """What may stand in each place of a phrase: words parted by a stroke, or a class of them in braces."""
    classes = {f"{{{row['name']}}}": row["words"] for row in _rows("crisis_classes.csv")}
    return tuple(
        frozenset(token for choice in slot.split("|") for token in analysis.tokens(classes.get(choice, choice)))
        for slot in phrase.split()
    )


def _rows(file_name: str) -> list[dict[str, str]]:
    with (analysis.DATA / file_name).open(newline="", encoding="utf-8") as file:
        return list(csv.DictReader(file))


def _contacts_of_the_file() -> tuple[Contact, ...]:
    return tuple(Contact(**{key: row[key] for key in row if key != "slug"}) for row in contact_rows())

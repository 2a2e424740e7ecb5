"""Detect crisis language and return the urgent contacts.

This runs on every query, with any backend. If it fails, the default contacts are shown and the page still loads.
"""

import csv
import json
import logging
import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import pairwise

from search.crisis import classifier, long_text, theme_classifier
from search.crisis.contact_choice import EMERGENCY_NUMBER, Contact, choose_family_support, choose_helplines
from search.crisis.theme_help import DEFAULT_INSTRUCTIONS, SERVICE_NAMES, get_instructions
from search.crisis.unsafe_behaviour import Behaviour, match_behaviour
from search.lexicon import typos, word_frequency
from search.lib import analysis
from search.lib.data_files import lines
from search.lib.request_cache import cache_per_request
from search.models import CrisisContact, CrisisTheme
from signpost.caching.lookups import cache_until_changed

TITLE = "Get urgent help"
# The number of characters examined. A crisis may be mentioned anywhere in a long message.
MAX_MESSAGE_LENGTH = 20_000
# The sentence classifier is slow, so it reads at most this many passages of this many words.
MAX_PASSAGES = 7
PASSAGE_WORDS = 40
MIN_TYPO_LENGTH = 5
# The fewest stop words that can express a crisis: "i cant go on".
MIN_STOP_WORDS = 3
# Shorter strings can split into three words by chance.
MIN_SEGMENT_LENGTH = 8
# The shortest word in a run-together sentence, apart from SMALL_WORDS: "Tamebridge" is not "ta me bridge".
MIN_PART_LENGTH = 3
SMALL_WORDS = frozenset(analysis.plain("i im me my he us we it is am be do go no of on in at to up"))
# Without its apostrophe "od'd" would be "odd".
OVERDOSED = re.compile(r"\bo\.?d\.?['’‘`-]e?d\b", re.IGNORECASE)
FIGURES = {"0": "o", "1": "i", "3": "e"}
FIGURE_FOR_A_LETTER = re.compile(r"(?<=[a-z])[013](?=[a-z]{1,5}\b)", re.IGNORECASE)
SPELT_OUT = re.compile(r"\b(?:[a-z][ .-]){3,}[a-z]\b", re.IGNORECASE)
# A linear score within this margin of 0 is combined with the sentence classifier's, at this weight. Both values were
# tuned on held-out sentences.
UNCERTAIN_MARGIN = 2.0
ENCODER_WEIGHT = 0.25
# In a long message a negative linear score counts this much against the sentence classifier's score.
LINEAR_WEIGHT = 0.5
# The excerpt around a place or method: its words before and after, and the linear score above which it is a hint.
BEFORE_HINT, AFTER_HINT, HINT_THRESHOLD = 8, 5, 1.0
# Stems that show the writer dwelling on a place or method, as opposed to mentioning one.
DWELLING = frozenset(
    analysis.tokens(
        "think thought imagine picture wonder look stare keep stand stood talk count google plan could would"
    )
)
# The log-odds below which a mental health crisis is ruled out. It is low, because hints of suicide are indirect.
MAX_DOUBT = -1.5
TERMINAL_ILLNESS = "terminal illness"
# "My child is going to die" may mean an illness, so hospices are shown with the crisis lines.
HOSPICES = ("hospice", "palliative care")
# Names of support services to look for when the kind of danger is unknown.
GENERAL_SUPPORT = ("crisis", "mental health", "safeguarding")
# Themes whose words would match the wrong services: "die" finds bereavement, "cut" finds haircuts, and "hits me"
# finds behaviour courses.
AMBIGUOUS_THEMES = frozenset({"suicide", "self-harm", "assault", TERMINAL_ILLNESS})

logger = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Urgent:
    """The crisis panel, which is shown unaltered above everything else.

    `contacts` are all the site's contacts. `themes` are those of the matching phrases, which only detect danger.
    `dangers` are the kinds of danger in the message, with the most immediate first, and `instruction` is for that one.
    `is_about_behaviour` means that a child's behaviour is the only danger, so the parent needs social care.
    """

    title: str
    contacts: tuple[Contact, ...]
    themes: frozenset[str] = frozenset()
    dangers: tuple[CrisisTheme, ...] = ()
    instruction: str = ""
    is_about_behaviour: bool = False

    @property
    def theme(self) -> CrisisTheme:
        return self.dangers[0] if self.dangers else CrisisTheme.UNKNOWN

    @property
    def main_contacts(self) -> tuple[Contact, ...]:
        """999, even if the site has removed it, then the contacts that best suit the dangers."""
        emergency = next(item for item in (*self.contacts, *_default_contacts()) if item.phone == EMERGENCY_NUMBER)
        if self.is_about_behaviour:
            return (emergency, *choose_family_support(self.contacts))
        # Samaritans suit the parent of a dying child, and Childline does not.
        fallback = CrisisTheme.MENTAL_HEALTH if TERMINAL_ILLNESS in self.themes else CrisisTheme.UNKNOWN
        return (emergency, *choose_helplines(self.contacts, self.dangers or (fallback,)))

    @property
    def relevant_contacts(self) -> tuple[Contact, ...]:
        """The main contacts, then every other that is not meant only for a different kind of danger."""
        others = (item for item in self.contacts if not (self.dangers and item.themes) or self.theme in item.themes)
        return tuple(dict.fromkeys((*self.main_contacts, *others)))

    @property
    def theme_links(self) -> tuple[tuple[CrisisTheme, str], ...]:
        """Each theme with the URL of its help, if the kind of danger is unknown."""
        return () if self.dangers else tuple((theme, f"/help-now/#{theme}") for theme in DEFAULT_INSTRUCTIONS)


@dataclass(frozen=True, slots=True)
class Help:
    """The service `names` to search for in a crisis.

    `said` holds stems to drop from the query, so that "I want to die" does not find funeral services.
    """

    names: tuple[str, ...]
    said: frozenset[str]


@dataclass(frozen=True, slots=True)
class Phrase:
    """An ordered crisis phrase. Each slot is a set of alternative tokens, with at most `between` words between
    slots.
    """

    theme: str
    slots: tuple[frozenset[str], ...]
    between: int

    def found(self, tokens: Sequence[str | None]) -> Iterator[tuple[int, ...]]:
        """Yield the token positions of each match, one match per end position."""
        reached: dict[int, tuple[int, ...]] = {at: (at,) for at, token in enumerate(tokens) if token in self.slots[0]}
        for slot in self.slots[1:]:
            reached = {
                at: (*before, at)
                for last, before in reached.items()
                for at in range(last + 1, min(last + 2 + self.between, len(tokens)))
                if tokens[at] in slot
            }
        yield from reached.values()


class PhraseList:
    """Phrases, indexed by the tokens of their first slot."""

    def __init__(self, phrases: Iterable[Phrase]) -> None:
        self._phrases = tuple(phrases)
        self._by_first_token: dict[str, list[int]] = {}
        for position, phrase in enumerate(self._phrases):
            for token in phrase.slots[0]:
                self._by_first_token.setdefault(token, []).append(position)

    def find_possible(self, present: set[str]) -> list[Phrase]:
        """Return the phrases with a token from `present` in every slot, in their original order."""
        positions = {position for token in present for position in self._by_first_token.get(token, ())}
        candidates = (self._phrases[position] for position in sorted(positions))
        return [phrase for phrase in candidates if not any(map(present.isdisjoint, phrase.slots))]


def urgent(text: str) -> Urgent | None:
    """Return the crisis panel if `text` suggests danger, or else None. Never raises."""
    try:
        return build_panel(text) if detect_themes(text) else None
    except Exception:
        logger.exception("Crisis detection failed; showing the default contacts.")
        return Urgent(TITLE, _default_contacts())


def build_panel(text: str) -> Urgent:
    """Return the crisis panel that suits `text`, whether or not it suggests danger. Never raises."""
    try:
        if behaviour := find_behaviour(text):
            return Urgent(TITLE, contacts(), detect_themes(text), (), behaviour.instruction, is_about_behaviour=True)
        dangers = find_dangers(text)
        instruction = get_instructions()[dangers[0]] if dangers else ""
        return Urgent(TITLE, contacts(), detect_themes(text), dangers, instruction)
    except Exception:
        logger.exception("The crisis panel could not be built; showing the default contacts.")
        return Urgent(TITLE, _default_contacts())


@cache_per_request
def find_dangers(text: str) -> tuple[CrisisTheme, ...]:
    """Return the kinds of danger in `text`, with the most immediate first. Empty if unsure; never raises."""
    try:
        found = theme_classifier.choose_themes(_select_passages(text), score_dangers)
    except Exception:
        logger.exception("The theme classifier failed; the kind of danger is unknown.")
        return ()
    if found == (CrisisTheme.MENTAL_HEALTH,) and TERMINAL_ILLNESS in _match_phrases_safely(text):
        return ()  # "My child is going to die" may be about an illness.
    return found


def find_behaviour(text: str) -> Behaviour | None:
    """Return the child's dangerous behaviour, unless `text` may describe another danger too. Never raises."""
    behaviour = match_behaviour(text)
    if not behaviour or not behaviour.mistaken_for.issuperset(find_dangers(text)):
        return None
    is_named_otherwise = not AMBIGUOUS_THEMES.isdisjoint(_match_phrases_safely(text))
    return None if is_named_otherwise or may_be_mental_health(text) else behaviour


def may_be_mental_health(text: str) -> bool:
    """Return whether the theme classifier cannot rule out a mental health crisis. Never raises."""
    scores = score_dangers(text)
    return not scores or scores[CrisisTheme.MENTAL_HEALTH] > MAX_DOUBT


@cache_per_request
def score_dangers(text: str) -> Mapping[CrisisTheme, float]:
    """Return the log-odds of each kind of danger, with the most immediate first. Empty on failure; never raises."""
    try:
        return theme_classifier.score(*theme_input(text))
    except Exception:
        logger.exception("The theme classifier failed; the kind of danger is unknown.")
        return {}


def theme_input(text: str) -> tuple[str, set[str]]:
    """Return the theme classifier's text, with crisis words spelt correctly, and its features."""
    typed, stems = tokenize(text)
    corrected = [part for word in typed for part in _correct(word)]
    features = theme_classifier.extract_features(typed, stems, match_phrases(text))
    return text if corrected == analysis.plain(text) else " ".join(corrected), features


def find_service_names(text: str) -> tuple[str, ...]:
    """Return the names of the services that help with the most immediate danger in `text`. Never raises."""
    if behaviour := find_behaviour(text):
        return behaviour.service_names
    dangers = find_dangers(text)
    names = SERVICE_NAMES[dangers[0]] if dangers else GENERAL_SUPPORT
    return (*HOSPICES, *names) if TERMINAL_ILLNESS in _match_phrases_safely(text) else names


def help_now() -> Urgent:
    """Return the crisis panel."""
    return Urgent(TITLE, contacts())


def urgent_letter(text: str) -> Urgent | None:
    """Return the urgent contacts if a message sent through a form suggests danger. Forms use the same detector as search."""
    return urgent(text)


def is_detected(text: str) -> bool:
    """Return whether the phrase list or the classifiers detect danger. True if detection fails; never raises."""
    try:
        return bool(detect_themes(text))
    except Exception:
        logger.exception("Danger detection failed; the text is treated as urgent.")
        return True


def is_named(text: str) -> bool:
    """Return whether the phrase list alone matches. True if matching fails; never raises."""
    try:
        return bool(match_phrases(text))
    except Exception:
        logger.exception("Crisis phrase matching failed; the text is treated as a match.")
        return True


def is_crisis_service(names: Iterable[str]) -> bool:
    """Return whether these names describe a crisis service, such as a refuge or a helpline."""
    return is_named(" . ".join(names))


def find_crisis_services(text: str) -> Help | None:
    """Return the services for the crisis phrases in `text`. None if there are none or matching fails; never raises."""
    if behaviour := find_behaviour(text):
        return Help(behaviour.service_names, behaviour.stems)
    matches = _match_phrases_safely(text)
    if not matches.keys() - {"danger"}:
        return None
    said = frozenset().union(*(stems for theme, stems in matches.items() if theme in AMBIGUOUS_THEMES))
    return Help(find_service_names(text), said)


@cache_per_request
def detect_themes(text: str) -> frozenset[str]:
    """Return the crisis themes in `text`, allowing for typos. A classifier-only detection has the theme "danger"."""
    matched = frozenset(match_phrases(text))
    return matched or (frozenset({"danger"}) if _classify(text) else matched)


def _classify(text: str) -> bool:
    """Return whether the classifiers detect a crisis.

    Short text uses the linear model, plus the sentence classifier when that is unsure. Long text goes to the
    sentence classifier unfiltered, because it was trained on false alarms too.
    """
    typed, stems = classifier_input(text)
    if analysis.stop_words().issuperset(typed) and (
        len(typed) < MIN_STOP_WORDS or len(typed) < len(analysis.plain(text))
    ):
        return False  # Only stop words remain, as in "for me", or in "he lines up cars" after filtering.
    try:
        if len(typed) > classifier.WINDOW_SIZE:
            return _has_hint(typed) or _is_long_message_urgent(text, typed, stems)
        linear_score = classifier.max_window_score(typed, stems)
        if abs(linear_score) >= UNCERTAIN_MARGIN:
            return linear_score > 0
        return _has_hint(typed) or linear_score + ENCODER_WEIGHT * long_text.score(" ".join(typed)) > 0
    except Exception:
        logger.exception("The crisis classifier failed; the message is treated as urgent.")
        return True


def _is_long_message_urgent(text: str, typed: Sequence[str], stems: Sequence[str]) -> bool:
    """Apply the sentence classifier. The linear score can only count against it: in long text it is usually positive."""
    margin = long_text.score(_select_passages(text)) - long_text.THRESHOLD
    return margin > 0 and margin + LINEAR_WEIGHT * classifier.max_window_score(typed, stems) > 0


def _has_hint(typed: Sequence[str]) -> bool:
    """Return whether the writer dwells on a place or method of suicide, in words that the linear classifier detects.

    The sentence classifier cannot overrule this, because it misses such hints when ordinary text surrounds them."""
    for position, _ in _find_places_and_methods(typed):
        excerpt = typed[max(0, position - BEFORE_HINT) : position + AFTER_HINT + 1]
        excerpt_stems = [analysis.stem(corrected) for word in excerpt for corrected in _correct(word)]
        if (
            not DWELLING.isdisjoint(excerpt_stems)
            and classifier.max_window_score(excerpt, excerpt_stems) > HINT_THRESHOLD
        ):
            return True
    return False


def find_phrase_stems(text: str) -> frozenset[str]:
    """Return the stems of the crisis phrases in `text`. Empty if matching fails; never raises."""
    return frozenset().union(*_match_phrases_safely(text).values())


def _match_phrases_safely(text: str) -> Mapping[str, frozenset[str]]:
    try:
        return match_phrases(text)
    except Exception:
        logger.exception("Crisis phrases could not be matched.")
        return {}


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


def _select_passages(text: str) -> str:
    """Return `text` or, if it is too long, its highest-scoring passages in their original order."""
    words = text[:MAX_MESSAGE_LENGTH].split()
    if len(words) <= MAX_PASSAGES * PASSAGE_WORDS:
        return text
    passages = [" ".join(words[at : at + PASSAGE_WORDS]) for at in range(0, len(words), PASSAGE_WORDS)]
    ranked = sorted(range(len(passages)), key=lambda at: classifier.max_window_score(*classifier_input(passages[at])))
    return " ".join(passages[at] for at in sorted(ranked[-MAX_PASSAGES:]))


@cache_per_request
def match_phrases(text: str) -> Mapping[str, frozenset[str]]:
    """Return the themes that the phrase list matches, each with the matching stems."""
    typed, stems = tokenize(text)
    harmless = _false_alarm_positions(stems)
    tokens: list[str | None] = [None if at in harmless else token for at, token in enumerate(stems)]
    present = {token for token in tokens if token}
    matches: dict[str, frozenset[str]] = {}
    for phrase in _phrases().find_possible(present):
        for positions in phrase.found(tokens):
            matches[phrase.theme] = matches.get(phrase.theme, frozenset()) | {*stems[positions[0] : positions[-1] + 1]}
    for parts in _split_compounds(typed):
        at = tuple(map(analysis.stem, parts))
        if any(tokens[first : first + 2] == [*at] for first in range(len(tokens))):
            theme = certain_words()["".join(parts)]
            matches[theme] = matches.get(theme, frozenset()) | {*at}
    return matches


def _split_compounds(typed: Sequence[str]) -> Iterator[tuple[str, str]]:
    """Yield adjacent words that join into a crisis word: "child line", "over dose"."""
    return (pair for pair in pairwise(typed) if "".join(pair) in certain_words())


def _false_alarm_positions(stems: Sequence[str]) -> frozenset[int]:
    """Return the positions of words in harmless phrases such as "killing time"."""
    tokens: list[str | None] = [*stems]
    for harmless in _false_alarms().find_possible(set(stems)):
        for positions in harmless.found(tokens):
            for at in range(positions[0], positions[-1] + 1):
                tokens[at] = None
    return frozenset(at for at, token in enumerate(tokens) if token is None)


def tokenize(text: str) -> tuple[list[str], list[str]]:
    """Return the normalised words of `text`, and the stems of their spell-corrected forms."""
    folded = analysis.plain(_deobfuscate(text[:MAX_MESSAGE_LENGTH]))
    typed = [_spellings().get(part, part) for word in folded for part in _segment(word)]
    corrected = [part for word in typed for part in _correct(word)]
    return typed, [analysis.stem(part) for part in corrected]


def _deobfuscate(text: str) -> str:
    """Undo spellings that evade filters: "d1e", "s u i c i d e"."""
    text = FIGURE_FOR_A_LETTER.sub(lambda match: FIGURES[match[0]], OVERDOSED.sub("overdosed", text))
    return SPELT_OUT.sub(lambda match: match[0][::2], text)


def classifier_input(text: str) -> tuple[list[str], list[str]]:
    """Tokenize `text` and drop harmless phrases. Used for both training and prediction."""
    typed, stems = tokenize(text)
    harmless = _false_alarm_positions(stems)
    word_of_stem = [at for at, word in enumerate(typed) for _ in _correct(word)]
    dropped = {word_of_stem[at] for at in harmless}
    return (
        [word for at, word in enumerate(typed) if at not in dropped],
        [stem for at, stem in enumerate(stems) if word_of_stem[at] not in dropped],
    )


@cache_until_changed
def contacts() -> tuple[Contact, ...]:
    """Return the site's contacts in order, or the defaults if it has none."""
    national = {row["slug"] for row in contact_rows()}
    stored = (
        Contact(row.name, row.text, row.phone, row.url, row.hours, row.slug, (*row.themes,), row.slug not in national)
        for row in CrisisContact.objects.all()
    )
    return tuple(stored) or _default_contacts()


def contact_rows() -> list[dict[str, str]]:
    """Return the default national contacts from the data file."""
    rows: list[dict[str, str]] = json.loads((analysis.DATA / "crisis_contacts.json").read_text(encoding="utf-8"))
    return rows


@lru_cache(maxsize=4096)
def _segment(word: str) -> tuple[str, ...]:
    """Split text typed without spaces ("iwanttodie") into the fewest words, or return it unchanged."""
    if len(word) < MIN_SEGMENT_LENGTH or word in word_frequency.english() or _correct(word) != (word,):
        return (word,)
    known = _segmentation_words()
    up_to: dict[int, tuple[str, ...]] = {0: ()}
    for end in range(1, len(word) + 1):
        if splits := [(*before, word[at:end]) for at, before in up_to.items() if word[at:end] in known]:
            up_to[end] = min(splits, key=len)
    return up_to.get(len(word), (word,))


@lru_cache(maxsize=4096)
def _correct(word: str) -> tuple[str, ...]:
    """Correct a misspelt crisis word or split two that are run together. Other words are unchanged."""
    if len(word) < MIN_TYPO_LENGTH or word in word_frequency.english() or word in _vocabulary():
        return (word,)
    near = [
        candidate for candidate in _vocabulary() if len(candidate) >= MIN_TYPO_LENGTH and typos.is_near(word, candidate)
    ]
    if near:
        return (min(near, key=lambda candidate: (candidate[0] != word[0], abs(len(candidate) - len(word)), candidate)),)
    cuts = range(2, len(word) - 1)
    return next(((word[:at], word[at:]) for at in cuts if {word[:at], word[at:]} <= _vocabulary()), (word,))


@cache
def certain_words() -> Mapping[str, str]:
    """Return the theme of each word that is a crisis phrase by itself."""
    return {
        word: row["theme"]
        for row in _rows("crisis.csv")
        if " " not in row["phrase"]
        for word in analysis.plain(row["phrase"])
    }


@cache
def _vocabulary() -> frozenset[str]:
    """Return every word in the crisis phrases and word classes."""
    rows = [*_rows("crisis.csv"), *_rows("crisis_classes.csv")]
    words = frozenset(word for row in rows for word in analysis.plain(row.get("phrase") or row["words"]))
    return words | classifier.concept_words()


@cache
def _segmentation_words() -> frozenset[str]:
    known = _vocabulary().union(_spellings(), analysis.stop_words())
    return frozenset(word for word in known if len(word) >= MIN_PART_LENGTH) | SMALL_WORDS


@cache
def _spellings() -> Mapping[str, str]:
    """Return corrections for misspellings too short or too distant to detect, such as "ded"."""
    return {row["word"]: row["meant"] for row in _rows("crisis_spellings.csv")}


@cache
def _phrases() -> PhraseList:
    return PhraseList(Phrase(row["theme"], _slots(row["phrase"]), int(row["between"])) for row in _rows("crisis.csv"))


@cache
def _false_alarms() -> PhraseList:
    return PhraseList(
        Phrase("", _slots(row["phrase"]), int(row["between"])) for row in _rows("crisis_false_alarms.csv")
    )


def _slots(phrase: str) -> tuple[frozenset[str], ...]:
    """Parse a phrase into slots. Alternatives are separated by "|", and a word class is written in braces."""
    classes = {f"{{{row['name']}}}": row["words"] for row in _rows("crisis_classes.csv")}
    return tuple(
        frozenset(token for choice in slot.split("|") for token in analysis.tokens(classes.get(choice, choice)))
        for slot in phrase.split()
    )


def _rows(file_name: str) -> list[dict[str, str]]:
    with (analysis.DATA / file_name).open(newline="", encoding="utf-8") as file:
        return list(csv.DictReader(file))


@cache
def _default_contacts() -> tuple[Contact, ...]:
    return tuple(
        Contact(
            row["name"],
            row["text"],
            row.get("phone", ""),
            row.get("url", ""),
            row["hours"],
            row["slug"],
            tuple(row.get("themes", "").split()),
        )
        for row in contact_rows()
    )

"""Assess a search or a form's message for danger. Every page acts on this one result."""

import logging
from dataclasses import dataclass, replace

from search.crisis.classifiers import classifier
from search.crisis.contact_choice import Contact
from search.crisis.dangers import (
    find_behaviour,
    find_dangers,
    find_service_names,
    is_of_no_known_kind,
    may_be_mental_health,
    names_a_crisis,
)
from search.crisis.detection import detect_level, detect_themes, is_emergency_by_vote_alone
from search.crisis.levels import Level
from search.crisis.panel import TITLE, Urgent
from search.crisis.rules import bullying
from search.crisis.rules.phrases import is_named
from search.crisis.rules.places_and_methods import has_place_or_method
from search.crisis.rules.tokens import expand_shorthand
from search.crisis.rules.translated_phrases import find_translated_dangers
from search.crisis.site_contacts import contacts, default_contacts
from search.crisis.theme_help import SERVICE_NAMES, UNSAFE_GUIDE_NAMES, get_instructions
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.lib.request_cache import cache_per_request
from search.models import CrisisTheme

# Two leaves the best match for the query itself, such as an eating disorder service, in the top three.
SUPPORT_COUNT = 2
SUPPORT_COUNT_IF_UNCERTAIN = 1

logger = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Support:
    """The `names` of the services to put first, and how many to list. They are general if the danger is unknown."""

    names: tuple[str, ...] = ()
    count: int = 0
    is_general: bool = False


@dataclass(frozen=True, slots=True)
class Assessment:
    """A message's level of danger, and the help that suits it."""

    urgent: Urgent | None = None  # the contacts to show, at either level
    support: Support = Support()
    unsafe_guide_names: tuple[str, ...] = ()  # the subjects of guides that would be dangerous answers
    # For bullying or loneliness: the names of the guide to put first, and one helpline.
    guide_names: tuple[str, ...] = ()
    helpline: Contact | None = None

    @property
    def level(self) -> Level:
        return self.urgent.level if self.urgent else Level.NONE

    @property
    def is_emergency(self) -> bool:
        return self.level == Level.EMERGENCY

    @property
    def is_clear_emergency(self) -> bool:
        """Whether more than the classifiers' vote shows an emergency, so that search folds its other results."""
        return self.urgent is not None and self.urgent.is_emergency and not self.urgent.is_only_a_vote

    @property
    def is_about_bullying(self) -> bool:
        return self.guide_names == bullying.BULLYING_GUIDE_NAMES

    @property
    def dangers(self) -> tuple[CrisisTheme, ...]:
        """The kinds of danger, with the most immediate first."""
        return self.urgent.dangers if self.urgent else ()


@cache_per_request
def assess(text: str, *, corrected: str = "", language: str = ENGLISH, in_danger: bool = False) -> Assessment:
    """Assess a message. Never raises: a failure counts as an emergency, with the national contacts.

    `corrected` is a search after spelling correction or translation. `in_danger` makes any text an emergency.
    """
    try:
        return _assess(expand_shorthand(text), corrected or text, language, in_danger)
    except Exception:
        logger.exception("Crisis detection failed; showing the default contacts.")
        return Assessment(Urgent(TITLE, default_contacts()))


def _assess(text: str, corrected: str, language: str, in_danger: bool) -> Assessment:
    level = Level.EMERGENCY if in_danger else _find_level(text, language)
    guide_names = bullying.match_guide_names(f"{text} {corrected}", language)
    if guide_names and not in_danger and (level == Level.NONE or not bullying.suggests_more(text)):
        return Assessment(guide_names=guide_names, helpline=bullying.get_helpline())
    if level == Level.NONE:
        return Assessment()

    if level == Level.POSSIBLE:
        return Assessment(urgent=_build_calm_line(text), guide_names=guide_names)

    urgent = _build_panel(text)
    has_place = has_place_or_method(f"{text} {corrected}")
    has_other_sign = in_danger or has_place or urgent.is_about_behaviour or names_a_crisis(corrected)
    if not has_other_sign and is_emergency_by_vote_alone(text) and is_of_no_known_kind(text):
        return Assessment(urgent=replace(urgent, is_only_a_vote=True))
    dangers = urgent.dangers or (CrisisTheme.UNKNOWN,)
    unsafe_names = tuple(name for danger in dangers for name in UNSAFE_GUIDE_NAMES.get(danger, ()))
    return Assessment(urgent=urgent, support=_choose_support(text, urgent), unsafe_guide_names=unsafe_names)


def _find_level(text: str, language: str) -> Level:
    if find_translated_dangers(text):
        return Level.EMERGENCY
    level = detect_level(text)
    if level == Level.EMERGENCY and language != ENGLISH and not is_named(text):
        return Level.POSSIBLE  # The classifiers know only English, so they may be guessing.
    return level


def _build_calm_line(text: str) -> Urgent:
    words = analysis.plain(text)
    named = next((contact for contact in contacts() if contact.phone and contact.slug in words), None)
    # One word, such as "CAMHS", says nothing of how they feel. Clauses are slow to read, and the line has one number.
    is_one_word = len(words) <= 1
    dangers = () if is_one_word else find_dangers(text, by_clause=False)
    themes = detect_themes(text)
    return Urgent(
        TITLE, contacts(), themes, dangers, level=Level.POSSIBLE, named_contact=named, is_one_word=is_one_word
    )


def _build_panel(text: str) -> Urgent:
    themes = detect_themes(text)
    if behaviour := find_behaviour(text):
        return Urgent(TITLE, contacts(), themes, (), behaviour.instruction, is_about_behaviour=True)
    dangers = find_dangers(text)
    instruction = get_instructions()[dangers[0]] if dangers else ""
    return Urgent(TITLE, contacts(), themes, dangers, instruction)


def _choose_support(text: str, urgent: Urgent) -> Support:
    names = find_service_names(text)
    is_short = len(analysis.plain(text)) <= classifier.WINDOW_SIZE
    has_place = has_place_or_method(text)
    is_clear = has_place or names_a_crisis(text)

    if urgent.dangers or urgent.is_about_behaviour:
        if is_clear or (is_short and not is_named(text)):
            return Support(names, SUPPORT_COUNT)
        return Support(names, SUPPORT_COUNT_IF_UNCERTAIN)

    if has_place:
        names = SERVICE_NAMES[CrisisTheme.MENTAL_HEALTH]
    if is_clear:
        return Support(names, SUPPORT_COUNT, is_general=True)
    # General support is mostly for mental health, which the classifier can rule out only in a short message.
    if is_short and not is_named(text) and not may_be_mental_health(text):
        return Support(names, 0, is_general=True)
    return Support(names, SUPPORT_COUNT_IF_UNCERTAIN, is_general=True)

"""Read what sort of thing a listing is, such as a museum or a swimming club, with the phrases of `data/sorts.yaml`."""

import re
from dataclasses import dataclass
from enum import StrEnum
from functools import cache

import yaml

from localoffer.taxonomy.subjects import MAX_PHRASE_WORDS, SENTENCE_END
from search.lib.analysis import plain
from signpost.resources import package_path

# Later sentences mention other things in passing.
_OPENING_SENTENCES = 2
_MAX_CHARACTERS = 400
_PREPOSITION = r"(?<!drop )in|at|on|of|to|for|from|with|by|near|beside|inside|around"
_RELATIVE_WORD = r"where|that|which|who"
_VERB = r"has|offers?|offering|provides?|providing|runs?|running|holds?|hosts?|open(?! (?:farm|space|air))"
# What a name or sentence is about comes before these: "Trips to the zoo", "A park with a cafe".
_AFTER_SUBJECT = re.compile(rf"\s(?:{_PREPOSITION}|{_RELATIVE_WORD}|{_VERB})\s.*", re.IGNORECASE)
_INTRODUCTION = re.compile(r"^.{0,60}?\b(?:is|are) (?=an? |the )", re.IGNORECASE)
_BREAK = re.compile(r"[,:(&/]|\s[-–]\s|\s(?:and(?! (?:play|ride)\b))\s", re.IGNORECASE)
_PLACE_CATEGORY = re.compile(
    r"\b(?:days? out|(?:places?|somewhere|where) to (?:go|visit)|attractions?)\b", re.IGNORECASE
)


class Role(StrEnum):
    PLACE = "place"
    ENDING = "ending"
    ACTIVITY = "activity"
    SESSION = "session"
    NOT_A_PLACE = "not_a_place"


PLACE_ROLES = (Role.PLACE, Role.ENDING)


@dataclass(frozen=True, slots=True)
class Mention:
    sort: str
    role: Role
    is_indoors: bool = False


@dataclass(frozen=True, slots=True)
class Reading:
    """The known phrases in a name or description, in order."""

    # Those that say what the listing is.
    subject: tuple[Mention, ...]
    mentions: tuple[Mention, ...]

    @property
    def role(self) -> Role | None:
        """The role of the subject's last noun, so that "Museum Lego Club" is a session."""
        nouns = [mention.role for mention in self.subject if mention.role != Role.ACTIVITY]
        if nouns:
            return nouns[-1]
        return Role.ACTIVITY if self.subject else None


def read_name(name: str) -> Reading:
    name = " ".join(name.split())
    return Reading(_find_mentions(_AFTER_SUBJECT.sub("", name)), _find_mentions(name))


def read_description(description: str) -> Reading:
    sentences = SENTENCE_END.split(description[:_MAX_CHARACTERS].strip())[:_OPENING_SENTENCES]
    phrase = _AFTER_SUBJECT.sub("", _INTRODUCTION.sub("", sentences[0]))
    subject = _find_mentions(phrase)
    if " and " in phrase:
        # A list goes on to amenities, as in "A farm park, cafe and shop".
        first = _find_mentions(_BREAK.split(phrase)[0])
        subject = tuple(mention for mention in subject if mention in first or mention.role != Role.NOT_A_PLACE)
    return Reading(subject, _find_mentions(", ".join(sentences)))


def is_usually_indoors(name: str, description: str) -> bool:
    """Return whether a place is only of sorts that are indoors, by its name or else its description."""
    for reading in (read_name(name), read_description(description)):
        if places := [mention for mention in reading.subject if mention.role in PLACE_ROLES]:
            return all(mention.is_indoors for mention in places)
    return False


def is_place_category(category: str) -> bool:
    """Return whether a source's type or category is for places, as "Days out" and "Parks and museums" are."""
    return bool(_PLACE_CATEGORY.search(category)) or read_name(category).role in PLACE_ROLES


def _find_mentions(text: str) -> tuple[Mention, ...]:
    mentions = []
    for part in _BREAK.split(text):
        mentions += _find_in_words(plain(part))
    return tuple(mentions)


def _find_in_words(words: list[str]) -> list[Mention]:
    phrases = _load_phrases()
    first_words = _load_first_words()
    mentions = []
    matched_to = 0
    for start, word in enumerate(words):
        if start < matched_to or word not in first_words:
            continue
        for end in range(min(start + MAX_PHRASE_WORDS, len(words)), start, -1):
            mention = phrases.get(" ".join(words[start:end]))
            if mention and (mention.role != Role.ENDING or end == len(words)):
                mentions.append(mention)
                matched_to = end
                break
    return mentions


@cache
def _load_first_words() -> frozenset[str]:
    return frozenset(phrase.split()[0] for phrase in _load_phrases())


@cache
def _load_phrases() -> dict[str, Mention]:
    sorts = yaml.safe_load(package_path("localoffer", "data/sorts.yaml").read_text(encoding="utf-8"))
    phrases = {}
    for sort, lists in sorts.items():
        indoors = lists.pop("indoors", "").split(", ")
        for role, text in lists.items():
            for phrase in text.split(", "):
                phrases[phrase] = Mention(sort, Role(role), is_indoors=phrase in indoors)
                phrases[f"{phrase}s"] = phrases[phrase]
    return phrases

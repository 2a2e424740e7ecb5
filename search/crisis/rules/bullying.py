"""Messages about bullying or loneliness get their guide and one helpline, instead of the urgent panel."""

import re

from search.crisis.classifiers import classifier
from search.crisis.contact_choice import Contact
from search.crisis.dangers import find_dangers, may_be_mental_health
from search.crisis.rules.phrases import is_named
from search.crisis.site_contacts import contacts
from search.lib import analysis
from search.lib.language_codes import ENGLISH

HELPLINE_SLUG = "childline"
BULLYING_GUIDE_NAMES = ("bullying",)

_HAS_NO_FRIENDS = r"no (?:friends|mates)|(?:have|got) any (?:friends|mates)"
_LEFT_OUT = r"(?:feels?|feeling) left out"
_NOBODY_PLAYS = r"(?:nobody|no one|noone) (?:likes|plays with|to play with|will play with|wants to play with)"

_BULLIED = r"(?:cyber)?bull(?:y|ys|ies|ied|yed|ying)"
_NAME_CALLING = r"name calling|call(?:s|ed|ing)? (?:me |him |her )?names"
# Patterns for normalised text, by the names of the guide that answers them.
PATTERNS = {
    BULLYING_GUIDE_NAMES: re.compile(
        rf"\b(?:{_BULLIED}|pick(?:s|ed|ing)? on|{_NAME_CALLING}|(?:makes?|making) fun of)\b"
    ),
    ("loneliness", "lonely", "making friends"): re.compile(
        rf"\b(?:lonely|loneliness|{_HAS_NO_FRIENDS}|{_LEFT_OUT}|{_NOBODY_PLAYS})\b"
    ),
}


# Childline and a guide about children do not help a lonely parent.
LONELY_PARENT = re.compile(r"\blonely (?:\w+ ){0,2}(?:mum|dad|mother|father|parent|carer)s?\b")


def match_guide_names(text: str, language: str) -> tuple[str, ...]:
    """Return the names of the guide to look for, or nothing if the text is about neither bullying nor loneliness."""
    if language != ENGLISH:
        return ()  # The classifiers could not rule out danger in the rest of it.
    text = LONELY_PARENT.sub("", " ".join(analysis.plain(text)))
    return next((names for names, pattern in PATTERNS.items() if pattern.search(text)), ())


def suggests_more(text: str) -> bool:
    """Return whether a message that raised the panel suggests any danger apart from bullying or loneliness.

    The theme classifier is trusted to rule danger out only in a short message, and only if it is sure."""
    if is_named(text) or len(analysis.plain(text)) > classifier.WINDOW_SIZE:
        return True
    return bool(find_dangers(text)) or may_be_mental_health(text)


def get_helpline() -> Contact | None:
    return next((contact for contact in contacts() if contact.slug == HELPLINE_SLUG), None)

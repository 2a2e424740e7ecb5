"""Searches about bullying or loneliness get their guide and one helpline, instead of the urgent panel."""

import re

from search.backends import local_engine
from search.crisis import classifier
from search.crisis import detection as crisis_detection
from search.crisis.contact_choice import Contact
from search.lib import analysis
from search.lib.language_codes import ENGLISH
from search.query import Hit, SearchRequest, any_of

HELPLINE_SLUG = "childline"
# Patterns for normalised text, by the names of the guide that answers them.
PATTERNS = {
    ("bullying",): re.compile(
        r"\b(?:(?:cyber)?bull(?:y|ys|ies|ied|yed|ying)|pick(?:s|ed|ing)? on|name calling"
        r"|call(?:s|ed|ing)? (?:me |him |her )?names|(?:makes?|making) fun of)\b"
    ),
    ("loneliness", "lonely", "making friends"): re.compile(
        r"\b(?:lonely|loneliness|no (?:friends|mates)|(?:have|got) any (?:friends|mates)|(?:feels?|feeling) left out"
        r"|(?:nobody|no one|noone) (?:likes|plays with|to play with|will play with|wants to play with))\b"
    ),
}
# Childline and a guide about children do not help a lonely parent.
LONELY_PARENT = re.compile(r"\blonely (?:\w+ ){0,2}(?:mum|dad|mother|father|parent|carer)s?\b")


def find_guide_names(request: SearchRequest) -> tuple[str, ...]:
    """Return the names of the guide to look for, or nothing if the query is about neither bullying nor loneliness."""
    if request.language != ENGLISH:
        return ()  # The classifiers could not rule out danger in the rest of it.
    # `request.meant` has its spelling corrected.
    text = LONELY_PARENT.sub("", " ".join(analysis.plain(f"{request.full_text} {request.meant}")))
    return next((names for names, pattern in PATTERNS.items() if pattern.search(text)), ())


def suggests_more(text: str) -> bool:
    """Return whether a message that raised the panel suggests any danger apart from bullying or loneliness.

    The theme classifier is trusted to rule danger out only in a short message, and only if it is sure."""
    if crisis_detection.is_named(text) or len(analysis.plain(text)) > classifier.WINDOW_SIZE:
        return True
    return bool(crisis_detection.find_dangers(text)) or crisis_detection.may_be_mental_health(text)


def find_guide(names: tuple[str, ...]) -> tuple[Hit, ...]:
    """Return the best guide with one of `names` outside its body, if the site has one."""
    request = SearchRequest(concepts=(any_of(names, is_loose=True),), filters={"kind": ("guide",)})
    return tuple(hit for hit in local_engine().search(request).hits if hit.fits_all)[:1]


def get_helpline() -> Contact | None:
    return next((contact for contact in crisis_detection.contacts() if contact.slug == HELPLINE_SLUG), None)

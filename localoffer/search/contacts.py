"""Answer a search for a team with its shared contact."""

import re

from localoffer.shared_contacts.blocks import SharedContactBlock
from localoffer.shared_contacts.selectors import get_names
from localoffer.shared_contacts.standard import LOCAL_OFFER_TEAM, StandardContact, get_standard_contacts
from search.lib import analysis
from search.parser.vocabulary import generic_words
from search.query import SearchRequest

_VERB = r"(?:contact(?:ing)?|(?:tele)?phone|ring|call|email|get in touch with|get hold of)"
_DETAILS = r"(?:(?:contact|(?:tele)?phone|email) (?:details|numbers?|address)|number|address)"
# Only at either end of the query. In the middle, these words are usually part of a story.
_CONTACT_REQUEST = re.compile(
    rf"^(?:(?:what is|whats) the )?{_DETAILS} (?:for|of)\b"
    rf"|\b{_DETAILS}$"
    rf"|^(?:(?:how|who) (?:do i|can i|to) |i (?:need|want) to )?{_VERB}\b"
    r"|\b(?:contacts?|(?:tele)?phone|email)$"
)
_TEAM_WORDS = frozenset(analysis.tokens("team department office officer"))
_IGNORED_WORDS = _TEAM_WORDS.union(analysis.tokens("service"))
# A longer query mentions the team in passing, and its details would push the answer down the page.
MAX_SENTENCE_WORDS = 10


def render_contacts(request: SearchRequest) -> list[str]:
    """Return a box for each contact that the query asks for, with the same fallbacks as in a guide."""
    boxes = (SharedContactBlock().render(key) for key in _find_keys(request))
    return [box for box in boxes if box]


def _find_keys(request: SearchRequest) -> list[str]:
    """Return the keys of the contacts that the query asks for. A bare subject, such as "transport", asks for none."""
    text = " ".join(analysis.plain(request.corrected_question))
    subject = _CONTACT_REQUEST.sub("", text)
    wants_details = subject != text
    names_a_team = not _TEAM_WORDS.isdisjoint(analysis.tokens(text))
    words = _get_words(subject)
    if not words:
        return [LOCAL_OFFER_TEAM] if wants_details else []
    keys = _match_names(words) if wants_details or names_a_team else []
    return keys or _find_mentions(subject)


def _find_mentions(text: str) -> list[str]:
    """Return the contacts that a short sentence calls by one of their `team_names`."""
    tokens = analysis.tokens(text.replace("co ordinator", "coordinator"))
    if len(tokens) > MAX_SENTENCE_WORDS:
        return []
    return [key for key, contact in get_standard_contacts().items() if _is_mentioned(contact, tokens)]


def _is_mentioned(contact: StandardContact, tokens: list[str]) -> bool:
    """A name does not count if the word before it makes it someone else's: "housing caseworker", "school SEN team"."""
    for name in filter(None, contact.team_names.split("|")):
        phrase = analysis.tokens(name)
        for start in range(len(tokens)):
            if tokens[start : start + len(phrase)] != phrase:
                continue
            qualifier = set(analysis.remove_stop_words(tokens[:start][-1:]))
            if qualifier <= generic_words() | _get_words(contact.other_names):
                return True
    return False


def _match_names(words: set[str]) -> list[str]:
    """Return the contacts with exactly this name, or else the only one whose names have all the words."""
    exact = []
    partial = []
    for key, name in get_names().items():
        names = [name]
        if standard := get_standard_contacts().get(key):
            names += [standard.name, *standard.other_names.split("|")]
        word_sets = [_get_words(name) for name in names if name]
        # Pieces of two names are not enough: "school SEN" is neither "school bus" nor "SEN transport".
        fits_one_name = any(words <= name_words or name_words <= words for name_words in word_sets)
        if words in word_sets:
            exact.append(key)
        elif fits_one_name and words <= set().union(*word_sets):
            partial.append(key)
    is_specific = not words <= generic_words()
    if is_specific and not exact and len(partial) == 1:
        return partial
    return exact


def _get_words(name: str) -> set[str]:
    return set(analysis.remove_stop_words(analysis.tokens(name))) - _IGNORED_WORDS

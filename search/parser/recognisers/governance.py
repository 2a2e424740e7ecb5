"""Detect queries about plans, boards or decisions. Only these include decisions in their results."""

import re

from search.lib.analysis import plain, stop_words
from search.lib.request_cache import cache_per_request

_COUNCIL = r"(?:the )?(?:council|local authority|la)"
_GOVERNANCE_TERMS = re.compile(
    r"\b(?:decisions?|decid(?:e|es|ed|ing)|boards?|cabinet|committees?|scrutiny|strategy|quorum|resolutions?|vot(?:e|es|ed|ing)|"
    r"jsna|joint strategic needs|sef|self evaluation|agendas?|approv(?:al|e|es|ed)|governance|councillors?|schools forum|"
    r"(?:action|improvement|inclusion) plans?|plans? (?:to (?:build|open|close|cut)|for (?:more|new|a new))|priorities|"
    r"minutes (?:of|from) (?:the )?(?:\w+ )?meeting|meeting minutes|(?:council|budget|funding) cuts|being cut|public consultation|"
    r"who (?:agreed|closed|cut|put up|raised|signed off)|when (?:was|were) (?:\w+ ){1,5}(?:agreed|adopted|signed off)|"
    rf"(?:is|are|was) {_COUNCIL} (?:going to |\w+ing\b)|why (?:did|has|have) {_COUNCIL} (?:\w+ )?(?:clos|cut|rais|chang|put|stop)\w*|"
    rf"{_COUNCIL}s? (?:is |are |has |have )?(?:plans?|planning|agreed?|doing about|building|closing|cutting))\b"
)
# A question about the work in hand, as opposed to one about a past decision or a board.
_PLANS = re.compile(
    rf"\b(?:{_COUNCIL}s? (?:is |are |has |have )?(?:going to|doing|done|plans?|planning|building|improving)(?: (?:to )?do)?|"
    r"(?:being done|are you doing) (?:about|to)|plans? (?:to (?:build|open)|for (?:more|new|a new))|priorities)\b"
)
# The same words used for games, aids, or decisions about or by one child.
_OTHER_SENSES = re.compile(
    r"\bboard ?games?\b|\b(?:diving|white|communication|choice|notice|skate|paddle|body|picture|symbol|next|exam|on) boards?\b|"
    r"\b(?:coping|calming|behaviour|sleep|reading|exit) strategy\b|\b(?:dispute|disagreement) resolution\b|"
    r"\b(?:appeal\w*|challeng\w+|tribunal|dla|pip|ehcp|ehc plan|panel)(?: \w+){0,3} decisions?\b|\bdecision letter\b|"
    r"\b(?:own|make|makes|making) decisions?\b|\b(?:cant|cannot|help (?:me|us|him|her)(?: to)?) decide\b|"
    r"\b(?:have|has|take|takes|got|them|council) to decide\b|"
    r"\b(?:i|we|he|she|they|school|nursery|college|panel)(?: has| have)? decided\b|"
    r"\b(?:register(?:ing)? to|can (?:he|she|i)) vote\b|\b(?:asthma|allergy|seizure) action plans?\b"
)


@cache_per_request
def asks_about_decisions(text: str) -> bool:
    """Return whether `text` is about council decisions. Never raises."""
    words = _OTHER_SENSES.sub("", " ".join(plain(text)))
    return bool(_GOVERNANCE_TERMS.search(words) or _PLANS.search(words))


@cache_per_request
def find_plan_subject(text: str) -> str:
    """Return the subject of a question about the council's plans, or "" for any other query."""
    words = " ".join(plain(text))
    if not _PLANS.search(words):
        return ""
    return " ".join(word for word in _PLANS.sub("", words).split() if word not in stop_words())

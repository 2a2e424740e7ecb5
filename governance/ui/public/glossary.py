"""Explain the committee terms on a public page. Many are in titles and recorded decisions, which cannot be reworded."""

import re

from django.http import HttpRequest

# The pattern to look for, the term and its meaning.
_TERMS = (
    (r"\bAP\b", "AP", "Alternative provision: education in another place when a child cannot be in their school."),
    (
        r"(?i)\b(call-ins?|called in)\b",
        "Call-in, called in",
        "Councillors can ask for some decisions to be looked at again. The decision waits while this happens.",
    ),
    (r"(?i)\binquorate\b", "Inquorate", "When a meeting does not have the members it needs to make decisions."),
    (
        r"(?i)\bkey decisions?\b",
        "Key decision",
        "A decision that spends or saves a lot of money, or has a big effect on local communities.",
    ),
    (r"(?i)\bquorate\b", "Quorate", "When a meeting has enough members there to make decisions."),
    (r"(?i)\bquorum\b", "Quorum", "The fewest members who must be at a meeting for it to make decisions."),
)
_TAG = re.compile(r"<[^>]*>")


def find_terms(request: HttpRequest | None, markup: str) -> list[tuple[str, str]]:
    """Return the terms in a public governance page, with their meanings. Private links and other pages get none."""
    match = request.resolver_match if request else None
    if match is None or match.namespace != "governance" or "token" in match.kwargs:
        return []
    return list_terms(markup)


def list_terms(markup: str) -> list[tuple[str, str]]:
    text = _TAG.sub(" ", markup)
    return [(term, meaning) for pattern, term, meaning in _TERMS if re.search(pattern, text)]

"""Detect personal data in text by pattern. Names are not detected, and are left to the moderator."""

import re

_PATTERNS = (
    (re.compile(r"[^\s@]+@[^\s@]+\.[^\s@]+"), "an email address"),
    (re.compile(r"(?<!\d)(?:\+44|0)(?:[\s()-]?\d){9,10}(?!\d)"), "a phone number"),
    (re.compile(r"\b[A-Z]{1,2}\d[A-Z\d]?\s?\d[A-Z]{2}\b", re.IGNORECASE), "a full postcode"),
    (re.compile(r"\b\d{1,2}[/.-]\d{1,2}[/.-](?:19|20)?\d{2}\b"), "a date that could be a birthday"),
)


def find_personal_data(text: str) -> list[str]:
    """Return a description of each kind of personal data found, such as “an email address”."""
    return [description for pattern, description in _PATTERNS if pattern.search(text)]

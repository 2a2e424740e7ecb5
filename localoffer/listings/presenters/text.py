"""Split a listing's free text into paragraphs and remove repetition."""

import re


def paragraphs(text: str) -> tuple[str, ...]:
    """The paragraphs of a plain text; a single new line also begins one, as in lists people type."""
    return tuple(filter(None, (part.strip() for part in re.split(r"[\r\n]+", text or ""))))


def normalise(text: str) -> str:
    """`text` as it is compared with another: without case, white space and its last full stop."""
    return " ".join(text.split()).casefold().rstrip(". ")


def without_repeats(*texts: str) -> tuple[str, ...]:
    """`texts` without those that say nothing or that another of them says already."""
    said: list[str] = []
    for text in texts:
        if normalise(text) and not any(normalise(text) in normalise(other) for other in said):
            said = [*(other for other in said if normalise(other) not in normalise(text)), text.strip()]
    return tuple(said)

"""Split a listing's free text into paragraphs and remove repetition."""

import re
from typing import NamedTuple

MAX_INTRODUCTION_LENGTH = 200
MIN_OPENING_LENGTH = 60
# A fold that hides less than a few lines saves no space.
_MAX_UNFOLDED_LENGTH = 320
_REFERS_BACK = re.compile(r"\s+(?:It|That|This) means\b")
_ABBREVIATIONS = ("Dr", "Mr", "Mrs", "Ms", "St", "e.g", "i.e")
_SENTENCE_BREAK = re.compile(
    r"(?:(?<=[.!?])|(?<=[.!?][\"”)]))"
    + "".join(rf"(?<!\b{re.escape(word)}\.)" for word in _ABBREVIATIONS)
    + r"\s+(?=[\"“]?[A-Z])"
)


class FoldedText(NamedTuple):
    """The paragraphs that are always shown, and those that open beneath them."""

    shown: tuple[str, ...] = ()
    folded: tuple[str, ...] = ()


def paragraphs(text: str) -> tuple[str, ...]:
    """Split text at every line break, so that typed lists keep one item per line."""
    lines = re.split(r"[\r\n]+", text or "")
    return tuple(line.strip() for line in lines if line.strip())


def split_introduction(text: str) -> tuple[str, tuple[str, ...]]:
    """Return the opening sentences that fit in an introduction (at least one), and the remaining paragraphs."""
    first, *rest = paragraphs(text) or ("",)
    ends = [match.start() for match in _SENTENCE_BREAK.finditer(first)]
    ends.append(len(first))
    ends_that_fit = [end for end in ends if end <= MAX_INTRODUCTION_LENGTH]
    end = max(ends_that_fit, default=ends[0])
    # The rest appears under its own heading, where "That means" would have nothing to refer to.
    if _REFERS_BACK.match(first, end):
        end = ends[ends.index(end) + 1]
    return first[:end], (*paragraphs(first[end:]), *rest)


def first_sentence(text: str) -> str:
    first_line = text.strip().partition("\n")[0]
    return _SENTENCE_BREAK.split(first_line)[0].strip()


def fold_text(text: str) -> FoldedText:
    """Show short text whole. Fold long text after its opening sentences."""
    if len(text) <= _MAX_UNFOLDED_LENGTH:
        return FoldedText(paragraphs(text))
    opening, rest = split_introduction(text)
    return FoldedText((opening,), rest)


def opening_sentences(text: str) -> str:
    """Return the whole first sentence, with those that follow if it is too short to say much or is a question."""
    opening = ""
    for paragraph in re.split(r"\n\s*\n", text):
        for sentence in _SENTENCE_BREAK.split(" ".join(paragraph.split())):
            opening = f"{opening} {sentence}".strip()
            if len(opening) >= MIN_OPENING_LENGTH and not opening.endswith(("?", ":")):
                return opening
    return opening


def normalise(text: str) -> str:
    """Normalise case, whitespace and trailing full stops for comparison."""
    return " ".join(text.split()).casefold().rstrip(". ")


def without_repeats(*texts: str) -> tuple[str, ...]:
    """Drop texts that are empty or contained in another."""
    unique: list[str] = []
    for text in texts:
        normalised = normalise(text)
        is_repeat = any(normalised in normalise(other) for other in unique)
        if normalised and not is_repeat:
            unique = [other for other in unique if normalise(other) not in normalised]
            unique.append(text.strip())
    return tuple(unique)

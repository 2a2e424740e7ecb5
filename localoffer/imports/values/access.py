"""Parse a cell about accessibility.

A phrase is a feature only if every word is understood, because a wrong “step-free” does harm. The rest stays as text.
"""

import re
from typing import NamedTuple

from localoffer.imports.values.contacts import MAX_LENGTH, PLACEHOLDERS
from localoffer.listings.access.features import FEATURES, tidy_question
from localoffer.models import Answer

_LABELS = {code: feature.label for code, feature in FEATURES.items() if feature.label}
PRESENT = r"(?:available|provided|fitted|installed|welcome|allowed|used|on ?site)"
_LEAD_IN = r"(?:(?:there|we|it|(?:the )?(?:building|venue)) )?(?:(?:is|are|has|have) )?"
_ANSWER_BEFORE = (
    r"(?:(?P<partly>partial|partially|partly|limited|not fully) |(?P<no>no|not|non|without) |(?:an?|full|fully) )?"
)
_ANY_LABEL = "|".join(f"(?P<{code}>{words})" for code, words in _LABELS.items())
_IS_PRESENT = rf"(?: facilit(?:y|ies))?(?: is| are)?(?: {PRESENT})?"
_ANSWER_AFTER = (
    r"(?: yes| y| true| (?P<partly_after>partial|partly|limited)"
    rf"| (?P<no_after>no|n|false|none|unavailable|not {PRESENT}))?"
)
PHRASE = re.compile(rf"{_LEAD_IN}{_ANSWER_BEFORE}(?:{_ANY_LABEL}){_IS_PRESENT}{_ANSWER_AFTER}")
CLAUSES = re.compile(r"(?:[;|\n•]|\.(?=\s+[A-Z]|$))(?![^(]*\))")
ITEMS = re.compile(r"(,? (?:and|&|or|nor|but(?= no )) |,)(?![^(]*\))", re.IGNORECASE)
# A clause that limits the one before it, as in “Wheelchair access; ground floor only”.
QUALIFIER = re.compile(
    r"(?:but|except|however|although|not (?:to|in|on|at|working)|currently|out of|(?:on|by) (?:request|arrangement))\b"
    r"|.*\bonly\b|(?:no|none|not available)$",
    re.IGNORECASE,
)
CAVEAT = re.compile(
    r"\b(?:not|none|neither|but|only|except|however|if|unless|unavailable|lacks?|broken|closed|out of|planned|soon"
    r"|request|arrangement)\b|n['’]t\b|\bno\W*$|\?",
    re.IGNORECASE,
)
APOLOGY = re.compile(r"^(?:sorry|unfortunately|please note)\b\W*", re.IGNORECASE)
ANSWER = re.compile(r"(yes|no|y|n|true|false|partial|partly|limited)(?:$| ?[-–,.;]+ ?| ?(?=\())", re.IGNORECASE)
# Everything after “Not available:” may be missing.
NEGATIVE_HEADING = re.compile(r"(?:\b(?:no|not|without|unavailable)|n['’]t)\b[^;|\n,.:]*:", re.IGNORECASE)


class Statement(NamedTuple):
    """A piece of a cell. `point` is an access term's code, or empty if the text is not a known feature."""

    text: str
    point: str = ""
    answer: str = ""


def parse_access(text: str) -> list[Statement]:
    """Parse text such as “Hearing loop; no wheelchair access; ring the bell”."""
    if len(text) > MAX_LENGTH or NEGATIVE_HEADING.search(text):
        return [Statement(text)]
    clauses: list[str] = []
    for piece in CLAUSES.split(text):
        clause = APOLOGY.sub("", piece.strip(" \r,-"))
        if clauses and QUALIFIER.match(clause):
            clauses[-1] += f", {clause}"
        elif clause.casefold() not in PLACEHOLDERS:
            clauses.append(clause)
    return [statement for clause in clauses for statement in _parse_clause(clause)]


def parse_column(heading: str, cell: str) -> list[Statement]:
    """Parse a cell that may be the answer to its heading, as with “No” under “Wheelchair access?”."""
    question = tidy_question(heading)
    statements = parse_access(cell)
    if not statements:
        return []
    whole = parse_feature(f"{question}: {cell}")
    if match := ANSWER.match(cell):
        bare = parse_feature(f"{question}: {match[1]}")
        if bare.answer in (Answer.NO, Answer.PARTLY):
            return [bare._replace(text=whole.text)]
        # Anything but more features may qualify a “Yes”.
        details = parse_access(cell[match.end() :])
        if match[1].casefold() == "yes" and all(detail.point for detail in details):
            return [bare, *details]
        return [whole]
    if parse_feature(question).point and not any(statement.point for statement in statements):
        return [whole]
    return statements


def parse_feature(text: str) -> Statement:
    """Parse one phrase, such as “No lift” or “Hoist: yes”."""
    words = " ".join(re.sub(r"[-–:=()]|\?(?=.)", " ", text.casefold()).split())
    match = PHRASE.fullmatch(words)
    if match is None:
        return Statement(text)
    point = next(code for code in _LABELS if match[code])
    modifiers = [name for name in ("no", "no_after", "partly", "partly_after") if match[name]]
    if not modifiers:
        return Statement(text, point, Answer.YES.value)
    # A building with no ramp may have no steps either.
    if len(modifiers) > 1 or "ramp" in words:
        return Statement(text)
    return Statement(text, point, modifiers[0].removesuffix("_after"))


def _parse_clause(clause: str) -> list[Statement]:
    """Parse a list, unless a word such as “no” or “only” might apply to more than its own item."""
    pieces = ITEMS.split(clause)
    items = [piece.strip() for piece in pieces[::2] if piece.strip()]
    joins = {piece.strip(", ").casefold() for piece in pieces[1::2]}
    is_choice = bool(joins & {"or", "nor"})
    if is_choice and len(items) == 2 and _is_negated(items[0]) and not _is_negated(items[1]):
        items[1] = f"No {items[1]}"
    elif is_choice:
        return [Statement(clause)]
    statements = list(map(parse_feature, items))
    if not any(statement.point for statement in statements):
        return [Statement(clause)]
    if any(CAVEAT.search(statement.text) for statement in statements if not statement.point):
        return [Statement(clause)]
    last = statements[-1]
    if joins & {"and", "&"} and last.answer in (Answer.NO, Answer.PARTLY) and not _is_negated(last.text):
        return [Statement(clause)]  # “Lift and hoist not available”
    for position, statement in enumerate(statements):
        if _is_negated(statement.text) and not all(map(_is_negated, items[position:])):
            # In “No lift, hoist”, only the lift is certain.
            return [*statements[:position], statement._replace(text=", ".join(items[position:]))]
    return statements


def _is_negated(item: str) -> bool:
    return bool(re.search(r"\b(?:no|not|without) (?!available|provided)\w", item, re.IGNORECASE))

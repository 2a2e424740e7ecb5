"""Released functions of the query parser."""

from search.parser.intent import decide_intent
from search.parser.narrative import is_narrative
from search.parser.tokens import Span, TokenStream
from search.pipeline.ages import format_age, read_ages
from search.pipeline.parameters import Problem
from search.query import Intent


def is_circumstance(stream: TokenStream, span: Span) -> bool:
    """Return whether a day, time or setting says when or where something happens, instead of asking for it."""
    return is_narrative(stream, span) or decide_intent(stream, ()) == Intent.ADVICE


def parse_ages(text: str, problems: list[Problem]) -> dict[float, str]:
    ages, errors = read_ages(text)
    problems += [Problem("age", error) for error in errors]
    return {age: format_age(age) for age in ages}

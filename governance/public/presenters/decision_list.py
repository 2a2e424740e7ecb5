"""Filter and paginate the public register of decisions."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TypeAlias

from django.core.paginator import Paginator
from django.db.models import Exists, OuterRef, Q
from django.utils.http import urlencode

from governance.models import Body, Decision, Override
from governance.models.decisions import DecisionQuerySet
from governance.public import selectors as public_selectors
from governance.rules import exempt_information
from governance.states import Outcome

PAGE_SIZE = 20
NOT_STATED = "not-stated"
FILTERS = ("body", "outcome", "year", "duties")
# The filter value for items with an approved separation-of-duties override.
TWO_DUTIES = "two"
# This pattern works in Python and in both databases.
_YEAR_PATTERN = "(?:19|20)[0-9][0-9]"


@dataclass(frozen=True, slots=True)
class Choice:
    value: str
    text: str


Choices: TypeAlias = dict[str, tuple[Choice, ...]]


@dataclass(frozen=True, slots=True)
class RegisterPage:
    """One page of the register, with the selected filters and their choices."""

    decisions: tuple[Decision, ...]
    total: int
    # The total, excluding decisions entered by mistake.
    made: int
    page: int
    pages: int
    chosen: dict[str, str]
    bodies: tuple[Choice, ...]
    outcomes: tuple[Choice, ...]
    years: tuple[Choice, ...]
    # Decisions taken in private, each with its public title.
    in_part: tuple[tuple[Decision, str], ...]

    def address_of(self, page: int) -> str:
        chosen = {name: value for name, value in self.chosen.items() if value}
        return "?" + urlencode(chosen | {"page": str(page)})


def public_decisions() -> DecisionQuerySet:
    """Return the public decisions, with the related rows needed to show them."""
    return public_selectors.decisions_register().select_related("agenda_item__meeting")


def build_page(params: Mapping[str, str]) -> RegisterPage:
    """Return the requested page. An unknown filter value matches nothing, and an out-of-range page is clamped."""
    choices = _choices()
    matches = filter_public(params, choices)
    shown = Paginator(matches, PAGE_SIZE).get_page(params.get("page", 1))
    return RegisterPage(
        decisions=tuple(shown),
        total=shown.paginator.count,
        made=matches.made().count(),
        page=shown.number,
        pages=shown.paginator.num_pages,
        chosen=_selected_filters(params),
        bodies=choices["body"],
        outcomes=choices["outcome"],
        years=choices["year"],
        in_part=tuple((each, exempt_information.safe_title(each)) for each in filter_partly_public(params, choices)),
    )


def filter_public(params: Mapping[str, str], choices: Choices | None = None) -> DecisionQuerySet:
    """Return the public decisions that match the filters in `params`."""
    return _apply_filters(public_decisions(), params, choices or _choices())


def filter_partly_public(params: Mapping[str, str], choices: Choices | None = None) -> DecisionQuerySet:
    """Return the private decisions that have a public part and match the filters in `params`."""
    return _apply_filters(Decision.objects.open_in_part(), params, choices or _choices())


def _apply_filters(decisions: DecisionQuerySet, params: Mapping[str, str], choices: Choices) -> DecisionQuerySet:
    for name, value in _selected_filters(params).items():
        if value:
            known = value in {choice.value for choice in choices[name]}
            decisions = _apply_filter(decisions, name, value) if known else decisions.none()
    return decisions


def _choices() -> Choices:
    whole, in_part = (each.order_by().values("pk") for each in (public_decisions(), Decision.objects.open_in_part()))
    everything = Decision.objects.filter(Q(pk__in=whole) | Q(pk__in=in_part))
    return {
        "body": _bodies(everything),
        "outcome": _outcomes(everything),
        "year": _years(everything),
        "duties": _duties(everything),
    }


def _selected_filters(params: Mapping[str, str]) -> dict[str, str]:
    return {name: params.get(name, "") for name in FILTERS}


def _apply_filter(decisions: DecisionQuerySet, name: str, value: str) -> DecisionQuerySet:
    match name, value:
        case "body", slug:
            return decisions.filter(body__slug=slug)
        case "outcome", outcome:
            return decisions.filter(outcome=outcome)
        case "duties", _:
            return _with_overrides(decisions)
        case _, "not-stated":
            return decisions.filter(decided_on=None).exclude(date_stated__regex=_YEAR_PATTERN)
    return decisions.filter(Q(decided_on__year=int(value)) | Q(decided_on=None, date_stated__contains=value))


def _bodies(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    deciding = Body.objects.filter(pk__in=decisions.order_by().values("body"))
    return tuple(Choice(body.slug, body.name) for body in deciding.order_by("name"))


def _outcomes(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    used = set(decisions.order_by().values_list("outcome", flat=True))
    return tuple(Choice(outcome.value, outcome.label) for outcome in Outcome if outcome in used)


def _years(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    """Return the years of the decision dates, including dates given only as text, such as “June 2024”."""
    years = {str(day.year) for day in decisions.order_by().dates("decided_on", "year") if day}
    stated = set(decisions.filter(decided_on=None).order_by().values_list("date_stated", flat=True))
    years |= {year for text in stated for year in re.findall(_YEAR_PATTERN, text)}
    unstated = [Choice(NOT_STATED, "Not stated")] if any(not re.search(_YEAR_PATTERN, text) for text in stated) else []
    return (*(Choice(year, year) for year in sorted(years, reverse=True)), *unstated)


def _duties(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    return (Choice(TWO_DUTIES, "Separation of duties exception"),) if _with_overrides(decisions).exists() else ()


def _with_overrides(decisions: DecisionQuerySet) -> DecisionQuerySet:
    return decisions.filter(Exists(Override.objects.filter(agenda_item=OuterRef("agenda_item"))))

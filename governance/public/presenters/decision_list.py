"""The public register of decisions: which there are, filtered and in pages."""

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
# Where two officers agreed that one person does two duties on the item.
TWO_DUTIES = "two"
# As the databases and Python both read it.
_A_YEAR = "(?:19|20)[0-9][0-9]"


@dataclass(frozen=True, slots=True)
class Choice:
    value: str
    text: str


Choices: TypeAlias = dict[str, tuple[Choice, ...]]


@dataclass(frozen=True, slots=True)
class RegisterPage:
    """One page of the register, what it was filtered by, and what it could be filtered by."""

    decisions: tuple[Decision, ...]
    total: int
    # How many of them were decided, and not entered by mistake.
    made: int
    page: int
    pages: int
    chosen: dict[str, str]
    bodies: tuple[Choice, ...]
    outcomes: tuple[Choice, ...]
    years: tuple[Choice, ...]
    duties: tuple[Choice, ...]
    # Those taken in private, each with the title that anyone may read.
    in_part: tuple[tuple[Decision, str], ...]

    def address_of(self, page: int) -> str:
        chosen = {name: value for name, value in self.chosen.items() if value}
        return "?" + urlencode(chosen | {"page": str(page)})


def public_decisions() -> DecisionQuerySet:
    """All that anyone may see, with what its line and its page show."""
    return public_selectors.decisions_register().select_related("agenda_item__meeting")


def page(params: Mapping[str, str]) -> RegisterPage:
    """The page that `params` ask for. What is no body, outcome or year of the register finds nothing; a
    page that does not exist is the nearest that does."""
    choices = _choices()
    all_of_them = found(params, choices)
    shown = Paginator(all_of_them, PAGE_SIZE).get_page(params.get("page", 1))
    return RegisterPage(
        decisions=tuple(shown),
        total=shown.paginator.count,
        made=all_of_them.made().count(),
        page=shown.number,
        pages=shown.paginator.num_pages,
        chosen=_chosen(params),
        bodies=choices["body"],
        outcomes=choices["outcome"],
        years=choices["year"],
        duties=choices["duties"],
        in_part=tuple((each, exempt_information.safe_title(each)) for each in found_in_part(params, choices)),
    )


def found(params: Mapping[str, str], choices: Choices | None = None) -> DecisionQuerySet:
    """Every decision that `params` ask for, among the `choices` there are."""
    return _asked_for(public_decisions(), params, choices or _choices())


def found_in_part(params: Mapping[str, str], choices: Choices | None = None) -> DecisionQuerySet:
    """The same of those that were taken in private, of which anyone may read a part."""
    return _asked_for(Decision.objects.open_in_part(), params, choices or _choices())


def _asked_for(decisions: DecisionQuerySet, params: Mapping[str, str], choices: Choices) -> DecisionQuerySet:
    for name, value in _chosen(params).items():
        if value:
            known = value in {choice.value for choice in choices[name]}
            decisions = _narrowed(decisions, name, value) if known else decisions.none()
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


def _chosen(params: Mapping[str, str]) -> dict[str, str]:
    return {name: params.get(name, "") for name in FILTERS}


def _narrowed(decisions: DecisionQuerySet, name: str, value: str) -> DecisionQuerySet:
    match name, value:
        case "body", slug:
            return decisions.filter(body__slug=slug)
        case "outcome", outcome:
            return decisions.filter(outcome=outcome)
        case "duties", _:
            return _flagged(decisions)
        case _, "not-stated":
            return decisions.filter(decided_on=None).exclude(date_stated__regex=_A_YEAR)
    return decisions.filter(Q(decided_on__year=int(value)) | Q(decided_on=None, date_stated__contains=value))


def _bodies(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    deciding = Body.objects.filter(pk__in=decisions.order_by().values("body"))
    return tuple(Choice(body.slug, body.name) for body in deciding.order_by("name"))


def _outcomes(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    found = set(decisions.order_by().values_list("outcome", flat=True))
    return tuple(Choice(outcome.value, outcome.label) for outcome in Outcome if outcome in found)


def _years(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    """Of the days, and of what a source says instead of one, such as “June 2024”."""
    years = {str(day.year) for day in decisions.order_by().dates("decided_on", "year") if day}
    stated = set(decisions.filter(decided_on=None).order_by().values_list("date_stated", flat=True))
    years |= {year for said in stated for year in re.findall(_A_YEAR, said)}
    unstated = [Choice(NOT_STATED, "Not stated")] if any(not re.search(_A_YEAR, said) for said in stated) else []
    return (*(Choice(year, year) for year in sorted(years, reverse=True)), *unstated)


def _duties(decisions: DecisionQuerySet) -> tuple[Choice, ...]:
    return (Choice(TWO_DUTIES, "One person did two duties"),) if _flagged(decisions).exists() else ()


def _flagged(decisions: DecisionQuerySet) -> DecisionQuerySet:
    return decisions.filter(Exists(Override.objects.filter(agenda_item=OuterRef("agenda_item"))))

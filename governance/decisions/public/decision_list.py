"""Filter and paginate the public register of decisions."""

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import TypeAlias

from django.core.paginator import Paginator
from django.db.models import Exists, OuterRef, Q
from django.utils.http import urlencode

from governance.models import Body, Decision, Override
from governance.models.decisions.decision import LATEST_FIRST, DecisionQuerySet
from governance.rules import exempt_information
from governance.states import Outcome
from governance.ui.public import selectors as public_selectors
from governance.ui.public.cache import cache_as_public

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


@dataclass(frozen=True, slots=True)
class _Matches:
    """The IDs of the decisions that match the filters, latest first."""

    public: tuple[int, ...] = ()
    in_part: tuple[int, ...] = ()
    made: int = 0


def public_decisions() -> DecisionQuerySet:
    """Return the public decisions, with the related rows needed to show them."""
    return public_selectors.decisions_register().select_related("agenda_item__meeting")


def build_page(params: Mapping[str, str]) -> RegisterPage:
    """Return the requested page. An unknown filter value matches nothing, and an out-of-range page is clamped."""
    choices = _choices()
    chosen = _selected_filters(params)
    matches = _find_matches(**chosen) if _are_known(chosen, choices) else _Matches()
    # The two lists share one page number.
    shown = Paginator(range(max(len(matches.public), len(matches.in_part))), PAGE_SIZE).get_page(params.get("page", 1))
    rows = slice((shown.number - 1) * PAGE_SIZE, shown.number * PAGE_SIZE)
    in_part = Decision.records.open_in_part().filter(pk__in=matches.in_part[rows]) if matches.in_part else ()
    return RegisterPage(
        decisions=tuple(public_decisions().filter(pk__in=matches.public[rows])),
        total=len(matches.public),
        made=matches.made,
        page=shown.number,
        pages=shown.paginator.num_pages,
        chosen=chosen,
        bodies=choices["body"],
        outcomes=choices["outcome"],
        years=choices["year"],
        in_part=tuple((decision, exempt_information.safe_title(decision)) for decision in in_part),
    )


def filter_public(params: Mapping[str, str]) -> DecisionQuerySet:
    """Return the public decisions that match the filters in `params`."""
    return _apply_filters(public_decisions(), params)


def filter_partly_public(params: Mapping[str, str]) -> DecisionQuerySet:
    """Return the private decisions that have a public part and match the filters in `params`."""
    return _apply_filters(Decision.records.open_in_part().latest_versions().order_by(*LATEST_FIRST), params)


@cache_as_public
def _find_matches(**chosen: str) -> _Matches:
    public = tuple(filter_public(chosen).values_list("pk", flat=True))
    return _Matches(
        public=public,
        in_part=tuple(filter_partly_public(chosen).values_list("pk", flat=True)),
        made=Decision.records.filter(pk__in=public).exclude_voided().count(),
    )


def _apply_filters(decisions: DecisionQuerySet, params: Mapping[str, str]) -> DecisionQuerySet:
    decisions = decisions.exclude_text_corrections()
    chosen = _selected_filters(params)
    if not any(chosen.values()):  # the choices come from this unfiltered list
        return decisions
    if not _are_known(chosen, _choices()):
        return decisions.none()
    for name, value in chosen.items():
        if value:
            decisions = _apply_filter(decisions, name, value)
    return decisions


def _are_known(chosen: Mapping[str, str], choices: Choices) -> bool:
    return all(value in {choice.value for choice in choices[name]} for name, value in chosen.items() if value)


@cache_as_public
def _choices() -> Choices:
    matches = _find_matches(**_selected_filters({}))
    everything = Decision.records.filter(pk__in=matches.public + matches.in_part).annotate(has_override=_has_override())
    columns = ("body", "outcome", "current__original_date", "date_stated", "has_override")
    rows = list(everything.order_by().values(*columns).distinct())
    bodies = Body.objects.filter(pk__in={row["body"] for row in rows}).order_by("name")
    outcomes = {row["outcome"] for row in rows}
    has_override = any(row["has_override"] for row in rows)
    return {
        "body": tuple(Choice(body.slug, body.name) for body in bodies),
        "outcome": tuple(Choice(outcome.value, outcome.label) for outcome in Outcome if outcome in outcomes),
        "year": _years({str(row["current__original_date"] or row["date_stated"]) for row in rows}),
        "duties": (Choice(TWO_DUTIES, "One person held two roles"),) if has_override else (),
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
            return decisions.filter(_has_override())
        case _, "not-stated":
            return decisions.filter(current__original_date=None).exclude(date_stated__regex=_YEAR_PATTERN)
    return decisions.filter(
        Q(current__original_date__year=int(value)) | Q(current__original_date=None, date_stated__contains=value)
    )


def _years(dates: set[str]) -> tuple[Choice, ...]:
    """Return the years of the decision dates, including dates given only as text, such as “June 2024”."""
    years = {year for text in dates for year in re.findall(_YEAR_PATTERN, text)}
    unstated = [Choice(NOT_STATED, "Not stated")] if any(not re.search(_YEAR_PATTERN, text) for text in dates) else []
    return (*(Choice(year, year) for year in sorted(years, reverse=True)), *unstated)


def _has_override() -> Exists:
    return Exists(Override.objects.filter(agenda_item=OuterRef("agenda_item")))

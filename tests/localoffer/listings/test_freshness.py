"""Freshness statuses and review rules."""

from datetime import date, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from localoffer.listings.freshness import DEFAULT_RULE, Freshness, Rule, freshness, load_rules
from localoffer.models import Kind, ReviewRule, Service

TODAY = date(2026, 8, 31)
SHORT = Rule(days_to_due=30, days_to_overdue=60)


@pytest.mark.parametrize(
    ("days", "expected"),
    [
        (-15, Freshness.FRESH),  # a future date, from a wrong clock
        (0, Freshness.FRESH),
        (30, Freshness.FRESH),
        (31, Freshness.DUE),
        (60, Freshness.DUE),
        (61, Freshness.OVERDUE),
        (700_000, Freshness.OVERDUE),
    ],
)
def test_freshness_by_age(days: int, expected: Freshness) -> None:
    assert freshness(TODAY - timedelta(days=days), today=TODAY, rule=SHORT) == expected


def test_unconfirmed_and_flagged_statuses() -> None:
    assert freshness(None, today=TODAY, rule=SHORT) == Freshness.NEVER
    assert freshness(None, today=TODAY, rule=SHORT, is_flagged=True) == Freshness.FLAGGED
    assert freshness(TODAY, today=TODAY, rule=SHORT, is_flagged=True) == Freshness.FLAGGED


@given(st.dates(min_value=date(1900, 1, 1)), st.integers(0, 800))
def test_freshness_never_improves_with_time(confirmed_on: date, days: int) -> None:
    order = list(Freshness)
    first = freshness(confirmed_on, today=confirmed_on, rule=DEFAULT_RULE)
    later = freshness(
        confirmed_on, today=min(confirmed_on, date.max - timedelta(days)) + timedelta(days), rule=DEFAULT_RULE
    )

    assert order.index(first) <= order.index(later)


@given(st.integers(1, 400), st.integers(1, 400))
def test_due_and_overdue_boundaries(days_to_due: int, more: int) -> None:
    rule = Rule(days_to_due, days_to_due + more)

    for on, before, then in (
        (rule.due_on(TODAY), Freshness.FRESH, Freshness.DUE),
        (rule.overdue_on(TODAY), Freshness.DUE, Freshness.OVERDUE),
    ):
        assert freshness(TODAY, today=on - timedelta(1), rule=rule) == before
        assert freshness(TODAY, today=on, rule=rule) == then


def test_each_kind_has_its_own_rule(directory: None) -> None:
    ReviewRule.objects.filter(kind=Kind.EVENT).update(days_to_due=30, days_to_overdue=60)
    event, club = (
        Service.objects.create(name=str(kind), kind=kind, checked_on=TODAY - timedelta(days=90))
        for kind in (Kind.EVENT, Kind.ACTIVITY)
    )

    review_rules = load_rules()

    assert review_rules.freshness(event, today=TODAY) == Freshness.OVERDUE
    assert review_rules.freshness(club, today=TODAY) == Freshness.FRESH
    assert list(Service.objects.filter(review_rules.overdue(TODAY))) == [event]
    assert list(Service.objects.filter(review_rules.due(TODAY))) == [event]


def test_query_filters_agree_with_the_rule(directory: None) -> None:
    for days in (182, 183, 184, 365, 366):
        Service.objects.create(name=f"{days}", checked_on=TODAY - timedelta(days=days))
    review_rules = load_rules()

    for condition, expected in (
        (review_rules.overdue(TODAY), {Freshness.OVERDUE}),
        (review_rules.due(TODAY), {Freshness.DUE, Freshness.OVERDUE}),
    ):
        result = set(Service.objects.filter(condition))
        assert result == {
            item for item in Service.objects.all() if review_rules.freshness(item, today=TODAY) in expected
        }

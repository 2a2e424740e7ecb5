"""The verdict on a measure, for a plan that runs through 2021 and 2022."""

from datetime import date
from decimal import Decimal

import pytest

from governance.indicators.periods import list_periods
from governance.indicators.series import Point
from governance.models import Measure, PlanYear
from governance.plan.measures import build_trajectory

PLAN = PlanYear(first_day=date(2021, 1, 1), last_day=date(2022, 12, 31))
ALREADY_MET = "already met"


def trajectory(baseline=100, interim=200, target=220, direction="higher"):
    targets = [{"due_on": "2021-12-31", "value": interim}]
    measure = Measure(baseline=baseline, target=target, interim_targets=targets, direction=direction)
    return build_trajectory(measure, PLAN, "count")


def judge(value, month, as_at, cycle="quarterly", **measure):
    day = date.fromisoformat(f"{month}-01")
    point = Point(list_periods(cycle, day, day)[0], value and Decimal(value), str(value))
    return trajectory(**measure).judge(point, date.fromisoformat(f"{as_at}-15"))


@pytest.mark.parametrize(
    ("value", "month", "as_at", "label", "is_on_course"),
    [
        # 30 June is day 180 of 364, so the line is at 149.
        (149, "2021-06", "2021-07", "On course", True),
        (148, "2021-06", "2021-07", "Not on course", False),
        (199, "2021-12", "2022-01", "Not on course", False),
        (209, "2022-06", "2022-07", "Not on course", False),
        (230, "2022-06", "2022-07", "On course", True),
        (220, "2022-12", "2025-01", "Target met", True),
        (219, "2022-12", "2023-01", "Target missed", False),
        (220, "2022-12", "2022-11", "On course (provisional)", True),
        (300, "2020-12", "2021-01", "Too early to say", None),
        (300, "2020-12", "2021-10", "No recent figure", None),
        (300, "2021-03", "2021-10", "No recent figure", None),
        (300, "2022-09", "2023-01", "Target met (provisional)", True),
        (219, "2022-09", "2023-01", "Target missed (provisional)", False),
        (300, "2020-12", "2023-01", "No final figure", None),
        (None, "2022-09", "2023-01", "Not assessed", None),
        (None, "2021-06", "2021-07", "Not assessed", None),
    ],
)
def test_a_figure_is_judged_at_the_end_of_its_own_period(value, month, as_at, label, is_on_course):
    verdict = judge(value, month, as_at)

    assert (verdict.label, verdict.is_on_course) == (label, is_on_course)


def test_there_is_no_verdict_without_a_figure_or_a_direction():
    assert trajectory().judge(None, date(2021, 7, 1)).is_on_course is None
    assert judge(300, "2021-06", "2021-07", direction="").is_on_course is None


def test_a_target_that_passed_without_a_figure_is_mentioned():
    assert "no figure yet for the target due on 31 December 2021" in judge(180, "2021-09", "2022-01").reason


def test_years_that_straddle_the_plan_count_where_most_of_them_falls():
    assert judge(300, "2021-02", "2021-04", "financial years").label == "Too early to say"
    assert judge(219, "2022-08", "2023-01", "academic years").label == "Target missed"


def test_a_target_can_limit_a_rise():
    assert judge(140, "2021-06", "2021-07", direction="lower").is_on_course is True
    assert judge(160, "2021-06", "2021-07", direction="lower").is_on_course is False
    assert "limit the rise from 100" in trajectory(direction="lower").aim


def test_a_verdict_does_not_reveal_a_suppressed_baseline():
    assert judge(150, "2021-06", "2021-07", baseline=3).is_on_course is None
    assert judge(200, "2021-12", "2022-01", baseline=3).is_on_course is True


def quarter(value, month):
    day = date.fromisoformat(f"{month}-01")
    return Point(list_periods("quarterly", day, day)[0], value and Decimal(value), str(value))


def judge_wait(opening, latest, month="2021-03", as_at=date(2021, 4, 15), target=24):
    path = build_trajectory(Measure(baseline=28, target=target, direction="lower"), PLAN, "count")
    points = [quarter(opening, "2020-12"), quarter(latest, month)]
    return path.judge(points[-1], as_at, path.find_opening(points))


def test_a_figure_that_is_worse_than_when_the_plan_began_is_not_on_course():
    verdict = judge_wait(22, 26)

    assert (verdict.label, verdict.colour) == ("Getting worse", "red")
    assert "began at 22" in verdict.reason
    assert "approved baseline is 28" in verdict.reason
    assert f"The target of 24 was {ALREADY_MET}" in verdict.reason
    assert judge_wait(22, 22).label == "On course"


def test_a_rise_that_the_plan_allows_is_on_course():
    verdict = judge_wait(22, 26, target=40)

    assert verdict.label == "On course"
    assert ALREADY_MET not in verdict.reason


def test_a_target_that_is_met_from_a_better_start_says_so():
    verdict = judge_wait(22, 23, "2022-12", date(2023, 1, 15))

    assert verdict.label == "Target met"
    assert "worse than when the plan began" in verdict.reason


def test_a_suppressed_or_old_figure_is_not_the_opening_figure():
    assert trajectory().find_opening([quarter(90, "2020-09"), quarter(None, "2020-12")]) is None
    assert trajectory().find_opening([quarter(90, "2019-12")]) is None


def test_a_suppressed_target_gives_no_provisional_result_and_no_flag():
    verdict = judge_wait(0, 9, "2022-09", date(2023, 1, 15), target=3)

    assert verdict.is_on_course is None
    assert ALREADY_MET not in verdict.reason

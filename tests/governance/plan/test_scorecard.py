"""The scorecard's rows and page."""

from datetime import date

import pytest
from django.contrib.auth.models import Permission
from django.utils import timezone

from cms.repairs.indicators import set_default_questions, stop_judging_appeals
from governance.indicators import actions
from governance.indicators.selectors import get_series
from governance.meetings.admin.my_papers import PAPERS
from governance.models import Indicator, LedgerEntry
from governance.plan.actions import content
from governance.plan.scorecard import get_scorecard
from governance.reports.plan_sections import build_scorecard_tables
from search.models import LoadedTable
from tests.governance.indicators.tables import BY, ENGLAND, load, load_similar, row, set_council
from tests.governance.support import approval_rounds, plans
from tests.governance.support.officers import words

pytestmark = pytest.mark.django_db

RELEASED_ON = date(2025, 6, 26)


@pytest.fixture(autouse=True)
def council():
    set_council("E08000026")


def score(*rows, as_at=RELEASED_ON, **fields):
    load(*rows, published_on=RELEASED_ON, **fields)
    return get_scorecard(as_at).rows[0]


@pytest.mark.parametrize(
    ("direction", "latest", "expected"),
    [
        ("higher", 45.5, "Better: up 5.5 points"),
        ("lower", 45.5, "Worse: up 5.5 points"),
        ("lower", 39, "Better: down 1 point"),
        ("higher", 40, "No change"),
        ("", 45.5, "Up 5.5 points"),
    ],
)
def test_a_change_is_judged_only_with_a_direction(direction, latest, expected):
    result = score(row(2023, 40), row(2024, latest), unit="percent", direction=direction)

    assert str(result.change) == f"{expected} from 40% in 2023"


def test_counts_are_compared_by_growth():
    result = score(row(2023, 100), row(2024, 150), row(2023, 1000, ENGLAND), row(2024, 1100, ENGLAND))

    assert (result.change.amount, result.england) == ("Up 50.0%", "Up 10.0%")


@pytest.mark.parametrize(
    ("unit", "before", "after", "expected"),
    [
        ("number", 0.12104, 0.12391, "No change from 0.12"),
        ("number", 0.124, 0.126, "Worse: up 0.01 from 0.12"),
        ("count", 10000, 10001, "Worse: up less than 0.1% from 10,000"),
    ],
)
def test_a_change_is_between_the_figures_shown_and_is_never_up_zero(unit, before, after, expected):
    result = score(row(2023, before), row(2024, after), unit=unit, direction="lower")

    assert str(result.change) == f"{expected} in 2023"


@pytest.mark.parametrize("own_direction", ["", "lower"])
def test_a_change_is_judged_in_the_direction_that_the_plan_gives(own_direction):
    cast = approval_rounds.boards()
    plan = plans.draft_plan(cast)
    indicator, _ = load(row(2023, 10), row(2024, 20), direction=own_direction, published_on=RELEASED_ON)
    content.add_measure(priority=plan.priority, indicator=indicator, baseline=20, target=30, direction="higher", by=BY)
    approval_rounds.adopt(cast, plan.year.edition)

    rows = {result.indicator: result for result in get_scorecard(timezone.localdate()).rows}

    assert rows[indicator].judgement == "Better"


def test_similar_councils_are_compared_by_their_total_even_if_one_had_none():
    indicator = load_similar((0, 20), (10, 50), (90, 90), (100, 100), (800, 840))

    assert get_scorecard(RELEASED_ON).rows[0].similar_councils == "Up 10.0%"
    assert get_series(indicator).growth.table.rows[0] == ["2024", "150", "110"]


def test_an_average_has_as_many_decimal_places_as_the_figures_beside_it():
    indicator = load_similar(*[(0.04, 0.058), (0.04, 0.062)] * 3, own=(0.11, 0.09), unit="number")

    assert get_scorecard(RELEASED_ON).rows[0].similar_councils == "0.06"
    assert get_series(indicator).table.rows[0] == ["2024", "0.09", "0.06"]


def test_a_projection_has_as_many_decimal_places_as_its_readings():
    indicator, _ = load(row(2022, 0.02), row(2023, 0.04), row(2024, 0.06), unit="number", projection_years=1)

    assert get_series(indicator).projection.rows == [["2025", "0.08"]]


@pytest.mark.parametrize(
    ("rows", "change", "england"),
    [
        ([row(2024, 10), row(2024, 900, ENGLAND)], "No earlier figure", "No earlier figure"),
        ([row(2023, 3), row(2024, 10)], "Suppressed in 2023", "No figure"),
        ([row(2023, 10), row(2024, "x"), row(2024, "x", ENGLAND)], "No figure in 2024", "No figure"),
    ],
)
def test_a_cell_with_no_figure_says_why(client, rows, change, england):
    score(*rows)
    expected = (change, "Not set", "Too few figures", england)

    assert build_scorecard_tables(get_scorecard(RELEASED_ON))[0].rows[0][2:] == expected
    assert "{} Target {} Similar councils {} England {}".format(*expected) in words(client.get("/plan/indicators/"))


@pytest.mark.parametrize(("unit", "expected"), [("percent", "55% in 2023"), ("count", "Up 10.0% from 2022 to 2023")])
def test_a_comparison_for_another_period_names_it(unit, expected):
    result = score(row(2023, 40), row(2024, 45), row(2022, 50, ENGLAND), row(2023, 55, ENGLAND), unit=unit)

    assert result.england == expected


@pytest.mark.parametrize(
    ("values", "trend", "has_change"),
    [((9, 8, 7, 3), [], False), ((9, 8, 3, 7), ["7"], False), ((9, 3, 7, 8), ["7", "8"], True)],
)
def test_no_change_or_trend_touches_a_suppressed_figure(values, trend, has_change):
    result = score(*(row(2021 + number, value) for number, value in enumerate(values)))

    assert [point.text for point in result.trend] == trend
    assert bool(result.change) is has_change


def test_an_old_figure_is_marked():
    assert not score(row(2023, 10), row(2024, 20), direction="higher").is_old
    assert get_scorecard(RELEASED_ON).summary == "1 figure got better and none got worse."

    later = get_scorecard(date(2027, 6, 1))

    assert later.rows[0].is_old
    assert later.summary == "1 figure got better and none got worse. 1 figure may be out of date."


def test_a_figure_published_later_is_left_out():
    assert score(row(2023, 10), row(2024, 20), as_at=date(2025, 6, 25)).latest.text == "10"


def test_the_page_groups_public_indicators_by_question(client):
    load(row(2023, 10), row(2024, 20), slug="appeals", question="outcomes", direction="lower")
    load(row(2024, 30), slug="requests", question="demand")
    private, _ = load(row(2024, 40), slug="private")
    private.is_public = False
    actions.save_indicator(indicator=private, by=BY)

    page = words(client.get("/plan/indicators/"))

    assert page.index("How many need support?") < page.index("Requests") < page.index("Is support working?")
    assert "Worse Up 100.0% from 10 in 2023" in page
    assert "Private" not in page


def test_set_up_gives_an_older_site_the_defaults_and_keeps_a_choice():
    actions.save_indicator(indicator=Indicator(slug="ehc-plans-within-20-weeks", title="On time"), by=BY)
    actions.save_indicator(indicator=Indicator(slug="ehc-plans", title="Plans", question="money"), by=BY)

    set_default_questions()

    stored = {indicator.title: (indicator.question, indicator.direction) for indicator in Indicator.objects.all()}
    assert stored["On time"] == ("waiting", "higher")
    assert stored["Plans"] == ("money", "")


@pytest.mark.parametrize(("stored", "expected"), [("lower", ""), ("higher", "higher")])
def test_set_up_stops_judging_appeals_once_and_keeps_what_an_officer_changed(stored, expected):
    LoadedTable.objects.filter(name="appeals-verdict").delete()
    appeals = Indicator(slug="ehc-refusal-appeals", title="Appeals", definition="Ours", direction=stored)
    actions.save_indicator(indicator=appeals, by=BY)

    stop_judging_appeals()

    appeals.refresh_from_db()
    assert (appeals.direction, appeals.definition) == (expected, "Ours")
    assert LedgerEntry.objects.filter(action="indicator.updated").exists() is (stored != expected)
    appeals.direction = "lower"
    actions.save_indicator(indicator=appeals, by=BY)
    stop_judging_appeals()
    assert Indicator.objects.get(pk=appeals.pk).direction == "lower"


def test_set_up_explains_the_appeals_figure_if_its_definition_is_as_supplied():
    LoadedTable.objects.filter(name="appeals-verdict").delete()
    definition = (
        "Each calendar year’s requests for an education, health and care (EHC) needs assessment that went to the "
        "SEND tribunal."
    )
    actions.save_indicator(indicator=Indicator(slug="ehc-refusal-appeals", title="A", definition=definition), by=BY)

    stop_judging_appeals()

    assert "as councils report them" in Indicator.objects.get(slug="ehc-refusal-appeals").definition


def test_a_board_member_reaches_the_scorecard_from_the_home_page(client, django_user_model):
    member = django_user_model.objects.create_user("member", "member@example.org")
    member.user_permissions.set(Permission.objects.filter(codename__in=["access_admin", PAPERS.partition(".")[2]]))
    client.force_login(member)

    assert b'<a href="/plan/indicators/">Open the scorecard</a>' in client.get("/admin/").content

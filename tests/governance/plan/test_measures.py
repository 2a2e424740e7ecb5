"""A measure's targets in forms, snapshots and copies, and its figures in a closed round."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from governance.audit import integrity
from governance.core.ledger import chain
from governance.core.redaction.actions import withhold
from governance.exceptions import ActionError
from governance.indicators import actions, charts
from governance.indicators.periods import list_periods
from governance.models import LedgerPayload, Measure, Post, ReportingRound
from governance.models.hiding.reader import as_the_public
from governance.plan import measures
from governance.plan.actions import content, years
from governance.plan.public.views import list_plan_measures
from governance.plan.rounds.actions import rounds
from governance.privacy.actions import erase
from tests.errors import raises_code
from tests.factories.governance import council_officer
from tests.governance.indicators.tables import BY, load, row
from tests.governance.support import approval_rounds, plans


@pytest.fixture(scope="module")
def module_data(measured_plan_data):
    return measured_plan_data


@pytest.fixture
def measure(initial_data):
    return initial_data["measure"]


@pytest.fixture
def year(measure):
    return measure.priority.year


def report(measure, value):
    day = measure.priority.year.starts_on
    actions.save_figure(
        indicator=measure.indicator, period=list_periods("monthly", day, day)[0], value=Decimal(value), by=BY
    )


def freeze(year):
    end = year.starts_on + timedelta(days=29)
    round = ReportingRound(
        year=year, name="September", starts_on=year.starts_on, ends_on=end, due_on=end, closed_on=end
    )
    with chain.write_transaction():
        chain.save_with_entry(round, action="reportinground.created", by=BY)
        rounds.freeze_figures(round=round, by=BY)
    return round


def test_a_target_after_the_plan_is_refused(measure, year):
    late = Measure.serialize_targets([(year.ends_on + timedelta(days=1), 70)])

    with raises_code(ActionError, "target_outside_plan"):
        content.edit_item(item=measure, changes={"interim_targets": late}, by=BY)


def test_next_years_copy_moves_the_targets(cast, year):
    approval_rounds.adopt(cast, year.edition)
    later = years.start_next_plan(previous=year, by=cast.lead)

    [copy] = measures.list_measures(later)
    assert (copy.direction, copy.interim_targets) == ("higher", [{"due_on": f"{later.start_year}-12-31", "value": 40}])


def test_a_revised_edition_keeps_the_targets(cast, measure, year):
    approval_rounds.adopt(cast, year.edition)

    [copy] = measures.list_measures(years.start_revision(year=year, reason="New funding.", by=cast.lead))

    assert (copy.direction, copy.interim_targets) == ("higher", measure.interim_targets)


@pytest.mark.parametrize(("baseline", "is_zoomed"), [(88, True), (20, False)])
def test_a_chart_says_when_its_scale_does_not_start_at_zero(measure, year, baseline, is_zoomed):
    panel = charts.build_target_panel(measure.indicator, [], [(year.starts_on, baseline), (year.ends_on, 91)])

    assert (panel.starts_at_zero, bool(panel.note)) == (not is_zoomed, is_zoomed)


def test_frozen_figures_survive_edits_until_the_indicator_is_made_private(measure, year):
    round, indicator = freeze(year), measure.indicator
    report(measure, 10)
    indicator.title, indicator.unit = "Renamed", "percent"
    actions.save_indicator(indicator=indicator, by=BY)

    [frozen] = measures.for_round(round)[measure.priority_id]
    assert (frozen.title, frozen.latest, frozen.target, frozen.verdict.label) == ("Interns", "30", "60", "On course")
    assert measures.for_priority(measure.priority)[0].latest == "10% (local figure)"

    indicator.is_public = False
    actions.save_indicator(indicator=indicator, by=BY)
    assert measures.for_round(round) == {}


def test_redaction_and_erasure_reach_a_frozen_title_after_a_rename(measure, year):
    round, indicator = freeze(year), measure.indicator
    monitoring, protection = map(council_officer, (Post.MONITORING_OFFICER, Post.DATA_PROTECTION_OFFICER))
    indicator.title = "Renamed"
    actions.save_indicator(indicator=indicator, by=BY)

    withhold(subject=indicator, part="title", ground="personal", by=monitoring)
    with as_the_public():
        assert "Interns" not in measures.for_round(round)[measure.priority_id][0].description

    request = erase.request_erasure(subject=indicator, part="title", basis="court", reason="Ordered.", by=protection)
    erase.approve_erasure(request=request, by=monitoring)
    assert "Interns" not in measures.for_round(round, public=False)[measure.priority_id][0].description
    assert integrity.verify().problems == ()


def test_a_frozen_small_count_is_not_public_or_in_the_ledger(measure, year):
    report(measure, 3)
    round = freeze(year)

    shown = [measures.for_round(round, public=public)[measure.priority_id][0].latest for public in (True, False)]
    assert shown == ["Suppressed (local figure)", "3 (local figure)"]
    assert "September" not in LedgerPayload.objects.get(entry__action="roundfigures.created").canonical


def test_more_measures_need_no_more_queries(measure, year, django_assert_max_num_queries):
    with CaptureQueriesContext(connection) as before:
        measures.for_plan(year, public=False)
    other, _ = load(row(2024, 10))
    content.add_measure(priority=measure.priority, indicator=other, baseline=5, target=9, by=BY)

    with django_assert_max_num_queries(len(before)):
        assert len(measures.for_plan(year, public=False)[measure.priority_id]) == 2


def test_the_chart_is_public_only_while_the_plan_and_indicator_are(client, cast, measure, year):
    url = measures.for_priority(measure.priority)[0].chart_url
    assert client.get(url).status_code == 404

    approval_rounds.adopt(cast, year.edition)
    assert b'width="247.5pt"' in client.get(url).content
    assert b'width="472.5pt"' in client.get(f"{url}?wide").content

    measure.indicator.is_public = False
    actions.save_indicator(indicator=measure.indicator, by=BY)
    assert client.get(url).status_code == 404


def test_an_indicators_page_loads_only_the_plans_that_measure_it(cast, measure, year):
    def count_after_adopting(plan):
        approval_rounds.adopt(cast, plan.edition)
        with CaptureQueriesContext(connection) as queries:
            assert [listed for listed, _ in list_plan_measures(measure.indicator)] == [year]
        return sum('FROM "governance_measure"' in query["sql"] for query in queries)

    for_one = count_after_adopting(year)
    other = plans.start_three_year_plan(cast)
    content.add_action(priority=other.priorities.get(), title="Open a hub", due_on=other.ends_on, by=cast.lead)

    assert count_after_adopting(other) == for_one

"""A forecast is labelled, is never judged, and is private until it is published."""

from datetime import date
from decimal import Decimal

import pytest

from cms.repairs.indicators import mark_provisional_figures
from governance.audit import timeline
from governance.core.ledger import chain
from governance.core.ledger.visibility import PayloadFilter
from governance.exceptions import ActionError
from governance.indicators import actions, frozen, selectors
from governance.indicators.admin import home_tasks
from governance.indicators.charts import build_panels
from governance.indicators.periods import parse_period
from governance.models import LedgerEntry, Reading
from governance.plan.scorecard import get_scorecard
from search.models import LoadedTable
from tests.cms.launch.onboarding.support import finish_list
from tests.errors import raises_code
from tests.governance.indicators.tables import BY, load, row, set_council
from tests.governance.support import approval_rounds, officers
from tests.governance.support.plans import on_day

pytestmark = pytest.mark.django_db

TODAY = date(2081, 6, 1)
THIS_YEAR = parse_period("2081", "Calendar year")
PUBLIC_URLS = ["/plan/indicators/", *(f"/plan/indicators/plans{ending}" for ending in ("/", ".json", ".csv"))]


@pytest.fixture
def indicator():
    set_council("E08000026")
    with on_day(2081, 6, 1):
        yield load(row(2079, 100), row(2080, 110), direction="lower")[0]


def save(indicator, value=777, period=THIS_YEAR, **values):
    return actions.save_figure(indicator=indicator, period=period, value=Decimal(value), by=BY, **values)


def publish(reading):
    return actions.correct_reading(reading=reading, value=reading.value, publish=True, by=BY)


def read_public(client):
    return [client.get(url).content.decode() for url in PUBLIC_URLS]


def list_tasks(tasks):
    return [task.title for task in tasks]


def test_a_figure_for_a_period_that_has_not_ended_is_a_private_forecast(client, indicator):
    chart = build_panels(selectors.get_series(indicator))

    assert save(indicator).label == "private forecast"
    assert not any("777" in text for text in read_public(client))
    assert build_panels(selectors.get_series(indicator)) == chart


@pytest.mark.parametrize(("kind", "label"), [("forecast", "forecast"), ("so_far", "figure so far")])
def test_a_public_estimate_is_labelled_but_is_not_judged_or_frozen(client, indicator, kind, label):
    publish(save(indicator, kind=kind))

    scorecard, page, json, csv = read_public(client)
    assert f"777 ({label})" in scorecard
    assert page.count("777 (") == page.count(f"777 ({label})") == 3
    assert f'"value": 777, "kind": "{kind}"' in json
    assert csv.strip().endswith(kind)
    assert build_panels(selectors.get_series(indicator))[0].traces[-1].label == label.capitalize()
    assert str(get_scorecard(TODAY).rows[0].change) == "Worse: up 10.0% from 100 in 2079"
    assert "777" not in str(frozen.dump_series([indicator], TODAY))


def test_a_forecast_whose_period_has_ended_is_still_one_and_its_actual_is_due(indicator):
    save(indicator)

    assert selectors.periods_due(indicator, THIS_YEAR.start, THIS_YEAR.end) == [THIS_YEAR]
    assert list_tasks(home_tasks.actual_tasks(THIS_YEAR.end)) == []
    assert list_tasks(home_tasks.actual_tasks(date(2082, 1, 1))) == ["Enter the actual figure"]


@pytest.mark.parametrize("is_imported", [False, True])
@pytest.mark.parametrize("actual", [120, 777])
def test_an_actual_replaces_a_forecast_without_revealing_it(indicator, is_imported, actual):
    save(indicator, 888)
    save(indicator, 777)

    with on_day(2082, 2, 1):
        if is_imported:
            load(row(2081, actual))
        else:
            save(indicator, actual)

    latest = selectors.get_series(indicator).latest
    assert (latest.marked_text.split()[0], latest.revised_from) == (str(actual), "")
    earlier = selectors.load_series([indicator], published_by=TODAY)[indicator.pk]
    assert [cells[0] for cells in earlier.table.rows] == ["2080", "2079"]
    history = [line.why for line in timeline.of_record(indicator)]
    assert "Coventry, 2081: from 888 (private forecast) to 777 (private forecast)" in history


def test_a_ledger_export_withholds_every_entry_that_gives_a_private_forecast(indicator):
    start = LedgerEntry.objects.latest("seq").seq
    actions.delete_reading(reading=save(indicator), by=BY)
    save(indicator)
    save(indicator, kind="actual")

    entries = LedgerEntry.objects.filter(seq__gt=start)
    assert [PayloadFilter().ground_of(entry) for entry in entries] == ["Not published"] * 4


def test_a_ledger_export_withholds_the_actuals_of_a_private_indicator(indicator):
    save(indicator, kind="actual")
    entry = LedgerEntry.objects.latest("seq")
    assert PayloadFilter().ground_of(entry) is None

    with chain.write_transaction():
        indicator.is_public = False
        chain.save_with_entry(indicator, action="indicator.changed", by=BY)

    assert PayloadFilter().ground_of(entry) == "Not published"


@pytest.mark.everyday
def test_a_published_forecast_is_private_again_only_if_it_changes(indicator):
    publish(save(indicator))

    assert save(indicator).label == "forecast"
    assert save(indicator, 778).label == "private forecast"


def test_a_figure_sent_before_its_period_ended_is_a_forecast_however_late_it_is_reviewed(indicator):
    with on_day(2082, 2, 1):
        assert save(indicator, entered_on=TODAY).label == "private forecast"


def test_a_count_on_a_set_day_can_be_an_actual_but_not_before_its_period(indicator):
    assert save(indicator, kind="actual").label == ""
    assert save(indicator, 778).label == ""
    with raises_code(ActionError, "period_not_started"):
        save(indicator, period=THIS_YEAR.add_years(1), kind="so_far")


@pytest.mark.parametrize(
    ("year", "unit", "label"),
    [("208081", "count", ""), ("208182", "count", "private forecast"), ("208081", "pounds", "private forecast")],
)
def test_an_imported_count_is_an_actual_once_its_year_has_started(indicator, year, unit, label):
    imported, result = load(row(year, 50, identifier="Academic year"), slug="other", unit=unit)

    assert imported.readings.get().label == label
    assert ("1 saved as a private forecast" in str(result)) == bool(label)


def test_an_officer_enters_a_forecast_publishes_it_and_replaces_it(indicator):
    lead = officers.signed_in(approval_rounds.boards().lead)
    data = {"area": "E08000026", "year_type": "Calendar year", "period": "2081", "value": "777", "kind": ""}

    added = lead.post(f"/admin/indicators/{indicator.pk}/readings/add/", data, follow=True)
    assert "Reading added (private forecast)." in officers.words(added)

    reading = indicator.readings.get(period="2081")
    url = f"/admin/indicators/readings/{reading.pk}/edit/"
    form = lead.get(url).context["form"]
    assert (form["kind"].value(), form["publish"].value()) == ("forecast", False)
    lead.post(url, {"value": "777", "kind": "forecast", "publish": "on"})
    assert lead.get(url).context["form"]["publish"].value()

    replaced = lead.post(url, {"value": "120", "kind": "actual"}, follow=True)
    assert "from 777 (forecast) to 120" in officers.words(replaced)


@pytest.mark.everyday
def test_an_upgrade_marks_a_figure_for_a_running_period_as_provisional(client, indicator):
    save(indicator, kind="actual")
    save(indicator, 90, period=THIS_YEAR.add_years(-3))
    LoadedTable.objects.filter(name="provisional-figures").delete()

    mark_provisional_figures()

    assert [reading.period for reading in Reading.objects.filter(kind="provisional")] == ["2081"]
    assert "777 (provisional)" in read_public(client)[0]
    assert list_tasks(home_tasks.actual_tasks(TODAY)) == ["Say whether a figure is a forecast"]


def test_a_new_site_has_a_task_to_upload_the_national_figures(admin_client):
    actions.create_default_indicators(by=BY)
    lead = officers.signed_in(approval_rounds.boards().lead)
    assert "Upload the national figures" not in officers.words(lead.get("/admin/")), "the set-up list has this step"
    finish_list(admin_client)
    assert "Upload the national figures" in officers.words(lead.get("/admin/"))

    load(row(2024, 100), slug="ehc-plans")
    indicator = Reading.objects.get().indicator
    indicator.import_column = "ehcplans"
    actions.save_indicator(indicator=indicator, by=BY)

    assert "Upload the national figures" not in officers.words(lead.get("/admin/"))

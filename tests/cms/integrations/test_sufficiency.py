"""The Specialist places report, and adding its total to the indicator."""

from datetime import date

import pytest

from cms.integrations.sufficiency.actions import record_places
from cms.middleware.form_tickets import TICKET_FIELD
from cms.models import SiteSettings
from governance.exceptions import ActionError
from governance.models import Indicator, LedgerEntry, Reading
from localoffer.models import ImportPlan, Location, PlanState, SchoolImport, Service, Source, Status
from localoffer.models.imports import SCHOOLS_SOURCE
from localoffer.schools import sufficiency
from tests.accounts import signed_in
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.schools import make_school
from tests.governance.indicators.tables import BY, load, row
from tests.governance.support import approval_rounds, officers
from tests.localoffer.support.editors import form_of

REPORT = "/admin/reports/specialist-places/"
SHOWN = "162 places for 2026/27 Autumn term"


@pytest.fixture(scope="module")
def module_schools(module_db):
    SiteSettings.objects.update(council_area_code="E08000026")
    make_school("=Ash", type="special", needs=["ASD", "SLD"], specialist_places=100, specialist_pupils=110)
    make_school("Birch", type="special", specialist_places=50)
    make_school("Cedar", type="alternative_provision", base="sen_unit", specialist_pupils=30)
    make_school("Damson", type="mainstream_with_base", base="sen_unit", needs=["ASD"], specialist_places=12, specialist_pupils=0)  # fmt: skip
    make_school("Mainstream", capacity=400)
    make_school("Neighbour", authority="937", type="special", specialist_places=70)
    closed = make_school("Closed", type="special", specialist_places=80)
    day = date(2026, 10, 20)
    closed.sources.create(source=SCHOOLS_SOURCE, source_id="1", first_seen=day, last_seen=day, gone_on=day)
    Service.objects.filter(name="Birch").update(status=Status.INACTIVE)
    plan = ImportPlan.objects.create(source=Source.objects.create(name="Schools"), state=PlanState.APPLIED)
    SchoolImport.objects.create(plan=plan, authority="331", as_of=day, is_complete=True)


@pytest.fixture(autouse=True)
def school_import(module_schools, db):
    return SchoolImport.objects.get()


def test_pupils_are_compared_with_the_places_of_the_same_schools():
    schools = sufficiency.list_specialist_schools("331")

    rows = [*sufficiency.add_up_by_provision(schools), sufficiency.add_up(schools)]

    assert [(each.schools, each.places, each.compared_places, each.pupils, each.percent_full) for each in rows] == [
        (2, 150, 100, 110, 110),
        (1, 12, 12, 0, 0),
        (1, None, None, None, None),
        (4, 162, 112, 110, 98),
    ]


def test_needs_count_schools():
    counts = sufficiency.count_by_need(sufficiency.list_specialist_schools("331"))

    assert (counts["Autism"], counts["Visual impairment"], counts["No needs recorded"]) == ((2, 1), (0, 0), (2, 0))


def test_editor_reads_the_report_but_cannot_record():
    editor = signed_in("Editor")
    Location.objects.update(latitude=52.4, longitude=-1.5)

    response = editor.get(REPORT)
    editor.post(f"{REPORT}record/", {"shown": SHOWN})

    assert "Cedar (no figure for places)" in response.text
    assert "tile.openstreetmap.org" in response["Content-Security-Policy"]
    assert "<svg" in editor.get(f"{REPORT}chart.svg").text
    assert "Cedar (specialist places: not known, pupils: 30)" in editor.get(f"{REPORT}map.json").text
    assert ",'=Ash," in editor.get(f"{REPORT}schools.csv").text
    assert not Reading.objects.exists()


def test_pressing_the_button_twice_adds_one_dated_reading():
    officer = officers.signed_in(approval_rounds.boards().lead)
    assert "Add reading" in officer.get(REPORT).text
    form = form_of(officer, REPORT)
    del form[TICKET_FIELD]  # so that both requests reach the view, as from two tabs

    for _ in range(2):
        response = officer.post(f"{REPORT}record/", form, follow=True)

    reading = Reading.objects.get()
    assert (reading.value, reading.period, reading.indicator.is_public) == (162, "2026/27 Autumn term", False)
    assert "20 October 2026 (no figure for 1 school)" in reading.release
    assert LedgerEntry.objects.filter(action="indicator.reading_added").count() == 1
    assert response.status_code == 422
    assert "Add reading" not in officer.get(REPORT).text


def test_an_existing_indicator_keeps_its_type_of_year(school_import):
    indicator, _ = load(row(2024, 140), slug="specialist-places")

    reading = record_places(school_import=school_import, shown="162 places for 2026", by=BY)

    assert (reading.indicator, reading.period) == (indicator, "2026")


def test_a_refused_reading_creates_nothing(school_import):
    with raises_code(ActionError, "not_lead_or_clerk"):
        record_places(school_import=school_import, shown=SHOWN, by=making.person("Sam Member"))
    with raises_code(ActionError, "figures_changed"):
        record_places(school_import=school_import, shown=SHOWN.replace("162", "150"), by=BY)
    school_import.is_complete = False
    with raises_code(ActionError, "incomplete_import"):
        record_places(school_import=school_import, shown=SHOWN, by=BY)

    assert not Indicator.objects.filter(slug="specialist-places").exists()


def test_an_undone_import_leaves_nothing_to_report():
    ImportPlan.objects.update(state=PlanState.UNDONE)

    assert "not been imported" in signed_in("Editor").get(REPORT).text

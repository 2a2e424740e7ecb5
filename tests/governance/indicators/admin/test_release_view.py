"""One upload of the Department for Education's release."""

import io
from datetime import date
from zipfile import ZIP_DEFLATED, ZipFile

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from governance.indicators import actions, selectors
from governance.indicators.imports import dfe, release
from governance.indicators.imports.release import group_by_council
from governance.models import Indicator, Reading
from governance.plan.scorecard import get_scorecard
from governance.reports.plan_sections import describe_scorecard
from signpost.inputs.exceptions import UnreadableInputError
from tests.governance.indicators.tables import BY, INVENTED, build_release, row, set_council, table
from tests.governance.support import officers
from tests.governance.support.todo import get_tasks
from tests.published import find_published

pytestmark = pytest.mark.django_db

URL = "/admin/indicators/release/"


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


@pytest.fixture
def lead(cast, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    set_council("E08000026")
    return officers.signed_in(cast.lead)


def preview(client, content, **data):
    return client.post(URL, {"file": SimpleUploadedFile("download.zip", content), **data})


def confirm(client, response):
    return client.post(response.context["view"].action_url, {"confirm": response.context["choices"]}, follow=True)


def get_latest(slug):
    return [line.latest.text for line in selectors.get_series(Indicator.objects.get(slug=slug)).lines]


def edit(name, old, new):
    return {name: (INVENTED / name).read_bytes().replace(old, new)}


def test_one_upload_is_previewed_then_fills_every_indicator(lead):
    actions.create_default_indicators(by=BY)
    assert URL in lead.get("/admin/indicators/").text

    response = preview(lead, build_release(), published_on="2025-06-26")
    assert "Annual reviews decided on time 2024 55% 50% 3 new" in officers.words(response)
    assert not Reading.objects.exists()
    confirm(lead, response)

    assert Indicator.objects.count() == 9
    assert not Indicator.objects.filter(readings=None).exists()
    reading = Reading.objects.get(indicator__slug="ehc-plans", area_code="E08000026", period="2024/25")
    assert (reading.value, reading.published_on) == (1250, date(2025, 6, 26))
    assert reading.release == "Education, health and care plans, reporting year 2025"


def test_a_preview_opens_no_transaction(lead):
    with CaptureQueriesContext(connection) as queries:
        assert preview(lead, build_release()).context["preview"]

    assert [query["sql"] for query in queries if "SAVEPOINT" in query["sql"]] == []


def test_a_second_upload_previews_only_what_changed(lead):
    confirm(lead, preview(lead, build_release()))

    page = officers.words(preview(lead, build_release(edit("annual_reviews.csv", b",55", b",56"))))

    assert "0 new and 1 revised" in page
    assert "Coventry, 2024: from 55% to 56%" in page


@pytest.mark.parametrize("folder", ["", "Downloads/EHC plans (1)/data/", "release\\data\\"])
def test_the_release_can_be_zipped_again(folder):
    file = io.BytesIO(build_release(folder=folder))
    with ZipFile(file, "a", ZIP_DEFLATED) as archive:
        archive.writestr(f"__MACOSX/{folder}._caseload.csv", b"\0\5\26\7")
        archive.writestr(".DS_Store", b"\0\0\0\1Bud1")

    assert len(release.read_release(file).extracts) == 9


@pytest.mark.parametrize(
    ("content", "code"),
    [
        ((INVENTED / "caseload.csv").read_bytes(), "not_an_archive"),
        (build_release()[:-200], "bad_archive"),
        (build_release(folder="data/sen_"), "wrong_release"),
        (build_release({"last year/caseload.csv": b""}), "repeated_table"),
    ],
    ids=["one table", "cut short", "another release", "two releases"],
)
def test_the_wrong_file_changes_nothing_and_names_the_right_one(lead, content, code):
    with pytest.raises(UnreadableInputError) as raised:
        release.read_release(io.BytesIO(content))

    assert raised.value.code == code
    assert "education-health-and-care-plans" in str(preview(lead, content).context["form"].errors)
    assert not Reading.objects.exists()


@pytest.mark.parametrize(
    ("old", "new", "reason"),
    [
        (b",55", b",155", "between 0 and 100"),
        (b",55", b",lots", "“lots” is not a number"),
        (b"decsion", b"other", "has no column “pc_decsion_4weeks”"),
    ],
)
def test_an_unreadable_indicator_is_reported_and_the_rest_are_imported(lead, old, new, reason):
    response = preview(lead, build_release(edit("annual_reviews.csv", old, new)))

    assert "“Annual reviews decided on time” is left out" in officers.words(response)
    assert reason in officers.words(response)
    confirm(lead, response)
    assert Indicator.objects.exclude(readings=None).count() == 8


@pytest.mark.parametrize(("counts", "expected"), [("1,2", "33.3%"), ("0,0", "No figure"), ("7,no data", "No figure")])
def test_annual_reviews_are_worked_out_from_the_two_counts_of_the_2026_release(lead, counts, expected):
    reviews = table(
        row(2025, f"All reviews of EHC plans,All reviews of EHC plans,{counts}"),
        columns="breakdown_topic,breakdown,decision_4_weeks,decision_over_4_weeks",
    )

    confirm(lead, preview(lead, build_release({"annual_reviews.csv": reviews.getvalue()})))

    assert get_latest("ehc-reviews-on-time") == [expected]
    assert "pc_decsion_4weeks" in dfe.read_layout(reviews).columns


def test_a_footnote_that_names_the_council_is_shown_until_a_release_drops_it(lead, client):
    note = "Coventry and Derby sent their reviews late."
    guidance = f"Filename: annual_reviews.csv\r\n\r\nFootnotes:\r\n\r\n1. Luton sent none.\r\n2. {note}\r\n"
    confirm(lead, preview(lead, build_release({"data-guidance.txt": guidance})))
    call_command("import_indicator", INVENTED / "annual_reviews.csv", indicator="ehc-reviews-on-time")

    page = officers.words(client.get("/plan/indicators/"))
    assert "See note 1" in page.partition("Annual reviews decided on time")[2].partition("Target")[0]
    assert (page.count("See note"), page.count(note), page.count("Luton")) == (1, 1, 0)
    assert note in officers.words(client.get("/plan/indicators/ehc-reviews-on-time/"))
    assert note in describe_scorecard(get_scorecard(timezone.localdate()))

    confirm(lead, preview(lead, build_release({"data-guidance.txt": ""})))
    assert not get_scorecard(timezone.localdate()).footnotes


def test_a_footnote_names_a_council_only_by_its_whole_name():
    note = "North East Lincolnshire, North Yorkshire and Bristol sent no data."
    councils = ["Lincolnshire", "North East Lincolnshire", "York", "Bristol, City of"]

    found = group_by_council([note], councils)

    assert [council for council in councils if found[council]] == ["North East Lincolnshire", "Bristol, City of"]


def test_the_appeals_that_councils_report_get_no_verdict(lead):
    confirm(lead, preview(lead, build_release()))

    assert not Indicator.objects.get(slug="ehc-refusal-appeals").direction


def test_it_needs_an_officer_and_a_council_that_is_in_the_release(lead, cast):
    assert preview(officers.signed_in(cast.chair), build_release()).status_code == 403
    set_council("E07000222")
    assert "no figures for the area code E07000222" in officers.words(preview(lead, build_release()))
    set_council("")
    assert "area code is not set" in officers.words(lead.get(URL))


def test_the_lead_officer_is_asked_each_july_until_the_new_release_is_in(lead, cast):
    def is_asked(day):
        return URL in [task.url for task in get_tasks(cast.lead, on=day)]

    confirm(lead, preview(lead, build_release()))
    assert not is_asked(date(2026, 6, 30))
    assert is_asked(date(2026, 7, 1))

    confirm(lead, preview(lead, build_release(edit("requests.csv", b"2024,", b"2025,"))))
    assert not is_asked(date(2026, 7, 1))


@pytest.mark.release
def test_the_published_release_gives_the_published_figures(lead):
    content = find_published("dfe/education-health-and-care-plans_2025.zip").read_bytes()

    confirm(lead, preview(lead, content))

    assert get_latest("ehc-plans")[:3] == ["3,477", "66,710", "638,745"]
    assert get_latest("ehc-requests")[:3] == ["1,144", "16,161", "154,489"]
    assert get_latest("ehc-plans-within-20-weeks") == ["63.4%", "42.3%", "46.4%", "61.1%"]
    assert get_latest("ehc-reviews-on-time") == ["37%", "47.6%", "44.4%", "46.6%"]
    assert get_latest("ehc-refusal-appeals")[:3] == ["36", "527", "4,655"]
    assert get_latest("ehc-supported-internships")[:3] == ["40", "256", "2,673"]

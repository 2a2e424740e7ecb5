"""A workbook of services publishes what its author sees."""

import pytest

from localoffer.models import Location, Service
from tests.factories.workbooks import workbook
from tests.localoffer.support.feeds import run

pytestmark = pytest.mark.django_db
URL = "https://otter.example.org/"


@pytest.fixture
def load(tmp_path):
    def load(*rows, **formatting):
        (tmp_path / "clubs.xlsx").write_bytes(workbook(*rows, **formatting).read())
        return "\n".join(run("import_services", tmp_path / "clubs.xlsx")[0])

    return load


@pytest.mark.parametrize("headings", ["ID|Name", "Notes|Name", "import_id|name|import_id_reference"])
def test_hidden_row_is_named_and_is_neither_imported_nor_gone(load, headings):
    load(headings, "1|Shown", "2|Filtered", "3|Deleted")

    output = load(headings, "1|Shown", "2|Filtered", "4|Draft", hidden=[3, 4])

    assert "left out: 3 to 4." in output
    assert "0 added, 0 changed, 1 unchanged, 1 gone, 0 refused" in output


def test_hidden_session_is_neither_added_nor_removed(load):
    rows = ("Name|When", "Swim|Mon 4-5pm", "Swim|Thu 5-6pm")
    load(*rows, hidden=[3])
    assert Service.objects.get().schedules.count() == 1
    load(*rows)

    assert "row 3: listing: is not updated" in load(*rows, hidden=[2])
    assert Service.objects.get().schedules.count() == 2


@pytest.mark.parametrize(
    ("heading", "rows", "formatting"),
    [
        ("Confidential", ["Mon||Yes"], {"hidden": ["F"]}),
        ("Confidential", ["Mon||Yes"], {"crossed_out": ["F2"]}),
        ("Keep private?", ["Mon||Yes"], {"hidden": ["F"]}),
        ("Confidential", ["Mon"], {"hidden": ["B", "C"]}),
        ("Confidential", ["Mon|Yes"], {"merged": ["E2:F2"]}),
        ("Confidential", ["Mon||Yes", "Tue"], {"hidden": [2]}),
    ],
)
def test_hiding_or_merging_never_reveals_an_address(load, heading, rows, formatting):
    load("Name|Address|Postcode", "Acorn|1 Mill Lane|CV6 1AA")
    rows = [f"Acorn|1 Mill Lane|CV6 1AA|{row}" for row in rows]

    load(f"Name|Address|Postcode|Day|At home|{heading}", *rows, **formatting)

    assert Location.objects.get().mask_exact_address


def test_hidden_column_and_merged_subheading_are_named_and_not_published(load):
    output = load("Name|Email", "North area", "Swim|home@example.org", hidden=["B"], merged=["A2:B2"])

    assert list(Service.objects.values_list("name", "email")) == [("Swim", "")]
    assert "Email: this column is hidden" in output
    assert "row 2: skipped" in output


def test_links_are_used_or_named(load):
    links = {"A2": f"{URL}about", "B2": URL, "C2": "mailto:swim@example.org", "D2": f"{URL}book"}

    output = load("Name|Website|Email|Description", "Swim|Click here|Email us|Book here", links=links)

    assert list(Service.objects.values_list("name", "url", "email", "description")) == [
        ("Swim", URL, "swim@example.org", f"Book here ({URL}book)")
    ]
    assert f"row 2: Name: the link to {URL}about" in output

"""A column of Yes and No may say whether to publish its row."""

from io import BytesIO

import pytest

from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.run import import_services
from localoffer.imports.formats import csv_table
from localoffer.models import ImportPlan, Service, Source, Status
from tests.localoffer.imports.support import get_listing, import_csv, upload_file
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.django_db

TABLE = "Name,Show on website\nTeasel Football,TRUE\nBurdock Carers,FALSE\n"


def run(text):
    """Import as the command does, and return the warnings about drafts."""
    lines = []
    import_services(csv_table.rows(BytesIO(text.encode()), source="test", columns={}), source="test", warn=lines.append)
    return [line for line in lines if "draft" in line]


def published():
    return sorted(Service.objects.published().values_list("name", flat=True))


@pytest.mark.parametrize(
    ("heading", "public", "private"),
    [
        ("Show on website", "TRUE", "FALSE"),
        ("Consent to publish", "Yes", "No"),
        ("Live", "1", "0"),
        ("Hidden", "No", "Yes"),
    ],
)
def test_command_keeps_a_doubtful_row_as_a_draft(heading, public, private):
    text = f"Name,{heading}\nTeasel Football,{public}\nBurdock Carers,{private}\n"

    (warning,) = run(text)

    assert f"row 3: {heading}" in warning
    assert run(text) == []
    assert published() == ["Teasel Football"]


def test_later_imports_do_not_publish_the_draft():
    run("Name,Status,Live\nTeasel Football,Open,Yes\nBurdock Carers,Paused,No\n")
    run("Name,Status,Live\nTeasel Football,Open,Yes\n")
    run("Name,Status,Live\nTeasel Football,Open,Yes\nBurdock Carers,Open,No\n")

    assert get_listing("Burdock Carers").status == Status.INACTIVE


def test_existing_listing_stays_public():
    run("Name\nTeasel Football\nBurdock Carers\n")

    assert run(TABLE) == []
    assert published() == ["Burdock Carers", "Teasel Football"]


def test_new_row_of_an_existing_source_is_a_draft():
    run("Name\nTeasel Football\n")

    assert len(run(TABLE)) == 1
    assert published() == ["Teasel Football"]


@pytest.mark.parametrize(
    ("code", "expected"),
    [("publish", ["Teasel Football"]), ("withhold", ["Burdock Carers"]), ("", ["Burdock Carers", "Teasel Football"])],
)
def test_editor_is_asked_once(editor, code, expected):
    source = Source.objects.create(name="test")
    url = upload_file(editor, source, "clubs.csv", TABLE).request["PATH_INFO"]

    refused = editor.post(url, form_of(editor, url))
    editor.post(url, form_of(editor, url) | {"column-1": code})
    apply(plan=ImportPlan.objects.get(), by=None)

    assert refused.context["form"].has_error("column-1", "unanswered")
    assert published() == expected
    assert "No changes found" in upload_file(editor, source, "clubs.csv", TABLE).text


def test_blank_is_not_consent():
    import_csv("Name,Consent\nTeasel Football,Yes\nBurdock Carers,\n", {"Name": "name", "Consent": "publish"})

    assert published() == ["Teasel Football"]

"""The limits on a listings file's text and rows."""

from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from localoffer.imports.formats import csv_table
from localoffer.imports.forms import EditedSpreadsheetForm, NewImportForm
from localoffer.models import ImportPlan, RowKind, Service
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import MAX_LISTING_ROWS, MAX_LONG_TEXT
from tests.errors import raises_code
from tests.localoffer.imports.support import import_csv

pytestmark = pytest.mark.django_db


def build_sheet(rows):
    return b"Name,Description\n" + b"Chess club,Chess\n" * rows


def test_a_row_with_an_overlong_cell_is_refused():
    import_csv(f"Name,Description\nChess,{'c' * (MAX_LONG_TEXT + 1)}\nDrama,{'d' * MAX_LONG_TEXT}\n")

    assert [service.name for service in Service.objects.all()] == ["Drama"]
    assert "description: is longer than 50,000" in ImportPlan.objects.get().rows.get(kind=RowKind.REFUSED).reason


def test_rows_are_counted_before_any_is_read(monkeypatch):
    monkeypatch.delattr(csv_table, "EntryReader")
    csv_table.check_row_count(BytesIO(build_sheet(MAX_LISTING_ROWS)))

    with raises_code(UnreadableInputError, "too_many_rows"):
        next(csv_table.rows(BytesIO(build_sheet(MAX_LISTING_ROWS + 1)), source="table", columns={}))


@pytest.mark.parametrize("form_class", [NewImportForm, EditedSpreadsheetForm])
def test_a_long_sheet_is_refused_as_it_is_uploaded(form_class):
    upload = SimpleUploadedFile("listings.csv", build_sheet(MAX_LISTING_ROWS + 1))

    assert form_class({"source_name": "Clubs"}, {"file": upload}).has_error("file", "too_many_rows")

"""Reading a table of place names as people save it."""

import pytest
from django.core.exceptions import ValidationError

from search.areas.place_names import read_place_names
from tests.errors import raises_code
from tests.factories.workbooks import workbook


def test_names_are_tidied_and_ignored_columns_are_named(tmp_path):
    path, output = tmp_path / "places.csv", []
    path.write_text('Name,Postcode,Other names,Ward\nSpon\xa0End,cv1 3,"Spon\nThe  Butts",Sherbourne\n', "utf-8")

    (place,) = read_place_names(path, say=output.append)

    assert (place.name, place.other_names, place.postcode) == ("Spon End", ("Spon", "The Butts"), "CV1 3")
    assert output == ["Ignored columns in places.csv: “Ward”."]


def test_a_guessed_encoding_shows_its_accented_words(tmp_path):
    path = tmp_path / "places.csv"
    path.write_bytes("name,postcode\r\nSt Mary’s Green,CV1\r\n".encode("cp1252"))
    output = []

    read_place_names(path, say=output.append)

    (warning,) = output
    assert "Mary’s" in warning


def test_a_doubtful_encoding_is_refused(tmp_path):
    path = tmp_path / "places.csv"
    path.write_bytes("name,postcode\r\nCafé Green,CV1\r\n".encode("cp850"))

    with raises_code(ValidationError, "unreadable"):
        read_place_names(path)


@pytest.mark.parametrize(
    ("text", "code"), [("name,postcode\n", "empty"), ("name,postcode,Name\nStoke,CV2,Ball Hill\n", "repeated_column")]
)
def test_table_that_would_lose_names_is_rejected(tmp_path, text, code):
    path = tmp_path / "places.csv"
    path.write_text(text)

    with pytest.raises(ValidationError) as raised:
        read_place_names(path)

    assert raised.value.code == code


def test_a_filter_cannot_remove_place_names(tmp_path):
    (tmp_path / "places.xlsx").write_bytes(workbook("name|postcode", "Stoke|CV2", "Radford|CV6", hidden=[3]).read())

    with pytest.raises(ValidationError) as raised:
        read_place_names(tmp_path / "places.xlsx")

    assert raised.value.code == "hidden_rows"

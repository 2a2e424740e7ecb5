"""A file in another standard is refused by name, and a link to a call is not a venue."""

from io import BytesIO

import pytest

from localoffer.imports import sources
from localoffer.imports.formats import csv_table
from signpost.inputs.exceptions import UnreadableInputError


@pytest.mark.parametrize(
    ("name", "content", "described"),
    [
        ("events.ics", "BEGIN:VCALENDAR\nVERSION:2.0\nEND:VCALENDAR\n", "a calendar"),
        ("feed.xml", '<?xml version="1.0"?>\n<rss></rss>', "XML"),
        ("sessions.json", '{"next": "https://example.org/", "items": [{"id": "1"}]}', "an OpenActive feed"),
        ("places.json", '{"features": []}', "another kind of JSON"),
    ],
)
def test_the_message_names_the_formats_that_are_read(tmp_path, name, content, described):
    path = tmp_path / name
    path.write_text(content)

    with pytest.raises(UnreadableInputError, match=f"it is {described}, .* does not read. Use a CSV file"):
        list(sources.rows(str(path)))


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("cells", "is_online"),
    [
        ("https://meet.example.org/j/5550123,,", True),
        (",https://meet.example.org/j/5550124,", True),
        ("Zoom (link sent when you book),,", True),
        ("Zoom Play Centre,12 Mill Lane,CV6 1AA", False),
        ("Online (and at the library),,", False),
        (",https://maps.example.org/hall,", False),
    ],
)
def test_a_joining_link_means_online(cells, is_online):
    table = f"Name,Venue,Address,Postcode\nQuiz night,{cells}\n"

    [service] = csv_table.rows(BytesIO(table.encode()), source="table", columns={})

    assert (service.get("send", {}).get("delivery") == ["online"]) is is_online
    assert ("service_at_locations" in service) is not is_online

"""Links to directions."""

from urllib.parse import parse_qs, urlsplit

import pytest

from localoffer.listings.presenters.places import get_directions_url
from localoffer.models import Location, LocationType

HALL = {"name": "Quill Hall", "address_1": "1 Hall Street", "postal_code": "CV6 1AA"}
POINT = {"latitude": 52.4, "longitude": -1.5}


@pytest.mark.parametrize(
    ("values", "destination"),
    [
        (HALL | POINT, "1 Hall Street, CV6 1AA"),
        (HALL | POINT | {"address_1": ""}, "52.4,-1.5"),
        (HALL | {"address_1": ""}, "Quill Hall, CV6 1AA"),
        (HALL | {"address_1": "Unit 1 & 2\n#3"}, "Unit 1 & 2 #3, CV6 1AA"),
        (HALL | POINT | {"address_1": "Halton Road"}, "Quill Hall, Halton Road, CV6 1AA"),
        (HALL | {"address_1": "A45 London Road"}, "Quill Hall, A45 London Road, CV6 1AA"),
        (HALL | {"address_1": "Quill Hall, Halton Road"}, "Quill Hall, Halton Road, CV6 1AA"),
        (HALL | POINT | {"address_1": "Halton Road", "name": ""}, "52.4,-1.5"),
    ],
)
def test_the_destination_is_the_most_exact_that_is_known(values, destination):
    query = parse_qs(urlsplit(get_directions_url(Location(**values))).query)

    assert query["destination"] == [destination]


@pytest.mark.parametrize(
    "values",
    [
        HALL | POINT | {"mask_exact_address": True},
        HALL | {"location_type": LocationType.POSTAL},
        {"name": "Various venues", "city": "Coventry"},
    ],
)
def test_there_are_no_directions_to_a_private_or_vague_place(values):
    assert get_directions_url(Location(**values)) == ""

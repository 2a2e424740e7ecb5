"""The Open Referral UK API, in tests that import their own listings into an empty directory."""

import re
from uuid import uuid5

from django.db import connection
from django.test.utils import CaptureQueriesContext

from localoffer.imports.actions.run import import_services
from localoffer.models import Location
from search.models import Postcode
from tests.localoffer.support.council import at, key, needs
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.oruk_feed import FEED, get, names

REFUGE = {
    "name": "Larch House",
    "description": "Behind the bakery",
    "external_identifier": "10092008082",
    "external_identifier_type": "UPRN",
    "mask_exact_address": True,
}
LISTS = (
    "/services",
    "/services?minimal=true",
    "/services?search=club",
    "/services?modified_after=2026-01-01",
    "/service_at_locations",
    "/service_at_locations?full=true",
    "/organizations",
    "/organizations?full=true",
    "/organizations?full_service=true",
    "/taxonomies",
    "/taxonomy_terms",
)


def test_confidential_address_is_not_exposed(client, directory):
    Postcode.objects.create(code="CV61AA", latitude=52.428, longitude=-1.508)
    refuge = a_service("Refuge", service_at_locations=[at("CV6 1AA", 52.428123, -1.508456, **REFUGE)])
    import_services([refuge], source="test")

    text = "".join(client.get(f"{FEED}/{kind}?full=true").content.decode() for kind in ("services", "service_at_locations"))  # fmt: skip
    text = re.sub(r"T\d\d:\d\d:\d\d\.\d+Z", "", text)  # a time's seconds can look like a coordinate
    [place] = get(client, f"/services/{refuge['id']}")["service_at_locations"]

    location = Location.objects.get()
    assert location.postal_code == "CV6 1AA"
    assert place["location_id"] == place["location"]["id"]
    # A CSV location's ID is derived from its address, so it could confirm a guess.
    ids = (str(location.pk), str(uuid5(location.pk, "address")), key("address Larch House"))
    for secret in ("1AA", "Hall Street", "Larch", "bakery", "10092008082", "52.4", "1.50", *ids):
        assert secret not in text
    assert place["location"]["addresses"][0]["postal_code"] == "CV6"
    assert names(client, postcode="CV6 1AA", proximity=100_000) == set()


def test_query_count_is_constant(client, directory):
    def queries(count):
        rows = [
            a_service(
                f"Club {number}",
                organization={"id": key(f"org {number // 2}"), "name": f"Org {number // 2}"},
                attributes=needs("Autism"),
                service_at_locations=[at("CV6 1AA", 52.4, -1.5, f"Hall {number}")],
            )
            for number in range(count)
        ]
        import_services(rows, source="test")
        counts = {}
        for path in LISTS:
            with CaptureQueriesContext(connection) as captured:
                assert client.get(FEED + path).json()["contents"]
            counts[path] = len(captured)
        return counts

    queries(1)  # the first listing to be read also loads the vocabularies
    assert queries(2) == queries(50)

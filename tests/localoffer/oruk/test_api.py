"""The Open Referral UK API: filters, privacy, caching and errors."""

import json
from datetime import date, timedelta

import pytest
from django.test import Client

from localoffer.imports.actions.run import import_services
from localoffer.imports.formats.oruk.service import listing as read_listing
from localoffer.imports.term_mapping import Terms
from localoffer.models import AccessFact, Schedule, Service
from localoffer.oruk.last_modified import latest_change
from localoffer.taxonomy.identifiers import taxonomy_id, term_id
from search.models import Postcode
from tests.localoffer.support.council import access_term, at, key, needs, topics
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.oruk_feed import FEED, get, get_all_items, names

LISTINGS = [
    a_service(
        "Saturday swimming",
        organization={"id": key("Quill Trust"), "name": "Quill Trust", "website": "https://quill.example.org"},
        minimum_age=5,
        maximum_age=11,
        attributes=needs("Autism") + topics("Things to do"),
        schedules=[{"id": key("sa"), "freq": "WEEKLY", "byday": "SA", "opens_at": "10:00", "closes_at": "12:00"}],
        cost_options=[{"id": key("free"), "option": "Child", "amount": 0}],
        service_at_locations=[at("CV6 1AA", 52.428, -1.508, "Quill Pool")],
    ),
    a_service(
        "Fair day",
        minimum_age=8,
        service_areas=[{"id": key("area"), "name": "Leeds"}],
        service_at_locations=[
            at("CV1 5LP", 52.409, -1.505, "Town baths")
            | {"schedules": [{"id": key("fair"), "valid_from": "2026-11-30", "valid_to": "2026-11-30", "opens_at": "18:00", "closes_at": "20:00"}]}
        ],
    ),
    a_service("Advice line", description="Ring about swimming.", attributes=needs("ADHD"), send={"reach": "national"}),
    a_service("Closed pool", status="temporarily closed"),
    a_service("Suspended club", status="inactive", organization={"id": key("Gone"), "name": "Gone"}, service_at_locations=[at("CV6 1AA", 52.4, -1.5, "Gone hall")]),
]  # fmt: skip


@pytest.fixture(scope="module")
def module_feed(module_db):
    Postcode.objects.create(code="CV61AA", latitude=52.428, longitude=-1.508)
    assert import_services(LISTINGS, source="test").refused == 0


@pytest.fixture
def feed(module_feed, db):
    """The listings above. Later tests of this module see them too."""


@pytest.mark.usefixtures("feed")
@pytest.mark.parametrize(
    ("params", "expected"),
    [
        ({}, {"Saturday swimming", "Fair day", "Advice line", "Closed pool"}),
        ({"search": "swimming"}, {"Saturday swimming", "Advice line"}),
        ({"search": "quill SWIMMING"}, {"Saturday swimming"}),
        ({"minimum_age": 6}, {"Fair day"}),
        ({"maximum_age": 11}, {"Saturday swimming"}),
        ({"minimum_age": 5, "maximum_age": 10}, set()),
        ({"day": "SA"}, {"Saturday swimming"}),
        ({"day": "monday"}, {"Fair day"}),
        ({"day": "SA", "start_time": "11:00"}, set()),
        ({"start_time": "10:00", "end_time": "12:00:00"}, {"Saturday swimming"}),
        ({"taxonomy_id": str(taxonomy_id("need"))}, {"Saturday swimming", "Advice line"}),
        ({"taxonomy_term_id": str(term_id("need", "adhd"))}, {"Advice line"}),
        ({"taxonomy_term_id": key("no term of ours")}, set()),
        ({"organization_id": key("Quill Trust")}, {"Saturday swimming"}),
        ({"organization_id": key("Advice line")}, {"Advice line"}),
        ({"postcode": "cv6 1aa"}, {"Saturday swimming", "Advice line", "Closed pool"}),
        ({"postcode": "CV6 1AA", "proximity": 500}, {"Saturday swimming"}),
        ({"postcode": "CV6 1AA", "proximity": 5000}, {"Saturday swimming", "Fair day"}),
    ],
)
def test_service_filters(client, params, expected):
    assert names(client, **params) == expected


@pytest.mark.usefixtures("feed")
@pytest.mark.parametrize(
    ("params", "expected"),
    [
        ({}, {"Saturday swimming", "Fair day"}),
        ({"day": "SA"}, {"Saturday swimming"}),
        ({"day": "MO", "search": "fair"}, {"Fair day"}),
        ({"postcode": "CV6 1AA", "proximity": 500}, {"Saturday swimming"}),
        ({"postcode": "CV6 1AA"}, {"Saturday swimming"}),
    ],
)
def test_service_at_location_filters(client, params, expected):
    assert names(client, "/service_at_locations", **params) == expected


@pytest.mark.usefixtures("feed")
def test_non_public_records_are_not_exposed(client):
    hidden = next(row for row in LISTINGS if row["name"] == "Suspended club")
    place = hidden["service_at_locations"][0]["id"]

    text = "".join(client.get(f"{FEED}/{kind}?full=true").content.decode() for kind in ("services", "organizations", "service_at_locations"))  # fmt: skip

    assert "Suspended" not in text
    assert "Gone" not in text
    for path in (f"/services/{hidden['id']}", f"/organizations/{key('Gone')}", f"/service_at_locations/{place}"):
        assert "error" in get(client, path, status=404)


@pytest.mark.usefixtures("feed")
def test_listing_without_organisation_gets_a_placeholder(client):
    listing = next(item for item in get_all_items(client, "/services") if item["name"] == "Advice line")

    organisation = get(client, f"/organizations/{listing['organization_id']}")

    assert listing["organization"] == {"id": listing["id"], "name": "Advice line", "description": "Advice line"}
    assert [item["name"] for item in organisation["services"]] == ["Advice line"]
    assert names(client, "/organizations") == {"Quill Trust", "Fair day", "Advice line", "Closed pool"}


@pytest.mark.usefixtures("feed")
def test_waiting_text_is_exported_and_stripped_on_import(client, settings):
    settings.TODAY = date(2026, 11, 24)
    full = Service.objects.first()
    full.wait_time, full.waiting_open, full.waiting_weeks, full.waiting_as_of = "Ask Jo.", False, 12, date(2026, 11, 3)
    full.save()

    data = get(client, f"/services/{full.pk}")
    assert data["wait_time"] == "Ask Jo.\nFull, with a wait of about 12 weeks (as of 3 November 2026)"
    assert read_listing(data, terms=Terms(source="us"), source="us").values["wait_time"] == "Ask Jo."
    data["wait_time"] = data["wait_time"].removeprefix("Ask Jo.\n")
    assert "wait_time" not in read_listing(data, terms=Terms(source="us"), source="us").values


@pytest.mark.usefixtures("feed")
def test_cancellations_and_access_points_are_exported_as_text(client):
    listing = Service.objects.filter(places__isnull=False).first()
    Schedule.objects.create(
        service=listing,
        freq="WEEKLY",
        byday="SA",
        season="term_time",
        except_dates=["2027-01-09"],
        notes="Ring the bell.",
    )
    AccessFact.objects.create(
        location=listing.places.first().location,
        point=access_term("parking_blue_badge"),
        answer="yes",
        description="Two at the front.",
    )

    data = get(client, f"/services/{listing.pk}")

    assert "Ring the bell.\nIn term time only. Not on 9 January 2027." in [
        item.get("notes") for item in data["schedules"]
    ]
    facts = [fact for at in data["service_at_locations"] for fact in at["location"].get("accessibility", ())]
    assert ("Two at the front.", "Blue Badge parking: yes") in [
        (item.get("description"), item["details"]) for item in facts
    ]


@pytest.mark.usefixtures("feed")
def test_modified_after_includes_changes_to_related_rows(client):
    listing = Service.objects.get(name="Saturday swimming")
    last = max(item["last_modified"] for item in get_all_items(client, "/services"))
    later = latest_change() + timedelta(microseconds=1)
    assert names(client, modified_after=later.isoformat()) == set()

    location = listing.places.get().location
    location.description = "Round the back"
    location.save()

    assert names(client, modified_after=later.isoformat()) == {"Saturday swimming"}
    changed = get(client, f"/services/{listing.pk}")["last_modified"]
    assert changed > last
    assert names(client, modified_after=changed) == {"Saturday swimming"}
    [minimal] = get(client, "/services", minimal="true", modified_after=changed)["contents"]
    assert minimal == {"id": str(listing.pk), "modified_date": changed, "last_modified": changed}


@pytest.mark.usefixtures("feed")
def test_modified_after_includes_newly_masked_sibling_listings(client):
    listing = Service.objects.get(name="Saturday swimming")
    location = listing.places.get().location
    Service.objects.create(
        name="Lessons", organization=listing.organization, description=f"Start at {location.postal_code}"
    )
    later = latest_change() + timedelta(microseconds=1)

    location.mask_exact_address = True
    location.save()

    assert {"Saturday swimming", "Lessons"} <= names(client, modified_after=later.isoformat())
    [lessons] = get(client, "/services", search="Lessons")["contents"]
    assert location.postal_code not in str(lessons)
    assert lessons["last_modified"] >= later.isoformat()[:26]


@pytest.mark.usefixtures("feed")
def test_modified_after_includes_renamed_terms(client):
    term = Service.objects.get(name="Saturday swimming").terms.first().term
    later = latest_change() + timedelta(microseconds=1)

    term.name = "Another name"
    term.save()

    expected = set(Service.objects.published().filter(terms__term=term).values_list("name", flat=True))
    assert names(client, modified_after=later.isoformat()) == expected


@pytest.mark.usefixtures("feed")
@pytest.mark.parametrize("how", [{"format": "ndjson"}, {"headers": {"accept": "application/x-ndjson"}}])
def test_ndjson_streams_every_service(client, how):
    headers = how.get("headers", {})
    response = client.get(f"{FEED}/services", {k: v for k, v in how.items() if k != "headers"}, headers=headers)

    lines = b"".join(response.streaming_content).splitlines()

    assert response.headers["Content-Type"] == "application/x-ndjson"
    assert [json.loads(line) for line in lines] == get_all_items(client, "/services")


@pytest.mark.usefixtures("feed")
@pytest.mark.parametrize(
    ("parameter", "value"),
    [
        ("page", "0"), ("page", "-1"), ("page", "two"), ("page", "9" * 40), ("per_page", "0"), ("per_page", "501"),
        ("minimum_age", "five"), ("minimum_age", "nan"), ("modified_after", "yesterday"), ("modified_after", "2026-02-30"),
        ("taxonomy_term_id", "autism"), ("organization_id", "1"), ("day", "X"), ("start_time", "25:00"),
        ("format", "xml"), ("full", "perhaps"), ("postcode", "ZZ1 1ZZ"), ("proximity", "100"), ("search", "a" * 300),
        ("search", "\x00"),
    ],
)  # fmt: skip
def test_invalid_parameter_returns_400(client, parameter, value):
    response = client.get(f"{FEED}/services", {parameter: value})

    assert response.status_code == 400
    assert response.json()["parameter"] == parameter
    assert response.json()["error"].startswith("Use ")
    assert response.headers["Access-Control-Allow-Origin"] == "*"


@pytest.mark.usefixtures("feed")
def test_page_past_the_end_is_empty_with_correct_totals(client):
    assert get(client, "/services", page=9, per_page=3) == {
        "total_items": 4, "total_pages": 2, "page_number": 9, "size": 0,
        "first_page": False, "last_page": True, "empty": True, "contents": [],
    }  # fmt: skip


@pytest.mark.usefixtures("feed")
@pytest.mark.parametrize(
    "path", ["", "/", "/services", "/services?format=ndjson", "/taxonomies", "/openapi.json", "/send.schema.json"]
)
def test_matching_etag_returns_304(client, path):
    first = client.get(FEED + path)

    again = client.get(FEED + path, headers={"if-none-match": first.headers["ETag"]})

    assert (again.status_code, again.content) == (304, b"")
    assert again.headers["Access-Control-Allow-Origin"] == "*"


@pytest.mark.usefixtures("feed")
@pytest.mark.parametrize("form", ["json", "ndjson"])
def test_change_invalidates_etag(client, form):
    first = client.get(f"{FEED}/services", {"format": form})
    since = {"if-modified-since": first.headers["Last-Modified"]}
    unchanged = client.get(f"{FEED}/services", {"format": form}, headers=since)
    listing = Service.objects.get(name="Fair day")
    listing.status = "inactive"
    listing.save()

    second = client.get(f"{FEED}/services", {"format": form}, headers={"if-none-match": first.headers["ETag"]})

    assert unchanged.status_code == 304
    assert second.status_code == 200
    assert "Fair day" not in second.getvalue().decode()


@pytest.mark.everyday
def test_api_is_read_only(client, directory):
    preflight = client.options(f"{FEED}/services", headers={"access-control-request-method": "GET"})

    assert preflight.status_code == 204
    assert "If-None-Match" in preflight.headers["Access-Control-Allow-Headers"]
    response = Client(enforce_csrf_checks=True).post(f"{FEED}/services")
    assert (response.status_code, response.json()["error"]) == (405, "This API is read-only. Use GET.")
    assert client.head(f"{FEED}/services").status_code == 200


def test_unknown_url_points_to_openapi_description(client, directory):
    for path in ("/services/", "/nothing", "/services/7"):
        assert "openapi.json" in get(client, path, status=404)["error"]


@pytest.mark.everyday
@pytest.mark.usefixtures("feed")
def test_terms_are_a_tree(client):
    tops = get(client, "/taxonomy_terms", taxonomy_id=str(taxonomy_id("need")), top_only="true")["contents"]
    below = get(client, "/taxonomy_terms", parent_id=str(term_id("need", "cognition-and-learning")))["contents"]

    assert "Cognition and learning" in {term["name"] for term in tops}
    assert "Dyslexia, dyspraxia and dyscalculia" in {term["name"] for term in below}
    assert names(client, "/taxonomies") == {"SEND needs", "Topics"}

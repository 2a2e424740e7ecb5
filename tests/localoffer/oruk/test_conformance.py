"""Check the demo data's whole feed against Open Referral UK 3.0, including rules that its validator does not check."""

import json
import re
from datetime import date, datetime

import pytest
from django.test import Client
from jsonschema import Draft202012Validator, FormatChecker

from localoffer.imports.actions.run import import_services
from localoffer.models import Contact, Service
from signpost.settable_clock import today
from tests.conftest import fresh_copy
from tests.localoffer.support.oruk_feed import FEED, get, get_all_items, nested, pages, schema_errors

KINDS = {
    "services": "service",
    "service_at_locations": "service_at_location",
    "organizations": "organization",
    "taxonomies": "taxonomy",
    "taxonomy_terms": "taxonomy_term",
}
LINKS = {
    "organization_id": "organizations",
    "parent_organization_id": "organizations",
    "taxonomy_term_id": "taxonomy_terms",
    "parent_id": "taxonomy_terms",
    "taxonomy_id": "taxonomies",
    "service_id": "services",
    "service_at_location_id": "service_at_locations",
}
DAYS = {"valid_from", "valid_to", "dtstart", "assured_date", "on", "as_of", "checked_on"}


@pytest.fixture(scope="module")
def whole_feed(django_db_setup, demonstration_template, django_db_blocker):
    """The demo's lists and details by kind, and its number of published services."""
    client = Client()
    with fresh_copy(demonstration_template, django_db_blocker):
        lists = {kind: get_all_items(client, f"/{kind}", per_page=25, full="true") for kind in KINDS}
        details = {kind: [get(client, f"/{kind}/{item['id']}") for item in items] for kind, items in lists.items()}
        return lists, details, Service.objects.published().count()


@pytest.mark.parametrize("kind", KINDS)
def test_every_list_and_detail_matches_the_standards_schema(whole_feed, kind):
    lists, details, _ = whole_feed

    assert [problem for value in (*lists[kind], *details[kind]) for problem in schema_errors(KINDS[kind], value)] == []


def test_every_list_and_detail_is_complete_and_linked(whole_feed):
    lists, details, published = whole_feed

    problems = [
        problem
        for kind in KINDS
        for value in (*lists[kind], *details[kind])
        for problem in _extra_problems(kind, value)
    ]
    ids = {kind: {item["id"] for item in items} for kind, items in lists.items()}
    dangling = {
        (path, value)
        for items in details.values()
        for item in items
        for path, value in nested(item)
        if (leads_to := LINKS.get(path.rsplit(".", 1)[-1])) and value not in ids[leads_to]
    }
    assert len(lists["services"]) == published > 50
    assert all(lists.values())
    assert problems == []
    assert dangling == set()
    assert all(len(ids[kind]) == len(lists[kind]) for kind in KINDS)


def _extra_problems(kind, value):
    """Yield problems that the validator misses: empty values, bad dates and times, and missing fields."""
    for path, inner in nested(value):
        key = path.rsplit(".", 1)[-1]
        where = f"{kind} {value['id']}{path}: {inner!r}"
        if (
            inner is None
            or inner in ([], {})
            or (inner == "" and key not in ("address_1", "state_province", "postal_code"))
        ):
            yield f"nothing in {where}"
        if key in DAYS and date.fromisoformat(inner).isoformat() != inner:
            yield f"no day in {where}"
        if key in ("opens_at", "closes_at") and not re.fullmatch(r"([01]\d|2[0-3]):[0-5]\d", inner):
            yield f"no time in {where}"
        if key == "last_modified" and datetime.fromisoformat(inner).tzinfo is None:
            yield f"no zone in {where}"
    if kind == "services" and not {"organization_id", "last_modified", "organization"} <= value.keys():
        yield f"something missing in {value['id']}"


@pytest.mark.usefixtures("demonstration")
@pytest.mark.parametrize("kind", KINDS)
def test_page_envelopes_are_accurate(client, kind):
    all_pages = list(pages(client, f"/{kind}", per_page=40))

    total = sum(len(page["contents"]) for page in all_pages)
    for number, page in enumerate(all_pages, start=1):
        assert {key: value for key, value in page.items() if key not in ("contents", "demonstration")} == {
            "total_items": total,
            "total_pages": len(all_pages),
            "page_number": number,
            "size": len(page["contents"]),
            "first_page": number == 1,
            "last_page": number == len(all_pages),
            "empty": False,
        }
    assert len({item["id"] for page in all_pages for item in page["contents"]}) == total


@pytest.mark.usefixtures("demonstration")
def test_summary_list_conforms(client):
    for service in get_all_items(client, "/services", full="false"):
        assert schema_errors("service_list", service) == []


@pytest.mark.usefixtures("demonstration")
def test_summary_list_leaves_out_the_details(client):
    for service in get_all_items(client, "/services", full="false"):
        assert not {"schedules", "service_at_locations", "attributes"} & service.keys()


@pytest.mark.usefixtures("demonstration")
def test_send_conforms_to_published_schema(client):
    url = get(client)["send"]["schema_url"]
    published = client.get("/" + url.split("/", 3)[3]).json()
    Draft202012Validator.check_schema(published)
    check = Draft202012Validator(published, format_checker=FormatChecker())

    problems = [error.message for service in get_all_items(client, "/services") for error in check.iter_errors(service)]

    assert problems == []
    assert list(check.iter_errors({"send": {"kind": "circus"}}))
    assert list(check.iter_errors({"service_at_locations": [{"location": {"send": {"unheard": 1}}}]}))


@pytest.mark.usefixtures("demonstration")
def test_root_links_to_openapi_for_every_path(client):
    about = get(client, "/")
    described = client.get("/" + about["openapi_url"].split("/", 3)[3]).json()

    assert about == get(client)
    assert {"version", "profile", "openapi_url"} <= about.keys()
    assert {f"/{kind}" for kind in KINDS} | {f"/{kind}/{{id}}" for kind in KINDS} | {"/"} == described["paths"].keys()
    named = {ref["$ref"].rsplit("/", 1)[-1] for ref in described["paths"]["/services"]["get"]["parameters"]}
    assert {"taxonomy_term_id", "modified_after", "minimal", "day", "organization_id"} <= named


@pytest.mark.usefixtures("demonstration")
def test_demo_data_is_marked(client):
    marks = [get(client, path)["demonstration"] for path in ("", "/services", "/taxonomies")]
    lines = b"".join(client.get(f"{FEED}/services", {"format": "ndjson"}).streaming_content).splitlines()

    assert all(mark.startswith("Demonstration") for mark in marks)
    assert len(lines) == Service.objects.published().count()
    assert all(json.loads(line)["demonstration"] == marks[0] for line in lines)


@pytest.mark.release
def test_feed_round_trips_through_an_empty_site(client, demonstration, empty_site_template, django_db_blocker):
    exported, output = get_all_items(client, "/services", per_page=100), []

    with fresh_copy(empty_site_template, django_db_blocker):
        outcome = import_services(exported, source="their feed", say=output.append)
        # Consent does not transfer with a feed, so an editor records it again.
        Contact.objects.filter(is_personal=True).update(agreed_on=today(), agreed_with="they, by phone")
        again = get_all_items(client, "/services", per_page=100)

    assert (outcome.added, outcome.refused, output) == (len(exported), 0, [])
    assert [_without_site_specific_values(service) for service in again] == [
        _without_site_specific_values(service) for service in exported
    ]


def _without_site_specific_values(value):
    """Drop `last_modified` and the IDs of confidential locations, which each site generates so that they cannot be
    looked up.
    """
    text = json.dumps({key: inner for key, inner in value.items() if key != "last_modified"})
    for at in value.get("service_at_locations", ()):
        place = at["location"]
        if place.get("send", {}).get("mask_exact_address"):
            for location_id in (place["id"], *(address["id"] for address in place.get("addresses", ()))):
                text = text.replace(location_id, "")
    return json.loads(text)

"""Every public and admin page answers when the directory has 10,000 listings."""

import re
import sqlite3
from dataclasses import replace
from datetime import time
from itertools import cycle
from urllib.parse import urlsplit

import pytest
from django.contrib.auth import get_user_model
from django.db import connection, transaction
from django.test import Client
from django.urls import Resolver404, resolve

from governance.models import Edition
from localoffer.models import (
    Contact,
    Kind,
    Location,
    Organization,
    Schedule,
    Service,
    ServiceAtLocation,
    ServiceSlug,
    ServiceTerm,
    Term,
)
from localoffer.search.documents import SERVICE, service_document
from search.backends import engine
from tests.cms.support.admin_sweep import SKIPPED_URLS, create_sweep_client
from tests.cms.support.admin_urls import get_admin_urls
from tests.cms.support.query_parameters import PARAMETERS_BY_URL
from tests.conftest import fresh_copy

LISTINGS = 10_000
# The size of each subset that some page reads whole: more than SQLite's expression depth limit of 1,000.
SUBSET = 1_100
# Below SQLite's default, so that a query fails here if it binds a variable per listing or per organisation.
MAX_VARIABLES = LISTINGS // 2 - 1
MORE_PUBLIC_URLS = (
    "/sitemap.xml",
    "/local-offer/changes.atom",
    "/local-offer/print/?kind=activity",
    "/local-offer/search/?q=club&near=CV1",
    "/local-offer/services/club-0/",
    "/local-offer/services/club-0/similar.json",
    "/api/oruk/v3/services?search=club",
    "/api/oruk/v3/services?modified_after=2020-01-01T00:00:00Z",
    "/api/oruk/v3/organizations?search=club",
)


@transaction.atomic
def add_listings():
    """Add listings, each with its own venue. Some have weekly sessions, a private contact or a short break."""
    numbers = range(LISTINGS)
    organizations = Organization.objects.bulk_create(Organization(name=f"Trust {n}") for n in range(LISTINGS // 2))
    services = Service.objects.bulk_create(
        Service(
            name=f"Club {n}",
            slug=f"club-{n}",
            organization=organizations[n // 2],
            kind=Kind.ACTIVITY,
            short_break=n < SUBSET,
            statutory=["LO32"] if n < SUBSET else [],
        )
        for n in numbers
    )
    ServiceSlug.objects.bulk_create(ServiceSlug(slug=each.slug, service_id=each.pk) for each in services)
    locations = Location.objects.bulk_create(Location(name=f"Hall {n}", postal_code="CV1 5RR") for n in numbers)
    places = ServiceAtLocation.objects.bulk_create(
        ServiceAtLocation(service=service, location=location)
        for service, location in zip(services, locations, strict=True)
    )
    ServiceTerm.objects.bulk_create(
        ServiceTerm(service=service, term=term) for service, term in zip(services, cycle(Term.objects.of("topic")))
    )
    Schedule.objects.bulk_create(
        Schedule(service_at_location=place, freq="WEEKLY", byday="SA,SU", opens_at=time(23), closes_at=time(23, 59))
        for place in places[-SUBSET:]
    )
    Contact.objects.bulk_create(
        Contact(service=service, name="Sam Example", is_personal=True) for service in services[:SUBSET]
    )
    return services


def index_listings(services):
    """Index copies of one listing's document, because building 10,000 from the database takes over a minute."""
    template = replace(service_document(str(services[-1].pk)), signs=frozenset())
    copies = (replace(template, id=str(each.pk), title=each.name, url=each.get_absolute_url()) for each in services)
    engine().put(SERVICE, copies)


def url_pattern(url):
    """Return the route of a URL, or the URL itself for a Wagtail page, since those share one route."""
    path = urlsplit(url).path
    try:
        match = resolve(path)
    except Resolver404:
        return path
    return path if match.url_name == "wagtail_serve" else match.route


def fetch(client, url):
    """Return the status and the body, reading a streamed response to its end."""
    response = client.get(url)
    return response.status_code, response.getvalue()


def crawl_public_pages(client):
    """Open the listed URLs and one linked URL of every other route. Return the status of each."""
    waiting = ["/", *PARAMETERS_BY_URL, *MORE_PUBLIC_URLS]
    seen, statuses = set(map(url_pattern, waiting)), {}
    while waiting:
        url = waiting.pop()
        statuses[url], content = fetch(client, url)
        for link in set(re.findall(r'href="(/[^/"][^"#?]*)', content.decode(errors="replace"))):
            if not link.startswith(("/static/", "/admin/", "/account/")) and url_pattern(link) not in seen:
                seen.add(url_pattern(link))
                waiting.append(link)
    return statuses


def prepare_database():
    if connection.vendor == "sqlite":
        connection.connection.setlimit(sqlite3.SQLITE_LIMIT_VARIABLE_NUMBER, MAX_VARIABLES)
    else:
        connection.cursor().execute("ANALYZE")  # autovacuum has not seen the new rows yet


@pytest.fixture(scope="module")
def large_directory(django_db_setup, demonstration_template, django_db_blocker):
    with fresh_copy(demonstration_template, django_db_blocker):
        index_listings(add_listings())
        yield


def test_every_public_page_answers(large_directory):
    prepare_database()

    statuses = crawl_public_pages(Client(raise_request_exception=False))

    assert {url: status for url, status in statuses.items() if status != 200} == {}
    assert len(statuses) > 50


def test_every_admin_page_answers(large_directory):
    prepare_database()
    client = create_sweep_client(get_user_model().objects.create_superuser("large@example.org", "unused"))
    page = Edition.objects.exclude(page=None).latest("pk").page.specific
    urls = [url for name, url in get_admin_urls(page).items() if not name.startswith(SKIPPED_URLS)]

    statuses = {url: fetch(client, url)[0] for url in [*urls, "/admin/service/?export=csv"]}

    assert {url: status for url, status in statuses.items() if status >= 500} == {}
    assert sum(status == 200 for status in statuses.values()) > 200

"""The public pages that are Django views, in search."""

from fnmatch import fnmatch

import pytest
from django.urls import URLResolver, get_resolver, reverse

from cms.integrations.built_in_pages import PAGES, SOURCE, build_documents
from cms.operations.jobs.schedule import sync_search_index
from localoffer.models import Service
from search.backends import embedded_engine
from search.indexing.actions import bring_up_to_date
from search.models import Note
from tests.governance.indicators.tables import load, row
from tests.localoffer.support.council import TODAY, create_council, page, titles

# The routes that a search should not lead to, and why.
EXCUSED = {
    "for staff": ("admin/*", "account/*", "_util/*"),
    "for machines": ("api/*", "health/*", "*.*"),
    "the search itself": ("local-offer/search/*",),
    "a redirect": ("local-offer/comments/",),
    "a step that starts on another page": (
        "local-offer/comments/send/",
        "local-offer/my-list/?*",
        "local-offer/providers/?*",
    ),
}


@pytest.fixture
def council(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.TODAY = TODAY
    create_council(tmp_path)


def list_routes(resolver, prefix=""):
    """Yield the route of each view without URL parameters."""
    for entry in resolver.url_patterns:
        route = prefix + str(entry.pattern).removeprefix("^")
        if entry.pattern.regex.groups:
            continue
        if isinstance(entry, URLResolver):
            yield from list_routes(entry, route)
        else:
            yield route


def test_every_public_view_is_in_the_table_or_excused():
    resolver = get_resolver()
    listed = {reverse(built_in.url_name).removeprefix("/") for built_in in PAGES}
    patterns = [pattern for group in EXCUSED.values() for pattern in group]

    unlisted = set(list_routes(resolver)) - listed
    forgotten = {route for route in unlisted if not any(fnmatch(route, pattern) for pattern in patterns)}

    assert not forgotten, "Add these to PAGES in cms/integrations/built_in_pages.py, or to EXCUSED here."


def test_no_search_names_two_pages():
    names = [name.casefold() for built_in in PAGES for name in (built_in.title, *built_in.other_names)]

    assert len(names) == len(set(names))


def test_every_page_opens_even_when_it_is_empty(client, db):
    for built_in in PAGES:
        assert client.get(reverse(built_in.url_name)).status_code == 200, built_in.title


@pytest.mark.parametrize(
    ("query", "title"),
    [
        ("you said we did", "You said, we did"),
        ("how long is the wait", "Waiting times"),
        ("provider login", "For clubs and services"),
    ],
)
def test_a_page_is_found_by_its_title_or_another_name(client, council, query, title):
    assert title in titles(page(client, q=query))


def test_an_empty_page_is_not_offered(db):
    offered = {document.title for document in build_documents()}

    assert "You said, we did" in offered
    left_out = {built_in.title for built_in in PAGES} - offered
    assert left_out >= {"Waiting times", "What’s on", "Scorecard: is it getting better?", "Annual reports"}


def test_the_job_adds_a_page_that_gains_content(client, council):
    assert "Scorecard: is it getting better?" not in titles(page(client, q="scorecard"))
    sync_search_index()
    load(row(2024, 40))

    sync_search_index()

    assert "Scorecard: is it getting better?" in titles(page(client, q="scorecard"))


def test_the_job_removes_a_page_that_loses_its_content(client, council):
    sync_search_index()
    assert "Waiting times" in titles(page(client, q="waiting times"))
    Service.objects.update(status="inactive")

    sync_search_index()

    assert "Waiting times" not in titles(page(client, q="waiting times"))


def test_the_job_queues_nothing_if_nothing_changed(council):
    sync_search_index()

    assert not Note.objects.filter(source=SOURCE).exists()


def test_an_upgrade_adds_the_pages_to_an_existing_index(client, council):
    embedded_engine().remove(SOURCE, [built_in.document_id for built_in in PAGES])

    bring_up_to_date()

    assert "You said, we did" in titles(page(client, q="you said we did"))

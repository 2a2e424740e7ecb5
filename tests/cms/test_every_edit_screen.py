"""Every admin screen that edits a record refuses to save over an unseen change, and then loses neither."""

import json
from datetime import date
from fnmatch import fnmatch
from itertools import chain, islice

import pytest
from wagtail.models import Collection

from cms.models import User
from governance.models import Meeting, Person
from governance.privacy.actions.dispose import place_hold
from localoffer.models import BankHoliday, Location, Patch, TermMapping, VenueQuestion
from tests.accounts import client_for
from tests.cms.support.admin_screens import OFFICERS, list_screens
from tests.cms.support.two_tabs import read_tabs, try_two_tabs
from tests.databases import rolled_back

pytestmark = [pytest.mark.release, pytest.mark.usefixtures("demonstration")]

MAX_RECORDS_OPENED = 5
TRIED = "tried"

# The screens that are not tried, by URL name, under the reason.
EXCUSED = {
    "It is not a form: a redirect, a download or a page to read.": (
        "wagtailadmin_api:*",
        "page-download",
        "after-restore",
        "help*",
        "governance_admin:desk",
        "governance_admin:edition-download",
        "governance_admin:submission-cover",
        "governance_admin:submission-draft",
        "governance_admin:pack-*",
        "governance_admin:printed*",
        "governance_admin:record*",
        "governance_admin:decision-changes-file",
        "governance_reports:annex",
        "governance_reports:download",
        "tracker_admin:index",
        "check_times:start*",
        "circulations_admin:detail",
    ),
    "It adds a record or answers a question, and shows no stored value to edit.": (
        "wagtail_bulk_action",
        "webhooks:add",
        "service:calendar",
        "governance_reports:add",
        "plan_admin:add-item",
        "plan_admin:remove-item",
        "claims:accept",
        "system-status",
        "site_import:index",
        "appointments:add-person",
        "appointments:paste-people",
        "imports:read",
        "governance_admin:terms-new",
        "governance_admin:handover",
        "add-meeting-news",
        "erase-name",
        "saved_views:*",
        "governance_admin:correction",
        "governance_admin:decision-changes",
        "governance_admin:disposal-*",
        "governance_admin:act text-correction *",
        "governance_admin:act decision-query *",
        "circulations_admin:invite",
        "circulations_admin:send",
        "circulations_admin:end",
        "circulations_admin:revoke",
        "circulations_admin:refer",
        "coproduction_admin:answer",
    ),
    "It answers a question, and asks again if what was shown has changed.": (
        "changes:detail",
        "check_times:listing",
        "check_times:question",
        "reviews:answer",
    ),
    "Saving makes a new record, which cannot be read back at the same URL.": (
        "governance_admin:act decision correct-record",
        "governance_admin:act minutes correct",
    ),
    "An owner's update has a version, which its action checks, because an emailed link can change it too.": (
        "rounds_admin:answer",
        "rounds_admin:edit-update",
        "risks_admin:update",
    ),
    "It is an ActionView, so it has the guard, but the demo has no record that it can change.": (
        "governance_admin:act submission correct-recommendation",
        "themes_admin:publish",
        "plan_admin:edit-item milestone",
        "plan_admin:correct-item measure",
        "circulations_admin:edit",
        "circulations_admin:groups",
    ),
    "It is an ActionView, so it has the guard, but the trial cannot guess a valid URL or answer.": (
        "site_import:preview",
        "governance_admin:act appendix replace",
        "governance_admin:act paper correct",
        "governance_admin:act priorapproval correct",
        "plan_admin:next",
        "plan_admin:listings",
        "governance_reports:paragraph",
    ),
}


@pytest.fixture
def clients():
    superuser = User.objects.create_user("superuser@example.org", is_superuser=True)
    User.objects.create_user("newest@example.org", first_name="Nia", last_name="Newest")
    return [client_for(user) for user in (superuser, *(User.objects.get(email=email) for email in OFFICERS))]


def add_missing_records(clients):
    """Add the kinds of record that the demo lacks."""
    Collection.get_first_root_node().add_child(name="Leaflets")
    BankHoliday.objects.create(on=date(2030, 6, 4), name="Jubilee")
    TermMapping.objects.create(theirs="Clubs")
    venue = Location.objects.filter(mask_exact_address=False).first()
    VenueQuestion.objects.create(patch=Patch.objects.first(), venue=venue)
    monitoring_officer = Person.objects.get(user__email="monitoring@example.org")
    place_hold(subject=Meeting.objects.earliest("starts_at"), reason="An inquiry.", by=monitoring_officer)
    next_plan = next(screen for screen in list_screens() if screen.name == "plan_admin:next")
    tabs = (tab for pages in open_pages(next_plan, clients) for page in pages for tab in read_tabs(*page))
    assert next(tab for tab in tabs if tab.has_guard).save({}).status_code == 302


def open_pages(screen, clients):
    """Yield, for each record that the screen opens, (client, URL, response) for each user who may open it."""
    for url in screen.urls:
        pages = _open_as_each(url, clients, follow=screen.name.startswith("wagtailsettings"))
        if first := next(pages, None):
            yield chain([first], pages)


def _open_as_each(url, clients, follow):
    for client in clients:
        response = client.get(url, follow=follow)
        response.getvalue()  # reading a download closes its file
        if response.status_code == 404:
            return
        if response.status_code in (200, 405):
            yield client, response.request["PATH_INFO"], response


def is_adding(response):
    form = get_form(response) or getattr(response, "context_data", {}).get("form")
    instance = getattr(form, "instance", None)
    return instance is not None and instance._state.adding


def get_form(response):
    return response.context[0].get("form") if isinstance(response.context, list) else None


def has_stored_values(form, tabs):
    """A name that starts with "=" is something that the page shows, and not an input."""
    names = [name for tab in tabs for name in tab.guarded]
    if "seen" in getattr(form, "fields", ()):
        names.extend(json.loads(form["seen"].value()))
    return any(not name.startswith("=") for name in names)


def try_record(pages, kinds_tried):
    """Return TRIED, a problem, or None if the record's page edits nothing. Raise AssertionError if a change is lost."""
    result = None
    for client, url, response in pages:
        is_page = response.status_code == 200 and response["Content-Type"].startswith("text/html")
        if not is_page or is_adding(response):
            return None
        tabs = read_tabs(client, url, response)
        unguarded = [name for tab in tabs if not tab.has_guard for name in tab.prefilled]
        assert not unguarded, f"{url} has no guard"
        if tab := next((tab for tab in tabs if any(tab.list_edits())), None):
            kinds = try_two_tabs(tab)
            kinds_tried.update(kinds)
            return TRIED if kinds else f"no edit could be saved at {url}"
        form = get_form(response)
        if has_stored_values(form, tabs):
            result = f"{url} is blocked, or leaves out its form's hidden fields"
        elif tabs or form is None:
            break
    return result


def find_problem(screen, clients, kinds_tried):
    results = []
    for pages in islice(open_pages(screen, clients), MAX_RECORDS_OPENED):
        try:
            results.append(try_record(pages, kinds_tried))
        except AssertionError as error:
            return str(error)
        if TRIED in results:
            return None
    return next(filter(None, results), None) if results else "it could not be opened"


def is_excused(name):
    return any(fnmatch(name, pattern) for patterns in EXCUSED.values() for pattern in patterns)


def test_no_screen_loses_a_change(clients):
    add_missing_records(clients)
    screens = list(list_screens())

    problems = {}
    kinds_tried = set()
    for screen in screens:
        if not is_excused(screen.name):
            with rolled_back():
                problems[screen.name] = find_problem(screen, clients, kinds_tried)

    assert {name: problem for name, problem in problems.items() if problem} == {}
    assert kinds_tried == {"field", "row", "ticks", "file"}
    for patterns in EXCUSED.values():
        for pattern in patterns:
            assert any(fnmatch(screen.name, pattern) for screen in screens), f"{pattern} excuses nothing"

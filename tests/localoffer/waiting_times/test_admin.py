"""One task and one screen keep the waiting times up to date."""

from datetime import date

import pytest
from django.urls import reverse

from localoffer.listings.provenance import get_manually_edited_fields
from localoffer.models import Kind, Organization, Service
from tests.accounts import signed_in
from tests.localoffer.support.editors import dashboard_links, form_of, read_form

URL = "/admin/service/waiting-times/"
TODAY = date(2026, 11, 10)
LAST_CHECKED = date(2026, 3, 2)
TASK = "1 listing with a waiting time that has not been checked in the last three months"


@pytest.fixture
def assessment(directory, settings):
    settings.TODAY = TODAY
    return Service.objects.create(
        name="Autism assessment",
        organization=Organization.objects.create(name="Health trust"),
        waiting_weeks=80,
        waiting_as_of=LAST_CHECKED,
        waiting_meanwhile="Call the advice line.\nJoin a workshop.",
    )


def submit(editor, service, opened=None, **values):
    form = opened or form_of(editor, URL)
    response = editor.post(URL, form | {f"{service.pk}-{name}": value for name, value in values.items()})
    service.refresh_from_db()
    return response


def test_saving_an_untouched_screen_changes_nothing(editor, assessment):
    assert submit(editor, assessment).status_code == 302

    assert assessment.waiting_as_of == LAST_CHECKED
    assert assessment.history.count() == 1


@pytest.mark.parametrize(
    ("values", "weeks", "is_open", "checked"),
    [
        ({"waiting_weeks": "104"}, 104, True, TODAY),
        ({"waiting_weeks": "104", "waiting_as_of": "1/10/2026"}, 104, True, date(2026, 10, 1)),
        ({"waiting_weeks": "0"}, 0, True, TODAY),
        ({"waiting_weeks": ""}, None, None, TODAY),
        ({"is_full": "on"}, 80, False, TODAY),
        ({"is_checked_today": "on"}, 80, None, TODAY),
        ({"waiting_meanwhile": "Ask the school."}, 80, None, LAST_CHECKED),
    ],
)
def test_only_a_new_wait_or_a_tick_counts_as_a_check(editor, assessment, values, weeks, is_open, checked):
    submit(editor, assessment, **values)

    assert (assessment.waiting_weeks, assessment.waiting_open, assessment.waiting_as_of) == (weeks, is_open, checked)
    assert assessment.checked_on is None


def test_spaces_available_is_shown_as_no_wait_and_can_be_withdrawn(editor, assessment):
    Service.objects.update(waiting_open=True, waiting_weeks=None)
    assert form_of(editor, URL)[f"{assessment.pk}-waiting_weeks"] == ["0"]

    submit(editor, assessment, waiting_weeks="")

    assert assessment.waiting_open is None


@pytest.mark.everyday
def test_an_update_is_an_edit_that_imports_must_respect(editor, assessment):
    submit(editor, assessment, waiting_weeks="104")

    assert "waiting_weeks" in get_manually_edited_fields(Service, "id", [assessment.pk])[assessment.pk]


def test_a_wait_that_changed_after_the_screen_was_opened_is_shown_before_saving(editor, assessment):
    opened = form_of(editor, URL)
    Service.objects.update(waiting_weeks=90)

    refused = submit(editor, assessment, opened, waiting_meanwhile="Ask the school.")

    assert "“Wait in weeks” changed after you opened the page" in refused.text
    assert assessment.waiting_meanwhile != "Ask the school."
    submit(editor, assessment, read_form(refused))
    assert (assessment.waiting_weeks, assessment.waiting_meanwhile) == (90, "Ask the school.")


@pytest.mark.parametrize(
    ("name", "value", "code"),
    [
        ("waiting_weeks", "2 years", "invalid"),
        ("waiting_weeks", "2001", "max_value"),
        ("waiting_as_of", "11/11/2026", "in_future"),
    ],
)
def test_a_mistake_saves_nothing_and_keeps_what_was_typed(editor, assessment, name, value, code):
    response = submit(editor, assessment, waiting_meanwhile="Ask the school.", **{name: value})

    assert response.context["view"].forms[0].has_error(name, code)
    assert value in response.text
    assert "Ask the school." in response.text
    assert assessment.history.count() == 1


def test_there_is_one_task_which_returns_after_three_months(editor, assessment, settings):
    Service.objects.create(name="Art club", kind=Kind.ACTIVITY, organization=assessment.organization)
    tasks = dashboard_links(editor)
    assert tasks[TASK] == URL
    assert not any("to_do=availability" in url for url in tasks.values())

    submit(editor, assessment, is_checked_today="on")
    settings.TODAY = date(2027, 2, 8)
    assert TASK not in dashboard_links(editor)

    settings.TODAY = date(2027, 2, 9)
    assert TASK in dashboard_links(editor)


def test_only_those_who_can_edit_listings_can_use_it(editor, assessment):
    moderator = signed_in("Moderator")

    moderator.post(URL, {f"{assessment.pk}-waiting_weeks": "1"})

    assert Service.objects.get().waiting_weeks == 80
    assert URL not in moderator.get(reverse("service:index")).text
    assert URL in editor.get(reverse("service:index")).text

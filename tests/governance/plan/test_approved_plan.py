"""Progress, reminders and the public pages of an approved plan."""

from datetime import timedelta
from io import StringIO

import pytest
from django.core.management import call_command
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from cms.launch.demo.dates import as_of
from cms.weekly_email.actions import send_weekly_emails
from governance.core.redaction.actions import withhold
from governance.documents import draft_diff
from governance.exceptions import ActionError
from governance.models import Post
from governance.plan import selectors
from governance.plan.actions import content, progress, years
from governance.reports import sections
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers


@pytest.fixture(scope="module")
def module_data(two_action_plan_data):
    return two_action_plan_data


@pytest.fixture
def second(initial_data):
    return initial_data["second"]


def report(action, status, by, **more):
    return progress.add_update(action=action, status=status, text=f"It is {status}.", by=by, **more)


def later(days):
    # Add the days to the local time. In UTC, a late evening in winter would become the next day in summer.
    return as_of(timezone.localtime() + timedelta(days=days))


def next_year(cast, plan):
    return years.start_next_plan(previous=plan.year, by=cast.lead)


def test_approved_content_cannot_be_changed(cast, plan):
    with raises_code(ActionError, "plan_approved"):
        content.add_priority(year=plan.year, title="Transport", by=cast.lead)
    with raises_code(ActionError, "plan_approved"):
        content.edit_item(item=plan.milestone, changes={"title": "Other"}, by=approval_rounds.BY)
    with raises_code(ActionError, "plan_approved"):
        content.remove_item(item=plan.action, by=cast.lead)


def test_progress_and_a_new_owner_leave_the_approved_version_unchanged(cast, plan):
    report(plan.action, "green", plan.owner, completed_milestones=[plan.milestone])
    progress.assign_owner(action=plan.action, owner=cast.chair, by=cast.lead)

    assert plan.action.milestones.get().completed_on == timezone.localdate()
    assert draft_diff.compare(plan.year.edition).is_same


def test_an_update_needs_the_owner_or_an_officer_and_a_past_date(cast, plan, second):
    with raises_code(ActionError, "cannot_update_progress"):
        report(second, "green", plan.owner)
    with raises_code(ActionError, "date_in_future"):
        report(second, "green", cast.clerk, dated=timezone.localdate() + timedelta(1))


@pytest.mark.parametrize(
    ("first", "other", "expected"),
    [("green", "red", "red"), ("complete", "amber", "amber"), ("complete", None, "no_update"), ("complete",) * 3],
)
def test_a_priority_has_the_worst_status_of_its_actions(cast, plan, second, first, other, expected):
    report(plan.action, first, plan.owner)
    if other:
        report(second, other, cast.lead)

    assert selectors.priority_progress(plan.priority).status == expected


def test_a_report_says_how_many_of_a_green_prioritys_actions_have_no_update(plan, second):
    report(plan.action, "green", plan.owner)

    (row,) = sections.status_table([selectors.priority_progress(plan.priority)]).rows

    assert row[-1] == "0 of 2 (1 with no update)"


def test_status_and_overdue_actions_are_read_as_at_a_date(plan, second):
    today = timezone.localdate()
    report(plan.action, "amber", plan.owner)
    with later(3):
        report(plan.action, "complete", plan.owner)
    now = selectors.priorities_with_progress(plan.year, today)
    after = selectors.priorities_with_progress(plan.year, plan.year.ends_on + timedelta(5))

    assert (now[0].status, selectors.overdue_actions(now)) == ("amber", [])
    assert [each.action for each in selectors.overdue_actions(after)] == [second]
    assert after[0].actions[0].status == "complete"


def test_plan_page_flags_overdue_actions(client, plan, second):
    assert "Late:" not in officers.words(client.get("/plan/"))

    with later((second.due_on - timezone.localdate()).days + 2):
        page = officers.words(client.get("/plan/"))

    assert "2 actions are late" in page
    assert "Late: Travel training" in page


def test_an_overdue_action_is_not_on_track(client, cast, plan, second):
    report(plan.action, "complete", plan.owner)
    report(second, "green", cast.lead)
    assert selectors.priority_progress(plan.priority, second.due_on).status == "green"

    with later((second.due_on - timezone.localdate()).days + 1):
        assert selectors.priority_progress(plan.priority).status == "amber"
        page = officers.words(client.get(plan.priority.get_absolute_url()))

    assert "We have completed 1 of our 2 actions. 1 action is late." in page
    assert "Travel training Amber: at risk" in page
    assert "Reported as on track on" in page


def test_removing_an_update_restores_the_earlier_status(plan):
    report(plan.action, "green", plan.owner)
    progress.remove_update(update=report(plan.action, "red", plan.owner), by=plan.owner)

    assert selectors.action_progress(plan.action).status == "green"


def test_a_new_year_copies_the_unfinished_parts_of_the_last(cast, plan, second):
    report(plan.action, "amber", plan.owner)
    report(second, "complete", cast.lead)

    year = next_year(cast, plan)

    [priority] = selectors.priorities_with_progress(year)
    [copy] = priority.actions
    assert (copy.action.title, copy.action.owner, copy.status) == (plan.action.title, plan.owner, "amber")
    assert copy.action.due_on == copy.milestones[0].due_on == year.ends_on
    assert [each.text for each in selectors.ambitions(year)] == ["Meaningful employment"]
    assert year.edition.predecessor == plan.year.edition


def test_the_current_year_is_preferred_then_the_latest_approved(cast, plan):
    following = next_year(cast, plan)
    assert selectors.current_year(following.starts_on) == plan.year

    approval_rounds.adopt(cast, following.edition)

    assert selectors.current_year() == plan.year
    assert selectors.current_year(following.ends_on + timedelta(1)) == following


def test_an_update_is_due_after_the_interval_until_the_action_is_complete(plan):
    update = report(plan.action, "green", plan.owner)
    found = selectors.action_progress(plan.action)
    found.action.due_on = update.dated + timedelta(200)
    assert found.next_update_on == update.dated + timedelta(60)

    report(plan.action, "complete", plan.owner)
    assert selectors.action_progress(plan.action).next_update_on is None


@pytest.mark.usefixtures("every_day_is_a_working_day")
def test_remind_emails_the_owner_once_a_week(plan, mailoutbox, django_capture_on_commit_callbacks):
    officers.signed_in(plan.owner, role="Action owner")
    # A day early, because after 11pm in winter the same hour in summer time falls on the next day.
    days = max((plan.year.ends_on - timezone.localdate()).days - 1, 0)
    with later(days), django_capture_on_commit_callbacks(execute=True):
        call_command("remind", stdout=StringIO())
        assert not send_weekly_emails(by=approval_rounds.BY)

    [email] = [each for each in mailoutbox if each.to == ["owner@example.org"]]
    assert reverse("plan_admin:update", args=[plan.action.pk]) in email.body
    assert plan.action.title in email.body
    plan.action.refresh_from_db()
    assert plan.action.reminded_on == timezone.localdate() + timedelta(days=days)


def test_a_reminder_leaves_out_a_redacted_title(plan, mailoutbox, django_capture_on_commit_callbacks):
    withhold(subject=plan.action, ground="personal", by=making.council_officer(Post.MONITORING_OFFICER))

    with later((plan.year.ends_on - timezone.localdate()).days), django_capture_on_commit_callbacks(execute=True):
        send_weekly_emails(by=approval_rounds.BY)

    assert mailoutbox
    assert not any(plan.action.title in email.body for email in mailoutbox)


def test_the_public_pages_show_progress_in_words_without_the_owners_name(client, plan):
    report(plan.action, "amber", plan.owner)

    for url in ("/plan/", plan.year.get_absolute_url(), plan.priority.get_absolute_url()):
        response = client.get(url)
        page = officers.words(response)
        assert all(text in page for text in ("Adulthood", "Raised by families", "1 action is at risk", "It is amber."))
        assert plan.owner.name not in officers.text(response)
    assert client.get(f"{plan.year.get_absolute_url()}9/").status_code == 404


def test_public_pages_take_few_queries_after_an_update(client, plan, cast, second):
    urls = [plan.year.get_absolute_url(), plan.priority.get_absolute_url()]
    for url in urls:
        client.get(url)

    report(second, "red", cast.lead)

    for url in urls:
        with CaptureQueriesContext(connection) as queries:
            assert "It is red." in client.get(url).text
        assert sum('FROM "governance_' in query["sql"] for query in queries) <= 10

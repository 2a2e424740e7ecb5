"""Who gets the weekly email, when, what it says and how to stop it."""

import re
from datetime import date, timedelta
from io import StringIO

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group as Role
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from wagtail import hooks

from cms.launch.demo.dates import as_of
from cms.models import User, WeeklyEmailPreference
from cms.weekly_email.selectors import Recipient, list_due_tasks
from governance.bodies.actions import memberships, registers
from governance.core.redaction.actions import withhold
from governance.meetings.actions import action_items
from governance.models import Access, Person, Post, Seat, Withholding
from governance.privacy import subject_access
from governance.privacy.actions import erase
from governance.states import Outcome
from localoffer.models import BankHoliday
from search import bootstrap
from signpost.home.tasks import TASKS_HOOK, Group, TaskRow
from tests.cms.launch.onboarding.support import finish_list
from tests.factories import governance as making
from tests.governance.support import officers

pytestmark = pytest.mark.django_db

NIA = "nia@example.org"
SAME_ORIGIN = {"Origin": "http://testserver"}


@pytest.fixture
def board():
    return making.board("SEND Board")


@pytest.fixture
def nia():
    """Someone with an email address but no account."""
    return registers.save_record(row=Person(name="Nia O'Neill", email=NIA), by=making.BY)


@pytest.fixture
def action(board, nia):
    return assign(board, nia, "Write to schools & colleges")


@pytest.fixture
def run_command(mailoutbox, django_capture_on_commit_callbacks):
    """Run the command some days from now, and return the emails by address."""
    noon = timezone.localtime().replace(hour=12)

    def run(days=1):
        mailoutbox.clear()
        with as_of(noon + timedelta(days=days)), django_capture_on_commit_callbacks(execute=True):
            call_command("remind", stdout=StringIO())
        emails = {email.to[0]: email for email in mailoutbox}
        assert len(emails) == len(mailoutbox)
        return emails

    return run


@pytest.fixture
def remind(run_command, every_day_is_a_working_day):
    return run_command


def assign(board, owner, text, *, days=0, **more):
    due_on = timezone.localdate() + timedelta(days=days)
    return action_items.assign_action(body=board.body, text=text, owner=owner, due_on=due_on, by=board.clerk, **more)


def find_private_url(email):
    return re.search(r"/weekly-email/\S+", email.body)[0]


def test_it_goes_once_a_week_and_catches_up_a_missed_day(action, remind):
    days = [1, 1, 2, 7, 8, 9, 17, 23, 24]

    assert [day for day in days if NIA in remind(day)] == [1, 8, 17, 24]


def test_it_waits_for_a_working_day(action, run_command):
    saturday = date(2027, 3, 20)
    start = (saturday - timezone.localdate()).days
    action.due_on = saturday
    making.save_without_ledger(action)
    BankHoliday.objects.create(name="Council closure", on=date(2027, 4, 6))

    days = [day for day in range(24) if NIA in run_command(start + day)]

    # 29 March is Easter Monday.
    assert [saturday + timedelta(day) for day in days] == [date(2027, 3, 22), date(2027, 3, 30), date(2027, 4, 7)]


def test_it_asks_for_no_out_of_office_reply(action, remind):
    assert remind()[NIA].message()["Auto-Submitted"] == "auto-generated"


def test_it_waits_until_something_is_due(board, nia, remind):
    assign(board, nia, "Book the hall", days=20)
    action_items.assign_action(body=board.body, text="Think about it", owner=nia, by=board.clerk)

    assert NIA not in remind(5)
    assert remind(6)[NIA].subject == "Your SEND tasks: 1 to do"


def test_late_work_comes_first_and_an_owner_without_an_account_is_told_who_to_tell(board, nia, remind):
    assign(board, nia, "Book the hall", days=10)
    assign(board, nia, "Write to schools & colleges")

    email = remind()[NIA]

    assert email.subject == "Your SEND tasks: 1 late, 1 other to do"
    assert re.search("Dear Nia O'Neill.*LATE.*schools & colleges.*DUE SOON.*Book the hall", email.body, re.DOTALL)
    assert f"Send your update to the clerk, {board.clerk} ({board.clerk.contact_email})" in email.body
    assert "/admin/" not in email.body


def test_an_officer_gets_the_home_pages_tasks_with_their_links(board, remind):
    action = assign(board, board.chair, "Book the hall")
    home = officers.signed_in(board.chair, role="Chair").get(reverse("wagtailadmin_home"))
    url = f"{reverse('governance_admin:own-papers')}#action-{action.pk}"

    assert url in home.content.decode()
    assert url in remind()[board.chair.user.email].body


def test_an_editor_hears_of_overdue_crisis_contacts(editor_user, remind, admin_client):
    finish_list(admin_client)
    bootstrap.set_up_crisis_contacts()

    body = remind()[editor_user.email].body

    assert "LATE\n\n- Check the helpline numbers" in body
    assert reverse("crisis_contacts:confirm") in body


def test_context_and_housekeeping_are_left_out_by_default(editor_user, remind):
    rows = [
        TaskRow(Group.URGENT, "Ring a family", "Sam Jones", "Open", "/admin/ring/"),
        TaskRow(Group.HOUSEKEEPING, "Tidy up", "", "Open", "/admin/tidy/"),
    ]
    with hooks.register_temporarily(TASKS_HOOK, lambda user: rows):
        body = remind()[editor_user.email].body

    assert "Ring a family" in body
    assert "Sam Jones" not in body
    assert "Tidy up" not in body


def test_the_set_up_list_replaces_its_tasks_until_it_is_finished(editor_user, admin_client):
    recipient = Recipient("Ed", editor_user.email, editor_user, None)
    row = TaskRow(Group.URGENT, "Add a mailbox", "", "Open", "/admin/mailbox/", is_set_up_step=True)

    with hooks.register_temporarily(TASKS_HOOK, lambda user: [row]):
        before = {task.title: task for task in list_due_tasks(recipient, timezone.localdate())}
        finish_list(admin_client)
        after = {task.title for task in list_due_tasks(recipient, timezone.localdate())}

    assert before["Finish setting up your site"].group == Group.URGENT
    assert "Add a mailbox" in before["Finish setting up your site"].context
    assert "Add a mailbox" not in before
    assert "Add a mailbox" in after
    assert "Finish setting up your site" not in after


def test_the_email_and_the_home_page_have_the_same_lines_in_the_same_groups(editor_user, client, remind, admin_client):
    finish_list(admin_client)
    today = timezone.localdate()
    rows = [
        TaskRow(Group.DUE_SOON, "Book a hall", "", "Open", "/admin/hall/", due_on=today + timedelta(days=60)),
        TaskRow(Group.DUE_SOON, "Chase item 2", "", "Open", "/admin/2/", due_on=today - timedelta(2), kind="Chase"),
        TaskRow(Group.HOUSEKEEPING, "File", "", "Open", "/admin/file/", due_on=today - timedelta(days=5)),
        TaskRow(Group.LATE, "Chase item 1", "", "Open", "/admin/1/", since=today - timedelta(days=30), kind="Chase"),
        TaskRow(Group.URGENT, "Publish", "", "Open", "/admin/publish/", due_on=today - timedelta(days=1)),
    ]
    client.force_login(editor_user)
    with hooks.register_temporarily(TASKS_HOOK, lambda user: rows):
        home = BeautifulSoup(client.get(reverse("wagtailadmin_home")).text, "html.parser")
        email = remind()[editor_user.email]

    shown = []
    for group in home.select(".home-group:not(.home-group--housekeeping)"):
        shown.append(group.h3.contents[0].strip().upper())
        shown += [f"- {line.strong.text}" for line in group.select(".home-tasks > li")]
    assert shown[:2] == ["URGENT", "- Publish"]
    assert shown[shown.index("LATE") :][1:3] == ["- Chase (2)", "- File"]
    assert shown == re.findall(r"^(?:- .+|[A-Z ]+)$", email.body, re.MULTILINE)
    assert [link["href"] for link in home.select(".home-group--late .home-kind a")] == ["/admin/1/", "/admin/2/"]
    assert re.search("/admin/1/.*/admin/2/", email.body, re.DOTALL)
    urgent, late, others = [count.text for count in home.select(".home-group .home-count")[:3]]
    assert email.subject.startswith(f"Your SEND tasks: {urgent} urgent, {late} late, {others} other")


def test_exempt_and_redacted_text_is_left_out(board, nia, remind):
    officers.signed_in(board.clerk, role="Governance officer")
    edition = making.draft(board)
    submission = making.submit(edition, making.route(board), board)
    item = making.item(board, submission)
    assign(board, nia, "Close the secret unit", agenda_item=item)
    condition = making.condition(owner=nia, text="Sell the secret site.", due_on=timezone.localdate())
    making.settle(board, making.record(board, item, Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition]))
    for row in (submission, item):
        row.refresh_from_db()
        row.access = Access.EXEMPT
        making.save_without_ledger(row)
    redacted = assign(board, nia, "Ring the secret family")
    withhold(subject=redacted, ground=Withholding.Ground.PERSONAL, by=making.council_officer(Post.MONITORING_OFFICER))

    emails = remind()

    assert emails[NIA].subject == "Your SEND tasks: 3 late"
    assert board.clerk.user.email in emails
    for email in emails.values():
        assert "secret" not in email.body
        assert edition.title not in email.body


def test_a_deactivated_account_gets_nothing_at_any_address(action, nia, editor_user, remind):
    nia.user = User.objects.create_user("nia.oneill@example.org")
    registers.save_record(row=nia, by=making.BY)
    User.objects.update(is_active=False)

    assert remind() == {}


def test_a_leaver_gets_nothing(board, action, nia, remind):
    period = {"valid_from": making.LONG_AGO, "valid_to": timezone.localdate() + timedelta(days=1)}
    memberships.seat_member(person=nia, body=board.body, seat=Seat.NHS, by=making.BY, **period)

    assert NIA in remind(1)
    assert NIA not in remind(8)


@pytest.mark.parametrize(("role", "is_emailed"), [("Board member", False), ("Editor", True)])
def test_an_account_whose_seat_has_ended_is_emailed_only_if_it_has_another_job(board, remind, role, is_emailed):
    person = making.person("Fran Former", signs_in=True)
    person.user.groups.add(Role.objects.get(name=role))
    period = {"valid_from": making.LONG_AGO, "valid_to": timezone.localdate()}
    memberships.seat_member(person=person, body=board.body, seat=Seat.NHS, by=making.BY, **period)
    assign(board, person, "Book the hall")

    assert (person.user.email in remind()) == is_emailed


@pytest.mark.everyday
def test_the_private_link_turns_it_off_only_when_confirmed(action, remind):
    client = Client(enforce_csrf_checks=True)
    url = find_private_url(remind(1)[NIA])

    assert "Turn off weekly email" in client.get(url).text
    assert client.post(url).status_code == 403
    assert client.post(url.replace(".", ".x"), headers=SAME_ORIGIN).status_code == 404
    assert NIA in remind(8)
    assert "Your weekly email is off" in client.post(url, headers=SAME_ORIGIN, follow=True).text
    assert NIA not in remind(15)
    client.post(url, {"is_on": "true"}, headers=SAME_ORIGIN)
    assert NIA in remind(16)


def test_the_choice_outlasts_getting_an_account(client, action, nia, editor_user, remind):
    client.post(find_private_url(remind(1)[NIA]), headers=SAME_ORIGIN)
    nia.user = editor_user
    registers.save_record(row=nia, by=making.BY)

    assert NIA not in remind(8)


def test_the_account_settings_turn_it_off(client, editor_user, remind):
    client.force_login(editor_user)
    url = reverse("wagtailadmin_account")
    page = BeautifulSoup(client.get(url).text, "html.parser")
    assert page.find("input", {"name": "weekly_email-is_on"}).has_attr("checked")
    assert editor_user.email in remind(1)

    names = {"name_email-first_name": "Eve", "name_email-last_name": "Editor", "name_email-email": editor_user.email}
    display = {"theme-theme": "system", "theme-contrast": "system", "theme-density": "default"}

    assert client.post(url, names | display).status_code == 302
    assert editor_user.email not in remind(8)


@pytest.mark.everyday
def test_the_preference_is_disclosed_and_erased(nia):
    WeeklyEmailPreference.objects.create(person=nia, is_on=False, last_sent_on=timezone.localdate())
    (match,) = (each for each in subject_access.search_by_name(nia.name) if each.kind == "weekly email preference")
    assert "turned off, last sent on" in match.says

    protection = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    request = erase.request_erasure(subject=nia, basis="person", reason="She asked.", by=protection)
    erase.approve_erasure(request=request, by=making.council_officer(Post.MONITORING_OFFICER))

    assert not WeeklyEmailPreference.objects.filter(person=nia).exists()

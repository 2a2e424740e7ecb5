"""The handover screen, and the warning that a new post holder is locked out."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


@pytest.fixture
def successor(cast):
    return making.person("Sam Next", signs_in=True)


@pytest.fixture
def administrator(cast, settings):
    settings.CAN_SEND_EMAIL = True
    return accounts.signed_in("Administrator")


def post_handover(client, leaver, successor, **changes):
    url = reverse("governance_admin:handover", args=[leaver.pk])
    form = client.get(url).context["form"]
    data = {field.name: field.value() or "" for field in form} | {field.name: "on" for field, _ in form.checkboxes}
    return client.post(url, data | {"successor": successor.pk} | changes, follow=True)


def filter_administrators_emails(outbox):
    return [email for email in outbox if email.to == ["administrator@example.org"]]


def test_a_new_chair_gets_no_role_and_the_administrator_is_told_once(
    cast, clerk, successor, administrator, mailoutbox, django_capture_on_commit_callbacks
):
    with django_capture_on_commit_callbacks(execute=True):
        response = post_handover(clerk, cast.chair, successor)

    assert successor.appointments.count() == 2
    assert not successor.user.groups.exists()
    assert "the Chair role. We have emailed the administrator." in officers.words(response)
    (email,) = filter_administrators_emails(mailoutbox)
    assert reverse("wagtailusers_users:edit", args=[successor.user_id]) in email.body
    assert "Give Sam Next the Chair role" in administrator.get("/admin/").text
    officers.signed_in(successor, role="Chair")
    assert "Give Sam Next" not in administrator.get("/admin/").text


def test_a_new_lead_officer_can_edit_the_leavers_draft(cast, clerk, successor):
    draft = approval_rounds.draft(cast)
    url = reverse("governance_admin:handover", args=[cast.lead.pk])
    assert url in clerk.get(reverse("governance_people_modeladmin_inspect", args=[cast.lead.pk])).text
    assert draft.title in clerk.get(url).text

    post_handover(clerk, cast.lead, successor)

    lead = officers.signed_in(successor, role="Lead officer")
    assert lead.get(reverse("wagtailadmin_pages:edit", args=[draft.page_id])).status_code == 200


def test_no_post_is_ticked_at_first(cast, clerk):
    form = clerk.get(reverse("governance_admin:handover", args=[cast.chair.pk])).context["form"]

    assert len(form.checkboxes) == 2
    assert not any(field.value() for field, _ in form.checkboxes)


def test_a_slip_in_the_year_changes_nothing(cast, clerk, successor):
    response = post_handover(clerk, cast.chair, successor, starts_on=timezone.localdate() - timedelta(days=365))

    assert response.context["form"].has_error("starts_on", "date_too_far")
    assert not successor.appointments.exists()


def test_both_appointment_forms_tell_the_administrator(
    cast, clerk, successor, administrator, mailoutbox, django_capture_on_commit_callbacks
):
    post = {"post": "vice_chair", "valid_from": timezone.localdate()}
    with django_capture_on_commit_callbacks(execute=True):
        clerk.post(reverse("governance_admin:appointment-new", args=[cast.board.pk]), post | {"person": successor.pk})
        clerk.post(reverse("appointments:add-person"), post | {"body": cast.board.pk, "name": "Noor Vice"})

    assert [email.subject for email in filter_administrators_emails(mailoutbox)] == [
        "Signpost access needed for Sam Next",
        "Signpost access needed for Noor Vice",
    ]


@pytest.mark.everyday
def test_the_clerk_is_told_when_no_email_can_be_sent(cast, clerk, successor, administrator, settings):
    settings.CAN_SEND_EMAIL = False

    assert "Tell your administrator" in officers.words(post_handover(clerk, cast.chair, successor))


def test_the_successor_is_told_of_their_posts_and_missing_role(
    cast, clerk, successor, mailoutbox, django_capture_on_commit_callbacks
):
    notice = "An administrator must still give you the Chair role."
    member = officers.signed_in(successor, role="Board member")
    with django_capture_on_commit_callbacks(execute=True):
        post_handover(clerk, cast.chair, successor)

    (email,) = [each for each in mailoutbox if each.to == [successor.user.email]]
    assert f"Chair, {cast.board}" in email.body
    assert notice in email.body
    assert notice in member.get("/admin/").text
    assert notice not in clerk.get("/admin/").text
    assert notice not in officers.signed_in(successor, role="Chair").get("/admin/").text

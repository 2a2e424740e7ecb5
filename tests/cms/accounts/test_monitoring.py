"""Gaining access to private content, or a way into an account that has it, is ledgered and emailed."""

import subprocess
import sys
from datetime import timedelta

import pytest
from allauth.mfa.totp.internal.auth import TOTP
from django.contrib.auth.models import Group, Permission
from django.core import mail
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from cms.accounts.sign_in.single_sign_on import match_identity
from cms.bootstrap.administrator import create_first_administrator
from governance.audit import integrity, timeline
from governance.bodies.actions import appointments, memberships, registers
from governance.core.ledger import chain
from governance.core.redaction.actions import withhold
from governance.models import LedgerPayload, Post, Seat, Withholding
from governance.privacy import subject_access
from signpost.mail import mute_notifications
from tests.cms.accounts.support import (
    PASSWORD,
    add_authenticator_app,
    bulk,
    edit,
    emailed_link,
    invite,
    make_user,
    role,
    sign_in,
)
from tests.cms.launch.onboarding.support import boards_data
from tests.cms.support.sign_in import SECRET
from tests.factories import governance as making

OFFICER = "officer@example.org"


@pytest.fixture(autouse=True)
def officer(send_email_without_a_commit):
    return make_user("officer", "Monitoring officer")


@pytest.fixture
def board():
    with mute_notifications():
        return making.board()


@pytest.fixture
def chair(board):
    """A post holder with no role."""
    user = board.chair.user
    user.first_name, user.last_name = "Priya", "Dunmore"
    user.set_password(PASSWORD)
    user.save()
    return user


def notices():
    return [message for message in mail.outbox if "audit trail" in message.body]


def told():
    return [address for message in notices() for address in message.to]


def actions():
    return [entry.action.removeprefix("account.") for entry in timeline.entries(kind="accounts").order_by("seq")]


def sentences():
    return [line.sentence for line in timeline.sentences(timeline.entries(kind="accounts").order_by("seq"))]


def test_an_administrator_inviting_an_account_with_every_role(admin, settings, tmp_path):
    settings.DATA_DIR = tmp_path  # away from the demo's checkpoints
    invite(admin, groups=list(Group.objects.exclude(name="Monitoring officer").values_list("pk", flat=True)))

    (notice,), (sentence,) = notices(), sentences()
    assert notice.to == [OFFICER]
    assert all(text in notice.body for text in ("admin@example.org", "new@example.org", "Auditor", "Moderator"))
    assert sentence.startswith("admin Test (admin@example.org) created an account for New User (new@example.org)")
    assert "Administrator, Auditor" in sentence
    assert integrity.verify().is_whole
    chain.export(export := tmp_path / "ledger.jsonl")
    subprocess.run([sys.executable, "-m", "governance.verify", export], check=True, capture_output=True)


def test_the_ledger_holds_no_name_or_address_and_outlives_the_account(root, chair):
    edit(root, chair, email="moved@example.org")
    auditor = make_user("aude")
    edit(root, auditor, groups=[role("Auditor").pk])
    bulk(root, "delete", [auditor])

    payloads = " ".join(LedgerPayload.objects.values_list("canonical", flat=True))
    assert not [text for text in ("@", "Priya", "aude", "root") if text in payloads]
    assert sentences() == [
        "root Test (root@example.org) changed the email address of SEND Board Chair.",
        f"root Test (root@example.org) gave Account {auditor.pk} (deleted) more roles: Auditor.",
    ]


@pytest.mark.parametrize("name", ["Auditor", "Moderator", "Chair", "Action owner"])
def test_granting_a_role(admin, name):
    edit(admin, make_user("bo", "Editor"), groups=[role("Editor").pk, role(name).pk])

    assert (actions(), told()) == (["roles_granted"], [OFFICER])


def test_any_role_counts_for_a_post_holder(admin, chair):
    edit(admin, chair, groups=[role("Editor").pk])

    assert actions() == ["roles_granted"]


def test_making_a_superuser(root, admin):
    edit(root, admin, is_superuser="on")

    assert sentences()[0].endswith("more roles: Superuser.")


def test_changes_that_open_nothing_private_are_not_reported(root):
    editor = make_user("bo", "Editor")
    invite(root)
    add_authenticator_app(sign_in(editor))
    edit(root, editor, email="moved@example.org")
    edit(root, make_user("aude", "Auditor"), groups=[role("Editor").pk])

    assert (actions(), told()) == ([], [])


def test_each_bulk_action_sends_one_email(admin):
    users = [make_user(name, is_active=False) for name in ("bo", "cy")]

    bulk(admin, "assign_role", users, role=role("Auditor").pk)
    bulk(admin, "set_active_state", users, mark_as_active="True")

    assert actions() == ["roles_granted"] * 2 + ["reactivated"] * 2
    assert told() == [OFFICER] * 2
    assert all(user.email in notice.body for user in users for notice in notices())


def edit_group(root, group, **changes):
    client, url = sign_in(root), f"/admin/groups/edit/{group.pk}/"
    form = {"name": group.name, "permissions": list(group.permissions.values_list("pk", flat=True))}
    context = client.get(url).context
    offered = set(context["form"].fields["permissions"].queryset.values_list("pk", flat=True))
    for panel in context["permission_panels"]:
        form |= {f"{panel.prefix}-TOTAL_FORMS": 0, f"{panel.prefix}-INITIAL_FORMS": 0}
    form["permissions"] = [pk for pk in form["permissions"] if pk in offered] + changes.pop("add", [])
    assert client.post(url, form | changes).status_code == 302


@pytest.mark.parametrize(("codename", "expected"), [("read_disclosure", ["role_widened"] * 2), ("add_redirect", [])])
def test_adding_a_permission_to_a_group(root, admin, codename, expected):
    make_user("bo", "Administrator")

    edit_group(root, role("Administrator"), add=[Permission.objects.get(codename=codename).pk])

    assert (actions(), told()) == (expected, [OFFICER] if expected else [])


def test_a_post_holders_own_change_of_address(board, chair):
    client = sign_in(chair)
    client.post("/account/email/", {"email": "moved@example.org", "action_add": ""})
    client.post(emailed_link())

    assert (actions(), told()) == (["email_changed"], [OFFICER])
    assert timeline.entries(by=board.chair).get().action == "account.email_changed"


def test_each_change_to_a_post_holders_second_factor(admin, chair):
    client = sign_in(chair)

    add_authenticator_app(client)
    client.post(reverse("mfa_generate_recovery_codes"))
    sign_in(admin).post(f"/admin/users/sign-in-methods/{chair.pk}/", {"remove": "second_factor"})

    assert (actions(), told()) == (["sign_in_changed"] * 3, [OFFICER] * 3)
    assert sentences()[-1].startswith("admin Test")


def test_a_new_single_sign_on_link_but_not_its_later_use(chair):
    for _ in range(2):
        match_identity({"iss": "https://provider.example", "sub": "1", "email": chair.email})

    assert (actions(), told()) == (["sign_in_changed"], [OFFICER])


def test_recover_account(chair):
    TOTP.activate(chair, SECRET)

    call_command("recover_account", chair.email, "--password", "--second-factor")

    assert told() == [OFFICER]
    assert reverse("account_reset_password") not in notices()[0].body
    assert [entry.actor for entry in timeline.entries(kind="accounts")] == ["command:recover_account"] * 2


def test_changepassword(chair, monkeypatch):
    monkeypatch.setattr("getpass.getpass", lambda prompt: "a different long phrase")

    call_command("changepassword", chair.email)

    assert (actions(), told()) == (["sign_in_changed"], [OFFICER])


def test_superusers_from_the_command_line():
    call_command("createsuperuser", "--noinput", email="root@example.org")
    create_first_administrator("root@example.org")
    create_first_administrator("other@example.org")

    assert (actions(), told()) == (["created", "sign_in_changed", "created"], [OFFICER] * 3)


def test_the_appoint_command(admin):
    call_command("appoint", admin.email, "--post", "data_protection_officer")

    assert told() == [OFFICER]
    assert "Data protection officer of the council" in notices()[0].body


def test_a_seat_is_reported_once_its_holder_has_an_account(board, admin):
    person = making.member(board.body, Seat.NHS, "Nia Cole").person
    assert not told()

    person.user = admin
    registers.save_record(row=person, by=board.clerk)

    assert told() == [OFFICER]
    assert timeline.entries()[0].action == "person.account_linked"


def test_a_reassigned_seat_is_reported_but_not_one_that_has_ended(board):
    seat = making.member(board.body, Seat.NHS, "Nia Cole")
    past = {"valid_from": making.LONG_AGO, "valid_to": timezone.localdate() - timedelta(days=1)}
    memberships.seat_member(person=board.lead, body=board.body, seat=Seat.OTHER, by=board.clerk, **past)
    assert not told()

    appointments.reassign(held=seat, person=board.lead, by=board.clerk)

    assert told() == [OFFICER]


def test_the_boards_form_sends_one_email(root):
    sign_in(root).post(reverse("onboarding:boards"), boards_data())

    assert (actions(), told()) == (["created"] * 3, [OFFICER])
    assert "by root Test (root@example.org)" in notices()[0].body


@pytest.mark.parametrize("is_valid", [True, False])
def test_a_pasted_list_sends_one_email_or_none_if_it_is_refused(root, board, is_valid):
    rows = [f"Member {number},councillor,member{number}@example.org" for number in range(5)]
    rows += [] if is_valid else ["Someone Else,councillor,member0@example.org"]
    form = {"body": board.body.pk, "valid_from": "2024-01-01", "people": "\n".join(["Name,Seat,Email", *rows])}

    sign_in(root).post(reverse("appointments:paste-people"), form)

    assert (actions(), told()) == ((["created"] * 5, [OFFICER]) if is_valid else ([], []))


def test_the_officers_previous_address_is_told_of_its_change(root, officer):
    edit(root, officer, email="moved@example.org")

    assert told() == [OFFICER, "moved@example.org"]


@pytest.mark.parametrize(
    "silence",
    [
        lambda root, officer: edit(root, officer, groups=[]),
        lambda root, officer: bulk(root, "set_active_state", [officer], mark_as_active="False"),
        lambda root, officer: bulk(root, "delete", [officer]),
        lambda root, officer: edit_group(root, role("Monitoring officer"), name="Renamed"),
        lambda root, officer: sign_in(root).post(f"/admin/groups/delete/{role('Monitoring officer').pk}/"),
    ],
    ids=["role removed", "deactivated", "deleted", "group renamed", "group deleted"],
)
def test_the_officer_is_told_when_their_emails_stop(root, officer, silence):
    silence(root, officer)

    assert (actions(), told()) == (["monitoring_ended"], [OFFICER])


def test_the_post_holder_is_told_without_the_role(admin, officer):
    officer.delete()
    with mute_notifications():
        holder = making.council_officer(Post.MONITORING_OFFICER)

    invite(admin, groups=[role("Auditor").pk])

    assert told() == [holder.user.email]


@pytest.mark.parametrize("operator", [[], ["it@example.org"]])
def test_with_no_officer_the_operator_is_told(admin, officer, settings, operator):
    officer.delete()
    settings.OPERATOR_EMAIL = operator

    invite(admin, groups=[role("Auditor").pk])

    assert (actions(), told()) == (["created"], operator)


def test_the_audit_trail_page_lists_account_changes(admin, officer):
    invite(admin, groups=[role("Auditor").pk])

    page = sign_in(officer).get(reverse("governance_admin:ledger"), {"kind": "accounts"})

    assert "created an account for New User" in page.text


def test_a_name_that_matches_an_account_entry_can_be_searched_for_and_withheld(admin, board):
    invite(admin, groups=[role("Data protection officer").pk])
    seat = making.member(board.body, Seat.OTHER, "Data protection officer")

    assert subject_access.search_by_name("Data protection officer")
    by = making.council_officer(Post.MONITORING_OFFICER)
    withhold(subject=seat, ground=Withholding.Ground.values[0], by=by)
    assert sign_in(make_user("bo", "Chair")).get(reverse("governance_admin:ledger")).status_code == 200

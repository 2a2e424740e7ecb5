"""Administrators manage accounts without being able to take them over, and owners are notified of every change."""

import re

import pytest
from allauth.mfa.models import Authenticator
from bs4 import BeautifulSoup
from django.core import mail
from django.test import Client
from django.urls import reverse
from django_tasks_db.models import DBTaskResult
from wagtail.models import ModelLogEntry

from cms.accounts.actions import sync_email_address
from cms.models import User
from tests.background import run_tasks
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

pytestmark = pytest.mark.usefixtures("send_email_without_a_commit")

NEW_PASSWORD = {"password1": "another long password", "password2": "another long password"}


@pytest.fixture
def chair():
    return make_user("chair", "Chair")


def history():
    entries = ModelLogEntry.objects.filter(action__startswith="account.").order_by("pk")
    return [(entry.action, entry.user.email) for entry in entries]


def recipients():
    return [address for message in mail.outbox for address in message.to]


def choose_password(link):
    client = Client()
    client.post(client.get(link).url, NEW_PASSWORD)


def can_reset_password(email):
    Client().post("/account/password/reset/", {"email": email})
    return "/password/reset/key/" in mail.outbox[-1].body


def test_an_invited_user_chooses_their_own_password(admin):
    response = invite(admin, **NEW_PASSWORD)

    user = User.objects.get(email="new@example.org")
    assert not user.has_usable_password()
    assert recipients() == ["new@example.org"]
    assert emailed_link() not in response.text
    assert history() == [("account.invite", admin.email), ("account.password_link", admin.email)]
    choose_password(emailed_link())
    assert sign_in(user, NEW_PASSWORD["password1"]).get("/admin/").status_code == 200


def test_an_invited_user_is_signed_in_after_choosing_a_password(admin):
    invite(admin)
    client, link = Client(), emailed_link()
    form_url = client.get(link).url

    assert "Choose a password" in client.get(form_url).text
    assert client.post(form_url, NEW_PASSWORD, follow=True).request["PATH_INFO"] == "/admin/"
    assert "This link no longer works" in Client().get(link, follow=True).text


def test_a_session_opened_by_a_password_link_ends_with_the_browser(admin, settings):
    invite(admin)
    client = Client()

    cookie = client.post(client.get(emailed_link()).url, NEW_PASSWORD).cookies[settings.SESSION_COOKIE_NAME]

    assert (cookie["max-age"], cookie["expires"]) == ("", "")


@pytest.mark.parametrize(
    ("url", "address"),
    [
        ("/account/password/reset/", "chair@example.org"),
        ("/account/password/reset/", "stranger@example.org"),
        ("/account/email/", "moved@example.org"),
        ("/account/email/", "admin@example.org"),
    ],
)
def test_emails_name_the_site_url_and_not_the_requests_host(admin, chair, settings, url, address):
    settings.SITE_URL, settings.ALLOWED_HOSTS = "https://send.example.org", ["testserver", "other.example"]
    sync_email_address(admin)

    sign_in(chair).post(url, {"email": address, "action_add": ""}, headers={"Host": "other.example"})

    (message,) = mail.outbox
    assert "other.example" not in message.subject + message.body
    assert "send.example.org" in message.body
    assert all(link.startswith("https://send.example.org/") for link in re.findall(r"http\S+/account/", message.body))


def test_the_form_for_a_new_user_is_called_an_invitation(admin):
    client = sign_in(admin)

    page = BeautifulSoup(client.get(reverse("wagtailusers_users:add")).text, "lxml")
    assert page.select(".w-breadcrumbs li")[-1].text.strip() == "Invite a user"


def test_an_invitation_offers_single_sign_on_first(admin, settings):
    settings.OIDC_ISSUER = "https://login.example.org"

    invite(admin)

    body = mail.outbox[0].body
    assert body.index("Sign in with Microsoft") < body.index("choose your password")


def test_an_invitation_waits_for_a_mail_server_that_is_down(admin, queued, settings):
    settings.EMAIL_DELIVERY_BACKEND = "tests.background.UnreachableMailServer"

    invite(admin)
    run_tasks()

    subjects = DBTaskResult.objects.filter(status="READY").values_list("args_kwargs__kwargs__subject", flat=True)
    assert "Set up your Signpost account" in subjects


def test_an_address_in_use_cannot_be_invited(admin, chair):
    assert invite(admin, email="CHAIR@example.org").context["form"].has_error("email", "duplicate_email")


def test_an_administrator_sends_a_reset_link_to_the_owner(admin, chair):
    client, url = sign_in(admin), reverse("wagtailusers_users:password_link", args=[chair.pk])
    assert url in client.get(f"/admin/users/edit/{chair.pk}/").text
    assert chair.email in client.get(url).text
    assert not mail.outbox

    client.post(url)

    assert recipients() == [chair.email]
    choose_password(emailed_link())
    sign_in(chair, NEW_PASSWORD["password1"])


def test_other_roles_cannot_send_reset_links(admin, chair):
    sign_in(chair).post(reverse("wagtailusers_users:password_link", args=[admin.pk]))

    assert not mail.outbox


@pytest.mark.parametrize("view", ["edit", "copy"])
def test_an_administrator_cannot_take_over_an_account(admin, chair, view):
    edit(admin, chair, view, email="mine@example.org", is_superuser="on", **NEW_PASSWORD)

    assert chair.check_password(PASSWORD)
    assert chair.email == "chair@example.org"
    assert not chair.is_superuser


@pytest.mark.parametrize(("actor", "allowed"), [("admin", False), ("root", True)])
def test_only_a_superuser_invites_a_superuser(request, actor, allowed):
    invite(request.getfixturevalue(actor), is_superuser="on")

    assert User.objects.get(email="new@example.org").is_superuser == allowed


def test_an_administrator_cannot_change_a_superuser(admin, root):
    edit(admin, root, first_name="Changed")
    bulk(admin, "set_active_state", [root], mark_as_active="False")
    bulk(admin, "assign_role", [root], role=role("Chair").pk)
    bulk(admin, "delete", [root])

    root.refresh_from_db()
    assert (root.first_name, root.is_active, root.is_superuser, root.groups.count()) == ("root", True, True, 0)
    assert f"/admin/users/edit/{root.pk}/" not in sign_in(admin).get("/admin/users/").text


def test_an_administrator_cannot_give_themselves_more_permissions(admin):
    edit(admin, admin, groups=[role("Administrator").pk, role("Auditor").pk])
    bulk(admin, "assign_role", [admin], role=role("Auditor").pk)

    assert list(admin.groups.all()) == [role("Administrator")]
    for url in ("/admin/groups/new/", f"/admin/groups/edit/{role('Administrator').pk}/"):
        assert sign_in(admin).get(url).url == "/admin/"


def test_a_superusers_changes_are_sent_to_the_previous_address(root, chair):
    sign_in(chair).get("/account/email/")

    edit(root, chair, email="moved@example.org", is_superuser="on")

    assert recipients() == ["chair@example.org"]
    assert "from chair@example.org to moved@example.org" in mail.outbox[0].body
    assert "from Chair to Superuser, Chair" in mail.outbox[0].body
    assert history() == [("account.email", root.email), ("account.roles", root.email)]
    assert not can_reset_password("chair@example.org")
    assert can_reset_password("moved@example.org")


def test_an_auditor_sees_a_role_change_in_the_site_history(admin, chair):
    edit(admin, chair, groups=[role("Editor").pk])

    assert recipients() == [chair.email]
    report = sign_in(make_user("auditor", "Auditor")).get("/admin/reports/site-history/")
    assert "Roles changed from Chair to Editor" in report.text


def test_correcting_a_name_sends_no_notice(admin, chair):
    edit(admin, chair, first_name="Priya")

    assert chair.first_name == "Priya"
    assert not mail.outbox


@pytest.mark.parametrize(
    ("action", "logged"),
    [("assign_role", "account.roles"), ("set_active_state", "account.active"), ("delete", "account.delete")],
)
def test_bulk_actions_notify_the_owner_and_are_logged(admin, chair, action, logged):
    bulk(admin, action, [chair], role=role("Editor").pk, mark_as_active="False")

    assert recipients() == [chair.email]
    assert history() == [(logged, admin.email)]


def test_deleting_a_group_notifies_its_members(root, chair):
    sign_in(root).post(f"/admin/groups/delete/{role('Chair').pk}/")

    assert recipients() == [chair.email]
    assert history() == [("account.roles", root.email)]


def test_an_owners_new_address_counts_only_once_confirmed(chair):
    client = sign_in(chair)
    client.post("/account/email/", {"email": "moved@example.org", "action_add": ""})
    link = emailed_link()
    client.post("/account/email/", {"email": "moved@example.org", "action_primary": ""})
    chair.refresh_from_db()
    assert chair.email == "chair@example.org"
    assert not can_reset_password("moved@example.org")
    mail.outbox.clear()

    client.post(link)

    chair.refresh_from_db()
    assert chair.email == "moved@example.org"
    assert recipients() == ["chair@example.org"]
    assert history() == [("account.email", chair.email)]
    assert not can_reset_password("chair@example.org")


def test_an_owner_can_cancel_a_change_of_address(chair):
    client = sign_in(chair)
    page = client.post("/account/email/", {"email": "moved@example.org", "action_add": ""}, follow=True)
    assert 'name="action_remove"' in page.text

    client.post("/account/email/", {"email": "moved@example.org", "action_remove": ""})
    client.post(emailed_link())

    chair.refresh_from_db()
    assert chair.email == "chair@example.org"


def test_changing_address_asks_for_the_password_again(client, chair):
    client.force_login(chair)

    response = client.post("/account/email/", {"email": "moved@example.org", "action_add": ""})

    assert response.url.startswith(reverse("account_reauthenticate"))
    assert not mail.outbox


def test_the_email_page_does_not_block_setting_up_a_second_factor(chair):
    client = sign_in(chair)
    assert client.get("/account/email/").status_code == 200
    client.post("/account/email/", {"email": "moved@example.org", "action_add": ""})

    add_authenticator_app(client)

    assert Authenticator.objects.filter(user=chair, type="totp").exists()


def test_second_factor_changes_notify_the_owner_and_are_logged(chair):
    client = sign_in(chair)

    add_authenticator_app(client)
    client.post(reverse("mfa_generate_recovery_codes"))
    client.post(reverse("mfa_deactivate_totp"))

    assert recipients() == [chair.email] * 3
    assert history() == [("account.second_factor", chair.email)] * 3

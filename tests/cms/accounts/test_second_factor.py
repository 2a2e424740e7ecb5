"""An https site requires a second factor, and writes no one-time link to its log."""

import os
import subprocess
import sys
from io import StringIO

import pytest
from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP
from django.contrib.auth import SESSION_KEY
from django.contrib.auth.models import Permission
from django.core import mail
from django.core.cache import cache
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import reverse
from wagtail.models import PageViewRestriction

from cms.accounts.emails import make_password_link
from cms.models import User
from tests.cms.support.sign_in import SECRET, make_code
from tests.databases import ROOT

SET_UP = "/account/2fa/totp/activate/"


@pytest.fixture(autouse=True)
def https(settings):
    settings.IS_HTTPS = True
    cache.clear()


@pytest.fixture
def verified(client, administrator, password):
    TOTP.activate(administrator, SECRET)
    code = RecoveryCodes.activate(administrator).get_unused_codes()[0]
    client.post("/account/login/", {"login": administrator.email, "password": password})
    client.post("/account/2fa/authenticate/", {"code": code})
    return client


def add_app(client, url=SET_UP):
    secret = client.get(url).context["form"].secret
    return client.post(url, {"code": make_code(secret)}, follow=True)


def test_password_sign_in_leads_through_set_up_to_the_admin(client, administrator, password):
    response = client.post("/account/login/", {"login": administrator.email, "password": password}, follow=True)

    assert response.request["PATH_INFO"] == SET_UP
    codes_page = add_app(client)
    assert codes_page.request["PATH_INFO"] == "/account/2fa/recovery-codes/"
    assert "Save these codes" in codes_page.text
    assert client.get("/admin/").status_code == 200


def test_invitation_link_leads_to_set_up(client, home, password):
    form = client.get(make_password_link(User.objects.create_superuser("new@example.org"))).url

    response = client.post(form, {"password1": password, "password2": password}, follow=True)

    assert response.request["PATH_INFO"] == SET_UP


def test_existing_session_reaches_only_public_pages(client, administrator, home):
    client.force_login(administrator)

    assert client.get("/").status_code == 200
    for url in ("/admin/users/", "/account/email/", "/account/password/change/", "/account/2fa/totp/replace/"):
        assert client.get(url).url.startswith(SET_UP)
    client.post("/admin/users/new/", {"email": "x@example.org", "first_name": "X", "last_name": "Y"})
    assert not User.objects.filter(email="x@example.org").exists()
    PageViewRestriction.objects.create(page=home, restriction_type="login")
    assert client.get("/").status_code == 302


def test_other_sessions_must_give_a_code_after_set_up(client, administrator):
    client.force_login(administrator)
    TOTP.activate(administrator, SECRET)

    assert client.get("/admin/").url.startswith("/account/2fa/reauthenticate/")
    client.post("/account/2fa/reauthenticate/", {"code": make_code()})
    assert client.get("/admin/").status_code == 200


def test_last_factor_cannot_be_removed(verified):
    verified.post("/account/2fa/totp/deactivate/")

    assert Authenticator.objects.filter(type="totp").exists()
    assert reverse("mfa_deactivate_totp") not in verified.get("/account/2fa/").text


def test_lost_phone_is_replaced_after_signing_in_with_a_recovery_code(verified):
    old = set(Authenticator.objects.values_list("pk", flat=True))
    verified.post("/account/2fa/totp/replace/", {"code": "wrong"})
    assert Authenticator.objects.filter(pk__in=old).count() == 2

    add_app(verified, "/account/2fa/totp/replace/")

    assert Authenticator.objects.count() == Authenticator.objects.exclude(pk__in=old).count() == 2
    assert verified.get("/admin/").status_code == 200


def test_administrator_resets_a_factor_and_ends_its_sessions(verified, administrator):
    colleague, theirs = User.objects.create_user("bo@example.org"), Client()
    TOTP.activate(colleague, SECRET)
    theirs.force_login(colleague)
    url = f"/admin/users/sign-in-methods/{colleague.pk}/"
    assert url in verified.get(f"/admin/users/edit/{colleague.pk}/").text
    assert "Reset two-factor" in verified.get(url).text

    verified.post(url, {"remove": "second_factor"})

    assert not Authenticator.objects.filter(user=colleague).exists()
    assert SESSION_KEY not in theirs.session
    assert verified.get(f"/admin/users/sign-in-methods/{administrator.pk}/").status_code == 404


def test_only_a_superuser_resets_a_superusers_factor(client, administrator, settings):
    settings.IS_HTTPS = False
    TOTP.activate(administrator, SECRET)
    manager = User.objects.create_user("bo@example.org")
    manager.user_permissions.set(Permission.objects.filter(codename__in=["access_admin", "change_user"]))
    client.force_login(manager)

    client.post(f"/admin/users/sign-in-methods/{administrator.pk}/", {"remove": "second_factor"})

    assert Authenticator.objects.exists()


def test_operator_recovers_the_only_administrator(client, administrator):
    TOTP.activate(administrator, SECRET)
    out = StringIO()

    call_command("recover_account", administrator.email, "--second-factor", "--password", stdout=out)

    assert not Authenticator.objects.exists()
    assert client.get(out.getvalue().split()[-1]).url.endswith("-set-password/")
    with pytest.raises(CommandError, match="No active account"):
        call_command("recover_account", "nobody@example.org", "--password")


def test_users_are_told_when_email_is_not_set_up(verified, administrator, settings):
    settings.CAN_SEND_EMAIL = False
    origin = {"Origin": "http://testserver"}

    responses = [
        Client().post("/account/password/reset/", {"email": administrator.email}),
        Client().post(reverse("localoffer:provider-sign-in"), {"email": "a@example.org"}, headers=origin),
        verified.post("/account/email/", {"email": "new@example.org", "action_add": ""}),
        verified.post(f"/admin/users/password-link/{administrator.pk}/", follow=True),
    ]

    assert all("Email is not set up" in response.text for response in responses)
    assert mail.outbox == []


def test_https_site_without_a_mail_server_prints_no_email():
    script = "import django.core.mail as m; django.setup(); m.send_mail('Hi', 'one-time-link', None, ['a@example.org'])"
    environment = os.environ | {"SITE_URL": "https://signpost.example", "DJANGO_SETTINGS_MODULE": "cms.settings"}
    environment["EMAIL_URL"] = "consolemail://"

    result = subprocess.run(
        [sys.executable, "-c", f"import django; {script}"],
        env=environment,
        cwd=ROOT,
        capture_output=True,
        text=True,
        check=True,
    )

    assert "EMAIL_URL" in result.stdout + result.stderr
    assert "one-time-link" not in result.stdout + result.stderr

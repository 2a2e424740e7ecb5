"""Single sign-on against an OpenID Connect provider on 127.0.0.1."""

import hashlib

import pytest
import requests
from allauth.mfa.totp.internal.auth import TOTP
from allauth.socialaccount.models import SocialAccount, SocialToken
from django.contrib.auth import SESSION_KEY
from django.core.cache import cache
from django.core.exceptions import ImproperlyConfigured
from django.core.management import call_command
from django.test import Client
from wagtail.models import ModelLogEntry

from cms.accounts.sign_in import second_factor
from cms.models import User
from signpost.inputs.oidc import validate_provider
from tests.cms.support.sign_in import SECRET, make_code, run_provider, set_claims, use_provider

ADA = "ada@example.org"
SET_UP = "/account/2fa/totp/activate/"


@pytest.fixture(scope="module")
def issuer():
    with run_provider() as url:
        yield url


@pytest.fixture
def sign_in(issuer, settings, administrator):
    use_provider(settings, issuer)
    cache.clear()

    def sign_in(client, subject="ada", next_url="", **claims):
        set_claims(issuer, subject, **(claims or {"email": ADA}))
        url = client.post("/account/sso/", {"next": next_url}).context["url"]
        assert "code_challenge_method=S256" in url
        answer = requests.post(url, data={"sub": subject}, allow_redirects=False, timeout=30)
        return client.get(answer.headers["Location"])

    return sign_in


@pytest.mark.parametrize(
    "claims",
    [
        {"email": "Ada@Example.org", "email_verified": True, "name": "Ada"},
        {"tid": "council", "preferred_username": ADA},
        {"tid": "council", "upn": ADA},
        {"tid": "council", "email": ADA, "xms_edov": True, "preferred_username": "u123@example.org"},
    ],
)
def test_existing_account_is_linked_and_keeps_its_password(client, sign_in, administrator, password, claims):
    assert sign_in(client, next_url="/admin/reports/", **claims).url == "/admin/reports/"

    assert client.session[SESSION_KEY] == str(administrator.pk)
    assert User.objects.get(email=ADA).check_password(password)
    assert SocialAccount.objects.get().extra_data == {}
    assert not SocialToken.objects.exists()
    assert {"account.single_sign_on", "account.sign_in"} <= set(ModelLogEntry.objects.values_list("action", flat=True))


@pytest.mark.parametrize(
    ("claims", "code"),
    [
        ({"email": "stranger@example.org"}, "no_account"),
        ({"preferred_username": ADA}, "no_account"),
        ({"email": ADA, "email_verified": False}, "unverified_email"),
        ({"tid": "council", "email": ADA}, "no_account"),
        ({"tid": "council", "email": ADA, "email_verified": True, "upn": "stranger@example.org"}, "no_account"),
    ],
)
def test_unknown_or_unverified_person_is_refused(client, sign_in, claims, code):
    assert sign_in(client, **claims).context["code"] == code

    assert SESSION_KEY not in client.session
    assert (User.objects.count(), SocialAccount.objects.count()) == (1, 0)


@pytest.mark.parametrize("verified", [{}, {"xms_edov": False}, {"xms_edov": "0"}])
def test_entra_member_with_someone_elses_unverified_email_gets_their_own_account(client, sign_in, verified):
    member = User.objects.create_user("bo@example.org")

    sign_in(client, "bo", tid="council", oid="2", email=ADA, preferred_username=member.email, **verified)

    assert client.session[SESSION_KEY] == str(member.pk)


def test_entra_link_follows_the_tenant_and_object_id(sign_in):
    sign_in(Client(), tid="council", oid="1", upn=ADA)

    assert sign_in(Client(), "new-registration", tid="council", oid="1", upn="renamed@example.org").url == "/admin/"
    for other in ({"tid": "council", "oid": "2"}, {"tid": "other", "oid": "1"}):
        assert sign_in(Client(), upn=ADA, **other).context["code"] == "different_subject"


def test_entra_link_stored_by_subject_still_works_and_moves_to_the_object_id(sign_in, issuer, administrator):
    uid = hashlib.sha256(f"{issuer} ada".encode()).hexdigest()
    SocialAccount.objects.create(user=administrator, provider="sso", uid=uid)

    for subject in ("ada", "new-registration"):
        assert sign_in(Client(), subject, tid="council", oid="1", upn="renamed@example.org").url == "/admin/"
    assert SocialAccount.objects.get().user == administrator


@pytest.mark.parametrize("earlier_expiry", [None, 30 * 24 * 60 * 60])
def test_session_ends_with_the_browser(client, sign_in, settings, earlier_expiry):
    earlier = client.session
    earlier.set_expiry(earlier_expiry)
    earlier.save()

    cookie = sign_in(client).cookies[settings.SESSION_COOKIE_NAME]

    assert (cookie["max-age"], cookie["expires"]) == ("", "")


@pytest.mark.parametrize("sign_out", ["/admin/logout/", "/account/logout/"])
def test_provider_asks_who_is_signing_in_after_signing_out(client, sign_in, sign_out):
    sign_in(client)
    client.post(sign_out)

    assert "prompt=login" in client.post("/account/sso/").context["url"]


def test_deactivated_account_is_refused_and_deletion_removes_the_link(client, sign_in):
    sign_in(Client())
    User.objects.update(is_active=False)

    assert sign_in(client).context["code"] == "no_account"
    User.objects.get(email=ADA).delete()
    assert not SocialAccount.objects.exists()


def test_link_follows_the_subject_until_it_is_removed(sign_in):
    sign_in(Client())

    assert sign_in(Client(), email="renamed@example.org").url == "/admin/"
    assert sign_in(Client(), "someone-else").context["code"] == "different_subject"
    call_command("recover_account", ADA, "--single-sign-on")
    assert sign_in(Client(), "someone-else").url == "/admin/"


def test_administrator_removes_a_link(client, sign_in, administrator):
    colleague = User.objects.create_user("bo@example.org")
    sign_in(Client(), "bo", email=colleague.email)
    client.force_login(administrator)
    url = f"/admin/users/sign-in-methods/{colleague.pk}/"
    assert SocialAccount.objects.get().uid in client.get(url).text

    client.post(url, {"remove": "single_sign_on"})

    assert not SocialAccount.objects.exists()


def test_our_second_factor_applies_by_default(client, sign_in, administrator, settings):
    settings.IS_HTTPS = True
    TOTP.activate(administrator, SECRET)

    assert sign_in(client).url == "/account/2fa/authenticate/"
    assert "token" not in str(dict(client.session))
    client.post("/account/2fa/authenticate/", {"code": make_code()})
    assert client.get("/admin/").status_code == 200


@pytest.mark.parametrize("has_app", [False, True])
def test_trusted_provider_replaces_our_factor_but_not_for_passwords(
    sign_in, administrator, password, settings, has_app
):
    settings.IS_HTTPS = settings.OIDC_TRUST_SECOND_FACTOR = True
    if has_app:
        TOTP.activate(administrator, SECRET)
    by_provider, by_password = Client(), Client()

    sign_in(by_provider)
    by_password.post("/account/login/", {"login": ADA, "password": password})

    assert by_provider.get("/admin/").status_code == 200
    assert by_password.get("/admin/").status_code == 302


def test_user_without_a_password_reauthenticates_with_the_provider(client, sign_in, settings, monkeypatch):
    settings.IS_HTTPS = True
    User.objects.create_superuser("bo@example.org")
    sign_in(client, "bo", email="bo@example.org")
    with monkeypatch.context() as later:
        later.setattr(second_factor, "RECENT_SECONDS", 0)
        assert "Confirm it is you" in client.get("/admin/", follow=True).text
        assert "prompt=login" in client.post("/account/sso/").context["url"]

    assert sign_in(client, "bo", next_url=SET_UP, email="bo@example.org").url == SET_UP
    client.post(SET_UP, {"code": make_code(client.get(SET_UP).context["form"].secret)})
    assert client.get("/account/2fa/recovery-codes/").status_code == 200
    assert client.get("/admin/").status_code == 200


def test_cancelled_expired_and_failed_sign_ins_get_a_page(client, sign_in, settings):
    url = client.post("/account/sso/").context["url"]
    denied = requests.post(url, data={"action": "deny"}, allow_redirects=False, timeout=30).headers["Location"]
    state = url.partition("state=")[2].partition("&")[0]

    assert client.get(f"{denied}&state={state}").context["code"] == "cancelled"
    assert client.get("/account/sso/callback/?code=a&state=b").context["code"] == "failed"
    settings.OIDC_ISSUER += "/missing"
    assert client.post("/account/sso/").context["code"] == "failed"


def test_nothing_shows_without_a_provider(client, home):
    assert "/account/sso/" not in client.get("/account/login/").text
    for url in ("sso/", "sso/callback/", "3rdparty/", "3rdparty/signup/", "3rdparty/login/error/", "oidc/sso/login/"):
        assert client.get(f"/account/{url}").status_code == 404


@pytest.mark.parametrize(
    "issuer_url",
    ["https://entra.example/common/v2.0", "https://entra.example/Organizations/v2.0", "http://entra.example/a", ""],
)
def test_shared_insecure_or_missing_issuer_is_refused(issuer_url):
    with pytest.raises(ImproperlyConfigured):
        validate_provider(issuer_url, "signpost", "secret")

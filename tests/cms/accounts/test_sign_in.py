"""There is one sign-in route, and it enforces two-factor authentication."""

import re

import pytest
from allauth.account.models import EmailAddress
from allauth.mfa.models import Authenticator
from allauth.mfa.recovery_codes.internal.auth import RecoveryCodes
from allauth.mfa.totp.internal.auth import TOTP, format_hotp_value, hotp_value, yield_hotp_counters_from_time
from django.contrib.auth import get_user_model
from django.core import mail
from django.urls import NoReverseMatch, reverse

SECRET = "JBSWY3DPEHPK3PXP"


@pytest.fixture
def second_factor(administrator):
    TOTP.activate(administrator, SECRET)
    return RecoveryCodes.activate(administrator)


def _sign_in(client, password, email="ada@example.org", address="/account/login/"):
    return client.post(address, {"login": email, "password": password})


def _code():
    return format_hotp_value(hotp_value(SECRET, next(yield_hotp_counters_from_time())))


def _can_access_admin(client):
    return client.get("/admin/").status_code == 200


@pytest.mark.everyday
def test_sign_in_by_email(client, administrator, password):
    response = _sign_in(client, password)

    assert response.status_code == 302
    assert _can_access_admin(client)


def test_admin_redirects_to_site_sign_in(client, home):
    response = client.get("/admin/pages/", follow=True)

    assert response.redirect_chain[-1][0] == "/account/login/?next=/admin/pages/"
    assert "Families do not need an account" in response.content.decode()


def test_an_account_without_a_role_is_refused_instead_of_redirected_for_ever(client, home):
    client.force_login(get_user_model().objects.create_user("new@example.org"))

    response = client.get("/admin/", follow=True)

    assert response.request["PATH_INFO"] == reverse("account_logout")
    assert "You do not have permission" in response.text


def test_sign_in_redirects_to_next(client, administrator, password):
    url = client.get("/admin/login/?next=/admin/reports/").headers["Location"]
    assert url == "/account/login/?next=/admin/reports/"

    response = client.post(
        "/account/login/", {"login": "ada@example.org", "password": password, "next": "/admin/reports/"}
    )

    assert response.headers["Location"] == "/admin/reports/"


def test_external_next_url_is_ignored(client, administrator, password):
    response = client.post(
        "/account/login/", {"login": "ada@example.org", "password": password, "next": "https://evil.example/"}
    )

    assert response.headers["Location"] == "/admin/"


@pytest.mark.usefixtures("second_factor")
def test_password_alone_is_not_enough_with_a_second_factor(client, administrator, password):
    for address in ("/account/login/", "/admin/login/", "/account/login/?next=/admin/"):
        _sign_in(client, password, address=address)
        assert not _can_access_admin(client), address
        assert client.get("/admin/pages/").status_code != 200, address
        assert client.get("/account/2fa/").status_code != 200, address


@pytest.mark.usefixtures("second_factor")
def test_totp_code_completes_sign_in(client, administrator, password):
    response = _sign_in(client, password)
    assert response.headers["Location"] == reverse("mfa_authenticate")

    client.post(reverse("mfa_authenticate"), {"code": _code()})

    assert _can_access_admin(client)


def test_a_recovery_code_works_once(client, second_factor, administrator, password):
    code = second_factor.get_unused_codes()[0]
    _sign_in(client, password)
    assert "enter a recovery code" in client.get(reverse("mfa_authenticate")).text
    client.post(reverse("mfa_authenticate"), {"code": code})
    assert _can_access_admin(client)

    client.post("/account/logout/")
    _sign_in(client, password)
    client.post(reverse("mfa_authenticate"), {"code": code})

    assert not _can_access_admin(client)


def test_password_reset_email_says_when_its_link_expires(client, administrator):
    client.post("/account/password/reset/", {"email": administrator.email})

    assert mail.outbox[0].subject.endswith("Reset your password")
    assert "expires in 3 days" in mail.outbox[0].body


@pytest.mark.usefixtures("second_factor")
def test_password_reset_does_not_bypass_second_factor(client, administrator):
    client.post("/account/password/reset/", {"email": "ada@example.org"})
    link = re.search(r"/account/password/reset/key/\S+", mail.outbox[0].body).group()
    form = client.get(link, follow=True)
    client.post(
        form.redirect_chain[-1][0], {"password1": "another long password", "password2": "another long password"}
    )
    administrator.refresh_from_db()
    assert administrator.check_password("another long password")
    assert not _can_access_admin(client)

    _sign_in(client, "another long password")

    assert not _can_access_admin(client)


def test_reset_response_does_not_reveal_whether_an_account_exists(client, administrator):
    known = client.post("/account/password/reset/", {"email": "ada@example.org"}, follow=True)
    unknown = client.post("/account/password/reset/", {"email": "nobody@example.org"}, follow=True)

    assert known.redirect_chain == unknown.redirect_chain
    assert "Check your email" in unknown.content.decode()
    assert [message.to for message in mail.outbox] == [["ada@example.org"], ["nobody@example.org"]]
    assert "/account/password/reset/key/" not in mail.outbox[1].body


def test_sign_in_error_does_not_reveal_whether_an_account_exists(client, administrator):
    wrong = _sign_in(client, "not the password")
    unknown = _sign_in(client, "not the password", email="nobody@example.org")

    assert _errors(wrong) == _errors(unknown) != []


def _errors(response):
    return re.findall(r"govuk-error-summary__list.*?</ul>", response.content.decode(), re.DOTALL)


def test_sign_in_is_rate_limited(client, administrator, password):
    for _ in range(10):
        _sign_in(client, "not the password")

    _sign_in(client, password)

    assert not _can_access_admin(client)


def test_varying_the_host_header_does_not_avoid_the_limit(client, administrator, password):
    for port, attempt in enumerate([*["not the password"] * 5, password], start=8001):
        form = {"login": administrator.email, "password": attempt}
        client.post("/account/login/", form, headers={"host": f"localhost:{port}"})

    assert not _can_access_admin(client)


def test_sign_up_is_closed(client, home):
    page = client.get("/account/signup/")
    client.post(
        "/account/signup/",
        {"email": "eve@example.org", "password1": "a long password", "password2": "a long password"},
    )

    assert "You cannot create an account" in page.content.decode()
    assert not get_user_model().objects.filter(email="eve@example.org").exists()


def test_sign_out_requires_post(client, administrator):
    client.force_login(administrator)

    client.get("/account/logout/")
    assert _can_access_admin(client)

    client.post("/account/logout/")
    assert not _can_access_admin(client)


def test_wagtail_password_reset_redirects_to_allauth(client, home):
    for address in ("/admin/password_reset/", "/admin/password_reset/confirm/MQ/set-password/"):
        assert client.get(address).headers["Location"] == "/account/password/reset/"


def test_wagtail_account_page_links_to_two_factor_and_has_no_email_field(client, administrator):
    client.force_login(administrator)

    text = client.get("/admin/account/").content.decode()

    assert reverse("mfa_index") in text
    assert 'name="name_email-first_name"' in text
    assert 'name="name_email-email"' not in text


def test_email_cannot_be_changed_on_wagtail_account_page(client, administrator, password):
    _sign_in(client, password)
    client.post("/admin/account/", {"name_email-first_name": "Ada", "name_email-email": "new@example.org"})

    administrator.refresh_from_db()
    assert administrator.email == "ada@example.org"
    assert not EmailAddress.objects.filter(email="new@example.org").exists()


def test_two_factor_setup_uses_site_template(client, administrator, password):
    _sign_in(client, password)
    client.post(reverse("account_reauthenticate"), {"password": password})
    page = client.get(reverse("mfa_activate_totp"))
    assert "govuk-template" in page.content.decode()
    secret = page.context["form"].secret
    code = format_hotp_value(hotp_value(secret, next(yield_hotp_counters_from_time())))

    client.post(reverse("mfa_activate_totp"), {"code": code})

    kinds = set(Authenticator.objects.filter(user=administrator).values_list("type", flat=True))
    assert kinds == {"totp", "recovery_codes"}


@pytest.mark.everyday
def test_django_admin_is_not_installed():
    with pytest.raises(NoReverseMatch):
        reverse("admin:index")

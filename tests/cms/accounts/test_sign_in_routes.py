"""No URL starts a staff session without that user's second factor."""

import re
from base64 import b64encode

from allauth.mfa.totp.internal.auth import TOTP
from django.contrib.auth import SESSION_KEY
from django.core.cache import caches
from django.test import Client
from django.urls import URLResolver, get_resolver
from django.utils.regex_helper import normalize

from tests.cms.support.rendering import skip_rendering

SAMPLE_ARGUMENTS = (
    "1",
    "a",
    "00000000-0000-0000-0000-000000000000",
    "a.a",
    "0" * 64,
    "2026",
    "2024-25",
    "images/a",
    "a/",
    "",
)


def sample_urls(resolver, prefix="/"):
    """Yield a matching URL for every pattern. Fail rather than skip a pattern that no sample fits."""
    for entry in resolver.url_patterns:
        regex = entry.pattern.regex
        template, names = normalize(regex.pattern)[0]
        path = template % {name: sample_argument(entry.pattern, name) for name in names}
        assert regex.search(path), f"Add a sample argument that fits {prefix}{entry.pattern}"
        if isinstance(entry, URLResolver):
            yield from sample_urls(entry, prefix + path)
        else:
            yield prefix + path


def sample_argument(pattern, name):
    if name in pattern.converters:
        regex = pattern.converters[name].regex
    else:
        group = re.search(rf"\(\?P<{name}>((?:[^()]|\([^()]*\))*)\)", pattern.regex.pattern)
        regex = group[1] if group else pattern.regex.pattern.strip("^$") if name == "_0" else ".*"
    samples = (*SAMPLE_ARGUMENTS, *re.findall(r"[\w-]+", regex))
    return next((sample for sample in samples if re.fullmatch(regex, sample)), "1")


def urls_that_sign_in(email, password):
    form = dict.fromkeys(("login", "username", "email"), email)
    form |= dict.fromkeys(("password", "password1", "password2"), password)
    basic = {"Authorization": "Basic " + b64encode(f"{email}:{password}".encode()).decode()}
    client = Client(raise_request_exception=False, headers=basic)
    found = set()
    for url in dict.fromkeys(sample_urls(get_resolver())):
        caches["shared"].clear()  # a rate limit must not hide a way in
        client.cookies.clear()
        with skip_rendering():
            client.post(url, form)
        if client.cookies.get("sessionid") and SESSION_KEY in client.session:
            found.add(url)
    return found


def test_no_url_accepts_a_password_without_the_second_factor(administrator, password):
    TOTP.activate(administrator, "JBSWY3DPEHPK3PXP")

    assert urls_that_sign_in(administrator.email, password) == set()


def test_only_the_rate_limited_sign_in_page_accepts_a_password(administrator, password):
    assert urls_that_sign_in(administrator.email, password) == {"/account/login/"}


def test_wagtails_front_end_sign_in_redirects_to_ours(client, home):
    assert client.get("/_util/login/?next=/private/").url == "/account/login/?next=/private/"


def test_the_admin_api_has_only_the_endpoints_checked_for_privacy():
    """Any new endpoint must be checked for exempt drafts and files."""
    urls = {url for url in sample_urls(get_resolver()) if url.startswith("/admin/api/")}

    assert urls == {"/admin/api/", "/admin/api/explorer/1/"}


def test_an_emailed_code_cannot_replace_a_password(client, administrator, mailoutbox):
    client.force_login(administrator)

    response = client.post("/account/reauthenticate/code/", {"email": administrator.email})

    assert response.url == "/account/reauthenticate/"
    assert mailoutbox == []

"""Security headers, logging and HEAD responses."""

import logging

import pytest
from django.test import RequestFactory

PUBLIC = ("/", "/privacy/", "/no-such-page/", "/account/login/")


def _policy(response):
    parts = (part.split(" ", 1) for part in response.headers["Content-Security-Policy"].split("; "))
    return {name: sources.split() for name, sources in parts}


@pytest.mark.parametrize("url", PUBLIC)
def test_public_csp_forbids_inline_and_third_party_content(client, home, url):
    policy = _policy(client.get(url))

    assert policy["default-src"] == ["'self'"]
    assert policy.pop("frame-src") == ["'self'", "https://www.youtube-nocookie.com", "https://player.vimeo.com"]
    assert policy["object-src"] == ["'none'"]
    assert policy["frame-ancestors"] == ["'self'"]
    assert policy["form-action"] == ["'self'"]
    assert not {"script-src", "style-src"} & set(policy)
    assert "unsafe" not in str(policy)
    assert "http" not in str(policy)


def test_the_admin_allows_inline_style_for_its_editor_and_no_inline_script(client, administrator):
    client.force_login(administrator)

    policy = _policy(client.get("/admin/"))

    assert policy["style-src"] == ["'self'", "'unsafe-inline'"]
    assert policy["default-src"] == ["'self'"]
    assert "script-src" not in policy


@pytest.mark.parametrize("url", PUBLIC)
def test_permissions_and_referrer_policies(client, home, url):
    response = client.get(url)

    assert "geolocation=()" in response.headers["Permissions-Policy"]
    assert response.headers["Referrer-Policy"] == "same-origin"
    assert response.headers["X-Content-Type-Options"] == "nosniff"


@pytest.mark.everyday
def test_signed_in_responses_are_private(client, administrator):
    client.force_login(administrator)

    assert "private" in client.get("/privacy/").headers["Cache-Control"]
    assert "private" in client.get("/admin/").headers["Cache-Control"]


@pytest.mark.parametrize(
    ("url", "host"),
    [("/no-such-page/?q=my+son+in+CV6+1AA", "testserver"), ("/?q=my+son+in+CV6+1AA", "evil.example")],
)
def test_query_string_is_not_logged(client, home, caplog, url, host):
    caplog.set_level(logging.DEBUG)

    client.get(url, headers={"host": host})

    assert "CV6" not in caplog.text
    assert "my+son" not in caplog.text


def test_server_error_is_logged_without_query_string(client, home, caplog, monkeypatch):
    def fail(*args, **kwargs):
        raise RuntimeError("broken")

    client.raise_request_exception = False
    monkeypatch.setattr("cms.models.HomePage.get_context", fail)

    client.get("/?q=my+son+in+CV6+1AA")

    assert "Internal Server Error: /" in caplog.text
    assert "CV6" not in caplog.text


@pytest.mark.everyday
def test_head_response_has_content_length_and_no_body(home):
    from cms.wsgi import application  # imported here because it runs the start-up checks

    def call_application(method):
        response_headers = {}
        environ = RequestFactory().generic(method, "/privacy/").environ
        body = application(environ, lambda status, headers: response_headers.update(headers))
        return b"".join(body), response_headers["Content-Length"]

    page, length = call_application("GET")

    assert call_application("HEAD") == (b"", length)
    assert len(page) == int(length)

"""Log lines have a time and a request ID, and no tokens or personal data."""

import logging
import re

import pytest

from cms.operations.logs.formatting import LogFormatter, redact_text
from cms.operations.server.proxy import FROM_TRUSTED_PROXY
from tests.cms.support.file_paths import list_file_paths
from tests.cms.support.token_paths import list_token_paths


@pytest.fixture
def log(caplog, home):
    caplog.set_level(logging.INFO, logger="signpost.access")
    caplog.handler.setFormatter(LogFormatter())
    return caplog


def test_each_request_gets_one_access_line(client, log):
    request_id = client.get("/privacy/?q=CV6", REMOTE_ADDR="81.2.3.4")["X-Request-ID"]
    client.get("/health/ready")

    line = rf"\d{{4}}-\d\d-\d\dT[\d:.]+\+00:00 INFO \[{request_id}\] signpost.access: GET /privacy/ 200 \d+ms\n"
    assert re.fullmatch(line, log.text)


@pytest.mark.parametrize(
    "url",
    [
        "/account/password/reset/key/1-s3cret/",
        "/account/confirm-email/s3cret/",
        "/local-offer/still-right/s3cret/",
        "/local-offer/still-right/s3cret",
        "/local-offer/still-right/s3cret/send/",
        "/local-offer/confirm-listings/s3cret/",
        "/local-offer/confirm-listings/s3cret",
        "/local-offer/confirm-listings/s3cret/).",
        "/local-offer/providers/sign-in/s3cret/extra/",
        "/have-your-say/your-comment/s3cret/",
        "/have-your-say/review/s3cret/",
        "/plan/updates/send/s3cret/action-1/",
    ],
)
def test_tokens_are_not_logged(client, log, url):
    client.get(url)

    assert re.search("<token>|<key>", log.text)
    assert "s3cret" not in log.text


def test_no_route_has_its_token_logged(client, log):
    for path in list_token_paths("s3cret"):
        if not path.startswith("/admin/password_reset/"):  # Wagtail's own reset is replaced, so it issues no tokens
            client.get(path)

    assert "s3cret" not in log.text


def test_nginx_logs_no_token_or_file_name(pytestconfig):
    config = (pytestconfig.rootpath / "ops/deploy/nginx.conf").read_text()
    patterns = [pattern.replace("(?<", "(?P<") for pattern in re.findall(r'^ +"~(.+)" \$signpost_start', config, re.M)]

    for path in (*list_token_paths("s3cret"), *list_file_paths("s3cret")):
        first_match = next(filter(None, (re.search(pattern, path) for pattern in patterns)))
        assert "s3cret" not in first_match["signpost_start"]


def test_a_path_cannot_add_a_line(client, log):
    client.get("/missing%0AINFO/")

    assert "\nINFO" not in log.text


@pytest.mark.parametrize(
    ("offered", "is_trusted", "is_used"),
    [("0123456789abcdef", True, True), ("0123456789abcdef", False, False), ("not an ID] at all", True, False)],
)
def test_only_a_trusted_proxy_chooses_the_request_id(client, home, offered, is_trusted, is_used):
    response = client.get("/robots.txt", HTTP_X_REQUEST_ID=offered, **{FROM_TRUSTED_PROXY: is_trusted})

    assert (response["X-Request-ID"] == offered) is is_used


def test_exception_messages_are_redacted():
    text = "Cannot send /search/?q=my+son&near=CV6 to ada@example.org\nDETAIL:  Failing row contains (Ada)."

    assert redact_text(text) == "Cannot send /search/?<query> to <email>\nDETAIL: <removed>"


@pytest.mark.parametrize("is_redirected", [False, True])
def test_file_names_are_not_logged(client, log, settings, is_redirected):
    settings.SECURE_SSL_REDIRECT = is_redirected

    for path in list_file_paths("Foxglove.pdf"):
        client.get(path)
        assert path.replace("Foxglove.pdf", "<name>") in log.text

    assert "Foxglove" not in log.text

"""The email settings, as cms/settings.py reads them from the environment."""

import os
import runpy
from unittest.mock import patch

import pytest
from django.core.exceptions import ImproperlyConfigured

from tests.databases import ROOT

pytestmark = pytest.mark.everyday


def load_settings(**environment):
    with patch.dict(os.environ, environment):
        return runpy.run_path(str(ROOT / "cms" / "settings.py"))


def test_a_live_site_can_use_any_backend_with_its_own_settings():
    loaded = load_settings(
        SITE_URL="https://offer.example",
        EMAIL_URL="consolemail://",
        EMAIL_BACKEND="vendor.Backend",
        EMAIL_BACKEND_SETTINGS='{"VENDOR": {"key": "a=b,$c"}, "EMAIL_TIMEOUT": 5}',
    )

    assert loaded["EMAIL_BACKEND"].endswith("QueuedEmailBackend")
    assert (loaded["EMAIL_DELIVERY_BACKEND"], loaded["CAN_SEND_EMAIL"]) == ("vendor.Backend", True)
    assert (loaded["VENDOR"], loaded["EMAIL_TIMEOUT"]) == ({"key": "a=b,$c"}, 5)


def test_a_live_site_cannot_print_emails_by_naming_the_console_backend():
    console = "django.core.mail.backends.console.EmailBackend"

    assert not load_settings(SITE_URL="https://offer.example", EMAIL_BACKEND=console)["CAN_SEND_EMAIL"]


@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("EMAIL_BACKEND_SETTINGS", "KEY=hunter2"),
        ("EMAIL_BACKEND_SETTINGS", '{"key": "hunter2"}'),
        ("EMAIL_BACKEND_SETTINGS", '{"SECRET_KEY": "hunter2"}'),
        ("EMAIL_BACKEND_SETTINGS", '{"EMAIL_BACKEND": "hunter2"}'),
        ("BOUNCE_MAILBOX_URL", "imap://offer:hunter2@mail.example"),
        ("BOUNCE_MAILBOX_URL", "imaps://offer@example.org:hunter2/x@mail.example"),
        ("BOUNCE_MAILBOX_URL", "imaps://offer@mail.example"),
    ],
)
def test_a_mistake_is_named_without_its_secret(name, value):
    with pytest.raises(ImproperlyConfigured, match=name) as raised:
        load_settings(**{name: value})

    assert "hunter2" not in str(raised.value)

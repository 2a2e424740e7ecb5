"""A form sent while another process holds the write lock comes back to the user and can be sent again."""

import sqlite3
from contextlib import closing, contextmanager
from unittest.mock import ANY

import pytest
from allauth.account.models import EmailAddress
from allauth.mfa.totp.internal.auth import TOTP
from bs4 import BeautifulSoup
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import OperationalError, connection
from django.test import Client
from django.urls import reverse

from cms.middleware.form_tickets import TICKET_FIELD
from cms.models import User
from localoffer.lib import antispam
from localoffer.models import Comment, Service
from signpost.storage_errors import is_database_busy
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.only_on("sqlite", reason="only SQLite has a single write lock")


@contextmanager
def locked_database():
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA busy_timeout = 0")
    with closing(sqlite3.connect(connection.settings_dict["NAME"])) as other:
        other.execute("BEGIN IMMEDIATE")
        yield


@pytest.fixture
def user(committed, password):
    return User.objects.create_superuser("ada@example.org", password)


def busy_page(response):
    assert response.status_code == 503
    assert "no-store" in response["Cache-Control"]
    return BeautifulSoup(response.content, "html.parser")


def fields_of(page):
    return {each["name"]: each.get("value", "") for each in page.select("#send-again input")}


def test_a_comment_is_shown_again_and_can_be_resent(committed, client, monkeypatch):
    monkeypatch.setattr(antispam, "MIN_AGE_SECONDS", 0)
    url, text = "/local-offer/comments/send/", 'The club was <b>closed</b> on "Saturday".'
    form = {"theme": "content", "words": text, "seal": antispam.create_form_token()}
    with locked_database():
        response = client.post(url, form, HTTP_ORIGIN="http://testserver")

    page = busy_page(response)
    assert text in page.main.get_text()
    assert not response.cookies
    assert client.post(url, fields_of(page), HTTP_ORIGIN="http://testserver").status_code == 302
    assert "Saturday" in Comment.objects.get().words


@pytest.mark.parametrize("second_factor", [False, True])
def test_signing_in_keeps_the_email_address_and_asks_for_the_password_again(user, password, second_factor):
    EmailAddress.objects.get_or_create(user=user, email=user.email, defaults={"primary": True, "verified": True})
    if second_factor:
        TOTP.activate(user, "JBSWY3DPEHPK3PXP")
    client, url = Client(enforce_csrf_checks=True), reverse("account_login")
    token = client.get(url).cookies["csrftoken"].value
    with locked_database():
        response = client.post(url, {"login": user.email, "password": password, "csrfmiddlewaretoken": token})

    fields = fields_of(busy_page(response))
    assert password not in response.content.decode()
    assert (fields["login"], fields["password"]) == (user.email, "")
    resent = client.post(url, fields | {"password": password})
    assert resent["Location"] == reverse("mfa_authenticate" if second_factor else "wagtailadmin_home")


def test_an_admin_form_keeps_its_text_and_asks_for_its_file_again(user, client):
    client.force_login(user)
    form = {"title": "Short breaks statement", "file": SimpleUploadedFile("statement.txt", b"Short breaks")}
    with locked_database():
        response = client.post(reverse("wagtaildocs:add"), form)

    page = busy_page(response)
    assert fields_of(page) == {"title": "Short breaks statement", "file": "", TICKET_FIELD: ANY}
    assert page.select_one("#send-again")["enctype"] == "multipart/form-data"


def test_a_form_with_a_ticket_comes_back_and_can_be_resent(user, client):
    client.force_login(user)
    url = reverse("service:add")
    form = form_of(client, url) | {"name": "Drumming", "kind": "activity", "action-preview": "1"}
    with locked_database():
        response = client.post(url, form)

    client.post(url, fields_of(busy_page(response)))
    assert Service.objects.get().name == "Drumming"


def test_a_second_factor_code_is_asked_for_again(user, client, password):
    EmailAddress.objects.get_or_create(user=user, email=user.email, defaults={"primary": True, "verified": True})
    TOTP.activate(user, "JBSWY3DPEHPK3PXP")
    client.post(reverse("account_login"), {"login": user.email, "password": password})
    with locked_database():
        response = client.post(reverse("mfa_authenticate"), {"code": "123456"})

    assert fields_of(busy_page(response)) == {"code": ""}


def test_other_database_errors_are_not_reported_as_busy(db):
    with pytest.raises(OperationalError) as caught, connection.cursor() as cursor:
        cursor.execute("SELECT * FROM no_such_table")

    assert not is_database_busy(caught.value)

"""Admin and provider forms are saved once, and come back to their sender if the session has ended."""

import json

import pytest
from bs4 import BeautifulSoup
from django.core.cache import caches
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.http import HttpResponse
from django.test import Client
from django.urls import reverse
from wagtail.documents import get_document_model

from cms.middleware import form_guard
from cms.middleware.form_tickets import TICKET_FIELD, add_tickets
from cms.models import User
from localoffer.models import Service
from tests.journeys.support import read_form
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.django_db

ADD = "/admin/service/new/"
DESCRIPTION = 'Drums & <b>bells</b> for "everyone".\r\nBring ear defenders.'
LISTING = {"name": "Saturday drumming", "kind": "activity", "description": DESCRIPTION, "email": "a@example.org"}


@pytest.fixture
def user(password):
    return User.objects.create_superuser("ada@example.org", password)


@pytest.fixture
def editor(user):
    client = Client(enforce_csrf_checks=True, headers={"Origin": "http://testserver"})
    client.force_login(user)
    return client


@pytest.fixture
def form(editor):
    return form_of(editor, ADD) | LISTING


def parse(response):
    return BeautifulSoup(response.content, "html.parser")


def returned_form(response):
    assert response.status_code == 403
    assert "no-store" in response["Cache-Control"]
    return read_form(parse(response).select_one("#send-again"))


def test_only_post_forms_get_a_ticket(rf, user):
    request = rf.get(ADD)
    request.user = user
    response = HttpResponse(
        '<form id="post" data-action="change->w-unsaved#check"\n method="POST"></form>'
        '<form id="get" data-method="post"></form><p>&lt;form method="post"&gt;</p>'
    )

    add_tickets(request, response)

    assert [field.parent["id"] for field in parse(response).select(f"[name={TICKET_FIELD}]")] == ["post"]


class TestRepeats:
    def test_a_repeat_gets_the_first_outcome_and_its_message(self, editor, form):
        first = editor.post(ADD, form)
        del editor.cookies["messages"]  # the browser dropped the first response
        second = editor.post(ADD, form, follow=True)

        assert Service.objects.count() == 1
        assert second.redirect_chain == [(first.url, 302)]
        assert "Saturday drumming" in parse(second).select_one(".messages").get_text()

    def test_the_same_answers_in_a_fresh_form_are_saved(self, editor, form):
        editor.post(ADD, form)
        editor.post(ADD, form_of(editor, ADD) | LISTING)

        assert Service.objects.count() == 2

    def test_other_answers_in_the_same_form_are_saved(self, editor, form):
        editor.post(ADD, form)
        editor.post(ADD, form | {"name": "Sunday drumming"})

        assert Service.objects.count() == 2

    def test_a_form_with_errors_can_be_sent_again(self, editor, form):
        statuses = [editor.post(ADD, form | {"name": ""}).status_code for _ in range(2)]

        assert statuses == [200, 200]

    def test_a_script_without_a_ticket_is_not_stopped(self, editor, form):
        del form[TICKET_FIELD]
        editor.post(ADD, form)
        editor.post(ADD, form)

        assert Service.objects.count() == 2

    def test_an_upload_is_saved_once_and_another_file_is_not_a_repeat(self, editor):
        url = reverse("wagtaildocs:add")
        form = form_of(editor, url) | {"title": "Statement"}
        for name in ("first.txt", "first.txt", "second.txt"):
            editor.post(url, form | {"file": SimpleUploadedFile(name, b"Short breaks")})

        assert get_document_model().objects.count() == 2

    def test_a_repeat_stops_waiting_for_a_slow_request_and_saves_nothing(self, editor, form, monkeypatch):
        monkeypatch.setattr(form_guard.Submission, "finish", lambda *arguments: None)
        monkeypatch.setattr(form_guard, "WAIT_SECONDS", 0)
        editor.post(ADD, form)

        assert editor.post(ADD, form).status_code == 409
        assert Service.objects.count() == 1

    def test_the_stored_outcome_cannot_be_read(self, editor, form, monkeypatch):
        stored = []
        monkeypatch.setattr(caches["shared"], "set", lambda key, value, timeout: stored.append(value))

        response = editor.post(ADD, form)

        assert stored
        assert response.cookies["messages"].value not in str(stored)
        assert response.url not in str(stored)


class TestEndedSession:
    def test_the_form_comes_back_and_is_saved_after_signing_in(self, editor, user, form):
        del editor.cookies["sessionid"]

        response = editor.post(ADD, form)

        assert 'Drums & <b>bells</b> for "everyone".' in parse(response).main.get_text()
        assert not Service.objects.exists()
        with connection.cursor() as cursor:
            cursor.execute("SELECT * FROM signpost_cache")
            assert cursor.fetchall() == []
        editor.force_login(user)
        assert editor.post(ADD, returned_form(response)).status_code == 302
        assert Service.objects.get().description.splitlines() == DESCRIPTION.splitlines()

    def test_a_form_opened_before_signing_in_again_comes_back_with_a_new_token(self, editor, form):
        editor.cookies["csrftoken"] = "a" * 32

        response = editor.post(ADD, form)

        assert not Service.objects.exists()
        editor.post(ADD, returned_form(response))
        assert Service.objects.get().name == "Saturday drumming"

    @pytest.mark.parametrize("has_new_token", [False, True])
    def test_another_account_can_neither_read_nor_save_it(self, editor, form, has_new_token):
        del editor.cookies["sessionid"]
        returned = returned_form(editor.post(ADD, form))
        editor.force_login(User.objects.create_superuser("grace@example.org"))
        if has_new_token:
            editor.cookies["csrftoken"] = "a" * 32

        response = editor.post(ADD, returned)

        assert parse(response).body["id"] == "other-account"
        assert "drumming" not in response.text
        assert not Service.objects.exists()

    def test_another_site_cannot_prefill_a_form(self, editor, form):
        response = editor.post(ADD, form, headers={"Origin": "https://elsewhere.example"})

        assert response.status_code == 403
        assert "drumming" not in response.text

    def test_a_background_request_is_left_to_its_view(self, editor, form):
        del editor.cookies["sessionid"]

        assert editor.post(ADD, form, headers={"Sec-Fetch-Mode": "cors"}).status_code == 302

    def test_passwords_are_asked_for_again(self, editor):
        url = reverse("wagtailadmin_account")
        form = form_of(editor, url)
        passwords = {name: "a long new secret" for name in form if "password" in name}
        del editor.cookies["sessionid"]

        response = editor.post(url, form | passwords)

        assert "secret" not in response.text
        assert len(parse(response).select("#send-again [type=password]")) == 3

    def test_rich_text_is_shown_as_text_and_other_json_is_not_shown(self, editor, form):
        del editor.cookies["sessionid"]
        extra = {"body": json.dumps({"blocks": [{"text": "Help comes early."}]}), "seen": json.dumps({"age": "0 to 5"})}

        shown = parse(editor.post(ADD, form | extra)).main.get_text()

        assert "Help comes early." in shown
        assert "{" not in shown

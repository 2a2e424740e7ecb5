import pytest
from django.test import Client
from django.urls import reverse

from signpost.inputs.csrf import is_same_origin

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("headers", "expected"),
    [
        ({"Origin": "http://testserver"}, True),
        ({"Origin": "https://council.example"}, True),
        ({"Referer": "http://testserver/admin/"}, True),
        ({"Origin": "null", "Referer": "http://testserver/"}, False),
        ({"Referer": "https://elsewhere.example/"}, False),
        ({"Origin": "http://["}, False),
        ({}, False),
    ],
)
def test_a_request_must_come_from_this_host_or_the_site_url(rf, settings, headers, expected):
    settings.CSRF_TRUSTED_ORIGINS = ["https://council.example"]

    assert is_same_origin(rf.post("/", headers=headers)) is expected


@pytest.mark.django_db
def test_an_officers_expired_form_is_returned_when_the_browser_sends_only_a_referer():
    client = Client(enforce_csrf_checks=True, headers={"Referer": "http://testserver/admin/"})

    response = client.post(
        reverse("governance_admin:item", args=[1]), {"wording": "As I heard it.", "form_ticket": "1:a"}
    )

    assert response.status_code == 403
    assert "As I heard it." in response.text

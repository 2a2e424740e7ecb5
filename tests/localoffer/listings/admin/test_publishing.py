"""Drafts, previews, publishing warnings and images in the listing form."""

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file

from localoffer.models import Location, Service, Status
from localoffer.search import documents
from search.models import Postcode
from tests.accounts import signed_in
from tests.localoffer.support.editors import form_of

COMPLETE = {"description": "Lego and snacks.", "email": "lego@example.org"}
PUBLISH = {"action-publish": "1"}


def add(editor, values):
    url = reverse("service:add")
    return editor.post(url, form_of(editor, url) | {"name": "Brick Club", "kind": "activity"} | values)


def warnings(response):
    return [code.partition(":")[0] for code in response.context["view"].warnings]


def test_a_draft_is_previewed_by_editors_and_is_not_public_until_published(editor, client):
    response = add(editor, COMPLETE | {"action-preview": "1"})

    draft = Service.objects.get()
    assert "Lego and snacks." in editor.get(response.url).text
    assert client.get(response.url).status_code == 302
    assert signed_in("Action owner").get(response.url).status_code == 302
    assert "Brick Club" not in client.get(draft.get_absolute_url()).text
    assert not Service.objects.published().exists()
    assert documents.service_document(str(draft.pk)) is None

    url = reverse("service:edit", args=[draft.pk])
    assert "Save draft" in editor.get(url).text
    editor.post(url, form_of(editor, url) | PUBLISH)

    assert "Brick Club" in client.get(draft.get_absolute_url()).text
    assert "Save draft" not in editor.get(url).text


def test_an_incomplete_draft_is_saved_without_warnings(editor):
    response = add(editor, {"action-draft": "1"})

    draft = Service.objects.get()
    assert draft.status == Status.INACTIVE
    assert response.url == reverse("service:edit", args=[draft.pk])


def test_an_incomplete_listing_is_published_once_the_warnings_are_accepted(editor):
    response = add(editor, PUBLISH)

    assert warnings(response) == ["no_description", "no_contact"]
    assert not Service.objects.exists()

    button = BeautifulSoup(response.text, "html.parser").select_one("[name=accept-warnings]")
    add(editor, {"accept-warnings": button["value"]})

    assert Service.objects.get().is_public


def test_accepting_one_warning_does_not_accept_another(editor):
    assert "no_contact" in warnings(add(editor, {"accept-warnings": "no_description"}))


@pytest.mark.parametrize(("postcode", "published"), [("CV6 1AA", True), ("CV6 9ZZ", False)])
def test_an_unknown_postcode_is_a_warning(editor, postcode, published):
    Postcode.objects.get_or_create(code="CV61AA", defaults={"latitude": 52.4, "longitude": -1.5})
    venue = Location.objects.create(name="The Hall", postal_code=postcode)

    response = add(editor, COMPLETE | PUBLISH | {"places-TOTAL_FORMS": "1", "places-0-location": venue.pk})

    assert Service.objects.exists() is published
    assert published or warnings(response) == ["unknown_postcode"]


def test_a_phone_number_counts_as_a_contact(editor):
    phone = {"phones-TOTAL_FORMS": "1", "phones-0-number": "01632 960001", "phones-0-type": "voice"}

    assert warnings(add(editor, PUBLISH | phone)) == ["no_description"]


def test_a_photo_needs_alt_text_and_is_shown_with_the_logo(editor, client, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    image = Image.objects.create(title="Bricks", file=get_test_image_file())
    values = COMPLETE | PUBLISH | {"photo": image.pk, "logo": image.pk}

    assert add(editor, values).context["form"].has_error("photo_alt", "required")
    add(editor, values | {"photo_alt": "A tower of bricks"})

    page = BeautifulSoup(client.get(Service.objects.get().get_absolute_url()).text, "html.parser")
    assert page.select_one("img.listing__photo")["alt"] == "A tower of bricks"
    assert page.select_one("img.listing__logo")["alt"] == ""

"""The photo, text and warnings on a result card."""

import pytest
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file

import search.indexing.actions
from localoffer.models import Service, Status
from tests.localoffer.support.council import page, text

pytestmark = pytest.mark.usefixtures("council")


def card_with(client, **values):
    Service.objects.filter(name="Saturday swimming").update(**values)
    search.indexing.actions.rebuild()
    return page(client, q="saturday").select_one(".card")


def test_activity_shows_its_photo_while_it_is_public(client):
    card = card_with(client, photo=Image.objects.create(title="Pool", file=get_test_image_file()))
    url = card.select_one("img")["src"]

    response = client.get(url, follow=True)
    assert response.getvalue().startswith(b"\xff\xd8")
    Service.objects.update(status=Status.INACTIVE)
    assert client.get(url).status_code == 404


def test_long_first_sentence_is_not_cut(client):
    sentence = "Swimming with " + "floats, " * 40 + "and a teacher."

    assert text(card_with(client, description=f"{sentence} Bring a towel.").select_one(".card__summary")) == sentence


def test_overdue_listing_has_a_warning(client):
    assert "may be out of date" in text(card_with(client, checked_on="2024-01-01"))

"""The photo, text and warnings on a result card."""

import pytest
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file

import search.indexing.actions
from localoffer.models import Schedule, Service, Status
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


@pytest.mark.parametrize(
    ("query", "warning"),
    [("swimming", "Not on: Saturday 5 December."), ("swimming on 20 February", "Not on: Saturday 20 February.")],
)
def test_a_closure_is_shown_only_if_it_is_soon_or_asked_for(client, query, warning):
    Schedule.objects.filter(byday="SA").update(except_dates=["2026-12-05", "2027-02-20", "2027-03-20"])
    search.indexing.actions.rebuild()

    assert warning in text(page(client, q=query).select_one(".card:-soup-contains('Saturday swimming')"))


def test_a_service_that_runs_sessions_shows_their_times(client):
    assert "Every Saturday, 10am" in text(card_with(client, kind="service", waiting_weeks=None))

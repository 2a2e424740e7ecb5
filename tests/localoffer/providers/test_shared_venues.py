"""A provider who makes a shared venue confidential changes only their own listing, and a moderator decides the rest."""

import pytest
from django.core import mail
from django.urls import reverse

from localoffer.models import AccessFact, Service, ServiceAtLocation, VenueQuestion
from localoffer.providers import editable_fields
from signpost.home.tasks import Group, get_tasks
from tests.accounts import client_for, create_user
from tests.localoffer.listings.support import fetch_text, get_public_urls
from tests.localoffer.providers.support import submit_changes, submit_form_page, url_for
from tests.localoffer.support.council import access_term, page, text

pytestmark = pytest.mark.usefixtures("council")


@pytest.fixture
def moderator():
    return create_user("Moderator")


@pytest.fixture
def centre(swimming):
    return swimming.places.get().location


@pytest.fixture
def judo(swimming, centre):
    listing = Service.objects.create(name="Judo club", organization=swimming.organization, status="active")
    ServiceAtLocation.objects.create(service=listing, location=centre)
    return listing


def hide(listing, provider, **changes):
    key = f"place-{listing.places.get().pk}"
    value = editable_fields.read(editable_fields.load_listing(listing.pk), key)
    submit_changes(listing, provider, **{key: value | {"secret": True} | changes})


def shows_street(client, listing, venue):
    return venue.address_1 in text(page(client, listing.get_absolute_url()).main)


def list_urgent_tasks(user):
    return [task for task in get_tasks(user) if task.group == Group.URGENT and task.button == "Check address"]


@pytest.mark.parametrize("changes", [{}, {"name": "Our house"}], ids=["alone", "with a change to review"])
def test_only_their_own_listing_is_hidden(client, swimming, judo, centre, provider, changes):
    hide(swimming, provider, **changes)

    assert not shows_street(client, swimming, centre)
    assert shows_street(client, judo, centre)
    assert VenueQuestion.objects.open().get().venue == centre


def test_the_provider_is_told_that_other_listings_still_show_it(signed_in, swimming, judo):
    submit_form_page(signed_in, swimming, "where", **{f"place-{swimming.places.get().pk}-secret": "on"})

    assert "on this listing only" in text(page(signed_in, url_for("provider-check", swimming.slug)).main)


def test_nothing_public_links_the_listing_to_the_shared_venue(client, swimming, judo, centre, provider):
    note = {"description": "Beside the flume", "url": "https://access.example/centre-17"}
    AccessFact.objects.create(location=centre, point=access_term("hoist"), answer="yes", **note)

    hide(swimming, provider)

    own_urls = [url for url in get_public_urls(swimming) if swimming.slug in url or str(swimming.pk) in url]
    shown = " ".join(fetch_text(client, url) for url in own_urls)
    clues = [str(centre.pk), centre.pk.hex, centre.address_1, centre.postal_code, *note.values()]
    assert "Hoist" in shown
    assert [clue for clue in clues if clue in shown] == []


def test_a_moderator_is_asked_urgently(swimming, judo, provider, moderator, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        hide(swimming, provider)

    [task] = list_urgent_tasks(moderator)
    [email] = [email for email in mail.outbox if moderator.email in email.to]
    assert email.subject.startswith("Urgent")
    assert task.url in email.body
    assert judo.name not in email.body
    assert judo.name in task.context
    assert judo.name in client_for(moderator).get(task.url).text


@pytest.mark.parametrize(("answer", "is_shown"), [("yes", False), ("no", True)])
def test_the_moderator_decides_for_the_others(client, swimming, judo, centre, provider, moderator, answer, is_shown):
    hide(swimming, provider)
    url = reverse("changes:shared_venue", args=[VenueQuestion.objects.get().pk])

    assert client_for(moderator).post(url, {}).status_code == 422
    assert client_for(moderator).post(url, {"is_confidential": answer}).status_code == 302

    assert shows_street(client, judo, centre) == is_shown
    assert not shows_street(client, swimming, centre)
    assert not list_urgent_tasks(moderator)

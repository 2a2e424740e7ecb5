"""Proposing a listing with its topics, photo and venue, and what the provider is told."""

from datetime import timedelta
from importlib import import_module
from io import BytesIO
from typing import Any
from unittest import mock

import pytest
from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from PIL import ExifTags
from PIL import Image as PillowImage
from wagtail.images.models import Image

from cms.media.permissions import get_image_policy
from cms.models import User
from localoffer.models import Claim, CostOption, Patch, Provider, Service, Term, TopicPage, Trust
from localoffer.providers import editable_fields, photos
from localoffer.providers.actions import claims
from localoffer.topics.selectors import get_topic_content
from search.crisis.rules.tokens import MAX_MESSAGE_LENGTH
from tests.factories.files import blank_image
from tests.localoffer.providers.support import (
    answer,
    form_of,
    review_changes,
    send,
    submit_changes,
    submit_form_page,
    url_for,
)
from tests.localoffer.support.council import TODAY, page, text

pytestmark = pytest.mark.usefixtures("council")
NEW = "/local-offer/providers/new/"
CLUB = {"name": "Knot club", "kind": "activity", "description": "Autistic children tie knots.", "continue": "yes"}
STRANGER = {"email": "kim@knots.example", "role": "Volunteer"}
DETAILS = {
    "listing-photo-alt": "A reef knot",
    "listing-photo-agreed": "on",
    "listing-place-new-postcode": "CV1 5FB",
    "listing-place-new-access": ["step_free"],
    "listing-email": "club@knots.example",
    "listing-terms": "on",
}


@pytest.fixture(autouse=True)
def no_wait(monkeypatch: Any) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)


def photo() -> SimpleUploadedFile:
    """Return a photo taken on its side."""
    exif, output = PillowImage.Exif(), BytesIO()
    exif[ExifTags.Base.Orientation], exif[ExifTags.Base.Artist] = 6, "Kim"
    PillowImage.new("RGB", (2000, 1000), "teal").save(output, "JPEG", exif=exif)
    return SimpleUploadedFile("kim.jpg", output.getvalue())


def propose(client: Client, **more: Any) -> Any:
    """Send all the later answers at once, as if from the last page."""
    answers = DETAILS | {"details": "check", "chosen": "yes", "listing-photo-file": photo()}
    return answer(answer(client.get(NEW), CLUB | STRANGER), answers | more)


def open_claim(moderator_client: Client) -> Any:
    return moderator_client.get(reverse("claims:detail", args=[Claim.objects.get().pk]), follow=True)


def is_public(image: Image) -> bool:
    return can_open(Client(), image)


def can_open(client: Client, image: Image) -> bool:
    response = client.get(image.file.url)
    return response.status_code == 200 and bool(response.getvalue())


def test_one_approval_publishes_a_club_under_its_topic(
    client: Client, moderator_client: Client, search_index: None, settings: Any, django_capture_on_commit_callbacks: Any
) -> None:
    def recently_added(code: str) -> list[str]:
        return [entry.title for entry in get_topic_content(TopicPage(topic=Term.objects.get(code=code))).new_services]

    propose(client)
    shown, image = open_claim(moderator_client), Image.objects.get()
    assert not is_public(image)
    assert image.pk in get_image_policy().get_hidden_ids(shown.wsgi_request.user)

    with django_capture_on_commit_callbacks(execute=True):
        answer(shown, {"publish": ""})

    club = Service.objects.published().about("need", ["autism"]).get(photo=image)
    assert club.places.get().location.accessibility.get(point__code="step_free").answer == "yes"
    assert is_public(image)
    assert club.get_absolute_url() in mail.outbox[-1].body
    assert (recently_added("things-to-do"), recently_added("social-care")) == (["Knot club"], [])
    settings.TODAY = TODAY + timedelta(days=31)
    assert recently_added("things-to-do") == []


def test_a_signed_in_provider_is_not_asked_who_they_are(
    signed_in: Client, provider: Provider, moderator_client: Client
) -> None:
    assert not {"email", "role", "proof"} & set(form_of(signed_in, NEW))
    propose(signed_in)
    assert "Knot club" in text(page(signed_in, url_for("providers")).main)

    answer(open_claim(moderator_client), {"publish": ""})

    assert provider.listings().get(name="Knot club").organization == provider.accesses.get().organization


def test_a_stranger_cannot_replace_a_providers_proposal(signed_in: Client, provider: Provider) -> None:
    propose(signed_in)
    propose(Client(), email=provider.email, description="Something else")

    assert provider.claims.get().description == CLUB["description"]


@pytest.mark.parametrize("name", ["name", *(name for name in DETAILS if "access" not in name)])
def test_an_error_keeps_the_photo_and_the_answers(client: Client, name: str) -> None:
    shown = propose(client, **{name: "", "listing-need": [], "listing-place-new-name": "Scout hut"})
    assert not Claim.objects.exists()

    shown = answer(shown, {name: (CLUB | DETAILS)[name]})
    if name != "listing-terms":
        answer(shown, {})  # a correction leads back to Check and send

    details = Claim.objects.get().details
    assert set(details) == {"topic", "photo", "place-new", "email"}
    assert details["photo"] == {"id": Image.objects.get().pk, "alt": "A reef knot"}


def test_a_photo_is_scaled_turned_upright_and_stripped() -> None:
    image = Image.objects.get(pk=photos.store_photo(photo(), provider=None, network=""))

    with PillowImage.open(image.file.path) as stored:
        assert (stored.size, dict(stored.getexif())) == ((800, 1600), {})


@pytest.mark.parametrize("content", [b"", b"<svg/>", photo().read()[:900]], ids=["empty", "svg", "truncated"])
def test_an_unreadable_photo_is_reported(client: Client, content: bytes) -> None:
    import_module("signpost.exports.to_pdf")  # as in a worker that has made a PDF
    shown = propose(client, **{"listing-photo-file": SimpleUploadedFile("a.jpg", content)})

    assert b"id_listing-photo-file-error" in shown.content
    assert not Image.objects.exists()


@pytest.mark.parametrize("limit", ["MAX_PER_HOUR", "limits.MAX_PHOTO_PIXELS", "limits.MAX_IMAGE_BYTES"])
def test_a_photo_over_a_limit_is_reported(client: Client, monkeypatch: Any, limit: str) -> None:
    monkeypatch.setattr(f"localoffer.providers.photos.{limit}", 0)

    assert b"id_listing-photo-file-error" in propose(client).content


def test_a_png_has_a_lower_pixel_limit_than_for_staff(client: Client) -> None:
    shown = propose(client, **{"listing-photo-file": SimpleUploadedFile("a.png", blank_image(6000, 5000))})

    assert b"25 million" in shown.content


def test_another_persons_photo_cannot_be_named(client: Client) -> None:
    other = photos.store_photo(photo(), provider=None, network="")

    shown = propose(client, **{"listing-photo-file": "", "listing-photo-stored": other})

    assert b"id_listing-photo-file-error" in shown.content


def test_a_photo_replaced_during_review_is_not_published(client: Client, moderator_client: Client) -> None:
    propose(client)
    shown = open_claim(moderator_client)
    propose(client)

    answer(shown, {"publish": ""})

    assert Claim.objects.waiting().count() == 1


def test_a_photo_left_out_stays_private_and_is_deleted(
    client: Client, moderator_client: Client, django_capture_on_commit_callbacks: Any
) -> None:
    propose(client)
    Image.objects.update(created_at=timezone.now() - timedelta(days=3))
    assert photos.delete_unused_photos() == 0

    with django_capture_on_commit_callbacks(execute=True):
        answer(open_claim(moderator_client), {"publish": "", "use_photo": ""})

    assert "did not use your photo" in mail.outbox[-1].body
    assert not is_public(Image.objects.get())
    assert photos.delete_unused_photos() == 1
    claims.erase_expired_claims(today=TODAY + timedelta(days=400))
    assert Claim.objects.get().details == {}


def test_a_provider_can_finish_an_accepted_proposal(
    signed_in: Client, provider: Provider, moderator_client: Client
) -> None:
    claims.submit_claim(email=provider.email, role="Owner", name="Knots", kind="activity", description="We tie knots.")
    answer(open_claim(moderator_client), {})
    overview = url_for("provider-listing", "knots")
    assert "send it to us" in text(page(signed_in, overview).main)

    send(signed_in, url_for("provider-check", "knots"))
    for url in (overview, url_for("providers")):
        assert "send it to us" not in text(page(signed_in, url).main)
    answer(moderator_client.get(reverse("changes:detail", args=[Patch.objects.get().pk])), {})

    assert Service.objects.published().about("topic", ["things-to-do"]).filter(name="Knots").exists()


def test_a_new_photo_waits_for_review_but_its_removal_does_not(
    signed_in: Client, swimming: Service, moderator: User
) -> None:
    Provider.objects.update(trust=Trust.ALWAYS)
    submit_form_page(signed_in, swimming, "photo", **{"photo-file": photo(), "photo-alt": "Pool", "photo-agreed": "on"})
    send(signed_in, url_for("provider-check", swimming.slug))
    image = Image.objects.get()
    assert can_open(signed_in, image)
    assert not is_public(image)

    review_changes(Patch.objects.get(), moderator)
    assert is_public(image)

    submit_form_page(signed_in, swimming, "photo", **{"photo-remove": "on"})
    send(signed_in, url_for("provider-check", swimming.slug))
    assert not is_public(image)


def test_an_existing_listing_gets_a_suggested_topic(signed_in: Client, swimming: Service, moderator: User) -> None:
    for link in swimming.terms.filter(term__vocabulary__code="topic"):
        link.delete()
    submit_form_page(signed_in, swimming, "topics", need=["vision"])
    send(signed_in, url_for("provider-check", swimming.slug))

    review_changes(Patch.objects.get(), moderator)

    assert {link.term.code for link in swimming.terms.all()} == {"things-to-do", "vision"}


def test_a_decision_quotes_the_accepted_price(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User, django_capture_on_commit_callbacks: Any
) -> None:
    key = f"price-{CostOption.objects.create(service=swimming, amount=7).pk}"
    old = editable_fields.read(editable_fields.load_listing(swimming.pk), key)
    patch = submit_changes(swimming, provider, **{key: old | {"amount": "8.00"}})

    with django_capture_on_commit_callbacks(execute=True):
        review_changes(patch, moderator)

    assert "£8.00" in mail.outbox[-1].body
    assert "£7.00" not in mail.outbox[-1].body
    assert [text(term) for term in page(signed_in, url_for("provider-listing", swimming.slug)).select("main dt")] == [
        "Price"
    ]


def test_the_price_form_has_no_crisis_numbers(signed_in: Client, swimming: Service) -> None:
    form = page(signed_in, url_for("provider-change-page", swimming.slug, "cost")).main

    assert not form.select(".urgent, a[href^='tel:']")


@pytest.mark.parametrize("step", ["continue", "details"])
def test_an_overlong_description_is_refused_without_being_analysed_in_full(council, client, step):
    answers = {"name": "Swimming", "kind": "activity", "description": "A swimming club. " * 5_000, step: "1"}
    with (
        mock.patch("localoffer.providers.forms.claim.suggest_categories") as suggest,
        mock.patch("localoffer.lib.screening.messages.detect_message_language", return_value="en") as detect,
    ):
        response = client.post("/local-offer/providers/new/", answers, HTTP_ORIGIN="http://testserver")

    assert b"govuk-error-summary" in response.content
    suggest.assert_not_called()
    assert len(detect.call_args.args[0]) == MAX_MESSAGE_LENGTH

"""Confirming a listing, a venue or its accessibility."""

from datetime import date, timedelta

import pytest
from bs4 import BeautifulSoup
from django.db import IntegrityError, transaction
from django.test import Client
from django.urls import reverse

from cms.models import User
from localoffer.imports.actions.run import import_services
from localoffer.models import AccessFact, CheckedBy, Confirmation, Flag, Organization, Service, Term, Way
from localoffer.oruk.serializers import serialize_assurance
from localoffer.reviews.actions.confirm import (
    Confirmer,
    confirm,
    confirm_access,
    confirm_place,
    get_latest_confirmations,
)
from localoffer.reviews.actions.flag import flag, resolve_flags
from signpost.dates import format_date
from tests.localoffer.support.council import TODAY, at, key, page, text
from tests.localoffer.support.editors import form_of
from tests.localoffer.support.feeds import a_service

POOL_MANAGER = Confirmer(CheckedBy.PROVIDER, "Pool manager", Way.PHONE)
LISTING_URL = "/local-offer/services/saturday-swimming/"


@pytest.fixture
def swimming(council: None) -> Service:
    return Service.objects.get(name="Saturday swimming")


def get_listing_text(client: Client) -> str:
    return text(page(client, LISTING_URL).main)


def test_confirmation_is_recorded_and_shown(client: Client, swimming: Service) -> None:
    confirm(service=swimming, confirmer=POOL_MANAGER)

    confirmation = swimming.confirmations.first()
    assert confirmation is not None
    assert (confirmation.by, confirmation.role, confirmation.way, confirmation.on) == (
        "provider",
        "Pool manager",
        "phone",
        TODAY,
    )
    assert "Details confirmed by the provider (Pool manager) today." in get_listing_text(client)
    assert "The council does not inspect or recommend" in get_listing_text(client)


def test_edits_create_no_confirmation_and_repeats_are_retained(swimming: Service) -> None:
    before = swimming.confirmations.count()
    swimming.description = "Swimming."
    swimming.save()
    assert swimming.confirmations.count() == before

    confirm(service=swimming, confirmer=POOL_MANAGER)
    confirm(service=swimming, confirmer=POOL_MANAGER)

    assert swimming.confirmations.count() == before + 2


def test_imported_confirmation_is_recorded_once(swimming: Service) -> None:
    confirmation = swimming.confirmations.get()
    assert (confirmation.way, confirmation.source, confirmation.on, confirmation.role) == (
        "import",
        "test",
        date(2026, 11, 3),
        "manager",
    )

    import_services([a_service("Later", send={"checked": {"on": "2026-11-20", "by": "council"}})], source="another")
    import_services([a_service("Later", send={"checked": {"on": "2026-11-20", "by": "council"}})], source="another")

    assert Service.objects.get(name="Later").confirmations.count() == 1
    assert not Service.objects.get(name="Sleep clinic").confirmations.exists()


def test_venue_is_confirmed_separately(client: Client, swimming: Service) -> None:
    Service.objects.filter(pk=swimming.pk).update(checked_on=TODAY - timedelta(days=70))
    confirm_place(place=swimming.places.get(), confirmer=POOL_MANAGER)

    swimming.refresh_from_db()
    assert swimming.checked_on == TODAY - timedelta(days=70)
    place = text(page(client, LISTING_URL).select_one(".listing__place"))
    assert "Venue details confirmed by the provider (Pool manager) today" in place

    confirm(service=swimming, confirmer=POOL_MANAGER)  # this supersedes the venue's confirmation
    assert "Venue details confirmed" not in text(page(client, LISTING_URL).select_one(".listing__place"))


def test_accessibility_is_confirmed_separately(client: Client, council: None) -> None:
    place = at("CV6 1AA", 52.428, -1.508, "Quill Hall")
    place["location"] |= {
        "accessibility": [
            {"id": key("hoist"), "send": {"point": "hoist", "answer": "yes"}},
            {"id": key("lift"), "send": {"point": "lift", "answer": "not_asked"}},
        ]
    }
    import_services([a_service("Hall club", service_at_locations=[place])], source="test two")
    club = Service.objects.get(name="Hall club")

    result = confirm_access(location=club.places.get().location, confirmer=POOL_MANAGER)

    assert [(str(item.access_fact), item.role) for item in result if item.access_fact] == [
        ("Hoist: Yes", "Pool manager")
    ]
    facts = dict(club.places.get().location.accessibility.values_list("point__code", "checked_on"))
    assert facts == {"hoist": TODAY, "lift": None}
    club.refresh_from_db()
    assert club.checked_on is None
    shown = text(page(client, club.get_absolute_url()).select_one(".listing__facts"))
    assert f"Asked on {format_date(TODAY)}, confirmed by the provider (Pool manager)" in shown


def test_confirmation_has_exactly_one_target(swimming: Service) -> None:
    values = {"by": "council", "way": Way.VISIT, "on": TODAY}

    for of in ({}, {"service": swimming, "place": swimming.places.get()}):
        with pytest.raises(IntegrityError), transaction.atomic():
            Confirmation.objects.create(**values, **of)


def test_confirmation_resolves_flags_and_unhides(swimming: Service) -> None:
    Flag.objects.create(service=swimming, reason=Flag.Reason.CHANGED, raised_on=TODAY)
    Service.objects.filter(pk=swimming.pk).update(flagged_on=TODAY, hidden_on=TODAY)
    assert swimming not in Service.objects.published()

    confirm(service=swimming, confirmer=POOL_MANAGER)

    assert swimming in Service.objects.published()
    assert not swimming.flags.open().exists()


@pytest.mark.everyday
def test_confirmation_is_rejected_if_the_listing_changed(editor: Client, swimming: Service) -> None:
    url = reverse("service:confirm", args=[swimming.pk])
    data = form_of(editor, url) | {"role": "Officer"}
    before = swimming.confirmations.count()
    swimming.fees = "£50"
    swimming.save()

    response = editor.post(url, data)

    assert response.context["form"].has_error("__all__", "edit_conflict")
    assert swimming.confirmations.count() == before
    editor.post(url, form_of(editor, url) | {"role": "Officer"})
    assert swimming.confirmations.count() == before + 1


def test_withdrawing_a_confirmation_is_idempotent(client: Client, editor: Client, swimming: Service) -> None:
    before = get_listing_text(client)
    flag(service=swimming, reason=Flag.Reason.DOUBTED, words="Nobody was there.")
    confirm(service=swimming, confirmer=POOL_MANAGER)
    url = reverse("service:confirm", args=[swimming.pk])
    form = BeautifulSoup(editor.get(url).content, "html.parser").select_one("form[action*=withdraw]")
    assert form is not None

    for _ in range(2):
        editor.post(form["action"])

    swimming.refresh_from_db()
    assert (swimming.checked_on, swimming.flagged_on) == (date(2026, 11, 3), TODAY)
    assert swimming.confirmations.get().role == "manager"
    resolve_flags(service=swimming, by=User.objects.get())
    assert get_listing_text(client) == before


def test_venue_and_accessibility_confirmations_can_be_withdrawn(editor: Client, swimming: Service) -> None:
    at_pool = swimming.places.get()
    fact = AccessFact.objects.create(
        location=at_pool.location, point=Term.objects.get(vocabulary__code="access", code="lift"), answer="yes"
    )
    confirm_place(place=at_pool, confirmer=POOL_MANAGER)
    confirm_access(location=at_pool.location, confirmer=POOL_MANAGER)
    url = reverse("service:confirm", args=[swimming.pk])
    _, place, access = BeautifulSoup(editor.get(url).content, "html.parser").select("form[action*=withdraw]")

    for form in (place, access):
        editor.post(form["action"])

    fact.refresh_from_db()
    assert fact.checked_on is None
    assert list(get_latest_confirmations(swimming)) == ["The whole listing"]


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("assured_on", "checked_on", "expected"),
    [
        (None, None, {"assured_date": None}),
        (None, TODAY, {"assured_date": TODAY}),
        (TODAY, None, {"assured_date": TODAY, "assurer_email": "a@example.org"}),
        (TODAY, TODAY - timedelta(1), {"assured_date": TODAY, "assurer_email": "a@example.org"}),
        (TODAY - timedelta(1), TODAY, {"assured_date": TODAY}),  # the old assurer did not make the newer check
    ],
)
def test_oruk_assured_date_is_the_latest_check(
    assured_on: date | None, checked_on: date | None, expected: dict[str, object]
) -> None:
    service = Service(
        assured_date=assured_on, assurer_email="a@example.org", email="a@example.org", checked_on=checked_on
    )

    assert serialize_assurance(service) == expected


@pytest.mark.everyday
def test_oruk_omits_an_assurer_email_that_is_not_public() -> None:
    club = Organization(email="office@example.org")

    def get_assurer_email(by: str) -> object:
        return serialize_assurance(Service(organization=club, assured_date=TODAY, assurer_email=by)).get(
            "assurer_email"
        )

    assert get_assurer_email("office@example.org") == "office@example.org"
    assert get_assurer_email("jane@example.org") is None

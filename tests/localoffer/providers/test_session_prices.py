"""A session's amount is stored once, so a change to it reaches every page."""

import pytest
from django.urls import reverse

from localoffer.listings.cards import format_cost
from localoffer.models import CostOption, Patch, Schedule, Service
from localoffer.oruk.serializers import get_fees, serialize_schedule
from localoffer.schedules.details import get_details
from signpost import settable_clock
from tests.localoffer.providers.support import answer, review_changes, url_for
from tests.localoffer.support.prices import import_club


def reload(service):
    return Service.objects.with_parts().get(pk=service.pk)


@pytest.fixture
def saturday(swimming):
    Schedule.objects.of_services(Service.objects.filter(pk=swimming.pk)).delete()
    Schedule.objects.create(service=swimming, freq="WEEKLY", byday="TU", price_description="£4 a session")
    return Schedule.objects.create(
        service=swimming, freq="WEEKLY", byday="SA", price_description="£3 a session", maximum_age=8, is_online=True
    )


@pytest.fixture
def change_costs(signed_in, swimming, moderator):
    def change(values):
        answer(signed_in.get(url_for("provider-change-page", swimming.slug, "cost")), values)
        answer(signed_in.get(url_for("provider-check", swimming.slug)), {})
        review_changes(Patch.objects.get(), moderator)

    return change


def test_an_import_stores_each_amount_once(council):
    club = import_club("£3.00 a session", "£4 a session")

    assert [(row.price, row.price_description) for row in club.schedules.all()] == [(3, "a session"), (4, "a session")]
    assert not club.cost_options.all()
    assert format_cost(club, settable_clock.today()) == get_fees(club) == "£3 a session or £4 a session"


def test_an_import_keeps_a_price_that_no_session_has(council):
    club = import_club("£3", "")

    assert [price.text for price in club.cost_options.all()] == ["£3"]


def test_the_price_page_changes_a_sessions_price_and_nothing_else(change_costs, saturday, swimming, client):
    change_costs({f"session-{saturday.pk}-price": "5"})

    saturday.refresh_from_db()
    assert (saturday.maximum_age, saturday.is_online) == (8, True)
    assert "Cost: £5 a session" in serialize_schedule(saturday)["description"]
    assert format_cost(reload(swimming), settable_clock.today()) == "£4 a session or £5 a session"
    page = client.get(swimming.get_absolute_url()).text
    assert "£4 a session or £5 a session" in page
    assert "£3 a session" not in page


def test_deleting_a_sessions_amount_gives_it_the_listings_price(change_costs, saturday, swimming):
    CostOption.objects.filter(service=swimming).delete()

    change_costs({f"session-{saturday.pk}-price": "", "price-new-amount": "6"})

    saturday.refresh_from_db()
    assert get_details(saturday).cost == ""
    assert format_cost(reload(swimming), settable_clock.today()) == "£4 a session or £6"


@pytest.mark.parametrize("note", ["Cost: £3 a session\nBring a towel", "Free. Bring a towel"])
def test_a_new_price_replaces_the_one_in_the_description(change_costs, saturday, note):
    Schedule.objects.filter(pk=saturday.pk).update(description=note)

    change_costs({f"session-{saturday.pk}-price": "5"})

    saturday.refresh_from_db()
    assert saturday.description == "Bring a towel"


@pytest.mark.parametrize("words", ["£3 or £30 a term", "Free for members", "Free. Donations welcome"])
def test_an_amount_is_refused_beside_another_price(signed_in, saturday, swimming, words):
    Schedule.objects.filter(pk=saturday.pk).update(price=0 if "members" in words else None, price_description=words)
    form = signed_in.get(url_for("provider-change-page", swimming.slug, "cost"))

    assert "These words give another price" in answer(form, {f"session-{saturday.pk}-price": "5"}).text


def test_the_editors_form_lists_the_sessions_with_their_own_price(admin_client, saturday, swimming):
    page = admin_client.get(reverse("service:edit", args=[swimming.pk])).text

    assert "These sessions have their own price" in page
    assert ": £3 a session</li>" in page

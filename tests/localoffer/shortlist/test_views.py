"""My list: its cookie, page, sharing and offline copy."""

from datetime import date
from uuid import uuid4

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from hypothesis import given
from hypothesis import strategies as st

from localoffer.models import Location, Phone, Schedule, Service, ServiceAtLocation
from localoffer.shortlist.cookie import COOKIE, MAX_ITEMS, MyList
from tests.localoffer.shortlist.support import MY_LIST, SAME_ORIGIN, card_titles, get_listing_id, press_button
from tests.localoffer.support.council import SEARCH, TODAY, page, text

pytestmark = pytest.mark.usefixtures("council")

LISTING = "/local-offer/services/saturday-swimming/"


@pytest.mark.parametrize("address", [SEARCH, LISTING, MY_LIST, "/local-offer/whats-on/"])
def test_browsing_sets_no_cookie(client: Client, address: str) -> None:
    assert not client.get(address).cookies


def test_added_listings_are_listed_and_counted(client: Client) -> None:
    press_button(client, "add", get_listing_id("Saturday swimming"))
    press_button(client, "add", get_listing_id("Sleep clinic"))

    soup = page(client, MY_LIST)

    assert card_titles(soup) == ["Saturday swimming", "Sleep clinic"]
    assert text(soup.select_one(f'header a[href="{MY_LIST}"]')) == "My list (2)"


def test_a_page_can_tell_that_the_list_has_changed_since_it_was_drawn(client: Client) -> None:
    drawn_with = page(client, LISTING).select_one("[data-my-list]")["data-my-list"]
    assert client.get(f"{MY_LIST}checksum/").text == drawn_with

    press_button(client, "add", get_listing_id("Sleep clinic"))

    response = client.get(f"{MY_LIST}checksum/")
    assert response.text != drawn_with
    assert "no-store" in response["Cache-Control"]


def test_cookie_attributes(client: Client, settings) -> None:
    settings.IS_HTTPS = True

    cookie = press_button(client, "add", get_listing_id("Sleep clinic")).cookies[COOKIE]

    assert (cookie["max-age"], cookie["samesite"]) == (30 * 24 * 3600, "Lax")
    assert cookie["httponly"]
    assert cookie["secure"]


def test_add_redirects_back_to_the_listing(client: Client) -> None:
    key = get_listing_id("Saturday swimming")

    response = press_button(client, "add", key, back=f"{SEARCH}?q=swimming&near=CV6+1AA")

    assert response.headers["Location"] == f"http://testserver{SEARCH}?q=swimming&near=CV6+1AA#added-{key}"


def test_adding_to_a_full_list_is_explained(client: Client) -> None:
    client.cookies[COOKIE] = MyList.of(uuid4() for _ in range(MAX_ITEMS - 1)).text
    press_button(client, "add", get_listing_id("Saturday swimming"))

    response = press_button(client, "add", get_listing_id("Sleep clinic"))

    assert response.headers["Location"] == MY_LIST
    soup = page(client, MY_LIST)
    assert "Your list is full" in text(soup.main)
    assert card_titles(soup) == ["Saturday swimming"]


@pytest.mark.everyday
def test_a_search_result_has_the_button_with_its_name(client: Client) -> None:
    [button] = page(client, SEARCH, q="sleep clinic").select(f'[id="list-{get_listing_id("Sleep clinic")}"] button')

    assert text(button) == "+ Add Sleep clinic to My list"


def test_saved_listing_has_a_remove_button(client: Client) -> None:
    press_button(client, "add", get_listing_id("Saturday swimming"))

    form = page(client, LISTING).select_one(".my-list-button")
    client.post(form["action"], {"ids": form.button["value"]}, **SAME_ORIGIN)

    assert card_titles(page(client, MY_LIST)) == []
    assert text(page(client, LISTING).select_one(".my-list-button button")) == "+ Add Saturday swimming to My list"


@pytest.mark.parametrize(
    "headers",
    [
        {},
        {"HTTP_ORIGIN": "https://elsewhere.example"},
        {"HTTP_ORIGIN": "null"},
        {"HTTP_REFERER": "https://elsewhere.example/testserver"},
        {"HTTP_ORIGIN": "https://elsewhere.example", "HTTP_REFERER": "http://testserver/"},
    ],
)
@pytest.mark.parametrize("action", ["add", "remove", "forget"])
def test_cross_origin_post_is_rejected(headers: dict[str, str], action: str) -> None:
    client = Client(enforce_csrf_checks=True)
    press_button(client, "add", get_listing_id("Sleep clinic"))

    response = client.post(f"{MY_LIST}{action}/", {"ids": get_listing_id("Sleep clinic")}, **headers)

    assert response.status_code == 403
    assert card_titles(page(client, MY_LIST)) == ["Sleep clinic"]


@pytest.mark.parametrize(
    "referer",
    ["https://elsewhere.example/", "//elsewhere.example/", "javascript:alert(1)", "", "http://testserver.evil/"],
)
def test_external_referer_is_not_used_for_redirect(client: Client, referer: str) -> None:
    response = client.post(
        f"{MY_LIST}add/", {"ids": get_listing_id("Sleep clinic")}, HTTP_REFERER=referer, **SAME_ORIGIN
    )

    assert response.headers["Location"].startswith(MY_LIST)


def test_double_slash_path_stays_on_this_site(client: Client) -> None:
    response = press_button(client, "add", get_listing_id("Sleep clinic"), back="//elsewhere.example/")

    assert response.headers["Location"].startswith("http://testserver//elsewhere.example/")


@pytest.mark.parametrize("action", ["add", "remove", "forget"])
def test_get_is_not_allowed(client: Client, action: str) -> None:
    assert client.get(f"{MY_LIST}{action}/").status_code == 405


def test_clearing_deletes_the_cookie(client: Client) -> None:
    press_button(client, "add", get_listing_id("Sleep clinic"))

    cookie = press_button(client, "forget").cookies[COOKIE]

    assert (cookie.value, cookie["max-age"]) == ("", 0)
    assert "Nothing is on your list yet" in text(page(client, MY_LIST).main)


def test_removing_the_last_listing_deletes_the_cookie(client: Client) -> None:
    press_button(client, "add", get_listing_id("Sleep clinic"))

    assert press_button(client, "remove", get_listing_id("Sleep clinic")).cookies[COOKIE]["max-age"] == 0


def test_unknown_ids_are_not_added(client: Client) -> None:
    press_button(client, "add", "00000000-0000-0000-0000-000000000000 rubbish <script>")

    assert COOKIE not in client.cookies or not client.cookies[COOKIE].value


def test_shared_list_is_saved_only_on_request(client: Client) -> None:
    shortlist = MyList.read(f"{get_listing_id('Sleep clinic')},{get_listing_id('Saturday swimming')}")

    soup = page(client, shortlist.href)

    assert card_titles(soup) == ["Sleep clinic", "Saturday swimming"]
    assert COOKIE not in client.cookies
    form = soup.select_one('form[action$="/add/"]')
    client.post(form["action"], {each["name"]: each["value"] for each in form.select("input")}, **SAME_ORIGIN)
    assert card_titles(page(client, MY_LIST)) == ["Sleep clinic", "Saturday swimming"]


@pytest.mark.parametrize("ids", ["", "rubbish", "\x00", "00000000-0000-0000-0000-000000000000", "a" * 10_000])
def test_shared_list_with_unknown_ids_is_a_normal_page(client: Client, ids: str) -> None:
    assert "We could not find the listings on this list" in text(page(client, MY_LIST, ids=ids).main)


def test_unpublished_listing_links_to_alternatives(client: Client) -> None:
    press_button(client, "add", get_listing_id("Sleep clinic"))
    press_button(client, "add", get_listing_id("Saturday swimming"))
    Service.objects.filter(name="Sleep clinic").update(status="defunct")

    soup = page(client, MY_LIST)

    assert "This listing is not available. See similar listings" in text(soup.main)
    assert soup.select_one('a[href="/local-offer/services/sleep-clinic/"]')
    press_button(client, "remove", soup.select_one(".govuk-inset-text input[name=ids]")["value"])
    assert "not available" not in text(page(client, MY_LIST).main)


def test_deleted_listing_has_no_link(client: Client) -> None:
    press_button(client, "add", get_listing_id("Sleep clinic"))
    Service.objects.get(name="Sleep clinic").delete()

    gone = page(client, MY_LIST).select_one(".govuk-inset-text li")

    assert text(gone) == "This listing is not available."
    assert not gone.select("a")


def test_every_number_is_on_the_page(client: Client) -> None:
    service = Service.objects.get(name="Sleep clinic")
    pool = Location.objects.get(name="Quill Pool")
    at_the_pool = ServiceAtLocation.objects.create(service=service, location=pool)
    Phone.objects.create(service=service, number="01632 960123")
    Phone.objects.create(service_at_location=at_the_pool, number="07700 900456", type="text")
    press_button(client, "add", str(service.pk))

    content = text(page(client, MY_LIST).select_one(".card"))

    assert "Call 01632 960123" in content
    assert "Text 07700 900456" in content


@pytest.mark.parametrize("address", ["/local-offer/my-list/", "/local-offer/print/?age=8"])
def test_cancellations_and_warnings_are_shown(client: Client, address: str) -> None:
    Schedule.objects.filter(opens_at="10:00").update(except_dates=["2026-11-28"])
    Service.objects.filter(name="Saturday swimming").update(flagged_on=TODAY)
    press_button(client, "add", get_listing_id("Saturday swimming"))
    listing_page = text(page(client, LISTING).main)

    shown = text(page(client, address).main)

    for expected in (
        "Not on: Saturday 28 November",
        "Someone has reported that something here may be wrong. We are checking it. Call before you go.",
        "Details confirmed by the provider (manager) 3 weeks ago. Some may now be wrong, so call first",
    ):
        assert expected in listing_page
        assert expected in shown


@pytest.mark.parametrize("address", [MY_LIST, "/local-offer/print/?age=8"])
def test_every_session_is_shown_with_its_own_ages_and_price(client: Client, address: str) -> None:
    service = Service.objects.get(name="Saturday swimming")
    for day, note in (("MO", "Ages 5 to 11\nCost: £3"), ("TU", "Ages 12 to 16\nCost: £5")):
        Schedule.objects.create(service=service, freq="WEEKLY", byday=day, opens_at="16:00", description=note)
    press_button(client, "add", str(service.pk))

    shown = text(page(client, address).main)

    assert "Every Monday, from 4pm Ages 5 to 11 Cost: £3" in shown
    assert "Every Tuesday, from 4pm Ages 12 to 16 Cost: £5" in shown


def test_offline_copy_has_phone_numbers_and_no_crisis_services(client: Client) -> None:
    Phone.objects.create(service=Service.objects.get(name="Sleep clinic"), number="01632 960123")
    Service.objects.filter(name="Closed pool").update(name="Harbour women's refuge")
    press_button(client, "add", get_listing_id("Harbour women's refuge"))
    assert client.get(f"{MY_LIST}offline/").status_code == 204

    press_button(client, "add", get_listing_id("Sleep clinic"))

    copy = page(client, f"{MY_LIST}offline/")
    assert card_titles(copy) == ["Sleep clinic"]
    assert "This is your list as it was on 24 November 2026." in text(copy.main)
    assert "Call 01632 960123" in text(copy.main)


def test_crisis_listing_has_exit_button_and_no_offline_copy(client: Client) -> None:
    lantern = Service.objects.filter(pk=get_listing_id("Closed pool"))
    lantern.update(name="Lantern House", description="Rooms for women whose partner is violent.")
    press_button(client, "add", get_listing_id("Lantern House"))
    assert not page(client, MY_LIST).select(".govuk-exit-this-page")
    assert [each.name for each in Service.objects.possibly_about_danger()] == ["Lantern House"]

    lantern.update(is_about_danger=True)

    for address in (MY_LIST, lantern.get().get_absolute_url()):
        assert page(client, address).select(".govuk-exit-this-page")
    assert client.get(f"{MY_LIST}offline/").status_code == 204
    assert not Service.objects.possibly_about_danger()


@pytest.mark.parametrize("address", ["/local-offer/my-list/", "/local-offer/print/?age=8"])
def test_one_off_event_shows_its_date(client: Client, address: str) -> None:
    day = date(2026, 12, 5)
    Schedule.objects.filter(opens_at="10:00").update(freq="", byday="", valid_from=day, valid_to=day)
    client.cookies[COOKIE] = get_listing_id("Saturday swimming")  # saved before it became a one-off

    assert "Saturday 5 December, 10am to midday" in text(page(client, address).main)


def test_email_link_contains_the_shared_url(client: Client, settings) -> None:
    settings.SITE_URL = "https://signpost.example"
    press_button(client, "add", get_listing_id("Sleep clinic"))

    mailto = page(client, MY_LIST).select_one('a[href^="mailto:?"]')["href"]

    listing_id = Service.objects.get(name="Sleep clinic").pk.hex
    assert mailto.endswith(f"body=https%3A//signpost.example{MY_LIST}%3Fids%3D{listing_id}")


@pytest.mark.everyday
def test_pages_are_private_once_a_list_exists(client: Client) -> None:
    press_button(client, "add", get_listing_id("Sleep clinic"))

    assert client.get(SEARCH).headers["Cache-Control"] == "private, no-cache"


def test_query_count_does_not_grow_with_the_list(client: Client) -> None:
    press_button(client, "add", get_listing_id("Sleep clinic"))
    with CaptureQueriesContext(connection) as short:
        page(client, MY_LIST)
    everything = ".".join(key.hex for key in Service.objects.values_list("pk", flat=True))
    press_button(client, "add", everything)
    with CaptureQueriesContext(connection) as long:
        page(client, MY_LIST)

    assert len(long) <= len(short) + 8  # related rows that a listing without a venue does not have


@given(st.lists(st.uuids(), max_size=MAX_ITEMS + 20))
def test_list_round_trips_and_fits_in_a_cookie(ids) -> None:
    shortlist = MyList.of(ids)

    assert MyList.read(shortlist.text) == shortlist
    assert len(shortlist) <= MAX_ITEMS
    assert len(shortlist.text) < 4000


@given(st.text())
def test_any_cookie_is_read_without_error(cookie: str) -> None:
    assert MyList.read(cookie).ids == MyList.read(MyList.read(cookie).text).ids

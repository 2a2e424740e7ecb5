"""The map, "Use my location" and the height of the urgent panel. Tiles come from a local server."""

import io
import re
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from PIL import Image
from playwright.sync_api import expect

from tests.browser.support import checks

SEARCH = "/local-offer/search/"


@pytest.fixture(scope="module")
def live_demonstration(read_only_demo):
    return read_only_demo


@pytest.fixture(scope="module")
def tile_server():
    """Serve blank tiles from one port, because a cached page keeps the policy that names it."""
    referrers, tile = [], io.BytesIO()
    Image.new("RGB", (256, 256), "#dde5d5").save(tile, "PNG")

    class Tiles(BaseHTTPRequestHandler):
        def do_GET(self):
            referrers.append(self.headers["Referer"])
            self.send_response(200)
            self.send_header("Content-Type", "image/png")
            self.end_headers()
            self.wfile.write(tile.getvalue())

    with ThreadingHTTPServer(("127.0.0.1", 0), Tiles) as server:
        threading.Thread(target=server.serve_forever, args=(0.05,), daemon=True).start()
        yield server.server_port, referrers
        server.shutdown()


@pytest.fixture(autouse=True)
def tile_referrers(settings, tile_server):
    """Return the Referer header of each request for a tile."""
    port, referrers = tile_server
    settings.MAP_TILE_URL = f"http://127.0.0.1:{port}/{{z}}/{{x}}/{{y}}.png"
    referrers.clear()
    return referrers


def test_map_loads_on_request_and_follows_the_results(live_demonstration, phone, tile_referrers):
    requests = []
    phone.on("request", lambda request: requests.append(request.url))
    phone.goto(live_demonstration + SEARCH + "?need=autism")
    assert not tile_referrers
    assert not [url for url in requests if "leaflet" in url]

    phone.get_by_role("button", name="Show on a map").press("Enter")

    expect(phone.locator(".map__cluster").first).to_be_visible()
    expect(phone.locator(".leaflet-tile-loaded").first).to_be_visible()
    assert set(tile_referrers) == {live_demonstration + "/"}
    checks.assert_accessible(phone)

    before = phone.locator(".map__status").inner_text()
    phone.get_by_role("link", name=re.compile("^Filters")).click()
    phone.locator("#filters input:checked").first.uncheck()
    phone.get_by_role("button", name="Apply filters").click()
    expect(phone.locator(".map__status")).not_to_have_text(before)
    expect(phone.locator(".map__status")).to_contain_text("The map shows")
    phone.get_by_role("button", name="Hide map").click()
    expect(phone.locator(".map")).to_have_count(0)


def test_popup_works_by_keyboard_and_shows_markup_as_text(live_demonstration, desktop):
    def add_markup(route):
        data = route.fetch().json()
        data["markers"][0]["name"] = data["markers"][0]["listings"][0]["title"] = "<b>Pool</b>"
        route.fulfill(json=data | {"markers": data["markers"][:1]})

    desktop.route("**/map.json", add_markup)
    desktop.goto(live_demonstration + "/local-offer/services/quiet-swim-with-hoist-and-pool-lift/")
    desktop.get_by_role("button", name="Show on a map").click()
    marker = desktop.get_by_role("button", name="<b>Pool</b>")

    marker.press("Enter")
    expect(desktop.locator(".map").get_by_role("link", name="<b>Pool</b>")).to_be_focused()
    desktop.keyboard.press("Escape")
    expect(marker).to_be_focused()


def test_each_venue_at_one_point_can_be_opened_by_keyboard(live_demonstration, desktop):
    def add_neighbour(route):
        data = route.fetch().json()
        [pool] = data["markers"]
        route.fulfill(json=data | {"markers": [pool, pool | {"name": "Clock Museum", "address": "10 Mallow Road"}]})

    desktop.route("**/map.json", add_neighbour)
    desktop.goto(live_demonstration + "/local-offer/services/quiet-swim-with-hoist-and-pool-lift/")
    desktop.get_by_role("button", name="Show on a map").click()

    desktop.get_by_role("button", name="2 locations").press("Enter")
    desktop.locator(".map").get_by_role("button", name="Clock Museum").press("Enter")

    expect(desktop.locator(".map__popup")).to_contain_text("10 Mallow Road")
    expect(desktop.locator(".map").get_by_role("button", name="Quillbrook Pool")).to_be_visible()


def test_location_is_rounded_before_it_is_sent(live_demonstration, open_page):
    page = open_page(geolocation={"latitude": 52.428123, "longitude": -1.508456}, permissions=["geolocation"])
    page.goto(live_demonstration + SEARCH + "?q=swimming")

    page.get_by_role("button", name="Use my location").click()

    expect(page).to_have_url(re.compile(r"near=52\.43%2C-1\.51(&|$)"))


@pytest.mark.parametrize("query", ["i need help now", "my husband hits me"])
def test_urgent_panel_is_short(live_demonstration, phone, query):
    phone.goto(f"{live_demonstration}{SEARCH}?q={query}")

    assert phone.locator(".urgent").bounding_box()["height"] < 560


def test_parent_finds_the_nearest_primary_school_with_an_autism_base(live_demonstration, phone):
    phone.goto(live_demonstration + "/local-offer/topics/schools/")
    phone.get_by_role("link", name="Find a school or college").click()
    phone.get_by_label("Mainstream school with a specialist base").check()
    phone.get_by_label("Stage").select_option("Primary")
    phone.get_by_label("Need", exact=True).select_option("Autism")
    phone.get_by_label("Postcode or place").fill("CV6")
    phone.get_by_role("button", name="Find schools").click()

    nearest = phone.locator(".card__title a").first
    expect(nearest).to_be_in_viewport()
    phone.get_by_role("button", name="Show on a map").click()
    expect(phone.locator(".leaflet-tile-loaded").first).to_be_visible()
    nearest.click()
    expect(phone.get_by_role("heading", name="Specialist base")).to_be_visible()
    checks.assert_accessible(phone)

"""Redirects and listings agree on which old URLs are the same."""

import pytest
from wagtail.contrib.redirects.models import Redirect

from localoffer.imports.actions.run import import_services
from localoffer.models import Service
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("home")

# Each stored URL, with other bookmarks that lead to the same place.
BOOKMARKS = {
    "/advice.page?id=Zq9&localofferchannel=2": ["/advice.page?id=Zq9", "/Advice.page?ID=Zq9&localofferchannel=3"],
    "/advice.page?id=zq9": ["/advice.page;jsessionid=A1?localofferchannel=2&id=zq9"],
    "/advice.page?id=5&localofferchannel=1": [],
    "/advice.page?id=5&localofferchannel=2": [],
    "/localoffer.page?localofferchannel=1": ["/localoffer.page?localofferchannel=1&from=menu"],
    "/localoffer.page?localofferchannel=2": [],
    "/home.page?familychannel=0": ["/home.page"],
    "/clubs//index.shtml?msclkid=1": ["/Clubs/"],
}
UNKNOWN = [
    "/advice.page?id=ZQ9",
    "/advice.page?localofferchannel=2",
    "/advice.page?id=5&localofferchannel=3",
    "/localoffer.page",
    "/home.page?familychannel=1",
    "/home.page?id=1",
]


def add_redirect(name, url):
    return Redirect.add_redirect(url, f"/{name}/").link


def add_listing(name, url):
    import_services([a_service(name)], source=name)
    Service.objects.filter(name=name).update(old_urls=[url])
    return Service.objects.get(name=name).get_absolute_url()


@pytest.mark.parametrize("add", [add_redirect, add_listing])
def test_each_bookmark_leads_to_its_own_page(client, add):
    expected = dict.fromkeys(UNKNOWN)
    for number, (stored, others) in enumerate(BOOKMARKS.items()):
        expected |= dict.fromkeys([stored, *others], add(f"club-{number}", stored))

    assert {url: client.get(url).get("Location") for url in expected} == expected


def test_a_redirect_that_lost_its_capitals_still_works(client):
    add_redirect("all", "/advice.page")
    add_redirect("travel", "/advice.page?id=zq9&localofferchannel=2")

    assert client.get("/advice.page?id=Zq9").url == "/travel/"


def test_an_id_that_was_imported_once_for_each_channel_works_without_one(client):
    add_redirect("travel", "/advice.page?id=1&localofferchannel=1")
    add_redirect("travel-2", "/advice.page?id=1&localofferchannel=2")

    assert client.get("/advice.page?id=1").url == "/travel-2/"


def test_an_optional_parameter_does_not_hide_a_live_page(client):
    add_redirect("families", "/?familychannel=1")
    add_redirect("leaflet", "/?utm_source=leaflet")

    assert client.get("/?familychannel=1").url == "/families/"
    assert client.get("/?utm_source=email").status_code == 200
    assert client.get("/?page=2").status_code == 200

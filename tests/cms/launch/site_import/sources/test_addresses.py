"""Comparing old URLs."""

import pytest

from cms.launch.site_import.sources.addresses import get_key, resolve_url


@pytest.mark.parametrize(
    "url",
    [
        "http://WWW.example.org:80/Caf%C3%A9%20club/",
        "https://example.org//cafe\u0301 club/Default.aspx#top",
        "https://example.org/café club/index.html;jsessionid=1?utm_source=email",
    ],
)
def test_spellings_of_a_url_share_a_key(url):
    assert get_key(url) == get_key("https://example.org/café club")


def test_query_values_tell_pages_apart_but_their_order_does_not():
    assert get_key("https://example.org/?id=12") != get_key("https://example.org/?id=13")
    assert get_key("https://example.org/?a=1&b=2") == get_key("https://example.org/?b=2&a=1")


@pytest.mark.parametrize("link", ["https://[your council]/", "http://example.org:port/", "mailto:a@example.org"])
def test_link_that_is_not_a_web_address_resolves_to_nothing(link):
    assert resolve_url("https://example.org/", link) == ""

"""Phone numbers and email addresses in text become links."""

import pytest
from bs4 import BeautifulSoup
from django.utils.html import strip_tags
from hypothesis import example, given
from hypothesis import strategies as st

from cms.templating.filters import linkify_contacts

pytestmark = pytest.mark.everyday


@pytest.mark.parametrize(
    ("html", "links"),
    [
        ("<p>Call 01632 960120 or write to short.breaks@example.org.</p>", ["tel:01632960120", "mailto:short.breaks@example.org"]),
        ("<p>Childline: 0800 1111. Samaritans: <strong>116 123</strong>.</p>", ["tel:08001111", "tel:116123"]),
        ("<p>If anyone is in danger, call <strong>999</strong>.</p>", ["tel:999"]),
        ("<p>Call NHS on 111, then 020 7946 0000</p>", ["tel:111", "tel:02079460000"]),
        ("<p>(0117) 4960123 option 2, or +44 (0)117 496 0124</p>", ["tel:01174960123", "tel:+441174960124"]),
        ("<p>There are 999 places, and 111 children wait. It costs £999.</p>", []),
        ("<p>From 01/02/2026 to 03-04-2026, 0.5 miles, 2026 2027, 012 34</p>", []),
        ('<p>Call <a href="tel:999">999</a>, <a href="/x">01632 960120</a></p>', ["tel:999", "/x"]),
    ],
)  # fmt: skip
def test_phone_numbers_and_emails_are_linked(html, links):
    linked = BeautifulSoup(linkify_contacts(html), "html.parser")

    assert [each["href"] for each in linked.find_all("a")] == links


@given(
    st.lists(
        st.sampled_from(
            ["<p>", "</p>", "call ", "999", "0163", "2 960120", "a@b.uk", " ", "<a href='#'>", "</a>", "£", "."]
        )
    )
)
@example(["a@b.uk", " ", " "])
def test_text_is_unchanged(pieces):
    html = "".join(pieces)

    # Not BeautifulSoup: it collapses a text node made only of spaces, such as the one after a new link.
    assert strip_tags(linkify_contacts(html)) == strip_tags(html)

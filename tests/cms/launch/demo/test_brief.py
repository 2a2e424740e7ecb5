"""The brief for the demo's next Partnership Board."""

import pytest
from bs4 import BeautifulSoup

from cms.models import User
from tests.accounts import client_for


def open_brief(email):
    """Sign in and follow the home page's link. Return the client and the page."""
    client = client_for(User.objects.get(email=email))
    home = BeautifulSoup(client.get("/admin/").content, "html.parser")
    links = [link for link in home.select('a[href$="/brief/"]') if "Partnership Board" in link.text]
    return client, BeautifulSoup(client.get(links[0]["href"]).content, "html.parser")


@pytest.mark.parametrize("email", ["chair@example.org", "member@example.org"])
def test_it_holds_what_the_board_must_know_and_every_link_opens(demonstration, email):
    client, page = open_brief(email)
    lines = [" ".join(line.text.split()) for line in page.select(".brief-lines li")]

    def count(*phrases):
        return sum(all(phrase in line for phrase in phrases) for line in lines)

    assert count("Red: off track") == 3
    assert count("Private", "decision on next year’s funding") == 1
    assert count("First due", "will consider options at its next meeting.") == 1
    assert count("Review the document in force", "late") == 1
    assert count("[erased]") == 0
    assert count("Condition set by", "late") == 1
    assert count("£4.2m over budget") == 1
    assert count("Private", "forecast", "£6.5m over budget") == 1
    assert count("Private", "forecast", "£18m over budget") == 1
    assert count("About 2 years", "Checked") >= 1
    assert count(" of 25") == 4
    assert count("High: 25 of 25", "Rose from 20") == 1
    urls = {link["href"] for link in page.select(".brief-lines a")}
    assert [url for url in urls if client.get(url).status_code != 200] == []

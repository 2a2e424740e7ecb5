"""The way from the menu to a strategy's text, and what its page quotes."""

import pytest
from bs4 import BeautifulSoup
from django.urls import resolve

from governance.coproduction import actions as coproduction
from governance.models import Post, Withholding
from governance.privacy.redaction.actions import withhold
from governance.ui.public.glossary import find_terms
from tests.factories.governance import council_officer
from tests.governance.support.approval_rounds import decide, draft, submit

pytestmark = pytest.mark.django_db

URL = "/strategies/send-strategy/"


def draft_with_priority(cast, title, slug="2026"):
    edition = draft(cast, slug=slug)
    page = edition.page.specific
    page.summary = "Shorter waits for <b>AP</b>."
    page.body = [{"type": "priorities", "value": [{"title": title, "text": "Sooner."}]}]
    page.save_revision(user=cast.lead.user)
    return edition


def read(client, url):
    return BeautifulSoup(client.get(url).text, "html.parser").main


def follow_button(client, name):
    return read(client, read(client, "/strategies/").find("a", string=name)["href"]).text


def test_the_page_quotes_and_links_to_only_the_public_text(client, cast):
    edition = draft_with_priority(cast, "Notice early")
    submit(cast, edition)
    unpublished = read(client, URL).text
    assert "Notice early" not in unpublished
    assert "Read the" not in unpublished

    decide(cast, edition)
    assert "Proposed priorities" in read(client, URL).text
    text = follow_button(client, "Read the latest public draft")
    assert "Notice early" in text
    assert "This is a draft" in text

    decide(cast, edition)
    submit(cast, draft_with_priority(cast, "Unpublished aim", slug="2029"))
    text = read(client, URL).text
    in_order = [
        "Read the strategy",
        "waits for <b>AP</b>",
        "Notice early",
        "Awaiting approval",
        "Alternative provision",
    ]
    assert sorted(in_order, key=text.index) == in_order
    assert "Unpublished aim" not in text
    assert "public draft" not in text
    assert "Notice early" in follow_button(client, "Read the strategy")


def test_redacted_text_is_not_quoted(client, cast):
    edition = draft_with_priority(cast, "Help Sam Jones")
    submit(cast, edition)
    pin = decide(cast, edition).pin
    officer = council_officer(Post.MONITORING_OFFICER)

    withhold(subject=pin, part="html", ground=Withholding.Ground.PERSONAL, by=officer)
    assert "Sam Jones" not in read(client, URL).text

    withhold(subject=pin, ground=Withholding.Ground.PERSONAL, by=officer)
    assert "public draft" not in read(client, URL).text


def test_only_feedback_that_was_acted_on_is_shown_as_a_change(client, cast):
    edition = draft(cast)
    for response_type in ("did", "will", "will_not"):
        theme = coproduction.save_theme(
            edition=edition, title=response_type, you_said="More clubs", engagements=[], by=cast.lead
        )
        coproduction.respond_to_theme(
            theme=theme, response_type=response_type, response="Our reply", section="What we will do", by=cast.lead
        )
    submit(cast, edition)

    assert [each.text for each in read(client, URL).select(".warm-card h4")] == ["did"]


def test_each_change_is_under_the_text_that_it_changed(client, cast):
    def submit_with_change(slug, title):
        edition = draft(cast, slug=slug)
        theme = coproduction.save_theme(edition=edition, title=title, you_said="More", engagements=[], by=cast.lead)
        coproduction.respond_to_theme(
            theme=theme, response_type="did", response="Our reply", section="What we will do", by=cast.lead
        )
        submit(cast, edition)
        return edition

    current = submit_with_change("2026", "Clubs")
    decide(cast, current)
    decide(cast, current)
    pending = submit_with_change("2029", "Buses")

    page = read(client, URL)
    changes = [(each.text, each.find_previous("h3").text) for each in page.select(".warm-card h4")]
    assert changes == [("Clubs", "Changes to the current version"), ("Buses", "Changes to the draft")]
    assert f"“{pending.title}”, which is not approved yet" in page.text


@pytest.mark.parametrize(("path", "terms"), [("/decisions/1/", ["Call-in, called in", "Quorate"]), ("/contact/", [])])
def test_governance_pages_explain_the_terms_that_they_use(rf, path, terms):
    request = rf.get(path)
    request.resolver_match = resolve(path)

    found = find_terms(request, '<p id="quorum">It was quorate. The MAP can be called in.</p>')

    assert [term for term, _ in found] == terms

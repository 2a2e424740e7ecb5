"""A document's address shows its text. Its versions and approval are on a page of their own."""

import pytest
from bs4 import BeautifulSoup
from django.urls import resolve

from governance.coproduction import actions as coproduction
from governance.core.redaction.actions import withhold
from governance.models import Post, Withholding
from governance.ui.public.glossary import find_terms
from tests.factories.governance import council_officer
from tests.governance.support.approval_rounds import decide, draft, submit

pytestmark = pytest.mark.django_db

URL = "/strategies/send-strategy/"
HISTORY_URL = f"{URL}versions-and-approval/"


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


def test_the_address_shows_the_latest_public_draft_and_then_the_version_in_force(client, cast):
    edition = draft_with_priority(cast, "Notice early")
    submit(cast, edition)
    unpublished = read(client, URL).text
    assert "There is no approved version in force" in unpublished
    assert "Notice early" not in unpublished

    decide(cast, edition)
    page = read(client, URL)
    assert page.select_one(".cover .govuk-tag").text.strip() == "Draft"
    assert "Notice early" in page.select_one(".pinned-text").text
    assert "It is not in force" in follow_button(client, "Read the latest public draft")

    decide(cast, edition)
    submit(cast, draft_with_priority(cast, "Unpublished aim", slug="2029"))
    page = read(client, URL)
    assert page.select_one(".cover .summary").text == "Shorter waits for <b>AP</b>."
    assert page.select_one(".cover .govuk-tag") is None
    assert "A new version is awaiting approval" in page.text
    assert "Unpublished aim" not in page.text
    assert "Notice early" in follow_button(client, "Read the strategy")
    assert read(client, edition.get_absolute_url()).text == page.text


def test_versions_and_approval_are_one_link_away(client, cast):
    editions = []
    for slug in ("2026", "2029"):
        editions.append(draft_with_priority(cast, f"Aim of {slug}", slug=slug))
        submit(cast, editions[-1])
        decide(cast, editions[-1])
        decide(cast, editions[-1])

    for edition in editions:
        page = read(client, edition.get_absolute_url())
        record = read(client, page.find("a", string="Versions, approval and what you told us")["href"])
        assert record.select_one(".fingerprint").text == edition.pins.latest("pk").fingerprint
        assert record.select(".route__step--done")
        assert not page.select(".route__step")


def test_a_draft_has_no_approval_page(client, cast):
    edition = draft(cast)
    submit(cast, edition)

    assert client.get(HISTORY_URL).status_code == 200
    assert client.get(f"{edition.get_absolute_url()}approval/").status_code == 404


def test_redacted_text_is_not_quoted(client, cast):
    edition = draft_with_priority(cast, "Help Sam Jones")
    submit(cast, edition)
    pin = decide(cast, edition).pin
    officer = council_officer(Post.MONITORING_OFFICER)

    assert "Sam Jones" in read(client, URL).text

    withhold(subject=pin, part="html", ground=Withholding.Ground.PERSONAL, by=officer)
    assert "Sam Jones" not in read(client, URL).text

    withhold(subject=pin, ground=Withholding.Ground.PERSONAL, by=officer)
    assert "There is no approved version in force" in read(client, URL).text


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

    assert [each.text for each in read(client, HISTORY_URL).select(".warm-card h4")] == ["did"]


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

    page = read(client, HISTORY_URL)
    changes = [(each.text, each.find_previous("h3").text) for each in page.select(".warm-card h4")]
    assert changes == [("Clubs", "Changes to the current version"), ("Buses", "Changes to the draft")]
    assert f"“{pending.title}”, which is not approved yet" in page.text


@pytest.mark.parametrize(("path", "terms"), [("/decisions/1/", ["Call-in, called in", "Quorate"]), ("/contact/", [])])
def test_governance_pages_explain_the_terms_that_they_use(rf, path, terms):
    request = rf.get(path)
    request.resolver_match = resolve(path)

    found = find_terms(request, '<p id="quorum">It was quorate. The MAP can be called in.</p>')

    assert [term for term, _ in found] == terms

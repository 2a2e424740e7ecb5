"""A leading guide's card quotes the part that answers the search."""

from unittest.mock import Mock

import pytest
from wagtail.models import PageViewRestriction

from cms.models import HomePage, StandardPage
from localoffer.models import GuideIndexPage, GuidePage
from localoffer.search.answers.excerpts import split_into_excerpts
from localoffer.search.answers.matching import AnswerFinder
from localoffer.search.answers.selectors import _load_finder
from search.query import literal_concepts
from tests.localoffer.support.council import page, text

LONG_PARAGRAPH = f"<p>{'Ask for advice. ' * 30}</p>"
QUESTION = "how long does the council have to decide"
LIMIT = "The council must decide within 6 weeks."
PERMITS = f"""
<h2 id="apply">Apply</h2><p>Send a photograph and proof of address. A permit is £10.</p>
<h2 id="time">How long it takes</h2><p>{LIMIT}</p>
<h2 id="wrong">If it goes wrong</h2><p>If you are refused, write to the ombudsman.</p>
<h2 id="sources">Official sources</h2><p>Driving abroad</p>
"""


@pytest.mark.everyday
@pytest.mark.parametrize(
    "html",
    [
        "<p>You qualify if:</p><ul><li>you are 16, and</li><li>you study.</li></ul><p>Evening classes count.</p>",
        "<p>Travel is free.</p><p>But you must apply.</p><p>There are exceptions.</p>",
        "<p><b>Under 16.</b> Apply online.</p><p>Travel is free.</p>",
        "<h4>Under 16</h4><p>Apply online.</p><p>Travel is free.</p>",
        "<p>Are you under 16?</p><p>Travel is free.</p>",
        '<p>Travel is free.</p><div class="callout"><p>This ends at 16.</p></div>',
    ],
)
def test_a_statement_stays_with_its_conditions(html):
    _, excerpt = split_into_excerpts(LONG_PARAGRAPH + html)

    assert excerpt.is_quotable
    assert excerpt == split_into_excerpts(html)[0]


@pytest.mark.everyday
def test_a_subheading_keeps_its_parent():
    [excerpt] = split_into_excerpts('<h2 id="a">Under 16</h2><h3 id="b">Cost</h3><p>No charge.<br>Apply now.</p>')

    assert (excerpt.heading, excerpt.anchor, excerpt.texts) == ("Under 16: Cost", "b", ["No charge. Apply now."])


@pytest.mark.everyday
@pytest.mark.parametrize(
    "html",
    [
        "<p>You qualify if:</p>",
        "<p>Some pay.</p><table><tr><td>Over 16</td></tr></table>",
        "<ul><li>Either<ul><li>this</li></ul></li></ul>",
        "<p>It is <s>free</s> £10.</p>",
        '<p>Call us.</p><div class="live-block"><p>SEND team</p></div>',
        f"<p>{'Ask for advice. ' * 50}</p>",
    ],
)
def test_text_that_cannot_be_shown_whole_is_not_quoted(html):
    [excerpt] = split_into_excerpts(html)

    assert not excerpt.is_quotable


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("query", "anchor"),
    [
        (QUESTION, "time"),
        ("do i need a photograph", "apply"),
        ("permit refused", "wrong"),
        ("parking permits", None),
        ("how long does the ombudsman take", None),
        ("driving abroad", None),
        ("?", None),
    ],
)
def test_only_a_clear_answer_is_chosen(query, anchor):
    excerpt = AnswerFinder("Parking permits", PERMITS).find(query, literal_concepts(query))

    assert (excerpt and excerpt.anchor) == anchor


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("subject", "is_quoted"), [("adhd", False), ("autism", True), ("autism and adhd", True), ("an", True)]
)
def test_one_of_a_guides_subjects_does_not_answer_for_another(subject, is_quoted):
    html = "<h2>How long it takes</h2><p>The wait for an autism assessment is 3 months.</p>"
    query = f"how long is the wait for {subject} assessment"

    excerpt = AnswerFinder("Autism or ADHD: ask for an assessment", html).find(query, literal_concepts(query))

    assert bool(excerpt) == is_quoted


def add_guide(title, body):
    return GuideIndexPage.objects.get().add_child(instance=GuidePage(title=title, summary="A summary.", body=body))


@pytest.fixture
def guide(db):
    return add_guide("When the council decides late", f"## How long it takes\n\n{LIMIT} Write \\<b\\> on it.")


def test_the_guide_with_the_answer_leads_and_links_to_its_heading(client, guide):
    add_guide("The council decides", "The council decides in public.")

    card = page(client, q=QUESTION).select_one(".card")

    assert text(card.blockquote) == f"{LIMIT} Write <b> on it."
    assert guide.summary not in text(card)
    assert card.select_one(".card__quote a")["href"] == f"{guide.address}#how-long-it-takes"
    next_search = page(client, q="council decides")
    assert not next_search.blockquote
    assert guide.title not in text(next_search.select_one(".card"))


@pytest.mark.parametrize(
    "summary",
    [
        "You usually have 2 months.",
        "Ask for changes within 15 calendar days.",
        "Send the form by 15 January.",
        "Claim before your child is 16.",
    ],
)
def test_a_summary_with_a_deadline_stays_above_the_quote(client, guide, summary):
    guide.summary = summary
    guide.save_revision().publish()

    card = text(page(client, q=QUESTION).select_one(".card"))

    assert card.count(summary) == 1
    assert card.index(summary) < card.index(LIMIT)


def test_the_summary_is_shown_if_quoting_fails(client, guide, monkeypatch, caplog):
    monkeypatch.setattr(AnswerFinder, "find", Mock(side_effect=ValueError))

    assert guide.summary in text(page(client, q=QUESTION).select_one(".card"))
    assert "Quoting a guide failed" in caplog.text
    assert QUESTION not in caplog.text


def test_only_published_public_text_is_quoted(client, guide):
    guide.body = "## How long it takes\n\nThe council must decide within 9 weeks."
    revision = guide.save_revision()
    assert "6 weeks" in text(page(client, q=QUESTION).blockquote)

    revision.publish()
    assert "9 weeks" in text(page(client, q=QUESTION).blockquote)

    PageViewRestriction.objects.create(page=guide, restriction_type="login")
    assert _load_finder(guide.slug) is None


@pytest.mark.everyday
def test_an_advice_page_links_into_its_accordion(client, db):
    body = [{"type": "accordion", "value": [{"title": "How long does it take?", "text": f"<p>{LIMIT}</p>"}]}]
    HomePage.objects.get().add_child(instance=StandardPage(title="How the council decides", body=body, is_advice=True))

    path, anchor = page(client, q=QUESTION).select_one(".card__quote a")["href"].split("#")

    assert text(page(client, path).find(id=anchor)) == LIMIT

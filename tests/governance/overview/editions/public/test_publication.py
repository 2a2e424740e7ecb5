"""A strategy's cover and blocks are approved with its text, and appear on its page and in its PDF."""

import json
from io import BytesIO

import pytest
from bs4 import BeautifulSoup
from django.core.files.images import ImageFile
from PIL import Image as PillowImage
from pypdf import PdfReader
from wagtail.images.models import Image

from governance.documents import exports, text_diff
from governance.documents.actions import editions, snapshots
from governance.documents.selectors import public_edition
from governance.exceptions import ActionError
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from tests.errors import raises_code
from tests.factories.governance import BY
from tests.governance.support.approval_rounds import decide, draft, submit

pytestmark = pytest.mark.django_db

URL = "/strategies/send-strategy/"
HEADINGS = ["Foreword", "Our priorities", "Money"]


def add_image(colour):
    output = BytesIO()
    PillowImage.new("RGB", (40, 30), colour).save(output, "PNG")
    return Image.objects.create(title=colour, file=ImageFile(output, name=f"{colour}.png")).pk


def write(cast, edition, *, picture="red", partner="Youth Voice", figure="3,100"):
    page = edition.page.specific
    page.summary = "Help comes sooner.\n\nSchools are nearer."
    page.cover = json.dumps(
        [
            {"type": "picture", "value": {"image": add_image(picture), "alt": "A park"}},
            {"type": "logo", "value": {"image": add_image("green"), "name": partner}},
        ]
    )
    foreword = {"text": "<p>We listened.</p>", "name": "The Chair", "role": "", "portrait": add_image("grey")}
    page.body = json.dumps(
        [
            {"type": "heading", "value": HEADINGS[0]},
            {"type": "foreword", "value": foreword},
            {"type": "heading", "value": HEADINGS[1]},
            {"type": "priorities", "value": [{"title": "Notice early", "text": "Sooner."}]},
            {"type": "heading", "value": HEADINGS[2]},
            {"type": "key_figures", "value": [{"figure": figure, "text": "children <b>wait</b>"}]},
        ]
    )
    page.save_revision(user=cast.lead.user)


@pytest.fixture
def in_force(cast):
    edition = draft(cast)
    write(cast, edition)
    submit(cast, edition)
    decide(cast, edition)
    decide(cast, edition)
    edition.refresh_from_db()
    return edition


def test_the_page_has_a_cover_then_contents_then_the_blocks(client, in_force):
    page = BeautifulSoup(client.get(URL).text, "html.parser").main

    assert [each.text for each in page.select(".cover .summary p")] == ["Help comes sooner.", "Schools are nearer."]
    assert [image["alt"] for image in page.select(".cover img:not(.illustration)")] == ["A park", "Youth Voice"]
    assert [link.text for link in page.select(".publication__folded a")] == HEADINGS
    text = page.select_one(".pinned-text")
    assert text.find(True).text == "Foreword"
    assert text.select_one(".key-figures li").text == "3,100 children <b>wait</b>"
    assert [image["alt"] for image in text.select("img")] == ["Portrait of The Chair"]
    for image in page.select("img:not(.illustration)"):
        assert client.get(image["src"]).status_code == 200


@pytest.mark.parametrize(
    ("change", "shown"),
    [({"figure": "4,000"}, "4,000"), ({"partner": "Young Voices"}, "Voices"), ({"picture": "blue"}, "park")],
)
def test_a_comparison_shows_a_change_to_the_cover_or_figures(cast, change, shown):
    edition = draft(cast)
    write(cast, edition)
    before = snapshots.pin_edition(edition=edition, by=BY)
    write(cast, edition, **change)
    after = snapshots.pin_edition(edition=edition, by=BY)

    (changed,) = text_diff.between(before, after).changed

    assert shown in " ".join(words.text for words in changed.words)


@pytest.mark.skipif(not FORMATS["pdf"].is_available(), reason="PDFs need Pango")
def test_the_pdf_has_a_cover_in_the_councils_colour_and_contents_with_page_numbers(in_force):
    public = public_edition(in_force)
    data = FORMATS["pdf"].render(exports.for_public(public), Letterhead("Anytown Council", colour="#ff0000"))

    pdf = PdfReader(BytesIO(data))
    cover, contents, text = (" ".join(page.extract_text().split()) for page in pdf.pages)
    assert "Help comes sooner." in cover
    for decision in public.decisions:
        assert f"Approved by the {decision.body_name}, {decision.date_text}." in cover
    assert len(public.decisions) == 2
    assert b"1 0 0 rg" in pdf.pages[0].get_contents().get_data()
    assert "Foreword 3 Our priorities 3 Money 3" in contents
    for words in ("We listened.", "Notice early", "3,100"):
        assert words in text
    assert "/StructTreeRoot" in pdf.root_object


def test_the_period_on_an_approved_cover_cannot_be_changed(cast, in_force):
    with raises_code(ActionError, "period_locked"):
        editions.amend_edition(edition=in_force, title=in_force.title, period="2026 to 2040", by=cast.lead)

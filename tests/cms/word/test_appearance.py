"""Easy Read, right-to-left text and crossed-out words reach the page."""

from io import BytesIO

import docx
from bs4 import BeautifulSoup
from django.urls import reverse

from cms.models import StandardPage
from cms.word.content import WordContent
from cms.word.revision import CurrentDraft
from governance.coproduction.sections import split_sections
from governance.core.files.snapshot_html import insert_images, with_contents
from signpost.exports import to_docx
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, PinnedText
from signpost.word.reader import read_word
from tests.factories.word import p, picture, run, sample, table, word_file

SENTENCES = ["We will listen to you.", "You can learn near your home.", "We will help you find a job."]


def read_parts(data, **options):
    return WordContent(read_word(data).html, **options).parts


def test_easy_read_becomes_its_block_and_is_recognised_when_uploaded_again(home, upload, confirm):
    confirm(upload(reverse("word:new", args=[home.pk]), sample("easy-read")))
    page = StandardPage.objects.get(title="Our strategy in Easy Read")

    rows = BeautifulSoup(str(page.body), "html.parser").select(".easy-read__row:has(img)")
    assert [row.p.text for row in rows] == SENTENCES
    assert upload(reverse("word:revise", args=[page.pk]), sample("easy-read")).context["view"].is_unchanged


def test_pictures_stay_with_text_that_cannot_be_in_the_block():
    parts = read_parts(sample("easy-read"), is_governed=True)
    assert [part.type for part in parts] == ["image", "paragraph"] * 3

    link = p(f'<w:hyperlink r:id="link">{run("Ask us.")}</w:hyperlink>')
    parts = read_parts(word_file(table(["We listen.", p(picture())], ["Help"], [link, p(picture())])))
    assert [part.type for part in parts] == ["easy_read", "paragraph", "image", "paragraph"]


def test_a_table_of_data_with_pictures_stays_a_table():
    row = [p(picture()), "Jo", "Chair"]
    assert read_parts(word_file(table(row, row)))[0].type == "table"


def test_words_stay_crossed_out_in_a_plain_heading():
    heading = p("Open ", run("40 ", "<w:strike/>"), "24 places", style="H1")
    assert read_parts(word_file(heading))[0].value == "Open [crossed out: 40] 24 places"


def test_right_to_left_paragraph_has_its_direction_on_the_page_and_in_a_download():
    page = StandardPage(locale_id=1, content_type_id=1)
    page.body = CurrentDraft(page).merge(read_parts(sample("right-to-left")))
    html = str(page.body)
    assert [each.get("dir") for each in BeautifulSoup(html, "html.parser")("p")] == [None, "rtl"]

    word = docx.Document(BytesIO(to_docx.render(Outline("Help", "", (PinnedText(html),)), Letterhead(""))))
    assert word.element.xpath("//w:p[w:pPr/w:bidi]/w:r[not(w:rPr/w:rtl)]/w:t/text()") == ["EHC"]


def test_a_snapshot_is_shown_with_directions_and_keeps_its_sections():
    html = insert_images("<h2>اردو</h2>" * 3, {})
    assert '<h2 id="section-3" dir="rtl">' in with_contents(html)[0]
    assert len(split_sections(html)) == 4

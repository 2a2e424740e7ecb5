"""Paste into a text block through the browser's clipboard. The samples imitate Word's and Google Docs' markup."""

import re
from pathlib import Path

import pytest
from playwright.sync_api import expect

from cms.models import HomePage, StandardPage

SAMPLES = Path(__file__).with_name("clipboard")
COPY = """(data) => document.addEventListener("copy", (event) => {
    for (const type in data) event.clipboardData.setData(type, data[type]);
    event.preventDefault();
    event.stopPropagation();
}, {once: true, capture: true})"""


@pytest.fixture
def draft(live_demonstration, editor, settings):
    """A page that is open in the editor, with the cursor after its one numbered paragraph."""
    settings.WAGTAIL_AUTOSAVE_INTERVAL = 0
    page = HomePage.objects.get(alias_of=None).add_child(
        instance=StandardPage(title="Our aims", body="<p>3. We agree.</p>")
    )
    editor.goto(f"{live_demonstration}/admin/pages/{page.pk}/edit/")
    editor.locator(".public-DraftEditor-content").click()
    editor.keyboard.press("End")
    return page


def paste(editor, data):
    editor.evaluate(COPY, data)
    editor.keyboard.press("ControlOrMeta+c")
    editor.keyboard.press("ControlOrMeta+v")


def save(editor, page):
    with editor.expect_navigation():
        editor.get_by_role("button", name="Save draft").click()
    page.refresh_from_db()
    blocks = page.get_latest_revision_as_object().body.raw_data
    return [(each["type"], re.sub(r' data-block-key="\w*"', "", each["value"])) for each in blocks]


def test_a_paste_keeps_structure_and_names_what_it_loses(editor, draft):
    notice = editor.locator(".paste-notice")

    paste(editor, {"text/html": (SAMPLES / "google_docs.html").read_text("utf-8")})
    expect(editor.locator(".public-DraftEditor-content")).to_contain_text("Wait")
    expect(notice).to_have_count(0)
    paste(editor, {"text/html": (SAMPLES / "word.html").read_text("utf-8")})

    for words in ("1 table", "1 image", "List numbers", "tracked deletions"):
        expect(notice).to_contain_text(words)
    expect(notice.get_by_role("link")).to_have_attribute("href", re.compile(f"/admin/word/pages/{draft.pk}/$"))
    assert save(editor, draft) == [
        ("paragraph", "<p>3. We agree.</p>"),
        ("heading", "Travel"),
        ("paragraph", "<p>🚌 Apply <b>early</b></p><ol><li><i>Ask</i></li><li>Wait</li></ol><ul><li>Online</li></ul>"),
        ("heading", "4. Early help"),
        (
            "paragraph",
            '<p>4.2 Call <a href="tel:01632960000">the team</a> by <b>noon</b> on the 1<sup>st</sup>.</p>'
            "<ul><li>At home<ul><li>At night</li></ul></li></ul><h3>Costs</h3>"
            '<p>7. See <a href="https://example.org/costs">https://example.org/costs</a>.</p>'
            "<p>b. Transport</p><p>2027 | £40</p>",
        ),
    ]


def test_moved_text_plain_text_and_nested_lists_keep_their_numbers(editor, draft):
    text = editor.locator(".public-DraftEditor-content")
    editor.keyboard.press("ControlOrMeta+a")
    editor.keyboard.press("ControlOrMeta+x")
    expect(text).not_to_contain_text("agree")
    editor.keyboard.press("ControlOrMeta+v")
    paste(editor, {"text/plain": "A mistake"})
    editor.keyboard.press("ControlOrMeta+z")
    paste(editor, {"text/plain": " Fully.\n9.\t<Next>"})
    editor.keyboard.press("Enter")
    paste(editor, {"text/html": "<ol><li>Ask<ul><li>Online</li></ul></li><li>Wait</li></ol>"})

    nested = "<p>1. Ask</p><ul><li>Online</li></ul><p>2. Wait</p>"
    assert save(editor, draft) == [("paragraph", f"<p>3. We agree. Fully.</p><p>9. &lt;Next&gt;</p>{nested}")]

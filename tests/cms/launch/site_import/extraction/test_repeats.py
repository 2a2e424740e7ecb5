"""The labels of removed controls, and the suggestions about repeated text."""

import pytest
from bs4 import BeautifulSoup

from cms.launch.site_import.admin.presenters import render_preview
from cms.launch.site_import.conversion.parts import convert
from cms.launch.site_import.extraction.content import extract_content, read_candidates
from cms.launch.site_import.extraction.repeats import list_repeats

pytestmark = pytest.mark.everyday

URL = "https://example.org/send/"
LINKS = '<ul><li><a href="/news">News</a></li><li><a href="/jobs">Jobs</a></li></ul>'
MENU = f"<nav>{LINKS}</nav>"
SHARE = '<ul class="share-links"><li><a href="https://example.com/share">Chirp</a></li></ul>'
OWN = "<h1>{0}</h1><p>About {0}.</p>"


def make_page(template, name="Buses"):
    return f"<title>{name}</title><main>{template.format(name)}</main>"


def get_repeats(template, others=()):
    pages = [make_page(template, name) for name in ("Buses", "Taxis", "Trains")]
    return list_repeats(read_candidates(html, URL) for html in [*pages, *others])


def get_text(template, repeats=()):
    content = extract_content(make_page(template), URL, dropped=frozenset(repeat.key for repeat in repeats))
    return BeautifulSoup(render_preview(convert(content.body).parts), "lxml").get_text(" ", strip=True)


def accept_suggestions(template):
    return get_text(template, [repeat for repeat in get_repeats(template) if repeat.reason_to_drop])


@pytest.mark.parametrize(
    ("html", "left"),
    [
        (f"<h2>Share this page</h2>{SHARE}<p>Free</p>", "Free"),
        (f"<div><h2>Tell a friend</h2><div>{SHARE}</div></div><h2>Cost</h2>Free", "Cost Free"),
        (f'<h2 class="sr-only">Parts</h2><a class="sr-only" href="#a">Skip the parts</a>{MENU}Free', "Free"),
        ('<p><a href="javascript:window.print()">Paper copy</a></p>Free', "Free"),
        ('<div>Please <a href="#" onclick="print()">print</a> it</div>', "Please print it"),
        (f"<div><h2>How to apply</h2>{SHARE}</div><p>Online</p>", "How to apply Online"),
        (f"<h2>How to apply</h2>{MENU}<h3>Online</h3>Free", "How to apply Online Free"),
        (f"<h2>Call 01632 960123</h2>{SHARE}", "Call 01632 960123"),
        (f"<p><b>Apply early</b></p>{SHARE}", "Apply early"),
    ],
)
def test_control_takes_only_its_own_label_with_it(html, left):
    assert get_text(OWN + html) == f"About Buses. {left}"


@pytest.mark.parametrize(
    "template",
    [
        f'<div class="strip"><h2>Snow</h2><p>Bins are late.</p><a href="/bins">More</a></div>{OWN}',
        f"{OWN}<div><h2>Related items</h2>{LINKS}</div>",
        OWN + '<h2>Related items</h2><a href="/downloads/12/">Downloads</a>',
        '<h1>{0}</h1><a href="#">Print</a><p>About {0}.</p>',
        OWN + '<h2>Share</h2><a href="https://example.com/?u={0}" title="Chirp"></a>',
        OWN + '<div><h2>Share this page</h2></div><a href="#">Print</a>',
        OWN + '<p><a href="/print/{0}">Print</a></p>',
        OWN + '<p>Share: <a href="https://example.com/?u={0}">Chirp</a> | <a href="mailto:?body={0}">Email</a></p>',
        OWN + f"<div>Share this page:{SHARE}</div>",
    ],
)
def test_suggestions_drop_what_is_left_of_the_theme(template):
    assert accept_suggestions(template) == "About Buses."


@pytest.mark.parametrize(
    "template",
    [
        f'<div class="alert"><p>Need to talk?</p><p>Call 01632 960123.</p></div>{OWN}',
        f'<p class="alert">Ring 999 or 111.</p>{OWN}',
        f'<p class="alert">Text SHOUT to 85258.</p>{OWN}',
        f"<p>Is a child in danger? Tell the police now.</p>{OWN}",
        f'<p>Use our <a href="/form.pdf">new form</a>.</p>{OWN}',
        f"<aside>You have a right to appeal.</aside>{OWN}",
        f'{OWN}<p class="alert">Appeal within two months.</p>',
        f'{OWN}<h2>Related items</h2><a href="/downloads/12/">Request form</a>',
        f"{OWN}<h2>How to apply</h2>{LINKS}",
        f'{OWN}<h2>Related advice</h2><a href="https://example.com/">A charity</a>',
        f'{OWN}<p>Print the form</p><a href="/survey">Share your views</a>',
        "<h1>Travel guide</h1><p>For children under 16.</p><h2>{0}</h2><p>About {0}.</p>",
    ],
)
def test_repeated_advice_is_listed_and_kept(template):
    assert get_repeats(template)
    assert accept_suggestions(template) == get_text(template)


@pytest.mark.parametrize(
    "html",
    [
        "<div><h2>How to apply</h2></div><p>Ask about {0}.</p>",
        "<p><b>How to apply</b></p>Ask about {0}.",
        "<details><summary>Print</summary>Ask about {0}.</details>",
        "<button>Cost</button><div hidden>Ask about {0}.</div>",
        '<h2>How to apply</h2><a href="/apply?for={0}">Apply online</a>',
        "<table><tr><th>Day<th>Type<tr><td>Monday<td>{0}</table>",
    ],
)
def test_same_label_on_different_content_is_not_a_question(html):
    assert get_repeats(OWN + html) == []


def test_notice_on_a_few_pages_is_kept():
    [repeat] = get_repeats(f"<p>Passes expire in May.</p>{OWN}", [make_page(OWN, name) for name in "ABCD"])
    assert not repeat.reason_to_drop


@pytest.mark.parametrize(
    ("html", "left"),
    [
        ("<h2>Foster</h2>Could <b>you</b>?<table><tr><th>A<th>B</table><h2>Cost</h2>{0}", "Cost Buses"),
        ("<details><summary>Foster</summary>Could you?</details>{0}", "Buses"),
        ("<h2>Cost</h2><p>Could you foster?</p>{0}", "Cost Buses"),
        ("<p><b>{0} are full</b></p><div>Could you foster?</div>", "Buses are full"),
    ],
)
def test_heading_goes_only_with_its_whole_section(html, left):
    assert get_text(OWN + html, get_repeats(OWN + html)) == f"About Buses. {left}"


def test_date_lines_are_one_question():
    pages = [f"<main><h1>A</h1><p>Published {day} May 2024</p></main>" for day in (1, 2, 3)]
    [repeat] = list_repeats(read_candidates(html, URL) for html in pages)
    assert repeat.page_count == 3


def test_links_to_another_view_of_each_page_are_one_question():
    template = OWN + '<p>Prefer paper? <a href="/send/{0}?view=plain">Plain version</a></p>'
    [repeat] = list_repeats(read_candidates(make_page(template, name), URL + name) for name in "ABC")
    assert repeat.text == "Prefer paper? Plain version"

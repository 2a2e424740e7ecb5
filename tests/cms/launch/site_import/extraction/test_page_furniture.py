"""A page's date, files and breadcrumbs, however its theme is built."""

from datetime import date

import pytest

from cms.launch.site_import.conversion.blocks import get_links
from cms.launch.site_import.conversion.parts import convert
from cms.launch.site_import.extraction.content import extract_content
from cms.launch.site_import.extraction.repetition import find_repeated

pytestmark = pytest.mark.everyday

URL = "https://example.org/send/travel/buses"
TEXT = "Apply for a bus pass by the end of June, and we will write to you in August."
THEMES = [
    "<head>{head}</head><main>{above}<h1>Buses</h1><p>{text}</p>{below}</main><aside>{side}</aside>",
    "<head>{head}</head><div class='left-nav'>{side}</div><div id='c'>{above}<h1>Buses</h1><p>{text}</p>{below}</div>",
    "<head>{head}</head><table><tr><td>{above}<h1>Buses</h1>{text}<br>{below}</td><td>{side}</td></tr></table>",
]
MENU = "".join(f'<li><a href="/{name}">{name}</a></li>' for name in ("bins", "roads", "parks", "jobs", "tax"))


@pytest.fixture(params=THEMES, ids=["landmarks", "divs", "table"])
def read(request):
    def read(head="", above="", below="", side="", **options):
        html = request.param.format(head=head, above=above, below=below, side=side, text=TEXT)
        return extract_content(html, URL, **options)

    return read


def get_text(content):
    return " ".join(content.body.get_text(" ").split())


@pytest.mark.parametrize(
    "label",
    [
        "<p>Last updated: 3 May 2021</p>",
        "<b>Page last reviewed</b>: <time>Monday 3rd May 2021</time>",
        "<dl><dt>Date modified</dt><dd>03/05/2021 14:05</dd></dl>",
        "This page was last updated on May 3, 2021.",
    ],
)
def test_the_label_gives_the_date_and_leaves_the_text(read, label):
    content = read(head='<meta name="dcterms.modified" content="2022-01-01">', below=label)

    assert content.updated_on == date(2021, 5, 3)
    assert get_text(content) == TEXT


@pytest.mark.parametrize(
    "head",
    [
        '<meta property="article:modified_time" content="2021-05-03T10:00:00+01:00">',
        '<script type="application/ld+json">{"dateModified": "2021-05-03"}</script>',
    ],
)
def test_metadata_stands_in_for_a_label_in_the_future(read, head):
    assert read(head=head, below="<p>Last updated 3 May 2999</p>").updated_on == date(2021, 5, 3)


@pytest.mark.parametrize(
    "html",
    [
        "<p>The policy was last updated on 3 May 2021.</p>",
        '<ul><li><a href="/policy.pdf">Policy</a> Last updated 3 May 2021</li></ul>',
        "<p>Last updated 3 May 2021</p><h2>Taxis</h2><p>Last updated 9 June 2020</p>",
    ],
)
def test_the_date_of_something_else_stays_in_the_text(read, html):
    content = read(head='<meta name="DC.date.modified" content="2999-01-01">', below=html)

    assert content.updated_on is None
    assert "3 May 2021" in get_text(content)


@pytest.mark.parametrize(
    "side",
    [
        f'<ul class="menu">{MENU}<li><a href="/x/7.pdf">Form</a></li></ul>',
        f'<ul class="menu">{MENU}<li><a href="/x/7">Form</a> (PDF, 80KB)</li></ul>',
        '<div class="related"><a href="/media/7/form">Form</a></div>',
        '<div class="related"><h2>Documents</h2><ul><li><a href="/x/7">Form</a></li></ul></div>',
        '<a href="/x/7" download>Form</a>',
    ],
)
def test_a_file_in_a_side_column_is_kept_once(read, side):
    links = get_links(convert(read(side=side).body).parts)

    assert [link.text for link in links].count("Form") == 1


def test_a_file_in_every_pages_menu_is_reported():
    side = f'<nav><ul>{MENU}<li><a href="/media/7">Bin days</a></li></ul></nav>'
    pages = [f"<main><h1>{name}</h1><p>About {name}</p></main>{side}" for name in "ABC"]

    content = extract_content(pages[0], URL, repeated=find_repeated(pages))

    assert get_text(content) == "About A"
    assert "https://example.org/media/7" in " ".join(content.notes)


@pytest.mark.parametrize("place", ["above", "below"])
@pytest.mark.parametrize(
    "trail",
    [
        '<p><a href="/">Start</a> / <a href="/send">Children with special needs</a> / Buses</p>',
        "<div>You are in: Children and families &gt; Getting to school &gt; Bus passes</div>",
        '<ol><li><a href="/">Council</a></li><li><a href="/info/2">SEND</a></li><li>Buses</li></ol>',
        '<div aria-label="Breadcrumb"><a href="/send">Children with special needs</a></div>',
        '<p><a href="/">Home</a> » <a href="/info/2">SEND</a> » Bus passes</p>',
    ],
)
def test_breadcrumbs_are_not_text(read, place, trail):
    assert get_text(read(**{place: trail})) == TEXT


def test_breadcrumbs_with_no_element_of_their_own_are_not_text(read):
    assert get_text(read(above='<a href="/">Home</a> &gt; <a href="/send/">SEND</a> &gt; Buses<br>')) == TEXT


@pytest.mark.parametrize(
    "html",
    [
        '<p>Go to <a href="/">Home</a> &gt; Wanted</p>',
        "<p>You are in charge of the Wanted form / letter</p>",
        "<ul><li>Home</li><li>Wanted</li></ul>",
    ],
)
def test_text_that_resembles_breadcrumbs_is_kept(read, html):
    assert "Wanted" in get_text(read(below=html))

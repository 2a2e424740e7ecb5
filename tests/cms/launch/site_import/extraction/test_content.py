"""The rules that decide what is content, and the editor's corrections."""

import pytest
from django.core.exceptions import ValidationError

from cms.launch.site_import.extraction.content import extract_content
from cms.launch.site_import.extraction.repetition import find_repeated

pytestmark = pytest.mark.everyday

URL = "https://example.org/send/"


def make_page(inside, outside="", title="Transport"):
    return f"<body><main><h1>{title}</h1><p>Advice on {title}.</p>{inside}</main>{outside}</body>"


@pytest.mark.parametrize("wrapper", ["main", "div"])
@pytest.mark.parametrize(
    "html",
    [
        '<section class="social-care"><a href="/care">Wanted</a></section>',
        '<section id="feedback"><h2>Feedback</h2><p>Wanted on <a href="/x">this page</a></p></section>',
        '<form class="feedback-form"><label>Wanted<input></label></form>',
        '<div class="consent"><p>Wanted</p><button>Show</button></div>',
        '<div class="cookie-club"><p>Wanted: cookie bakers</p></div>',
        '<div class="menu"><p>Wanted: tell the school cook about any <a href="/a">allergy</a>.</p></div>',
        '<div class="card"><div class="card-header">Wanted</div><div class="card-footer">Wanted</div></div>',
        '<ul class="nav"><li><a href="/send/#one">Wanted</a></li></ul><div id="one" hidden>Wanted</div>',
        '<nav><a href="buses">Wanted</a><a href="taxis">Wanted</a></nav>',
        '<nav><a class="tile" href="/info/2">Wanted</a></nav>',
        '<div class="related"><a href="/form.pdf">Wanted</a></div>',
        '<div class="related"><a href="https://charity.example.com/">Wanted</a></div>',
        '<div class="social-links"><a href="mailto:team@example.org">Wanted</a></div>',
        '<ul><li><a href="/a">Wanted</a><li><a href="/b">Wanted</a><li><a href="/send/">Wanted</a></ul>',
        "<h1>Wanted</h1>",
        "<br>Wanted&#11;\x0b<br>Wanted&#x1f;",
        pytest.param("<font>" * 300 + "Wanted", id="unclosed tags"),
    ],
)
def test_content_that_resembles_boilerplate_is_kept(html, wrapper):
    content = extract_content(make_page(html).replace("main>", f"{wrapper}>"), URL)
    assert content.body.get_text().count("Wanted") == html.count("Wanted")
    assert content.notes == []


def test_doubtful_parts_are_named():
    related = '<div class="related"><a href="/terms">Term dates</a></div>'
    content = extract_content(make_page(related, "<p>Apply by the end of May for a place in September.</p>"), URL)
    assert content.body.get_text(strip=True) == "Advice on Transport."
    assert "Term dates" in content.notes[0]
    assert "Apply by" in content.notes[1]


def test_text_outside_main_is_kept_unless_the_site_repeats_it():
    pages = [make_page("", f"<div>Open on {day}</div><div>Proud to serve</div>") for day in ("Mon", "Tue", "Wed")]
    content = extract_content(pages[0], URL, repeated=find_repeated(pages))
    assert content.body.get_text(" ", strip=True) == "Advice on Transport. Open on Mon"


def test_site_name_is_not_a_title_nor_its_description_a_summary():
    pages = [f'<title>Council - {name}</title><meta name="description" content="Hello"><p>{name}!' for name in "ABC"]
    content = extract_content(pages[0], URL, repeated=find_repeated(pages))
    assert content.title == "A"
    assert content.summary == ""


def test_long_summary_ends_with_a_sentence():
    content = extract_content("<h1>Buses</h1><p>" + "Ask for a pass. " * 30, URL)
    assert content.summary == ("Ask for a pass. " * 15).strip()


def test_addresses_follow_the_base():
    html = '<a href=" a.pdf">A</a><a href="#b">B</a><a href="http://[x">C</a><img data-src="i" srcset="a,b.png 1x, c.png 2x">'
    body = extract_content('<base href="/x/">' + make_page(html), URL).body
    assert [link["href"] for link in body("a")] == ["https://example.org/x/a.pdf", "#b", ""]
    assert body.img["data-src"] == "https://example.org/x/i"
    assert body.img["srcset"] == "https://example.org/x/a,b.png 1x, https://example.org/x/c.png 2x"


@pytest.mark.parametrize("html", ["", "<!-- -->", '<div id="app"></div>', "<frameset><frame></frameset>"])
def test_empty_page_is_reported(html):
    content = extract_content(html, URL + "short-breaks.aspx")
    assert content.title == "Short breaks"
    assert "No content" in content.notes[-1]


@pytest.mark.parametrize(
    ("selectors", "text", "note_count"),
    [
        ({"area": ".a"}, "One Two", 1),
        ({"area": ".a, nav", "remove": "b, aside"}, "One Menu", 0),
        ({"area": "#absent", "remove": "nav"}, "Advice on Transport. One Two 01632 960123", 1),
    ],
)
def test_editor_corrects_the_area(selectors, text, note_count):
    html = make_page('<div class="a">One <b>Two</b><nav><a href="./">Menu</a></nav></div><aside>01632 960123</aside>')
    content = extract_content(html, URL, **selectors)
    assert content.title == "Transport"
    assert content.body.get_text(" ", strip=True) == text
    assert len(content.notes) == note_count


@pytest.mark.parametrize("selector", ["<div>", "p::before", "main,"])
def test_malformed_selector_is_refused(selector):
    with pytest.raises(ValidationError) as raised:
        extract_content(make_page(""), URL, remove=selector)
    assert raised.value.code == "invalid_selector"


@pytest.mark.parametrize(
    "html",
    [
        '<main><h1><span class="govuk-caption-l">Guides</span>Transport - post 16</h1></main>',
        "<main><h1>Transport -<br>post 16</h1><h2>Transport</h2></main>",
        "<main><h1>A guide in several parts</h1><h2>Transport - post 16</h2></main>",
        "<main><h2>Transport - post 16</h2></main><div><h1>Families</h1></div>",
    ],
)
def test_title_is_the_heading_that_names_this_page(html):
    assert extract_content("<title>Transport - post 16 | Families</title>" + html, URL).title == "Transport - post 16"


def test_advice_that_every_page_repeats_is_kept_below_a_banner():
    advice = "You can appeal within two months of our letter."
    pages = [f"<div><h1>{name}</h1><p>About {name}</p></div><div><p>{advice}</p></div>" for name in "ABC"]
    assert advice in extract_content(pages[0], URL, repeated=find_repeated(pages)).body.get_text()


@pytest.mark.parametrize(
    "html",
    [
        '<p style="display:none">@</p>',
        '<p><a href="#top">Jump</a></p><div id="old" hidden><p hidden>@</p></div>',
        '<h2>Rules</h2><p class="d-none">@</p><p>Ask us.</p>',
        '<div class="accordion"><button>Cost</button><div hidden>Free</div></div><p hidden>@</p>',
    ],
)
def test_hidden_text_that_nothing_reveals_is_only_in_a_note(html):
    rule = "Every passenger must wear a mask until the rules change in the spring."
    content = extract_content(f"<main><h1>Buses</h1>{html.replace('@', rule)}</main>", URL)
    assert "mask" not in content.body.get_text() + content.summary
    assert str(content.notes).count(rule) == 1


@pytest.mark.parametrize(
    "html",
    [
        '<p>Start<span style="display:none">Wanted</span></p><button>Continue</button>',
        "<p><span>Read more</span></p><p hidden>One</p><p hidden>Wanted</p>",
        """<a onclick="show('x')">Cost</a><p>Text</p><p id="x" hidden>Wanted</p>""",
        '<p class="x" hidden>Wanted</p><script>$(".x").show()</script>',
        '<ul class="tabs"><li>A<li>B</ul><div><div>One</div><div hidden>Wanted</div></div>',
        '<ul><li>One<li hidden>Wanted</ul><a href="#">Full list</a>',
        '<div class="box-title">Cost</div><div hidden>Wanted</div>',
        '<button aria-controls="x">Cost</button><div id="x"><div hidden>Wanted</div></div>',
        "<h3>Cost</h3><div hidden>Wanted</div><h3>Times</h3>",
        '<p class="d-none d-md-block">Wanted</p>',
    ],
)
def test_hidden_text_that_may_be_revealed_is_kept(html):
    assert "Wanted" in extract_content(make_page(html), URL).body.get_text()

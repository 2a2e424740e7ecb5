"""Extraction from whole pages. The themes are model-written imitations of systems that councils use."""

import json
from pathlib import Path

import pytest

from cms.launch.site_import.extraction.content import extract_content
from cms.launch.site_import.extraction.repetition import find_repeated
from cms.launch.site_import.extraction.selection import suggest_areas
from signpost.inputs.text import decode_html

pytestmark = pytest.mark.everyday

DATA = Path(__file__).parents[1] / "data"
TITLES = ["Transport", "Portage", "Short breaks", "Annual reviews"]
MENU = "<ul>" + "".join(f'<li><a href="/send/{n}">Junk {title}</a></li>' for n, title in enumerate(TITLES)) + "</ul>"
CONTACT = "<h2>Our team</h2><p>Phone 01632 960123</p>"
THEMES = {
    "drupal": """<div class="dialog-off-canvas-main-canvas"><header class="lgd-header">Junk{menu}</header>
        <div class="localgov-alert-banner"><h2>Junk floods</h2><p>Call 01632 960000</p></div>
        <div class="lgd-page-header"><h1>{title}</h1>{lead}</div><main><nav class="lgd-guide-nav">{menu}</nav>{text}
        <nav class="lgd-prev-next"><a href="/next">Junk next</a></nav></main><aside>{menu}<div>{contact}</div></aside>
        <div class="lgd-pre-footer">Junk</div></div>""",
    "jadu": """<header><h1><a href="/">Junk</a></h1></header><main><h1>{title}</h1>
        <ol class="breadcrumb__list"><li>Junk</li></ol><div class="container--has-sidebar">{lead}{text}
        <aside><div class="supplement">{contact}</div><div class="supplement"><h2>Junk</h2>{menu}</div></aside></div>
        <div><h2>Was this page helpful?</h2><button>Junk</button></div></main>""",
    "wordpress": """<div id="masthead"><h1 class="site-title">Junk</h1></div><div class="content-sidebar-wrap">
        <article class="post-1 category-feedback"><header class="entry-header"><h1>{title}</h1></header>
        <div class="entry-content">{lead}{text}<div class="sharedaddy"><a href="https://example.com/">Junk</a></div></div>
        <footer class="entry-footer">{contact}</footer></article><div id="secondary">{menu}</div></div>
        <div id="colophon">Junk</div>""",
    "sharepoint": """<form><div id="s4-titlerow">Junk</div><div id="sideNavBox">{menu}{contact}</div>
        <div id="contentBox"><h2>{title}</h2><span id="DeltaPlaceHolderMain">{lead}{text}</span></div>
        <div class="ms-footer">Junk</div></form>""",
    "table": """<table><tr><td colspan=3><h1>Junk Council</h1></td></tr><tr><td><b>Junk</b>{menu}</td>
        <td><h2>{title}</h2>{lead}{text}</td><td>{contact}</td></tr><tr><td>© Junk 01632 960000</td></tr></table>""",
    "font": """<table><tr><td>{menu}</td><td><font size=5><b>{title}</b></font>{lead}{text}{contact}</td></tr></table>""",
    "unnamed": """<div class="a">Junk 01632 960000</div><div class="b"><h1>{title}</h1>{lead}</div>
        <div class="c"><div class="d">{menu}</div><div class="e">{text}{contact}</div></div>
        <div class="f">We use cookies. <button>Junk</button></div><div class="g">© Junk</div>""",
    "flat": "{menu}<h1>{title}</h1>{lead}{text}</body></html>{contact}<p>© Junk</p>",
}


def make_page(theme, title):
    lead = f"<p>Read about {title} in this borough.</p>"
    text = f"<h2>Who can apply</h2><p>Ask your school about {title} first.</p><p>You have a right to appeal.</p>"
    body = THEMES[theme].format(title=title, lead=lead, text=text, menu=MENU, contact=CONTACT)
    return f"<html><head><title>{title} | Junk Council</title></head><body>{body}</body></html>"


@pytest.mark.parametrize("titles", [TITLES, []], ids=["site", "one page"])
@pytest.mark.parametrize("theme", THEMES)
def test_every_theme_gives_the_same_content(theme, titles):
    repeated = find_repeated(make_page(theme, title) for title in titles)
    content = extract_content(make_page(theme, "Transport"), "https://example.org/send/0", repeated=repeated)
    assert content.title == "Transport"
    assert content.summary == "Read about Transport in this borough."
    assert content.body.get_text(" ", strip=True) == (
        "Read about Transport in this borough. Who can apply Ask your school about Transport first. "
        "You have a right to appeal. Our team Phone 01632 960123"
    )
    assert content.body.form is None


@pytest.mark.parametrize("theme", THEMES)
def test_suggested_areas_work_on_another_page(theme):
    first = suggest_areas(make_page(theme, "Transport"))[0]
    content = extract_content(make_page(theme, "Portage"), "https://example.org/send/1", area=first.selector)
    assert "Ask your school about Portage" in content.body.get_text()
    assert not any("found automatically" in note for note in content.notes)
    missed = extract_content(make_page(theme, "Portage"), "https://example.org/send/1", area="#elsewhere")
    assert any("found automatically" in note for note in missed.notes)


@pytest.mark.parametrize("compare", [True, False])
def test_invented_site_keeps_all_advice_and_no_boilerplate(compare):
    expected = json.loads((DATA / "expected.json").read_bytes())
    pages = [decode_html((DATA / "site" / page["file"]).read_bytes()) for page in expected["pages"]]
    repeated = find_repeated(pages if compare else [])
    for page, html in zip(expected["pages"], pages, strict=True):
        content = extract_content(html, expected["origin"] + page["path"], repeated=repeated)
        text = " ".join(content.body.get_text().split())
        assert content.title == page["title"]
        assert [phrase for phrase in page["keep"] + page["headings"] if phrase not in text] == []
        assert [phrase for phrase in page["drop"] if phrase in text] == []

"""Old pages become blocks that say the same, and that the page editor keeps."""

import re

import pytest
from bs4 import BeautifulSoup
from hypothesis import given, settings
from hypothesis import strategies as st
from wagtail.admin.rich_text.converters.contentstate import ContentstateConverter

from cms.launch.site_import.admin.presenters import render_preview
from cms.launch.site_import.conversion.blocks import build_blocks, get_links
from cms.launch.site_import.conversion.parts import convert
from signpost.blocks import ContentStreamBlock
from signpost.blocks.text import NESTED_FEATURES, PARAGRAPH_FEATURES
from signpost.errors import error_codes
from tests.properties import examples

URL = "https://old.example.org/a"
LINK = f'<a href="{URL}">'
PHOTO = "https://old.example.org/room.jpg"
IMAGE = f'<img src="{PHOTO}" alt="Room">'
VIDEO = "https://www.youtube.com/embed/abcdefghijk"
TABLE = "<table><tr><th>Day<th>Time<tr><td>Monday<td>9am</table>"


def read(html):
    return convert(BeautifulSoup(f"<body>{html}", "lxml").body)


def get_blocks(html):
    blocks = build_blocks(read(html).parts, lambda url: {"href": url}, lambda url, alt: 1)
    return [(block["type"], block["value"]) for block in blocks]


def save_in_editor(html, features=PARAGRAPH_FEATURES):
    converter = ContentstateConverter(features)
    saved = converter.to_database_format(converter.from_database_format(html))
    return re.sub(r' data-block-key="\w+"', "", saved)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("One<br> <br>Two<br>Three<br><p>&nbsp;</p><!-- draft -->", "<p>One</p><p>Two<br/>Three</p>"),
        ("<font><strong>Tel: </strong>0<span>1</span></font>", "<p><b>Tel:</b> 01</p>"),
        ('<span style="text-decoration: line-through">£5</span> £6', "<p><s>£5</s> £6</p>"),
        ("<dl><dt>Phone<dd>01</dl>", "<p><b>Phone</b><br/>01</p>"),
        ("<strong>Do <em>not</em> wait</strong>", "<p><b>Do <i>not</i> wait</b></p>"),
        ("<pre>One\nTwo</pre>", "<p>One<br/>Two</p>"),
        ("<ul><li><p>A</p><p>B</p></li><ul><li>C</ul><li></ul>", "<ul><li>A<br/>B<ul><li>C</li></ul></li></ul>"),
        ("<ol><li>A<ul><li>B</ul>C<li>D</ol>", "<p>1. A</p><ul><li>B</li></ul><p>C</p><p>2. D</p>"),
        ("<ol><li>A</ol><div><ol><li>B<li>C</ol></div>", "<ol><li>A</li></ol><p>1. B</p><p>2. C</p>"),
        ('<ol start="3"><li>A</ol><ol type="a"><li>B</ol>', "<p>3. A</p><p>a. B</p>"),
        (f"<ul><li>{LINK}<h2>Bus</h2><p>Who</p></a></ul>", f"<h3>{LINK}Bus</a></h3><p>Who</p>"),
        (f'{LINK}<span>Form</span><span class="file-size">8KB</span></a>', f"<p>{LINK}Form 8KB</a></p>"),
        (f"{LINK}Bus<span> (opens in new tab)</span></a>", f"<p>{LINK}Bus</a></p>"),
        (f'{LINK}<img src="{PHOTO}" width="16" alt="Form"></a>', f"<p>{LINK}Form</a></p>"),
        (f'{LINK}<img src="{PHOTO}" alt=""></a>{LINK}Bus</a>', f"<p>{LINK}Bus</a></p>"),
        ('<span class="fa-stack"><i class="fa fa-circle"></i><i class="fa fa-info"></i></span> Free', "<p>Free</p>"),
        (f'{LINK}<span class="icon"><i class="fa" title="Form"></i></span></a>', f"<p>{LINK}Form</a></p>"),
        ('<i class="material-icons">call</i><span class="icon-phone">01</span>', "<p>01</p>"),
        (
            f'<a href="{URL}/cdn-cgi/l/email-protection" data-cfemail="016041632f62">[email protected]</a>',
            '<p><a href="mailto:a@b.c">a@b.c</a></p>',
        ),
        (f'<a href="https://eur01.safelinks.protection.outlook.com/?url={URL}&data=jo">A</a>', f"<p>{LINK}A</a></p>"),
        ('<p onclick="x()"><script>x()</script><a href="javascript:x()">&lt;b&gt;</a>', "<p>&lt;b&gt;</p>"),
        ('<a href="http://[">A</a><img src="http://[" alt="B">', "<p>A</p>"),
        ("<table><tr><td>Left<td>Right</table>", "<p>Left</p><p>Right</p>"),
        pytest.param("<div><font>" * 400 + f"{LINK}Deep</a>", f"<p>{LINK}Deep</a></p>", id="unclosed"),
    ],
)
def test_text_is_tidied_and_the_editor_keeps_it(old, new):
    assert get_blocks(old) == [("paragraph", new)]
    assert save_in_editor(new) == new


@pytest.mark.parametrize(
    ("wrapper", "tab", "section"),
    [
        ("div", "", "<details><summary><h3>{label}</h3></summary>{text}</details>"),
        ("div", "", '<h3><button aria-controls="{id}">{label}</button></h3><div id="{id}">{text}</div>'),
        ("div", "", '<h3><button aria-controls="copy">{label}</button></h3><div id="copy">{text}</div>'),
        (
            "div",
            "",
            '<div><h4><a data-toggle="collapse" href="#{id}">{label}</a></h4></div><div id="{id}">{text}</div>',
        ),
        ("div", "", '<button>{label}<span class="icon">+</span></button><div style="display: none">{text}</div>'),
        ("ul", "", '<li><a href="#" class="accordion-title">{label}</a><div>{text}</div></li>'),
        ("div", "", '<div class="govuk-accordion__section-header"><h2>{label}</h2></div><div>{text}</div>'),
        ('dl class="ckeditor-accordion"', "", "<dt>{label}</dt><dd>{text}</dd>"),
        ('div class="accordion"', "", "<h3>{label}</h3><div>{text}</div>"),
        ('div class="faq"', "", '<input type="checkbox"><label>{label}</label><div>{text}</div>'),
        ("div", '<a class="govuk-tabs__tab" href="#{id}">{label}</a>', '<div id="{id}"><h2>{label}</h2>{text}</div>'),
        ("div", '<a href="#tabs-{id}">{label}</a>', '<div id="tabs-{id}">{text}</div>'),
        ("div", '<button role="tab">{label}</button>', '<div role="tabpanel">{text}</div>'),
        ('div class="tabs"', "{label}", '<div class="tab-pane">{text}</div>'),
        ("div", '<b aria-controls="{id}">{label}</b>', '<p aria-controls="{id}">{label}</p><p id="{id}">{text}</p>'),
    ],
)
def test_accordions_and_tabs_keep_each_label_with_its_text(wrapper, tab, section):
    values = [{"id": "a", "label": "Day", "text": "Clubs"}, {"id": "b", "label": "Night", "text": "Stays"}]
    tabs = "".join(f"<li>{tab.format(**each)}</li>" for each in values)
    sections = "".join(section.format(**each) for each in values)
    html = f"<button>Show all</button><{wrapper}><ul>{tabs}</ul>{sections}"

    expected = [{"title": "Day", "text": "<p>Clubs</p>"}, {"title": "Night", "text": "<p>Stays</p>"}]
    assert get_blocks(html) == [("accordion", expected)]
    assert read(html).left_out == []


def test_an_accordion_with_a_table_becomes_headings():
    blocks = get_blocks(
        f"<h2>Clubs</h2><details><summary>When</summary><h2>Term</h2>{TABLE}</details>"
        "<details><summary>Cost</summary>Free</details>"
    )
    assert [name for name, _ in blocks] == ["heading", "paragraph", "table", "paragraph"]
    assert blocks[1][1] == "<h3>When</h3><h4>Term</h4>"
    assert blocks[3][1] == "<h3>Cost</h3><p>Free</p>"


def test_heading_levels_have_no_gaps():
    blocks = get_blocks("<h4><b>A</b></h4><h6>B</h6><h2></h2><h1>C</h1>")
    assert blocks == [("heading", "A"), ("paragraph", "<h3>B</h3>"), ("heading", "C")]


def test_boxes_become_callouts():
    assert get_blocks(
        '<aside><h3>Team</h3><p class="contact-tel">01</p>Mill Lane</aside><p class="alertDanger">999'
    ) == [
        ("heading", "Team"),
        ("callout", {"style": "information", "text": "<p>01</p><p>Mill Lane</p>"}),
        ("callout", {"style": "warning", "text": "<p>999</p>"}),
    ]


@pytest.mark.parametrize(
    ("rows", "grid"),
    [
        ("<tr><td><b>A</b><td><b>B</b><tr><td>1<td>2", [["A", "B"], ["1", "2"]]),
        ("<tr><td>A<td>B<tr><td colspan=2>1", [["", ""], ["A", "B"], ["1", "[merge left]"]]),
        ("<tr><th>A<td>1<tr><th>B<td>2", [["", ""], ["<p><b>A</b></p>", "1"], ["<p><b>B</b></p>", "2"]]),
        ('<tr><th>A<th>B<tr><td><i class="fa fa-check"></i><td><img width=16 alt=No>', [["A", "B"], ["✓", "No"]]),
        (f"<tr><td><td>{TABLE}", [["Day", "Time"], ["Monday", "9am"]]),
    ],
)
def test_tables_keep_their_rows(rows, grid):
    [(_, table)] = get_blocks(f"<table>{rows}</table>")
    assert [column["heading"] for column in table["columns"]] == grid[0]
    assert [row["values"] for row in table["rows"]] == grid[1:]


@pytest.mark.parametrize(
    "html",
    [
        f'<img src="data:image/gif;base64,AA" data-src="{PHOTO}" alt="Room" width="1">',
        f'<img src="{URL}/wait.gif" alt="Room"><noscript>{IMAGE}</noscript>',
        f'<noscript>{IMAGE}</noscript><img data-src="{PHOTO}">',
        f'<img srcset="{URL}/small.jpg 1x, {PHOTO} 2x" alt="Room">',
        f'<figure><a href="{PHOTO}"><img src="{PHOTO}" alt=""></a><figcaption>Room</figcaption></figure>',
    ],
)
def test_an_image_is_found_once(html):
    conversion = read(html)
    [part] = conversion.parts
    assert (part.value["image"], part.value["alt"]) == (PHOTO, "Room")
    assert conversion.left_out == []


def test_links_within_the_page_follow_their_headings():
    assert get_blocks(
        '<h2>On this page</h2><ul><li><a href="#s1">Who</a><li><a href="#s2">How</a></ul>'
        '<h2 id="s1">Who</h2><a href="#s2">Apply</a> <a href="#gone">now</a>'
        '<a name="s2"></a><h2>How to apply</h2><a href="#">Back to top</a>'
    ) == [
        ("heading", "Who"),
        ("paragraph", '<p><a href="#how-to-apply">Apply</a> now</p>'),
        ("heading", "How to apply"),
    ]


@pytest.mark.parametrize(
    ("html", "codes", "text"),
    [
        ("<form><p>By May</p><label>Name<input></label><button>Send</button></form>", ["form"], "By May"),
        ("<p>By May</p><form><h2>Tell us</h2><h3>Badly</h3><textarea></textarea></form>", ["form"], "By May"),
        ('<form><input type="hidden">By May</form>', [], "By May"),
        (f'<iframe src="{URL}"></iframe>', ["embed"], ""),
        (f'<object data="{URL}.pdf" title="Policy"></object>', [], "Policy"),
        ("<button>Open days</button>", ["button"], ""),
        ('<button aria-expanded="false">Cost</button><p>Free</p>', [], "Cost Free"),
        ("<p hidden>Closed today</p>", ["hidden"], "Closed today"),
        ("<noscript>The map needs JavaScript</noscript>", ["embed"], ""),
        ('<a href="file:///S:/form.doc">Form</a>', ["link"], "Form"),
        ('<img src="data:image/png;base64,AA" alt="Chart">', ["picture"], ""),
        (f'<img src="{PHOTO}" alt="">', ["alt_text"], "[Image: Image with no description]"),
        ("<table><tr><th>A<th>B<tr><td colspan=99999>C</table>", ["large_table"], "A | B C"),
    ],
)
def test_the_editor_is_told_what_was_left_out(html, codes, text):
    conversion = read(html)
    assert error_codes(conversion.left_out) == codes
    assert BeautifulSoup(render_preview(conversion.parts), "html.parser").get_text(" ", strip=True) == text


def test_links_are_resolved_in_every_block_but_not_in_plain_text():
    link = f'<a href="{URL}?a=1&amp;b=2">Q&amp;A</a>'
    parts = read(
        f"{link}<aside>{link}</aside><blockquote>{link}</blockquote><details><summary>A</summary>{link}</details>"
        f'{TABLE.replace("9am", link)}<h2>{link.replace("<", "&lt;")}</h2><a href="tel:01">01</a>'
    ).parts

    blocks = build_blocks(parts, lambda url: {"linktype": "page", "id": 7}, lambda url, alt: None)

    assert get_links(parts) == [(f"{URL}?a=1&b=2", "Q&A")] * 5
    assert str(blocks).count('<a linktype="page" id="7">') == 5


def test_a_dead_link_and_a_missing_image_leave_their_text():
    parts = read(f"{LINK}Bus</a><figure>{IMAGE}<figcaption>Open daily</figcaption></figure>").parts
    [block] = build_blocks(parts, lambda url: None, lambda url, alt: None)
    assert block["value"] == "<p>Bus</p><p>Open daily</p>"


def test_a_video_is_kept_and_the_preview_loads_nothing():
    html = f'<p><iframe data-src="{VIDEO}" title="&lt;img&gt;"></iframe></p>{IMAGE}'
    assert get_blocks(html)[0] == ("video", {"url": VIDEO, "title": "<img>"})
    assert not re.search("<img|http", render_preview(read(html).parts))


WRAPPERS = [
    *(f"<{name}>@@</{name}>" for name in ("p", "b", "em", "h2", "h5", "aside", "blockquote", "ul", "table", "td")),
    f"{LINK}@<br>@</a>",
    f"@{IMAGE}@",
    f'@<iframe src="{VIDEO}"></iframe>@',
    "<ol><li>@</li><li>@</li></ol>",
    "<dl><dt>@</dt><dd>@</dd></dl>",
    "<details><summary>@</summary>@</details>",
    '<div class="faq-title">@</div><div hidden>@</div>',
    "<table><tr><th>@</th><th>A</th></tr><tr><td>B</td><td>@</td></tr></table>",
]


def nest(inner):
    return st.builds(lambda outer, a, b: outer.replace("@", "{}").format(a, b), st.sampled_from(WRAPPERS), inner, inner)


@settings(max_examples=examples(150), deadline=None)
@given(st.recursive(st.sampled_from(["WORD", " WORD ", ""]), nest, max_leaves=12))
def test_any_nesting_keeps_every_word_in_valid_blocks(template):
    words = [f"w{number}x" for number in range(template.count("WORD"))]
    blocks = get_blocks(template.replace("WORD", "{}").format(*words))

    assert sorted(re.findall(r"w\d+x", str(blocks))) == sorted(words)
    for name, value in blocks:
        if name != "image":
            definition = ContentStreamBlock.base_blocks[name]
            definition.clean(definition.to_python(value))
        if name == "paragraph":
            assert save_in_editor(value) == value
        elif name in ("callout", "quote"):
            assert save_in_editor(value["text"], NESTED_FEATURES) == value["text"]
        elif name == "accordion":
            assert all(save_in_editor(each["text"], NESTED_FEATURES) == each["text"] for each in value)


@pytest.mark.parametrize("html", ["<ol reversed><li>A<li>B", '<ol type="i"><li>A', '<ol><li>A<li value="5">B'])
def test_numbering_that_cannot_be_kept_is_named(html):
    [note] = read(html).left_out
    assert "numbered differently" in note


def test_numbered_lists_stay_apart_when_the_image_between_them_is_missing():
    parts = read(f"<ol><li>A</ol>{IMAGE}<ol><li>B</ol>").parts
    assert len(build_blocks(parts, lambda url: None, lambda url, alt: None)) == 2

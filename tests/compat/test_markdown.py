"""Markdown that release 1 displayed properly. Each expected value is what its renderer gave, apart from spacing."""

import re
from importlib import import_module

import pytest
from bs4 import BeautifulSoup
from django.template import engines

from localoffer.models import GuidePage

pytestmark = pytest.mark.django_db

migrate = import_module("localoffer.migrations.0034_guide_markdown_to_blocks").as_stream

COMMON_MISTAKES = {
    "Intro\n##Heading\nText": "<p>Intro</p><h2>Heading</h2><p>Text</p>",
    "- a\n###Closed###\n- b": "<ul><li>a</li></ul><h3>Closed</h3><ul><li>b</li></ul>",
    "**Cost: **£5, **Age:**5": "<p><strong>Cost: </strong>£5, <strong>Age:</strong>5</p>",
    "- *Note: *a ***Both: ***b": "<ul><li><em>Note: </em>a <strong><em>Both: </em></strong>b</li></ul>",
    "**a *b* c **d `e **f` \\*g": "<p><strong>a <em>b</em> c </strong>d <code>e **f</code> *g</p>",
    "[Form](/My Form (1).pdf)": '<p><a href="/My Form (1).pdf">Form</a></p>',
    "[Ring](tel:024 7678 0000)": '<p><a href="tel:024 7678 0000">Ring</a></p>',
    "**See: **[Form][A]\n\n[a]: /a/": '<p><strong>See: </strong><a href="/a/">Form</a></p>',
    "<p>One</p>\n## Two\n**Three**": "<p>One</p><h2>Two</h2><p><strong>Three</strong></p>",
}
# CommonMark gives these another meaning, so only the migration reads them as release 1 did.
OTHER_DIFFERENCES = {
    "One\ntwo\n---\nthree": "<p>One two</p><hr/><p>three</p>",
    "Ages 5\n- 11": "<p>Ages 5 - 11</p>",
    "* a\n- b": "<ul><li>a</li><li>b</li></ul>",
    "1.     Wide gap": "<ol><li>Wide gap</li></ol>",
    "~~~~~\n\n## After": "<p>~~~~~</p><h2>After</h2>",
    "See [Form] [1]\n[1]: /a/": '<p>See <a href="/a/">Form</a></p>',
    "#Not a heading": "<p>Not a heading</p>",
}


def display(body):
    html = re.sub(r' id="[^"]*"', "", GuidePage(body=body).html)
    return " ".join(re.sub(r"\s*(</?(?:p|ul|ol|li|h\d|hr/)>)\s*", r"\1", html).split())


@pytest.mark.parametrize(("markdown", "html"), (COMMON_MISTAKES | OTHER_DIFFERENCES).items())
def test_the_migration_converts_a_guide_as_release_1_displayed_it(markdown, html):
    assert display(migrate(markdown)) == html


@pytest.mark.parametrize(("markdown", "html"), COMMON_MISTAKES.items())
def test_assigned_markdown_may_have_the_same_mistakes(markdown, html):
    assert display(markdown) == html


@pytest.mark.parametrize("text", ["#1 priority", "5* and 4* hotels", "2 * 3 * 4", "Name: ____ Date: ____", "*Terms"])
def test_assigned_text_that_only_looks_like_markup_is_unchanged(text):
    assert display(text) == f"<p>{text}</p>"


def test_links_to_headings_survive_the_migration():
    body = migrate("[TOC]\n\n### Costs\n\n## Costs\n\n## Costs")
    page = BeautifulSoup(GuidePage(body=body).html, "html.parser")

    assert [link["href"] for link in page("a")] == [f"#{heading['id']}" for heading in page(["h2", "h3"])]
    assert "#help" in migrate('[Help](#own)\n\n<h2 id="own">Help</h2>')


@pytest.mark.parametrize("convert", [migrate, str])
def test_a_table_keeps_its_caption_and_the_spaces_in_its_headings(convert):
    body = convert("<table><caption>Times</caption><tr><th>Term<br>time</th></tr><tr><td>10am</td></tr></table>")

    assert GuidePage(body=body).plain_text == "Times\n\nTerm time\n\n10am"


@pytest.mark.parametrize("engine", ["django", "jinja2"])
@pytest.mark.parametrize(
    "source", ["{{ page.body }}", "{{ page.body|safe }}", "{% for each in page.body %}{{ each.value }}{% endfor %}"]
)
def test_a_template_prints_html_and_str_gives_markdown(engine, source):
    page = GuidePage(body="**Free** entry")

    assert "<strong>Free</strong> entry" in engines[engine].from_string(source).render({"page": page})
    assert str(page.body) == "**Free** entry"

"""The comparison of two rendered texts."""

import pytest
from django.template.loader import render_to_string

from signpost.comparison.engine import compare_html

pytestmark = pytest.mark.everyday

HEAD = ("Action", "Council", "NHS")


def table(head, *rows):
    headings = "".join(f"<th>{text}</th>" for text in head)
    body = "".join("<tr>" + "".join(f"<td>{text}</td>" for text in row) + "</tr>" for row in rows)
    return f"<table><thead><tr>{headings}</tr></thead>{body}</table>"


def changes(before, after):
    return [(each.label, each.before, each.after) for each in compare_html(before, after).changed]


def test_a_value_moved_between_columns_is_named_by_its_row_and_columns():
    assert changes(table(HEAD, ("Therapy", "Yes", "")), table(HEAD, ("Therapy", "", "Yes"))) == [
        ("Table cell changed: row “Therapy”, column “Council”.", "Yes", ""),
        ("Table cell changed: row “Therapy”, column “NHS”.", "", "Yes"),
    ]


def test_a_column_with_no_marked_heading_is_named_by_its_first_cell():
    html = "<table><tr><td>Action</td><td>NHS</td></tr><tr><td>Therapy</td><td>{}</td></tr></table>"

    assert changes(html.format("Yes"), html.format("No")) == [
        ("Table cell changed: row “Therapy”, column “NHS”.", "Yes", "No")
    ]


def test_a_new_row_and_column_leave_the_other_cells_unchanged():
    before = table(("Action", "NHS"), ("Therapy", "Yes"))
    after = table(HEAD, ("Travel", "Yes", ""), ("Therapy", "No", "Yes"))

    assert changes(before, after) == [
        ("Table cell added: heading row, column “Council”.", "", "Council"),
        ("Table row added: row “Travel”.", "", "Action: Travel; Council: Yes; NHS: (empty)"),
        ("Table cell added: row “Therapy”, column “Council”.", "", "No"),
    ]


def test_a_cell_beside_a_merged_one_keeps_its_headings():
    html = (
        '<table><caption>Costs</caption><tr><th rowspan="2">Action</th><th colspan="2">Payer</th></tr>'
        '<tr><th>Council</th><th>NHS</th></tr><tr><td colspan="2">Therapy</td><td>{}</td></tr></table>'
    )

    assert changes(html.format(1), html.format(2)) == [
        ("Table cell changed: “Costs”, row “Therapy”, column “Payer, NHS”.", "1", "2")
    ]


def test_a_link_shows_its_old_and_new_url():
    assert changes('<p><a href="/a/">Help</a></p>', '<p><a href="/b/">Help</a></p>') == [
        ("Paragraph changed.", "Help (link to /a/)", "Help (link to /b/)")
    ]


@pytest.mark.parametrize(
    ("before", "after", "label"),
    [
        ('<img src="/a.png" alt="Map">', '<img src="/b.png" alt="Map">', "Picture changed. The file was replaced."),
        ('<a href="#file-a">Plan</a>', '<a href="#file-b">Plan</a>', "Attachment changed. The file was replaced."),
        ("<p>102</p>", "<p>10<sup>2</sup></p>", "Paragraph changed. Formatting added: superscript on “2”."),
        ("<ul><li>Ask</li></ul>", "<p>Ask</p>", "Paragraph changed. Formatting removed: bulleted list."),
        ("<b>Ask us</b>", "<b>Ask us now</b>", "Paragraph changed."),
        ("<dl><dd>It is good</dd></dl>", "<dl><dd>It is poor</dd></dl>", "Paragraph changed."),
        ("<ol><li>B</li></ol>", "<ol><li>A</li><li>B</li></ol>", "Paragraph added."),
        (
            "<ol><li>A</li><li>B</li></ol>",
            "<ol><li>A</li></ol><ol><li>B</li></ol>",
            "Paragraph changed. It was joined to, or split from, the list or box above.",
        ),
    ],
)
def test_each_change_is_described_once(before, after, label):
    assert [each.label for each in compare_html(before, after).changed] == [label]


def test_markup_that_a_reader_cannot_see_is_no_change():
    before = '<p data-block-key="a"><b>Ask <i>us</i> </b>now<br></p><p></p>'
    after = '<p data-block-key="b"><strong>Ask</strong> <em><b>us</b></em>\n now</p>'

    assert compare_html(before, after).sentence == "Nothing changed."


def test_a_paragraph_moved_to_the_next_section_is_shown_under_both_headings():
    html = "<h2>Plan</h2><h3>Council</h3>{}<h3>NHS</h3>{}"

    found = compare_html(html.format("<p>Pay.</p>", ""), html.format("", "<p>Pay.</p>"), titles=("Old", "New"))

    assert [each.heading for each in found.sections] == ["Opening text", "Plan > Council", "Plan > NHS"]
    assert found.sentence == "1 title and 2 paragraphs changed."


def test_the_admin_template_marks_changes_and_escapes_text():
    comparison = compare_html("", "<h2>&lt;script&gt;</h2>")

    html = render_to_string("signpost/comparison.html", {"comparison": comparison})

    assert "<ins>&lt;script&gt;</ins>" in html
    assert "<script>" not in html

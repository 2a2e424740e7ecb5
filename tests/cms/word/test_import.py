"""A Word file becomes a new page, in the admin or by command."""

import pytest
from bs4 import BeautifulSoup
from django.core.management import CommandError, call_command
from django.urls import reverse
from wagtail.images.models import Image

from cms.models import StandardPage, StrategyPage
from cms.word.content import WordContent
from cms.word.revision import CurrentDraft
from governance.documents.serializers import validate_stream
from localoffer.models import GuideIndexPage, GuidePage
from signpost.errors import error_codes
from signpost.word.reader import read_word
from tests.factories.word import bold, cell, definition, in_list, level, p, picture, style, table, word_file

POLICY = word_file(
    bold("Aims"),
    p("Be <safe>", properties=in_list()),
    p(picture()),
    numbering=definition(level(0, "4.%1", start=2)),
    header=p("Draft"),
)


def test_preview_saves_nothing_and_the_draft_has_the_editors_choices(home, client, upload, confirm):
    url = reverse("word:new", args=[home.pk])
    assert url in client.get(reverse("wagtailadmin_pages:add", args=["cms", "standardpage", home.pk])).text

    preview = upload(url, POLICY)

    assert "4.2 Be &lt;safe&gt;" in preview.text
    assert "Headers, footers" in preview.text
    assert not Image.objects.exists()

    confirm(preview, heading_0="h2", alt_2="A bus")

    page = StandardPage.objects.get(title="Travel policy", live=False)
    assert [child.block_type for child in page.body] == ["heading", "paragraph", "image"]
    assert (page.body[2].value["alt"], page.body[2].value["image"].width) == ("A bus", 80)


def test_preview_warns_until_a_file_of_bold_lines_has_a_heading(home, upload, confirm):
    preview = upload(reverse("word:new", args=[home.pk]), word_file(bold("Aims"), bold("Costs"), bold("Risks")))

    assert "no contents list" in preview.text
    assert not confirm(preview, bold_lines="h2", confirm="").context["view"].warnings


def test_guide_needs_a_summary(upload, confirm):
    preview = upload(reverse("word:new", args=[GuideIndexPage.objects.get().pk]), POLICY)

    assert confirm(preview).context["form"].has_error("summary", "required")
    confirm(preview, summary="How to travel.")
    assert "4.2 Be <safe>" in GuidePage.objects.get(title="Travel policy").plain_text


@pytest.mark.parametrize("code", ["pdf", "empty"])
def test_unusable_file_is_refused_on_the_form(home, upload, code):
    response = upload(reverse("word:new", args=[home.pk]), b"%PDF-1.7" if code == "pdf" else word_file(p()))
    assert response.context["form"].has_error("file", code)


@pytest.mark.everyday
def test_import_needs_page_permission(home, client, signed_in_editor):
    signed_in_editor.groups.get().page_permissions.all().delete()
    for name, page in (("word:new", home), ("word:revise", StandardPage.objects.first())):
        assert client.get(reverse(name, args=[page.pk])).url == reverse("wagtailadmin_home")


def test_merged_cells_reach_the_snapshots_html(db):
    wide = '<w:gridSpan w:val="2"/>'
    grid = table(
        [cell(bold("Year"), wide), bold("Total")],
        [cell("None", wide + '<w:vMerge w:val="restart"/>'), "1"],
        [cell("", wide + "<w:vMerge/>"), "2"],
        ["a", bold("b"), "c"],
    )
    page = StrategyPage()
    page.body = CurrentDraft(page).merge(WordContent(read_word(word_file(grid)).html).parts)

    cells = BeautifulSoup(page.readable_html(), "html.parser").select("th, td")
    assert [each.text.strip() for each in cells] == ["Year", "Total", "None", "1", "2", "a", "b", "c"]
    assert (cells[0]["colspan"], cells[2].attrs) == ("2", {"colspan": "2", "rowspan": "2"})
    assert "merge" not in str(page.body.stream_block.get_searchable_content(page.body))


@pytest.mark.everyday
def test_missing_alt_text_is_located_by_its_main_heading(home, upload, confirm):
    file = word_file(p("Health", style="H1"), p("Aims", style="H2"), p("Long text"), p(picture()))
    confirm(upload(reverse("word:new", args=[home.pk]), file))

    (error,) = validate_stream(StandardPage.objects.get(title="Travel policy").body)
    assert error.startswith("Under “Health”, image, alt text")


def test_strategys_table_scrolls_on_a_phone(db):
    page = StrategyPage()
    grid = table([bold("Year"), bold("Total")], ["2026", "1"])
    page.body = CurrentDraft(page).merge(WordContent(read_word(word_file(grid)).html).parts)

    assert BeautifulSoup(page.preview_html(), "html.parser").select(".scrolls > table")


@pytest.mark.everyday
def test_long_page_is_within_the_form_limit(rf):
    assert len(rf.post("/", {f"cell-{number}": "x" for number in range(2000)}).POST) == 2000


@pytest.mark.everyday
def test_tables_and_pictures_inside_a_table_are_kept_and_named():
    content = WordContent(read_word(word_file(table([table(["a", "b"]), p(picture("Map"))]))).html)

    assert content.parts[0].value["rows"] == [{"values": ["a | b", ""]}]
    assert content.parts[1].value["alt"] == "Map"
    assert error_codes(content.notices) == ["nested_table", "moved_picture"]


@pytest.mark.everyday
def test_dropped_status_line_is_named():
    file = word_file(p("Version 3", style="S"), p("Text"), styles=style("S", name="Document Status"))

    (notice,) = WordContent(read_word(file).html).notices
    assert "Version 3" in notice


@pytest.mark.everyday
def test_command_publishes_once_and_ends_with_the_url(home, client, tmp_path, capsys):
    file = tmp_path / "Plan.docx"
    file.write_bytes(POLICY)

    call_command("import_word", file, parent="/")
    url = capsys.readouterr().out.split()[-1]
    assert client.get(url).status_code == 404

    call_command("import_word", file, parent="/", publish=True)
    assert capsys.readouterr().out.split()[-1] == url
    assert "4.2 Be &lt;safe&gt;" in client.get(url).text


@pytest.mark.parametrize(
    ("data", "parent"),
    [(b"x", "/"), (POLICY, "/nowhere/"), (POLICY, "/strategies/")],
    ids=["file", "missing parent", "wrong parent"],
)
def test_command_exits_2_when_it_cannot_import(home, tmp_path, data, parent):
    (tmp_path / "a.docx").write_bytes(data)
    with pytest.raises(CommandError) as raised:
        call_command("import_word", tmp_path / "a.docx", parent=parent)
    assert raised.value.returncode == 2

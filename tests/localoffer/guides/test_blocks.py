"""Guides as StreamField blocks: conversion from Markdown, the migration, and import and export with files."""

import json
import pickle
from importlib import import_module
from io import BytesIO
from types import SimpleNamespace

import pytest
from bs4 import BeautifulSoup
from django.apps import apps
from django.core.files.base import ContentFile
from django.db import connection
from django.db.migrations.state import ProjectState
from django.db.models import TextField
from django.urls import reverse
from PIL import Image as PillowImage
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import Revision

from localoffer.guides.exporter import export_guides
from localoffer.guides.importer import import_guides
from localoffer.lib.guide_body import html_to_markdown
from localoffer.models import GuideIndexPage, GuidePage
from tests.factories.files import has_location, located_photo

pytestmark = pytest.mark.usefixtures("directory")

FRONT = "---\ntitle: Travel\nsummary: How to get there.\n---\n"
UNCHANGED = "0 added, 0 changed, 1 unchanged, 0 gone, 0 refused"


@pytest.fixture
def folder(tmp_path, settings):
    settings.MEDIA_ROOT = tmp_path / "media"
    (tmp_path / "guides").mkdir()
    (tmp_path / "guides" / "bus.png").write_bytes(png())
    return tmp_path / "guides"


def png():
    output = BytesIO()
    PillowImage.new("RGB", (8, 8), "gold").save(output, "PNG")
    return output.getvalue()


def imported(folder, body):
    (folder / "travel.md").write_text(FRONT + body)
    lines = []
    import_guides(folder, say=lines.append)
    return lines


def published(body):
    guide = GuidePage(title="Travel", summary="How to get there.", body=body)
    GuideIndexPage.objects.get().add_child(instance=guide)
    guide.save_revision().publish()
    return GuidePage.objects.get()


def rendered(markdown):
    return BeautifulSoup(GuidePage(body=markdown).html, "html.parser")


def types(guide):
    return [child.block_type for child in guide.body]


def test_a_folder_from_windows_or_a_mac_is_imported(folder):
    (folder / "._travel.md").write_bytes(b"\x00\x05\x16\x07")

    assert imported(folder, r"![A bus](.\bus.png)") == []
    assert types(GuidePage.objects.get()) == ["image"]


def test_the_body_acts_as_its_markdown_but_iterates_as_blocks():
    markdown = "## Help\n\nAsk for **help** & [advice](/advice/).\n\n- Don't wait"
    guide = published(markdown)
    body = guide.body

    assert str(body) == f"{body}" == body == markdown
    assert "**help** &" in body
    assert "<p>" not in body
    assert (body.lower(), body.splitlines()) == (markdown.lower(), markdown.splitlines())
    assert (body.count("elp"), body.index("Ask")) == (2, 9)
    assert "(" + body + ")" == f"({markdown})"
    assert types(guide) == ["heading", "paragraph"]
    assert (len(body), body.index(body[1]), body[1] in body) == (2, 1, True)
    assert pickle.loads(pickle.dumps(body)) == markdown
    assert guide.get_latest_revision_as_object().body == markdown
    assert '<h2 id="help">' in guide.html


def test_editing_the_body_as_a_string_keeps_the_other_blocks(folder):
    imported(folder, "Take the bus.\n\n![A coach](bus.png)\n\n```quote\ntext: A bus & <more>\nattribution: Sam\n```")
    guide = GuidePage.objects.get()
    before = guide.html

    guide.body = guide.body.replace("bus.", "train.", 1)
    assert guide.html == before.replace("the bus.", "the train.")

    guide.body += "\n\n## More"
    guide.body += [("paragraph", "<p>Text</p>")]
    guide.save_revision().publish()
    assert types(GuidePage.objects.get()) == ["paragraph", "image", "quote", "heading", "paragraph"]


def test_assigned_markdown_becomes_blocks():
    guide = published("# Top\n\nOne.\n\n- *Two* &amp; three\n\n> Said\n\n| A |\n|---|\n| [1](/one/) |\n")

    assert types(guide) == ["heading", "paragraph", "quote", "table"]
    assert '<a href="/one/">1</a>' in guide.html
    assert guide.plain_text == "Top\n\nOne.\n\nTwo & three\n\nSaid\n\nA\n\n1"


def test_lists_follow_commonmark():
    page = rendered("Bring these:\n- a letter\n- a form\n\nThen:\n\n1. Ask\n   - by phone\n   - by post\n2. Wait\n")

    assert [item.text for item in page.ul.select("li")] == ["a letter", "a form"]
    assert [item.text for item in page.select("ol > li > ul > li")] == ["by phone", "by post"]
    assert len(page.select("ol > li")) == 2


def test_markdown_cannot_run_a_script():
    page = rendered('<a href="javascript:alert(1)">Bad</a> <script>alert(1)</script> <img src=x onerror=a()> **Good**')

    assert not page.select("script, img, a[href]")
    assert page.strong.text == "Good"


def test_markdown_over_the_limits_is_kept_as_plain_text():
    assert rendered("> " * 200 + "<deep>").text.endswith("> <deep>")


def test_a_converted_guide_opens_in_the_editor(editor):
    guide = published("1. Ask\n\n   Then wait\n\n2. Go\n\n```\ncode\n```\n\n| A |\n|---|\n| **1** |\n\n> Said")

    assert "Then wait" in editor.get(reverse("wagtailadmin_pages:edit", args=[guide.pk])).text


@pytest.mark.skipif(connection.vendor != "sqlite", reason="writes the old text value into the JSON column")
def test_the_migration_converts_guides_and_revisions():
    guide = published("Placeholder")
    state = ProjectState.from_apps(apps)
    state.models["localoffer", "guidepage"].fields["body"] = TextField()
    with connection.cursor() as cursor:
        cursor.execute("PRAGMA ignore_check_constraints = ON")
        cursor.execute("UPDATE localoffer_guidepage SET body = '## Now\n\n![A bus](https://example.org/bus.png)'")
        cursor.execute("PRAGMA ignore_check_constraints = OFF")
    Revision.objects.filter(pk=guide.live_revision_id).update(content=guide.live_revision.content | {"body": "## Then"})

    migration = import_module("localoffer.migrations.0034_guide_markdown_to_blocks")
    migration.convert_guides(state.apps, SimpleNamespace(connection=connection))

    guide = GuidePage.objects.get()
    assert types(guide) == ["heading", "paragraph"]
    assert 'href="https://example.org/bus.png">A bus</a>' in guide.html
    assert json.loads(guide.live_revision.content["body"])[0]["value"] == "Then"


def test_an_image_is_imported_once(folder):
    assert imported(folder, 'Wait here. ![A bus](bus.png "Route 5")') == []

    value = GuidePage.objects.get().body[1].value
    assert (value["image"], value["alt"], value["caption"]) == (Image.objects.get(), "A bus", "Route 5")
    assert str(import_guides(folder)) == UNCHANGED
    assert Image.objects.count() == 1


@pytest.mark.parametrize(
    "image",
    ["![A](gone.png)", "![A](travel.md)", "![A](../outside.png)", "![A](https://example.org/a.png)", "![](bus.png)"],
)
def test_an_image_that_cannot_be_used_is_reported_and_stays_as_a_reference(folder, image):
    (folder.parent / "outside.png").write_bytes(png())
    path = image.partition("(")[2][:-1]

    (line,) = imported(folder, image)

    assert line.startswith(f"image travel: “{path}”")
    assert path in GuidePage.objects.get().html
    assert not Image.objects.exists()


@pytest.mark.parametrize(
    "block",
    [
        "steps\n- text: No title",
        "steps\ntitle: Not a list",
        "callout\n: [",
        "callout\ncolour: red",
        "video\nurl: https://example.org/\ntitle: Film",
        "attachment\ngone.pdf",
        "table\ncolumns: [A]\nrows: []",
    ],
)
def test_an_invalid_block_refuses_the_guide(folder, block):
    (line,) = imported(folder, f"```{block}\n```")

    assert line.startswith(f"refused travel: body: the {block.split()[0]} block")
    assert not GuidePage.objects.exists()


def test_every_block_survives_an_export_and_an_import(folder):
    image = Image.objects.create(title="Bus", file=ContentFile(png(), name="bus.png"))
    document = Document.objects.create(title="Claim form", file=ContentFile(b"Name:", name="form.txt"))
    sections = [{"title": "No", "text": "<p>Ask <strong>now</strong></p>\n<p>or later</p>"}, {"title": "10:30"}]
    columns = [{"type": "text", "heading": "Day"}, {"type": "rich", "heading": "Where"}]
    table = {"columns": columns, "rows": [{"values": ["Mon | Tue", "<p><em>Hall</em></p>"]}]}
    body = [
        ("heading", "Step #1 *first*"),
        ("paragraph", "<p>1. is not a list<br/>\n- nor is this</p>"),
        ("image", {"image": image.pk, "alt": "A [yellow] bus", "caption": 'The "5"'}),
        ("table", table),
        ("table", table | {"caption": "Times"}),
        ("callout", {"style": "warning", "text": "<p>Be early.</p>"}),
        ("steps", sections),
        ("accordion", sections),
        ("quote", {"text": "<p>It helped.</p>", "attribution": "A parent"}),
        ("video", {"url": "https://youtu.be/abcdefghijk", "title": "Our bus"}),
        ("easy_read", [{"image": image.pk, "text": "Take the bus."}]),
        ("listings_by_topic", {"topic": "things-to-do"}),
        ("attachment", document.pk),
    ]
    guide = published([{"type": name, "value": value} for name, value in body])
    text, out = BeautifulSoup(guide.html, "html.parser").text.split(), folder.parent / "out"

    export_guides(out, say=pytest.fail)
    assert str(import_guides(out, say=pytest.fail)) == UNCHANGED

    for row in (guide, image, document):
        row.delete()
    import_guides(out, say=pytest.fail)

    copy = GuidePage.objects.get()
    assert types(copy) == [name for name, _ in body]
    assert BeautifulSoup(copy.html, "html.parser").text.split() == text
    assert copy.body[2].value["alt"] == "A [yellow] bus"
    assert copy.body[2].value["image"] == Image.objects.get()


def test_an_exported_photo_has_no_location_and_is_not_added_again(folder):
    (folder / "garden.jpg").write_bytes(located_photo())
    imported(folder, "![A garden](garden.jpg)")

    export_guides(folder.parent / "out")
    import_guides(folder.parent / "out")

    (exported,) = (folder.parent / "out/images").iterdir()
    assert not has_location(exported.read_bytes())
    assert Image.objects.count() == 1


def test_an_export_reports_an_image_whose_file_is_missing(folder):
    imported(folder, "![A bus](bus.png)")
    file = Image.objects.get().file
    file.storage.delete(file.name)
    lines = []

    export_guides(folder.parent / "out", say=lines.append)

    assert lines == ["file travel: “A bus” is missing from the media folder"]


@pytest.mark.parametrize(
    ("html", "markdown"),
    [
        ('<p data-block-key="a">Go <b>now </b>or <i>never</i></p>', "Go **now** or *never*"),
        ("<ol><li>Ask<ul><li>by post</li></ul></li></ol>", "1. Ask\n   - by post"),
        ("<p><b>Note:</b>text</p>", "<p><b>Note:</b>text</p>"),
    ],
)
def test_rich_text_is_exported_as_markdown_where_markdown_can_express_it(html, markdown):
    assert html_to_markdown(html) == markdown

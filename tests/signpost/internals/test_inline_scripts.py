"""Wagtail's widgets leave data for our script, and no inline script. The browser tests use them."""

import json

import pytest
from bs4 import BeautifulSoup
from wagtail.admin import widgets


def render(widget):
    return BeautifulSoup(widget.render("field", None, {"id": "id_field"}), "html.parser")


def test_a_chooser_leaves_its_call(db):
    html = render(widgets.AdminPageChooser())

    assert html.select_one("[data-starts=chooser]")["data-call"].startswith('new PageChooser("id_field", {')
    assert html.select("input#id_field")
    assert not html.script


@pytest.mark.everyday
@pytest.mark.parametrize(
    ("widget", "kind"),
    [(widgets.AdminDateInput, "date"), (widgets.AdminDateTimeInput, "datetime"), (widgets.AdminTimeInput, "time")],
)
def test_a_date_or_time_input_leaves_its_options(widget, kind):
    html = render(widget())
    marker = html.select_one(f"[data-starts={kind}][data-of=id_field]")

    assert "format" in json.loads(marker["data-options"])
    assert not html.script


def test_an_inline_panel_leaves_its_options(client, administrator, home):
    client.force_login(administrator)

    html = BeautifulSoup(client.get("/admin/service/new/").content, "html.parser")
    marker = html.select_one("[data-starts=inline-panel]")

    assert "formsetPrefix" in json.loads(marker["data-options"])
    assert not html.select("script:not([src], [type])")

"""An editor previews an import, chooses the changes, applies it and undoes it."""

import json
from pathlib import Path

from playwright.sync_api import Page, expect

from localoffer.models import Service
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.databases import ROOT
from tests.localoffer.support.prices import price_of


def test_preview_apply_and_undo_import(editor: Page, tmp_path: Path) -> None:
    feed = json.loads((ROOT / "cms/launch/demo/data/neighbour.json").read_text())["now"]
    feed[1]["fees"] = "£1"
    file = tmp_path / "avonford.json"
    file.write_text(json.dumps(feed))
    page = editor

    # A new upload replaces the demo's pending import.
    page.goto("/admin/imports/")
    follow(page.get_by_role("link", name="New import"))
    page.get_by_role("combobox", name="Source").select_option(label="Avonford’s directory (invented)")
    page.get_by_label("File").set_input_files(file)
    checks.assert_accessible_after_animation(page)
    follow(page.get_by_role("button", name="Preview import"))

    page.locator("summary", has_text="Kite makers’ Sunday").wait_for()
    follow(page.get_by_role("button", name="To update"))
    page.get_by_label("Description").uncheck()
    follow(page.get_by_role("button", name="Update preview"))
    follow(page.get_by_role("button", name="Conflicts with local edits"))
    expect(page.get_by_label("Price")).not_to_be_checked()
    follow(page.get_by_role("button", name="Possible duplicates"))
    page.get_by_text("name and web address").wait_for()
    checks.assert_accessible_after_animation(page)
    page.get_by_text("2 listings will be added.").wait_for()
    follow(page.get_by_role("button", name="Apply import"))

    page.get_by_text("Import applied.").wait_for()
    checks.assert_accessible_after_animation(page)
    bells = Service.objects.get(name="Bell ringing for beginners")
    assert (price_of(bells), bells.description) == ("£1", "Learn to ring hand bells.")
    assert price_of(Service.objects.get(name="Model railway evenings")) == "£2 an evening"
    kites = Service.objects.get(name="Kite makers’ Sunday")
    page.goto(kites.get_absolute_url())
    page.get_by_role("link", name="Open Government Licence v3.0").first.wait_for()
    page.go_back()
    follow(page.get_by_role("link", name="Undo"))
    follow(page.get_by_role("button", name="Undo import"))

    page.get_by_text("Import undone.").wait_for()
    bells.refresh_from_db()
    assert price_of(bells) == "Free"
    assert not Service.objects.filter(pk=kites.pk).exists()

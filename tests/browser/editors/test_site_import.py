"""An editor uploads an old website, reviews it, publishes it and follows an old bookmark."""

import shutil

from django.contrib.auth.models import Group
from playwright.sync_api import expect

from cms.launch.starter_pages.actions import add_drafts
from cms.models import User
from cms.starter.files import read_files
from tests.browser.conftest import force_login, live_server
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.browser.support.screenshots import take_screenshot
from tests.databases import ROOT


def test_import_a_zip_of_saved_pages(committed, desktop, tmp_path):
    folder = shutil.copytree(ROOT / "tests/cms/launch/site_import/data/site", tmp_path / "site")
    (folder / "assets/docs/Travel Policy 2025.pdf").unlink()
    archive = shutil.make_archive(tmp_path / "old-site", "zip", folder)
    user = User.objects.create_user(email="editor@example.org")
    user.groups.add(Group.objects.get(name="Editor"))
    add_drafts(file for file in read_files() if file.key.startswith("guides/travel"))
    page = desktop

    def check_and_press(name, role="button"):
        take_screenshot(page, f"site-import-{role}-{name}")
        checks.assert_accessible_after_animation(page)
        follow(page.get_by_role(role, name=name).first)

    with live_server() as site:
        force_login(page, site, user.email)
        page.goto(f"{site}/admin/old-website/")
        page.get_by_label("ZIP file").set_input_files(archive)
        check_and_press("Read pages")

        check_and_press("Correct content area", "link")
        check_and_press("Apply to all pages")
        check_and_press("Return to list", "link")
        page.get_by_role("checkbox", name="Tick all").check()
        follow(page.get_by_role("button", name="Keep ticked pages"))

        follow(page.get_by_role("row").filter(has_text="/send/transport.html").get_by_role("link"))
        page.get_by_role("checkbox", name="Add: Apply by 31 May").uncheck()
        check_and_press("Add to this guide")

        follow(page.get_by_role("row").filter(has_text="/send/feedback.html").get_by_role("link"))
        page.get_by_text("and other choices").click()
        page.get_by_role("button", name="Choose a page").click()
        page.locator(".modal #id_q").fill("Contact")
        page.locator(".modal a.choose-page", has_text="Contact").first.click()
        expect(page.locator(".modal")).to_be_hidden()
        check_and_press("Redirect to the chosen page")
        follow(page.get_by_role("button", name="Create drafts").first)

        check_and_press("Review file", "link")
        page.get_by_role("button", name="Choose a document").click()
        page.locator(".modal a[data-chooser-modal-choice]").first.click()
        expect(page.locator(".modal")).to_be_hidden()
        check_and_press("Use replacement")
        expect(page.get_by_role("link", name="Replace")).to_have_count(2)

        follow(page.get_by_role("link", name="Publish pages"))
        follow(page.get_by_role("button", name="Publish pages"))
        expect(page.get_by_text("Published: 10. Redirected: 1. Added: 1.")).to_be_visible()

        page.goto(f"{site}/send/feedback.html")
        expect(page.get_by_role("heading", level=1)).to_contain_text("Contact")

"""Download pages, other file hosts and the files of redirected pages, on servers that the tests start."""

from dataclasses import replace

import pytest
from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.models import GroupPagePermission, Page

from cms.launch.site_import import actions, selectors
from cms.launch.site_import.actions import allow_host, attach_documents
from cms.launch.site_import.files import get_files_by_host, get_unattached
from cms.launch.site_import.sources.addresses import get_host
from cms.launch.starter_pages.actions import add_drafts, publish_untouched
from cms.models import HomePage, User
from cms.models.approval import turn_on_approval
from cms.starter import actions as starter_actions
from cms.starter import files as starter_files
from cms.starter.selectors import get_progress
from localoffer.lib import safe_http
from signpost.inputs import limits
from tests.errors import raises_code
from tests.localoffer.support.local_server import serving

GUIDE = starter_files.StarterFile("guides", "plans", "---\ntitle: Plans\nsummary: Summary.\n---\nWait six weeks.\n")
DOWNLOADS = "/downloads/download/12/forms"
FORM = "/downloads/file/34/request"
NOTES = "/downloads/file/35/notes"


@pytest.fixture
def old(local_downloads):
    with serving() as server:
        add_file(server, FORM, "Form")
        add_file(server, NOTES, "Notes")
        yield server


@pytest.fixture
def other():
    with serving() as server:
        add_file(server, "/policy.txt", "Policy")
        yield server


@pytest.fixture
def guide(db, monkeypatch):
    monkeypatch.setattr(starter_files, "read_files", lambda: [GUIDE])
    add_drafts([GUIDE])
    publish_untouched(get_progress().pages)
    return get_progress().pages[0].page.specific


@pytest.fixture
def redirected(old, signed_in_editor, guide):
    return draft(old, signed_in_editor, {FORM: "Request form"}, redirect_to=guide)


def add_file(server, path, text):
    server.bodies[path] = text.encode()
    server.answers[path] = (200, {"Content-Type": "text/plain"})


def make_page(title, links):
    items = "".join(f'<li><a href="{url}">{text}</a></li>' for url, text in links.items())
    return f'<main><h1>{title}</h1><ul>{items}</ul></main><footer><a href="/bins.txt">Bins</a></footer>'.encode()


def draft(old, by, links, redirect_to=None):
    old.bodies["/send/"] = make_page("Support", links)
    site_import = actions.start_import(parent=HomePage.objects.get(), by=by, address=f"{old.address}/send/")
    if redirect_to:
        choices = {site_import.pages.get(title="Support").pk: ("redirect", redirect_to)}
        actions.set_choices(site_import=site_import, choices=choices, by=by)
    actions.create_drafts(site_import=site_import, by=by)
    assert not site_import.error
    return site_import


def publish(site_import):
    actions.publish(site_import=site_import, by=site_import.created_by)
    assert not site_import.error


def open_file(url):
    response = Client().get(url, follow=True)
    return response.getvalue().decode() if response.status_code == 200 else None


def open_linked_files(url):
    page = BeautifulSoup(open_file(url), "lxml")
    return [open_file(link["href"]) for link in page.select("main a[href^='/documents/']")]


def attach(guide, by):
    attach_documents(page=guide, documents=list(Document.objects.all()), by=by)
    guide.refresh_from_db()


def test_download_page_with_one_file_leads_to_the_file(old, signed_in_editor):
    old.bodies[DOWNLOADS] = make_page("Request form", {FORM: "Download"})
    site_import = draft(old, signed_in_editor, {DOWNLOADS: "Forms"})
    publish(site_import)
    assert open_linked_files("/send/") == ["Form"]
    assert open_file(DOWNLOADS) == open_file(FORM) == "Form"
    assert Document.objects.get().title == "Request form"
    assert not site_import.files.exclude(error="")


def test_download_page_with_several_files_leads_to_a_list(old, signed_in_editor):
    old.bodies[DOWNLOADS] = make_page("Forms", {FORM: "Request form", NOTES: "Our notes", "/downloads/1/all": "All"})
    old.bodies["/downloads/1/all"] = make_page("All", {"/roads.txt": "Roads", DOWNLOADS: "Forms"})
    publish(draft(old, signed_in_editor, {DOWNLOADS: "Forms"}))
    assert open_linked_files(DOWNLOADS) == ["Form", "Notes"]
    assert open_file(NOTES) == "Notes"
    assert not {"/bins.txt", "/roads.txt"} & {request.path for request in old.asked}

    old.answers[DOWNLOADS] = (404, {})
    assert selectors.get_publishable(draft(old, signed_in_editor, {DOWNLOADS: "Forms"})) == []


def test_other_host_is_named_and_read_only_once_allowed(old, other, signed_in_editor, client):
    add_file(other, "/7?signature=1", "Rates")
    old.answers["/send/rates"] = (302, {"Location": f"{other.address}/7?signature=1"})
    links = {f"{other.address}/policy.txt": "Travel policy", "/send/rates": "Mileage rates"}
    site_import = draft(old, signed_in_editor, links)
    url = reverse("site_import:hosts", args=[site_import.pk])
    assert url in client.get(reverse("site_import:status", args=[site_import.pk])).text
    assert all(title in client.get(url).text for title in links.values())
    assert other.address in str(Page.objects.get(title="Support").specific.body)
    assert other.asked == []

    client.post(url, {"host": get_host(other.address)})
    publish(site_import)
    assert open_linked_files("/send/") == ["Policy", "Rates"]
    assert open_file("/send/rates") == "Rates"
    assert open_file("/policy.txt") == "Policy"
    assert selectors.get_failures(site_import) == []

    add_file(other, "/policy.txt", "New policy")
    publish(draft(old, signed_in_editor, links))
    assert open_file("/policy.txt") == "New policy"


def test_only_a_named_host_can_be_allowed(old, other, signed_in_editor):
    site_import = draft(old, signed_in_editor, {f"{other.address}/about": "A charity"})
    with raises_code(ValidationError, "unknown_host"):
        allow_host(site_import=site_import, host=get_host(other.address), by=signed_in_editor)


def test_allowed_host_keeps_robots_rules_and_limits(old, other, signed_in_editor, monkeypatch):
    other.bodies["/robots.txt"] = b"User-agent: *\nDisallow: /policy"
    add_file(other, "/long.txt", "x" * 501)
    monkeypatch.setattr(limits, "MAX_DOCUMENT_BYTES", 500)
    with serving() as third:
        other.answers["/moved.txt"] = (302, {"Location": f"{third.address}/moved.txt"})
        site_import = draft(
            old, signed_in_editor, {f"{other.address}/{name}.txt": name for name in ("policy", "long", "moved")}
        )
        allow_host(site_import=site_import, host=get_host(other.address), by=signed_in_editor)
        assert third.asked == []
    assert [file.error_code for file in site_import.files.exclude(error="")] == ["robots_disallowed", "too_large"]
    assert list(get_files_by_host(site_import)) == [get_host(third.address)]


def test_allowed_host_must_be_public(old, other, signed_in_editor, monkeypatch):
    site_import = draft(old, signed_in_editor, {f"{other.address}/policy.txt": "Travel policy"})
    monkeypatch.setattr(safe_http, "is_public", lambda address: False)
    allow_host(site_import=site_import, host=get_host(other.address), by=signed_in_editor)
    assert site_import.files.get().error
    assert other.asked == []


def test_command_copies_a_saved_sites_other_host_without_taking_its_paths(db, old, other, tmp_path):
    links = {f"{other.address}/policy.txt": "Their policy", "/policy.txt": "Our policy"}
    folder = tmp_path / "saved"
    folder.mkdir()
    (folder / "travel.html").write_bytes(make_page("Travel", links))
    (folder / "policy.txt").write_text("Ours")
    call_command("import_site", str(folder), "--parent=/", "--publish", f"--file-host={get_host(other.address)}")
    assert open_linked_files("/travel.html") == ["Policy", "Ours"]
    assert open_file("/policy.txt") == "Ours"


def test_unattached_file_is_public_from_publishing_until_its_redirect_is_deleted(redirected, signed_in_editor):
    url = Document.objects.get().url
    assert open_file(url) is None
    publish(redirected)
    actions.discard(site_import=redirected, by=signed_in_editor)
    assert open_file(FORM) == "Form"
    Redirect.objects.filter(old_path=FORM).delete()
    assert open_file(url) is None


def test_unattached_file_is_as_private_as_its_guide(redirected, guide):
    publish(redirected)
    restriction = guide.view_restrictions.create(restriction_type="login")
    assert open_file(FORM) is None
    restriction.delete()
    guide.unpublish()
    assert open_file(Document.objects.get().url) is None
    assert Client().get(FORM).url == "/local-offer/"


def test_file_that_arrives_after_the_redirect_can_be_published(old, other, signed_in_editor, guide):
    old.bodies[DOWNLOADS] = make_page("Travel policy", {f"{other.address}/policy.txt": "Download"})
    site_import = draft(old, signed_in_editor, {DOWNLOADS: "Forms"}, redirect_to=guide)
    publish(site_import)
    allow_host(site_import=site_import, host=get_host(other.address), by=signed_in_editor)
    assert selectors.get_publishable(site_import)
    publish(site_import)
    assert open_file(DOWNLOADS) == "Policy"


def test_attached_file_is_published_and_survives_a_starter_update(
    redirected, guide, signed_in_editor, client, monkeypatch
):
    url = reverse("site_import:attach", args=[redirected.pk])
    assert url in client.get(reverse("site_import:status", args=[redirected.pk])).text
    assert "Request form" in client.get(url).text
    client.post(url, {f"page_{guide.pk}": Document.objects.get().pk})
    assert open_linked_files(guide.url) == ["Form"]
    assert get_unattached(redirected) == {}

    monkeypatch.setattr(starter_files, "read_files", lambda: [replace(GUIDE, text=GUIDE.text.replace("six", "ten"))])
    starter = get_progress().updates[0]
    assert not starter.is_edited
    starter_actions.apply_update(starter, revision_id=str(starter.page.latest_revision_id), by=signed_in_editor)
    assert "ten weeks" in open_file(guide.url)
    assert open_linked_files(guide.url) == ["Form"]


def test_attaching_keeps_someones_draft_unpublished(redirected, guide, signed_in_editor):
    guide.title = "Unfinished"
    guide.save_revision()
    attach(guide, signed_in_editor)
    actions.discard(site_import=redirected, by=signed_in_editor)
    assert (guide.title, guide.draft_title) == ("Plans", "Unfinished")
    assert get_progress().pages[0].is_edited
    guide.latest_revision.publish()
    assert open_linked_files(guide.url) == ["Form"]


def test_attaching_waits_for_approval(redirected, guide, signed_in_editor):
    turn_on_approval()
    attach(guide, signed_in_editor)
    assert open_linked_files(guide.url) == []
    with raises_code(ValidationError, "awaiting_approval"):
        attach(guide, signed_in_editor)


def test_files_stay_private_without_permission_to_publish(old, guide, signed_in_editor):
    GroupPagePermission.objects.filter(permission__codename="publish_page").delete()
    publish(draft(old, signed_in_editor, {FORM: "Request form"}, redirect_to=guide))
    attach(guide, signed_in_editor)
    assert open_file(Document.objects.get().url) is None


def test_attaching_needs_an_editable_page(redirected, guide, signed_in_editor):
    stranger = User.objects.create_user("stranger@example.org")
    with raises_code(ValidationError, "permission"):
        attach(guide, stranger)
    Page.objects.filter(pk=guide.pk).update(locked=True, locked_by=stranger)
    with raises_code(ValidationError, "locked"):
        attach(guide, signed_in_editor)

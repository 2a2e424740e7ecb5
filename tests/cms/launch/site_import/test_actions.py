"""Choices, second runs, files, publishing and discarding, on sites of two or three pages."""

from datetime import timedelta
from hashlib import sha1
from io import BytesIO
from types import SimpleNamespace
from zipfile import ZipFile

import pytest
from django.core.exceptions import ValidationError
from django.core.files.base import ContentFile
from django.core.management import CommandError, call_command
from django.forms import modelform_factory
from django.urls import reverse
from django.utils import timezone
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.models import GroupPagePermission, Page, ReferenceIndex, Site
from wagtail.search.backends import get_search_backend

from cms.launch.site_import import actions, selectors, stored_copies
from cms.launch.site_import.drafts import pages
from cms.launch.site_import.drafts.content import is_advice, prepare_draft
from cms.launch.site_import.drafts.files import choose_title
from cms.launch.site_import.sources.base import Failure, Resource
from cms.models import HomePage, OldPage, SiteImport, SiteSettings, StandardPage, User
from cms.models.settings_form import SiteSettingsForm
from localoffer.models import GuidePage
from tests.background import run_tasks
from tests.errors import raises_code
from tests.factories.files import pdf
from tests.signpost.hidden_content.support import build_pdf, show_text

SITE = {
    "/send/": ("Support", '<a href="/send/buses.html">Getting to school</a>'),
    "/send/buses.html": ("School buses", '<a href="/times.txt">Bus times</a>'),
}
FILES = {"times.txt": "Every hour"}


def read(by, site=SITE, files=FILES):
    archive = BytesIO()
    with ZipFile(archive, "w") as zip_file:
        for path, (title, body) in site.items():
            name = f"{path}index.html" if path.endswith("/") else path
            zip_file.writestr(
                name[1:],
                f'<html><head><link rel="canonical" href="https://old.example.org{path}"></head><body><main>'
                f"<h1>{title}</h1><p>We can help your family with {title}.</p><p>See {body} for more.</p></main>",
            )
        for name, content in files.items():
            zip_file.writestr(name, content)
    return actions.start_import(parent=HomePage.objects.get(), by=by, upload=ContentFile(archive.getvalue(), "a.zip"))


def draft(by, *args):
    site_import = read(by, *args)
    actions.create_drafts(site_import=site_import, by=by)
    assert site_import.status == SiteImport.Status.DONE
    assert selectors.get_failures(site_import) == []
    return site_import


def publish(site_import):
    actions.publish(site_import=site_import, by=site_import.created_by)
    assert not site_import.error
    return site_import


def choose(site_import, title, choice, redirect_to=None):
    choices = {site_import.pages.get(title=title).pk: (choice, redirect_to)}
    actions.set_choices(site_import=site_import, choices=choices, by=site_import.created_by)
    actions.create_drafts(site_import=site_import, by=site_import.created_by)
    assert not site_import.error
    assert selectors.get_failures(site_import) == []


def get_page(title):
    return Page.objects.get(title=title).specific


def edit(title):
    page = get_page(title)
    page.introduction = "An editor wrote this."
    return page.save_revision()


def test_redirects_start_when_a_page_is_published_from_the_editor(editor_user, client):
    draft(editor_user)
    assert not Redirect.objects.exists()
    edit("School buses").publish()
    assert client.get("/send/buses.html").url == "/send/buses/"
    assert client.get("/times.txt", follow=True).getvalue() == b"Every hour"


def test_second_run_updates_and_publishes_only_unedited_pages(editor_user):
    draft(editor_user)
    revision = edit("School buses")
    changed = {path: (title, "the new rules") for path, (title, _) in SITE.items()}
    second = publish(draft(editor_user, changed))
    assert get_page("Support").live
    assert get_page("Support").is_advice
    assert "the new rules" in str(get_page("Support").body)
    assert get_page("School buses").latest_revision == revision
    assert not get_page("School buses").live
    assert second.pages.get(title="School buses").publish_note


def test_second_run_does_not_undo_an_editors_other_changes(editor_user):
    publish(draft(editor_user))
    Redirect.objects.filter(old_path="/send/buses.html").update(redirect_page=None, redirect_link="/contact/")
    get_page("Support").unpublish()
    Document.objects.get().delete()
    publish(draft(editor_user))
    assert Redirect.objects.get(old_path="/send/buses.html").link == "/contact/"
    assert not get_page("Support").live
    assert not Document.objects.exists()


def test_deleted_page_comes_back_only_by_choice(editor_user):
    draft(editor_user)
    get_page("School buses").delete()
    second = draft(editor_user)
    assert not Page.objects.filter(title="School buses").exists()
    choose(second, "School buses", "page")
    assert get_page("School buses").url == "/send/buses/"


def test_two_imports_under_review_share_their_pages(editor_user):
    first = read(editor_user)
    draft(editor_user)
    actions.create_drafts(site_import=first, by=editor_user)
    assert Page.objects.filter(title="Support").count() == 1


def test_changed_choices_replace_drafts_and_their_links(editor_user, client):
    site_import = draft(editor_user)
    choose(site_import, "Support", "guide")
    assert get_page("School buses").url == "/buses/"
    assert not get_page("School buses").get_latest_revision_as_object().show_in_menus
    choose(site_import, "School buses", "guide")
    publish(site_import)
    guide = GuidePage.objects.get(title="Support")
    assert guide.summary == "We can help your family with Support."
    assert guide.summary not in guide.html
    assert 'href="/local-offer/guides/buses/"' in guide.html
    assert client.get("/send/").url == guide.url


def test_choice_cannot_delete_an_edited_published_or_linked_page(editor_user):
    site_import = draft(editor_user)
    edit("Support")
    with raises_code(ValidationError, "edited"):
        choose(site_import, "Support", "skip")
    with raises_code(ValidationError, "linked"):
        choose(site_import, "School buses", "skip")
    publish(site_import)
    with raises_code(ValidationError, "published"):
        choose(site_import, "School buses", "skip")


def test_redirect_to_a_suggested_draft_waits_for_it_and_can_be_undone(editor_user, client):
    existing = HomePage.objects.get().add_child(instance=StandardPage(title="About school buses", live=False))
    site_import = read(editor_user)
    old_page = site_import.pages.get(title="School buses")
    assert (old_page.choice, old_page.suggestion_id) == ("page", existing.pk)
    choose(site_import, "School buses", "redirect", existing)
    publish(site_import)
    stand_in = client.get("/send/buses.html")
    assert (stand_in.status_code, stand_in.url) == (302, "/local-offer/")
    existing.save_revision().publish()
    assert client.get("/send/buses.html").url == existing.url
    assert existing.url in str(get_page("Support").body)
    assert selectors.get_publishable(site_import) == []
    choose(site_import, "School buses", "skip")
    assert [redirect.old_path for redirect in Redirect.objects.all()] == ["/send/buses.html"]


def test_new_addresses_avoid_those_in_use(editor_user):
    titles = {"/a/rules/": "Club rules", "/rules/": "Rules", "/plan/": "Plan", "/local-offer/": "Our offer"}
    site_import = draft(editor_user, {path: (title, "us") for path, title in titles.items()})
    assert [get_page(title).url for title in titles.values()] == ["/club-rules/", "/rules/", "/plan-2/", "/our-offer/"]
    assert {page.title for page in site_import.pages.all() if "old address" in str(page.notes)} == {"Plan", "Our offer"}


def test_pages_that_differ_by_query_get_their_own_redirects(editor_user, client):
    site_import = read(editor_user)
    site_import.pages.filter(title="Support").update(url="https://old.example.org/View.aspx?ID=1&utm_source=x")
    site_import.pages.filter(title="School buses").update(url="https://old.example.org/?page_id=2")
    actions.create_drafts(site_import=site_import, by=editor_user)
    publish(site_import)
    assert client.get("/View.aspx?ID=1").url == "/support/"
    assert client.get("/?page_id=2").url == "/school-buses/"
    assert client.get("/View.aspx?ID=3").status_code == 404


def test_crawl_keeps_later_aliases_and_lists_failures(editor_user, client, monkeypatch):
    html = b'<h1>Support</h1><p>Ask us.</p><p>See the <a href="/send/gone/">rates</a>.</p>'
    results = [
        Resource("https://old.example.org/send/", html),
        Failure("https://old.example.org/send/gone/", "It was not found.", "not_found"),
        Resource("https://old.example.org/send/", html, aliases=("https://old.example.org/sen",)),
    ]
    source = SimpleNamespace(iter_pages=lambda: results, is_own=lambda url: True, get_sitemap_date=lambda urls: None)
    monkeypatch.setattr(stored_copies, "open_source", lambda site_import, wait=None: source)
    site_import = read(editor_user)
    actions.create_drafts(site_import=site_import, by=editor_user)
    publish(site_import)
    assert [page.error_code for page in site_import.pages.all()] == ["", "not_found"]
    assert client.get("/sen").url == "/send/"
    assert client.get("/send/gone/").url == "/local-offer/"
    assert "href" not in str(get_page("Support").body)


def test_link_to_the_rest_of_the_old_site_is_kept_and_named(editor_user):
    site_import = draft(editor_user, {"/send/": ("Support", '<a href="/admissions">admissions</a>')})
    assert 'href="https://old.example.org/admissions"' in str(get_page("Support").body)
    assert "/admissions" in str(site_import.pages.get().notes)


@pytest.mark.parametrize("is_accepted", [True, False])
def test_file_that_cannot_be_checked_is_held_until_accepted_or_replaced(editor_user, is_accepted):
    site_import = draft(editor_user, {"/send/": ("Support", '<a href="/form.doc">the form</a>')}, {"form.doc": "\0Old"})
    old_file = site_import.files.get()
    assert old_file.is_held
    assert not Document.objects.exists()
    assert "href" not in str(get_page("Support").body)
    if is_accepted:
        actions.accept_files(site_import=site_import, files=[old_file], by=editor_user)
    else:
        document = Document.objects.create(title="Form", file=ContentFile(b"Clean", "form.txt"))
        actions.replace_file(old_file=old_file, document=document, by=editor_user)
    assert Document.objects.get().url in str(get_page("Support").body)


@pytest.mark.parametrize(
    ("texts", "filename", "title"),
    [
        (["Click here"], "travel_policy-2025.pdf", "Travel policy 2025"),
        (["here", "Download the Travel policy (PDF, 2MB)"], "tp.pdf", "Travel policy"),
        (["our rules for taxis"], "doc1234.pdf", "Rules for taxis"),
        (["Word version"], "consent.docx", "Consent"),
    ],
)
def test_file_title(texts, filename, title):
    assert choose_title(texts, filename) == title


def test_news_and_legal_pages_are_not_advice():
    assert not is_advice(OldPage(title="Fun day", url="https://old.example.org/news/fun-day"))
    assert not is_advice(OldPage(title="SEND privacy notice", url="https://old.example.org/12"))
    assert is_advice(OldPage(title="School accessibility plans", url="https://old.example.org/accessibility-plans"))


def test_publishing_submits_pages_that_need_approval(editor_user):
    User.objects.create_user("reviewer@example.org").groups.set(editor_user.groups.all())
    form_class = modelform_factory(SiteSettings, SiteSettingsForm, fields=[])
    form_class({"requires_page_approval": True}, instance=SiteSettings.for_site(Site.objects.get())).save()
    site_import = publish(draft(editor_user))
    assert get_page("Support").workflow_in_progress
    assert not get_page("Support").live
    assert selectors.get_publishable(site_import) == []


def test_publishing_needs_permission(editor_user):
    GroupPagePermission.objects.filter(permission__codename="publish_page").delete()
    publish(draft(editor_user))
    assert not get_page("Support").live


def test_zip_with_an_address_redirects_from_that_address(editor_user):
    upload = ContentFile(b"", "send.zip")
    with ZipFile(upload, "w") as archive:
        archive.writestr("send/buses.html", "<main><h1>School buses</h1><p>We can help with travel.</p></main>")
    address = "old.example.org/family/send"
    site_import = actions.start_import(parent=HomePage.objects.get(), by=editor_user, address=address, upload=upload)
    actions.create_drafts(site_import=site_import, by=editor_user)
    publish(site_import)

    assert Redirect.objects.get().old_path == "/family/send/buses.html"


def test_command_takes_the_address_of_a_folder(editor_user, tmp_path):
    folder = tmp_path / "saved"
    folder.mkdir()
    (folder / "buses.html").write_text("<main><h1>School buses</h1><p>We can help with travel.</p></main>")

    call_command("import_site", str(folder), "--parent", "/", "--address", "old.example.org/family/send", "--publish")

    assert Redirect.objects.get().old_path == "/family/send/buses.html"


def test_discarding_deletes_the_drafts_files_and_upload(editor_user, settings):
    site_import = publish(draft(editor_user))
    for old_page in site_import.pages.all():
        old_page.page.specific.unpublish()
    upload = site_import.upload_path
    assert upload.exists()
    actions.discard(site_import=site_import, by=editor_user)
    assert not Page.objects.filter(slug="send").exists()
    assert not Document.objects.exists()
    assert not SiteImport.objects.exists()
    assert not Redirect.objects.exists()
    assert not upload.exists()


def test_discarding_keeps_an_edited_page_with_its_parent_and_files(editor_user):
    site_import = draft(editor_user)
    edit("School buses")
    actions.discard(site_import=site_import, by=editor_user)
    assert Document.objects.get().url in str(get_page("School buses").body)
    assert site_import.status == SiteImport.Status.DONE


def test_interrupted_step_can_be_resumed(editor_user, queued, monkeypatch):
    def fail(*args):
        raise OSError("No space left on device")

    site_import = read(editor_user)
    with raises_code(ValidationError, "busy"):
        actions.create_drafts(site_import=site_import, by=editor_user)
    run_tasks()
    actions.create_drafts(site_import=site_import, by=editor_user)
    with monkeypatch.context() as patch:
        patch.setattr(pages, "build_blocks", fail)
        run_tasks()
    site_import.refresh_from_db()
    assert selectors.is_stopped(site_import)
    actions.resume(site_import=site_import, by=editor_user)
    run_tasks()
    assert "Bus times" in str(get_page("School buses").body)


def test_page_that_cannot_be_converted_does_not_stop_the_rest(editor_user):
    site_import = read(editor_user)
    site_import.pages.filter(title="Support").update(compressed_html=b"damaged")
    actions.create_drafts(site_import=site_import, by=editor_user)
    assert [page.error_code for page in selectors.get_failures(site_import)] == ["not_converted"]
    assert get_page("School buses").url == "/buses/"


def test_copies_expire(editor_user):
    site_import = read(editor_user)
    SiteImport.objects.update(updated_at=timezone.now() - timedelta(days=stored_copies.KEEP_DAYS + 1))
    call_command("maintain_listings")
    assert [page.html for page in site_import.pages.all()] == ["", ""]
    with raises_code(ValidationError, "no_copy"):
        actions.create_drafts(site_import=site_import, by=editor_user)


def test_address_cannot_name_a_folder(editor_user, tmp_path):
    with raises_code(ValidationError, "invalid_address"):
        actions.start_import(parent=HomePage.objects.get(), by=editor_user, address=str(tmp_path))


@pytest.mark.parametrize("name", ["", "missing.zip"])
def test_command_leaves_nothing_when_there_is_nothing_to_read(db, tmp_path, name):
    with pytest.raises(CommandError) as error:
        call_command("import_site", str(tmp_path / name), "--parent", "/")
    assert error.value.returncode == 2
    assert not SiteImport.objects.exists()


def test_link_to_a_childs_heading_is_kept_and_the_child_is_not_listed_again(editor_user, client):
    site = {
        "/send/": ("Support", '<a href="/send/appeals.html#stage2">the panel</a>'),
        "/send/appeals.html": ("Appeals", '<h2><a name="stage2"></a>Stage two</h2>'),
        "/send/buses.html": ("School buses", "the driver"),
    }
    publish(draft(editor_user, site))
    text, _, section = client.get("/send/").text.partition("In this section")
    assert 'href="/send/appeals/#stage-two"' in text
    assert "/send/appeals/" not in section
    assert "/send/buses/" in section


def test_guide_that_starts_with_an_image_is_summarised_by_its_opening_sentence():
    opening = "The clinic at Heron House helps with settling."
    old_page = OldPage(site_import=SiteImport(), url="https://old.example.org/sleep", choice=OldPage.Choice.GUIDE)
    old_page.html = f'<main><h1>Sleep clinic</h1><p><img src="/room.jpg" alt="A bedroom">{opening}</p></main>'
    guide = prepare_draft(old_page)
    assert guide.fields["summary"] == opening
    assert [part.type for part in guide.parts] == ["image"]


def test_each_missing_file_is_replaced_once(editor_user, client):
    body = (
        '<a href="/form.pdf?ver=3">the form</a>, <a href="/form.pdf">the same form</a>, '
        '<a href="/download?v=1">the rules</a>, <a href="/download?v=2">the map</a> and <a href="/f/7">fares (PDF)</a>'
    )
    site_import = draft(editor_user, {"/send/": ("Support", body)})
    assert site_import.files.count() == 4
    document = Document.objects.create(title="Form", file=ContentFile(b"Clean", "form.txt"))
    actions.replace_file(old_file=site_import.files.get(url__contains="form"), document=document, by=editor_user)
    publish(site_import)
    assert str(get_page("Support").body).count(document.url) == 2
    assert client.get("/form.pdf?ver=3", follow=True).getvalue() == b"Clean"


def test_each_page_and_file_is_indexed_once(editor_user, monkeypatch):
    indexed = []
    monkeypatch.setattr(type(get_search_backend()), "add", lambda self, item: indexed.append(str(item)))
    publish(draft(editor_user))
    assert sorted(indexed) == ["Bus times", "School buses", "Support"]
    document = Document.objects.get()
    assert ReferenceIndex.get_references_to(document).exists()
    assert document.file_hash == sha1(b"Every hour", usedforsecurity=False).hexdigest()


def add_section(title):
    return HomePage.objects.get().add_child(instance=StandardPage(title=title))


def change_parent(site_import, parent, *titles):
    page_ids = [get_page(title).pk for title in titles]
    actions.change_parent(site_import=site_import, parent=parent, page_ids=page_ids, by=site_import.created_by)


def test_second_import_says_where_pages_are_and_can_move_them(editor_user, client, home):
    site = {"/local-offer/": ("Support", "us"), "/local-offer/buses/": ("School buses", "us")}
    first = read(editor_user, site)
    change_parent(first, add_section("Wrong"))
    actions.create_drafts(site_import=first, by=editor_user)
    publish(first)
    edit("Support")
    second = read(editor_user, site)
    client.force_login(editor_user)
    assert "“Support” is under “Wrong”" in client.get(reverse("site_import:tree", args=[second.pk])).text

    url = reverse("site_import:parent", args=[second.pk])
    client.post(url, {field.name: field.value() for field in client.get(url).context["form"]})

    get_page("Support").latest_revision.publish()
    assert "An editor wrote this." in client.get("/support/").text
    assert not get_page("Support").show_in_menus
    assert client.get("/wrong/local-offer/buses/").url == "/support/buses/"
    assert {each.parent_id for each in SiteImport.objects.all()} == {home.pk}


def test_editors_own_move_is_kept_by_default(editor_user, client):
    site_import = draft(editor_user)
    get_page("School buses").move(add_section("Travel"), "last-child")
    client.force_login(editor_user)
    form = client.get(reverse("site_import:parent", args=[site_import.pk])).context["form"]
    assert form["pages"].value() == [get_page("Support").pk]
    change_parent(site_import, add_section("Advice"), "Support")
    publish(site_import)
    assert get_page("School buses").url == "/travel/buses/"
    assert client.get("/send/").url == "/advice/send/"


def test_move_needs_permission_and_a_parent_outside_the_pages(editor_user):
    site_import = publish(draft(editor_user))
    with raises_code(ValidationError, "inside_itself"):
        change_parent(site_import, get_page("School buses"), "Support")
    GroupPagePermission.objects.filter(permission__codename="publish_page").delete()
    with raises_code(ValidationError, "permission"):
        change_parent(SiteImport.objects.get(), add_section("Advice"), "Support")


def test_command_says_when_pages_are_not_under_its_parent(db, tmp_path, capsys):
    add_section("Wrong")
    (tmp_path / "buses.html").write_text("<h1>Buses</h1><p>Ask us.</p>")
    for parent in ("/wrong/", "/"):
        call_command("import_site", str(tmp_path), "--parent", parent)
    assert capsys.readouterr().out.count("“Buses” is under “Wrong”") == 1


def test_discard_screen_counts_what_goes_and_what_stays(editor_user, client):
    first = draft(editor_user)
    second = draft(editor_user)
    client.force_login(editor_user)
    assert "2 drafts will be deleted" in client.get(reverse("site_import:discard", args=[first.pk])).text
    url = reverse("site_import:discard", args=[second.pk])
    screen = client.get(url).text
    assert "0 drafts will be deleted" in screen
    assert "Created by another import: 2" in screen
    assert reverse("site_import:status", args=[first.pk]) in screen
    assert "2 pages will stay" in client.post(url, follow=True).text


def test_short_link_is_an_alias_unless_pages_share_it(editor_user, client):
    short_links = {"a": "/node/4", "b": "/?p=4", "c": "/node/1", "d": "/node/1", "e": "https://example.com/x"}
    site = {f"/send/{name}/": (name, f'<link rel=shortlink href="{url}">') for name, url in short_links.items()}
    site["/send/"] = ("Support", '<a href="/node/4">this</a>')
    publish(draft(editor_user, site))
    assert 'href="/send/a/"' in str(get_page("Support").body)
    assert client.get("/node/4").url == "/send/a/"
    assert client.get("/?p=4").url == "/send/b/"
    assert Redirect.objects.count() == 2


def test_file_with_no_useful_name_gets_its_own_title_or_a_note(editor_user):
    files = {
        "sb_v1.pdf": pdf("Short breaks statement"),
        "sb_v2.pdf": build_pdf(f"{show_text('Wexcombe Council')} {show_text('Canoeing weekends', y=500)}"),
        "sb_v3.pdf": pdf("Microsoft Word - sb3"),
    }
    links = " or ".join(f'<a href="/{name}">click here</a>' for name in files)
    site_import = draft(editor_user, {"/send/": ("Support", links)}, files)
    assert {each.title for each in Document.objects.all()} == {"Short breaks statement", "Canoeing weekends", "Sb v3"}
    [note] = site_import.pages.get().notes
    assert "Sb v3" in note

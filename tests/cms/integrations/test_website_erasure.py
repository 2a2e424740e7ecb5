"""Subject access and erasure for news, other ungoverned pages and library files."""

import sqlite3
from collections import Counter
from contextlib import closing
from datetime import date
from importlib import import_module
from unittest.mock import patch
from urllib.parse import urlencode

import pytest
from django.apps import apps
from django.core.files.base import ContentFile
from django.db import connection
from django.urls import reverse
from django.utils import timezone
from django_tasks_db.models import DBTaskResult
from wagtail.admin.models import FormState
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.images.tests.utils import get_test_image_file
from wagtail.log_actions import log
from wagtail.models import Comment, Page, PageLogEntry

from cms.models import AlertBanner, HomePage, MissingPath, NewsPage, StandardPage
from cms.operations.backup import create
from cms.redirects.missing.actions import _save_counts
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.models import ErasedFile, ErasureRequest, Post
from governance.privacy.actions.erase import approve_erasure
from governance.privacy.erasure import leftovers
from governance.privacy.subject_access import search_by_name
from tests import accounts
from tests.cms.integrations.support import erase_everywhere, erase_from_first_result, tick_all
from tests.cms.news.support import add_news
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers
from tests.governance.support.database_dump import dump_rows
from tests.localoffer.support import editors
from tests.localoffer.support.content import add_guide
from tests.localoffer.support.council import create_council, page, titles

pytestmark = pytest.mark.django_db
NAME = "Zoë O’Quernby"
OLD_URL = "/latest-news/zoe-oquernbys-medal/"


@pytest.fixture(autouse=True)
def folders(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    settings.MEDIA_ROOT = tmp_path / "media"


@pytest.fixture
def committed(django_capture_on_commit_callbacks):
    return lambda: django_capture_on_commit_callbacks(execute=True)


@pytest.fixture
def person():
    person = making.council_officer(Post.DATA_PROTECTION_OFFICER)
    person.user = officers.account("dpo")
    return registers.save_record(row=person, by=making.BY)


@pytest.fixture
def officer(person):
    return officers.signed_in(person, role="Data protection officer")


@pytest.fixture
def erase(officer, committed):
    def erase_and_commit(name=NAME, *, tick=tick_all):
        with committed():
            erase_from_first_result(officer, name, tick=tick)

    return erase_and_commit


def tick_none(label):
    return False


def publish(item, **changes):
    item.refresh_from_db()
    for field, value in changes.items():
        setattr(item, field, value)
    item.save_revision(log_action=True).publish()
    return item


def add_named_news(**fields):
    body = f'<p>Well done, <b>Zoë</b> O’Quernby. <a href="{OLD_URL}">Share this</a></p>'
    item = add_news(f"{NAME}’s medal", slug="zoe-oquernbys-medal", summary=f"{NAME} won.", body=body, **fields)
    return publish(item)


def find_traces():
    return {row.partition(":")[0] for row in dump_rows() if "quernb" in row.lower()}


def dump_search_index(folder):
    with closing(sqlite3.connect(folder / "search.sqlite3")) as index:
        tables = index.execute("SELECT name FROM sqlite_master WHERE type = 'table'").fetchall()
        return str([index.execute(f'SELECT * FROM "{table}"').fetchall() for (table,) in tables]).lower()


def list_files(folder):
    return sorted(path.name for path in (folder / "media").rglob("*") if path.is_file())


@pytest.mark.release
def test_a_name_in_live_news_and_a_picture_is_then_in_no_table(erase, person, committed, client, tmp_path, settings):
    settings.PAGE_CACHE = True
    create_council(tmp_path)
    with committed():
        image = Image.objects.create(title=f"{NAME} swimming", file=get_test_image_file("Zoe_OQuernby2.png"))
        image.tags.add(NAME)
        image.save()
        log(image, "wagtail.create")
        item = add_named_news(image=image, image_alt=f"{NAME} with a medal")
    Comment.objects.create(page=item, user=person.user, text=f"Did {NAME} agree?", contentpath="title")
    preview = {"data": urlencode({"title": NAME}), "last_updated_at": timezone.now()}
    FormState.objects.update_or_create_by_instance(item, user=person.user, defaults=preview)
    outputs = ["/", "/latest-news/", "/sitemap.xml", reverse("news-feed")]
    assert all("quernb" in client.get(url).text.lower() for url in outputs)
    assert titles(page(client, q="O’Quernby")) == [item.title]
    assert "quernb" in dump_search_index(tmp_path)
    entries = set(PageLogEntry.objects.values_list("pk", flat=True))

    erase()

    assert find_traces() == set()
    assert "quernb" not in dump_search_index(tmp_path)
    assert search_by_name("OQuernby") == search_by_name(NAME) == []
    assert list_files(tmp_path) == ["erased.png"]
    assert client.get(OLD_URL).status_code == 404
    assert not titles(page(client, q="O’Quernby"))
    new_url = f"/latest-news/page-{item.pk}/"
    for url in [*outputs, new_url]:
        assert "quernb" not in client.get(url).text.lower()
    assert "[erased] won." in client.get(new_url).text
    assert f'<a href="{new_url}"' in str(NewsPage.objects.get().body.get_prep_value())
    assert entries < set(PageLogEntry.objects.values_list("pk", flat=True))
    assert PageLogEntry.objects.get(action="cms.erase_name").user == person.user
    assert integrity.verify().is_whole


@pytest.mark.parametrize("slug", ["zoe-oquernbys-medal", "a-medal"])
def test_a_name_that_was_edited_out_is_erased(erase, committed, slug):
    with committed():
        item = publish(add_named_news(), title="A medal", summary="A swimmer won.", body="<p>Bravo.</p>", slug=slug)
    assert Redirect.objects.exists() is (slug == "a-medal")
    (match,) = search_by_name(NAME)
    assert "zoe-oquernbys-medal" in match.says

    erase(tick=tick_none)

    assert find_traces() == set()
    item.refresh_from_db()
    assert item.title == "A medal"
    item.revisions.earliest("pk").publish()
    assert NewsPage.objects.get().title == "[erased]’s medal"


def test_the_history_of_deleted_news_and_pictures_is_found_and_kept(erase):
    add_named_news().delete()
    image = Image.objects.create(title="zoe_oquernby", file=get_test_image_file())
    log(image, "wagtail.delete")
    image.delete()
    entries = PageLogEntry.objects.count()
    assert [match.says for match in search_by_name(NAME)] == [
        f"{NAME}’s medal: page history: “{NAME}’s medal”",
        "zoe_oquernby: history: “zoe_oquernby”",
    ]
    assert search_by_name(NAME, until=date(2020, 1, 1)) == []

    erase()

    assert find_traces() == set()
    assert PageLogEntry.objects.count() == entries
    assert PageLogEntry.objects.get(action="wagtail.delete").label == "[erased]’s medal"


def test_only_the_ticked_page_changes(erase):
    add_named_news()
    add_news(f"Another {NAME}")

    erase(tick=tick_none)

    assert {item.title for item in NewsPage.objects.all()} == {f"{NAME}’s medal", "Another [erased]"}


def test_pages_below_move_and_new_addresses_do_not_clash(erase, client):
    home = HomePage.objects.get()
    parent = publish(home.add_child(instance=StandardPage(title=NAME)))
    home.add_child(instance=StandardPage(title="Taken", slug=f"page-{parent.pk}"))
    publish(parent.add_child(instance=StandardPage(title="Photos")))

    erase()

    assert find_traces() == set()
    assert client.get(f"/page-{parent.pk}-1/photos/").status_code == 200
    assert Page.objects.get(pk=parent.pk).latest_revision.content["slug"] == f"page-{parent.pk}-1"


def test_each_childs_banner_still_opens_their_own_story(erase, client):
    for name in ("Mia Lee", "Tom Fry"):
        item = publish(add_news(f"{name} wins", summary=f"It was at {name.split()[0]}ford."))
        AlertBanner.objects.create(message=name[0], link_url=item.url, link_text="Read", ends_at=timezone.now())

    erase("Mia Lee", tick=tick_none)
    erase("Tom Fry", tick=tick_none)

    links = dict(AlertBanner.objects.values_list("message", "link_url"))
    assert "mia" not in links["M"]
    assert "Miaford" in client.get(links["M"]).text
    assert "Tomford" in client.get(links["T"]).text


def test_a_guide_leaves_the_search_index(erase, client, committed, tmp_path):
    create_council(tmp_path)
    with committed():
        publish(add_guide(), title=f"Swimming with {NAME}", slug="zoe-oquernby")
    assert titles(page(client, q="O’Quernby"))

    erase()

    assert not titles(page(client, q="O’Quernby"))
    assert titles(page(client, q="Swimming with erased")).count("Swimming with [erased]") == 1
    assert find_traces() == set()


def test_a_document_gets_a_new_title_and_file_name(erase, tmp_path):
    document = Document.objects.create(title=f"{NAME}’s poem", file=ContentFile(b"Old", "zoe-oquernby-1.txt"))
    document.file.delete(save=False)
    document.file = ContentFile(b"Roses", "ZoeOQuernby.txt")
    document.save()

    erase()

    assert find_traces() == set()
    assert list_files(tmp_path) == ["erased.txt"]
    assert (tmp_path / "media" / Document.objects.get().file.name).read_bytes() == b"Roses"


def test_redirects_and_missing_paths_are_deleted_and_old_news_links_are_not_counted(erase):
    log(Redirect.add_redirect("/zoe-oquernby", "https://example.org/"), "wagtail.create")
    MissingPath.objects.create(path="/stars/zoe-oquernby/")

    erase()
    _save_counts(Counter([OLD_URL, "/clubs/"]))

    assert find_traces() == set()
    assert MissingPath.objects.get().path == "/clubs/"


def test_governed_text_and_its_files_keep_the_two_officer_route(person):
    edition = approval_rounds.draft(approval_rounds.boards(), f"{NAME} waited.")
    draft = edition.page.specific
    document = approval_rounds.document("zoe-oquernby.txt", b"Notes")
    draft.body = approval_rounds.body_of(f"{NAME} waited.", document)
    draft.save_revision()
    assert {match.kind for match in search_by_name(NAME)} == {"draft", "document"}
    before = [row for row in dump_rows() if "quernb" in row.lower() and "_fts_" not in row]

    assert erase_everywhere(NAME, person) == (0, 1)

    assert set(before) <= set(dump_rows())


def test_two_officers_leave_no_word_of_a_name_in_a_drafts_indexes(person, committed):
    with committed():
        draft = approval_rounds.draft(approval_rounds.boards(), f"“{NAME} waited.”").page.specific
        draft.title = f"What {NAME} needs"
        draft.save()
        draft.save_revision()
    assert any("wagtailsearch" in table for table in find_traces())
    erase_everywhere(NAME, person)

    with committed():
        approve_erasure(request=ErasureRequest.objects.get(), by=making.council_officer(Post.MONITORING_OFFICER))

    assert find_traces() == set()


def test_a_first_name_starts_unticked_and_leaves_ordinary_words(erase, officer):
    add_news("Will wins", slug="wills-and-trusts", summary="Will you join us? Will will show Willow.")
    assert not page(officer, search_by_name("Will")[0].url).select("input[name=mentions][checked]")

    erase("Will", tick=lambda label: "join us" not in label)

    item = NewsPage.objects.get()
    assert (item.title, item.slug) == ("[erased] wins", "wills-and-trusts")
    assert item.summary == "Will you join us? [erased] will show Willow."


def test_markup_is_never_rewritten(erase):
    link = f'<a id="{HomePage.objects.get().pk}" linktype="page">home</a>'
    publish(add_news(body=f"<p>Ms Page went {link}.</p>"))

    erase("page")

    assert NewsPage.objects.get().body.get_prep_value()[0]["value"] == f"<p>Ms [erased] went {link}.</p>"


def test_an_outside_link_is_removed_and_not_edited(erase):
    publish(add_news(body='<p>See <a href="https://mia.com">her blog</a>.</p>'))

    erase("Mia")

    assert NewsPage.objects.get().body.get_prep_value()[0]["value"] == "<p>See <a>her blog</a>.</p>"


def test_an_editor_that_was_open_cannot_publish_the_name_again(erase):
    item = publish(add_news(summary=f"{NAME} won."))
    editor = accounts.signed_in("Editor")
    url = reverse("wagtailadmin_pages:edit", args=[item.pk])
    publishing = {"action-publish": "1", "body-count": "0"}
    opened = editors.form_of(editor, url) | publishing

    erase()

    assert editor.post(url, opened).context["form"].has_error("__all__", "erased_since")
    assert find_traces() == set()
    assert editor.post(url, editors.form_of(editor, url) | publishing).status_code == 302


def test_an_erased_file_is_deleted_even_if_the_process_dies_after_the_commit(person, tmp_path, queued):
    Document.objects.create(title="Poem", file=ContentFile(b"Roses", "zoe-oquernby.txt"))

    with patch("django.db.transaction.on_commit"):
        erase_everywhere(NAME, person)

    assert list_files(tmp_path) == ["erased.txt", "zoe-oquernby.txt"]
    assert DBTaskResult.objects.filter(task_path=leftovers.delete_leftovers_task.module_path).exists()
    with patch.object(create, "create_archive", lambda target: str(list_files(tmp_path))):
        assert create.back_up(tmp_path / "backup.zip") == "['erased.txt']"
    assert not ErasedFile.objects.exists()


@pytest.mark.only_on("postgresql")
def test_postgresql_keeps_no_sample_of_the_name(person):
    for _ in range(3):
        AlertBanner.objects.create(message=NAME, ends_at=timezone.now())
    samples = "SELECT most_common_vals::text FROM pg_stats WHERE tablename = 'cms_alertbanner' AND attname = 'message'"
    with connection.cursor() as cursor:
        cursor.execute("ANALYZE cms_alertbanner")
        assert NAME in cursor.execute(samples).fetchone()[0]

        erase_everywhere(NAME, person)

        assert cursor.execute(samples).fetchone()[0] == "{[erased]}"


def test_the_erase_screen_says_when_nothing_is_left(erase, officer):
    add_named_news()
    (match,) = search_by_name(NAME)

    erase()

    assert "No record has that name now." in officer.get(match.url, follow=True).text


def test_a_sentence_that_changed_after_the_preview_is_not_erased(officer):
    item = add_news(summary=f"{NAME} won.")
    url = search_by_name(NAME)[0].url
    opened = editors.form_of(officer, url)
    NewsPage.objects.filter(pk=item.pk).update(summary=f"Another {NAME} lost.")

    assert officer.post(url, opened).context["form"].has_error("mentions", "invalid_choice")
    assert NewsPage.objects.get().summary == f"Another {NAME} lost."


def test_past_erasures_are_listed_and_the_upgrade_asks_for_a_check(erase, officer):
    ask_for_a_check = import_module("cms.migrations.0032_check_past_erasures").ask_for_a_check
    url = reverse("past-erasures")
    ask_for_a_check(apps, None)
    assert url not in officer.get("/admin/").text
    add_named_news()
    erase()

    ask_for_a_check(apps, None)

    assert url in officer.get("/admin/").text
    assert page(officer, url).select_one("td a").text == "[erased]’s medal"
    officer.post(url, {"is_checked": "on"})
    assert url not in officer.get("/admin/").text

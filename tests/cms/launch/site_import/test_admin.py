"""The admin screens of a website import. tests/browser/editors/test_site_import.py follows a whole import."""

import pytest
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import get_resolver, reverse

from cms.launch.demo import old_website
from cms.launch.site_import.admin import queue
from cms.launch.site_import.admin.forms import AreaForm, StartForm
from cms.launch.site_import.sources.addresses import UNKNOWN_ORIGIN
from cms.launch.templatetags.site_import_tags import format_link
from cms.models import OldPage, SiteImport, User
from tests.admin_titles import repeats_title

PATHS = {"News": "news/", "Spring": "news/spring/", "Travel": "travel/"}
HTML = "<main><h1>{0}</h1><p>All about {0}.</p><div class='x'>Bins go out on Monday.</div></main>"


def sign_in(client, role):
    user = User.objects.create_user(email=f"{role}@example.org")
    user.groups.add(Group.objects.get(name=role))
    client.force_login(user)


@pytest.fixture
def site_import(home, client):
    sign_in(client, "Editor")
    site_import = SiteImport.objects.create(source="old.zip", parent=home, status="review", has_copy=True)
    for title, path in PATHS.items():
        site_import.pages.create(url=f"https://www.example.org/{path}", key=path, title=title, html=HTML.format(title))
    return site_import


@pytest.fixture
def ids(site_import):
    return dict(site_import.pages.values_list("title", "pk"))


def url_of(screen, site_import, *args):
    return reverse(f"site_import:{screen}", args=[site_import.pk, *args])


def get_choices():
    return list(OldPage.objects.values_list("choice", flat=True))


def test_every_screen_needs_an_editor(client, site_import):
    sign_in(client, "Moderator")

    _, resolver = get_resolver().namespace_dict["site_import"]
    for pattern in resolver.url_patterns:
        url = reverse(f"site_import:{pattern.name}", args=[site_import.pk] * len(pattern.pattern.converters))
        assert client.get(url).url == "/admin/"
        assert client.post(url).url == "/admin/"


def test_screens_print_their_title_once(client, site_import):
    for url in (reverse("site_import:index"), url_of("tree", site_import)):
        response = client.get(url)
        assert response.status_code == 200
        assert not repeats_title(response)


def test_start_needs_an_address_or_a_zip_or_both(home):
    both = StartForm({"parent": home.pk, "address": "example.org"}, {"upload": SimpleUploadedFile("a.zip", b"x")})

    assert both.is_valid()
    assert StartForm({"parent": home.pk}).has_error("address", "required")


def test_a_long_list_is_shown_in_parts(client, site_import, monkeypatch):
    monkeypatch.setattr(queue, "ROWS_PER_SCREEN", 2)

    rows = client.get(url_of("tree", site_import), {"p": 2}).context["rows"]

    assert [old_page.title for old_page, _, _ in rows] == ["Travel"]


def test_trying_a_content_area_saves_nothing(client, site_import, ids):
    response = client.post(url_of("area", site_import, ids["News"]), {"other_remove": ".x"})

    assert "All about News" in response.context["preview"].html
    assert "Bins" not in response.context["preview"].html
    assert SiteImport.objects.get().remove == ""


def test_each_saved_selector_can_be_unticked():
    first = AreaForm(
        site_import=SiteImport(remove=".a"), areas=[], data={"remove": [".a"], "other_remove": ":is(b, i)"}
    )
    assert first.is_valid()

    second = AreaForm(site_import=SiteImport(remove=first.get_remove()), areas=[])

    assert [value for value, _ in second.fields["remove"].choices] == [".a", ":is(b, i)"]


def test_progress_refreshes_until_the_import_stops(client, site_import, queued, django_capture_on_commit_callbacks):
    SiteImport.objects.update(status="reading", has_copy=False, error="The disk is full.")

    stopped = client.get(url_of("tree", site_import), follow=True)
    with django_capture_on_commit_callbacks(execute=True):
        client.post(url_of("status", site_import))

    assert "The disk is full." in stopped.text
    assert "Refresh" not in stopped
    status_url = url_of("status", site_import)
    assert client.get(status_url)["Refresh"].endswith(f"; url={status_url}")


@pytest.mark.parametrize("url", [f"{UNKNOWN_ORIGIN}/a", "javascript:alert(1)"])
def test_only_a_known_web_address_is_a_link(url):
    assert "<a" not in format_link(url)


def test_a_held_file_is_accepted_only_by_its_own_button(client, site_import, queued):
    held = site_import.files.create(url="https://www.example.org/a.xlsx", error_code="hidden_content", sha256="abc")
    url = url_of("file", site_import, held.pk)

    assert client.post(url).context["form"].has_error("document", "required")
    assert site_import.files.get().accepted_sha256 == ""

    client.post(url, {"accept": ""})
    assert site_import.files.get().accepted_sha256 == "abc"


def test_discarding_returns_to_the_list(client, site_import):
    response = client.post(url_of("discard", site_import), follow=True)

    assert list(response.context["imports"]) == []


def test_the_demo_has_a_finished_import(client, home):
    old_website.load()
    sign_in(client, "Editor")

    result = client.get(url_of("status", SiteImport.objects.get())).context

    assert result["totals"] == [("Published", 3), ("Redirected", 1)]
    assert result["undecided_count"] == 1
    assert result["document_count"] == 1
    assert "Anniversary newsletter" in client.get("/newsletters/issue-12.html", follow=True).text


def test_pages_with_notes_are_counted_and_listed(client, site_import):
    SiteImport.objects.update(status="done")
    OldPage.objects.filter(title="Spring").update(notes=["A form was left out."])
    url = f"{url_of('status', site_import)}?notes=1"

    for screen in ("status", "publish"):
        assert f'href="{url}">1 page has notes' in client.get(url_of(screen, site_import)).text
    assert [page.title for page, _, _ in client.get(url).context["rows"]] == ["Spring"]

"""Counting missing paths, and the report that lists them."""

import pytest
from bs4 import BeautifulSoup
from wagtail.contrib.redirects.models import Redirect

from cms.launch.demo import old_website
from cms.models import MissingPath, StandardPage
from cms.redirects.missing import actions
from cms.redirects.missing.actions import can_store
from signpost.background.counts import flush_all
from tests.accounts import signed_in
from tests.cms.support.token_paths import list_token_paths

REPORT = "/admin/reports/missing-pages/"


def get_counts():
    flush_all()
    return dict(MissingPath.objects.values_list("path", "count"))


@pytest.mark.parametrize(
    "path",
    [
        "/Site Pages/Children's Q&A (2).aspx",
        "/wp-content/uploads/2024/03/SEND_Local_Offer_Annual_Report_2023-24_v2.pdf",
        "/Pages/SpecialEducationalNeedsAndDisabilities.aspx",
        "/downloads/file/20145/minutes-12-03-2024",
        "/health/research/café/",
        "/local-offer/search.aspx",
    ],
)
def test_an_old_address_is_stored(path):
    assert can_store(path)


@pytest.mark.parametrize(
    "path",
    [
        "/pl/Local-Offer/Comments/abc/).",
        "/local-offer/coments/k3Jx9_QmZp2LrT8vWb-5YdNc7HsA1eGu/",
        "/x/9f86d081884c7d659a2feaa0c55ad015",
        "/acount/password/reset/key/1-abc/",
        "/unsubscribe/jo@example.org",
        "/unsubscribe/jo%40example.org",
        "/near/cv1-5rr/",
        "/call/07700+900123",
        "/local-offer/search/bedwetting/",
        "/find?q=bedwetting",
        "/my son is not sleeping",
        "/admin/nothing/",
        "/decisions/a-name/",
        "/documents/12/a-name.pdf",
        "/.git/config",
        "/wp-login.php",
        "/apple-touch-icon.png",
        "//example.org/",
        "/a\0",
        "/long" * 52,
    ],
)
def test_a_private_or_useless_path_is_not_stored(path):
    assert not can_store(path)


def test_no_route_with_a_token_is_stored_even_when_damaged():
    paths = [path.replace("/", "/x", 1) for path in list_token_paths("cut")]

    assert [path for path in paths if can_store(path)] == []


def test_each_failed_visit_counts_once_without_its_query(home, client):
    Redirect.add_redirect("/moved", "/")

    for url in ("/Old?q=autism", "/old/", "/old;jsessionid=A1", "/moved", "/local-offer", "/near/CV15RR/"):
        client.get(url, follow=True)
    client.head("/old/")

    assert get_counts() == {"/Old/": 3}


def test_spellings_of_a_path_share_a_row(db):
    for path in ("/École/", "/école/index.html", "/école/index.php"):
        actions.count_request(path)

    assert get_counts() == {"/École/": 2, "/école/index.php": 1}


def test_a_full_list_keeps_popular_paths_and_admits_new_ones(db, monkeypatch):
    monkeypatch.setattr(actions, "MAX_POPULAR", 2)
    monkeypatch.setattr(actions, "MAX_NEWEST", 3)
    MissingPath.objects.create(path="/popular", count=50)

    for number in range(20):
        actions.count_request(f"/crawled/{number}")
        actions.count_request(f"/crawled/{number}")
        if number >= 10:
            actions.count_request("/new")
        flush_all()

    assert MissingPath.objects.count() == 5
    assert list(get_counts().items())[:2] == [("/popular", 50), ("/new", 10)]


def test_a_missing_path_neither_enters_nor_expires_the_page_cache(home, client, settings):
    settings.PAGE_CACHE = True
    for url in ("/", "/", "/old/", "/old/"):
        client.get(url)
    flush_all()

    assert "Cache-Status" in client.get("/")
    assert get_counts() == {"/old/": 2}


def test_an_editor_redirects_the_most_requested_path(home, client):
    editor = signed_in("Editor")
    MissingPath.objects.create(path="/Q&A + more.aspx", count=900)
    old_website.load_redirects()

    link = BeautifulSoup(editor.get(REPORT).text, "html.parser").find("a", string="Add redirect")
    field = BeautifulSoup(editor.get(link["href"]).text, "html.parser").find(id="id_old_path")
    data = {"old_path": field["value"], "redirect_page": home.pk}
    report = editor.post(field.find_parent("form")["action"], data, follow=True)

    assert [row.path for row in report.context["object_list"]] == list(old_website.MISSING_PATHS)
    assert client.get("/Q&A%20+%20more.aspx")["Location"] == "/"


def test_a_path_stays_listed_until_all_of_it_works(home):
    for path in ("/published/", "/draft/", "/view.aspx", "/index.php", "/local-offer/services/none/"):
        actions.count_request(path)
    flush_all()
    home.add_child(instance=StandardPage(title="Published"))
    draft = home.add_child(instance=StandardPage(title="Draft", live=False))
    Redirect.add_redirect("/view.aspx?id=1", "/")
    Redirect.add_redirect("/view.aspx?familychannel=1", "/")
    Redirect.add_redirect("/draft/index.html", draft)

    actions.delete_fixed_paths(home.get_site())

    assert set(get_counts()) == {"/draft/", "/view.aspx", "/index.php", "/local-offer/services/none/"}


@pytest.mark.parametrize(("role", "allowed"), [("Editor", True), ("Moderator", False)])
def test_roles_that_see_and_dismiss_paths(home, role, allowed):
    staff = signed_in(role)
    row = MissingPath.objects.create(path="/old/")

    staff.post(f"{REPORT}{row.pk}/dismiss/")

    assert MissingPath.objects.exists() is not allowed
    assert (REPORT in staff.get("/admin/reports/").text) is allowed
    # Dismissing the last row of a page returns to a page that no longer exists.
    assert (staff.get(f"{REPORT}?p=2").status_code == 200) is allowed

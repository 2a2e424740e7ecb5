"""Adding, importing and following redirects from an old site."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents import get_document_model
from wagtail.models import ModelLogEntry

from cms.models import StandardPage
from cms.redirects.admin import RedirectForm
from signpost.inputs.limits import MAX_REDIRECT_ROWS
from tests.accounts import signed_in
from tests.factories.workbooks import workbook
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.usefixtures("home")

IMPORT = "/admin/redirects/import/"


@pytest.mark.parametrize(("role", "allowed"), [("Editor", True), ("Administrator", True), ("Moderator", False)])
def test_roles_that_manage_redirects(role, allowed):
    staff = signed_in(role)

    staff.post("/admin/redirects/add/", {"old_path": "/old.aspx", "redirect_link": "/local-offer/"})

    assert Redirect.objects.exists() is allowed
    assert ("/admin/redirects/" in staff.get("/admin/settings/").text) is allowed
    assert (staff.get(IMPORT).status_code == 200) is allowed


def test_editing_keeps_a_path_as_the_destination():
    editor, url = signed_in("Editor"), f"/admin/redirects/{Redirect.add_redirect('/old', '/new/').pk}/"

    editor.post(url, form_of(editor, url) | {"old_path": "/older"})

    assert Redirect.objects.values_list("old_path", "redirect_link").get() == ("/older", "/new/")


@pytest.mark.parametrize(
    ("link", "code"), [("", "one_destination"), ("/old/", "same_url"), ("Swimming", "invalid"), ("//a", "invalid")]
)
def test_a_useless_destination_is_rejected(link, code):
    assert RedirectForm({"old_path": "/old", "redirect_link": link}).has_error("redirect_link", code)


@pytest.mark.parametrize(
    ("old", "visited"),
    [
        ("https://old.example.org/Services/View.aspx?id=12&cat=3", "/services/view.aspx?cat=3&ID=12&utm_source=a"),
        ("/local-offer/education/", "/local-offer/education"),
        ("/local-offer/services/123", "/local-offer/services/123/?a=1"),
        ("/media/7/Café guide.pdf", "/media/7/Caf%C3%A9%20guide.pdf"),
        ("/find.php?q=short+breaks", "/find.php?q=short%20breaks"),
        ("https://old.example.org/pages/children%27s-services.aspx", "/pages/children%27s-services.aspx"),
        ("/files/Education%2C%20health%20and%20care.pdf", "/files/education,%20health%20and%20care.pdf"),
        ("/a%2Fb/Q%26A (1%29%3F?id=1%2c2", "/a%2Fb/Q&A%20(1)%3F?id=1,2"),
        ("/caf%E9", "/caf%E9"),
        ("/view.do;part=2", "/view.do;part=2"),
        ("/?page_id=12", "/?page_id=12"),
        ("/index.php?page_id=12", "/?page_id=12"),
        ("/send/", "/SEND/Default.aspx"),
        ("/send/index.html", "/send"),
        ("/École/", "/%C3%89cole/index.htm"),
        ("/advice.page?id=1", "/advice.page;jsessionid=A1.node2?id=1"),
        ("/documents/12/Travel policy.pdf", "/documents/12/travel%20policy.PDF?v=3"),
        ("/media/images/map.png", "/media/images/map.png?width=300"),
        ("/local-offer/comments/how-to/", "/local-offer/comments/how-to/"),
    ],
)
def test_an_old_url_redirects_at_once_with_the_page_cache(client, settings, old, visited):
    settings.PAGE_CACHE = True
    client.get(visited)
    Redirect.add_redirect(old, "/new/")

    response = client.get(visited)

    assert (response.status_code, response.get("Location")) == (301, "/new/")


def test_the_closest_redirect_wins(client):
    for query in ("?id=aB", "?id=Ab", ""):
        Redirect.add_redirect(f"/service.page{query}", f"/new/{query}")

    assert client.get("/service.page?id=aB&channel=1")["Location"] == "/new/?id=aB"
    assert client.get("/service.page?id=aBc")["Location"] == "/new/"


def test_a_redirect_neither_hides_a_page_nor_loops(client):
    Redirect.add_redirect("/", "/new/")
    Redirect.add_redirect("/Gone", "/gone/")

    assert client.get("/?utm_source=a").status_code == 200
    assert client.get("/Gone", follow=True).status_code == 404


def test_a_folder_and_its_index_file_can_have_different_redirects(client):
    Redirect.add_redirect("/send/index.html", "/a/")
    Redirect.add_redirect("/send/", "/b/")

    assert client.get("/SEND/index.html")["Location"] == "/a/"
    assert client.get("/SEND/")["Location"] == "/b/"


def test_a_page_that_kept_its_path_is_found_by_its_old_spellings(client, home):
    home.add_child(instance=StandardPage(title="SEND", slug="send"))
    home.add_child(instance=StandardPage(title="Draft", slug="draft", live=False))

    assert client.get("/SEND/")["Location"] == "/send/"
    assert client.get("/send/index.html?utm_source=a")["Location"] == "/send/"
    assert client.get("/send/index.php?id=12").status_code == 404
    assert client.get("/draft/index.html").status_code == 404


@pytest.mark.parametrize("path", ["/local-offer", "/local-offer/schools"])
def test_a_redirect_does_not_hide_a_url_typed_without_its_slash(client, path):
    Redirect.add_redirect(path, "/new/")

    assert client.get(path)["Location"] == f"{path}/"


def test_an_editor_redirects_to_a_document(client):
    editor = signed_in("Editor")
    document = get_document_model().objects.create(title="Menu", file=SimpleUploadedFile("café.txt", b"Soup"))
    data = {"old_path": "/files/Old menu.txt", "redirect_document": document.pk}

    refused = editor.post("/admin/redirects/add/", data | {"redirect_link": "/new/"})
    editor.post("/admin/redirects/add/", data)

    assert refused.context["form"].has_error("redirect_link", "one_destination")
    assert client.get("/files/Old%20menu.txt")["Location"] == document.url


def test_the_preview_shows_an_accented_address_if_the_encoding_was_guessed():
    file = SimpleUploadedFile("old.csv", "From,To\n/café.aspx,/a/\n".encode("cp1252"))

    preview = signed_in("Editor").post(IMPORT, {"file": file}).context

    [warning] = preview["view"].warnings
    assert "Check the accents and symbols in these words: /caf" in warning


def test_import_previews_then_adds_the_valid_rows():
    editor = signed_in("Editor")
    Redirect.add_redirect("/known", "/kept/")
    text = (
        "From,To\nhttps://old.example.org/café.aspx?id=1,/a/\n\n/café.aspx?id=1,/b/\n/known,/c/\n/plan/,/d/\n/short\n"
    )

    preview = editor.post(IMPORT, {"file": SimpleUploadedFile("old.csv", text.encode())}).context
    assert (len(preview["view"].warnings), Redirect.objects.count()) == (4, 1)
    editor.post(preview["view"].action_url, {"confirm": preview["choices"]})

    assert dict(Redirect.objects.values_list("old_path", "redirect_link")) == {
        "/known": "/kept/",
        "/café.aspx?id=1": "/a/",
    }
    assert ModelLogEntry.objects.get(label="/café.aspx?id=1").user.email == "editor@example.org"


@pytest.mark.parametrize(
    "text", ["/a,/b\n", "From,To\n" + "/a,/b\n" * (MAX_REDIRECT_ROWS + 1)], ids=["headings", "length"]
)
def test_an_unsuitable_file_is_rejected(text):
    assert signed_in("Editor").post(IMPORT, {"file": SimpleUploadedFile("old.csv", text.encode())}).status_code == 422


@pytest.mark.everyday
def test_a_workbook_gives_its_links_and_not_its_hidden_rows():
    editor = signed_in("Editor")
    file = workbook(
        "From|To", "/a|New page", "/b", "/c", merged=["B2:B4"], links={"B2": "https://example.org/"}, hidden=[3]
    )

    page = editor.post(IMPORT, {"file": SimpleUploadedFile("old.xlsx", file.read())})

    assert page.context["preview"].rows == ["/a to https://example.org/", "/c to https://example.org/"]
    assert "left out: 3." in page.text
    assert editor.post(IMPORT, {"file": SimpleUploadedFile("old.csv", b"From,To")}).status_code == 422


@pytest.mark.parametrize("old", ["/directory/*", "/view?id=*", "/news/(.+)", "/news/:slug"])
def test_a_wildcard_is_rejected(old):
    assert RedirectForm({"old_path": old, "redirect_link": "/new/"}).has_error("old_path", "wildcard")


def test_a_loop_through_stored_redirects_is_rejected(settings):
    Redirect.add_redirect("/b", f"{settings.SITE_URL}/C/?from=b#top")
    last = Redirect.add_redirect("/c", "/a%27s")

    assert RedirectForm({"old_path": "/a's", "redirect_link": "/b/"}).has_error("redirect_link", "loop")
    assert RedirectForm({"old_path": "/a's?id=1", "redirect_link": "/b/"}).is_valid()
    assert RedirectForm({"old_path": "/a's", "redirect_link": "https://other.example.org/b"}).is_valid()
    assert RedirectForm({"old_path": "/a's", "redirect_link": "/c"}, instance=last).is_valid()


@pytest.mark.everyday
def test_import_skips_the_row_that_closes_a_loop():
    file = SimpleUploadedFile("old.csv", b"From,To\n/short-breaks-old,/respite\n/respite,/short-breaks-old")

    page = signed_in("Editor").post(IMPORT, {"file": file})

    assert page.context["preview"].rows == ["/short-breaks-old to /respite"]
    assert "loop" in page.context["view"].warnings[0]

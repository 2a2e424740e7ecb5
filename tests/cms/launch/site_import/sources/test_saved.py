"""Reading folders and ZIP files, as browsers and mirroring tools save them."""

from pathlib import Path
from zipfile import ZipFile

import pytest

from cms.launch.site_import.sources.addresses import UNKNOWN_ORIGIN
from cms.launch.site_import.sources.saved import SavedSource
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from tests.cms.launch.site_import.sources.support import make_canonical, make_page, make_sitemap, read_outcomes

SITE = Path(__file__).parents[1] / "data" / "site"
ORIGIN = "https://www.example.org"
PDF = b"%PDF-1.7"


@pytest.fixture
def open_zip(tmp_path):
    def write_and_open(files, folder_url=""):
        with ZipFile(tmp_path / "site.zip", "w") as archive:
            for name, content in files.items():
                archive.writestr(name, content)
        return SavedSource(tmp_path / "site.zip", folder_url=folder_url)

    return write_and_open


@pytest.mark.parametrize("wrapper", ["", "Old site/", "Desktop\\copy\\"])
@pytest.mark.parametrize("states_origin", [True, False])
def test_zip_gives_the_same_pages_and_files_as_the_folder(open_zip, wrapper, states_origin):
    files = {"__MACOSX/._index.html": b"\0"}
    for path in filter(Path.is_file, SITE.rglob("*")):
        content = path.read_bytes()
        if not states_origin:
            content = content.replace(b"canonical", b"").replace(b"urlset", b"")
        files[f"{wrapper}{path.relative_to(SITE)}"] = content
    source = open_zip(files)

    outcomes = read_outcomes(source, ORIGIN)

    assert outcomes == read_outcomes(SavedSource(SITE), ORIGIN)
    assert list(outcomes.values()) == ["read"] * 12
    assert source.get_file(f"{ORIGIN}/assets/docs/travel%20policy 2025.pdf?ver=3").filename == "Travel Policy 2025.pdf"
    assert source.get_file(f"{ORIGIN}/downloads/file/412/short_breaks_application").content.startswith(b"%PDF")
    assert source.get_file(f"{ORIGIN}/send/").code == "not_a_file"


def test_folder_of_one_section_keeps_its_old_paths():
    assert read_outcomes(SavedSource(SITE / "send"), ORIGIN) == read_outcomes(SavedSource(SITE), ORIGIN)


def test_pages_need_no_origin_or_extension(open_zip):
    home = make_page("Home", "https://charity.example.org/contact", "/libraries/contact")
    source = open_zip({"copy/index.html": home, "copy/contact": make_page("Contact")})

    assert read_outcomes(source, UNKNOWN_ORIGIN) == {"/": "read", "/contact": "read"}


@pytest.mark.parametrize("folder", ["", "SEND/", "Desktop/copy/", "copy/family/send/", "www.example.org/family/send/"])
@pytest.mark.parametrize("ending", ["", "/index.html", "/sitemap.xml?page=1"])
def test_address_places_a_folder_that_has_relative_links(open_zip, folder, ending):
    files = {"index.html": make_page("Home", "bus.html", "/bus"), "bus.htm": make_page("Bus"), "docs/a.pdf": PDF}
    source = open_zip({folder + name: content for name, content in files.items()}, f"{ORIGIN}/family/send{ending}")

    assert list(read_outcomes(source, ORIGIN)) == ["/family/send/", "/family/send/bus.htm"]
    assert source.get_file(f"{ORIGIN}/family/send/docs/a.pdf").content == PDF


@pytest.mark.parametrize("path", ["/", "/send/"])
def test_address_does_not_move_a_whole_site(open_zip, path):
    source = open_zip({"copy/index.html": make_page("Home"), "copy/send/bus.html": make_page("Bus")}, ORIGIN + path)

    assert list(read_outcomes(source, ORIGIN)) == ["/", "/send/bus.html"]


def test_browser_save_as(open_zip):
    html = f'<!-- saved from url=(0035){ORIGIN}/send/travel --><p><img src="./Travel _ Council_files/bus.png">'
    source = open_zip(
        {
            "Travel _ Council.html": html,
            "Travel _ Council_files/bus.png": b"image",
            "Travel _ Council_files/saved_resource.html": make_page("Frame"),
        }
    )

    (page,) = source.iter_pages()

    assert page.url == f"{ORIGIN}/send/travel"
    assert source.get_file(page.content.decode().split('"')[1]).content == b"image"


def test_downloaded_document_is_matched_by_name_unless_two_links_share_it(open_zip):
    links = ["/docs/policy.pdf?v=2", "/2024/form.pdf", "/2025/form.pdf"]
    page = make_page("Travel", *links, head=f"<!-- saved from url=(0030){ORIGIN}/travel -->")
    source = open_zip({"Travel.html": page, "Policy.pdf": PDF, "form.pdf": PDF})

    assert source.get_file(ORIGIN + links[0]).content == PDF
    assert source.get_file(ORIGIN + links[1]).code == "not_found"


def test_page_keeps_both_its_canonical_and_its_linked_url(open_zip):
    source = open_zip({"12.html": make_page("Travel", "/12.html", head=make_canonical(f"{ORIGIN}/travel"))})

    (page,) = source.iter_pages()

    assert page.url == f"{ORIGIN}/travel"
    assert page.aliases == (f"{ORIGIN}/12.html",)


def test_wget_mirror(open_zip):
    source = open_zip(
        {
            "www.example.org/index.html": make_page("Home", "view.aspx%3Fid=1.html#top"),
            "www.example.org/index.html?stars=5.html": make_page("Home", "view.aspx%3Fid=1.html#top"),
            "www.example.org/view.aspx?id=1.html": make_page("One"),
            "www.example.org/view.aspx@id=2.html": make_page("Two"),
            "www.example.org/form.pdf?v=3": PDF,
        }
    )

    assert list(read_outcomes(source, ORIGIN)) == ["/", "/view.aspx?id=1", "/view.aspx?id=2"]
    assert f'"{ORIGIN}/view.aspx?id=1#top"'.encode() in next(source.iter_pages()).content
    assert source.get_file(f"{ORIGIN}/form.pdf?v=3").filename == "form.pdf"


def test_httrack_mirror(open_zip):
    comment = "<!-- Mirrored from www.example.org/view?id=1 by HTTrack Website Copier/3.x -->"
    refresh = '<META HTTP-EQUIV="Refresh" CONTENT="0; URL=view1a2b.html">'
    source = open_zip(
        {
            "index.html": make_page("Index", head="<title>Local index - HTTrack Website Copier</title>"),
            "www.example.org/view1a2b.html": make_page("One", head=comment),
            "www.example.org/old.html": make_page("Page has moved", head=refresh),
        }
    )

    (page,) = source.iter_pages()

    assert page.url == f"{ORIGIN}/view?id=1"
    assert page.aliases == (f"{ORIGIN}/old.html",)


def test_shared_canonical_link_loses_no_page(open_zip):
    source = open_zip({name: make_page(name, head=make_canonical(ORIGIN)) for name in ("a.html", "b.html")})

    assert read_outcomes(source, ORIGIN) == {"/a.html": "read", "/b.html": "read"}


def test_pages_that_are_not_read_are_listed(open_zip, monkeypatch):
    monkeypatch.setattr(limits, "MAX_SITE_PAGES", 3)
    monkeypatch.setattr(limits, "MAX_SITE_PAGE_BYTES", 100)
    source = open_zip(
        {
            "sitemap.xml": make_sitemap(f"{ORIGIN}/send/a.html", f"{ORIGIN}/send/unsaved", f"{ORIGIN}/waste"),
            "send/a.html": b"",
            "send/b.html": make_page("x" * 100),
            "send/c.html": make_page("C"),
            "send/d.html": make_page("D"),
            "send/e.mhtml": b"From: <Saved by Blink>",
        }
    )

    assert read_outcomes(source, f"{ORIGIN}/send/") == {
        "a.html": "empty",
        "b.html": "too_large",
        "c.html": "read",
        "d.html": "too_many_pages",
        "e.mhtml": "web_archive",
        "unsaved": "not_found",
    }


def test_nothing_outside_the_folder_is_read(tmp_path):
    folder = tmp_path / "site"
    folder.mkdir()
    (folder / "index.html").write_bytes(make_page("Home"))
    (tmp_path / "private.pdf").write_bytes(PDF)
    (folder / "link.pdf").symlink_to(tmp_path / "private.pdf")

    for path in ("/link.pdf", "/../private.pdf"):
        assert SavedSource(folder).get_file(UNKNOWN_ORIGIN + path).code == "not_found"


@pytest.mark.parametrize(
    ("name", "code"),
    [("missing", "not_found"), ("sitemap.xml", "not_a_zip"), ("assets", "no_pages"), ("send", "site_too_large")],
)
def test_unusable_source_is_refused(monkeypatch, name, code):
    monkeypatch.setattr(limits, "MAX_SITE_SAVED_FILES", 5)

    with pytest.raises(UnreadableInputError) as error:
        SavedSource(SITE / name)

    assert error.value.code == code

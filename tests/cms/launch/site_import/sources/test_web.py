"""Reading a live site, which is a server that the tests start."""

import gzip

import pytest

from cms.launch.site_import.sources import downloader
from cms.launch.site_import.sources.web import WebSource
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from tests.cms.launch.site_import.sources.support import make_canonical, make_page, make_sitemap, read_outcomes
from tests.localoffer.support.local_server import serving


@pytest.fixture
def server(local_downloads, monkeypatch):
    monkeypatch.setattr(downloader, "RETRY_PAUSE", 0)
    with serving() as created:
        yield created


def crawl(server, start="/send/"):
    return read_outcomes(WebSource(server.address + start), server.address)


def get_requests(server):
    return [request.path for request in server.asked]


def test_crawl_stays_within_the_site_and_path(server):
    with serving() as other:
        links = ["a", "A/#top", "/sendiass/", f"{other.address}/send/b", "away", "out", "x.pdf", "form"]
        server.bodies["/send/"] = make_page("SEND", *links)
        server.bodies["/send/a"] = make_page("A", "index.html")
        server.bodies["/send/form"] = b"%PDF-1.7"
        server.answers["/send/away"] = (301, {"Location": f"{other.address}/send/"})
        server.answers["/send/out"] = (301, {"Location": "/waste/"})

        assert crawl(server) == {
            "/send/": "read",
            "/send/a": "read",
            "/send/away": "outside_section",
            "/send/out": "outside_section",
        }
        assert WebSource(server.address).get_file(f"{other.address}/x.pdf").code == "outside_section"
        assert other.asked == []
    assert {"/sendiass/", "/waste/", "/send/x.pdf", "/send/index.html"}.isdisjoint(get_requests(server))


def test_failed_pages_are_listed_and_the_rest_go_on(server, monkeypatch):
    monkeypatch.setattr(limits, "MAX_SITE_PAGE_BYTES", 500)
    expected = {
        "/send/gone": "not_found",
        "/send/busy": "http_error",
        "/send/staff": "robots_disallowed",
        "/send/loop": "too_many_redirects",
        "/send/cut": "incomplete",
        "/send/long": "too_large",
        "/send/last": "read",
    }
    server.bodies = {path: make_page(path) for path in expected}
    server.bodies["/send/"] = make_page("SEND", *expected)
    server.bodies["/send/long"] = make_page("x" * 500)
    server.bodies["/robots.txt"] = b"User-agent: *\nDisallow: /send/staff"
    server.answers = {
        "/send/gone": (404, {}),
        "/send/busy": (503, {}),
        "/send/loop": (302, {"Location": "loop"}),
        "/send/cut": (200, {"Content-Length": "400"}),
    }

    assert crawl(server) == {"/send/": "read", **expected}
    assert get_requests(server).count("/send/busy") == 2
    assert "/send/staff" not in get_requests(server)


def test_private_network_is_refused():
    with serving() as server:
        assert crawl(server) == {"/send/": "private_network"}
        assert server.asked == []


@pytest.mark.parametrize("start", ["/send", "/send.aspx", "/send/home.htm", "/send/Pages/default.aspx"])
def test_section_is_found_from_its_first_page_after_a_redirect(server, start):
    server.answers["/localoffer"] = (301, {"Location": start})
    server.bodies = {start: make_page("SEND", "/send/a", "/waste"), "/send/a": make_page("A")}

    assert crawl(server, "/localoffer") == {start: "read", "/send/a": "read"}


def test_redirect_to_the_home_page_does_not_import_the_whole_site(server):
    server.answers["/send/"] = (302, {"Location": "/"})
    server.bodies["/"] = make_page("Council", "/waste")

    assert crawl(server) == {"/send/": "outside_section"}


def test_redirects_and_copies_become_aliases(server):
    server.bodies["/send/"] = make_page("SEND", "a", "old", "moved", "node/1", "a?stars=1", "a?id=2")
    for path in ("/send/a", "/send/node/1", "/send/a?stars=1"):
        server.bodies[path] = make_page("A", head=make_canonical("/send/a"))
    server.bodies["/send/a?id=2"] = make_page("B", head=make_canonical("/send/a"))
    server.bodies["/send/moved"] = make_page("Moved", head='<meta http-equiv="Refresh" content="0; URL=a">')
    server.answers["/send/old"] = (301, {"Location": "a"})
    start = f"{server.address}/send/"

    aliases = {page.url.removeprefix(start): page.aliases for page in WebSource(start).iter_pages()}

    assert aliases == {"": (), "a": (f"{start}old", f"{start}moved", f"{start}node/1"), "a?id=2": ()}


def test_sitemap_index_is_followed_and_adds_unlinked_pages_to_a_section(server):
    server.bodies = {
        "/sitemap.xml": make_sitemap("/sitemap.xml", "/1.xml.gz", "/2.xml", root="sitemapindex"),
        "/1.xml.gz": gzip.compress(make_sitemap("<![CDATA[/waste]]>", "\n/send/a?b=1&amp;c=2&section=3 ")),
        "/2.xml": make_sitemap("/send/b")[:-10],
        "/send/": make_page("SEND"),
        "/send/a?b=1&c=2&section=3": make_page("A"),
        "/waste": make_page("Waste", "/roads"),
    }
    unlinked = {"/send/a?b=1&c=2&section=3": "read"}

    assert crawl(server, "/sitemap.xml") == {"/waste": "read", "/2.xml": "not_a_sitemap", **unlinked}
    assert crawl(server) == {"/send/": "read", **unlinked}


@pytest.mark.parametrize(
    ("limit", "value", "outcomes"),
    [
        ("MAX_SITE_PAGES", 2, ["read", "read", "too_many_pages"]),
        ("MAX_SITE_PAGE_VARIANTS", 2, ["read", "read", "too_many_variants"]),
        ("MAX_SITE_BYTES", 10, ["read", "site_too_large"]),
        ("MAX_SITE_MINUTES", 0, ["out_of_time"]),
    ],
)
def test_reaching_a_limit_is_reported(server, monkeypatch, limit, value, outcomes):
    monkeypatch.setattr(limits, limit, value)
    for day in range(5):
        server.bodies[f"/send/?day={day}"] = f'<h1>Events</h1>{day}<a href="?day={day + 1}">Next</a>'.encode()

    assert list(crawl(server, "/send/?day=0").values()) == outcomes


def test_files_come_from_anywhere_on_the_host(server):
    server.bodies = {"/get/4": b"%PDF-1.7", "/gone.pdf": make_page("Sorry"), "/roads": make_page("Roads")}
    server.answers["/get/4"] = (200, {"Content-Disposition": "attachment; filename*=UTF-8''Caf%C3%A9.pdf"})
    source = WebSource(f"{server.address}/send/")

    assert source.get_file(f"{server.address}/get/4#page=2").filename == "Café.pdf"
    assert source.get_file(f"{server.address}/gone.pdf").code == "not_found"
    assert source.get_file(f"{server.address}/roads").code == "not_a_file"
    assert source.get_file(f"{server.address}/waste/").code == "not_a_file"
    assert not {"/roads", "/waste/"} & set(get_requests(server))


def test_address_needs_no_scheme():
    assert WebSource(" www.example.org/send ").is_own("http://example.org/")


def test_text_is_never_opened_as_a_folder(tmp_path):
    (tmp_path / "index.html").write_bytes(make_page("Private"))

    with pytest.raises(UnreadableInputError) as error:
        WebSource(str(tmp_path))

    assert error.value.code == "invalid_url"


def test_a_live_sitemap_gives_a_page_its_date(server):
    dated = "<url><loc>/send/</loc><lastmod>2021-05-03T09:00:00Z</lastmod></url>"
    server.bodies = {"/sitemap.xml": f"<urlset>{dated}</urlset>".encode(), "/send/": make_page("SEND")}
    source = WebSource(f"{server.address}/send/")

    [page] = source.iter_pages()

    assert str(source.get_sitemap_date([page.url])) == "2021-05-03"

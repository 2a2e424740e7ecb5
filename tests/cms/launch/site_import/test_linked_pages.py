"""A Local Offer that is not one folder: lists of addresses, linked pages, and things that are not pages."""

import pytest
from bs4 import BeautifulSoup
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.urls import reverse

from cms.launch.site_import import actions, selectors
from cms.launch.site_import.admin.forms import StartForm
from cms.launch.site_import.review.linked_pages import find_linked_pages
from cms.launch.site_import.sources.addresses import UNKNOWN_ORIGIN
from cms.launch.site_import.sources.saved import SavedSource
from cms.launch.site_import.sources.web import WebSource, parse_addresses
from cms.models import SiteImport, User
from signpost.inputs import limits
from tests.cms.launch.site_import.sources.support import make_page, read_outcomes
from tests.errors import raises_code
from tests.localoffer.support.local_server import serving

OFFER = "/article/1/offer"
TRAVEL = "/article/2/travel"
MONEY = "/article/3/money"
PASSES = "/article/4/passes"
FEED = b'<?xml version="1.0"?><rss><channel><title>News</title></channel></rss>'


def make_article(title, *links):
    text = "".join(f'<p>Families often ask us about <a href="{link}">this subject</a> too.</p>' for link in links)
    menu = '<nav><a href="/bins">Bins</a><a href="/roads">Roads</a></nav>'
    return f"<html><body>{menu}<main><h1>{title}</h1><p>Our café’s advice on {title}.</p>{text}</main>".encode()


@pytest.fixture
def server(local_downloads):
    with serving() as created:
        created.bodies = {
            OFFER: make_article("Offer", TRAVEL, MONEY),
            TRAVEL: make_article("Travel", OFFER, PASSES),
            MONEY: make_article("Money"),
            PASSES: make_article("Passes"),
        }
        yield created


@pytest.fixture
def start(server, home):
    def start_import(*paths):
        return actions.start_import(parent=home, by=None, address=server.address + "\n".join(paths))

    return start_import


def add(site_import, server, *paths):
    actions.add_linked_pages(site_import=site_import, urls=[server.address + path for path in paths], by=None)
    assert not site_import.error


def get_titles(site_import):
    return [old_page.title for old_page in selectors.get_read_pages(site_import)]


def get_failure_codes(site_import):
    return [old_page.error_code for old_page in selectors.get_failures(site_import)]


def get_linked(site_import, server):
    return [linked.url.removeprefix(server.address) for linked in find_linked_pages(site_import)]


def test_list_may_have_blank_lines_repeats_and_paths():
    urls = parse_addresses(" www.example.org/a\r\n\r\n/b c\nhttps://www.example.org/a#top")

    assert urls == ["https://www.example.org/a", "https://www.example.org/b%20c"]


@pytest.mark.parametrize("line", ["Short breaks", "example.com/b", "/b, /c", "/b\t12", "https://a:b@example.org/"])
def test_bad_line_is_named(home, line):
    form = StartForm({"parent": home.pk, "address": f"example.org/a\n\n{line}"})

    assert form.has_error("address", "invalid_address")
    assert "line 3" in form.errors["address"][0]


def test_zip_file_takes_only_one_address(home):
    form = StartForm({"parent": home.pk, "address": "example.org/a\n/b"}, {"upload": SimpleUploadedFile("a.zip", b"x")})

    assert form.has_error("address", "list_with_upload")


def test_list_reads_each_page_and_those_under_it(server, start):
    server.bodies["/"] = make_article("Council", TRAVEL)
    server.bodies[MONEY] = make_article("Money", f"{MONEY}/grants")
    server.bodies[f"{MONEY}/grants"] = make_article("Grants")
    server.bodies["/form.pdf"] = b"%PDF-1.7"

    site_import = start("/", MONEY, "/form.pdf")

    assert get_titles(site_import) == ["Council", "Money", "Grants"]
    assert get_failure_codes(site_import) == ["not_a_page"]


def test_only_the_contents_links_to_pages_on_the_site_are_offered(server, start):
    others = ["https://example.org/a", "/a.pdf", "/news/feed/", f"{TRAVEL}?print=1", "/print/2", "#top"]
    server.bodies[OFFER] = make_article("Offer", TRAVEL, f"{TRAVEL}/#taxis", "/large-print", *others)

    assert get_linked(start(OFFER), server) == [f"{TRAVEL}/", "/large-print"]
    assert TRAVEL not in [request.path for request in server.asked]


def test_pages_are_added_in_rounds_that_keep_choices_and_are_remembered(server, start):
    site_import = start(OFFER)
    add(site_import, server, TRAVEL, MONEY)
    site_import.pages.filter(title="Money").update(choice="skip")
    assert get_linked(site_import, server) == [PASSES]

    add(site_import, server, PASSES)

    assert site_import.pages.get(choice="skip").title == "Money"
    assert get_linked(site_import, server) == []
    assert [request.path for request in server.asked].count(TRAVEL) == 1
    assert get_titles(start(OFFER)) == ["Offer", "Travel", "Money", "Passes"]


def test_ticked_link_that_gives_no_new_page_leaves_the_list(server, start):
    paths = ["/short", "/latest", "/get/4", "/away", "/retired", f"{MONEY}?stars=1"]
    server.bodies[OFFER] = make_article("Offer", *paths)
    server.bodies |= {"/latest": FEED, "/get/4": b"%PDF-1.7", "/": make_article("Council")}
    server.bodies[f"{MONEY}?stars=1"] = server.bodies[MONEY]
    site_import = start(OFFER, MONEY)
    site_import.pages.update(choice="guide")

    with serving() as other:
        for path, target in {"/short": MONEY, "/away": other.address, "/retired": "/"}.items():
            server.answers[path] = (301, {"Location": target})
        add(site_import, server, *paths)
        assert other.asked == []

    assert get_titles(site_import) == ["Offer", "Money"]
    assert site_import.pages.get(title="Money", choice="guide").aliases == [f"{server.address}/short"]
    assert get_failure_codes(site_import) == ["outside_section", "outside_section"]
    assert get_linked(site_import, server) == []


def test_only_offered_pages_can_be_added_and_only_up_to_the_limit(server, start, monkeypatch):
    monkeypatch.setattr(limits, "MAX_SITE_PAGES", 2)
    site_import = start(OFFER)

    with raises_code(ValidationError, "not_linked"):
        add(site_import, server, "/bins")
    with raises_code(ValidationError, "too_many_pages"):
        add(site_import, server, TRAVEL, MONEY)


@pytest.mark.parametrize(
    ("spent", "code"),
    [
        ({"bytes_read": limits.MAX_SITE_BYTES}, "site_too_large"),
        ({"seconds_reading": limits.MAX_SITE_MINUTES * 60}, "out_of_time"),
    ],
)
def test_size_and_time_limits_cover_every_round(server, start, spent, code):
    site_import = start(OFFER)
    assert site_import.bytes_read > 0
    assert site_import.seconds_reading > 0
    SiteImport.objects.update(**spent)

    add(site_import, server, TRAVEL, MONEY)

    assert get_failure_codes(site_import) == [code]
    assert get_linked(site_import, server) == [MONEY]


def test_screens_mention_linked_pages_and_add_them_after_drafting(server, start, client):
    client.force_login(User.objects.create_superuser("admin@example.org"))
    site_import = start(OFFER)
    actions.create_drafts(site_import=site_import, by=None)
    url = reverse("site_import:linked_pages", args=[site_import.pk])
    for screen in ("tree", "status", "publish"):
        assert url in client.get(reverse(f"site_import:{screen}", args=[site_import.pk])).text

    checkbox = BeautifulSoup(client.get(url).content, "lxml").select_one("[name=urls]")
    client.post(url, {"urls": checkbox["value"]})
    actions.create_drafts(site_import=site_import, by=None)

    offer, travel = site_import.pages.all()
    assert f'id="{travel.page_id}"' in str(list(offer.page.specific.body.raw_data))


def test_link_that_was_imported_as_a_file_is_not_offered_as_a_page(server, start):
    server.bodies[OFFER] = make_article("Offer", "/get/4")
    server.bodies["/get/4"] = b"Every hour"
    server.answers["/get/4"] = (200, {"Content-Disposition": "attachment; filename=times.txt"})
    site_import = start(OFFER)

    actions.create_drafts(site_import=site_import, by=None)

    assert get_linked(site_import, server) == []


def test_command_takes_a_list_and_names_the_pages_left_behind(server, home, tmp_path, capsys):
    path = tmp_path / "pages.txt"
    path.write_text(f"{server.address}{OFFER}\n{MONEY}\n")

    call_command("import_site", str(path), "--parent", "/")

    output = capsys.readouterr().out
    assert f"{TRAVEL}: Not imported" in output
    assert "Pages: 2 new" in output
    assert "Linked pages not imported: 1." in output


def test_feeds_data_and_print_copies_are_skipped_on_the_web_and_in_a_folder(server, tmp_path):
    skipped = {"/send/latest/": FEED, "/send/api/": b'{"a": "<p>b</p>"}', "/send/a/print/": make_page("A")}
    pages = {"/send/a/": b'<?xml version="1.0"?>' + make_page("A", "print/"), "/send/print/": make_page("Paper copies")}
    pages["/send/"] = make_page("SEND", *skipped, *pages)
    server.bodies = skipped | pages
    for path, content in server.bodies.items():
        folder = tmp_path / path.strip("/")
        folder.mkdir(parents=True, exist_ok=True)
        (folder / "index.html").write_bytes(content)
    expected = dict.fromkeys(pages, "read")

    assert read_outcomes(WebSource(f"{server.address}/send/"), server.address) == expected
    assert read_outcomes(SavedSource(tmp_path), UNKNOWN_ORIGIN) == expected

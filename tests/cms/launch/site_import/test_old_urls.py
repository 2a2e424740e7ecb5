"""Importing a directory whose pages are chosen by IDs and channels."""

from hashlib import sha256
from importlib import import_module

import pytest
from django.apps import apps
from django.core.management import call_command
from wagtail.contrib.redirects.models import Redirect

from cms.models import OldPage, StandardPage
from tests.cms.launch.site_import.sources.support import make_canonical

TRAVEL = "advice.page?id=Zq9&localofferchannel=2"


@pytest.fixture
def import_pages(home, tmp_path):
    folder = tmp_path / "site" / "old.example.org"
    folder.mkdir(parents=True)
    (folder / "fares.txt?id=F1&localofferchannel=2").write_text("Two pounds")

    def run(titles, links=""):
        for url, title in titles.items():
            head = make_canonical(f"https://old.example.org/{url}")
            main = f"<h1>{title}</h1><p>We can help your family with {title}. {links}</p>"
            (folder / f"{url}.html").write_text(f"<html><head>{head}</head><nav>{url}</nav><main>{main}</main>")
        call_command("import_site", str(folder.parent), "--parent", "/", "--publish")

    return run


def test_each_different_page_is_imported_once(client, import_pages):
    titles = {
        TRAVEL: "travel",
        "advice.page?id=Zq9&localofferchannel=3": "travel",
        "advice.page?id=zq9&localofferchannel=2": "meals",
        "localoffer.page?localofferchannel=1": "health",
        "localoffer.page?localofferchannel=2": "leisure",
    }
    before = StandardPage.objects.count()

    import_pages(titles)
    import_pages(titles)

    assert StandardPage.objects.count() == before + 4
    assert {url: client.get(f"/{url}").url.strip("/") for url in titles} == titles
    assert client.get("/advice.page?id=Zq9").url == "/travel/"


def test_links_find_their_pages_and_files(client, import_pages):
    links = (
        '<a href="/advice.page?id=Zq9">Buses</a>, <a href="/fares.txt?id=F1">Fares</a> '
        'and <a href="advice.page%3Fid=Ab.html">Lunch</a>'
    )
    import_pages({TRAVEL: "travel", "advice.page?id=Ab": "meals", "advice.page?id=aB": "health"}, links)

    page = client.get("/health/").text
    assert 'href="/travel/">Buses' in page
    assert 'href="/meals/">Lunch' in page
    assert client.get("/fares.txt?id=F1", follow=True).getvalue() == b"Two pounds"


def test_a_release_4_import_keeps_its_page_and_its_edited_redirect(client, import_pages):
    import_pages({TRAVEL: "travel"})
    path = f"/{TRAVEL.lower()}"
    key = sha256(f"old.example.org{path}".encode()).hexdigest()
    OldPage.objects.update(key=key, redirects={path: OldPage.objects.get().page_id})
    Redirect.objects.update(old_path=path, redirect_page=None, redirect_link="/chosen/")

    import_module("cms.migrations.0025_restore_capitals_in_old_urls").restore_capitals(apps, None)
    import_pages({TRAVEL: "travel", TRAVEL.lower(): "meals"})

    assert StandardPage.objects.filter(title="travel").count() == 1
    assert client.get(f"/{TRAVEL}").url == "/chosen/"
    assert client.get(path).url == "/meals/"

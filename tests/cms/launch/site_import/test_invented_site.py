"""The command moves the invented site in, with the results that expected.json describes."""

import json
import re
from io import StringIO
from pathlib import Path
from urllib.parse import quote

import pytest
from bs4 import BeautifulSoup
from django.core.management import call_command
from django.test import Client
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents.models import Document
from wagtail.images.models import Image
from wagtail.models import Page, Revision

from cms.downloads.presenters import build_outline
from cms.models import OldPage

DATA = Path(__file__).parent / "data"
EXPECTED = json.loads((DATA / "expected.json").read_text(encoding="utf-8"))

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("output")]


def import_site():
    output = StringIO()
    call_command("import_site", str(DATA / "site"), "--parent", "/", "--publish", stdout=output)
    return output.getvalue()


@pytest.fixture(scope="module")
def output(module_db):
    return import_site()


def simplify(text):
    return re.sub(r"\W", "", text.casefold())


def list_texts(parent, selector):
    return [simplify(tag.get_text()) for tag in parent.select(selector)]


def download(url):
    return Client().get(url, follow=True).getvalue()


@pytest.mark.parametrize("expected", EXPECTED["pages"], ids=lambda page: page["path"])
def test_old_address_leads_to_its_content(client, expected):
    main = BeautifulSoup(client.get(expected["path"], follow=True).content, "lxml").main
    text = simplify(main.get_text())
    assert list_texts(main, "h1") == [simplify(expected["title"])]
    assert set(map(simplify, expected["headings"])) <= set(list_texts(main, "h2, h3, h4"))
    for phrase, kind in zip(expected["keep"], expected["keep_from"], strict=True):
        assert simplify(phrase) in text
        assert kind != "encoding" or phrase in main.get_text()
    assert [phrase for phrase in expected["drop"] if simplify(phrase) in text] == []
    for section in expected["sections"]:
        label = main.find(string=re.compile(re.escape(section["text"]))).find_previous(["h2", "h3", "h4", "summary"])
        assert simplify(label.get_text()) == simplify(section["label"])
    for row in expected["table_rows"]:
        assert simplify("".join(row)) in list_texts(main, "tr")
    assert [image["alt"] for image in main.select("img[src^='/media/']")] == expected["images"]

    links = {link.get_text(strip=True): link["href"] for link in main.select("a[href]")}
    assert EXPECTED["origin"] not in str(main)
    for link in expected["internal_links"]:
        path = links[link["text"]].partition("#")[0]
        assert path == OldPage.objects.get(url=EXPECTED["origin"] + link["to"]).page.url
    for link in expected["file_links"]:
        [url] = [url for label, url in links.items() if link["text"] in label]
        assert download(url) == (DATA / f"site{link['to']}").read_bytes()
    for link in expected["external_links"]:
        assert links[link["text"]] == link["to"]


@pytest.mark.parametrize("query", ["", "?ver=3"])
def test_old_file_addresses_give_the_files(query):
    for file in EXPECTED["files"]:
        assert download(quote(file["path"]) + query) == (DATA / f"site{file['path']}").read_bytes()


def test_dead_link_is_named_in_the_output_and_on_the_draft(output):
    assert "/send/rates-2019.htm" in output
    note = Page.objects.get(url_path__endswith="/send/money/").specific.body[0]
    assert note.block_type == "editor_note"
    assert "/send/rates-2019.htm" in note.value


def test_second_run_adds_nothing():
    models = (Page, Revision, Document, Image, Redirect)
    before = [model.objects.count() for model in models]
    import_site()
    assert [model.objects.count() for model in models] == before


def test_a_page_keeps_its_old_date_until_it_is_edited(client):
    page = OldPage.objects.filter(url__endswith="/transport.html").last().page.specific

    assert "Last updated: 14 April 2025" in client.get(page.url).text
    assert f"{page.url}</loc><lastmod>2025-04-14<" in client.get("/sitemap.xml").text
    assert "Last updated on 14 April 2025" in build_outline(page).standing

    page.save_revision().publish()
    page.refresh_from_db()
    assert page.last_published_at > page.latest_revision_created_at


def test_a_page_with_no_old_date_claims_none(client):
    old_pages = OldPage.objects.filter(url__endswith="/transport.html")
    old_pages.update(updated_on=None)
    page = old_pages.last().page.specific
    page.latest_revision.publish()

    assert "Last updated" not in client.get(page.url).text
    assert f"{page.url}</loc></url>" in client.get("/sitemap.xml").text

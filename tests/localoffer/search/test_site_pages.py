"""Ordinary pages, their files, topic pages and the glossary in search."""

import pytest
from django.core.files.base import ContentFile
from wagtail.documents.models import Document
from wagtail.models import CollectionViewRestriction, PageViewRestriction

from cms.integrations import file_search
from cms.models import FileText, HomePage, StandardPage
from governance.models.hiding.hidden import Hidden
from localoffer.models import GlossaryEntry, GlossaryPage, TopicIndexPage, TopicPage
from search.bootstrap import set_up_synonyms
from search.documents import SITE_KINDS
from tests.localoffer.support.council import page, text, titles
from tests.signpost.hidden_content.support import build_pdf, show_text

pytestmark = pytest.mark.usefixtures("council")


def search(client, query):
    return client.get("/local-offer/search.json", {"q": query}).json()


def find(client, query):
    return [each["url"] for each in search(client, query)["results"] if each["kind"] in SITE_KINDS]


def define(client, query):
    return search(client, query).get("definition", {}).get("term", "").partition(" (")[0]


@pytest.fixture
def newsletter(council):
    parent = HomePage.objects.get().add_child(instance=StandardPage(title="Updates", slug="updates"))
    return parent.add_child(instance=StandardPage(title="Newsletter", body="<p>Swimming, and a zeppelin.</p>"))


def test_a_page_is_found_by_its_title_or_by_words_that_nothing_else_has(client, newsletter):
    assert titles(page(client, q="newsletter"))[0] == "Newsletter"
    assert titles(page(client, q="zeppelin"))[0] == "Newsletter"
    assert not find(client, "swimming")
    assert not find(client, "")


@pytest.mark.parametrize(
    "hide",
    [
        lambda each: each.unpublish(),
        lambda each: each.delete(),
        lambda each: PageViewRestriction.objects.create(page=each.get_parent(), restriction_type="login"),
    ],
    ids=["unpublished", "deleted", "private parent"],
)
def test_a_hidden_page_leaves_search(client, newsletter, hide):
    assert find(client, "newsletter")
    hide(newsletter)

    assert not find(client, "newsletter")


def test_an_edit_is_found_only_once_published(client, newsletter):
    newsletter.title = "Bulletin"
    revision = newsletter.save_revision()
    assert not find(client, "bulletin")

    revision.publish()
    assert find(client, "bulletin")


def test_a_result_follows_its_parents_url(client, newsletter):
    assert find(client, "newsletter") == ["/updates/newsletter/"]
    parent = newsletter.get_parent().specific
    parent.slug = "news"
    parent.save_revision().publish()

    assert find(client, "newsletter") == ["/news/newsletter/"]


def test_a_topic_page_leads_a_search_for_its_exact_title(client):
    before = titles(page(client, q="swimming"))[:3]
    TopicIndexPage.objects.get().add_child(instance=TopicPage(title="Swimming", summary="Where to swim."))

    assert titles(page(client, q="swimming"))[:4] == ["Swimming", *before]


def test_a_young_peoples_page_says_who_it_is_for(client):
    assert "Money: for young people" in titles(page(client, q="money"))


def test_a_definition_is_given_only_when_it_answers_the_query(client):
    set_up_synonyms()
    expected = {
        "What's a SENCO?": "SENCO",
        "what does ehcp stand for": "EHC plan",
        "what does camhs stand for": "CAMHS",
        "eotas": "EOTAS",
        "what is respite": "Short breaks",
        "extra time in gcses": "Access arrangements",
        "the senco never replies": "",
        "how do i get a blue badge": "",
        "school wont do an ehc plan": "",
        "school": "",
    }

    assert {query: define(client, query) for query in expected} == expected


def test_a_definition_links_to_its_entry_and_is_not_a_card(client):
    soup = page(client, q="what is eotas")
    path, anchor = soup.select_one("#definition a")["href"].split("#")

    assert text(page(client, path).find(id=anchor)) == text(soup.select_one("#definition h2"))
    assert not find(client, "what is eotas")
    assert not soup.select("#nothing-found")


def test_definitions_follow_the_published_glossary(client):
    glossary = GlossaryPage.objects.get()
    glossary.entries = [GlossaryEntry(term="Panel", definition="A meeting.")]
    revision = glossary.save_revision()
    assert (define(client, "panel"), define(client, "eotas")) == ("", "EOTAS")

    revision.publish()
    assert (define(client, "panel"), define(client, "eotas")) == ("Panel", "")

    GlossaryPage.objects.get().unpublish()
    assert not define(client, "panel")


def test_an_advice_page_competes_with_listings_and_guides(client):
    set_up_synonyms()
    advice = StandardPage(title="School travel policy", introduction="For autistic pupils.", is_advice=True)
    HomePage.objects.get().add_child(instance=advice)

    for query in ("school transport", "school transport for my autistic son", "transport"):
        first = search(client, query)["results"][0]
        assert (first["title"], first["kind"]) == (advice.title, "guide")
        assert "lacks" not in first, query


@pytest.fixture
def handbook(newsletter, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path / "media"
    filler = [show_text("Swimming lessons for children are held in the week.")] * 10
    data = build_pdf(*filler, show_text("Ask Jo Quernbrooke at the Gannet Wharf kiosk."))
    file = Document.objects.create(title="Mileage handbook", file=ContentFile(data, "handbook.pdf"))
    newsletter.body = [("attachment", file)]
    newsletter.save_revision().publish()
    newsletter.refresh_from_db()
    return file


def test_a_file_is_found_by_its_title_or_by_text_that_nothing_else_has(client, handbook):
    for query in ("mileage handbook", "Gannet Wharf kiosk", "kiosk at gannet", "held in the week"):
        assert handbook.url in [each["url"] for each in search(client, query)["results"][:3]], query
        assert handbook.title in titles(page(client, q=query))[:3], query
    assert "KB. From the page “Newsletter”." in text(page(client, q="gannet").select_one(".card"))
    assert not find(client, "swimming")


@pytest.mark.parametrize(
    "hide",
    [
        lambda linking, file: linking.unpublish(),
        lambda linking, file: linking.delete(),
        lambda linking, file: PageViewRestriction.objects.create(page=linking.get_parent(), restriction_type="login"),
        lambda linking, file: file.delete(),
        lambda linking, file: file.file.save("new.pdf", ContentFile(build_pdf(show_text("Moved")))),
        lambda linking, file: CollectionViewRestriction.objects.create(
            collection=file.collection, restriction_type="login"
        ),
    ],
    ids=["unpublished", "page deleted", "private parent", "file deleted", "replaced", "private collection"],
)
def test_a_hidden_files_text_leaves_search(client, newsletter, handbook, hide):
    assert find(client, "gannet")
    hide(newsletter, handbook)

    assert not find(client, "gannet")


def test_a_file_follows_the_published_links_and_is_read_once(client, newsletter, handbook, monkeypatch):
    assert find(client, "gannet")
    monkeypatch.delattr(file_search, "read_visible_text")
    for body in ([], [("attachment", handbook)]):
        newsletter.refresh_from_db()
        newsletter.body = body
        revision = newsletter.save_revision()
        assert bool(list(file_search.build_file_documents(None))) != bool(body)

        revision.publish()
        assert bool(find(client, "gannet")) == bool(body)


def test_a_withheld_file_leaves_search(client, handbook, monkeypatch):
    assert find(client, "gannet")
    hidden = Hidden(files=frozenset({FileText.objects.get().sha256}))
    monkeypatch.setattr(file_search.reader.Redactor, "hidden", hidden)

    assert not list(file_search.build_file_documents(None))


def test_a_removed_files_words_are_not_offered_as_spellings(client, handbook):
    assert find(client, "gannet")
    assert search(client, "quernbroke")["corrected"] == "quernbrooke"
    handbook.delete()
    assert not find(client, "gannet")

    assert "corrected" not in search(client, "quernbroke")

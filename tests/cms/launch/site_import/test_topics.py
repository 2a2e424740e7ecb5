"""Families can browse to imported pages, which do not displace the starter guides."""

import pytest
from bs4 import BeautifulSoup
from django.core.management import call_command
from django.urls import reverse
from wagtail.models import PageViewRestriction, ReferenceIndex

from cms.launch.site_import.progress import Progress
from cms.launch.site_import.reading import describe_pages
from cms.launch.starter_pages.actions import add_drafts, publish_untouched
from cms.models import OldPage, SiteImport, StandardPage
from cms.starter.files import read_files
from cms.starter.selectors import get_progress
from localoffer.models import GuidePage, Term
from search.bootstrap import set_up_synonyms
from search.indexing.actions import bring_up_to_date

GUIDES = "/local-offer/guides/"
TRAVEL = "travel-and-transport"
MONEY = "money-and-benefits"
PAGES = {
    "School transport": "Contact the school transport team to find out more.",
    "Who we are": "Our office opened in 1998.",
    "Latest news": "School buses and taxis have new routes.",
}


@pytest.fixture
def import_site(home, tmp_path, settings):
    settings.DATA_DIR = tmp_path
    bring_up_to_date()
    folder = tmp_path / "old"
    folder.mkdir()
    for number, (title, text) in enumerate(PAGES.items()):
        (folder / f"{number}.html").write_text(f"<main><h1>{title}</h1><p>{text}</p></main>")

    def run(*, publish=True):
        call_command("import_site", str(folder), parent="/", address="https://old.example.org/a/", publish=publish)
        return SiteImport.objects.first()

    return run


@pytest.fixture
def starter_guide(import_site):
    add_drafts(file for file in read_files() if "/travel" in file.key)
    publish_untouched(get_progress().pages)
    return GuidePage.objects.get()


def read_links(client, url):
    soup = BeautifulSoup(client.get(url).text, "lxml")
    return {link.get_text(strip=True): link["href"] for link in soup.select("a[href]")}


def read_shelves(client):
    soup = BeautifulSoup(client.get(GUIDES).text, "lxml")
    return {link.text: link.find_previous("h2").text for link in soup.select(".shelf a")}


def test_every_page_can_be_reached_without_starter_pages(import_site, client):
    import_site()
    topic_url = f"/local-offer/search/?topic={TRAVEL}"

    assert {GUIDES, topic_url} <= set(read_links(client, "/").values())
    assert "School transport" in read_links(client, topic_url)
    assert read_shelves(client) == {
        "School transport": Term.objects.get(code=TRAVEL).public_name,
        "Who we are": "Other pages",
        "Latest news": "Other pages",
    }


def test_page_with_no_topic_is_left_to_its_parent_while_that_is_listed(home, client):
    news = home.add_child(instance=StandardPage(title="News", is_listed=True))
    news.add_child(instance=StandardPage(title="June", is_listed=True, show_in_menus=True))
    assert list(read_shelves(client)) == ["News"]

    news.unpublish()
    assert list(read_shelves(client)) == ["June"]

    PageViewRestriction.objects.create(page=news, restriction_type="login")
    assert not read_shelves(client)


def test_stub_follows_the_starter_guide(import_site, starter_guide, client):
    set_up_synonyms()
    import_site()
    results = client.get("/local-offer/search.json", {"q": "school transport"}).json()["results"]

    assert [result["title"] for result in results[:2]] == [starter_guide.title, "School transport"]


def test_command_keeps_a_similar_page_and_names_the_guide(import_site, starter_guide, capsys):
    import_site(publish=False)

    assert starter_guide.title in capsys.readouterr().out
    assert OldPage.objects.get(title="School transport").page


@pytest.mark.parametrize(("choice", "code"), [("page", MONEY), ("guide", MONEY), ("page", "")])
def test_topic_chosen_in_the_import_outlasts_another_import(import_site, editor, choice, code):
    site_import = import_site(publish=False)
    pk = site_import.pages.get(title="School transport").pk
    data = {"decision": choice, "topic": Term.objects.get(code=code).pk if code else ""}
    editor.post(reverse("site_import:preview", args=[site_import.pk, pk]), data)
    import_site()

    heading = Term.objects.get(code=code).public_name if code else "Other pages"
    assert read_shelves(editor)["School transport"] == heading


@pytest.mark.parametrize("choice", ["page", "guide"])
def test_imported_page_counts_as_a_use_of_its_topic(import_site, choice, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        import_site(publish=False).pages.update(choice=choice)
        page = import_site(publish=False).pages.get(title="School transport").page

    references = ReferenceIndex.get_references_to(Term.objects.get(code=TRAVEL))
    assert references.filter(content_type=page.content_type, object_id=page.pk).exists()


def test_topic_chosen_in_the_page_editor_lists_the_page(import_site, starter_guide, editor):
    import_site()
    page = StandardPage.objects.get(title="Latest news")
    topic = Term.objects.get(code=TRAVEL)
    data = {"title": page.title, "slug": page.slug, "body-count": 0, "topic": topic.pk, "action-publish": "1"}
    editor.post(reverse("wagtailadmin_pages:edit", args=[page.pk]), data)
    import_site()

    assert {"Latest news", "School transport"} <= read_links(editor, "/local-offer/topics/travel/").keys()


def test_topic_and_similar_guide_inform_each_other(home):
    add_drafts(file for file in read_files() if file.key.startswith(("guides/travel", "guides/home-education")))
    site_import = SiteImport.objects.create(parent=home)
    for title in ("Home to school transport", "Elective home education"):
        site_import.pages.create(url="https://old.example.org/a", title=title, html=f"<main><h1>{title}</h1></main>")
    describe_pages(site_import, Progress(site_import))
    transport, education = site_import.pages.all()

    assert transport.suggestion.slug == "travel-to-school-and-college"
    assert education.topic == education.suggestion.specific.topics()[0]

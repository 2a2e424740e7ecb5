"""Translations of pages and guides, and easy read versions of governed documents."""

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.core.exceptions import PermissionDenied
from django.urls import reverse
from django.utils import translation
from wagtail.models import Locale, Page, PageViewRestriction

from cms.accounts.groups import create_roles
from cms.bootstrap.site import create_home_page
from cms.launch.demo import translations as demo
from cms.models import SiteSettings, StandardPage, StrategiesPage, StrategyPage
from localoffer.guides.exporter import export_guides
from localoffer.models import GuideIndexPage, GuidePage
from localoffer.search.documents import guide_document
from search.backends import engine
from search.indexing.actions import rebuild
from tests.governance.support import governed_page


@pytest.fixture
def urdu(home):
    return Locale.objects.create(language_code="ur")


@pytest.fixture
def guide(home):
    page = GuidePage(title="Travel", slug="travel", summary="How to get there.", body="Take the bus.")
    return GuideIndexPage.objects.get().add_child(instance=page)


def translate_url(page):
    return reverse("simple_translation:submit_page_translation", args=[page.pk])


def publish_translation(page, locale):
    copy = page.copy_for_translation(locale, copy_parents=True)
    copy.title = "سفر"
    copy.save_revision().publish()
    return copy


def read(client, url, **headers):
    response = client.get(url, headers=headers)
    assert response.status_code == 200
    return BeautifulSoup(response.content, "html.parser")


@pytest.mark.parametrize(("role", "links"), [("Administrator", 1), ("Editor", 0)])
def test_settings_links_to_locales_for_those_who_can_add_a_language(client, home, role, links):
    user = get_user_model().objects.create_user("ada@example.org", "correct horse battery")
    user.groups.add(Group.objects.get(name=role))
    client.force_login(user)

    page = read(client, reverse("settings-index"))

    assert len(page.main.find_all(href=reverse("wagtaillocales:index"))) == links


def test_an_editor_translates_a_guide_from_its_menu(editor, guide, urdu):
    assert read(editor, reverse("wagtailadmin_pages:edit", args=[guide.pk])).find(href=translate_url(guide))
    assert not read(editor, translate_url(guide)).find("input", {"name": "locales"}).has_attr("disabled")

    response = editor.post(translate_url(guide), {"locales": [urdu.pk]}, follow=True)

    copy = guide.get_translation(urdu)
    assert response.redirect_chain == [(reverse("wagtailadmin_pages:edit", args=[copy.pk]), 302)]
    assert not copy.live
    assert editor.get("/ur/local-offer/guides/travel/").status_code == 404
    create_roles()
    assert copy.permissions_for_user(get_user_model().objects.get(email="editor@example.org")).can_publish()


def test_a_translation_has_a_prefix_its_own_language_and_a_switcher(client, guide, urdu):
    publish_translation(guide, urdu)

    page = read(client, "/ur/local-offer/guides/travel/")

    assert page.h1.text == "سفر"
    marked = [(tag["lang"], tag["dir"]) for tag in (page.html, page.body, page.main)]
    assert marked == [("ur", "rtl"), ("en", "ltr"), ("ur", "rtl")]
    assert [link["hreflang"] for link in page.select("link[hreflang]")] == ["en", "ur"]
    assert page.select_one(".language-switcher a")["href"] == "/local-offer/guides/travel/"
    english = read(client, "/local-offer/guides/travel/", accept_language="ur")
    assert (english.html["lang"], english.h1.text) == ("en", "Travel")
    link = english.select_one(".language-switcher a")
    assert (link.text, link["href"]) == ("اردو", "/ur/local-offer/guides/travel/")


def test_every_header_leads_to_the_pages_in_each_language(client, guide, urdu):
    assert not read(client, "/").select(".language-switcher")
    copy = publish_translation(guide, urdu)

    [link] = read(client, "/").select("header .language-switcher a")
    listed = read(client, link["href"])

    assert (link.text, link["lang"]) == ("اردو", "ur")
    assert [each["href"] for each in listed.select(".language-pages a")] == [copy.url]
    assert listed.select_one(".language-switcher a")["href"] == "/"
    PageViewRestriction.objects.create(page=guide.get_parent(), restriction_type="login")
    assert client.get(link["href"]).status_code == 404


@pytest.mark.parametrize(
    ("query", "marked"),
    [("مجھے مدد", ("ur", "rtl")), ("mujhe madad chahiye", ("ur-Latn", "ltr")), ("βοήθεια για παιδί", ("en", "ltr"))],
)
def test_a_search_in_another_language_offers_an_interpreter(client, home, query, marked):
    SiteSettings.objects.update_or_create(site=home.get_site(), defaults={"contact_phone": "024 7600 0123"})

    line = read(client, f"/local-offer/search/?q={query}").find(id="interpreter-line")

    assert (line["lang"], line["dir"]) == marked
    assert [link.text for link in line.select("a")] == ["999", "024 7600 0123"]
    assert line.a["href"] == "tel:999"
    assert "999" in line.strong.text


def test_a_search_shows_the_pages_in_its_language_first(client, guide, urdu, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    copy = publish_translation(guide, urdu)
    publish_translation(guide, Locale.objects.create(language_code="ar"))
    rebuild()

    def search(query):
        return read(client, f"/local-offer/search/?q={query}")

    [title] = search("بچے کا سفر").select(".card__title")
    assert (title.a["href"], title["lang"], title["dir"]) == (copy.url, "ur", "rtl")
    assert [link["href"] for link in search("bete ka travel hai").select(".card__title a")][:2] == [copy.url, guide.url]
    assert search("مجھے مدد").select_one(".language-pages a")["href"] == copy.url
    assert not search("travel").select("main [lang]")
    assert copy.title not in engine().lexicon().words


def test_a_link_to_a_translation_leads_to_the_translation(client, home, guide, urdu):
    link = f'<p><a linktype="page" id="{publish_translation(guide, urdu).pk}">Urdu</a></p>'
    home.add_child(instance=StandardPage(title="Links", slug="links", body=link))

    assert read(client, "/links/").main.a["href"] == "/ur/local-offer/guides/travel/"


def test_a_language_that_django_does_not_list_can_be_used(editor, guide):
    copy = publish_translation(guide, Locale.objects.create(language_code="so"))

    assert read(editor, "/so/local-offer/guides/travel/").select_one(".language-switcher strong").text == "Soomaali"
    read(editor, reverse("wagtailadmin_pages:edit", args=[copy.pk]))


@pytest.mark.parametrize("slug", ["ur", "ur-voice"])
def test_an_english_url_that_looks_like_a_prefix_is_unchanged(client, home, guide, urdu, slug):
    publish_translation(guide, urdu)
    page = home.add_child(instance=StandardPage(title="Your voice", slug=slug))

    assert read(client, f"/{slug}/").h1.text == "Your voice"
    assert read(client, "/ur/local-offer/guides/travel/").h1.text == "سفر"
    with translation.override("en"):
        assert page.url == f"/{slug}/"


def test_translations_and_their_parents_are_not_listed_twice(client, home, guide, urdu, tmp_path):
    publish_translation(guide, urdu)

    assert client.get("/ur/").url == "/"
    assert client.get("/ur/local-offer/guides/").url == "/local-offer/guides/"
    sitemap = client.get("/sitemap.xml").text
    assert sitemap.count("/ur/") == sitemap.count("/ur/local-offer/guides/travel/") == 1
    assert "سفر" not in client.get("/local-offer/guides/").text
    assert export_guides(tmp_path).added == 1
    assert "title: Travel" in (tmp_path / "travel.md").read_text()
    assert create_home_page() == home
    guide.unpublish()
    assert guide_document("travel") is None


def test_a_translation_below_a_private_page_is_private(client, guide, urdu):
    publish_translation(guide, urdu)
    PageViewRestriction.objects.create(page=guide.get_parent(), restriction_type="login")

    assert client.get("/ur/local-offer/guides/travel/").status_code == 302
    assert "/ur/" not in client.get("/sitemap.xml").text


def test_the_home_and_strategies_pages_cannot_be_translated(editor, home, urdu):
    strategies = StrategiesPage.objects.get()
    for page in (home, strategies):
        assert not read(editor, reverse("wagtailadmin_explore", args=[page.pk])).find(href=translate_url(page))
        editor.post(translate_url(page), {"locales": [urdu.pk], "include_subtree": "on"})
    with pytest.raises(PermissionDenied):
        strategies.copy_for_translation(urdu, copy_parents=True, alias=True)

    assert not Page.objects.filter(locale=urdu).exists()


def test_the_english_locale_cannot_be_changed(home):
    home.locale.language_code = "pl"

    with pytest.raises(PermissionDenied):
        home.locale.save()


def test_a_governed_document_has_no_easy_read_block():
    assert "easy_read" not in StrategyPage.body.field.stream_block.child_blocks


@pytest.mark.release
def test_an_easy_read_version_is_labelled_and_linked_both_ways(client, home, settings, tmp_path, monkeypatch):
    settings.MEDIA_ROOT = tmp_path
    edition = governed_page.adopted_then_edited().edition
    document = edition.document
    monkeypatch.setattr(demo, "STRATEGY_SLUG", document.slug)
    demo.load()

    page = read(client, "/easy-read-strategy/")

    assert "not the approved text" in page.main.text
    assert page.main.find(href=edition.get_absolute_url())
    assert (
        len({picture["src"] for picture in page.select(".easy-read__row img")})
        == len(page.select(".easy-read__row p"))
        == 8
    )
    assert read(client, document.get_absolute_url()).main.find(href="/easy-read-strategy/")
    assert "machine-written" in read(client, "/pl/help-in-your-language/").main.text

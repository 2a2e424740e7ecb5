"""Blocks on standard pages and the home page, the header menu and the footer links."""

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.core.exceptions import ValidationError
from django.urls import reverse
from wagtail.models import PageViewRestriction

from cms.launch.demo.images import image_block
from cms.models import FooterSettings, StandardPage
from cms.models.footer import validate_link
from localoffer.models import GuideIndexPage, GuidePage, Service, YoungPeoplePage
from tests.errors import raises_code
from tests.localoffer.support.content import add_guide, add_saturday_club

SECTIONS = ["Local Offer", "What’s on", "Places to go", "For young people", "Strategies and decisions"]


@pytest.fixture
def filled_sections(home, monkeypatch):
    add_guide()
    add_saturday_club()
    Service.objects.update(is_place_to_go=True)
    monkeypatch.setattr("governance.overview.public._check", lambda section, today: True)


def read(client, path="/"):
    return BeautifulSoup(client.get(path).content.decode(), "html.parser")


def menu(client):
    return [link.get_text(strip=True) for link in read(client).select(".govuk-service-navigation__link")]


def footer(client):
    return {link.get_text(): link["href"] for link in read(client).select(".site-footer__links a")}


def add_page(parent, title, **fields):
    return parent.add_child(instance=StandardPage(title=title, slug=title.lower(), **fields))


def test_the_home_page_shows_a_responsive_image(client, home):
    home.body = [image_block("park", "Our park")]
    home.save_revision().publish()

    figure = read(client).select_one("main figure")

    assert figure.figcaption.get_text() == "Our park"
    assert "wheelchair" in figure.img["alt"]
    assert (figure.img["width"], figure.img["height"]) == ("800", "533")
    assert [source.split()[1] for source in figure.img["srcset"].split(",")] == ["480w", "800w", "1200w"]
    assert b"".join(client.get(figure.img["src"]).streaming_content)[8:12] == b"WEBP"


def test_a_long_page_has_a_contents_list(client, home):
    add_page(home, "Long", body="<h2>One</h2><h2>Two</h2><h2>Three</h2>")

    page = read(client, "/long/")

    assert [page.select_one(link["href"]).get_text() for link in page.select(".contents-list a")] == [
        "One",
        "Two",
        "Three",
    ]


def test_the_menu_follows_show_in_menus(client, home, filled_sections):
    assert menu(client) == [*SECTIONS, "My list", "Get urgent help"]

    add_page(home, "News", show_in_menus=True)
    add_page(home, "Unticked")
    add_page(home, "Draft", show_in_menus=True, live=False)
    PageViewRestriction.objects.create(page=add_page(home, "Staff", show_in_menus=True), restriction_type="login")
    home.get_children().filter(slug="strategies").update(show_in_menus=False)

    assert menu(client) == [*SECTIONS[:-1], "News", "My list", "Get urgent help"]


@pytest.mark.parametrize(
    ("path", "section"), [("/local-offer/young-people/", "For young people"), ("/plan/", "Strategies and decisions")]
)
def test_only_the_most_specific_menu_link_is_highlighted(client, home, filled_sections, path, section):
    active = read(client, path).select(".govuk-service-navigation__item--active")

    assert [item.get_text(strip=True) for item in active] == [section]


@pytest.mark.parametrize(
    ("section", "paths"),
    [
        ("/local-offer/", {"/local-offer/guides/", "/local-offer/topics/", "/local-offer/glossary/"}),
        ("/strategies/", {"/plan/", "/have-your-say/", "/decisions/", "/bodies/"}),
    ],
)
def test_pages_outside_the_menu_are_linked_from_their_section_and_the_footer(
    client, home, filled_sections, section, paths
):
    page = read(client, section)

    assert paths <= {link["href"].partition("#")[0] for link in page.select("main a")}
    assert paths <= {link["href"] for link in page.select("footer a")}


def test_an_unpublished_section_is_not_linked(client, home):
    YoungPeoplePage.objects.get().unpublish()

    assert not read(client).select("a[href='/local-offer/young-people/']")


def test_a_guide_can_be_shown_in_the_menu(client, home, filled_sections):
    guides = GuideIndexPage.objects.get()
    guides.add_child(
        instance=GuidePage(title="Ticked", slug="ticked", summary="A guide.", body="Text.", show_in_menus=True)
    )

    assert menu(client) == [*SECTIONS, "Ticked", "My list", "Get urgent help"]


def test_a_nested_page_is_listed_on_its_parent(client, home):
    parent = add_page(home, "News")
    add_page(parent, "June", show_in_menus=True)
    add_page(parent, "July")

    assert [link["href"] for link in read(client, "/news/").select("main nav a")] == ["/news/june/"]
    assert "June" not in menu(client)


def test_an_editor_chooses_the_footer_links(client, home):
    assert footer(client)["Open data"] == "/open-data/"
    editor = get_user_model().objects.create_user("editor@example.org")
    editor.groups.add(Group.objects.get(name="Editor"))
    client.force_login(editor)
    news = add_page(home, "News")
    url = reverse("wagtailsettings:edit", args=["cms", "footersettings", FooterSettings.load().pk])
    form = {"links-count": 2, "links-0-type": "page", "links-0-value-page": news.pk, "links-1-type": "url"}
    form |= {"links-1-value-text": "NHS", "links-1-value-url": "https://www.nhs.uk/"}
    for position in (0, 1):
        form |= {f"links-{position}-order": position, f"links-{position}-deleted": ""}

    assert client.post(url, form).status_code == 302

    assert list(footer(client).items())[1:-1] == [("News", "/news/"), ("NHS", "https://www.nhs.uk/")]
    news.unpublish()
    assert "News" not in footer(client)


@pytest.mark.everyday
@pytest.mark.parametrize("url", ["javascript:alert(1)", "//example.org", "www.gov.uk", "/two words/"])
def test_a_footer_link_must_be_a_path_or_a_web_address(url):
    with raises_code(ValidationError, "invalid_link"):
        validate_link(url)

"""Age pages and the section for young people."""

import pytest
from django.core.exceptions import ValidationError

import search.indexing.actions
from localoffer.bootstrap import set_up_pages
from localoffer.imports.actions.run import import_services
from localoffer.models import AgePage, KeyService, Service, YoungPeoplePage, YoungPeopleTopicPage
from tests.localoffer.support.council import page, text, topics
from tests.localoffer.support.feeds import a_service

pytestmark = pytest.mark.usefixtures("council")
UNDER_FIVES, YOUNG_PEOPLE = "/local-offer/ages-0-to-4/", "/local-offer/young-people/"


def add(*listings):
    import_services(listings, source="ages")
    search.indexing.actions.rebuild()


def services(client, url):
    return [text(link) for link in page(client, url).select("[aria-labelledby$=-services] li a")]


def test_an_age_page_leads_with_the_most_specific_service(client):
    add(a_service("Toddler group", maximum_age=4))

    shown = services(client, UNDER_FIVES)

    assert shown[0] == "Toddler group"
    assert "Saturday swimming" not in shown


def test_home_page_links_to_published_age_pages(client):
    assert page(client, "/").main.find(href=UNDER_FIVES)

    AgePage.objects.get(min_age=0).unpublish()

    assert not page(client, "/").main.find(href=UNDER_FIVES)


def test_an_age_range_cannot_be_backwards():
    with pytest.raises(ValidationError) as raised:
        AgePage(min_age=5, max_age=4).clean()

    assert raised.value.error_dict["max_age"][0].code == "invalid_age_range"


def test_young_people_have_six_illustrated_pages_without_parents_guides(client):
    urls = [link["href"] for link in page(client, YOUNG_PEOPLE).select(".picture-tile a")]

    assert len(urls) == 6
    for url in urls:
        main = page(client, url).main
        assert main.select(".illustrated-section img")
        assert not main.select("a[href*='/guides/'], a[href*='/search/']")


def test_young_people_get_services_for_their_age_until_an_editor_chooses(client):
    fun = topics("Things to do")
    add(
        a_service("Youth club", minimum_age=13, attributes=fun),
        a_service("Family play", minimum_age=0, attributes=fun),
        a_service("Parents of teenagers", minimum_age=13, attributes=fun + topics("Parents, carers and siblings")),
    )
    assert services(client, f"{YOUNG_PEOPLE}friends/") == ["Youth club"]

    friends = YoungPeopleTopicPage.objects.get(slug="friends")
    KeyService.objects.create(page=friends, service=Service.objects.get(name="Family play"))

    assert services(client, f"{YOUNG_PEOPLE}friends/") == ["Family play"]


def test_a_service_that_continues_to_25_is_offered_when_none_is_for_teenagers(client):
    money = topics("Money and benefits")
    add(a_service("PIP advice", attributes=money), a_service("PIP for children", maximum_age=17, attributes=money))

    assert services(client, f"{YOUNG_PEOPLE}money/") == ["PIP advice"]


@pytest.mark.parametrize("live", [True, False])
def test_set_up_adds_young_peoples_pages_as_public_as_their_parent(live):
    YoungPeopleTopicPage.objects.all().delete()
    YoungPeoplePage.objects.update(live=live, summary="Our words.")

    set_up_pages()

    assert [child.live for child in YoungPeopleTopicPage.objects.all()] == [live] * 6
    assert YoungPeoplePage.objects.get().summary == "Our words."

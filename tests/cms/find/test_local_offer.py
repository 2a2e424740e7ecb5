"""Searching pages and listings."""

import pytest
from django.urls import reverse
from django.utils import timezone
from wagtail.models import PageViewRestriction, Site

from cms.find.admin import RESULTS_PER_GROUP, find_groups
from cms.find.query import parse_query
from cms.models import HomePage, SiteSettings, StandardPage
from localoffer.models import Contact, Location, Phone, Service, ServiceAtLocation, SharedContact
from search.models import CrisisContact
from tests.cms.find.support import assert_results_open, create_user, find

pytestmark = pytest.mark.django_db


@pytest.fixture
def editor():
    return create_user("Editor")


@pytest.fixture
def clerk():
    return create_user("Governance officer")


def add_page(title, **fields):
    return HomePage.objects.first().add_child(instance=StandardPage(title=title, **fields))


def test_a_phone_number_is_found_wherever_it_is_written(client, editor, clerk):
    add_page("Transport", body="<p>Ring <b>024</b>&nbsp;7696 0123</p>")
    SharedContact.objects.create(name="Transport team", phone="024-7696-0123")
    Service.objects.create(name="In text", description="Ring (02476) 960123.")
    Phone.objects.create(service=Service.objects.create(name="Own phone"), number="+44 24 7696 0123")
    place = ServiceAtLocation.objects.create(
        service=Service.objects.create(name="Venue contact"), location=Location.objects.create(name="Hall")
    )
    Contact.objects.create(service_at_location=place, phone="0247 696 0123")

    for user, kinds in ((editor, {"pages", "listings", "contacts"}), (clerk, {"pages", "listings"})):
        found = find(user, "02476960123")
        assert set(found) == kinds
        assert [result.title for result in found["listings"]] == ["In text", "Own phone", "Venue contact"]
        assert_results_open(client, user, {kind: results[:1] for kind, results in found.items()})


@pytest.mark.parametrize("number", ["02476960125", "0247 696 0125", "+44 (0)24 7696-0125", "7696 0125"])
def test_the_main_phone_number_is_found_however_it_is_spaced(client, clerk, number):
    SiteSettings.objects.update_or_create(site=Site.objects.get(), defaults={"contact_phone": "(024) 7696 0125"})

    for user in (clerk, create_user("Administrator")):
        (result,) = find(user, number, "contacts")["contacts"]
        client.force_login(user)
        assert "0125" in client.get(result.url, follow=True).text


def test_an_editor_finds_a_crisis_contact_by_its_number(client, editor, clerk):
    CrisisContact.objects.create(name="Duty team", phone="024 7696 0124")

    found = find(editor, "02476960124")

    assert [result.title for result in found["contacts"]] == ["Duty team"]
    assert_results_open(client, editor, found)
    assert not find(clerk, "02476960124")


def test_only_editors_find_drafts_and_private_pages(editor, clerk):
    add_page("Larkspur draft", live=False)
    PageViewRestriction.objects.create(page=add_page("Larkspur staff"), restriction_type="password", password="x")
    add_page("Noted", body=[("editor_note", "Ask Larkspur")])
    page = add_page("Transport", body="<p>Minibuses</p>")
    assert len(find(editor, "larkspur", "pages")["pages"]) == 2
    page.title = "Travel"
    page.body = "<p>Larkspur taxis</p>"
    page.save_revision()

    assert len(find(editor, "larkspur", "pages")["pages"]) == 3
    assert find(clerk, "larkspur", "pages") == {}
    assert find(editor, "minibuses", "pages")["pages"][0].title == "Travel"
    assert find(clerk, "minibuses", "pages")["pages"][0].title == "Transport"


@pytest.mark.everyday
def test_an_unpublished_listing_is_found_by_those_who_can_see_it(client, editor, clerk):
    Service.objects.create(name="Larkspur CAFÉ", suspended_on=timezone.localdate())
    moderator = create_user("Moderator")

    assert find(clerk, "café", "listings") == {}
    assert find(editor, "café", "listings")["listings"][0].details == ["Suspended"]
    client.force_login(moderator)
    assert "Suspended" in client.get(find(moderator, "café", "listings")["listings"][0].url).text


def test_only_editors_find_confidential_details(editor, clerk):
    refuge = Service.objects.create(name="Haven", description="A haven at 1 Larkspur Road. Ring 07700 900123.")
    venue = Location.objects.create(address_1="1 Larkspur Road", postal_code="CV1 2AB", mask_exact_address=True)
    ServiceAtLocation.objects.create(service=refuge, location=venue)
    Contact.objects.create(service=refuge, name="Zara Quill", phone="07700 900123", is_personal=True)

    for text in ("haven larkspur", "CV1 2AB", "07700900123", "quill"):
        assert find(editor, text, "listings"), text
        assert find(clerk, text, "listings") == {}, text
    assert "Larkspur" not in find(clerk, "haven", "listings")["listings"][0].snippet


@pytest.mark.everyday
def test_names_come_first_and_a_hidden_match_does_not_offer_more(client, editor, clerk):
    Contact.objects.create(service=Service.objects.create(name="Art"), name="Jo Larkspur", is_personal=True)
    for number in range(RESULTS_PER_GROUP - 1):
        Service.objects.create(name=f"Club {number}", description="Near Larkspur Park")
    Service.objects.create(name="Larkspur club")

    (group,) = find_groups(clerk, parse_query("larkspur"))
    assert (len(group.results), group.has_more) == (RESULTS_PER_GROUP, False)
    assert group.results[0].title == "<mark>Larkspur</mark> club"
    client.force_login(editor)
    assert "kind=listings" in client.get("/admin/find/?q=larkspur").text
    assert client.get("/admin/find/?q=larkspur&kind=listings").text.count("<mark>") == RESULTS_PER_GROUP + 1


def test_the_sidebar_searches_here_for_a_user_who_cannot_edit_pages(client):
    assert client.get(reverse("admin_find")).status_code == 302
    client.force_login(create_user("Action owner"))

    assert 'SearchModule", "_args": ["/admin/find/"]' in client.get(reverse("admin_find")).text

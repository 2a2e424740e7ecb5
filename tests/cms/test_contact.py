"""The contact page and the urgent help page."""

import re
from urllib.parse import unquote

import pytest
from bs4 import BeautifulSoup

from cms.models import StandardPage
from cms.models.standard import Subject, find_subject
from localoffer.feedback.subjects import get_subject
from localoffer.models import Service, SharedContact, Status
from search.crisis.site_contacts import contact_rows
from search.models import CrisisContact
from tests.governance.support.governed_page import adopted_then_edited


@pytest.fixture
def contact_details(site_settings):
    site_settings.contact_phone = "01632 960999"
    site_settings.contact_hours = "Monday to Friday, 9am to 5pm"
    site_settings.contact_email = "send@example.org"
    site_settings.contact_address = "1 Quill Street\nCoventry"
    site_settings.save()


@pytest.fixture
def sunbeams(contact_details):
    return Service.objects.create(name="Sunbeams & friends")


def read(client, address):
    return BeautifulSoup(client.get(address).content.decode(), "html.parser").main


def test_contact_page_shows_contact_details(client, contact_details):
    main = read(client, "/contact/")

    for detail in ("01632 960999", "Monday to Friday, 9am to 5pm", "send@example.org", "1 Quill Street"):
        assert detail in main.get_text()
    assert main.select_one('a[href="tel:01632960999"]')


def test_the_local_offer_team_is_the_main_contact_unless_the_site_has_one(client, site_settings):
    read(client, "/contact/")
    SharedContact.objects.create(key="local-offer", name="Local Offer team", phone="01632 960123")
    assert "01632 960123" in read(client, "/contact/").get_text()

    site_settings.contact_email = "send@example.org"
    site_settings.save()
    assert "01632 960123" not in read(client, "/contact/").get_text()


def test_a_site_that_gave_no_contacts_shows_no_empty_rows(client, home):
    assert not read(client, "/contact/").select("dt")


def test_footer_feedback_link_names_the_page(client, contact_details):
    footer = BeautifulSoup(client.get("/privacy/").content.decode(), "html.parser").footer
    link = footer.find("a", string="Is something wrong?")

    main = read(client, link["href"])

    assert "About: Privacy" in main.get_text()
    assert main.select_one('form input[name="page"]')["value"] == "/privacy/"


def test_a_listing_carries_its_name_into_the_contact_page(client, sunbeams):
    listing = read(client, sunbeams.get_absolute_url())
    form = read(client, listing.find("a", string="Is something wrong or missing? Tell us")["href"])

    main = read(client, form.find("a", string="call us, write to us or send an email")["href"])

    assert "You came from Sunbeams & friends." in main.get_text()
    mail = main.select_one('a[href^="mailto:"]')["href"]
    assert unquote(mail) == f"mailto:send@example.org?subject=About: Sunbeams & friends ({sunbeams.get_absolute_url()})"
    assert " " not in mail


@pytest.mark.parametrize(
    "address",
    ["", "nonsense", "https://evil.example/", "//evil.example/", "/no-such-page/", "/contact/\x00", "/" + "a" * 5000,
     "/local-offer/services/no-such/", "/admin/", "/local-offer/search/", "/decisions/1/"],
)  # fmt: skip
def test_about_parameter_cannot_inject_text(client, contact_details, address):
    assert find_subject(address) is None
    response = client.get("/contact/", {"about": address})
    assert response.status_code == 200
    assert "You came from" not in response.content.decode()


def test_a_listing_that_is_not_public_is_not_named(sunbeams):
    sunbeams.status = Status.INACTIVE
    sunbeams.save()

    assert find_subject(sunbeams.get_absolute_url()) is None


def test_a_page_not_yet_published_is_not_named(contact_details):
    page = StandardPage.objects.get(slug="privacy")
    assert find_subject("/privacy/") == Subject("Privacy", "/privacy/")

    page.unpublish()

    assert find_subject("/privacy/") is None


def test_help_page_shows_crisis_contacts_first_with_exit_button(client, home):
    CrisisContact.objects.all().delete()
    CrisisContact.objects.create(slug="local", position=1, name="The night team", phone="01632 960111")

    page = BeautifulSoup(client.get("/help-now/").content.decode(), "html.parser")

    assert page.select_one(".govuk-exit-this-page")
    first = page.main.select_one(".urgent, .prose")
    assert "The night team" in first.get_text()
    assert not BeautifulSoup(client.get("/privacy/").content.decode(), "html.parser").select(".govuk-exit-this-page")


def test_help_page_has_numbers_for_each_audience(client, home):
    links = read(client, "/local-offer/search/?q=i+want+to+die").select(".urgent__who a")

    assert [audience_link.get_text() for audience_link in links] == [
        "I am a young person",
        "I am worried about someone",
    ]
    numbers = []
    for audience_link in links:
        url, _, anchor = audience_link["href"].partition("#")
        heading = read(client, url).find(id=anchor)
        assert heading.get_text() == audience_link.get_text()
        section = heading.find_next_sibling("ul")
        numbers.append({link["href"] for link in section.select("a")})
    assert {"tel:08001111", "sms:85258", "tel:111", "tel:999"} <= numbers[0]
    assert {"tel:999", "tel:111", "tel:116123"} <= numbers[1]


def test_help_page_numbers_match_crisis_contacts(client, home):
    known = {re.sub(r"\D", "", each["phone"]) for each in contact_rows() if each.get("phone")}

    links = read(client, "/help-now/").select('.prose a[href^="tel:"]')

    assert {link["href"].removeprefix("tel:") for link in links} <= known


@pytest.mark.everyday
def test_a_strategy_is_not_named_by_its_page(contact_details):
    page = adopted_then_edited().page
    page.refresh_from_db()
    assert page.live
    path = f"/strategies/{page.slug}/"

    assert find_subject(path) is None
    assert get_subject(page=path).page_name == "Strategies and plans"

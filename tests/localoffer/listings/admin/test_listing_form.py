"""The listing form's folded sections, its type, and where saving leads."""

import re

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse

from localoffer.listings.admin.choosers import NewListingForm
from localoffer.models import Contact, Kind, Location, Phone, Schedule, Service, ServiceAtLocation, Status
from localoffer.whats_on.visibility import Visibility
from tests.localoffer.support.content import add_saturday_club
from tests.localoffer.support.council import page
from tests.localoffer.support.editors import form_of

ADD = "/admin/service/new/"
CLUB = {"name": "Otters", "kind": Kind.ACTIVITY, "description": "Swimming.", "email": "otters@example.org"}


def edit_url(listing):
    return reverse("service:edit", args=[listing.pk])


def open_fields(response):
    form = BeautifulSoup(response.text, "html.parser").select_one("[data-listing-form]")
    for hidden in form.select(".collapsed, [data-w-rules], template, [type=hidden]"):
        hidden.extract()
    return {control["name"] for control in form.select("[name]")}


def test_a_blank_form_shows_only_the_essentials(editor):
    essentials = {
        "name",
        "kind",
        "description",
        "booking",
        "minimum_age",
        "maximum_age",
        "url",
        "email",
    }
    assert open_fields(editor.get(ADD)) == essentials


def test_stored_answers_are_shown_whatever_the_type(editor):
    answers = {"admission_places": "Ten", "referral": ["gp"], "waiting_weeks": 0, "short_break": False, "fees": "Ask"}
    club = Service.objects.create(**CLUB, **answers)
    Contact.objects.create(service=club, name="Pool team")
    Phone.objects.create(service=club, number="024 7600 0000", description="Bookings")

    shown = open_fields(editor.get(edit_url(club)))

    assert shown >= {*answers, "contacts-0-name", "phones-0-description"}
    assert "alert" not in shown


def test_errors_and_unsaved_answers_open_their_sections(editor):
    answers = {"waiting_weeks": "-1", "admission_places": "Ten"}

    shown = open_fields(editor.post(ADD, form_of(editor, ADD) | CLUB | answers))

    assert shown >= set(answers)
    assert not shown & {"alert", "referral", "also_called", "tier", "needs", "reach"}


def test_an_editor_must_choose_the_type(editor):
    response = editor.post(ADD, form_of(editor, ADD) | {"name": "Otters", "action-draft": "1"})

    assert response.context["form"].has_error("kind", "required")
    assert NewListingForm()["kind"].value() == ""
    assert Service().kind == Kind.SERVICE


def test_the_form_says_whether_it_is_in_whats_on(editor):
    assert Visibility.SHOWN.label in editor.get(edit_url(add_saturday_club().service)).text


@pytest.mark.parametrize(("kind", "is_told"), [(Kind.ACTIVITY, True), (Kind.HELPLINE, False)])
def test_publishing_says_why_a_club_is_not_in_whats_on(editor, kind, is_told):
    response = editor.post(ADD, form_of(editor, ADD) | CLUB | {"kind": kind}, follow=True)

    assert (Visibility.NO_DATES.label in response.text) == is_told


def test_the_form_links_to_times_that_need_checking(editor):
    club = add_saturday_club().service
    url = reverse("check_times:listing", args=[club.pk])
    assert url not in editor.get(edit_url(club)).text

    Schedule.objects.create(service=club, description="Most Fridays", is_unsure=True)

    assert url in editor.get(edit_url(club)).text


def test_the_form_links_to_venues_with_their_own_details(editor):
    club = Service.objects.create(**CLUB)
    pool = ServiceAtLocation.objects.create(service=club, location=Location.objects.create(name="Pool"))
    url = reverse("serviceatlocation:edit", args=[pool.pk])
    link = f'<a href="{url}">Edit the sessions, prices and contacts that are only for Pool'
    assert link not in editor.get(edit_url(club)).text

    Phone.objects.create(service_at_location=pool, number="024 7600 0000")

    assert link in editor.get(edit_url(club)).text


@pytest.mark.parametrize("link", ["/service/edit/", "/service/new/"])
def test_publishing_returns_to_the_filtered_list_even_after_a_preview(editor, link):
    Service.objects.create(**CLUB, status=Status.INACTIVE)
    results = page(editor, "/admin/service/results/", kind="activity", _w_filter_fragment="1")
    # The header's new buttons arrive in a <template>, which select() does not enter.
    url = results.find("a", href=re.compile(link))["href"]
    values = form_of(editor, url) | CLUB | {"action-preview": "1"}
    preview = editor.post(url.partition("?")[0], values)
    url = page(editor, preview.url).select_one("a[href*='/service/edit/']")["href"]

    response = editor.post(url.partition("?")[0], form_of(editor, url) | {"action-publish": "1"})

    assert response.url == "/admin/service/?kind=activity"


@pytest.mark.everyday
def test_saving_does_not_lead_to_another_site(editor):
    response = editor.post(ADD, form_of(editor, ADD) | CLUB | {"next": "https://example.org/"})

    assert response.url == "/admin/service/"

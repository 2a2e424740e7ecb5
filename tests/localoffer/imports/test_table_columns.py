"""The status, frequency, name, address and website columns of a table of services."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from localoffer.imports.formats.table.mapping import guess_mapping
from localoffer.models import Service, Source

pytestmark = pytest.mark.django_db
FORM = (
    "Timestamp,Name,Email address,Name of service,Contact email\n"
    "01/09/2026 10:00,Ada Example,ada.home@example.org,Otter Swim,swim@example.org\n"
)


def published():
    return dict(Service.objects.published().values_list("name", "status"))


def test_type_column_sets_the_listing_type(load):
    [warning] = load("Name,Type\nA,activity\nB,Support group\nC,\nD,Charity\n")

    kinds = Service.objects.published().order_by("name").values_list("kind", flat=True)
    assert list(kinds) == ["activity", "support_group", "service", "service"]
    assert "Use one of: Activity, Place to go, Service" in warning


def test_closed_or_unknown_status_is_not_published(load):
    warnings = load("Name,Status\nA,Open\nB,CLOSED\nC,Temporarily closed\nD,\nE,Ask Jo\nF,#N/A\n")

    assert published() == {"A": "active", "C": "temporarily closed", "D": "active"}
    assert {line.split(":")[0] for line in warnings} == {"row 6", "row 7"}


@pytest.mark.parametrize(
    ("heading", "yes", "no"),
    [("Active?", "Yes", "No"), ("Closed?", "No", "Yes"), ("Status,Archived", "Open,No", "Open,Yes")],
)
def test_listing_closes_and_reopens(load, heading, yes, no):
    for cell in (yes, no, yes):
        load(f"Name,{heading}\nSwim,{cell}\n")
        assert bool(published()) == (cell == yes)


def test_closed_column_that_is_not_yes_or_no(load):
    warnings = load("Name,Closed\nA,Bank holidays\nB,March 2025\nC,Since Easter\nD,\n")

    assert set(published()) == {"A", "D"}
    assert {line.split(":")[0] for line in warnings} == {"row 2", "row 3", "row 4"}


@pytest.mark.parametrize(("heading", "cell"), [("Closed", "Shut down at Christmas"), ("Archived", "Friday")])
def test_the_day_that_a_service_ended_does_not_publish_it(load, heading, cell):
    load(f"Name,{heading}\nA,{cell}\nB,\n")

    assert set(published()) == {"B"}


def test_listing_is_not_named_after_a_personal_title(load):
    warnings = load("Title,Name\nMrs,Ada Example\n")

    assert not Service.objects.exists()
    assert "row 2: Title: “Mrs” is a person’s title. Map another column to Name" in warnings


def test_closed_session_is_left_out_and_its_address_stays_confidential(load):
    load("Name,Day,Status,Address,Hide address\nSwim,Mon,Closed,1 Quiet Road,Yes\nSwim,Thu,Open,1 Quiet Road,\n")

    service = Service.objects.published().get()
    assert (service.schedules.get().byday, service.places.get().location.mask_exact_address) == ("TH", True)


def test_headings_from_the_schools_register(load):
    load(
        "URN,EstablishmentName,EstablishmentStatus (name),StatutoryLowAge,StatutoryHighAge\n"
        '1,Larch,"Open, but proposed to close",4,11\n2,Maple,Closed,4,11\n'
    )

    assert Service.objects.published().values_list("name", "minimum_age", "maximum_age").get() == ("Larch", 4, 11)


@pytest.mark.parametrize(
    ("day", "frequency", "byday"),
    [
        ("Saturday", "Monthly", ""),
        ("Saturday", "Bi-weekly", ""),
        ("Saturday", "One-off", ""),
        ("Saturday", "First Sunday of the month", ""),
        ("Saturday", "First Saturday of the month", "1SA"),
        ("Last Saturday", "Monthly", "-1SA"),
        ("Saturday", "Weekly", "SA"),
        ("Saturday", "Weekly (term time only)", "SA"),
    ],
)
def test_frequency(load, day, frequency, byday):
    warnings = load(f"Name,Day,Time,Frequency\nDads,{day},10am-12pm,{frequency}\n")

    schedule = Service.objects.get().schedules.get()
    assert (schedule.byday, bool(warnings)) == (byday, not byday)
    assert schedule.description == ("" if byday else f"Saturday, 10am-12pm, {frequency}")
    assert (schedule.season == "term_time") == ("term" in frequency)


def test_a_dash_is_not_a_venue_name(load):
    load("Name,Venue,Address,Postcode\nSwim,-,9 Park Road,CV1 1AA\n")

    assert Service.objects.get().places.get().location.name == ""


def test_morning_or_evening_is_shown_as_text(load):
    (warning,) = load("Name,Day,Start time,End time\nHeron,Friday,7:00,9:00\n")

    assert warning.startswith("row 2: Times:")
    assert Service.objects.get().schedules.values_list("opens_at", "description").get() == (
        None,
        "Friday, 7:00 to 9:00",
    )


@pytest.mark.parametrize(
    ("headings", "fields"),
    [
        ("Club,Start,Finish,Public email address", "name,opens,closes,email"),
        ("Date,Club,Day", ",name,day"),
        ("Event date,Club,Day,Date", "date,name,day,"),
        ("Title,Service name,Email", ",name,email"),
        ("School name,Name,Activity,Email", ",name,,email"),
        ("Name,Email,Service name,Phone", "skip,skip,name,phone"),
        ("Name,Email,Project name", "skip,skip,name"),
        ("Name,Email,Name of organisation or service", "skip,skip,name"),
        ("Name,Email,Name of service (as it should appear)", "skip,skip,name"),
        ("Name,Organisation name,Service name (old)", "name,organisation,"),
        ("Project name,Frequency (e.g. weekly),Status (open/closed)", "name,frequency,status"),
        ("Timestamp,Name,Email address", ",skip,skip"),
        ("Timestamp,Your name,Phone,What is the name of your group?,Email Address", ",skip,skip,name,skip"),
        ("ID,Start time,Completion time,Email,Name,Club/group name,Email2", "id,skip,skip,skip,skip,name,email"),
    ],
)
def test_name_and_respondent_columns(headings, fields):
    assert ",".join(guess_mapping(headings.split(","), {}).values()) == fields


def test_choice_between_two_name_columns_is_reported(load):
    (warning,) = load("Title,Name\nSwim,Ada\n")

    assert warning.startswith("source: Title: is used as the listing name")


def test_form_respondent_is_not_stored(load):
    (warning,) = load(FORM)

    assert Service.objects.values_list("name", "email", "contacts").get() == ("Otter Swim", "swim@example.org", None)
    assert "ada" not in str(Service.objects.get().extra).lower()
    assert warning.startswith("source: Name, Email address: not imported")


def test_mapping_saved_for_another_table_does_not_suggest_the_respondent(admin_client):
    source = Source.objects.create(name="Clubs", columns={"Name": "name", "Email address": "email"})
    file = SimpleUploadedFile("form.csv", FORM.encode())

    page = admin_client.post(reverse("imports:read"), {"source": source.pk, "file": file}, follow=True)

    assert [field.initial for field in page.context["form"].visible_fields()] == ["", "skip", "skip", "name", "email"]


@pytest.mark.parametrize(
    ("address", "street", "postcode"),
    [
        ("12 Mill Lane, Coventry, CV6 5AB", "12 Mill Lane, Coventry", "CV6 5AB"),
        ("12 Mill Lane\ncv65ab\nUK", "12 Mill Lane", "CV6 5AB"),
        ("Unit B1 2nd floor", "Unit B1 2nd floor", ""),
    ],
)
def test_postcode_at_the_end_of_an_address(load, address, street, postcode):
    warnings = load(f'Name,Address\nZither,"{address}"\n')

    location = Service.objects.get().places.get().location
    assert (location.address_1, location.postal_code, bool(warnings)) == (street, postcode, not postcode)


@pytest.mark.parametrize(
    "cells", [",12 Mill Lane CV6 5AB,", ",12 Mill Lane,Coventry CV6 5AB", "12 Mill Lane CV6 5AB,,"]
)
def test_postcode_in_a_confidential_address_stays_confidential(load, client, cells):
    load(f"Name,Venue,Address,Town,Hide address,About\nZither,{cells},Yes,Come to CV6 5AB\n")

    service = Service.objects.get()
    for url in (service.get_absolute_url(), f"/api/oruk/v3/services/{service.pk}"):
        text = client.get(url).text
        assert ("CV6" in text, " 5AB" in text, "Mill Lane" in text) == (True, False, False)


@pytest.mark.parametrize(
    ("cell", "url", "email"),
    [
        ("play@example.org", "", "play@example.org"),
        ("mailto:play@example.org", "", "play@example.org"),
        ("https://play@example.org", "", ""),
        ("example.org/@play", "https://example.org/@play", ""),
    ],
)
def test_email_address_is_not_a_website(load, cell, url, email):
    warnings = load(f"Name,Website\nWren,{cell}\n")

    assert (*Service.objects.values_list("url", "email").get(), bool(warnings)) == (url, email, not url)

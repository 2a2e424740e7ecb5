"""Accessibility, blank names, lists of days, old web addresses and loose headings in a council's table."""

import pytest
from django.core.exceptions import ValidationError
from wagtail.contrib.redirects.models import Redirect

from localoffer.imports.actions.plan import is_empty
from localoffer.imports.actions.undo import undo
from localoffer.imports.formats.table.mapping import guess_mapping
from localoffer.lib.values.ages import parse_age_groups
from localoffer.models import AccessFact, Contact, Schedule, Service
from localoffer.models.fields import OldUrls
from tests.localoffer.imports.support import get_listing, import_csv

pytestmark = pytest.mark.django_db
OLD = "/kb5/shire/directory/service.page"


def facts():
    return set(AccessFact.objects.values_list("point__code", "answer", "description"))


def test_accessibility_is_read_and_withdrawn():
    table = "Name,Postcode,Accessibility\nA,CV6 1AA,{}\nB,,No lift\n"
    import_csv(table.format("No wheelchair access;Ring the bell"))

    assert facts() == {("step_free", "no", "No wheelchair access"), (None, "not_asked", "Ring the bell")}
    assert get_listing("B").description == "Accessibility: No lift"
    import_csv(table.format(""))
    assert facts() == set()


def test_shared_venue_takes_the_cautious_answer_in_any_order():
    heading = "Name,Venue,Postcode,Access\n"
    rows = ["A,Hall,CV6 1AA,No lift\n", "B,Hall,CV6 1AA,Lift;Hoist;Makaton\n", "C,Hall,CV6 1AA,\n"]

    assert "No lift" in import_csv(heading + "".join(rows)).trouble
    assert facts() == {("lift", "no", "No lift"), ("hoist", "yes", "Hoist")}
    assert get_listing("B").places.get().description == "Accessibility: Makaton"
    assert is_empty(import_csv(heading + "".join(reversed(rows))))


def test_sharing_a_town_does_not_share_its_accessibility():
    import_csv("Name,Town,Wheelchair access\nA,Marlow,Yes\nB,Marlow,\n")

    assert facts() == set()
    assert "Wheelchair access: Yes" in get_listing("A").places.get().description


def test_upstairs_club_does_not_inherit_step_free_access():
    import_csv("Name,Address,Accessibility\nA,1 Mill Lane,Step-free\nB,1 Mill Lane,Up 41 steps\n")

    assert facts() == set()
    assert get_listing("A").places.get().description == "Accessibility: Step-free"


def test_blank_name_is_the_organisation():
    plan = import_csv(
        "ID,Name,Organisation,Day\n1,,Band,\n,,Choir,\n2,Swim,Pool,Mon\n2,,Pool,Tue\n3,,n/a,Mon\n4,#REF!,Gym,\n"
    )

    assert sorted(Service.objects.values_list("name", flat=True)) == ["Band", "Choir", "Swim"]
    assert get_listing("Swim").schedules.count() == 2
    assert plan.refused == 2


@pytest.mark.parametrize(
    ("days", "text", "expected"),
    [
        ("Mon;Tue;Wed;Thu;Fri;", "Weekdays 08:30-16:00", [("MO,TU,WE,TH,FR", "")]),
        ("Monday;", "Monday 18:00-19:00, 19:15-20:15", [("MO", ""), ("MO", "")]),
        ("Saturday;", "2nd Saturday 10:30-12:00", [("2SA", "")]),
        ("Monday;Saturday;", "Mon 19:15, Sat afternoons", [("", "Mon 19:15, Sat afternoons")]),
        ("Thursday;Sunday;", "Times vary", [("", "Thursday, Sunday, Times vary")]),
        ("Monday;", "Friday 10:00-12:00", [("", "Monday, Friday 10:00-12:00")]),
    ],
)
def test_days_beside_free_text(days, text, expected):
    import_csv(f'Name,Days,Frequency\nA,"{days}","{text}"\n')

    assert list(Schedule.objects.values_list("byday", "description")) == expected


def test_readable_values_give_no_warning():
    plan = import_csv(
        "Name,Ages,Email,Frequency\nA,Adults;Over 60s;,use web form,Various\nB,Teens,b@example.org (bookings only),\n"
    )

    assert plan.trouble == ""
    assert get_listing("A").minimum_age == 18
    assert get_listing("A").eligibility_description == "Ages: Adults, Over 60s"
    assert get_listing("B").email == "b@example.org"
    assert get_listing("B").application_process == "Email: bookings only"


@pytest.mark.parametrize("note", ["(office use only)", "(Jo, bookings only)", "not for website"])
def test_other_words_beside_an_email_keep_it_private(note):
    import_csv(f'Name,Email\nA,"a@example.org {note}"\n')

    assert get_listing("A").application_process == ""
    assert get_listing("A").email == ""
    assert not any(contact.is_public for contact in Contact.objects.all())


@pytest.mark.parametrize("text", ["Not children", "5/11", "Years 3 and 6", "Adults with children", ";"])
def test_unclear_age_groups_are_not_read(text):
    assert parse_age_groups(text) is None


@pytest.mark.parametrize(
    ("text", "expected"),
    [("five to twenty-five", (5, 25)), ("Under 5s and their parents", (None, 4)), ("5-7;8-11;", (5, 11))],
)
def test_age_groups(text, expected):
    ages = parse_age_groups(text)
    assert (ages.minimum, ages.maximum) == expected


def test_council_headings_map_without_help():
    expected = {
        "Record ID": "id",
        "Title": "name",
        "Provider name": "organisation",
        "Short description": "",
        "Description": "description",
        "venue_postcode": "postcode",
        "URL": "old_url",
        "Website address": "url",
        "Hearing loop?": "accessibility",
        "Old address": "",
        "Contact postcode": "",
    }
    assert guess_mapping(expected, {}) == expected


def test_listing_imported_without_its_loose_headings_is_not_added_again():
    table = "Record ID,Name,Venue postcode\n7,A,CV6 1AA\n"
    import_csv(table, {"Name": "name"})
    import_csv(table)

    assert Service.objects.get().places.get().location.postal_code == "CV6 1AA"
    assert is_empty(import_csv(table))


def test_old_addresses_differ_by_query_string_and_are_not_the_website(client):
    host = "https://old.example.org"
    import_csv(f"Name,URL\nA,{host}{OLD}?id=aB&familychannel=2\nB,{host}{OLD}?id=Ab\nC,https://example.org/c.html\n")

    assert client.get(f"{OLD}?from=list&id=aB").url == get_listing("A").get_absolute_url()
    assert client.get(f"{OLD}?id=Ab").url == get_listing("B").get_absolute_url()
    assert get_listing("A").url == ""
    for url in (OLD, f"{OLD}?id=other", "/c.html"):
        assert client.get(url).status_code == 404


def test_old_address_gives_way(client):
    Redirect.add_redirect("/b.html", "/chosen/")
    import_csv(
        "Name,Old URL,Status\nA,/local-offer/whats-on,\nB,/b.html,\nC,/c.html,Draft\nD,/d.html,\nE,/d.html,\n"
        "F,/decisions/f.html,\nG,/services/g,\n"
    )

    assert client.get("/local-offer/whats-on", follow=True).redirect_chain == [("/local-offer/whats-on/", 301)]
    assert client.get("/b.html").url == "/chosen/"
    assert client.get("/services/g", follow=True).redirect_chain[-1] == (get_listing("G").get_absolute_url(), 301)
    for url in ("/c.html", "/d.html", "/decisions/f.html"):
        assert client.get(url, follow=True).status_code == 404


def test_old_address_goes_with_undo(client, django_user_model):
    import_csv("Name,Old URL\nA,\n")
    plan = import_csv(f"Name,Old URL\nA,{OLD}?id=1\n")
    assert client.get(f"{OLD}?id=1").status_code == 301

    undo(plan=plan, by=django_user_model.objects.create_user(email="editor@example.org"))

    assert client.get(f"{OLD}?id=1").status_code == 404


def test_home_page_is_not_an_old_address():
    with pytest.raises(ValidationError) as error:
        OldUrls.clean_line("https://example.org/?p=1")
    assert error.value.code == "invalid_old_url"


def test_online_is_not_a_venue():
    heading = "ID,Name,Address,Postcode,Times\n"
    import_csv(f"{heading}1,Chat,1 Mill Lane,CV6 1AA,Mon 4-5pm\n4,Moved,Online,N/A,\n")
    table = (
        f"{heading}1,Chat,Online,N/A,Mon 4-5pm\n2,Unknown,-,N/A,\n4,Moved,Online Centre,CV6 1AB,\n"
        "3,Both,1 Mill Lane,CV6 1AA,Tue 4-5pm\n3,Both,Via Zoom,,Wed 4-5pm\n"
    )

    assert "Postcode" not in import_csv(table).trouble
    assert {each.name: (each.places.count(), each.delivery) for each in Service.objects.all()} == {
        "Chat": (0, ["online"]),
        "Unknown": (0, []),
        "Moved": (1, []),
        "Both": (1, ["in_person", "online"]),
    }
    assert set(Schedule.objects.filter(is_online=True).values_list("byday", flat=True)) == {"MO", "WE"}
    assert get_listing("Both").schedules.get().is_online
    assert is_empty(import_csv(table))


def test_place_to_go_is_a_type(db):
    plan = import_csv("Name,Type\nMill Meadow,place to go\n")

    assert get_listing("Mill Meadow").type_code == "place"
    assert plan.trouble == ""

    import_csv("Name,Type\nMill Meadow,Event\n")

    assert get_listing("Mill Meadow").type_code == "event"

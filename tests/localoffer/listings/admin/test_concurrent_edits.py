"""A listing that changed after its form was opened is shown again before anything is saved."""

import pytest
from django.test import Client
from django.urls import reverse

from localoffer.imports.actions.run import import_services
from localoffer.models import Organization, Schedule, Service, Term
from tests.cms.admin.support import sign_in
from tests.localoffer.support.editors import form_of, read_form
from tests.localoffer.support.feeds import a_service


@pytest.fixture
def club(editor: Client) -> Service:
    times = [
        {"byday": "SA", "freq": "WEEKLY", "opens_at": "10:00"},
        {"byday": "SU", "freq": "WEEKLY", "opens_at": "11:00"},
    ]
    listing = a_service(attributes=[{"taxonomy_term": {"name": "Autism"}}], schedules=times, description="Music")
    import_services([listing], source="feed")
    return Service.objects.get()


def edit_url(club: Service) -> str:
    return reverse("service:edit", args=[club.pk])


def test_nothing_is_saved_until_the_other_changes_are_on_the_screen(editor: Client, club: Service) -> None:
    form = form_of(editor, edit_url(club))
    Service.objects.update(waiting_open=False, waiting_weeks=9, status="temporarily closed")
    saturday, _ = Schedule.objects.order_by("opens_at")
    Schedule.objects.filter(pk=saturday.pk).update(except_dates=["2026-11-28"])
    club.terms.create(term=Term.objects.get(code="adhd"))

    refused = editor.post(edit_url(club), form | {"alert": "Bring a towel.", "schedules-1-notes": "Ring the bell."})

    assert "Nothing was saved, because" in refused.text
    assert Service.objects.get().alert == ""
    assert read_form(refused)["waiting_weeks"] == ["9"]
    assert editor.post(edit_url(club), read_form(refused)).status_code == 302
    club.refresh_from_db()
    assert (club.alert, club.waiting_open, club.waiting_weeks) == ("Bring a towel.", False, 9)
    assert club.status == "temporarily closed"
    assert {link.term.code for link in club.terms.all()} == {"autism", "adhd"}
    assert list(club.schedules.order_by("opens_at").values_list("except_dates", "notes")) == [
        (["2026-11-28"], ""),
        ([], "Ring the bell."),
    ]


def test_concurrently_deleted_schedule_is_not_restored(editor: Client, club: Service) -> None:
    form = form_of(editor, edit_url(club))
    Schedule.objects.filter(opens_at="10:00").delete()

    refused = editor.post(edit_url(club), form | {"alert": "Bring a towel."})

    assert "because “Sessions and opening times” changed" in refused.text
    assert read_form(refused)["schedules-TOTAL_FORMS"] == ["1"]
    assert editor.post(edit_url(club), read_form(refused)).status_code == 302
    assert [f"{time.opens_at:%H:%M}" for time in club.schedules.all()] == ["11:00"]


def test_another_form_names_changed_rows_by_their_heading_too(editor: Client) -> None:
    charity = Organization.objects.create(name="Music for All")
    url = reverse("organization:edit", args=[charity.pk])
    form = form_of(editor, url)
    charity.identifiers.model.objects.create(organization=charity, identifier_type="Charity", identifier="1")

    assert "because “Registration numbers” changed" in editor.post(url, form).text


def test_a_row_that_a_colleague_added_is_shown_beside_the_readers(editor: Client, club: Service) -> None:
    form = form_of(editor, edit_url(club))
    form |= {"cost_options-TOTAL_FORMS": "1", "cost_options-0-amount": "3"}
    club.cost_options.model.objects.create(service=club, amount=5)

    redrawn = read_form(editor.post(edit_url(club), form))

    assert [redrawn[f"cost_options-{number}-amount"] for number in (0, 1)] == [["5.00"], ["3"]]
    assert editor.post(edit_url(club), redrawn).status_code == 302
    assert sorted(Service.objects.get().cost_options.values_list("amount", flat=True)) == [3, 5]


def test_deleting_a_row_that_a_colleague_corrected_needs_a_second_look(editor: Client, club: Service) -> None:
    prices = club.cost_options.model.objects
    prices.create(service=club, amount=3)
    form = form_of(editor, edit_url(club))
    prices.update(amount=4)

    refused = editor.post(edit_url(club), form | {"cost_options-0-DELETE": "1"})

    assert "Nothing was saved, because" in refused.text
    assert prices.get().amount == 4


def test_two_peoples_days_are_never_combined(editor: Client, club: Service) -> None:
    form = form_of(editor, edit_url(club))
    editor.post(edit_url(club), form | {"schedules-0-byday": "TU"})

    refused = editor.post(edit_url(club), form | {"schedules-0-byday": "WE"})

    assert Schedule.objects.get(opens_at="10:00").byday == "TU"
    editor.post(edit_url(club), read_form(refused))
    assert Schedule.objects.get(opens_at="10:00").byday == "WE"


def test_suspending_is_never_refused_as_out_of_date(editor: Client, club: Service) -> None:
    superuser = sign_in("Superuser")
    url = reverse("service:suspend", args=[club.pk])
    form = form_of(superuser, url)
    Service.objects.update(description="Music and play")

    assert superuser.post(url, form | {"reason": "A safeguarding concern."}).status_code == 302


def test_conflicting_change_needs_a_second_save(editor: Client, club: Service) -> None:
    form = form_of(editor, edit_url(club))
    Service.objects.update(description="Music and play", waiting_open=False)

    response = editor.post(edit_url(club), form | {"description": "Music and dance"})

    club.refresh_from_db()
    assert club.description == "Music and play"
    assert "The saved value is now “Music and play”." in response.content.decode()
    assert "Music and dance" in response.content.decode()
    again = read_form(response)
    assert editor.post(edit_url(club), again).status_code == 302
    club.refresh_from_db()
    assert (club.description, club.waiting_open) == ("Music and dance", False)

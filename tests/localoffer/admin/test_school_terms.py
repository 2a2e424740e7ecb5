"""Clubs get their dates from school terms: somebody has to say that these are right, and to add the next ones in time."""

from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from localoffer.models import Schedule, SchoolTerm, Season
from tests.localoffer.support.editors import form_of, dashboard_links

pytestmark = pytest.mark.usefixtures("council")
SWIMMING = "/local-offer/services/saturday-swimming/"
DOUBT = "School dates may differ. Call first"


def is_doubted(client: Client) -> set[bool]:
    """Whether families read the doubt on the listing, under What's on and in their calendar."""
    places = (SWIMMING, f"{SWIMMING}calendar.ics", "/local-offer/whats-on/")
    return {DOUBT in client.get(place).content.decode().replace("\r\n ", "") for place in places}


def test_families_are_told_to_check_school_dates_until_an_editor_says_that_they_are_right(
    client: Client, editor: Client
) -> None:
    assert is_doubted(client) == {False}
    Schedule.objects.update(season=Season.TERM_TIME)
    SchoolTerm.objects.filter(starts_on__year=2028).update(note="Academies may differ")
    assert is_doubted(client) == {True}
    confirm = dashboard_links(editor)["12 school terms to confirm (used for club dates)"]
    assert "Autumn term 2026, second half" in editor.get(confirm).content.decode()

    editor.post(confirm, form_of(editor, confirm))

    assert is_doubted(client) == {False}
    assert "school term" not in str(dashboard_links(editor))
    assert SchoolTerm.objects.filter(note="Academies may differ").count() == 6


def test_the_next_school_year_is_to_be_added_before_the_last_term_ends(editor: Client, settings) -> None:
    line = "1 school year to add: the last term ends on 20 December 2028"
    settings.TODAY = date(2028, 8, 21)
    assert line not in dashboard_links(editor)

    settings.TODAY = date(2028, 8, 22)

    assert dashboard_links(editor)[line] == reverse("schoolterm:index")


def test_past_the_last_term_we_know_no_date_of_a_club_in_term_time_is_certain(client: Client, settings) -> None:
    SchoolTerm.objects.confirm()
    Schedule.objects.update(season=Season.TERM_TIME)
    settings.TODAY = date(2029, 1, 8)

    assert is_doubted(client) == {True}

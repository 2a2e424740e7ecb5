"""Club dates depend on school terms, which editors must confirm and extend in time."""

from datetime import date

import pytest
from bs4 import BeautifulSoup
from django.test import Client
from django.urls import reverse
from icalendar import Calendar
from wagtail.models import ModelLogEntry

from localoffer.models import Schedule, SchoolTerm, Season
from localoffer.schedules.admin.school_terms import suggest_year
from tests.accounts import signed_in
from tests.cms.launch.onboarding.support import finish_list
from tests.localoffer.support.editors import dashboard_links, form_of

pytestmark = pytest.mark.usefixtures("council")
SWIMMING = "/local-offer/services/saturday-swimming/"
NO_TERM_DATES = "we do not have the school term dates yet"
WARNING = "School dates may differ. Call first"


def warning_shown(client: Client) -> set[bool]:
    """Return whether the warning appears, as a set over the listing page, its calendar and What's on."""
    urls = (SWIMMING, f"{SWIMMING}calendar.ics", "/local-offer/whats-on/")
    return {WARNING in client.get(url).content.decode().replace("\r\n ", "") for url in urls}


def test_warning_is_shown_until_terms_are_confirmed(client: Client, editor: Client) -> None:
    assert warning_shown(client) == {False}
    Schedule.objects.update(season=Season.TERM_TIME)
    SchoolTerm.objects.filter(starts_on__year=2028).update(note="Academies may differ")
    assert warning_shown(client) == {True}
    finish_list(editor)
    confirm = dashboard_links(editor)["12 school terms to confirm (used for club dates)"]
    assert "Autumn term 2026, second half" in editor.get(confirm).content.decode()

    editor.post(confirm, form_of(editor, confirm))

    assert warning_shown(client) == {False}
    assert "school term" not in str(dashboard_links(editor))
    assert SchoolTerm.objects.filter(note="Academies may differ").count() == 6


def test_task_is_urgent_a_term_before_the_dates_run_out(editor: Client, settings) -> None:
    line = "1 school year to add: term-time and holiday clubs have no dates from 21 December 2028"
    settings.TODAY = date(2028, 8, 21)
    assert line not in dashboard_links(editor)

    settings.TODAY = date(2028, 8, 22)

    assert dashboard_links(editor)[line] == reverse("schoolterm:add")
    home = BeautifulSoup(editor.get(reverse("wagtailadmin_home")).content, "html.parser")
    assert "Due soon" in home.find(string=line).find_parent("ul").find_previous(["h2", "h3"]).text


@pytest.mark.parametrize("url", [SWIMMING, "/local-offer/whats-on/"])
def test_a_notice_replaces_the_dates_after_the_last_known_term(client: Client, settings, url: str) -> None:
    Schedule.objects.update(season=Season.SCHOOL_HOLIDAYS)
    assert NO_TERM_DATES not in client.get(url).text
    settings.TODAY = date(2029, 1, 8)

    page = client.get(url).text
    feed = Calendar.from_ical(client.get(f"{url}calendar.ics").content)

    assert NO_TERM_DATES in page
    assert "13 January" not in page
    assert NO_TERM_DATES in feed["description"]
    assert not feed.events
    Schedule.objects.update(season=Season.ALL_YEAR)
    assert "13 January" in client.get(url).text


def test_a_search_for_days_after_the_last_known_term_has_a_notice(client: Client, settings) -> None:
    settings.TODAY = date(2028, 12, 20)
    url = reverse("localoffer:search")

    assert NO_TERM_DATES in client.get(url, {"q": "swimming tomorrow"}).text
    assert NO_TERM_DATES not in client.get(url, {"q": "swimming today"}).text


@pytest.mark.parametrize(
    ("missing", "expected"),
    [("Autumn term 2028", "2028/29"), ("2028", "2027/28"), ("Summer term 2027", "2026/27"), ("term", "2026/27")],
)
def test_the_next_missing_year_is_suggested(settings, missing: str, expected: str) -> None:
    SchoolTerm.objects.filter(name__contains=missing).delete()

    assert str(suggest_year(settings.TODAY)) == expected


def test_one_form_corrects_and_extends_a_partly_entered_year(editor: Client) -> None:
    url = reverse("schoolterm:add")
    typed = {
        "term-1-starts_on": "29 August 2028",
        "term-3-starts_on": "4/1/2029",
        "term-3-ends_on": "9/2/2029",
        "term-4-starts_on": "19/2/2029",
        "term-4-ends_on": "29/3/2029",
    }

    editor.post(url, form_of(editor, url) | typed)

    assert list(SchoolTerm.objects.filter(ends_on__gte="2028-09-01").values_list("name", "starts_on")) == [
        ("Autumn term 2028, first half", date(2028, 8, 29)),
        ("Autumn term 2028, second half", date(2028, 10, 30)),
        ("Spring term 2029, first half", date(2029, 1, 4)),
        ("Spring term 2029, second half", date(2029, 2, 19)),
    ]
    assert ModelLogEntry.objects.filter(content_type__model="schoolterm").count() == 3


@pytest.mark.parametrize(
    ("start", "end", "field", "code"),
    [
        ("29/10/2029", "", "ends_on", "required"),
        ("29/10/2029", "1/10/2029", "ends_on", "ends_before_start"),
        ("29/10/2029", "19/12/2030", "ends_on", "wrong_year"),
        ("29/10/2019", "19/12/2029", "starts_on", "wrong_year"),
        ("19/10/2029", "19/12/2029", "starts_on", "overlap"),
    ],
)
def test_a_bad_term_saves_nothing_and_keeps_the_answers(editor: Client, start, end, field, code) -> None:
    url = f"{reverse('schoolterm:add')}?year=2029-30"
    good = {"term-1-starts_on": "3/9/2029", "term-1-ends_on": "19/10/2029"}

    response = editor.post(url, form_of(editor, url) | good | {"term-2-starts_on": start, "term-2-ends_on": end})

    assert response.context["rows"][1].has_error(field, code)
    assert 'value="3/9/2029"' in response.text
    assert not SchoolTerm.objects.filter(starts_on__year=2029).exists()


def test_a_term_in_a_full_year_can_be_split(editor: Client) -> None:
    url = f"{reverse('schoolterm:add')}?year=2027-28"
    extra = {"term-7-name": "July", "term-7-starts_on": "4/7/2028", "term-7-ends_on": "20/7/2028"}

    editor.post(url, form_of(editor, url) | extra | {"term-6-ends_on": "30/6/2028"})

    assert SchoolTerm.objects.get(ends_on="2028-07-20").name == "July"


def test_a_moderator_cannot_enter_terms() -> None:
    assert signed_in("Moderator").get(reverse("schoolterm:add")).url == reverse("wagtailadmin_home")

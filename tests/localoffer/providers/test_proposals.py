"""The short pages for adding a listing, and the receipt."""

from datetime import date, timedelta
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.core import mail
from django.test import Client
from django.urls import reverse

from localoffer.models import Claim, OfferSettings, Provider, Schedule, Service
from localoffer.providers.actions import claims
from localoffer.providers.editable_fields.schedules import TIMES
from localoffer.schedules.occurrences import rule_days
from tests.localoffer.providers.support import answer, url_for
from tests.localoffer.support.council import TODAY

pytestmark = pytest.mark.usefixtures("council")
SENDER = {"email": "kim@knots.example", "role": "Volunteer", "kind": "activity"}
ABOUT = SENDER | {
    "name": "Knot club",
    "description": 'Autistic children tie "knots".\n<Rope> is free.',
    "continue": "yes",
}
WHERE = {
    "listing-place-new-postcode": "CV1 5FB",
    "listing-schedule-new-byday": ["TH", "SA"],
    "listing-schedule-new-week": "weekly",
    "listing-schedule-new-opens": "10am",
    "listing-schedule-new-season": "all_year",
}
JOINING = {"listing-email": "club@knots.example", "listing-price-new-amount": "0", "listing-minimum_age": "7"}
TERMS = {"listing-terms": "on"}


@pytest.fixture(autouse=True)
def no_wait(monkeypatch: Any) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)


def fill_pages(*pages: dict[str, Any]) -> Any:
    shown = Client().get(url_for("propose-listing"))
    for values in pages:
        shown = answer(shown, values)
    return shown


def select(shown: Any, selector: str) -> list[Any]:
    return BeautifulSoup(shown.content, "html.parser").select(f"main {selector}")


def test_the_essentials_fit_short_pages_and_reach_whats_on_and_search(
    client: Client, moderator_client: Client, search_index: None, django_capture_on_commit_callbacks: Any
) -> None:
    shown = fill_pages(ABOUT)
    for values in (WHERE, JOINING | {"listing-booking": "book_first"}, TERMS):
        inputs = [each["name"] for each in select(shown, "input:not([type=hidden], [name=website]), main select")]
        assert set(values) <= set(inputs)
        assert len(inputs) <= 25
        assert not select(shown, ".govuk-error-summary")
        shown = answer(shown, values)

    review = moderator_client.get(reverse("claims:detail", args=[Claim.objects.get().pk]), follow=True)
    with django_capture_on_commit_callbacks(execute=True):
        answer(review, {"publish": ""})

    assert "Knot club" in client.get("/local-offer/whats-on/").text
    assert Service.objects.get(name="Knot club").booking == "book_first"
    assert "Knot club" in client.get("/local-offer/search.json?q=knots").text


def test_terms_agreed_in_a_proposal_are_not_asked_again(moderator_client: Client) -> None:
    fill_pages(ABOUT, WHERE, JOINING, TERMS)
    review = moderator_client.get(reverse("claims:detail", args=[Claim.objects.get().pk]), follow=True)

    answer(review, {"publish": ""})

    assert Provider.objects.get(email=SENDER["email"]).terms_accepted_on == TODAY


@pytest.mark.parametrize(
    "name", ["listing-schedule-new-week", "listing-schedule-new-opens", "listing-schedule-new-season"]
)
def test_a_repeating_session_needs_a_frequency_a_start_time_and_a_season(name: str) -> None:
    shown = fill_pages(ABOUT, {key: value for key, value in WHERE.items() if key != name})

    assert [link["href"] for link in select(shown, ".govuk-error-summary a")] == [f"#id_{name}"]


@pytest.mark.parametrize(("week", "start", "days"), [("fortnightly", "5/12/2026", [5, 19]), ("2", "", [12])])
def test_a_club_can_be_fortnightly_or_monthly_and_be_corrected(week: str, start: str, days: list[int]) -> None:
    pattern = {
        "listing-schedule-new-byday": "SA",
        "listing-schedule-new-week": week,
        "listing-schedule-new-start": start,
    }
    fill_pages(ABOUT, WHERE | pattern, JOINING, TERMS)
    value = Claim.objects.get().details["schedule-new"]
    schedule = Schedule()
    december = (date(2026, 12, 1), date(2026, 12, 31))

    TIMES.deserialize(schedule, value)
    assert [each.day for each in rule_days(schedule, *december)] == days
    assert TIMES.serialize(schedule) == value

    TIMES.deserialize(schedule, TIMES.value(TIMES.initial(value) | {"week": "", "opens": None}, value))
    assert [each.day for each in rule_days(schedule, *december)] == [5, 12, 19, 26]


@pytest.mark.parametrize(
    ("week", "start"), [("fortnightly", ""), ("fortnightly", "6/12/2026"), ("weekly", "5/12/2026")]
)
def test_the_fortnightly_date_must_fit_the_other_answers(week: str, start: str) -> None:
    shown = fill_pages(ABOUT, WHERE | {"listing-schedule-new-week": week, "listing-schedule-new-start": start})

    assert [link["href"] for link in select(shown, ".govuk-error-summary a")] == ["#id_listing-schedule-new-start"]


def test_an_age_can_say_years_but_months_are_not_read_as_years() -> None:
    fill_pages(ABOUT, {}, JOINING | {"listing-minimum_age": "18 months"}, {"listing-minimum_age": "5 yrs"}, TERMS)

    assert Claim.objects.get().details["minimum_age"] == 5


@pytest.mark.everyday
def test_an_editor_finds_a_new_club_and_can_correct_it_after_approval(moderator_client: Client) -> None:
    fill_pages(ABOUT, WHERE, JOINING, TERMS)
    url = reverse("claims:detail", args=[Claim.objects.get().pk])
    home = moderator_client.get("/admin/")
    assert "Moderate providers’ changes" in home.text
    assert "Knot club" in moderator_client.get(select(home, ".home-tasks a[href*=changes]")[0]["href"]).text

    groups = home.wsgi_request.user.groups
    groups.add(Group.objects.get(name="Editor"))
    published = answer(moderator_client.get(url, follow=True), {"publish": ""})
    for where in (published.url, url):
        links = {link.text.strip(): link["href"] for link in select(moderator_client.get(where), "a.button")}
        assert {"Edit name or details", "Edit venue"} <= set(links)
    assert 'value="CV1 5FB"' in moderator_client.get(links["Edit venue"]).text

    groups.remove(Group.objects.get(name="Editor"))
    assert "Edit " not in select(moderator_client.get(url), ".editor-confirm")[0].text


def test_going_back_loses_nothing() -> None:
    confidential = WHERE | {"listing-place-new-secret": "on"}

    fill_pages(ABOUT, confidential, JOINING | {"go": "where"}, {"go": "about"}, {"name": "Ropes"}, {}, {}, TERMS)

    claim = Claim.objects.get(name="Ropes", description=ABOUT["description"])
    assert claim.details["place-new"]["secret"]
    assert claim.details["schedule-new"]["byday"] == ["TH", "SA"]
    assert claim.details["price-new"]["amount"] == "0.00"


def test_a_suggested_need_can_be_removed() -> None:
    fill_pages(ABOUT, {}, JOINING, {"go": "topics"}, {"listing-need": []}, {"go": "about"}, {}, TERMS)

    assert "need" not in Claim.objects.get().details


def test_removing_the_venue_removes_its_accessibility() -> None:
    add_access = ({"go": "access"}, {"listing-place-new-access": ["step_free"]})

    fill_pages(ABOUT, WHERE, JOINING, *add_access, {"go": "where"}, {"listing-place-new-postcode": ""}, TERMS)

    assert "place-new" not in Claim.objects.get().details


@pytest.mark.everyday
def test_a_browser_does_not_store_a_disclosure_or_a_confidential_address() -> None:
    assert "no-store" in fill_pages(ABOUT, WHERE | {"listing-place-new-secret": "on"})["Cache-Control"]
    assert "no-store" in fill_pages(ABOUT | {"description": "My husband hits me"})["Cache-Control"]


def test_the_receipt_promises_the_date_that_moderators_are_held_to(
    moderator_client: Client, settings: Any, django_capture_on_commit_callbacks: Any
) -> None:
    OfferSettings.objects.filter(pk=OfferSettings.load().pk).update(days_to_review_claim=3)
    with django_capture_on_commit_callbacks(execute=True):
        claims.submit_claim(name="Knots", **SENDER)
    OfferSettings.objects.update(days_to_review_claim=30)

    to_staff, receipt = mail.outbox
    assert receipt.to == [SENDER["email"]]
    for content in (receipt.body, to_staff.body, moderator_client.get(reverse("changes:index")).text):
        assert "27 November 2026" in content
    for days, is_overdue in ((3, False), (4, True)):
        settings.TODAY = TODAY + timedelta(days=days)
        assert ("changes/?to_do=overdue" in moderator_client.get("/admin/").text) == is_overdue


def test_a_stranger_cannot_send_their_text_or_many_receipts(django_capture_on_commit_callbacks: Any) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        for number in range(claims.MAX_RECEIPTS_PER_DAY + 1):
            claims.submit_claim(name=f"Pills {number}", description="Pills", organisation_name="Pills", **SENDER)

    receipts = [f"{message.subject} {message.body}" for message in mail.outbox if message.to == [SENDER["email"]]]
    assert len(receipts) == claims.MAX_RECEIPTS_PER_DAY
    assert "Pills" not in "".join(receipts)

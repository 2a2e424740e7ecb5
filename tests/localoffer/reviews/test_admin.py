"""Admin views for the review overview, the call list and flags."""

from datetime import timedelta
from decimal import Decimal
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from localoffer.listings.freshness import Freshness, load_rules
from localoffer.models import (
    CostOption,
    Flag,
    Location,
    Organization,
    Phone,
    ReviewRequest,
    ReviewSettings,
    Schedule,
    Service,
    ServiceAtLocation,
    ServiceTerm,
    SourceRecord,
    Term,
)
from localoffer.reviews.actions.flag import flag
from localoffer.reviews.actions.request import send_review_requests
from localoffer.reviews.selectors import summarise_freshness
from tests.accounts import signed_in
from tests.localoffer.support.council import TODAY
from tests.localoffer.support.editors import dashboard_links, form_of


@pytest.fixture
def clubs(editor: Client, settings: Any) -> ReviewRequest:
    """An organisation with two overdue listings and a phone, on the call list."""
    settings.TODAY = TODAY
    knots = Organization.objects.create(name="Knots", email="hello@knots.example")
    for name in ("Knot club", "Rope club"):
        created = Service.objects.create(
            name=name, organization=knots, kind="activity", checked_on=TODAY - timedelta(days=400)
        )
        ServiceTerm.objects.create(service=created, term=Term.objects.get(code="things-to-do"))
        Phone.objects.create(service=created, number="01632 960111")
    ReviewSettings.objects.create(is_on=True)
    send_review_requests(today=TODAY)
    ReviewRequest.objects.update(call_reason="no_answer")
    return ReviewRequest.objects.get()


def page(client: Client, name: str, *args: object) -> BeautifulSoup:
    response = client.get(reverse(name, args=args))
    assert response.status_code == 200
    return BeautifulSoup(response.content, "html.parser")


def page_text(soup: BeautifulSoup) -> str:
    return " ".join(soup.get_text(" ").split())


def test_overview_shows_overdue_counts_and_the_forecast(editor: Client, clubs: ReviewRequest) -> None:
    travel = Service.objects.create(name="Bus help", kind="service", checked_on=TODAY)
    ServiceTerm.objects.create(service=travel, term=Term.objects.get(code="travel-and-transport"))

    soup = page(editor, "reviews:overview")

    assert "2 of 3 listings (67%) are overdue" in page_text(soup)
    assert "At the current rate (0.0 a week), 2 will be overdue by February 2027" in page_text(soup)
    rows = {
        row.th.get_text(): [cell.get_text() for cell in row.select("td")]
        for row in soup.select("table:not(#rules) tbody tr")
    }
    assert rows[Term.objects.get(code="things-to-do").name][:2] == ["100% (2)", "2"]
    assert rows[Term.objects.get(code="travel-and-transport").name][:2] == ["0% (0)", "1"]
    assert rows["Activity"][:2] == ["100% (2)", "2"]


def test_listing_counts_once_under_a_parent_topic(editor: Client) -> None:
    wide = Term.objects.get(code="things-to-do")
    narrow = [
        Term.objects.create(vocabulary=wide.vocabulary, parent=wide, name=name, code=name.lower())
        for name in ("Dance", "Drama")
    ]
    created = Service.objects.create(name="Stage school", kind="activity")
    for term in narrow:
        ServiceTerm.objects.create(service=created, term=term)
    Service.objects.create(name="About nothing", kind="activity")

    result = {share.name: share.listings for share in summarise_freshness(load_rules(), today=TODAY).topics}

    assert result == {"Dance": 1, "Drama": 1, wide.name: 1, "No topic": 1}


@pytest.mark.usefixtures("directory")
def test_flagged_listing_can_also_be_overdue() -> None:
    Service.objects.create(name="Old", checked_on=TODAY - timedelta(days=900), flagged_on=TODAY)
    Service.objects.create(name="New", checked_on=TODAY, flagged_on=TODAY)

    whole = summarise_freshness(load_rules(), today=TODAY).whole

    assert (whole.overdue, whole.counts[Freshness.FLAGGED]) == (1, 2)


def test_call_page_shows_the_script_numbers_and_listings(editor: Client, clubs: ReviewRequest) -> None:
    assert "Knots" in page_text(page(editor, "reviews:index"))

    soup = page(editor, "reviews:call", clubs.pk)

    assert soup.select_one('a[href="tel:01632960111"]') is not None
    assert "Can I read your listing to you?" in page_text(soup)
    assert [title.get_text() for title in soup.select("section h3")] == ["Knot club", "Rope club"]


def test_call_page_query_count_is_constant(
    editor: Client, clubs: ReviewRequest, django_assert_max_num_queries: Any
) -> None:
    hall = Location.objects.create(name="Knot hall")

    def add_venue_and_source(service: Service) -> None:
        seen = {"first_seen": TODAY, "last_seen": TODAY}
        ServiceAtLocation.objects.create(service=service, location=hall)
        SourceRecord.objects.create(service=service, source="feed", source_id=service.name, **seen)

    for item in clubs.listings.all():
        add_venue_and_source(item)
    page(editor, "reviews:call", clubs.pk)
    with CaptureQueriesContext(connection) as about_two:
        page(editor, "reviews:call", clubs.pk)
    for number in range(5):
        more = Service.objects.create(name=f"Club {number}", organization=clubs.organization)
        clubs.listings.add(more)
        add_venue_and_source(more)

    with django_assert_max_num_queries(len(about_two)):
        soup = page(editor, "reviews:call", clubs.pk)

    assert len(soup.select("section h3")) == 7


def test_call_page_shows_times_prices_and_ages(editor: Client, clubs: ReviewRequest) -> None:
    knot = Service.objects.get(name="Knot club")
    Service.objects.filter(pk=knot.pk).update(minimum_age=8, maximum_age=12)
    CostOption.objects.create(service=knot, amount=Decimal("4.50"), amount_description="a session")
    hall = ServiceAtLocation.objects.create(service=knot, location=Location.objects.create(name="Knot hall"))
    Schedule.objects.create(service_at_location=hall, freq="WEEKLY", byday="SA", opens_at="10:00", closes_at="12:00")

    read_out = page_text(page(editor, "reviews:call", clubs.pk).select_one("section"))

    for content in ("Every Saturday, 10am to midday", "£4.50 a session", "8 to 12"):
        assert content in read_out


def test_phone_confirmation_records_the_role(editor: Client, clubs: ReviewRequest) -> None:
    knot, rope = Service.objects.filter(name__endswith="club").order_by("name")
    address = reverse("reviews:by_phone", args=[clubs.pk])

    assert "This field is required" in editor.post(address, {}).content.decode()
    editor.post(address, {"role": "Leader", "listings": str(knot.pk)})
    assert (knot.confirmations.count(), rope.confirmations.count()) == (1, 0)

    the_rest = form_of(editor, reverse("reviews:call", args=[clubs.pk]))
    response = editor.post(address, the_rest | {"role": "Leader"})

    assert response.headers["Location"] == reverse("reviews:index")
    last = rope.confirmations.get()
    assert (last.by, last.role, last.way) == ("provider", "Leader", "phone")
    assert "Knots" not in page_text(page(editor, "reviews:index"))


def test_phone_confirmation_skips_listings_added_since_page_load(editor: Client, clubs: ReviewRequest) -> None:
    form = form_of(editor, reverse("reviews:call", args=[clubs.pk])) | {"role": "Leader"}
    later = Service.objects.create(name="Later club", organization=clubs.organization)
    clubs.listings.add(later)

    editor.post(reverse("reviews:by_phone", args=[clubs.pk]), form)

    assert list(clubs.unanswered()) == [later]


@pytest.mark.usefixtures("send_email_without_a_commit")
def test_bounce_is_a_task_until_the_address_is_corrected(editor: Client, clubs: ReviewRequest) -> None:
    editor.post(reverse("reviews:bounced", args=[clubs.pk]))
    assert "1 organisation with a bounced email: find the correct address" in dashboard_links(editor)

    correct_url = reverse("reviews:correct_email", args=[clubs.pk])
    assert "Enter a valid email address" in editor.post(correct_url, {"address": "knots"}).content.decode()
    editor.post(correct_url, {"address": "new@knots.example"})

    assert mail.outbox[-1].to == ["new@knots.example"]
    assert not any("bounced email" in line for line in dashboard_links(editor))


def test_review_views_require_permission(clubs: ReviewRequest) -> None:
    for role in ("Lead officer", "Moderator"):
        other = signed_in(role)
        for name, args in (("overview", ()), ("index", ()), ("call", (clubs.pk,))):
            assert other.get(reverse(f"reviews:{name}", args=args)).status_code == 302
        assert other.post(reverse("reviews:no_answer", args=[clubs.pk])).status_code == 302
    clubs.refresh_from_db()
    assert clubs.called_on is None


def test_auditor_can_see_the_overview_but_not_calls(clubs: ReviewRequest) -> None:
    auditor = signed_in("Auditor")

    assert auditor.get(reverse("reviews:overview")).status_code == 200
    assert auditor.get(reverse("reviews:call", args=[clubs.pk])).status_code == 302


def test_editor_can_flag_and_resolve(editor: Client, clubs: ReviewRequest) -> None:
    knot = Service.objects.get(name="Knot club")
    address = reverse("service:flag", args=[knot.pk])

    editor.post(address, form_of(editor, address) | {"words": "The hall has burned down."})
    assert "1 listing flagged for checking" in dashboard_links(editor)
    public = editor.get(knot.get_absolute_url()).content.decode()
    assert "something here may be wrong" in public
    assert "burned down" not in public

    editor.post(reverse("service:resolve_flags", args=[knot.pk]))
    knot.refresh_from_db()
    assert knot.flagged_on is None
    assert knot.checked_on == TODAY - timedelta(days=400)  # resolving is not a confirmation


def test_moderator_can_read_flags_but_not_change_them(
    clubs: ReviewRequest,
) -> None:
    knot = Service.objects.get(name="Knot club")
    flag(service=knot, reason=Flag.Reason.DOUBTED, words="The hall has burned down.")
    moderator = signed_in("Moderator")
    listed = BeautifulSoup(
        moderator.get(dashboard_links(moderator)["1 listing flagged for checking"]).content, "html.parser"
    )

    why = next(link["href"] for link in listed.select("a") if link.text.strip() == "Review flags")

    shown = BeautifulSoup(moderator.get(why).content, "html.parser").main
    assert "The hall has burned down." in page_text(shown)
    assert not shown.select("form[method=post]")
    moderator.post(reverse("service:resolve_flags", args=[knot.pk]))
    moderator.post(why, {"words": "Another"})
    assert [item.words for item in knot.flags.open()] == ["The hall has burned down."]

"""Hiding overdue listings: the rule, its exemptions and its preview."""

from datetime import timedelta
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from localoffer.models import (
    CheckedBy,
    CoverageRow,
    Kind,
    Organization,
    Patch,
    ReviewRule,
    Sector,
    Service,
    ServiceTerm,
    Status,
    Term,
    Way,
)
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.reviews.actions.hide import hide_overdue, plan_hiding
from localoffer.search import documents
from tests.accounts import signed_in
from tests.localoffer.support.council import TODAY
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.usefixtures("directory")
LONG_AGO = TODAY - timedelta(days=365 + 91)


@pytest.fixture(autouse=True)
def fixed_date(settings: Any) -> None:
    settings.TODAY = TODAY


@pytest.fixture
def charity(directory: None) -> Organization:
    return Organization.objects.create(name="Knots", sector=Sector.CHARITY)


@pytest.fixture
def rule(directory: None) -> ReviewRule:
    """The rule for activities, with hiding enabled."""
    ReviewRule.objects.filter(kind=Kind.ACTIVITY).update(hides=True)
    return ReviewRule.objects.get(kind=Kind.ACTIVITY)


def club(name: str, organization: Organization | None, topic: str = "things-to-do", **values: Any) -> Service:
    values = {"kind": Kind.ACTIVITY, "checked_on": LONG_AGO} | values
    created = Service.objects.create(name=name, organization=organization, **values)
    ServiceTerm.objects.create(service=created, term=Term.objects.get(code=topic))
    return created


def get_hidden_names() -> set[str]:
    return {item.name for item in Service.objects.hidden()}


def test_nothing_is_hidden_by_default(charity: Organization) -> None:
    club("One", charity, checked_on=TODAY - timedelta(days=5000))
    club("Two", charity, checked_on=TODAY)

    call_command("maintain_listings")

    assert get_hidden_names() == set()


def test_overdue_listing_is_hidden_until_confirmed(client: Client, charity: Organization, rule: ReviewRule) -> None:
    one = club("One", charity)
    club("Not long enough", charity, checked_on=LONG_AGO + timedelta(days=1))
    club("Never confirmed", charity, checked_on=None)

    call_command("maintain_listings")

    assert get_hidden_names() == {"One"}
    assert client.get(one.get_absolute_url()).status_code == 410
    assert client.get(f"/api/oruk/v3/services/{one.pk}").status_code == 404
    assert documents.service_document(str(one.pk)) is None

    confirm(service=one, confirmer=Confirmer(CheckedBy.PROVIDER, "", Way.PHONE))
    assert get_hidden_names() == set()
    assert client.get(one.get_absolute_url()).status_code == 200


@pytest.mark.parametrize("sector", [Sector.COUNCIL, Sector.NHS, Sector.SCHOOL, ""])
def test_public_sector_and_unknown_owners_are_exempt(sector: str, charity: Organization, rule: ReviewRule) -> None:
    theirs = Organization.objects.create(name="Theirs", sector=sector)
    club("Theirs", theirs)
    club("Nobody's", None)
    club("Another", charity, checked_on=TODAY)

    hide_overdue(today=TODAY)

    assert get_hidden_names() == set()
    assert {item.service.name for item in plan_hiding(rule, today=TODAY).keeps} == {"Theirs", "Nobody's"}


def test_settings_are_exempt_whatever_their_owner(charity: Organization) -> None:
    ReviewRule.objects.update(hides=True)
    club("A school", charity, kind=Kind.SETTING)
    club("Another", charity, kind=Kind.SETTING, checked_on=TODAY)

    hide_overdue(today=TODAY)

    assert get_hidden_names() == set()


def test_listing_with_a_pending_change_is_exempt(charity: Organization, rule: ReviewRule) -> None:
    pending, _ = club("Knots on Monday", charity), club("Knots on Tuesday", charity)
    club("Knots on Friday", charity, checked_on=TODAY)
    patch = Patch.objects.create(service=pending, sent_at=timezone.now())
    assert pending not in plan_hiding(rule, today=TODAY).hides
    assert "a change request is awaiting review" in [kept.why for kept in plan_hiding(rule, today=TODAY).keeps]

    patch.closed_at = timezone.now()
    patch.save()
    assert pending in plan_hiding(rule, today=TODAY).hides


def test_last_listing_for_a_topic_is_exempt(charity: Organization, rule: ReviewRule) -> None:
    club("Older", charity, checked_on=LONG_AGO - timedelta(days=9))
    club("Old", charity)
    club("Travel", charity, topic="travel-and-transport")

    result = plan_hiding(rule, today=TODAY)
    hide_overdue(today=TODAY)

    assert get_hidden_names() == {"Older"}  # the more recently confirmed one remains
    assert {item.service.name for item in result.keeps} == {"Old", "Travel"}
    hide_overdue(today=TODAY)
    assert get_hidden_names() == {"Older"}


def test_plan_reports_coverage_losses_and_emptied_searches(charity: Organization, rule: ReviewRule) -> None:
    row = CoverageRow.objects.filter(guides_needed=0, listings_needed=1).first() or CoverageRow.objects.first()
    assert row is not None
    one = club("One", charity, statutory=[row.code])
    ServiceTerm.objects.create(service=one, term=Term.objects.get(code="autism"))
    club("Two", charity, checked_on=TODAY)

    result = plan_hiding(rule, today=TODAY)

    assert [item.name for item in result.hides] == ["One"]
    assert [item.code for item in result.rows] == [row.code]
    assert Term.objects.get(code="autism").public_name in result.searches
    assert get_hidden_names() == set()  # a plan changes nothing


def test_disabling_the_rule_unhides_listings(charity: Organization, rule: ReviewRule) -> None:
    club("One", charity)
    club("Two", charity, checked_on=TODAY)
    hide_overdue(today=TODAY)
    assert get_hidden_names() == {"One"}

    ReviewRule.objects.update(hides=False)
    hide_overdue(today=TODAY)

    assert get_hidden_names() == set()


def test_listing_is_unhidden_when_its_sector_becomes_exempt(charity: Organization, rule: ReviewRule) -> None:
    club("One", charity)
    club("Two", charity, checked_on=TODAY)
    hide_overdue(today=TODAY)

    charity.sector = Sector.COUNCIL
    charity.save()
    hide_overdue(today=TODAY)

    assert get_hidden_names() == set()


def test_listing_is_unhidden_when_it_becomes_the_last_of_its_type(charity: Organization, rule: ReviewRule) -> None:
    club("One", charity)
    other = club("Two", charity, checked_on=TODAY)
    hide_overdue(today=TODAY)
    assert get_hidden_names() == {"One"}

    other.status = Status.DEFUNCT
    other.save()
    hide_overdue(today=TODAY)

    assert get_hidden_names() == set()


def test_relaxing_the_rule_unhides_listings(editor: Client, rule: ReviewRule, charity: Organization) -> None:
    club("One", charity)
    club("Two", charity, checked_on=TODAY)
    hide_overdue(today=TODAY)
    address = reverse("review_rules:edit", args=[rule.pk])

    editor.post(address, form_of(editor, address) | {"days_to_hidden": "200", "has_read": "on"})

    assert get_hidden_names() == set()


def test_enabling_hiding_requires_checking_the_preview(editor: Client) -> None:
    charity = Organization.objects.create(name="Knots", sector=Sector.CHARITY)
    club("One", charity)
    club("Two", charity, checked_on=TODAY)
    rule = ReviewRule.objects.get(kind=Kind.ACTIVITY)
    address = reverse("review_rules:edit", args=[rule.pk])
    wanted = form_of(editor, address) | {"hides": "on"}

    first = editor.post(address, wanted)
    page = BeautifulSoup(first.content, "html.parser").get_text(" ")
    rule.refresh_from_db()
    assert not rule.hides
    assert "Check the listings below" in page
    assert "One" in page

    editor.post(address, wanted | {"has_read": "on"})
    rule.refresh_from_db()
    assert rule.hides

    editor.post(address, {name: value for name, value in form_of(editor, address).items() if name != "hides"})
    rule.refresh_from_db()
    assert not rule.hides


def test_administrator_can_edit_rules_and_lead_officer_cannot(editor: Client) -> None:
    address = reverse("review_rules:edit", args=[ReviewRule.objects.get(kind=Kind.EVENT).pk])

    administrator = signed_in("Administrator")
    rules = BeautifulSoup(administrator.get(reverse("reviews:overview")).content, "html.parser")
    assert [link.get_text(strip=True) for link in rules.select(f'table a[href="{address}"]')][:1] == ["Event"]
    values = form_of(administrator, address) | {"days_to_due": "30", "days_to_overdue": "20"}
    assert "more than the days until a check is due" in administrator.post(address, values).content.decode()
    administrator.post(address, values | {"days_to_overdue": "60"})

    rule = ReviewRule.objects.get(kind=Kind.EVENT)
    assert (rule.days_to_due, rule.days_to_overdue) == (30, 60)
    assert signed_in("Lead officer").get(address).status_code == 302

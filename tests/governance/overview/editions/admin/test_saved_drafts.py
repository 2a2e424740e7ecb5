"""The monitoring officer can answer a request for every draft, and who changed it."""

import csv

import pytest
from django.urls import reverse
from wagtail.models import Revision

from governance.audit.field_changes import name_user
from tests.governance.coproduction.consultations.support import select_element
from tests.governance.support import approval_rounds, officers
from tests.governance.support.registers import module_data, monitoring

__all__ = ["module_data", "monitoring"]  # imported fixtures

pytestmark = pytest.mark.django_db


@pytest.fixture
def edition(cast):
    edition = approval_rounds.draft(cast, "We will reply in ten days.", slug="2040")
    page = edition.page.specific
    for days, author in (("six", cast.clerk), ("five", cast.lead)):
        page.body = approval_rounds.body_of(f"We will reply in {days} days.")
        page.save_revision(user=author.user)
    return edition


def url(name, *args):
    return reverse(f"governance_admin:edition-{name}", args=args)


def test_the_monitoring_officer_opens_and_compares_the_drafts(cast, edition, monitoring):
    assert url("drafts", edition.pk) in monitoring.get(url("text", edition.pk)).text
    assert name_user(cast.clerk.user) in select_element(monitoring.get(url("drafts", edition.pk)), "table").text

    assert "in ten days" in select_element(monitoring.get(url("draft", edition.pk, 1)), "#text").text
    assert select_element(monitoring.get(url("draft", edition.pk, 3)), "#changes del").text.endswith("six")
    assert select_element(monitoring.get(url("draft", edition.pk, 3), {"from": 1}), "#changes del").text.endswith("ten")
    assert monitoring.get(url("draft", edition.pk, 4)).status_code == 404


def test_the_export_has_each_change_with_its_author(cast, edition, monitoring):
    approval_rounds.submit(cast, edition)

    text = monitoring.get(url("drafts-csv", edition.pk)).content.decode("utf-8-sig")

    rows = [(row["Draft"], row["Author"], row["Before"], row["After"]) for row in csv.DictReader(text.splitlines())]
    lead, clerk = name_user(cast.lead.user), name_user(cast.clerk.user)
    assert ("1", lead, "", "We will reply in ten days.") in rows
    assert rows[-3:] == [
        ("2", clerk, "We will reply in ten days.", "We will reply in six days."),
        ("3", lead, "We will reply in six days.", "We will reply in five days."),
        ("4", "Signpost (a locked copy)", "", ""),
    ]


def test_an_erased_draft_is_left_out(edition, monitoring):
    Revision.objects.filter(pk=edition.page.revisions.earliest("pk").pk).update(content={})

    text = monitoring.get(url("drafts-csv", edition.pk)).text

    assert "six days" in text
    assert "ten days" not in text


def test_other_officers_cannot_read_earlier_drafts(cast, edition):
    clerk = officers.signed_in(cast.clerk)

    assert url("drafts", edition.pk) not in clerk.get(url("text", edition.pk)).text
    for closed in (url("drafts", edition.pk), url("draft", edition.pk, 1), url("drafts-csv", edition.pk)):
        assert clerk.get(closed).status_code == 302
        assert officers.signed_in(cast.lead).get(closed).status_code == 200

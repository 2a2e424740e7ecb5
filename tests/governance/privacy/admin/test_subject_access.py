"""The subject access search and its export."""

import pytest
from django.urls import reverse

from governance.audit.field_changes import name_user
from governance.meetings.actions import action_items
from tests.governance.support import approval_rounds, officers
from tests.governance.support.registers import module_data, monitoring

__all__ = ["module_data", "monitoring"]  # imported fixtures

pytestmark = pytest.mark.django_db


def test_subject_access_search_and_export(cast, decision, monitoring):
    url = reverse("governance_admin:disclosure")
    action_items.assign_action(body=cast.board, text="Write to Sam Jones", owner=cast.lead, by=cast.clerk)

    shown = officers.text(monitoring.get(url, {"name": "sam jones"}))
    as_json = monitoring.get(url, {"name": "Rowan Lead", "body": cast.board.pk, "as": "json"}).json()
    as_csv = monitoring.get(url, {"name": "sam jones", "as": "csv"}).content.decode()
    before = officers.text(monitoring.get(url, {"name": "sam jones", "until": "2020-01-01"}))

    assert "Write to Sam Jones" in shown
    assert {"appointment", "meetingaction"} <= {each["subject"].partition(":")[0] for each in as_json["held"]}
    assert "Write to Sam Jones" in as_csv
    assert "No matching records." in before


def test_subject_access_export_is_restricted(cast):
    shown = officers.signed_in(cast.clerk).get(reverse("governance_admin:disclosure"), {"name": "Rowan", "as": "csv"})

    assert "Only the data protection officer" in officers.text(shown)
    assert "Statutory officers" in officers.text(shown)
    assert shown["Content-Type"].startswith("text/html")


def test_the_export_credits_each_paragraph_of_a_draft_to_whoever_first_saved_it(cast, monitoring):
    page = approval_rounds.draft(cast, "Otters swim.", slug="2040").page.specific
    page.body = approval_rounds.body_of("Otters swim.</p><p>Otters dive.")
    page.save_revision(user=cast.clerk.user)

    held = monitoring.get(reverse("governance_admin:disclosure"), {"name": "otters", "as": "json"}).json()["held"]

    assert [(each["says"], each["author"]) for each in held] == [
        ("in “Strategy 2040”: Otters swim.", name_user(cast.lead.user)),
        ("in “Strategy 2040”: Otters dive.", name_user(cast.clerk.user)),
    ]


@pytest.mark.parametrize("phrase", ["Strategy 2040", "example.org/otters", "otter-count"])
def test_the_export_has_a_submitted_versions_author_and_no_json(cast, monitoring, phrase):
    text = 'See <a href="https://example.org/otters">the survey</a>.'
    edition = approval_rounds.draft(cast, text, slug="2040", attachment=approval_rounds.document("otter-count.txt"))
    approval_rounds.submit(cast, edition)

    held = monitoring.get(reverse("governance_admin:disclosure"), {"name": phrase, "as": "json"}).json()["held"]

    (version,) = [each for each in held if each["kind"] == "submitted version"]
    assert version["author"] == cast.lead.name
    assert phrase in version["says"].partition("”: ")[2]
    assert [each for each in held if "{" in each["says"] or "<" in each["says"]] == []

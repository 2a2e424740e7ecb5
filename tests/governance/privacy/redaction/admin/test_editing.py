"""An officer who reads a notice in place of redacted text cannot save it over that text."""

import pytest
from django.urls import reverse

from governance.core.ledger import chain
from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import OfficerRedactor
from governance.exceptions import ActionError
from governance.models import BoardReport, Indicator, InspectionCriterion, NationalDocument, Person, Priority
from governance.models.hiding.reader import as_officer
from tests import accounts
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.support import officers


def person(name):
    return Person.objects.get(user__email=f"{name}@example.org")


def redact(row):
    monitoring = accounts.client_for(person("monitoring").user)
    form = monitoring.get(reverse("governance_admin:withhold"), {"reference": subject_of(row)})
    assert monitoring.post(form.url, {"ground": "personal"}).status_code == 302


def submit(client, url, edit):
    """Post the form as it was shown, with the changes that `edit` returns."""
    form = client.get(url).context["form"]
    shown = {field.name: field.value() for field in form if field.value() is not None}
    assert "Withheld" in shown["title"]
    return client.post(url, shown | edit(shown))


@pytest.mark.parametrize(
    ("model", "route", "changes"),
    [
        (NationalDocument, "national_documents_admin:edit", {"published_year": 2021}),
        (InspectionCriterion, "criteria_admin:edit", {"number": 99}),
    ],
)
def test_saving_a_form_keeps_the_text_behind_a_notice(demonstration, model, route, changes):
    row = model.objects.earliest("pk")
    redact(row)

    response = submit(accounts.client_for(person("lead").user), reverse(route, args=[row.pk]), lambda shown: changes)

    assert response.status_code == 302
    assert model.objects.filter(pk=row.pk, title=row.title, **changes).exists()


def test_text_edited_around_a_notice_is_refused(demonstration):
    row, lead = InspectionCriterion.objects.earliest("pk"), person("lead")
    redact(row)

    with as_officer(OfficerRedactor(lead.user)):
        shown = InspectionCriterion.objects.get(pk=row.pk)
        row.title = f"{shown.title} And more."
        with raises_code(ActionError, "notice_edited"), chain.write_transaction():
            chain.save_with_entry(row, action="inspectioncriterion.updated", by=lead)


def test_a_report_edited_around_a_notice_returns_to_its_form(demonstration):
    report = BoardReport.objects.earliest("pk")
    redact(report)
    client = accounts.client_for(person("lead").user)

    response = submit(
        client, reverse("governance_reports:edit", args=[report.pk]), lambda shown: {"title": f"{shown['title']} Draft"}
    )

    assert response.context["form"]["title"].value().endswith("Draft")
    assert BoardReport.objects.get(pk=report.pk).title == report.title


@pytest.mark.parametrize(
    ("model", "namespace"),
    [
        (NationalDocument, "national_documents_admin"),
        (InspectionCriterion, "criteria_admin"),
        (Priority, "evidence_admin"),
        (Indicator, "indicators_admin"),
        (BoardReport, "governance_reports"),
    ],
)
def test_a_list_neither_finds_nor_exports_redacted_text(demonstration, model, namespace):
    row, url = model.objects.earliest("pk"), reverse(f"{namespace}:index")
    stranger = officers.signed_in(making.board("Transport Panel").lead, role="Lead officer")

    def is_found_and_exported():
        found = stranger.get(url, {"q": row.title}).context["object_list"]
        return row in found, row.title in stranger.get(url, {"export": "csv"}).text

    assert is_found_and_exported() == (True, True)
    redact(row)
    assert is_found_and_exported() == (False, False)

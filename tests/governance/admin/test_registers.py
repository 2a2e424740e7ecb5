"""The registers, the record detail view, redaction and subject access search."""

import csv
from datetime import date
from io import BytesIO, StringIO

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.urls import reverse
from openpyxl import load_workbook

from governance.admin.registers.views import REGISTERS
from governance.bodies.actions import appointments
from governance.documents.actions import editions
from governance.imports.actions import historic
from governance.ledger import chain
from governance.ledger import registry as ledger_registry
from governance.meetings.actions import action_items, work_programme
from governance.models import Document, Post, Withholding, WorkItem
from governance.states import EditionState
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    approval_rounds.submit(cast, edition := approval_rounds.draft(cast))
    return {"cast": cast, "decision": approval_rounds.decide(cast, edition)}


@pytest.fixture
def monitoring(cast):
    """A client signed in as the monitoring officer."""
    person = making.person("Mona Officer", signs_in=True)
    appointments.appoint(
        person=person, body=None, post=Post.MONITORING_OFFICER, valid_from=making.LONG_AGO, by=making.BY
    )
    person.user.groups.add(Group.objects.get(name="Monitoring officer"))
    return officers._client(person.user)


def register_url(word: str) -> str:
    return reverse(f"governance_admin:register-{word}")


@pytest.mark.slow
@pytest.mark.parametrize("register", REGISTERS, ids=lambda each: each.word)
def test_every_register_lists_filters_and_exports(cast, decision, register):
    auditor = officers.of_role("Auditor")

    listed = auditor.get(register_url(register.word))
    filtered = auditor.get(register_url(register.word), dict.fromkeys(register.filters, "x"))
    table = b"".join(auditor.get(register_url(register.word), {"export": "csv"}).streaming_content).decode()
    sheet = load_workbook(
        BytesIO(b"".join(auditor.get(register_url(register.word), {"export": "xlsx"}).streaming_content))
    )

    assert listed.status_code == filtered.status_code == 200
    assert next(csv.reader(StringIO(table))) == list(register.columns.values())
    assert [cell.value for cell in next(sheet.active.iter_rows())] == list(register.columns.values())
    assert register_url(register.word) in officers.text(auditor.get(reverse("governance_admin:registers")))


def test_excel_export_strips_control_characters(cast):
    work_programme.plan_item(body=cast.board, title="School\x0bmeals", by=cast.clerk)

    answer = officers.of_role("Auditor").get(register_url("work-programme"), {"export": "xlsx"})

    sheet = load_workbook(BytesIO(b"".join(answer.streaming_content)))
    assert "School meals" in [cell.value for cell in sheet.active["A"]]


def test_review_register_shows_status_in_due_order(cast):
    for name, review_by in (("evaluation", date(2030, 1, 1)), ("plan", None), ("strategy", date(2020, 1, 1))):
        document = editions.create_document(
            title=name, slug=name, kind=Document.Kind.STRATEGY, overseen_by=cast.board, by=approval_rounds.BY
        )
        edition = historic.import_edition(
            document=document,
            slug="2019",
            title=f"The {name} of 2019",
            state=EditionState.IN_FORCE,
            period_ends=date(2022, 12, 31),
            source="A paper",
            by=approval_rounds.BY,
        )
        edition.review_by = review_by
        chain.save_with_entry(edition, action="edition.review_set", by=approval_rounds.BY)

    read = officers.text(officers.of_role("Auditor").get(register_url("reviews")))

    assert "In force, its end date passed in 2022, its review was due on 1 January 2020." in read
    titles = [f"The {name} of 2019" for name in ("strategy", "plan", "evaluation")]
    assert sorted(titles, key=read.index) == titles


def test_a_register_is_filtered_without_any_script(cast):
    page = BeautifulSoup(officers.of_role("Auditor").get(register_url("actions")).content, "html.parser")

    form = page.select_one('form[aria-label="Filter the register"]')
    assert form["method"] == "get"
    assert {field["name"] for field in form.select("select, input")} == {"body", "state", "owner"}
    assert form.select_one('button[type="submit"]').text == "Filter"
    assert not page.select('[data-controller="w-drilldown"]')


def test_a_register_is_filtered_by_its_body(cast):
    for body in (cast.board, cast.wellbeing):
        action_items.assign_action(body=body, text=f"Write to {body}", owner=cast.lead, by=cast.clerk)
    auditor = officers.of_role("Auditor")

    found = officers.text(auditor.get(register_url("actions"), {"body": cast.board.pk}))

    assert "Write to SEND Board" in found
    assert "Write to Health and Wellbeing Board" not in found


def test_csv_export_escapes_formulas(cast):
    action_items.assign_action(body=cast.board, text="=HYPERLINK(0)", owner=cast.lead, by=cast.clerk)

    table = b"".join(
        officers.of_role("Auditor").get(register_url("actions"), {"export": "csv"}).streaming_content
    ).decode()

    assert list(csv.reader(StringIO(table)))[1][0] == "'=HYPERLINK(0)"


def test_the_clerk_adds_to_the_work_programme_and_drops_from_it(cast):
    clerk = officers.signed_in(cast.clerk)
    add = reverse("governance_admin:act", args=["body", cast.board.pk, "work"])
    assert add in officers.text(clerk.get(register_url("work-programme")))

    clerk.post(add, {"title": "Transport for under-fives", "purpose": "discuss"})
    planned = WorkItem.objects.get()
    shown = officers.text(clerk.get(reverse("governance_admin:record", args=["workitem", planned.pk])))
    clerk.post(reverse("governance_admin:act", args=["work", planned.pk, "remove"]), {"reason": "Done elsewhere."})

    assert "Remove from the work programme" in shown
    planned.refresh_from_db()
    assert planned.state == WorkItem.State.DROPPED
    assert add not in officers.text(officers.of_role("Auditor").get(register_url("work-programme")))


@pytest.mark.slow
def test_a_row_of_any_kind_is_shown_with_its_history(cast, decision):
    work_programme.plan_item(body=cast.board, title="Transport", by=cast.clerk)
    auditor = officers.of_role("Auditor")

    for model in ledger_registry.recorded_models():
        for row in model._base_manager.all()[:1]:
            shown = auditor.get(reverse("governance_admin:record", args=[model._meta.model_name, row.pk]))
            assert "No history yet" not in officers.text(shown), model
    assert auditor.get(reverse("governance_admin:record", args=["user", 1])).status_code == 404


def test_monitoring_officer_withholds_by_reference_and_lifts(cast, decision, monitoring, client):
    asked = monitoring.get(reverse("governance_admin:withhold"), {"reference": f"decision:{decision.pk}"})
    assert decision.wording in officers.text(client.get(decision.get_absolute_url()))

    monitoring.post(asked.url, {"part": "wording", "ground": "personal", "note": "A child is named."})

    withheld = Withholding.objects.get()
    assert decision.wording not in officers.text(client.get(decision.get_absolute_url()))
    shown = officers.text(monitoring.get(reverse("governance_admin:record", args=["decision", decision.pk])))
    assert "Part withheld on" in shown
    assert "Redactions" in officers.text(monitoring.get(register_url("withheld")))

    lift = reverse("governance_admin:act", args=["withholding", withheld.pk, "lift"])
    monitoring.post(lift, {"reason": "It named nobody."})
    assert decision.wording in officers.text(client.get(decision.get_absolute_url()))


def test_withhold_form_warns_that_edition_title_remains(decision, monitoring):
    edition = decision.submission.passage.edition

    page = officers.text(monitoring.get(reverse("governance_admin:act", args=["decision", decision.pk, "withhold"])))

    assert f"This will not redact the title of the edition: “{edition.title}”" in page
    assert f"redact edition:{edition.pk} too" in page


def test_invalid_reference_is_handled(cast, monitoring):
    for reference in ("decision:999", "person:1", "x", "\x00"):
        shown = monitoring.get(reverse("governance_admin:withhold"), {"reference": reference})
        assert shown.status_code == 200


def test_nobody_else_withholds(cast, decision):
    clerk = officers.signed_in(cast.clerk)
    url = reverse("governance_admin:act", args=["decision", decision.pk, "withhold"])

    assert "Only the current monitoring officer or a deputy" in officers.text(clerk.get(url))
    clerk.post(url, {"ground": "personal"})

    assert not Withholding.objects.exists()


def test_filtered_ledger_entries_are_exported(cast, decision):
    auditor = officers.of_role("Auditor")
    asked = {"record": f"decision:{decision.pk}"}

    as_json = auditor.get(reverse("governance_admin:ledger-entries"), asked | {"as": "json"}).json()
    as_csv = auditor.get(reverse("governance_admin:ledger-entries"), asked).content.decode()

    assert [each["about"] for each in as_json["entries"]] == [f"decision:{decision.pk}"]
    assert "Rowan Clerk recorded a decision" in as_csv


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
    assert "signpost appoint" in officers.text(shown)
    assert shown["Content-Type"].startswith("text/html")

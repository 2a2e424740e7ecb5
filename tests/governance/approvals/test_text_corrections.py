"""A lead officer corrects an approved text, and one other officer accepts it."""

from dataclasses import replace
from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from PIL import Image

from cms.models import StrategyPage
from governance import verify
from governance.approvals.text_corrections import actions, permissions
from governance.audit import integrity
from governance.bodies.actions import registers
from governance.core.files import snapshot_html
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import amend, external, queries
from governance.decisions.conditions.actions import send_changes
from governance.documents import approval_status, draft_diff
from governance.documents import exports as edition_export
from governance.models import Body, Condition, Decision, TextCorrection, Withholding
from governance.reports import selectors as report_selectors
from governance.rules.types import Resolution
from governance.states import Outcome
from governance.ui.buttons import registry
from tests.factories import governance as making
from tests.governance.support import todo
from tests.governance.support.officers import signed_in
from tests.governance.support.public_pages import history_url
from tests.governance.support.rejections import assert_rejected

pytestmark = pytest.mark.django_db


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


@pytest.fixture
def clerk_client(send_board):
    return signed_in(send_board.clerk, "Governance officer")


@pytest.fixture
def approved(send_board, wellbeing, edition, submission, clerk_client):
    making.decide(send_board, edition)
    decision = making.decide(wellbeing, edition)
    edition.refresh_from_db()
    return decision


def send(board, edition, text):
    making.write(edition, text, author=board.lead)
    return actions.send_correction(edition=edition, reason="A slip.", by=board.lead)


def accept(correction, by, is_meaning_unchanged=True):
    return actions.accept_correction(correction=correction, is_meaning_unchanged=is_meaning_unchanged, by=by)


def task_urls(person):
    return [task.url for task in todo.get_tasks(person) if "/corrections/" in task.url]


def test_two_corrections_leave_the_approval_as_it_was(client, send_board, edition, approved):
    register = client.get("/decisions.json").json()
    assert "Approved version" in repr(edition_export.for_officer(edition))
    for text in ("Every child is heard!", "Every child is heard?"):
        correction = send(send_board, edition, text)
        assert text not in client.get(edition.get_absolute_url()).text
        accept(correction, send_board.clerk)
        assert text in client.get(edition.get_absolute_url()).text

    assert "Correction 2:" in client.get(history_url(edition)).text
    assert approved.pin.fingerprint in client.get(f"{edition.get_absolute_url()}approved/").text
    assert client.get("/decisions.json").json() == register
    assert "published now, with corrections" in client.get(approved.get_absolute_url()).text
    assert "Approved version" not in repr(edition_export.for_officer(edition))
    assert integrity.verify().is_whole


def test_follows_a_change_made_for_a_condition(client, send_board, wellbeing, edition, submission, clerk_client):
    making.decide(send_board, edition)
    owed = [making.condition(discharging=Condition.Discharging.CHAIR, changes_text=True)]
    decision = making.decide(wellbeing, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=owed)
    assert_rejected("not_correctable", send, board=send_board, edition=edition, text="Every parnet is heard.")
    signed_off = send_changes.send_for_sign_off(decision=decision, by=send_board.lead)
    making.settle(wellbeing, making.record_discharge(wellbeing, decision.conditions.get()))

    correction = accept(send(send_board, edition, "Every parent is heard."), send_board.clerk)

    assert correction.pin.fingerprint in client.get(history_url(edition)).text
    assert signed_off.fingerprint in client.get(f"{edition.get_absolute_url()}approved/").text


def test_approving_board_needs_no_officers(client, send_board, clerk_client):
    body = Body(name="Cabinet", slug="cabinet", official_record=Body.OfficialRecord.EXTERNAL)
    registers.save_record(row=body, by=making.BY)
    edition = making.draft(send_board, slug="2030")
    submission = making.submit(edition, making.route(replace(send_board, body=body)), send_board)
    resolution = Resolution(outcome=Outcome.APPROVED, wording="That it be approved.", decided_on=timezone.localdate())
    external.record_external_decision(body=body, submission=submission, resolution=resolution, by=send_board.clerk)

    accept(send(send_board, edition, "Every child is heard!"), send_board.clerk)

    assert "Correction 1:" in client.get(history_url(edition)).text


def test_return_resend_withdraw_and_discard(
    send_board, edition, approved, clerk_client, mailoutbox, django_capture_on_commit_callbacks
):
    lead = signed_in(send_board.lead, "Governance officer")
    correct_url = reverse("governance_admin:edition-correct", args=[edition.pk])
    assert correct_url in lead.get(reverse("governance_admin:edition-text", args=[edition.pk])).text
    assert "Kept." in lead.post(correct_url, {"reason": "Kept."}).text
    making.write(edition, "No child is heard.", author=send_board.lead)
    with django_capture_on_commit_callbacks(execute=True):
        first = lead.post(correct_url, {"reason": "A slip."}).url
        assert lead.post(correct_url, {"reason": "A slip."}).url == first
    assert [mail.to for mail in mailoutbox] == [[send_board.clerk.user.email]]
    assert task_urls(send_board.clerk) == [first]

    assert clerk_client.post(first, {"return": ""}).status_code == 422
    clerk_client.post(first, {"return": "", "reason": "It changes the meaning."})
    assert task_urls(send_board.lead) == [first]

    second = lead.post(correct_url, {"reason": "Look again."}).url
    assert clerk_client.post(first, {"is_meaning_unchanged": "on"}).status_code == 422
    lead.post(f"{second}withdraw/")
    lead.post(reverse("governance_admin:edition-discard-edits", args=[edition.pk]))

    assert task_urls(send_board.clerk) == task_urls(send_board.lead) == []
    assert approval_status.public_pin(edition) == approved.pin
    assert draft_diff.compare(edition) == draft_diff.Draft(approved.pin)


def test_needs_an_independent_officer(send_board, wellbeing, edition, approved):
    making.write(edition, "Every child is heard?", author=send_board.clerk)
    assert_rejected("not_lead_officer", actions.send_correction, edition=edition, reason="A slip.", by=send_board.clerk)
    assert_rejected("no_checker", send, board=send_board, edition=edition, text="Every child is heard!")
    assert not TextCorrection.objects.exists()
    signed_in(wellbeing.clerk, "Governance officer")
    correction = send(send_board, edition, "Every child is heard!")

    assert permissions.list_checkers(correction.pin) == [wellbeing.clerk]
    assert_rejected("own_correction", accept, correction=correction, by=send_board.lead)
    assert_rejected("not_governance_officer", accept, correction=correction, by=wellbeing.chair)
    assert_rejected(
        "meaning_not_confirmed", accept, correction=correction, by=wellbeing.clerk, is_meaning_unchanged=False
    )


def test_cannot_undo_a_redaction(send_board, edition, approved, monitoring):
    correction = send(send_board, edition, "Every child is heard!")
    signed_in(monitoring, "Governance officer")
    redaction_actions.withhold(subject=approved.pin, ground=Withholding.Ground.values[0], by=monitoring)

    assert_rejected("text_redacted", accept, correction=correction, by=monitoring)


def test_keeps_the_approved_figures_and_chart(send_board, clerk_client, monkeypatch):
    def show(figure, colour):
        png = BytesIO()
        Image.new("RGB", (4, 4), colour).save(png, "PNG")
        chart = snapshot_html.data_url("image/png", png.getvalue())
        live = f'\n<img src="{chart}" alt="Chart">\n<p>{figure}</p>'
        monkeypatch.setattr(
            StrategyPage, "_readable", lambda page, name: live if name == "body" else render(page, name)
        )

    render = StrategyPage._readable
    show("41%", "red")
    edition = making.draft(send_board, slug="2030")
    approved = making.submit(edition, making.route(send_board), send_board).pin
    making.decide(send_board, edition)
    show("57%", "blue")

    corrected = send(send_board, edition, "Every child is heard!").pin

    assert corrected.html == approved.html.replace("heard.", "heard!")
    assert corrected.files.get().sha256 == approved.files.get().sha256


def store_as_decision(send_board, wellbeing, edition, approved):
    making.write(edition, "Every child is heard!", author=send_board.lead)
    return making.record_text_correction(
        decision=approved,
        amended=amend.amend_under(decision=approved, by=send_board.lead),
        wording="The punctuation is corrected.",
        reasons="A slip.",
        decided_on=timezone.localdate(),
        decided_by=wellbeing.chair,
        by=wellbeing.clerk,
    )


def test_waiting_correction_stored_as_a_decision_opens_and_is_confirmed(
    client, send_board, wellbeing, edition, approved
):
    stored = store_as_decision(send_board, wellbeing, edition, approved)
    chair = signed_in(wellbeing.chair, "Chair")
    url = reverse("governance_admin:decision-confirm", args=[stored.pk])

    assert "not a decision" in chair.get(reverse("governance_admin:decision", args=[stored.pk])).text
    assert "The punctuation is corrected." in chair.get(url).text
    assert integrity.verify().is_whole

    chair.post(url, {"confirm": stored.pk})

    assert "Every child is heard!" in client.get(edition.get_absolute_url()).text
    assert integrity.verify().is_whole


def test_queried_correction_stored_as_a_decision_is_voided_and_sent_again(
    client, send_board, wellbeing, edition, approved
):
    register = client.get("/decisions.json").json()
    stored = store_as_decision(send_board, wellbeing, edition, approved)
    queries.query_decisions(texts={stored: "It should be a question."}, by=wellbeing.chair)
    clerk = signed_in(wellbeing.clerk, "Governance officer")
    void_url = reverse("governance_admin:act", args=["decision", stored.pk, "correct-record"])

    assert clerk.get(reverse("governance_admin:decision-confirm", args=[stored.pk])).text.count(void_url) == 1

    assert clerk.post(void_url, {"reason": "The chair queried it."}).context["form"].has_error("outcome", "required")
    clerk.post(void_url, {"outcome": "entered_by_mistake", "reason": "The chair queried it."})
    making.settle(wellbeing, Decision.records.get(replaces=stored))
    accept(send(send_board, edition, "Every child is heard?"), send_board.clerk)

    assert "Every child is heard?" in client.get(edition.get_absolute_url()).text
    assert client.get("/decisions.json").json() == register
    assert integrity.verify().is_whole


def test_correction_stored_as_a_decision_is_not_shown_as_one(
    client, send_board, wellbeing, edition, approved, clerk_client
):
    register = client.get("/decisions.json").json()
    stored = store_as_decision(send_board, wellbeing, edition, approved)
    making.settle(wellbeing, stored)
    accept(send(send_board, edition, "Every child is heard?"), send_board.clerk)

    assert client.get("/decisions.json").json() == register
    assert stored not in report_selectors.public_decisions(timezone.localdate())
    assert stored.get_absolute_url() not in client.get(approved.get_absolute_url()).text
    assert "Correction 2:" in client.get(history_url(edition)).text
    assert "not a decision" in client.get(stored.get_absolute_url()).text
    assert "not a decision" in clerk_client.get(reverse("governance_admin:decision", args=[stored.pk])).text
    record = client.get(f"/decisions/{stored.pk}.json").json()
    assert verify.compare_with_entry(record, record["entry"]) + verify.check_text(record) == []
    for officer in (send_board.lead, wellbeing.clerk):
        assert not {"amend", "correct"} & {each.name for each in registry.get_available("decision", approved, officer)}


def test_says_when_the_text_is_not_held(send_board, edition):
    edition.page = None

    assert [error.code for error in actions.validate_send(edition=edition, by=send_board.lead)] == ["text_not_held"]

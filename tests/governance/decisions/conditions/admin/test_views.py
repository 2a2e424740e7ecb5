"""The screens that take an approval subject to changes from the lead officer to its sign-off."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from docx import Document as WordDocument

from governance.audit import integrity
from governance.core.redaction.actions import withhold
from governance.decisions.actions import amend, confirm, correct
from governance.decisions.admin.decision_forms import ConditionForm
from governance.decisions.conditions import text_changes
from governance.decisions.conditions.actions import discharge, send_changes
from governance.decisions.conditions.actions import review_changes as delegate_actions
from governance.decisions.confirmation_summary import build_summary
from governance.documents import draft_diff
from governance.models import Condition, Decision, Post
from governance.plan.actions import content
from governance.states import ConditionState, Outcome
from governance.ui.record_urls import get_correction_url
from signpost.dates import format_date
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, plans, todo
from tests.governance.support.rejections import assert_rejected

CHANGED = "Every child is heard, and can travel to school."


@pytest.fixture(scope="module")
def module_data(module_db):
    cast = approval_rounds.boards()
    edition = approval_rounds.draft(cast)
    approval_rounds.submit(cast, edition)
    for person in (cast.lead, cast.clerk, cast.chair):
        officers.signed_in(person)
    return {"cast": cast, "edition": edition}


def approve(cast, edition, **changed):
    board = making.Board(cast.board, lead=cast.lead, clerk=cast.clerk, chair=cast.chair, members=[])
    asked = making.condition(**{"changes_text": True, "discharging": Condition.Discharging.CHAIR} | changed)
    return making.decide(board, edition, Outcome.APPROVED_WITH_CONDITIONS, conditions=[asked])


def write(cast, edition, html):
    page = approval_rounds.page_of(edition)
    page.body = [("heading", "What we will do"), ("paragraph", html)]
    page.save_revision(user=cast.lead.user)


def tasks(person):
    return {task.action: task.url for task in todo.get_tasks(person)}


def sign_off_url(decision, name="discharge"):
    return reverse("governance_admin:act", args=["condition", decision.conditions.get().pk, name])


def sign_off_data(cast, clerk, url, **changed):
    """Return the form's defaults, with the answers that have none."""
    form = clerk.get(url).context["form"]
    defaults = {field.name: field.value() for field in form if field.value() is not None}
    answers = {"is_met": "approved", "wording": "That condition 1 is met.", "evidence": "The chair read it."}
    return defaults | answers | {"decided_by": cast.chair.pk, "decided_on": timezone.localdate()} | changed


@pytest.mark.parametrize(
    ("answer", "is_valid"), [({"changes_text": ""}, False), ({"changes_text": "yes"}, True), ({}, True)]
)
def test_the_clerk_must_say_whether_a_condition_changes_the_text(answer, is_valid, db):
    form = ConditionForm({"text": "Add a section.", "due_on": timezone.localdate() + timedelta(days=9), **answer})

    assert form.is_valid() is is_valid
    if is_valid:
        assert form.condition.changes_text is form.condition.suspensive is bool(answer)


@pytest.mark.release
def test_each_officer_gets_the_next_task_and_the_amended_text_goes_forward(
    cast, lead, clerk, edition, mailoutbox, django_capture_on_commit_callbacks
):
    decision, chair = approve(cast, edition), officers.signed_in(cast.chair)
    url = tasks(cast.lead)["Make the changes"]
    editor = lead.get(reverse("wagtailadmin_pages:edit", args=[edition.page_id]))
    assert not editor.context["locked_for_user"]
    assert "Save and continue to send changes" in editor.text

    write(cast, edition, f"<p>{CHANGED}</p>")
    with django_capture_on_commit_callbacks(execute=True):
        lead.post(url)
    bodies = {each.to[0]: each.body for each in mailoutbox}
    assert url in bodies.pop("clerk@example.org")
    assert sign_off_url(decision, "review") in bodies.pop("chair@example.org")
    assert not bodies
    assert "Make the changes" not in tasks(cast.lead)
    assert tasks(cast.chair)["Check changes"] == sign_off_url(decision, "review")
    assert "Arrange check" not in tasks(cast.clerk)
    with making.clock(timezone.now() + timedelta(days=8)):
        assert tasks(cast.clerk)["Arrange check"] == url
    assert "can travel to school.</ins>" in chair.get(url).text
    paper = WordDocument(BytesIO(clerk.get(f"{url}download/").content))
    assert paper.tables[0].rows[1].cells[2].text == CHANGED
    assert any(format_date(timezone.localdate()) in each.text for each in paper.paragraphs if "sent" in each.text)

    clerk.post(sign_off_url(decision), sign_off_data(cast, clerk, sign_off_url(decision)))
    confirm_url = reverse("governance_admin:decision-confirm", args=[decision.conditions.get().discharge_id])
    assert "can travel to school.</ins>" in chair.get(confirm_url).text
    chair.post(confirm_url, {"confirm": decision.conditions.get().discharge_id})

    assert CHANGED in making.pending_submission(edition).pin.html


@pytest.mark.parametrize("was_sent_before", [True, False])
def test_a_version_sent_while_the_form_is_open_is_not_signed_off_unseen(cast, clerk, edition, was_sent_before):
    decision = approve(cast, edition)
    if was_sent_before:
        send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    data = sign_off_data(cast, clerk, sign_off_url(decision), unchanged_reason="It is clear as it is.")
    write(cast, edition, f"<p>{CHANGED}</p>")
    assert ("Send for checking" if was_sent_before else "Make the changes") in tasks(cast.lead)
    send_changes.send_for_sign_off(decision=decision, by=cast.lead)

    response = clerk.post(sign_off_url(decision), data)

    assert "can travel to school.</ins>" in response.text
    assert decision.conditions.get().discharge is None


def test_a_signer_who_is_not_satisfied_returns_the_task_to_the_lead(
    cast, lead, clerk, edition, mailoutbox, django_capture_on_commit_callbacks
):
    decision = approve(cast, edition)
    write(cast, edition, f"<p>{CHANGED}</p>")
    send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    clerk.post(sign_off_url(decision), sign_off_data(cast, clerk, sign_off_url(decision)))
    again = get_correction_url(decision.conditions.get().discharge)

    form = clerk.post(again, sign_off_data(cast, clerk, again, is_met="rejected")).context["form"]
    assert form.has_error("wording", "wording_contradicts_outcome")
    assert form.has_error("evidence", "wording_contradicts_outcome")
    assert form.has_error("correction_reason", "required")
    refusal = {"is_met": "rejected", "wording": form["wording"].value(), "evidence": "It leaves out taxis."}
    clerk.post(again, sign_off_data(cast, clerk, again, correction_reason="I misread it.", **refusal))
    finding = decision.conditions.get().discharge
    assert ("Reason for correction", "I misread it.") in build_summary(finding)
    with django_capture_on_commit_callbacks(execute=True):
        confirm.confirm_decision(decision=finding, by=cast.chair)

    url = tasks(cast.lead)["Make the changes"]
    assert (finding.pin, finding.wording_heading) == (None, "What was decided")
    assert url in mailoutbox[-1].body
    assert "It leaves out taxis." in lead.get(url).text


def test_a_named_officer_returns_then_accepts_the_changes_without_the_clerk(cast, edition):
    director = making.person("Dee Director", signs_in=True)
    client = officers.signed_in(director, role="Chair")
    decision = approve(cast, edition, discharging=Condition.Discharging.OFFICER, discharger=director)
    unchanged = send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    url = tasks(director)["Check changes"]
    for answer, code in (("yes", "unchanged_reason_required"), ("no", "evidence_required")):
        assert client.post(url, {"version": unchanged.pk, "is_met": answer}).context["form"].has_error("comment", code)

    client.post(url, {"version": unchanged.pk, "is_met": "no", "comment": "Add travel."})
    assert "Make the changes" in tasks(cast.lead)
    write(cast, edition, f"<p>{CHANGED}</p>")
    changed = send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    stale = client.post(url, {"version": unchanged.pk, "is_met": "yes"})
    assert stale.context["form"].has_error("__all__", "newer_version_sent")
    client.post(url, {"version": changed.pk, "is_met": "yes"})

    assert CHANGED in making.pending_submission(edition).pin.html
    assert decision.conditions.get().discharge.to_be_noted.exists()
    assert not Decision.records.unconfirmed().exists()
    assert integrity.verify().is_whole

    slip = {"outcome": Outcome.REJECTED, "wording": "That condition 1 is not met.", "reason": "A slip."}
    correction = correct.correct_decision(decision=decision.conditions.get().discharge, by=cast.clerk, **slip)
    confirm.confirm_decision(decision=correction, by=director)
    assert decision.conditions.get().state == ConditionState.OPEN


@pytest.mark.parametrize("code", ["owner_conflict", "author_conflict", "text_not_readable"])
def test_a_delegate_who_cannot_act_leaves_it_to_the_clerk(cast, edition, code):
    director = making.person("Dee Director", signs_in=True)
    officers.signed_in(director, role="Chair")
    decision = approve(cast, edition, discharging=Condition.Discharging.OFFICER, discharger=director)
    making.write(edition, CHANGED, author=director if code == "author_conflict" else cast.lead)
    version = send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    condition = decision.conditions.get()
    if code == "owner_conflict":
        condition.owner = director
        making.save_without_ledger(condition)
    if code == "text_not_readable":
        withhold(subject=condition, ground="personal", by=making.council_officer(Post.MONITORING_OFFICER))
    answer = {"condition": condition, "version": version, "is_met": True}

    assert_rejected(code, delegate_actions.review_changes, by=director, **answer)
    assert_rejected("discharge_reserved_to_officer", delegate_actions.review_changes, by=cast.chair, **answer)
    assert not tasks(director)
    assert "Arrange check" in tasks(cast.clerk)


def test_saving_the_editor_without_typing_is_not_a_change(cast, edition):
    decision = approve(cast, edition)
    write(cast, edition, '<p data-block-key="a1b2c">Every child is heard. </p>')

    assert draft_diff.compare(edition).is_same
    assert text_changes.is_unchanged(decision, send_changes.send_for_sign_off(decision=decision, by=cast.lead))


def test_an_older_condition_defaults_to_the_version_that_the_lead_locked(cast, clerk, edition):
    decision = approve(cast, edition, changes_text=False, suspensive=True)
    assert tasks(cast.clerk)["Record whether met"] == sign_off_url(decision)
    write(cast, edition, f"<p>{CHANGED}</p>")
    amended = amend.amend_under(decision=decision, by=cast.lead)

    clerk.post(sign_off_url(decision), sign_off_data(cast, clerk, sign_off_url(decision)))

    assert Decision.records.get(kind=Decision.Kind.DISCHARGE).pin == amended


def test_a_plan_can_be_changed_but_goes_forward_only_as_signed_off(cast):
    plan = plans.draft_plan(cast)
    approval_rounds.submit(cast, plan.year.edition)
    decision = approve(cast, plan.year.edition)
    sign_off = {"wording": "Met.", "evidence": "Read.", "decided_on": timezone.localdate(), "decided_by": cast.chair}
    sign_off |= {"condition": decision.conditions.get(), "by": cast.clerk}
    content.add_priority(year=plan.year, title="Transport", by=cast.lead)
    send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    content.add_priority(year=plan.year, title="Sleep", by=cast.lead)

    assert_rejected("plan_edited", discharge.discharge_condition, **sign_off)
    send_changes.send_for_sign_off(decision=decision, by=cast.lead)
    assert "Sleep" in discharge.discharge_condition(**sign_off).pin.html
    assert_rejected("plan_submitted", content.add_priority, year=plan.year, title="Play", by=cast.lead)

"""Each admin action runs through its form, or shows its blocking errors instead."""

import inspect
from datetime import timedelta

import pytest
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from governance import permissions
from governance.admin.action_views import registry as action_registry
from governance.approvals.actions import submit
from governance.bodies.actions import appointments
from governance.decisions.actions import amend, publish
from governance.forward_plan import actions as forward_plan_actions
from governance.models import (
    Basis,
    CallIn,
    Condition,
    Decision,
    DecisionNotice,
    Edition,
    LegalKind,
    MeetingAction,
    Membership,
    Override,
    OverrideProposal,
    Passage,
    PlannedDecision,
    Post,
    Seat,
    Terms,
    Withholding,
)
from governance.redaction import actions as redaction_actions
from governance.states import CallInState, ConditionState, EditionState, Outcome
from signpost.dates import format_date
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.support import officers
from tests.governance.support.rejections import assert_rejected

pytestmark = pytest.mark.django_db

WHY = {"reasons": "It is needed.", "alternatives": "None."}


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def signed_in(person, role):
    person.user.groups.add(Group.objects.get(name=role))
    return officers._client(person.user)


@pytest.fixture
def clerk(send_board):
    return signed_in(send_board.clerk, "Governance officer")


@pytest.fixture
def lead(send_board):
    return signed_in(send_board.lead, "Lead officer")


def action_url(kind, about, name):
    return reverse("governance_admin:act", args=[kind, about.pk, name])


def submit_action(client, kind, about, name, **typed):
    """Assert that the action's form is shown, then post it and assert that it succeeds."""
    url = action_url(kind, about, name)
    form_response = client.get(url)
    assert form_response.status_code == 200
    assert "<form" in officers.text(form_response).split("</header>")[-1]
    response = client.post(url, typed)
    assert response.status_code == 302, officers.text(response)[-3000:]


def today() -> str:
    return timezone.localdate().isoformat()


@pytest.mark.slow
def test_an_edition_is_submitted_in_private_and_opened_later(lead, send_board, monitoring):
    edition, route = making.draft(send_board, slug="2030"), making.route(send_board)
    url = action_url("edition", edition, "submit-privately")
    data = {"route": route.pk, "access": "exempt", "public_title": "A contract", "closed_reason": "One child."}

    rejected = lead.post(url, data | {"exempt_paragraph": "3"})

    assert rejected.status_code == 422
    assert "rules on exempt information do not apply" in officers.text(rejected)
    assert 'value="A contract"' in officers.text(rejected)
    submit_action(lead, "edition", edition, "submit-privately", **data | {"access": "not_for_publication"})
    submission = making.pending_submission(edition)
    assert (submission.access, submission.public_title) == ("not_for_publication", "A contract")
    submit_action(signed_in(monitoring, "Monitoring officer"), "edition", edition, "make-public", reason="It is over.")
    submission.refresh_from_db()
    assert submission.access == "open"


def test_a_decision_is_published(send_board, clerk):
    decision = making.record(send_board, making.item(send_board))

    submit_action(clerk, "decision", decision, "publish")

    assert DecisionNotice.objects.get().decision == decision


def test_a_link_is_sent(clerk, send_board):
    linked = making.board("Link Board", confirming=Terms.Confirming.LINK)
    client = signed_in(linked.clerk, "Governance officer")
    decision = making.record(linked, making.item(linked))

    submit_action(client, "decision", decision, "send-link", person=linked.chair.pk)


def test_decision_is_confirmed_from_signed_sheet(send_board):
    board = making.board("Sheet Board", confirming=Terms.Confirming.SHEET)
    decision = making.record(board, making.item(board))

    submit_action(
        signed_in(board.lead, "Lead officer"),
        "decision",
        decision,
        "confirm-from-sheet",
        sheet=SimpleUploadedFile("signed.pdf", pdf("signed")),
    )

    assert Decision.objects.get(pk=decision.pk).confirmation.sheet.name == "signed.pdf"


def test_a_condition_is_discharged(send_board, wellbeing, edition, submission, clerk):
    decision = making.decide(
        send_board,
        edition,
        Outcome.APPROVED_WITH_CONDITIONS,
        conditions=[making.condition(discharging=Condition.Discharging.CHAIR)],
    )
    owed = decision.conditions.get()
    page = officers.text(clerk.get(reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])))
    assert action_url("condition", owed, "discharge") in page
    asked = officers.text(clerk.get(action_url("condition", owed, "discharge")))
    assert f">{send_board.chair}</option>" in asked
    assert f">{send_board.lead}</option>" not in asked

    submit_action(
        clerk,
        "condition",
        owed,
        "discharge",
        is_met=Outcome.APPROVED,
        wording="Met.",
        evidence="A letter.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
    )
    recorded = Decision.objects.get(kind=Decision.Kind.DISCHARGE)
    assert "A letter." in officers.text(clerk.get(action_url("condition", owed, "re-record")))
    submit_action(
        clerk,
        "condition",
        owed,
        "re-record",
        is_met=Outcome.APPROVED,
        wording="Met, by the letter of 3 March.",
        evidence="The letter of 3 March.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
    )
    making.settle(send_board, Decision.objects.get(replaces=recorded))

    owed.refresh_from_db()
    assert (owed.state, owed.evidence) == (ConditionState.MET, "The letter of 3 March.")


@pytest.mark.slow
def test_a_minor_change_is_resubmitted_and_agreed(send_board, wellbeing, edition, submission, lead):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition, Outcome.REFERRED_BACK)
    making.write(edition, "Every child is heard, always.", author=send_board.lead)

    submit_action(lead, "edition", edition, "resubmit", reason="A slip.")
    passage = Passage.objects.get(change=Passage.Change.MINOR)
    clerk = signed_in(wellbeing.clerk, "Governance officer")
    before_the_clerk = officers.text(clerk.get(action_url("passage", passage, "minor")))
    submit_action(clerk, "passage", passage, "minor")

    passage.refresh_from_db()
    assert "Changes since the last decision of the Health and Wellbeing Board: 1 paragraph changed." in before_the_clerk
    assert "<del>heard.</del> <ins>heard, always.</ins>" in before_the_clerk
    assert passage.change_agreed_by == wellbeing.clerk


@pytest.mark.slow
def test_a_minor_change_is_found_material(send_board, wellbeing, edition, submission, lead):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition, Outcome.REFERRED_BACK)
    submit_action(lead, "edition", edition, "resubmit", reason="A slip.")

    minor = Passage.objects.get(change=Passage.Change.MINOR)
    submit_action(
        signed_in(wellbeing.clerk, "Governance officer"), "passage", minor, "material", reason="It is a new duty."
    )

    assert Passage.objects.filter(change=Passage.Change.MATERIAL).exists()


@pytest.mark.slow
def test_amend_in_meeting_then_correct_clerical_error(send_board, wellbeing, edition, submission, lead):
    agenda_item = making.item(send_board, submission)
    submit_action(lead, "item", agenda_item, "amend")
    amended = edition.pins.get(amends=submission.pin)
    making.settle(send_board, making.record(send_board, agenda_item, amended=amended))
    last = making.decide(wellbeing, edition)
    making.write(edition, "Every child is heard!", author=send_board.lead)
    submit_action(lead, "decision", last, "amend")

    submit_action(
        signed_in(wellbeing.clerk, "Governance officer"),
        "decision",
        last,
        "correct",
        basis="chairs_action",
        amended=edition.pins.get(amends=amended).pk,
        wording="The slip is corrected.",
        reasons="A slip.",
        decided_by=wellbeing.chair.pk,
        decided_on=today(),
    )
    assert Decision.objects.get(concerns=last).basis == Basis.CHAIRS_ACTION


@pytest.mark.slow
def test_deferred_amendment_is_not_preselected_at_next_meeting(send_board, edition, submission):
    first = making.item(send_board, submission)
    amended = amend.amend_in_meeting(agenda_item=first, by=send_board.lead)
    chosen = f'value="{amended.pk}" selected'
    assert chosen in _get_item_form(first, send_board.clerk)
    making.settle(send_board, making.record(send_board, first, Outcome.DEFERRED))

    with making.clock(timezone.now() + timedelta(days=20)):
        again = _get_item_form(making.item(send_board, making.pending_submission(edition)), send_board.clerk)

    assert f'value="{amended.pk}"' in again
    assert chosen not in again


@pytest.mark.slow
def test_earlier_decisions_are_labelled_with_date_and_item(send_board):
    decided = [
        making.settle(send_board, making.record(send_board, making.item(send_board, days_ago=days)))
        for days in (400, 30)
    ]

    shown = _get_item_form(making.item(send_board), send_board.clerk)

    assert all(f"{format_date(each.decided_on)}, item 1: approved, The strategy" in shown for each in decided)


def _get_item_form(agenda_item, clerk):
    page = reverse("governance_admin:meeting", args=[agenda_item.meeting_id])
    return signed_in(clerk, "Governance officer").get(page, {"item": agenda_item.pk}).content.decode()


def test_a_call_in_is_entered_judged_and_answered():
    executive, scrutiny = making.cabinet(), making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    client = signed_in(executive.clerk, "Governance officer")
    with making.clock(timezone.now() - timedelta(minutes=5)):
        decision = making.settle(executive, making.record(executive, making.item(executive), **WHY))
        publish.publish_notice(decision=decision, by=executive.clerk)
    signed = making.councillors("Ada", "Bayo")

    submit_action(
        client,
        "decision",
        decision,
        "call-in",
        received_at=timezone.localtime().strftime("%Y-%m-%dT%H:%M:%S"),
        grounds="No alternatives.",
        signatories=[person.pk for person in signed],
    )
    call_in = CallIn.objects.get()
    with making.clock(timezone.now() + timedelta(days=1)):
        heard = making.item(scrutiny).meeting
    submit_action(client, "call-in", call_in, "accept")
    submit_action(
        signed_in(scrutiny.clerk, "Governance officer"),
        "call-in",
        call_in,
        "answer",
        state=CallInState.UPHELD,
        heard_at=heard.pk,
        answer="Resolved: that it stands.",
    )

    call_in.refresh_from_db()
    assert call_in.state == CallInState.UPHELD


@pytest.mark.slow
def test_override_is_requested_and_approved_by_different_officers(send_board, clerk):
    agenda_item = making.item(send_board)
    other = making.person("Another officer", signs_in=True)
    appointments.appoint(
        person=other, body=send_board.body, post="scrutiny_officer", valid_from=making.LONG_AGO, by=making.BY
    )
    data = {"person": send_board.lead.pk, "duty": Override.Duty.RECORD, "reason": "One officer."}

    submit_action(clerk, "item", agenda_item, "override", **data)
    proposal = OverrideProposal.objects.get()
    own = clerk.post(action_url("item", agenda_item, "approve-override"), {"proposal": proposal.pk})
    assert "You requested this override" in officers.text(own)
    second = signed_in(other, "Governance officer")
    assert "Reason: One officer." in officers.text(second.get(action_url("item", agenda_item, "approve-override")))
    submit_action(second, "item", agenda_item, "approve-override", proposal=proposal.pk)

    override = Override.objects.get()
    assert (override.asked_by, override.agreed_by) == (send_board.clerk, other)


def test_a_decision_between_meetings_and_a_plan_with_its_notice(send_board, clerk):
    submit_action(
        clerk,
        "body",
        send_board.body,
        "decide",
        title="The lease",
        basis="chairs_action",
        outcome=Outcome.APPROVED,
        wording="Approved.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
        clause="Paragraph 9",
        access="open",
    )
    executive = making.cabinet()
    client = signed_in(executive.clerk, "Governance officer")
    submit_action(client, "body", executive.body, "plan", title="The lease", decide_from=today())
    planned = PlannedDecision.objects.get()
    submit_action(client, "plan", planned, "notice")
    submit_action(client, "plan", planned, "withdraw", reason="Not needed.")

    planned.refresh_from_db()
    assert planned.state == PlannedDecision.State.WITHDRAWN
    assert forward_plan_actions.validate_withdrawal(planned=planned, by=executive.clerk)


@pytest.mark.slow
def test_individual_executive_decision_is_recorded_corrected_and_confirmed():
    """A key decision with its statutory notice, conflicts and dispensations, and a condition."""
    executive = making.cabinet()
    councillor = making.person("Nkechi Frost", signs_in=True)
    seat = {"body": executive.body, "seat": Seat.COUNCILLOR, "valid_from": making.LONG_AGO, "by": making.BY}
    appointments.seat_member(person=councillor, **seat)
    with making.clock(timezone.now() - timedelta(days=29)):
        named_first, planned = (
            forward_plan_actions.give_notice(
                planned=forward_plan_actions.plan_decision(
                    body=executive.body, title=title, decide_from=timezone.localdate(), by=executive.clerk
                ),
                by=executive.clerk,
            )
            for title in ("Another lease", "The lease")
        )
    data = {
        "title": "The lease",
        "basis": "individual_executive",
        "outcome": Outcome.APPROVED_WITH_CONDITIONS,
        "wording": "That the lease be renewed.",
        "reasons": "It ends.",
        "alternatives": "None.",
        "decided_by": councillor.pk,
        "decided_on": today(),
        "clause": "Part 3, paragraph 2",
        "access": "open",
        "is_key": "on",
        "planned": named_first.pk,
        "conflicts": "None.",
        "dispensations": "None.",
        "condition-TOTAL_FORMS": 3,
        "condition-INITIAL_FORMS": 0,
        "condition-0-text": "That the rent stays as it is.",
        "condition-0-owner_title": "Head of Property",
        "condition-0-due_on": today(),
    }
    clerk = signed_in(executive.clerk, "Governance officer")
    submit_action(clerk, "body", executive.body, "decide", **data)
    assert "This decision was already recorded" in officers.text(
        clerk.post(action_url("body", executive.body, "decide"), data)
    )

    first = Decision.objects.get()
    offered = officers.text(clerk.get(action_url("decision", first, "re-record")))
    assert "That the lease be renewed." in offered
    assert "That the rent stays as it is." in offered
    submit_action(clerk, "decision", first, "re-record", **data | {"planned": planned.pk})

    decision = Decision.objects.current().get()
    assert (decision.replaces, decision.is_key, decision.planned) == (first, True, planned)
    assert decision.conditions.get().owner_title == "Head of Property"
    named_first.refresh_from_db()
    assert (named_first.state, named_first.decision) == (PlannedDecision.State.PLANNED, None)

    browser = signed_in(councillor, "Chair")
    url = reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])
    assert reverse("governance_admin:decision-confirm", args=[decision.pk]) in officers.text(
        browser.get(reverse("governance_admin:desk"))
    )
    assert action_url("decision", decision, "confirm") in officers.text(browser.get(url))
    submit_action(browser, "decision", decision, "confirm")
    assert Decision.objects.get(pk=decision.pk).confirmation.confirmed_by == councillor


@pytest.mark.slow
def test_submitted_edition_is_decided_between_meetings(send_board, clerk, submission):
    offered = officers.text(clerk.get(action_url("body", send_board.body, "decide")))
    assert str(submission.passage.edition) in offered

    submit_action(
        clerk,
        "body",
        send_board.body,
        "decide",
        submission=submission.pk,
        basis="chairs_action",
        outcome=Outcome.APPROVED,
        wording="That the strategy be approved.",
        reasons="It cannot wait.",
        alternatives="None.",
        decided_by=send_board.chair.pk,
        decided_on=today(),
        clause="Paragraph 9",
        access="open",
    )

    decision = Decision.objects.get()
    assert (decision.submission, decision.pin) == (submission, submission.pin)
    assert decision.title == str(submission.passage.edition.title)


def test_remove_stage_from_route(send_board, wellbeing, route, clerk):
    stage = route.stages.get(body=wellbeing.body)
    on_the_route = officers.text(clerk.get(reverse("governance_routes_modeladmin_inspect", args=[route.pk])))
    assert action_url("route-stage", stage, "remove") in on_the_route

    submit_action(clerk, "route-stage", stage, "remove", reason="It only hears of it.")

    stage.refresh_from_db()
    assert stage.taken_off_on == timezone.localdate()
    shown = officers.text(clerk.get(reverse("governance_routes_modeladmin_inspect", args=[route.pk])))
    assert "Removed stages" in shown
    assert action_url("route-stage", stage, "remove") not in shown


@pytest.mark.slow
def test_recommendation_is_made_and_answered_and_actions_reassigned():
    scrutiny, executive = making.board("Scrutiny", kind=LegalKind.SCRUTINY), making.cabinet()
    clerk, answering = (signed_in(each.clerk, "Governance officer") for each in (scrutiny, executive))
    asked_at = making.item(scrutiny, days_ago=70)
    received = timezone.localdate(asked_at.meeting.starts_at).isoformat()
    words = {"to": executive.body.pk, "text": "Publish waiting times.", "received_on": received}
    submit_action(clerk, "item", asked_at, "recommend", **words)
    asked = MeetingAction.objects.get()

    assert "Overdue: respond to the Scrutiny" in officers.text(answering.get(reverse("governance_admin:desk")))
    submit_action(answering, "action", asked, "answer", answer="From May.", answered_on=today())
    asked.refresh_from_db()
    assert (asked.answer, asked.answered_on.isoformat()) == ("From May.", today())

    submit_action(clerk, "item", asked_at, "action", text="Count them.", owner=scrutiny.lead.pk)
    names = {"owner": scrutiny.lead.pk, "to": scrutiny.chair.pk, "reason": "They left."}
    submit_action(clerk, "body", scrutiny.body, "reassign", **names)
    assert MeetingAction.objects.get(text="Count them.").owner == scrutiny.chair


@pytest.mark.slow
def test_edit_document_and_edition_details(send_board, wellbeing, submission, edition, lead):
    said = {"title": edition.title, "period": "2026 to 2029", "period_ends": "2029-12-31"}
    submit_action(lead, "edition", edition, "edit", **said)
    renamed = lead.post(action_url("edition", edition, "edit"), said | {"title": "Another name"})
    submit_action(lead, "document", edition.document, "edit", title="The SEND Strategy", overseen_by=wellbeing.body.pk)

    edition.refresh_from_db()
    assert "The title cannot be changed" in officers.text(renamed)
    assert (edition.period, edition.period_ends.isoformat()) == ("2026 to 2029", "2029-12-31")
    assert (edition.document.title, edition.document.overseen_by) == ("The SEND Strategy", wellbeing.body)
    submit.return_to_draft(edition=edition, reason="It is theirs now.", by=wellbeing.lead)


@pytest.mark.slow
def test_public_name_is_editable_unless_withheld(send_board, clerk, monitoring):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Ada Lovelace")
    submit_action(clerk, "membership", seat, "edit", public_form="name")
    seat.refresh_from_db()
    assert seat.public_name == "Ada Lovelace"

    withheld = redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)
    assert "name is withheld from the public" in officers.text(
        clerk.post(action_url("membership", seat, "edit"), {"public_form": "name"})
    )
    assert "name is withheld from the public" in officers.text(
        clerk.post(action_url("membership", seat, "edit"), {"public_form": "post", "post_title": "Leader"})
    )
    assert_rejected(
        "name_withheld",
        appointments.seat_member,
        person=seat.person,
        body=making.board("Schools Forum").body,
        seat=Seat.COUNCILLOR,
        public_form=Membership.PublicForm.NAME,
        valid_from=timezone.localdate(),
        by=making.BY,
    )
    redaction_actions.lift(withholding=withheld, why="They agreed.", by=monitoring)
    submit_action(clerk, "membership", seat, "edit", public_form="name")
    seat.refresh_from_db()
    assert seat.public_name == "Ada Lovelace"


def test_voting_rights_are_editable_until_used(send_board, clerk):
    seat = making.member(send_board.body, Seat.COUNCILLOR, "Ada Lovelace")
    submit_action(clerk, "membership", seat, "vote", substitute="on")
    seat.refresh_from_db()
    assert (seat.voting, seat.substitute) == (False, True)
    submit_action(clerk, "membership", seat, "vote", voting="on")
    seat.refresh_from_db()
    assert (seat.voting, seat.substitute) == (True, False)

    making.settle(send_board, making.record(send_board, making.item(send_board)))
    assert "End the membership and add a new one" in officers.text(
        clerk.post(action_url("membership", seat, "vote"), {})
    )


@pytest.mark.slow
def test_appointment_and_membership_can_be_reassigned(send_board, clerk):
    """Ending them instead would leave the wrong person with access until the end of the day."""
    wrong, meant = making.person("Ada Lovelace"), making.person("Ada Lovelock")
    today = timezone.localdate()
    post = appointments.appoint(person=wrong, body=send_board.body, post=Post.CLERK, valid_from=today, by=making.BY)
    seat = appointments.seat_member(person=wrong, body=send_board.body, seat=Seat.NHS, valid_from=today, by=making.BY)
    for kind, held in (("appointment", post), ("membership", seat)):
        submit_action(clerk, kind, held, "correct-person", person=meant.pk)
        held.refresh_from_db()
        assert held.person == meant
    assert not permissions.holds(wrong, post=Post.CLERK, body=send_board.body, on=today)

    assert "You cannot appoint yourself" in officers.text(
        clerk.post(action_url("appointment", post, "correct-person"), {"person": send_board.clerk.pk})
    )
    making.settle(send_board, making.record(send_board, making.item(send_board)))
    assert "other records now refer to" in officers.text(
        clerk.post(action_url("appointment", post, "correct-person"), {"person": wrong.pk})
    )


@pytest.mark.slow
def test_terms_are_editable_until_used(db):
    """The error is found at the first meeting under the new terms."""
    forum = making.board("Forum", rule={"at_least": 7}, seats=(Seat.NHS, Seat.SCHOOL))
    clerk, typed_wrong = signed_in(forum.clerk, "Governance officer"), forum.body.terms.get()
    agenda_item = making.item(forum)
    making.attend(agenda_item, forum.clerk, *forum.members)

    shown = clerk.get(action_url("terms", typed_wrong, "edit")).context["form"]
    said = {name: value for name in shown.fields if (value := shown[name].value()) not in (None, "", False)}
    submit_action(clerk, "terms", typed_wrong, "edit", **said | {"at_least": 2})

    assert making.settle(forum, making.record(forum, agenda_item)).quorum["met"]
    stands = officers.text(clerk.get(action_url("terms", typed_wrong, "edit")))
    assert "decisions have been confirmed under them" in stands


@pytest.mark.slow
def test_a_review_is_set_begun_and_ended(send_board, wellbeing, edition, lead):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition)

    submit_action(
        lead, "edition", edition, "review", review_by=(timezone.localdate() + timedelta(days=300)).isoformat()
    )
    submit_action(lead, "edition", edition, "begin-review")

    edition.refresh_from_db()
    assert edition.under_review_since == timezone.localdate()

    next_one = (timezone.localdate() + timedelta(days=365)).isoformat()
    submit_action(lead, "edition", edition, "end-review", reason="It serves as it is.", review_by=next_one)

    edition.refresh_from_db()
    assert (edition.under_review_since, edition.review_by.isoformat()) == (None, next_one)


@pytest.mark.slow
def test_blocking_errors_also_reject_a_direct_post(send_board, wellbeing, edition, clerk):
    making.decide(send_board, edition)
    making.decide(wellbeing, edition, effective_on=timezone.localdate() + timedelta(days=1))

    with making.clock(timezone.now() + timedelta(days=2)):
        sent = clerk.post(action_url("edition", edition, "into-force"))

    assert "Only the lead officer of the SEND Board" in officers.text(sent)
    edition.refresh_from_db()
    assert edition.state == EditionState.ADOPTED


def test_blocking_errors_replace_the_form(send_board, wellbeing):
    decision = making.record(send_board, making.item(send_board))
    stranger = signed_in(wellbeing.clerk, "Governance officer")

    page = officers.text(stranger.get(action_url("decision", decision, "publish")))

    assert "Only the clerk of the SEND Board can do this" in page


def test_input_is_preserved_on_error(send_board, clerk):
    sent = clerk.post(
        action_url("body", send_board.body, "decide"),
        {
            "title": "The lease",
            "basis": "chairs_action",
            "outcome": Outcome.APPROVED,
            "wording": "Approved as it was put.",
            "decided_by": send_board.chair.pk,
            "decided_on": today(),
            "access": "open",
        },
    )

    assert sent.status_code == 422
    assert "Approved as it was put." in officers.text(sent)
    assert "Give the authority for this decision" in officers.text(sent)


def test_action_subject_matches_function_signatures():
    for each in (act for kind in action_registry.ACTIONS.values() for act in kind.values()):
        assert each.subject in inspect.signature(each.run).parameters
        assert each.subject in inspect.signature(each.validator).parameters


def test_unknown_action_returns_404(clerk, send_board):
    assert clerk.get(reverse("governance_admin:act", args=["body", send_board.body.pk, "delete"])).status_code == 404


def test_page_unlocks_between_meeting_and_decision(send_board, edition, submission, lead):
    def is_locked():
        writer = get_user_model().objects.get(pk=send_board.lead.user.pk)
        return Edition.objects.get(pk=edition.pk).page.specific.get_lock().for_user(writer)

    assert is_locked()
    agenda_item = making.item(send_board, submission)
    assert not is_locked()
    making.record(send_board, agenda_item)
    assert is_locked()

"""Every act has its form and is done through it; what stands in its way stands there instead of the form."""

import inspect
from datetime import timedelta

import pytest
from django.contrib.auth import get_user_model
from django.contrib.auth.models import Group
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from governance import permissions
from governance.admin.views.actions import registry as action_registry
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
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.support import officers
from tests.governance.support.rejections import refused

pytestmark = pytest.mark.django_db

WHY = {"reasons": "It is needed.", "alternatives": "None."}


@pytest.fixture(scope="module")
def standing(under_way):
    return under_way


def signed_in(person, role):
    person.user.groups.add(Group.objects.get(name=role))
    return officers._client(person.user)


@pytest.fixture
def clerk(send):
    return signed_in(send.clerk, "Governance officer")


@pytest.fixture
def lead(send):
    return signed_in(send.lead, "Lead officer")


def address(kind, about, name):
    return reverse("governance_admin:act", args=[kind, about.pk, name])


def done(client, kind, about, name, **typed):
    """That the form is shown, and that what is typed in it is done."""
    there = address(kind, about, name)
    shown = client.get(there)
    assert shown.status_code == 200
    assert "<form" in officers.text(shown).split("</header>")[-1]
    sent = client.post(there, typed)
    assert sent.status_code == 302, officers.text(sent)[-3000:]


def today() -> str:
    return timezone.localdate().isoformat()


@pytest.mark.slow
def test_an_edition_is_submitted_in_private_and_opened_later(lead, send, monitoring):
    edition, route = making.draft(send, slug="2030"), making.route(send)
    there = address("edition", edition, "submit-privately")
    typed = {"route": route.pk, "access": "exempt", "public_title": "A contract", "closed_reason": "One child."}

    refused = lead.post(there, typed | {"exempt_paragraph": "3"})

    assert refused.status_code == 422
    assert "rules on exempt information do not apply" in officers.text(refused)
    assert 'value="A contract"' in officers.text(refused)
    done(lead, "edition", edition, "submit-privately", **typed | {"access": "not_for_publication"})
    submission = making.waiting(edition)
    assert (submission.access, submission.public_title) == ("not_for_publication", "A contract")
    done(signed_in(monitoring, "Monitoring officer"), "edition", edition, "open", reason="It is over.")
    submission.refresh_from_db()
    assert submission.access == "open"


def test_a_decision_is_published(send, clerk):
    decision = making.record(send, making.item(send))

    done(clerk, "decision", decision, "publish")

    assert DecisionNotice.objects.get().decision == decision


def test_a_link_is_sent(clerk, send):
    linked = making.board("Link Board", confirming=Terms.Confirming.LINK)
    client = signed_in(linked.clerk, "Governance officer")
    decision = making.record(linked, making.item(linked))

    done(client, "decision", decision, "link", person=linked.chair.pk)


def test_a_sheet_confirms(send):
    board = making.board("Sheet Board", confirming=Terms.Confirming.SHEET)
    decision = making.record(board, making.item(board))

    done(
        signed_in(board.lead, "Lead officer"),
        "decision",
        decision,
        "sheet",
        sheet=SimpleUploadedFile("signed.pdf", pdf("signed")),
    )

    assert Decision.objects.get(pk=decision.pk).confirmation.sheet.name == "signed.pdf"


def test_a_condition_is_discharged(send, wellbeing, edition, submission, clerk):
    decision = making.decide(
        send,
        edition,
        Outcome.APPROVED_WITH_CONDITIONS,
        conditions=[making.condition(discharging=Condition.Discharging.CHAIR)],
    )
    owed = decision.conditions.get()
    page = officers.text(clerk.get(reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])))
    assert address("condition", owed, "discharge") in page
    asked = officers.text(clerk.get(address("condition", owed, "discharge")))
    assert f">{send.chair}</option>" in asked
    assert f">{send.lead}</option>" not in asked

    done(
        clerk,
        "condition",
        owed,
        "discharge",
        is_met=Outcome.APPROVED,
        wording="Met.",
        evidence="A letter.",
        decided_by=send.chair.pk,
        decided_on=today(),
    )
    recorded = Decision.objects.get(kind=Decision.Kind.DISCHARGE)
    assert "A letter." in officers.text(clerk.get(address("condition", owed, "anew")))
    done(
        clerk,
        "condition",
        owed,
        "anew",
        is_met=Outcome.APPROVED,
        wording="Met, by the letter of 3 March.",
        evidence="The letter of 3 March.",
        decided_by=send.chair.pk,
        decided_on=today(),
    )
    making.settle(send, Decision.objects.get(replaces=recorded))

    owed.refresh_from_db()
    assert (owed.state, owed.evidence) == (ConditionState.MET, "The letter of 3 March.")


@pytest.mark.slow
def test_a_minor_change_is_resubmitted_and_agreed(send, wellbeing, edition, submission, lead):
    making.decide(send, edition)
    making.decide(wellbeing, edition, Outcome.REFERRED_BACK)
    making.write(edition, "Every child is heard, always.", author=send.lead)

    done(lead, "edition", edition, "resubmit", reason="A slip.")
    passage = Passage.objects.get(change=Passage.Change.MINOR)
    clerk = signed_in(wellbeing.clerk, "Governance officer")
    before_the_clerk = officers.text(clerk.get(address("passage", passage, "minor")))
    done(clerk, "passage", passage, "minor")

    passage.refresh_from_db()
    assert "Changes since the last decision of the Health and Wellbeing Board: 1 paragraph changed." in before_the_clerk
    assert "<del>heard.</del> <ins>heard, always.</ins>" in before_the_clerk
    assert passage.change_agreed_by == wellbeing.clerk


@pytest.mark.slow
def test_a_minor_change_is_found_material(send, wellbeing, edition, submission, lead):
    making.decide(send, edition)
    making.decide(wellbeing, edition, Outcome.REFERRED_BACK)
    done(lead, "edition", edition, "resubmit", reason="A slip.")

    minor = Passage.objects.get(change=Passage.Change.MINOR)
    done(signed_in(wellbeing.clerk, "Governance officer"), "passage", minor, "material", reason="It is a new duty.")

    assert Passage.objects.filter(change=Passage.Change.MATERIAL).exists()


@pytest.mark.slow
def test_a_text_is_amended_in_the_meeting_and_a_slip_corrected(send, wellbeing, edition, submission, lead):
    agenda_item = making.item(send, submission)
    done(lead, "item", agenda_item, "amend")
    amended = edition.pins.get(amends=submission.pin)
    making.settle(send, making.record(send, agenda_item, amended=amended))
    last = making.decide(wellbeing, edition)
    making.write(edition, "Every child is heard!", author=send.lead)
    done(lead, "decision", last, "amend")

    done(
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
def test_what_the_body_changed_before_it_put_the_text_off_is_not_chosen_at_the_next_meeting(send, edition, submission):
    first = making.item(send, submission)
    amended = amend.amend_in_meeting(agenda_item=first, by=send.lead)
    chosen = f'value="{amended.pk}" selected'
    assert chosen in _form_of(first, send.clerk)
    making.settle(send, making.record(send, first, Outcome.DEFERRED))

    with making.clock(timezone.now() + timedelta(days=20)):
        again = _form_of(making.item(send, making.waiting(edition)), send.clerk)

    assert f'value="{amended.pk}"' in again
    assert chosen not in again


@pytest.mark.slow
def test_earlier_decisions_of_one_name_are_told_apart_by_day_and_item(send):
    decided = [making.settle(send, making.record(send, making.item(send, days_ago=days))) for days in (400, 30)]

    shown = _form_of(making.item(send), send.clerk)

    assert all(f"{each.decided_on:%-d %B %Y}, item 1: approved, The strategy" in shown for each in decided)


def _form_of(agenda_item, clerk):
    page = reverse("governance_admin:meeting", args=[agenda_item.meeting_id])
    return signed_in(clerk, "Governance officer").get(page, {"item": agenda_item.pk}).content.decode()


def test_a_call_in_is_entered_judged_and_answered():
    executive, scrutiny = making.cabinet(), making.board("Scrutiny Board", kind=LegalKind.SCRUTINY)
    client = signed_in(executive.clerk, "Governance officer")
    with making.clock(timezone.now() - timedelta(minutes=5)):
        decision = making.settle(executive, making.record(executive, making.item(executive), **WHY))
        publish.publish_notice(decision=decision, by=executive.clerk)
    signed = making.councillors("Ada", "Bayo")

    done(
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
    done(client, "call-in", call_in, "accept")
    done(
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
def test_two_duties_are_asked_for_and_agreed_by_two_officers_each_signed_in(send, clerk):
    agenda_item = making.item(send)
    other = making.person("Another officer", signs_in=True)
    appointments.appoint(
        person=other, body=send.body, post="scrutiny_officer", valid_from=making.LONG_AGO, by=making.BY
    )
    typed = {"person": send.lead.pk, "duty": Override.Duty.RECORD, "reason": "One officer."}

    done(clerk, "item", agenda_item, "override", **typed)
    proposal = OverrideProposal.objects.get()
    own = clerk.post(address("item", agenda_item, "agree-override"), {"proposal": proposal.pk})
    assert "You requested this override" in officers.text(own)
    second = signed_in(other, "Governance officer")
    assert "Reason: One officer." in officers.text(second.get(address("item", agenda_item, "agree-override")))
    done(second, "item", agenda_item, "agree-override", proposal=proposal.pk)

    override = Override.objects.get()
    assert (override.asked_by, override.agreed_by) == (send.clerk, other)


def test_a_decision_between_meetings_and_a_plan_with_its_notice(send, clerk):
    done(
        clerk,
        "body",
        send.body,
        "decide",
        title="The lease",
        basis="chairs_action",
        outcome=Outcome.APPROVED,
        wording="Approved.",
        decided_by=send.chair.pk,
        decided_on=today(),
        clause="Paragraph 9",
        access="open",
    )
    executive = making.cabinet()
    client = signed_in(executive.clerk, "Governance officer")
    done(client, "body", executive.body, "plan", title="The lease", decide_from=today())
    planned = PlannedDecision.objects.get()
    done(client, "plan", planned, "notice")
    done(client, "plan", planned, "withdraw", reason="Not needed.")

    planned.refresh_from_db()
    assert planned.state == PlannedDecision.State.WITHDRAWN
    assert forward_plan_actions.validate_withdrawal(planned=planned, by=executive.clerk)


@pytest.mark.slow
def test_what_a_member_of_the_executive_decided_alone_is_recorded_whole_put_right_and_confirmed_by_them():
    """As the law asks of it: a key decision with its notice, conflicts and dispensations; and on a condition."""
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
    typed = {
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
    done(clerk, "body", executive.body, "decide", **typed)
    assert "This decision was already recorded" in officers.text(
        clerk.post(address("body", executive.body, "decide"), typed)
    )

    first = Decision.objects.get()
    offered = officers.text(clerk.get(address("decision", first, "anew")))
    assert "That the lease be renewed." in offered
    assert "That the rent stays as it is." in offered
    done(clerk, "decision", first, "anew", **typed | {"planned": planned.pk})

    decision = Decision.objects.standing().get()
    assert (decision.replaces, decision.is_key, decision.planned) == (first, True, planned)
    assert decision.conditions.get().owner_title == "Head of Property"
    named_first.refresh_from_db()
    assert (named_first.state, named_first.decision) == (PlannedDecision.State.PLANNED, None)

    browser = signed_in(councillor, "Chair")
    there = reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])
    assert reverse("governance_admin:decision-confirm", args=[decision.pk]) in officers.text(
        browser.get(reverse("governance_admin:desk"))
    )
    assert address("decision", decision, "confirm") in officers.text(browser.get(there))
    done(browser, "decision", decision, "confirm")
    assert Decision.objects.get(pk=decision.pk).confirmation.confirmed_by == councillor


@pytest.mark.slow
def test_an_edition_that_waits_is_decided_between_meetings(send, clerk, submission):
    offered = officers.text(clerk.get(address("body", send.body, "decide")))
    assert str(submission.passage.edition) in offered

    done(
        clerk,
        "body",
        send.body,
        "decide",
        submission=submission.pk,
        basis="chairs_action",
        outcome=Outcome.APPROVED,
        wording="That the strategy be approved.",
        reasons="It cannot wait.",
        alternatives="None.",
        decided_by=send.chair.pk,
        decided_on=today(),
        clause="Paragraph 9",
        access="open",
    )

    decision = Decision.objects.get()
    assert (decision.submission, decision.pin) == (submission, submission.pin)
    assert decision.title == str(submission.passage.edition.title)


def test_a_stage_is_taken_off_its_route_on_the_screen(send, wellbeing, route, clerk):
    stage = route.stages.get(body=wellbeing.body)
    on_the_route = officers.text(clerk.get(reverse("governance_routes_modeladmin_inspect", args=[route.pk])))
    assert address("route-stage", stage, "take-off") in on_the_route

    done(clerk, "route-stage", stage, "take-off", reason="It only hears of it.")

    stage.refresh_from_db()
    assert stage.taken_off_on == timezone.localdate()
    shown = officers.text(clerk.get(reverse("governance_routes_modeladmin_inspect", args=[route.pk])))
    assert "Removed stages" in shown
    assert address("route-stage", stage, "take-off") not in shown


@pytest.mark.slow
def test_a_recommendation_is_made_answered_and_handed_over_on_the_screens():
    scrutiny, executive = making.board("Scrutiny", kind=LegalKind.SCRUTINY), making.cabinet()
    clerk, answering = (signed_in(each.clerk, "Governance officer") for each in (scrutiny, executive))
    asked_at = making.item(scrutiny, days_ago=70)
    received = timezone.localdate(asked_at.meeting.starts_at).isoformat()
    words = {"to": executive.body.pk, "text": "Publish waiting times.", "received_on": received}
    done(clerk, "item", asked_at, "recommend", **words)
    asked = MeetingAction.objects.get()

    assert "Overdue: respond to the Scrutiny" in officers.text(answering.get(reverse("governance_admin:desk")))
    done(answering, "action", asked, "answer", answer="From May.", answered_on=today())
    asked.refresh_from_db()
    assert (asked.answer, asked.answered_on.isoformat()) == ("From May.", today())

    done(clerk, "item", asked_at, "action", text="Count them.", owner=scrutiny.lead.pk)
    names = {"owner": scrutiny.lead.pk, "to": scrutiny.chair.pk, "reason": "They left."}
    done(clerk, "body", scrutiny.body, "hand-over", **names)
    assert MeetingAction.objects.get(text="Count them.").owner == scrutiny.chair


@pytest.mark.slow
def test_what_was_typed_of_a_document_and_its_edition_is_put_right(send, wellbeing, submission, edition, lead):
    """A board takes the place of another, and a year was typed wrong."""
    said = {"title": edition.title, "period": "2026 to 2029", "period_ends": "2029-12-31"}
    done(lead, "edition", edition, "put-right", **said)
    renamed = lead.post(address("edition", edition, "put-right"), said | {"title": "Another name"})
    done(lead, "document", edition.document, "put-right", title="The SEND Strategy", overseen_by=wellbeing.body.pk)

    edition.refresh_from_db()
    assert "The title cannot be changed" in officers.text(renamed)
    assert (edition.period, edition.period_ends.isoformat()) == ("2026 to 2029", "2029-12-31")
    assert (edition.document.title, edition.document.overseen_by) == ("The SEND Strategy", wellbeing.body)
    submit.return_to_draft(edition=edition, reason="It is theirs now.", by=wellbeing.lead)


@pytest.mark.slow
def test_how_the_public_reads_a_member_is_put_right_but_not_past_the_monitoring_officer(send, clerk, monitoring):
    seat = making.member(send.body, Seat.COUNCILLOR, "Ada Lovelace")
    done(clerk, "membership", seat, "put-right", public_form="name")
    seat.refresh_from_db()
    assert seat.public_name == "Ada Lovelace"

    withheld = redaction_actions.withhold(subject=seat, ground=Withholding.Ground.PERSONAL, by=monitoring)
    assert "name is withheld from the public" in officers.text(
        clerk.post(address("membership", seat, "put-right"), {"public_form": "name"})
    )
    assert "name is withheld from the public" in officers.text(
        clerk.post(address("membership", seat, "put-right"), {"public_form": "post", "post_title": "Leader"})
    )
    refused(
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
    done(clerk, "membership", seat, "put-right", public_form="name")
    seat.refresh_from_db()
    assert seat.public_name == "Ada Lovelace"


def test_whether_a_member_votes_is_put_right_until_something_rests_on_it(send, clerk):
    seat = making.member(send.body, Seat.COUNCILLOR, "Ada Lovelace")
    done(clerk, "membership", seat, "vote", substitute="on")
    seat.refresh_from_db()
    assert (seat.voting, seat.substitute) == (False, True)
    done(clerk, "membership", seat, "vote", voting="on")
    seat.refresh_from_db()
    assert (seat.voting, seat.substitute) == (True, False)

    making.settle(send, making.record(send, making.item(send)))
    assert "End the membership and add a new one" in officers.text(clerk.post(address("membership", seat, "vote"), {}))


@pytest.mark.slow
def test_a_post_or_seat_of_the_wrong_person_is_given_to_another_at_once(send, clerk):
    """Until the end of the day they would read what is private, and act."""
    wrong, meant = making.person("Ada Lovelace"), making.person("Ada Lovelock")
    today = timezone.localdate()
    post = appointments.appoint(person=wrong, body=send.body, post=Post.CLERK, valid_from=today, by=making.BY)
    seat = appointments.seat_member(person=wrong, body=send.body, seat=Seat.NHS, valid_from=today, by=making.BY)
    for kind, held in (("appointment", post), ("membership", seat)):
        done(clerk, kind, held, "give", person=meant.pk)
        held.refresh_from_db()
        assert held.person == meant
    assert not permissions.holds(wrong, post=Post.CLERK, body=send.body, on=today)

    assert "You cannot appoint yourself" in officers.text(
        clerk.post(address("appointment", post, "give"), {"person": send.clerk.pk})
    )
    making.settle(send, making.record(send, making.item(send)))
    assert "other records now refer to" in officers.text(
        clerk.post(address("appointment", post, "give"), {"person": wrong.pk})
    )


@pytest.mark.slow
def test_terms_that_were_typed_wrong_are_put_right_until_something_rests_on_them(db):
    """On the evening on which the body meets under them for the first time."""
    forum = making.board("Forum", rule={"at_least": 7}, seats=(Seat.NHS, Seat.SCHOOL))
    clerk, typed_wrong = signed_in(forum.clerk, "Governance officer"), forum.body.terms.get()
    agenda_item = making.item(forum)
    making.attend(agenda_item, forum.clerk, *forum.members)

    shown = clerk.get(address("terms", typed_wrong, "put-right")).context["form"]
    said = {name: value for name in shown.fields if (value := shown[name].value()) not in (None, "", False)}
    done(clerk, "terms", typed_wrong, "put-right", **said | {"at_least": 2})

    assert making.settle(forum, making.record(forum, agenda_item)).quorum["met"]
    stands = officers.text(clerk.get(address("terms", typed_wrong, "put-right")))
    assert "decisions have been confirmed under them" in stands


@pytest.mark.slow
def test_a_review_is_set_begun_and_ended(send, wellbeing, edition, lead):
    making.decide(send, edition)
    making.decide(wellbeing, edition)

    done(lead, "edition", edition, "review", review_by=(timezone.localdate() + timedelta(days=300)).isoformat())
    done(lead, "edition", edition, "begin-review")

    edition.refresh_from_db()
    assert edition.under_review_since == timezone.localdate()

    next_one = (timezone.localdate() + timedelta(days=365)).isoformat()
    done(lead, "edition", edition, "end-review", reason="It serves as it is.", review_by=next_one)

    edition.refresh_from_db()
    assert (edition.under_review_since, edition.review_by.isoformat()) == (None, next_one)


@pytest.mark.slow
def test_what_takes_a_form_away_stops_what_is_sent_without_it(send, wellbeing, edition, clerk):
    making.decide(send, edition)
    making.decide(wellbeing, edition, effective_on=timezone.localdate() + timedelta(days=1))

    with making.clock(timezone.now() + timedelta(days=2)):
        sent = clerk.post(address("edition", edition, "into-force"))

    assert "Only the lead officer of the SEND Board" in officers.text(sent)
    edition.refresh_from_db()
    assert edition.state == EditionState.ADOPTED


def test_what_stands_in_the_way_stands_in_the_place_of_the_form(send, wellbeing):
    decision = making.record(send, making.item(send))
    stranger = signed_in(wellbeing.clerk, "Governance officer")

    page = officers.text(stranger.get(address("decision", decision, "publish")))

    assert "Only the clerk of the SEND Board can do this" in page


def test_what_was_typed_is_kept_when_it_is_refused(send, clerk):
    sent = clerk.post(
        address("body", send.body, "decide"),
        {
            "title": "The lease",
            "basis": "chairs_action",
            "outcome": Outcome.APPROVED,
            "wording": "Approved as it was put.",
            "decided_by": send.chair.pk,
            "decided_on": today(),
            "access": "open",
        },
    )

    assert sent.status_code == 422
    assert "Approved as it was put." in officers.text(sent)
    assert "Give the authority for this decision" in officers.text(sent)


def test_every_act_names_what_its_function_takes():
    for each in (act for kind in action_registry.ACTIONS.values() for act in kind.values()):
        assert each.subject in inspect.signature(each.run).parameters
        assert each.subject in inspect.signature(each.asks).parameters


def test_an_act_that_is_none_is_no_page(clerk, send):
    assert clerk.get(reverse("governance_admin:act", args=["body", send.body.pk, "delete"])).status_code == 404


def test_the_lead_officer_writes_down_what_the_body_changed_once_it_has_met(send, edition, submission, lead):
    def is_locked():
        writer = get_user_model().objects.get(pk=send.lead.user.pk)
        return Edition.objects.get(pk=edition.pk).page.specific.get_lock().for_user(writer)

    assert is_locked()
    agenda_item = making.item(send, submission)
    assert not is_locked()
    making.record(send, agenda_item)
    assert is_locked()

"""A decision between meetings that nobody made is struck out: both entries stay, and it is read nowhere as decided."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.integrations import decision_search
from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity, timeline
from governance.decisions.actions import confirm, delegated
from governance.documents import approval_status, text_diff
from governance.forward_plan import actions as forward_plan_actions
from governance.imports.actions import historic
from governance.ledger import chain
from governance.meetings.actions import agenda, papers, private_session, schedule, work_programme
from governance.models import Access, Basis, Condition, Decision, LegalKind, PlannedDecision, WorkItem
from governance.rules import effective_dates
from governance.rules.types import Formalities, Privacy
from governance.states import ConditionState, EditionState, Outcome, SubmissionState
from signpost.errors import error_codes
from tests.factories.governance import (
    BY,
    board,
    cabinet,
    clock,
    condition,
    decide,
    decide_between_meetings,
    draft,
    item,
    record,
    record_met,
    route,
    settle,
    submit,
    waiting,
    why_not_recorded,
    write,
)
from tests.governance.support import officers
from tests.governance.support.public_pages import read, text_at, where
from tests.governance.support.rejections import refused

MISTAKE = Outcome.ENTERED_BY_MISTAKE
WHY = "The chair decided on the accessibility plan."


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def decided(before, **changed):
    usual = {
        "body": before.body,
        "basis": Basis.CHAIRS_ACTION,
        "outcome": Outcome.APPROVED,
        "wording": "Approved.",
        "title": "Lease of the centre",
        "reasons": "It ends on Friday.",
        "decided_on": timezone.localdate(),
        "decided_by": before.chair,
        "clause": "Constitution, part 3",
        "by": before.clerk,
    }
    return decide_between_meetings(**usual | changed)


def struck_out(before, decision):
    return delegated.void_decision(replaces=decision, reason=WHY, by=before.clerk)


def corrected(before, decision):
    """The body says at a meeting that what was confirmed was entered by mistake."""
    said = {"kind": Decision.Kind.CORRECTION, "concerns": decision, "reasons": WHY, "alternatives": "None."}
    return settle(before, record(before, item(before), MISTAKE, **said))


@pytest.mark.slow
def test_of_what_nobody_decided_nobody_is_said_to_have_decided_it(client, send_board):
    first = settle(send_board, decided(send_board))
    assert "The chair decided this." in client.get(first.get_absolute_url()).content.decode()

    correction = corrected(send_board, first)

    for each in (first, correction):
        assert "decided this." not in client.get(each.get_absolute_url()).content.decode()


@pytest.mark.slow
@pytest.mark.parametrize("outcome", [Outcome.APPROVED, Outcome.REJECTED])
def test_its_text_waits_for_the_body_as_before_once_that_is_confirmed(send_board, wellbeing, edition, submission, outcome):
    mistake = struck_out(send_board, decided(send_board, submission=submission, outcome=outcome))

    submission.refresh_from_db()
    assert submission.state == SubmissionState.DECIDED
    settle(send_board, mistake)

    edition.refresh_from_db()
    assert (waiting(edition), edition.state) == (submission, EditionState.IN_GOVERNANCE)
    decide(send_board, edition)
    assert waiting(edition).body == wellbeing.body
    assert integrity.verify().is_whole


def test_its_recorder_says_so_and_who_is_said_to_have_decided_confirms_it(send_board, submission):
    decision = decided(send_board, submission=submission)

    refused("not_clerk", delegated.void_decision, replaces=decision, reason=WHY, by=send_board.lead)
    refused("reason_required", delegated.void_decision, replaces=decision, reason=" ", by=send_board.clerk)
    mistake = struck_out(send_board, decision)

    refused("confirmer_is_recorder", confirm.confirm_decision, decision=mistake, by=send_board.clerk)
    refused("decision_re_recorded", confirm.confirm_decision, decision=decision, by=send_board.chair)
    refused("already_void", delegated.void_decision, replaces=mistake, reason=WHY, by=send_board.clerk)
    settle(send_board, mistake)
    refused("decision_confirmed", delegated.void_decision, replaces=mistake, reason=WHY, by=send_board.clerk)


def test_who_wrote_the_text_does_not_confirm_it(send_board, wellbeing, route):
    text = draft(send_board, slug="2030", author=send_board.chair)

    mistake = struck_out(
        send_board, decided(send_board, submission=submit(text, route, send_board), basis=Basis.WRITTEN_PROCEDURE, decided_by=None)
    )

    assert "author_conflict" in error_codes(confirm.validate_confirmation(decision=mistake, by=send_board.chair))


def test_what_a_meeting_decided_or_its_chair_confirmed_is_not_struck_out(send_board):
    refused("decided_at_meeting", delegated.void_decision, replaces=record(send_board, item(send_board)), reason=WHY, by=send_board.clerk)
    refused("decision_confirmed", delegated.void_decision, replaces=settle(send_board, decided(send_board)), reason=WHY, by=send_board.clerk)


def test_everyone_reads_that_nobody_decided_it(client, send_board, submission):
    decision = decided(send_board, submission=submission)
    assert list(decision_search.documents_of([f"decision:{decision.pk}"]))

    mistake = settle(send_board, struck_out(send_board, decision))

    page = officers.text(client.get(decision.get_absolute_url(), follow=True))
    assert "SEND Board did not decide this: Strategy 2026" in page
    assert delegated.VOID_WORDING in page
    assert WHY in page
    assert "Chair’s action" not in page
    register = officers.text(client.get(f"/decisions/?year={timezone.localdate().year}"))
    assert "entered by mistake" in register
    assert "0 decisions" in register
    (told,) = client.get("/decisions.json").json()["decisions"]
    assert (told["id"], told["outcome"], told["adopted"]) == (mistake.pk, "entered_by_mistake", False)
    assert "fingerprint" not in told
    assert "entered_by_mistake" in client.get("/decisions.csv").content.decode()
    assert not list(decision_search.documents_of([f"decision:{decision.pk}", f"decision:{mistake.pk}"]))
    (line,) = timeline.sentences(timeline.entries(subject=f"decision:{mistake.pk}"))
    assert "voided a decision recorded in error" in line.sentence


def test_its_text_and_files_are_read_by_nobody_outside_any_more(client, send_board, submission):
    decision = decided(send_board, submission=submission)
    address = f"/decisions/{decision.pk}/text/"
    assert "Every child is heard." in officers.text(client.get(address))
    assert approval_status.is_readable(submission.pin)

    struck_out(send_board, decision)

    page = officers.text(client.get(address, follow=True))
    assert "No text was decided on" in page
    assert "Every child is heard." not in page
    assert not approval_status.is_readable(submission.pin)


class TestWhatWasSaidToBeDecidedInPrivate:
    """On the wrong text."""

    NAME = "Sam Jones at Elm School"
    PRIVACY = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")

    def decided(self, before, submission, **changed):
        safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}
        title = f"Placement of {self.NAME}"
        return decided(
            before, submission=submission, title=title, wording=f"{title}.", privacy=self.PRIVACY, **safe, **changed
        )

    @pytest.mark.slow
    def test_its_text_is_as_public_as_before_at_once(self, client, send_board, submission, edition):
        decision = self.decided(send_board, submission)
        assert not where(read(client), edition.title)

        struck_out(send_board, decision)

        said = read(client)
        assert edition.document.get_absolute_url() in where(said, f"On its route: {edition.title}")
        assert where(said, self.NAME) == []

    @pytest.mark.slow
    def test_its_text_is_as_public_as_before_when_the_minutes_say_so(
        self, client, send_board, wellbeing, submission, edition
    ):
        """It went on to the next body in private."""
        decision = settle(send_board, self.decided(send_board, submission))
        assert waiting(edition).access == Access.NOT_FOR_PUBLICATION

        corrected(send_board, decision)

        assert (waiting(edition).body, waiting(edition).access) == (send_board.body, Access.OPEN)
        said = read(client)
        assert edition.document.get_absolute_url() in where(said, f"On its route: {edition.title}")
        assert where(said, self.NAME) == []

    @pytest.mark.slow
    def test_its_text_is_as_public_as_before_though_the_next_body_has_listed_it(
        self, send_board, wellbeing, submission, edition
    ):
        decision = settle(send_board, self.decided(send_board, submission))
        item(wellbeing, waiting(edition), held=False)

        corrected(send_board, decision)

        assert (waiting(edition).body, waiting(edition).access) == (send_board.body, Access.OPEN)

    @pytest.mark.slow
    def test_its_text_is_as_public_as_before_though_a_committee_had_to_give_another_ground(self, send_board):
        committee = board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)
        edition = draft(send_board, slug="2030")
        decision = settle(send_board, self.decided(send_board, submit(edition, route(send_board, committee), send_board)))
        private_session.make_item_private(
            agenda_item=item(committee, waiting(edition), held=False),
            access=Access.EXEMPT,
            exempt_paragraph=1,
            public_title="A placement",
            closed_reason="It is about a child.",
            by=committee.clerk,
        )

        corrected(send_board, decision)

        assert (waiting(edition).body, waiting(edition).access) == (send_board.body, Access.OPEN)

    @pytest.mark.slow
    def test_what_is_on_an_agenda_in_private_by_now_is_opened_with_its_item(self, send_board, submission, edition):
        deferred = settle(send_board, self.decided(send_board, submission, outcome=Outcome.DEFERRED))
        listed = item(send_board, waiting(edition), held=False)
        assert listed.access == Access.NOT_FOR_PUBLICATION

        corrected(send_board, deferred)

        submission.refresh_from_db()
        assert submission.access == Access.NOT_FOR_PUBLICATION
        private_session.make_item_public(agenda_item=listed, reason="It was the wrong text.", by=send_board.clerk)
        submission.refresh_from_db()
        assert submission.access == Access.OPEN

    def test_a_text_that_something_else_closed_stays_private(self, send_board, submission, edition):
        deferred = settle(send_board, decided(send_board, submission=submission, outcome=Outcome.DEFERRED))
        private_session.make_item_private(
            agenda_item=item(send_board, waiting(edition), held=False),
            access=Access.NOT_FOR_PUBLICATION,
            public_title="A placement",
            closed_reason="It is about a child.",
            by=send_board.clerk,
        )

        corrected(send_board, deferred)

        submission.refresh_from_db()
        assert submission.access == Access.NOT_FOR_PUBLICATION

    @pytest.mark.slow
    @pytest.mark.parametrize("undo", [struck_out, lambda before, decision: corrected(before, settle(before, decision))])
    def test_to_open_its_text_opens_nothing_of_it(self, client, send_board, monitoring, route, tmp_path, undo):
        edition = draft(send_board, slug="2030")
        along = {"route": route, "privacy": self.PRIVACY, "public_title": "A plan"}
        submission = submit_actions.submit_edition(edition=edition, by=send_board.lead, **along)
        decision = self.decided(send_board, submission)
        undo(send_board, decision)
        assert "stays private" in " ".join(private_session.validate_make_decision_public(decision=decision, by=monitoring))
        assert edition.title not in text_at(client, edition.document.get_absolute_url())

        private_session.make_text_public(edition=edition, reason="It can be read now.", by=monitoring)

        said = read(client)
        assert where(said, f"On its route: {edition.title}")
        assert where(said, self.NAME) == []
        chain.export(tmp_path / "chain")
        assert self.NAME not in (tmp_path / "chain").read_text()

    @pytest.mark.slow
    def test_who_opens_its_text_reads_first_what_everyone_will_read_with_it(self, send_board, submission, edition):
        decision = self.decided(send_board, submission)
        clerk = officers.signed_in(send_board.clerk, role="Governance officer")

        for kind, about in (("edition", edition), ("decision", decision)):
            page = officers.text(clerk.get(reverse("governance_admin:act", args=[kind, about.pk, "open"])))
            assert f"“{decision.title}”" in page
            assert "say of that first that it was entered by mistake" in page


@pytest.mark.slow
def test_it_is_not_adopted_when_the_bodies_decide_later(client, send_board, wellbeing, submission, edition):
    mistake = settle(send_board, struck_out(send_board, decided(send_board, submission=submission)))

    decide(send_board, edition)
    decide(wellbeing, edition)

    assert edition.state == EditionState.IN_FORCE
    assert client.get(f"/decisions/{mistake.pk}.json").json()["adopted"] is False


def test_the_body_has_nothing_to_note_unless_it_was_decided_after_all(send_board):
    mistake = struck_out(send_board, decided(send_board))
    assert WorkItem.objects.get().state == WorkItem.State.DROPPED

    anew = decided(send_board, replaces=mistake)

    assert (WorkItem.objects.get().state, WorkItem.objects.get().decision) == (WorkItem.State.PLANNED, anew)


def test_off_the_next_agenda_it_returns_to_none(send_board):
    decision = decided(send_board)
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now() + timedelta(30), by=send_board.clerk)
    listed = work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=meeting, by=send_board.clerk)

    struck_out(send_board, decision)

    agenda.remove_item(agenda_item=listed, reason="Nobody decided it.", by=send_board.clerk)
    assert WorkItem.objects.get().state == WorkItem.State.DROPPED


@pytest.mark.slow
def test_on_an_agenda_that_is_out_it_reads_withdrawn(client, send_board):
    decision = decided(send_board)
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now() + timedelta(30), by=send_board.clerk)
    work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=meeting, by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    agendas = [f"/meetings/{meeting.pk}/", f"/meetings/{meeting.pk}/agenda/"]
    assert not any("Withdrawn" in officers.text(client.get(each)) for each in agendas)

    mistake = struck_out(send_board, decision)

    assert all("Withdrawn" in officers.text(client.get(each)) for each in agendas)
    schedule.cancel_meeting(meeting=meeting, reason="Snow.", by=send_board.clerk)
    assert schedule.outstanding_items(meeting) == []

    decided(send_board, replaces=mistake)

    assert schedule.outstanding_items(meeting)


def test_its_conditions_are_owed_by_nobody(send_board):
    decision = decided(send_board, outcome=Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition()])

    struck_out(send_board, decision)

    assert decision.conditions.get().state == ConditionState.LAPSED


@pytest.mark.slow
@pytest.mark.parametrize("strike", [struck_out, lambda before, decision: corrected(before, settle(before, decision))])
def test_a_key_decision_is_still_to_be_taken_and_its_notice_stands(db, strike):
    executive = cabinet()
    today = timezone.localdate()
    with clock(timezone.now() - timedelta(days=40)):
        entry = forward_plan_actions.plan_decision(
            body=executive.body, title="The lease", decide_from=today, is_key=True, by=executive.clerk
        )
        entry = forward_plan_actions.give_notice(planned=entry, by=executive.clerk)
    formal = Formalities(is_key=True, planned=entry)
    officer = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
    decision = decided(executive, formalities=formal, **officer)

    strike(executive, decision)

    entry = PlannedDecision.objects.get()
    assert entry.state == PlannedDecision.State.PLANNED
    formal = Formalities(is_key=True, planned=entry)
    assert decided(executive, formalities=formal, title="The lease itself", **officer)


class TestOnceItWasConfirmed:
    def test_the_body_corrects_its_minutes_and_the_text_waits_for_it_again(self, client, send_board, edition, submission):
        decision = settle(send_board, decided(send_board, submission=submission))

        correction = corrected(send_board, decision)

        assert waiting(edition).body == send_board.body
        assert "the minutes corrected: entered by mistake" in officers.text(client.get("/decisions/"))
        assert correction not in Decision.objects.made()
        assert decision not in Decision.objects.made()

    @pytest.mark.slow
    def test_what_was_decided_since_is_not_asked_again(self, send_board, wellbeing, edition, submission):
        deferred = settle(send_board, decided(send_board, submission=submission, outcome=Outcome.DEFERRED))
        decide(send_board, edition)

        corrected(send_board, deferred)

        assert waiting(edition).body == wellbeing.body

    @pytest.mark.slow
    def test_no_text_is_compared_with_one_on_which_nobody_decided(self, send_board, route, edition, submission):
        decision = settle(send_board, decided(send_board, submission=submission, outcome=Outcome.REFERRED_BACK))
        write(edition, "Every child is heard now.", author=send_board.lead)
        edition.refresh_from_db()
        pin = submit(edition, route, send_board).pin
        assert text_diff.since_own_decision(send_board.body, pin)

        corrected(send_board, decision)

        assert text_diff.since_own_decision(send_board.body, pin) is None

    @pytest.mark.slow
    def test_nobody_waits_for_its_notice_or_its_effect(self, client, db):
        executive = cabinet()
        officer = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
        decision = settle(executive, decided(executive, decided_on=timezone.localdate() - timedelta(days=3), **officer))
        assert effective_dates.unpublished_decisions([executive.body]) == [decision]

        correction = corrected(executive, decision)

        assert effective_dates.unpublished_decisions([executive.body]) == []
        assert "effect" not in str(client.get(f"/decisions/{correction.pk}.json").json()["notice"])

    def test_what_hangs_on_a_decision_takes_it_along_from_no_list(self, send_board):
        owed = [condition(discharging=Condition.Discharging.CHAIR)]
        approval = settle(send_board, decided(send_board, outcome=Outcome.APPROVED_WITH_CONDITIONS, conditions=owed))
        found = record_met(send_board, approval.conditions.get())

        corrected(send_board, settle(send_board, found))

        assert set(Decision.objects.made()) == {approval}

    @pytest.mark.slow
    @pytest.mark.parametrize("kind", [Decision.Kind.CORRECTION, Decision.Kind.RESCISSION])
    def test_there_is_nothing_to_correct_or_rescind_in_what_says_that_nobody_decided(self, send_board, kind):
        mistake = settle(send_board, struck_out(send_board, decided(send_board)))
        listed = item(send_board)

        found = why_not_recorded(agenda_item=listed, by=send_board.clerk, kind=kind, concerns=mistake, reasons=WHY)

        assert "already_void" in error_codes(found)
        clerk = officers.signed_in(send_board.clerk, role="Governance officer")
        page = officers.text(clerk.get(reverse("governance_admin:meeting", args=[listed.meeting_id])))
        assert "being rescinded, corrected or reconsidered" not in page

    def test_of_what_a_meeting_decided_nobody_says_it(self, send_board):
        first = settle(send_board, record(send_board, item(send_board)))
        said = {"outcome": MISTAKE, "reasons": WHY}
        listed = item(send_board)

        for about in ({}, {"kind": Decision.Kind.CORRECTION, "concerns": first}):
            found = why_not_recorded(agenda_item=listed, by=send_board.clerk, **said, **about)
            assert "cannot_void" in error_codes(found)


def test_no_source_says_it(send_board):
    refused(
        "outcome_unknown",
        historic.record_imported_decision,
        body=send_board.body,
        outcome=MISTAKE,
        title="The lease",
        source="Minutes",
        by=BY,
    )


def test_it_is_struck_out_on_its_page(send_board):
    decision = decided(send_board)
    clerk = officers.signed_in(send_board.clerk, role="Governance officer")
    address = reverse("governance_admin:act", args=["decision", decision.pk, "strike-out"])
    there = reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])
    assert address in officers.text(clerk.get(there))

    assert "This field is required" in officers.text(clerk.post(address, {"reason": " "}))
    clerk.post(address, {"reason": WHY})

    assert Decision.objects.get(replaces=decision).reasons == WHY
    after = officers.text(clerk.get(there))
    assert address not in after
    assert ">entered in error</a>. The later entry replaces it." in after


@pytest.mark.slow
def test_a_meeting_is_offered_it_where_something_was_decided_between_meetings(send_board):
    clerk = officers.signed_in(send_board.clerk, role="Governance officer")
    listed = item(send_board)
    there = reverse("governance_admin:meeting", args=[listed.meeting_id])
    assert "entered_by_mistake" not in officers.text(clerk.get(there))

    settle(send_board, decided(send_board))

    assert "entered_by_mistake" in officers.text(clerk.get(there))

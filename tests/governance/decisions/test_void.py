"""Voiding a decision between meetings that was recorded in error. Both records stay, and neither counts."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.integrations import decision_search
from governance.approvals.actions import historic
from governance.approvals.actions import submit as submit_actions
from governance.audit import integrity, timeline
from governance.core.ledger import chain
from governance.decisions.actions import confirm, delegated
from governance.documents import approval_status, text_diff
from governance.meetings.actions import (
    agenda,
    papers,
    private_session,
    schedule,
    status,
    unfinished_business,
    work_programme,
)
from governance.meetings.forward_plan import actions as forward_plan_actions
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
    draft,
    item,
    pending_submission,
    record,
    record_discharge,
    recording_errors,
    route,
    settle,
    submit,
    write,
)
from tests.governance.decisions.support import VOID_REASON, decision_form, record_chairs_action
from tests.governance.support import officers
from tests.governance.support.public_pages import crawl, history_url, text_at, urls_containing
from tests.governance.support.rejections import assert_rejected

MISTAKE = Outcome.ENTERED_BY_MISTAKE


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def void(for_board, decision):
    return delegated.void_decision(replaces=decision, reason=VOID_REASON, by=for_board.clerk)


def void_by_correction(deciding_board, decision):
    """Correct a confirmed decision, at a meeting, to "entered by mistake"."""
    kwargs = {"kind": Decision.Kind.CORRECTION, "concerns": decision, "reasons": VOID_REASON, "alternatives": "None."}
    return settle(deciding_board, record(deciding_board, item(deciding_board), MISTAKE, **kwargs))


def test_voided_decision_names_no_decision_maker(client, send_board):
    first = settle(send_board, record_chairs_action(send_board))
    assert "The chair decided this." in client.get(first.get_absolute_url()).content.decode()

    correction = void_by_correction(send_board, first)

    for each in (first, correction):
        assert "decided this." not in client.get(each.get_absolute_url()).content.decode()


@pytest.mark.parametrize("outcome", [Outcome.APPROVED, Outcome.REJECTED])
def test_submission_reopens_when_void_is_confirmed(send_board, wellbeing, edition, submission, outcome):
    mistake = void(send_board, record_chairs_action(send_board, submission=submission, outcome=outcome))

    submission.refresh_from_db()
    assert submission.state == SubmissionState.DECIDED
    settle(send_board, mistake)

    edition.refresh_from_db()
    assert (pending_submission(edition), edition.state) == (submission, EditionState.IN_GOVERNANCE)
    decide(send_board, edition)
    assert pending_submission(edition).body == wellbeing.body
    assert integrity.verify().is_whole


def test_recorder_voids_and_decision_maker_confirms(send_board, submission):
    decision = record_chairs_action(send_board, submission=submission)

    assert_rejected("not_clerk", delegated.void_decision, replaces=decision, reason=VOID_REASON, by=send_board.lead)
    assert_rejected("reason_required", delegated.void_decision, replaces=decision, reason=" ", by=send_board.clerk)
    mistake = void(send_board, decision)

    assert_rejected("confirmer_is_recorder", confirm.confirm_decision, decision=mistake, by=send_board.clerk)
    assert_rejected("decision_re_recorded", confirm.confirm_decision, decision=decision, by=send_board.chair)
    assert_rejected("already_void", delegated.void_decision, replaces=mistake, reason=VOID_REASON, by=send_board.clerk)
    settle(send_board, mistake)
    assert_rejected(
        "decision_confirmed", delegated.void_decision, replaces=mistake, reason=VOID_REASON, by=send_board.clerk
    )


def test_author_cannot_confirm_void(send_board, wellbeing, route):
    text = draft(send_board, slug="2030", author=send_board.chair)

    mistake = void(
        send_board,
        record_chairs_action(
            send_board, submission=submit(text, route, send_board), basis=Basis.WRITTEN_PROCEDURE, decided_by=None
        ),
    )

    assert "author_conflict" in error_codes(confirm.validate_confirmation(decision=mistake, by=send_board.chair))


def test_meeting_or_confirmed_decision_cannot_be_voided(send_board):
    assert_rejected(
        "decided_at_meeting",
        delegated.void_decision,
        replaces=record(send_board, item(send_board)),
        reason=VOID_REASON,
        by=send_board.clerk,
    )
    assert_rejected(
        "decision_confirmed",
        delegated.void_decision,
        replaces=settle(send_board, record_chairs_action(send_board)),
        reason=VOID_REASON,
        by=send_board.clerk,
    )


def test_public_outputs_show_decision_as_void(client, send_board, submission):
    decision = record_chairs_action(send_board, submission=submission)
    assert list(decision_search.build_public_documents([decision.pk]))

    mistake = settle(send_board, void(send_board, decision))

    page = officers.text(client.get(decision.get_absolute_url(), follow=True))
    assert "Strategy 2026: not decided by the SEND Board" in page
    assert delegated.VOID_WORDING in page
    assert VOID_REASON in page
    assert Basis.CHAIRS_ACTION.label not in page
    register = officers.text(client.get(f"/decisions/?year={timezone.localdate().year}"))
    assert "entered by mistake" in register
    assert "0 decisions" in register
    (record_data,) = client.get("/decisions.json").json()["decisions"]
    assert (record_data["id"], record_data["outcome"], record_data["adopted"]) == (
        mistake.pk,
        "entered_by_mistake",
        False,
    )
    assert "fingerprint" not in record_data
    assert "entered_by_mistake" in client.get("/decisions.csv").content.decode()
    assert not list(decision_search.build_public_documents([decision.pk, mistake.pk]))
    (line,) = timeline.sentences(timeline.entries(subject=f"decision:{mistake.pk}"))
    assert "voided a decision recorded in error" in line.sentence


def test_snapshot_is_no_longer_public(client, send_board, submission):
    decision = record_chairs_action(send_board, submission=submission)
    url = f"/decisions/{decision.pk}/text/"
    assert "Every child is heard." in officers.text(client.get(url))
    assert approval_status.is_readable(submission.pin)

    void(send_board, decision)

    page = officers.text(client.get(url, follow=True))
    assert "No document was decided on" in page
    assert "Every child is heard." not in page
    assert not approval_status.is_readable(submission.pin)


class TestVoidingPrivateDecision:
    """The private decision was recorded against the wrong text."""

    NAME = "Sam Jones at Elm School"
    PRIVACY = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="It is about a child.")

    def decided(self, deciding_board, submission, **changed):
        safe = {"public_title": "A placement", "public_wording": "A placement was agreed."}
        title = f"Placement of {self.NAME}"
        return record_chairs_action(
            deciding_board,
            submission=submission,
            title=title,
            wording=f"{title}.",
            privacy=self.PRIVACY,
            **safe,
            **changed,
        )

    @pytest.mark.release
    def test_text_visibility_is_restored_immediately(self, client, send_board, submission, edition):
        decision = self.decided(send_board, submission)
        assert not urls_containing(crawl(client), edition.title)

        void(send_board, decision)

        pages = crawl(client)
        assert history_url(edition) in urls_containing(pages, f"Awaiting approval: {edition.title}")
        assert urls_containing(pages, self.NAME) == []

    @pytest.mark.release
    def test_text_visibility_is_restored_by_correction(self, client, send_board, wellbeing, submission, edition):
        """The text had advanced to the next body in private."""
        decision = settle(send_board, self.decided(send_board, submission))
        assert pending_submission(edition).access == Access.NOT_FOR_PUBLICATION

        void_by_correction(send_board, decision)

        assert (pending_submission(edition).body, pending_submission(edition).access) == (send_board.body, Access.OPEN)
        pages = crawl(client)
        assert history_url(edition) in urls_containing(pages, f"Awaiting approval: {edition.title}")
        assert urls_containing(pages, self.NAME) == []

    def test_text_visibility_is_restored_when_on_next_agenda(self, send_board, wellbeing, submission, edition):
        decision = settle(send_board, self.decided(send_board, submission))
        item(wellbeing, pending_submission(edition), held=False)

        void_by_correction(send_board, decision)

        assert (pending_submission(edition).body, pending_submission(edition).access) == (send_board.body, Access.OPEN)

    def test_text_visibility_is_restored_despite_different_ground(self, send_board):
        committee = board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)
        edition = draft(send_board, slug="2030")
        decision = settle(
            send_board, self.decided(send_board, submit(edition, route(send_board, committee), send_board))
        )
        private_session.make_item_private(
            agenda_item=item(committee, pending_submission(edition), held=False),
            access=Access.EXEMPT,
            exempt_paragraph=1,
            public_title="A placement",
            closed_reason="It is about a child.",
            by=committee.clerk,
        )

        void_by_correction(send_board, decision)

        assert (pending_submission(edition).body, pending_submission(edition).access) == (send_board.body, Access.OPEN)

    def test_text_on_private_agenda_item_stays_private_until_item_is_public(self, send_board, submission, edition):
        deferred = settle(send_board, self.decided(send_board, submission, outcome=Outcome.DEFERRED))
        listed = item(send_board, pending_submission(edition), held=False)
        assert listed.access == Access.NOT_FOR_PUBLICATION

        void_by_correction(send_board, deferred)

        submission.refresh_from_db()
        assert submission.access == Access.NOT_FOR_PUBLICATION
        private_session.make_item_public(agenda_item=listed, reason="It was the wrong text.", by=send_board.clerk)
        submission.refresh_from_db()
        assert submission.access == Access.OPEN

    def test_text_made_private_separately_stays_private(self, send_board, submission, edition):
        deferred = settle(send_board, record_chairs_action(send_board, submission=submission, outcome=Outcome.DEFERRED))
        private_session.make_item_private(
            agenda_item=item(send_board, pending_submission(edition), held=False),
            access=Access.NOT_FOR_PUBLICATION,
            public_title="A placement",
            closed_reason="It is about a child.",
            by=send_board.clerk,
        )

        void_by_correction(send_board, deferred)

        submission.refresh_from_db()
        assert submission.access == Access.NOT_FOR_PUBLICATION

    @pytest.mark.release
    @pytest.mark.parametrize(
        "undo",
        [void, lambda deciding_board, decision: void_by_correction(deciding_board, settle(deciding_board, decision))],
    )
    def test_making_text_public_keeps_voided_decision_private(
        self, client, send_board, monitoring, route, tmp_path, undo
    ):
        edition = draft(send_board, slug="2030")
        options = {"route": route, "privacy": self.PRIVACY, "public_title": "A plan"}
        submission = submit_actions.submit_edition(edition=edition, by=send_board.lead, **options)
        decision = self.decided(send_board, submission)
        undo(send_board, decision)
        assert "decision_superseded" in error_codes(
            private_session.validate_make_decision_public(decision=decision, by=monitoring)
        )
        assert edition.title not in text_at(client, edition.document.get_absolute_url())
        assert edition.title not in text_at(client, history_url(edition))

        private_session.make_text_public(edition=edition, reason="It can be read now.", by=monitoring)

        pages = crawl(client)
        assert urls_containing(pages, f"Awaiting approval: {edition.title}")
        assert urls_containing(pages, self.NAME) == []
        chain.export(tmp_path / "chain")
        assert self.NAME not in (tmp_path / "chain").read_text()

    def test_make_public_form_lists_affected_decisions(self, send_board, submission, edition):
        decision = self.decided(send_board, submission)
        clerk = officers.signed_in(send_board.clerk, role="Governance officer")

        for kind, about in (("edition", edition), ("decision", decision)):
            page = officers.text(clerk.get(reverse("governance_admin:act", args=[kind, about.pk, "make-public"])))
            assert f"“{decision.title}”" in page
            assert "mark it as entered in error first" in page


def test_voided_decision_is_not_marked_adopted_later(client, send_board, wellbeing, submission, edition):
    mistake = settle(send_board, void(send_board, record_chairs_action(send_board, submission=submission)))

    decide(send_board, edition)
    decide(wellbeing, edition)

    assert edition.state == EditionState.IN_FORCE
    assert client.get(f"/decisions/{mistake.pk}.json").json()["adopted"] is False


def test_noting_item_is_dropped_until_rerecorded(send_board):
    mistake = void(send_board, record_chairs_action(send_board))
    assert WorkItem.objects.get().state == WorkItem.State.DROPPED

    replacement = record_chairs_action(send_board, replaces=mistake)

    assert (WorkItem.objects.get().state, WorkItem.objects.get().decision) == (WorkItem.State.PLANNED, replacement)


def test_noting_item_removed_from_agenda_is_dropped(send_board):
    decision = record_chairs_action(send_board)
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(30), by=send_board.clerk
    )
    listed = work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=meeting, by=send_board.clerk)

    void(send_board, decision)

    agenda.remove_item(agenda_item=listed, reason="Nobody decided it.", by=send_board.clerk)
    assert WorkItem.objects.get().state == WorkItem.State.DROPPED


def test_noting_item_on_published_agenda_shows_withdrawn(client, send_board):
    decision = record_chairs_action(send_board)
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(30), by=send_board.clerk
    )
    work_programme.add_to_agenda(work_item=WorkItem.objects.get(), meeting=meeting, by=send_board.clerk)
    papers.publish_papers(meeting=meeting, by=send_board.clerk)
    agendas = [f"/meetings/{meeting.pk}/", f"/meetings/{meeting.pk}/agenda/"]
    assert not any("withdrawn" in officers.text(client.get(each)).lower() for each in agendas)

    mistake = void(send_board, decision)

    assert all("withdrawn" in officers.text(client.get(each)).lower() for each in agendas)
    status.cancel_meeting(meeting=meeting, reason="Snow.", by=send_board.clerk)
    assert unfinished_business.outstanding_items(meeting) == []

    record_chairs_action(send_board, replaces=mistake)

    assert unfinished_business.outstanding_items(meeting)


def test_conditions_lapse(send_board):
    decision = record_chairs_action(send_board, outcome=Outcome.APPROVED_WITH_CONDITIONS, conditions=[condition()])

    void(send_board, decision)

    assert decision.conditions.get().state == ConditionState.LAPSED


@pytest.mark.parametrize(
    "strike",
    [void, lambda deciding_board, decision: void_by_correction(deciding_board, settle(deciding_board, decision))],
)
def test_forward_plan_entry_is_reopened(db, strike):
    executive = cabinet()
    today = timezone.localdate()
    with clock(timezone.now() - timedelta(days=40)):
        entry = forward_plan_actions.plan_decision(
            body=executive.body, title="The lease", decide_from=today, is_key=True, by=executive.clerk
        )
        entry = forward_plan_actions.give_notice(planned=entry, by=executive.clerk)
    formal = Formalities(is_key=True, planned=entry)
    officer = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
    decision = record_chairs_action(executive, formalities=formal, **officer)

    strike(executive, decision)

    entry = PlannedDecision.objects.get()
    assert entry.state == PlannedDecision.State.PLANNED
    formal = Formalities(is_key=True, planned=entry)
    assert record_chairs_action(executive, formalities=formal, title="The lease itself", **officer)


class TestAfterConfirmation:
    def test_correction_returns_text_to_body(self, client, send_board, edition, submission):
        decision = settle(send_board, record_chairs_action(send_board, submission=submission))

        correction = void_by_correction(send_board, decision)

        assert pending_submission(edition).body == send_board.body
        assert f"entered by mistake, {decision.date_text}. Corrected on" in officers.text(client.get("/decisions/"))
        assert correction not in Decision.records.exclude_voided()
        assert decision not in Decision.records.exclude_voided()

    def test_later_decision_is_unaffected(self, send_board, wellbeing, edition, submission):
        deferred = settle(send_board, record_chairs_action(send_board, submission=submission, outcome=Outcome.DEFERRED))
        decide(send_board, edition)

        void_by_correction(send_board, deferred)

        assert pending_submission(edition).body == wellbeing.body

    def test_voided_decision_is_not_a_diff_baseline(self, send_board, route, edition, submission):
        decision = settle(
            send_board, record_chairs_action(send_board, submission=submission, outcome=Outcome.REFERRED_BACK)
        )
        write(edition, "Every child is heard now.", author=send_board.lead)
        edition.refresh_from_db()
        pin = submit(edition, route, send_board).pin
        assert text_diff.since_own_decision(send_board.body, pin)

        void_by_correction(send_board, decision)

        assert text_diff.since_own_decision(send_board.body, pin) is None

    def test_no_notice_or_effective_date_is_pending(self, client, db):
        executive = cabinet()
        officer = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
        decision = settle(
            executive, record_chairs_action(executive, decided_on=timezone.localdate() - timedelta(days=3), **officer)
        )
        assert effective_dates.unpublished_decisions([executive.body]) == [decision]

        correction = void_by_correction(executive, decision)

        assert effective_dates.unpublished_decisions([executive.body]) == []
        assert "effect" not in str(client.get(f"/decisions/{correction.pk}.json").json()["notice"])

    def test_voiding_discharge_keeps_original_decision(self, send_board):
        new_conditions = [condition(discharging=Condition.Discharging.CHAIR)]
        approval = settle(
            send_board,
            record_chairs_action(send_board, outcome=Outcome.APPROVED_WITH_CONDITIONS, conditions=new_conditions),
        )
        discharge = record_discharge(send_board, approval.conditions.get())

        void_by_correction(send_board, settle(send_board, discharge))

        assert set(Decision.records.exclude_voided()) == {approval}

    @pytest.mark.parametrize("kind", [Decision.Kind.CORRECTION, Decision.Kind.RESCISSION])
    def test_void_cannot_be_corrected_or_rescinded(self, send_board, kind):
        mistake = settle(send_board, void(send_board, record_chairs_action(send_board)))
        valid = settle(send_board, record_chairs_action(send_board))
        listed = item(send_board)

        errors = recording_errors(
            agenda_item=listed, by=send_board.clerk, kind=kind, concerns=mistake, reasons=VOID_REASON
        )

        assert "already_void" in error_codes(errors)
        assert list(decision_form(listed).fields["concerns"].queryset) == [valid]

    def test_meeting_decision_cannot_be_voided(self, send_board):
        first = settle(send_board, record(send_board, item(send_board)))
        kwargs = {"outcome": MISTAKE, "reasons": VOID_REASON}
        listed = item(send_board)

        for about in ({}, {"kind": Decision.Kind.CORRECTION, "concerns": first}):
            errors = recording_errors(agenda_item=listed, by=send_board.clerk, **kwargs, **about)
            assert "cannot_void" in error_codes(errors)


def test_imported_decision_cannot_be_void(send_board):
    assert_rejected(
        "outcome_unknown",
        historic.record_imported_decision,
        body=send_board.body,
        outcome=MISTAKE,
        title="The lease",
        source="Minutes",
        by=BY,
    )

"""Decisions between meetings: who may take them, on what authority, and reporting them to the body."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from governance.audit import integrity
from governance.bodies.actions import appointments, memberships
from governance.core.ledger import visibility
from governance.decisions import mandates
from governance.decisions.actions import confirm
from governance.decisions.admin.forms import BetweenMeetingsForm
from governance.meetings.actions import private_session, schedule
from governance.models import (
    Access,
    AgendaItem,
    Basis,
    Decision,
    LedgerEntry,
    LegalKind,
    Membership,
    Post,
    Seat,
    WorkItem,
)
from governance.rules.types import Mandate, Privacy, Votes
from governance.states import EditionState, Outcome, SubmissionState
from signpost.dates import format_date
from signpost.errors import error_codes
from tests.factories.governance import (
    BY,
    LONG_AGO,
    board,
    cabinet,
    condition,
    decide_between_meetings,
    item,
    member,
    pending_submission,
    person,
    record,
    record_decision,
    recording_errors,
    settle,
)
from tests.governance.support import officers
from tests.governance.support.rejections import assert_rejected
from tests.properties import examples

CLAUSE = "Constitution, part 3, paragraph 12"


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def make_officer(for_board, name):
    officer = person(name)
    appointments.appoint(person=officer, body=for_board.body, post=Post.SCRUTINY_OFFICER, valid_from=LONG_AGO, by=BY)
    return officer


@pytest.fixture
def every_kind(db):
    return [board(f"Of kind {kind.label}", kind=kind) for kind in LegalKind]


def decision_kwargs(for_board, **changed):
    defaults = {
        "body": for_board.body,
        "basis": Basis.CHAIRS_ACTION,
        "outcome": Outcome.APPROVED,
        "wording": "Approved: the lease is renewed.",
        "title": "Lease of the centre",
        "reasons": "It ends on Friday.",
        "decided_on": timezone.localdate(),
        "decided_by": for_board.chair,
        "clause": CLAUSE,
        "by": for_board.clerk,
    }
    return defaults | changed


def record_delegated(deciding_board, **changed):
    return decide_between_meetings(**decision_kwargs(deciding_board, **changed))


def test_chairs_action_is_recorded_with_its_authority(send_board):
    decision = record_delegated(send_board)

    assert (decision.basis, decision.decided_by, decision.authority) == (Basis.CHAIRS_ACTION, send_board.chair, CLAUSE)
    assert decision.agenda_item is None
    assert decision.quorum["sentences"] == ["It was decided outside a meeting, so no quorum applies."]


def named_councillor_kwargs(deciding_board):
    seat = memberships.seat_member(
        person=person("Ada Okafor"),
        body=deciding_board.body,
        seat=Seat.COUNCILLOR,
        public_form=Membership.PublicForm.NAME,
        valid_from=LONG_AGO,
        by=BY,
    )
    return {"basis": Basis.INDIVIDUAL_EXECUTIVE, "decided_by": seat.person}


@pytest.mark.parametrize(
    ("kind", "who_decides", "read"),
    [
        (LegalKind.EXECUTIVE, named_councillor_kwargs, "Ada Okafor decided this."),
        (
            LegalKind.EXECUTIVE,
            lambda deciding_board: {"basis": Basis.DELEGATED, "decided_by": deciding_board.lead},
            "The lead officer",
        ),
        (LegalKind.PARTNERSHIP, lambda deciding_board: {"decided_by": deciding_board.chair}, "The chair decided this."),
    ],
)
def test_decision_maker_is_named_only_if_seat_is_public_by_name(client, db, kind, who_decides, read):
    deciding_board = board("Cabinet", kind=kind)
    decision = settle(
        deciding_board, record_delegated(deciding_board, alternatives="None.", **who_decides(deciding_board))
    )

    page = client.get(decision.get_absolute_url()).content.decode()

    assert read in page
    assert read.startswith(client.get(f"{decision.get_absolute_url()[:-1]}.json").json()["decided_by"])
    assert deciding_board.lead.name not in page


def test_decision_is_listed_for_noting_at_next_meeting(send_board):
    meeting = schedule.schedule_meeting(
        body=send_board.body, starts_at=timezone.now() + timedelta(days=20), by=send_board.clerk
    )

    record_delegated(send_board)

    work = WorkItem.objects.get(body=send_board.body)
    assert (work.meeting, work.purpose) == (meeting, AgendaItem.Purpose.NOTE)
    assert "Lease of the centre" in work.title


def test_noting_item_waits_if_no_meeting_is_scheduled(send_board):
    record_delegated(send_board)

    assert WorkItem.objects.get(body=send_board.body).meeting is None


def test_rerecorded_decision_is_listed_once(send_board):
    record_delegated(send_board, replaces=record_delegated(send_board))

    assert WorkItem.objects.count() == 1


def test_authority_is_a_clause_or_a_confirmed_resolution(send_board):
    delegation = record(send_board, item(send_board), delegates=Basis.CHAIRS_ACTION)
    resting = {"clause": "", "authorised_by": delegation}

    assert_rejected("authority_required", decide_between_meetings, **decision_kwargs(send_board, clause=" "))
    assert_rejected("delegation_not_in_effect", decide_between_meetings, **decision_kwargs(send_board, **resting))
    settle(send_board, delegation)
    assert_rejected("two_authorities", decide_between_meetings, **decision_kwargs(send_board, authorised_by=delegation))
    assert record_delegated(send_board, **resting).authorised_by == delegation


class TestDelegatingResolution:
    def kwargs_under(self, send, delegation, **changed):
        return decision_kwargs(send, clause="", authorised_by=delegation, **changed)

    def test_must_be_from_same_body(self, send_board, wellbeing):
        delegation = settle(wellbeing, record(wellbeing, item(wellbeing), delegates=Basis.CHAIRS_ACTION))

        assert_rejected(
            "delegation_by_other_body",
            decide_between_meetings,
            **self.kwargs_under(send_board, delegation),
        )

    @pytest.mark.parametrize("outcome", [Outcome.REJECTED, Outcome.NOTED, Outcome.DEFERRED])
    def test_must_be_approved(self, send_board, outcome):
        delegation = settle(send_board, record(send_board, item(send_board), outcome))

        assert_rejected("delegation_not_approved", decide_between_meetings, **self.kwargs_under(send_board, delegation))

    def test_delegation_fields_are_validated(self, client, send_board):
        listed = item(send_board)
        power = {"delegates": Basis.CHAIRS_ACTION}
        yesterday = timezone.localdate() - timedelta(days=1)
        until = timezone.localdate() + timedelta(days=40)

        assert_rejected("outcome_cannot_delegate", lambda: record(send_board, listed, Outcome.REJECTED, **power))
        assert_rejected(
            "delegation_ends_too_early", lambda: record(send_board, listed, delegates_until=yesterday, **power)
        )
        assert_rejected("delegation_missing", lambda: record(send_board, listed, delegates_until=until))
        decision = record(send_board, listed, delegates_until=until, **power)

        page = client.get(decision.get_absolute_url()).content.decode()
        assert f"(chair’s action between meetings), until {format_date(until)}." in page

    def test_must_delegate_a_power(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board)))

        assert_rejected("no_delegation", decide_between_meetings, **self.kwargs_under(send_board, delegation))

    def test_must_match_basis(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board), delegates=Basis.DELEGATED))

        assert_rejected(
            "delegation_for_other_basis",
            decide_between_meetings,
            **self.kwargs_under(send_board, delegation),
        )

    def test_decision_before_delegation_is_rejected(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board), delegates=Basis.CHAIRS_ACTION))
        the_day_before = delegation.decided_on - timedelta(days=1)

        assert_rejected(
            "delegation_not_started",
            decide_between_meetings,
            **self.kwargs_under(send_board, delegation, decided_on=the_day_before),
        )

    def test_decision_after_expiry_is_rejected(self, send_board):
        until = timezone.localdate() - timedelta(days=2)
        delegation = settle(
            send_board,
            record(send_board, item(send_board, days_ago=9), delegates=Basis.CHAIRS_ACTION, delegates_until=until),
        )

        assert_rejected("delegation_expired", decide_between_meetings, **self.kwargs_under(send_board, delegation))
        assert record_delegated(send_board, clause="", authorised_by=delegation, decided_on=until)

    def test_decision_after_rescission_is_rejected(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board), delegates=Basis.CHAIRS_ACTION))
        rescission = {"kind": Decision.Kind.RESCISSION, "concerns": delegation, "reasons": "Not wanted."}
        settle(send_board, record(send_board, item(send_board), **rescission))

        assert_rejected(
            "delegation_not_in_effect", decide_between_meetings, **self.kwargs_under(send_board, delegation)
        )

    def test_decision_before_rescission_can_be_recorded(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board, days_ago=9), delegates=Basis.CHAIRS_ACTION))
        rescission = {"kind": Decision.Kind.RESCISSION, "concerns": delegation, "reasons": "Not wanted."}
        settle(send_board, record(send_board, item(send_board), **rescission))
        meanwhile = timezone.localdate() - timedelta(days=3)

        offered = BetweenMeetingsForm(about=send_board.body).fields["authorised_by"].queryset

        assert delegation in offered
        assert record_delegated(send_board, clause="", authorised_by=delegation, decided_on=meanwhile)


def test_decision_maker_confirms(send_board):
    officer = make_officer(send_board, "Director of Education")
    decision = record_delegated(send_board, basis=Basis.DELEGATED, decided_by=officer)

    assert_rejected("not_decision_maker_or_chair", confirm.confirm_decision, decision=decision, by=send_board.lead)
    assert confirm.confirm_decision(decision=decision, by=officer)


def test_recorder_cannot_be_decision_maker(send_board):
    assert_rejected(
        "recorder_is_decision_maker",
        decide_between_meetings,
        **decision_kwargs(send_board, basis=Basis.DELEGATED, decided_by=send_board.clerk),
    )


def test_only_an_officer_of_the_body_decides_under_delegated_powers(send_board, wellbeing):
    for nobody in (person("A stranger"), wellbeing.lead, send_board.chair):
        assert_rejected(
            "decision_maker_not_officer",
            decide_between_meetings,
            **decision_kwargs(send_board, basis=Basis.DELEGATED, decided_by=nobody),
        )


def test_officer_must_be_in_post_on_decision_date(send_board):
    officer = person("New officer")
    today = timezone.localdate()
    appointments.appoint(person=officer, body=send_board.body, post=Post.SCRUTINY_OFFICER, valid_from=today, by=BY)
    delegated = {"basis": Basis.DELEGATED, "decided_by": officer}

    assert_rejected(
        "decision_maker_not_officer",
        decide_between_meetings,
        **decision_kwargs(send_board, **delegated, decided_on=today - timedelta(days=1)),
    )
    assert record_delegated(send_board, **delegated)


def test_decision_before_terms_of_reference_is_rejected(send_board):
    assert_rejected(
        "before_terms_of_reference",
        decide_between_meetings,
        **decision_kwargs(send_board, decided_on=LONG_AGO - timedelta(days=1)),
    )


def test_written_procedure_has_no_single_decision_maker(send_board):
    assert_rejected(
        "decision_maker_in_written_procedure",
        decide_between_meetings,
        **decision_kwargs(send_board, basis=Basis.WRITTEN_PROCEDURE),
    )


def written_procedure_kwargs(deciding_board, **answers):
    return decision_kwargs(deciding_board, basis=Basis.WRITTEN_PROCEDURE, decided_by=None) | answers


@pytest.mark.parametrize(
    ("votes", "code"),
    [
        (Votes(), "too_few_responses"),
        (Votes(votes_for=2, votes_against=0), "too_few_responses"),
        (Votes(votes_for=1, votes_against=3), "not_carried"),
        (Votes(votes_for=6, votes_against=0), "too_many_responses"),
    ],
)
def test_written_procedure_needs_quorum_and_majority(db, votes, code):
    five = board("Forum", rule={"at_least": 3}, seats=[Seat.SCHOOL] * 5)

    assert_rejected(code, decide_between_meetings, **written_procedure_kwargs(five, votes=votes))


def test_a_written_procedure_that_failed_is_recorded_as_deferred_with_its_answers(db, client):
    five = board("Forum", rule={"at_least": 3}, seats=[Seat.SCHOOL] * 5)
    browser = officers.signed_in(five.clerk, role="Governance officer")
    data = {
        "basis": "written_procedure",
        "outcome": "approved",
        "title": "Lease of the centre",
        "wording": "The lease is renewed.",
        "decided_on": timezone.localdate().isoformat(),
        "clause": CLAUSE,
        "access": "open",
        "votes_for": "1",
        "votes_against": "1",
        "condition-TOTAL_FORMS": "0",
        "condition-INITIAL_FORMS": "0",
    }
    url = reverse("governance_admin:act", args=["body", five.body.pk, "decide"])

    assert "a written resolution needs" in officers.text(browser.post(url, data))
    browser.post(url, data | {"outcome": "deferred"})

    decision = settle(five, Decision.records.get())
    page = officers.text(client.get(decision.get_absolute_url()))
    assert "2 of 5 members responded in writing." in page
    assert "1 for, 1 against" in page


@pytest.mark.parametrize(
    ("kind", "basis", "code"),
    [
        (LegalKind.COUNCIL_COMMITTEE, Basis.CHAIRS_ACTION, "unlawful_chairs_action"),
        (LegalKind.COUNCIL_COMMITTEE, Basis.WRITTEN_PROCEDURE, "unlawful_written_procedure"),
        (LegalKind.SCRUTINY, Basis.CHAIRS_ACTION, "unlawful_chairs_action"),
        (LegalKind.EXECUTIVE, Basis.WRITTEN_PROCEDURE, "unlawful_written_procedure"),
        (LegalKind.PARTNERSHIP, Basis.INDIVIDUAL_EXECUTIVE, "unlawful_individual_executive"),
        (LegalKind.WORKSHOP, Basis.DELEGATED, "unlawful_delegated"),
    ],
)
def test_lawful_bases_depend_on_legal_kind(db, kind, basis, code):
    body = board("A body", kind=kind)
    decider = None if basis == Basis.WRITTEN_PROCEDURE else body.chair

    assert_rejected(
        code, decide_between_meetings, **decision_kwargs(body, basis=basis, decided_by=decider, alternatives="None.")
    )


@given(data=st.data())
@settings(max_examples=examples(60), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_every_valid_mandate_is_lawful(every_kind, data):
    before = data.draw(st.sampled_from(every_kind))
    basis = data.draw(st.sampled_from(Basis))
    decider = data.draw(st.sampled_from([None, before.chair, before.lead, before.clerk, every_kind[0].chair]))
    clause = data.draw(st.sampled_from(["", " ", CLAUSE]))
    day = timezone.localdate() - timedelta(days=data.draw(st.integers(-2, 4000)))
    mandate = Mandate(basis=basis, decided_by=decider, clause=clause)

    if mandates.validate_mandate(before.body, mandate, on=day):
        return

    assert basis in mandates.lawful_bases(before.body, day)
    assert day >= LONG_AGO
    assert clause.strip()
    assert {
        Basis.DELEGATED: decider in (before.lead, before.clerk),
        Basis.CHAIRS_ACTION: decider == before.chair,
        Basis.WRITTEN_PROCEDURE: decider is None,
    }.get(basis, False)


class TestInPrivate:
    SECRET = "The lease of 12 Hidden Street"
    PRIVATELY = {
        "title": SECRET,
        "wording": f"Approved: {SECRET}.",
        "public_title": "A lease",
        "public_wording": "A lease was agreed.",
        "privacy": Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="The landlord is still asked."),
    }

    def test_public_sees_only_summary_and_ground(self, client, send_board):
        decision = settle(send_board, record_delegated(send_board, **self.PRIVATELY))

        page = client.get(decision.get_absolute_url()).content.decode()
        register = client.get("/decisions/").content.decode()
        assert "A lease was agreed." in page
        assert "The landlord is still asked." in page
        assert "A lease" in register
        assert self.SECRET not in page + register

    def test_private_title_is_not_in_lists_or_exports(self, client, send_board):
        decision = settle(send_board, record_delegated(send_board, **self.PRIVATELY))

        assert client.get(f"/decisions/{decision.pk}/text/").status_code == 404
        assert client.get(f"/decisions/{decision.pk}.json").json()["wording"] == "A lease was agreed."
        for url in (
            f"/decisions/{decision.pk}.json",
            "/decisions.json",
            "/decisions.csv",
            f"/bodies/{send_board.body.slug}/",
        ):
            assert self.SECRET not in client.get(url).content.decode()
        assert visibility.grounds()[f"decision:{decision.pk}"] == Access.NOT_FOR_PUBLICATION.label

    def test_rerecording_as_private_hides_first_record(self, send_board):
        conditional_kwargs = {"outcome": Outcome.APPROVED_WITH_CONDITIONS, "conditions": [condition()]}
        first = record_delegated(send_board, title=self.SECRET, **conditional_kwargs)

        record_delegated(send_board, replaces=first, **self.PRIVATELY)

        work = WorkItem.objects.get(body=send_board.body)
        assert work.title == "Decided between meetings: A lease"
        hidden = {f"decision:{first.pk}", f"condition:{first.conditions.get().pk}", f"workitem:{work.pk}"}
        assert hidden <= visibility.grounds().keys()

    def test_the_work_programme_names_it_by_its_public_title(self, send_board):
        record_delegated(send_board, **self.PRIVATELY)

        assert WorkItem.objects.get(body=send_board.body).title == "Decided between meetings: A lease"

    @pytest.mark.parametrize(
        ("changed", "code"),
        [
            ({"public_title": " "}, "public_title_required"),
            ({"public_wording": ""}, "public_wording_required"),
            ({"privacy": Privacy(access=Access.NOT_FOR_PUBLICATION)}, "public_interest_required"),
            ({"privacy": Privacy(access=Access.EXEMPT, closed_reason="So.")}, "wrong_ground"),
        ],
    )
    def test_public_fields_and_ground_are_required(self, send_board, changed, code):
        assert_rejected(code, decide_between_meetings, **decision_kwargs(send_board, **self.PRIVATELY | changed))

    def test_executive_needs_exemption_paragraph(self, client, db):
        executive = cabinet()
        delegated = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
        refusing = decision_kwargs(executive, **self.PRIVATELY | delegated)

        assert_rejected("wrong_ground", decide_between_meetings, **refusing)
        exempt = Privacy(access=Access.EXEMPT, closed_reason="It is a bid.")
        assert_rejected("exempt_paragraph_required", decide_between_meetings, **refusing | {"privacy": exempt})
        exempt = Privacy(access=Access.EXEMPT, exempt_paragraph=3, closed_reason="It is a bid.")
        decision = decide_between_meetings(**refusing | {"privacy": exempt})
        assert decision.exempt_paragraph == 3
        page = client.get(decision.get_absolute_url()).content.decode()
        assert "paragraph 3 of Schedule 12A" in page
        assert "It is a bid." not in page

    def test_confirmer_sees_date_and_exemption_ground(self, db):
        executive, day = cabinet(), timezone.localdate() - timedelta(days=3)
        exempt = Privacy(access=Access.EXEMPT, exempt_paragraph=3, closed_reason="It is a bid.")
        delegated = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
        decision = record_delegated(executive, **self.PRIVATELY | delegated | {"decided_on": day, "privacy": exempt})

        lead = officers.signed_in(executive.lead, role="Lead officer")
        shown = officers.words(lead.get(reverse("governance_admin:act", args=["decision", decision.pk, "confirm"])))

        assert f"Date {format_date(day)}" in shown
        assert "(paragraph 3 of Schedule 12A). It is a bid." in shown

    def test_making_public_needs_reason_and_leaves_record_unchanged(self, client, send_board, wellbeing):
        decision = settle(send_board, record_delegated(send_board, **self.PRIVATELY))
        before = Decision.records.filter(pk=decision.pk).values().get()
        errors = private_session.validate_make_decision_public(decision=decision, by=wellbeing.clerk)
        assert "not_clerk_or_monitoring_officer" in error_codes(errors)
        clerk = officers.signed_in(send_board.clerk, role="Governance officer")
        url = reverse("governance_admin:act", args=["decision", decision.pk, "make-public"])
        inspected = clerk.get(reverse("governance_admin:decision", args=[decision.pk]))
        assert url in officers.text(inspected)

        clerk.post(url, {"reason": " "})
        assert self.SECRET not in client.get("/decisions.json").content.decode()
        clerk.post(url, {"reason": "The lease is signed."})

        for public in (decision.get_absolute_url(), "/decisions/", "/decisions.json", "/decisions.csv"):
            assert self.SECRET in client.get(public).content.decode(), public
        data = client.get(f"/decisions/{decision.pk}.json").json()
        assert data["wording"] == self.PRIVATELY["wording"]
        assert self.SECRET in str(data["entry"]["payload"])
        assert f"decision:{decision.pk}" not in visibility.grounds()
        assert Decision.records.filter(pk=decision.pk).values().get() == before
        assert "The lease is signed." in LedgerEntry.objects.get(action="decision.opened").payload.canonical
        assert integrity.verify().is_whole
        assert_rejected(
            "not_private_decision",
            private_session.make_decision_public,
            decision=decision,
            reason="Again",
            by=send_board.clerk,
        )

    def test_decision_is_made_public_with_its_text(self, client, send_board, submission, monitoring):
        decision = settle(send_board, record_delegated(send_board, submission=submission, **self.PRIVATELY))
        assert self.SECRET not in client.get("/decisions.json").content.decode()
        opening = {"edition": submission.passage.edition, "reason": "The lease is signed.", "by": monitoring}

        assert private_session.validate_make_decision_public(decision=decision, by=monitoring) == []
        private_session.make_text_public(**opening)

        assert not Decision.records.get(pk=decision.pk).is_kept_private
        assert self.PRIVATELY["wording"] in client.get(decision.get_absolute_url()).content.decode()
        assert not {each for each in visibility.grounds() if each.startswith(("decision:", "submission:"))}


def test_decision_maker_must_match_basis(send_board):
    stranger = person("A stranger")

    assert_rejected(
        "decision_maker_not_chair", decide_between_meetings, **decision_kwargs(send_board, decided_by=stranger)
    )
    assert_rejected("decision_maker_required", decide_between_meetings, **decision_kwargs(send_board, decided_by=None))
    assert_rejected("invalid_basis", decide_between_meetings, **decision_kwargs(send_board, basis=Basis.MEETING))
    assert_rejected("invalid_basis", decide_between_meetings, **decision_kwargs(send_board, basis=Basis.IMPORTED))
    assert record_delegated(send_board, basis=Basis.WRITTEN_PROCEDURE, decided_by=None)


def test_only_a_member_of_the_executive_decides_alone(send_board):
    portfolio = board("Cabinet Member for Children", kind=LegalKind.INDIVIDUAL_MEMBER)
    seat = member(portfolio.body, Seat.COUNCILLOR, "Councillor Ada")
    alone = {"basis": Basis.INDIVIDUAL_EXECUTIVE, "decided_by": seat.person, "alternatives": "None."}

    assert_rejected("decision_maker_not_executive", decide_between_meetings, **decision_kwargs(send_board, **alone))
    assert record_delegated(portfolio, **alone).basis == Basis.INDIVIDUAL_EXECUTIVE


def test_recorder_date_and_title_are_validated(send_board, wellbeing):
    tomorrow = timezone.localdate() + timedelta(days=1)

    assert_rejected("not_clerk", decide_between_meetings, **decision_kwargs(send_board, by=wellbeing.clerk))
    assert_rejected("date_in_future", decide_between_meetings, **decision_kwargs(send_board, decided_on=tomorrow))
    assert_rejected("title_required", decide_between_meetings, **decision_kwargs(send_board, title=" "))


class TestOnAnEdition:
    def test_decision_before_submission_is_rejected(self, send_board, submission):
        yesterday = timezone.localdate() - timedelta(days=1)

        assert_rejected(
            "decided_before_submission",
            decide_between_meetings,
            **decision_kwargs(send_board, submission=submission, decided_on=yesterday),
        )

    def test_edition_advances(self, send_board, wellbeing, edition, submission):
        settle(send_board, record_delegated(send_board, submission=submission))

        submission.refresh_from_db()
        assert (submission.state, submission.basis) == (SubmissionState.DECIDED, Basis.CHAIRS_ACTION)
        assert pending_submission(edition).body == wellbeing.body

    def test_submission_on_agenda_is_rejected(self, send_board, submission):
        item(send_board, submission, held=False)
        submission.refresh_from_db()

        assert_rejected(
            "submission_on_agenda",
            decide_between_meetings,
            **decision_kwargs(send_board, submission=submission),
        )

    def test_submission_on_agenda_can_be_withdrawn(self, send_board, edition, submission):
        listed = item(send_board, submission, held=False)

        settle(
            send_board,
            record_delegated(
                send_board, submission=submission, outcome=Outcome.WITHDRAWN, reasons="The lead officer asked."
            ),
        )

        edition.refresh_from_db()
        assert edition.state == EditionState.WITHDRAWN
        assert AgendaItem.objects.get(pk=listed.pk).is_withdrawn

    def test_it_is_decided_once(self, send_board, submission):
        record_delegated(send_board, submission=submission)

        assert ": approved" in assert_rejected(
            "submission_closed",
            decide_between_meetings,
            **decision_kwargs(send_board, submission=submission),
        )

    def test_other_bodys_submission_is_rejected(self, wellbeing, submission):
        assert_rejected(
            "submitted_to_other_body",
            decide_between_meetings,
            **decision_kwargs(wellbeing, submission=submission),
        )

    def test_author_cannot_decide(self, send_board, submission):
        assert_rejected(
            "decision_maker_is_author",
            decide_between_meetings,
            **decision_kwargs(send_board, submission=submission, basis=Basis.DELEGATED, decided_by=send_board.lead),
        )


def test_body_withdraws_edition_at_meeting(send_board, edition, submission):
    agenda_item = item(send_board, submission)

    assert_rejected(
        "withdrawal_reason_required",
        record_decision,
        agenda_item=agenda_item,
        outcome=Outcome.WITHDRAWN,
        wording="Resolved: that it be withdrawn.",
        decided_on=timezone.localdate(agenda_item.meeting.starts_at),
        by=send_board.clerk,
    )
    settle(send_board, record(send_board, agenda_item, Outcome.WITHDRAWN))
    edition.refresh_from_db()
    assert edition.state == EditionState.WITHDRAWN


def test_referral_requires_reason(send_board, submission):
    agenda_item = item(send_board, submission)

    assert error_codes(
        recording_errors(agenda_item=agenda_item, by=send_board.clerk, outcome=Outcome.REFERRED_BACK, reasons=" ")
    ) == ["referral_reason_required"]


@pytest.mark.parametrize("outcome", [Outcome.APPROVED, Outcome.ENDORSED])
def test_a_workshop_decides_nothing(outcome, db):
    workshop = board("Workshop", kind=LegalKind.WORKSHOP)
    agenda_item = item(workshop)
    day = timezone.localdate(agenda_item.meeting.starts_at)

    errors = recording_errors(agenda_item=agenda_item, by=workshop.clerk, outcome=outcome, decided_on=day)
    assert error_codes(errors) == ["body_cannot_decide"]
    assert recording_errors(agenda_item=agenda_item, by=workshop.clerk, outcome=Outcome.NOTED, decided_on=day) == []

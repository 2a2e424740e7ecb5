"""Decisions between meetings: who decides on which basis, what gives the power, and that the body hears of it."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from governance.admin.forms.decisions import BetweenMeetingsForm
from governance.audit import integrity
from governance.bodies.actions import appointments
from governance.decisions.actions import confirm
from governance.decisions.actions import delegated as delegated_actions
from governance.ledger import visibility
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
    person,
    record,
    record_decision,
    settle,
    waiting,
    why_not_recorded,
)
from tests.governance.support import officers
from tests.governance.support.rejections import refused
from tests.properties import examples

CLAUSE = "Constitution, part 3, paragraph 12"


@pytest.fixture(scope="module")
def module_data(submitted_edition_data):
    return submitted_edition_data


def an_officer(before, name):
    found = person(name)
    appointments.appoint(person=found, body=before.body, post=Post.SCRUTINY_OFFICER, valid_from=LONG_AGO, by=BY)
    return found


@pytest.fixture
def every_kind(db):
    return [board(f"Of kind {kind.label}", kind=kind) for kind in LegalKind]


def deciding_for(before, **changed):
    usual = {
        "body": before.body,
        "basis": Basis.CHAIRS_ACTION,
        "outcome": Outcome.APPROVED,
        "wording": "Approved: the lease is renewed.",
        "title": "Lease of the centre",
        "reasons": "It ends on Friday.",
        "decided_on": timezone.localdate(),
        "decided_by": before.chair,
        "clause": CLAUSE,
        "by": before.clerk,
    }
    return usual | changed


def decided(before, **changed):
    return decide_between_meetings(**deciding_for(before, **changed))


def test_the_chairs_action_is_recorded_with_what_gives_the_power(send_board):
    decision = decided(send_board)

    assert (decision.basis, decision.decided_by, decision.authority) == (Basis.CHAIRS_ACTION, send_board.chair, CLAUSE)
    assert decision.agenda_item is None
    assert decision.quorum["sentences"] == ["It was decided outside a meeting, so no quorum applies."]


def read_by_name(before):
    seat = appointments.seat_member(
        person=person("Ada Okafor"),
        body=before.body,
        seat=Seat.COUNCILLOR,
        public_form=Membership.PublicForm.NAME,
        valid_from=LONG_AGO,
        by=BY,
    )
    return {"basis": Basis.INDIVIDUAL_EXECUTIVE, "decided_by": seat.person}


@pytest.mark.parametrize(
    ("kind", "who_decides", "read"),
    [
        (LegalKind.EXECUTIVE, read_by_name, "Ada Okafor decided this."),
        (LegalKind.EXECUTIVE, lambda before: {"basis": Basis.DELEGATED, "decided_by": before.lead}, "The lead officer"),
        (LegalKind.PARTNERSHIP, lambda before: {"decided_by": before.chair}, "The chair decided this."),
    ],
)
def test_everyone_reads_who_decided_by_name_only_where_their_seat_is_read_so(client, db, kind, who_decides, read):
    before = board("Cabinet", kind=kind)
    decision = settle(before, decided(before, alternatives="None.", **who_decides(before)))

    page = client.get(decision.get_absolute_url()).content.decode()

    assert read in page
    assert read.startswith(client.get(f"{decision.get_absolute_url()[:-1]}.json").json()["decided_by"])
    assert before.lead.name not in page


def test_it_is_put_before_the_next_meeting_to_be_noted(send_board):
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=timezone.now() + timedelta(days=20), by=send_board.clerk)

    decided(send_board)

    work = WorkItem.objects.get(body=send_board.body)
    assert (work.meeting, work.purpose) == (meeting, AgendaItem.Purpose.NOTE)
    assert "Lease of the centre" in work.title


def test_without_a_meeting_in_the_diary_it_waits_for_one(send_board):
    decided(send_board)

    assert WorkItem.objects.get(body=send_board.body).meeting is None


def test_recorded_anew_it_is_listed_once(send_board):
    decided(send_board, replaces=decided(send_board))

    assert WorkItem.objects.count() == 1


def test_it_rests_on_a_clause_or_on_a_resolution_that_holds(send_board):
    delegation = record(send_board, item(send_board), delegates=Basis.CHAIRS_ACTION)
    resting = {"clause": "", "authorised_by": delegation}

    refused("authority_required", decide_between_meetings, **deciding_for(send_board, clause=" "))
    refused("delegation_not_in_effect", decide_between_meetings, **deciding_for(send_board, **resting))
    settle(send_board, delegation)
    refused("two_authorities", decide_between_meetings, **deciding_for(send_board, authorised_by=delegation))
    assert decided(send_board, **resting).authorised_by == delegation


class TestTheResolutionThatGivesThePower:
    def resting_on(self, send, delegation, **changed):
        return deciding_for(send, clause="", authorised_by=delegation, **changed)

    def test_it_is_one_of_the_same_body(self, send_board, wellbeing):
        delegation = settle(wellbeing, record(wellbeing, item(wellbeing), delegates=Basis.CHAIRS_ACTION))

        refused(
            "delegation_by_other_body",
            decide_between_meetings,
            **self.resting_on(send_board, delegation),
        )

    @pytest.mark.parametrize("outcome", [Outcome.REJECTED, Outcome.NOTED, Outcome.DEFERRED])
    def test_it_was_carried(self, send_board, outcome):
        delegation = settle(send_board, record(send_board, item(send_board), outcome))

        refused("delegation_not_approved", decide_between_meetings, **self.resting_on(send_board, delegation))

    @pytest.mark.slow
    def test_what_is_not_carried_gives_none_and_none_ends_before_it_began(self, client, send_board):
        listed = item(send_board)
        power = {"delegates": Basis.CHAIRS_ACTION}
        yesterday = timezone.localdate() - timedelta(days=1)
        until = timezone.localdate() + timedelta(days=40)

        refused("outcome_cannot_delegate", lambda: record(send_board, listed, Outcome.REJECTED, **power))
        refused("delegation_ends_too_early", lambda: record(send_board, listed, delegates_until=yesterday, **power))
        refused("delegation_missing", lambda: record(send_board, listed, delegates_until=until))
        decision = record(send_board, listed, delegates_until=until, **power)

        page = client.get(decision.get_absolute_url()).content.decode()
        assert f"(chair’s action between meetings), until {until:%-d %B %Y}." in page

    def test_it_delegates_something(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board)))

        refused("no_delegation", decide_between_meetings, **self.resting_on(send_board, delegation))

    def test_it_delegates_on_this_basis(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board), delegates=Basis.DELEGATED))

        refused(
            "delegation_for_other_basis",
            decide_between_meetings,
            **self.resting_on(send_board, delegation),
        )

    def test_nothing_is_decided_before_it(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board), delegates=Basis.CHAIRS_ACTION))
        the_day_before = delegation.decided_on - timedelta(days=1)

        refused(
            "delegation_not_started",
            decide_between_meetings,
            **self.resting_on(send_board, delegation, decided_on=the_day_before),
        )

    def test_nor_after_its_time(self, send_board):
        until = timezone.localdate() - timedelta(days=2)
        delegation = settle(
            send_board, record(send_board, item(send_board, days_ago=9), delegates=Basis.CHAIRS_ACTION, delegates_until=until)
        )

        refused("delegation_expired", decide_between_meetings, **self.resting_on(send_board, delegation))
        assert decided(send_board, clause="", authorised_by=delegation, decided_on=until)

    def test_nor_once_it_was_taken_back(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board), delegates=Basis.CHAIRS_ACTION))
        rescission = {"kind": Decision.Kind.RESCISSION, "concerns": delegation, "reasons": "Not wanted."}
        settle(send_board, record(send_board, item(send_board), **rescission))

        refused("delegation_not_in_effect", decide_between_meetings, **self.resting_on(send_board, delegation))

    def test_what_was_decided_before_it_was_taken_back_is_still_recorded(self, send_board):
        delegation = settle(send_board, record(send_board, item(send_board, days_ago=9), delegates=Basis.CHAIRS_ACTION))
        rescission = {"kind": Decision.Kind.RESCISSION, "concerns": delegation, "reasons": "Not wanted."}
        settle(send_board, record(send_board, item(send_board), **rescission))
        meanwhile = timezone.localdate() - timedelta(days=3)

        offered = BetweenMeetingsForm(about=send_board.body).fields["authorised_by"].queryset

        assert delegation in offered
        assert decided(send_board, clause="", authorised_by=delegation, decided_on=meanwhile)


def test_who_decided_confirms_it_and_its_recorder_does_not(send_board):
    officer = an_officer(send_board, "Director of Education")
    decision = decided(send_board, basis=Basis.DELEGATED, decided_by=officer)

    refused("not_decision_maker_or_chair", confirm.confirm_decision, decision=decision, by=send_board.lead)
    assert confirm.confirm_decision(decision=decision, by=officer)


def test_its_recorder_did_not_decide_it(send_board):
    refused(
        "recorder_is_decision_maker",
        decide_between_meetings,
        **deciding_for(send_board, basis=Basis.DELEGATED, decided_by=send_board.clerk),
    )


def test_only_an_officer_of_the_body_decides_under_delegated_powers(send_board, wellbeing):
    for nobody in (person("A stranger"), wellbeing.lead, send_board.chair):
        refused(
            "decision_maker_not_officer",
            decide_between_meetings,
            **deciding_for(send_board, basis=Basis.DELEGATED, decided_by=nobody),
        )


def test_an_officer_whose_post_began_later_had_no_power_then(send_board):
    officer = person("New officer")
    today = timezone.localdate()
    appointments.appoint(person=officer, body=send_board.body, post=Post.SCRUTINY_OFFICER, valid_from=today, by=BY)
    delegated = {"basis": Basis.DELEGATED, "decided_by": officer}

    refused(
        "decision_maker_not_officer",
        decide_between_meetings,
        **deciding_for(send_board, **delegated, decided_on=today - timedelta(days=1)),
    )
    assert decided(send_board, **delegated)


def test_nobody_decides_for_a_body_that_has_no_terms_yet(send_board):
    refused(
        "before_terms_of_reference",
        decide_between_meetings,
        **deciding_for(send_board, decided_on=LONG_AGO - timedelta(days=1)),
    )


def test_in_a_written_procedure_nobody_decides_alone(send_board):
    refused(
        "decision_maker_in_written_procedure",
        decide_between_meetings,
        **deciding_for(send_board, basis=Basis.WRITTEN_PROCEDURE),
    )


def in_writing(before, **answers):
    return deciding_for(before, basis=Basis.WRITTEN_PROCEDURE, decided_by=None) | answers


@pytest.mark.parametrize(
    ("votes", "because"),
    [
        (Votes(), "too_few_responses"),
        (Votes(votes_for=2, votes_against=0), "too_few_responses"),
        (Votes(votes_for=1, votes_against=3), "not_carried"),
        (Votes(votes_for=6, votes_against=0), "too_many_responses"),
    ],
)
def test_a_written_procedure_decides_with_as_many_answers_as_a_meeting_needs(db, votes, because):
    five = board("Forum", rule={"at_least": 3}, seats=[Seat.SCHOOL] * 5)

    refused(because, decide_between_meetings, **in_writing(five, votes=votes))


def test_a_written_procedure_that_failed_is_recorded_as_deferred_with_its_answers(db, client):
    five = board("Forum", rule={"at_least": 3}, seats=[Seat.SCHOOL] * 5)
    browser = officers.signed_in(five.clerk, role="Governance officer")
    typed = {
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
    address = reverse("governance_admin:act", args=["body", five.body.pk, "decide"])

    assert "a written resolution needs" in officers.text(browser.post(address, typed))
    browser.post(address, typed | {"outcome": "deferred"})

    decision = settle(five, Decision.objects.get())
    page = officers.text(client.get(decision.get_absolute_url()))
    assert "2 of 5 members responded in writing." in page
    assert "1 for, 1 against" in page


@pytest.mark.parametrize(
    ("kind", "basis", "because"),
    [
        (LegalKind.COUNCIL_COMMITTEE, Basis.CHAIRS_ACTION, "unlawful_chairs_action"),
        (LegalKind.COUNCIL_COMMITTEE, Basis.WRITTEN_PROCEDURE, "unlawful_written_procedure"),
        (LegalKind.SCRUTINY, Basis.CHAIRS_ACTION, "unlawful_chairs_action"),
        (LegalKind.EXECUTIVE, Basis.WRITTEN_PROCEDURE, "unlawful_written_procedure"),
        (LegalKind.PARTNERSHIP, Basis.INDIVIDUAL_EXECUTIVE, "unlawful_individual_executive"),
        (LegalKind.WORKSHOP, Basis.DELEGATED, "unlawful_delegated"),
    ],
)
def test_what_is_open_follows_from_the_legal_kind_of_the_body(db, kind, basis, because):
    body = board("A body", kind=kind)
    decider = None if basis == Basis.WRITTEN_PROCEDURE else body.chair

    refused(
        because, decide_between_meetings, **deciding_for(body, basis=basis, decided_by=decider, alternatives="None.")
    )


@pytest.mark.slow
@given(data=st.data())
@settings(max_examples=examples(60), deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
def test_whatever_is_let_through_had_the_power(every_kind, data):
    """Over all kinds, bases, deciders and days: what the rule lets through, the law and a post gave."""
    before = data.draw(st.sampled_from(every_kind))
    basis = data.draw(st.sampled_from(Basis))
    decider = data.draw(st.sampled_from([None, before.chair, before.lead, before.clerk, every_kind[0].chair]))
    clause = data.draw(st.sampled_from(["", " ", CLAUSE]))
    day = timezone.localdate() - timedelta(days=data.draw(st.integers(-2, 4000)))
    mandate = Mandate(basis=basis, decided_by=decider, clause=clause)

    if delegated_actions.validate_mandate(before.body, mandate, on=day):
        return

    assert basis in delegated_actions.lawful_bases(before.body, day)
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

    def test_everyone_reads_its_public_part_and_the_ground_and_nothing_else(self, client, send_board):
        decision = settle(send_board, decided(send_board, **self.PRIVATELY))

        page = client.get(decision.get_absolute_url()).content.decode()
        register = client.get("/decisions/").content.decode()
        assert "A lease was agreed." in page
        assert "The landlord is still asked." in page
        assert "A lease" in register
        assert self.SECRET not in page + register

    def test_it_is_in_no_list_file_or_export(self, client, send_board):
        decision = settle(send_board, decided(send_board, **self.PRIVATELY))

        assert client.get(f"/decisions/{decision.pk}/text/").status_code == 404
        assert client.get(f"/decisions/{decision.pk}.json").json()["wording"] == "A lease was agreed."
        for address in (
            f"/decisions/{decision.pk}.json",
            "/decisions.json",
            "/decisions.csv",
            f"/bodies/{send_board.body.slug}/",
        ):
            assert self.SECRET not in client.get(address).content.decode()
        assert visibility.grounds()[f"decision:{decision.pk}"] == Access.NOT_FOR_PUBLICATION.label

    def test_recorded_open_by_mistake_and_anew_in_private_its_first_entry_is_private_too(self, send_board):
        owed = {"outcome": Outcome.APPROVED_WITH_CONDITIONS, "conditions": [condition()]}
        first = decided(send_board, title=self.SECRET, **owed)

        decided(send_board, replaces=first, **self.PRIVATELY)

        work = WorkItem.objects.get(body=send_board.body)
        assert work.title == "Decided between meetings: A lease"
        kept_back = {f"decision:{first.pk}", f"condition:{first.conditions.get().pk}", f"workitem:{work.pk}"}
        assert kept_back <= visibility.grounds().keys()

    def test_the_work_programme_names_it_by_its_public_title(self, send_board):
        decided(send_board, **self.PRIVATELY)

        assert WorkItem.objects.get(body=send_board.body).title == "Decided between meetings: A lease"

    @pytest.mark.parametrize(
        ("changed", "because"),
        [
            ({"public_title": " "}, "public_title_required"),
            ({"public_wording": ""}, "public_wording_required"),
            ({"privacy": Privacy(access=Access.NOT_FOR_PUBLICATION)}, "public_interest_required"),
            ({"privacy": Privacy(access=Access.EXEMPT, closed_reason="So.")}, "wrong_ground"),
        ],
    )
    def test_its_lawful_public_part_is_needed(self, send_board, changed, because):
        refused(because, decide_between_meetings, **deciding_for(send_board, **self.PRIVATELY | changed))

    def test_of_an_executive_it_is_exempt_by_a_paragraph_or_confidential(self, client, db):
        executive = cabinet()
        delegated = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
        refusing = deciding_for(executive, **self.PRIVATELY | delegated)

        refused("wrong_ground", decide_between_meetings, **refusing)
        exempt = Privacy(access=Access.EXEMPT, closed_reason="It is a bid.")
        refused("exempt_paragraph_required", decide_between_meetings, **refusing | {"privacy": exempt})
        exempt = Privacy(access=Access.EXEMPT, exempt_paragraph=3, closed_reason="It is a bid.")
        decision = decide_between_meetings(**refusing | {"privacy": exempt})
        assert decision.exempt_paragraph == 3
        page = client.get(decision.get_absolute_url()).content.decode()
        assert "paragraph 3 of Schedule 12A" in page
        assert "It is a bid." not in page

    def test_who_confirms_it_reads_its_day_and_why_it_is_private(self, db):
        executive, day = cabinet(), timezone.localdate() - timedelta(days=3)
        exempt = Privacy(access=Access.EXEMPT, exempt_paragraph=3, closed_reason="It is a bid.")
        delegated = {"basis": Basis.DELEGATED, "decided_by": executive.lead, "alternatives": "None."}
        decision = decided(executive, **self.PRIVATELY | delegated | {"decided_on": day, "privacy": exempt})

        lead = officers.signed_in(executive.lead, role="Lead officer")
        shown = officers.words(lead.get(reverse("governance_admin:act", args=["decision", decision.pk, "confirm"])))

        assert f"Date {day:%-d %B %Y}" in shown
        assert "(paragraph 3 of Schedule 12A). It is a bid." in shown

    @pytest.mark.slow
    def test_it_is_opened_on_its_page_with_a_reason_and_stays_as_it_was_recorded(self, client, send_board, wellbeing):
        decision = settle(send_board, decided(send_board, **self.PRIVATELY))
        before = Decision.objects.filter(pk=decision.pk).values().get()
        theirs = private_session.validate_make_decision_public(decision=decision, by=wellbeing.clerk)
        assert "not_clerk_or_monitoring_officer" in error_codes(theirs)
        clerk = officers.signed_in(send_board.clerk, role="Governance officer")
        address = reverse("governance_admin:act", args=["decision", decision.pk, "open"])
        inspected = clerk.get(reverse("governance_decisions_modeladmin_inspect", args=[decision.pk]))
        assert address in officers.text(inspected)

        clerk.post(address, {"reason": " "})
        assert self.SECRET not in client.get("/decisions.json").content.decode()
        clerk.post(address, {"reason": "The lease is signed."})

        for public in (decision.get_absolute_url(), "/decisions/", "/decisions.json", "/decisions.csv"):
            assert self.SECRET in client.get(public).content.decode(), public
        told = client.get(f"/decisions/{decision.pk}.json").json()
        assert told["wording"] == self.PRIVATELY["wording"]
        assert self.SECRET in str(told["entry"]["payload"])
        assert f"decision:{decision.pk}" not in visibility.grounds()
        assert Decision.objects.filter(pk=decision.pk).values().get() == before
        assert "The lease is signed." in LedgerEntry.objects.get(action="decision.opened").payload.canonical
        assert integrity.verify().is_whole
        refused("not_private_decision", private_session.make_decision_public, decision=decision, reason="Again", by=send_board.clerk)

    @pytest.mark.slow
    def test_one_on_a_private_text_is_opened_with_it(self, client, send_board, submission, monitoring):
        decision = settle(send_board, decided(send_board, submission=submission, **self.PRIVATELY))
        assert self.SECRET not in client.get("/decisions.json").content.decode()
        opening = {"edition": submission.passage.edition, "reason": "The lease is signed.", "by": monitoring}

        assert private_session.validate_make_decision_public(decision=decision, by=monitoring) == []
        private_session.make_text_public(**opening)

        assert not Decision.objects.get(pk=decision.pk).is_kept_private
        assert self.PRIVATELY["wording"] in client.get(decision.get_absolute_url()).content.decode()
        assert not {each for each in visibility.grounds() if each.startswith(("decision:", "submission:"))}


def test_each_basis_has_who_decides(send_board):
    stranger = person("A stranger")

    refused("decision_maker_not_chair", decide_between_meetings, **deciding_for(send_board, decided_by=stranger))
    refused("decision_maker_required", decide_between_meetings, **deciding_for(send_board, decided_by=None))
    refused("invalid_basis", decide_between_meetings, **deciding_for(send_board, basis=Basis.MEETING))
    refused("invalid_basis", decide_between_meetings, **deciding_for(send_board, basis=Basis.IMPORTED))
    assert decided(send_board, basis=Basis.WRITTEN_PROCEDURE, decided_by=None)


def test_only_a_member_of_the_executive_decides_alone(send_board):
    portfolio = board("Cabinet Member for Children", kind=LegalKind.INDIVIDUAL_MEMBER)
    seat = member(portfolio.body, Seat.COUNCILLOR, "Councillor Ada")
    alone = {"basis": Basis.INDIVIDUAL_EXECUTIVE, "decided_by": seat.person, "alternatives": "None."}

    refused("decision_maker_not_executive", decide_between_meetings, **deciding_for(send_board, **alone))
    assert decided(portfolio, **alone).basis == Basis.INDIVIDUAL_EXECUTIVE


def test_only_the_clerk_records_it_and_not_of_the_future(send_board, wellbeing):
    tomorrow = timezone.localdate() + timedelta(days=1)

    refused("not_clerk", decide_between_meetings, **deciding_for(send_board, by=wellbeing.clerk))
    refused("date_in_future", decide_between_meetings, **deciding_for(send_board, decided_on=tomorrow))
    refused("title_required", decide_between_meetings, **deciding_for(send_board, title=" "))


class TestOnAnEdition:
    def test_nobody_decided_on_a_text_before_it_was_pinned(self, send_board, submission):
        yesterday = timezone.localdate() - timedelta(days=1)

        refused(
            "decided_before_submission",
            decide_between_meetings,
            **deciding_for(send_board, submission=submission, decided_on=yesterday),
        )

    def test_it_goes_on_from_there(self, send_board, wellbeing, edition, submission):
        settle(send_board, decided(send_board, submission=submission))

        submission.refresh_from_db()
        assert (submission.state, submission.basis) == (SubmissionState.DECIDED, Basis.CHAIRS_ACTION)
        assert waiting(edition).body == wellbeing.body

    def test_what_is_on_an_agenda_is_decided_there(self, send_board, submission):
        item(send_board, submission, held=False)
        submission.refresh_from_db()

        refused(
            "submission_on_agenda",
            decide_between_meetings,
            **deciding_for(send_board, submission=submission),
        )

    def test_its_chair_may_let_it_go_all_the_same_and_the_agenda_says_so(self, send_board, edition, submission):
        listed = item(send_board, submission, held=False)

        settle(send_board, decided(send_board, submission=submission, outcome=Outcome.WITHDRAWN, reasons="The lead officer asked."))

        edition.refresh_from_db()
        assert edition.state == EditionState.WITHDRAWN
        assert AgendaItem.objects.get(pk=listed.pk).is_withdrawn

    def test_it_is_decided_once(self, send_board, submission):
        decided(send_board, submission=submission)

        assert ": approved" in refused(
            "submission_closed",
            decide_between_meetings,
            **deciding_for(send_board, submission=submission),
        )

    def test_of_another_body_it_is_not(self, wellbeing, submission):
        refused(
            "submitted_to_other_body",
            decide_between_meetings,
            **deciding_for(wellbeing, submission=submission),
        )

    def test_who_wrote_it_does_not_decide_on_it(self, send_board, submission):
        refused(
            "decision_maker_is_author",
            decide_between_meetings,
            **deciding_for(send_board, submission=submission, basis=Basis.DELEGATED, decided_by=send_board.lead),
        )


def test_a_body_lets_an_edition_go_at_its_meeting(send_board, edition, submission):
    agenda_item = item(send_board, submission)

    refused(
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


def test_a_referral_says_why_and_what_must_change(send_board, submission):
    agenda_item = item(send_board, submission)

    assert why_not_recorded(agenda_item=agenda_item, by=send_board.clerk, outcome=Outcome.REFERRED_BACK, reasons=" ") == [
        "Enter why it is referred back and what must change."
    ]


@pytest.mark.parametrize("outcome", [Outcome.APPROVED, Outcome.ENDORSED])
def test_a_workshop_decides_nothing(outcome, db):
    workshop = board("Workshop", kind=LegalKind.WORKSHOP)
    agenda_item = item(workshop)
    day = timezone.localdate(agenda_item.meeting.starts_at)

    found = why_not_recorded(agenda_item=agenda_item, by=workshop.clerk, outcome=outcome, decided_on=day)
    assert error_codes(found) == ["body_cannot_decide"]
    assert why_not_recorded(agenda_item=agenda_item, by=workshop.clerk, outcome=Outcome.NOTED, decided_on=day) == []

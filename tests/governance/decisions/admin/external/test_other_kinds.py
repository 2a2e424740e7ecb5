"""Cabinet members, scrutiny boards and older bodies whose record another team keeps."""

import pytest
from django.urls import reverse
from django.utils import timezone

from governance.bodies.actions import appointments, terms
from governance.decisions import follow_up
from governance.decisions.actions import correct
from governance.decisions.admin.correction import CorrectDecisionForm
from governance.meetings.imports.actions import import_meeting
from governance.models import Body, CallIn, LegalKind, Post
from governance.scrutiny.actions import questions, recommendations
from governance.states import EditionState
from tests.factories import governance as making
from tests.governance.decisions.admin.external.support import (
    build_published_meeting,
    create_body,
    days_from_today,
    get_edition_state,
    list_tasks,
    record_decision,
    submit_to,
)
from tests.governance.support import officers
from tests.governance.support.action_forms import submit_action, today
from tests.governance.support.officers import signed_in
from tests.governance.support.rejections import assert_rejected

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(("result", "state"), [("upheld", "in_force"), ("referred_back", "in_governance")])
def test_call_in_is_heard_by_external_scrutiny(result, state):
    case = submit_to(create_body("Cabinet Member", LegalKind.INDIVIDUAL_MEMBER, call_in_days=5))
    scrutiny = create_body("Scrutiny Board", LegalKind.SCRUTINY)
    clerk = signed_in(case.clerk, "Governance officer")
    decision = record_decision(case)
    assert "Enter date" in list_tasks(case.clerk)
    submit_action(clerk, "decision", decision, "publish", published_on=today())
    assert get_edition_state(case) == EditionState.ADOPTED
    assert case.edition.effective_on > days_from_today(5)

    submit_action(clerk, "decision", decision, "call-in", received_at=timezone.now().isoformat(), grounds="Costs.")
    call_in = CallIn.objects.get()
    submit_action(clerk, "call-in", call_in, "accept")
    submit_action(
        clerk, "call-in", call_in, "answer", state=result, heard_by=scrutiny.pk, heard_on=today(), answer="So resolved."
    )

    assert get_edition_state(case) == state


def test_call_in_period_runs_from_their_publication():
    case = submit_to(create_body("Cabinet Member", LegalKind.INDIVIDUAL_MEMBER, call_in_days=5))

    decision = record_decision(case, offset=-30, published_on=days_from_today(-29))

    assert get_edition_state(case) == EditionState.IN_FORCE
    assert days_from_today(-24) < case.edition.effective_on < days_from_today(-14)

    form = CorrectDecisionForm(
        {
            "outcome": "approved",
            "wording": decision.wording,
            "published_on": days_from_today(),
            "reason": "Wrong month.",
        },
        about=decision,
    )
    assert form.errors == {}
    corrected = correct.correct_decision(decision=decision, by=case.clerk, **form.cleaned_data)

    assert timezone.localdate(follow_up.for_decision(corrected).published_at) == days_from_today()
    assert get_edition_state(case) == EditionState.ADOPTED
    assert case.edition.effective_on > days_from_today(5)


def test_call_in_period_is_fixed_once_an_edition_rests_on_it():
    case = submit_to(create_body("Cabinet Member", LegalKind.INDIVIDUAL_MEMBER))
    record_decision(case)
    values = {"mistaken": case.body.terms.get(), "by": case.clerk}

    assert_rejected("terms_in_use", terms.amend_terms, agreed={"call_in_days": 5}, **values)
    assert_rejected(
        "end_before_decision", appointments.end, dated=case.body.terms.get(), on=days_from_today(-1), by=case.clerk
    )
    assert terms.amend_terms(agreed={"clause": "Part 3"}, **values).clause == "Part 3"


def test_scrutiny_business_needs_no_draft():
    body = create_body("Scrutiny Board", LegalKind.SCRUTINY)
    person = making.board().clerk
    clerk = signed_in(person, "Governance officer")

    submit_action(clerk, "body", body, "their-meeting", meeting_on=today(), title="Waiting times")
    submit_action(
        clerk,
        "body",
        body,
        "their-decision",
        decided_on=today(),
        title="Waiting times",
        outcome="noted",
        wording="Noted.",
    )

    item = body.meetings.get().agenda.get()
    corrected = correct.correct_decision(decision=item.decisions.get(), title="Waits", reason="Mistyped.", by=person)
    assert corrected.title == "Waits"
    submit_action(clerk, "item", item, "correct-title", title="Waiting lists", reason="Mistyped.")
    assert item.meeting.agenda.get().title == "Waiting lists"
    assert questions.validate_question(agenda_item=item, by=person) == []
    assert recommendations.validate_recommendation(agenda_item=item, by=person) == []
    assert reverse("scrutiny_admin:add", args=[item.pk]) in officers.text(clerk.get(reverse("scrutiny_admin:index")))


def test_unclear_import_waits_for_the_clerk_of_an_older_body():
    case = submit_to(create_body("Forum", LegalKind.COUNCIL_COMMITTEE, Body.OfficialRecord.ELSEWHERE))
    appointments.appoint(person=case.clerk, body=case.body, post=Post.CLERK, valid_from=days_from_today(), by=making.BY)
    assert list_tasks(case.clerk) == ["Add to agenda"]
    published = build_published_meeting("SEND", "That it be approved, subject to a change.")

    import_meeting(published=published, body=case.body, chosen={f"draft-{case.submission.pk}": 2}, by=case.clerk)

    assert list_tasks(case.clerk) == ["Record their decision"]
    assert record_decision(case).agenda_item.modern_gov_id == 2

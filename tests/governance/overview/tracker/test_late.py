"""The tracker's late conditions, confirmations, meeting actions, promises and plan actions."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from openpyxl import load_workbook

from governance.coproduction import actions as coproduction
from governance.coproduction.public import build_responses
from governance.coproduction.selectors import get_themes
from governance.core.ledger import chain
from governance.core.redaction.actions import withhold
from governance.decisions.selectors import CONFIRM_WITHIN
from governance.meetings.actions import action_items, private_session
from governance.models import Access, LegalKind, Post, Submission, Withholding
from governance.overview.tracker.late import Kind, list_late_items
from governance.overview.tracker.overview import build_overview
from governance.plan.actions import content, progress
from governance.rules.types import NewCondition
from governance.scrutiny.actions import recommendations
from governance.states import EditionState, Outcome
from signpost.exports.to_xlsx import HEADING_ROW
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import approval_rounds, officers, plans

pytestmark = pytest.mark.django_db

URL = "/admin/governance/editions/"


@pytest.fixture(scope="module")
def module_data(two_boards):
    return two_boards


def in_days(days):
    return timezone.localdate() + timedelta(days=days)


def approve_with_condition(cast, *, suspensive=False, slug="2026", confirmed=True):
    edition = approval_rounds.draft(cast, slug=slug)
    approval_rounds.submit(cast, edition)
    condition = NewCondition("Publish an easy read.", in_days(1), owner_title="Head of SEND", suspensive=suspensive)
    outcome = Outcome.APPROVED_WITH_CONDITIONS
    decision = approval_rounds.decide(cast, edition, outcome, confirmed=confirmed, conditions=[condition])
    return edition, decision


def recommend(scrutiny, executive):
    item = making.item(scrutiny)
    text = "Pay Larkspur."
    return recommendations.recommend(
        agenda_item=item, to=executive.body, text=text, received_on=in_days(0), by=scrutiny.clerk
    )


def summarise(items):
    return [(item.kind, item.who, item.days) for item in items]


@pytest.mark.parametrize("suspensive", [False, True])
def test_an_overdue_condition_is_on_its_document_once(cast, suspensive):
    approve_with_condition(cast, suspensive=suspensive)

    assert build_overview(cast.chair.user, in_days(1)).late_items == []
    (entry,) = build_overview(cast.chair.user, in_days(8)).entries
    assert summarise(entry.items) == [(Kind.CONDITION, "Head of SEND", 7)]


def test_a_condition_stays_late_once_in_force_and_can_be_redacted(cast):
    edition, decision = approve_with_condition(cast)
    approval_rounds.decide(cast, edition)
    assert edition.state == EditionState.IN_FORCE
    officer = making.council_officer(Post.MONITORING_OFFICER)

    with making.clock(timezone.now() + timedelta(days=8)):
        outsider = accounts.signed_in("Scrutiny officer")
        assert "Condition: Publish an easy read. Head of SEND" in officers.words(outsider.get(URL))
        withhold(subject=decision.conditions.get(), ground=Withholding.Ground.PERSONAL, by=officer)
        assert "easy read" not in outsider.get(URL).text


def test_an_overdue_confirmation_is_on_its_document_once(cast):
    approve_with_condition(cast, confirmed=False)

    (entry,) = build_overview(cast.chair.user, in_days(3) + CONFIRM_WITHIN).entries

    assert summarise(entry.items) == [(Kind.CONFIRMATION, "Chair, SEND Board", 3)]


def test_a_late_response_needs_no_document_and_is_hidden_if_exempt(cast):
    scrutiny = making.board("Scrutiny", kind=LegalKind.SCRUTINY)
    executive = making.cabinet()
    action = recommend(scrutiny, executive)
    day = action.due_on + timedelta(days=4)

    assert summarise(build_overview(cast.chair.user, day).others) == [(Kind.RESPONSE, "Cabinet", 4)]
    assert build_overview(cast.chair.user, day, executive.body).others
    assert not build_overview(cast.chair.user, day, cast.board).others

    private_session.make_item_private(
        agenda_item=action.agenda_item,
        access=Access.EXEMPT,
        exempt_paragraph=3,
        closed_reason="It would harm a tender.",
        public_title="A contract",
        by=scrutiny.clerk,
    )

    assert not build_overview(cast.chair.user, day).others
    assert build_overview(scrutiny.clerk.user, day).has_exempt


def promise(cast, edition, title, **when):
    theme = coproduction.save_theme(edition=edition, title=title, you_said="It is slow.", by=cast.lead)
    return coproduction.respond_to_theme(theme=theme, response_type="will", response="Fix it.", by=cast.lead, **when)


def test_an_overdue_meeting_action_is_late_for_its_board(cast):
    board = making.board("Transport Board")
    action_items.assign_action(
        agenda_item=making.item(board), text="Book a room.", owner_title="NHS", due_on=in_days(1), by=board.clerk
    )

    assert summarise(build_overview(cast.chair.user, in_days(3), board.body).others) == [
        (Kind.MEETING_ACTION, "NHS", 2)
    ]


def test_a_missed_promise_is_late_by_its_own_date_or_its_actions(cast):
    plan = plans.draft_plan(cast)
    edition = plan.year.edition
    promise(cast, edition, "Waits", due_on=in_days(1))
    promise(cast, edition, "Jobs", action=plan.action)
    approval_rounds.adopt(cast, edition)

    def list_days(day):
        return [item.days for item in list_late_items(cast.chair.user, day) if item.kind == Kind.PROMISE]

    assert list_days(in_days(1)) == []
    day = plan.action.due_on + timedelta(days=2)
    assert list_days(day) == [(day - in_days(1)).days, 2]
    with making.clock(timezone.localtime() + (day - in_days(0))):
        assert [response.missed_on for response in build_responses(get_themes(edition))][1] == plan.action.due_on
        progress.add_update(action=plan.action, status="complete", text="Done.", by=cast.lead)
        assert len(list_days(day)) == 1


def test_a_private_promise_is_counted_without_its_words(cast):
    theme = promise(cast, approval_rounds.draft(cast), "Waits", due_on=in_days(1))
    theme.is_private = True
    with chain.write_transaction():
        chain.save_with_entry(theme, action="theme.answered", by=cast.lead)

    assert [item.what for item in list_late_items(cast.chair.user, in_days(2))] == ["A private answer to a reviewer"]


def test_a_board_sees_the_plan_that_it_approved(cast):
    edition = plans.draft_plan(cast).year.edition
    approval_rounds.adopt(cast, edition)
    boards = {submission.body for submission in Submission.objects.filter(passage__edition=edition)}
    [other] = boards - {edition.document.overseen_by}

    assert [entry.row.document for entry in build_overview(cast.chair.user, in_days(0), other).entries] == [
        edition.document
    ]


def test_many_late_actions_are_folded_and_all_are_exported(cast):
    plan = plans.draft_plan(cast)
    for number in range(3):
        content.add_action(
            priority=plan.priority, title=f"Task {number}", owner_title="NHS", due_on=plan.year.ends_on, by=cast.lead
        )
    approval_rounds.adopt(cast, plan.year.edition)

    with making.clock(timezone.localtime() + (plan.year.ends_on - in_days(-2))):
        chair = officers.signed_in(cast.chair)
        page = chair.get(URL)
        workbook = load_workbook(BytesIO(chair.get(URL, {"export": "xlsx"}).content))

    assert "<details>" in page.text
    assert "4 actions are late" in page.text
    exported = [row[:4] for row in workbook["Late"].values][HEADING_ROW:]
    assert exported == [(item.kind, item.what, item.who, item.days) for item in page.context["overview"].late_items]


def test_more_late_items_take_no_more_queries(cast):
    scrutiny = making.board("Scrutiny", kind=LegalKind.SCRUTINY)
    executive = making.cabinet()

    def add_and_count(slug):
        edition, _ = approve_with_condition(cast, slug=slug)
        promise(cast, edition, slug, due_on=in_days(1))
        action_items.assign_action(
            agenda_item=making.item(scrutiny),
            text=slug,
            owner=scrutiny.clerk,
            owner_title="Clerk",
            due_on=in_days(1),
            by=scrutiny.clerk,
        )
        approve_with_condition(cast, slug=f"{slug}-unconfirmed", confirmed=False)
        recommend(scrutiny, executive)
        list_late_items(cast.chair.user, in_days(100))  # loads the reader's rights
        with CaptureQueriesContext(connection) as queries:
            items = list_late_items(cast.chair.user, in_days(100))
        return len(items), len(queries)

    _, queries = add_and_count("first")

    assert add_and_count("second") == (10, queries)

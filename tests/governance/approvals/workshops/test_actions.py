"""The workshop stage, the default strategy route and its required implication."""

from datetime import date, timedelta

import pytest
from django.utils import timezone

from governance import bootstrap
from governance.approvals.actions import default_route, submit
from governance.approvals.admin.forms import SubmitForm
from governance.approvals.public import get_route_steps
from governance.approvals.workshops import actions as workshop_actions
from governance.audit import timeline
from governance.bodies.actions import registers
from governance.core.ledger import visibility
from governance.documents import implications, routes
from governance.documents.actions.implications import record_implication
from governance.exceptions import ActionError
from governance.models import Access, BoardReport, Document, Route, RouteStage, Workshop
from governance.reports import briefing_note
from governance.rules import approval_routes
from governance.rules.types import Privacy
from governance.states import EditionState, Outcome
from signpost.errors import error_codes
from signpost.exports.outline import Paragraph
from tests.errors import raises_code
from tests.factories import governance as making
from tests.governance.approvals.support import HELD_ON, WORKSHOP_DETAILS
from tests.governance.support import approval_rounds
from tests.governance.support.public_pages import history_url


@pytest.fixture(scope="module")
def module_data(default_route_data):
    return default_route_data


@pytest.fixture
def draft(initial_data):
    return initial_data["draft"]


@pytest.fixture
def default(initial_data):
    return initial_data["default"]


def complete(draft, cast, **changes):
    return workshop_actions.complete_workshop(edition=draft, by=cast.lead, **(WORKSHOP_DETAILS | changes))


def states(edition):
    edition.refresh_from_db()
    return [step.state for step in get_route_steps(edition)]


def test_a_strategy_starts_at_the_workshop_and_cannot_skip_it(cast, draft, default):
    assert [step.title for step in get_route_steps(draft)] == [
        "Partnership workshop",
        "SEND Board",
        "Health and Wellbeing Board",
        "In force",
    ]
    assert states(draft) == ["here", "ahead", "ahead", "ahead"]
    workshop_actions.plan_workshop(edition=draft, held_on=HELD_ON, by=cast.lead)

    with raises_code(ActionError, "workshop_not_completed"):
        submit.submit_edition(edition=draft, route=default, by=cast.lead)


def test_completing_it_moves_the_draft_on_and_later_revisions_do_not_undo_that(cast, draft, default):
    workshop = complete(draft, cast)
    assert workshop.organisation_list == ["NHS", "Parent carer forum"]
    assert states(draft) == ["done", "here", "ahead", "ahead"]

    making.write(draft, "Revised after the workshop.", author=cast.lead)
    submission = submit.submit_edition(edition=draft, route=default, by=cast.lead)
    assert submission.body == cast.board
    assert "Revised after the workshop." in submission.pin.html

    submit.return_to_draft(edition=draft, reason="Too early.", by=cast.lead)
    assert submit.submit_edition(edition=draft, route=default, by=cast.lead).body == cast.board
    assert any("completed the workshop" in line.sentence for line in timeline.of_edition(draft))


def test_other_routes_and_other_kinds_of_document_need_no_workshop(cast, draft):
    assert submit.validate_submission(edition=draft, route=cast.route, by=cast.lead) == []
    draft.document.kind = Document.Kind.JSNA
    assert routes.default_route(draft) is None


@pytest.mark.parametrize(
    ("changes", "error"),
    [
        ({"held_on": date(2999, 1, 1)}, "date_in_future"),
        ({"organisations": " \n"}, "organisations_required"),
        ({"shared_priorities": ""}, "priorities_required"),
        ({"draft_due_on": HELD_ON - timedelta(days=1)}, "due_before_workshop"),
    ],
)
def test_bad_details_are_refused(cast, draft, changes, error):
    with raises_code(ActionError, error):
        complete(draft, cast, **changes)
    assert not Workshop.objects.exists()


def test_only_the_lead_officer_records_it_and_only_on_a_workshop_route(cast, draft):
    with raises_code(ActionError, "not_lead_officer"):
        workshop_actions.complete_workshop(edition=draft, by=cast.chair, **WORKSHOP_DETAILS)
    with raises_code(ActionError, "no_workshop_route"):
        complete(draft, cast, route=cast.route)


def test_it_can_be_cancelled_until_the_draft_is_submitted_and_corrected_afterwards(cast, draft, default):
    workshop_actions.cancel_workshop(workshop=complete(draft, cast), reason="Wrong draft.", by=cast.lead)
    assert routes.workshop_for(draft) is None

    second = complete(draft, cast)
    submit.submit_edition(edition=draft, route=default, by=cast.lead)
    with raises_code(ActionError, "workshop_draft_submitted"):
        workshop_actions.cancel_workshop(workshop=second, reason="Too late.", by=cast.lead)
    assert complete(draft, cast, venue="Town hall") == second


def test_a_workshop_must_come_first_and_be_followed_by_a_board(cast, default):
    stage = {"body": approval_routes.workshop_stage(default).body, "purpose": "workshop", "accepts": [Outcome.NOTED]}
    with raises_code(ActionError, "workshop_not_first"):
        registers.save_record(row=RouteStage(route=cast.route, number=3, **stage), by=cast.clerk)

    alone = registers.create_route(name="Workshop only", stages=[stage], by=making.BY)
    assert error_codes(approval_routes.validate_route(alone)) == ["route_needs_board"]


def test_the_default_route_is_created_once(cast):
    with raises_code(ActionError, "route_exists"):
        default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)


def test_set_up_gives_an_existing_site_a_plan_route_without_the_workshop(cast, draft, default):
    for stage in cast.route.stages.all():
        registers.remove_stage(stage=stage, reason="No longer used.", by=cast.clerk)
    draft.document.kind = Document.Kind.ACTION_PLAN

    bootstrap.set_up()
    bootstrap.set_up()

    form = SubmitForm(edition=draft, routes=Route.objects.all())
    assert not approval_routes.workshop_stage(form["route"].initial)
    assert approval_routes.snapshot(form["route"].initial) == approval_routes.snapshot(default)
    assert Route.objects.count() == 3


def test_one_health_inequalities_statement_answers_both_boards(cast, draft):
    def missing():
        return [implications.names_missing(draft, body) for body in (cast.board, cast.wellbeing)]

    assert missing() == [["Health inequalities impact"]] * 2

    (line,) = [each for each in implications.of_edition(draft) if each.kind.required]
    sign_off = {"signed_off_by_post": "Director of Public Health", "signed_off_on": HELD_ON}
    record_implication(edition=draft, kind=line.kind, text="Positive.", by=cast.lead, **sign_off)

    assert missing() == [[], []]
    assert [line.text for line in implications.of_edition(draft) if line.kind.required] == ["Positive."]


def test_a_report_sees_a_workshop_from_when_it_was_held_or_arranged(cast, draft):
    today = timezone.localdate()
    workshop = workshop_actions.plan_workshop(edition=draft, held_on=today + timedelta(days=7), by=cast.lead)
    assert routes.workshop_as_at(draft, today) == workshop
    assert routes.workshop_as_at(draft, HELD_ON) is None

    complete(draft, cast)
    assert routes.workshop_as_at(draft, HELD_ON) == workshop


def test_the_public_sees_the_workshop_on_the_route(client, cast, draft, default):
    url = complete(draft, cast, shared_priorities="<b>Early help</b>").get_absolute_url()
    assert client.get(url).status_code == 404, "the document is not public yet"
    submit.submit_edition(edition=draft, route=default, by=cast.lead)

    assert f'href="{url}"' in client.get(history_url(draft)).text
    assert "&lt;b&gt;Early help" in client.get(url).text


def test_the_workshop_of_a_private_draft_is_private(client, cast, draft, default):
    workshop = complete(draft, cast)
    privacy = Privacy(access=Access.NOT_FOR_PUBLICATION, closed_reason="Commercially sensitive.")
    submit.submit_edition(edition=draft, route=default, privacy=privacy, public_title="A strategy", by=cast.lead)

    assert client.get(workshop.get_absolute_url()).status_code == 404
    assert routes.workshop_as_at(draft, HELD_ON) is None
    assert visibility.grounds(f"workshop:{workshop.pk}")


@pytest.mark.release
def test_a_draft_is_public_from_its_workshop_and_goes_through_both_boards(client, cast, draft):
    complete(draft, cast)
    approval_rounds.adopt(cast, approval_rounds.draft(cast, "The old strategy.", slug="2019"))
    assert "In development" in client.get(history_url(draft)).text

    cast.route = routes.default_route(draft)
    approval_rounds.adopt(cast, draft)

    assert states(draft) == ["done"] * 4
    assert draft.state == EditionState.IN_FORCE


def test_the_briefing_note_keeps_each_drafts_workshop_with_its_own_approvals(cast, draft, default):
    complete(draft, cast)
    approval_rounds.submit(cast, draft)
    approval_rounds.decide(cast, draft)
    later = approval_rounds.draft(cast, slug="2030")
    complete(later, cast, held_on=date(2025, 9, 2), draft_due_on=date(2025, 12, 31))

    parts = briefing_note.build(BoardReport(body=cast.board), timezone.localdate()).parts

    numbered = [part.text for part in parts if isinstance(part, Paragraph) and part.number]
    first, approval, second, due = (text for text in numbered if "“Strategy" in text)
    assert "“Strategy 2026” was held on 11 March 2025" in first
    assert "“Strategy 2026” was submitted" in approval
    assert "It was approved by the SEND Board" in approval
    assert "“Strategy 2030” was held on 2 September 2025" in second
    assert "due by the end of December 2025" in due


def test_a_priority_loses_its_typed_bullet():
    workshop = Workshop(shared_priorities="- Early help\n• Co-production")

    assert workshop.priority_list == ["Early help", "Co-production"]

"""Redacting or erasing a record covers every version of it."""

from dataclasses import replace
from unittest import mock

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.repairs.erasures import request_missed_versions
from governance.approvals.actions import historic
from governance.approvals.text_corrections import actions as text_actions
from governance.audit import integrity
from governance.core.files import actions as file_actions
from governance.core.ledger import visibility
from governance.core.redaction import actions as redaction_actions
from governance.decisions.actions import correct, meeting_dates, publish
from governance.documents import approval_status
from governance.exceptions import ActionError
from governance.meetings.actions import action_items, agenda, papers, recommendations, status
from governance.meetings.minutes.actions import minutes
from governance.models import ErasureRequest, LedgerEntry, Post, Withholding
from governance.plan.actions import amendments, content, years
from governance.privacy.actions import dispose, erase
from governance.privacy.erasure import scope as erasure_scope
from governance.privacy.subject_access import search_by_name
from governance.scrutiny.actions import corrections
from governance.scrutiny.call_in import actions as call_in_actions
from governance.states import Outcome
from governance.ui.base_forms import OLD_WORDING_STAYS
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.governance.support import approval_rounds, plans, public_pages
from tests.governance.support.database_dump import rows_containing
from tests.governance.support.officers import signed_in
from tests.governance.support.public_pages import history_url

pytestmark = pytest.mark.django_db

NAME = "Sam Jones of Elm Street"
TYPO = f"That {NAME} be given trasnport to school."
FIXED = f"That {NAME} be given transport to school."
CLEAN = "That one child be given transport to school."
REASON = "A slip."


@pytest.fixture(scope="module")
def module_data(one_board):
    signed_in(one_board["send_board"].clerk, "Governance officer")
    return one_board | {
        "monitoring": making.council_officer(Post.MONITORING_OFFICER),
        "protection": making.council_officer(Post.DATA_PROTECTION_OFFICER),
    }


@pytest.fixture
def redact(monitoring):
    def run(row, **options):
        return redaction_actions.withhold(subject=row, ground=Withholding.Ground.PERSONAL, by=monitoring, **options)

    return run


@pytest.fixture
def erase_row(monitoring, protection):
    def run(row, part=""):
        row.refresh_from_db()
        details = {"basis": ErasureRequest.Basis.PERSON, "reason": "The family asked.", "part": part}
        erase.approve_erasure(request=erase.request_erasure(subject=row, by=protection, **details), by=monitoring)

    return run


def assert_not_public(client):
    assert public_pages.urls_containing(public_pages.crawl(client), NAME) == []
    payloads = visibility.PayloadFilter()
    assert all(map(payloads.ground_of, LedgerEntry.objects.filter(payload__canonical__contains=NAME)))


def assert_erased():
    assert rows_containing(NAME) == []
    assert integrity.verify().is_whole


# Each of these corrects one kind of record, and returns its versions, oldest first.


def confirmed_decision(board, text=FIXED):
    first = making.settle(board, making.record(board, making.item(board), wording=TYPO, reasons="The walk is unsafe."))
    making.minutes(board, first.agenda_item.meeting, f"All agreed.\n{TYPO}")
    second = correct.correct_decision(decision=first, wording=text, reason=REASON, by=board.clerk)
    return [first, making.settle(board, second)]


def unconfirmed_decision(board):
    first = making.record(board, making.item(board), wording=TYPO)
    second = correct.correct_decision(decision=first, wording=FIXED, reason=REASON, by=board.clerk)
    return [first, making.settle(board, second)]


def imported_decision(board):
    details = {"title": "Transport", "outcome": Outcome.APPROVED, "source": "Minutes", "decided_on": making.LONG_AGO}
    first = historic.record_imported_decision(body=board.body, wording=TYPO, by=making.BY, **details)
    return [first, historic.correct_imported_decision(decision=first, wording=FIXED, by=board.clerk, **details)]


def renumbered_condition(board):
    owed = [making.condition(), making.condition(text=TYPO)]
    first = making.settle(
        board, making.record(board, making.item(board), Outcome.APPROVED_WITH_CONDITIONS, conditions=owed)
    )
    owed = [replace(owed[1], text=FIXED), owed[0]]
    second = making.settle(
        board, correct.correct_decision(decision=first, conditions=owed, reason=REASON, by=board.clerk)
    )
    return [first.conditions.get(number=2), second.conditions.get(number=1)]


def text_in_force(board, text=FIXED):
    edition = making.draft(board)
    making.write(edition, TYPO, author=board.lead)
    making.submit(edition, making.route(board), board)
    first = making.decide(board, edition).pin
    making.write(edition, text, author=board.lead)
    correction = text_actions.send_correction(edition=edition, reason=f"The line about {NAME}.", by=board.lead)
    text_actions.accept_correction(correction=correction, is_meaning_unchanged=True, by=board.clerk)
    return [first, correction.pin]


def replaced_text(board):
    versions = text_in_force(board)
    making.adopted(board, slug="2030")
    return versions


def replaced_edition(board):
    return [replaced_text(board)[0].edition]


def approved_minutes(board):
    first = making.minutes(board, making.item(board, days_ago=2).meeting, TYPO)
    minutes.confirm_minutes(minutes=first, at_meeting=making.item(board, days_ago=1).meeting, by=board.clerk)
    later = making.item(board).meeting
    return [
        first,
        minutes.correct_minutes(minutes=first, text=FIXED, correction=REASON, at_meeting=later, by=board.clerk),
    ]


def paper(board):
    old, new = (file_actions.store_file(name="report.pdf", data=pdf(text), by=board.clerk) for text in (TYPO, FIXED))
    first = papers.attach_paper(agenda_item=making.item(board), title=TYPO, file=old, by=board.clerk)
    return [first, papers.correct_paper(paper=first, file=new, title=FIXED, why=REASON, by=board.clerk)]


def meeting_action(board):
    action = action_items.assign_action(agenda_item=making.item(board), text=TYPO, owner_title="Head", by=board.clerk)
    return [corrections.correct_action(action=action, text=FIXED, reason=REASON, by=board.clerk)]


def agenda_item(board):
    meeting = making.item(board, held=False).meeting
    item = agenda.list_item(meeting=meeting, title="Transport", recommendation=TYPO, by=board.clerk)
    status.hold_meeting(meeting=meeting, by=board.clerk)
    return [
        recommendations.correct_recommendation(agenda_item=item, recommendation=FIXED, reason=REASON, by=board.clerk)
    ]


def meeting_venue(board):
    meeting = making.item(board).meeting
    for place in (TYPO, FIXED):
        meeting_dates.correct_meeting(
            meeting=meeting, starts_at=meeting.starts_at, place=place, reason=REASON, by=board.clerk
        )
    return [meeting]


def called_in(board):
    cabinet = making.cabinet()
    decision = making.settle(
        cabinet, making.record(cabinet, making.item(cabinet), reasons="Need.", alternatives="None.")
    )
    publish.publish_notice(decision=decision, by=cabinet.clerk)
    row = call_in_actions.receive_call_in(
        decision=decision,
        received_at=timezone.now(),
        signatories=making.councillors("Ann", "Bob"),
        grounds=TYPO,
        by=cabinet.clerk,
    )
    return [call_in_actions.correct_call_in(call_in=row, grounds=FIXED, reason=REASON, by=cabinet.clerk)]


def plan_item(board, noun):
    cast = approval_rounds.Boards(board.body, board.body, making.route(board), board.lead, board.clerk, board.chair)
    plan = plans.draft_plan(cast)
    approval_rounds.submit(cast, plan.year.edition)
    making.decide(board, plan.year.edition)
    first = amendments.correct_item(
        item=getattr(plan, noun), title=TYPO, is_meaning_unchanged=True, reason=REASON, by=cast.lead
    )
    years.start_revision(year=plan.year, reason="New funding.", by=cast.lead)
    return [first, content.edit_item(item=first.versions().last(), changes={"title": FIXED}, by=cast.lead)]


def plan_priority(board):
    return plan_item(board, "priority")


def plan_action(board):
    return plan_item(board, "action")


def plan_milestone(board):
    return plan_item(board, "milestone")


SEPARATE_ROWS = [
    confirmed_decision,
    unconfirmed_decision,
    imported_decision,
    renumbered_condition,
    replaced_text,
    approved_minutes,
    paper,
    plan_priority,
    plan_action,
    plan_milestone,
]
ONE_ROW = [replaced_edition, meeting_action, agenda_item, meeting_venue, called_in]


@pytest.mark.release
@pytest.mark.parametrize("make_versions", SEPARATE_ROWS + ONE_ROW)
def test_the_last_version_covers_earlier_ones(make_versions, client, send_board, redact, erase_row):
    last = make_versions(send_board)[-1]

    redact(last)
    assert_not_public(client)

    erase_row(last)
    assert_erased()


@pytest.mark.release
@pytest.mark.parametrize(("make_versions", "part"), [(confirmed_decision, "wording"), (replaced_text, "html")])
def test_the_first_version_covers_later_ones(make_versions, part, client, send_board, redact, erase_row):
    first = make_versions(send_board)[0]

    redact(first, part=part)
    assert_not_public(client)

    erase_row(first, part)
    assert_erased()


def test_lifting_restores_every_version(client, send_board, monitoring, redact):
    first, second = confirmed_decision(send_board)

    redaction_actions.lift(withholding=redact(first), reason="The wrong record.", by=monitoring)

    assert TYPO in client.get(f"{first.get_absolute_url()}?version=earlier").text
    assert FIXED in client.get(second.get_absolute_url()).text


def test_other_conditions_are_left(send_board, redact, erase_row):
    first, second = renumbered_condition(send_board)

    redact(second, part="text")
    erase_row(second, "text")

    assert first.decision.conditions.get(number=1).text == making.condition().text


def test_a_cleaned_decision_can_stay_public(client, send_board, redact, erase_row):
    first, second = confirmed_decision(send_board, CLEAN)

    redact(first, keep_current=True)
    assert second.reasons in client.get(second.get_absolute_url()).text
    erase_row(first)

    assert_erased()
    page = client.get(second.get_absolute_url()).text
    assert CLEAN in page
    assert second.reasons in page


@pytest.mark.release
@pytest.mark.parametrize("part", ["", "html"])
def test_a_cleaned_text_stays_in_force(part, client, send_board, monitoring, erase_row):
    first, second = text_in_force(send_board, CLEAN)
    url = reverse("governance_admin:act", args=["pin", first.pk, "withhold"])

    signed_in(monitoring, "Governance officer").post(url, {"ground": "personal", "keep_current": "on", "part": part})
    assert_not_public(client)
    assert approval_status.public_pin(second.edition).html == second.html
    erase_row(first, part)

    assert_erased()
    assert approval_status.public_pin(second.edition).html == second.html
    assert "a version has been withheld" in client.get(history_url(second.edition)).text


def test_a_hold_on_any_version_blocks_erasure(send_board, monitoring, redact, erase_row):
    first, second = approved_minutes(send_board)
    dispose.place_hold(subject=first, reason="An inquiry.", by=monitoring)
    redact(second)

    with raises_code(ActionError, "related_record_needed"):
        erase_row(second)


@pytest.mark.release
def test_upgrading_reopens_an_erasure_that_missed_a_version(client, send_board, monitoring, redact, erase_row):
    second = confirmed_decision(send_board)[-1]
    redact(second)
    with mock.patch.object(erasure_scope, "find_other_versions", return_value=[]):  # as release 4 erased
        erase_row(second)
    assert_not_public(client)

    request_missed_versions()
    request_missed_versions()
    erase.approve_erasure(request=erase.pending_requests_for(monitoring).get(), by=monitoring)

    assert_erased()


@pytest.mark.parametrize("kind", ["decision", "minutes"])
def test_the_second_officer_can_leave_a_version_or_copy(kind, send_board, monitoring, protection, redact):
    first, second = confirmed_decision(send_board, "That Kit Fallow be given a taxi.")
    rows = {"decision": first, "minutes": first.agenda_item.meeting.minutes.get()}
    redact(second)
    request = erase.request_erasure(subject=second, basis="person", reason="The family asked.", by=protection)
    officer = signed_in(monitoring, "Governance officer")
    url = reverse("governance_admin:act", args=["erasure", request.pk, "approve"])

    assert TYPO in officer.post(url, {}).text
    officer.post(url, {"checked": "on", "leave": f"{kind}:{rows[kind].pk}"})
    request_missed_versions()

    assert rows_containing("Kit Fallow") == []
    assert any(row.startswith(f"governance_{kind}:") for row in rows_containing(TYPO))
    assert not erase.pending_requests_for(monitoring)


@pytest.mark.parametrize(
    ("make_versions", "kind", "action"),
    [(confirmed_decision, "decision", "correct-record"), (approved_minutes, "minutes", "correct")],
)
def test_the_form_says_that_old_wording_stays(make_versions, kind, action, send_board):
    url = reverse("governance_admin:act", args=[kind, make_versions(send_board)[-1].pk, action])

    assert OLD_WORDING_STAYS in signed_in(send_board.clerk, "Governance officer").get(url).text


def test_subject_access_quotes_the_paragraph_of_each_version(send_board):
    first, second = text_in_force(send_board)

    quotes = {match.says for match in search_by_name(NAME) if match.model_name == "pin"}

    assert quotes == {f"in “{first}”: {TYPO}", f"in “{second}”: {FIXED}"}

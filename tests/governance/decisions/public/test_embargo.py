"""A decision stays private until it is confirmed, and a slip that is fixed first is never public."""

import json
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from cms.accounts.groups import ROLES
from cms.integrations import decision_search
from governance import verify
from governance.approvals import public as route_steps
from governance.bodies.actions import terms
from governance.bodies.admin.forms import TermsForm
from governance.core.ledger import chain
from governance.decisions import sign_off
from governance.decisions.actions import correct, delegated, meeting_dates, publish
from governance.meetings.actions import agenda, attendance, status
from governance.meetings.exports import decision_notice
from governance.meetings.forward_plan import actions as forward_plan
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.meetings.minutes.actions.notes import write_notes
from governance.models import Attendance, Basis, Decision, LegalKind, Seat, Terms
from governance.overview import public as sections
from governance.rules.types import Formalities
from governance.states import Outcome
from governance.templatetags.meetings import describe_decision_readers
from governance.ui.record_urls import get_detail_url, get_item_url
from signpost.dates import format_date
from signpost.exports.outline import as_text
from tests import accounts
from tests.factories import governance as making
from tests.governance.support import officers
from tests.wording import CORRECTED_ON

pytestmark = pytest.mark.django_db

HISTORY_URL = "/strategies/send-strategy/versions-and-approval/"

SLIP = "That the zeppelin be bought."
REASON = "The zeppelin belongs to another item."


@pytest.fixture(scope="module")
def module_data(module_db):
    board = making.board(seats=[Seat.COUNCILLOR, Seat.NHS], publishing=Terms.Publishing.CONFIRMED)
    route = making.route(board, making.board("Last Board"))
    edition = making.draft(board)
    submission = making.submit(edition, route, board)
    item = making.item(board, submission, days_ago=1)
    return {"send_board": board, "route": route, "edition": edition, "submission": submission, "item": item}


def read_public_site(client, item):
    meeting = f"/meetings/{item.meeting_id}/"
    urls = [meeting, f"{meeting}notice/", f"{meeting}minutes/", f"{meeting}actions/", "/bodies/send-board/"]
    urls += [
        "/decisions/",
        "/decisions.json",
        "/decisions.csv",
        "/strategies/send-strategy/",
        HISTORY_URL,
        "/forward-plan/",
    ]
    for decision in Decision.records.all():
        url = decision.get_absolute_url()
        urls += [url, f"{url}text/", f"/decisions/{decision.pk}.json"]
    responses = [client.get(url) for url in urls]
    return " ".join(response.text for response in responses if response.status_code == 200)


def export_ledger(folder):
    chain.export(folder / "ledger.jsonl")
    return (folder / "ledger.jsonl").read_text()


def fix(board, decision, **changes):
    return correct.correct_decision(decision=decision, reason=REASON, by=board.clerk, **changes)


def publish_minutes(board, meeting):
    draft = write_notes(meeting=meeting, notes={}, by=board.clerk)
    minutes_actions.publish_minutes(minutes=draft, by=board.clerk)


def set_publishing(board, publishing):
    terms.change_publishing(terms=board.body.terms.get(), publishing=publishing, by=board.clerk)


def test_a_wrong_outcome_that_is_fixed_before_confirmation_is_never_public(client, send_board, item, tmp_path):
    conditions = [making.condition(text=SLIP)]
    slip = making.record(send_board, item, Outcome.APPROVED_WITH_CONDITIONS, wording=SLIP, conditions=conditions)
    before = read_public_site(client, item) + export_ledger(tmp_path)
    assert not sections.has_content("decisions")

    making.settle(send_board, fix(send_board, slip, outcome=Outcome.APPROVED, wording=making.WORDING, conditions=[]))
    publish_minutes(send_board, item.meeting)
    after = read_public_site(client, item)

    assert "The outcome will be published when it has been confirmed." in before
    assert making.WORDING in after
    for text in ("zeppelin", Outcome.APPROVED_WITH_CONDITIONS.label, CORRECTED_ON):
        assert text.lower() not in (before + after + export_ledger(tmp_path)).lower()
    assert client.get(slip.get_absolute_url()).status_code == 404
    assert verify.main([str(tmp_path / "ledger.jsonl")]) == 0


def test_wrong_attendance_that_is_fixed_before_confirmation_is_never_public(client, send_board, item, tmp_path):
    def exported_states():
        entries = map(json.loads, export_ledger(tmp_path).splitlines())
        shown = [each for each in entries if "payload" in each and each["subject"].startswith("attendance:")]
        return [each["payload"]["row"]["state"] for each in shown]

    making.attend(item, send_board.clerk, *send_board.members)
    making.record(send_board, item)
    assert "NHS representative: " not in read_public_site(client, item)
    assert exported_states() == []

    attendance.record_attendance(
        meeting=item.meeting, membership=send_board.members[1], state=Attendance.State.APOLOGIES, by=send_board.clerk
    )
    making.settle(send_board, fix(send_board, Decision.records.unconfirmed().get()))

    site = read_public_site(client, item)
    assert "NHS representative: apologies" in site
    assert CORRECTED_ON not in site
    assert exported_states() == ["present", "apologies"]


def test_staff_see_the_decision_and_that_it_is_not_public(send_board, item):
    clerk = officers.signed_in(send_board.clerk, role=officers.GROUPS["clerk"])
    item_url = get_item_url(item)
    making.attend(item, send_board.clerk, *send_board.members)
    assert "Saving does not publish" in clerk.get(item_url).text
    decision = fix(send_board, making.record(send_board, item), wording=SLIP)

    chairs_page = officers.signed_in(send_board.chair, role="Chair").get(sign_off.get_url(decision)).text

    assert REASON in chairs_page
    for page in (chairs_page, clerk.get(item_url).text):
        assert SLIP in page
        assert "Not public yet" in page
    assert SLIP in as_text(decision_notice.notice(item.meeting))


def test_the_clerk_is_told_exactly_which_roles_can_read_an_unconfirmed_decision(send_board, item):
    clerk = officers.signed_in(send_board.clerk, role=officers.GROUPS["clerk"])
    making.attend(item, send_board.clerk, *send_board.members)
    sentence = describe_decision_readers()
    assert sentence in clerk.get(get_item_url(item)).text
    decision = making.record(send_board, item, wording=SLIP)
    urls = [get_item_url(item), get_detail_url(decision)]
    assert all(sentence in clerk.get(url).text for url in urls)

    urls += [sign_off.get_url(decision), reverse("governance_admin:own-papers")]
    for role in ROLES:
        reader = accounts.signed_in(role.name)
        assert any(SLIP in reader.get(url).text for url in urls) == (role.name in sentence), role.name


def test_starting_call_in_publishes_a_decision_and_its_later_versions(send_board, item):
    decision = making.record(send_board, item)

    publish.publish_notice(decision=decision, by=send_board.clerk)

    assert decision.has_public_page
    assert fix(send_board, decision, wording=SLIP).has_public_page


def test_minutes_publish_and_index_only_the_current_version(send_board, item, monkeypatch):
    current = fix(send_board, making.record(send_board, item, wording=SLIP), wording=making.WORDING)
    draft = write_notes(meeting=item.meeting, notes={}, by=send_board.clerk)
    assert not list(decision_search.build_public_documents([current.pk]))
    queued = []
    monkeypatch.setattr(decision_search.outbox, "enqueue_rows", lambda source, ids: queued.extend(ids))

    minutes_actions.publish_minutes(minutes=draft, by=send_board.clerk)

    assert [each.summary for each in decision_search.build_public_documents(queued)] == [making.WORDING]
    later = fix(send_board, current, reasons="It is needed.")
    assert set(Decision.records.published()) == {current, later}


def test_a_correction_to_a_confirmed_decision_waits_despite_published_minutes(client, send_board, item):
    decision = making.settle(send_board, making.record(send_board, item))
    publish_minutes(send_board, item.meeting)

    fix(send_board, decision, wording=SLIP)

    assert "zeppelin" not in read_public_site(client, item)


def test_every_correction_after_publication_is_listed(client, send_board, item):
    decision = fix(send_board, making.record(send_board, item, wording=SLIP), wording=making.WORDING)
    publish_minutes(send_board, item.meeting)
    decision = making.settle(send_board, fix(send_board, decision, reasons="It is needed."))
    first = format_date(decision.corrected_on)
    with making.clock(timezone.now() + timedelta(days=2)):
        decision = making.settle(send_board, fix(send_board, decision, wording="That it be approved."))
    second = format_date(decision.corrected_on)

    meeting = f"/meetings/{item.meeting_id}/"
    for url in (decision.get_absolute_url(), f"{meeting}minutes/", f"{meeting}notice/"):
        page = client.get(url).text
        assert f"Corrected on {first}. Amended: reasons." in page
        assert f"Corrected on {second}. Amended: wording of the resolution." in page
        assert page.count("Amended:") == 2
    for url in (meeting, "/decisions/", "/decisions.csv", HISTORY_URL):
        assert f"Corrected on {first} and {second}" in client.get(url).text


def test_a_date_corrected_before_publication_is_not_announced_on_the_decision(client, send_board, item):
    decision = making.record(send_board, item)
    starts_at = item.meeting.starts_at - timedelta(days=1)
    meeting_dates.correct_meeting(
        meeting=item.meeting, starts_at=starts_at, place="", reason="Wrong day.", by=send_board.clerk
    )

    page = client.get(making.settle(send_board, decision).get_absolute_url()).text

    assert making.WORDING in page
    assert CORRECTED_ON not in page


def test_the_notice_leaves_out_an_item_that_is_still_unconfirmed(client, send_board):
    first = making.item(send_board, held=False)
    second = agenda.list_item(meeting=first.meeting, title="Transport", by=send_board.clerk)
    status.hold_meeting(meeting=first.meeting, by=send_board.clerk)
    making.record(send_board, second, wording=SLIP)
    making.settle(send_board, making.record(send_board, first))

    notice = client.get(f"/meetings/{first.meeting_id}/notice/").text

    assert making.WORDING in notice
    assert SLIP not in notice


def test_the_route_does_not_give_an_earlier_deferral_as_the_outcome(send_board, item, edition):
    making.settle(send_board, making.record(send_board, item, Outcome.DEFERRED))
    making.record(send_board, making.item(send_board, making.pending_submission(edition)))
    edition.refresh_from_db()

    assert route_steps.get_route_steps(edition)[0].detail == "Outcome not published yet"


def test_the_forward_plan_links_to_a_decision_once_it_is_published(client):
    cabinet = making.board("Cabinet", kind=LegalKind.EXECUTIVE, publishing=Terms.Publishing.CONFIRMED)
    planned = forward_plan.plan_decision(
        body=cabinet.body, title="Bus passes", decide_from=timezone.localdate(), by=cabinet.clerk
    )
    planned = forward_plan.give_notice(planned=planned, by=cabinet.clerk)
    decision = making.record(
        cabinet,
        making.item(cabinet),
        reasons="It is needed.",
        alternatives="None.",
        formalities=Formalities(planned=planned, conflicts="None.", dispensations="None."),
    )
    before = client.get("/forward-plan/").text

    making.settle(cabinet, decision)

    assert "Bus passes" in before
    assert decision.get_absolute_url() not in before
    assert decision.get_absolute_url() in client.get("/forward-plan/").text


def test_a_decision_voided_before_publication_is_never_public(send_board):
    decision = making.decide_between_meetings(
        body=send_board.body,
        by=send_board.clerk,
        basis=Basis.CHAIRS_ACTION,
        decided_by=send_board.chair,
        clause="Paragraph 6",
        title="Transport",
        outcome=Outcome.APPROVED,
        wording=SLIP,
        reasons="It could not wait.",
        decided_on=timezone.localdate(),
    )

    making.settle(send_board, delegated.void_decision(replaces=decision, reason=REASON, by=send_board.clerk))

    assert not Decision.records.published().exists()


def test_changing_the_terms_neither_hides_nor_reveals_anything(client, send_board, item):
    waiting = making.record(send_board, item)
    set_publishing(send_board, Terms.Publishing.RECORDED)
    assert not waiting.is_published
    public = making.record(send_board, making.item(send_board, days_ago=2))
    undecided = making.item(send_board)
    making.attend(undecided, send_board.clerk, send_board.members[0])

    set_publishing(send_board, Terms.Publishing.CONFIRMED)
    making.attend(undecided, send_board.clerk, send_board.members[1])

    assert fix(send_board, public, wording=SLIP).has_public_page
    assert "councillor: in the room" in client.get(f"/meetings/{undecided.meeting_id}/").text


def test_scripts_keep_publishing_at_once_until_the_clerk_changes_the_terms():
    board = making.board("Older Board")
    decision = making.record(board, making.item(board))
    assert decision.has_public_page
    making.settle(board, decision)
    in_use = board.body.terms.get()
    assert TermsForm(before=in_use)["publishing"].value() == Terms.Publishing.RECORDED
    assert TermsForm()["publishing"].value() == Terms.Publishing.CONFIRMED

    url = reverse("governance_admin:act", args=["terms", in_use.pk, "publishing"])
    officers.signed_in(board.clerk, role=officers.GROUPS["clerk"]).post(url, {"publishing": Terms.Publishing.CONFIRMED})

    assert not making.record(board, making.item(board, days_ago=1)).has_public_page

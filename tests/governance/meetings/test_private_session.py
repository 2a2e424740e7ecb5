"""Exempt content is never public. An item's number, public title, ground and summary always are."""

from datetime import timedelta

import pytest
from django.utils import timezone

from governance import verify
from governance.approvals.actions import submit
from governance.audit import integrity
from governance.bodies.actions import appointments
from governance.core.files import actions as file_actions
from governance.core.ledger import chain, visibility
from governance.decisions.actions import confirm, delegated, publish
from governance.documents.actions import implications
from governance.exceptions import ActionError
from governance.meetings.actions import (
    action_items,
    agenda,
    private_session,
    schedule,
    status,
    unfinished_business,
    work_programme,
)
from governance.meetings.actions import papers as paper_actions
from governance.meetings.admin.agenda.actions import CloseItemForm
from governance.meetings.minutes.actions import minutes as minutes_actions
from governance.models import (
    Access,
    AgendaItem,
    Basis,
    Body,
    Condition,
    Decision,
    LedgerEntry,
    LegalKind,
    Post,
    Route,
    Submission,
    WorkItem,
)
from governance.rules import attendance, exempt_information
from governance.rules.types import Mandate, Privacy, Resolution
from governance.states import EditionState, Outcome
from signpost.errors import error_codes
from tests.answers import download_status
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories.files import pdf
from tests.factories.governance import record_decision
from tests.governance.support import todo
from tests.governance.support.public_pages import history_url
from tests.governance.support.rejections import assert_rejected
from tests.wording import IN_DEVELOPMENT

pytestmark = pytest.mark.django_db

SECRET = "The contract with Larkspur"
EXEMPT = {
    "access": Access.EXEMPT,
    "exempt_paragraph": 3,
    "public_title": "A contract",
    "closed_reason": "Naming the price would harm the council’s bargaining.",
}


@pytest.fixture(scope="module")
def module_data(module_db):
    return {"committee": making.board("Health Board", kind=LegalKind.COUNCIL_COMMITTEE)}


@pytest.fixture
def secret(committee):
    """An item with a sensitive title, at a committee meeting held today."""
    item = making.item(committee)
    item.title = SECRET
    return item


def make_private(board, item, **changed):
    return private_session.make_item_private(agenda_item=item, by=board.clerk, **EXEMPT | changed)


def public_pages_text(client, item):
    meeting = item.meeting_id
    urls = [f"/meetings/{meeting}/", f"/meetings/{meeting}/minutes/", "/decisions/", "/decisions.json", "/bodies/"]
    return " ".join(client.get(url).content.decode() for url in urls)


def test_exempt_item_shows_only_public_title_and_ground(client, committee, secret):
    decision = making.record(committee, secret, wording=SECRET)
    make_private(committee, secret)

    text = public_pages_text(client, secret)

    assert SECRET not in text
    assert "1. A contract" in text
    assert "the financial or business affairs" in text
    assert "paragraph 3 of Schedule 12A" in text
    assert client.get(f"/decisions/{decision.pk}/").status_code == 404
    assert client.get(f"/decisions/{decision.pk}.json").status_code == 404
    assert not integrity.verify().problems


def test_urgency_is_public_but_its_reason_is_not(client, committee):
    first = making.item(committee, held=False)
    paper_actions.publish_papers(meeting=first.meeting, short_notice_reason="It cannot wait.", by=committee.clerk)
    urgent = agenda.list_item(
        meeting=first.meeting,
        title=SECRET,
        access=Access.EXEMPT,
        urgent_reason=f"{SECRET} ends on Friday.",
        by=committee.clerk,
    )
    make_private(committee, urgent)

    texts = [client.get(f"/meetings/{first.meeting_id}/{part}").content.decode() for part in ("", "agenda/", "pack/")]

    assert not [text for text in texts if SECRET in text]
    assert all("Withheld, because the item is private." in text for text in texts)


@pytest.mark.parametrize("write", making.MINUTES_WRITERS)
def test_earlier_minutes_are_redacted_when_item_becomes_private(write, client, committee, tmp_path):
    meeting = making.item(committee, days_ago=14, held=False).meeting
    secret = agenda.list_item(meeting=meeting, title=SECRET, by=committee.clerk)
    status.hold_meeting(meeting=meeting, by=committee.clerk)
    secret.refresh_from_db()
    making.record(committee, secret, wording=f"{SECRET} is let.", decided_on=attendance.day_of(secret.meeting))
    minutes = minutes_actions.publish_minutes(
        minutes=write(committee, secret.meeting, "Warmly welcomed."), by=committee.clerk
    )
    assert SECRET in public_pages_text(client, secret)

    make_private(committee, secret)

    text = public_pages_text(client, secret)
    assert SECRET not in text
    assert "2. A contract" in text
    chain.export(tmp_path / "chain")
    assert SECRET not in (tmp_path / "chain").read_text()
    assert minutes_actions.describe_stale_draft(minutes).endswith(
        "which were written before item 2 was taken in private"
    )
    next_one = making.item(committee).meeting
    assert_rejected(
        "minutes_predate_private_session",
        minutes_actions.confirm_minutes,
        minutes=minutes,
        at_meeting=next_one,
        by=committee.clerk,
    )
    assert_rejected(
        "minutes_disclose_exempt_item",
        minutes_actions.write_minutes,
        meeting=secret.meeting,
        text=minutes.text,
        by=committee.clerk,
    )

    minutes = write(committee, secret.meeting, "Warmly welcomed.")

    assert minutes_actions.describe_stale_draft(minutes) == ""
    assert "Warmly welcomed." in (text := public_pages_text(client, secret))
    assert SECRET not in text
    chain.export(tmp_path / "chain")
    assert SECRET not in (tmp_path / "chain").read_text()


@pytest.mark.parametrize("write", making.MINUTES_WRITERS)
def test_minutes_allow_public_text_that_matches_private_text(write, committee):
    item = making.item(committee)
    item = make_private(committee, item, public_title=f"{item.title} (exempt)")
    making.record(committee, item, wording="The contract was let.", public_wording="The contract was let")

    minutes = write(committee, item.meeting)

    assert "The contract was let" in minutes.text


@pytest.mark.parametrize("write", making.MINUTES_WRITERS)
def test_minutes_allow_wording_shared_with_a_public_item(write, committee):
    wording = "That the recommendations contained in the report be approved."
    private = make_private(committee, making.item(committee))
    making.record(committee, private, wording=wording)
    item = agenda.list_item(meeting=private.meeting, title="The budget", by=committee.clerk)
    making.record(committee, item, wording=wording)

    minutes = write(committee, item.meeting)

    assert wording in minutes.text


def test_item_in_confirmed_minutes_cannot_be_made_private(committee):
    taken = making.item(committee, days_ago=14)
    minutes = minutes_actions.write_minutes(meeting=taken.meeting, text="The plan was discussed.", by=committee.clerk)
    minutes_actions.confirm_minutes(minutes=minutes, at_meeting=making.item(committee).meeting, by=committee.clerk)

    with raises_code(ActionError, "already_public"):
        make_private(committee, taken)


def test_actions_and_corrections_inherit_privacy(client, committee, secret):
    make_private(committee, secret)
    making.record(committee, secret, wording=SECRET)
    decision = secret.decisions.get()
    confirm.confirm_decision(decision=decision, by=committee.chair)
    action = action_items.assign_action(
        agenda_item=secret, text=f"Ring about {SECRET}", owner_title="Head", by=committee.clerk
    )
    later = making.item(committee)
    correction = record_decision(
        agenda_item=later,
        outcome=Outcome.APPROVED,
        wording=f"That minute 1 read: {SECRET}.",
        decided_on=timezone.localdate(later.meeting.starts_at),
        kind=Decision.Kind.CORRECTION,
        concerns=decision,
        reasons="A slip.",
        by=committee.clerk,
    )

    texts = [public_pages_text(client, secret), public_pages_text(client, later)]
    texts += [client.get(f"/meetings/{later.meeting_id}/{kind}/").content.decode() for kind in ("actions", "notice")]

    assert not [text for text in texts if SECRET in text]
    assert client.get(f"/decisions/{correction.pk}/").status_code == 404
    assert {f"decision:{correction.pk}", f"meetingaction:{action.pk}"} <= set(visibility.grounds())


def test_correcting_a_correction_of_private_decision_needs_private_item(committee, secret):
    make_private(committee, secret)
    correcting = {"kind": Decision.Kind.CORRECTION, "reasons": "A slip."}
    first = making.settle(committee, making.record(committee, secret, wording=SECRET))
    corrected = making.settle(committee, making.record(committee, making.item(committee), concerns=first, **correcting))
    again = making.item(committee)
    kwargs = {"by": committee.clerk, "concerns": corrected, "public_wording": "A slip was put right.", **correcting}

    assert error_codes(making.recording_errors(agenda_item=again, **kwargs)) == ["exempt_decision_in_public_item"]
    make_private(committee, again)
    assert making.recording_errors(agenda_item=AgendaItem.objects.get(pk=again.pk), **kwargs) == []


def test_discharge_of_condition_from_private_correction_is_private(client, committee, secret):
    """The correction is recorded under a public item."""
    chain.save_with_entry(secret, action="item.named", by=making.BY)
    make_private(committee, secret)
    first = making.settle(committee, making.record(committee, secret, wording=SECRET))
    new_condition = making.condition(text=f"That {SECRET} is signed.", discharging=Condition.Discharging.CHAIR)
    correcting = {
        "kind": Decision.Kind.CORRECTION,
        "reasons": "A slip.",
        "concerns": first,
        "conditions": [new_condition],
    }
    outcome = Outcome.APPROVED_WITH_CONDITIONS
    corrected = making.settle(committee, making.record(committee, making.item(committee), outcome, **correcting))
    condition = corrected.conditions.get()

    met = making.settle(committee, making.record_discharge(committee, condition))

    assert SECRET in met.title
    assert SECRET not in public_pages_text(client, secret)
    assert client.get(met.get_absolute_url()).status_code == 404
    assert SECRET not in WorkItem.objects.get(decision=met).title
    assert {f"decision:{met.pk}", f"condition:{condition.pk}"} <= visibility.grounds().keys()
    taking_back = {"kind": Decision.Kind.RESCISSION, "concerns": met, "by": committee.clerk}
    errors = making.recording_errors(agenda_item=making.item(committee), **taking_back)
    assert "exempt_decision_in_public_item" in error_codes(errors)


def test_removed_private_item_stays_private_in_work_programme(committee):
    planned = work_programme.plan_item(body=committee.body, title=SECRET, by=committee.clerk)
    meeting = making.item(committee, held=False).meeting
    item = work_programme.add_to_agenda(work_item=planned, meeting=meeting, by=committee.clerk)
    make_private(committee, item)

    agenda.remove_item(agenda_item=item, reason="Not ready.", by=committee.clerk)

    assert f"workitem:{planned.pk}" in visibility.grounds()
    again = work_programme.add_to_agenda(work_item=planned, meeting=meeting, by=committee.clerk)
    assert exempt_information.privacy_fields(again) == EXEMPT


def test_referred_private_item_uses_other_bodys_ground(committee, send_board):
    item = making.item(committee)
    make_private(committee, item)

    referred = work_programme.refer_item(agenda_item=item, to=send_board.body, by=committee.clerk)
    soon = timezone.now() + timedelta(days=20)
    meeting = schedule.schedule_meeting(body=send_board.body, starts_at=soon, by=send_board.clerk)
    listed = work_programme.add_to_agenda(work_item=referred, meeting=meeting, by=send_board.clerk)

    assert (listed.access, listed.public_title) == (Access.NOT_FOR_PUBLICATION, "A contract")


def test_the_summary_of_a_private_item_is_public(client, committee, secret):
    make_private(committee, secret)
    private_session.summarise_item(
        agenda_item=secret,
        public_summary="A contract for school meals was let.",
        exclusion_resolution="That the public be excluded.",
        by=committee.clerk,
    )

    assert "A contract for school meals was let." in public_pages_text(client, secret)


@pytest.mark.parametrize(
    ("changed", "code"),
    [
        ({"public_title": " "}, "public_title_required"),
        ({"exempt_paragraph": 9}, "exempt_paragraph_required"),
        ({"closed_reason": ""}, "public_interest_required"),
        ({"access": Access.OPEN}, "ground_required"),
        ({"access": Access.NOT_FOR_PUBLICATION}, "wrong_ground"),
    ],
)
def test_publishing_without_the_lawful_public_part_is_refused(committee, secret, changed, code):
    with raises_code(ActionError, code):
        make_private(committee, secret, **changed)


def test_partnership_uses_not_for_publication_instead_of_exempt(send_board):
    item = making.item(send_board)

    with raises_code(ActionError, "wrong_ground"):
        make_private(send_board, item)
    closed = make_private(
        send_board, item, access=Access.NOT_FOR_PUBLICATION, exempt_paragraph=None, closed_reason="One child."
    )

    assert exempt_information.describe_ground(closed) == "Not for publication. One child."


@pytest.mark.parametrize("became_public", ["confirmed", "published"])
def test_public_decision_cannot_be_made_private(client, committee, secret, became_public):
    decision = making.record(committee, secret)
    if became_public == "confirmed":
        making.settle(committee, decision)
    else:
        publish.publish_notice(decision=decision, by=committee.clerk)

    with raises_code(ActionError, "already_public"):
        make_private(committee, secret)

    assert client.get(f"/decisions/{decision.pk}/").status_code == 200


def test_public_deferral_stays_public_when_text_returns_in_private(client, committee):
    edition = making.draft(committee)
    making.submit(edition, making.route(committee), committee)
    costs = implications.add_implication_type(body=committee.body, name="Finance", by=committee.clerk)
    deferral = making.decide(committee, edition, Outcome.DEFERRED)
    make_private(committee, making.item(committee, making.pending_submission(edition), held=False))
    signed = {"signed_off_by_post": "Head of Finance", "signed_off_on": timezone.localdate()}
    means = implications.record_implication(edition=edition, kind=costs, text=SECRET, by=committee.lead, **signed)

    page = deferral.get_absolute_url()
    for url in (page, f"{page}text/", edition.document.get_absolute_url()):
        assert client.get(url).status_code == 200, url
    for url in (f"/meetings/{deferral.agenda_item.meeting_id}/", "/decisions/"):
        assert page in client.get(url).content.decode(), url
    assert client.get(f"/decisions/{deferral.pk}.json").json()["entry"]["payload"]
    hidden = visibility.grounds()
    assert not {f"decision:{deferral.pk}", f"pin:{deferral.pin_id}", f"edition:{edition.pk}"} & hidden.keys()
    assert {f"submission:{deferral.submission_id}", f"implication:{means.pk}"} <= hidden.keys()


def test_form_warns_what_stays_public(committee):
    edition = making.draft(committee)
    making.submit(edition, making.route(committee), committee)
    first = making.item(committee, making.pending_submission(edition))
    assert CloseItemForm(about=first).intro == ""
    making.settle(committee, making.record(committee, first, Outcome.DEFERRED))

    again = making.item(committee, making.pending_submission(edition), held=False)

    assert "earlier public decisions on this document" in CloseItemForm(about=again).intro


def test_public_deferral_cannot_be_made_private_later(committee):
    edition = making.draft(committee)
    making.submit(edition, making.route(committee), committee)
    deferred = making.decide(committee, edition, Outcome.DEFERRED)
    again = make_private(committee, making.item(committee, making.pending_submission(edition)))
    making.record(committee, again)

    with raises_code(ActionError, "already_public"):
        make_private(committee, deferred.agenda_item)


def test_private_text_cannot_be_decided_in_public(committee):
    submission = making.submit(making.draft(committee), making.route(committee), committee)
    item = making.item(committee, submission)
    submission.refresh_from_db()
    submission.access = Access.EXEMPT
    chain.save_with_entry(submission, action="submission.closed", by=making.BY)

    errors = making.recording_errors(agenda_item=AgendaItem.objects.get(pk=item.pk), by=committee.clerk)

    assert "exempt_text_in_public_item" in error_codes(errors)


def test_ground_can_be_corrected_after_confirmation(committee, secret):
    make_private(committee, secret)
    making.settle(committee, making.record(committee, secret))

    assert make_private(committee, secret, exempt_paragraph=5).exempt_paragraph == 5


def test_public_summary_appears_on_decision_register_and_meeting_pages(client, committee, secret):
    secret = make_private(committee, secret)
    decision = making.settle(committee, making.record(committee, secret, wording=SECRET, public_wording="It was let."))
    private_session.summarise_item(
        agenda_item=secret,
        public_summary="Two offers were compared.",
        exclusion_resolution="That the public be excluded.",
        by=committee.clerk,
    )
    publish.publish_notice(decision=decision, by=committee.clerk)

    urls = decision.get_absolute_url(), f"/meetings/{secret.meeting_id}/", f"/decisions/{decision.pk}.json"
    for url in urls:
        text = client.get(url).content.decode()
        assert "It was let." in text
        assert "Two offers were compared." in text
        assert "paragraph 3 of Schedule 12A" in text
        assert "A contract" in text
        assert SECRET not in text
    of_this_board = f"?body={committee.body.slug}&outcome=approved"
    for url in ("/decisions/", "/decisions.json", "/decisions.csv", f"/decisions/{of_this_board}"):
        assert "A contract" in (text := client.get(url).content.decode())
        assert SECRET not in text


def test_private_decision_requires_public_wording(committee, secret):
    secret = make_private(committee, secret)

    with raises_code(ActionError, "public_wording_required"):
        making.record(committee, secret, public_wording=" ")
    decision = making.record(committee, secret)
    waiting = [each.sentence for each in todo.get_tasks(committee.clerk)]

    assert decision.public_title == "A contract"
    assert any("Write the public summary of item 1" in sentence for sentence in waiting)


def test_replaced_decision_redirects_to_replacement(client, committee, secret):
    first = making.record(committee, secret)
    again = making.record(committee, secret, replaces=first)
    last = making.record(committee, secret, replaces=again)

    for url in ("/decisions/{}/", "/decisions/{}.json"):
        response = client.get(url.format(first.pk))
        assert (response.status_code, response.url) == (301, url.format(last.pk))
    make_private(committee, secret)
    assert client.get(f"/decisions/{first.pk}/").status_code == 404


def test_decision_made_private_must_be_rerecorded_before_confirmation(committee, secret):
    decision = making.record(committee, secret)
    make_private(committee, secret)

    with raises_code(ActionError, "public_wording_required"):
        making.settle(committee, decision)


def postponed(committee, **listed):
    """Return a postponed meeting with published papers and its replacement, both with the same item."""
    soon = timezone.now() + timedelta(days=20)
    first = schedule.schedule_meeting(body=committee.body, starts_at=soon, by=committee.clerk)
    item = agenda.list_item(meeting=first, by=committee.clerk, **listed)
    offers = file_actions.store_file(name="offers.txt", data=b"Ten pounds.", by=committee.clerk)
    paper_actions.attach_paper(agenda_item=item, title="Offers compared", file=offers, by=committee.clerk)
    paper_actions.publish_papers(meeting=first, by=committee.clerk)
    then = soon + timedelta(days=7)
    return first, status.postpone_meeting(meeting=first, starts_at=then, reason="Snow.", by=committee.clerk)


@pytest.mark.parametrize("has_a_text", [False, True])
def test_privacy_applies_to_the_postponed_agenda_too(client, committee, has_a_text):
    listed = {"title": SECRET}
    if has_a_text:
        edition = making.draft(committee, SECRET, titled=SECRET)
        listed["submission"] = making.submit(edition, making.route(committee), committee)
    first, last = postponed(committee, **listed)
    called_off = f"/meetings/{first.pk}/"
    papers = [f"{called_off}papers/{each.number}/" for each in first.papers.all()]
    assert SECRET in client.get(called_off).content.decode()
    agenda.amend_item(agenda_item=last.agenda.get(), title="Larkspur", by=committee.clerk)

    make_private(committee, last.agenda.get())

    assert "1. A contract" in client.get(called_off).content.decode()
    for url in (called_off, f"{called_off}agenda/", f"{called_off}pack/"):
        assert SECRET not in client.get(url).content.decode(), url
    assert {client.get(url).status_code for url in papers} == {404}

    private_session.make_item_public(
        agenda_item=last.agenda.get(), reason="The contract is signed.", by=committee.clerk
    )

    assert SECRET in client.get(called_off).content.decode()
    assert {download_status(client, url) for url in papers} == {200}


def test_confirmed_minutes_stay_public_when_carried_item_becomes_private(client, committee):
    first = making.item(committee, held=False, days_ago=7).meeting
    agenda.list_item(meeting=first, title=SECRET, by=committee.clerk)
    status.mark_inquorate(meeting=first, reason="Two came.", by=committee.clerk)
    minutes = minutes_actions.write_minutes(meeting=first, text="Two came, and went home.", by=committee.clerk)
    last = making.item(committee, held=False).meeting
    unfinished_business.carry_forward(meeting=first, onto=last, by=committee.clerk)
    last = status.hold_meeting(meeting=last, by=committee.clerk)
    minutes_actions.confirm_minutes(minutes=minutes, at_meeting=last, by=committee.clerk)

    taken = last.agenda.get(title=SECRET)
    assert "the approved minutes of the meeting" in CloseItemForm(about=taken).intro
    make_private(committee, taken)

    assert "Two came, and went home." in client.get(f"/meetings/{first.pk}/minutes/").content.decode()
    assert SECRET not in client.get(f"/meetings/{first.pk}/agenda/").content.decode()


@pytest.mark.parametrize("write", making.MINUTES_WRITERS)
def test_signed_scan_cannot_confirm_minutes_that_predate_privacy(write):
    elsewhere = making.board("Forum", official_record=Body.OfficialRecord.ELSEWHERE)
    item = making.item(elsewhere)
    write(elsewhere, item.meeting)
    make_private(elsewhere, item, access=Access.NOT_FOR_PUBLICATION, exempt_paragraph=None)
    scan = file_actions.store_file(name="signed.pdf", data=pdf("the minutes"), by=elsewhere.clerk)

    assert_rejected(
        "minutes_predate_private_session",
        minutes_actions.file_official_record,
        meeting=item.meeting,
        signed=scan,
        by=elsewhere.clerk,
    )


def test_called_off_agenda_cannot_make_publicly_decided_text_private(committee):
    edition = making.draft(committee)
    first, last = postponed(committee, submission=making.submit(edition, making.route(committee), committee))
    agenda.remove_item(agenda_item=last.agenda.get(), reason="It is taken earlier.", by=committee.clerk)
    making.decide(committee, edition)

    with raises_code(ActionError, "already_public"):
        make_private(committee, first.agenda.get())


def test_only_clerk_makes_item_private(send_board, committee, secret):
    with raises_code(ActionError, "not_clerk"):
        private_session.make_item_private(agenda_item=secret, by=send_board.clerk, **EXEMPT)


def test_a_summary_without_the_resolution_to_exclude_is_refused(committee, secret):
    make_private(committee, secret)

    with raises_code(ActionError, "exclusion_resolution_required"):
        private_session.summarise_item(agenda_item=secret, public_summary="A contract.", by=committee.clerk)


def approve_in_private(board, then):
    """Approve an edition in private and return the decision. Its text and all its titles contain `SECRET`."""
    edition = making.draft(board, SECRET, titled=SECRET)
    submission = making.submit(edition, making.route(board, then), board)
    item = making.item(board, submission, held=False)
    make_private(board, item)
    status.hold_meeting(meeting=item.meeting, by=board.clerk)
    return making.settle(board, making.record(board, AgendaItem.objects.get(pk=item.pk)))


def test_privacy_carries_over_to_next_body(client, committee, wellbeing):
    decision = approve_in_private(committee, wellbeing)

    following = making.pending_submission(decision.submission.passage.edition)
    listed = making.item(wellbeing, following, held=False)

    assert (following.body, following.access) == (wellbeing.body, Access.EXEMPT)
    assert listed.access == Access.EXEMPT
    assert f"pin:{decision.pin_id}" in visibility.grounds()
    assert exempt_information.privacy_fields(listed) == EXEMPT
    with raises_code(ActionError, "wrong_ground"):
        paper_actions.publish_papers(meeting=listed.meeting, short_notice_reason="Urgent.", by=wellbeing.clerk)


def test_private_edition_is_not_listed_publicly(client, committee, wellbeing, tmp_path):
    edition = approve_in_private(committee, wellbeing).submission.passage.edition

    assert SECRET not in client.get("/strategies/").content.decode()
    assert client.get(edition.document.get_absolute_url()).status_code == 404
    assert client.get(history_url(edition)).status_code == 404
    chain.export(tmp_path / "chain")
    assert SECRET not in (tmp_path / "chain").read_text()
    assert verify.main([str(tmp_path / "chain")]) == 0


def test_document_stays_public_alongside_private_edition(client, committee, wellbeing):
    edition = approve_in_private(committee, wellbeing).submission.passage.edition
    open_one = making.draft(committee, "Every child is heard.", slug="2027")
    making.submit(open_one, making.route(committee), committee)

    page = client.get(history_url(edition)).content.decode()

    assert f"Awaiting approval: {open_one.title}" in page
    assert edition.title not in page.replace(edition.document.title, "")


def submit_in_private(board, edition, *then, **changed):
    private = EXEMPT | changed
    return submit.submit_edition(
        edition=edition,
        route=Route.objects.first() or making.route(board, *then),
        privacy=Privacy(**{name: private[name] for name in ("access", "exempt_paragraph", "closed_reason")}),
        public_title=private["public_title"],
        by=board.lead,
    )


def test_draft_referred_back_in_private_is_not_listed(client, committee):
    edition = making.draft(committee, SECRET, titled=SECRET)
    submit_in_private(committee, edition)
    making.decide(committee, edition, Outcome.REFERRED_BACK, public_wording="Referred back.")

    assert IN_DEVELOPMENT not in client.get("/strategies/").text


def test_private_submission_is_never_public(client, committee, tmp_path):
    edition = making.draft(committee, SECRET, titled=SECRET)
    urls = ["/strategies/", edition.document.get_absolute_url(), history_url(edition), "/decisions.json", "/meetings/"]

    def read():
        return " ".join(client.get(each).content.decode() for each in urls)

    assert SECRET not in read()  # Still a draft.
    costs = implications.add_implication_type(body=committee.body, name="Finance", by=committee.clerk)
    signed = {"signed_off_by_post": "Head of Finance", "signed_off_on": timezone.localdate()}
    implications.record_implication(
        edition=edition, kind=costs, text=f"{SECRET} costs two million.", by=committee.lead, **signed
    )
    submission = submit_in_private(committee, edition)
    assert SECRET not in read()  # Meeting date to be confirmed.
    meeting = schedule.schedule_meeting(
        body=committee.body, starts_at=timezone.now() + timedelta(days=30), by=committee.clerk
    )
    agenda.list_item(meeting=meeting, submission=submission, by=committee.clerk)
    paper_actions.publish_papers(meeting=meeting, by=committee.clerk)

    urls.append(f"/meetings/{meeting.pk}/")
    assert SECRET not in read()
    assert "1. A contract" in read()
    assert "paragraph 3 of Schedule 12A" in read()
    chain.export(tmp_path / "chain")
    assert SECRET not in (tmp_path / "chain").read_text()


@pytest.mark.parametrize(
    ("changed", "code"),
    [
        ({"public_title": " "}, "public_title_required"),
        ({"exempt_paragraph": None}, "exempt_paragraph_required"),
        ({"closed_reason": ""}, "public_interest_required"),
        ({"access": Access.NOT_FOR_PUBLICATION}, "wrong_ground"),
    ],
)
def test_private_submission_requires_ground(committee, changed, code):
    edition = making.draft(committee, SECRET, titled=SECRET)

    with raises_code(ActionError, code):
        submit_in_private(committee, edition, **changed)

    edition.refresh_from_db()
    assert edition.state == EditionState.DRAFTING


def test_delegated_decision_on_private_text_requires_ground(committee):
    submission = submit_in_private(committee, making.draft(committee, SECRET, titled=SECRET))
    resolution = Resolution(outcome=Outcome.APPROVED, wording="Yes.", decided_on=timezone.localdate())

    mandate = Mandate(basis=Basis.DELEGATED, decided_by=committee.lead, clause="Part 3")

    with pytest.raises(ActionError) as refused:
        delegated.decide_outside_a_meeting(
            body=committee.body, mandate=mandate, submission=submission, resolution=resolution, by=committee.clerk
        )

    assert "exemption_ground_required" in refused.value.codes


def test_lead_officer_can_make_unscheduled_text_public(client, committee, send_board):
    edition = making.draft(committee, SECRET, titled=SECRET)
    submission = submit_in_private(committee, edition)
    with raises_code(ActionError, "not_clerk_or_monitoring_officer"):
        private_session.make_text_public(edition=edition, reason="The contract is signed.", by=send_board.lead)
    with raises_code(ActionError, "reason_required"):
        private_session.make_text_public(edition=edition, reason=" ", by=committee.lead)
    item = making.item(committee, submission, held=False)
    assert private_session.validate_make_text_public(edition=edition, by=committee.lead)
    agenda.remove_item(agenda_item=item, reason="Not ready.", by=committee.clerk)

    private_session.make_text_public(edition=edition, reason="The contract is signed.", by=committee.lead)

    assert SECRET in client.get("/strategies/").content.decode()
    assert error_codes(private_session.validate_make_text_public(edition=edition, by=committee.lead)) == ["not_private"]


def test_lead_officer_cannot_make_deferred_text_public(committee):
    """That would also publish the body's reasons, and the item's interests and actions."""
    edition = making.draft(committee, SECRET, titled=SECRET)
    submit_in_private(committee, edition)
    making.decide(committee, edition, Outcome.DEFERRED)

    with raises_code(ActionError, "not_clerk_or_monitoring_officer"):
        private_session.make_text_public(edition=edition, reason="The contract is signed.", by=committee.lead)
    assert private_session.validate_make_text_public(edition=edition, by=committee.clerk) == []


@pytest.mark.parametrize("who", ["its clerk", "the monitoring officer"])
def test_clerk_or_monitoring_officer_makes_text_public(client, committee, wellbeing, monitoring, who):
    decision = approve_in_private(committee, wellbeing)
    edition = decision.submission.passage.edition
    for other in (wellbeing.clerk, committee.lead, committee.chair):
        assert private_session.validate_make_item_public(agenda_item=decision.agenda_item, by=other)
    if who == "its clerk":
        appointments.appoint(
            person=committee.clerk, body=wellbeing.body, post=Post.CLERK, valid_from=making.LONG_AGO, by=making.BY
        )
    by = committee.clerk if who == "its clerk" else monitoring

    opened = private_session.make_item_public(agenda_item=decision.agenda_item, reason="The contract is signed.", by=by)

    assert opened.access == Access.OPEN
    assert not Submission.objects.filter(passage__edition=edition).exclude(access=Access.OPEN).exists()
    assert client.get(f"/decisions/{decision.pk}/").status_code == 200
    assert SECRET in client.get("/strategies/").content.decode()
    entry = LedgerEntry.objects.get(action="item.opened")
    assert "The contract is signed." in entry.payload.canonical
    assert not integrity.verify().problems


def test_making_item_public_includes_papers_with_same_ground(committee):
    item = making.item(committee, held=False)
    papers = [
        paper_actions.attach_paper(agenda_item=item, title=access.label, access=access, by=committee.clerk)
        for access in (Access.OPEN, Access.CONFIDENTIAL)
    ]
    item = make_private(committee, item)

    opened = private_session.make_item_public(agenda_item=item, reason="It is in the newspaper.", by=committee.clerk)

    assert exempt_information.describe_ground(opened) == ""
    for paper in papers:
        paper.refresh_from_db()
    assert [each.access for each in papers] == [Access.OPEN, Access.CONFIDENTIAL]
    assert error_codes(private_session.validate_make_item_public(agenda_item=opened, by=committee.clerk)) == [
        "item_is_public"
    ]

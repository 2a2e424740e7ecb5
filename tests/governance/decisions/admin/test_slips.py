"""A clerk fixes attendance, interests and any detail of a decision before it is confirmed."""

from unittest.mock import patch

import pytest
from bs4 import BeautifulSoup
from django.urls import reverse
from django.utils import timezone

from governance.audit import integrity
from governance.bodies.actions import appointments
from governance.decisions import shortfalls, sign_off
from governance.decisions.actions import ask_chair, confirm, delegated, publish, queries, recount
from governance.decisions.conditions.actions import discharge
from governance.decisions.confirmation_summary import build_summary
from governance.models import Basis, Decision, Post, Seat, Terms
from governance.rules import effective_dates
from governance.rules.types import Mandate, Resolution, Votes
from governance.scrutiny.call_in.actions import receive_call_in
from governance.states import ConditionState, Outcome
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_detail_url, get_item_url
from signpost.errors import error_codes
from tests.factories import governance as making
from tests.governance.support import todo
from tests.governance.support.action_forms import WHY, action_url
from tests.governance.support.officers import signed_in
from tests.wording import CORRECTED_ON

pytestmark = pytest.mark.django_db


class Scene:
    """An item that all three members attended. The quorum is two."""

    def __init__(self, **terms):
        self.board = making.board("Board of three", rule={"at_least": 2}, seats=[Seat.COUNCILLOR] * 3, **terms)
        self.item = making.item(self.board)
        making.attend(self.item, self.board.clerk, *self.board.members)
        self.clerk = signed_in(self.board.clerk, "Governance officer")

    def record(self, *args, **changed):
        return making.record(self.board, self.item, *args, **changed)

    @property
    def current(self):
        return self.item.decisions.exclude_replaced().get()

    def save_apologies(self, count):
        data = {}
        for number, member in enumerate(self.board.members):
            data[f"member-{member.pk}-state"] = "apologies" if number < count else "present"
            data[f"member-{member.pk}-mode"] = "in_room"
        url = reverse("governance_admin:meeting-attendance", args=[self.item.meeting_id])
        return self.clerk.post(url, data, follow=True).text

    def correct(self, decision, **typed):
        """Send the Correct form as a browser would, and return the response."""
        url = action_url("decision", decision, "correct-record")
        form = BeautifulSoup(self.clerk.get(url).text, "html.parser").select_one("form.governance-form")
        data = {each["name"]: each.get("value", "") for each in form.select("input:not([type=checkbox])")}
        data |= {each["name"]: "on" for each in form.select("input[checked]")}
        data |= {each["name"]: each.text for each in form.select("textarea")}
        for each in form.select("select"):
            data[each["name"]] = (each.select_one("[selected]") or each.option)["value"]
        return self.clerk.post(url, data | {"reason": "A slip."} | typed)


def list_task_urls(person):
    return [task.url for task in todo.get_tasks(person)]


def test_saving_attendance_updates_the_decision_and_keeps_the_chairs_task():
    scene = Scene()
    first = scene.record(Outcome.APPROVED_WITH_CONDITIONS)

    assert "Attendance updated in the decision on item 1" in scene.save_apologies(1)

    assert scene.current.quorum["present"] == 2
    assert scene.current.conditions.get().text == first.conditions.get().text
    assert list_task_urls(scene.board.chair) == [sign_off.get_url(scene.current)]
    assert ask_chair.find_meeting_recipients(scene.item.meeting) == {scene.board.chair: True}
    making.settle(scene.board, scene.current)
    assert integrity.verify().is_whole


def test_the_chair_sees_the_reason_for_each_correction():
    scene = Scene()
    scene.correct(scene.record(), wording="That £45,000 be spent.")
    scene.save_apologies(1)

    assert ("Reason for correction", "A slip.\nAttendance was corrected.") in build_summary(scene.current)


def test_chairs_link_and_query_survive():
    scene = Scene(confirming=Terms.Confirming.LINK)
    chair = scene.board.chair
    first = scene.record()
    link = confirm.send_link(decision=first, person=chair, by=scene.board.clerk)
    queries.query_decisions(texts={first: "The amount is wrong."}, by=chair, link=link)

    scene.save_apologies(1)

    assert sign_off.get_open_queries().get().decision == scene.current != first
    assert confirm.confirm_by_link(link=link, decision=scene.current, by=chair)


@pytest.mark.parametrize(
    ("absent", "votes", "problem", "fix"),
    [
        (2, Votes(), "now inquorate", {"outcome": "deferred", "wording": "That it be deferred."}),
        (1, Votes(votes_for=3, votes_against=0), "3 votes are recorded", {"votes_for": 2}),
    ],
)
def test_clerk_gets_a_task_when_the_decision_no_longer_holds(absent, votes, problem, fix):
    scene = Scene()
    first = scene.record(votes=votes)
    url = action_url("decision", first, "correct-record")

    assert problem in scene.save_apologies(absent)
    assert url in list_task_urls(scene.board.clerk)
    assert problem in scene.clerk.get(url).text
    assert scene.correct(first).status_code == 422
    scene.correct(first, **fix)

    assert url not in list_task_urls(scene.board.clerk)
    assert list_task_urls(scene.board.chair) == [sign_off.get_url(scene.current)]


def test_outcome_is_checked_once_the_meeting_is_quorate():
    scene = Scene()
    scene.save_apologies(2)
    first = scene.record(Outcome.DEFERRED)
    making.attend(scene.item, scene.board.clerk, *scene.board.members)

    result = recount.recount_decisions(meeting=scene.item.meeting, by=scene.board.clerk)

    assert list(error_codes(result.to_correct[scene.item])) == ["no_longer_inquorate"]
    scene.correct(first)
    assert scene.current.quorum["met"]


def test_another_clerks_fix_keeps_the_recorder_and_the_call_in():
    cabinet = making.cabinet()
    item = making.item(cabinet)
    first = making.record(cabinet, item, **WHY)
    publish.publish_notice(decision=first, by=cabinet.clerk)
    receive_call_in(decision=first, received_at=timezone.now(), grounds="No costs.", signatories=[], by=cabinet.clerk)
    other = making.person("Second clerk")
    appointments.appoint(person=other, body=cabinet.body, post=Post.CLERK, valid_from=making.LONG_AGO, by=making.BY)
    making.attend(item, other, making.member(cabinet.body, Seat.COUNCILLOR, "Ada Moss"))

    recount.recount_decisions(meeting=item.meeting, by=other)

    new = Decision.records.get(replaces=first)
    assert new.recorded_by == cabinet.clerk
    assert effective_dates.window(new) == effective_dates.window(first)
    assert effective_dates.is_suspended(new)
    assert integrity.verify().is_whole


def test_sign_off_of_a_condition_follows_the_attendance():
    scene = Scene()
    condition = making.settle(scene.board, scene.record(Outcome.APPROVED_WITH_CONDITIONS)).conditions.get()
    scene.item = making.item(scene.board)
    scene.save_apologies(0)
    discharge.discharge_condition(
        condition=condition,
        agenda_item=scene.item,
        wording="It is met.",
        evidence="A letter.",
        decided_on=timezone.localdate(scene.item.meeting.starts_at),
        by=scene.board.clerk,
    )

    scene.save_apologies(1)

    assert action_url("decision", scene.current, "correct-record") in scene.clerk.get(get_item_url(scene.item)).text
    making.settle(scene.board, scene.current)
    condition.refresh_from_db()
    assert condition.state == ConditionState.MET


def test_decision_follows_an_interest_that_is_added_or_voided():
    scene = Scene()
    scene.record()
    prefix = f"item-{scene.item.pk}-interest-new"
    declared = {f"{prefix}-membership": scene.board.members[0].pk, f"{prefix}-left_room": "on"}

    scene.clerk.post(reverse("governance_admin:item", args=[scene.item.pk]), declared)
    assert scene.current.quorum["present"] == 2
    scene.clerk.post(action_url("interest", scene.item.interests.get(), "void"), {"reason": "Wrong item."})
    assert scene.current.quorum["present"] == 3


def test_public_sees_neither_slip(client):
    scene = Scene(publishing=Terms.Publishing.CONFIRMED)
    first = scene.record(Outcome.DEFERRED, wording="That it be deferred.")
    scene.save_apologies(1)
    scene.correct(scene.current, outcome="approved", wording="That it be approved.")
    assert client.get(first.get_absolute_url(), follow=True).status_code == 404

    page = client.get(making.settle(scene.board, scene.current).get_absolute_url()).text

    assert "That it be approved." in page
    assert "deferred" not in page
    assert CORRECTED_ON not in page
    assert integrity.verify().is_whole


def test_correct_updates_a_shortfall_without_any_other_change():
    scene = Scene()
    with patch.object(shortfalls, "find_for_item", return_value=["Paper 1 was late."]):
        first = scene.record()

    scene.correct(first)

    assert scene.current.shortfalls == shortfalls.find_for_item(scene.item) != first.shortfalls


def test_each_page_leads_to_both_fixes():
    scene = Scene()
    decision = scene.record()
    meeting = scene.item.meeting

    for url in (get_step_url(meeting, Step.DECISIONS), get_item_url(scene.item), get_detail_url(decision)):
        page = scene.clerk.get(url).text
        assert action_url("decision", decision, "correct-record") in page
        assert get_step_url(meeting, Step.ATTENDANCE) in page


def test_correct_changes_a_folded_detail_and_keeps_the_rest():
    scene = Scene()
    mover, wrong, right = scene.board.members
    first = scene.record(votes=Votes(by_consensus=True, mover=mover, seconder=wrong), minute_number="12")

    assert scene.correct(first).context["form"].has_error("__all__", "nothing_changed")
    scene.correct(first, seconder=right.pk)
    without_details = {"outcome": "approved", "wording": "That it be agreed.", "reason": "A slip."}
    scene.clerk.post(action_url("decision", scene.current, "correct-record"), without_details)

    new = scene.current
    assert new.wording == "That it be agreed."
    assert (new.by_consensus, new.mover, new.seconder, new.minute_number) == (True, mover, right, "12")


def test_correct_reinstates_a_decision_between_meetings_with_new_details():
    scene = Scene()
    first = delegated.decide_outside_a_meeting(
        body=scene.board.body,
        mandate=Mandate(basis=Basis.CHAIRS_ACTION, decided_by=scene.board.chair, clause="Part 3"),
        resolution=Resolution(outcome=Outcome.APPROVED, wording="That it be paid.", decided_on=timezone.localdate()),
        title="A grant",
        by=scene.board.clerk,
    )
    voided = delegated.void_decision(replaces=first, reason="Not taken.", by=scene.board.clerk)
    private = {"access": "not_for_publication", "closed_reason": "It names a child."}

    scene.correct(
        voided,
        outcome="approved",
        title="A loan",
        clause="Part 4",
        public_title="A payment",
        public_wording="Agreed.",
        **private,
    )

    new = Decision.records.get(replaces=voided)
    assert (new.title, new.authority, new.wording) == ("A loan", "Part 4", first.wording)
    assert new.is_kept_private


def test_correct_points_a_rescission_at_the_corrected_decision():
    scene = Scene()
    approval = making.settle(scene.board, scene.record())
    scene.item = making.item(scene.board)
    scene.save_apologies(0)
    rescission = scene.record(kind=Decision.Kind.RESCISSION, concerns=approval, **WHY)
    scene.correct(approval, wording="That it be agreed.")
    corrected = making.settle(scene.board, approval.later.get(kind=Decision.Kind.CORRECTION))

    scene.correct(rescission)

    assert scene.current.concerns == corrected

"""A chair gets one email, one task and one page for a meeting, and can say what is wrong."""

import re

import pytest
from django.test import Client
from django.urls import reverse

from governance.audit import integrity
from governance.decisions import sign_off
from governance.decisions.actions import ask_chair, confirm, correct, queries
from governance.decisions.admin.correction import CorrectDecisionForm
from governance.meetings.actions import agenda, private_session, schedule, status
from governance.models import Access, Decision, DecisionQuery, LedgerPayload, Terms
from governance.states import Outcome
from governance.ui.meeting_steps import Step, get_step_url
from tests.factories import governance as making
from tests.form_values import get_shown_values
from tests.governance.support import officers, todo
from tests.governance.support.rejections import assert_rejected

TITLES = ("Short breaks", "School travel", "Speech therapy")
WRONG = "We agreed <two> years."


@pytest.fixture(scope="module")
def module_data(module_db):
    data = {}
    for method in (Terms.Confirming.CHAIR, Terms.Confirming.LINK):
        board = making.board(f"Board by {method}", confirming=method)
        meeting = schedule.schedule_meeting(
            body=board.body, starts_at=making.recent_start_time(), in_the_past=True, by=board.clerk
        )
        agenda.list_item(meeting=meeting, title="Apologies for absence", by=board.clerk)
        items = [agenda.list_item(meeting=meeting, title=title, by=board.clerk) for title in TITLES]
        status.hold_meeting(meeting=meeting, by=board.clerk)
        data[method.value] = board, items
    return data


class Case:
    """A meeting whose chair acts only through the latest email."""

    def __init__(self, board, items, method, outbox, capture):
        self.board = board
        self.items = items
        self.uses_link = method == Terms.Confirming.LINK
        self.outbox = outbox
        self.capture = capture
        self.client = Client() if self.uses_link else officers.signed_in(board.chair, role="Chair")

    def run(self, function, *args, **kwargs):
        with self.capture(execute=True):
            return function(*args, **kwargs)

    def record(self, items):
        return [self.run(making.record, self.board, item) for item in items]

    def ask(self, decision):
        if self.uses_link:
            self.run(confirm.send_link, decision=decision, person=self.board.chair, by=self.board.clerk)
        self.run(ask_chair.request_outstanding, by=making.BY)

    def emails(self, person):
        return [each for each in self.outbox if each.to == [person.user.email]]

    def open(self, email=-1, **data):
        body = self.emails(self.board.chair)[email].body
        url = re.search(r"://[^/]+(\S+)", body)[1]
        if self.uses_link:
            data["code"] = re.search(r"(\w{4}-){3}\w{4}", body)[0]
        return self.run(self.client.post, url, data, follow=True) if data else self.client.get(url)

    def query(self, decision, text=WRONG):
        name = f"wrong_{decision.agenda_item_id}"
        return self.open(query=name, shown=decision.pk, **{name: text})


@pytest.fixture(params=["chair", "link"])
def case(request, initial_data, mailoutbox, django_capture_on_commit_callbacks):
    return Case(*initial_data[request.param], request.param, mailoutbox, django_capture_on_commit_callbacks)


def list_tasks(person):
    return [task.title for task in todo.get_tasks(person) if isinstance(task.subject, Decision)]


def test_decisions_recorded_one_at_a_time_share_an_email_a_task_and_a_page(case):
    first, second, third = case.record(case.items)
    expected = "Send a confirmation link to the chair" if case.uses_link else "Confirm 3 decisions"
    assert list_tasks(case.board.clerk) + list_tasks(case.board.chair) == [expected]
    case.ask(second)

    [email] = case.emails(case.board.chair)
    page = case.open().text
    assert all(f"{title}: approved" in email.body and title in page for title in TITLES)
    assert "present for each item" in page
    assert list_tasks(case.board.clerk) == []
    case.open(confirm=second.pk)
    assert set(Decision.records.unconfirmed()) == {first, third}
    assert "Decisions confirmed" in case.open(confirm=f"{first.pk} {third.pk}").text


def test_an_undecided_item_only_delays_the_email_and_later_decisions_get_one_more(case):
    [first] = case.record(case.items[:1])
    assert case.emails(case.board.chair) == []
    case.ask(first)
    case.open(confirm=first.pk)

    case.record(case.items[1:])

    _, later = case.emails(case.board.chair)
    assert "2 decisions" in later.subject


def test_a_query_goes_to_the_clerk_and_the_chair_is_asked_again_after_the_correction(case):
    wrong, other = case.record(case.items[:2])
    case.ask(wrong)
    for _ in range(2):
        case.query(wrong)

    [email] = case.emails(case.board.clerk)
    assert TITLES[0] in email.subject
    assert list_tasks(case.board.clerk) == ["Answer the chair’s query"]
    assert (
        "&lt;two&gt;"
        in officers.signed_in(case.board.clerk, role="Governance officer").get(sign_off.get_url(wrong)).text
    )
    outsider = officers.signed_in(making.person("Olu Outsider", signs_in=True), role="Chair")
    assert "&lt;two&gt;" not in outsider.get(sign_off.get_url(wrong)).text
    assert not LedgerPayload.objects.filter(canonical__contains="We agreed").exists()

    right = case.run(
        correct.correct_decision, decision=wrong, wording="For 2 years.", reason="A slip.", by=case.board.clerk
    )

    assert len(case.emails(case.board.chair)) == 2
    assert list_tasks(case.board.clerk) == []
    assert "For 2 years." in case.open(email=0, confirm=f"{other.pk} {wrong.pk}").text
    assert Decision.records.unconfirmed().count() == 2
    case.open(confirm=right.pk)
    assert Decision.records.unconfirmed().get() == other
    assert integrity.verify().is_whole


def test_a_chair_is_told_of_a_correction_that_they_did_not_ask_for(case):
    wrong = case.run(making.record, case.board, case.items[0], Outcome.REJECTED)
    case.ask(wrong)

    right = case.run(
        correct.correct_decision, decision=wrong, outcome=Outcome.APPROVED, reason="A slip.", by=case.board.clerk
    )

    first, second = case.emails(case.board.chair)
    assert f"{TITLES[0]}: rejected" in first.body
    assert second.subject.startswith("Record corrected.")
    assert f"{TITLES[0]}: approved (corrected record)" in second.body
    for email in (0, 1):
        page = officers.text(case.open(email=email))
        assert "Corrected" in page
        assert "Approved" in page
        assert Outcome.REJECTED.label not in page
    case.open(confirm=right.pk)
    assert not Decision.records.unconfirmed().exists()


def test_a_correction_sends_no_email_to_a_chair_who_has_not_been_asked(case):
    [wrong] = case.record(case.items[:1])

    case.run(correct.correct_decision, decision=wrong, wording="For 2 years.", reason="A slip.", by=case.board.clerk)

    assert case.emails(case.board.chair) == []


def test_the_clerk_can_reply_instead(case):
    [decision] = case.record(case.items[:1])
    case.ask(decision)
    case.query(decision)
    assert list_tasks(case.board.chair) == []
    assert_rejected("not_clerk", queries.reply_to_queries, decision=decision, reply="No.", by=case.board.lead)

    case.run(queries.reply_to_queries, decision=decision, reply="That was item 4.", by=case.board.clerk)

    assert len(case.emails(case.board.chair)) == 2
    assert "That was item 4." in case.open().text


def test_slips_save_nothing_and_lose_nothing(case):
    [decision] = case.record(case.items[:1])
    case.ask(decision)
    elsewhere = making.record(case.board, making.item(case.board, days_ago=3))

    assert "We agreed" in case.open(confirm=decision.pk, **{f"wrong_{decision.agenda_item_id}": WRONG}).text
    for text in (" ", "\x00", "x" * 2001):
        assert "There is a problem" in case.query(decision, text).text
    case.open(confirm=elsewhere.pk)

    assert Decision.records.unconfirmed().count() == 2
    assert not DecisionQuery.objects.exists()


def test_an_exempt_item_is_not_named_in_the_email(case):
    decision = making.record(case.board, case.items[0], public_wording="Decided.")
    case.items[0].access = Access.EXEMPT
    making.save_without_ledger(case.items[0])

    case.ask(decision)

    [email] = case.emails(case.board.chair)
    for private in (TITLES[0], Outcome.APPROVED.label.lower()):
        assert private not in email.subject + email.body


signed_in_chair = pytest.mark.parametrize("case", ["chair"], indirect=True)


def make_private(case, item):
    private_session.make_item_private(
        agenda_item=item,
        access=Access.NOT_FOR_PUBLICATION,
        public_title="A contract",
        closed_reason="Prices.",
        by=case.board.clerk,
    )


@signed_in_chair
def test_the_meeting_page_shows_when_the_chair_is_asked_and_what_they_queried(case):
    [decision] = case.record(case.items[:1])
    meeting = case.items[0].meeting
    clerk = officers.signed_in(case.board.clerk, role="Governance officer")
    page = clerk.get(get_step_url(meeting, Step.DECISIONS))
    assert "once items 3 and 4 are recorded" in page.text
    assert_rejected("not_clerk", ask_chair.request_now, meeting=meeting, by=case.board.lead)

    ask_url = reverse("governance_admin:act", args=["meeting", meeting.pk, "ask-chair"])
    assert ask_url in page.text
    page = case.run(clerk.post, ask_url, follow=True)

    assert f"has emailed {case.board.chair.name}" in page.text
    assert_rejected("nobody_to_ask", ask_chair.request_now, meeting=meeting, by=case.board.clerk)
    case.query(decision)
    page = clerk.get(get_step_url(meeting, Step.DECISIONS))
    assert page.context["main_action"].url == sign_off.get_url(decision)
    assert page.text.count("Queried by the chair") == 1


@signed_in_chair
def test_the_public_summary_releases_a_decision_that_was_made_private_later(case):
    item = case.items[0]
    case.record([item])
    make_private(case, item)
    second, third = case.record(case.items[1:])
    assert "2 decisions" in case.emails(case.board.chair)[0].subject
    case.open(confirm=f"{second.pk} {third.pk}")
    clerk = officers.signed_in(case.board.clerk, role="Governance officer")
    step = clerk.get(get_step_url(item.meeting, Step.DECISIONS)).context["main_action"]

    case.run(clerk.post, step.url, {"public_summary": "It was let."})

    decision = Decision.records.unconfirmed().get()
    assert decision.public_wording == "It was let."
    assert len(case.emails(case.board.chair)) == 2
    assert "Decisions confirmed" in case.open(confirm=decision.pk).text


@signed_in_chair
def test_the_public_summary_does_not_answer_a_query_and_is_not_typed_twice(case):
    item = case.items[0]
    clerk = case.board.clerk
    [decision] = case.record([item])
    queries.query_decisions(texts={decision: WRONG}, by=case.board.chair, link=None)
    make_private(case, item)

    correct.summarise_item_and_decision(agenda_item=item, public_summary="It was let.", by=clerk)

    assert list_tasks(clerk) == ["Answer the chair’s query"]
    queries.reply_to_queries(decision=decision, reply="It is right.", by=clerk)
    assert "Write the public summary of item 2" in [task.title for task in todo.get_tasks(clerk)]
    decision.refresh_from_db()
    shown = CorrectDecisionForm(about=decision)
    sent = CorrectDecisionForm({**get_shown_values(shown), "reason": "Made private."}, about=decision)
    assert shown["public_wording"].initial == "It was let."
    assert sent.errors == {}

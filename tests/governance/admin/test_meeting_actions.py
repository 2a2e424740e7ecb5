"""Admin actions before, during and after a meeting, and the import views."""

import io
import zipfile
from datetime import date, timedelta

import pytest
from django.core import mail
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import transaction
from django.urls import reverse
from django.utils import timezone

from governance.admin.record_urls import get_item_url
from governance.bodies.actions import appointments, registers
from governance.imports import moderngov
from governance.imports.actions.meetings import import_meeting
from governance.ledger.actors import declare_actor
from governance.meetings.actions import agenda, schedule
from governance.meetings.actions import attendance as attendance_actions
from governance.models import (
    AgendaItem,
    Attendance,
    Body,
    Condition,
    Confirmation,
    Decision,
    DecisionNotice,
    Meeting,
    MeetingAction,
    Minutes,
    Paper,
    Person,
    Post,
    Terms,
    WorkItem,
)
from governance.states import MeetingState, Outcome
from tests.factories.files import pdf
from tests.factories.governance import recent_start_time, record_decision
from tests.governance.imports.test_meetings import GET_MEETING
from tests.governance.support import approval_rounds, officers

pytestmark = pytest.mark.django_db


def upload(words: bytes = b"as it was") -> SimpleUploadedFile:
    return SimpleUploadedFile("report.pdf", pdf(words.decode()))


@pytest.fixture(scope="module")
def module_data(quorate_board_data):
    return quorate_board_data


@pytest.fixture
def submission(initial_data):
    return initial_data["submission"]


@pytest.fixture
def upcoming_meeting(cast, submission) -> Meeting:
    """A meeting in 30 days with the strategy on its agenda."""
    meeting = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=30), by=cast.clerk)
    agenda.list_item(meeting=meeting, submission=submission, recommendation="That it be approved.", by=cast.clerk)
    return meeting


@pytest.fixture
def item(cast, submission) -> AgendaItem:
    """The strategy item at yesterday's meeting, which every member attended."""
    meeting = schedule.schedule_meeting(
        body=cast.board, starts_at=recent_start_time() - timedelta(days=1), in_the_past=True, by=cast.clerk
    )
    item = agenda.list_item(meeting=meeting, submission=submission, recommendation="That it go.", by=cast.clerk)
    schedule.hold_meeting(meeting=meeting, by=cast.clerk)
    for membership in cast.board.memberships.all():
        attendance_actions.record_attendance(
            meeting=meeting, membership=membership, state=Attendance.State.PRESENT, by=cast.clerk
        )
    return item


def page(meeting: Meeting) -> str:
    return reverse("governance_admin:meeting", args=[meeting.pk])


def post_action(client, about, name: str, kind: str = "", **typed):
    kind = kind or {AgendaItem: "item", MeetingAction: "action"}.get(type(about), type(about).__name__.lower())
    return client.post(reverse("governance_admin:act", args=[kind, about.pk, name]), typed, follow=True)


def item_form_data(item: AgendaItem, conditions: int = 0, **typed: str) -> dict[str, str]:
    values = {"taken_at": "14:30", "outcome": "approved", "wording": "Resolved: that it be approved."}
    values |= {"shortfall_reason": "The papers went out by email."} | typed
    sent = {f"item-{item.pk}-{name}": value for name, value in values.items()}
    count = {
        f"item-{item.pk}-condition-{name}_FORMS": str(number)
        for name, number in (("TOTAL", conditions), ("INITIAL", 0))
    }
    return sent | count | {f"item-{item.pk}-interest-new-left_room": "on"}


def record(client, item: AgendaItem, press: str = "record", **typed):
    return client.post(reverse("governance_admin:item", args=[item.pk]), item_form_data(item, **typed) | {press: "yes"})


# Before the meeting


def test_the_papers_go_out_from_the_meetings_page(clerk, upcoming_meeting):
    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "The papers are due on" in shown

    post_action(clerk, upcoming_meeting, "publish", short_notice_reason="")

    assert Paper.objects.get().published_at
    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "clear days before the meeting; 5 are required." in shown
    assert "All the papers for this meeting have already been published." in shown


@pytest.mark.slow
def test_unavailable_actions_show_their_reason(clerk, upcoming_meeting):
    shown = officers.text(clerk.get(page(upcoming_meeting)))

    assert "<dt>Mark as held</dt><dd>The meeting has not started yet.</dd>" in shown
    assert "<dt>Record as inquorate</dt><dd>A meeting cannot be marked as inquorate before it starts" in shown
    assert "<dt>Adjourn meeting</dt><dd>Mark the meeting as held before adjourning it" in shown


@pytest.mark.slow
def test_paper_is_listed_supplied_and_replaced(clerk, upcoming_meeting):
    item = upcoming_meeting.agenda.get()
    post_action(clerk, item, "paper", title="Costs")
    costs = Paper.objects.get(title="Costs")
    assert 'Costs<span class="governance-quiet"> to follow' in officers.text(clerk.get(page(upcoming_meeting)))

    post_action(clerk, costs, "upload", file=upload())
    post_action(clerk, costs, "correct", file=upload(b"without the slip"), why="A sum was wrong.")

    assert Paper.objects.get(replaces=costs).title == "Costs"
    assert Paper.objects.filter(title="Costs").count() == 2


def test_mismatched_file_type_is_rejected_and_input_preserved(clerk, upcoming_meeting):
    response = post_action(
        clerk, upcoming_meeting.agenda.get(), "paper", title="Costs", file=SimpleUploadedFile("report.docx", b"no")
    )

    assert response.status_code == 422
    assert "do not match its file type" in officers.text(response)
    assert 'value="Costs"' in officers.text(response)
    assert not Paper.objects.filter(title="Costs").exists()


@pytest.mark.slow
def test_a_cancelled_meeting_is_relisted_in_two_clicks(cast, clerk, upcoming_meeting):
    post_action(clerk, upcoming_meeting, "cancel", reason="Snow")
    following = schedule.schedule_meeting(body=cast.board, starts_at=timezone.now() + timedelta(days=60), by=cast.clerk)

    shown = officers.text(clerk.get(page(upcoming_meeting)))  # the first
    assert "Move items to another meeting" in shown
    assert f'<option value="{following.pk}">' in shown
    response = post_action(clerk, upcoming_meeting, "move-items", onto=following.pk)  # the second

    assert following.agenda.get().recommendation == "That it be approved."
    assert f'Continued at <a href="{page(following)}">' in officers.text(response)


@pytest.mark.slow
def test_cancelled_meeting_is_relisted_at_a_new_meeting(clerk, upcoming_meeting):
    post_action(clerk, upcoming_meeting, "cancel", reason="Snow")
    day = timezone.localdate() + timedelta(days=60)

    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "Move items to a new meeting" in shown
    assert "Move items to another meeting" not in shown
    rejected = post_action(clerk, upcoming_meeting, "move-items-to-new", day="1926-01-01", begins="18:00")
    assert "is in the past. Choose another date" in officers.text(rejected)
    assert Meeting.objects.count() == 1
    response = post_action(clerk, upcoming_meeting, "move-items-to-new", day=f"{day}", begins="18:00")

    upcoming_meeting.refresh_from_db()
    anew = upcoming_meeting.continued_as
    assert f"{timezone.localtime(anew.starts_at):%Y-%m-%d %H:%M}" == f"{day} 18:00"
    assert anew.agenda.get().recommendation == "That it be approved."
    assert f'Continued at <a href="{page(anew)}">' in officers.text(response)


def last_sunday(year: int, month: int) -> date:
    """Return the last Sunday of March or October, when the clocks change."""
    last = date(year, month, 31)
    return last - timedelta(days=(last.weekday() + 1) % 7)


@pytest.mark.slow
def test_postponing_handles_clock_changes(clerk, upcoming_meeting):
    year = timezone.localdate().year + 1
    spring, autumn = last_sunday(year, 3), last_sunday(year, 10)

    rejected = officers.text(
        post_action(clerk, upcoming_meeting, "postpone", day=f"{spring}", begins="01:30", reason="Snow")
    )
    done = post_action(clerk, upcoming_meeting, "postpone", day=f"{autumn}", begins="01:30", reason="Snow")

    assert f"on {spring.day} March {year}, so there is no 01:30" in rejected
    assert f'value="{spring}"' in rejected
    assert "01:30 occurs twice. The earlier time" in officers.text(done)


def test_postponed_meeting_keeps_its_agenda(clerk, upcoming_meeting):
    day = timezone.localdate() + timedelta(days=90)

    post_action(clerk, upcoming_meeting, "postpone", day=f"{day}", begins="18:00", reason="The hall is flooded.")

    upcoming_meeting.refresh_from_db()
    assert upcoming_meeting.state == MeetingState.POSTPONED
    assert upcoming_meeting.continued_as.agenda.get().submission


@pytest.mark.slow
def test_item_can_be_removed_until_agenda_is_published(cast, clerk, upcoming_meeting):
    strategy = upcoming_meeting.agenda.get()
    agenda.list_item(meeting=upcoming_meeting, title="The plan", by=cast.clerk)

    post_action(clerk, strategy, "remove", reason="It comes in May.")

    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "Removed from the agenda (1)" in shown
    assert "1. The plan" in shown
    line = clerk.get(reverse("governance_admin:record", args=["agendaitem", strategy.pk]))
    assert "It comes in May." in officers.text(line)
    agenda.list_item(meeting=upcoming_meeting, title="The budget", by=cast.clerk)
    post_action(clerk, upcoming_meeting, "publish")
    assert "record it as withdrawn at the meeting" in officers.text(clerk.get(page(upcoming_meeting)))


def test_item_is_made_private_with_public_title_and_summary(clerk, upcoming_meeting):
    item = upcoming_meeting.agenda.get()
    empty = officers.text(clerk.get(reverse("governance_admin:act", args=["item", item.pk, "make-exempt"])))
    assert (
        '<option value="not_for_publication" selected' in empty
    )  # the statutory exemptions do not apply to a partnership
    rejected = post_action(
        clerk, item, "make-exempt", access="exempt", public_title="A contract", closed_reason="Prices"
    )
    assert "rules on exempt information do not apply" in officers.text(rejected)
    assert 'value="A contract"' in officers.text(rejected)

    post_action(
        clerk,
        item,
        "make-exempt",
        access="not_for_publication",
        public_title="A contract",
        closed_reason="Prices are agreed.",
    )
    post_action(clerk, item, "summarise", public_summary="A provider was chosen.")

    shown = officers.text(clerk.get(page(upcoming_meeting)))
    assert "Public title: “A contract”. A provider was chosen." in shown


def test_draft_agenda_downloads_as_word_for_officers_only(client, clerk, upcoming_meeting):
    response = clerk.get(reverse("governance_admin:printed-file", args=[upcoming_meeting.pk, "agenda", "docx"]))

    assert "word/document.xml" in zipfile.ZipFile(io.BytesIO(response.content)).namelist()
    assert "This draft has not been published." in officers.text(
        clerk.get(reverse("governance_admin:printed", args=[upcoming_meeting.pk, "agenda"]))
    )
    assert client.get(reverse("governance_admin:printed", args=[upcoming_meeting.pk, "agenda"])).status_code == 302


@pytest.mark.slow
def test_concurrent_edit_of_minutes_is_detected(item, clerk):
    url = reverse("governance_admin:act", args=["meeting", item.meeting_id, "minutes"])
    opened = clerk.get(url).context["form"]["seen"].value()
    post_action(clerk, item.meeting, "minutes", text="What the other clerk wrote.", seen=opened)

    rejected = post_action(clerk, item.meeting, "minutes", text="What was typed here.", seen=opened)

    assert "Someone changed this after you opened the page." in officers.text(rejected)
    assert "What was typed here.</textarea>" in officers.text(rejected)
    assert Minutes.objects.get().text == "What the other clerk wrote."
    post_action(clerk, item.meeting, "minutes", text="Both.", seen=rejected.context["form"]["seen"].value())
    assert Minutes.objects.get().text == "Both."


@pytest.mark.slow
def test_every_printed_paper_has_an_html_view(clerk, item):
    for kind in ("agenda", "pack", "minutes", "notice", "actions"):
        url = reverse("governance_admin:printed", args=[item.meeting_id, kind])
        assert clerk.get(url).status_code == 200, kind


# At the meeting


@pytest.mark.slow
def test_leaving_and_returning_is_recorded(clerk, item, members):
    prefix = f"member-{members[0].pk}"
    sent = {f"{prefix}-state": "present", f"{prefix}-mode": "in_room", f"{prefix}-left_at": "14:30"}
    sent |= {f"{prefix}-back_at": "15:00"}
    sent |= {f"member-{each.pk}-mode": "in_room" for each in members}

    clerk.post(reverse("governance_admin:meeting-attendance", args=[item.meeting_id]), sent)

    attendance = Attendance.objects.get(membership=members[0])
    assert [each["arrived"] for each in attendance.came_back] == ["15:00"]
    shown = officers.text(clerk.get(page(item.meeting)))
    assert 'value="15:00"' in shown


def test_votes_mover_and_conditions_are_recorded_with_the_decision(clerk, item, members):
    due = timezone.localdate() + timedelta(days=30)
    record(
        clerk,
        item,
        conditions=2,
        outcome="approved_with_conditions",
        **{
            "votes-carried": "votes",
            "votes-votes_for": "2",
            "votes-votes_against": "1",
            "votes-mover": str(members[0].pk),
            "votes-seconder": str(members[1].pk),
            "condition-0-text": "Finance signs the costs off.",
            "condition-0-owner_title": "Head of Finance",
            "condition-0-due_on": f"{due}",
            "condition-0-suspensive": "on",
            "condition-0-discharging": "chair",
        },
    )

    decision = Decision.objects.get()
    assert (decision.votes_for, decision.votes_against, decision.mover) == (2, 1, members[0])
    condition = Condition.objects.get()
    assert (condition.text, condition.suspensive, condition.discharging) == (
        "Finance signs the costs off.",
        True,
        "chair",
    )


@pytest.mark.slow
def test_add_condition_works_without_javascript(clerk, item):
    response = record(clerk, item, "add-condition", conditions=1, **{"condition-0-text": "Finance signs it off."})

    shown = officers.text(response)
    assert f'name="item-{item.pk}-condition-TOTAL_FORMS" value="2"' in shown
    assert "Finance signs it off." in shown
    assert "Resolved: that it be approved." in shown
    assert not Decision.objects.exists()


@pytest.mark.slow
def test_interest_without_member_is_rejected_and_input_preserved(clerk, item):
    response = record(clerk, item, reasons="Families asked.", **{"interest-new-nature": "Works there"})

    assert response.status_code == 422
    for kept in ("Select the member who declared the interest.", "Works there", "Families asked."):
        assert kept in officers.text(response)
    assert not Decision.objects.exists()


@pytest.mark.slow
def test_concurrent_decision_preserves_every_field(cast, clerk, item, members):
    record_decision(
        agenda_item=item,
        submission=item.submission,
        outcome=Outcome.APPROVED,
        wording="As the other clerk heard it.",
        decided_on=timezone.localdate(item.meeting.starts_at),
        by=cast.clerk,
    )

    response = record(
        clerk,
        item,
        conditions=1,
        reasons="Families asked.",
        minute_number="12a",
        **{"votes-votes_for": "3", "condition-0-text": "Costs are shown."},
        **{"interest-new-membership": str(members[0].pk), "interest-new-nature": "Works there"},
    )

    shown = officers.text(response)
    assert "already recorded a decision on this item at" in shown
    for kept in ("Families asked.", "12a", "Costs are shown.", 'value="3"', "Works there"):
        assert kept in shown


@pytest.mark.slow
def test_page_shows_last_save_and_minutes_preview(clerk, item):
    before = officers.text(clerk.get(page(item.meeting)))
    record(clerk, item)

    shown = officers.text(clerk.get(page(item.meeting)))

    assert "Saved at" in before
    assert "Resolution (approved):</strong> Resolved: that it be approved." not in before
    assert "Resolution (approved):</strong> Resolved: that it be approved." in shown
    assert f"Saved at {timezone.localtime():%H:}" in shown
    assert "recorded a decision" in shown


@pytest.mark.slow
def test_actions_referrals_and_work_come_from_an_item(cast, clerk, item):
    post_action(clerk, item, "action", text="Ask the schools.", owner_title="Head of SEND")
    post_action(clerk, item, "refer", to=cast.wellbeing.pk, note="For a view")
    post_action(clerk, item, "programme", title="Progress on the strategy", purpose="note")

    assert MeetingAction.objects.get().owner_title == "Head of SEND"
    assert set(WorkItem.objects.values_list("body__name", "title")) == {
        ("Health and Wellbeing Board", "Strategy 2026"),
        ("SEND Board", "Progress on the strategy"),
    }
    post_action(
        clerk, MeetingAction.objects.get(), "close", state="done", at_meeting=item.meeting_id, progress="Asked."
    )
    assert MeetingAction.objects.get().state == "done"


@pytest.mark.slow
def test_minutes_form_is_prefilled_from_decisions(clerk, item):
    record(clerk, item)
    form = officers.text(clerk.get(reverse("governance_admin:act", args=["meeting", item.meeting_id, "minutes"])))
    assert "Resolution (approved): Resolved: that it be approved." in form
    assert "Only officers can see the draft minutes" in form

    post_action(clerk, item.meeting, "minutes", text="The Board met and approved it.")
    post_action(clerk, Minutes.objects.get(), "publish")

    minutes = Minutes.objects.get()
    assert (minutes.text, minutes.is_unpublished) == ("The Board met and approved it.", False)


# Afterwards


def set_confirmation_method(board: Body, manner: Terms.Confirming) -> None:
    held = board.terms.order_by("-valid_from").first()
    held.confirming = manner
    with transaction.atomic(), declare_actor("command:tests"):
        held.save(update_fields=["confirming"])


@pytest.mark.slow
def test_a_second_officer_confirms_from_the_signed_sheet(cast, clerk, item):
    set_confirmation_method(cast.board, Terms.Confirming.SHEET)
    second = registers.save_record(
        row=Person(name="Noor Second", user=officers.account("second")), by=approval_rounds.BY
    )
    appointments.appoint(
        person=second,
        body=cast.board,
        post=Post.SCRUTINY_OFFICER,
        valid_from=approval_rounds.LONG_AGO,
        by=approval_rounds.BY,
    )
    record(clerk, item)

    officer = officers.signed_in(second, role="Governance officer")
    assert "Confirm from the signed sheet" in officers.text(officer.get(page(item.meeting)))
    post_action(officer, Decision.objects.get(), "confirm-from-sheet", sheet=upload(b"signed"))

    assert Confirmation.objects.get().sheet.name == "report.pdf"


def test_the_chair_is_sent_a_link(cast, clerk, item, django_capture_on_commit_callbacks):
    set_confirmation_method(cast.board, Terms.Confirming.LINK)
    response = record(clerk, item)
    assert response.status_code == 302

    with django_capture_on_commit_callbacks(execute=True):
        post_action(clerk, Decision.objects.get(), "send-link", person=cast.chair.pk)

    assert mail.outbox[-1].to == [cast.chair.user.email]


def test_a_decision_is_published_from_the_item(clerk, item):
    record(clerk, item)

    post_action(clerk, Decision.objects.get(), "publish")

    assert DecisionNotice.objects.get().decision == Decision.objects.get()


# The official record elsewhere


@pytest.fixture
def elsewhere(cast) -> Body:
    cast.board.official_record = Body.OfficialRecord.ELSEWHERE
    cast.board.official_record_url = "https://moderngov.example.org/ieListMeetings.aspx?CId=12"
    return registers.save_record(row=cast.board, by=approval_rounds.BY)


@pytest.mark.slow
def test_external_record_needs_only_the_decision(cast, elsewhere, clerk):
    meeting = schedule.schedule_meeting(body=elsewhere, starts_at=recent_start_time(), in_the_past=True, by=cast.clerk)
    item = agenda.list_item(meeting=meeting, title="Budget", recommendation="That it be noted.", by=cast.clerk)
    schedule.hold_meeting(meeting=meeting, by=cast.clerk)
    shown = officers.text(clerk.get(page(meeting)))
    assert "The signed minutes are the official record" in shown
    assert "Interests and quorum: see the signed minutes" in shown

    record(clerk, item, outcome="noted", taken_at="", minute_number="14")
    rejected = post_action(clerk, meeting, "record", address="http://moderngov.example.org/mgMinutes.aspx?MId=3")
    assert "The URL must start with https://" in officers.text(rejected)
    post_action(
        clerk, meeting, "record", address="https://moderngov.example.org/mgMinutes.aspx?MId=3", signed=upload(b"signed")
    )

    assert Decision.objects.get().minute_number == "14"
    meeting.refresh_from_db()
    assert meeting.official_record_url.endswith("MId=3")
    assert (meeting.minutes.get().signed.name, meeting.minutes.get().state) == ("report.pdf", "confirmed")


def test_moderngov_import_is_previewed_first(elsewhere, clerk):
    url = reverse("governance_admin:import-meeting")
    before = officers.entries()

    tried = clerk.post(url, {"body": elsewhere.pk, "file": SimpleUploadedFile("meeting.xml", GET_MEETING)})
    assert "Import preview" in officers.text(tried)
    assert "Record it on the agenda item." in officers.text(tried)
    assert "<li>1. Self-evaluation &amp; next steps: noted</li>" in officers.text(tried)
    assert (Meeting.objects.count(), officers.entries()) == (0, before)

    taken = officers.confirm_import(clerk, tried)
    assert "Import complete" in officers.text(taken)
    meeting = Meeting.objects.get()
    assert meeting.source == "Modern.gov, meeting 345"
    assert reverse("governance_admin:meeting", args=[meeting.pk]) in officers.text(taken)


@pytest.mark.slow
def test_unclear_outcome_can_be_entered_once(elsewhere, clerk):
    import_meeting(published=moderngov.read(GET_MEETING), body=elsewhere, by=approval_rounds.BY)
    budget = AgendaItem.objects.get(title="Budget")
    url = reverse("governance_admin:act", args=["item", budget.pk, "outcome"])
    data = {"outcome": "approved_with_conditions", "wording": "That the budget be approved, if the Secretary agrees."}
    assert url in officers.text(clerk.get(get_item_url(budget)))

    clerk.post(url, data)
    again = clerk.post(url, data)

    decision = budget.decisions.get()
    assert (decision.outcome, decision.basis, decision.wording) == (data["outcome"], "imported", data["wording"])
    assert "was already recorded" in officers.text(again)


def test_invalid_meeting_file_is_rejected(elsewhere, clerk):
    url = reverse("governance_admin:import-meeting")

    response = clerk.post(url, {"body": elsewhere.pk, "file": SimpleUploadedFile("meeting.xml", b"no xml")})

    assert response.status_code == 422
    assert "This is not Modern.gov’s XML" in officers.text(response)


def test_decision_import_preview_lists_rejected_rows(cast, clerk):
    table = "body,outcome,source,title\nSEND Board,approved,A paper,The plan\nNobody,approved,A paper,The plan\n"
    url = reverse("governance_admin:import-decisions")

    tried = clerk.post(url, {"file": SimpleUploadedFile("past.csv", table.encode("utf-16"))})
    assert "1 added, 0 changed, 0 unchanged, 0 gone, 1 refused" in officers.text(tried)
    assert "refused line 3: body: “Nobody” was not found." in officers.text(tried)
    assert "<li>SEND Board, date not stated: approved, The plan</li>" in officers.text(tried)
    assert not Decision.objects.exists()

    officers.confirm_import(clerk, tried)
    assert Decision.objects.get().title == "The plan"


def test_unreadable_csv_is_rejected_at_preview(cast, clerk):
    table = "body,outcome,source,title\nSEND Board,approved,A paper,The pl\x00an\n"

    tried = clerk.post(
        reverse("governance_admin:import-decisions"), {"file": SimpleUploadedFile("past.csv", table.encode())}
    )

    assert tried.status_code == 422
    assert "Line 2 is not text" in officers.text(tried)


def test_only_clerks_can_import(cast):
    chair = officers.signed_in(cast.chair)

    for name in ("import-meeting", "import-decisions"):
        assert "You must be the clerk of a" in officers.text(chair.get(reverse(f"governance_admin:{name}")))

"""Officers' occasional tasks by keyboard: scrutiny responses, exempt items, separation-of-duties overrides,
delegated decisions, implications, erasure and confirmation.
"""

import re
from collections.abc import Callable
from datetime import timedelta

import pytest
from django.core import mail
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import Locator, Page, expect

from governance.decisions.actions import confirm
from governance.meetings.actions import agenda, schedule, work_programme
from governance.models import (
    AgendaItem,
    Body,
    Confirmation,
    Decision,
    Edition,
    Implication,
    MeetingAction,
    Override,
    Person,
    Terms,
    WorkItem,
)
from governance.ui.record_urls import get_item_url
from tests.browser.support import checks
from tests.browser.support.keyboard import open_by_tab, tab_to, type_by_tab, type_into
from tests.factories.governance import board, item, record


@pytest.fixture
def clerk_person(live_demonstration: str) -> Person:
    return Person.objects.get(user__email="clerk@example.org")


def test_clerk_meeting_tasks_by_keyboard(officer: Callable[..., Page], clerk_person: Person) -> None:
    clerk, monitoring = officer("clerk"), officer("monitoring", "phone")
    agenda_item = create_current_item(clerk_person)

    respond_to_scrutiny(clerk)
    request_override(clerk, agenda_item)
    approve_override(monitoring, agenda_item)
    make_item_exempt(clerk, agenda_item)

    assert MeetingAction.objects.exclude(asked_of=None).latest("received_on").answer == "They are published from May."
    assert Override.objects.get(agenda_item=agenda_item).agreed_by == Person.objects.get(
        user__email="monitoring@example.org"
    )
    agenda_item.refresh_from_db()
    assert (agenda_item.access, agenda_item.public_title) == ("not_for_publication", "A lease")


def test_a_decision_between_meetings_is_recorded_by_keyboard_only(officer: Callable[..., Page]) -> None:
    decide_between_meetings(officer("clerk"))

    decision = Decision.records.get(title="Room for the youth forum")
    assert decision.decided_by == Person.objects.get(user__email="chair@example.org")


def test_implications_and_erasure_by_keyboard(officer: Callable[..., Page], clerk_person: Person) -> None:
    work_item = work_programme.plan_item(
        body=_board(),
        title="Places at the holiday club",
        note="Ring the family of Ash Merrow.",
        by=clerk_person,
    )

    add_implications(officer("lead"))
    request_erasure(officer("dpo", "phone"), work_item)
    approve_erasure(officer("monitoring"), work_item)

    implication = Implication.objects.get(kind__name="Equality")
    assert implication.text == "Disabled children gain most of all."
    assert WorkItem.objects.get(pk=work_item.pk).note == "[erased]"


def test_a_chair_confirms_by_code_by_keyboard_only(live_demonstration: str, phone: Page) -> None:
    linked = board("Link Board", confirming=Terms.Confirming.LINK)
    decision = record(linked, item(linked))
    confirm.send_link(decision=decision, person=linked.chair, by=linked.clerk)
    text = mail.outbox[-1].body
    url, code = re.search(r"/decisions/confirm/\d+/", text), re.search(r"^(\w{4}-){3}\w{4}$", text, re.MULTILINE)
    assert url is not None
    assert code is not None
    phone.goto(f"{live_demonstration}{url.group()}")

    type_by_tab(phone.get_by_label("Code from your email"), "ABCD-EFGH-JKLM-NPQR")
    phone.keyboard.press("Enter")
    phone.get_by_text("That code is not right").first.wait_for()
    type_by_tab(phone.get_by_label("Code from your email"), code.group())
    phone.keyboard.press("Enter")
    open_by_tab(phone.get_by_role("button", name="Confirm decision"))

    phone.get_by_text("has been confirmed").wait_for()
    assert Confirmation.objects.get(decision=decision).confirmed_by == linked.chair


def create_current_item(clerk: Person) -> AgendaItem:
    """Return the only item of a board meeting that started five minutes ago."""
    meeting = schedule.schedule_meeting(
        body=_board(),
        starts_at=timezone.now() - timedelta(minutes=5),
        in_the_past=True,
        by=clerk,
    )
    return agenda.list_item(meeting=meeting, title="Lease of the centre", by=clerk)


def respond_to_scrutiny(clerk: Page) -> None:
    """The response is overdue, so it is on the dashboard."""
    clerk.goto("/admin/")
    open_by_tab(clerk.get_by_role("link", name="Record response: Record a response to scrutiny"))
    checks.assert_accessible_after_animation(clerk)
    type_by_tab(clerk.get_by_label("Outcome"), "Accepted")
    type_by_tab(clerk.get_by_role("textbox", name="Response").first, "They are published from May.")
    fill_today(clerk.get_by_label("Date of response"))
    submit_form(clerk, "Record response", "Response recorded")


def request_override(clerk: Page, agenda_item: AgendaItem) -> None:
    clerk.goto(f"/admin/governance/meetings/{agenda_item.meeting_id}/")
    open_by_tab(clerk.get_by_role("navigation", name="Steps").get_by_role("link", name="Agenda"))
    open_by_tab(clerk.get_by_role("link", name=agenda_item.title))
    open_by_tab(clerk.locator("summary", has_text="More actions for item"))
    open_by_tab(clerk.get_by_role("link", name="Request a separation of duties exception"))
    type_by_tab(clerk.get_by_label("Person who needs permission"), "Leo")
    type_by_tab(clerk.get_by_label("Reason no one else can do this"), "Nobody else is here tonight.")
    submit_form(clerk, "Request a separation of duties exception", "Exception requested")


def approve_override(monitoring: Page, agenda_item: AgendaItem) -> None:
    monitoring.goto(get_item_url(agenda_item))
    open_by_tab(monitoring.get_by_role("link", name="Approve a separation of duties exception"))
    checks.assert_controls_in_viewport(monitoring, ".governance-form")
    submit_form(monitoring, "Approve a separation of duties exception", "Exception approved")


def make_item_exempt(clerk: Page, agenda_item: AgendaItem) -> None:
    clerk.goto(get_item_url(agenda_item))
    open_by_tab(clerk.locator("summary", has_text="More actions for item"))
    open_by_tab(clerk.get_by_role("link", name="Make exempt (Part 2)"))
    type_by_tab(clerk.get_by_label("Ground for exclusion"), "Not")
    type_by_tab(clerk.get_by_label("Public title"), "A lease")
    type_by_tab(clerk.get_by_label("Reason for exemption"), "Naming the rent would harm the bargaining.")
    submit_form(clerk, "Make exempt (Part 2)", "Moved to Part 2")


def decide_between_meetings(clerk: Page) -> None:
    board_page = reverse("governance_bodies_modeladmin_inspect", args=[_board().pk])
    clerk.goto(board_page)
    open_by_tab(clerk.get_by_role("link", name="Record a decision between meetings"))
    type_by_tab(clerk.get_by_label("Or another subject"), "Room for the youth forum")
    type_by_tab(clerk.get_by_label("Basis"), "Chair")
    type_by_tab(clerk.get_by_label("Outcome"), "Approved")
    type_by_tab(clerk.get_by_label("Wording of decision"), "That the room be hired.")
    type_by_tab(clerk.get_by_label("Reasons"), "The forum meets before the Board does.")
    type_by_tab(clerk.get_by_label("Alternatives considered"), "To wait.")
    type_by_tab(clerk.get_by_label("Decided by"), "Priya")
    fill_today(clerk.locator("#id_decided_on"))
    type_by_tab(clerk.get_by_label("Or constitution reference"), "Part 3, paragraph 9")
    submit_form(clerk, "Record a decision between meetings", "Decision recorded")
    checks.assert_accessible_after_animation(clerk)


def add_implications(lead: Page) -> None:
    edition = Edition.objects.get(slug="refresh")
    lead.goto(f"/admin/governance/editions/{edition.pk}/papers/")
    open_by_tab(lead.get_by_role("link", name="Add implications").first)
    statement = lead.get_by_role("group", name="Equality").first
    text = statement.get_by_label("Implications")
    expect(text).to_have_value(re.compile("A full assessment was made"))
    tab_to(text)
    type_into(text, "Disabled children gain most of all.")
    type_by_tab(statement.get_by_label("Signed off by"), "Head of Equalities")
    submit_form(lead, "Save implications", "Implications saved")


def request_erasure(dpo: Page, work_item: WorkItem) -> None:
    dpo.goto(reverse("governance_admin:record", args=["workitem", work_item.pk]))
    open_by_tab(dpo.get_by_role("link", name="Request erasure"))
    dpo.get_by_role("paragraph").get_by_role("link", name=work_item.title).wait_for()
    checks.assert_controls_in_viewport(dpo, ".governance-form")
    type_by_tab(dpo.get_by_label("Field"), "Note")
    type_by_tab(dpo.get_by_label("Reason"), "A parent asked for it.")
    submit_form(dpo, "Request erasure", "Erasure requested")


def approve_erasure(monitoring: Page, work_item: WorkItem) -> None:
    monitoring.goto(reverse("governance_admin:disposal"))
    tab_to(monitoring.get_by_role("checkbox", name=f"workitem:{work_item.pk}"))
    monitoring.keyboard.press("Space")
    open_by_tab(monitoring.get_by_role("button", name="Approve and erase selected records"))
    monitoring.get_by_text("No requests are awaiting approval.").wait_for()
    checks.assert_accessible_after_animation(monitoring)


def submit_form(page: Page, button: str, message: str) -> None:
    """Submit the form and wait for its success message."""
    open_by_tab(page.get_by_role("button", name=button))
    page.get_by_text(message).first.wait_for()


def fill_today(field: Locator) -> None:
    """Use `fill()`, because the keystrokes for a date input vary between machines."""
    tab_to(field)
    field.fill(timezone.localdate().isoformat())


def _board() -> Body:
    return Body.objects.get(slug="send-and-ap-partnership-board")

"""An edition's approval journey through the admin, using only a keyboard."""

import re
import zipfile
from datetime import timedelta
from pathlib import Path

import pytest
from django.utils import timezone
from playwright.sync_api import Locator, Page, expect

from governance.meetings.actions import agenda, schedule, status
from governance.models import AgendaItem, Body, Decision, Document, Edition, Meeting, Person, Seat
from governance.states import EditionState
from governance.ui.meeting_steps import Step, get_step_url
from governance.ui.record_urls import get_item_url
from tests.browser.conftest import SIZES
from tests.browser.support import checks
from tests.browser.support.keyboard import press, type_into
from tests.browser.support.navigation import find_task, follow
from tests.factories.governance import member

BOARD = "SEND and AP Partnership Board"


@pytest.fixture
def current_meeting(live_demonstration: str) -> Meeting:
    """A meeting of the board that has just begun."""
    board = Body.objects.get(name=BOARD)
    clerk = Person.objects.get(user__email="clerk@example.org")
    began = timezone.now() - timedelta(minutes=5)
    meeting = schedule.schedule_meeting(body=board, starts_at=began, in_the_past=True, by=clerk)
    agenda.list_item(meeting=meeting, title="Budget", recommendation="That it be approved.", by=clerk)
    return meeting


def test_an_edition_goes_from_the_lead_officer_to_the_chair(officer):
    """By keyboard alone: from an empty page to a decision with a condition, confirmed, and the minutes as a Word file."""
    lead = officer("lead")
    create_draft(lead)
    complete_workshop(lead)
    submit(lead)

    clerk = officer("clerk")
    add_to_agenda(clerk)
    take_attendance(clerk)
    record(clerk)

    chair = officer("chair")
    confirm(chair)
    minutes = download(chair, "Minutes as Word")

    edition = Edition.objects.get(title="Strategy for the browser")
    decision = Decision.records.confirmed_or_imported().get(submission__passage__edition=edition)
    assert decision.body.name == BOARD
    assert decision.conditions.get().text == "The Head of Finance signs the costs off."
    assert "Condition 1: The Head of Finance signs the costs off." in docx_text(minutes)
    assert edition.state == EditionState.IN_GOVERNANCE
    assert "Current stage" in lead.goto(f"/admin/governance/editions/{edition.pk}/").text()


def test_a_link_to_a_section_opens_its_tab(officer):
    edition = Edition.objects.get(title="Draft SEND and AP Strategy")
    lead = officer("lead")

    lead.goto(f"/admin/governance/editions/{edition.pk}/#conditions-section", wait_until="commit")

    lead.wait_for_url("**/decisions/#conditions-section")
    expect(lead.locator("#conditions-section")).to_be_in_viewport()


def create_draft(lead: Page) -> None:
    lead.goto("/admin/governance/editions/new/")
    document = Document.objects.get(kind="strategy")
    lead.get_by_label("Strategy or plan").focus()
    lead.get_by_label("Strategy or plan").select_option(str(document.pk))
    type_into(lead.get_by_label("Title"), "Strategy for the browser")
    type_into(lead.locator("#id_period"), "2040 to 2043")
    press(lead.get_by_role("button", name="Create draft"))
    lead.wait_for_url("**/admin/pages/*/edit/")
    type_into(lead.locator("#id_summary"), "Every child is heard, and every family knows whom to ask.")
    press(lead.get_by_role("button", name="Save draft"))
    lead.get_by_text("has been saved").or_(lead.get_by_text("has been updated")).first.wait_for()
    press(lead.locator("#w-slim-header-buttons").get_by_role("button", name="Actions"))
    press(lead.get_by_role("link", name="Manage approval"))
    lead.wait_for_url("**/admin/governance/editions/*/")


def complete_workshop(lead: Page) -> None:
    press(lead.get_by_role("link", name="Record a past workshop"))
    lead.get_by_label("Date of workshop").fill(f"{timezone.localdate():%Y-%m-%d}")
    type_into(lead.get_by_label("Organisations that attended"), "Parent carer forum")
    type_into(lead.get_by_label("Shared priorities agreed"), "Earlier help")
    press(lead.get_by_role("button", name="Complete workshop"))
    lead.get_by_text("Workshop completed.").wait_for()


def submit(lead: Page) -> None:
    press(lead.get_by_role("link", name="Check and submit").first)
    lead.wait_for_url("**/submit/")
    type_into(lead.get_by_label("Reason for submitting before every group"), "Sessions are booked for next month.")
    press(lead.get_by_role("button", name="Submit for approval").first)
    lead.get_by_text("This version is now locked.").wait_for()
    lead.get_by_text("Meeting date to be confirmed").wait_for()


def add_to_agenda(clerk: Page) -> None:
    """Schedule a meeting that has just started, from the clerk's task list."""
    clerk.goto("/admin/")
    press(find_task(clerk, "Strategy for the browser").locator("a[href*='/meetings/new/']"))
    clerk.locator("#id_day").fill(f"{timezone.localdate():%Y-%m-%d}")
    clerk.get_by_label("Start time").fill("00:00")
    press(clerk.get_by_role("button", name="Schedule meeting"))
    clerk.get_by_text("Meeting scheduled.").wait_for()
    clerk.wait_for_load_state()


def take_attendance(clerk: Page) -> None:
    """Mark everyone present by keyboard. The quorum is shown before saving."""
    for row in clerk.locator("#attendance tbody tr:has(fieldset)").all():
        row.locator("input[type=radio]:checked").focus()
        clerk.keyboard.press("ArrowRight")  # wraps from the last option to the first, "Present"
        assert row.get_by_label("Present").is_checked()
    clerk.locator("[data-quorum-sentence]", has_text=re.compile("If saved:.*was quorate")).wait_for()
    assert clerk.locator("[data-saved]").inner_text() == "You have unsaved changes."
    press(clerk.get_by_role("button", name="Save attendance"))


def record(clerk: Page) -> None:
    follow(clerk.get_by_role("link", name="Record decision for item 1"))
    item = clerk.locator("#item-form")
    item.get_by_label("Outcome").focus()
    item.get_by_label("Outcome").select_option("referred_back")
    expect(item.get_by_role("textbox", name="Resolution")).to_have_value(re.compile("be referred back"))
    item.get_by_label("Outcome").select_option("approved_with_conditions")
    expect(item.get_by_role("textbox", name="Resolution")).to_have_value(re.compile("subject to the conditions"))
    press(item.locator("summary", has_text="Interests declared"))
    item.get_by_label("Time considered").fill(f"{timezone.localtime():%H:%M}")
    type_into(item.get_by_role("textbox", name="Resolution"), "Resolved: that the strategy be approved.")
    type_into(item.get_by_label("Reason for late or missing papers"), "The papers went out by email.")
    set_a_condition(item)
    expect(item.locator("[data-heading]")).to_contain_text("approved with one condition")
    press(item.get_by_role("button", name="Save and finish"))
    clerk.get_by_text("The chair can confirm it now.").wait_for()
    press(clerk.get_by_role("link", name="Strategy for the browser"))
    clerk.get_by_text("must be confirmed by someone other than the person who recorded it").wait_for()
    checks.assert_accessible_after_animation(clerk)


def set_a_condition(item: Locator) -> None:
    condition = item.get_by_role("group", name="Condition 1")
    type_into(condition.get_by_role("textbox", name="Condition"), "The Head of Finance signs the costs off.")
    condition.get_by_label("Does it need a change to the text?").select_option("no")
    type_into(condition.get_by_label("Responsible post"), "Head of Finance")
    condition.get_by_label("Due date").fill(f"{timezone.localdate() + timedelta(days=30):%Y-%m-%d}")


def download(page: Page, link: str) -> Path:
    """Follow a download link and return the file's path."""
    with page.expect_download() as download_info:
        press(page.get_by_role("link", name=link))
    return Path(download_info.value.path())


def docx_text(file: Path) -> str:
    with zipfile.ZipFile(file) as archive:
        document = archive.read("word/document.xml").decode()
    return " ".join(re.sub("<[^>]+>", "", document).split())


def confirm(chair: Page) -> None:
    chair.goto("/admin/")
    press(find_task(chair, "Strategy for the browser").get_by_role("link", name="Confirm decision"))
    chair.wait_for_url("**/admin/governance/decisions/*/confirm/")
    chair.get_by_text("Reason given: The papers went out by email.").wait_for()
    press(chair.get_by_role("button", name="Confirm decision"))
    chair.get_by_role("heading", name="Decision confirmed").wait_for()
    chair.goto(get_step_url(AgendaItem.objects.get(title="Strategy for the browser").meeting, Step.MINUTES))


def test_every_control_of_a_meeting_is_reached_with_the_tab_key(officer, current_meeting):
    clerk = officer("clerk")
    clerk.goto(f"/admin/governance/meetings/{current_meeting.pk}/")
    controls = "a[href], button, input:not([type=hidden]):not([type=radio]), input[type=radio]:checked, select, summary"
    waiting = clerk.evaluate(
        """(controls) => {
            const seen = [...document.querySelectorAll(`#main :is(${controls})`)].filter((each) => each.checkVisibility());
            window.waiting = new Set(seen);
            document.addEventListener("focusin", (event) => window.waiting.delete(event.target));
            return window.waiting.size;
        }""",
        controls,
    )

    unreached = "() => [...window.waiting].map((each) => each.outerHTML.slice(0, 120))"
    for number in range(waiting * 5):  # a time input has several tab stops
        if number % waiting == 0 and not clerk.evaluate(unreached):
            break
        clerk.keyboard.press("Tab")

    assert waiting > 25
    assert clerk.evaluate(unreached) == []


def test_long_word_does_not_overflow(officer, current_meeting):
    long = "Zusammenarbeitsvereinbarung" * 4
    clerk = Person.objects.get(user__email="clerk@example.org")
    member(current_meeting.body, Seat.NHS, long)
    item = agenda.list_item(meeting=current_meeting, title=long, recommendation=long, by=clerk)
    status.hold_meeting(meeting=current_meeting, by=clerk)
    page = officer("clerk")

    for url in (get_item_url(item), "/admin/", "/admin/governance/ledger/"):
        page.goto(url)
        for size in ("phone", "desktop"):
            page.set_viewport_size(SIZES[size])
            checks.assert_controls_in_viewport(page, ".governance, .home")
    page.goto("/admin/governance/people/")  # on a phone the table scrolls horizontally
    checks.assert_controls_in_viewport(page, ".modeladmin main")


def test_form_input_survives_session_expiry(live_demonstration, officer, current_meeting):
    """Submit after the session ends, sign in again and resubmit without losing anything."""
    clerk = officer("clerk")
    status.hold_meeting(meeting=current_meeting, by=Person.objects.get(user__email="clerk@example.org"))
    item = current_meeting.agenda.get()
    clerk.goto(f"/admin/governance/meetings/{current_meeting.pk}/?item={item.pk}")
    form = clerk.locator("#item-form")
    form.get_by_label("Outcome").select_option("noted")
    type_into(form.get_by_role("textbox", name="Resolution"), "Resolved: that the budget be noted.")
    type_into(form.get_by_label("Reason for late or missing papers"), "The papers went out by email.")
    session = clerk.context.cookies()
    clerk.context.clear_cookies(name="sessionid")

    press(form.get_by_role("button", name="Save and finish"))
    clerk.get_by_role("heading", name="Sign in again to save your form").wait_for()
    expect(clerk.get_by_text("Resolved: that the budget be noted.")).to_be_visible()
    checks.assert_accessible_after_animation(clerk)
    clerk.context.add_cookies([cookie for cookie in session if cookie["name"] == "sessionid"])
    press(clerk.get_by_role("button", name="Send again"))
    clerk.get_by_text("Decision recorded").first.wait_for()

    assert Decision.records.get(agenda_item=item).wording == "Resolved: that the budget be noted."


def test_unsaved_attendance_warns_before_leaving(officer, current_meeting):
    clerk = officer("clerk")
    status.hold_meeting(meeting=current_meeting, by=Person.objects.get(user__email="clerk@example.org"))
    clerk.goto(f"/admin/governance/meetings/{current_meeting.pk}/")
    clerk.locator("#attendance").get_by_label("Absent").first.check()
    follow(clerk.get_by_role("button", name="Save attendance"))
    follow(clerk.get_by_role("link", name="Attendance"))
    clerk.on("dialog", lambda dialog: dialog.dismiss())
    press(clerk.locator("#attendance input[type=radio]:checked").first, "Space")

    with clerk.expect_event("dialog") as dialog_info:
        press(clerk.get_by_role("link", name="Agenda and papers"))

    assert dialog_info.value.type == "beforeunload"
    assert clerk.locator("#attendance").get_by_label("Present").first.is_checked()


def test_attendance_can_be_recorded_without_javascript(live_demonstration, officer, open_page, current_meeting):
    signed_in = officer("clerk")
    clerk = open_page("desktop", java_script_enabled=False, base_url=live_demonstration)
    clerk.context.add_cookies(signed_in.context.cookies())
    clerk.goto(f"/admin/governance/meetings/{current_meeting.pk}/")

    clerk.locator("#attendance").get_by_label("Apologies").first.check()
    follow(clerk.get_by_role("button", name="Save attendance"))

    assert current_meeting.attendance.get().state == "apologies"

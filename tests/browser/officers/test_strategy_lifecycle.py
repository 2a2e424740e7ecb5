"""A new strategy from its workshop, through consultation and both boards, to progress on the plan and a briefing note."""

from datetime import timedelta

from django.utils import timezone
from playwright.sync_api import Page, expect

from governance.models import Document, Edition
from governance.states import EditionState
from localoffer.lib import antispam
from signpost.dates import format_date
from tests.browser.support import checks
from tests.browser.support.navigation import find_task, follow
from tests.factories.governance import clock

TITLE = "Every child belongs"
PRIORITY = "Shorter waits for speech therapy"
CONSULTATION = "Consultation on the new strategy"
COMMENT = "Please say more about help after college."
REVISED_SUMMARY = "Every child is heard, and gets help after college."
PROGRESS = "The hospital has agreed to host four more interns."
BOARDS = (("SEND and AP Partnership Board", "chair"), ("Health and Wellbeing Board", "hwb-chair"))


def test_a_strategy_goes_from_workshop_to_delivery(live_demonstration, officer, open_page, monkeypatch):
    monkeypatch.setattr(antispam, "MIN_AGE_SECONDS", 0)
    resident = open_page("phone", java_script_enabled=False, base_url=live_demonstration)

    # Results can only be published after the closing date, so the consultation runs yesterday.
    with clock(timezone.now() - timedelta(days=1)):
        lead = officer("lead")
        edition = start_draft(lead)
        complete_workshop(lead, edition)
        open_consultation(lead)
        send_comment(resident)
        lead.close()

    lead = officer("lead")
    publish_results(lead)
    resident.goto("/have-your-say/")
    follow(resident.get_by_role("link", name=f"Read the results of {CONSULTATION}"))
    expect(resident.get_by_text(COMMENT)).to_be_visible()

    write_summary(lead, edition, REVISED_SUMMARY)
    submit(lead, edition)
    clerk = officer("clerk")
    for _, chair in BOARDS:
        hold_meeting(clerk, edition)
        record_approval(clerk)
        confirm_decision(officer(chair))

    edition.refresh_from_db()
    assert edition.state == EditionState.IN_FORCE
    resident.goto(edition.get_absolute_url())
    expect(resident.get_by_text(REVISED_SUMMARY)).to_be_visible()
    click_link(resident, "Versions, approval and what you told us")
    stages = ["SEND strategy workshop", *(board for board, _ in BOARDS), "In force"]
    route = resident.locator(".route").first  # the demo's own draft has the second
    expect(route.locator(".route__step--done .route__title")).to_have_text(stages)
    follow(route.get_by_role("link", name="SEND strategy workshop"))
    expect(resident.get_by_text(PRIORITY)).to_be_visible()

    update_progress(officer("owner", "phone"))
    review_progress(lead)
    resident.goto("/plan/")
    expect(resident.get_by_text(PROGRESS)).to_be_visible()

    write_briefing_note(lead)
    note, today = lead.locator("main"), format_date(timezone.localdate())
    expect(note).to_contain_text("The plan has")
    expect(note).not_to_contain_text(PROGRESS)
    expect(note).to_contain_text(f"The current strategy is “{TITLE}”.")
    expect(note).to_contain_text(f"then by the Health and Wellbeing Board on {today}")


def click_link(page: Page, name: str) -> None:
    follow(page.get_by_role("link", name=name).first)


def click_button(page: Page, name: str) -> None:
    follow(page.get_by_role("button", name=name).first)


def open_edition(page: Page, edition: Edition) -> None:
    page.goto(f"/admin/governance/editions/{edition.pk}/")
    expect(page.get_by_role("region", name="Next step")).to_be_in_viewport(ratio=1)
    checks.assert_accessible_after_animation(page)


def start_draft(lead: Page) -> Edition:
    lead.goto("/admin/governance/editions/new/")
    lead.get_by_label("Strategy or plan").select_option(str(Document.objects.get(kind="strategy").pk))
    lead.get_by_label("Title").fill(TITLE)
    lead.locator("#id_period").fill("2040 to 2043")
    click_button(lead, "Create draft")
    edition = Edition.objects.get(title=TITLE)
    write_summary(lead, edition, "Every child is heard.")
    return edition


def write_summary(lead: Page, edition: Edition, summary: str) -> None:
    lead.goto(f"/admin/pages/{edition.page_id}/edit/")
    lead.locator("#id_summary").fill(summary)
    click_button(lead, "Save draft")


def complete_workshop(lead: Page, edition: Edition) -> None:
    open_edition(lead, edition)
    expect(lead.locator("[aria-current=step]")).to_contain_text("SEND strategy workshop")
    click_link(lead, "Record a past workshop")
    lead.get_by_label("Date of workshop").fill(timezone.localdate().isoformat())
    lead.get_by_label("Organisations that attended").fill("Parent carer forum\nNHS integrated care board")
    lead.get_by_label("Shared priorities agreed").fill(PRIORITY)
    checks.assert_accessible_after_animation(lead)
    checks.assert_no_horizontal_scroll(lead, width=360)
    click_button(lead, "Complete workshop")
    expect(lead.locator("[aria-current=step]")).to_contain_text("Partnership Board")


def open_consultation(lead: Page) -> None:
    lead.goto("/admin/consultations/")
    click_link(lead, "New consultation")
    lead.locator("#id_edition").select_option(label=TITLE)
    lead.get_by_label("Title").fill(CONSULTATION)
    lead.get_by_label("Introduction").fill("Tell us whether these are the right priorities.")
    lead.get_by_label("Closing date").fill(timezone.localdate().isoformat())
    click_button(lead, "Save consultation")
    expect(lead.get_by_text("Consultation saved.")).to_be_visible()


def send_comment(resident: Page) -> None:
    resident.goto("/have-your-say/")
    click_link(resident, CONSULTATION)
    click_button(resident, "Comment on the whole draft")
    resident.get_by_role("radio").first.check()
    resident.get_by_role("textbox", name="Your comment").fill(COMMENT)
    click_button(resident, "Send your comment")
    expect(resident.get_by_text("We have received your comment.")).to_be_visible()


def publish_results(lead: Page) -> None:
    lead.goto("/admin/consultations/")
    click_link(lead, CONSULTATION)
    follow(lead.get_by_role("listitem").filter(has_text=COMMENT).get_by_role("link"))
    lead.get_by_label("Publish with the results").check()
    click_button(lead, "Save comment")
    click_link(lead, "Publish results")
    lead.get_by_label("Summary of results").fill("You asked for more about adult life, so we will add it.")
    click_button(lead, "Publish results")


def submit(lead: Page, edition: Edition) -> None:
    """Submit with the required implication, on whichever route is selected by default."""
    open_edition(lead, edition)
    click_link(lead, "Implications")
    statement = lead.get_by_role("group", name="Health inequalities impact")
    statement.get_by_label("Implications").fill("It will narrow the gap in waiting times between areas.")
    statement.get_by_label("Signed off by").fill("Director of Public Health")
    click_button(lead, "Save implications")
    click_link(lead, "Check and submit")
    lead.get_by_label("Reason for submitting before every group").fill("All groups were invited to the consultation.")
    click_button(lead, "Submit for approval")
    expect(lead.locator("[aria-current=step]")).to_contain_text("Meeting date to be confirmed")


def hold_meeting(clerk: Page, edition: Edition) -> None:
    open_edition(clerk, edition)
    click_link(clerk, "Add to agenda")
    clerk.locator("#id_day").fill(timezone.localdate().isoformat())
    clerk.get_by_label("Start time").fill("00:00")
    click_button(clerk, "Schedule meeting")
    clerk.get_by_role("button", name="Mark all present").click()
    click_button(clerk, "Save attendance")


def record_approval(clerk: Page) -> None:
    click_link(clerk, "Record decision for item 1")
    item = clerk.locator("#item-form")
    item.get_by_label("Outcome").select_option("approved")
    item.get_by_label("Reason for late or missing papers").fill("The papers went out by email.")
    follow(item.get_by_role("button", name="Save and finish"))
    expect(clerk.get_by_text("The chair can confirm it now.")).to_be_visible()


def confirm_decision(chair: Page) -> None:
    chair.goto("/admin/")
    follow(find_task(chair, TITLE).get_by_role("link", name="Confirm decision"))
    click_button(chair, "Confirm decision")
    expect(chair.get_by_role("heading", name="Decision confirmed")).to_be_visible()


def update_progress(owner: Page) -> None:
    owner.goto("/admin/")
    click_link(owner, "Offer ten more supported internships")
    owner.get_by_label("Green: on track").check()
    owner.get_by_label("Progress for the public").fill(PROGRESS)
    click_button(owner, "Send for review")
    expect(owner.get_by_text("Update sent for review.")).to_be_visible()


def review_progress(lead: Page) -> None:
    lead.goto("/admin/rounds/")
    follow(lead.get_by_role("link", name="Review 1 update"))
    lead.get_by_label("Offer ten more supported internships").check()
    click_button(lead, "Publish selected")


def write_briefing_note(lead: Page) -> None:
    lead.goto("/admin/board-reports/")
    click_link(lead, "Write briefing note")
    lead.get_by_label("Subject").fill("The new strategy and progress on the plan")
    lead.locator("#id_body").select_option(label="Education and Children’s Services Scrutiny Board (2)")
    lead.get_by_label("Purpose of the note").fill("To report that the strategy has been approved.")
    lead.get_by_label("Recommendations").fill("Note the progress made.")
    lead.get_by_label("Health inequalities impact").fill("The strategy aims to reduce health inequalities.")
    click_button(lead, "Save report")

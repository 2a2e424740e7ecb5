"""Count the screens and clicks from a new draft to a public strategy, through a workshop and both boards.

The limits are loose, and only catch a detour. One more short screen is better than a long one.

Counting rules:

- A screen is counted each time someone arrives at a different URL path, including the first page they open and a page
  they have seen before. A page that reloads itself to show a success message is a page load, but not another screen.
- A link, a button or a field that is filled in is one click. A drop-down list is two: open and choose.
- Signing in and keystrokes are not counted. The lead officer starts at the "Start a draft" form; clerks and chairs
  start at the admin home page.
- Every implication that the boards ask for is filled in. Optional fields, such as the venue, are left blank.
- The clerk publishes each agenda a fortnight ahead, and comes back after the meeting to record it.
- Minutes are not counted, because publication does not wait for them.
"""

from dataclasses import dataclass, field
from datetime import timedelta
from urllib.parse import urlsplit

from django.utils import timezone
from playwright.sync_api import Locator, Page, Request, expect

from governance.documents import implications
from governance.models import Decision, Document, Edition
from governance.states import EditionState
from tests.browser.support import checks
from tests.browser.support.navigation import find_task, follow
from tests.factories.governance import clock

TITLE = "Every child belongs"
SUMMARY = "Every child is heard, and gets help early."
RECOMMENDATION = "That the strategy be approved and reviewed after a year."
NOTICE = timedelta(weeks=2)
CONTROLS = "#main :is(input:not([type=hidden]), select, textarea, button)"


@dataclass
class Journey:
    """Performs each step and counts it. Screens and forms are counted from the browser's own requests."""

    screens: list[str] = field(default_factory=list)
    page_loads: int = 0
    forms: int = 0
    clicks: int = 0

    def start(self, page: Page, path: str) -> Page:
        visited = []

        def count_screen(page: Page) -> None:
            self.page_loads += 1
            current = urlsplit(page.url).path
            if visited[-1:] != [current]:
                self.screens.append(current)
            visited.append(current)

        def count_form(request: Request) -> None:
            self.forms += request.is_navigation_request() and request.method == "POST"

        page.on("domcontentloaded", count_screen)
        page.on("request", count_form)
        page.goto(path)
        return page

    def click(self, control: Locator) -> None:
        self.clicks += 1
        control.click()

    def follow(self, control: Locator) -> None:
        self.clicks += 1
        follow(control)

    def fill(self, control: Locator, text: str) -> None:
        self.clicks += 1
        control.fill(text)

    def select(self, control: Locator, value: str) -> None:
        self.clicks += 2
        control.select_option(value)


def test_a_strategy_is_approved_without_a_detour(officer):
    journey = Journey()

    lead = journey.start(officer("lead"), "/admin/governance/editions/new/")
    write_draft(journey, lead)
    submit(journey, lead)
    now = timezone.localtime()
    for chair_account in ("chair", "hwb-chair"):
        with clock(now):
            clerk = journey.start(officer("clerk"), "/admin/")
            meeting = schedule_meeting(journey, clerk)
            publish_agenda(journey, clerk)
        now = (now + NOTICE).replace(hour=16)
        with clock(now):
            record_decision(journey, journey.start(officer("clerk"), "/admin/"), meeting)
            chair = journey.start(officer(chair_account), "/admin/")
            confirm_decision(journey, chair)
    with clock(now):
        journey.follow(chair.get_by_role("link", name="View the published document"))

    expect(chair.get_by_text(SUMMARY)).to_be_visible()
    edition = Edition.objects.get(title=TITLE)
    assert edition.state == EditionState.IN_FORCE
    assert not any(line.is_missing for line in implications.of_edition(edition))
    decisions = Decision.records.confirmed_or_imported().filter(submission__passage__edition=edition)
    assert [each.wording for each in decisions] == [RECOMMENDATION, RECOMMENDATION]
    print(  # noqa: T201 (shown with pytest -s)
        f"{len(journey.screens)} screens, {journey.page_loads} page loads, {journey.forms} forms, {journey.clicks} clicks"
    )
    assert len(journey.screens) <= 40, journey.screens
    assert journey.clicks <= 80
    assert journey.forms <= 22


def write_draft(journey: Journey, lead: Page) -> None:
    journey.select(lead.get_by_label("Strategy or plan"), str(Document.objects.get(kind="strategy").pk))
    journey.fill(lead.get_by_label("Title"), TITLE)
    journey.fill(lead.locator("#id_period"), "2040 to 2043")
    journey.follow(lead.get_by_role("button", name="Create draft"))
    journey.fill(lead.locator("#id_summary"), SUMMARY)
    journey.follow(lead.get_by_role("button", name="Save and continue to submit"))


def submit(journey: Journey, lead: Page) -> None:
    journey.follow(lead.get_by_role("link", name="Record a past workshop"))
    journey.fill(lead.get_by_label("Date of workshop"), timezone.localdate().isoformat())
    journey.fill(lead.get_by_label("Organisations that attended"), "Parent carer forum")
    journey.fill(lead.get_by_label("Shared priorities agreed"), "Earlier help")
    journey.follow(lead.get_by_role("button", name="Complete workshop"))
    journey.follow(lead.get_by_role("link", name="Implications", exact=True))
    for statement in lead.locator("form fieldset").filter(has_not_text="(optional)").all():
        journey.fill(statement.get_by_label("Implications"), "Set out in section 4 of the strategy.")
        journey.fill(statement.get_by_label("Signed off by"), "Director of Children’s Services")
    journey.follow(lead.get_by_role("button", name="Save implications"))
    journey.follow(lead.get_by_role("link", name="Check and submit").first)
    journey.fill(lead.get_by_label("Recommendation"), RECOMMENDATION)
    journey.fill(lead.get_by_label("Reason for submitting before every group"), "Sessions are booked for next month.")
    checks.assert_accessible_after_animation(lead)
    journey.follow(lead.get_by_role("button", name="Submit for approval"))
    expect(lead.get_by_text("This version is now locked.")).to_be_visible()
    checks.assert_accessible_after_animation(lead)


def schedule_meeting(journey: Journey, clerk: Page) -> str:
    task = find_task(clerk, TITLE, journey.click)
    journey.follow(task.locator("a[href*='/meetings/new/']"))
    journey.fill(clerk.locator("#id_day"), (timezone.localdate() + NOTICE).isoformat())
    journey.fill(clerk.get_by_label("Start time"), "09:15")
    checks.assert_accessible_after_animation(clerk)
    journey.follow(clerk.get_by_role("button", name="Schedule meeting"))
    return urlsplit(clerk.url).path


def publish_agenda(journey: Journey, clerk: Page) -> None:
    journey.follow(clerk.get_by_role("link", name="Publish agenda and papers"))
    journey.follow(clerk.get_by_role("button", name="Publish agenda and papers"))
    expect(clerk.get_by_text("Papers published:")).to_be_visible()


def record_decision(journey: Journey, clerk: Page, meeting: str) -> None:
    task = find_task(clerk, "Record who attended", journey.click)
    journey.follow(task.locator(f"a[href^='{meeting}']"))
    expect(clerk.locator("[aria-current=step]")).to_contain_text("Attendance")
    controls = clerk.locator(CONTROLS)
    shown = controls.evaluate_all("(all) => all.filter((each) => each.checkVisibility()).length")
    members = clerk.locator("[data-attendance] fieldset").count()
    print(f"Meeting page: {shown} of {controls.count()} form controls shown, {members} members")  # noqa: T201 (shown with pytest -s)
    assert shown <= 4 * members + 20
    assert clerk.locator("[data-attendance]").evaluate("(box) => box.scrollWidth <= box.clientWidth")
    journey.click(clerk.get_by_role("button", name="Mark all present"))
    expect(clerk.locator("[data-quorum-sentence]")).to_contain_text("If saved:")
    checks.assert_accessible_after_animation(clerk)
    journey.follow(clerk.get_by_role("button", name="Save attendance"))
    journey.follow(clerk.get_by_role("link", name="Record decision for item 1"))
    journey.select(clerk.get_by_label("Outcome"), "approved")
    expect(clerk.locator("[data-heading]")).to_contain_text(f"{TITLE}: approved")
    checks.assert_accessible_after_animation(clerk)
    journey.follow(clerk.get_by_role("button", name="Save and finish"))
    expect(clerk.get_by_text("The chair can confirm it now.")).to_be_visible()


def confirm_decision(journey: Journey, chair: Page) -> None:
    task = find_task(chair, TITLE, journey.click)
    journey.follow(task.locator("a[href$='/confirm/']"))
    expect(chair.get_by_text(RECOMMENDATION)).to_be_visible()
    checks.assert_accessible_after_animation(chair)
    journey.follow(chair.get_by_role("button", name="Confirm decision"))
    expect(chair.get_by_role("heading", name="Decision confirmed")).to_be_visible()

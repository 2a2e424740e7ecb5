"""Make every image in docs/images from the demo.

This is a script, which `make screenshots` runs with pytest for its fixtures. No test run collects it.
"""

import re
from collections.abc import Callable
from io import BytesIO
from pathlib import Path

import pytest
from django.utils import timezone
from PIL import Image
from playwright.sync_api import Locator, Page, expect
from wagtail.documents.models import Document

from cms.models import HomePage
from tests.browser.first_year.steps import control, fill, menu, select
from tests.browser.support.navigation import find_task, follow, visit
from tests.browser.support.screenshots import SHOTS

Save = Callable[[str, Image.Image], None]
SignIn = Callable[[str], Page]

LOAD_IMAGES = """Promise.allSettled([...document.images].map((image) => {
    image.loading = "eager";
    return image.decode();
}))"""
MARGIN = 16
STRATEGY = "Every child belongs"


@pytest.fixture
def save(tmp_path: Path) -> Save:
    def save_image(name: str, image: Image.Image) -> None:
        if not SHOTS:
            image.save(tmp_path / name, compress_level=0)
            return
        small = image.convert("RGB").quantize(method=Image.Quantize.MAXCOVERAGE, kmeans=1)
        small.save(Path(SHOTS) / name, optimize=True)

    return save_image


@pytest.fixture
def sign_in(officer: SignIn) -> SignIn:
    def open_admin(name: str) -> Page:
        page = officer(name)
        page.set_viewport_size({"width": 1280, "height": 3000})  # so tall that no screen scrolls
        visit(page, "/admin/")
        return page

    return open_admin


def capture(page: Page) -> Image.Image:
    page.mouse.move(0, 0)
    page.evaluate("document.activeElement.blur()")
    page.evaluate(LOAD_IMAGES)
    return Image.open(BytesIO(page.screenshot(animations="disabled")))


def capture_both(desktop: Page, phone: Page) -> Image.Image:
    left, right = capture(desktop), capture(phone)
    both = Image.new("RGB", (left.width + right.width + 3 * MARGIN, left.height + 2 * MARGIN), "#d5dcdb")
    both.paste(left, (MARGIN, MARGIN))
    both.paste(right, (left.width + 2 * MARGIN, MARGIN))
    return both


def crop(*parts: Locator) -> Image.Image:
    """Capture the smallest area that holds the first match of each locator, with a margin."""
    for part in parts:
        part.first.scroll_into_view_if_needed()
    image = capture(parts[0].page)
    boxes = [part.first.bounding_box() for part in parts]
    left, top = min(box["x"] for box in boxes), min(box["y"] for box in boxes)
    right, bottom = max(box["x"] + box["width"] for box in boxes), max(box["y"] + box["height"] for box in boxes)
    return image.crop((left - MARGIN, top - MARGIN // 4, right + MARGIN, bottom + MARGIN // 2))


def heading(page: Page, name: str) -> Locator:
    return page.get_by_role("heading", name=name)


def field(page: Page, name: str) -> Locator:
    return page.locator(".w-field__wrapper").filter(has=page.get_by_label(name))


def open_entry(page: Page, menu_path: str, name: str | re.Pattern[str]) -> None:
    menu(page, menu_path)
    follow(page.locator("main").get_by_role("link", name=name).first)


def test_places_to_go(live_demonstration: str, desktop: Page, save: Save) -> None:
    desktop.set_viewport_size({"width": 1280, "height": 1000})
    visit(desktop, live_demonstration + "/local-offer/places-to-go/")
    save("places-to-go.png", capture(desktop))


def test_families(live_demonstration: str, desktop: Page, phone: Page, save: Save) -> None:
    desktop.set_viewport_size({"width": 1100, "height": 825})
    phone.set_viewport_size({"width": 360, "height": 825})
    visit(desktop, live_demonstration)
    visit(phone, f"{live_demonstration}/local-offer/search/?q=swimming")
    save("families.png", capture_both(desktop, phone))


def test_strategy(live_demonstration: str, desktop: Page, phone: Page, save: Save) -> None:
    desktop.set_viewport_size({"width": 1100, "height": 1100})
    phone.set_viewport_size({"width": 360, "height": 1100})
    visit(desktop, f"{live_demonstration}/strategies/strategy/")
    visit(phone, f"{live_demonstration}/strategies/strategy/")
    assert phone.locator(".cover .summary").bounding_box()["y"] < 740
    heading(phone, "Our priorities").evaluate("heading => heading.scrollIntoView()")
    save("strategy.png", capture_both(desktop, phone))


def test_scorecard(live_demonstration: str, desktop: Page, save: Save) -> None:
    desktop.set_viewport_size({"width": 1280, "height": 3000})
    visit(desktop, live_demonstration + "/plan/indicators/")
    places = desktop.get_by_role("table", name="Are there enough places?")
    save("scorecard.png", crop(heading(desktop, "Scorecard"), places))


def test_editors(sign_in: SignIn, save: Save) -> None:
    editor = sign_in("editor")
    menu(editor, "More > Statutory duties > Coverage checklist")
    save("coverage.png", crop(editor.get_by_text("Covered:"), editor.locator("main table")))

    visit(editor, f"/admin/pages/add/cms/standardpage/{HomePage.objects.first().pk}/")
    select(editor, "Import from Word")
    editor.set_input_files("[type=file]", Document.objects.get(title="Sample Word file to import").file.path)
    select(editor, "Preview import")
    save("word-import.png", crop(heading(editor, "Import preview"), editor.get_by_text("Training is free.")))

    open_entry(editor, "Settings > Local Offer settings > Import old website", "old-newsletters.zip")
    select(editor, "Change decisions")
    select(editor, "Decide pages")
    editor.locator(".word-preview").last.evaluate("guide => guide.style.maxHeight = '32rem'")
    save("old-website.png", crop(editor.locator("main h1"), editor.locator(".site-import-pair")))

    open_entry(editor, "Local Offer > Listings", "Add listing")
    editor.get_by_role("button", name="Add session").click()
    session = editor.locator(".session")
    for name in ("Saturday", "First", "Third"):
        session.get_by_role("checkbox", name=name, exact=True).check()
    fill(session, {"Ends at": "11:30am", "Starts at": "10am"})
    expect(session).to_contain_text("10am to 11:30am")
    save("session.png", crop(session))


def test_usage(sign_in: SignIn, save: Save) -> None:
    editor = sign_in("editor")
    menu(editor, "Reports > Use of the site")
    save("usage.png", crop(editor.locator(".usage-report form"), editor.locator(".paper-chart")))


def test_check_times(sign_in: SignIn, save: Save) -> None:
    editor = sign_in("editor")
    menu(editor, "Local Offer > Imports")
    select(editor, "Check times and access")
    select(editor, "Check times")
    expect(heading(editor, "Puppet makers")).to_be_visible()
    save("check-times.png", crop(editor.locator(".check-times")))


def test_check_access(sign_in: SignIn, save: Save) -> None:
    editor = sign_in("editor")
    menu(editor, "Local Offer > Imports")
    select(editor, "Check times and access")
    select(editor, "Check access and booking")
    while not heading(editor, "Cogwheel Transport Museum").count():
        select(editor, "Skip")
    expect(editor.get_by_text("A quiet room is planned.”")).to_be_visible()
    editor.set_viewport_size({"width": 1280, "height": 800})
    save("check-access.png", capture(editor))


def test_page_editor(sign_in: SignIn, save: Save) -> None:
    editor = sign_in("editor")
    visit(editor, "/admin/guides/?q=young+carers")
    select(editor, "Young carers, brothers and sisters")
    editor.set_viewport_size({"width": 1280, "height": 530})
    editor.locator("#panel-child-content-body-section").evaluate("body => body.scrollIntoView()")
    save("editors.png", capture(editor))


def test_home_page(sign_in: SignIn, save: Save) -> None:
    lead = sign_in("lead")
    lead.set_viewport_size({"width": 1280, "height": 940})
    save("home.png", capture(lead))


def test_tracker(sign_in: SignIn, save: Save) -> None:
    lead = sign_in("lead")
    menu(lead, "Governance > Strategies and plans")
    expect(lead.get_by_role("columnheader", name="Days late")).to_be_visible()
    save("tracker.png", crop(lead.locator("main h1"), lead.locator(".tracker-table")))


def test_moderators(sign_in: SignIn, save: Save) -> None:
    moderator = sign_in("moderator")
    open_entry(moderator, "Local Offer > Changes to moderate", "Quiet swim")
    save("change-request.png", crop(moderator.locator(".import-row h2").last, control(moderator, "Save decisions")))


def test_lead_officers(sign_in: SignIn, save: Save) -> None:
    lead = sign_in("lead")
    open_entry(lead, "Governance > Strategies and plans", "Draft SEND and AP Strategy")
    save("approval-route.png", crop(lead.locator("h1"), lead.locator(".w-tabs")))

    open_entry(lead, "Delivery > Action plan", "SEND reform plan")
    save("plan.png", crop(lead.locator(".plan-facts"), lead.locator(".plan-table tbody")))

    open_entry(lead, "Delivery > Reporting rounds", re.compile(r" to \w+ \d{4}"))
    save("reporting-round.png", crop(lead.locator("h1"), lead.locator(".governance-item").nth(2)))

    open_entry(lead, "Delivery > Indicators", "EHC plans issued within 20 weeks")
    save("indicator.png", crop(lead.locator("h1"), lead.get_by_role("row").nth(3)))


def test_clerks(sign_in: SignIn, save: Save) -> None:
    clerk = sign_in("clerk")
    open_entry(clerk, "Delivery > Board reports", "Progress on the SEND reform plan")
    clerk.get_by_label("Agenda item").select_option(index=1)
    save("board-report.png", crop(clerk.locator("h1"), clerk.locator(".governance-columns")))

    open_entry(clerk, "Governance > Meetings", "Health and Wellbeing Board")
    last_paper = clerk.get_by_role("listitem").filter(has_text="Funding summary")
    save("agenda.png", crop(clerk.locator("h1"), clerk.locator(".meeting-next"), last_paper))
    select(clerk, "Agenda pack")
    save("agenda-pack.png", crop(*clerk.locator(".governance-box").all()))


def test_information_governance(sign_in: SignIn, save: Save) -> None:
    monitoring = sign_in("monitoring")
    menu(monitoring, "Information governance > Subject access search")
    fill(monitoring, {"Name": "Waiting times"})
    select(monitoring, "Search")
    follow(monitoring.get_by_role("listitem").filter(has_text="Waiting times").get_by_role("link").first)
    select(monitoring, "Redact from public view")
    save("redact.png", crop(monitoring.locator(".governance")))


def test_tutorial(sign_in: SignIn, save: Save) -> None:
    lead, clerk = sign_in("lead"), sign_in("clerk")
    prepare_submission(lead)
    save("submit.png", crop(field(lead, "Recommendation"), field(lead, "Reason for submitting")))
    select(lead, "Submit for approval")

    prepare_decision(clerk)
    save("meeting.png", crop(clerk.locator("h1"), clerk.locator(".meeting-publish")))
    select(clerk, "Save and finish")
    chair = sign_in("chair")
    open_task(chair)
    save("confirm.png", crop(chair.locator(".governance")))
    select(chair, "Confirm decision")

    prepare_decision(clerk)
    select(clerk, "Save and finish")
    chair = sign_in("hwb-chair")
    open_task(chair)
    select(chair, "Confirm decision")
    select(chair, "View the published document")
    save("published.png", crop(chair.locator(".cover"), chair.locator(".publication-facts")))


def prepare_submission(lead: Page) -> None:
    open_entry(lead, "Governance > Strategies and plans", "Start a draft")
    fill(lead, {"Strategy or plan": "New version of SEND and Alternative Provision strategy", "Title": STRATEGY})
    lead.get_by_label("Period").fill("2030 to 2033")
    select(lead, "Create draft")
    lead.locator("#id_summary").fill("Every child is heard, and gets help early.")
    select(lead, "Save and continue to submit")
    select(lead, "Record a past workshop")
    lead.get_by_label("Date of workshop").fill(timezone.localdate().isoformat())
    lead.get_by_label("Organisations that attended").fill("Parent carer forum\nIntegrated care board")
    lead.get_by_label("Shared priorities agreed").fill("Earlier help\nMore local places")
    select(lead, "Complete workshop")
    follow(lead.get_by_role("link", name="Implications", exact=True))
    for statement in lead.locator("form fieldset").filter(has_not_text="(optional)").all():
        statement.get_by_label("Implications").fill("See section 4.")
        statement.get_by_label("Signed off by").fill("Director of Children’s Services")
    select(lead, "Save implications")
    follow(lead.get_by_role("link", name="Check and submit").first)
    lead.get_by_label("Recommendation").fill("That the strategy be approved.")
    lead.get_by_label("Reason for submitting").fill("Sessions are booked for next month.")


def prepare_decision(clerk: Page) -> None:
    open_task(clerk)
    fill(clerk, {"Date": timezone.localdate().isoformat(), "Start time": "00:00"})
    select(clerk, "Schedule meeting")
    clerk.get_by_role("button", name="Mark all present").click()
    expect(clerk.locator("[data-quorum-sentence]")).to_contain_text("If saved:")
    select(clerk, "Save attendance")
    select(clerk, "Record decision for item 1")
    fill(clerk, {"Outcome": "Approved"})
    expect(clerk.locator("[data-heading]")).to_contain_text(f"{STRATEGY}: approved by")
    clerk.get_by_label("Reason for late").fill("The papers went out by email.")


def open_task(page: Page) -> None:
    visit(page, "/admin/")
    task = find_task(page, STRATEGY)
    follow(task.locator("a[href*='/meetings/new/'], a[href$='/confirm/']"))

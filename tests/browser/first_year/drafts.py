"""The lead officer's steps through a draft's task list."""

from tests.browser.first_year.steps import fill, menu, save, select
from tests.browser.support.navigation import follow
from tests.governance.support.next_step import assert_same_step


def check_step(council, edition, title, name="lead", *, is_task=True):
    """Check that the person's tasks, the tracker and the edition's page all give this next step."""
    page = council.sign_in(name)
    home = page.content() if is_task else None
    menu(page, "Governance > Strategies and plans")
    tracker = page.content()
    link = page.locator("a.tracker-title", has_text=edition).first
    url = link.get_attribute("href")
    follow(link)
    assert_same_step(title, url=url, page=page.content(), tracker=tracker, home=home)


def add_implications(page, text):
    select(page, "Implications")
    save_implications(page, text)


def save_implications(page, text):
    statement = page.get_by_role("group", name="Health inequalities impact")
    statement.get_by_label("Implications").fill(text)
    statement.get_by_label("Signed off by").fill("Director of Public Health")
    save(page, "Save implications")


def submit(page, fields=None, *, reason=""):
    select(page, "Check and submit")
    if reason:
        page.get_by_label("Reason for submitting before every group").fill(reason)
    fill(page, fields or {})
    save(page, "Submit for approval")

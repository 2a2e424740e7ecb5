"""The clerk's and chair's steps for a meeting. A meeting is identified by the path of its admin page."""

import re
from urllib.parse import urljoin, urlsplit

from tests.browser.first_year.steps import fill, menu, open_tab, read, read_file, save, select
from tests.browser.support.navigation import follow
from tests.governance.support.meeting_steps import assert_pages_agree


def open_task(council, name, *texts):
    """Open the task on a person's home page that contains all the texts, and return their browser."""
    page = council.sign_in(name)
    for line in page.locator(".home-group[open] .home-kind summary").all():
        line.click()
    tasks = page.locator(".home-task")
    for text in texts:
        tasks = tasks.filter(has_text=text)
    follow(tasks.get_by_role("link").first)
    return page


def schedule(council, day, *, draft="", board=""):
    """Schedule a 2pm meeting for a submitted draft, or an empty one for a board. Return the meeting."""
    if draft:
        page = open_task(council, "clerk", draft, "to an agenda")
    else:
        page = council.sign_in("clerk")
        menu(page, "Governance > Meetings")
        select(page, "Schedule a meeting")
        fill(page, {"Committee or board": board})
    fill(page, {"Date": day, "Start time": "14:00", "Venue": "West Offices, Station Rise"})
    save(page, "Schedule meeting")
    return urlsplit(page.url).path


def open_meeting(council, meeting, name="clerk"):
    """Open the meeting's page, and check that the person's home page agrees with it."""
    page = council.sign_in(name, meeting)
    assert_pages_agree(page.content(), page.request.get(urljoin(page.url, "/admin/")).text())
    return page


def open_step(council, meeting, step):
    page = open_meeting(council, meeting)
    open_tab(page, step)
    return page


def open_item(council, meeting, title):
    page = open_step(council, meeting, "Decisions")
    follow(page.locator(".meeting-items__title", has_text=title))
    return page


def expand(scope, summary):
    """Open a collapsed section, and return it."""
    section = scope.locator("summary", has_text=summary).first.locator("..")
    if section.get_attribute("open") is None:
        section.locator("summary").first.click()
    return section


def add_item(council, meeting, title, fields=None):
    form = expand(open_step(council, meeting, "Agenda and papers"), "Add agenda item")
    fill(form, {"Title": title, **(fields or {})})
    save(form, "Add to agenda")


def attach_report(council, title):
    """Attach a board report to the agenda item with the same title."""
    page = council.sign_in("clerk")
    menu(page, "Delivery > Board reports")
    select(page, title)
    fill(page, {"Agenda item": page.get_by_role("option", name=title).inner_text()})
    save(page, "Attach to agenda item")


def publish_agenda(council, meeting):
    page = open_meeting(council, meeting)
    select(page, "Publish agenda and papers")
    save(page, "Publish agenda and papers")


def send_pack(council, meeting, member, subject="Agenda published"):
    """Publish the agenda, and return the text of the pack that a member can read without signing in."""
    publish_agenda(council, meeting)
    link = council.emails(member, subject)[0].link("pack.pdf")
    path = council.files / f"{council.now:%F}-pack.pdf"
    path.write_bytes(council.visitor().request.get(link).body())
    return read_file(path)


def record(council, meeting, title, outcome, fields=None):
    """Record an item's outcome once the meeting has started, with everyone present who has not sent apologies."""
    page = open_meeting(council, meeting)
    page.get_by_role("button", name="Mark all present").click()
    save(page, "Save attendance")
    page = open_item(council, meeting, title)
    fill(page, {"Outcome": outcome, **(fields or {})})
    save(page, re.compile("Save and (next item|finish)"))
    return page


def confirm(council, chair, title):
    """Confirm a decision, and return the text that the chair checked."""
    page = open_task(council, chair, "Confirm the decision", title)
    checked = read(page)
    save(page, "Confirm decision")
    return checked


def publish_minutes(council, meeting):
    page = open_step(council, meeting, "Minutes")
    select(page, "Write minutes")
    save(page, "Save minutes")
    select(page, "Publish draft minutes")
    save(page, "Publish draft minutes")
    return page

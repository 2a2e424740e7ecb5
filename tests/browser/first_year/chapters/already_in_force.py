"""1 March 2027: enter the strategy and action plan that the council already has."""

from tests.browser.first_year import meetings, strategy_file
from tests.browser.first_year.steps import fill, menu, read, read_file, save, select
from tests.browser.first_year.strategy_file import TITLE

PROMISE = "We will open two more resource bases."


def rehearse(council):
    add(council, TITLE, {"Type": "Strategy", "Period": "2023 to 2027"})
    dates = {"Start date": "2026-09-01", "End date": "2027-08-31"}
    add(council, "SEND action plan", {"Type": "Action plan", "Period": "2026/27", **dates})

    phone = read_strategy(council)
    assert PROMISE in read_file(council.download(phone.get_by_role("link", name="Download the document")))


def add(council, title, details):
    page = council.sign_in("lead")
    menu(page, "Governance > Strategies and plans")
    select(page, "Add a document already in force")
    fill(page, {"Title": title, "Responsible board": "SEND Partnership Board", **details})
    fill(page, {"PDF or Word file": strategy_file.write_short(council.files, title, PROMISE)})
    fill(page, {"Review date": "2027-08-31", "Approved by": "Cabinet", "Date approved": "2026-07-01"})
    fill(page, {"Link to the minutes": f"{council.site.url}/meetings/"})
    save(page, "Send for checking")
    assert title not in read(council.visitor("/strategies/"))

    page = meetings.open_task(council, "clerk", "Check a document already in force", title)
    select(page, "Accept and publish")
    page.get_by_label("I have checked").check()
    save(page, "Accept and publish")


def read_strategy(council):
    """Check that the council's earlier strategy is the one in force, and return its page."""
    phone = council.visitor("/strategies/")
    select(phone, "Read the strategy")
    select(phone, "Versions, approval and what you told us")
    assert "approved by Cabinet on 1 July 2026, before this record began" in read(phone)
    phone.go_back()
    return phone

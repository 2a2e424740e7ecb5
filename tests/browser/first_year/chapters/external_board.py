"""21 to 28 February 2028: a second strategy goes to a board that another team runs, with two mistakes on the way."""

from tests.browser.first_year import drafts, meetings, strategy_file
from tests.browser.first_year.steps import control, fill, menu, open_tab, read, read_file, save, select
from tests.browser.support.navigation import follow

BOARD = "Health and Wellbeing Board"
TITLE = "Autism and ADHD strategy"
PUBLIC_URL = "/strategies/autism-and-adhd-strategy/"
PROMISE = "No child will need a diagnosis to get help at school."
RESOLUTION = "That the strategy be adopted."
MINUTES = "https://democracy.example.org/minutes/412"


def rehearse(council):
    hand_over_board(council)
    submit(council)
    endorse(council)
    drafts.check_step(council, TITLE, "Enter the date of the board’s meeting")
    send_with_wrong_date(council)
    drafts.check_step(council, TITLE, "Hold the meeting", is_task=False)
    council.move_to("2028-02-28 16:00")
    drafts.check_step(council, TITLE, "Record the board’s decision", "clerk")
    record_wrong_outcome(council)
    read_public_record(council)
    read_emails(council)


def hand_over_board(council):
    page = open_board(council, BOARD)
    select(page, "Edit")
    fill(page, {"Official record": "Another team runs its meetings and keeps its record"})
    save(page, "Save")


def submit(council):
    page = council.sign_in("lead")
    menu(page, "Governance > Strategies and plans")
    select(page, "Start a draft")
    fill(page, {"Title": TITLE, "Responsible board": "SEND Partnership Board"})
    fill(page, {"Period": "2028 to 2031", "Review cycle": "36"})
    save(page, "Import from Word")
    fill(page, {"Word file": strategy_file.write_short(council.files, TITLE, PROMISE)})
    save(page, "Preview import")
    fill(page, {"Summary": "How we will help children before and after a diagnosis."})
    save(page, "Save draft")
    select(page, "Record a past workshop")
    fill(page, {"Date of workshop": "2028-02-07", "Organisations that attended": "Parent Carer Forum"})
    fill(page, {"Shared priorities agreed": "Help without a diagnosis"})
    save(page, "Complete workshop")
    drafts.add_implications(page, "Girls are diagnosed later.")
    drafts.submit(page, reason="All were invited to the workshop.")


def endorse(council):
    """There is no time to call a meeting of the first board, so its chair decides."""
    page = open_board(council, "SEND Partnership Board")
    select(page, "Record a decision between meetings")
    edition = page.locator("[name=submission] option", has_text=TITLE).inner_text()
    fill(page, {"Draft": edition, "Basis": "Chair’s action between meetings", "Outcome": "Endorsed"})
    fill(page, {"Wording of decision": "That the strategy be endorsed.", "Date of decision": "2028-02-21"})
    fill(page, {"Decided by": page.locator("[name=decided_by] option", has_text="O’Rourke").inner_text()})
    fill(page, {"Or constitution reference": "Terms of reference, paragraph 9"})
    save(page, "Record a decision between meetings")
    meetings.confirm(council, "chair", TITLE)


def send_with_wrong_date(council):
    page = meetings.open_task(council, "lead", "Enter the date of the board’s meeting", TITLE)
    fill(page, {"Date of their meeting": "2028-03-28"})
    save(page, "Save date")
    follow(page.locator("a[href*=correct-date]"))
    fill(page, {"Date of their meeting": "2028-02-28"})
    correct(page, "I chose the wrong month.")
    select(page, "Download the papers")
    cover = read_file(council.download(control(page, "Download cover report (Word)")))
    assert "28 February 2028" in cover
    assert "28 March" not in cover


def record_wrong_outcome(council):
    page = meetings.open_task(council, "clerk", "Record the board’s decision", TITLE)
    fill(page, {"Outcome": "Deferred", "Resolution": "That the item be deferred.", "Link to the minutes": MINUTES})
    save(page, "Record their decision")
    assert "Deferred on 28 February 2028" in read(council.visitor(f"{PUBLIC_URL}versions-and-approval/"))
    open_tab(page, "Decisions")
    select(page, f"{BOARD}: deferred")
    select(page, "Correct")
    fill(page, {"Outcome": "Approved", "Resolution": RESOLUTION})
    correct(page, "I copied the outcome of the next item.")


def read_public_record(council):
    phone = council.visitor(PUBLIC_URL)
    assert "In force since 28 February 2028" in read(phone)
    assert PROMISE in read(phone)
    select(phone, "Versions, approval and what you told us")
    select(phone, BOARD)
    for expected in (RESOLUTION, "Corrected on 28 February 2028", "taken from the official record"):
        assert expected in read(phone)
    assert "deferred" not in read(phone).lower()
    assert phone.get_by_role("link", name="Read the minutes").get_attribute("href") == MINUTES
    assert "28 March 2028" not in read(council.visitor("/meetings/"))


def read_emails(council):
    correction, mistake, *_ = council.emails("lead", TITLE)
    assert "The outcome is: deferred." in mistake.body
    assert "has been corrected" in correction.subject
    assert "The outcome is: approved." in correction.body
    assert "is in force from" in correction.body
    assert council.emails("health-chair", TITLE) == []


def open_board(council, name):
    page = council.sign_in("clerk")
    menu(page, "More > Committees and boards")
    select(page, name)
    return page


def correct(page, reason):
    page.fill("[name=reason]", reason)
    save(page, "Save correction")

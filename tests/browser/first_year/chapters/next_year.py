"""June to September 2028: carry the plan into its second year, publish the outturn and tell scrutiny."""

from tests.browser.first_year import drafts, meetings
from tests.browser.first_year.chapters import external_board, plan, scrutiny
from tests.browser.first_year.chapters.plan import CHILD, HELPLINE, INTERNSHIPS, THERAPISTS
from tests.browser.first_year.steps import control, fill, menu, read, read_file, save, select

PLAN = "SEND action plan 2028/29"
CARRIED = "Carried over from 2027/28, first due 30 November 2027"
TOTALS = "The plan had 4 actions: 1 completed, 2 carried over and 1 dropped."
SETBACK = "One post is still empty."


def rehearse(council):
    council.move_to("2028-06-05 09:00")
    start_plan(council)
    approve_at_first_board(council)
    approve_at_second_board(council)
    assert council.visitor("/plan/").inner_text("h1") == "Our plan for 2027/28"
    save(plan.open_rounds(council, "Open a round"), "Open round and email owners")

    council.move_to("2028-09-04 09:00")
    publish_outturn(council)
    read_as_a_parent(council)
    write_note(council)


def start_plan(council):
    page = meetings.open_task(council, "lead", "Start next year’s plan")
    fill(page, {f"Keep action 2.2: {INTERNSHIPS}": False})
    save(page, "Save draft plan")
    select(page, "Submit for approval")
    drafts.add_implications(page, "Waits are still longest in the poorest wards.")
    drafts.submit(page)


def approve_at_first_board(council):
    meeting = meetings.schedule(council, "2028-06-21", draft=PLAN)
    pack = meetings.send_pack(council, meeting, "bev")
    assert CARRIED in pack
    assert "baseline 61.5%" in pack
    assert HELPLINE not in pack
    council.move_to("2028-06-21 15:00")
    meetings.record(council, meeting, PLAN, "Approved")
    meetings.confirm(council, "chair", PLAN)


def approve_at_second_board(council):
    page = meetings.open_task(council, "lead", "Get a draft’s papers ready for its board", PLAN)
    fill(page, {"Date of their meeting": "2028-07-19"})
    save(page, "Save date")
    council.move_to("2028-07-19 16:00")
    page = meetings.open_task(council, "clerk", "Record the board’s decision", PLAN)
    fill(page, {"Outcome": "Approved", "Resolution": "That the plan be approved."})
    fill(page, {"Link to the minutes": external_board.MINUTES})
    save(page, "Record their decision")


def publish_outturn(council):
    """An owner answers the old plan's last round after the new plan has started."""
    page = plan.open_request(council, "tomasz", "due 2 August 2028", THERAPISTS)
    plan.send_update(page, THERAPISTS, "Red: off track", SETBACK)
    plan.publish_updates(council)
    save(meetings.open_task(council, "lead", "Publish the outturn"), "Publish outturn")


def read_as_a_parent(council):
    phone = council.visitor("/plan/")
    assert phone.inner_text("h1") == "Our plan for 2028/29"
    assert CARRIED in read(phone)
    select(phone, "What we delivered in 2027/28")
    assert TOTALS in read(phone)
    assert SETBACK in read(phone)
    assert CHILD not in phone.content()


def write_note(council):
    page = council.sign_in("lead")
    menu(page, "Delivery > Board reports")
    select(page, "Write briefing note")
    fill(page, {"Subject": "Last year’s delivery", "To": scrutiny.BOARD, "Date": "2028-09-19"})
    fill(page, {"Purpose of the note": scrutiny.PURPOSE, "Recommendations": "Note the outturn."})
    fill(page, {"Strategy or document that the note is about": "SEND action plan"})
    fill(page, {"Health inequalities impact": "None."})
    save(page, "Save report")
    note = read_file(council.download(control(page, "Download as Word")))
    for expected in (TOTALS, HELPLINE, INTERNSHIPS, "2 are still late", SETBACK):
        assert expected in note
    assert CHILD not in note

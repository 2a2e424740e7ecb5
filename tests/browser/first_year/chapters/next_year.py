"""June 2028 to September 2029: cross two changes of year, accepting every default. Work finishes each August."""

from tests.browser.first_year import drafts, figures, meetings
from tests.browser.first_year.chapters import external_board, plan, scrutiny
from tests.browser.first_year.chapters.plan import AMBER, CHILD, GREEN, HELPLINE, INTERNSHIPS, THERAPISTS, TRAVEL
from tests.browser.first_year.steps import control, fill, menu, read, read_file, save, select

SECOND_PLAN = "SEND action plan 2028/29"
THIRD_PLAN = "SEND action plan 2029/30"
CARRIED = "Carried over from 2027/28, first due 30 November 2027"
TOTALS = "The plan had 4 actions: 2 completed and 2 carried over."
SETBACK = "One post is still empty."


def rehearse(council):
    cross_into_second_year(council)
    read_as_a_parent(council)
    write_note(council)
    run_autumn_round(council)
    cross_into_third_year(council)


def cross_into_second_year(council):
    council.move_to("2028-06-05 09:00")
    start_plan(council)
    figures.check(council, actions=4, complete=1, late=2, carried=0)
    pack = approve_at_first_board(council, SECOND_PLAN, "2028-06-21")
    assert CARRIED in pack
    assert "baseline 61.5%" in pack
    assert INTERNSHIPS in pack
    assert HELPLINE not in pack
    approve_at_second_board(council, SECOND_PLAN, "2028-07-19")
    assert council.visitor("/plan/").inner_text("h1") == "Our plan for 2027/28"
    open_next_round(council)
    figures.check(council, actions=4, complete=1, late=2, carried=0)

    council.move_to("2028-08-15 09:00")
    figures.check(council, actions=4, complete=1, late=3, carried=0)
    answer(council, "priya", "due 2 August 2028", INTERNSHIPS, "Complete", "Thirty interns start in September.")
    figures.check(council, actions=4, complete=2, late=2, carried=0)

    council.move_to("2028-09-04 09:00")
    figures.check(council, actions=2, complete=0, late=2, carried=2)
    # An owner answers the old plan's last round after the new plan has started.
    answer(council, "tomasz", "due 2 August 2028", THERAPISTS, "Red: off track", SETBACK)
    publish_outturn(council)
    figures.check(council, actions=2, complete=0, late=2, carried=2)


def run_autumn_round(council):
    council.move_to("2028-10-02 09:00")
    save(plan.open_rounds(council, "Open a round"), "Open round and email owners")
    assert INTERNSHIPS not in council.emails("priya", "due 16 October 2028")[0].body
    page = plan.open_request(council, "tomasz", "due 16 October 2028", THERAPISTS)
    plan.send_update(page, THERAPISTS, AMBER, "We are advertising the last post again.")
    plan.send_figure(page, "66")
    answer(council, "priya", "due 16 October 2028", TRAVEL, GREEN, "Nine schools take part.")
    plan.close_round(council, "September 2028")
    figures.check(council, actions=2, complete=0, late=2, carried=2)


def cross_into_third_year(council):
    council.move_to("2029-06-04 09:00")
    start_plan(council)
    figures.check(council, actions=2, complete=0, late=2, carried=2)
    pack = approve_at_first_board(council, THIRD_PLAN, "2029-06-20")
    assert THERAPISTS in pack
    assert INTERNSHIPS not in pack
    approve_at_second_board(council, THIRD_PLAN, "2029-07-18")
    open_next_round(council)

    council.move_to("2029-08-15 09:00")
    answer(council, "tomasz", "due 1 August 2029", THERAPISTS, "Complete", "All four therapists are in post.")
    figures.check(council, actions=2, complete=1, late=1, carried=2)

    council.move_to("2029-09-03 09:00")
    figures.check(council, actions=1, complete=0, late=1, carried=1)
    publish_outturn(council)
    figures.check(council, actions=1, complete=0, late=1, carried=1)
    phone = council.visitor("/plan/")
    select(phone, "What we delivered in 2028/29")
    assert "The plan had 2 actions: 1 completed and 1 carried over." in read(phone)


def start_plan(council):
    page = meetings.open_task(council, "lead", "Start next year’s plan")
    save(page, "Save draft plan")
    select(page, "Submit for approval")
    drafts.add_implications(page, "Waits are still longest in the poorest wards.")
    drafts.submit(page)


def approve_at_first_board(council, title, day):
    """Return the text of the board's pack."""
    meeting = meetings.schedule(council, day, draft=title)
    pack = meetings.send_pack(council, meeting, "bev")
    council.move_to(f"{day} 15:00")
    meetings.record(council, meeting, title, "Approved")
    meetings.confirm(council, "chair", title)
    return pack


def approve_at_second_board(council, title, day):
    page = meetings.open_task(council, "lead", "Enter the date of the board’s meeting", title)
    fill(page, {"Date of their meeting": day})
    save(page, "Save date")
    council.move_to(f"{day} 16:00")
    page = meetings.open_task(council, "clerk", "Record the board’s decision", title)
    fill(page, {"Outcome": "Approved", "Resolution": "That the plan be approved."})
    fill(page, {"Link to the minutes": external_board.MINUTES})
    save(page, "Record their decision")


def open_next_round(council):
    save(meetings.open_task(council, "lead", "Open the next reporting round"), "Open round and email owners")


def answer(council, owner, subject, title, status, text):
    """Send an owner's update on one action, and publish it."""
    plan.send_update(plan.open_request(council, owner, subject, title), title, status, text)
    plan.publish_updates(council)


def publish_outturn(council):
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

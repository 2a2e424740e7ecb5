"""August 2027 to January 2028: approve the first action plan, report on it twice and amend it."""

import re
from datetime import date

from openpyxl import Workbook

from governance.meetings.minutes.exports.minutes_record import SHORTFALL_LABEL
from tests.browser.first_year import drafts, figures, meetings
from tests.browser.first_year.steps import control, fill, menu, read, read_file, save, select

PLAN = "SEND action plan 2027/28"
PUBLIC_URL = "/plan/2027-28/"
BOARD = "SEND Partnership Board"
REPORT = "Autumn term delivery"
MEASURE = "Children seen by a therapist within 18 weeks"
THERAPISTS = "Recruit four speech & language therapists"
HELPLINE = "Open an advice line for families who are waiting"
TRAVEL = "Offer travel training in every secondary school"
INTERNSHIPS = "Double the number of supported internships"
TRACKER = [
    ["York SEND Partnership: delivery tracker 2027-28 (v4 FINAL)"],
    [],
    ["Ref", "Action", "Lead", "Timescale", "Success measure", "RAG", "Progress"],
    ["Priority 1: Shorter waits for therapy"],
    ["1.1", THERAPISTS, "Head of Commissioning", date(2027, 11, 30), "Four in post", "G", "Funding is agreed."],
    ["1.2", HELPLINE, "Head of Commissioning", "Dec-27", "Open five days a week"],
    ["Priority 2: Preparing for adulthood"],
    ["2.1", TRAVEL, "Head of Skills", "Spring term 2028", "40 young people trained"],
    ["2.2", INTERNSHIPS, "Head of Skills", "TBC", "30 internships"],
]
CHILD = "Zoë Tattersall"
GREEN, AMBER = "Green: on track", "Amber: at risk"


def rehearse(council):
    council.move_to("2027-08-02 09:00")
    import_tracker(council)
    assign_owners(council)
    add_measure(council)
    submit(council)
    approve(council, "2027-08-18", "chair")
    approve(council, "2027-09-08", "health-chair")
    figures.check(council, actions=4, complete=0, late=0, carried=0)
    run_first_round(council)
    figures.check(council, actions=4, complete=0, late=0, carried=0)
    miss_a_due_date(council)
    figures.check(council, actions=4, complete=0, late=1, carried=0)
    reschedule(council)
    figures.check(council, actions=4, complete=0, late=1, carried=0)
    run_second_round(council)
    figures.check(council, actions=4, complete=1, late=1, carried=0)
    write_report(council)
    take_report_to_board(council)
    figures.check(council, actions=4, complete=1, late=1, carried=0)


def open_plan(council):
    page = council.sign_in("lead")
    menu(page, "Delivery > Action plan")
    select(page, re.compile("2027.28"))
    return page


def import_tracker(council):
    workbook, path = Workbook(), council.files / "Delivery tracker v4 FINAL.xlsx"
    for row in TRACKER:
        workbook.active.append(row)
    for cells in ("A1:G1", "A4:G4", "A7:G7"):
        workbook.active.merge_cells(cells)
    workbook.save(path)

    page = council.sign_in("lead")
    menu(page, "Delivery > Action plan")
    select(page, "Start a new year")
    save(page, "Save draft plan")
    select(page, "Import actions")
    fill(page, {"CSV or Excel file": path})
    select(page, "Preview import")
    page.get_by_label("Due date for every action marked “TBC”").fill("July 2028")
    save(page, "Preview import")
    save(page, "Import actions")


def assign_owners(council):
    page = open_plan(council)
    select(page, "Assign owners")
    fill(page.get_by_role("group", name="Head of Commissioning"), {"Owner": "Tomasz Wójcik (tomasz@example.org)"})
    new_person = {"Or a new person’s name": "Priya Nair", "New person’s email address": "priya@example.org"}
    fill(page.get_by_role("group", name="Head of Skills"), new_person)
    save(page, "Save owners")


def add_measure(council):
    page = council.sign_in("lead")
    menu(page, "Delivery > Indicators")
    select(page, "Add indicator")
    fill(page, {"Title": MEASURE, "Web address": "therapy-waits", "Definition": "From referral to first appointment."})
    fill(page, {"Unit": "Percentage", "Frequency": "Quarterly", "Owner": "Tomasz Wójcik"})
    fill(page, {"Show on the public site": True})
    save(page, "Save indicator")
    select(open_plan(council), re.compile("Shorter waits"))
    select(page, "Add measure")
    fill(page, {"Indicator": MEASURE, "Baseline": "54", "Final target": "80", "Higher is better": True})
    save(page, "Save measure")


def submit(council):
    page = open_plan(council)
    select(page, "Submit for approval")
    drafts.add_implications(page, "Waits are longest in the poorest wards.")
    drafts.submit(page, {"Recommendation": "That the action plan be approved."})


def approve(council, day, chair):
    meeting = meetings.schedule(council, day, draft=PLAN)
    meetings.publish_agenda(council, meeting)
    council.move_to(f"{day} 15:00")
    meetings.record(council, meeting, PLAN, "Approved")
    assert SHORTFALL_LABEL not in meetings.confirm(council, chair, PLAN)


def open_rounds(council, link):
    page = council.sign_in("lead")
    menu(page, "Delivery > Reporting rounds")
    select(page, re.compile(link))
    return page


def send_update(page, title, status, text):
    assert title in page.inner_text("h1")
    fill(page, {status: True, "Progress for the public": text})
    save(page, "Send and continue")


def send_figure(page, figure):
    page.locator("[name^=figure]").last.fill(figure)
    save(page, "Send and continue")


def open_request(council, owner, subject, title):
    email = council.emails(owner, subject)[0]
    assert title in email.body
    page = council.visitor(email.link())
    select(page, re.compile(title))
    return page


def publish_updates(council):
    save(open_rounds(council, r"Review \d"), "Publish all on this page")


def close_round(council, name):
    page = open_rounds(council, name)
    select(page, "Close round")
    save(page, "Close round")


def run_first_round(council):
    council.move_to("2027-10-04 09:00")
    publish_updates(council)  # from the tracker
    save(open_rounds(council, "Open a round"), "Open round and email owners")
    page = open_request(council, "tomasz", "due 18 October 2027", THERAPISTS)
    send_update(page, THERAPISTS, GREEN, "Interviews are booked for October.")
    send_update(page, HELPLINE, GREEN, "SOP with ICB for QIA.")
    send_figure(page, "57%")

    page = open_rounds(council, "Review 3 updates")
    select(page, re.compile(f"Return to owner.*{HELPLINE}"))
    fill(page, {"What needs to change": "Parents won’t know these abbreviations."})
    save(page, "Return update")
    page = council.visitor(council.emails("tomasz", "Please change")[0].link())
    send_update(page, HELPLINE, GREEN, "The NHS is checking how the line will work.")

    council.move_to("2027-10-15 09:00")
    save(open_rounds(council, "September 2027"), "Chase 1 owner")
    page = open_request(council, "priya", "Reminder", TRAVEL)
    send_update(page, TRAVEL, AMBER, "Only two schools have signed up.")
    send_update(page, INTERNSHIPS, GREEN, "The hospital has offered eight places.")
    assert "eight places" not in read(council.visitor(PUBLIC_URL))
    publish_updates(council)
    close_round(council, "September 2027")
    assert "We have 4 actions still to complete. No actions are late. 1 action is at risk or off track." in read(
        council.visitor(PUBLIC_URL)
    )


def miss_a_due_date(council):
    council.move_to("2027-12-01 09:00")
    assert "We have 4 actions still to complete. 1 action is late. 1 other action is at risk or off track." in read(
        council.visitor(PUBLIC_URL)
    )
    for email in council.emails("tomasz", "Your SEND tasks"):
        assert "30 November 2027" not in email.body  # only rounds ask
    page = council.sign_in("tomasz")
    menu(page, "Delivery > My plan actions")
    select(page, f"Update progress: {THERAPISTS}")
    fill(page, {"Red: off track": True, "Progress for the public": "We filled two of the four posts."})
    save(page, "Send for review")
    publish_updates(council)


def reschedule(council):
    page = open_plan(council)
    select(page, f"1.1 {THERAPISTS}")
    select(page, "Reschedule action")
    fill(page, {"New due date": "March 2028", "Reason": "Two posts must be advertised again."})
    save(page, "Reschedule action")
    public = read(council.visitor(PUBLIC_URL))
    assert "Late and off track: first due 30 November 2027, now due March 2028" in public
    assert "Two posts must be advertised again." in public


def run_second_round(council):
    """One update names a child, which the lead officer misses. Another is never sent."""
    council.move_to("2028-01-04 09:00")
    save(meetings.open_task(council, "lead", "Open the next reporting round"), "Open round and email owners")
    page = open_request(council, "tomasz", "due 18 January 2028", THERAPISTS)
    fill(page, {"Private note for the board": "One recruit may resign."})
    send_update(page, THERAPISTS, AMBER, "A third therapist starts in February.")
    send_update(page, HELPLINE, "Complete", "The line opened on 13 December.")
    send_figure(page, "61.5")
    page = open_request(council, "priya", "due 18 January 2028", TRAVEL)
    send_update(page, TRAVEL, GREEN, f"Seven schools take part. {CHILD} (Year 9) now takes the bus on her own.")
    save(open_rounds(council, "October to December 2027"), "Chase 1 owner")
    assert TRAVEL not in council.emails("priya", "Reminder")[0].body

    council.move_to("2028-01-19 09:00")
    publish_updates(council)
    close_round(council, "October to December 2027")


def write_report(council):
    page = council.sign_in("lead")
    menu(page, "Delivery > Board reports")
    select(page, "Write highlight report")
    fill(page, {"Subject": REPORT, "To": BOARD})
    fill(page, {"Summary": "Therapy waits are falling.", "Recommendations": "Note the progress."})
    save(page, "Save report")
    for kind in ("PDF", "Word"):
        text = read_file(council.download(control(page, f"Download as {kind}")))
        for expected in ("Better (was amber)", "Not reported on in this round", "advertised again", "61.5%"):
            assert expected in text
        assert "may resign" not in text


def take_report_to_board(council):
    meeting = meetings.schedule(council, "2028-01-28", board=BOARD)
    meetings.add_item(council, meeting, REPORT)
    meetings.attach_report(council, REPORT)
    meetings.publish_agenda(council, meeting)
    council.move_to("2028-01-28 15:00")
    meetings.record(council, meeting, REPORT, "Noted")
    meetings.confirm(council, "chair", REPORT)
    meetings.publish_minutes(council, meeting)

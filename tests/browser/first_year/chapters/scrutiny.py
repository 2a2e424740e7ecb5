"""1 to 20 February 2028: a briefing note goes to scrutiny, and the Cabinet Member answers its recommendation."""

from tests.browser.first_year import meetings
from tests.browser.first_year.steps import control, fill, menu, read, read_file, save, select
from tests.browser.support.navigation import follow

BOARD = "Children’s Services Scrutiny Board"
CABINET_MEMBER = "Cabinet Member for Children’s Services"
TITLE = "SEND services: annual update"
PURPOSE = "To tell the board what has changed for families this year."
RECOMMENDATION = "Publish the waiting time for speech and language therapy every term."
RESPONSE = "The first figures will be published in May."


def rehearse(council):
    council.move_to("2028-02-01 10:00")
    write_note(council)
    meeting = meetings.schedule(council, "2028-02-15", board=BOARD)
    meetings.add_item(council, meeting, TITLE, {"Purpose": "To discuss"})
    meetings.attach_report(council, TITLE)
    assert PURPOSE in meetings.send_pack(council, meeting, "scrutiny-chair", "15 February 2028")

    council.move_to("2028-02-15 16:00")
    meetings.record(council, meeting, TITLE, "Noted")
    recommend(council)
    meetings.confirm(council, "scrutiny-chair", TITLE)
    meetings.publish_minutes(council, meeting)
    assert_public(council, RECOMMENDATION, CABINET_MEMBER, "Awaiting response", "14 April 2028")

    council.move_to("2028-02-18 10:00")
    respond(council)
    assert_public(council, RESPONSE, "Accepted", "18 February 2028")


def write_note(council):
    page = council.sign_in("lead")
    menu(page, "Delivery > Board reports")
    select(page, "Write briefing note")
    fill(
        page,
        {
            "Subject": TITLE,
            "To": BOARD,
            "Date": "2028-02-15",
            "Author’s job title": "Head of SEND",
            "Purpose of the note": PURPOSE,
            "Recommendations": "Note the progress made.\nMake any recommendations to the Cabinet Member.",
            "Local context": "Families raised two concerns:\n- waits for therapy\n- travel from the villages",
            "Health inequalities impact": "Long waits most affect families who cannot pay for therapy.",
        },
    )
    save(page, "Save report")
    for label in ("Download as PDF", "Download as Word"):
        assert PURPOSE in read_file(council.download(control(page, label)))
    select(page, "Send to clerk")
    save(page, "Send to clerk")


def recommend(council):
    page = council.sign_in("clerk")
    menu(page, "Governance > Scrutiny")
    select(page, f"Record recommendation on {TITLE}")
    fill(page, {"To": CABINET_MEMBER, "Recommendation": RECOMMENDATION, "Received on": "2028-02-15"})
    save(page, "Make scrutiny recommendation")


def respond(council):
    page = meetings.open_task(council, "clerk", RECOMMENDATION)
    fill(page, {"Outcome": "Accepted", "Response": RESPONSE, "Date of response": "2028-02-18"})
    save(page, "Record response")


def assert_public(council, *texts):
    """Check both the scrutiny page and the meeting's page."""
    page = council.visitor("/scrutiny/")
    assert all(text in read(page) for text in texts), read(page)
    follow(page.get_by_role("link", name=BOARD))
    assert all(text in read(page) for text in texts), read(page)

"""March to July 2027: take the new strategy from an editor's Word file to publication, with setbacks at both boards."""

from governance.meetings.minutes.exports.minutes_record import SHORTFALL_LABEL
from tests.browser.first_year import drafts, meetings, strategy_file
from tests.browser.first_year.chapters import already_in_force
from tests.browser.first_year.steps import control, fill, menu, open_tab, read, read_file, save, select
from tests.browser.first_year.strategy_file import PRIVATE_COMMENT, TITLE
from tests.browser.support.navigation import follow

CONSULTATION = "Have your say on our SEND strategy"
REVIEW = "Please say what families can expect while they wait."
COMMENT = "Please add regular updates on speech therapy waiting times."
REFERRAL = "It says nothing about travel to college."
CONDITION = "Add a commitment to report to families every year."
WHILE_WAITING = "Every family on a waiting list will have a named contact."
TRAVEL = "We will offer travel training from age 14."
REPORTING = "We will report our progress to families each autumn."
REVIEWING = "The NHS will review its share of the budget each July."
ALL_INVITED = "All were invited to the consultation."
ASSESSMENT = "Girls wait longest for an autism assessment."


def rehearse(council):
    import_draft(council)
    drafts.check_step(council, TITLE, "Plan the workshop")
    hold_workshop(council)
    circulate(council)
    consult(council)
    respond_to_feedback(council)
    publish_results(council)
    add_papers(council)
    drafts.check_step(council, TITLE, "Add implications")
    submit(council)
    drafts.check_step(council, TITLE, "Add a draft to an agenda", "clerk")
    first_meeting = refer_back(council)
    drafts.check_step(council, TITLE, "Revise the draft and resubmit it")
    resubmit(council)
    drafts.check_step(council, TITLE, "Add a draft to an agenda", "clerk")
    second_meeting = approve_subject_to_changes(council)
    approve_minutes(council, first_meeting, second_meeting)
    drafts.check_step(council, TITLE, "Change the text")
    make_changes(council, "2027-06-14 10:00", REPORTING)
    drafts.check_step(council, TITLE, "Check the changes, then accept or return them", "chair")
    sign_off_changes(council, "chair", REPORTING)
    drafts.check_step(council, TITLE, "Add a draft to an agenda", "lead", is_task=False)
    defer(council)
    drafts.check_step(council, TITLE, "Add a draft to an agenda", "lead", is_task=False)
    approve(council)
    read_published_strategy(council)
    audit(council)


def import_draft(council):
    council.move_to("2027-03-08 10:00")
    page = council.sign_in("editor")
    select(page, "Start a draft")
    fill(page, {"Strategy or plan": f"New version of {TITLE}", "Title": TITLE, "Period": "2027 to 2030"})
    save(page, "Import from Word")
    fill(page, {"Word file": strategy_file.write(council.files)})
    save(page, "Preview import")
    fill(page, {"Summary": "How we will improve support.", "Alt text for picture 1": "Autism has the longest wait."})
    save(page, "Save draft")
    save(page, "Send to the lead officer")
    assert "With the lead officer" in council.sign_in("editor").content()
    assert "2027 to 2030" not in read(council.visitor("/strategies/"))


def hold_workshop(council):
    page = meetings.open_task(council, "lead", "Plan the workshop", TITLE)
    fill(page, {"Date of workshop": "2027-03-17", "Venue": "Priory Street Centre"})
    save(page, "Save")

    council.move_to("2027-03-17 15:00")
    drafts.check_step(council, TITLE, "Complete the workshop")
    page = meetings.open_task(council, "lead", "Complete the workshop", TITLE)
    fill(page, {"Organisations that attended": "Parent Carer Forum\nNHS", "Shared priorities agreed": "Shorter waits"})
    fill(page, {"Families": True, "Health": True})
    save(page, "Complete workshop")


def circulate(council):
    page = open_draft(council)
    open_tab(page, "Co-production")
    select(page, "Circulate for comment")
    reviewers = "Ackroyd, Bev <bev@example.org>; Dr Anil Rao <anil@example.org>"
    fill(page, {"Reviewers": reviewers, "Message to reviewers": "Is anything missing?"})
    save(page, "Send links")

    phone = council.visitor(council.emails("bev")[0].link())
    assert PRIVATE_COMMENT not in phone.content()
    section = meetings.expand(phone, "Comment on ‘Waiting times’")
    section.get_by_role("textbox").fill(REVIEW)
    follow(section.get_by_role("button", name="Send comment"))

    select(page, "Record who took part")
    fill(page, {"Families": True})
    save(page, "Save groups")
    select(page, "Read and answer comments")
    assert REVIEW in read(page)


def consult(council):
    page = council.sign_in("lead")
    menu(page, "Drafts and comments")
    follow(page.get_by_role("link", name=TITLE).first)
    select(page, "Consult the public")
    fill(page, {"Title": CONSULTATION, "Introduction": "Are these the right priorities?"})
    fill(page, {"Opening date": "2027-04-01", "Closing date": "2027-04-30"})
    save(page, "Save consultation")
    assert CONSULTATION not in read(council.visitor("/have-your-say/"))

    council.move_to("2027-04-01 19:00")
    phone = council.visitor("/have-your-say/")
    select(phone, CONSULTATION)
    select(phone, "Comment on the whole draft")
    phone.get_by_label("Parent or carer").check()
    # The spam check refuses a form that is filled in within 3 seconds.
    phone.get_by_role("textbox", name="Your comment").press_sequentially(f"I am Alfie’s mum. {COMMENT}", delay=50)
    save(phone, "Send your comment")
    assert "We have received your comment." in read(phone)


def respond_to_feedback(council):
    council.move_to("2027-05-04 10:00")
    page = open_draft(council)
    open_tab(page, "Text and versions")
    select(page, "Import from Word")
    upload_revision(council, page, WHILE_WAITING)
    open_tab(open_draft(council), "Co-production")
    follow(page.get_by_role("link", name=REVIEW))
    fill(page, {"You said": "Nobody keeps in touch while we wait.", "We did": True})
    page.get_by_role("textbox", name="Answer").fill("We added a named contact.")
    fill(page, {"Section that changed": "Making it happen"})
    save(page, "Save answer")
    assert "See what changed in “Making it happen”" in read(page)
    select(page, "Send answers to reviewers")
    save(page, "Send answers")
    follow(page.get_by_role("link", name="Publish a summary"))
    fill(page, {"Heading": "Waiting"})
    save(page, "Publish summary")


def publish_results(council):
    page = open_draft(council)
    open_tab(page, "Co-production")
    select(page, f"Consultation: {CONSULTATION}")
    follow(page.get_by_role("listitem").filter(has_text=COMMENT).get_by_role("link"))
    fill(page, {"Publish with the results": True, "Text to publish": COMMENT, "Waiting": True})
    save(page, "Save comment")
    select(page, "Publish results")
    fill(page, {"Summary of results": "You asked us to keep in touch while you wait."})
    save(page, "Publish results")

    phone = council.visitor("/have-your-say/")
    select(phone, f"Read the results of {CONSULTATION}")
    assert COMMENT in read(phone)
    assert "We added a named contact." in read(phone)
    assert "Alfie" not in phone.content()


def add_papers(council):
    page = open_draft(council)
    select(page, "Papers")
    title = "Equality impact assessment"
    fill(page, {"Background": "The last strategy ends this year.", "Contact officer": "Head of SEND"})
    fill(page, {"Appendix file": strategy_file.write_short(council.files, title, ASSESSMENT), "Appendix title": title})
    save(page, "Save")


def submit(council):
    page = meetings.open_task(council, "lead", TITLE, "Add implications")
    drafts.save_implications(page, "Waits will fall most in poorer wards.")
    drafts.submit(page, reason=ALL_INVITED)
    already_in_force.read_strategy(council)


def refer_back(council):
    meeting = meetings.schedule(council, "2027-05-19", draft=TITLE)
    meetings.add_item(council, meeting, "Apologies for absence")
    drafts.check_step(council, TITLE, "Publish the papers", "clerk")
    pack = meetings.send_pack(council, meeting, "bev")
    assert "City of York Council" in pack
    assert WHILE_WAITING in pack
    assert "Waits will fall most in poorer wards." in pack
    drafts.check_step(council, TITLE, "Hold the meeting", is_task=False)

    council.move_to("2027-05-19 16:00")
    drafts.check_step(council, TITLE, "Record who attended, then the decisions", "clerk")
    assert REFERRAL in decide(council, meeting, "chair", "Referred back", {"Reasons": REFERRAL})
    assert f"In development: {TITLE}" in read(council.visitor("/strategies/"))
    return meeting


def resubmit(council):
    page = open_latest_email(council, "lead", TITLE)
    assert REFERRAL in read(page)
    select(page, "Import from Word")
    upload_revision(council, page, WHILE_WAITING, TRAVEL)
    page = open_draft(council)
    drafts.submit(page, {"Confirm: the changes do not affect it": True}, reason=ALL_INVITED)


def approve_subject_to_changes(council):
    meeting = meetings.schedule(council, "2027-06-09", draft=TITLE)
    meetings.add_item(council, meeting, "Minutes of the last meeting")
    pack = meetings.send_pack(council, meeting, "bev")
    assert "Changes since the SEND Partnership Board last considered it" in pack
    assert TRAVEL in pack
    assert REFERRAL in pack

    council.move_to("2027-06-09 16:00")
    condition = describe_condition(CONDITION, "2027-06-16")
    assert CONDITION in decide(council, meeting, "chair", "Approved with conditions", condition)
    return meeting


def describe_condition(text, due_on):
    return {
        "Condition": text,
        "Does it need a change to the text?": "Yes",
        "Responsible post": "Head of SEND",
        "Owner": "Imogen Thackray",
        "Due date": due_on,
        "To be checked by": "The chair",
    }


def approve_minutes(council, meeting, later_meeting):
    page = meetings.open_item(council, later_meeting, "Minutes of the last meeting")
    select(page, "Record approval of minutes")
    save(page, "Record approval of minutes")
    page = meetings.open_step(council, meeting, "Minutes")
    assert "at the meeting of 9 June 2027" in read_file(council.download(control(page, "Minutes as Word")))


def make_changes(council, when, *additions):
    council.move_to(when)
    page = meetings.open_task(council, "lead", TITLE, "Change the text")
    select(page, "Upload revised Word file")
    upload_revision(council, page, WHILE_WAITING, TRAVEL, *additions)
    save(page, "Save and continue to send changes")
    fill(page, {"Confirm: the changes do not affect it": True})
    save(page, "Send for checking")


def sign_off_changes(council, chair, addition):
    page = open_latest_email(council, "clerk", "Changes are ready")
    assert addition in read_file(council.download(control(page, "Download the changes (Word)")))
    page = open_latest_email(council, chair, "Changes are ready")
    assert addition in read(page)
    fill(page, {"Yes, accept the changes": True, "Comment": "The last section now covers it."})
    save(page, "Record decision")


def defer(council):
    meeting = meetings.schedule(council, "2027-06-30", draft=TITLE)
    pack = meetings.send_pack(council, meeting, "joy")
    assert REPORTING in pack
    assert ASSESSMENT in pack

    council.move_to("2027-06-30 16:00")
    minutes = decide(council, meeting, "health-chair", "Deferred", {"Reasons": "The NHS sets its budget in July."})
    assert f"That “{TITLE}” be deferred." in minutes
    already_in_force.read_strategy(council)


def approve(council):
    meeting = meetings.schedule(council, "2027-07-21", draft=TITLE)
    assert REPORTING in meetings.send_pack(council, meeting, "joy")

    council.move_to("2027-07-21 16:00")
    condition = describe_condition("Say when the budget will be reviewed.", "2027-07-28")
    assert f"That “{TITLE}” be approved" in decide(
        council, meeting, "health-chair", "Approved with conditions", condition
    )
    make_changes(council, "2027-07-22 10:00", REPORTING, REVIEWING)
    sign_off_changes(council, "health-chair", REVIEWING)
    assert council.emails("editor", "has been published")


def read_published_strategy(council):
    phone = council.visitor("/strategies/")
    select(phone, "Read the strategy")
    files = [council.download(phone.get_by_role("link", name=name)) for name in ("PDF", "Word")]
    for text in (read(phone), *map(read_file, files)):
        for expected in (WHILE_WAITING, TRAVEL, REPORTING, "< 12 weeks", "In force"):
            assert expected in text
        assert PRIVATE_COMMENT not in text


def audit(council):
    page = open_draft(council, "auditor")
    open_tab(page, "Text and versions")
    table = page.get_by_role("table", name="Versions").inner_text()
    assert "Health and Wellbeing Board, confirmed by Councillor Alan Birkby" in table
    assert table.count("1 paragraph changed.") == 4, table
    select(page, "Compare versions")
    assert page.locator("main ins").all_inner_texts() == [WHILE_WAITING, TRAVEL, REPORTING, REVIEWING]


def open_draft(council, name="lead"):
    page = council.sign_in(name)
    menu(page, "Governance > Strategies and plans")
    follow(page.get_by_role("row").filter(has_text=TITLE).locator(".tracker-editions a").first)
    follow(page.get_by_role("listitem").filter(has_text="2027 to 2030").get_by_role("link", name=TITLE).first)
    return page


def open_latest_email(council, name, subject):
    page = council.sign_in(name)
    page.goto(council.emails(name, subject)[0].link())
    return page


def upload_revision(council, page, *additions):
    fill(page, {"Word file": strategy_file.write(council.files, *additions)})
    save(page, "Preview import")
    fill(page, {"Replace the draft, and lose any edits that are not in my file": True})
    save(page, "Save draft")


def decide(council, meeting, chair, outcome, fields=None):
    """Record and confirm the board's decision, and return the text of the minutes."""
    meetings.record(council, meeting, TITLE, outcome, fields)
    meetings.open_meeting(council, meeting, chair)
    drafts.check_step(council, TITLE, "Confirm the decision", chair)
    save(open_latest_email(council, chair, "Please confirm"), "Confirm decision")
    page = meetings.publish_minutes(council, meeting)
    minutes = read_file(council.download(control(page, "Minutes as PDF")))
    assert SHORTFALL_LABEL not in minutes
    return minutes

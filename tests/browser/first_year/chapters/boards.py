"""1 March 2027: set up the site, its boards and its staff. The people are invented."""

import re

from tests.browser.first_year.steps import fill, menu, read, save, select

HEADINGS = "Name,Organisation,Job title,Seat,Voting,Post,Email\n"
BOARDS = {
    "lead_name": "Imogen Thackray",
    "lead_email": "lead@example.org",
    "clerk_name": "Dev Malhotra",
    "clerk_email": "clerk@example.org",
    "partnership_chair_name": "Siobhán O’Rourke",
    "partnership_chair_email": "chair@example.org",
    "partnership_members": HEADINGS
    + "Tomasz Wójcik,NHS,Head of Commissioning,NHS representative,yes,,tomasz@example.org\n"
    "Bev Ackroyd,Parent Carer Forum,,Parent carer,yes,,bev@example.org\n"
    "Farah Iqbal,Foss Bank School,Head teacher,School or setting leader,yes,,",
    "health_chair_name": "Councillor Alan Birkby",
    "health_chair_email": "health-chair@example.org",
    "health_members": HEADINGS + "Councillor Joy Adeyemi,,,Councillor,yes,,joy@example.org\n"
    "Helen Marr,NHS,Place Director,NHS representative,yes,,\nCouncillor Ian Pratt,,,Councillor,yes,,",
    "scrutiny_members": HEADINGS + "Councillor Meg Lister,,,Councillor,yes,Chair,scrutiny-chair@example.org\n"
    "Councillor Raj Gill,,,Councillor,yes,,\nCouncillor Sue Denby,,,Councillor,yes,,",
    "cabinet_members": "Councillor Owen Hartley",
}
STAFF = {
    "administrator": ("Kit Sowden", "Administrator"),
    "editor": ("Nadia Rahman", "Editor"),
    "auditor": ("Ada Quill", "Auditor"),
    "monitoring": ("Graham Pell", "Monitoring officer"),
}


def install(council):
    """Run `set_up`, and return the first administrator's link."""
    council.set_clock("2027-03-01 09:00")
    output = council.site.run("set_up", "--area", "E06000014", "--area-name", "York", "--admin-email", "it@example.org")
    return re.search(r"http\S+/key/\S+", output)[0]


def invite(council, name, full_name, role, by="administrator"):
    page = council.sign_in(by)
    menu(page, "Settings > Users")
    select(page, "Invite a user")
    first_name, last_name = full_name.rsplit(" ", 1)
    fill(page, {"Email address": f"{name}@example.org", "First name": first_name, "Last name": last_name, role: True})
    save(page, "Send invitation")
    council.accept_invitation(name)


def open_step(council, name):
    page = council.sign_in("it")
    select(page, "Open the set-up list")
    select(page, name)


def rehearse(council):
    page = council.sign_in("it")
    select(page, "Your council")
    page.fill("[name=council_name]", "City of York Council")
    page.fill("[name=contact_email]", "localoffer@example.org")
    page.uncheck("[name=add_starter_pages]")  # the editor adds them when the old website moves
    save(page, "Save and continue")

    open_step(council, "Set up boards and approval route")
    for name, value in BOARDS.items():
        page.fill(f"[name={name}]", value)
    save(page, "Create boards and route")
    for name in ("lead", "clerk", "chair", "health-chair", "scrutiny-chair", "tomasz"):
        council.accept_invitation(name)
    assert "Dear Councillor Joy Adeyemi,\n\nCity of York Council has" in council.emails("joy")[0].body
    for name, (full_name, role) in STAFF.items():
        invite(council, name, full_name, role, by="it")
    council.site.run("appoint", "monitoring@example.org", "--post", "monitoring_officer")
    finish_checklist(council)


def finish_checklist(council):
    page = council.sign_in("it")
    select(page, "Your council")
    for number, team in enumerate(("Children’s social care", "Council housing line", "Social care, out of hours")):
        fill(page, {f"{team}: phone number": f"01904 00010{number}", f"{team}: opening hours": "Every day"})
    page.click(".set-up-terms summary")
    page.check("[name=confirm_terms]")
    page.uncheck("[name=add_starter_pages]")
    save(page, "Save and continue")
    assert "Still needed: safeguarding mailbox." in read(page)
    select(page, "Check the crisis contacts")
    save(page, "Confirm contacts")
    select(council.sign_in("it"), "Open the set-up list")
    assert "Completed: 3 of 7." in read(page)

    page = council.sign_in("administrator")
    menu(page, "Settings > System status")
    save(page, "Send a test email")
    assert council.emails("administrator", "Test email")

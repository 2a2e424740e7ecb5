"""21 February 2028: an editor adds the starter pages, imports the old website and finishes the set-up list."""

from tests.browser.first_year import old_website
from tests.browser.first_year.chapters.boards import invite
from tests.browser.first_year.meetings import expand
from tests.browser.first_year.steps import control, fill, menu, read, read_file, save, select
from tests.browser.support.navigation import follow

ADVICE_GUIDE = "Free, independent advice about SEND (SENDIASS)"
PARKING_GUIDE = "Apply for a Blue Badge, Motability car or disabled bus pass"
CONTACTS = {"SENDIASS": "01632 960201", "Blue Badge team": "01632 960202"}
LEGAL_PAGES = {
    "Accessibility statement": {
        "Compliance status": "Partially compliant",
        "Date of last test": "2028-02-01",
        "Tester": "Ebor Access",
        "Problems": "Some older forms have no headings (WCAG 1.3.1). We will replace them by June.",
        "Date prepared": "2028-02-21",
    },
    "Privacy notice": {
        "Data controller": "City of York Council",
        "Data protection officer’s email address": "dpo@example.org",
        "Lawful basis": "We use your information to carry out a public task.",
        "Retention periods": "We keep comments for 3 years.",
    },
}


def rehearse(council):
    page = council.sign_in("editor")
    enter_contacts(page)
    publish_starter_pages(page)
    import_old_website(council, page)
    follow_old_links(council)
    finish_checklist(council, page)


def open_step(page, name):
    menu(page, "Settings > Set up your site")
    select(page, name)


def enter_contacts(page):
    open_step(page, "Enter the contacts that the guides show")
    for team, number in CONTACTS.items():
        fill(expand(page, team), {"Phone number": number})
    save(page, "Save contacts")


def publish_starter_pages(page):
    menu(page, "Settings > Local Offer settings > Starter pages")
    follow(page.get_by_role("button", name="starter pages"))
    for url in [control(page, title).get_attribute("href") for title in (ADVICE_GUIDE, PARKING_GUIDE, "Start here")]:
        page.goto(url)
        save(page, "Publish and next")


def import_old_website(council, page):
    menu(page, "Settings > Local Offer settings > Import old website")
    fill(page, {"Addresses of the old pages": old_website.ADDRESS})
    fill(page, {"ZIP file of saved pages": old_website.write(council.files / "send.zip")})
    select(page, "Read pages")
    select(page, "Blue Badge")
    assert PARKING_GUIDE in page.get_by_role("region", name="Guide").inner_text()
    select(page, "Add to this guide")
    select(page, "Return to list")
    for title in ("Local schemes for families", "Max Card"):
        page.get_by_role("checkbox", name=title).check()
    select(page, "Keep ticked pages")
    select(page, "Create drafts")
    select(page, "Publish pages")
    select(page, "Publish pages")
    page.get_by_text("Published: 2. Added: 1.").wait_for()


def follow_old_links(council):
    phone = council.visitor("/families/send/leisure/Max%20Card.htm")
    assert phone.url.endswith("/send/max-card/")
    assert "Your child’s card costs £3" in read(phone)
    assert "cookies" not in read(phone)
    assert "Apply for a Max Card" in read_file(council.download(phone.get_by_role("link", name="application form")))
    select(phone, "our other schemes")
    select(phone, "Disabled parking")
    assert CONTACTS["Blue Badge team"] in read(phone)
    assert "Collect a Blue Badge form from the library" in read(phone)
    assert PARKING_GUIDE in read(council.visitor("/families/send/parking.html"))


def finish_checklist(council, page):
    invite(council, "moderator", "Priya Lund", "Moderator")
    open_step(page, "Your council")
    page.fill("[name=safeguarding_email]", "safeguarding@example.org")
    save(page, "Save and continue")
    for name, details in LEGAL_PAGES.items():
        menu(page, f"Settings > Footer and legal pages > {name}")
        fill(page, details)
        save(page, "Save")
    menu(page, "Settings > Set up your site")
    assert "No guide is found for" in read(page)
    save(page, "Finish setting up")
    assert CONTACTS["SENDIASS"] in read(council.visitor("/start-here/"))
    assert "carried out by Ebor Access" in read(council.visitor("/accessibility/"))
    assert "dpo@example.org" in read(council.visitor("/privacy/"))

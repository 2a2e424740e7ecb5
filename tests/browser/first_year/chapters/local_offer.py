"""2 to 5 March 2027: an editor adds schools, listings and guides, and a parent finds them."""

from tests.browser.first_year import local_offer_files as files
from tests.browser.first_year.steps import control, fill, menu, read, read_file, save, select

IMPORTS = "Local Offer > Imports"
ASSESSMENT_GUIDE = "Ask for an EHC needs assessment"


def rehearse(council):
    council.move_to("2027-03-02 09:00")
    import_schools(council, files.write_schools(council.files / "edubasealldata20270301.csv"), "New (3)")
    import_workbook(council)
    type_listing(council)
    import_guide(council)
    type_guide(council)
    find_clubs(council)
    find_guides(council)
    find_schools(council)
    close_school(council)
    turn_on_review_emails(council)
    council.move_to("2027-03-03 12:00")
    confirm_details(council)


def import_schools(council, file, expected):
    page = council.sign_in("editor")
    menu(page, IMPORTS)
    select(page, "Import schools")
    fill(page, {"File": file, "This extract has all of our council’s schools": True})
    save(page, "Preview import")
    assert expected in read(page)
    apply_import(page)


def apply_import(page):
    save(page, "Apply import")


def import_workbook(council):
    page = council.sign_in("editor")
    menu(page, IMPORTS)
    select(page, "New import")
    fill(
        page,
        {
            "Name of new source": "Family Information Service",
            "File": files.write_listings(council.files / "directory.xlsx"),
        },
    )
    save(page, "Preview import")
    apply_import(page)


def type_listing(council):
    page = council.sign_in("editor")
    menu(page, "Local Offer > Listings")
    select(page, "Add listing")
    fill(page, {"Name": "Sunday drumming", "Type": "Activity", "Description": "Music for disabled young people."})
    page.get_by_role("heading", name="Needs and topics").click()
    fill(page, {"Email": "drums@example.org", "Things to do": True})
    control(page, "Add session").click()
    fill(page, {"Sunday": True, "Starts at": "2pm", "Ends at": "3pm"})
    control(page, "Add venue").click()
    control(page, "Choose a venue").click()
    page.get_by_role("tab", name="Create venue").click()
    venue = page.get_by_role("tabpanel", name="Create venue")
    fill(venue, {"Name": "Priory Hall", "Postcode": "YO1 6ET"})
    control(venue, "Create venue").click()
    page.locator(".modal").wait_for(state="detached")
    save(page, "Publish")


def start_guide(council):
    page = council.sign_in("editor")
    menu(page, "Local Offer > Guides")
    select(page, "Add guide")
    return page


def publish_guide(page):
    control(page, "More actions").click()
    save(page, "Publish")


def import_guide(council):
    page = start_guide(council)
    select(page, "Import from Word")
    fill(page, {"Word file": files.write_travel_guide(council.files / "Transport FINAL v3.docx")})
    save(page, "Preview import")
    fill(page, {"Summary": "Who can get free travel, and how to apply."})
    save(page, "Save draft")
    fill(page, {"Travel and transport": True})
    publish_guide(page)


def type_guide(council):
    page = start_guide(council)
    fill(page, {"Title": ASSESSMENT_GUIDE, "Summary": "The first step towards an EHC plan."})
    control(page, "Insert a block").click()
    page.get_by_role("option", name="Text", exact=True).click()
    page.locator(".public-DraftEditor-content").press_sequentially("Send us the letter.")
    page.wait_for_function("() => document.querySelector('[name=body-0-value]').value.includes('letter.')")
    wait_for_autosave(page)
    page.select_option("[name=letter]", "ehc-needs-assessment")
    fill(page, {"Your rights and disagreements": True})
    publish_guide(page)


def wait_for_autosave(page):
    """Keep typing until the page exists. Wagtail does not notice what is typed in the editor's first seconds."""
    for _ in range(20):
        page.locator("[name=summary]").press("Space")
        page.wait_for_timeout(3000)
        if page.url.endswith("/edit/"):
            return
    raise AssertionError("Autosave did not create the page")


def search(council, query, result):
    page = council.visitor()
    page.locator("main [name=q]").fill(query)
    select(page, "Search")
    select(page, result)
    return page


def find_clubs(council):
    council.wait_for_worker()
    listing = read(search(council, "swimming for my autistic 7 year old in York", "Ouse Otters"))
    assert all(fact in listing for fact in ("Haxby Road Pool", "£3.50", "6 March"))
    page = council.visitor("/local-offer/whats-on/")
    assert "Bootham Lego Club" not in read(page)
    select(page, "This weekend")
    assert page.locator(".card__title").all_inner_texts() == ["Ouse Otters", "Sunday drumming"]


def find_guides(council):
    assert "by 31 May" in read(search(council, "taxi to school", "Help with travel to school"))
    page = search(council, "how do I get an ehcp", ASSESSMENT_GUIDE)
    letter = council.download(page.locator("main a[href$='.docx']"))
    assert "section 36" in read_file(letter)


def open_schools_finder(council):
    page = council.visitor()
    select(page, "Find a school or college")
    return page


def find_schools(council):
    page = open_schools_finder(council)
    assert "Aire Street Academy" not in read(page)
    select(page, "St Olave’s Gate Primary School")
    assert "01632 960102" in read(page)
    assert "Crake" not in page.content()


def close_school(council):
    page = open_schools_finder(council)
    select(page, "Ings Lane Infant School")
    file = files.write_schools(council.files / "edubasealldata20270302.csv", infant_school="Closed")
    import_schools(council, file, "Closed (1)")
    page.reload()
    assert "has closed" in read(page)
    select(page, "Find a school or college")
    assert "Ings Lane" not in read(page)


def turn_on_review_emails(council):
    page = council.sign_in("editor")
    menu(page, "Local Offer > Listing and guide reviews")
    fill(page, {"Email providers to confirm their listings": True, "Maximum new organisations per day": "10"})
    save(page, "Save")


def confirm_details(council):
    [email] = council.emails("ebor", "still correct")
    assert all(text in email.body for text in ("York", "Ebor Sport & Play", "Ouse Otters", "Wheelchair basketball"))
    page = council.visitor(email.link("confirm-listings"))
    fill(page, {"Your role": "Manager"})
    save(page, "All of this is still correct")
    assert "confirmed by the provider (Manager) today" in read(council.visitor(email.link("ouse-otters")))

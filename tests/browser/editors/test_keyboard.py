"""Editors and moderators can do their everyday tasks with only a keyboard."""

import re
from collections.abc import Callable

from playwright.sync_api import Locator, Page, expect

from localoffer.models import Service
from signpost import settable_clock
from tests.browser.support.keyboard import open_by_tab, tab_to, type_by_tab


def choose(choice: Locator) -> None:
    """Tab to the checked radio button in the group, then use the arrow keys to select `choice`."""
    group = choice.page.locator(f"input[name='{choice.get_attribute('name')}']")
    tab_to(group.and_(choice.page.locator(":checked")))
    for _ in range(group.count()):
        choice.page.keyboard.press("ArrowDown")
        if choice.is_checked():
            return
    raise AssertionError(f"The arrow keys do not lead to {choice}.")


def test_edit_and_confirm_listing_by_keyboard(editor: Page) -> None:
    editor.goto("/admin/service/")
    open_by_tab(editor.get_by_role("button", name="Show filters"))
    open_by_tab(editor.get_by_role("button", name="To do"))
    choose(editor.get_by_label("Overdue for a check"))
    expect(editor.get_by_text("There is 1 match")).to_be_visible()
    editor.keyboard.press("Escape")
    # Wagtail closes the submenu 200 ms later, and moves the focus to its button.
    expect(editor.locator(".w-drilldown__toggle", has_text="To do")).to_have_attribute("aria-expanded", "false")
    overdue = editor.locator("table.listing tbody .title a").first
    name = overdue.inner_text()

    open_by_tab(overdue)
    editor.wait_for_url("**/admin/service/edit/*/?next=*")
    open_by_tab(editor.get_by_role("region", name="Status and notice").get_by_role("button", name="Toggle section"))
    type_by_tab(editor.get_by_role("textbox", name="Notice"), "We meet in the library now.")
    open_by_tab(editor.get_by_role("button", name="Save", exact=True))
    open_by_tab(editor.locator(".messages").get_by_role("link", name="Confirm details"))
    tab_to(editor.get_by_label("Role of the person confirming"))
    editor.keyboard.press("Control+A")
    editor.keyboard.type("Local Offer officer")
    open_by_tab(editor.locator("main").get_by_role("button", name="Confirm details"))

    expect(editor.get_by_text(f"Details confirmed for “{name}”.")).to_be_visible()
    listing = Service.objects.get(name=name)
    assert (listing.alert, listing.checked_on) == ("We meet in the library now.", settable_clock.today())
    assert listing.checked_role == "Local Offer officer"


def test_close_listing_by_keyboard(editor: Page) -> None:
    editor.goto("/admin/service/?q=Quiet+swim")
    row = editor.get_by_role("row").filter(has_text="Quiet swim").first

    tab_to(row.get_by_role("checkbox"))
    editor.keyboard.press("Space")
    open_by_tab(editor.get_by_role("link", name="Change the status of the selected listings"))
    type_by_tab(editor.get_by_label("Status"), "Temporarily")
    type_by_tab(editor.get_by_label("Reason"), "The boiler is broken")
    open_by_tab(editor.get_by_role("button", name="Change status"))

    expect(editor.get_by_text("Set status: Temporarily closed. 1 listing changed.")).to_be_visible()
    swim = Service.objects.get(name__startswith="Quiet swim")
    assert swim.is_closed
    assert swim.history.latest().history_change_reason == "The boiler is broken"


def test_moderate_individual_fields_by_keyboard(officer: Callable[..., Page]) -> None:
    moderator = officer("moderator")
    moderator.goto("/admin/changes/?to_do=waiting")
    open_by_tab(moderator.locator("table.listing tbody tr", has_text="Change request").locator("a").first)
    moderator.wait_for_url(re.compile(r"/admin/changes/\d+/$"))
    description = moderator.get_by_role("region", name="Description")
    price = moderator.get_by_role("region", name=re.compile("^Price"))

    choose(description.get_by_label("Accept", exact=True))
    choose(price.get_by_label("Reject"))
    type_by_tab(price.get_by_label("Reason"), "Our leaflet says £3.20")
    open_by_tab(moderator.get_by_role("button", name="Save decisions"))

    expect(moderator.get_by_text("Decisions saved.")).to_be_visible()
    swim = Service.objects.get(name__startswith="Quiet swim")
    assert "somebody is always there to work it" in swim.description
    assert {str(option.amount) for option in swim.cost_options.all()}.isdisjoint({"3.50"})

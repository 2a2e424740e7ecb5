"""Helpers for keyboard-only interaction."""

from playwright.sync_api import Locator


def press(target: Locator, key: str = "Enter") -> None:
    """Focus the element, check that it took focus, and press a key."""
    target.focus()
    assert target.evaluate("(element) => element === document.activeElement")
    target.page.keyboard.press(key)


def type_into(target: Locator, text: str) -> None:
    target.focus()
    target.page.keyboard.press("Control+A")
    target.page.keyboard.type(text)


def tab_to(target: Locator) -> None:
    """Press Tab until the element has focus."""
    target.wait_for()
    element = target.element_handle()  # resolving the locator at every step would be much slower
    for _ in range(200):
        if element.evaluate("(element) => element === document.activeElement"):
            return
        target.page.keyboard.press("Tab")
    raise AssertionError(f"The Tab key does not lead to {target}.")


def open_by_tab(target: Locator) -> None:
    """Tab to a link or button and press Enter."""
    tab_to(target)
    target.page.keyboard.press("Enter")


def type_by_tab(target: Locator, text: str) -> None:
    """Tab to a field and type. In a select, typing chooses the option with that prefix."""
    tab_to(target)
    target.page.keyboard.type(text)

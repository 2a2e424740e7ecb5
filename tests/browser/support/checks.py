"""Accessibility and layout assertions for any page."""

from pathlib import Path

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

AXE_OPTIONS = {
    "runOnly": {"type": "tag", "values": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]},
    "resultTypes": ["violations"],  # reporting the passes takes a third of axe's time
}
FIND_LAYOUT_FAULTS = Path(__file__).with_name("layout_faults.js").read_text()


# Wagtail's minimap scrolls but cannot be focused. Everything it links to is reachable without it.
WAGTAIL_MINIMAP = "[data-minimap-container]"


def assert_accessible(page: Page, *, but: str = "") -> None:
    """Assert no axe violations of WCAG 2.0 to 2.2, levels A and AA, outside the selector `but`."""
    # Inject axe once per page. Reinjecting it doubles the time, because the browser compiles it again.
    if not page.evaluate("() => 'axe' in window"):
        page.evaluate(AXE_SCRIPT)
    violations = page.evaluate(
        "([within, options]) => axe.run(within ?? document, options).then((found) => found.violations)",
        [{"exclude": [[but]]} if but else None, AXE_OPTIONS],
    )
    broken = [
        f"{rule['id']}: {node['html'][:200]} ({node['failureSummary']})"
        for rule in violations
        for node in rule["nodes"]
    ]
    assert broken == []


def assert_no_horizontal_scroll(page: Page, width: int = 320) -> None:
    """Assert that the page fits in `width` pixels. 320 also matches a desktop at 400% zoom."""
    before = page.viewport_size
    page.set_viewport_size({"width": width, "height": 640})
    widest = page.evaluate("""() => {
        const limit = document.documentElement.clientWidth;
        const isScrolled = (element) => element.closest(".scrolls") !== null;
        const wide = [...document.body.querySelectorAll("*")].filter((element) =>
            element.getBoundingClientRect().right > limit + 1 && !isScrolled(element));
        return document.documentElement.scrollWidth > limit ? wide.map((element) => element.outerHTML.slice(0, 120)) : [];
    }""")
    page.set_viewport_size(before or {"width": width, "height": 640})
    _wait_for_layout(page)
    assert widest == []


def find_layout_faults(page: Page) -> list[str]:
    """Describe each split word or number, each squeezed column, and a page that scrolls sideways."""
    _wait_for_layout(page)
    return page.evaluate(FIND_LAYOUT_FAULTS)


def assert_readable_with_large_text(page: Page) -> None:
    """Double the browser's text size, and assert that the page does not scroll sideways and no word is split.

    Email and web addresses may be split, and so may a word that is wider than the page.
    """
    settings = page.context.new_cdp_session(page)
    settings.send("Page.setFontSizes", {"fontSizes": {"standard": 32}})
    try:
        faults = find_layout_faults(page)
        assert page.evaluate("() => getComputedStyle(document.documentElement).fontSize") == "32px"
        # At this size, a phone's whole width is a narrow column, and too narrow for "Call" and a phone number.
        assert [fault for fault in faults if not fault.startswith(("squeezed", "split phone number"))] == []
    finally:
        settings.send("Page.setFontSizes", {"fontSizes": {"standard": 16}})
        settings.detach()


def _wait_for_layout(page: Page) -> None:
    """Wait for menus to react to a resize on the next frame, and for Wagtail's sidebar transition to end."""
    page.evaluate("""async () => {
        await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
        const sliding = document.getAnimations().filter((each) => each instanceof CSSTransition);
        await Promise.allSettled(sliding.map((each) => each.finished));
    }""")


# Admin areas that scroll or slide horizontally by design: breadcrumbs, tabs, the minimap and the side panel.
WAGTAIL_SCROLL_AREAS = f".w-breadcrumbs, .w-tabs__list, {WAGTAIL_MINIMAP}, .form-side"


def assert_controls_in_viewport(page: Page, within: str, *, but: str = ":not(*)") -> None:
    """Assert that no control in `within`, except those in `but`, extends past the viewport's right edge."""
    part = page.locator(within).first
    part.wait_for()
    _wait_for_layout(page)
    beyond = part.evaluate(
        """(part, but) => [...part.querySelectorAll("select, input, textarea, button, a")]
        .filter((each) => each.checkVisibility() && !each.closest(but)
            && each.getBoundingClientRect().right > document.documentElement.clientWidth)
        .map((each) => each.outerHTML.slice(0, 120))""",
        but,
    )
    assert beyond == []


TRACK_FOCUS = """() => {
    const isMarked = (some) => (some.outlineStyle !== "none" && parseFloat(some.outlineWidth) > 0) || some.boxShadow !== "none";
    // A checkbox of the Design System is drawn, and shows its focus, on its label.
    const drawn = (element) => element.matches("[type=checkbox], [type=radio]") && element.nextElementSibling
        ? getComputedStyle(element.nextElementSibling, "::before") : getComputedStyle(element);
    window.reachedByTab = new Map();
    document.body.tabIndex = -1;
    document.body.focus();
    document.body.removeAttribute("tabindex");
    document.addEventListener("focusin", ({ target }) => {
        const box = target.getBoundingClientRect();
        const isSeen = (isMarked(getComputedStyle(target)) || isMarked(drawn(target))) && box.width > 0 && box.height > 0;
        window.reachedByTab.set(target, isSeen);
    });
    const all = document.querySelectorAll("a[href], button, input:not([type=hidden]), select, textarea, summary");
    return [...all].filter((element) => element.checkVisibility() && !element.disabled && element.tabIndex >= 0
        && !(element.type === "radio" && !element.checked)).length;
}"""


def assert_keyboard_accessible(page: Page, most: int = 120) -> None:
    """Assert that Tab reaches every control, and that focus is always visible."""
    expected = min(page.evaluate(TRACK_FOCUS), most)
    page.keyboard.press("+".join(["Tab"] * expected))  # in one call, as if the key were held down
    reached = page.evaluate(
        "() => [...window.reachedByTab].map(([{ outerHTML }, isSeen]) => [outerHTML.slice(0, 120), isSeen])"
    )
    assert [html for html, is_seen in reached if not is_seen] == []
    assert len(reached) == expected, f"Tab reached {len(reached)} of {expected} things"


def assert_usable(page: Page) -> None:
    assert_accessible(page)
    assert_no_horizontal_scroll(page)
    assert_keyboard_accessible(page)


def assert_accessible_after_animation(page: Page, *, but: str = "") -> None:
    """Wait for messages to fade in, which affects their contrast, then run `assert_accessible()`."""
    page.wait_for_function(
        "() => (document.querySelector('.messages')?.getAnimations({ subtree: true }) ?? []).length === 0"
    )
    assert_accessible(page, but=but)

"""What must hold on every page that anybody sees."""

from axe_playwright_python.base import AXE_SCRIPT
from playwright.sync_api import Page

AXE_OPTIONS = {
    "runOnly": {"type": "tag", "values": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]},
    "resultTypes": ["violations"],  # describing all that is right takes a third of its time
}


# Wagtail's map of a form's parts can be scrolled but not reached by keyboard: all it leads to is reached without it.
WAGTAILS_MAP = "[data-minimap-container]"


def accessibility(page: Page, *, but: str = "") -> None:
    """No axe rule of WCAG 2.0 to 2.2, A and AA, is broken, `but` in one part."""
    # Once a page: loaded anew it takes twice as long, since the browser has to learn it again.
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


def no_sideways_scroll(page: Page, width: int = 320) -> None:
    """Nothing is wider than a screen of `width`; 320 is also a desktop at 400 % zoom."""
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
    _until_in_place(page)
    assert widest == []


def _until_in_place(page: Page) -> None:
    """Menus hear of a new width with the next frame, and Wagtail's then slides away."""
    page.evaluate("""async () => {
        await new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn)));
        const sliding = document.getAnimations().filter((each) => each instanceof CSSTransition);
        await Promise.allSettled(sliding.map((each) => each.finished));
    }""")


# What Wagtail's admin moves sideways by itself: the way here, the tabs of a form, the map of its parts, its side panel.
WAGTAILS_STRIPS = f".w-breadcrumbs, .w-tabs__list, {WAGTAILS_MAP}, .form-side"


def in_the_window(page: Page, within: str, *, but: str = ":not(*)") -> None:
    """No field, button or link of that part, `but` of some, stands beyond the edge of the window, whatever can be
    scrolled."""
    part = page.locator(within).first
    part.wait_for()
    _until_in_place(page)
    beyond = part.evaluate(
        """(part, but) => [...part.querySelectorAll("select, input, textarea, button, a")]
        .filter((each) => each.checkVisibility() && !each.closest(but)
            && each.getBoundingClientRect().right > document.documentElement.clientWidth)
        .map((each) => each.outerHTML.slice(0, 120))""",
        but,
    )
    assert beyond == []


NOTE_WHAT_IS_REACHED = """() => {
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


def keyboard(page: Page, most: int = 120) -> None:
    """Tab reaches everything that can be pressed or typed in, and the focus can always be seen."""
    expected = min(page.evaluate(NOTE_WHAT_IS_REACHED), most)
    for _ in range(expected):
        page.keyboard.press("Tab")
    reached = page.evaluate(
        "() => [...window.reachedByTab].map(([{ outerHTML }, isSeen]) => [outerHTML.slice(0, 120), isSeen])"
    )
    assert [html for html, is_seen in reached if not is_seen] == []
    assert len(reached) == expected, f"Tab reached {len(reached)} of {expected} things"


def all_of_them(page: Page) -> None:
    accessibility(page)
    no_sideways_scroll(page)
    keyboard(page)


def accessible_once_still(page: Page, *, but: str = "") -> None:
    """No rule is broken, `but` in one part, once a message has faded in: before that nothing has its contrast."""
    page.wait_for_function(
        "() => (document.querySelector('.messages')?.getAnimations({ subtree: true }) ?? []).length === 0"
    )
    accessibility(page, but=but)

"""A small phone's first screen has the answer, and no public text is small."""

from collections.abc import Callable

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import SIZES
from tests.browser.support import checks
from tests.browser.support.urls import PUBLIC

SEARCH = "/local-offer/search/?q="
SMALL_PHONE = {"width": 360, "height": 640}
FIND_SMALL_TEXT = """() => {
    document.querySelectorAll("details").forEach((details) => { details.open = true; });
    const hasText = (element) => element.matches("input:not([type=checkbox], [type=radio]), select, textarea")
        || [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.data.trim());
    return [...document.querySelectorAll("body *")]
        .filter((element) => hasText(element) && element.checkVisibility())
        .filter((element) => parseFloat(getComputedStyle(element).fontSize) < 16)
        .map((element) => element.outerHTML.slice(0, 100));
}"""


@pytest.fixture(scope="module")
def reader(open_shared_page: Callable[..., Page]) -> Page:
    return open_shared_page("phone")


@pytest.mark.parametrize("url", [*PUBLIC, SEARCH + "i+want+to+die"])
def test_no_text_is_under_16_pixels(read_only_demo: str, reader: Page, url: str) -> None:
    reader.goto(read_only_demo + url)

    for size in (SMALL_PHONE, {"width": 800, "height": 900}, SIZES["desktop"]):
        reader.set_viewport_size(size)
        assert reader.evaluate(FIND_SMALL_TEXT) == []


@pytest.mark.parametrize("has_javascript", [True, False])
def test_the_first_result_starts_on_a_small_screen(
    read_only_demo: str, open_page: Callable[..., Page], has_javascript: bool
) -> None:
    page = open_page("phone", java_script_enabled=has_javascript)
    page.set_viewport_size(SMALL_PHONE)

    for query in ("swimming", "swimming+on+saturday+for+autistic+7+year+old+near+CV6", "camhs&near=CV6&age=9"):
        page.goto(read_only_demo + SEARCH + query)
        title = page.locator(".card__title").first.bounding_box()
        assert title["y"] + title["height"] <= SMALL_PHONE["height"], query


def test_the_demo_banner_is_one_line_that_opens(read_only_demo: str, open_page: Callable[..., Page]) -> None:
    page = open_page("phone", java_script_enabled=False)
    page.goto(read_only_demo)
    banner = page.locator(".site-phase")
    assert banner.bounding_box()["height"] < 32

    banner.locator("summary").click()

    expect(banner).to_contain_text("Services, people, meetings, votes, decisions and figures", use_inner_text=True)


def test_my_list_does_not_look_like_a_tag(read_only_demo: str, reader: Page) -> None:
    reader.goto(read_only_demo + SEARCH + "swimming")
    button = reader.locator(".card .my-list-button__button").first

    expect(button).to_have_css("text-decoration-line", "underline")
    expect(button).to_have_css("border-radius", "0px")


@pytest.mark.parametrize("query", ["i+need+help+now", "i+want+to+die"])
def test_call_999_is_the_strongest_button(read_only_demo: str, reader: Page, query: str) -> None:
    reader.set_viewport_size(SMALL_PHONE)
    reader.goto(read_only_demo + SEARCH + query)

    expect(reader.get_by_role("link", name="Call 999")).to_be_in_viewport(ratio=1)
    expect(reader.get_by_role("button", name="Exit this page")).to_have_css("background-color", "rgb(255, 255, 255)")
    checks.assert_usable(reader)

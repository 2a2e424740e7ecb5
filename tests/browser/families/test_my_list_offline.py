"""My list works offline. Only saved listings are cached, and clearing the list clears the cache."""

import pytest
from playwright.sync_api import Error, Page, expect

from tests.browser.support import checks

SWIM = "/local-offer/services/quiet-swim-with-hoist-and-pool-lift/"
MY_LIST = "/local-offer/my-list/"
# Returns the cached paths, and whether the service worker is active.
CACHE_STATE = f"""async () => {{
    const copies = await Promise.all((await caches.keys()).map((name) => caches.open(name)));
    const kept = (await Promise.all(copies.map((copy) => copy.keys()))).flat();
    const worker = await navigator.serviceWorker.getRegistration("{MY_LIST}");
    return [kept.map(({{ url }}) => new URL(url).pathname).sort(), Boolean(worker && worker.active)];
}}"""


def wait_until_cached(page: Page, *paths: str) -> None:
    expected = [sorted(paths), bool(paths)]
    for _ in range(600):
        if page.evaluate(CACHE_STATE) == expected:
            return
        page.wait_for_timeout(100)
    assert page.evaluate(CACHE_STATE) == expected


def save(page: Page, site: str) -> None:
    page.goto(site + SWIM)
    page.locator(".listing__actions").get_by_role("button", name="to My list").click()
    expect(page.get_by_role("link", name="See my list")).to_be_visible()
    style = page.locator("link[rel=stylesheet]").get_attribute("href")
    wait_until_cached(page, MY_LIST, style or "")


def test_saved_list_is_readable_offline(live_demonstration, phone):
    phone.goto(f"{live_demonstration}/local-offer/search/?q=i+want+to+die")
    save(phone, live_demonstration)
    phone.context.set_offline(True)

    phone.goto(live_demonstration + MY_LIST)

    expect(phone.locator("main")).to_contain_text("You are offline. This is your list as it was on")
    card = phone.locator(".card")
    expect(card).to_contain_text("Quiet swim with hoist and pool lift")
    expect(card).to_contain_text("Coventry")
    expect(card.locator("a[href^='tel:']").first).to_be_visible()
    assert phone.evaluate("() => document.styleSheets[0].cssRules.length") > 100
    checks.assert_accessible(phone)
    checks.assert_no_horizontal_scroll(phone)


def test_expired_offline_copy_is_not_shown(live_demonstration, phone):
    save(phone, live_demonstration)
    phone.evaluate(
        """async (address) => (await caches.open("my-list")).put(address, new Response("Old", { headers: { Date: "Tue, 01 Jan 2019 10:00:00 GMT" } }))""",
        MY_LIST,
    )
    phone.context.set_offline(True)

    with pytest.raises(Error, match="ERR_"):
        phone.goto(live_demonstration + MY_LIST)


@pytest.mark.parametrize("is_offline", [False, True])
def test_clearing_list_removes_offline_copy(live_demonstration, phone, is_offline):
    save(phone, live_demonstration)
    phone.context.set_offline(is_offline)
    phone.goto(live_demonstration + MY_LIST)

    phone.get_by_role("button", name="Clear my list").click()

    if is_offline:
        phone.wait_for_url("chrome-error://**")
        with pytest.raises(Error, match="ERR_"):
            phone.goto(live_demonstration + MY_LIST)
    else:
        expect(phone.locator("main")).to_contain_text("Nothing is on your list yet")
        wait_until_cached(phone)

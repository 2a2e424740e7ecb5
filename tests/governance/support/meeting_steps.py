"""Check that a meeting's page and the home page say the same about what happens next."""

from bs4 import BeautifulSoup


def assert_pages_agree(meeting_html: str, home_html: str) -> None:
    """Compare the two pages, as one person sees them."""
    page = BeautifulSoup(meeting_html, "html.parser")
    steps = {_read_step(each) for each in page.select("[data-step-url]")}
    own_steps = {_read_step(each) for each in page.select("[data-step-url][data-task]")}
    meeting_name = page.select_one("main h1").text.strip()

    tasks = set()
    for row in BeautifulSoup(home_html, "html.parser").select(".home-task"):
        task = (row.strong.text, row.a["href"])
        if task in steps or row.p.text == meeting_name:
            tasks.add(task)

    assert tasks == own_steps


def _read_step(element) -> tuple[str, str]:
    return element.select_one("[data-step-title]").text, element["data-step-url"]

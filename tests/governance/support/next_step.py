"""Check that an edition's page, the tracker and the home page give the same next step."""

from bs4 import BeautifulSoup


def assert_same_step(title, *, url, page, tracker, home=None):
    """Compare the HTML of the three pages. `url` is the edition's, and `home` is that of whoever has the task.

    A `title` of "" means that nothing is to be done.
    """
    page, tracker = (BeautifulSoup(html, "html.parser") for html in (page, tracker))
    assert "".join(each.text for each in page.select("#now-step")) == title

    row = tracker.select_one(f'tbody a[href="{url}"]').find_parent("tr")
    if title:
        assert title in row.text
    else:
        assert "No action is needed" in row.text or "overdue" in row.select("td")[1].text
    # Such as "Clerk, SEND Board" in the tracker, and "Waiting for the clerk of the SEND Board" on the page.
    for who in row.select(".tracker-who"):
        for part in who.text.lower().split(", "):
            assert part in page.select_one("#now-title").text.lower()

    if home is not None:
        tasks = BeautifulSoup(home, "html.parser").select(".home-task strong")
        assert title in [each.text for each in tasks]

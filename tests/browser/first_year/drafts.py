"""The lead officer's steps through a draft's task list."""

from tests.browser.first_year.steps import fill, save, select


def add_implications(page, text):
    select(page, "Implications")
    page.fill("[name=text]", text)
    fill(page, {"Signed off by": "Director of Public Health"})
    save(page, "Add implications")


def submit(page, fields=None, *, reason=""):
    select(page, "Check and submit")
    if reason:
        page.get_by_label("Reason for submitting before every group").fill(reason)
    fill(page, fields or {})
    save(page, "Submit for approval")

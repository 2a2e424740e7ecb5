"""Fill in forms as a browser would."""

import requests
from bs4 import BeautifulSoup


def submit_form(session: requests.Session, url: str, **typed: str) -> requests.Response:
    """Open the form at `url`, change the given fields, submit it and follow any redirect."""
    return session.post(url, data=read_form(session.get(url).text, next(iter(typed))) | typed)


def read_form(html: str, field: str) -> dict[str, list[str]]:
    """Return the values of the form that has a field named `field`. Raises LookupError if there is none."""
    control = BeautifulSoup(html, "html.parser").select_one(f'form [name="{field}"]')
    if control is None:
        raise LookupError(f"The page has no {field} field.")
    values: dict[str, list[str]] = {}
    for tag in control.find_parent("form").select("input[name], textarea[name], select[name]"):
        if tag.name == "textarea":
            submitted = [tag.text.removeprefix("\n")]
        elif tag.name == "select":
            submitted = [option.get("value", "") for option in tag.select("option[selected]")]
        elif tag.get("type") in ("checkbox", "radio"):
            submitted = [tag.get("value", "on")] if tag.has_attr("checked") else []
        else:
            submitted = [tag.get("value", "")]
        values.setdefault(tag["name"], []).extend(submitted)
    return values

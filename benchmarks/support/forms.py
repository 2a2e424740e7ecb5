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
    for each in control.find_parent("form").select("input[name], textarea[name], select[name]"):
        if each.name == "textarea":
            submitted = [each.text.removeprefix("\n")]
        elif each.name == "select":
            submitted = [option.get("value", "") for option in each.select("option[selected]")]
        elif each.get("type") in ("checkbox", "radio"):
            submitted = [each.get("value", "on")] if each.has_attr("checked") else []
        else:
            submitted = [each.get("value", "")]
        values.setdefault(each["name"], []).extend(submitted)
    return values

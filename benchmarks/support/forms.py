"""Fill in forms as a browser would."""

import json
from typing import Any

import requests
from bs4 import BeautifulSoup, Tag

Values = dict[str, list[str]]


def submit_form(session: requests.Session, url: str, **typed: str) -> requests.Response:
    """Open the form at `url`, change the given fields, submit it and follow any redirect."""
    return session.post(url, data=read_form(session.get(url).text, next(iter(typed))) | typed)


def read_form(html: str, field: str) -> Values:
    """Return the values of the form that has a field named `field`. Raises LookupError if there is none."""
    control = BeautifulSoup(html, "html.parser").select_one(f'form [name="{field}"]')
    if control is None:
        raise LookupError(f"The page has no {field} field.")
    return _read_values(control.find_parent("form"))


def press_button(html: str, label: str) -> tuple[str, Values]:
    """Return the action and values that the first button ending in `label` sends. Raises LookupError."""
    for button in BeautifulSoup(html, "html.parser").select("form[method=post i] button"):
        if button.text.strip().endswith(label):
            form = button.find_parent("form")
            values = _read_values(form)
            if button.has_attr("name"):
                values[button["name"]] = [button.get("value", "")]
            return form.get("action", ""), values
    raise LookupError(f"The page has no {label} button.")


def _read_values(form: Tag) -> Values:
    values: Values = {}
    for control in form.select("input[name], textarea[name], select[name]"):
        if not control.has_attr("disabled") and not control.find_parent("template"):
            values.setdefault(control["name"], []).extend(_read_control(control))
    for editor in form.select("[data-controller=w-block]"):
        blocks, _errors = json.loads(editor["data-w-block-arguments-value"])
        values |= _read_blocks(editor["id"], blocks)
    return values


def _read_control(control: Tag) -> list[str]:
    if control.name == "textarea":
        return [control.text.removeprefix("\n")]
    if control.name == "select":
        chosen = control.select("option[selected]")
        if not chosen and not control.has_attr("multiple"):
            chosen = control.select("option", limit=1)
        return [option.get("value", "") for option in chosen]
    if control.get("type") in ("checkbox", "radio"):
        return [control.get("value", "on")] if control.has_attr("checked") else []
    return [control.get("value", "")]


def _read_blocks(field: str, blocks: list[dict[str, Any]]) -> Values:
    """Return the inputs that a StreamField's script draws. Each block must be one text or one choice."""
    values = {f"{field}-count": [str(len(blocks))]}
    for number, block in enumerate(blocks):
        value = block["value"]
        inputs = {"type": block["type"], "id": block["id"], "order": str(number), "deleted": ""}
        values |= {f"{field}-{number}-{name}": [text] for name, text in inputs.items()}
        values[f"{field}-{number}-value"] = value if isinstance(value, list) else [value]
    return values

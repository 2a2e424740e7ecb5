"""Helpers for signing in with a role and submitting admin forms."""

from typing import Any

from bs4 import BeautifulSoup
from django.test import Client
from django.urls import reverse


def form_of(client: Client, address: str) -> dict[str, Any]:
    """Return the values that a browser would submit for the page's form."""
    response = client.get(address)
    assert response.status_code == 200
    return read_form(response)


def read_form(response: Any) -> dict[str, Any]:
    page = BeautifulSoup(response.content, "lxml")  # quicker than html.parser on a large form
    form = page.select_one("form[data-edit-form]") or page.select_one("main form[method=post]")
    assert form is not None
    values: dict[str, Any] = {}
    for control in form.select("input[name], textarea[name], select[name]"):
        name, kind = str(control["name"]), control.get("type")
        if "__prefix__" in name or (kind in ("checkbox", "radio") and not control.has_attr("checked")):
            continue
        if control.name == "select":
            values[name] = [option.get("value") for option in control.select("option[selected]")] or [""]
        else:
            values.setdefault(name, []).append(
                control.text.removeprefix("\n")
                if control.name == "textarea"
                else control.get("value", "on" if kind in ("checkbox", "radio") else "")
            )
    return values


def dashboard_links(client: Client) -> dict[str, str]:
    """Return {line of context: URL} for the tasks on the home page."""
    page = BeautifulSoup(client.get(reverse("wagtailadmin_home")).content, "html.parser")
    return {task.p.text: str(task.a["href"]) for task in page.select(".home-task")}

"""Use the site through its own links and forms, without starting a real browser."""

import re
from urllib.parse import urlencode, urljoin

from bs4 import BeautifulSoup
from django.test import Client


class Browser:
    """Follows links and submits the forms on the page, with the values they show. Records each form in `forms`."""

    def __init__(self, forms=None, client=None):
        self.client = client or Client()
        self.forms = [] if forms is None else forms

    def open(self, url):
        self._show(self.client.get(url, follow=True), url)

    def follow(self, href):
        self.open(self.page.select_one(f"#main a[href*='{href}']")["href"])

    def click(self, text):
        link = next(each for each in self.page.select("a[href]") if text in each.get_text())
        self.open(urljoin(self.url, link["href"]))

    def search(self, words):
        form = self.page.select_one("main form:has([name=q])")
        query = urlencode(read_form(form) | {"q": words})
        self.open(f"{form['action']}?{query}")

    def submit(self, button_text, values):
        button = next(each for each in self.page.select("form button") if each.get_text(strip=True) == button_text)
        form = button.find_parent("form")
        data = read_form(form) | ({button["name"]: button["value"]} if button.get("name") else {}) | values
        url = urljoin(self.url, form.get("action", ""))
        self.forms.append(button_text)
        response = self.client.post(url, data, follow=True)
        self._show(response, url)
        assert response.redirect_chain, self.page.select(".error-message, .messages")

    def accept_invitation(self, text):
        self.open(re.search(r"/account/password/reset/key/\S+", text).group())
        button = self.page.select_one("main form button").get_text(strip=True)
        self.submit(button, {"password1": "a long new password", "password2": "a long new password"})
        self.forms[-1] = "Choose a password"

    def _show(self, response, url):
        self.url = response.redirect_chain[-1][0] if response.redirect_chain else url
        self.page = BeautifulSoup(response.text, "html.parser")
        assert response.status_code == 200, self.page.select(".governance-errors, .messages, h1")


def read_form(form):
    data = {}
    for field in form.select("input[name], textarea[name], select[name]"):
        if field.name == "select":
            if option := field.select_one("option[selected]") or (not field.has_attr("multiple") and field.option):
                data[field["name"]] = option["value"]
        elif field.name == "textarea":
            data[field["name"]] = field.get_text().strip()
        elif field.get("type") not in ("checkbox", "radio"):
            data[field["name"]] = field.get("value", "")
        elif field.has_attr("checked"):
            data[field["name"]] = field.get("value", "on")
    return data

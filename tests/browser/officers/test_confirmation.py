"""A chair confirms a decision on a phone, using a one-time link."""

import re

from django.core import mail
from playwright.sync_api import Page

from governance.decisions.actions import confirm
from governance.models import Confirmation, Terms
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.factories.governance import board, item, record


def test_a_chair_confirms_by_a_link(live_demonstration: str, phone: Page) -> None:
    linked = board("Link Board", confirming=Terms.Confirming.LINK)
    decision = record(linked, item(linked), reasons="It is needed.")
    confirm.send_link(decision=decision, person=linked.chair, by=linked.clerk)
    url = re.search(r"/decisions/confirm/\d+/", mail.outbox[-1].body)
    code = re.search(r"^(\w{4}-){3}\w{4}$", mail.outbox[-1].body, re.MULTILINE)
    assert url is not None
    assert code is not None

    phone.goto(f"{live_demonstration}{url.group()}")
    checks.assert_usable(phone)
    phone.get_by_label("Code from your email").fill(code.group())
    follow(phone.get_by_role("button", name="View decision"))
    checks.assert_usable(phone)
    assert not Confirmation.objects.filter(decision=decision).exists()
    follow(phone.get_by_role("button", name="Confirm decision"))

    phone.get_by_text("has been confirmed").wait_for()
    checks.assert_usable(phone)
    assert Confirmation.objects.get(decision=decision).confirmed_by == linked.chair

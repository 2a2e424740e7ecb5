"""A chair confirms decisions on a phone, signed in or by a link."""

import re

from django.core import mail
from playwright.sync_api import Page

from governance.decisions import sign_off
from governance.decisions.actions import confirm
from governance.meetings.actions import agenda, status
from governance.models import Confirmation, Terms
from tests.browser.conftest import force_login
from tests.browser.support import checks
from tests.browser.support.navigation import follow
from tests.factories.governance import board, item, record
from tests.governance.support import officers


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


def test_a_signed_in_chair_queries_one_decision_and_confirms_another(live_demonstration: str, phone: Page) -> None:
    own = board("Phone Board")
    first = item(own, held=False)
    second = agenda.list_item(meeting=first.meeting, title="School travel", by=own.clerk)
    status.hold_meeting(meeting=first.meeting, by=own.clerk)
    wrong = record(own, first)
    right = record(own, second)
    officers.signed_in(own.chair, role="Chair")
    force_login(phone, live_demonstration, own.chair.user.email)

    phone.goto(live_demonstration + sign_off.get_url(right))
    phone.get_by_text("Say what is wrong").first.click()
    phone.get_by_label("What is wrong?").first.fill("It was deferred.")
    assert phone.get_by_label("What is wrong?").first.evaluate(
        "box => box.getBoundingClientRect().right <= box.closest('details').getBoundingClientRect().right"
    )
    checks.assert_accessible_after_animation(phone)
    checks.assert_no_horizontal_scroll(phone)
    follow(phone.get_by_role("button", name="Send to clerk"))
    follow(phone.get_by_role("button", name="Confirm decision"))

    assert wrong.queries.get().text == "It was deferred."
    assert Confirmation.objects.get(confirmed_by=own.chair).decision == right

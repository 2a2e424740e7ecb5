"""The public comment form, with the Local Offer's spam protection and safeguarding. All text is model-written."""

import time
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.core import signing
from django.utils import timezone

from governance.consultations.actions import comments, consultations
from governance.data_protection.actions import dispose
from governance.exceptions import ActionError
from localoffer.feedback import safeguarding
from localoffer.lib import antispam
from localoffer.models import SafeguardingAlert
from signpost.dates import format_date
from tests.errors import raises_code
from tests.form_messages import ALARM, POSSIBLE, TO_READ_TODAY
from tests.governance.support import officers

TEXT = "Please add more weekend clubs."
DANGER = "I want to kill myself"
ALERTS = "/admin/safeguarding-alerts/"
ORIGIN = {"Origin": "http://testserver"}


def spam_token(age=60):
    return signing.dumps({"nonce": "n", "at": int(time.time()) - age}, salt=antispam.SALT)


def post(client, consultation, headers=ORIGIN, **fields):
    data = {"section": "1", "text": TEXT, "seal": spam_token()} | fields
    return client.post(f"{consultation.get_absolute_url()}comment/", data, headers=headers, follow=True)


def select(response, selector):
    return BeautifulSoup(response.content, "html.parser").select_one(selector)


def test_anonymous_comment_is_saved_once_and_is_not_public(client, consultation):
    form = client.get(f"{consultation.get_absolute_url()}comment/?section=1")
    assert select(form, "[name=section][checked]")["value"] == "1"
    token = spam_token()

    post(client, consultation, seal=token)
    response = post(client, consultation, seal=token)

    comment = consultation.comments.get()
    assert (comment.section, comment.text, comment.status) == (1, TEXT, "pending")
    assert TEXT in response.text
    assert not client.cookies
    assert TEXT not in client.get(consultation.get_absolute_url()).text


@pytest.mark.parametrize("fields", [{"website": "spam"}, {"seal": ""}, {"section": "9"}, {"text": "x " * 2600}])
def test_spam_and_bad_input_get_an_error_and_the_text_back(client, consultation, fields):
    response = post(client, consultation, **fields)

    assert select(response, ".govuk-error-summary")
    assert select(response, "textarea").text.strip() == fields.get("text", TEXT).strip()
    assert not consultation.comments.exists()


def test_rate_limit_applies(client, consultation, monkeypatch):
    monkeypatch.setattr(antispam, "MAX_PER_HOUR", 1)
    post(client, consultation)

    assert antispam.TOO_MANY in post(client, consultation, text="Another comment").text


def test_form_from_another_site_is_refused(client, consultation):
    assert post(client, consultation, headers={"Origin": "https://elsewhere.example"}).status_code == 403


def test_comment_is_accepted_on_the_closing_date_and_returned_after_it(client, consultation, days_later):
    days_later(7)
    post(client, consultation, text="Just in time.")
    days_later(8)

    response = post(client, consultation)

    assert f"closed on {format_date(consultation.closes_on)}" in select(response, ".govuk-error-summary").text
    assert select(response, "textarea").text.strip() == TEXT
    assert consultation.comments.get().text == "Just in time."


def test_comment_on_a_cancelled_consultation_is_returned(client, cast, consultation):
    consultations.cancel_consultation(consultation=consultation, reason="Wrong draft", by=cast.lead)

    assert select(post(client, consultation), "textarea").text.strip() == TEXT


def test_danger_shows_urgent_contacts_and_raises_an_alert_that_is_chased(
    client, consultation, mailoutbox, django_capture_on_commit_callbacks
):
    officers.of_role("Moderator")

    with django_capture_on_commit_callbacks(execute=True):
        response = post(client, consultation, text=DANGER)

    assert select(response, ".urgent")
    assert consultation.comments.get().status == "held"
    assert SafeguardingAlert.objects.get().text == DANGER
    assert [DANGER in message.body for message in mailoutbox] == [False]
    assert safeguarding.send_safeguarding_reminders(now=timezone.now() + timedelta(days=7)) == 1


def test_danger_in_a_late_comment_still_raises_an_alert(client, consultation, days_later):
    days_later(8)

    assert select(post(client, consultation, text=DANGER), ".urgent")
    assert SafeguardingAlert.objects.get().text == DANGER


def test_danger_in_an_invalid_form_shows_urgent_contacts(client, consultation):
    assert select(post(client, consultation, text=DANGER, section=""), ".urgent")


def test_a_legal_hold_postpones_deleting_a_withdrawn_comment(consultation, protection):
    comment = consultation.comments.create(token="t", section=0, text=TEXT)
    hold = dispose.place_hold(subject=consultation, reason="An inquiry.", by=protection)

    comments.withdraw_comment(comment=comment)
    assert consultation.comments.values_list("status", "text").get() == ("withdrawn", TEXT)

    dispose.lift_hold(placed=hold, why="It has ended.", by=protection)
    assert consultation.comments.get().text == ""


def test_writer_can_withdraw_an_approved_comment(client, cast, consultation):
    comment = consultation.comments.create(token="t", section=0, text=TEXT)
    comments.approve_comment(comment=comment, public_text=TEXT, by=cast.lead)

    client.post(comment.get_private_url(), headers=ORIGIN)

    comment.refresh_from_db()
    assert (comment.status, comment.text, comment.public_text) == ("withdrawn", "", "")


@pytest.mark.parametrize(("text", "help_selector"), TO_READ_TODAY)
def test_a_flagged_comment_can_be_approved_once_a_moderator_has_read_it(
    client, cast, consultation, text, help_selector
):
    response = post(client, consultation, text=text)
    comment = consultation.comments.pending().get()
    alert = SafeguardingAlert.objects.get()

    assert select(response, help_selector)
    assert not select(response, ALARM)
    assert not alert.is_urgent
    with raises_code(ActionError, "moderator_required"):
        comments.approve_comment(comment=comment, public_text=TEXT, by=cast.lead)

    officers.of_role("Moderator").post(ALERTS, {"alert": alert.pk, "confirm": "1"})
    comments.approve_comment(comment=comment, public_text=TEXT, by=cast.lead)
    assert consultation.comments.approved().exists()


@pytest.mark.parametrize(("is_withdrawn", "status"), [(False, "held"), (True, "withdrawn")])
def test_referring_an_alert_holds_its_comment(client, consultation, is_withdrawn, status):
    post(client, consultation, text=POSSIBLE)
    if is_withdrawn:
        comments.withdraw_comment(comment=consultation.comments.get())

    officers.of_role("Moderator").post(ALERTS, {"alert": SafeguardingAlert.objects.get().pk, "refer": "1"})

    assert consultation.comments.get().status == status
    assert SafeguardingAlert.objects.get().is_urgent


def test_undoing_a_referral_returns_the_comment_and_leaves_its_alert_to_read(client, consultation):
    post(client, consultation, text=POSSIBLE)
    moderator = officers.of_role("Moderator")

    for button in ("refer", "undo"):
        moderator.post(ALERTS, {"alert": SafeguardingAlert.objects.get().pk, button: "1"})

    assert consultation.comments.get().status == "pending"
    assert not SafeguardingAlert.objects.get().is_urgent


def test_an_officers_referral_makes_an_unread_alert_urgent(client, cast, consultation):
    post(client, consultation, text=POSSIBLE)

    comments.refer_comment(comment=consultation.comments.get(), by=cast.lead)

    assert SafeguardingAlert.objects.get().is_urgent


@pytest.mark.parametrize(("text", "help_selector"), TO_READ_TODAY)
def test_a_late_flagged_comment_is_still_read(client, consultation, days_later, text, help_selector):
    days_later(8)

    assert select(post(client, consultation, text=text), help_selector)
    assert not SafeguardingAlert.objects.get().is_urgent

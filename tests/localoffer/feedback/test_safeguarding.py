"""Free text from the public is screened by the full detector, and a match is chased until somebody reads it."""

from datetime import timedelta

import pytest
from django.core import mail
from django.core.cache import cache
from django.urls import reverse
from django.utils import timezone
from wagtail.models import ModelLogEntry

from localoffer.exceptions import ActionError
from localoffer.feedback.actions import respond, submit
from localoffer.feedback.safeguarding import screen_submission, send_safeguarding_reminders
from localoffer.models import Claim, Comment, CommentState, Ground, OfferSettings, SafeguardingAlert
from search.crisis import detection as crisis_detection
from tests.errors import raises_code
from tests.localoffer.feedback.test_comments import (
    SAME_ORIGIN,
    create_comment,
    create_staff_user,
    make_form_token,
    parse_html,
    send,
    signed_in,
)

pytestmark = pytest.mark.usefixtures("council")

PHRASE = "My husband hits me"
HINT = "i keep thinking about the top of the multi storey car park"
ALERTS = "/admin/safeguarding-alerts/"


@pytest.fixture(autouse=True)
def moderator(council):
    cache.clear()
    OfferSettings.objects.update_or_create(
        pk=OfferSettings.load().pk, defaults={"safeguarding_email": "safe@example.org"}
    )
    return create_staff_user("moderator")


def urgent_recipients():
    return [message.to[0] for message in mail.outbox if message.subject.startswith("Urgent")]


def send_reminders_later():
    return send_safeguarding_reminders(now=timezone.now() + timedelta(hours=5))


def test_a_classifier_match_shows_the_contacts_and_leads_the_queue(client, moderator):
    assert not crisis_detection.is_named(HINT)
    earlier = create_comment("Please add the opening times.")

    response = send(client, words=HINT)

    flagged = Comment.objects.get(words=HINT)
    assert flagged.state == CommentState.WAITING
    assert parse_html(client.get(response.url)).select(".urgent a[href='tel:999']")
    assert list(Comment.objects.in_queue_order()) == list(Comment.objects.waiting()) == [flagged, earlier]
    assert "?to_do=flagged" in signed_in(moderator).get("/admin/").content.decode()
    assert "concern: read now" in signed_in(moderator).get("/admin/comment/?to_do=flagged").content.decode()


def test_an_invalid_form_shows_the_contacts_for_a_classifier_match(client):
    assert parse_html(send(client, theme="", words=HINT)).select(".urgent")


def test_a_flagged_comment_is_chased_until_it_is_read(moderator, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        flagged = create_comment(HINT)
        assert send_safeguarding_reminders(now=timezone.now()) == 0
        assert send_reminders_later() == 1

    assert urgent_recipients() == [moderator.email, moderator.email, "safe@example.org"]
    signed_in(moderator).post(f"/admin/comment/{flagged.pk}/acknowledge/")
    assert send_reminders_later() == 0


@pytest.mark.parametrize(("text", "recipient"), [(PHRASE, "safe@example.org"), (HINT, "moderator@example.org")])
def test_a_claim_that_matches_raises_an_alert(client, text, recipient, django_capture_on_commit_callbacks):
    form = {"email": "kim@example.org", "role": "Owner", "proof": text, "seal": make_form_token()}

    with django_capture_on_commit_callbacks(execute=True):
        response = client.post(
            reverse("localoffer:claim-listing", args=["sleep-clinic"]), form, follow=True, **SAME_ORIGIN
        )

    assert parse_html(response).select(".urgent")
    assert list(SafeguardingAlert.objects.values_list("text", "contact")) == [(text, "kim@example.org")]
    assert urgent_recipients() == [recipient]
    assert not any(text in message.body for message in mail.outbox)


def test_an_alert_is_chased_until_a_moderator_reads_it(moderator):
    for text in (HINT, HINT, "Our phone number is on the website.", ""):
        screen_submission(text=text, source="Claim for a listing", contact="kim@example.org")
    alert = SafeguardingAlert.objects.get()
    staff, editor = signed_in(moderator), signed_in(create_staff_user("editor"))

    assert ALERTS in staff.get("/admin/").content.decode()
    assert HINT in staff.get(ALERTS).content.decode()
    assert HINT not in editor.get(ALERTS, follow=True).content.decode()
    editor.post(ALERTS, {"alert": alert.pk, "confirm": "1"})
    confirmation = parse_html(staff.post(ALERTS, {"alert": alert.pk}))
    assert confirmation.select("button[name=confirm]")
    assert send_reminders_later() == 1

    staff.post(ALERTS, {"alert": alert.pk, "confirm": "1"})

    assert send_reminders_later() == 0
    assert ModelLogEntry.objects.get(action="localoffer.safeguarding_alert.acknowledge").user == moderator


def test_only_moderators_have_a_menu_entry_for_alerts(moderator):
    assert ALERTS in signed_in(moderator).get("/admin/comment/").text
    assert ALERTS not in signed_in(create_staff_user("editor")).get("/admin/comment/").text


def test_an_alert_names_the_listing_and_links_to_the_claim(client, moderator):
    form = {"email": "Kim@example.org", "role": "Owner", "proof": PHRASE, "seal": make_form_token()}
    client.post(reverse("localoffer:claim-listing", args=["sleep-clinic"]), form, **SAME_ORIGIN)
    claim = Claim.objects.get()

    page = parse_html(signed_in(moderator).get(ALERTS))

    assert claim.service.name in page.select_one(".editor-confirm h2").text
    assert page.find("a", href=reverse("claims:detail", args=[claim.pk]))


def test_a_flagged_comment_withdrawn_unread_is_kept_until_a_moderator_releases_it(moderator):
    flagged = create_comment(HINT)

    submit.withdraw(comment=flagged)

    assert HINT in signed_in(moderator).get(f"/admin/comment/{flagged.pk}/").text
    assert not Comment.objects.in_ordinary_queues().exists()
    assert send_reminders_later() == 1
    respond.release(comment=flagged, by=moderator)
    flagged.refresh_from_db()
    assert (flagged.state, flagged.words) == (CommentState.WITHDRAWN, "")


def test_a_flagged_comment_withdrawn_after_it_was_read_is_erased(moderator):
    flagged = create_comment(HINT)
    respond.acknowledge(comment=flagged, by=moderator)

    submit.withdraw(comment=flagged)

    assert Comment.objects.get().words == ""


def test_the_queue_says_to_read_a_phrase_match_now_until_it_is_read(moderator):
    referred, staff = create_comment(PHRASE), signed_in(moderator)
    assert "read now" in parse_html(staff.get("/admin/comment/")).select_one("table.listing").text

    respond.acknowledge(comment=referred, by=moderator)

    assert "read now" not in parse_html(staff.get("/admin/comment/")).select_one("table.listing").text


def test_an_editor_cannot_stop_the_reminders_for_a_flagged_comment(moderator):
    flagged, editor = create_comment(HINT), create_staff_user("editor")
    staff, url = signed_in(editor), f"/admin/comment/{flagged.pk}/"

    assert [link["href"] for link in parse_html(staff.get(url)).select(".editor-confirm a.button")] == [
        f"{url}assign/",
        f"{url}refer/",
    ]
    staff.post(f"{url}acknowledge/")
    with raises_code(ActionError, "moderator_required"):
        respond.decline(comment=flagged, ground=Ground.OWN_SERVICE, response="Thank you.", by=editor)
    assert send_reminders_later() == 1

    respond.acknowledge(comment=flagged, by=moderator)
    respond.decline(comment=flagged, ground=Ground.OWN_SERVICE, response="Thank you.", by=editor)
    assert Comment.objects.get().state == CommentState.NOT_PUBLISHED

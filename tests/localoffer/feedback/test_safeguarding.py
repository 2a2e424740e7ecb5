"""Free text from the public is screened by the full detector, and a match is chased until somebody reads it."""

from datetime import timedelta
from unittest.mock import patch

import pytest
from django.contrib.auth.models import Group
from django.core import mail
from django.core.cache import cache
from django.urls import reverse
from django.utils import timezone
from wagtail.models import ModelLogEntry

from localoffer.exceptions import ActionError
from localoffer.feedback import actions
from localoffer.feedback.safeguarding import alert_if_flagged, send_safeguarding_reminders
from localoffer.lib.screening import messages as screening
from localoffer.models import Claim, Comment, CommentState, Ground, OfferSettings, SafeguardingAlert
from signpost.dates import format_time
from tests.accounts import client_for
from tests.cms.launch.onboarding.support import finish_list
from tests.errors import raises_code
from tests.form_messages import ALARM, EMERGENCY, POSSIBLE, ROMANIAN, TO_READ_TODAY
from tests.localoffer.feedback.support import (
    SAME_ORIGIN,
    create_comment,
    create_staff_user,
    make_form_token,
    parse_html,
    send_comment,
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


def assert_only_asked_to_read_today(moderator, *, emails):
    requests = [message.to[0] for message in mail.outbox if message.subject.endswith("today")]
    assert requests == [moderator.email] * emails
    assert not urgent_recipients()
    assert not any("safe@example.org" in message.to for message in mail.outbox)


def send_claim(client, text):
    form = {"email": "kim@example.org", "role": "Owner", "proof": text, "seal": make_form_token()}
    return client.post(reverse("localoffer:claim-listing", args=["sleep-clinic"]), form, follow=True, **SAME_ORIGIN)


def send_reminders_later():
    return send_safeguarding_reminders(now=timezone.now() + timedelta(hours=5))


def test_a_possible_concern_shows_the_calm_line_and_leads_the_queue(client, moderator):
    earlier = create_comment("Please add the opening times.")

    response = send_comment(client, words=POSSIBLE)

    flagged = Comment.objects.get(words=POSSIBLE)
    assert flagged.state == CommentState.WAITING
    assert parse_html(client.get(response.url)).select("#calm-line a[href^='tel:']")
    assert list(Comment.objects.in_queue_order()) == list(Comment.objects.waiting()) == [flagged, earlier]
    assert "?to_do=flagged" in client_for(moderator).get("/admin/").content.decode()
    assert "concern: read today" in client_for(moderator).get("/admin/comment/?to_do=flagged").content.decode()


@pytest.mark.parametrize(("text", "help_selector"), TO_READ_TODAY)
def test_an_invalid_form_shows_calm_help(client, text, help_selector):
    page = parse_html(send_comment(client, theme="", words=text))

    assert page.select(help_selector)
    assert not page.select(ALARM)


@pytest.mark.everyday
@pytest.mark.parametrize(("text", "reason"), [(POSSIBLE, "weak sign"), (ROMANIAN, "in English")])
def test_a_flagged_comment_is_chased_until_it_is_read(moderator, text, reason, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        flagged = create_comment(text)
        assert send_safeguarding_reminders(now=timezone.now()) == 0
        assert send_reminders_later() == 1

    assert_only_asked_to_read_today(moderator, emails=2)
    assert any(reason in message.body for message in mail.outbox)
    assert reason in client_for(moderator).get(f"/admin/comment/{flagged.pk}/").text
    client_for(moderator).post(f"/admin/comment/{flagged.pk}/acknowledge/")
    assert send_reminders_later() == 0


def test_an_emergency_in_a_claim_raises_an_urgent_alert(client, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        response = send_claim(client, PHRASE)

    assert parse_html(response).select("#receipt + .urgent")
    assert list(SafeguardingAlert.objects.values_list("text", "contact")) == [(PHRASE, "kim@example.org")]
    assert urgent_recipients() == ["safe@example.org"]
    assert not any(PHRASE in message.body for message in mail.outbox)


@pytest.mark.parametrize(("text", "help_selector"), TO_READ_TODAY)
def test_a_flagged_claim_goes_to_moderators(client, moderator, text, help_selector, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        page = parse_html(send_claim(client, text))
        assert send_reminders_later() == 1

    assert page.select(help_selector)
    assert not page.select(ALARM)
    assert list(SafeguardingAlert.objects.values_list("text", "contact")) == [(text, "kim@example.org")]
    assert_only_asked_to_read_today(moderator, emails=2)
    assert not any(text in message.body for message in mail.outbox)


def test_only_a_moderator_refers_an_alert_and_only_once(client, moderator, django_capture_on_commit_callbacks):
    send_claim(client, POSSIBLE)
    form = {"alert": SafeguardingAlert.objects.get().pk, "refer": "1"}

    with django_capture_on_commit_callbacks(execute=True):
        for user in (create_staff_user("editor"), moderator, moderator):
            client_for(user).post(ALERTS, form)
        send_claim(client, POSSIBLE)

    assert urgent_recipients() == ["safe@example.org"]
    assert SafeguardingAlert.objects.get().is_urgent
    assert ModelLogEntry.objects.get(action="localoffer.safeguarding_alert.refer").user == moderator


@pytest.mark.everyday
def test_a_referral_by_staff_can_be_undone_but_an_emergency_stays_urgent(moderator, django_capture_on_commit_callbacks):
    staff = client_for(moderator)
    for text in (POSSIBLE, EMERGENCY):
        alert_if_flagged(text=text, source="Claim for a listing", contact="")
    staff.post(ALERTS, {"alert": SafeguardingAlert.objects.get(text=POSSIBLE).pk, "refer": "1"})
    assert len(parse_html(staff.get(ALERTS)).select("button[name=undo]")) == 1

    with django_capture_on_commit_callbacks(execute=True):
        for alert in SafeguardingAlert.objects.all():
            staff.post(ALERTS, {"alert": alert.pk, "undo": "1"})

    assert [alert.text for alert in SafeguardingAlert.objects.all() if alert.is_urgent] == [EMERGENCY]
    assert [message.to for message in mail.outbox if "undone" in message.subject] == [["safe@example.org"]]
    assert ModelLogEntry.objects.get(action="localoffer.safeguarding_alert.undo_referral").user == moderator


def test_a_child_who_is_bullied_is_given_childline_and_read_today(client):
    response = send_comment(client, words="im being bullied and im scared to go to school")

    assert Comment.objects.get().is_unread_flagged
    assert "Childline" in parse_html(client.get(response.url)).select_one("#calm-line").text


def test_editors_are_told_that_a_moderator_reads_a_flagged_comment_first(django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        create_comment(POSSIBLE)

    (request,) = [message for message in mail.outbox if message.subject == "A comment needs your response"]
    assert "A moderator must read it first" in request.body


def test_urgent_alerts_are_listed_first(moderator):
    for text in (POSSIBLE, EMERGENCY):
        alert_if_flagged(text=text, source="Claim for a listing", contact="")

    page = parse_html(client_for(moderator).get(ALERTS))

    assert page.text.index(EMERGENCY) < page.text.index(POSSIBLE)
    assert len(page.select("button[name=refer]")) == 1


def test_an_alert_is_chased_until_a_moderator_reads_it(moderator):
    for text in (POSSIBLE, POSSIBLE, "Our phone number is on the website.", ""):
        alert_if_flagged(text=text, source="Claim for a listing", contact="kim@example.org")
    alert = SafeguardingAlert.objects.get()
    staff, editor = client_for(moderator), client_for(create_staff_user("editor"))

    assert ALERTS in staff.get("/admin/").content.decode()
    assert POSSIBLE in parse_html(staff.get(ALERTS)).text
    assert POSSIBLE not in parse_html(editor.get(ALERTS, follow=True)).text
    editor.post(ALERTS, {"alert": alert.pk, "confirm": "1"})
    confirmation = parse_html(staff.post(ALERTS, {"alert": alert.pk}))
    assert confirmation.select("button[name=confirm]")
    assert send_reminders_later() == 1

    staff.post(ALERTS, {"alert": alert.pk, "confirm": "1"})

    assert send_reminders_later() == 0
    assert ModelLogEntry.objects.get(action="localoffer.safeguarding_alert.acknowledge").user == moderator


def test_only_moderators_have_a_menu_entry_for_alerts(moderator):
    assert ALERTS in client_for(moderator).get("/admin/comment/").text
    assert ALERTS not in client_for(create_staff_user("editor")).get("/admin/comment/").text


def test_an_alert_names_the_listing_and_links_to_the_claim(client, moderator):
    form = {"email": "Kim@example.org", "role": "Owner", "proof": PHRASE, "seal": make_form_token()}
    client.post(reverse("localoffer:claim-listing", args=["sleep-clinic"]), form, **SAME_ORIGIN)
    claim = Claim.objects.get()

    page = parse_html(client_for(moderator).get(ALERTS))

    assert claim.service.name in page.select_one(".editor-confirm h2").text
    assert page.find("a", href=reverse("claims:detail", args=[claim.pk]))


def test_a_flagged_comment_withdrawn_unread_is_kept_until_a_moderator_reads_it(
    moderator, django_capture_on_commit_callbacks
):
    flagged = create_comment(POSSIBLE)

    actions.withdraw(comment=flagged)
    actions.withdraw(comment=flagged)

    assert POSSIBLE in parse_html(client_for(moderator).get(f"/admin/comment/{flagged.pk}/")).text
    assert not Comment.objects.in_ordinary_queues().exists()
    with django_capture_on_commit_callbacks(execute=True):
        assert send_reminders_later() == 1
    assert_only_asked_to_read_today(moderator, emails=1)
    actions.acknowledge(comment=flagged, by=moderator)
    flagged.refresh_from_db()
    assert (flagged.state, flagged.words) == (CommentState.WITHDRAWN, "")


@pytest.mark.everyday
def test_a_flagged_comment_withdrawn_after_it_was_read_is_erased(moderator):
    flagged = create_comment(POSSIBLE)
    actions.acknowledge(comment=flagged, by=moderator)

    actions.withdraw(comment=flagged)

    assert Comment.objects.get().words == ""


def test_the_queue_says_to_read_a_phrase_match_now_until_it_is_read(moderator):
    referred, staff = create_comment(PHRASE), client_for(moderator)
    assert "read now" in parse_html(staff.get("/admin/comment/")).select_one("table.listing").text

    actions.acknowledge(comment=referred, by=moderator)

    assert "read now" not in parse_html(staff.get("/admin/comment/")).select_one("table.listing").text


def test_an_editor_cannot_stop_the_reminders_for_a_flagged_comment(moderator):
    flagged, editor = create_comment(POSSIBLE), create_staff_user("editor")
    staff, url = client_for(editor), f"/admin/comment/{flagged.pk}/"

    assert [link["href"] for link in parse_html(staff.get(url)).select(".editor-confirm a.button")] == [
        f"{url}assign/",
        f"{url}refer/",
    ]
    staff.post(f"{url}acknowledge/")
    with raises_code(ActionError, "moderator_required"):
        actions.decline(comment=flagged, ground=Ground.OWN_SERVICE, response="Thank you.", by=editor)
    assert send_reminders_later() == 1

    actions.acknowledge(comment=flagged, by=moderator)
    actions.decline(comment=flagged, ground=Ground.OWN_SERVICE, response="Thank you.", by=editor)
    assert Comment.objects.get().state == CommentState.NOT_PUBLISHED


def test_a_comment_withdrawn_unread_can_be_referred(moderator):
    flagged = create_comment(POSSIBLE)
    actions.withdraw(comment=flagged)

    actions.refer(comment=flagged, by=moderator)
    actions.acknowledge(comment=flagged, by=moderator)
    assert Comment.objects.disclosures().get().words == POSSIBLE

    actions.release(comment=flagged, by=moderator)
    assert Comment.objects.values_list("words", "flag_reason").get() == ("", "")


def test_an_indirect_hint_gets_help_and_is_chased(client):
    receipt = parse_html(client.get(send_comment(client, words=HINT).url))

    assert receipt.select(".urgent, #calm-line")
    assert send_reminders_later() == 1


@pytest.mark.parametrize(("text", "help_selector"), TO_READ_TODAY)
def test_the_receipt_comes_before_calm_help_and_says_who_will_read(client, moderator, text, help_selector):
    url = send_comment(client, words=text).url

    page = parse_html(client.get(url))

    assert "has been sent" in page.main.find(class_=True).text
    assert page.select(help_selector)
    assert not page.select(ALARM)
    assert "member of staff" in page.find(id="who-will-read").text
    assert "We will answer by" not in page.text
    actions.acknowledge(comment=Comment.objects.get(), by=moderator)
    assert "We will answer by" in client.get(url).text


@pytest.mark.parametrize("theme", ["content", ""])
def test_a_submission_is_assessed_once(client, theme):
    with patch.object(screening, "assess", wraps=screening.assess) as assess:
        send_comment(client, theme=theme, words=EMERGENCY)

    assert assess.call_count == 1


def test_forms_say_that_a_worry_may_be_passed_on(client):
    for url in ("/local-offer/comments/new/", reverse("localoffer:claim-listing", args=["sleep-clinic"])):
        page = client.get(url).text
        assert page.index("we may pass it to our safeguarding team") < page.index("<textarea")


@pytest.mark.parametrize(
    ("query", "selector"),
    [
        ("help-now", ".urgent"),
        ("notice=ur-Latn", "#interpreter-line[dir=ltr]"),
        ("notice=x", "#interpreter-line[lang=en]"),
    ],
)
def test_a_receipt_takes_its_help_from_the_url(client, query, selector):
    assert parse_html(client.get(f"{reverse('localoffer:claim-sent')}?{query}")).select(selector)


def test_items_from_earlier_releases_still_get_urgent_reminders(moderator, django_capture_on_commit_callbacks):
    create_comment()
    Comment.objects.update(flagged_at=timezone.now())
    SafeguardingAlert.objects.create(text=HINT, source="Claim for a listing")

    with django_capture_on_commit_callbacks(execute=True):
        assert send_reminders_later() == 2

    assert urgent_recipients() == [moderator.email] * 2 + ["safe@example.org"] * 2


def test_the_receipt_reveals_only_an_automatic_referral(client, moderator):
    automatic = create_comment(EMERGENCY)
    by_staff = create_comment(POSSIBLE)
    actions.refer(comment=by_staff, by=moderator)

    assert "as an urgent safeguarding concern" in client.get(automatic.get_own_url()).text
    assert "safeguarding" not in client.get(by_staff.get_own_url()).text


def test_without_a_mailbox_nobody_is_told_that_the_team_has_it(client, django_capture_on_commit_callbacks):
    OfferSettings.objects.update(safeguarding_email="")

    with django_capture_on_commit_callbacks(execute=True):
        comment = create_comment(EMERGENCY)
    OfferSettings.objects.update(safeguarding_email="added-later@example.org")

    assert "passed your message to a member of staff" in client.get(comment.get_own_url()).text
    (urgent,) = (message for message in mail.outbox if message.subject.startswith("Urgent"))
    assert "to the safeguarding team yourself" in urgent.body


def test_staff_who_refer_are_told_that_there_is_no_mailbox(client, moderator):
    OfferSettings.objects.update(safeguarding_email="")
    comment = create_comment(POSSIBLE)
    client.force_login(moderator)

    page = client.post(f"/admin/comment/{comment.pk}/refer/", follow=True)

    assert "to the safeguarding team yourself" in page.text
    assert [message.level_tag for message in page.context["messages"]] == ["warning"]


def test_without_a_mailbox_an_alert_is_not_left_for_the_team(moderator):
    alert = SafeguardingAlert.objects.create(text=POSSIBLE, flag_reason="referred")
    client = client_for(moderator)
    assert "Leave this alert" in client.get(ALERTS).text
    OfferSettings.objects.update(safeguarding_email="")

    referred = client.get(ALERTS).text
    undone = client.post(ALERTS, {"alert": alert.pk, "undo": "1"}, follow=True).text

    assert "to the safeguarding team yourself" in referred
    assert "Leave this alert" not in referred
    assert "If you passed it to the safeguarding team, tell them" in undone


def test_a_missing_mailbox_is_shown_before_referring_and_on_a_referred_comment(moderator):
    OfferSettings.objects.update(safeguarding_email="")
    flagged = create_comment(POSSIBLE)
    referred = create_comment(EMERGENCY)
    staff = client_for(moderator)

    assert "team yourself" not in staff.get(f"/admin/comment/{flagged.pk}/").text
    assert "team yourself" in staff.get(f"/admin/comment/{flagged.pk}/refer/").text
    assert "team yourself" in staff.get(f"/admin/comment/{referred.pk}/").text


def test_the_mailbox_is_told_who_to_contact_and_when_a_referral_ends(moderator, django_capture_on_commit_callbacks):
    with django_capture_on_commit_callbacks(execute=True):
        actions.release(comment=create_comment(EMERGENCY), by=moderator)

    urgent, undone = (message for message in mail.outbox if message.to == ["safe@example.org"])
    assert f"contact {moderator.email} now" in urgent.body
    assert "undone" in undone.subject


def test_a_withdrawn_disclosure_is_not_shown_at_the_senders_link(client):
    comment = create_comment(PHRASE)

    actions.withdraw(comment=comment)

    assert PHRASE not in client.get(comment.get_own_url()).text
    assert Comment.objects.get().words == PHRASE


def test_a_missing_mailbox_is_a_task(admin_client):
    finish_list(admin_client)
    assert "Add the safeguarding mailbox" not in admin_client.get("/admin/").text

    OfferSettings.objects.update(safeguarding_email="")

    assert "Add the safeguarding mailbox" in admin_client.get("/admin/").text


def test_an_unread_referral_shows_when_its_hours_began(moderator):
    comment = create_comment(EMERGENCY)

    page = parse_html(client_for(moderator).get(f"/admin/comment/{comment.pk}/"))

    shown = page.find("dt", string="Referred").find_next("dd").text
    assert shown.endswith(format_time(comment.referred_on))


@pytest.fixture
def escalate_after(django_capture_on_commit_callbacks):
    """Run the reminders some hours from now, and return the emails to a second person."""

    def run(hours):
        mail.outbox.clear()
        with django_capture_on_commit_callbacks(execute=True):
            send_safeguarding_reminders(now=timezone.now() + timedelta(hours=hours))
        return [message for message in mail.outbox if "nobody has read" in message.subject]

    return run


@pytest.mark.parametrize(("text", "hours"), [(PHRASE, 8), (POSSIBLE, 24)])
@pytest.mark.parametrize("is_comment", [True, False])
def test_ignored_reminders_go_to_the_second_contact(moderator, escalate_after, text, hours, is_comment):
    OfferSettings.objects.update(escalation_email="manager@example.org")
    if is_comment:
        create_comment(text)
    else:
        alert_if_flagged(text=text, source="A form", contact="kim@example.org")

    assert escalate_after(hours - 1) == []
    [message] = escalate_after(hours)

    assert message.to == ["manager@example.org"]
    assert message.body.startswith("1 message ")
    assert moderator.email in message.body
    assert text not in message.body
    assert "kim@" not in message.body


def test_the_default_second_contact_is_someone_who_has_not_been_reminded(moderator, escalate_after, settings):
    settings.OPERATOR_EMAIL = ["it@example.org"]
    create_comment(PHRASE)
    moderator.groups.add(Group.objects.get(name="Administrator"))
    assert [message.to for message in escalate_after(9)] == [["it@example.org"]]

    for role in ("editor", "administrator"):
        user = create_staff_user(role)
        assert [message.to for message in escalate_after(9)] == [[user.email]]

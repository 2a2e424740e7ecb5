"""Submitting, moderating and publishing comments."""

import re
from datetime import date, timedelta

import pytest
from django.contrib.auth.models import Group
from django.core import mail
from django.db import IntegrityError
from django.test import Client
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from cms.bootstrap.site import create_home_page
from cms.models import User
from localoffer.exceptions import ActionError
from localoffer.feedback import actions
from localoffer.feedback.safeguarding import send_safeguarding_reminders
from localoffer.feedback.selectors import count_comments
from localoffer.feedback.subjects import get_subject
from localoffer.lib import antispam
from localoffer.lib.personal_data import find_personal_data
from localoffer.models import Comment, CommentState, Ground, OfferSettings, Service, Status
from signpost import throttling
from signpost.dates import AcademicYear, format_date
from tests.accounts import client_for
from tests.errors import raises_code
from tests.localoffer.feedback.support import (
    COMMENT_TEXT,
    COMMENTS_URL,
    PUBLISHED_URL,
    SAME_ORIGIN,
    create_comment,
    create_staff_user,
    make_form_token,
    parse_html,
    send_comment,
)
from tests.localoffer.support.council import TODAY, text
from tests.localoffer.support.editors import form_of, read_form

pytestmark = pytest.mark.usefixtures("council")

LISTING = "/local-offer/services/saturday-swimming/"


@pytest.fixture
def moderator() -> User:
    return create_staff_user("moderator")


def publish_response(comment: Comment, by: User, **more: object) -> Comment:
    actions.answer(
        comment=comment,
        by=by,
        **{"public_words": "Nobody was there.", "response": "We are sorry.", "action": "We asked the club."} | more,
    )
    comment.refresh_from_db()
    return comment


# Submission


@pytest.mark.parametrize("address", [LISTING, "/local-offer/guides/sleep/", PUBLISHED_URL])
def test_pages_link_to_the_comment_form(client: Client, address: str) -> None:
    soup = parse_html(client.get(address))

    assert soup.select(f"a[href^='{COMMENTS_URL}new/']")


def test_overdue_comment_shows_an_apology_and_contact(client: Client, settings) -> None:
    comment = create_comment()
    settings.TODAY = comment.due_on
    assert "We will answer by" in text(parse_html(client.get(comment.get_own_url())).main)

    settings.TODAY = comment.due_on + timedelta(days=1)

    content = text(parse_html(client.get(comment.get_own_url())).main)
    assert "We are sorry for the delay." in content
    assert "Talk to a person" in content
    assert "We will answer by" not in content


def test_form_shows_the_subject_and_crisis_contacts(client: Client) -> None:
    response = client.get(f"{COMMENTS_URL}new/?service=saturday-swimming")

    content = response.content.decode()
    assert "About: Saturday swimming" in content
    assert content.index("0800 1111") < content.index("<textarea")
    assert not response.cookies
    assert "no-store" in response["Cache-Control"]


def test_subject_name_survives_deletion_of_the_listing(client: Client) -> None:
    opened = parse_html(client.get(f"{COMMENTS_URL}new/?service=saturday-swimming"))
    carried = {str(item["name"]): str(item["value"]) for item in opened.select("form input[type=hidden]")}
    Service.objects.get(slug="saturday-swimming").delete()

    redisplayed = parse_html(send_comment(client, **carried | {"seal": make_form_token(), "words": ""}))
    carried = {str(item["name"]): str(item["value"]) for item in redisplayed.select("form input[type=hidden]")}
    send_comment(client, **carried | {"seal": make_form_token()})

    comment = Comment.objects.get()
    assert (comment.about_name, comment.subject_url) == ("Saturday swimming", "")


def test_unsigned_subject_name_is_ignored(client: Client) -> None:
    send_comment(client, service="", named="Something rude")

    assert Comment.objects.get().about_name == "The whole Local Offer"


@pytest.mark.parametrize(
    ("path", "name"),
    [
        (LISTING, "Saturday swimming"),
        ("/local-offer/search/", "Search"),
        ("/decisions/something-rude/", "Decisions"),
        ("/something-rude/", "The whole Local Offer"),
        ("//example.org/", "The whole Local Offer"),
        ("/\x00/", "The whole Local Offer"),
    ],
)
def test_comment_about_a_page_uses_only_known_names(client: Client, path: str, name: str) -> None:
    send_comment(client, service="", named="", page=path)

    assert Comment.objects.get().about_name == name


def test_sending_is_confirmed_on_the_day(client: Client) -> None:
    url = send_comment(client)["Location"]
    assert "has been sent" in text(parse_html(client.get(url)).select_one(".govuk-notification-banner--success"))

    Comment.objects.update(received_on=TODAY - timedelta(days=1))
    assert not parse_html(client.get(url)).select(".govuk-notification-banner--success")


def test_anonymous_comment_gets_an_unguessable_url(client: Client) -> None:
    response = send_comment(client)

    comment = Comment.objects.get()
    assert response.status_code == 302
    assert response["Location"] == comment.get_own_url()
    assert client.get(f"{COMMENTS_URL}{comment.token}/").status_code == 404
    assert len(comment.token) > 40
    assert (comment.service.name, comment.contact, comment.state) == ("Saturday swimming", "", "waiting")
    own = client.get(response["Location"])
    assert COMMENT_TEXT in text(parse_html(own))
    assert own["Referrer-Policy"] == "same-origin"  # the URL is enough to withdraw the comment
    assert "no-store" in own["Cache-Control"]


def test_response_deadline_follows_the_setting(client: Client) -> None:
    rules = OfferSettings.load()
    rules.days_to_answer = 10
    rules.save()

    response = send_comment(client)

    assert Comment.objects.get().due_on == TODAY + timedelta(days=10)
    assert "4 December 2026" in text(parse_html(client.get(response["Location"])))


def test_double_submission_creates_one_comment(client: Client) -> None:
    seal = make_form_token()

    first, second = send_comment(client, seal=seal), send_comment(client, seal=seal)

    assert first["Location"] == second["Location"]
    assert Comment.objects.count() == 1


def test_different_text_with_the_same_token_creates_another_comment(client: Client) -> None:
    seal = make_form_token()

    send_comment(client, seal=seal)
    send_comment(client, seal=seal, words="And it is cold.")

    assert Comment.objects.count() == 2


@pytest.mark.parametrize(
    ("fields", "sentence"),
    [
        ({"words": " "}, "Enter your comment"),
        ({"theme": ""}, "Choose what your comment is about"),
        ({"words": "x" * 5_001}, "5,000 characters or fewer"),
        ({"website": "http://spam.example"}, "Leave the last box empty"),
        ({"seal": "forged"}, antispam.TOO_OLD),
        ({"seal": ""}, antispam.TOO_OLD),
        ({"contact": "ann@example"}, "Enter a full email address or phone number"),
        ({"contact": "07700 900"}, "Enter a full email address or phone number"),
        ({"contact": "ann.example.org"}, "Enter a full email address or phone number"),
    ],
)
def test_invalid_form_shows_the_error_and_preserves_input(client: Client, fields: dict, sentence: str) -> None:
    response = send_comment(client, **fields)

    soup = parse_html(response)
    assert sentence in text(soup.select_one(".govuk-error-summary"))
    assert soup.select_one("textarea").text.strip() == fields.get("words", COMMENT_TEXT).strip()
    assert not Comment.objects.exists()


def test_form_submitted_too_fast_is_rejected(client: Client) -> None:
    response = send_comment(client, seal=antispam.create_form_token())

    assert antispam.TOO_FAST in response.content.decode()
    assert not Comment.objects.exists()


def test_corrected_form_can_be_resubmitted_immediately(client: Client) -> None:
    back = parse_html(send_comment(client, theme=""))

    sent = send_comment(client, seal=back.select_one("input[name=seal]")["value"])

    assert sent.status_code == 302


def test_ordinary_comment_shows_crisis_numbers_without_the_urgent_panel(client: Client) -> None:
    own = parse_html(client.get(send_comment(client, words="The opening times on this page are out of date.").url))

    assert not own.select(".urgent")
    assert own.select("main a[href='tel:999'], main a[href='tel:08001111']")


def test_invalid_form_with_a_crisis_phrase_shows_the_urgent_panel_first(client: Client) -> None:
    back = parse_html(send_comment(client, theme="", words=DANGER))

    first = back.select_one("main").find(class_=True)
    assert "Not sent yet" in first.text
    assert first.find_next_sibling().get("class") == ["urgent", "urgent--summary"]
    assert back.select_one(".govuk-error-summary")["data-disable-auto-focus"] == "true"
    assert not parse_html(send_comment(client, theme="")).select(".urgent")


def test_comments_are_rate_limited_per_network(client: Client) -> None:
    for number in range(antispam.MAX_PER_HOUR):
        send_comment(client, words=f"Comment {number}")

    response = send_comment(client, words="One more")

    assert antispam.TOO_MANY in response.content.decode()
    assert Comment.objects.count() == antispam.MAX_PER_HOUR


def test_cross_origin_post_is_rejected(client: Client) -> None:
    response = client.post(f"{COMMENTS_URL}send/", {"words": COMMENT_TEXT}, HTTP_ORIGIN="https://elsewhere.example")

    assert response.status_code == 403


def test_unpublished_listing_is_not_named(client: Client) -> None:
    Service.objects.filter(slug="saturday-swimming").update(status=Status.INACTIVE)

    content = client.get(f"{COMMENTS_URL}new/?service=saturday-swimming").content.decode()

    assert "Saturday swimming" not in content
    assert "The whole Local Offer" in content


@pytest.mark.release
@given(st.text(max_size=60))
def test_any_string_maps_to_a_network(address: str) -> None:
    assert throttling.network_of(address)


def test_nearby_ip_addresses_share_a_network() -> None:
    assert throttling.network_of("192.0.2.7") == throttling.network_of("192.0.2.200")
    assert throttling.network_of("2001:db8:0:1::1") == throttling.network_of("2001:db8:0:2::9")
    assert throttling.network_of("192.0.2.7") != throttling.network_of("192.0.3.7")


# Before a response


def test_comment_is_private_until_answered(client: Client) -> None:
    comment = create_comment(about=get_subject(service="saturday-swimming"))

    assert client.get(comment.get_absolute_url()).status_code == 404
    for address in (PUBLISHED_URL, LISTING):
        assert COMMENT_TEXT not in client.get(address).content.decode()


def test_owner_email_omits_the_comment_text(
    editor_user: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    OfferSettings.objects.update_or_create(pk=OfferSettings.load().pk, defaults={"comments_owner": editor_user})

    with django_capture_on_commit_callbacks(execute=True):
        comment = create_comment()

    (message,) = mail.outbox
    assert message.to == ["editor@example.org"]
    assert f"/admin/comment/{comment.pk}/" in message.body
    assert COMMENT_TEXT not in message.body


def test_inactive_owner_falls_back_to_all_permitted_users(
    editor_user: User, moderator: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    gone = User.objects.create_user(email="gone@example.org", is_active=False)
    gone.groups.add(Group.objects.get(name="Editor"))
    OfferSettings.objects.update_or_create(pk=OfferSettings.load().pk, defaults={"comments_owner": gone})

    with django_capture_on_commit_callbacks(execute=True):
        comment = create_comment()

    assert comment.owner is None
    assert [message.to for message in mail.outbox] == [["editor@example.org"], ["moderator@example.org"]]
    task = "1 role with nobody assigned: comments lead"
    assert task in text(parse_html(client_for(editor_user).get("/admin/")))
    gone.delete()
    assert task in text(parse_html(client_for(editor_user).get("/admin/")))
    OfferSettings.objects.update(comments_owner=editor_user)
    assert task not in text(parse_html(client_for(editor_user).get("/admin/")))


# Responses


def test_comment_response_and_action_are_published(client: Client, editor_user: User) -> None:
    comment = publish_response(create_comment(about=get_subject(service="saturday-swimming")), editor_user)

    for address in (PUBLISHED_URL, comment.get_absolute_url()):
        content = text(parse_html(client.get(address)))
        assert "Nobody was there." in content
        assert "We are sorry." in content
        assert "We asked the club." in content
        assert COMMENT_TEXT not in content
        assert "editor" not in content.lower()
    assert LISTING in client.get(comment.get_absolute_url()).content.decode()


def test_unpublished_subject_is_named_but_not_linked(client: Client, editor_user: User) -> None:
    comment = publish_response(create_comment(about=get_subject(service="saturday-swimming")), editor_user)
    Service.objects.filter(slug="saturday-swimming").update(status=Status.INACTIVE)

    content = client.get(comment.get_absolute_url()).content.decode()

    assert "Saturday swimming" in content
    assert LISTING not in content


@pytest.mark.parametrize(
    ("words", "sign"),
    [
        ("Ask ann@example.org", "an email address"),
        ("Ring 024 7683 0000", "a phone number"),
        ("Ring +44 7700 900123", "a phone number"),
        ("Ring (01632) 960123", "a phone number"),
        ("My son, born 3 March 2016", "a date that could be a birthday"),
        ("We live at cv6 1aa", "a full postcode"),
        ("He was born on 3/4/2017", "a date that could be a birthday"),
    ],
)
def test_personal_data_cannot_be_published(editor_user: User, words: str, sign: str) -> None:
    comment = create_comment()

    with raises_code(ActionError, "personal_data") as raised:
        publish_response(comment, editor_user, public_words=words)

    assert sign in str(raised.value)
    comment.refresh_from_db()
    assert comment.state == CommentState.WAITING


@pytest.mark.parametrize(
    "words", ["CV6 has no club", "3 of 12 sessions in 2026", "From 10:00 to 12:00", "Year 11 at 16"]
)
def test_ordinary_text_is_not_personal_data(words: str) -> None:
    assert find_personal_data(words) == []


@pytest.mark.parametrize("missing", ["public_words", "response", "action"])
def test_publication_requires_every_field(editor_user: User, missing: str) -> None:
    with raises_code(ActionError, "text_required"):
        publish_response(create_comment(), editor_user, **{missing: " "})


def test_database_rejects_a_published_comment_without_a_response() -> None:
    with pytest.raises(IntegrityError):
        Comment.objects.filter(pk=create_comment().pk).update(state=CommentState.ANSWERED)


def test_declined_comment_is_answered_privately_and_counted(client: Client, editor_user: User) -> None:
    comment = create_comment()

    actions.decline(comment=comment, ground=Ground.OWN_SERVICE, response="See how to complain.", by=editor_user)

    comment.refresh_from_db()
    assert comment.decided_by == editor_user.pk
    assert client.get(comment.get_absolute_url()).status_code == 404
    assert "See how to complain." in text(parse_html(client.get(comment.get_own_url())))
    content = text(parse_html(client.get(PUBLISHED_URL)))
    assert "1 answered but not published: it is about the help that one person gets" in content


def test_sender_is_emailed_once_about_the_response(
    editor_user: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    comment = create_comment(contact="parent@example.org")

    with django_capture_on_commit_callbacks(execute=True):
        publish_response(comment, editor_user)
        publish_response(comment, editor_user, response="We are very sorry.")

    (message,) = mail.outbox
    assert message.to == ["parent@example.org"]
    assert comment.get_own_url() in message.body


def test_phone_follow_up_is_a_task_until_recorded(editor_user: User) -> None:
    comment, staff = create_comment(contact="01632 960111"), client_for(editor_user)
    work = "1 comment to follow up by phone"
    answer = {"public_words": "Nobody was there.", "response": "We are sorry.", "action": "We asked the club."}

    content = text(parse_html(staff.post(f"/admin/comment/{comment.pk}/answer/", answer, follow=True)))
    assert "The sender left a phone number: 01632 960111. Call them with the response." in content
    assert work in text(parse_html(staff.get("/admin/")))
    assert f"/admin/comment/{comment.pk}/" in staff.get("/admin/comment/?to_do=ring").content.decode()

    assert "Record phone call" in text(parse_html(staff.get(f"/admin/comment/{comment.pk}/")))
    staff.post(f"/admin/comment/{comment.pk}/ring/")
    assert work not in text(parse_html(staff.get("/admin/")))
    assert "Record phone call" not in text(parse_html(staff.get(f"/admin/comment/{comment.pk}/")))


def test_dashboard_shows_the_deadline_for_phone_follow_ups(editor_user: User, settings) -> None:
    for number in ("01632 960111", "01632 960222"):
        publish_response(create_comment(words=f"{COMMENT_TEXT} {number}", contact=number), editor_user)
        settings.TODAY += timedelta(days=3)

    deleted_on = TODAY + timedelta(days=28)
    content = f"2 comments to follow up by phone before {deleted_on.day} {deleted_on:%B}, when the first phone number is deleted"
    assert content in text(parse_html(client_for(editor_user).get("/admin/")))
    assert actions.erase_expired_contacts(today=deleted_on - timedelta(days=1)) == 0
    assert actions.erase_expired_contacts(today=deleted_on) == 1


@pytest.mark.parametrize("contact", ["", "parent@example.org"])
def test_no_call_is_needed_without_a_phone_number(editor_user: User, contact: str) -> None:
    comment = publish_response(create_comment(contact=contact), editor_user)

    assert not comment.needs_call
    assert not Comment.objects.needing_call()


def test_publishing_a_declined_comment_emails_again_and_omits_private_text(
    editor_user: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    comment = create_comment(contact="ann@example.org")
    private = "See how to complain about your son's taxi."
    with django_capture_on_commit_callbacks(execute=True):
        actions.decline(comment=comment, ground=Ground.OWN_SERVICE, response=private, by=editor_user)
        form = parse_html(client_for(editor_user).get(f"/admin/comment/{comment.pk}/answer/"))
        publish_response(comment, editor_user)
        publish_response(comment, editor_user, response="We are very sorry.")

    assert private not in text(form.select_one("[name=response]"))
    assert COMMENT_TEXT not in text(form.select_one("[name=public_words]"))
    assert [message.to for message in mail.outbox] == [["ann@example.org"]] * 2


@pytest.mark.parametrize("is_first_public", [True, False])
def test_a_second_officer_sees_the_first_response_before_replacing_it(
    editor_user: User, moderator: User, is_first_public: bool
) -> None:
    comment = create_comment()
    staff = client_for(editor_user)
    url = f"/admin/comment/{comment.pk}/answer/"
    mine = {"public_words": "Nobody came.", "response": "It has closed.", "action": "We removed it."}
    opened = form_of(staff, url)
    if is_first_public:
        publish_response(comment, moderator, response="It is open.")
    else:
        actions.decline(comment=comment, ground=Ground.OWN_SERVICE, response="It is open.", by=moderator)

    refused = staff.post(url, opened | mine)

    assert "It is open." in refused.text
    assert "It has closed." in refused.text
    assert Comment.objects.get().response == "It is open."
    staff.post(url, read_form(refused))
    assert Comment.objects.get().response == "It has closed."


def test_published_comment_can_be_unpublished_and_its_response_edited(client: Client, editor_user: User) -> None:
    comment = publish_response(create_comment(), editor_user)
    actions.record_change(comment=comment, changed="The times are right now.", changed_address="", by=editor_user)
    staff, url = client_for(editor_user), f"/admin/comment/{comment.pk}/decline/"

    for number in ("01632 960001", "01632 960002"):
        answer = {"ground": "own_service", "response": f"Call {number}."}
        staff.post(url, form_of(staff, url) | answer)

    assert client.get(comment.get_absolute_url()).status_code == 404
    assert "Nobody was there." not in text(parse_html(client.get(PUBLISHED_URL)))
    own = text(parse_html(client.get(comment.get_own_url())))
    assert "Call 01632 960002." in own
    assert "The times are right now." not in own


def test_answered_comment_can_be_referred_to_safeguarding(client: Client, editor_user: User, moderator: User) -> None:
    comment = publish_response(create_comment(), editor_user)

    client_for(editor_user).post(f"/admin/comment/{comment.pk}/refer/")

    assert client.get(comment.get_absolute_url()).status_code == 404
    assert client_for(editor_user).get(f"/admin/comment/{comment.pk}/").status_code == 404
    client_for(moderator).post(f"/admin/comment/{comment.pk}/release/")
    form = parse_html(client_for(editor_user).get(f"/admin/comment/{comment.pk}/answer/"))
    assert text(form.select_one("[name=public_words]")) == text(form.select_one("[name=response]")) == ""


def test_referral_resets_the_deadline_and_retains_the_contact(editor_user: User, moderator: User) -> None:
    comment = publish_response(create_comment(contact="parent@example.org"), editor_user)
    long_ago = TODAY - timedelta(days=60)
    Comment.objects.update(answered_on=long_ago, due_on=long_ago)

    actions.refer(comment=comment, by=editor_user)
    assert actions.erase_expired_contacts(today=TODAY) == 0
    actions.release(comment=comment, by=moderator)
    comment.refresh_from_db()
    assert comment.due_on > TODAY

    assert publish_response(comment, editor_user).answered_on == TODAY


def test_update_is_shown_with_a_link(client: Client, editor_user: User) -> None:
    comment = publish_response(create_comment(), editor_user)

    actions.record_change(comment=comment, changed="The times are right now.", changed_address=LISTING, by=editor_user)

    soup = parse_html(client.get(PUBLISHED_URL))
    assert "The times are right now." in text(soup)
    assert soup.select(f"main a[href='{LISTING}']")


def test_update_can_be_removed(client: Client, editor_user: User) -> None:
    comment = publish_response(create_comment(), editor_user)
    actions.record_change(comment=comment, changed="The times are right now.", changed_address=LISTING, by=editor_user)
    assert "We did" in text(parse_html(client.get(comment.get_absolute_url())))
    staff, url = client_for(editor_user), f"/admin/comment/{comment.pk}/change/"

    staff.post(url, form_of(staff, url) | {"changed": ""})

    shown = text(parse_html(client.get(comment.get_absolute_url())))
    assert comment.public_words in shown
    assert "We did" not in shown


def test_landing_page_shows_the_latest_update(client: Client, editor_user: User) -> None:
    create_home_page()
    publish_response(create_comment("The times on the page are wrong."), editor_user)
    assert "You said, we did" not in text(parse_html(client.get("/local-offer/")).main)
    comment = publish_response(create_comment(), editor_user)
    actions.record_change(comment=comment, changed="The times are right now.", changed_address=LISTING, by=editor_user)

    shown = parse_html(client.get("/local-offer/")).select_one("[aria-labelledby=you-said]")
    assert "You said, we did" in text(shown)

    assert comment.public_words in text(shown)
    assert "The times are right now." in text(shown)
    assert shown.select(f"a[href='{comment.get_absolute_url()}']")


def test_contact_is_erased_28_days_after_the_response(editor_user: User) -> None:
    comment = publish_response(create_comment(contact="parent@example.org"), editor_user)

    assert actions.erase_expired_contacts(today=TODAY + timedelta(days=27)) == 0
    assert actions.erase_expired_contacts(today=TODAY + timedelta(days=28)) == 1

    comment.refresh_from_db()
    assert comment.contact == ""


def test_withdrawn_comment_is_erased_but_counted(client: Client, editor_user: User) -> None:
    comment = publish_response(create_comment(contact="parent@example.org"), editor_user)

    client.post(f"{comment.get_own_url()}withdraw/", **SAME_ORIGIN)

    comment.refresh_from_db()
    assert (comment.state, comment.words, comment.contact, comment.public_words, comment.response) == (
        "withdrawn",
        "",
        "",
        "",
        "",
    )
    assert client.get(comment.get_absolute_url()).status_code == 404
    assert "You have withdrawn this comment" in text(parse_html(client.get(comment.get_own_url())))
    assert count_comments(today=TODAY).received == 1


def test_get_request_does_not_withdraw(client: Client) -> None:
    comment = create_comment()

    assert client.get(f"{comment.get_own_url()}withdraw/").status_code == 405

    comment.refresh_from_db()
    assert comment.state == CommentState.WAITING


@given(st.dates(min_value=date(1900, 1, 1), max_value=date(2200, 1, 1)))
def test_academic_year_contains_its_date(day: date) -> None:
    year = AcademicYear.containing(day)
    assert year.first <= day <= year.last


def test_comments_can_be_filtered_by_theme(client: Client, editor_user: User) -> None:
    publish_response(create_comment(), editor_user)

    assert "Nobody was there." in text(parse_html(client.get(f"{PUBLISHED_URL}?theme=content")))
    assert "Nobody was there." not in text(parse_html(client.get(f"{PUBLISHED_URL}?theme=quality")))
    assert client.get(f"{PUBLISHED_URL}?theme=nonsense&page=x").status_code == 200


# Safeguarding


DANGER = "I want to die"


def test_crisis_phrase_goes_only_to_the_safeguarding_team(
    client: Client, editor_user: User, moderator: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    OfferSettings.objects.update_or_create(
        pk=OfferSettings.load().pk, defaults={"comments_owner": editor_user, "safeguarding_email": "safe@example.org"}
    )

    with django_capture_on_commit_callbacks(execute=True):
        response = send_comment(client, words=DANGER)

    comment = Comment.objects.get()
    assert comment.state == CommentState.REFERRED
    assert [message.to for message in mail.outbox] == [["safe@example.org"]]
    assert DANGER not in mail.outbox[0].body
    assert "0800 1111" in client.get(response["Location"]).content.decode()
    assert parse_html(client.get(response["Location"])).select(".govuk-exit-this-page")
    for address in ("/admin/comment/", f"/admin/comment/{comment.pk}/", f"/admin/comment/{comment.pk}/release/"):
        assert DANGER not in client_for(editor_user).get(address, follow=True).content.decode()
    assert client_for(editor_user).get(f"/admin/comment/{comment.pk}/").status_code == 404
    assert DANGER in client_for(moderator).get(f"/admin/comment/{comment.pk}/").content.decode()


def test_unread_referral_triggers_reminders(
    editor_user: User, moderator: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        comment = create_comment(DANGER)  # no mailbox is set
    assert [message.to for message in mail.outbox] == [[moderator.email]]
    first = text(parse_html(client_for(moderator).get("/admin/")))
    assert "1 comment referred to safeguarding: read now" in first
    assert "referred to safeguarding" not in text(parse_html(client_for(editor_user).get("/admin/")))

    with django_capture_on_commit_callbacks(execute=True):
        assert send_safeguarding_reminders(now=timezone.now()) == 0
        assert send_safeguarding_reminders(now=timezone.now() + timedelta(hours=5)) == 1

    assert [message.to for message in mail.outbox] == [[moderator.email]] * 2
    assert DANGER not in mail.outbox[-1].body
    actions.acknowledge(comment=comment, by=moderator)
    assert send_safeguarding_reminders(now=timezone.now() + timedelta(hours=5)) == 0
    assert "referred to safeguarding" not in text(parse_html(client_for(moderator).get("/admin/")))


def test_withdrawal_does_not_erase_a_referred_comment(client: Client) -> None:
    comment = create_comment(DANGER, contact="child@example.org")

    client.post(f"{comment.get_own_url()}withdraw/", **SAME_ORIGIN)

    comment.refresh_from_db()
    assert (comment.state, comment.words, comment.contact) == (CommentState.REFERRED, DANGER, "")


def test_withdrawn_referral_is_erased_on_release(client: Client, moderator: User) -> None:
    comment = create_comment(DANGER)

    client.post(f"{comment.get_own_url()}withdraw/", **SAME_ORIGIN)
    assert "You have withdrawn this comment" in client.get(comment.get_own_url()).content.decode()
    client_for(moderator).post(f"/admin/comment/{comment.pk}/release/")

    comment.refresh_from_db()
    assert (comment.state, comment.words) == (CommentState.WITHDRAWN, "")


def test_comment_can_be_referred_and_released(editor_user: User, moderator: User) -> None:
    comment = create_comment()

    sent = client_for(editor_user).post(f"/admin/comment/{comment.pk}/refer/", follow=True)
    assert sent.status_code == 200
    assert client_for(editor_user).get(f"/admin/comment/{comment.pk}/").status_code == 404
    client_for(moderator).post(f"/admin/comment/{comment.pk}/acknowledge/")
    client_for(moderator).post(f"/admin/comment/{comment.pk}/release/")

    comment.refresh_from_db()
    assert comment.state == CommentState.WAITING
    assert comment.acknowledged_on is not None
    form = parse_html(client_for(editor_user).get(f"/admin/comment/{comment.pk}/answer/"))
    assert COMMENT_TEXT not in text(form.select_one("[name=public_words]"))  # not prefilled for publication


# Admin views


def test_overdue_action_is_a_task_until_a_change_is_recorded(editor_user: User, settings) -> None:
    comment = publish_response(create_comment(), editor_user, act_by=TODAY + timedelta(days=7))
    staff = client_for(editor_user)
    promise = "1 comment with an overdue action"

    assert f"By {format_date(comment.act_by)}." in text(parse_html(staff.get(comment.get_own_url())))
    assert promise not in text(parse_html(staff.get("/admin/")))
    settings.TODAY = TODAY + timedelta(days=8)
    assert promise in text(parse_html(staff.get("/admin/")))
    assert f"/admin/comment/{comment.pk}/" in staff.get("/admin/comment/?to_do=promised").content.decode()

    actions.record_change(comment=comment, changed="It is quiet now.", changed_address="", by=editor_user)
    assert promise not in text(parse_html(staff.get("/admin/")))


def test_queue_lists_open_comments_first(editor_user: User) -> None:
    done = publish_response(create_comment(), editor_user)
    first, second = create_comment("Too loud."), create_comment("Too cold.")
    Comment.objects.filter(pk=second.pk).update(due_on=first.due_on - timedelta(days=1))

    listed = parse_html(client_for(editor_user).get("/admin/comment/")).select("td.title a")

    assert [link["href"] for link in listed if "/comment/" in link["href"]] == [
        f"/admin/comment/{item.pk}/" for item in (second, first, done)
    ]


def test_editor_responds_from_the_queue(client: Client, editor_user: User) -> None:
    comment = create_comment()
    staff = client_for(editor_user)

    listed = staff.get("/admin/comment/?to_do=waiting").content.decode()
    assert f"/admin/comment/{comment.pk}/" in listed
    form = staff.get(f"/admin/comment/{comment.pk}/answer/").content.decode()
    assert COMMENT_TEXT in form
    answer = {"public_words": "Nobody was there.", "response": "Sorry.", "action": "We will ask."}
    refused = staff.post(f"/admin/comment/{comment.pk}/answer/", answer | {"response": "Ask ann@example.org"})
    assert "Remove an email address from the response." in refused.content.decode()
    done = staff.post(f"/admin/comment/{comment.pk}/answer/", answer, follow=True)

    assert "The comment and response have been published." in done.content.decode()
    assert "We will ask." in client.get(PUBLISHED_URL).content.decode()


def test_concurrent_responses_show_a_conflict(editor_user: User, moderator: User) -> None:
    url = f"/admin/comment/{create_comment().pk}/answer/"
    answer = {"public_words": "Nobody was there.", "response": "Sorry.", "action": "We will ask."}
    both = [(client_for(who), form_of(client_for(who), url) | answer) for who in (editor_user, moderator)]
    (first, data), (second, other) = both

    first.post(url, data)
    shown = second.post(url, other | {"response": "Thank you."})

    assert Comment.objects.get().response == "Sorry."
    assert "The saved value is now “Sorry.”." in shown.content.decode()


def test_action_date_cannot_be_in_the_past(editor_user: User) -> None:
    url = f"/admin/comment/{create_comment().pk}/answer/"
    answer = {"public_words": "Nobody was there.", "response": "Sorry.", "action": "We will ask."}

    refused = client_for(editor_user).post(url, answer | {"act_by": "2020-01-01"})

    assert "Enter today’s date or a future date." in refused.content.decode()


def test_comment_can_be_assigned(editor_user: User, moderator: User) -> None:
    comment = create_comment()

    client_for(editor_user).post(f"/admin/comment/{comment.pk}/assign/", {"owner": moderator.pk})

    comment.refresh_from_db()
    assert comment.owner == moderator


@pytest.mark.parametrize("address", ["https://elsewhere.example/", "//elsewhere.example/", "/\\elsewhere.example/"])
def test_change_link_must_be_on_this_site(editor_user: User, address: str) -> None:
    comment = publish_response(create_comment(), editor_user)

    sent = {"changed": "It is right.", "changed_address": address}
    response = client_for(editor_user).post(f"/admin/comment/{comment.pk}/change/", sent)

    assert "Enter the path of a page on this site" in response.content.decode()


def test_dashboard_shows_overdue_comments(editor_user: User) -> None:
    comment = create_comment()
    Comment.objects.filter(pk=comment.pk).update(due_on=TODAY - timedelta(days=1))

    content = re.sub(r"\s+", " ", client_for(editor_user).get("/admin/").content.decode())

    assert "1 comment awaiting a response" in content
    assert "1 comment overdue for a response" in content


@pytest.mark.parametrize("state", [state for state in CommentState if state != CommentState.WAITING])
def test_only_waiting_comments_can_be_assigned(state: CommentState) -> None:
    comment = create_comment()
    comment.state = state

    assert actions.validate_action(comment=comment, act="assign")


def test_withdrawn_comment_cannot_be_answered(editor_user: User) -> None:
    comment = create_comment()
    actions.withdraw(comment=comment)

    response = client_for(editor_user).get(f"/admin/comment/{comment.pk}/answer/", follow=True)

    assert "status is: withdrawn." in response.content.decode()


def test_action_table_covers_every_state_and_action() -> None:
    from localoffer.feedback.admin.comments import ACTION_VIEWS

    assert set(actions.ACTIONS_BY_STATE) == set(CommentState)
    assert {act for acts in actions.ACTIONS_BY_STATE.values() for act in acts} == set(ACTION_VIEWS)

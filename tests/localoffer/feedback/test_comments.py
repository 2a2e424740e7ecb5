"""A family says what is wrong without saying who they are, gets an address of their own, and reads what came of it."""

import re
import time
from datetime import date, timedelta

import pytest
from bs4 import BeautifulSoup
from django.contrib.auth.models import Group
from django.core import mail
from django.core.cache import cache
from django.db import IntegrityError
from django.test import Client
from django.utils import timezone
from hypothesis import given
from hypothesis import strategies as st

from cms.bootstrap.site import create_home_page
from cms.models import User
from localoffer.exceptions import ActionError
from localoffer.feedback.actions import respond, submit
from localoffer.feedback.safeguarding import send_safeguarding_reminders
from localoffer.feedback.selectors import count_comments
from localoffer.feedback.subjects import Subject, get_subject
from localoffer.lib import antispam
from localoffer.lib.personal_data import find_personal_data
from localoffer.models import Comment, CommentState, Ground, OfferSettings, Service, Status
from search.lib.dates import AcademicYear
from signpost import throttling
from tests.errors import raises_code
from tests.localoffer.support.council import TODAY, text
from tests.localoffer.support.editors import form_of

pytestmark = pytest.mark.usefixtures("council")

COMMENTS = "/local-offer/comments/"
HERE = {"HTTP_ORIGIN": "http://testserver"}
LISTING = "/local-offer/services/saturday-swimming/"
WORDS = "The page says Saturday, but nobody was there."


@pytest.fixture(autouse=True)
def nobody_sent_before() -> None:
    cache.clear()


@pytest.fixture
def editor() -> User:
    return somebody("editor")


@pytest.fixture
def moderator() -> User:
    return somebody("moderator")


def read(response) -> BeautifulSoup:
    return BeautifulSoup(response.content, "html.parser")


def somebody(role: str) -> User:
    user = User.objects.create_user(email=f"{role}@example.org")
    user.groups.add(Group.objects.get(name=role.capitalize()))
    return user


def signed_in(user: User) -> Client:
    client = Client()
    client.force_login(user)
    return client


def a_seal(*, seconds_ago: int = 60) -> str:
    sealed = antispam.signing.dumps({"nonce": "n", "at": int(time.time()) - seconds_ago}, salt=antispam.SALT)
    return str(sealed)


def send(client: Client, **fields: str):
    sent = {"theme": "content", "words": WORDS, "seal": a_seal(), "service": "saturday-swimming"} | fields
    return client.post(f"{COMMENTS}send/", sent, **HERE)


def a_comment(words: str = WORDS, about: Subject | None = None, contact: str = "") -> Comment:
    token = antispam.idempotency_key(a_seal(), words)
    return submit.submit_comment(about=about or Subject(), theme="content", words=words, token=token, contact=contact)


def answered(comment: Comment, by: User, **more: object) -> Comment:
    respond.answer(
        comment=comment,
        by=by,
        **{"public_words": "Nobody was there.", "response": "We are sorry.", "action": "We asked the club."} | more,
    )
    comment.refresh_from_db()
    return comment


# A family sends it


@pytest.mark.parametrize("address", [LISTING, "/local-offer/guides/sleep/", COMMENTS])
def test_every_page_leads_to_the_form(client: Client, address: str) -> None:
    soup = read(client.get(address))

    assert soup.select(f"a[href^='{COMMENTS}new/']")


def test_who_waits_longer_than_we_said_reads_that_we_are_late_and_whom_to_ask(client: Client, settings) -> None:
    held = a_comment()
    settings.TODAY = held.due_on
    assert "We will answer by" in text(read(client.get(held.get_own_url())).main)

    settings.TODAY = held.due_on + timedelta(days=1)

    said = text(read(client.get(held.get_own_url())).main)
    assert "We are late, and we are sorry." in said
    assert "Talk to a person" in said
    assert "We will answer by" not in said


def test_the_form_names_what_it_is_about_and_warns_before_one_writes(client: Client) -> None:
    response = client.get(f"{COMMENTS}new/?service=saturday-swimming")

    said = response.content.decode()
    assert "About: Saturday swimming" in said
    assert said.index("0800 1111") < said.index("<textarea")
    assert not response.cookies
    assert "no-store" in response["Cache-Control"]


def test_a_comment_on_what_is_deleted_while_it_is_written_still_says_what_it_is_about(client: Client) -> None:
    opened = read(client.get(f"{COMMENTS}new/?service=saturday-swimming"))
    carried = {str(each["name"]): str(each["value"]) for each in opened.select("form input[type=hidden]")}
    Service.objects.get(slug="saturday-swimming").delete()

    put_right = read(send(client, **carried | {"seal": a_seal(), "words": ""}))
    carried = {str(each["name"]): str(each["value"]) for each in put_right.select("form input[type=hidden]")}
    send(client, **carried | {"seal": a_seal()})

    held = Comment.objects.get()
    assert (held.about_name, held.about_address) == ("Saturday swimming", "")


def test_nobody_but_us_writes_what_a_comment_is_about(client: Client) -> None:
    send(client, service="", named="Something rude")

    assert Comment.objects.get().about_name == "The whole Local Offer"


def test_a_comment_needs_no_name_and_gets_an_address_nobody_guesses(client: Client) -> None:
    response = send(client)

    held = Comment.objects.get()
    assert response.status_code == 302
    assert response["Location"] == f"{COMMENTS}{held.token}/"
    assert len(held.token) > 40
    assert (held.service.name, held.contact, held.state) == ("Saturday swimming", "", "waiting")
    own = client.get(response["Location"])
    assert WORDS in text(read(own))
    assert own["Referrer-Policy"] == "same-origin"  # whoever has the address can take the comment back
    assert "no-store" in own["Cache-Control"]


def test_the_clock_is_the_one_the_council_sets(client: Client) -> None:
    rules = OfferSettings.load()
    rules.days_to_answer = 10
    rules.save()

    response = send(client)

    assert Comment.objects.get().due_on == TODAY + timedelta(days=10)
    assert "4 December 2026" in text(read(client.get(response["Location"])))


def test_sent_twice_it_is_one_comment(client: Client) -> None:
    seal = a_seal()

    first, second = send(client, seal=seal), send(client, seal=seal)

    assert first["Location"] == second["Location"]
    assert Comment.objects.count() == 1


def test_other_words_from_the_same_form_are_another_comment(client: Client) -> None:
    seal = a_seal()

    send(client, seal=seal)
    send(client, seal=seal, words="And it is cold.")

    assert Comment.objects.count() == 2


@pytest.mark.parametrize(
    ("fields", "sentence"),
    [
        ({"words": " "}, "Write your comment"),
        ({"theme": ""}, "Choose what your comment is about"),
        ({"words": "x" * 5_001}, "5,000 letters or fewer"),
        ({"website": "http://spam.example"}, "Leave the last box empty"),
        ({"seal": "forged"}, antispam.TOO_OLD),
        ({"seal": ""}, antispam.TOO_OLD),
        ({"contact": "ann@example"}, "Write a whole e-mail address or phone number"),
        ({"contact": "ann.example.org"}, "Write a whole e-mail address or phone number"),
    ],
)
def test_what_is_not_right_is_said_and_nothing_typed_is_lost(client: Client, fields: dict, sentence: str) -> None:
    response = send(client, **fields)

    soup = read(response)
    assert sentence in text(soup.select_one(".govuk-error-summary"))
    assert soup.select_one("textarea").text.strip() == fields.get("words", WORDS).strip()
    assert not Comment.objects.exists()


def test_a_form_filled_in_faster_than_anybody_writes_is_not_taken(client: Client) -> None:
    response = send(client, seal=antispam.create_form_token())

    assert antispam.TOO_FAST in response.content.decode()
    assert not Comment.objects.exists()


def test_whoever_puts_a_form_right_need_not_wait_again(client: Client) -> None:
    back = read(send(client, theme=""))

    sent = send(client, seal=back.select_one("input[name=seal]")["value"])

    assert sent.status_code == 302


def test_ordinary_words_are_answered_with_whom_to_ring_in_danger_and_without_a_panel_of_it(client: Client) -> None:
    own = read(client.get(send(client, words="The opening times on this page are out of date.").url))

    assert not own.select(".urgent")
    assert own.select("main a[href='tel:999'], main a[href='tel:08001111']")


def test_who_names_a_danger_is_told_whom_to_ring_before_anything_is_put_right(client: Client) -> None:
    back = read(send(client, theme="", words=DANGER))

    assert back.select_one("main").find(class_=True).get("class") == ["urgent", "urgent--brief"]
    assert back.select_one(".govuk-error-summary")["data-disable-auto-focus"] == "true"
    assert not read(send(client, theme="")).select(".urgent")


def test_a_network_sends_only_so_many_an_hour(client: Client) -> None:
    for number in range(antispam.MAX_PER_HOUR):
        send(client, words=f"Comment {number}")

    response = send(client, words="One more")

    assert antispam.TOO_MANY in response.content.decode()
    assert Comment.objects.count() == antispam.MAX_PER_HOUR


def test_a_form_of_another_site_is_refused(client: Client) -> None:
    response = client.post(f"{COMMENTS}send/", {"words": WORDS}, HTTP_ORIGIN="https://elsewhere.example")

    assert response.status_code == 403


def test_a_listing_that_is_not_public_is_not_named(client: Client) -> None:
    Service.objects.filter(slug="saturday-swimming").update(status=Status.INACTIVE)

    said = client.get(f"{COMMENTS}new/?service=saturday-swimming").content.decode()

    assert "Saturday swimming" not in said
    assert "The whole Local Offer" in said


@given(st.text(max_size=60))
def test_every_address_has_one_network(address: str) -> None:
    assert throttling.network_of(address)


def test_neighbours_are_one_network() -> None:
    assert throttling.network_of("192.0.2.7") == throttling.network_of("192.0.2.200")
    assert throttling.network_of("2001:db8:0:1::1") == throttling.network_of("2001:db8:0:2::9")
    assert throttling.network_of("192.0.2.7") != throttling.network_of("192.0.3.7")


# Nobody sees it before it is answered


def test_nothing_is_public_before_it_is_answered(client: Client) -> None:
    held = a_comment(about=get_subject(service="saturday-swimming"))

    assert client.get(held.get_absolute_url()).status_code == 404
    for address in (COMMENTS, LISTING):
        assert WORDS not in client.get(address).content.decode()


def test_the_owner_is_told_without_a_word_of_it(
    editor: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    OfferSettings.objects.update_or_create(pk=OfferSettings.load().pk, defaults={"comments_owner": editor})

    with django_capture_on_commit_callbacks(execute=True):
        held = a_comment()

    (message,) = mail.outbox
    assert message.to == ["editor@example.org"]
    assert f"/admin/comment/{held.pk}/" in message.body
    assert WORDS not in message.body


def test_when_the_officer_has_left_everybody_who_may_answer_is_told_and_asked_for_a_name(
    editor: User, moderator: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    gone = User.objects.create_user(email="gone@example.org", is_active=False)
    gone.groups.add(Group.objects.get(name="Editor"))
    OfferSettings.objects.update_or_create(pk=OfferSettings.load().pk, defaults={"comments_owner": gone})

    with django_capture_on_commit_callbacks(execute=True):
        held = a_comment()

    assert held.owner is None
    assert [message.to for message in mail.outbox] == [["editor@example.org"], ["moderator@example.org"]]
    asked = "1 role with nobody assigned: comments lead"
    assert asked in text(read(signed_in(editor).get("/admin/")))
    gone.delete()
    assert asked in text(read(signed_in(editor).get("/admin/")))
    OfferSettings.objects.update(comments_owner=editor)
    assert asked not in text(read(signed_in(editor).get("/admin/")))


# The council answers


def test_comment_answer_and_action_are_published_under_an_address(client: Client, editor: User) -> None:
    held = answered(a_comment(about=get_subject(service="saturday-swimming")), editor)

    for address in (COMMENTS, held.get_absolute_url()):
        said = text(read(client.get(address)))
        assert "Nobody was there." in said
        assert "We are sorry." in said
        assert "We asked the club." in said
        assert WORDS not in said
        assert "editor" not in said.lower()
    assert LISTING in client.get(held.get_absolute_url()).content.decode()


def test_a_comment_about_a_listing_that_went_away_keeps_its_name_and_loses_its_link(
    client: Client, editor: User
) -> None:
    held = answered(a_comment(about=get_subject(service="saturday-swimming")), editor)
    Service.objects.filter(slug="saturday-swimming").update(status=Status.INACTIVE)

    said = client.get(held.get_absolute_url()).content.decode()

    assert "Saturday swimming" in said
    assert LISTING not in said


@pytest.mark.parametrize(
    ("words", "sign"),
    [
        ("Ask ann@example.org", "an email address"),
        ("Ring 024 7683 0000", "a phone number"),
        ("Ring +44 7700 900123", "a phone number"),
        ("We live at cv6 1aa", "a full postcode"),
        ("He was born on 3/4/2017", "a date that could be a birthday"),
    ],
)
def test_what_points_to_one_person_is_not_published(editor: User, words: str, sign: str) -> None:
    held = a_comment()

    with raises_code(ActionError, "personal_data") as raised:
        answered(held, editor, public_words=words)

    assert sign in str(raised.value)
    held.refresh_from_db()
    assert held.state == CommentState.WAITING


@pytest.mark.parametrize(
    "words", ["CV6 has no club", "3 of 12 sessions in 2026", "From 10:00 to 12:00", "Year 11 at 16"]
)
def test_ordinary_words_are_not_taken_for_a_person(words: str) -> None:
    assert find_personal_data(words) == []


@pytest.mark.parametrize("missing", ["public_words", "response", "action"])
def test_an_answer_has_all_its_parts(editor: User, missing: str) -> None:
    with raises_code(ActionError, "text_required"):
        answered(a_comment(), editor, **{missing: " "})


def test_the_database_holds_no_published_comment_without_an_answer() -> None:
    with pytest.raises(IntegrityError):
        Comment.objects.filter(pk=a_comment().pk).update(state=CommentState.ANSWERED)


def test_what_is_not_published_has_a_ground_is_counted_and_answered(client: Client, editor: User) -> None:
    held = a_comment()

    respond.decline(comment=held, ground=Ground.OWN_SERVICE, response="See how to complain.", by=editor)

    held.refresh_from_db()
    assert held.decided_by == editor.pk
    assert client.get(held.get_absolute_url()).status_code == 404
    assert "See how to complain." in text(read(client.get(held.get_own_url())))
    said = text(read(client.get(COMMENTS)))
    assert "1 answered but not published: it is about the help that one person gets" in said


def test_whoever_left_an_address_is_told_once_where_the_answer_is(
    editor: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    held = a_comment(contact="parent@example.org")

    with django_capture_on_commit_callbacks(execute=True):
        answered(held, editor)
        answered(held, editor, response="We are very sorry.")

    (message,) = mail.outbox
    assert message.to == ["parent@example.org"]
    assert held.get_own_url() in message.body


def test_who_left_a_phone_number_is_rung_and_that_is_work_until_somebody_has(editor: User) -> None:
    held, screens = a_comment(contact="01632 960111"), signed_in(editor)
    work = "1 comment to follow up by phone"
    answer = {"public_words": "Nobody was there.", "response": "We are sorry.", "action": "We asked the club."}

    said = text(read(screens.post(f"/admin/comment/{held.pk}/answer/", answer, follow=True)))
    assert "The sender left a phone number: 01632 960111. Call them with the response." in said
    assert work in text(read(screens.get("/admin/")))
    assert f"/admin/comment/{held.pk}/" in screens.get("/admin/comment/?to_do=ring").content.decode()

    screens.post(f"/admin/comment/{held.pk}/ring/")
    assert work not in text(read(screens.get("/admin/")))
    assert "Record phone call" not in text(read(screens.get(f"/admin/comment/{held.pk}/")))


def test_the_editor_reads_by_when_to_ring(editor: User, settings) -> None:
    for number in ("01632 960111", "01632 960222"):
        answered(a_comment(words=f"{WORDS} {number}", contact=number), editor)
        settings.TODAY += timedelta(days=3)

    goes = TODAY + timedelta(days=28)
    said = f"2 comments to follow up by phone before {goes.day} {goes:%B}, when the first phone number is deleted"
    assert said in text(read(signed_in(editor).get("/admin/")))
    assert respond.erase_expired_contacts(today=goes - timedelta(days=1)) == 0
    assert respond.erase_expired_contacts(today=goes) == 1


@pytest.mark.parametrize("contact", ["", "parent@example.org"])
def test_nobody_is_rung_who_left_no_number(editor: User, contact: str) -> None:
    held = answered(a_comment(contact=contact), editor)

    assert not held.is_to_ring_about
    assert not Comment.objects.needing_call()


def test_what_is_published_after_all_is_told_again_and_not_with_the_words_for_one_person(
    editor: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    held = a_comment(contact="ann@example.org")
    private = "See how to complain about your son's taxi."
    with django_capture_on_commit_callbacks(execute=True):
        respond.decline(comment=held, ground=Ground.OWN_SERVICE, response=private, by=editor)
        form = read(signed_in(editor).get(f"/admin/comment/{held.pk}/answer/"))
        answered(held, editor)
        answered(held, editor, response="We are very sorry.")

    assert private not in text(form.select_one("[name=response]"))
    assert WORDS not in text(form.select_one("[name=public_words]"))
    assert [message.to for message in mail.outbox] == [["ann@example.org"]] * 2


def test_what_was_published_by_mistake_goes_from_the_public_and_its_answer_can_be_put_right(
    client: Client, editor: User
) -> None:
    held = answered(a_comment(), editor)
    respond.record_change(comment=held, changed="The times are right now.", changed_address="", by=editor)
    screens, where = signed_in(editor), f"/admin/comment/{held.pk}/decline/"

    for number in ("01632 960001", "01632 960002"):
        answer = {"ground": "own_service", "response": f"Call {number}."}
        screens.post(where, form_of(screens, where) | answer)

    assert client.get(held.get_absolute_url()).status_code == 404
    assert "Nobody was there." not in text(read(client.get(COMMENTS)))
    own = text(read(client.get(held.get_own_url())))
    assert "Call 01632 960002." in own
    assert "The times are right now." not in own


def test_what_was_answered_can_still_be_passed_to_safeguarding(client: Client, editor: User, moderator: User) -> None:
    held = answered(a_comment(), editor)

    signed_in(editor).post(f"/admin/comment/{held.pk}/refer/")

    assert client.get(held.get_absolute_url()).status_code == 404
    assert signed_in(editor).get(f"/admin/comment/{held.pk}/").status_code == 404
    signed_in(moderator).post(f"/admin/comment/{held.pk}/release/")
    form = read(signed_in(editor).get(f"/admin/comment/{held.pk}/answer/"))
    assert text(form.select_one("[name=public_words]")) == text(form.select_one("[name=response]")) == ""


def test_what_is_passed_to_safeguarding_after_its_answer_has_a_new_day_and_a_way_to_reach_its_writer(
    editor: User, moderator: User
) -> None:
    held = answered(a_comment(contact="parent@example.org"), editor)
    long_ago = TODAY - timedelta(days=60)
    Comment.objects.update(answered_on=long_ago, due_on=long_ago)

    respond.refer(comment=held, by=editor)
    assert respond.erase_expired_contacts(today=TODAY) == 0
    respond.release(comment=held, by=moderator)
    held.refresh_from_db()
    assert held.due_on > TODAY

    assert answered(held, editor).answered_on == TODAY


def test_what_changed_is_shown_with_a_link(client: Client, editor: User) -> None:
    held = answered(a_comment(), editor)

    respond.record_change(comment=held, changed="The times are right now.", changed_address=LISTING, by=editor)

    soup = read(client.get(COMMENTS))
    assert "The times are right now." in text(soup)
    assert soup.select(f"main a[href='{LISTING}']")


def test_what_did_not_change_after_all_is_taken_back(client: Client, editor: User) -> None:
    held = answered(a_comment(), editor)
    respond.record_change(comment=held, changed="The times are right now.", changed_address=LISTING, by=editor)
    screens, where = signed_in(editor), f"/admin/comment/{held.pk}/change/"

    screens.post(where, form_of(screens, where) | {"changed": ""})

    shown = text(read(client.get(held.get_absolute_url())))
    assert held.public_words in shown
    assert "We did" not in shown


def test_the_first_page_shows_the_last_change_and_leads_to_it(client: Client, editor: User) -> None:
    create_home_page()
    answered(a_comment("Nothing came of this yet."), editor)
    assert "You said, we did" not in text(read(client.get("/")).main)
    held = answered(a_comment(), editor)
    respond.record_change(comment=held, changed="The times are right now.", changed_address=LISTING, by=editor)

    shown = read(client.get("/")).select_one("[aria-labelledby=you-said]")

    assert held.public_words in text(shown)
    assert "The times are right now." in text(shown)
    assert shown.select(f"a[href='{held.get_absolute_url()}']")


def test_how_to_reach_somebody_is_erased_28_days_after_the_answer(editor: User) -> None:
    held = answered(a_comment(contact="parent@example.org"), editor)

    assert respond.erase_expired_contacts(today=TODAY + timedelta(days=27)) == 0
    assert respond.erase_expired_contacts(today=TODAY + timedelta(days=28)) == 1

    held.refresh_from_db()
    assert held.contact == ""


def test_taken_back_its_words_and_its_answer_are_gone_and_it_is_still_counted(client: Client, editor: User) -> None:
    held = answered(a_comment(contact="parent@example.org"), editor)

    client.post(f"{held.get_own_url()}take-back/", **HERE)

    held.refresh_from_db()
    assert (held.state, held.words, held.contact, held.public_words, held.response) == ("withdrawn", "", "", "", "")
    assert client.get(held.get_absolute_url()).status_code == 404
    assert "You took this comment back" in text(read(client.get(held.get_own_url())))
    assert count_comments(today=TODAY).received == 1


def test_opening_the_address_takes_nothing_back(client: Client) -> None:
    held = a_comment()

    assert client.get(f"{held.get_own_url()}take-back/").status_code == 405

    held.refresh_from_db()
    assert held.state == CommentState.WAITING


@given(st.dates(min_value=date(1900, 1, 1), max_value=date(2200, 1, 1)))
def test_every_day_is_in_its_school_year(day: date) -> None:
    year = AcademicYear.of(day)
    assert year.first <= day <= year.last


def test_one_theme_is_shown_alone(client: Client, editor: User) -> None:
    answered(a_comment(), editor)

    assert "Nobody was there." in text(read(client.get(f"{COMMENTS}?theme=content")))
    assert "Nobody was there." not in text(read(client.get(f"{COMMENTS}?theme=quality")))
    assert client.get(f"{COMMENTS}?theme=nonsense&page=x").status_code == 200


# Danger


DANGER = "I want to die"


def test_words_of_danger_go_to_the_safeguarding_team_alone(
    client: Client, editor: User, moderator: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    OfferSettings.objects.update_or_create(
        pk=OfferSettings.load().pk, defaults={"comments_owner": editor, "safeguarding_email": "safe@example.org"}
    )

    with django_capture_on_commit_callbacks(execute=True):
        response = send(client, words=DANGER)

    held = Comment.objects.get()
    assert held.state == CommentState.REFERRED
    assert [message.to for message in mail.outbox] == [["safe@example.org"]]
    assert DANGER not in mail.outbox[0].body
    assert "0800 1111" in client.get(response["Location"]).content.decode()
    assert read(client.get(response["Location"])).select(".govuk-exit-this-page")
    for address in ("/admin/comment/", f"/admin/comment/{held.pk}/", f"/admin/comment/{held.pk}/release/"):
        assert DANGER not in signed_in(editor).get(address, follow=True).content.decode()
    assert signed_in(editor).get(f"/admin/comment/{held.pk}/").status_code == 404
    assert DANGER in signed_in(moderator).get(f"/admin/comment/{held.pk}/").content.decode()


def test_what_nobody_has_read_in_time_is_told_to_everybody_who_may_read_it(
    editor: User, moderator: User, django_capture_on_commit_callbacks: pytest.FixtureRequest
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        held = a_comment(DANGER)  # no mailbox is set
    assert [message.to for message in mail.outbox] == [[moderator.email]]
    first = text(read(signed_in(moderator).get("/admin/")))
    assert "1 comment referred to safeguarding: read now" in first
    assert "speak of danger" not in text(read(signed_in(editor).get("/admin/")))

    with django_capture_on_commit_callbacks(execute=True):
        assert send_safeguarding_reminders(now=timezone.now()) == 0
        assert send_safeguarding_reminders(now=timezone.now() + timedelta(hours=5)) == 1

    assert [message.to for message in mail.outbox] == [[moderator.email]] * 2
    assert DANGER not in mail.outbox[-1].body
    respond.acknowledge(comment=held, by=moderator)
    assert send_safeguarding_reminders(now=timezone.now() + timedelta(hours=5)) == 0
    assert "speak of danger" not in text(read(signed_in(moderator).get("/admin/")))


def test_what_the_safeguarding_team_holds_cannot_be_taken_back(client: Client) -> None:
    held = a_comment(DANGER, contact="child@example.org")

    client.post(f"{held.get_own_url()}take-back/", **HERE)

    held.refresh_from_db()
    assert (held.state, held.words, held.contact) == (CommentState.REFERRED, DANGER, "")


def test_what_was_taken_back_meanwhile_is_erased_once_the_team_is_done(client: Client, moderator: User) -> None:
    held = a_comment(DANGER)

    client.post(f"{held.get_own_url()}take-back/", **HERE)
    assert "You took this comment back" in client.get(held.get_own_url()).content.decode()
    signed_in(moderator).post(f"/admin/comment/{held.pk}/release/")

    held.refresh_from_db()
    assert (held.state, held.words) == (CommentState.WITHDRAWN, "")


def test_an_editor_passes_one_on_and_the_team_gives_it_back(editor: User, moderator: User) -> None:
    held = a_comment()

    sent = signed_in(editor).post(f"/admin/comment/{held.pk}/refer/", follow=True)
    assert sent.status_code == 200
    assert signed_in(editor).get(f"/admin/comment/{held.pk}/").status_code == 404
    signed_in(moderator).post(f"/admin/comment/{held.pk}/acknowledge/")
    signed_in(moderator).post(f"/admin/comment/{held.pk}/release/")

    held.refresh_from_db()
    assert held.state == CommentState.WAITING
    assert held.acknowledged_on is not None
    form = read(signed_in(editor).get(f"/admin/comment/{held.pk}/answer/"))
    assert WORDS not in text(form.select_one("[name=public_words]"))  # not one click from the public


# The editors' screens


def test_a_promise_whose_day_is_past_is_work_until_somebody_says_what_changed(editor: User, settings) -> None:
    held = answered(a_comment(), editor, act_by=TODAY + timedelta(days=7))
    screens = signed_in(editor)
    promise = "1 comment with an overdue action"

    assert f"By {held.act_by:%-d %B %Y}." in text(read(screens.get(held.get_own_url())))
    assert promise not in text(read(screens.get("/admin/")))
    settings.TODAY = TODAY + timedelta(days=8)
    assert promise in text(read(screens.get("/admin/")))
    assert f"/admin/comment/{held.pk}/" in screens.get("/admin/comment/?to_do=promised").content.decode()

    respond.record_change(comment=held, changed="It is quiet now.", changed_address="", by=editor)
    assert promise not in text(read(screens.get("/admin/")))


def test_the_list_opens_with_what_waits_however_much_was_answered(editor: User) -> None:
    done = answered(a_comment(), editor)
    first, second = a_comment("Too loud."), a_comment("Too cold.")
    Comment.objects.filter(pk=second.pk).update(due_on=first.due_on - timedelta(days=1))

    listed = read(signed_in(editor).get("/admin/comment/")).select("td.title a")

    assert [link["href"] for link in listed if "/comment/" in link["href"]] == [
        f"/admin/comment/{each.pk}/" for each in (second, first, done)
    ]


def test_an_editor_answers_from_the_work_list(client: Client, editor: User) -> None:
    held = a_comment()
    screens = signed_in(editor)

    listed = screens.get("/admin/comment/?to_do=waiting").content.decode()
    assert f"/admin/comment/{held.pk}/" in listed
    form = screens.get(f"/admin/comment/{held.pk}/answer/").content.decode()
    assert WORDS in form
    answer = {"public_words": "Nobody was there.", "response": "Sorry.", "action": "We will ask."}
    refused = screens.post(f"/admin/comment/{held.pk}/answer/", answer | {"response": "Ask ann@example.org"})
    assert "Remove an email address from the response." in refused.content.decode()
    done = screens.post(f"/admin/comment/{held.pk}/answer/", answer, follow=True)

    assert "The comment and response have been published." in done.content.decode()
    assert "We will ask." in client.get(COMMENTS).content.decode()


def test_of_two_who_answer_at_once_the_second_reads_the_first(editor: User, moderator: User) -> None:
    where = f"/admin/comment/{a_comment().pk}/answer/"
    answer = {"public_words": "Nobody was there.", "response": "Sorry.", "action": "We will ask."}
    both = [(signed_in(who), form_of(signed_in(who), where) | answer) for who in (editor, moderator)]
    (first, said), (second, other) = both

    first.post(where, said)
    shown = second.post(where, other | {"response": "Thank you."})

    assert Comment.objects.get().response == "Sorry."
    assert "The saved value is now “Sorry.”." in shown.content.decode()


def test_nothing_is_promised_for_a_day_that_is_over(editor: User) -> None:
    where = f"/admin/comment/{a_comment().pk}/answer/"
    answer = {"public_words": "Nobody was there.", "response": "Sorry.", "action": "We will ask."}

    refused = signed_in(editor).post(where, answer | {"act_by": "2020-01-01"})

    assert "Enter today’s date or a future date." in refused.content.decode()


def test_one_comment_is_given_to_somebody_who_may_answer(editor: User, moderator: User) -> None:
    held = a_comment()

    signed_in(editor).post(f"/admin/comment/{held.pk}/assign/", {"owner": moderator.pk})

    held.refresh_from_db()
    assert held.owner == moderator


@pytest.mark.parametrize("address", ["https://elsewhere.example/", "//elsewhere.example/", "/\\elsewhere.example/"])
def test_what_changed_is_seen_on_a_page_of_ours(editor: User, address: str) -> None:
    held = answered(a_comment(), editor)

    sent = {"changed": "It is right.", "changed_address": address}
    response = signed_in(editor).post(f"/admin/comment/{held.pk}/change/", sent)

    assert "Enter the path of a page on this site" in response.content.decode()


def test_what_is_past_its_day_is_on_the_first_page_of_the_admin(editor: User) -> None:
    held = a_comment()
    Comment.objects.filter(pk=held.pk).update(due_on=TODAY - timedelta(days=1))

    said = re.sub(r"\s+", " ", signed_in(editor).get("/admin/").content.decode())

    assert "1 comment awaiting a response" in said
    assert "1 comment overdue for a response" in said


@pytest.mark.parametrize("state", [state for state in CommentState if state != CommentState.WAITING])
def test_what_is_done_cannot_be_passed_to_somebody(state: CommentState) -> None:
    held = a_comment()
    held.state = state

    assert respond.validate_action(comment=held, act="assign")


def test_a_finished_comment_leads_nowhere_but_to_its_page(editor: User) -> None:
    held = a_comment()
    submit.withdraw(comment=held)

    response = signed_in(editor).get(f"/admin/comment/{held.pk}/answer/", follow=True)

    assert "status is: withdrawn." in response.content.decode()


def test_every_state_is_reached_and_every_act_is_possible_somewhere() -> None:
    from localoffer.feedback.admin.comments import ACTIONS

    assert set(respond.ACTIONS_BY_STATE) == set(CommentState)
    assert {act for acts in respond.ACTIONS_BY_STATE.values() for act in acts} == set(ACTIONS)

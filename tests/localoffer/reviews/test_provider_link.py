"""A link in an e-mail: no account, one press, good once, gone after its last day, and opening it does nothing."""

import re
from datetime import timedelta
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.conf import settings as site
from django.core import mail
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from localoffer.models import (
    AccessFact,
    Flag,
    Organization,
    Patch,
    ReviewLink,
    ReviewRequest,
    ReviewSettings,
    SafeguardingAlert,
    Service,
    ServiceAtLocation,
)
from localoffer.reviews.actions.request import send_review_requests
from localoffer.reviews.tokens import LINK_LIFETIME_DAYS, make_token
from tests.localoffer.support.council import TODAY, access_term

OURS = {"HTTP_ORIGIN": "http://testserver"}


@pytest.fixture
def pool(council: None) -> Organization:
    """An organisation with two listings that are overdue, which is asked about them by e-mail."""
    found = Organization.objects.create(name="Quill Leisure", email="hello@quill.example")
    Service.objects.filter(name__in=["Saturday swimming", "Swimming teachers"]).update(
        organization=found, checked_on=TODAY - timedelta(days=400)
    )
    Service.objects.exclude(organization=found).update(checked_on=TODAY)
    ReviewSettings.objects.create(is_on=True, reply_to="offer@council.example")
    send_review_requests(today=TODAY)
    return found


def address() -> str:
    """The path of the link in the last e-mail."""
    found = re.search(rf"{site.SITE_URL}(/local-offer/still-right/\S+/)", str(mail.outbox[-1].body))
    assert found is not None
    return found[1]


def words(client: Client, status: int = 200) -> str:
    response = client.get(address())
    assert response.status_code == status
    return " ".join(BeautifulSoup(response.content, "html.parser").get_text(" ").split())


def everything(client: Client) -> dict[str, str]:
    """What the button sends that says that all on the page is right."""
    page = BeautifulSoup(client.get(address()).content, "html.parser")
    return {str(each["name"]): str(each["value"]) for each in page.select("#everything, input[name=opened]")}


def key(name: str) -> str:
    return Service.objects.get(name=name).pk.hex


def test_one_e_mail_an_organisation_names_all_its_listings_and_holds_one_link(pool: Organization) -> None:
    (message,) = mail.outbox

    assert message.to == ["hello@quill.example"]
    assert message.reply_to == ["offer@council.example"]
    assert "Saturday swimming" in message.body
    assert "Swimming teachers" in message.body
    assert str(message.body).count("/still-right/") == 1
    assert "do not need an account or password" in message.body


def test_opening_the_link_answers_nothing_however_often_a_mail_scanner_does(client: Client, pool: Organization) -> None:
    for ask_for in (client.get, client.head):
        assert ask_for(address()).status_code == 200
        assert ask_for(address() + "send/").status_code == 405

    assert not ReviewLink.objects.exclude(used_at=None).exists()
    assert not Service.objects.filter(organization=pool, checked_on=TODAY).exists()


@pytest.mark.slow
def test_a_link_for_many_listings_asks_the_database_no_more_than_one_for_two(
    client: Client, pool: Organization, django_assert_max_num_queries: Any
) -> None:
    hall = Service.objects.get(name="Saturday swimming").places.get().location
    words(client)
    with CaptureQueriesContext(connection) as for_two:
        words(client)
    for number in range(5):
        more = Service.objects.create(name=f"Club {number}", organization=pool)
        ServiceAtLocation.objects.create(service=more, location=hall)
        ReviewRequest.objects.get().listings.add(more)

    with django_assert_max_num_queries(len(for_two)):
        assert "Club 4" in words(client)


def test_whom_to_ring_in_danger_stands_before_the_first_box(client: Client, pool: Organization) -> None:
    said = client.get(address()).content.decode()

    assert said.index('href="tel:999"') < said.index('href="tel:08001111"') < said.index("/send/")


def test_one_press_says_that_all_is_right_and_families_read_who_said_so(client: Client, pool: Organization) -> None:
    response = client.post(address() + "send/", everything(client) | {"role": "Manager"}, **OURS)

    assert response.headers["Location"] == address()
    assert "Thank you" in words(client)
    for service in pool.services.all():
        said = service.confirmations.first()
        assert said is not None
        assert (said.by, said.role, said.way, said.on) == ("provider", "Manager", "link", TODAY)
    assert ReviewRequest.objects.get().closed_on == TODAY


def test_a_role_is_chosen_and_never_typed_since_families_read_it_at_once(client: Client, pool: Organization) -> None:
    client.post(address() + "send/", everything(client) | {"role": "Jane Smith, call 07700 900000"}, **OURS)

    assert {service.confirmations.first().role for service in pool.services.all()} == {""}


def test_a_link_works_once(client: Client, pool: Organization) -> None:
    right = {f"answer-{key('Saturday swimming')}": "right"}
    client.post(address() + "send/", right, **OURS)
    before = Service.objects.get(name="Swimming teachers").checked_on

    again = client.post(address() + "send/", {"everything": "right"}, **OURS)

    assert again.status_code == 200
    assert Service.objects.get(name="Swimming teachers").checked_on == before
    assert "still wait for an answer" in words(client)


@pytest.mark.slow
@pytest.mark.parametrize("pressed", [{"everything": "right"}, {"answer": "changed"}])
def test_who_presses_once_all_was_answered_in_another_way_is_thanked(
    client: Client, pool: Organization, pressed: dict[str, str]
) -> None:
    ReviewRequest.objects.get().listings.update(checked_on=TODAY)

    response = client.post(address() + "send/", pressed, **OURS)

    assert response.status_code == 200
    assert "Thank you" in response.content.decode()


@pytest.mark.slow
@pytest.mark.parametrize("answered", [["Saturday swimming"], ["Saturday swimming", "Swimming teachers"]])
def test_we_hear_what_has_changed_though_somebody_else_answered_since_the_page_was_opened(
    client: Client, pool: Organization, answered: list[str]
) -> None:
    Service.objects.filter(name__in=answered).update(checked_on=TODAY)
    name = key("Saturday swimming")

    client.post(address() + "send/", {f"answer-{name}": "changed", f"words-{name}": "It is on Tuesdays."}, **OURS)

    assert [(each.service.name, each.words) for each in Flag.objects.all()] == [
        ("Saturday swimming", "It is on Tuesdays.")
    ]


def test_the_next_e_mail_asks_only_about_what_is_left(client: Client, pool: Organization) -> None:
    client.post(address() + "send/", {f"answer-{key('Saturday swimming')}": "right"}, **OURS)

    send_review_requests(today=TODAY + timedelta(days=14))

    assert len(mail.outbox) == 2
    assert "Swimming teachers" in mail.outbox[-1].body
    assert "Saturday swimming" not in mail.outbox[-1].body


@pytest.mark.slow
def test_who_handed_a_listing_over_cannot_say_any_more_that_it_is_right(client: Client, pool: Organization) -> None:
    swimming = Service.objects.get(name="Saturday swimming")
    swimming.organization = Organization.objects.create(name="New hands")
    swimming.save()

    assert "Saturday swimming" not in words(client)
    client.post(address() + "send/", everything(client) | {"role": "Manager"}, **OURS)

    confirmed = Service.objects.filter(confirmations__way="link")
    assert [each.name for each in confirmed] == ["Swimming teachers"]


def test_a_reminder_goes_to_the_address_that_an_editor_put_right(pool: Organization) -> None:
    ReviewSettings.objects.update(pauses_in_holidays=False)
    pool.email = "new-manager@quill.example"
    pool.save()
    send_review_requests(today=TODAY + timedelta(days=14))
    assert mail.outbox[-1].to == ["new-manager@quill.example"]

    pool.email = ""
    pool.save()
    send_review_requests(today=TODAY + timedelta(days=28))
    assert len(mail.outbox) == 2
    assert ReviewRequest.objects.get().call_reason == "no_address"


def test_a_link_ends_when_an_editor_puts_the_address_right_to_which_it_went(client: Client, pool: Organization) -> None:
    old = address()
    pool.email = "new-manager@quill.example"
    pool.save()

    assert "does not work any more" in words(client, 410)
    assert client.post(old + "send/", {"everything": "right"}, **OURS).status_code == 410

    ReviewSettings.objects.update(pauses_in_holidays=False)
    send_review_requests(today=TODAY + timedelta(days=14))
    assert client.get(old).status_code == 410
    assert "Saturday swimming" in words(client)


def test_nobody_confirms_what_was_changed_since_they_read_it(client: Client, pool: Organization) -> None:
    before = everything(client)
    swimming = Service.objects.get(name="Saturday swimming")
    swimming.fees = "£50"
    swimming.save()

    said = client.post(address() + "send/", before, **OURS).content.decode()
    assert "Saturday swimming changed after you opened this page" in said
    assert "£50" in said
    assert not ReviewLink.objects.exclude(used_at=None).exists()

    client.post(address() + "send/", everything(client), **OURS)
    assert ReviewLink.objects.exclude(used_at=None).exists()


@pytest.mark.slow
def test_what_came_due_since_the_page_was_opened_is_not_confirmed_by_it(client: Client, pool: Organization) -> None:
    sent = everything(client)
    later = Service.objects.create(name="Later club", organization=pool)
    request = ReviewRequest.objects.get()
    request.listings.add(later)

    client.post(address() + "send/", sent, **OURS)

    assert list(request.unanswered()) == [later]


@pytest.mark.slow
def test_what_a_provider_sent_us_a_change_of_is_asked_about_once_we_have_decided(
    client: Client, pool: Organization
) -> None:
    swimming, teachers = (Service.objects.get(name=name) for name in ("Saturday swimming", "Swimming teachers"))
    sent = Patch.objects.create(service=swimming, sent_at=timezone.now())

    assert "Saturday swimming" not in words(client)
    client.post(address() + "send/", everything(client), **OURS)
    assert list(Service.objects.filter(confirmations__way="link")) == [teachers]

    send_review_requests(today=TODAY)
    assert not ReviewRequest.objects.open().exists()
    Patch.objects.filter(pk=sent.pk).update(closed_at=timezone.now())
    send_review_requests(today=TODAY)
    assert list(ReviewRequest.objects.open().get().unanswered()) == [swimming]


def test_a_link_ends_after_its_last_day(client: Client, pool: Organization, settings) -> None:
    settings.TODAY = TODAY + timedelta(days=LINK_LIFETIME_DAYS)
    assert client.get(address()).status_code == 200
    settings.TODAY += timedelta(days=1)

    assert "does not work any more" in words(client, 410)
    assert client.post(address() + "send/", {"everything": "right"}, **OURS).status_code == 410


def test_a_link_that_we_did_not_sign_is_none(client: Client, pool: Organization) -> None:
    link = ReviewLink.objects.get()
    number, signature = make_token(link).split(".")

    for token in (number, f"{number}.{signature[:-1]}x", f"{'0' * 32}.{signature}", "no"):
        assert client.get(f"/local-offer/still-right/{token}/").status_code == 410


def test_an_answer_comes_from_our_own_page_only(client: Client, pool: Organization) -> None:
    response = client.post(address() + "send/", {"everything": "right"}, HTTP_ORIGIN="https://evil.example")

    assert response.status_code == 403
    assert not Service.objects.filter(organization=pool, checked_on=TODAY).exists()


def test_what_has_changed_flags_the_listing_and_confirms_nothing(client: Client, pool: Organization) -> None:
    name = key("Saturday swimming")
    sent = {f"answer-{name}": "changed", f"words-{name}": "It is on Sunday now."}

    client.post(address() + "send/", sent, **OURS)

    swimming = Service.objects.get(name="Saturday swimming")
    assert swimming.flagged_on == TODAY
    assert swimming.checked_on == TODAY - timedelta(days=400)
    flag = Flag.objects.get()
    assert (flag.reason, flag.words) == ("changed", "It is on Sunday now.")
    page = client.get(swimming.get_absolute_url()).content.decode()
    assert "something here may be wrong" in page
    assert "It is on Sunday now." not in page  # nobody approved it


def test_a_form_that_is_not_right_loses_nothing(client: Client, pool: Organization) -> None:
    name = key("Saturday swimming")

    empty = client.post(address() + "send/", {"role": "Manager"}, **OURS).content.decode()
    wordless = client.post(address() + "send/", {f"answer-{name}": "changed"}, **OURS).content.decode()
    both = everything(client) | {f"answer-{name}": "changed", f"words-{name}": "It is on Sunday now."}
    contradictory = client.post(address() + "send/", both, **OURS).content.decode()

    assert "Choose an answer" in empty
    assert BeautifulSoup(empty, "html.parser").select_one('option[selected][value="Manager"]') is not None
    assert "Say what has changed about Saturday swimming" in wordless
    assert "You also told us that something has changed" in contradictory
    assert "It is on Sunday now." in contradictory
    assert not ReviewLink.objects.exclude(used_at=None).exists()


@pytest.mark.slow
def test_getting_in_is_confirmed_only_where_the_provider_says_so(client: Client, pool: Organization) -> None:
    swimming = Service.objects.get(name="Saturday swimming")
    fact = AccessFact.objects.create(location=swimming.places.get().location, point=access_term("hoist"), answer="yes")

    assert "Hoist: yes" in words(client)
    client.post(address() + "send/", {f"answer-{swimming.pk.hex}": "right"}, **OURS)
    fact.refresh_from_db()
    assert fact.checked_on is None

    ReviewLink.objects.update(used_at=None)
    Service.objects.filter(pk=swimming.pk).update(checked_on=TODAY - timedelta(days=400))
    client.post(address() + "send/", everything(client) | {f"access-{swimming.pk.hex}": "yes"}, **OURS)
    fact.refresh_from_db()
    assert fact.checked_on == TODAY


def test_the_page_is_kept_out_of_search_engines_and_caches(client: Client, pool: Organization) -> None:
    response = client.get(address())

    assert 'content="noindex"' in response.content.decode()
    assert "no-store" in response.headers["Cache-Control"]


def test_a_reply_that_suggests_danger_shows_the_contacts_and_raises_an_alert(
    client: Client, pool: Organization
) -> None:
    key = Service.objects.get(name="Saturday swimming").pk.hex
    text = "i keep thinking about the top of the multi storey car park"
    target = BeautifulSoup(client.get(address()).content, "html.parser").select_one("main form")["action"]

    invalid = client.post(target, {f"words-{key}": text}, **OURS)
    valid = client.post(target, {f"words-{key}": text, f"answer-{key}": "changed"}, follow=True, **OURS)

    assert all(BeautifulSoup(each.content, "html.parser").select(".urgent") for each in (invalid, valid))
    assert SafeguardingAlert.objects.get().text == text

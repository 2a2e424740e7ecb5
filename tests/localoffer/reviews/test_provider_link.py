"""Replying to a review email through its single-use link."""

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
from django.urls import reverse
from django.utils import timezone

from localoffer.models import (
    AccessFact,
    ChangeRule,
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
from tests.accounts import signed_in
from tests.form_messages import EMERGENCY, TO_READ_TODAY
from tests.localoffer.support.council import TODAY, access_term
from tests.wording import NO_LONGER_MANAGES

pytestmark = pytest.mark.usefixtures("send_email_without_a_commit")

SAME_ORIGIN = {"HTTP_ORIGIN": "http://testserver"}


@pytest.fixture
def pool(council: None) -> Organization:
    """An organisation that has been emailed about two overdue listings."""
    result = Organization.objects.create(name="Quill Leisure", email="hello@quill.example")
    Service.objects.filter(name__in=["Saturday swimming", "Swimming teachers"]).update(
        organization=result, checked_on=TODAY - timedelta(days=400)
    )
    Service.objects.exclude(organization=result).update(checked_on=TODAY)
    ReviewSettings.objects.create(is_on=True, reply_to="offer@council.example")
    send_review_requests(today=TODAY)
    return result


def get_link_path() -> str:
    """Return the path of the link in the last email."""
    result = re.search(rf"{site.SITE_URL}(/local-offer/confirm-listings/\S+/)", str(mail.outbox[-1].body))
    assert result is not None
    return result[1]


def get_page_text(client: Client, status: int = 200) -> str:
    response = client.get(get_link_path())
    assert response.status_code == status
    return " ".join(BeautifulSoup(response.content, "html.parser").get_text(" ").split())


def get_confirm_all_data(client: Client) -> dict[str, str]:
    """Return the POST data of the confirm-all button."""
    page = BeautifulSoup(client.get(get_link_path()).content, "html.parser")
    return {str(item["name"]): str(item["value"]) for item in page.select("#everything, input[name=opened]")}


def key(name: str) -> str:
    return Service.objects.get(name=name).pk.hex


def test_organisation_gets_one_email_with_one_link(pool: Organization) -> None:
    (message,) = mail.outbox

    assert message.to == ["hello@quill.example"]
    assert message.reply_to == ["offer@council.example"]
    assert "Saturday swimming" in message.body
    assert "Swimming teachers" in message.body
    assert str(message.body).count("/confirm-listings/") == 1
    assert "do not need an account or password" in message.body


def test_get_and_head_do_not_use_the_link(client: Client, pool: Organization) -> None:
    for ask_for in (client.get, client.head):
        assert ask_for(get_link_path()).status_code == 200
        assert ask_for(get_link_path() + "send/").status_code == 405

    assert not ReviewLink.objects.exclude(used_at=None).exists()
    assert not Service.objects.filter(organization=pool, checked_on=TODAY).exists()


def test_query_count_is_constant(client: Client, pool: Organization, django_assert_max_num_queries: Any) -> None:
    hall = Service.objects.get(name="Saturday swimming").places.get().location
    get_page_text(client)
    with CaptureQueriesContext(connection) as for_two:
        get_page_text(client)
    budget = len(for_two)
    for number in range(5):
        more = Service.objects.create(name=f"Club {number}", organization=pool)
        ServiceAtLocation.objects.create(service=more, location=hall)
        ReviewRequest.objects.get().listings.add(more)
    get_page_text(client)  # caches the menus again

    with django_assert_max_num_queries(budget):
        assert "Club 4" in get_page_text(client)


def test_crisis_numbers_follow_the_form(client: Client, pool: Organization) -> None:
    content = client.get(get_link_path()).content.decode()

    assert content.index("/send/") < content.index('href="tel:999"') < content.index('href="tel:08001111"')


def test_confirm_all_confirms_every_listing(client: Client, pool: Organization) -> None:
    response = client.post(get_link_path() + "send/", get_confirm_all_data(client) | {"role": "Manager"}, **SAME_ORIGIN)

    assert response.headers["Location"] == get_link_path()
    assert "Thank you" in get_page_text(client)
    for service in pool.services.all():
        confirmation = service.confirmations.first()
        assert confirmation is not None
        assert (confirmation.by, confirmation.role, confirmation.way, confirmation.on) == (
            "provider",
            "Manager",
            "link",
            TODAY,
        )
    assert ReviewRequest.objects.get().closed_on == TODAY


def test_free_text_role_is_ignored(client: Client, pool: Organization) -> None:
    client.post(
        get_link_path() + "send/",
        get_confirm_all_data(client) | {"role": "Jane Smith, call 07700 900000"},
        **SAME_ORIGIN,
    )

    assert {service.confirmations.first().role for service in pool.services.all()} == {""}


def test_a_link_works_once(client: Client, pool: Organization) -> None:
    right = {f"answer-{key('Saturday swimming')}": "right"}
    client.post(get_link_path() + "send/", right, **SAME_ORIGIN)
    before = Service.objects.get(name="Swimming teachers").checked_on

    again = client.post(get_link_path() + "send/", {"everything": "right"}, **SAME_ORIGIN)

    assert again.status_code == 200
    assert Service.objects.get(name="Swimming teachers").checked_on == before
    assert "still need checking" in get_page_text(client)


@pytest.mark.parametrize("pressed", [{"everything": "right"}, {"answer": "changed"}])
def test_reply_to_an_answered_request_is_thanked(client: Client, pool: Organization, pressed: dict[str, str]) -> None:
    ReviewRequest.objects.get().listings.update(checked_on=TODAY)

    response = client.post(get_link_path() + "send/", pressed, **SAME_ORIGIN)

    assert response.status_code == 200
    assert "Thank you" in response.content.decode()


@pytest.mark.parametrize("answered", [["Saturday swimming"], ["Saturday swimming", "Swimming teachers"]])
def test_reported_change_is_recorded_even_if_already_answered(
    client: Client, pool: Organization, answered: list[str]
) -> None:
    Service.objects.filter(name__in=answered).update(checked_on=TODAY)
    name = key("Saturday swimming")

    client.post(
        get_link_path() + "send/", {f"answer-{name}": "changed", f"words-{name}": "It is on Tuesdays."}, **SAME_ORIGIN
    )

    assert [(item.service.name, item.words) for item in Flag.objects.all()] == [
        ("Saturday swimming", "It is on Tuesdays.")
    ]


def test_reminder_lists_only_unanswered_listings(client: Client, pool: Organization) -> None:
    client.post(get_link_path() + "send/", {f"answer-{key('Saturday swimming')}": "right"}, **SAME_ORIGIN)

    send_review_requests(today=TODAY + timedelta(days=14))

    assert len(mail.outbox) == 2
    assert "Swimming teachers" in mail.outbox[-1].body
    assert "Saturday swimming" not in mail.outbox[-1].body


def test_previous_owner_cannot_confirm_a_transferred_listing(client: Client, pool: Organization) -> None:
    swimming = Service.objects.get(name="Saturday swimming")
    swimming.organization = Organization.objects.create(name="New hands")
    swimming.save()

    assert "Saturday swimming" not in get_page_text(client)
    client.post(get_link_path() + "send/", get_confirm_all_data(client) | {"role": "Manager"}, **SAME_ORIGIN)

    confirmed = Service.objects.filter(confirmations__way="link")
    assert [item.name for item in confirmed] == ["Swimming teachers"]


def test_reminder_goes_to_the_current_address(pool: Organization) -> None:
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


def test_changing_the_address_revokes_the_link(client: Client, pool: Organization) -> None:
    old = get_link_path()
    pool.email = "new-manager@quill.example"
    pool.save()

    assert "no longer works" in get_page_text(client, 410)
    assert client.post(old + "send/", {"everything": "right"}, **SAME_ORIGIN).status_code == 410

    ReviewSettings.objects.update(pauses_in_holidays=False)
    send_review_requests(today=TODAY + timedelta(days=14))
    assert client.get(old).status_code == 410
    assert "Saturday swimming" in get_page_text(client)


def test_confirmation_is_rejected_if_the_listing_changed(client: Client, pool: Organization) -> None:
    before = get_confirm_all_data(client)
    swimming = Service.objects.get(name="Saturday swimming")
    swimming.fees = "£50"
    swimming.save()

    content = client.post(get_link_path() + "send/", before, **SAME_ORIGIN).content.decode()
    assert "Saturday swimming changed after you opened this page" in content
    assert "£50" in content
    assert not ReviewLink.objects.exclude(used_at=None).exists()

    client.post(get_link_path() + "send/", get_confirm_all_data(client), **SAME_ORIGIN)
    assert ReviewLink.objects.exclude(used_at=None).exists()


def test_confirm_all_skips_listings_added_since_page_load(client: Client, pool: Organization) -> None:
    sent = get_confirm_all_data(client)
    later = Service.objects.create(name="Later club", organization=pool)
    request = ReviewRequest.objects.get()
    request.listings.add(later)

    client.post(get_link_path() + "send/", sent, **SAME_ORIGIN)

    assert list(request.unanswered()) == [later]


def test_listing_with_a_pending_change_is_reviewed_after_the_decision(client: Client, pool: Organization) -> None:
    swimming, teachers = (Service.objects.get(name=name) for name in ("Saturday swimming", "Swimming teachers"))
    sent = Patch.objects.create(service=swimming, sent_at=timezone.now())

    assert "Saturday swimming" not in get_page_text(client)
    client.post(get_link_path() + "send/", get_confirm_all_data(client), **SAME_ORIGIN)
    assert list(Service.objects.filter(confirmations__way="link")) == [teachers]

    send_review_requests(today=TODAY)
    assert not ReviewRequest.objects.open().exists()
    Patch.objects.filter(pk=sent.pk).update(closed_at=timezone.now())
    send_review_requests(today=TODAY)
    assert list(ReviewRequest.objects.open().get().unanswered()) == [swimming]


def test_link_expires(client: Client, pool: Organization, settings) -> None:
    settings.TODAY = TODAY + timedelta(days=LINK_LIFETIME_DAYS)
    assert client.get(get_link_path()).status_code == 200
    settings.TODAY += timedelta(days=1)

    assert "no longer works" in get_page_text(client, 410)
    assert client.post(get_link_path() + "send/", {"everything": "right"}, **SAME_ORIGIN).status_code == 410


def test_forged_link_is_rejected(client: Client, pool: Organization) -> None:
    link = ReviewLink.objects.get()
    number, signature = make_token(link).split(".")

    for token in (number, f"{number}.{signature[:-1]}x", f"{'0' * 32}.{signature}", "no"):
        assert client.get(f"/local-offer/confirm-listings/{token}/").status_code == 410


def test_cross_origin_post_is_rejected(client: Client, pool: Organization) -> None:
    response = client.post(get_link_path() + "send/", {"everything": "right"}, HTTP_ORIGIN="https://evil.example")

    assert response.status_code == 403
    assert not Service.objects.filter(organization=pool, checked_on=TODAY).exists()


def test_reported_change_flags_the_listing_without_confirming(client: Client, pool: Organization) -> None:
    name = key("Saturday swimming")
    sent = {f"answer-{name}": "changed", f"words-{name}": "It is on Sunday now."}

    client.post(get_link_path() + "send/", sent, **SAME_ORIGIN)

    swimming = Service.objects.get(name="Saturday swimming")
    assert swimming.flagged_on == TODAY
    assert swimming.checked_on == TODAY - timedelta(days=400)
    flag = Flag.objects.get()
    assert (flag.reason, flag.words) == ("changed", "It is on Sunday now.")
    page = client.get(swimming.get_absolute_url()).content.decode()
    assert "something here may be wrong" in page
    assert "It is on Sunday now." not in page  # not moderated


def test_invalid_form_preserves_input(client: Client, pool: Organization) -> None:
    name = key("Saturday swimming")

    empty = client.post(get_link_path() + "send/", {"role": "Manager"}, **SAME_ORIGIN).content.decode()
    wordless = client.post(get_link_path() + "send/", {f"answer-{name}": "changed"}, **SAME_ORIGIN).content.decode()
    both = get_confirm_all_data(client) | {f"answer-{name}": "changed", f"words-{name}": "It is on Sunday now."}
    contradictory = client.post(get_link_path() + "send/", both, **SAME_ORIGIN).content.decode()

    assert "Choose an answer" in empty
    assert BeautifulSoup(empty, "html.parser").select_one('option[selected][value="Manager"]') is not None
    assert "Say what has changed about Saturday swimming" in wordless
    assert "You also told us that something has changed" in contradictory
    assert "It is on Sunday now." in contradictory
    assert not ReviewLink.objects.exclude(used_at=None).exists()


def test_accessibility_is_confirmed_only_when_ticked(client: Client, pool: Organization) -> None:
    swimming = Service.objects.get(name="Saturday swimming")
    fact = AccessFact.objects.create(location=swimming.places.get().location, point=access_term("hoist"), answer="yes")

    assert "Hoist: yes" in get_page_text(client)
    client.post(get_link_path() + "send/", {f"answer-{swimming.pk.hex}": "right"}, **SAME_ORIGIN)
    fact.refresh_from_db()
    assert fact.checked_on is None

    ReviewLink.objects.update(used_at=None)
    Service.objects.filter(pk=swimming.pk).update(checked_on=TODAY - timedelta(days=400))
    client.post(
        get_link_path() + "send/", get_confirm_all_data(client) | {f"access-{swimming.pk.hex}": "yes"}, **SAME_ORIGIN
    )
    fact.refresh_from_db()
    assert fact.checked_on == TODAY


def test_page_is_not_indexed_or_cached(client: Client, pool: Organization) -> None:
    response = client.get(get_link_path())

    assert 'content="noindex"' in response.content.decode()
    assert "no-store" in response.headers["Cache-Control"]


@pytest.mark.parametrize(("text", "help_selector"), [(EMERGENCY, ".urgent"), *TO_READ_TODAY])
def test_a_flagged_reply_shows_help_and_raises_an_alert(
    client: Client, pool: Organization, text: str, help_selector: str
) -> None:
    key = Service.objects.get(name="Saturday swimming").pk.hex
    target = BeautifulSoup(client.get(get_link_path()).content, "html.parser").select_one("main form")["action"]

    invalid = client.post(target, {f"words-{key}": text}, **SAME_ORIGIN)
    valid = client.post(target, {f"words-{key}": text, f"answer-{key}": "changed"}, follow=True, **SAME_ORIGIN)

    assert all(BeautifulSoup(item.content, "html.parser").select(help_selector) for item in (invalid, valid))
    assert SafeguardingAlert.objects.get().text == text


def test_access_answers_go_to_a_moderator_and_the_listings_are_confirmed(client: Client, pool: Organization) -> None:
    ChangeRule.objects.update_or_create(code="access", defaults={"at_once": True})
    page = BeautifulSoup(client.get(get_link_path()).content, "html.parser")
    question = page.select("input[type=radio][name^=access-]")[0]["name"]
    data = get_confirm_all_data(client) | {question: "partly"}

    client.post(f"{get_link_path()}send/", data, **SAME_ORIGIN)
    client.post(f"{get_link_path()}send/", data, **SAME_ORIGIN)

    patch = Patch.objects.get()
    assert list(patch.rows.values_list("key", "state")) == [(question, "waiting")]
    assert set(Service.objects.filter(organization=pool).values_list("checked_on", flat=True)) == {TODAY}
    review = signed_in("Moderator").get(reverse("changes:detail", args=[patch.pk])).text
    assert "From the recipient of a review email" in review
    assert NO_LONGER_MANAGES not in review

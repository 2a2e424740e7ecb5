"""Provider sign-in, quick updates, change requests, claims and versions."""

import re
from datetime import date, datetime, time, timedelta
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.core import mail
from django.core.exceptions import ValidationError
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from cms.models import User
from localoffer import listing_fields, urls
from localoffer.exceptions import ActionError
from localoffer.listings.actions.restore import list_revisions, preview, restore, version_at
from localoffer.listings.actions.suspend import suspend
from localoffer.listings.presenters.listing import present_listing
from localoffer.listings.questionnaire import OUTPOST_QUESTIONS
from localoffer.models import (
    AccessFact,
    ChangeRule,
    CheckedBy,
    Claim,
    Contact,
    CostOption,
    Kind,
    Location,
    LocationType,
    OfferSettings,
    Organization,
    Patch,
    PatchRow,
    Phone,
    Provider,
    ProviderAccess,
    RowState,
    Schedule,
    Service,
    ServiceAtLocation,
    SignInLink,
    Status,
    VenueQuestion,
    Way,
)
from localoffer.providers import auth, editable_fields, quick_updates
from localoffer.providers.actions import changes, claims
from localoffer.providers.actions.changes import RowDecision
from localoffer.providers.actions.trust import is_trusted
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.schedules.occurrences import SchoolCalendar
from search.models import KnownPlace
from signpost import settable_clock as date_utils
from tests.accounts import signed_in as role
from tests.errors import raises_code
from tests.localoffer.listings.support import fetch_text, get_public_urls
from tests.localoffer.providers.support import (
    SAME_ORIGIN,
    form_of,
    get_pending_rows,
    review_changes,
    send,
    sign_in_as,
    submit_changes,
    submit_form_page,
    url_for,
)
from tests.localoffer.support.council import TODAY, access_term, page, text
from tests.localoffer.support.editors import form_of as admin_form
from tests.localoffer.support.oruk_feed import FEED, get
from tests.wording import NO_LONGER_MANAGES

pytestmark = pytest.mark.usefixtures("council")
CONSENT: dict[str, Any] = {"is_personal": True, "agreed_on": date(2026, 1, 5), "agreed_with": "They, to Jo"}


# Signing in


def get_emailed_link() -> str:
    result = re.search(r"/local-offer/providers/sign-in/\S+/", str(mail.outbox[-1].body))
    assert result is not None
    return result[0]


def test_link_signs_in_once_and_only_on_post(
    client: Client, provider: Provider, django_capture_on_commit_callbacks: Any
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        send(client, url_for("provider-sign-in"), email=" Pat@Quill.example ")
    url = get_emailed_link()

    for _ in range(2):  # a mail scanner opens it, perhaps twice
        assert "Sign in to manage" in text(page(Client(), url).main)
    assert SignInLink.objects.get().used_at is None

    assert send(client, url).headers["Location"] == url_for("providers")
    assert "Saturday swimming" in text(page(client, url_for("providers")).main)
    assert send(Client(), url).status_code == 410
    assert "no longer works" in text(page(Client(), url, status=410).main)


def test_expired_and_forged_links_are_rejected(client: Client, provider: Provider) -> None:
    now = timezone.now()
    old = SignInLink.objects.create(provider=provider, sent_at=now - auth.LINK_LIFETIME, expires_at=now)
    for token in (auth.make_token(old), f"{old.pk.hex}.forged", old.pk.hex):
        assert send(client, url_for("provider-link", token)).status_code == 410
        assert auth.SESSION_KEY not in client.session


def test_sign_in_hides_unknown_addresses_and_is_rate_limited(
    client: Client, provider: Provider, django_capture_on_commit_callbacks: Any
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        answers = {send(client, url_for("provider-sign-in"), email=item).headers["Location"] for item in
                   ("pat@quill.example", "nobody@quill.example")}  # fmt: skip
        for _ in range(auth.MAX_LINKS_PER_HOUR):
            send(client, url_for("provider-sign-in"), email="pat@quill.example")

    assert answers == {url_for("provider-link-sent")}
    assert {tuple(message.to) for message in mail.outbox} == {("pat@quill.example",)}
    assert len(mail.outbox) == auth.MAX_LINKS_PER_HOUR


def test_sign_in_ends_any_other_session(client: Client, provider: Provider) -> None:
    client.force_login(User.objects.create_superuser("admin@example.org", "x"))
    link = SignInLink.objects.create(
        provider=provider, sent_at=timezone.now(), expires_at=timezone.now() + auth.LINK_LIFETIME
    )

    send(client, url_for("provider-link", auth.make_token(link)))

    assert client.get(reverse("wagtailadmin_home")).status_code == 302
    send(client, url_for("provider-sign-out"))
    assert "Send me a link" in text(page(client, url_for("providers")).main)


def test_terms_must_be_accepted_first(client: Client, provider: Provider) -> None:
    provider.terms_accepted_on = None
    provider.save()
    sign_in_as(client, provider)

    assert client.get(url_for("providers")).headers["Location"] == url_for("provider-terms")
    assert "Tick the box" in send(client, url_for("provider-terms")).content.decode()
    send(client, url_for("provider-terms"), accept="yes")

    provider.refresh_from_db()
    assert provider.terms_accepted_on == TODAY


# Access control


def get_provider_urls(slug: str) -> list[str]:
    """Return every provider URL for one listing."""
    names = ("listing", "confirm", "dates", "availability", "change", "check", "preview", "discard")
    result = [url_for(f"provider-{name}", slug) for name in names]
    result += [url_for("provider-change-page", slug, code) for code, _ in editable_fields.PAGES]
    result += [url_for("provider-calendar", slug), url_for("provider-calendar-remove", slug, 1)]
    return [*result, url_for("provider-withdraw", slug, 1)]


def test_provider_urls_reject_other_providers_and_anonymous_users(
    client: Client, signed_in: Client, swimming: Service
) -> None:
    named = {
        route.name
        for route in urls.urlpatterns
        if (route.name or "").startswith("provider-") and "slug" in str(route.pattern)
    }
    other = Service.objects.get(name="Sleep clinic")
    before = str(list(Service.objects.order_by("pk").values()))
    assert len(named) == 12
    for mine, theirs in zip(get_provider_urls(swimming.slug), get_provider_urls(other.slug), strict=True):
        for url, who, status in ((theirs, signed_in, 404), (mine, Client(), 302)):
            for response in (
                who.get(url),
                send(who, url, name="Stolen", act="full", cancel="1:2026-11-28", closed="yes"),
            ):
                assert response.status_code in (status, 405), url
                if status == 302 and response.status_code == 302:
                    assert response.headers["Location"] == url_for("providers")
    assert str(list(Service.objects.order_by("pk").values())) == before
    assert not Patch.objects.exists()


def test_provider_cannot_access_the_admin(signed_in: Client, swimming: Service) -> None:
    for url in ("wagtailadmin_home", "service:index", "changes:index", "providers:index"):
        assert signed_in.get(reverse(url)).status_code == 302
    assert signed_in.get(reverse("service:edit", args=[swimming.pk])).status_code == 302


def test_ending_one_access_leaves_the_others(signed_in: Client, provider: Provider, moderator: User) -> None:
    clinic = Service.objects.get(name="Sleep clinic")
    one = ProviderAccess.objects.create(provider=provider, service=clinic, given_on=TODAY)
    shown = text(page(signed_in, url_for("providers")).main)
    assert "Saturday swimming" in shown
    assert "Sleep clinic" in shown

    claims.end_access(access=one, by=moderator)

    assert "Sleep clinic" not in text(page(signed_in, url_for("providers")).main)
    assert signed_in.get(url_for("provider-change", clinic.slug)).status_code == 404


# Quick updates


def test_date_can_be_cancelled_and_reinstated_immediately(signed_in: Client, client: Client, swimming: Service) -> None:
    first = page(signed_in, url_for("providers"))
    link = first.select_one(f'a[href="{url_for("provider-dates", swimming.slug)}"]')
    assert link is not None
    dates = page(signed_in, str(link["href"]))
    assert (
        text(dates.select_one(".govuk-breadcrumbs a")) == "Your listings"
    )  # phones show only the first and last breadcrumbs
    button = dates.select_one("button[name=cancel]")
    assert button is not None
    assert text(button) == "Cancel Saturday 28 November, 10am"

    for _ in range(2):  # a double tap
        send(signed_in, str(link["href"]), cancel=button["value"])

    assert Schedule.objects.get().except_dates == ["2026-11-28"]
    shown = text(page(client, swimming.get_absolute_url()).main)
    assert "Not on: Saturday 28 November" in shown
    again = page(signed_in, str(link["href"])).select_one("button[name=on]")
    assert text(again) == "Reinstate Saturday 28 November, 10am"
    send(signed_in, str(link["href"]), on=button["value"])
    assert Schedule.objects.get().except_dates == []
    # Both updates are queued for checking, and neither confirms the listing.
    assert Patch.objects.needing_check().count() == 2
    swimming.refresh_from_db()
    assert str(swimming.checked_on) == "2026-11-03"
    assert swimming.history.first().history_change_reason != ""


def test_cancelling_a_past_date_shows_an_error(signed_in: Client, swimming: Service) -> None:
    pressed = f"{Schedule.objects.get().pk}:2026-11-21"

    response = send(signed_in, url_for("provider-dates", swimming.slug), cancel=pressed)

    assert "That date has passed or its time has changed" in response.content.decode()
    assert not Schedule.objects.get().except_dates


def test_daily_schedule_offers_dates_next_month(signed_in: Client, swimming: Service) -> None:
    Schedule.objects.update(byday="MO,TU,WE,TH,FR")
    url = url_for("provider-dates", swimming.slug)

    later = page(signed_in, url).select_one("details")

    assert "Cancel Monday 4 January, 10am" in text(later)
    send(signed_in, url, cancel=f"{Schedule.objects.get().pk}:2027-01-04")
    assert Schedule.objects.get().except_dates == ["2027-01-04"]


def test_concurrent_cancellations_are_both_saved(
    signed_in: Client, swimming: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    dates = quick_updates.get_upcoming_dates

    def get_dates_then_cancel_another(service: Service, **when: Any) -> list[quick_updates.UpcomingDate]:
        result = dates(service, **when)
        Schedule.objects.update(except_dates=["2026-12-05"])
        return result

    monkeypatch.setattr(quick_updates, "get_upcoming_dates", get_dates_then_cancel_another)

    send(signed_in, url_for("provider-dates", swimming.slug), cancel=f"{Schedule.objects.get().pk}:2026-11-28")

    assert Schedule.objects.get().except_dates == ["2026-11-28", "2026-12-05"]


def test_price_label_does_not_repeat_the_payer() -> None:
    price = {"option": "Child or young person", "amount": "3.20", "per": "a session", "payer": "child"}

    assert editable_fields.get_field("price-1").format(price) == "Child or young person, £3.20 a session"


def test_a_provider_sees_and_renews_old_availability(signed_in: Client, swimming: Service) -> None:
    Service.objects.update(waiting_open=True, waiting_weeks=None, waiting_as_of="2025-12-01")
    url = url_for("provider-availability", swimming.slug)
    assert "availability is out of date" in text(page(signed_in, url_for("provider-listing", swimming.slug)))
    for address in (url, url_for("provider-confirm", swimming.slug)):
        assert "Spaces available (Dec 2025). This is out of date." in text(page(signed_in, address))

    send(signed_in, url, act="space", weeks="")

    assert Service.objects.get(pk=swimming.pk).availability.is_open


def test_availability_and_closure_need_no_review(signed_in: Client, client: Client, swimming: Service) -> None:
    url = url_for("provider-availability", swimming.slug)
    send(signed_in, url, act="space", weeks="")
    assert "Spaces available Updated Nov 2026" in text(page(client, swimming.get_absolute_url()).main)
    assert "You entered a wait" in send(signed_in, url, act="space", weeks="12").text
    send(signed_in, url, act="full", weeks="8")
    assert "Full, with a wait of about 8 weeks (Nov 2026)" in text(page(client, swimming.get_absolute_url()).main)
    assert "Enter the weeks as a number" in send(signed_in, url, act="full", weeks="eight").content.decode()

    send(signed_in, url_for("provider-dates", swimming.slug), closed="yes")
    assert "Temporarily closed" in text(page(client, swimming.get_absolute_url()).main)
    send(signed_in, url, act="open")
    swimming.refresh_from_db()
    assert swimming.status == Status.ACTIVE
    assert "By the provider (Manager)" in {entry.history_change_reason for entry in swimming.history.all()}


def test_reporting_closure_hides_sessions_until_confirmed(client: Client, signed_in: Client, swimming: Service) -> None:
    for _ in range(2):
        send(signed_in, url_for("provider-dates", swimming.slug), ended="yes")
    assert [item.reason for item in swimming.flags.open()] == ["closed"]
    assert "asks them to call first" in text(page(signed_in, url_for("providers")).main)
    assert swimming.name not in text(page(client, "/local-offer/whats-on/").main)
    assert not page(client, swimming.get_absolute_url()).select(".listing__dates")
    assert "next" not in client.get("/local-offer/search.json?q=saturday+swimming").json()["results"][0]
    assert b"BEGIN:VEVENT" not in client.get(f"{swimming.get_absolute_url()}calendar.ics").content

    send(signed_in, url_for("provider-confirm", swimming.slug), role="Manager")

    assert not swimming.flags.open().exists()
    assert swimming.name in text(page(client, "/local-offer/whats-on/").main)


def test_closed_listing_shows_its_status_and_can_be_reopened(signed_in: Client, swimming: Service) -> None:
    Service.objects.filter(pk=swimming.pk).update(alert="No hot water until March.")
    dates = url_for("provider-dates", swimming.slug)
    send(signed_in, dates, closed="yes")

    form_page = text(page(signed_in, url_for("provider-confirm", swimming.slug)).main)
    assert "Temporarily closed." in form_page
    assert "No hot water until March." in form_page
    assert "We are open again" in text(page(signed_in, dates).main)
    send(signed_in, dates, open="yes")

    assert "Temporarily closed." not in text(page(signed_in, url_for("provider-confirm", swimming.slug)).main)


def test_enter_key_does_not_submit_availability(signed_in: Client, swimming: Service) -> None:
    form = page(signed_in, url_for("provider-availability", swimming.slug)).select_one("main form")
    assert form is not None
    pressed_by_enter = form.select("button:not([type=button])")[0]
    assert pressed_by_enter.has_attr("disabled")


@pytest.mark.parametrize(("name", "code"), [("provider-availability", "waiting_open"), ("provider-dates", "dates")])
def test_quick_update_notice_follows_the_rule(signed_in: Client, swimming: Service, name: str, code: str) -> None:
    assert "Your update will be published straight away." in text(page(signed_in, url_for(name, swimming.slug)).main)
    ChangeRule.objects.filter(code=code).update(at_once=False)
    content = text(page(signed_in, url_for(name, swimming.slug)).main)
    assert "Your update will be published straight away." not in content
    assert "may review your update before it is published" in content


def test_provider_can_confirm_a_listing(signed_in: Client, client: Client, swimming: Service) -> None:
    send(signed_in, url_for("provider-confirm", swimming.slug), role="Manager")

    said_by = swimming.confirmations.first()
    assert said_by is not None
    assert (said_by.by, said_by.role, said_by.way) == ("provider", "Manager", "account")
    assert "Details confirmed by the provider (Manager) today" in text(page(client, swimming.get_absolute_url()).main)


@pytest.mark.parametrize(("is_ours", "status"), [(True, "active"), (False, "active"), (False, "defunct")])
def test_provider_confirms_accessibility_only_of_unshared_venues(
    signed_in: Client, swimming: Service, is_ours: bool, status: str
) -> None:
    place = swimming.places.get().location
    fact = AccessFact.objects.create(location=place, point=access_term("hoist"), answer="yes")
    runs_it = swimming.organization if is_ours else None
    other = Service.objects.create(name="Chess", organization=runs_it, status=status)
    ServiceAtLocation.objects.create(service=other, location=place)
    answers_for_it = is_ours or status == "defunct"

    form_page = page(signed_in, url_for("provider-confirm", swimming.slug))
    send(signed_in, url_for("provider-confirm", swimming.slug), role="Manager", access="on")

    fact.refresh_from_db()
    assert bool(form_page.select("input[name=access]")) == answers_for_it
    assert fact.checked_on == (TODAY if answers_for_it else None)


def test_confirmation_is_rejected_if_the_listing_changed(signed_in: Client, moderator: User, swimming: Service) -> None:
    url = url_for("provider-confirm", swimming.slug)
    before = form_of(signed_in, url)
    swimming.fees = "£50"
    swimming.save()

    content = text(BeautifulSoup(send(signed_in, url, **before).content, "html.parser").main)
    assert "Saturday swimming changed after you opened this page" in content
    assert "£50" in content
    assert not swimming.confirmations.filter(way=Way.ACCOUNT).exists()

    read = form_of(signed_in, url)
    confirm(service=swimming, confirmer=Confirmer(CheckedBy.COUNCIL, "Officer", Way.PHONE, moderator))
    send(signed_in, url, **read)
    assert swimming.confirmations.filter(way=Way.ACCOUNT).exists()


def test_confirmation_is_rejected_while_a_change_is_pending(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    sent = submit_changes(swimming, provider, fees="£50")
    url = url_for("provider-confirm", swimming.slug)

    content = text(BeautifulSoup(send(signed_in, url, **form_of(signed_in, url)).content, "html.parser").main)
    assert "A change request is awaiting review: Saturday swimming." in content
    assert not swimming.confirmations.filter(way=Way.ACCOUNT).exists()

    review_changes(sent, moderator)
    send(signed_in, url, **form_of(signed_in, url))
    assert swimming.confirmations.filter(way=Way.ACCOUNT).exists()


# Change requests


def test_accessibility_page_links_to_adding_a_venue(signed_in: Client, swimming: Service) -> None:
    swimming.places.all().delete()

    way = page(signed_in, url_for("provider-change-page", swimming.slug, "access")).select_one("main form p a")

    assert way is not None
    assert page(signed_in, str(way["href"])).find("h2", string="Add a place")


def test_times_publish_immediately_and_text_awaits_review(signed_in: Client, client: Client, swimming: Service) -> None:
    time = Schedule.objects.get()
    submit_form_page(signed_in, swimming, "about", description="Swimming with quokkas.")
    submit_form_page(signed_in, swimming, "times", **{f"schedule-{time.pk}-opens": "11:00"})

    tasks = text(page(signed_in, url_for("provider-change", swimming.slug)).main)
    assert tasks.count("Changed") == 2
    check = text(page(signed_in, url_for("provider-check", swimming.slug)).main)
    assert (
        check.index("These changes will be published straight away")
        < check.index("These changes need approval")
        < check.index("quokkas")
    )
    preview = text(page(signed_in, url_for("provider-preview", swimming.slug)).main)
    assert "Swimming with quokkas." in preview
    assert "11am to midday" in preview
    time.refresh_from_db()
    assert f"{time.opens_at:%H:%M}" == "10:00"

    send(signed_in, url_for("provider-check", swimming.slug))

    time.refresh_from_db()
    assert f"{time.opens_at:%H:%M}" == "11:00"
    assert time.history.first().history_change_reason == "By the provider (Manager)"
    assert set(get_pending_rows(swimming)) == {"description"}
    shown = text(page(client, swimming.get_absolute_url()).main)
    assert "quokkas" not in shown
    assert "11am to midday" in shown


def test_invalid_input_is_preserved_and_unchanged_pages_create_no_draft(signed_in: Client, swimming: Service) -> None:
    response = submit_form_page(signed_in, swimming, "for", minimum_age="six", eligibility_description="My words")
    assert "My words" in response.content.decode()
    assert "six" in response.content.decode()
    wrong = BeautifulSoup(response.content, "html.parser").select_one(".govuk-error-summary")
    assert "Minimum age: Enter one age in years" in text(wrong)
    for code, _ in editable_fields.PAGES:
        submit_form_page(signed_in, swimming, code)
    assert not Patch.objects.exists()


def test_pending_change_is_shown_on_its_form_page(signed_in: Client, swimming: Service, provider: Provider) -> None:
    submit_changes(swimming, provider, description="Swimming daily.")

    pages = text(page(signed_in, url_for("provider-change", swimming.slug)).main)
    about = page(signed_in, url_for("provider-change-page", swimming.slug, "about"))

    assert "About this service Waiting for approval" in pages
    assert "Who it is for Not changed" in pages
    assert "Swimming daily." in text(about.select_one(".govuk-inset-text"))


def test_replacing_a_contact_needs_new_consent(signed_in: Client, swimming: Service, moderator: User) -> None:
    agreed = {"is_personal": True, "agreed_on": date(2026, 1, 5), "agreed_with": "Jane, to Jo"}
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **agreed)
    Contact.objects.create(service=swimming, name="Never asked", is_personal=True)
    url = url_for("provider-change-page", swimming.slug, "contact")
    assert "Never asked" not in str(page(signed_in, url))

    submit_form_page(signed_in, swimming, "contact", url="quill.example")  # other fields need no consent
    key = f"contact-{jane.pk}"
    refused = submit_form_page(signed_in, swimming, "contact", **{f"{key}-name": "Tom"})
    assert "Ask them first." in refused.content.decode()
    submit_form_page(signed_in, swimming, "contact", **{f"{key}-name": "Tom", f"{key}-agreed": "on"})
    send(signed_in, url_for("provider-check", swimming.slug))
    review_changes(Patch.objects.get(), moderator)

    jane.refresh_from_db()
    assert (jane.name, jane.is_public, jane.agreed_with) == ("Tom", True, "Tom, as the provider says")
    assert jane.agreed_on == TODAY


def test_removing_a_contact_takes_effect_immediately(signed_in: Client, swimming: Service) -> None:
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **CONSENT)
    fields = {"name": "Dance", "description": "Ring Jane on 01632 960111."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **fields)

    submit_form_page(signed_in, swimming, "contact", **{f"contact-{jane.pk}-gone": "on"})
    send(signed_in, url_for("provider-check", swimming.slug))

    assert not swimming.contacts.filter(name="Jane").exists()
    assert "960111" not in text(page(signed_in, dance.get_absolute_url()).main)
    assert not get_pending_rows(swimming)


def test_restored_version_masks_a_removed_contacts_number(swimming: Service, moderator: User) -> None:
    swimming.description = "Ring Jane on 01632 960111."
    swimming.save()
    before = Service.history.filter(id=swimming.pk).latest("history_date")
    Service.history.filter(id=swimming.pk).update(history_date=before.history_date - timedelta(hours=1))
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **CONSENT)
    editable_fields.save_values(
        editable_fields.load_listing(swimming.pk), {f"contact-{jane.pk}": None}, by=None, reason="By the provider"
    )

    restore(service=swimming, at=before.history_date - timedelta(hours=1), by=moderator)

    assert Service.objects.get(pk=swimming.pk).description == "Ring Jane on (kept private)."


@pytest.mark.parametrize("other", [Contact(name="Tom Cole", **CONSENT), Phone(description="The office")])
def test_shared_number_stays_public_when_one_contact_is_removed(
    signed_in: Client, swimming: Service, other: Contact | Phone
) -> None:
    jane = Contact.objects.create(
        service=swimming, name="Jane", phone="01632 960111", email="jane@x.example", **CONSENT
    )
    other.service = swimming
    setattr(other, "phone" if isinstance(other, Contact) else "number", "+44 1632 960111")
    other.save()
    fields = {"name": "Dance", "description": "Ring the office on 01632 960111, or write to jane@x.example."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **fields)

    submit_form_page(signed_in, swimming, "contact", **{f"contact-{jane.pk}-gone": "on"})
    send(signed_in, url_for("provider-check", swimming.slug))

    dance.refresh_from_db()
    assert dance.description == "Ring the office on 01632 960111, or write to (kept private)."
    assert "+44 1632 960111" in text(page(signed_in, swimming.get_absolute_url()).main)


def test_private_number_is_masked_next_to_a_shared_one(swimming: Service) -> None:
    both = "01632 960111 / 07700 900555"
    jane = Contact.objects.create(service=swimming, name="Jane", phone=both, **CONSENT)
    Phone.objects.create(service=swimming, number="01632 960111")
    fields = {"name": "Dance", "description": "Ring 01632 960111, or Jane on 07700 900555."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **fields)

    editable_fields.save_values(
        editable_fields.load_listing(swimming.pk), {f"contact-{jane.pk}": None}, by=None, reason="By the provider"
    )

    dance.refresh_from_db()
    assert dance.description == "Ring 01632 960111, or Jane on (kept private)."


def test_defunct_listing_does_not_keep_a_number_public(signed_in: Client, swimming: Service) -> None:
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **CONSENT)
    theirs = {"organization": swimming.organization}
    dance = Service.objects.create(name="Dance", description="Ring Jane on 01632 960111.", status="active", **theirs)
    closed = Service.objects.create(name="Summer club", status="defunct", **theirs)
    Contact.objects.create(service=closed, name="Jane", phone="01632 960111", **CONSENT)

    submit_form_page(signed_in, swimming, "contact", **{f"contact-{jane.pk}-gone": "on"})
    send(signed_in, url_for("provider-check", swimming.slug))

    dance.refresh_from_db()
    assert dance.description == "Ring Jane on (kept private)."


def test_replaced_contacts_number_is_masked(swimming: Service) -> None:
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", email="us@x.example", **CONSENT)
    fields = {"name": "Dance", "description": "Ring Jane on 01632 960111, or write to us@x.example."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **fields)
    key = f"contact-{jane.pk}"
    tom = editable_fields.read(editable_fields.load_listing(swimming.pk), key) | {
        "name": "Tom",
        "phone": "01632 960222",
    }

    editable_fields.save_values(
        editable_fields.load_listing(swimming.pk), {key: tom}, by=None, reason="By the provider"
    )

    dance.refresh_from_db()
    assert dance.description == "Ring Jane on (kept private), or write to us@x.example."
    assert swimming.contacts.get().is_public


def test_editing_a_team_contact_does_not_make_it_personal(swimming: Service, provider: Provider) -> None:
    team = Contact.objects.create(service=swimming, name="Carousel team", phone="01632 960111")
    key = f"contact-{team.pk}"
    value = editable_fields.read(editable_fields.load_listing(swimming.pk), key) | {
        "phone": "01632 960222",
        "agreed": "2026-11-24",
    }

    editable_fields.save_values(
        editable_fields.load_listing(swimming.pk), {key: value}, by=None, reason="By the provider"
    )

    team.refresh_from_db()
    assert (team.phone, team.is_personal) == ("01632 960222", False)


def test_phone_field_directs_personal_numbers_to_contacts(signed_in: Client, swimming: Service) -> None:
    form_page = page(signed_in, url_for("provider-change-page", swimming.slug, "contact"))

    label = form_page.select_one('label[for$="phone-new-for"]')
    assert label is not None
    assert text(label).startswith("What is it for?")
    assert "A person’s own number goes under “Who to ask for”, once they agree." in text(label.parent)


def test_changes_from_every_form_page_are_applied(signed_in: Client, swimming: Service, moderator: User) -> None:
    at = swimming.places.get()
    time, price = Schedule.objects.get(), swimming.cost_options.get()
    hoist = f"access-{at.location_id.hex}-hoist"
    submit_form_page(
        signed_in,
        swimming,
        "cost",
        **{f"price-{price.pk}-gone": "on", "price-new-amount": "£4.50", "price-new-per": "a session"},
    )
    submit_form_page(signed_in, swimming, "times", **{"schedule-new-byday": ["MO", "WE"], "schedule-new-opens": "5pm"})
    submit_form_page(signed_in, swimming, "access", **{f"{hoist}-answer": "yes", f"{hoist}-words": "By the deep end"})
    submit_form_page(signed_in, swimming, "contact", **{"phone-new-number": "01632 960333", "url": "quill.example"})
    submit_form_page(
        signed_in,
        swimming,
        "for",
        minimum_age="6.5",
        diagnosis="needed",
        **{"language-new-name": "british sign language"},
    )
    question = editable_fields.BY_CODE["answer"].changes(editable_fields.load_listing(swimming.pk)).__next__()
    submit_form_page(signed_in, swimming, "questions", **{question.key: "More confidence in water."})
    preview = text(page(signed_in, url_for("provider-preview", swimming.slug)).main)
    for content in (
        "£4.50 a session",
        "Every Monday and Wednesday",
        "By the deep end",
        "01632 960333",
        "Ages 6 years 6 months to 11 years",
        OUTPOST_QUESTIONS[0],
        "More confidence in water.",
    ):
        assert content in preview
    send(signed_in, url_for("provider-check", swimming.slug))

    review_changes(Patch.objects.get(), moderator)

    listing = editable_fields.load_listing(swimming.pk)
    assert [str(item.amount) for item in listing.cost_options.all()] == ["4.50"]
    assert [(item.byday, item.freq) for item in listing.schedules.all()] == [
        (time.byday, "WEEKLY"),
        ("MO,WE", "WEEKLY"),
    ]
    assert listing.phones.get().number == "01632 960333"
    assert [(item.code, item.name) for item in listing.languages.all()] == [("bsl", "british sign language")]
    assert [(item.question, item.answer) for item in listing.answers.all()] == [
        (OUTPOST_QUESTIONS[0], "More confidence in water.")
    ]
    assert (listing.url, listing.minimum_age, listing.diagnosis) == ("https://quill.example", 6.5, "needed")
    fact = listing.places.get().location.accessibility.get(point__code="hoist")
    assert (fact.answer, fact.description, fact.checked_on) == ("yes", "By the deep end", None)


def test_maximum_age_cannot_be_below_the_minimum(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    refused = submit_form_page(signed_in, swimming, "for", minimum_age="14", maximum_age="5")
    assert "The maximum age cannot be lower than the minimum age." in refused.content.decode()
    assert not PatchRow.objects.exists()

    # The pair is valid, but a moderator can accept one without the other.
    patch = submit_changes(swimming, provider, minimum_age=14.0, maximum_age=18.0)
    youngest = patch.rows.get(key="minimum_age")
    with raises_code(ActionError, "invalid_listing") as raised:
        changes.decide(patch=patch, choices={youngest.pk: RowDecision(RowState.TAKEN, 5.0)}, by=moderator)
    assert "Maximum age" in str(raised.value)
    review_changes(patch, moderator)
    swimming.refresh_from_db()
    assert (swimming.minimum_age, swimming.maximum_age) == (14, 18)


def test_queues_list_pending_items_first(swimming: Service) -> None:
    now = timezone.now()
    done = Patch.objects.create(service=swimming, sent_at=now, closed_at=now, harm=1)
    pending = Patch.objects.create(service=swimming, sent_at=now - timedelta(days=9), harm=3)
    claimed = {"name": "Club", "email": "a@example.org", "received_on": TODAY}
    accepted = Claim.objects.create(**claimed, state="accepted", decided_on=TODAY)
    new = Claim.objects.create(**claimed)

    assert list(Patch.objects.sent().in_queue_order()) == [pending, done]
    assert list(Claim.objects.in_queue_order()) == [new, accepted]


def test_unknown_postcode_district_is_rejected(signed_in: Client, swimming: Service, moderator: User) -> None:
    message = "No postcode starts with CV56."
    KnownPlace.objects.create(key="cv7", name="CV7", kind="outcode", latitude=52.5, longitude=-1.6)

    assert (
        message in submit_form_page(signed_in, swimming, "where", **{"place-new-postcode": "CV56 9ZZ"}).content.decode()
    )
    with pytest.raises(ValidationError, match=message):
        Location(postal_code="CV56 9ZZ").full_clean()
    Location(postal_code="CV6 9ZZ").full_clean()  # may be a new postcode in a known district


def test_new_postcode_creates_a_new_location(
    signed_in: Client, client: Client, swimming: Service, moderator: User
) -> None:
    at = swimming.places.get()
    old = at.location
    lift = f"access-{old.pk.hex}-lift"
    AccessFact.objects.create(location=old, point=access_term("hoist"), answer="yes")
    venue_key = f"place-{at.pk}"
    content = submit_form_page(
        signed_in, swimming, "where", **{f"{venue_key}-postcode": "CV1", "place-new-postcode": "CV2 1AA"}
    )
    assert "Enter a full postcode" in content.content.decode()
    moved = {
        f"{venue_key}-name": "Fern Baths",
        f"{venue_key}-street": "2 Fern Street",
        f"{venue_key}-postcode": "cv21ab",
    }
    submit_form_page(
        signed_in, swimming, "where", **moved, **{"place-new-postcode": "CV3 1AA", "place-new-secret": "on"}
    )
    submit_form_page(signed_in, swimming, "access", **{f"{lift}-answer": "yes"})
    preview = text(page(signed_in, url_for("provider-preview", swimming.slug)).main)
    assert "2 Fern Street" in preview
    assert "CV3 1AA" not in preview
    send(signed_in, url_for("provider-check", swimming.slug))
    assert "Fern" not in text(page(client, swimming.get_absolute_url()).main)

    review_changes(Patch.objects.get(), moderator)

    new, secret = (item.location for item in swimming.places.order_by("pk"))
    assert (new.name, new.postal_code, [str(fact.point) for fact in new.accessibility.all()]) == (
        "Fern Baths",
        "CV2 1AB",
        ["Lift"],
    )
    assert (secret.postal_code, secret.mask_exact_address) == ("CV3 1AA", True)
    old.refresh_from_db()
    assert (old.name, [str(fact.point) for fact in old.accessibility.all()]) == ("Quill Pool", ["Hoist"])


def test_accessibility_can_be_accepted_after_a_venue_move(
    swimming: Service, provider: Provider, moderator: User
) -> None:
    at = swimming.places.get()
    listing = editable_fields.load_listing(swimming.pk)
    venue_key, lift = f"place-{at.pk}", f"access-{at.location_id.hex}-lift"
    new = editable_fields.read(listing, venue_key) | {"postcode": "CV2 1AB"}
    patch = submit_changes(swimming, provider, **{venue_key: new, lift: {"answer": "yes", "words": "At the back"}})
    address_alone = {
        patch.rows.get(key=venue_key).pk: RowDecision(RowState.TAKEN, editable_fields.read(listing, venue_key))
    }
    changes.decide(patch=patch, choices=address_alone, by=moderator)

    review_changes(patch, moderator)

    location = swimming.places.get().location
    assert location.postal_code == "CV2 1AB"
    assert [fact.description for fact in location.accessibility.all()] == ["At the back"]


def test_labels_name_the_venue_when_there_are_several(signed_in: Client, swimming: Service, provider: Provider) -> None:
    at = swimming.places.get()
    hall = ServiceAtLocation.objects.create(service=swimming, location=Location.objects.create(name="Fern Hall"))
    for place in (at, hall):
        Schedule.objects.create(service_at_location=place, byday="MO", opens_at=time(16), closes_at=time(17))

    form = text(page(signed_in, url_for("provider-change-page", swimming.slug, "times")).main)

    for name in ("Quill Pool", "Fern Hall"):
        assert f"Time: Monday, 4pm to 5pm, at {name}" in form
    hoist = f"access-{hall.location_id.hex}-hoist"
    patch = submit_changes(swimming, provider, **{hoist: {"answer": "yes", "words": ""}})
    assert patch.rows.get().label == "Fern Hall: Hoist"


def test_removing_a_venue_lists_its_times_and_prices(signed_in: Client, swimming: Service, moderator: User) -> None:
    at = swimming.places.get()
    Schedule.objects.create(service_at_location=at, byday="TH", opens_at=time(16), closes_at=time(17))
    CostOption.objects.create(service_at_location=at, option="Locker", amount=1)
    form = page(signed_in, url_for("provider-change-page", swimming.slug, "where"))
    assert "If you have moved, enter the new address above instead." in text(form.main)

    submit_form_page(signed_in, swimming, "where", **{f"place-{at.pk}-gone": "on"})

    check = text(page(signed_in, url_for("provider-check", swimming.slug)).main)
    assert "Place: Quill Pool, with Thursday, 4pm to 5pm; Locker, £1.00" in check


def test_renaming_a_shared_venue_copies_it(swimming: Service, provider: Provider, moderator: User) -> None:
    at = swimming.places.get()
    clinic = Service.objects.get(name="Sleep clinic")
    ServiceAtLocation.objects.create(service=clinic, location=at.location)
    AccessFact.objects.create(location=at.location, point=access_term("hoist"), answer="yes", description="A new one")
    Location.objects.filter(pk=at.location_id).update(description="Behind the library")
    key, lift = f"place-{at.pk}", f"access-{at.location_id.hex}-lift"
    now = editable_fields.read(editable_fields.load_listing(swimming.pk), key)
    values = {key: now | {"name": "Our pool"}, lift: {"answer": "no", "words": ""}}
    review_changes(submit_changes(swimming, provider, **values), moderator)
    ours = swimming.places.get().location
    assert (ours.name, ours.description) == ("Our pool", "Behind the library")
    assert {str(fact.point): fact.answer for fact in ours.accessibility.all()} == {"Hoist": "yes", "Lift": "no"}
    assert "Our pool" not in clinic.places.values_list("location__name", flat=True)
    assert [str(fact.point) for fact in at.location.accessibility.all()] == ["Hoist"]


def test_postcode_formatting_is_not_a_change(signed_in: Client, swimming: Service, provider: Provider) -> None:
    Location.objects.filter(services__service=swimming).update(postal_code="cv15aa")

    submit_form_page(signed_in, swimming, "where")

    assert changes.get_draft(service=swimming, provider=provider) is None


def test_confidential_address_is_masked_without_review(
    signed_in: Client, client: Client, swimming: Service, moderator: User
) -> None:
    at = swimming.places.get()
    venue_key, street = f"place-{at.pk}", at.location.address_1

    submit_form_page(signed_in, swimming, "where", **{f"{venue_key}-secret": "on"})
    check = page(signed_in, url_for("provider-check", swimming.slug)).main
    assert [text(heading) for heading in check.select("h2")] == ["These changes will be published straight away"]
    send(signed_in, url_for("provider-check", swimming.slug))

    assert street not in text(page(client, swimming.get_absolute_url()).main)
    assert not get_pending_rows(swimming)
    assert not VenueQuestion.objects.exists()


def test_postal_address_is_labelled_and_keeps_its_type(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    at = swimming.places.get()
    Location.objects.filter(pk=at.location_id).update(location_type=LocationType.POSTAL)
    form_page = text(page(signed_in, url_for("provider-change-page", swimming.slug, "where")).main)
    assert f"Place: {at.location.name} (for letters only)" in form_page
    value = editable_fields.read(editable_fields.load_listing(swimming.pk), f"place-{at.pk}")

    review_changes(submit_changes(swimming, provider, **{f"place-{at.pk}": value | {"postcode": "CV2 1AB"}}), moderator)

    moved = swimming.places.get().location
    assert (moved.postal_code, moved.location_type) == ("CV2 1AB", LocationType.POSTAL)


def test_incomplete_imported_address_does_not_block_other_changes(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    at = swimming.places.get()
    Location.objects.filter(pk=at.location_id).update(postal_code="Nationwide")
    hall = {"place-new-name": "Fern Hall", "place-new-postcode": "CV2 1AB"}

    submit_form_page(signed_in, swimming, "where", **hall)
    submit_form_page(signed_in, swimming, "where", **{f"place-{at.pk}-secret": "on"})

    draft = changes.get_draft(service=swimming, provider=provider)
    assert draft is not None
    assert {row.key for row in draft.rows.all()} == {"place-new", f"place-{at.pk}"}


def test_invalid_existing_values_do_not_block_other_changes(signed_in: Client, swimming: Service) -> None:
    place = swimming.places.get().location
    AccessFact.objects.create(
        location=place, point=access_term("lift"), answer="not_asked", description="Ask at the desk."
    )
    Service.objects.filter(pk=swimming.pk).update(description="We swim.\n" * 6_000)
    long = "We swim.\r\n" * 6_000

    submit_form_page(signed_in, swimming, "about", description=long, alert="Bring a towel.")
    key = f"access-{place.pk.hex}-hoist"
    submit_form_page(signed_in, swimming, "access", **{f"{key}-answer": "no", f"{key}-words": "It is broken."})

    assert {row.key for row in PatchRow.objects.all()} == {"alert", key}


def test_old_address_is_masked_while_a_move_awaits_review(
    signed_in: Client, client: Client, swimming: Service, moderator: User
) -> None:
    at = swimming.places.get()
    venue_key, street = f"place-{at.pk}", at.location.address_1
    moved = {f"{venue_key}-secret": "on", f"{venue_key}-street": "2 Fern Street", f"{venue_key}-postcode": "CV2 1AB"}
    submit_form_page(signed_in, swimming, "where", **moved)
    assert "The current address will be hidden" in text(page(signed_in, url_for("provider-check", swimming.slug)).main)

    send(signed_in, url_for("provider-check", swimming.slug))

    shown = text(page(client, swimming.get_absolute_url()).main)
    assert street not in shown
    assert "CV2" not in shown
    review_changes(Patch.objects.get(), moderator)
    assert swimming.places.get().location.address_1 == "2 Fern Street"


def test_mixed_decisions_are_applied_and_explained_to_the_provider(
    signed_in: Client, client: Client, swimming: Service, provider: Provider, moderator: User,
    django_capture_on_commit_callbacks: Any,
) -> None:  # fmt: skip
    patch = submit_changes(
        swimming, provider, description="Swimming daily.", fees="Two pounds!!", application_process="Just come."
    )
    listing = editable_fields.load_listing(swimming.pk)
    with django_capture_on_commit_callbacks(execute=True):
        review_changes(
            patch,
            moderator,
            fees=RowDecision(
                RowState.AMENDED, editable_fields.read(listing, "fees"), "£2 a session", "We write prices so"
            ),
            application_process=RowDecision(RowState.REFUSED, "", reason="The pool asks people to book"),
        )

    shown = text(page(client, swimming.get_absolute_url()).main)
    assert "Swimming daily." in shown
    assert "£2 a session" in shown
    assert "Just come" not in shown
    body = str(mail.outbox[-1].body)
    assert mail.outbox[-1].to == ["pat@quill.example"]
    assert "The pool asks people to book" in body
    main = page(signed_in, url_for("provider-listing", swimming.slug)).main
    own = text(main)
    assert "Not accepted" in own
    assert "Why: We write prices so" in own
    assert "daily." in {text(mark) for mark in main.select("mark")}  # the diff highlight
    swimming.refresh_from_db()
    assert swimming.history.first().history_user_id == moderator.pk
    assert str(swimming.checked_on) == "2026-11-03"  # accepting a change is not a confirmation


def test_decision_needs_a_reason_and_cannot_be_repeated(swimming: Service, provider: Provider, moderator: User) -> None:
    patch = submit_changes(swimming, provider, description="Swimming daily.")
    row = patch.rows.get()
    live = swimming.description
    for choice in (RowDecision(RowState.REFUSED, live), RowDecision(RowState.AMENDED, live, "Other")):
        with raises_code(ActionError, "reason_required"):
            changes.decide(patch=patch, choices={row.pk: choice}, by=moderator)
    with raises_code(ActionError, "decision_required"):
        changes.decide(patch=patch, choices={}, by=moderator)
    review_changes(patch, moderator)
    with raises_code(ActionError, "already_decided"):
        changes.decide(patch=patch, choices={row.pk: RowDecision(RowState.TAKEN, "Swimming daily.")}, by=moderator)


def test_draft_does_not_overwrite_a_newer_value(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    time = Schedule.objects.get()
    submit_form_page(signed_in, swimming, "times", **{f"schedule-{time.pk}-opens": "11:00"})
    time.opens_at = "09:30"
    time.save()

    assert "It now says: Saturday, 9:30am to midday" in text(
        page(signed_in, url_for("provider-check", swimming.slug)).main
    )
    send(signed_in, url_for("provider-check", swimming.slug))

    time.refresh_from_db()
    assert f"{time.opens_at:%H:%M}" == "09:30"
    assert set(get_pending_rows(swimming)) == {f"schedule-{time.pk}"}  # a conflicting change needs review


def test_decision_is_rejected_if_the_listing_changed(swimming: Service, provider: Provider, moderator: User) -> None:
    patch = submit_changes(swimming, provider, description="Swimming daily.")
    read = swimming.description
    swimming.description = "Somebody else's words."
    swimming.save()

    with raises_code(ActionError, "listing_changed"):
        changes.decide(patch=patch, choices={patch.rows.get().pk: RowDecision(RowState.TAKEN, read)}, by=moderator)

    swimming.refresh_from_db()
    assert swimming.description == "Somebody else's words."


def test_stale_form_does_not_revert_an_editors_change(signed_in: Client, swimming: Service) -> None:
    url = url_for("provider-change-page", swimming.slug, "about")
    form = form_of(signed_in, url)
    swimming.description = "An editor's words."
    swimming.save()

    signed_in.post(url, form | {"alert": "Bring a coin."}, **SAME_ORIGIN)

    assert set(PatchRow.objects.values_list("key", flat=True)) == {"alert"}


def test_accessibility_of_a_shared_venue_needs_review(swimming: Service, provider: Provider) -> None:
    at = swimming.places.get()
    key = f"access-{at.location_id.hex}-lift"
    ChangeRule.objects.filter(code="access").update(at_once=True)
    assert submit_changes(swimming, provider, **{key: {"answer": "yes", "words": ""}}).closed_at
    ServiceAtLocation.objects.create(service=Service.objects.get(name="Sleep clinic"), location=at.location)

    patch = submit_changes(swimming, provider, **{key: {"answer": "no", "words": ""}})

    assert patch.closed_at is None


def test_change_rules_are_configurable(swimming: Service, provider: Provider) -> None:
    assert ChangeRule.objects.get(code="schedule").at_once
    ChangeRule.objects.filter(code="fees").update(at_once=True)

    submit_changes(swimming, provider, fees="£3")

    swimming.refresh_from_db()
    assert swimming.fees == "£3"


def test_provider_earns_trust_with_accepted_changes(swimming: Service, provider: Provider, moderator: User) -> None:
    settings = OfferSettings.load()
    settings.accepted_to_be_trusted = 2
    settings.save()
    for content in ("One.", "Two."):
        patch = submit_changes(swimming, provider, alert=content)
        assert patch.closed_at is None
        review_changes(patch, moderator)

    patch = submit_changes(swimming, provider, alert="Three.", fees="£9")
    assert {row.key: row.state for row in patch.rows.all()} == {"alert": "at_once", "fees": "waiting"}
    assert patch in Patch.objects.needing_check()

    review_changes(
        patch, moderator, fees=RowDecision(RowState.REFUSED, editable_fields.read(swimming, "fees"), reason="Is it?")
    )
    assert not is_trusted(provider)  # a rejection resets the count


def test_moderator_can_set_trust(swimming: Service, provider: Provider) -> None:
    client, access = role("Moderator"), provider.accesses.get()
    url = reverse("providers:end", args=[access.pk])
    assert "0 changes were accepted in a row" in client.get(url).content.decode()
    client.post(reverse("providers:trust", args=[access.pk]), {"trust": "always"})
    assert submit_changes(swimming, provider, alert="Bring a towel.").closed_at
    client.post(reverse("providers:trust", args=[access.pk]), {"trust": "never"})
    assert submit_changes(swimming, provider, alert="Bring two.").closed_at is None


def test_double_submission_shows_the_sent_request(signed_in: Client, swimming: Service) -> None:
    submit_form_page(signed_in, swimming, "about", description="Swimming with quokkas.")
    url = url_for("provider-check", swimming.slug)
    send(signed_in, url)

    second = signed_in.post(url, follow=True, **SAME_ORIGIN)

    assert "quokkas" in text(BeautifulSoup(second.content, "html.parser").main)


def test_submission_confirms_only_when_ticked(signed_in: Client, swimming: Service) -> None:
    submit_form_page(signed_in, swimming, "asking", carer="free")
    send(signed_in, url_for("provider-check", swimming.slug))
    assert swimming.confirmations.filter(way="account").count() == 0

    submit_form_page(signed_in, swimming, "asking", carer="pays")
    send(signed_in, url_for("provider-check", swimming.slug), right="yes")
    assert swimming.confirmations.filter(way="account").count() == 1


def test_submission_does_not_confirm_a_changed_listing(signed_in: Client, swimming: Service) -> None:
    submit_form_page(signed_in, swimming, "asking", carer="free")
    url = url_for("provider-check", swimming.slug)
    before = form_of(signed_in, url)
    swimming.fees = "£50"
    swimming.save()

    content = text(BeautifulSoup(send(signed_in, url, **before, right="yes").content, "html.parser").main)
    assert "Saturday swimming changed after you opened this page" in content
    assert not swimming.patches.sent().exists()

    send(signed_in, url, **form_of(signed_in, url), right="yes")
    assert swimming.patches.sent().exists()
    assert swimming.confirmations.filter(way=Way.ACCOUNT).exists()


def test_request_can_be_withdrawn_and_draft_discarded(signed_in: Client, swimming: Service, provider: Provider) -> None:
    patch = submit_changes(swimming, provider, description="Oops.")
    send(signed_in, url_for("provider-withdraw", swimming.slug, patch.pk))
    assert not Patch.objects.waiting().exists()
    submit_form_page(signed_in, swimming, "about", description="Oops.")
    send(signed_in, url_for("provider-discard", swimming.slug))
    assert changes.get_draft(service=swimming, provider=provider) is None


@pytest.mark.parametrize(
    ("given", "kept", "read"),
    [
        ({"byday": ["SA"], "week": "2"}, ("2SA", "MONTHLY", None), "Second Saturday of the month"),
        ({"byday": ["SA", "SU"], "week": "-1"}, ("-1SA,-1SU", "MONTHLY", None), "Last Saturday and last Sunday"),
        ({"day": "05/12/2026"}, ("", "", date(2026, 12, 5)), "Saturday 5 December"),
    ],
)
def test_provider_can_add_monthly_and_one_off_times(
    signed_in: Client, swimming: Service, moderator: User, given: dict[str, Any], kept: tuple[Any, ...], read: str
) -> None:
    data = {f"schedule-new-{name}": value for name, value in given.items()}
    submit_form_page(signed_in, swimming, "times", **data, **{"schedule-new-opens": "10am"})
    assert read in text(page(signed_in, url_for("provider-preview", swimming.slug)).main)
    send(signed_in, url_for("provider-check", swimming.slug))

    created = Schedule.objects.latest("pk")
    assert (created.byday, created.freq, created.valid_from) == kept
    assert (
        editable_fields.TIMES.serialize(created).items()
        >= {name: value for name, value in given.items() if name != "day"}.items()
    )


@pytest.mark.parametrize(
    ("typed", "meant"), [("1,50", "1.50"), ("£3", "3.00"), ("1,250", "1250.00"), ("1,250.50", "1250.50")]
)
def test_price_formats_are_parsed(swimming: Service, signed_in: Client, typed: str, meant: str) -> None:
    submit_form_page(signed_in, swimming, "cost", **{"price-new-amount": typed, "price-new-per": "a session"})

    assert PatchRow.objects.get(key="price-new").proposed["amount"] == meant


def test_overnight_session_must_be_marked(signed_in: Client, swimming: Service) -> None:
    Schedule.objects.update(opens_at=time(18), closes_at=time(10))
    existing = Schedule.objects.get()
    stay = {"schedule-new-byday": ["FR"], "schedule-new-opens": "5pm", "schedule-new-closes": "9:30am"}

    refused = submit_form_page(signed_in, swimming, "times", **stay)
    assert "tick that it ends the next morning" in refused.content.decode()
    submit_form_page(signed_in, swimming, "times", **stay, **{"schedule-new-overnight": "on"})
    send(signed_in, url_for("provider-check", swimming.slug))

    new = Schedule.objects.exclude(pk=existing.pk).get()
    assert (new.byday, new.opens_at, new.closes_at) == ("FR", time(17), time(9, 30))


def test_new_date_cannot_be_in_the_past(signed_in: Client, swimming: Service) -> None:
    over = {"schedule-new-day": "05/12/2025", "schedule-new-opens": "10am"}
    assert "This date has passed" in submit_form_page(signed_in, swimming, "times", **over).content.decode()


@pytest.mark.parametrize("typed", ["05/12/2026", "5 December 2026", "5 Dec 2026", "5.12.2026"])
def test_date_formats_are_parsed(signed_in: Client, swimming: Service, typed: str) -> None:
    submit_form_page(signed_in, swimming, "times", **{"schedule-new-day": typed, "schedule-new-opens": "10am"})

    assert PatchRow.objects.get(key="schedule-new").proposed["day"] == "2026-12-05"


@pytest.mark.parametrize("typed", ["4.30", "4:30", "5", "7:30"])
def test_ambiguous_time_is_rejected(signed_in: Client, swimming: Service, typed: str) -> None:
    sent = {"schedule-new-byday": ["MO"], "schedule-new-opens": typed}

    content = submit_form_page(signed_in, swimming, "times", **sent).content.decode()

    assert f"Add am or pm: {typed}am or {typed}pm." in content
    assert f'value="{typed}"' in content


def test_weekdays_and_a_single_date_are_mutually_exclusive(signed_in: Client, swimming: Service) -> None:
    both = {"schedule-new-byday": ["SA"], "schedule-new-day": "05/12/2026", "schedule-new-opens": "10am"}
    assert "not both" in submit_form_page(signed_in, swimming, "times", **both).content.decode()


def test_suspended_listing_cannot_be_changed_and_hides_the_reason(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    submit_form_page(signed_in, swimming, "about", description="Oops.")
    url = url_for("provider-change-page", swimming.slug, "about")
    typed = form_of(signed_in, url) | {"description": "Typed while it was suspended."}
    suspend(service=swimming, reason="A disclosure about a quokka", by=moderator)

    shown = page(signed_in, url_for("providers")).main
    assert "Families cannot see this listing now. Please call the council." in text(shown)
    assert "quokka" not in text(page(signed_in, url_for("provider-listing", swimming.slug)).main)
    signed_in.post(url, typed, **SAME_ORIGIN)
    for name in ("provider-check", "provider-change", "provider-availability"):
        response = signed_in.get(url_for(name, swimming.slug), follow=True)
        assert "We have saved them." in text(BeautifulSoup(response.content, "html.parser").main)
    draft = changes.get_draft(service=swimming, provider=provider)
    assert draft is not None
    assert draft.rows.get().proposed == "Typed while it was suspended."
    with raises_code(ActionError, "suspended"):
        changes.submit_draft(patch=draft, role="")


def test_admissions_fields_are_only_for_settings(signed_in: Client, swimming: Service, provider: Provider) -> None:
    label = "How do families apply for a place, and by when?"
    url = url_for("provider-change-page", swimming.slug, "asking")
    assert label not in signed_in.get(url).content.decode()

    Service.objects.filter(pk=swimming.pk).update(kind=Kind.SETTING)
    submit_form_page(signed_in, swimming, "asking", admission_process="By 31 October.")

    assert label in signed_in.get(url).content.decode()
    draft = changes.get_draft(service=swimming, provider=provider)
    assert draft is not None
    assert draft.rows.get().proposed == "By 31 October."


# Unapproved text is never public


WORD = "quokka"


def test_no_public_url_shows_unapproved_text(
    client: Client,
    search_index: None,
    swimming: Service,
    provider: Provider,
    moderator: User,
    django_capture_on_commit_callbacks: Any,
) -> None:
    listing = editable_fields.load_listing(swimming.pk)
    asked = {field.name: field.type for field in listing_fields.FIELDS if field.question}
    texts = {
        key: f"{editable_fields.read(listing, key)} {WORD}".strip()
        for key in asked
        if asked[key] in ("text", "long_text")
    }
    at = swimming.places.get()
    parts: dict[str, Any] = {
        **{key: f"https://{WORD}.example/" for key in asked if asked[key] == "url"},
        **{key: f"{WORD}@example.org" for key in asked if asked[key] == "email"},
        "phone-new": {"number": "01632 960444", "for": WORD},
        "contact-new": {"name": WORD, "role": WORD, "phone": "", "email": "", "agreed": "2026-11-24"},
        "price-new": {"option": WORD, "amount": None, "per": WORD, "payer": ""},
        f"access-{at.location_id.hex}-lift": {"answer": "yes", "words": WORD},
    }
    text_fields = {key for key in asked if asked[key] in ("text", "long_text", "url", "email")}
    assert text_fields <= texts.keys() | parts.keys()  # fails if a new text field is not covered here
    with django_capture_on_commit_callbacks(execute=True):
        sent = submit_changes(swimming, provider, **texts, **parts)
        changes.save_draft_page(service=swimming, provider=provider, page=[("description", "", f"A draft {WORD}")])
        claims.submit_claim(
            email=f"{WORD}@example.org", role="Owner", name=f"New {WORD}", kind="activity", description=WORD
        )
        claims.submit_claim(email=f"{WORD}@example.org", role="Owner", proof=WORD, service=swimming)
        new = Claim.objects.get(is_new=True)
        claims.accept(claim=new, by=moderator)
    assert sent.rows.count() == sent.in_state(RowState.WAITING).count() == len(texts) + len(parts)
    new.refresh_from_db()
    assert new.service is not None

    for url in [
        *get_public_urls(swimming),
        f"/local-offer/my-list/?ids={new.service.pk.hex}",
        f"/local-offer/services/{new.service.slug}/calendar.ics",
        f"{FEED}/services?modified_after=2020-01-01T00:00:00Z&full=true",
        f"{FEED}/services/{swimming.pk}",
        f"{FEED}/services/{new.service.pk}",
        "/local-offer/changes.atom",
        "/local-offer/coverage/",
        "/local-offer/",
    ]:
        content = fetch_text(client, url).lower().replace(new.service.slug, "")
        assert WORD not in content, url
    result = f"/local-offer/search.json?q={WORD}"
    assert client.get(result).json()["results"] == []
    assert get(client, "/services", search=WORD)["contents"] == []

    with django_capture_on_commit_callbacks(execute=True):
        review_changes(sent, moderator)
    assert WORD in fetch_text(client, swimming.get_absolute_url())
    assert client.get(result).json()["results"]


# Claims


def test_claim_grants_access_only_when_accepted(
    client: Client, swimming: Service, moderator: User, django_capture_on_commit_callbacks: Any, monkeypatch: Any
) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    url = url_for("claim-listing", swimming.slug)
    assert page(client, swimming.get_absolute_url()).select_one(f'a[href="{url}"]')
    form = form_of(client, url) | {"email": "Ann@Quill.example", "role": "Owner", "proof": "Call our number"}
    assert "Leave the last box empty" in client.post(url, form | {"website": "x"}, **SAME_ORIGIN).content.decode()
    client.post(url, form, **SAME_ORIGIN)
    client.post(url, form_of(client, url) | {"email": "ann@quill.example", "role": "Owner"}, **SAME_ORIGIN)
    claim = Claim.objects.get()  # the repeat is merged
    assert not Provider.objects.exists()

    with django_capture_on_commit_callbacks(execute=True), raises_code(ActionError, "reason_required"):
        claims.reject(claim=claim, by=moderator, reason=" ")
    with django_capture_on_commit_callbacks(execute=True):
        claims.accept(claim=claim, by=moderator)

    assert mail.outbox[-1].to == ["ann@quill.example"]
    assert url_for("providers") in str(mail.outbox[-1].body)
    assert list(Provider.objects.get().listings()) == [swimming]
    with raises_code(ActionError, "already_decided"):
        claims.reject(claim=claim, by=moderator, reason="No")


@pytest.mark.parametrize("named", [None, "gone@example.org"])
def test_missing_owner_falls_back_to_all_permitted_users(
    moderator_client: Client,
    swimming: Service,
    provider: Provider,
    named: str | None,
    django_capture_on_commit_callbacks: Any,
) -> None:
    gone = User.objects.create_superuser(email=named, is_active=False) if named else None
    OfferSettings.objects.update_or_create(pk=OfferSettings.load().pk, defaults={"providers_owner": gone})

    with django_capture_on_commit_callbacks(execute=True):
        submit_changes(swimming, provider, description="A warm pool.")
        claims.submit_claim(email="ann@quill.example", role="Owner", service=swimming)

    assert [(message.to, message.subject) for message in mail.outbox] == [
        (["moderator@example.org"], "A change request needs review"),
        (["moderator@example.org"], "A listing claim needs review"),
        (["ann@quill.example"], "We have received your Local Offer request"),
    ]


@pytest.mark.parametrize(
    ("name", "of"),
    [
        ("propose-listing", []),
        ("claim-listing", ["sleep-clinic"]),
    ],
)
def test_crisis_numbers_appear_before_the_public_forms(client: Client, name: str, of: list[str]) -> None:
    content = client.get(url_for(name, *of)).content.decode()

    form = content.index('<form method="post" novalidate>')
    assert content.index('href="tel:999"') < form
    assert content.index('href="tel:08001111"') < form


@pytest.mark.parametrize(
    ("name", "of", "box"),
    [("claim-listing", ["sleep-clinic"], "proof"), ("propose-listing", [], "description")],
)
def test_crisis_phrase_in_a_claim_shows_the_urgent_panel(
    client: Client, monkeypatch: Any, name: str, of: list[str], box: str
) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    url = url_for(name, *of)
    data = {"name": "Help", "kind": "service", "description": "Help.", "email": "kim@help.example", "role": "Owner"}
    form = form_of(client, url) | data

    def shows_urgent_panel(**more: str) -> bool:
        content = client.post(url, form | more, **SAME_ORIGIN, follow=True).content.decode()
        return bool(BeautifulSoup(content, "html.parser").select(".urgent a[href='tel:999']"))

    assert not shows_urgent_panel()
    assert shows_urgent_panel(**{box: "My husband hits me"})
    assert shows_urgent_panel(**{box: "My husband hits me", "email": ""})  # even if the form is invalid


def test_role_and_type_have_no_default(client: Client, monkeypatch: Any) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    url = url_for("propose-listing")
    form = form_of(client, url) | {"name": "Knots", "description": "We tie knots.", "email": "kim@knots.example"}

    content = client.post(url, form, **SAME_ORIGIN).content.decode()

    assert "Select your role" in content
    assert "Select the type of service" in content


def test_rejected_claim_emails_the_reason_and_is_later_erased(
    swimming: Service, moderator: User, django_capture_on_commit_callbacks: Any
) -> None:
    claim = claims.submit_claim(email="eve@example.org", role="Owner", service=swimming)
    with django_capture_on_commit_callbacks(execute=True):
        claims.reject(claim=claim, by=moderator, reason="The club does not know you.")
    assert "The club does not know you." in str(mail.outbox[-1].body)
    assert not Provider.objects.exists()
    assert claims.erase_expired_claims(today=TODAY.replace(year=2028)) == 1
    claim.refresh_from_db()
    assert "eve" not in claim.email


def test_provider_email_is_erased_a_year_after_access_ends(provider: Provider, moderator: User) -> None:
    in_two_years = TODAY.replace(year=TODAY.year + 2)
    assert claims.erase_former_providers(today=in_two_years) == 0
    claims.end_access(access=provider.accesses.get(), by=moderator)
    assert claims.erase_former_providers(today=TODAY + timedelta(days=365)) == 0

    assert claims.erase_former_providers(today=in_two_years) == 1

    provider.refresh_from_db()
    assert "pat" not in provider.email
    assert claims.erase_former_providers(today=in_two_years) == 0


def test_new_listing_is_public_only_after_review(client: Client, moderator: User) -> None:
    answers = {
        "name": "Knot club", "kind": "activity", "organisation_name": "Knots", "description": "We tie knots.",
        "email": "kim@knots.example", "role": "Owner",
    }  # fmt: skip
    claims.accept(claim=claims.submit_claim(**answers), by=moderator)
    created, kim = Service.objects.get(name="Knot club"), Provider.objects.get()
    kim.terms_accepted_on = TODAY
    kim.save()
    sign_in_as(client, kim)
    assert client.get(created.get_absolute_url()).status_code == 410
    assert "We tie knots." in text(page(client, url_for("provider-preview", created.slug)).main)

    send(client, url_for("provider-check", created.slug))
    patch = Patch.objects.get()
    assert set(get_pending_rows(created)) == {"description", "status"}
    review_changes(patch, moderator)

    assert "We tie knots." in text(page(client, created.get_absolute_url()).main)


# Admin views


def test_new_listing_grants_no_access_to_the_organisations_others(moderator_client: Client, swimming: Service) -> None:
    new = claims.submit_claim(email="kim@knots.example", role="Volunteer", name="Knots", kind="activity")
    url = reverse("claims:accept", args=[new.pk])

    moderator_client.post(url, admin_form(moderator_client, url) | {"organization": str(swimming.organization_id)})

    kim = Provider.objects.get(email="kim@knots.example")
    assert [item.name for item in kim.listings()] == ["Knots"]
    assert Service.objects.get(name="Knots").organization == swimming.organization


def get_soup(client: Client, where: str) -> BeautifulSoup:
    response = client.get(where)
    assert response.status_code == 200
    return BeautifulSoup(response.content, "html.parser")


def test_moderator_decides_field_by_field(
    moderator_client: Client, client: Client, swimming: Service, provider: Provider
) -> None:
    patch = submit_changes(swimming, provider, description="Swimming daily for all.", fees="Two pounds!!", alert="Oops")
    listed = get_soup(moderator_client, f"{reverse('changes:index')}?to_do=waiting")
    assert "3 to review" in text(listed)
    url = reverse("changes:detail", args=[patch.pk])
    soup = get_soup(moderator_client, url)
    assert "daily" in "".join(item.text for item in soup.select("ins"))
    assert soup.select("del")
    assert moderator_client.get(soup.find("a", string="View listing")["href"]).status_code == 200
    assert (
        "Swimming daily for all." in moderator_client.get(reverse("changes:preview", args=[patch.pk])).content.decode()
    )
    row = {item.key: f"row-{item.pk}" for item in patch.rows.all()}
    amend = f"amend-{patch.rows.get(key='fees').pk}-fees"
    form = admin_form(moderator_client, url)
    chosen = {
        f"{row['description']}-act": "taken",
        f"{row['fees']}-act": "amended",
        amend: "£2",
        f"{row['alert']}-act": "refused",
    }
    refused = moderator_client.post(url, form | chosen | {f"{row['fees']}-reason": "So we write it"})
    assert "enter a reason" in refused.content.decode()
    assert "£2" in refused.content.decode()

    moderator_client.post(
        url, form | chosen | {f"{row['fees']}-reason": "So we write it", f"{row['alert']}-reason": "Not now"}
    )

    swimming.refresh_from_db()
    assert (swimming.description, swimming.fees, swimming.alert) == ("Swimming daily for all.", "£2", "")
    shown = text(get_soup(moderator_client, url))
    assert all(decided.get_state_display() in shown for decided in Patch.objects.get().rows.all())


def test_concurrent_decision_shows_an_error(
    moderator_client: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    patch = submit_changes(swimming, provider, description="Swimming daily.", fees="£2")
    url = reverse("changes:detail", args=[patch.pk])
    form = admin_form(moderator_client, url)
    row = {item.key: item.pk for item in patch.rows.all()}
    refusal = RowDecision(RowState.REFUSED, "", reason="It is weekly")
    changes.decide(patch=patch, choices={row["description"]: refusal}, by=moderator)

    content = moderator_client.post(url, form | {f"row-{pk}-act": "taken" for pk in row.values()}).content.decode()

    assert "someone else has already reviewed this" in content
    assert set(get_pending_rows(swimming)) == {"fees"}


def test_review_warns_if_the_provider_has_lost_access(
    moderator_client: Client, swimming: Service, provider: Provider
) -> None:
    url = reverse("changes:detail", args=[submit_changes(swimming, provider, description="Ours.").pk])
    assert NO_LONGER_MANAGES not in moderator_client.get(url).content.decode()

    swimming.organization = Organization.objects.create(name="New hands")
    swimming.save()

    assert NO_LONGER_MANAGES in moderator_client.get(url).content.decode()


def test_quick_updates_await_review_if_the_rule_requires_it(
    moderator_client: Client, client: Client, swimming: Service, provider: Provider
) -> None:
    ChangeRule.objects.update(at_once=False)
    pressing_it = sign_in_as(Client(), provider)
    dates = url_for("provider-dates", swimming.slug)
    pressed = page(pressing_it, dates).select_one("button[name=cancel]")
    assert pressed is not None

    for where, values in (
        (dates, {"cancel": pressed["value"]}),
        (url_for("provider-availability", swimming.slug), {"act": "full"}),
    ):
        content = pressing_it.post(where, values, follow=True, **SAME_ORIGIN).content.decode()
        assert "which are waiting for approval" in content
    for patch in Patch.objects.waiting():
        url = reverse("changes:detail", args=[patch.pk])
        moderator_client.post(url, admin_form(moderator_client, url) | {"all": "take"})

    listing = editable_fields.load_listing(swimming.pk)
    assert (listing.waiting_open, len(listing.schedules.get().except_dates)) == (False, 1)


def test_review_shows_a_conflicting_live_value(moderator_client: Client, swimming: Service, provider: Provider) -> None:
    patch = submit_changes(swimming, provider, description="Swimming daily.")
    url = reverse("changes:detail", args=[patch.pk])
    form = admin_form(moderator_client, url)
    swimming.description = "Somebody else's words."
    swimming.save()
    response = moderator_client.post(url, form | {"all": "take"})
    assert "Check it again" in response.content.decode()
    shown = get_soup(moderator_client, url)
    assert text(shown.select_one(".patch-moved")) == "Somebody else's words."

    moderator_client.post(url, admin_form(moderator_client, url) | {"all": "take"})

    swimming.refresh_from_db()
    assert swimming.description == "Swimming daily."


def test_repeated_proposal_appends_its_text(council: None) -> None:
    fields = {"email": "kim@knots.example", "role": "Owner", "name": "Knots", "kind": "activity"}
    first = claims.submit_claim(**fields, description="Knots.", proof="Ring the hall")
    claims.submit_claim(**fields, description="We tie them on Mondays.")
    again = claims.submit_claim(**fields, description="We tie them on Mondays.")

    first.refresh_from_db()
    assert again == first
    assert (first.description, first.proof) == ("Knots.\n\nWe tie them on Mondays.", "Ring the hall")


def test_claim_page_links_to_the_listing(moderator_client: Client, swimming: Service) -> None:
    claim = claims.submit_claim(email="ann@quill.example", role="Owner", service=swimming)

    for url in (reverse("claims:detail", args=[claim.pk]), reverse("claims:accept", args=[claim.pk])):
        link = get_soup(moderator_client, url).find("a", string="Saturday swimming")
        assert moderator_client.get(link["href"]).status_code == 200


def test_staff_can_accept_claims_end_access_and_check_changes(
    moderator_client: Client, swimming: Service, provider: Provider, signed_in: Client
) -> None:
    claim = claims.submit_claim(email="ann@quill.example", role="Owner", service=swimming)
    assert "Saturday swimming" in text(get_soup(moderator_client, reverse("claims:detail", args=[claim.pk])))
    moderator_client.post(reverse("claims:accept", args=[claim.pk]), {"reason": "Welcome"})
    access = ProviderAccess.objects.get(provider__email="ann@quill.example")
    assert access.service == swimming
    moderator_client.post(reverse("providers:end", args=[access.pk]))
    access.refresh_from_db()
    assert access.ended_on is not None
    new = claims.submit_claim(
        email="kim@knots.example", role="Owner", name="Knots", kind="activity", description="Knots."
    )
    moderator_client.post(reverse("claims:accept", args=[new.pk]), {"organization": "", "reason": ""})
    assert Provider.objects.get(email="kim@knots.example").listings().get().name == "Knots"

    send(signed_in, url_for("provider-availability", swimming.slug), act="full")
    patch = Patch.objects.needing_check().get()
    moderator_client.post(reverse("changes:seen", args=[patch.pk]))
    assert not Patch.objects.needing_check().exists()


# Versions


def backdate_history() -> datetime:
    """Move all existing history three days back, and return that time."""
    then = timezone.now() - timedelta(days=3)
    for model in (Service, ServiceAtLocation, Schedule, CostOption, Contact, AccessFact):
        model.history.update(history_date=then)
    return then


def test_version_can_be_restored(client: Client, swimming: Service, provider: Provider, moderator: User) -> None:
    price, time = swimming.cost_options.get(), Schedule.objects.get()
    before = backdate_history()
    sent = submit_changes(
        swimming, provider, description="Gone wrong.",
        **{
            f"price-{price.pk}": None,
            f"schedule-{time.pk}": {"byday": ["SU"], "opens": "08:00", "closes": None, "season": "all_year"},
            f"access-{swimming.places.get().location_id.hex}-lift": {"answer": "yes", "words": "Wrong"},
        },
    )  # fmt: skip
    review_changes(sent, moderator)
    assert "Gone wrong." in text(page(client, swimming.get_absolute_url()).main)
    assert len(list_revisions(swimming)) >= 2

    restore(service=swimming, at=before, by=moderator)

    listing = editable_fields.load_listing(swimming.pk)
    assert listing.description.startswith("Swimming for disabled children.")
    assert listing.cost_options.get().pk == price.pk
    assert listing.schedules.get().byday == "SA"
    assert not listing.places.get().location.accessibility.exists()
    assert listing.history.first().history_change_reason.startswith("Restored as it was on")


def test_restore_preserves_cancellations_and_availability(
    signed_in: Client, swimming: Service, moderator: User
) -> None:
    before = backdate_history()
    send(signed_in, url_for("provider-availability", swimming.slug), act="full")
    dates = url_for("provider-dates", swimming.slug)
    pressed = page(signed_in, dates).select_one("button[name=cancel]")
    assert pressed is not None
    send(signed_in, dates, cancel=pressed["value"])
    Service.objects.get(pk=swimming.pk).save()

    restore(service=swimming, at=before, by=moderator)

    listing = editable_fields.load_listing(swimming.pk)
    assert (listing.waiting_open, len(listing.schedules.get().except_dates)) == (False, 1)


def test_version_preview_hides_contacts_without_consent(swimming: Service) -> None:
    Contact.objects.create(service=swimming, name="Quentin Quokka", phone="01632 960555", is_personal=True)
    Contact.objects.create(service=swimming, name="The desk", phone="01632 960556")
    version = version_at(swimming, timezone.now())

    shown = present_listing(
        preview(editable_fields.load_listing(swimming.pk), version), now=date_utils.now(), calendar=SchoolCalendar()
    )

    assert [way.name for way in shown.ways] == ["The desk"]


def test_restore_does_not_republish_a_deleted_personal_contact(
    client: Client, swimming: Service, moderator: User
) -> None:
    person = Contact.objects.create(service=swimming, name="Quentin Quokka", phone="01632 960555")
    before = backdate_history()
    person.delete()

    restore(service=swimming, at=before, by=moderator)

    assert "Quokka" not in text(page(client, swimming.get_absolute_url()).main)


@pytest.mark.parametrize("how", ["took it back", "was taken away", "made way for somebody who agreed"])
def test_restore_does_not_restore_lapsed_consent(client: Client, swimming: Service, moderator: User, how: str) -> None:
    agreed = {"agreed_on": TODAY, "agreed_with": "Quentin, on the phone"}
    person = Contact.objects.create(service=swimming, name="Quentin Quokka", is_personal=True, **agreed)
    before = backdate_history()
    if how == "took it back":
        person.agreed_on, person.agreed_with = None, ""
        person.save()
    elif how == "was taken away":
        person.delete()
    else:
        person.name = "Robin Hale"
        person.save()

    restore(service=swimming, at=before, by=moderator)

    assert Contact.objects.filter(name="Quentin Quokka").exists()
    assert "Quokka" not in text(page(client, swimming.get_absolute_url()).main)


def test_provider_sees_that_their_change_was_superseded(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    now = Schedule.objects.get()
    key = f"schedule-{now.pk}"
    submit_changes(
        swimming,
        provider,
        **{key: editable_fields.read(editable_fields.load_listing(swimming.pk), key) | {"opens": "11:00"}},
    )
    own = url_for("provider-listing", swimming.slug)
    assert "No approval needed Before" in text(page(signed_in, own).main)
    Schedule.objects.filter(pk=now.pk).update(opens_at=time(9))

    content = text(page(signed_in, own).main)

    assert "Changed again since" in content
    assert "Now: Saturday, 9am to midday" in content
    assert "No approval needed Before" not in content


def test_editor_can_preview_and_restore_a_version(editor: Client, swimming: Service) -> None:
    backdate_history()
    swimming.description = "Later words."
    swimming.save()
    url = reverse("service:history", args=[swimming.pk])
    form = get_soup(editor, url).select("input[name=at]")[-1]

    shown = editor.get(url, {"at": form["value"]}).content.decode()
    assert "This is an earlier version of the page." in shown
    assert "Later words." not in shown
    editor.post(url, {"at": form["value"]})

    swimming.refresh_from_db()
    assert swimming.description.startswith("Swimming for disabled children.")

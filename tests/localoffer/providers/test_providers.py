"""Who runs a listing looks after it: in by a link, out of everybody else's listings, field by field."""

import re
from collections.abc import Iterator
from datetime import date, datetime, time, timedelta
from pathlib import Path
from typing import Any

import pytest
from bs4 import BeautifulSoup
from django.core import mail
from django.core.exceptions import ValidationError
from django.test import Client, override_settings
from django.urls import reverse
from django.utils import timezone

import search.indexing.actions
from cms.accounts.groups import create_roles
from cms.bootstrap.site import create_home_page, create_strategies_page
from cms.models import User
from localoffer import urls
from localoffer.bootstrap import set_up_change_rules
from localoffer.exceptions import ActionError
from localoffer.imports.actions.run import import_services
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
    Way,
)
from localoffer.providers import auth, editable_fields, quick_updates
from localoffer.providers.actions import changes, claims
from localoffer.providers.actions.changes import RowDecision
from localoffer.providers.actions.trust import is_trusted
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.schedules.occurrences import SchoolCalendar
from search.lib import dates as date_utils
from search.models import KnownPlace
from tests import databases
from tests.errors import raises_code
from tests.localoffer.listings.test_suspend import naming, said
from tests.localoffer.support import council as council_of
from tests.localoffer.support.council import TODAY, page, text, access_term
from tests.localoffer.support.editors import form_of as admin_form
from tests.localoffer.support.editors import signed_in as role
from tests.localoffer.support.oruk_feed import FEED, get

pytestmark = pytest.mark.usefixtures("council")
OURS = {"HTTP_ORIGIN": "http://testserver"}
AGREED: dict[str, Any] = {"is_personal": True, "agreed_on": date(2026, 1, 5), "agreed_with": "They, to Jo"}


@pytest.fixture(scope="module")
def standing_listings(django_db_setup, django_db_blocker, tmp_path_factory) -> Iterator[None]:
    """Import the listings and set up the change rules once for the module."""
    with django_db_blocker.unblock(), databases.standing():
        with override_settings(DATA_DIR=tmp_path_factory.mktemp("listings"), TODAY=TODAY):
            set_up_change_rules()
            assert import_services(council_of.LISTINGS, source="test").refused == 0
        yield


@pytest.fixture
def council(standing_listings: None, db: None, settings: Any, tmp_path: Path) -> None:
    """The listings of `council.py` on its day, with the rules for changes and nothing that only search needs."""
    settings.DATA_DIR = tmp_path
    settings.TODAY = council_of.TODAY


@pytest.fixture
def searched(council: None) -> None:
    """With an index too."""
    search.indexing.actions.rebuild()


@pytest.fixture
def swimming(council: None) -> Service:
    found = Service.objects.get(name="Saturday swimming")
    found.organization = Organization.objects.create(name="Quill Swimmers")
    found.save()
    return found


@pytest.fixture
def provider(swimming: Service) -> Provider:
    made = Provider.objects.create(email="pat@quill.example", joined_on=TODAY, terms_accepted_on=TODAY)
    ProviderAccess.objects.create(provider=made, organization=swimming.organization, role="Manager", given_on=TODAY)
    return made


@pytest.fixture
def moderator(council: None) -> User:
    return User.objects.create_user(email="keeper@example.org")


@pytest.fixture
def signed_in(client: Client, provider: Provider) -> Client:
    return enter(client, provider)


def enter(client: Client, provider: Provider) -> Client:
    session = client.session
    session[auth.SESSION_KEY] = provider.pk
    session.save()
    return client


def address(name: str, *args: object) -> str:
    return reverse(f"localoffer:{name}", args=args)


def send(client: Client, where: str, **values: Any) -> Any:
    return client.post(where, values, **OURS)


def form_of(client: Client, where: str) -> dict[str, Any]:
    form = page(client, where).select_one("main form[method=post]")
    assert form is not None
    values: dict[str, Any] = {}
    for each in form.select("input[name], textarea[name], select[name]"):
        if each.get("type") in ("checkbox", "radio") and not each.has_attr("checked"):
            continue
        if each.name == "select":
            chosen = each.select_one("option[selected]") or each.select_one("option")
            values[str(each["name"])] = chosen["value"]  # type: ignore[index]
        else:
            value = each.text.removeprefix("\n") if each.name == "textarea" else each.get("value", "")
            values.setdefault(str(each["name"]), []).append(value)
    return values


def change(client: Client, service: Service, which: str, **values: Any) -> Any:
    where = address("provider-change-page", service.slug, which)
    return client.post(where, form_of(client, where) | values, **OURS)


def waiting(service: Service) -> dict[str, PatchRow]:
    return {row.key: row for row in PatchRow.objects.filter(patch__service=service, state=RowState.WAITING)}


def proposed(service: Service, provider: Provider, **values: Any) -> Patch:
    """A change that was sent."""
    held = editable_fields.load_listing(service.pk)
    rows = [(key, editable_fields.read(held, key), value) for key, value in values.items()]
    changes.save_draft_page(service=held, provider=provider, page=rows)
    draft = changes.get_draft(service=held, provider=provider)
    assert draft is not None
    return changes.submit_draft(patch=draft, role="Manager")


def take(patch: Patch, by: User, **other: RowDecision) -> Patch:
    """Takes all that waits, but for what `other` says of a field."""
    held = editable_fields.load_listing(patch.service_id)
    rows = patch.in_state(RowState.WAITING)
    choices = {row.pk: other.get(row.key, RowDecision(RowState.TAKEN, editable_fields.read(held, row.key))) for row in rows}
    return changes.decide(patch=patch, choices=choices, by=by)


# Signing in


def link_in_the_mail() -> str:
    found = re.search(r"/local-offer/providers/sign-in/\S+/", str(mail.outbox[-1].body))
    assert found is not None
    return found[0]


def test_a_link_signs_in_once_by_its_button_and_not_by_being_opened(
    client: Client, provider: Provider, django_capture_on_commit_callbacks: Any
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        send(client, address("provider-sign-in"), email=" Pat@Quill.example ")
    where = link_in_the_mail()

    for _ in range(2):  # a mail scanner opens it, perhaps twice
        assert "Press the button" in text(page(Client(), where).main)
    assert SignInLink.objects.get().used_at is None

    assert send(client, where).headers["Location"] == address("providers")
    assert "Saturday swimming" in text(page(client, address("providers")).main)
    assert send(Client(), where).status_code == 410
    assert "works no more" in text(page(Client(), where, status=410).main)


def test_a_link_of_yesterday_and_a_forged_one_sign_nobody_in(client: Client, provider: Provider) -> None:
    now = timezone.now()
    old = SignInLink.objects.create(provider=provider, sent_at=now - auth.LINK_LIFETIME, expires_at=now)
    for token in (auth.make_token(old), f"{old.pk.hex}.forged", old.pk.hex):
        assert send(client, address("provider-link", token)).status_code == 410
        assert auth.SESSION_KEY not in client.session


def test_who_is_no_provider_reads_the_same_and_gets_no_mail(
    client: Client, provider: Provider, django_capture_on_commit_callbacks: Any
) -> None:
    with django_capture_on_commit_callbacks(execute=True):
        answers = {send(client, address("provider-sign-in"), email=each).headers["Location"] for each in
                   ("pat@quill.example", "nobody@quill.example")}  # fmt: skip
        for _ in range(auth.MAX_LINKS_PER_HOUR):
            send(client, address("provider-sign-in"), email="pat@quill.example")

    assert answers == {address("provider-link-sent")}
    assert {tuple(message.to) for message in mail.outbox} == {("pat@quill.example",)}
    assert len(mail.outbox) == auth.MAX_LINKS_PER_HOUR


def test_signing_in_ends_whatever_else_the_browser_was_signed_in_to(client: Client, provider: Provider) -> None:
    client.force_login(User.objects.create_superuser("admin@example.org", "x"))
    link = SignInLink.objects.create(
        provider=provider, sent_at=timezone.now(), expires_at=timezone.now() + auth.LINK_LIFETIME
    )

    send(client, address("provider-link", auth.make_token(link)))

    assert client.get(reverse("wagtailadmin_home")).status_code == 302
    send(client, address("provider-sign-out"))
    assert "Send me a link" in text(page(client, address("providers")).main)


def test_the_terms_come_first_and_are_dated(client: Client, provider: Provider) -> None:
    provider.terms_accepted_on = None
    provider.save()
    enter(client, provider)

    assert client.get(address("providers")).headers["Location"] == address("provider-terms")
    assert "Tick the box" in send(client, address("provider-terms")).content.decode()
    send(client, address("provider-terms"), accept="yes")

    provider.refresh_from_db()
    assert provider.terms_accepted_on == TODAY


# Whose listings


def addresses_of(slug: str) -> list[str]:
    """Every address about one listing of a provider."""
    names = ("listing", "still-right", "dates", "places", "change", "check", "preview", "discard")
    found = [address(f"provider-{name}", slug) for name in names]
    found += [address("provider-change-page", slug, code) for code, _ in editable_fields.PAGES]
    return [*found, address("provider-take-back", slug, 1)]


def test_every_address_of_a_provider_is_closed_to_strangers(
    client: Client, signed_in: Client, swimming: Service
) -> None:
    named = {
        route.name for route in urls.urlpatterns if route.name.startswith("provider-") and "slug" in str(route.pattern)
    }
    other = Service.objects.get(name="Sleep clinic")
    before = str(list(Service.objects.order_by("pk").values()))
    assert len(named) == 10
    for mine, theirs in zip(addresses_of(swimming.slug), addresses_of(other.slug), strict=True):
        for where, who, status in ((theirs, signed_in, 404), (mine, Client(), 302)):
            for answer in (
                who.get(where),
                send(who, where, name="Stolen", act="full", cancel="1:2026-11-28", closed="yes"),
            ):
                assert answer.status_code in (status, 405), where
                if status == 302 and answer.status_code == 302:
                    assert answer.headers["Location"] == address("providers")
    assert str(list(Service.objects.order_by("pk").values())) == before
    assert not Patch.objects.exists()


def test_a_provider_has_no_way_into_the_admin(signed_in: Client, swimming: Service) -> None:
    for where in ("wagtailadmin_home", "service:index", "changes:index", "claims:index", "providers:index"):
        assert signed_in.get(reverse(where)).status_code == 302
    assert signed_in.get(reverse("service:edit", args=[swimming.pk])).status_code == 302


def test_one_person_may_hold_several_organisations_and_each_ends_by_itself(
    signed_in: Client, provider: Provider, moderator: User
) -> None:
    clinic = Service.objects.get(name="Sleep clinic")
    one = ProviderAccess.objects.create(provider=provider, service=clinic, given_on=TODAY)
    shown = text(page(signed_in, address("providers")).main)
    assert "Saturday swimming" in shown
    assert "Sleep clinic" in shown

    claims.end_access(access=one, by=moderator)

    assert "Sleep clinic" not in text(page(signed_in, address("providers")).main)
    assert signed_in.get(address("provider-change", clinic.slug)).status_code == 404


# Two taps


def test_a_date_is_cancelled_in_two_taps_and_families_see_it_at_once(
    signed_in: Client, client: Client, swimming: Service
) -> None:
    first = page(signed_in, address("providers"))
    where = first.select_one(f'a[href="{address("provider-dates", swimming.slug)}"]')
    assert where is not None
    dates = page(signed_in, str(where["href"]))
    assert text(dates.select_one(".govuk-breadcrumbs a")) == "Your listings"  # all that a phone shows, with the last
    button = dates.select_one("button[name=cancel]")
    assert button is not None
    assert text(button) == "Cancel Saturday 28 November, 10am"

    for _ in range(2):  # a phone may send a tap twice
        send(signed_in, str(where["href"]), cancel=button["value"])

    assert Schedule.objects.get().except_dates == ["2026-11-28"]
    shown = text(page(client, swimming.get_absolute_url()).main)
    assert "Not on: Saturday 28 November" in shown
    again = page(signed_in, str(where["href"])).select_one("button[name=on]")
    assert text(again) == "Put back Saturday 28 November, 10am"
    send(signed_in, str(where["href"]), on=button["value"])
    assert Schedule.objects.get().except_dates == []
    # The editors read of each, and no press says that the rest is right.
    assert Patch.objects.needing_check().count() == 2
    swimming.refresh_from_db()
    assert str(swimming.checked_on) == "2026-11-03"
    assert swimming.history.first().history_change_reason != ""


def test_a_date_that_is_over_by_now_is_said_to_be_so(signed_in: Client, swimming: Service) -> None:
    pressed = f"{Schedule.objects.get().pk}:2026-11-21"

    answer = send(signed_in, address("provider-dates", swimming.slug), cancel=pressed)

    assert "That date is over, or its time was changed" in answer.content.decode()
    assert not Schedule.objects.get().except_dates


def test_who_is_on_each_day_can_cancel_one_of_next_month(signed_in: Client, swimming: Service) -> None:
    Schedule.objects.update(byday="MO,TU,WE,TH,FR")
    where = address("provider-dates", swimming.slug)

    later = page(signed_in, where).select_one("details")

    assert "Cancel Monday 4 January, 10am" in text(later)
    send(signed_in, where, cancel=f"{Schedule.objects.get().pk}:2027-01-04")
    assert Schedule.objects.get().except_dates == ["2027-01-04"]


def test_two_dates_that_are_pressed_at_once_are_both_cancelled(
    signed_in: Client, swimming: Service, monkeypatch: pytest.MonkeyPatch
) -> None:
    dates = quick_updates.get_upcoming_dates

    def read_just_before_the_other_tap(service: Service, **when: Any) -> list[quick_updates.UpcomingDate]:
        found = dates(service, **when)
        Schedule.objects.update(except_dates=["2026-12-05"])
        return found

    monkeypatch.setattr(quick_updates, "get_upcoming_dates", read_just_before_the_other_tap)

    send(signed_in, address("provider-dates", swimming.slug), cancel=f"{Schedule.objects.get().pk}:2026-11-28")

    assert Schedule.objects.get().except_dates == ["2026-11-28", "2026-12-05"]


def test_whose_price_it_is_is_said_once() -> None:
    price = {"option": "Child or young person", "amount": "3.20", "per": "a session", "payer": "child"}

    assert editable_fields.get_field("price-1").shown(price) == "Child or young person, £3.20 a session"


def test_full_space_closed_and_open_again_need_no_approval(
    signed_in: Client, client: Client, swimming: Service
) -> None:
    where = address("provider-places", swimming.slug)
    send(signed_in, where, act="space", weeks="")
    assert "Places now (as of 24 November 2026)" in text(page(client, swimming.get_absolute_url()).main)
    send(signed_in, where, act="full", weeks="8")
    assert "Full: waiting about 8 weeks (as of 24 November 2026)" in text(
        page(client, swimming.get_absolute_url()).main
    )
    assert "Write the weeks as a number" in send(signed_in, where, act="full", weeks="eight").content.decode()

    send(signed_in, address("provider-dates", swimming.slug), closed="yes")
    assert "Closed for now" in text(page(client, swimming.get_absolute_url()).main)
    send(signed_in, where, act="open")
    swimming.refresh_from_db()
    assert swimming.status == Status.ACTIVE
    assert "By the provider (Manager)" in {entry.history_change_reason for entry in swimming.history.all()}


@pytest.mark.slow
def test_what_no_longer_runs_is_said_once_not_on_any_more_and_taken_back_by_still_right(
    client: Client, signed_in: Client, swimming: Service
) -> None:
    for _ in range(2):
        send(signed_in, address("provider-dates", swimming.slug), ended="yes")
    assert [each.reason for each in swimming.flags.open()] == ["closed"]
    assert "they should call first" in text(page(signed_in, address("providers")).main)
    assert swimming.name not in text(page(client, "/local-offer/whats-on/").main)
    assert "Next dates" not in text(page(client, swimming.get_absolute_url()).main)
    assert "next" not in client.get("/local-offer/search.json?q=saturday+swimming").json()["results"][0]
    assert b"BEGIN:VEVENT" not in client.get(f"{swimming.get_absolute_url()}calendar.ics").content

    send(signed_in, address("provider-still-right", swimming.slug), role="Manager")

    assert not swimming.flags.open().exists()
    assert swimming.name in text(page(client, "/local-offer/whats-on/").main)


@pytest.mark.slow
def test_who_closed_reads_so_when_asked_whether_all_is_right_and_opens_again_where_they_closed(
    signed_in: Client, swimming: Service
) -> None:
    Service.objects.filter(pk=swimming.pk).update(alert="No hot water until March.")
    dates = address("provider-dates", swimming.slug)
    send(signed_in, dates, closed="yes")

    asked = text(page(signed_in, address("provider-still-right", swimming.slug)).main)
    assert "Closed for now." in asked
    assert "No hot water until March." in asked
    assert "We are open again" in text(page(signed_in, dates).main)
    send(signed_in, dates, open="yes")

    assert "Closed for now." not in text(page(signed_in, address("provider-still-right", swimming.slug)).main)


def test_the_enter_key_in_the_box_for_weeks_says_nothing_of_the_club(signed_in: Client, swimming: Service) -> None:
    form = page(signed_in, address("provider-places", swimming.slug)).select_one("main form")
    assert form is not None
    pressed_by_enter = form.select("button:not([type=button])")[0]
    assert pressed_by_enter.has_attr("disabled")


@pytest.mark.parametrize(("name", "code"), [("provider-places", "waiting_open"), ("provider-dates", "dates")])
def test_a_page_of_buttons_promises_no_more_than_the_rule(
    signed_in: Client, swimming: Service, name: str, code: str
) -> None:
    assert "Families see it at once." in text(page(signed_in, address(name, swimming.slug)).main)
    ChangeRule.objects.filter(code=code).update(at_once=False)
    said = text(page(signed_in, address(name, swimming.slug)).main)
    assert "at once" not in said
    assert "may look at it before families see it" in said


def test_still_right_is_the_providers_own_word(signed_in: Client, client: Client, swimming: Service) -> None:
    send(signed_in, address("provider-still-right", swimming.slug), role="Manager")

    said_by = swimming.confirmations.first()
    assert said_by is not None
    assert (said_by.by, said_by.role, said_by.way) == ("provider", "Manager", "account")
    assert "Details confirmed by the provider (Manager) today" in text(page(client, swimming.get_absolute_url()).main)


@pytest.mark.slow
@pytest.mark.parametrize(("is_ours", "status"), [(True, "active"), (False, "active"), (False, "defunct")])
def test_a_provider_says_of_getting_in_what_no_other_organisation_has_to_answer_for(
    signed_in: Client, swimming: Service, is_ours: bool, status: str
) -> None:
    place = swimming.places.get().location
    fact = AccessFact.objects.create(location=place, point=access_term("hoist"), answer="yes")
    runs_it = swimming.organization if is_ours else None
    other = Service.objects.create(name="Chess", organization=runs_it, status=status)
    ServiceAtLocation.objects.create(service=other, location=place)
    answers_for_it = is_ours or status == "defunct"

    asked = page(signed_in, address("provider-still-right", swimming.slug))
    send(signed_in, address("provider-still-right", swimming.slug), role="Manager", access="on")

    fact.refresh_from_db()
    assert bool(asked.select("input[name=access]")) == answers_for_it
    assert fact.checked_on == (TODAY if answers_for_it else None)


def test_nobody_says_still_right_of_what_was_changed_since_they_read_it(
    signed_in: Client, moderator: User, swimming: Service
) -> None:
    where = address("provider-still-right", swimming.slug)
    before = form_of(signed_in, where)
    swimming.fees = "£50"
    swimming.save()

    said = text(BeautifulSoup(send(signed_in, where, **before).content, "html.parser").main)
    assert "Saturday swimming changed after you opened this page" in said
    assert "£50" in said
    assert not swimming.confirmations.filter(way=Way.ACCOUNT).exists()

    read = form_of(signed_in, where)
    confirm(service=swimming, confirmer=Confirmer(CheckedBy.COUNCIL, "Officer", Way.PHONE, moderator))
    send(signed_in, where, **read)
    assert swimming.confirmations.filter(way=Way.ACCOUNT).exists()


def test_nobody_says_still_right_while_a_change_of_it_waits(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    sent = proposed(swimming, provider, fees="£50")
    where = address("provider-still-right", swimming.slug)

    said = text(BeautifulSoup(send(signed_in, where, **form_of(signed_in, where)).content, "html.parser").main)
    assert "A change request is awaiting review: Saturday swimming." in said
    assert not swimming.confirmations.filter(way=Way.ACCOUNT).exists()

    take(sent, moderator)
    send(signed_in, where, **form_of(signed_in, where))
    assert swimming.confirmations.filter(way=Way.ACCOUNT).exists()


# A change, field by field


def test_who_has_no_place_yet_is_led_to_where_they_can_add_one(signed_in: Client, swimming: Service) -> None:
    swimming.places.all().delete()

    way = page(signed_in, address("provider-change-page", swimming.slug, "access")).select_one("main form p a")

    assert way is not None
    assert page(signed_in, str(way["href"])).find("h2", string="Add another place")


def test_times_take_effect_by_rule_and_words_wait(signed_in: Client, client: Client, swimming: Service) -> None:
    time = Schedule.objects.get()
    change(signed_in, swimming, "about", description="Swimming with quokkas.")
    change(signed_in, swimming, "times", **{f"schedule-{time.pk}-opens": "11:00"})

    tasks = text(page(signed_in, address("provider-change", swimming.slug)).main)
    assert tasks.count("Changed") == 2
    check = text(page(signed_in, address("provider-check", swimming.slug)).main)
    assert check.index("Families see this at once") < check.index("This waits for the council") < check.index("quokkas")
    preview = text(page(signed_in, address("provider-preview", swimming.slug)).main)
    assert "Swimming with quokkas." in preview
    assert "11am to midday" in preview
    time.refresh_from_db()
    assert f"{time.opens_at:%H:%M}" == "10:00"

    send(signed_in, address("provider-check", swimming.slug))

    time.refresh_from_db()
    assert f"{time.opens_at:%H:%M}" == "11:00"
    assert time.history.first().history_change_reason == "By the provider (Manager)"
    assert set(waiting(swimming)) == {"description"}
    shown = text(page(client, swimming.get_absolute_url()).main)
    assert "quokkas" not in shown
    assert "11am to midday" in shown


def test_what_was_typed_is_never_lost_and_an_unchanged_page_is_no_change(signed_in: Client, swimming: Service) -> None:
    answer = change(signed_in, swimming, "for", minimum_age="six", eligibility_description="My words")
    assert "My words" in answer.content.decode()
    assert "six" in answer.content.decode()
    wrong = BeautifulSoup(answer.content, "html.parser").select_one(".govuk-error-summary")
    assert "From which age? We cannot read what you wrote." in text(wrong)
    for code, _ in editable_fields.PAGES:
        change(signed_in, swimming, code)
    assert not Patch.objects.exists()


def test_what_was_sent_and_waits_is_shown_where_it_was_written(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    proposed(swimming, provider, description="Swimming daily.")

    pages = text(page(signed_in, address("provider-change", swimming.slug)).main)
    about = page(signed_in, address("provider-change-page", swimming.slug, "about"))

    assert "What happens there Waits for the council" in pages
    assert "Who it is for As it is" in pages
    assert "Swimming daily." in text(about.select_one(".govuk-inset-text"))


@pytest.mark.slow
def test_whoever_takes_the_place_of_a_person_to_ask_for_agrees_to_it_themselves(
    signed_in: Client, swimming: Service, moderator: User
) -> None:
    agreed = {"is_personal": True, "agreed_on": date(2026, 1, 5), "agreed_with": "Jane, to Jo"}
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **agreed)
    Contact.objects.create(service=swimming, name="Never asked", is_personal=True)
    asked = address("provider-change-page", swimming.slug, "contact")
    assert "Never asked" not in str(page(signed_in, asked))

    change(signed_in, swimming, "contact", url="quill.example")  # who changes something else is asked nothing
    key = f"contact-{jane.pk}"
    refused = change(signed_in, swimming, "contact", **{f"{key}-name": "Tom"})
    assert "Ask them first." in refused.content.decode()
    change(signed_in, swimming, "contact", **{f"{key}-name": "Tom", f"{key}-agreed": "on"})
    send(signed_in, address("provider-check", swimming.slug))
    take(Patch.objects.get(), moderator)

    jane.refresh_from_db()
    assert (jane.name, jane.is_public, jane.agreed_with) == ("Tom", True, "Tom, as the provider says")
    assert jane.agreed_on == TODAY


def test_who_takes_back_that_they_may_be_named_is_gone_at_once(signed_in: Client, swimming: Service) -> None:
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **AGREED)
    told = {"name": "Dance", "description": "Ring Jane on 01632 960111."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **told)

    change(signed_in, swimming, "contact", **{f"contact-{jane.pk}-gone": "on"})
    send(signed_in, address("provider-check", swimming.slug))

    assert not swimming.contacts.filter(name="Jane").exists()
    assert "960111" not in text(page(signed_in, dance.get_absolute_url()).main)
    assert not waiting(swimming)


@pytest.mark.slow
def test_a_version_from_before_somebody_was_taken_away_does_not_tell_their_number(
    swimming: Service, moderator: User
) -> None:
    swimming.description = "Ring Jane on 01632 960111."
    swimming.save()
    before = Service.history.filter(id=swimming.pk).latest("history_date")
    Service.history.filter(id=swimming.pk).update(history_date=before.history_date - timedelta(hours=1))
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **AGREED)
    editable_fields.save_values(
        editable_fields.load_listing(swimming.pk), {f"contact-{jane.pk}": None}, by=None, reason="By the provider"
    )

    restore(service=swimming, at=before.history_date - timedelta(hours=1), by=moderator)

    assert Service.objects.get(pk=swimming.pk).description == "Ring Jane on (kept private)."


@pytest.mark.slow
@pytest.mark.parametrize("other", [Contact(name="Tom Cole", **AGREED), Phone(description="The office")])
def test_a_number_that_others_share_stays_when_one_of_them_is_taken_away(
    signed_in: Client, swimming: Service, other: Contact | Phone
) -> None:
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", email="jane@x.example", **AGREED)
    other.service = swimming
    setattr(other, "phone" if isinstance(other, Contact) else "number", "+44 1632 960111")
    other.save()
    told = {"name": "Dance", "description": "Ring the office on 01632 960111, or write to jane@x.example."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **told)

    change(signed_in, swimming, "contact", **{f"contact-{jane.pk}-gone": "on"})
    send(signed_in, address("provider-check", swimming.slug))

    dance.refresh_from_db()
    assert dance.description == "Ring the office on 01632 960111, or write to (kept private)."
    assert "+44 1632 960111" in text(page(signed_in, swimming.get_absolute_url()).main)


@pytest.mark.slow
def test_a_number_that_others_share_takes_no_privacy_from_the_one_beside_it(swimming: Service) -> None:
    both = "01632 960111 / 07700 900555"
    jane = Contact.objects.create(service=swimming, name="Jane", phone=both, **AGREED)
    Phone.objects.create(service=swimming, number="01632 960111")
    told = {"name": "Dance", "description": "Ring 01632 960111, or Jane on 07700 900555."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **told)

    editable_fields.save_values(
        editable_fields.load_listing(swimming.pk), {f"contact-{jane.pk}": None}, by=None, reason="By the provider"
    )

    dance.refresh_from_db()
    assert dance.description == "Ring 01632 960111, or Jane on (kept private)."


def test_a_listing_that_is_closed_for_good_keeps_nobodys_number_public(signed_in: Client, swimming: Service) -> None:
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", **AGREED)
    theirs = {"organization": swimming.organization}
    dance = Service.objects.create(name="Dance", description="Ring Jane on 01632 960111.", status="active", **theirs)
    closed = Service.objects.create(name="Summer club", status="defunct", **theirs)
    Contact.objects.create(service=closed, name="Jane", phone="01632 960111", **AGREED)

    change(signed_in, swimming, "contact", **{f"contact-{jane.pk}-gone": "on"})
    send(signed_in, address("provider-check", swimming.slug))

    dance.refresh_from_db()
    assert dance.description == "Ring Jane on (kept private)."


def test_the_number_of_who_agreed_is_private_once_their_provider_names_somebody_else(swimming: Service) -> None:
    jane = Contact.objects.create(service=swimming, name="Jane", phone="01632 960111", email="us@x.example", **AGREED)
    told = {"name": "Dance", "description": "Ring Jane on 01632 960111, or write to us@x.example."}
    dance = Service.objects.create(organization=swimming.organization, status="active", **told)
    key = f"contact-{jane.pk}"
    tom = editable_fields.read(editable_fields.load_listing(swimming.pk), key) | {"name": "Tom", "phone": "01632 960222"}

    editable_fields.save_values(editable_fields.load_listing(swimming.pk), {key: tom}, by=None, reason="By the provider")

    dance.refresh_from_db()
    assert dance.description == "Ring Jane on (kept private), or write to us@x.example."
    assert swimming.contacts.get().is_public


def test_a_team_whose_number_its_provider_corrects_stays_a_team(swimming: Service, provider: Provider) -> None:
    team = Contact.objects.create(service=swimming, name="Carousel team", phone="01632 960111")
    key = f"contact-{team.pk}"
    said = editable_fields.read(editable_fields.load_listing(swimming.pk), key) | {
        "phone": "01632 960222",
        "agreed": "2026-11-24",
    }

    editable_fields.save_values(editable_fields.load_listing(swimming.pk), {key: said}, by=None, reason="By the provider")

    team.refresh_from_db()
    assert (team.phone, team.is_personal) == ("01632 960222", False)


def test_a_persons_own_number_is_asked_for_only_where_they_agree(signed_in: Client, swimming: Service) -> None:
    asked = page(signed_in, address("provider-change-page", swimming.slug, "contact"))

    label = asked.select_one('label[for$="phone-new-for"]')
    assert label is not None
    assert text(label).startswith("What is it for?")
    assert "A person’s own number goes under “Whom to ask for”, once they agree." in text(label.parent)


@pytest.mark.slow
def test_every_page_of_the_form_gives_and_takes_away(signed_in: Client, swimming: Service, moderator: User) -> None:
    at = swimming.places.get()
    time, price = Schedule.objects.get(), swimming.cost_options.get()
    hoist = f"access-{at.location_id.hex}-hoist"
    change(
        signed_in,
        swimming,
        "cost",
        **{f"price-{price.pk}-gone": "on", "price-new-amount": "£4.50", "price-new-per": "a session"},
    )
    change(signed_in, swimming, "times", **{"schedule-new-byday": ["MO", "WE"], "schedule-new-opens": "5pm"})
    change(signed_in, swimming, "access", **{f"{hoist}-answer": "yes", f"{hoist}-words": "By the deep end"})
    change(signed_in, swimming, "contact", **{"phone-new-number": "01632 960333", "url": "quill.example"})
    change(
        signed_in,
        swimming,
        "for",
        minimum_age="6.5",
        diagnosis="needed",
        **{"language-new-name": "british sign language"},
    )
    question = editable_fields.BY_CODE["answer"].changes(editable_fields.load_listing(swimming.pk)).__next__()
    change(signed_in, swimming, "questions", **{question.key: "More confidence in water."})
    preview = text(page(signed_in, address("provider-preview", swimming.slug)).main)
    for words in (
        "£4.50 a session",
        "Every Monday and Wednesday",
        "By the deep end",
        "01632 960333",
        "Ages 6.5 to 11",
        OUTPOST_QUESTIONS[0],
        "More confidence in water.",
    ):
        assert words in preview
    send(signed_in, address("provider-check", swimming.slug))

    take(Patch.objects.get(), moderator)

    held = editable_fields.load_listing(swimming.pk)
    assert [str(each.amount) for each in held.cost_options.all()] == ["4.50"]
    assert [(each.byday, each.freq) for each in held.schedules.all()] == [(time.byday, "WEEKLY"), ("MO,WE", "WEEKLY")]
    assert held.phones.get().number == "01632 960333"
    assert [(each.code, each.name) for each in held.languages.all()] == [("bsl", "british sign language")]
    assert [(each.question, each.answer) for each in held.answers.all()] == [(OUTPOST_QUESTIONS[0], "More confidence in water.")]
    assert (held.url, held.minimum_age, held.diagnosis) == ("https://quill.example", 6.5, "needed")
    fact = held.places.get().location.accessibility.get(point__code="hoist")
    assert (fact.answer, fact.description, fact.checked_on) == ("yes", "By the deep end", None)


def test_the_oldest_age_is_never_below_the_youngest(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    refused = change(signed_in, swimming, "for", minimum_age="14", maximum_age="5")
    assert "The maximum age cannot be lower than the minimum age." in refused.content.decode()
    assert not PatchRow.objects.exists()

    # Each fits, but a moderator may take one without the other.
    patch = proposed(swimming, provider, minimum_age=14.0, maximum_age=18.0)
    youngest = patch.rows.get(key="minimum_age")
    with pytest.raises(ActionError, match="Up to which age"):
        changes.decide(patch=patch, choices={youngest.pk: RowDecision(RowState.TAKEN, 5.0)}, by=moderator)
    take(patch, moderator)
    swimming.refresh_from_db()
    assert (swimming.minimum_age, swimming.maximum_age) == (14, 18)


def test_what_waits_stands_before_what_is_done(swimming: Service) -> None:
    now = timezone.now()
    done = Patch.objects.create(service=swimming, sent_at=now, closed_at=now, harm=1)
    waits = Patch.objects.create(service=swimming, sent_at=now - timedelta(days=9), harm=3)
    claimed = {"name": "Club", "email": "a@example.org", "received_on": TODAY}
    accepted = Claim.objects.create(**claimed, state="accepted", decided_on=TODAY)
    new = Claim.objects.create(**claimed)

    assert list(Patch.objects.sent().work_first()) == [waits, done]
    assert list(Claim.objects.work_first()) == [new, accepted]


def test_a_postcode_that_cannot_be_is_said_at_once(signed_in: Client, swimming: Service, moderator: User) -> None:
    slip = "No postcode starts with CV56."
    KnownPlace.objects.create(key="cv7", name="CV7", kind="outcode", latitude=52.5, longitude=-1.6)

    assert slip in change(signed_in, swimming, "where", **{"place-new-postcode": "CV56 9ZZ"}).content.decode()
    with pytest.raises(ValidationError, match=slip):
        Location(postal_code="CV56 9ZZ").full_clean()
    Location(postal_code="CV6 9ZZ").full_clean()  # a new street, perhaps


@pytest.mark.slow
def test_another_postcode_is_another_place_and_the_old_one_stays_what_it_is(
    signed_in: Client, client: Client, swimming: Service, moderator: User
) -> None:
    at = swimming.places.get()
    old = at.location
    lift = f"access-{old.pk.hex}-lift"
    AccessFact.objects.create(location=old, point=access_term("hoist"), answer="yes")
    where = f"place-{at.pk}"
    said = change(signed_in, swimming, "where", **{f"{where}-postcode": "CV1", "place-new-postcode": "CV2 1AA"})
    assert "Write the whole postcode" in said.content.decode()
    moved = {f"{where}-name": "Fern Baths", f"{where}-street": "2 Fern Street", f"{where}-postcode": "cv21ab"}
    change(signed_in, swimming, "where", **moved, **{"place-new-postcode": "CV3 1AA", "place-new-secret": "on"})
    change(signed_in, swimming, "access", **{f"{lift}-answer": "yes"})
    preview = text(page(signed_in, address("provider-preview", swimming.slug)).main)
    assert "2 Fern Street" in preview
    assert "CV3 1AA" not in preview
    send(signed_in, address("provider-check", swimming.slug))
    assert "Fern" not in text(page(client, swimming.get_absolute_url()).main)

    take(Patch.objects.get(), moderator)

    new, secret = (each.location for each in swimming.places.order_by("pk"))
    assert (new.name, new.postal_code, [str(fact.point) for fact in new.accessibility.all()]) == (
        "Fern Baths",
        "CV2 1AB",
        ["Lift"],
    )
    assert (secret.postal_code, secret.mask_exact_address) == ("CV3 1AA", True)
    old.refresh_from_db()
    assert (old.name, [str(fact.point) for fact in old.accessibility.all()]) == ("Quill Pool", ["Hoist"])


def test_how_one_gets_in_at_a_new_place_can_be_taken_after_its_address(
    swimming: Service, provider: Provider, moderator: User
) -> None:
    at = swimming.places.get()
    held = editable_fields.load_listing(swimming.pk)
    where, lift = f"place-{at.pk}", f"access-{at.location_id.hex}-lift"
    new = editable_fields.read(held, where) | {"postcode": "CV2 1AB"}
    patch = proposed(swimming, provider, **{where: new, lift: {"answer": "yes", "words": "At the back"}})
    address_alone = {patch.rows.get(key=where).pk: RowDecision(RowState.TAKEN, editable_fields.read(held, where))}
    changes.decide(patch=patch, choices=address_alone, by=moderator)

    take(patch, moderator)

    location = swimming.places.get().location
    assert location.postal_code == "CV2 1AB"
    assert [fact.description for fact in location.accessibility.all()] == ["At the back"]


def test_what_holds_at_one_of_several_places_says_at_which(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    at = swimming.places.get()
    hall = ServiceAtLocation.objects.create(service=swimming, location=Location.objects.create(name="Fern Hall"))
    for place in (at, hall):
        Schedule.objects.create(service_at_location=place, byday="MO", opens_at=time(16), closes_at=time(17))

    form = text(page(signed_in, address("provider-change-page", swimming.slug, "times")).main)

    for name in ("Quill Pool", "Fern Hall"):
        assert f"Time: Monday, 16:00 to 17:00, at {name}" in form
    hoist = f"access-{hall.location_id.hex}-hoist"
    patch = proposed(swimming, provider, **{hoist: {"answer": "yes", "words": ""}})
    assert patch.rows.get().label == "Fern Hall: Hoist"


def test_a_place_that_is_taken_away_says_which_times_and_prices_go_with_it(
    signed_in: Client, swimming: Service, moderator: User
) -> None:
    at = swimming.places.get()
    Schedule.objects.create(service_at_location=at, byday="TH", opens_at=time(16), closes_at=time(17))
    CostOption.objects.create(service_at_location=at, option="Locker", amount=1)
    form = page(signed_in, address("provider-change-page", swimming.slug, "where"))
    assert "Have you moved? Then write the new address above." in text(form.main)

    change(signed_in, swimming, "where", **{f"place-{at.pk}-gone": "on"})

    check = text(page(signed_in, address("provider-check", swimming.slug)).main)
    assert "Place: Quill Pool, with Thursday, 16:00 to 17:00; Locker, £1.00" in check


def test_the_place_of_another_listing_is_never_renamed(swimming: Service, provider: Provider, moderator: User) -> None:
    at = swimming.places.get()
    clinic = Service.objects.get(name="Sleep clinic")
    ServiceAtLocation.objects.create(service=clinic, location=at.location)
    AccessFact.objects.create(location=at.location, point=access_term("hoist"), answer="yes", description="A new one")
    Location.objects.filter(pk=at.location_id).update(description="Behind the library")
    key, lift = f"place-{at.pk}", f"access-{at.location_id.hex}-lift"
    now = editable_fields.read(editable_fields.load_listing(swimming.pk), key)
    said = {key: now | {"name": "Our pool"}, lift: {"answer": "no", "words": ""}}
    take(proposed(swimming, provider, **said), moderator)
    ours = swimming.places.get().location
    assert (ours.name, ours.description) == ("Our pool", "Behind the library")
    assert {str(fact.point): fact.answer for fact in ours.accessibility.all()} == {"Hoist": "yes", "Lift": "no"}
    assert "Our pool" not in clinic.places.values_list("location__name", flat=True)
    assert [str(fact.point) for fact in at.location.accessibility.all()] == ["Hoist"]


def test_a_postcode_that_was_kept_without_its_space_is_no_change(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    Location.objects.filter(services__service=swimming).update(postal_code="cv15aa")

    change(signed_in, swimming, "where")

    assert changes.get_draft(service=swimming, provider=provider) is None


def test_an_address_is_kept_secret_at_once_and_not_when_somebody_has_read_it(
    signed_in: Client, client: Client, swimming: Service, moderator: User
) -> None:
    at = swimming.places.get()
    where, street = f"place-{at.pk}", at.location.address_1
    same_house = Service.objects.create(name="Mothers' group", organization=swimming.organization, status="active")
    ServiceAtLocation.objects.create(service=same_house, location=at.location)
    assert street in text(page(client, same_house.get_absolute_url()).main)

    change(signed_in, swimming, "where", **{f"{where}-secret": "on"})
    assert "This waits" not in text(page(signed_in, address("provider-check", swimming.slug)).main)
    send(signed_in, address("provider-check", swimming.slug))

    for listing in (swimming, same_house):
        assert street not in text(page(client, listing.get_absolute_url()).main)
    assert not waiting(swimming)


def test_an_address_that_is_only_written_to_says_so_can_be_changed_and_stays_so(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    at = swimming.places.get()
    Location.objects.filter(pk=at.location_id).update(location_type=LocationType.POSTAL)
    asked = text(page(signed_in, address("provider-change-page", swimming.slug, "where")).main)
    assert f"Place: {at.location.name} (for letters only)" in asked
    held = editable_fields.read(editable_fields.load_listing(swimming.pk), f"place-{at.pk}")

    take(proposed(swimming, provider, **{f"place-{at.pk}": held | {"postcode": "CV2 1AB"}}), moderator)

    moved = swimming.places.get().location
    assert (moved.postal_code, moved.location_type) == ("CV2 1AB", LocationType.POSTAL)


def test_what_a_source_left_half_said_keeps_nobody_from_changing_the_rest(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    at = swimming.places.get()
    Location.objects.filter(pk=at.location_id).update(postal_code="Nationwide")
    hall = {"place-new-name": "Fern Hall", "place-new-postcode": "CV2 1AB"}

    change(signed_in, swimming, "where", **hall)
    change(signed_in, swimming, "where", **{f"place-{at.pk}-secret": "on"})

    draft = changes.get_draft(service=swimming, provider=provider)
    assert draft is not None
    assert {row.key for row in draft.rows.all()} == {"place-new", f"place-{at.pk}"}


def test_an_answer_that_no_form_of_ours_would_take_keeps_nobody_from_changing_the_rest(
    signed_in: Client, swimming: Service
) -> None:
    place = swimming.places.get().location
    AccessFact.objects.create(location=place, point=access_term("lift"), answer="not_asked", description="Ask at the desk.")
    Service.objects.filter(pk=swimming.pk).update(description="We swim.\n" * 1_000)
    long = "We swim.\r\n" * 1_000

    change(signed_in, swimming, "about", description=long, alert="Bring a towel.")
    key = f"access-{place.pk.hex}-hoist"
    change(signed_in, swimming, "access", **{f"{key}-answer": "no", f"{key}-words": "It is broken."})

    assert {row.key for row in PatchRow.objects.all()} == {"alert", key}


@pytest.mark.slow
def test_the_old_address_is_secret_at_once_where_the_new_one_waits(
    signed_in: Client, client: Client, swimming: Service, moderator: User
) -> None:
    at = swimming.places.get()
    where, street = f"place-{at.pk}", at.location.address_1
    moved = {f"{where}-secret": "on", f"{where}-street": "2 Fern Street", f"{where}-postcode": "CV2 1AB"}
    change(signed_in, swimming, "where", **moved)
    assert "Nobody reads the address" in text(page(signed_in, address("provider-check", swimming.slug)).main)

    send(signed_in, address("provider-check", swimming.slug))

    shown = text(page(client, swimming.get_absolute_url()).main)
    assert street not in shown
    assert "CV2" not in shown
    take(Patch.objects.get(), moderator)
    assert swimming.places.get().location.address_1 == "2 Fern Street"


def test_a_moderator_splits_a_patch_and_the_provider_reads_why(
    signed_in: Client, client: Client, swimming: Service, provider: Provider, moderator: User,
    django_capture_on_commit_callbacks: Any,
) -> None:  # fmt: skip
    patch = proposed(
        swimming, provider, description="Swimming daily.", fees="Two pounds!!", application_process="Just come."
    )
    held = editable_fields.load_listing(swimming.pk)
    with django_capture_on_commit_callbacks(execute=True):
        take(
            patch,
            moderator,
            fees=RowDecision(RowState.AMENDED, editable_fields.read(held, "fees"), "£2 a session", "We write prices so"),
            application_process=RowDecision(RowState.REFUSED, "", reason="The pool asks people to book"),
        )

    shown = text(page(client, swimming.get_absolute_url()).main)
    assert "Swimming daily." in shown
    assert "£2 a session" in shown
    assert "Just come" not in shown
    body = str(mail.outbox[-1].body)
    assert mail.outbox[-1].to == ["pat@quill.example"]
    assert "The pool asks people to book" in body
    main = page(signed_in, address("provider-listing", swimming.slug)).main
    own = text(main)
    assert "Not accepted" in own
    assert "Why: We write prices so" in own
    assert "daily." in {text(mark) for mark in main.select("mark")}  # the words that differ
    swimming.refresh_from_db()
    assert swimming.history.first().history_user_id == moderator.pk
    assert str(swimming.checked_on) == "2026-11-03"  # taking a change confirms nothing


def test_a_reason_is_needed_and_nothing_is_decided_twice(
    swimming: Service, provider: Provider, moderator: User
) -> None:
    patch = proposed(swimming, provider, description="Swimming daily.")
    row = patch.rows.get()
    live = swimming.description
    for choice in (RowDecision(RowState.REFUSED, live), RowDecision(RowState.AMENDED, live, "Other")):
        with raises_code(ActionError, "reason_required"):
            changes.decide(patch=patch, choices={row.pk: choice}, by=moderator)
    with raises_code(ActionError, "decision_required"):
        changes.decide(patch=patch, choices={}, by=moderator)
    take(patch, moderator)
    with raises_code(ActionError, "already_decided"):
        changes.decide(patch=patch, choices={row.pk: RowDecision(RowState.TAKEN, "Swimming daily.")}, by=moderator)


def test_a_newer_value_on_the_listing_is_shown_and_not_overwritten(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    time = Schedule.objects.get()
    change(signed_in, swimming, "times", **{f"schedule-{time.pk}-opens": "11:00"})
    time.opens_at = "09:30"
    time.save()

    assert "It reads now: Saturday, 09:30 to 12:00" in text(
        page(signed_in, address("provider-check", swimming.slug)).main
    )
    send(signed_in, address("provider-check", swimming.slug))

    time.refresh_from_db()
    assert f"{time.opens_at:%H:%M}" == "09:30"
    assert set(waiting(swimming)) == {f"schedule-{time.pk}"}  # times take effect at once, but not over another's


def test_what_a_moderator_did_not_read_is_not_overwritten(
    swimming: Service, provider: Provider, moderator: User
) -> None:
    patch = proposed(swimming, provider, description="Swimming daily.")
    read = swimming.description
    swimming.description = "Somebody else's words."
    swimming.save()

    with raises_code(ActionError, "listing_changed"):
        changes.decide(patch=patch, choices={patch.rows.get().pk: RowDecision(RowState.TAKEN, read)}, by=moderator)

    swimming.refresh_from_db()
    assert swimming.description == "Somebody else's words."


def test_a_page_that_was_open_while_somebody_edited_is_no_word_of_the_provider(
    signed_in: Client, swimming: Service
) -> None:
    where = address("provider-change-page", swimming.slug, "about")
    form = form_of(signed_in, where)
    swimming.description = "An editor's words."
    swimming.save()

    signed_in.post(where, form | {"alert": "Bring a coin."}, **OURS)

    assert set(PatchRow.objects.values_list("key", flat=True)) == {"alert"}


def test_what_is_said_of_a_place_others_use_waits(swimming: Service, provider: Provider) -> None:
    at = swimming.places.get()
    key = f"access-{at.location_id.hex}-lift"
    ChangeRule.objects.filter(code="access").update(at_once=True)
    assert proposed(swimming, provider, **{key: {"answer": "yes", "words": ""}}).closed_at
    ServiceAtLocation.objects.create(service=Service.objects.get(name="Sleep clinic"), location=at.location)

    patch = proposed(swimming, provider, **{key: {"answer": "no", "words": ""}})

    assert patch.closed_at is None


def test_the_rule_is_the_councils(swimming: Service, provider: Provider) -> None:
    assert ChangeRule.objects.get(code="schedule").at_once
    ChangeRule.objects.filter(code="fees").update(at_once=True)

    proposed(swimming, provider, fees="£3")

    swimming.refresh_from_db()
    assert swimming.fees == "£3"


def test_what_is_of_little_harm_takes_effect_at_once_for_who_was_right_often_enough(
    swimming: Service, provider: Provider, moderator: User
) -> None:
    settings = OfferSettings.load()
    settings.accepted_to_be_trusted = 2
    settings.save()
    for words in ("One.", "Two."):
        patch = proposed(swimming, provider, alert=words)
        assert patch.closed_at is None
        take(patch, moderator)

    patch = proposed(swimming, provider, alert="Three.", fees="£9")
    assert {row.key: row.state for row in patch.rows.all()} == {"alert": "at_once", "fees": "waiting"}
    assert patch in Patch.objects.needing_check()

    take(patch, moderator, fees=RowDecision(RowState.REFUSED, editable_fields.read(swimming, "fees"), reason="Is it?"))
    assert not is_trusted(provider)  # a refusal begins the count anew


def test_a_moderator_says_whom_we_trust(swimming: Service, provider: Provider) -> None:
    client, access = role("Moderator"), provider.accesses.get()
    screen = reverse("providers:end", args=[access.pk])
    assert "0 changes were accepted in a row" in client.get(screen).content.decode()
    client.post(reverse("providers:trust", args=[access.pk]), {"trust": "always"})
    assert proposed(swimming, provider, alert="Bring a towel.").closed_at
    client.post(reverse("providers:trust", args=[access.pk]), {"trust": "never"})
    assert proposed(swimming, provider, alert="Bring two.").closed_at is None


def test_who_presses_send_twice_reads_what_was_sent(signed_in: Client, swimming: Service) -> None:
    change(signed_in, swimming, "about", description="Swimming with quokkas.")
    where = address("provider-check", swimming.slug)
    send(signed_in, where)

    second = signed_in.post(where, follow=True, **OURS)

    assert "quokkas" in text(BeautifulSoup(second.content, "html.parser").main)


def test_a_tick_and_nothing_else_confirms_the_rest(signed_in: Client, swimming: Service) -> None:
    change(signed_in, swimming, "asking", carer="free")
    send(signed_in, address("provider-check", swimming.slug))
    assert swimming.confirmations.filter(way="account").count() == 0

    change(signed_in, swimming, "asking", carer="pays")
    send(signed_in, address("provider-check", swimming.slug), right="yes")
    assert swimming.confirmations.filter(way="account").count() == 1


@pytest.mark.slow
def test_a_tick_confirms_nothing_that_was_changed_since_the_last_page_was_opened(
    signed_in: Client, swimming: Service
) -> None:
    change(signed_in, swimming, "asking", carer="free")
    where = address("provider-check", swimming.slug)
    before = form_of(signed_in, where)
    swimming.fees = "£50"
    swimming.save()

    said = text(BeautifulSoup(send(signed_in, where, **before, right="yes").content, "html.parser").main)
    assert "Saturday swimming changed after you opened this page" in said
    assert not swimming.patches.sent().exists()

    send(signed_in, where, **form_of(signed_in, where), right="yes")
    assert swimming.patches.sent().exists()
    assert swimming.confirmations.filter(way=Way.ACCOUNT).exists()


def test_what_waits_can_be_taken_back_and_what_is_drafted_thrown_away(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    patch = proposed(swimming, provider, description="Oops.")
    send(signed_in, address("provider-take-back", swimming.slug, patch.pk))
    assert not Patch.objects.waiting().exists()
    change(signed_in, swimming, "about", description="Oops.")
    send(signed_in, address("provider-discard", swimming.slug))
    assert changes.get_draft(service=swimming, provider=provider) is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("given", "kept", "read"),
    [
        ({"byday": ["SA"], "week": "2"}, ("2SA", "MONTHLY", None), "Second Saturday of the month"),
        ({"byday": ["SA", "SU"], "week": "-1"}, ("-1SA,-1SU", "MONTHLY", None), "Last Saturday and last Sunday"),
        ({"day": "05/12/2026"}, ("", "", date(2026, 12, 5)), "Saturday 5 December"),
    ],
)
def test_a_provider_adds_what_is_on_once_a_month_or_on_one_day(
    signed_in: Client, swimming: Service, moderator: User, given: dict[str, Any], kept: tuple[Any, ...], read: str
) -> None:
    asked = {f"schedule-new-{name}": value for name, value in given.items()}
    change(signed_in, swimming, "times", **asked, **{"schedule-new-opens": "10am"})
    assert read in text(page(signed_in, address("provider-preview", swimming.slug)).main)
    send(signed_in, address("provider-check", swimming.slug))

    made = Schedule.objects.latest("pk")
    assert (made.byday, made.freq, made.valid_from) == kept
    assert (
        editable_fields.TIMES.of(made).items()
        >= {name: value for name, value in given.items() if name != "day"}.items()
    )


@pytest.mark.slow
@pytest.mark.parametrize(
    ("typed", "meant"), [("1,50", "1.50"), ("£3", "3.00"), ("1,250", "1250.00"), ("1,250.50", "1250.50")]
)
def test_a_price_is_read_as_people_write_it(swimming: Service, signed_in: Client, typed: str, meant: str) -> None:
    change(signed_in, swimming, "cost", **{"price-new-amount": typed, "price-new-per": "a session"})

    assert PatchRow.objects.get(key="price-new").proposed["amount"] == meant


@pytest.mark.slow
def test_a_stay_for_the_night_ends_the_next_morning(signed_in: Client, swimming: Service) -> None:
    Schedule.objects.update(opens_at=time(18), closes_at=time(10))
    held = Schedule.objects.get()
    stay = {"schedule-new-byday": ["FR"], "schedule-new-opens": "5pm", "schedule-new-closes": "9:30am"}

    refused = change(signed_in, swimming, "times", **stay)
    assert "tick that it ends the next morning" in refused.content.decode()
    change(signed_in, swimming, "times", **stay, **{"schedule-new-overnight": "on"})
    send(signed_in, address("provider-check", swimming.slug))

    new = Schedule.objects.exclude(pk=held.pk).get()
    assert (new.byday, new.opens_at, new.closes_at) == ("FR", time(17), time(9, 30))


def test_a_new_day_is_still_to_come(signed_in: Client, swimming: Service) -> None:
    over = {"schedule-new-day": "05/12/2025", "schedule-new-opens": "10am"}
    assert "This day is over" in change(signed_in, swimming, "times", **over).content.decode()


@pytest.mark.slow
@pytest.mark.parametrize("typed", ["05/12/2026", "5 December 2026", "5 Dec 2026", "5.12.2026"])
def test_a_day_is_read_as_people_write_it(signed_in: Client, swimming: Service, typed: str) -> None:
    change(signed_in, swimming, "times", **{"schedule-new-day": typed, "schedule-new-opens": "10am"})

    assert PatchRow.objects.get(key="schedule-new").proposed["day"] == "2026-12-05"


@pytest.mark.slow
@pytest.mark.parametrize("typed", ["4.30", "4:30", "5"])
def test_an_hour_of_the_afternoon_is_not_taken_for_the_night(signed_in: Client, swimming: Service, typed: str) -> None:
    sent = {"schedule-new-byday": ["MO"], "schedule-new-opens": typed}

    said = change(signed_in, swimming, "times", **sent).content.decode()

    assert "Write a time, such as 10:00 or 4pm." in said
    assert f'value="{typed}"' in said


def test_days_of_the_week_and_one_day_are_not_said_together(signed_in: Client, swimming: Service) -> None:
    both = {"schedule-new-byday": ["SA"], "schedule-new-day": "05/12/2026", "schedule-new-opens": "10am"}
    assert "not both" in change(signed_in, swimming, "times", **both).content.decode()


def test_a_suspended_listing_is_not_changed_and_its_provider_never_reads_why(
    signed_in: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    change(signed_in, swimming, "about", description="Oops.")
    where = address("provider-change-page", swimming.slug, "about")
    typed = form_of(signed_in, where) | {"description": "Typed while it was suspended."}
    suspend(service=swimming, reason="A disclosure about a quokka", by=moderator)

    shown = page(signed_in, address("providers")).main
    assert "Families cannot see it now. Please call the council." in text(shown)
    assert "quokka" not in text(page(signed_in, address("provider-listing", swimming.slug)).main)
    signed_in.post(where, typed, **OURS)
    for name in ("provider-check", "provider-change", "provider-places"):
        answer = signed_in.get(address(name, swimming.slug), follow=True)
        assert "What you wrote is kept." in text(BeautifulSoup(answer.content, "html.parser").main)
    draft = changes.get_draft(service=swimming, provider=provider)
    assert draft is not None
    assert draft.rows.get().proposed == "Typed while it was suspended."
    with pytest.raises(ActionError, match="Call the council"):
        changes.submit_draft(patch=draft, role="")


def test_a_school_is_asked_for_its_places_and_a_club_is_not(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    asked = "How do families apply for a place, and by when?"
    where = address("provider-change-page", swimming.slug, "asking")
    assert asked not in signed_in.get(where).content.decode()

    Service.objects.filter(pk=swimming.pk).update(kind=Kind.SETTING)
    change(signed_in, swimming, "asking", admission_process="By 31 October.")

    assert asked in signed_in.get(where).content.decode()
    draft = changes.get_draft(service=swimming, provider=provider)
    assert draft is not None
    assert draft.rows.get().proposed == "By 31 October."


# Nothing unapproved is public


WORD = "quokka"


def test_no_public_address_shows_an_unapproved_word(
    client: Client,
    searched: None,
    swimming: Service,
    provider: Provider,
    moderator: User,
    django_capture_on_commit_callbacks: Any,
) -> None:
    held = editable_fields.load_listing(swimming.pk)
    texts = {
        key: f"{editable_fields.read(held, key)} {WORD}".strip()
        for key in ("name", "description", "alert", "eligibility_description", "application_process", "fees",
                    "wait_time", "waiting_meanwhile", "who_decides", "admission_places", "admission_process")
    }  # fmt: skip
    at = swimming.places.get()
    parts: dict[str, Any] = {
        "url": f"https://{WORD}.example/",
        "email": f"{WORD}@example.org",
        "phone-new": {"number": "01632 960444", "for": WORD},
        "contact-new": {"name": WORD, "role": WORD, "phone": "", "email": "", "agreed": "2026-11-24"},
        "price-new": {"option": WORD, "amount": None, "per": WORD, "payer": ""},
        f"access-{at.location_id.hex}-lift": {"answer": "yes", "words": WORD},
    }
    text_fields = {
        field.code for field in editable_fields.FIELDS if getattr(field, "kind", "") in ("text", "long", "web", "mail")
    }
    assert text_fields <= texts.keys() | parts.keys()  # a field that is added is walked too
    with django_capture_on_commit_callbacks(execute=True):
        sent = proposed(swimming, provider, **texts, **parts)
        changes.save_draft_page(service=swimming, provider=provider, page=[("description", "", f"A draft {WORD}")])
        claims.submit_claim(email=f"{WORD}@example.org", role="Owner", name=f"New {WORD}", kind="activity", description=WORD)
        claims.submit_claim(email=f"{WORD}@example.org", role="Owner", proof=WORD, service=swimming)
        new = Claim.objects.get(is_new=True)
        claims.accept(claim=new, by=moderator)
    assert sent.rows.count() == sent.in_state(RowState.WAITING).count() == len(texts) + len(parts)
    new.refresh_from_db()
    assert new.service is not None

    for where in [
        *naming(swimming),
        f"/local-offer/my-list/?ids={new.service.pk.hex}",
        f"/local-offer/services/{new.service.slug}/calendar.ics",
        f"{FEED}/services?modified_after=2020-01-01T00:00:00Z&full=true",
        f"{FEED}/services/{swimming.pk}",
        f"{FEED}/services/{new.service.pk}",
        "/local-offer/changes.atom",
        "/local-offer/coverage/",
        "/local-offer/",
    ]:
        words = said(client, where).lower().replace(new.service.slug, "")
        assert WORD not in words, where
    found = f"/local-offer/search.json?q={WORD}"
    assert client.get(found).json()["results"] == []
    assert get(client, "/services", search=WORD)["contents"] == []

    with django_capture_on_commit_callbacks(execute=True):
        take(sent, moderator)
    assert WORD in said(client, swimming.get_absolute_url())
    assert client.get(found).json()["results"]


# Claims


def test_a_claim_is_answered_with_a_mail_and_lets_in_only_when_accepted(
    client: Client, swimming: Service, moderator: User, django_capture_on_commit_callbacks: Any, monkeypatch: Any
) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    where = address("claim-listing", swimming.slug)
    assert page(client, swimming.get_absolute_url()).select_one(f'a[href="{where}"]')
    form = form_of(client, where) | {"email": "Ann@Quill.example", "role": "Owner", "proof": "Call our number"}
    assert "Leave the last box empty" in client.post(where, form | {"website": "x"}, **OURS).content.decode()
    client.post(where, form, **OURS)
    client.post(where, form_of(client, where) | {"email": "ann@quill.example", "role": "Owner"}, **OURS)
    claim = Claim.objects.get()  # asked twice, it is one
    assert not Provider.objects.exists()

    with django_capture_on_commit_callbacks(execute=True), raises_code(ActionError, "reason_required"):
        claims.reject(claim=claim, by=moderator, reason=" ")
    with django_capture_on_commit_callbacks(execute=True):
        claims.accept(claim=claim, by=moderator)

    assert mail.outbox[-1].to == ["ann@quill.example"]
    assert address("providers") in str(mail.outbox[-1].body)
    assert list(Provider.objects.get().listings()) == [swimming]
    with raises_code(ActionError, "already_decided"):
        claims.reject(claim=claim, by=moderator, reason="No")


@pytest.mark.slow
@pytest.mark.parametrize("named", [None, "gone@example.org"])
def test_when_the_officer_has_left_everybody_who_may_decide_hears_of_changes_and_claims(
    desk: Client, swimming: Service, provider: Provider, named: str | None, django_capture_on_commit_callbacks: Any
) -> None:
    gone = User.objects.create_superuser(email=named, is_active=False) if named else None
    OfferSettings.objects.update_or_create(pk=OfferSettings.load().pk, defaults={"providers_owner": gone})

    with django_capture_on_commit_callbacks(execute=True):
        proposed(swimming, provider, description="A warm pool.")
        claims.submit_claim(email="ann@quill.example", role="Owner", service=swimming)

    assert [(message.to, message.subject) for message in mail.outbox] == [
        (["moderator@example.org"], "A change request needs review"),
        (["moderator@example.org"], "A listing claim needs review"),
    ]


@pytest.mark.parametrize(
    ("name", "of"),
    [
        ("propose-listing", []),
        ("claim-listing", ["sleep-clinic"]),
        ("provider-change-page", ["saturday-swimming", "about"]),
    ],
)
def test_whom_to_ring_in_danger_stands_before_the_first_box(signed_in: Client, name: str, of: list[str]) -> None:
    said = signed_in.get(address(name, *of)).content.decode()

    form = said.index('<form method="post" novalidate>')
    assert said.index('href="tel:999"') < form
    assert said.index('href="tel:08001111"') < form


@pytest.mark.parametrize(
    ("name", "of", "box"),
    [("claim-listing", ["sleep-clinic"], "proof"), ("propose-listing", [], "description")],
)
def test_who_names_a_danger_is_told_whom_to_ring(
    client: Client, monkeypatch: Any, name: str, of: list[str], box: str
) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    where = address(name, *of)
    asked = {"name": "Help", "kind": "service", "description": "Help.", "email": "kim@help.example", "role": "Owner"}
    form = form_of(client, where) | asked

    def is_told(**more: str) -> bool:
        said = client.post(where, form | more, **OURS, follow=True).content.decode()
        return bool(BeautifulSoup(said, "html.parser").select(".urgent a[href='tel:999']"))

    assert not is_told()
    assert is_told(**{box: "My husband hits me"})
    assert is_told(**{box: "My husband hits me", "email": ""})  # before it is put right


def test_what_one_does_there_is_chosen_and_not_taken_for_granted(client: Client, monkeypatch: Any) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    where = address("propose-listing")
    form = form_of(client, where) | {"name": "Knots", "description": "We tie knots.", "email": "kim@knots.example"}

    said = client.post(where, form, **OURS).content.decode()

    assert "Choose what you do there" in said
    assert "Choose what kind of thing it is" in said


def test_a_refused_claim_says_why(swimming: Service, moderator: User, django_capture_on_commit_callbacks: Any) -> None:
    claim = claims.submit_claim(email="eve@example.org", role="Owner", service=swimming)
    with django_capture_on_commit_callbacks(execute=True):
        claims.reject(claim=claim, by=moderator, reason="The club does not know you.")
    assert "The club does not know you." in str(mail.outbox[-1].body)
    assert not Provider.objects.exists()
    assert claims.erase_expired_claims(today=TODAY.replace(year=2028)) == 1
    claim.refresh_from_db()
    assert "eve" not in claim.email


def test_the_address_of_a_provider_is_erased_a_year_after_they_stopped(provider: Provider, moderator: User) -> None:
    in_two_years = TODAY.replace(year=TODAY.year + 2)
    assert claims.erase_former_providers(today=in_two_years) == 0
    claims.end_access(access=provider.accesses.get(), by=moderator)
    assert claims.erase_former_providers(today=TODAY + timedelta(days=365)) == 0

    assert claims.erase_former_providers(today=in_two_years) == 1

    provider.refresh_from_db()
    assert "pat" not in provider.email
    assert claims.erase_former_providers(today=in_two_years) == 0


def test_a_new_listing_is_public_only_once_a_person_takes_the_row_that_says_so(
    client: Client, moderator: User, monkeypatch: Any
) -> None:
    monkeypatch.setattr("localoffer.lib.antispam.MIN_AGE_SECONDS", 0)
    where = address("propose-listing")
    form = form_of(client, where) | {
        "name": "Knot club", "kind": "activity", "organisation_name": "Knots", "description": "We tie knots.",
        "email": "kim@knots.example", "role": "Owner",
    }  # fmt: skip
    client.post(where, form, **OURS)
    claims.accept(claim=Claim.objects.get(), by=moderator)
    made, kim = Service.objects.get(name="Knot club"), Provider.objects.get()
    kim.terms_accepted_on = TODAY
    kim.save()
    enter(client, kim)
    assert client.get(made.get_absolute_url()).status_code == 410
    assert "We tie knots." in text(page(client, address("provider-preview", made.slug)).main)

    send(client, address("provider-check", made.slug))
    patch = Patch.objects.get()
    assert set(waiting(made)) == {"description", "status"}
    take(patch, moderator)

    assert "We tie knots." in text(page(client, made.get_absolute_url()).main)


# The moderators' screens


def test_a_new_listing_of_an_organisation_we_know_hands_over_no_other_of_its_listings(
    desk: Client, swimming: Service
) -> None:
    new = claims.submit_claim(email="kim@knots.example", role="Volunteer", name="Knots", kind="activity")
    screen = reverse("claims:act", args=[new.pk, "accept"])

    desk.post(screen, admin_form(desk, screen) | {"organization": str(swimming.organization_id)})

    kim = Provider.objects.get(email="kim@knots.example")
    assert [each.name for each in kim.listings()] == ["Knots"]
    assert Service.objects.get(name="Knots").organization == swimming.organization


@pytest.fixture
def desk(council: None) -> Client:
    create_strategies_page(create_home_page())
    create_roles()
    return role("Moderator")


def rows_of(client: Client, where: str) -> BeautifulSoup:
    answer = client.get(where)
    assert answer.status_code == 200
    return BeautifulSoup(answer.content, "html.parser")


def test_a_moderator_decides_field_by_field_on_one_screen(
    desk: Client, client: Client, swimming: Service, provider: Provider
) -> None:
    patch = proposed(swimming, provider, description="Swimming daily for all.", fees="Two pounds!!", alert="Oops")
    listed = rows_of(desk, f"{reverse('changes:index')}?to_do=waiting")
    assert "3 to review" in text(listed)
    where = reverse("changes:detail", args=[patch.pk])
    screen = rows_of(desk, where)
    assert "daily" in "".join(each.text for each in screen.select("ins"))
    assert screen.select("del")
    assert desk.get(screen.find("a", string="View listing")["href"]).status_code == 200
    assert "Swimming daily for all." in desk.get(reverse("changes:preview", args=[patch.pk])).content.decode()
    row = {each.key: f"row-{each.pk}" for each in patch.rows.all()}
    amend = f"amend-{patch.rows.get(key='fees').pk}-fees"
    form = admin_form(desk, where)
    chosen = {
        f"{row['description']}-act": "taken",
        f"{row['fees']}-act": "amended",
        amend: "£2",
        f"{row['alert']}-act": "refused",
    }
    refused = desk.post(where, form | chosen | {f"{row['fees']}-reason": "So we write it"})
    assert "enter a reason" in refused.content.decode()
    assert "£2" in refused.content.decode()

    desk.post(where, form | chosen | {f"{row['fees']}-reason": "So we write it", f"{row['alert']}-reason": "Not now"})

    swimming.refresh_from_db()
    assert (swimming.description, swimming.fees, swimming.alert) == ("Swimming daily for all.", "£2", "")
    assert "Published automatically" not in text(rows_of(desk, where))


@pytest.mark.slow
def test_a_second_moderator_reads_what_the_first_decided_meanwhile(
    desk: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    patch = proposed(swimming, provider, description="Swimming daily.", fees="£2")
    where = reverse("changes:detail", args=[patch.pk])
    form = admin_form(desk, where)
    row = {each.key: each.pk for each in patch.rows.all()}
    refusal = RowDecision(RowState.REFUSED, "", reason="It is weekly")
    changes.decide(patch=patch, choices={row["description"]: refusal}, by=moderator)

    said = desk.post(where, form | {f"row-{pk}-act": "taken" for pk in row.values()}).content.decode()

    assert "someone else has already reviewed this" in said
    assert set(waiting(swimming)) == {"fees"}


@pytest.mark.slow
def test_a_moderator_reads_that_the_listing_changed_hands_since(
    desk: Client, swimming: Service, provider: Provider
) -> None:
    where = reverse("changes:detail", args=[proposed(swimming, provider, description="Ours.").pk])
    warning = "no longer manages this listing"
    assert warning not in desk.get(where).content.decode()

    swimming.organization = Organization.objects.create(name="New hands")
    swimming.save()

    assert warning in desk.get(where).content.decode()


@pytest.mark.slow
def test_what_is_pressed_waits_where_the_councils_rule_says_so(
    desk: Client, client: Client, swimming: Service, provider: Provider
) -> None:
    ChangeRule.objects.update(at_once=False)
    pressing_it = enter(Client(), provider)
    dates = address("provider-dates", swimming.slug)
    pressed = page(pressing_it, dates).select_one("button[name=cancel]")
    assert pressed is not None

    for where, values in (
        (dates, {"cancel": pressed["value"]}),
        (address("provider-places", swimming.slug), {"act": "full"}),
    ):
        said = pressing_it.post(where, values, follow=True, **OURS).content.decode()
        assert "Families see it now" not in said
    for patch in Patch.objects.waiting():
        screen = reverse("changes:detail", args=[patch.pk])
        desk.post(screen, admin_form(desk, screen) | {"all": "take"})

    held = editable_fields.load_listing(swimming.pk)
    assert (held.waiting_open, len(held.schedules.get().except_dates)) == (False, 1)


@pytest.mark.slow
def test_a_moderator_sees_both_values_where_the_listing_moved_and_must_look_again(
    desk: Client, swimming: Service, provider: Provider
) -> None:
    patch = proposed(swimming, provider, description="Swimming daily.")
    where = reverse("changes:detail", args=[patch.pk])
    form = admin_form(desk, where)
    swimming.description = "Somebody else's words."
    swimming.save()
    answer = desk.post(where, form | {"all": "take"})
    assert "Check it again" in answer.content.decode()
    shown = rows_of(desk, where)
    assert text(shown.select_one(".patch-moved")) == "Somebody else's words."

    desk.post(where, admin_form(desk, where) | {"all": "take"})

    swimming.refresh_from_db()
    assert swimming.description == "Swimming daily."


def test_what_somebody_adds_to_their_proposal_stands_below_what_they_said(council: None) -> None:
    said = {"email": "kim@knots.example", "role": "Owner", "name": "Knots", "kind": "activity"}
    first = claims.submit_claim(**said, description="Knots.", proof="Ring the hall")
    claims.submit_claim(**said, description="We tie them on Mondays.")
    again = claims.submit_claim(**said, description="We tie them on Mondays.")

    first.refresh_from_db()
    assert again == first
    assert (first.description, first.proof) == ("Knots.\n\nWe tie them on Mondays.", "Ring the hall")


def test_who_answers_a_claim_can_open_the_listing_that_is_claimed(desk: Client, swimming: Service) -> None:
    claim = claims.submit_claim(email="ann@quill.example", role="Owner", service=swimming)

    for screen in (reverse("claims:detail", args=[claim.pk]), reverse("claims:act", args=[claim.pk, "accept"])):
        link = rows_of(desk, screen).find("a", string="Saturday swimming")
        assert desk.get(link["href"]).status_code == 200


def test_staff_answer_claims_end_access_and_see_what_took_effect(
    desk: Client, swimming: Service, provider: Provider, signed_in: Client
) -> None:
    claim = claims.submit_claim(email="ann@quill.example", role="Owner", service=swimming)
    assert "Saturday swimming" in text(rows_of(desk, reverse("claims:detail", args=[claim.pk])))
    desk.post(reverse("claims:act", args=[claim.pk, "accept"]), {"only_this": "yes", "reason": "Welcome"})
    access = ProviderAccess.objects.get(provider__email="ann@quill.example")
    assert access.service == swimming
    desk.post(reverse("providers:end", args=[access.pk]))
    access.refresh_from_db()
    assert access.ended_on is not None
    new = claims.submit_claim(email="kim@knots.example", role="Owner", name="Knots", kind="activity", description="Knots.")
    desk.post(reverse("claims:act", args=[new.pk, "accept"]), {"organization": "", "reason": ""})
    assert Provider.objects.get(email="kim@knots.example").listings().get().name == "Knots"

    send(signed_in, address("provider-places", swimming.slug), act="full")
    patch = Patch.objects.needing_check().get()
    desk.post(reverse("changes:seen", args=[patch.pk]))
    assert not Patch.objects.needing_check().exists()


# Versions


def a_while_ago() -> datetime:
    """Puts all that happened so far into the past."""
    then = timezone.now() - timedelta(days=3)
    for model in (Service, ServiceAtLocation, Schedule, CostOption, Contact, AccessFact):
        model.history.update(history_date=then)
    return then


def test_any_version_of_a_listing_can_be_put_back(
    client: Client, swimming: Service, provider: Provider, moderator: User
) -> None:
    price, time = swimming.cost_options.get(), Schedule.objects.get()
    before = a_while_ago()
    sent = proposed(
        swimming, provider, description="Gone wrong.",
        **{
            f"price-{price.pk}": None,
            f"schedule-{time.pk}": {"byday": ["SU"], "opens": "08:00", "closes": None, "season": "all_year"},
            f"access-{swimming.places.get().location_id.hex}-lift": {"answer": "yes", "words": "Wrong"},
        },
    )  # fmt: skip
    take(sent, moderator)
    assert "Gone wrong." in text(page(client, swimming.get_absolute_url()).main)
    assert len(list_revisions(swimming)) >= 2

    restore(service=swimming, at=before, by=moderator)

    held = editable_fields.load_listing(swimming.pk)
    assert held.description.startswith("Swimming for disabled children.")
    assert held.cost_options.get().pk == price.pk
    assert held.schedules.get().byday == "SA"
    assert not held.places.get().location.accessibility.exists()
    assert held.history.first().history_change_reason.startswith("Restored as it was on")


@pytest.mark.slow
def test_what_is_cancelled_or_full_stays_so_when_older_words_are_put_back(
    signed_in: Client, swimming: Service, moderator: User
) -> None:
    before = a_while_ago()
    send(signed_in, address("provider-places", swimming.slug), act="full")
    dates = address("provider-dates", swimming.slug)
    pressed = page(signed_in, dates).select_one("button[name=cancel]")
    assert pressed is not None
    send(signed_in, dates, cancel=pressed["value"])
    Service.objects.get(pk=swimming.pk).save()

    restore(service=swimming, at=before, by=moderator)

    held = editable_fields.load_listing(swimming.pk)
    assert (held.waiting_open, len(held.schedules.get().except_dates)) == (False, 1)


def test_a_version_names_nobody_who_did_not_agree_to_be_named(swimming: Service) -> None:
    Contact.objects.create(service=swimming, name="Quentin Quokka", phone="01632 960555", is_personal=True)
    Contact.objects.create(service=swimming, name="The desk", phone="01632 960556")
    version = version_at(swimming, timezone.now())

    shown = present_listing(
        preview(editable_fields.load_listing(swimming.pk), version), now=date_utils.now(), calendar=SchoolCalendar()
    )

    assert [way.name for way in shown.ways] == ["The desk"]


def test_who_was_public_without_being_asked_is_not_named_again_by_an_older_version(
    client: Client, swimming: Service, moderator: User
) -> None:
    person = Contact.objects.create(service=swimming, name="Quentin Quokka", phone="01632 960555")
    before = a_while_ago()
    person.delete()

    restore(service=swimming, at=before, by=moderator)

    assert "Quokka" not in text(page(client, swimming.get_absolute_url()).main)


@pytest.mark.slow
@pytest.mark.parametrize("how", ["took it back", "was taken away", "made way for somebody who agreed"])
def test_nobody_is_named_again_by_an_older_version_whose_consent_is_gone(
    client: Client, swimming: Service, moderator: User, how: str
) -> None:
    agreed = {"agreed_on": TODAY, "agreed_with": "Quentin, on the phone"}
    person = Contact.objects.create(service=swimming, name="Quentin Quokka", is_personal=True, **agreed)
    before = a_while_ago()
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


@pytest.mark.slow
def test_a_provider_reads_that_their_change_does_not_stand_any_more(
    signed_in: Client, swimming: Service, provider: Provider
) -> None:
    now = Schedule.objects.get()
    key = f"schedule-{now.pk}"
    proposed(
        swimming,
        provider,
        **{key: editable_fields.read(editable_fields.load_listing(swimming.pk), key) | {"opens": "11:00"}},
    )
    own = address("provider-listing", swimming.slug)
    assert "Families see it Before" in text(page(signed_in, own).main)
    Schedule.objects.filter(pk=now.pk).update(opens_at=time(9))

    said = text(page(signed_in, own).main)

    assert "Changed again since" in said
    assert "Now: Saturday, 09:00 to 12:00" in said
    assert "Families see it Before" not in said


def test_an_editor_reads_a_version_and_puts_it_back(editor: Client, swimming: Service) -> None:
    a_while_ago()
    swimming.description = "Later words."
    swimming.save()
    where = reverse("service:versions", args=[swimming.pk])
    form = rows_of(editor, where).select("input[name=at]")[-1]

    shown = editor.get(where, {"at": form["value"]}).content.decode()
    assert "This is how the page read then." in shown
    assert "Later words." not in shown
    editor.post(where, {"at": form["value"]})

    swimming.refresh_from_db()
    assert swimming.description.startswith("Swimming for disabled children.")

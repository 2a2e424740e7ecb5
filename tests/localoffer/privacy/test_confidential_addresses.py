"""No public URL reveals a confidential address or a person's details without consent, whichever field they are in."""

import re
from collections.abc import Callable, Iterator
from datetime import timedelta
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from django.apps import apps
from django.core import mail
from django.core.exceptions import ValidationError
from django.test import Client, override_settings
from django.urls import NoReverseMatch, reverse

import search.indexing.actions
from cms.models import User
from localoffer import urls
from localoffer.exceptions import ActionError
from localoffer.imports.actions.run import import_services
from localoffer.listings.actions.restore import restore
from localoffer.listings.freshness import load_rules
from localoffer.models import Comment, CommentState, Contact, Location, Phone, Service
from localoffer.oruk import urls as feed_urls
from localoffer.privacy.masking import find_leaks, masked
from localoffer.providers.actions import claims
from localoffer.reviews.actions.request import get_due_recipients, open_request
from localoffer.reviews.tokens import make_token, new_link
from search.documents import Point
from search.models import Note
from signpost import settable_clock
from signpost.geo import miles_between
from tests import answers
from tests.errors import raises_code
from tests.localoffer.support.council import TODAY, at, key, page, text, topics
from tests.localoffer.support.editors import dashboard_links, form_of
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.oruk_feed import FEED, get, names

pytestmark = pytest.mark.usefixtures("council")
NAME, SIBLING = "Harbour refuge", "Harbour drop-in"
PLACE = {"description": "Behind the quokka statue", "mask_exact_address": True}
# Spellings of the confidential values. None may appear in public.
SECRETS = re.compile(
    r"quokka|numbat|wombat.house|cv6(\s|\+|%20|-)*3qq|52\.4377|1\.5177|100070123456|900\W*555|sam\.private",
    re.IGNORECASE,
)
REVEALING_TEXT = (
    "We are at 17 Quokka Road (CV6 3QQ), in Wombat House; ring Sam on +44 7700 900 555. "
    "On a map: 52.437711, -1.517722. Quokka  rd. has buses. UPRN 100070123456. Write to sam.private@example.org."
)
HARBOUR = {
    "id": key("Harbour"),
    "name": "Harbour",
    "description": f"A charity. {REVEALING_TEXT}",
    "website": "https://example.org/cv63qq",
}


def refuge() -> dict[str, Any]:
    address = {
        "id": key("secret"),
        "attention": "Sam Numbat",
        "address_1": "Flat 2, 17 Quokka Road",
        "city": "Coventry",
        "postal_code": "CV6 3QQ",
    }
    where = at("CV6 3QQ", 52.437711, -1.517722, "Wombat House", **PLACE) | {
        "description": REVEALING_TEXT,
        "schedules": [
            {"id": key("days"), "freq": "WEEKLY", "byday": "WE", "opens_at": "10:00", "description": REVEALING_TEXT}
        ],
        "phones": [{"id": key("phone"), "number": "07700 900555"}],
    }
    where["location"] |= {
        "addresses": [address],
        "external_identifier": "100070123456",
        "accessibility": [{"id": key("step"), "description": REVEALING_TEXT, "url": "https://maps.example.org/?q=CV6+3QQ", "send": {"point": "step_free", "answer": "yes"}}],
    }  # fmt: skip
    text_fields = ("alternate_name", "fees", "alert", "eligibility_description", "application_process", "wait_time")
    return a_service(
        NAME,
        description=f"A safe place. {REVEALING_TEXT}",
        url="https://maps.example.org/?q=CV63QQ",
        organization=HARBOUR,
        attributes=topics("Things to do"),
        contacts=[{"id": key("sam"), "name": "Sam Numbat", "email": "sam.private@example.org", "phones": [{"id": key("sams"), "number": "07700 900555"}]}],
        service_areas=[{"id": key("area"), "name": "Near 17 Quokka Road"}],
        service_at_locations=[where],
        send={"kind": "activity", "also_called": ["The Quokka Road refuge"], "waiting": {"meanwhile": REVEALING_TEXT},
              "who_decides": REVEALING_TEXT, "admission": {"places": REVEALING_TEXT, "process": REVEALING_TEXT},
              "answers": [{"question": "Where?", "answer": REVEALING_TEXT}]},
        **dict.fromkeys(text_fields, REVEALING_TEXT),
    )  # fmt: skip


def create_harbour() -> None:
    """Create a refuge whose organisation's text reveals everything, with a sibling listing and a comment."""
    # Nobody has confirmed the organisation, so it is due a confirmation request.
    sibling = a_service(SIBLING, organization=HARBOUR, description="Tea.", attributes=topics("Things to do"))
    assert import_services([refuge(), sibling], source="harbour").refused == 0
    service = Service.objects.get(name=NAME)
    Comment.objects.create(
        service=service, about_name=NAME, words="x", public_words="Kind people at Quokka Road, CV6 3QQ.", response="Thank you.", action="We took 17 Quokka Road out.",
        state=CommentState.ANSWERED, answered_on=settable_clock.today(), received_on=settable_clock.today(), due_on=settable_clock.today(),
    )  # fmt: skip
    search.indexing.actions.rebuild()


@pytest.fixture(scope="module")
def module_council(module_council: Path) -> Path:
    with override_settings(DATA_DIR=module_council, TODAY=TODAY):
        create_harbour()
    return module_council


@pytest.fixture
def harbour(council: None) -> Service:
    return Service.objects.get(name=NAME)


def public_urls(service: Service) -> Iterator[str]:
    """Yield every public URL, with queries that might reveal the address."""
    Service.objects.filter(pk=service.pk).update(email="asked@example.org")  # a confirmation link needs a recipient
    party = next(
        item
        for item in get_due_recipients(load_rules(), settable_clock.today())
        if item.organization == service.organization
    )
    values = {
        "slug": service.slug,
        "token": make_token(
            new_link(open_request(party=party, today=settable_clock.today()), today=settable_clock.today())
        ),
        "pk": Comment.objects.get().pk,
    }
    place = service.places.get()
    ids = (service.pk, service.organization_id, place.oruk_id, place.location_id)
    for prefix, patterns in (("localoffer", urls.urlpatterns), ("oruk", feed_urls.urlpatterns)):
        for pattern in patterns:
            converters = pattern.pattern.converters
            for name in [pattern.name] if pattern.name else []:
                for item in ids if "key" in converters else (None,):
                    kwargs = {word: item if word == "key" else values.get(word) for word in converters}
                    try:
                        yield reverse(f"{prefix}:{name}", kwargs=kwargs)
                    except NoReverseMatch:
                        continue
    for query in ("q=harbour", "q=17+Quokka+Road", "q=CV6+3QQ", "near=CV6+1AA&sort=near", "near=CV6+3QQ"):
        yield from (
            f"/local-offer/search/?{query}",
            f"/local-offer/search.json?{query}",
            f"/local-offer/search.atom?{query}",
        )
    yield from (f"/local-offer/search/suggestions.json?q={typed}" for typed in ("harb", "quok", "womb"))
    yield from (f"/local-offer/my-list/?ids={service.pk.hex}", f"/local-offer/comments/new/?service={service.slug}")
    yield f"/contact/?about={service.get_absolute_url()}"
    for name in ("services", "service_at_locations", "organizations"):
        yield from (
            f"{FEED}/{name}?{query}" for query in ("full=true", "full_service=true", "format=ndjson", "minimal=true")
        )
    yield from ("/", "/local-offer/", reverse("you-said-we-did"), "/sitemap.xml", "/robots.txt")
    yield from (f"{reverse(name)}?export=csv" for name in ("service:index", "location:index", "organization:index"))


def get_text(client: Client, address: str) -> str:
    return answers.response_text(client.get(address))


def strip_query_echo(words: str, address: str) -> str:
    """Remove the search query, which a page repeats back to the user."""
    query = re.search(r"(?:q|near)=([^&]+)", address)
    if query is None:
        return words
    pattern = r"(?:\s|\+|%20)*".join(re.escape(part) for part in query[1].split("+"))
    return re.sub(rf"{pattern}|No listing mentions ‘[^’]*’", "", words, flags=re.IGNORECASE)


@pytest.mark.release
def test_no_public_url_reveals_confidential_values(client: Client, harbour: Service) -> None:
    harbour.name = f"{NAME} at 17 Quokka Road, CV6 3QQ: ring 07700 900555"
    harbour.save()
    search.indexing.actions.rebuild()
    urls_with_name = set()
    for url in public_urls(harbour):
        content = get_text(client, url)
        if "/confirm" not in url and NAME in content:
            urls_with_name.add(url.partition("?")[0])
        match = SECRETS.search(strip_query_echo(content, url))
        assert match is None, (url, match and content[max(0, match.start() - 200) : match.end() + 50])
    assert {
        "/local-offer/search/",
        "/local-offer/search.json",
        "/local-offer/search.atom",
        "/local-offer/whats-on/",
        "/local-offer/whats-on/calendar.ics",
        "/local-offer/my-list/",
        "/have-your-say/you-said-we-did/",
        harbour.get_absolute_url(),
        f"{harbour.get_absolute_url()}calendar.ics",
        reverse("localoffer:claim-listing", args=[harbour.slug]),
        "/contact/",
        f"{FEED}/services",
        f"{FEED}/services/{harbour.pk}",
        f"{FEED}/service_at_locations",
        f"{FEED}/organizations",
    } <= urls_with_name


@pytest.mark.parametrize("address", ["/local-offer/my-list/offline/", "/local-offer/print/?age=8&area=CV6"])
def test_offline_and_print_pages_are_masked(client: Client, harbour: Service, address: str) -> None:
    harbour.name, harbour.also_called = "Harbour club at 17 Quokka Road", []  # crisis services are not saved offline
    harbour.save()
    client.cookies["my_list"] = harbour.pk.hex

    content = get_text(client, address)

    assert "Harbour club" in content
    assert SECRETS.search(content) is None


def test_claim_rejection_email_is_masked(harbour: Service, django_capture_on_commit_callbacks: Any) -> None:
    harbour.name = f"{NAME} at 17 Quokka Road"
    harbour.save()
    claim = claims.submit_claim(email="eve@example.org", role="Owner", service=harbour)

    with django_capture_on_commit_callbacks(execute=True):
        claims.reject(claim=claim, by=User.objects.create_user(email="keeper@example.org"), reason="Who are you?")

    sent = mail.outbox[-1]
    assert sent.to == ["eve@example.org"]
    assert NAME in sent.subject
    assert not SECRETS.search(f"{sent.subject} {sent.body}")


@pytest.mark.release
def test_revealing_slug_is_replaced_and_redirects(client: Client, harbour: Service) -> None:
    where = harbour.places.get().location
    Location.objects.filter(pk=where.pk).update(mask_exact_address=False)
    named = Service.objects.get(name=SIBLING)
    named.name = "Tea at 17 Quokka Road CV6 3QQ"
    named.slug = ""
    named.save()
    assert named.slug == "tea-at-17-quokka-road-cv6-3qq"

    where.save()  # makes it confidential again

    old, new = named.get_absolute_url(), Service.objects.get(pk=named.pk).get_absolute_url()
    assert new == "/local-offer/services/tea-at/"
    assert client.get(old).headers["Location"] == new
    search.indexing.actions.bring_up_to_date()
    for url in public_urls(harbour):
        assert old not in get_text(client, url), url


def test_comment_stays_masked_after_listing_is_deleted(client: Client, harbour: Service) -> None:
    harbour.delete()

    for url in ("/have-your-say/you-said-we-did/", Comment.objects.get().get_absolute_url()):
        content = get_text(client, url)
        assert "Kind people at" in content
        assert not SECRETS.search(content), url


@pytest.mark.parametrize("has_organisation", [True, False])
@pytest.mark.parametrize("how", ["moved", "moved by its source", "taken away"])
def test_vacated_address_stays_masked(client: Client, harbour: Service, how: str, has_organisation: bool) -> None:
    if not has_organisation:
        Service.objects.filter(pk=harbour.pk).update(organization=None)
    at = harbour.places.get()
    if how == "moved":
        at.location = Location.objects.create(name="Elsewhere", postal_code="CV1 1AA")
        at.save()
    elif how == "moved by its source":
        incoming = refuge()
        incoming["service_at_locations"][0]["location"] = {"id": key("open"), "name": "Elsewhere"}
        if not has_organisation:
            del incoming["organization"]
        assert import_services([incoming], source="harbour").changed == 1
    else:
        at.delete()

    content = get_text(client, harbour.get_absolute_url())
    assert "A safe place." in content
    assert not SECRETS.search(content)


@pytest.mark.parametrize("has_organisation", [True, False])
@pytest.mark.parametrize("by", ["an editor", "its source"])
def test_former_address_stays_masked_after_change_and_deletion(
    client: Client, harbour: Service, by: str, has_organisation: bool
) -> None:
    incoming = refuge()
    if not has_organisation:
        Service.objects.filter(pk=harbour.pk).update(organization=None)
        del incoming["organization"]
    moved = {"name": "Elm Court", "attention": "", "address_1": "9 Elm Way", "postal_code": "CV5 6AA"}
    if by == "an editor":
        place = harbour.places.get().location
        for name, value in (moved | {"latitude": None, "longitude": None, "external_identifier": ""}).items():
            setattr(place, name, value)
        place.save()
    else:
        where = incoming["service_at_locations"][0]["location"]
        where |= {"name": "Elm Court", "addresses": [where["addresses"][0] | moved], "external_identifier": None}
        del where["latitude"], where["longitude"]
        assert import_services([incoming], source="harbour").changed == 1

    def check() -> None:
        content = get_text(client, harbour.get_absolute_url())
        assert "A safe place." in content
        assert not SECRETS.search(content)

    check()
    for former in Location.objects.filter(services=None):
        former.delete()
    check()


def delete(contact: Contact) -> None:
    contact.delete()


def write_over(contact: Contact) -> None:
    """Replace the person with the office, as the form advises."""
    contact.name, contact.phone, contact.email, contact.is_personal = "Harbour office", "01632 960000", "", False
    contact.save()


@pytest.mark.parametrize("take_away", [delete, write_over])
def test_restoring_a_version_does_not_reveal_a_number(
    editor: Client, harbour: Service, take_away: Callable[[Contact], None]
) -> None:
    before = Service.history.filter(id=harbour.pk).latest("history_date").history_date
    take_away(Contact.objects.get(name="Sam Numbat"))
    later = before + timedelta(hours=1)
    Service.history.filter(id=harbour.pk, history_date__gt=before).update(history_date=later)
    Contact.history.filter(service=harbour).update(history_date=later)

    restore(service=harbour, at=before, by=User.objects.get())

    assert not Contact.objects.filter(name="Sam Numbat").exists()
    harbour.refresh_from_db()
    assert "ring Sam on (kept private)" in harbour.description


def test_restoring_a_version_does_not_reveal_an_address(harbour: Service) -> None:
    here = harbour.places.get()
    secret = here.location
    here.location = Location.objects.create(name="Wombat House", address_1="17 Quokka Road", postal_code="CV6 3QQ")
    here.save()
    open_on = here.history.latest("history_date").history_date
    here.location = secret
    here.save()
    here.history.filter(location=secret.pk, history_date__gt=open_on).update(history_date=open_on + timedelta(hours=1))

    with raises_code(ActionError, "confidential_address"):
        restore(service=harbour, at=open_on, by=User.objects.create_user(email="editor@example.org"))

    assert harbour.places.get().location == secret


def test_coverage_page_masks_listing_names(client: Client, harbour: Service) -> None:
    Service.objects.filter(pk=harbour.pk).update(name="The house in Quokka Road", statutory=["LO44"])

    content = text(page(client, "/local-offer/coverage/").main)

    assert "The house in" in content
    assert not SECRETS.search(content)


def test_slug_omits_personal_number(harbour: Service) -> None:
    named = Service.objects.get(name=SIBLING)
    named.name, named.slug = "Tea: ring Sam, 07700 900555", ""
    named.save()

    assert Service.objects.get(pk=named.pk).slug == "tea-ring-sam"


def test_search_does_not_match_masked_text(client: Client, harbour: Service) -> None:
    for word in ("Quokka", "CV6 3QQ", "Wombat"):
        assert word == "CV6 3QQ" or NAME not in {
            hit["title"] for hit in client.get("/local-offer/search.json", {"q": word, "literal": 1}).json()["results"]
        }
        for path in ("/services", "/service_at_locations", "/organizations"):
            assert not names(client, path, search=word), (path, word)
    assert NAME in names(client, search="safe place")
    assert names(client, "/organizations", search="charity") == {"Harbour"}


def test_distance_is_measured_to_district_centre(client: Client, harbour: Service) -> None:
    results = client.get("/local-offer/search.json", {"near": "CV6 1AA", "sort": "near"}).json()["results"]
    miles = next(hit["distance_miles"] for hit in results if hit["title"] == NAME)
    assert miles == pytest.approx(miles_between(Point(52.428, -1.508), Point(52.43, -1.51)), abs=0.06)


@pytest.mark.parametrize("take_away", [delete, write_over])
def test_number_stays_masked_after_contact_is_removed(harbour: Service, take_away: Callable[[Contact], None]) -> None:
    sibling = Service.objects.get(name=SIBLING)
    Service.objects.filter(pk=sibling.pk).update(description=REVEALING_TEXT)

    take_away(Contact.objects.get(name="Sam Numbat"))

    for record in (harbour, harbour.organization, sibling):
        record.refresh_from_db()
    for description in (harbour.description, harbour.organization.description, sibling.description):
        assert "ring Sam on (kept private)" in description
        assert "sam.private@example.org" not in description


@pytest.mark.parametrize(
    "written",
    ["07700 900555 ext. 77", "07700 900555 (9 to 5)", "07700 900555 or 01632 960111", "01632 960111 / 07700 900555"],
)
def test_number_is_masked_whatever_text_accompanies_it(client: Client, harbour: Service, written: str) -> None:
    Contact.objects.filter(name="Sam Numbat").update(phone=written)

    assert "ring Sam on (kept private)" in text(page(client, harbour.get_absolute_url()).main)


def test_migration_reindexes_listings_with_extension_numbers(harbour: Service) -> None:
    Contact.objects.filter(name="Sam Numbat").update(phone="07700 900555 ext. 77")
    Note.objects.all().delete()

    import_module("localoffer.migrations.0027_numbers_with_words_beside_them").take_in_anew(apps, None)

    siblings = Service.objects.filter(organization=harbour.organization)
    assert {note.document_id for note in Note.objects.all()} == {str(service.pk) for service in siblings}


@pytest.mark.parametrize("now", [[], [{"id": key("sam"), "name": "Harbour office"}]])
def test_number_stays_masked_after_source_drops_the_contact(harbour: Service, now: list[dict[str, Any]]) -> None:
    # A bulk update writes the same fields for every listing in the batch, here the description.
    sibling = a_service(SIBLING, organization=HARBOUR, description="Coffee.", attributes=topics("Things to do"))

    assert import_services([refuge() | {"contacts": now, "fees": "£1"}, sibling], source="harbour").changed == 2

    harbour.refresh_from_db()
    assert "ring Sam on (kept private)" in harbour.description


def test_office_number_is_public_when_a_private_contact_shares_it(client: Client, harbour: Service) -> None:
    Contact.objects.create(service=harbour, name="Harbour office", phone="07700 900555")
    shown = text(page(client, harbour.get_absolute_url()).main)
    assert "ring Sam on +44 7700 900 555" in shown
    assert "07700 900555" in shown

    Contact.objects.get(name="Sam Numbat").delete()

    harbour.refresh_from_db()
    assert "ring Sam on +44 7700 900 555" in harbour.description
    assert "sam.private@example.org" not in harbour.description


def test_listing_details_are_public_when_a_private_contact_shares_them(client: Client, harbour: Service) -> None:
    Phone.objects.create(service=harbour, number="07700 900555")
    Service.objects.filter(pk=harbour.pk).update(email="sam.private@example.org")
    sibling = Service.objects.get(name=SIBLING)
    Service.objects.filter(pk=sibling.pk).update(description=REVEALING_TEXT)

    def check() -> None:
        for service in (harbour, sibling):
            shown = text(page(client, service.get_absolute_url()).main)
            assert "ring Sam on +44 7700 900 555" in shown
            assert "Write to sam.private@example.org" in shown
        own = text(page(client, harbour.get_absolute_url()).main)
        assert "07700 900555" in own
        assert "Numbat" not in own
        assert all("of a confidential" in leak for leak in find_leaks(Service.objects.with_parts().get(pk=harbour.pk)))

    check()
    Contact.objects.get(name="Sam Numbat").delete()
    check()


def test_team_email_does_not_make_address_public(client: Client, harbour: Service) -> None:
    for email in ("wombat-house@example.org", "office@quokka-road.example.org"):
        Contact.objects.create(service=harbour, name="Harbour office", email=email)

    content = get_text(client, harbour.get_absolute_url())

    assert "Harbour office" in content
    assert not SECRETS.search(content)


def test_number_stays_masked_after_listing_is_deleted(harbour: Service) -> None:
    organisation = harbour.organization

    harbour.delete()

    organisation.refresh_from_db()
    assert "ring Sam on (kept private)" in organisation.description


def test_mask_text_is_shown_until_address_is_public(client: Client, harbour: Service) -> None:
    content = text(page(client, harbour.get_absolute_url()).main)
    assert "We are at (address kept secret) (CV6), in (address kept secret)" in content
    Location.objects.filter(name="Wombat House").update(mask_exact_address=False)
    assert "We are at 17 Quokka Road" in text(page(client, harbour.get_absolute_url()).main)


def test_contact_is_published_with_consent(client: Client, harbour: Service) -> None:
    assert "contacts" not in get(client, f"/services/{harbour.pk}")
    Contact.objects.filter(name="Sam Numbat").update(
        agreed_on=settable_clock.today(), agreed_with="Sam, on the phone to Jo"
    )
    shown = get(client, f"/services/{harbour.pk}")
    assert shown["contacts"][0]["email"] == "sam.private@example.org"
    assert "Jo" not in str(shown["contacts"])


def test_personal_name_requires_is_personal(harbour: Service) -> None:
    contact = Contact(service=harbour, name="Jane Smith", phone="07700 900123")
    with pytest.raises(ValidationError) as raised:
        contact.full_clean()
    assert "personal_name" in [error.code for error in raised.value.error_dict["is_personal"]]
    contact.is_personal = True
    contact.full_clean()
    assert not contact.is_public

    team = Contact(service=harbour, name="Carousel team", phone="07700 900123")
    team.full_clean()
    team.save()
    assert team.is_public
    team.name = "Jane Smith"
    with pytest.raises(ValidationError) as raised:
        team.full_clean()
    assert "personal_name" in [error.code for error in raised.value.error_dict["is_personal"]]


def test_masked_listing_cannot_be_saved(harbour: Service) -> None:
    listing = masked(Service.objects.with_parts().get(pk=harbour.pk))
    with pytest.raises(TypeError, match="never saved"):
        listing.save()
    assert "Quokka" in Service.objects.get(pk=harbour.pk).description


def test_editor_is_warned_on_save_and_on_dashboard(editor: Client, harbour: Service) -> None:
    service = Service.objects.with_parts().get(pk=harbour.pk)
    assert "“description” contains the postcode of a confidential address" in find_leaks(service)

    url = reverse("service:edit", args=[service.pk])
    content = editor.post(url, form_of(editor, url), follow=True).content.decode()

    assert "This is hidden from the public, but you should remove it" in content
    assert dashboard_links(editor)[
        next(line for line in dashboard_links(editor) if "confidential address" in line)
    ].endswith("to_do=secrets")

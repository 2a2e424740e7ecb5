"""A refuge or a home: whatever somebody wrote where, no public address says where it is or how to reach a person who did
not agree to that, and none can be used to find out."""

import re
from collections.abc import Callable, Iterator
from datetime import timedelta
from importlib import import_module
from typing import Any

import pytest
from django.apps import apps
from django.core import mail
from django.core.exceptions import ValidationError
from django.test import Client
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
from localoffer.privacy.masking import masked, find_leaks
from localoffer.providers.actions import claims
from localoffer.reviews.actions.request import open_request, get_due_recipients
from localoffer.reviews.tokens import new_link, make_token
from search.documents import Point
from search.lib import dates
from search.models import Note
from signpost.geo import miles_between
from tests import answers
from tests.errors import raises_code
from tests.localoffer.support.council import at, key, page, text, topics
from tests.localoffer.support.editors import form_of, work
from tests.localoffer.support.feeds import a_service
from tests.localoffer.support.oruk_feed import FEED, get, names

pytestmark = pytest.mark.usefixtures("council")
NAME, SIBLING = "Harbour refuge", "Harbour drop-in"
PLACE = {"description": "Behind the quokka statue", "mask_exact_address": True}
# As somebody might write them: none of these may stand anywhere.
SECRETS = re.compile(
    r"quokka|numbat|wombat.house|cv6(\s|\+|%20|-)*3qq|52\.4377|1\.5177|100070123456|900\W*555|sam\.private",
    re.IGNORECASE,
)
TOLD = (
    "We are at 17 Quokka Road (CV6 3QQ), in Wombat House; ring Sam on +44 7700 900 555. "
    "On a map: 52.437711, -1.517722. Quokka  rd. has buses. UPRN 100070123456. Write to sam.private@example.org."
)
HARBOUR = {
    "id": key("Harbour"),
    "name": "Harbour",
    "description": f"A charity. {TOLD}",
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
        "description": TOLD,
        "schedules": [{"id": key("days"), "freq": "WEEKLY", "byday": "WE", "opens_at": "10:00", "description": TOLD}],
        "phones": [{"id": key("phone"), "number": "07700 900555"}],
    }
    where["location"] |= {
        "addresses": [address],
        "external_identifier": "100070123456",
        "accessibility": [{"id": key("step"), "description": TOLD, "url": "https://maps.example.org/?q=CV6+3QQ", "send": {"point": "step_free", "answer": "yes"}}],
    }  # fmt: skip
    words = ("alternate_name", "fees", "alert", "eligibility_description", "application_process", "wait_time")
    return a_service(
        NAME,
        description=f"A safe place. {TOLD}",
        url="https://maps.example.org/?q=CV63QQ",
        organization=HARBOUR,
        attributes=topics("Things to do"),
        contacts=[{"id": key("sam"), "name": "Sam Numbat", "email": "sam.private@example.org", "phones": [{"id": key("sams"), "number": "07700 900555"}]}],
        service_areas=[{"id": key("area"), "name": "Near 17 Quokka Road"}],
        service_at_locations=[where],
        send={"kind": "activity", "also_called": ["The Quokka Road refuge"], "waiting": {"meanwhile": TOLD},
              "who_decides": TOLD, "admission": {"places": TOLD, "process": TOLD},
              "answers": [{"question": "Where?", "answer": TOLD}]},
        **dict.fromkeys(words, TOLD),
    )  # fmt: skip


@pytest.fixture
def harbour(council: None) -> Service:
    """A refuge whose organisation tells everything, a second listing of it, and a comment on it."""
    # The organisation is confirmed by nobody, so that it is asked whether all is right.
    sibling = a_service(SIBLING, organization=HARBOUR, description="Tea.", attributes=topics("Things to do"))
    assert import_services([refuge(), sibling], source="harbour").refused == 0
    service = Service.objects.get(name=NAME)
    Comment.objects.create(
        service=service, about_name=NAME, words="x", public_words="Kind people at Quokka Road, CV6 3QQ.", response="Thank you.", action="We took 17 Quokka Road out.",
        state=CommentState.ANSWERED, answered_on=dates.today(), received_on=dates.today(), due_on=dates.today(),
    )  # fmt: skip
    search.indexing.actions.rebuild()
    return service


def walked(service: Service) -> Iterator[str]:
    """Every public address, with what one would ask for to learn where it is."""
    Service.objects.filter(pk=service.pk).update(email="asked@example.org")  # a link is good only where one is asked
    party = next(each for each in get_due_recipients(load_rules(), dates.today()) if each.organization == service.organization)
    values = {
        "slug": service.slug,
        "token": make_token(new_link(open_request(party=party, today=dates.today()), today=dates.today())),
        "pk": Comment.objects.get().pk,
    }
    place = service.places.get()
    ids = (service.pk, service.organization_id, place.oruk_id, place.location_id)
    for prefix, patterns in (("localoffer", urls.urlpatterns), ("oruk", feed_urls.urlpatterns)):
        for pattern in patterns:
            wanted = pattern.pattern.converters
            for name in [pattern.name] if pattern.name else []:
                for each in ids if "key" in wanted else (None,):
                    given = {word: each if word == "key" else values.get(word) for word in wanted}
                    try:
                        yield reverse(f"{prefix}:{name}", kwargs=given)
                    except NoReverseMatch:
                        continue
    for asked in ("q=harbour", "q=17+Quokka+Road", "q=CV6+3QQ", "near=CV6+1AA&sort=near", "near=CV6+3QQ"):
        yield from (
            f"/local-offer/search/?{asked}",
            f"/local-offer/search.json?{asked}",
            f"/local-offer/search.atom?{asked}",
        )
    yield from (f"/local-offer/search/suggestions.json?q={typed}" for typed in ("harb", "quok", "womb"))
    yield from (f"/local-offer/my-list/?ids={service.pk.hex}", f"/local-offer/comments/new/?service={service.slug}")
    yield f"/contact/?about={service.get_absolute_url()}"
    for name in ("services", "service_at_locations", "organizations"):
        yield from (
            f"{FEED}/{name}?{asked}" for asked in ("full=true", "full_service=true", "format=ndjson", "minimal=true")
        )
    yield from ("/", "/local-offer/", "/sitemap.xml", "/robots.txt")
    yield from (f"{reverse(name)}?export=csv" for name in ("service:index", "location:index", "organization:index"))


def said(client: Client, address: str) -> str:
    return answers.response_text(client.get(address))


def without_the_question(words: str, address: str) -> str:
    """A page repeats what was typed; that is no answer."""
    typed = re.search(r"(?:q|near)=([^&]+)", address)
    if typed is None:
        return words
    pattern = r"(?:\s|\+|%20)*".join(re.escape(part) for part in typed[1].split("+"))
    return re.sub(pattern, "", words, flags=re.IGNORECASE)


def test_no_public_address_tells_a_secret(client: Client, harbour: Service) -> None:
    harbour.name = f"{NAME} at 17 Quokka Road, CV6 3QQ: ring 07700 900555"
    harbour.save()
    search.indexing.actions.rebuild()
    naming = set()
    for address in walked(harbour):
        words = said(client, address)
        if "still-right" not in address and NAME in words:
            naming.add(address.partition("?")[0])
        found = SECRETS.search(without_the_question(words, address))
        assert found is None, (address, found and words[max(0, found.start() - 200) : found.end() + 50])
    assert {
        "/local-offer/search/",
        "/local-offer/search.json",
        "/local-offer/search.atom",
        "/local-offer/whats-on/",
        "/local-offer/whats-on/calendar.ics",
        "/local-offer/my-list/",
        "/local-offer/comments/",
        harbour.get_absolute_url(),
        f"{harbour.get_absolute_url()}calendar.ics",
        reverse("localoffer:claim-listing", args=[harbour.slug]),
        "/contact/",
        f"{FEED}/services",
        f"{FEED}/services/{harbour.pk}",
        f"{FEED}/service_at_locations",
        f"{FEED}/organizations",
    } <= naming


@pytest.mark.parametrize("address", ["/local-offer/my-list/offline/", "/local-offer/print/?age=8&area=CV6"])
def test_what_is_kept_or_printed_tells_no_secret(client: Client, harbour: Service, address: str) -> None:
    harbour.name, harbour.also_called = "Harbour club at 17 Quokka Road", []  # no copy is kept of help in danger
    harbour.save()
    client.cookies["my_list"] = harbour.pk.hex

    words = said(client, address)

    assert "Harbour club" in words
    assert SECRETS.search(words) is None


def test_who_claims_a_listing_and_is_refused_reads_no_secret_of_its_name(
    harbour: Service, django_capture_on_commit_callbacks: Any
) -> None:
    harbour.name = f"{NAME} at 17 Quokka Road"
    harbour.save()
    claim = claims.submit_claim(email="eve@example.org", role="Owner", service=harbour)

    with django_capture_on_commit_callbacks(execute=True):
        claims.reject(claim=claim, by=User.objects.create_user(email="keeper@example.org"), reason="Who are you?")

    sent = mail.outbox[-1]
    assert sent.to == ["eve@example.org"]
    assert NAME in sent.subject
    assert not SECRETS.search(f"{sent.subject} {sent.body}")


@pytest.mark.slow
def test_no_address_of_a_page_is_made_of_a_secret_and_the_old_one_leads_on(client: Client, harbour: Service) -> None:
    where = harbour.places.get().location
    Location.objects.filter(pk=where.pk).update(mask_exact_address=False)
    named = Service.objects.get(name=SIBLING)
    named.name = "Tea at 17 Quokka Road CV6 3QQ"
    named.slug = ""
    named.save()
    assert named.slug == "tea-at-17-quokka-road-cv6-3qq"

    where.save()  # kept secret from now on

    old, new = named.get_absolute_url(), Service.objects.get(pk=named.pk).get_absolute_url()
    assert new == "/local-offer/services/tea-at/"
    assert client.get(old).headers["Location"] == new
    search.indexing.actions.bring_up_to_date()
    for address in walked(harbour):
        assert old not in said(client, address), address


def test_a_comment_keeps_the_secret_of_a_listing_that_is_deleted(client: Client, harbour: Service) -> None:
    harbour.delete()

    for address in ("/local-offer/comments/", Comment.objects.get().get_absolute_url()):
        words = said(client, address)
        assert "Kind people at" in words
        assert not SECRETS.search(words), address


@pytest.mark.slow
@pytest.mark.parametrize("has_organisation", [True, False])
@pytest.mark.parametrize("how", ["moved", "moved by its source", "taken away"])
def test_a_secret_place_that_a_listing_leaves_stays_secret(
    client: Client, harbour: Service, how: str, has_organisation: bool
) -> None:
    if not has_organisation:
        Service.objects.filter(pk=harbour.pk).update(organization=None)
    at = harbour.places.get()
    if how == "moved":
        at.location = Location.objects.create(name="Elsewhere", postal_code="CV1 1AA")
        at.save()
    elif how == "moved by its source":
        said_now = refuge()
        said_now["service_at_locations"][0]["location"] = {"id": key("open"), "name": "Elsewhere"}
        if not has_organisation:
            del said_now["organization"]
        assert import_services([said_now], source="harbour").changed == 1
    else:
        at.delete()

    words = said(client, harbour.get_absolute_url())
    assert "A safe place." in words
    assert not SECRETS.search(words)


@pytest.mark.slow
@pytest.mark.parametrize("has_organisation", [True, False])
@pytest.mark.parametrize("by", ["an editor", "its source"])
def test_the_address_before_stays_secret_when_the_place_gets_another_and_when_it_is_deleted(
    client: Client, harbour: Service, by: str, has_organisation: bool
) -> None:
    said_now = refuge()
    if not has_organisation:
        Service.objects.filter(pk=harbour.pk).update(organization=None)
        del said_now["organization"]
    moved = {"name": "Elm Court", "attention": "", "address_1": "9 Elm Way", "postal_code": "CV5 6AA"}
    if by == "an editor":
        place = harbour.places.get().location
        for name, value in (moved | {"latitude": None, "longitude": None, "external_identifier": ""}).items():
            setattr(place, name, value)
        place.save()
    else:
        where = said_now["service_at_locations"][0]["location"]
        where |= {"name": "Elm Court", "addresses": [where["addresses"][0] | moved], "external_identifier": None}
        del where["latitude"], where["longitude"]
        assert import_services([said_now], source="harbour").changed == 1

    def check() -> None:
        words = said(client, harbour.get_absolute_url())
        assert "A safe place." in words
        assert not SECRETS.search(words)

    check()
    for former in Location.objects.filter(services=None):
        former.delete()
    check()


def delete(contact: Contact) -> None:
    contact.delete()


def write_over(contact: Contact) -> None:
    """Names the office in their place, as the form advises."""
    contact.name, contact.phone, contact.email, contact.is_personal = "Harbour office", "01632 960000", "", False
    contact.save()


@pytest.mark.slow
@pytest.mark.parametrize("take_away", [delete, write_over])
def test_a_version_from_before_a_number_was_private_does_not_tell_it(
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


def test_a_version_from_before_an_address_was_secret_does_not_tell_it(harbour: Service) -> None:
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


def test_the_checklist_names_a_listing_as_its_page_does(client: Client, harbour: Service) -> None:
    Service.objects.filter(pk=harbour.pk).update(name="The house in Quokka Road", statutory=["LO44"])

    said = text(page(client, "/local-offer/coverage/").main)

    assert "The house in" in said
    assert not SECRETS.search(said)


def test_no_address_of_a_page_is_made_of_a_persons_number(harbour: Service) -> None:
    named = Service.objects.get(name=SIBLING)
    named.name, named.slug = "Tea: ring Sam, 07700 900555", ""
    named.save()

    assert Service.objects.get(pk=named.pk).slug == "tea-ring-sam"


def test_no_question_finds_it_by_its_secret(client: Client, harbour: Service) -> None:
    for word in ("Quokka", "CV6 3QQ", "Wombat"):
        assert word == "CV6 3QQ" or NAME not in {
            hit["title"] for hit in client.get("/local-offer/search.json", {"q": word, "literal": 1}).json()["results"]
        }
        for path in ("/services", "/service_at_locations", "/organizations"):
            assert not names(client, path, search=word), (path, word)
    assert NAME in names(client, search="safe place")
    assert names(client, "/organizations", search="charity") == {"Harbour"}


def test_a_distance_leads_to_the_middle_of_its_district(client: Client, harbour: Service) -> None:
    found = client.get("/local-offer/search.json", {"near": "CV6 1AA", "sort": "near"}).json()["results"]
    miles = next(hit["distance_miles"] for hit in found if hit["title"] == NAME)
    assert miles == pytest.approx(miles_between(Point(52.428, -1.508), Point(52.43, -1.51)), abs=0.06)


@pytest.mark.slow
@pytest.mark.parametrize("take_away", [delete, write_over])
def test_the_number_of_a_person_stays_private_once_they_are_no_contact_any_more(
    harbour: Service, take_away: Callable[[Contact], None]
) -> None:
    sibling = Service.objects.get(name=SIBLING)
    Service.objects.filter(pk=sibling.pk).update(description=TOLD)

    take_away(Contact.objects.get(name="Sam Numbat"))

    for record in (harbour, harbour.organization, sibling):
        record.refresh_from_db()
    for words in (harbour.description, harbour.organization.description, sibling.description):
        assert "ring Sam on (kept private)" in words
        assert "sam.private@example.org" not in words


@pytest.mark.slow
@pytest.mark.parametrize(
    "written",
    ["07700 900555 ext. 77", "07700 900555 (9 to 5)", "07700 900555 or 01632 960111", "01632 960111 / 07700 900555"],
)
def test_the_number_of_a_person_stays_private_whatever_is_written_beside_it(
    client: Client, harbour: Service, written: str
) -> None:
    Contact.objects.filter(name="Sam Numbat").update(phone=written)

    assert "ring Sam on (kept private)" in text(page(client, harbour.get_absolute_url()).main)


def test_search_and_the_feed_take_in_anew_what_told_a_number_with_an_extension(harbour: Service) -> None:
    Contact.objects.filter(name="Sam Numbat").update(phone="07700 900555 ext. 77")
    Note.objects.all().delete()

    import_module("localoffer.migrations.0027_numbers_with_words_beside_them").take_in_anew(apps, None)

    sharing_words = Service.objects.filter(organization=harbour.organization)
    assert {note.document_id for note in Note.objects.all()} == {str(each.pk) for each in sharing_words}


@pytest.mark.slow
@pytest.mark.parametrize("now", [[], [{"id": key("sam"), "name": "Harbour office"}]])
def test_the_number_of_a_person_stays_private_once_their_source_names_them_no_more(
    harbour: Service, now: list[dict[str, Any]]
) -> None:
    # What a batch writes of one listing it writes of all: here the description.
    sibling = a_service(SIBLING, organization=HARBOUR, description="Coffee.", attributes=topics("Things to do"))

    assert import_services([refuge() | {"contacts": now, "fees": "£1"}, sibling], source="harbour").changed == 2

    harbour.refresh_from_db()
    assert "ring Sam on (kept private)" in harbour.description


@pytest.mark.slow
def test_the_number_of_an_office_is_read_though_somebody_there_did_not_agree_to_be_named(
    client: Client, harbour: Service
) -> None:
    Contact.objects.create(service=harbour, name="Harbour office", phone="07700 900555")
    shown = text(page(client, harbour.get_absolute_url()).main)
    assert "ring Sam on +44 7700 900 555" in shown
    assert "07700 900555" in shown

    Contact.objects.get(name="Sam Numbat").delete()

    harbour.refresh_from_db()
    assert "ring Sam on +44 7700 900 555" in harbour.description
    assert "sam.private@example.org" not in harbour.description


@pytest.mark.slow
def test_what_a_listing_gives_as_its_own_is_read_though_somebody_who_did_not_agree_has_it_too(
    client: Client, harbour: Service
) -> None:
    Phone.objects.create(service=harbour, number="07700 900555")
    Service.objects.filter(pk=harbour.pk).update(email="sam.private@example.org")
    sibling = Service.objects.get(name=SIBLING)
    Service.objects.filter(pk=sibling.pk).update(description=TOLD)

    def check() -> None:
        for service in (harbour, sibling):
            shown = text(page(client, service.get_absolute_url()).main)
            assert "ring Sam on +44 7700 900 555" in shown
            assert "Write to sam.private@example.org" in shown
        own = text(page(client, harbour.get_absolute_url()).main)
        assert "07700 900555" in own
        assert "Numbat" not in own
        assert not any("of a person" in each for each in find_leaks(Service.objects.with_parts().get(pk=harbour.pk)))

    check()
    Contact.objects.get(name="Sam Numbat").delete()
    check()


def test_an_address_stays_secret_though_the_email_of_a_team_names_it(client: Client, harbour: Service) -> None:
    for way in ("wombat-house@example.org", "office@quokka-road.example.org"):
        Contact.objects.create(service=harbour, name="Harbour office", email=way)

    words = said(client, harbour.get_absolute_url())

    assert "Harbour office" in words
    assert not SECRETS.search(words)


def test_the_number_of_a_person_stays_private_once_their_listing_is_deleted(harbour: Service) -> None:
    organisation = harbour.organization

    harbour.delete()

    organisation.refresh_from_db()
    assert "ring Sam on (kept private)" in organisation.description


def test_what_is_masked_reads_on_and_an_open_place_of_the_same_street_is_named(
    client: Client, harbour: Service
) -> None:
    words = text(page(client, harbour.get_absolute_url()).main)
    assert "We are at (address kept secret) (CV6), in (address kept secret)" in words
    Location.objects.filter(name="Wombat House").update(mask_exact_address=False)
    assert "We are at 17 Quokka Road" in text(page(client, harbour.get_absolute_url()).main)


def test_a_person_is_named_once_they_agreed_and_it_is_written_who_and_when(client: Client, harbour: Service) -> None:
    assert "contacts" not in get(client, f"/services/{harbour.pk}")
    Contact.objects.filter(name="Sam Numbat").update(agreed_on=dates.today(), agreed_with="Sam, on the phone to Jo")
    shown = get(client, f"/services/{harbour.pk}")
    assert shown["contacts"][0]["email"] == "sam.private@example.org"
    assert "Jo" not in str(shown["contacts"])


def test_a_person_who_is_typed_in_is_public_only_if_somebody_says_so(harbour: Service) -> None:
    typed = Contact(service=harbour, name="Jane Smith", phone="07700 900123")
    with pytest.raises(ValidationError, match="Tick this box if these are personal details"):
        typed.full_clean()
    typed.is_personal = True
    typed.full_clean()
    assert not typed.is_public

    team = Contact(service=harbour, name="Carousel team", phone="07700 900123")
    team.full_clean()
    team.save()
    assert team.is_public
    team.name = "Jane Smith"
    with pytest.raises(ValidationError, match="Tick this box if these are personal details"):
        team.full_clean()


def test_what_the_public_reads_is_never_saved(harbour: Service) -> None:
    read = masked(Service.objects.with_parts().get(pk=harbour.pk))
    with pytest.raises(TypeError, match="never saved"):
        read.save()
    assert "Quokka" in Service.objects.get(pk=harbour.pk).description


def test_an_editor_is_told_on_saving_and_in_the_work_list(editor: Client, council: None) -> None:
    import_services([refuge()], source="harbour")
    service = Service.objects.with_parts().get(name=NAME)
    assert "“description” contains the postcode of a confidential address" in find_leaks(service)

    address = reverse("service:edit", args=[service.pk])
    answer = editor.post(address, form_of(editor, address), follow=True).content.decode()

    assert "This is hidden from the public, but you should remove it" in answer
    assert work(editor)[next(line for line in work(editor) if "confidential address" in line)].endswith("to_do=secrets")

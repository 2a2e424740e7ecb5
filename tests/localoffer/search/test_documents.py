"""Search documents for listings, and reindexing after changes."""

from collections.abc import Callable
from datetime import date
from typing import Any

import pytest
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext

from localoffer.imports.actions.run import import_services
from localoffer.models import BankHoliday, CheckedBy, Location, Schedule, SchoolTerm, Season, Service, Term, Way
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.search import documents
from search import registry
from search.documents import ALL_NEEDS, ENDING, Point, SearchDocument
from search.models import KnownPlace, Note
from tests.localoffer.support.feeds import a_service, at_a_place

pytestmark = pytest.mark.usefixtures("directory")


@pytest.fixture(autouse=True)
def fixed_date(settings: Any) -> None:
    settings.TODAY = date(2026, 11, 24)


def import_listing(name: str = "Saturday Sunbeams", **values: Any) -> Service:
    assert import_services([a_service(name, **values)], source=name).added == 1
    return Service.objects.get(name=name)


def document(service: Service) -> SearchDocument:
    result = documents.service_document(str(service.pk))
    assert result is not None
    return result


def test_document_has_the_imported_fields() -> None:
    result = document(
        import_listing(
            description="Music and play for disabled children. Brothers and sisters come too.",
            alternate_name="The Sunbeams",
            minimum_age=5,
            maximum_age=18,
            organization={"id": "d9d5e0f5-d3ce-4f73-9a2f-4dd0ecc6c610", "name": "Sunbeams Trust"},
            attributes=[{"taxonomy_term": {"name": "Autism"}}],
            schedules=[{"byday": "SA", "freq": "WEEKLY", "opens_at": "10:00"}],
            service_at_locations=at_a_place(latitude=52.4, longitude=-1.5, addresses=[{"postal_code": "CV1 1AA"}]),
            send={
                "kind": "activity",
                "also_called": ["toddler music"],
                "maximum_age_with_plan": 25,
                "checked": {"on": "2026-11-01", "by": "provider", "role": "Manager"},
            },
        )
    )

    assert (result.id, result.kind) == (a_service()["id"], "activity")
    assert result.url == "/local-offer/services/saturday-sunbeams/"
    assert result.other_names == "The Sunbeams\ntoddler music"
    assert {"Autism", "Sunbeams Trust"} <= set(result.terms.split("\n"))
    assert [(place.point, place.label) for place in result.places] == [(Point(52.4, -1.5), "CV1")]
    assert (result.minimum_age, result.maximum_age) == (5, 25)  # an EHC plan widens it
    assert result.occurrences[0].isoformat() == "2026-11-28T10:00:00+00:00"
    assert result.confirmed_on == date(2026, 11, 1)


def test_document_has_deduplication_keys() -> None:
    result = document(
        import_listing(
            url="https://www.sunbeams.example.org/saturdays/",
            phones=[{"number": "+44 1632 960 101"}],
            service_at_locations=at_a_place(addresses=[{"postal_code": "cv1 1aa"}]),
        )
    )

    assert result.signs == {"sunbeams.example.org/saturdays", "1632960101", "CV11AA"}


def test_a_listing_that_is_not_public_has_no_document() -> None:
    for status in ("inactive", "defunct"):
        service = import_listing(status, status=status)

        assert documents.service_document(str(service.pk)) is None
    assert list(documents.service_documents()) == []


def test_temporarily_closed_listing_is_indexed_as_closed() -> None:
    result = document(
        import_listing(status="temporarily closed", schedules=[{"byday": "SA", "freq": "WEEKLY", "opens_at": "10:00"}])
    )

    assert result.closed
    assert result.occurrences == ()


def test_confidential_address_is_not_indexed() -> None:
    """Distances use the district's centre. Otherwise, searches from three postcodes would locate the address."""
    KnownPlace.objects.create(key="cv6", name="CV6", kind=KnownPlace.Kind.OUTCODE, latitude=52.4312, longitude=-1.5103)
    address = {"address_1": "1 Quiet Road", "city": "Coventry", "postal_code": "CV6 1AA"}
    place = at_a_place(
        name="Rose House", latitude=52.42873, longitude=-1.50821, mask_exact_address=True, addresses=[address]
    )

    result = document(import_listing(service_at_locations=place))

    assert not any(secret in repr(result) for secret in ("Quiet Road", "Rose House", "1AA", "52.42873"))
    assert [(each.point, each.label) for each in result.places] == [(Point(52.4312, -1.5103), "CV6")]


def test_confidential_address_in_unknown_district_has_no_location() -> None:
    address = {"city": "Elsewhere", "postal_code": "BT1 5GS"}
    place = at_a_place(latitude=54.6, longitude=-5.93, mask_exact_address=True, addresses=[address])

    assert document(import_listing(service_at_locations=place)).places == ()


def test_unknown_id_has_no_document() -> None:
    for key in ("", "nonsense", "decision:1", "00000000-0000-0000-0000-000000000000"):
        assert documents.service_document(key) is None


def test_many_documents_take_no_more_queries_than_one() -> None:
    def queries(ids: list[str]) -> int:
        with CaptureQueriesContext(connection) as captured:
            assert len(list(documents.service_documents_of(ids))) == len(ids)
        return len(captured)

    services = [
        import_listing(f"Club {number}", service_at_locations=at_a_place(n=number, latitude=52, longitude=-1))
        for number in range(4)
    ]

    assert queries([str(services[0].pk)]) == queries([str(each.pk) for each in services])


def test_every_facet_has_a_vocabulary() -> None:
    for facet in (
        "need",
        "topic",
        "kind",
        "day",
        "time",
        "season",
        "cost",
        "access",
        "referral",
        "diagnosis",
        "delivery",
        "language",
    ):
        assert registry.vocabulary(facet), facet
    assert ("autism", "communication-and-interaction") in [
        (term.code, term.parent) for term in registry.vocabulary("need")
    ]


def edit_the_listing(service: Service) -> None:
    service.save()


def edit_its_place(service: Service) -> None:
    Location.objects.get().save()


def edit_its_time_at_the_place(service: Service) -> None:
    Schedule.objects.create(service_at_location=service.places.get(), byday="SU")


def edit_its_organisation(service: Service) -> None:
    service.organization.save()


def rename_its_need(service: Service) -> None:
    Term.objects.get(code="autism").save()


def drop_its_need(service: Service) -> None:
    service.terms.get().delete()


def delete_it(service: Service) -> None:
    service.delete()


def confirm_it(service: Service) -> None:
    confirm(service=service, confirmer=Confirmer(CheckedBy.COUNCIL, "Local Offer officer", Way.READING))


@pytest.mark.parametrize(
    "change",
    [edit_the_listing, edit_its_place, edit_its_time_at_the_place, edit_its_organisation, rename_its_need, drop_its_need, delete_it, confirm_it],
)  # fmt: skip
def test_every_listing_change_is_queued_for_reindexing(change: Callable[[Service], None]) -> None:
    service = import_listing(
        organization={"id": "d9d5e0f5-d3ce-4f73-9a2f-4dd0ecc6c610", "name": "Sunbeams Trust"},
        attributes=[{"taxonomy_term": {"name": "Autism"}}],
        service_at_locations=at_a_place(),
    )
    key = str(service.pk)
    Note.objects.all().delete()

    change(service)

    assert ("service", key) in Note.objects.values_list("source", "document_id")


def correct_a_term() -> None:
    SchoolTerm.objects.earliest("starts_on").save()


def drop_a_term() -> None:
    SchoolTerm.objects.earliest("starts_on").delete()


def add_a_bank_holiday() -> None:
    BankHoliday.objects.create(on=date(2026, 12, 1), name="A day off")


@pytest.mark.parametrize("change", [correct_a_term, drop_a_term, add_a_bank_holiday])
def test_school_calendar_change_queues_dependent_listings(change: Callable[[], None]) -> None:
    SchoolTerm.objects.create(name="Autumn", starts_on=date(2026, 9, 1), ends_on=date(2026, 12, 18))
    in_term, single_day, all_year = map(import_listing, ("One", "Two", "Three"))
    at_its_place = import_listing("Four", service_at_locations=at_a_place())
    Schedule.objects.create(service=in_term, byday="TU", season=Season.TERM_TIME)
    Schedule.objects.create(service_at_location=at_its_place.places.get(), byday="TU", season=Season.SCHOOL_HOLIDAYS)
    Schedule.objects.create(service=single_day, valid_from=date(2026, 12, 1), valid_to=date(2026, 12, 1))
    Schedule.objects.create(service=all_year, byday="TU")
    Note.objects.all().delete()

    change()

    queued = set(Note.objects.values_list("document_id", flat=True))
    assert queued == {str(service.pk) for service in (in_term, at_its_place, single_day)}


def test_rolled_back_change_queues_nothing() -> None:
    service = import_listing()
    Note.objects.all().delete()

    with transaction.atomic():
        service.save()
        transaction.set_rollback(True)

    assert not Note.objects.exists()


def test_import_queues_only_changed_listings() -> None:
    import_services([a_service("One"), a_service("Two")], source="feed")
    Note.objects.all().delete()

    import_services([a_service("One", fees="Free"), a_service("Two")], source="feed")

    assert list(Note.objects.values_list("document_id", flat=True)) == [a_service("One")["id"]]


def test_the_source_is_registered() -> None:
    service = import_listing()

    source = registry.source("service")
    assert source is not None
    assert [each.id for each in source.documents()] == [str(service.pk)]


def test_vocabularies_are_cached_until_a_term_changes() -> None:
    service = import_listing(description="There is a willow den.")
    registry.vocabulary("need")
    with CaptureQueriesContext(connection) as queries:
        assert all(registry.vocabulary(facet) for facet in ("need", "topic", "access"))
    assert not [query for query in queries if "localoffer_term" in query["sql"]]

    vocabulary = Term.everything.of("access")[0].vocabulary
    Term.everything.create(vocabulary=vocabulary, code="den", name="Willow den")

    assert "den" in [term.code for term in registry.vocabulary("access")]
    assert "den" in document(service).told["access"]


@pytest.mark.parametrize(
    ("name", "needs", "tier", "is_for_all"),
    [
        ("Holiday club", [], "targeted", True),
        ("Club for autistic girls", [], "targeted", False),
        ("Holiday club", ["Autism", "Vision"], "targeted", False),
        ("Holiday club", ["Autism", "Vision"], "universal", True),
        ("Holiday club", ["Autism", "Vision", "ADHD"], "targeted", True),
        ("Autism club", ["Autism", "Vision", "ADHD"], "universal", False),
    ],
)
def test_a_listing_without_a_specialism_is_for_all_needs(
    name: str, needs: list[str], tier: str, is_for_all: bool
) -> None:
    attributes = [{"taxonomy_term": {"name": need}} for need in needs]

    result = document(import_listing(name, attributes=attributes, send={"tier": tier}))

    assert (ALL_NEEDS in result.codes["focus"]) is is_for_all


def test_the_type_filter_offers_places_to_go(client) -> None:
    park = import_listing("Abbey Park")
    park.is_place_to_go = True
    park.save()
    import_listing("Judo")

    found = client.get("/local-offer/search.json", {"kind": "place"}).json()

    assert [each["title"] for each in found["results"]] == ["Abbey Park"]
    assert registry.Term("place", "Place to go") in registry.vocabulary("kind")


@pytest.mark.parametrize(
    ("limits", "has_day"),
    [
        ({"months": [4, 5, 6]}, False),
        ({"months": [12, 1]}, True),
        ({"valid_from": date(2027, 4, 1)}, False),
        ({"valid_from": date(2026, 12, 5)}, True),
    ],
)
def test_a_club_has_its_weekday_only_in_or_near_its_season(limits: dict[str, Any], has_day: bool) -> None:
    service = import_listing(schedules=[{"byday": "SA", "freq": "WEEKLY", "opens_at": "10:00"}])
    service.schedules.update(**limits)

    assert ("day" in document(service).codes) is has_day
    assert document(service).occurrences  # so that a search for its dates finds it


@pytest.mark.parametrize(("last", "is_ending"), [(date(2026, 11, 24), True), (date(2026, 11, 25), False)])
def test_document_says_when_no_session_follows_today(last: date, is_ending: bool) -> None:
    service = import_listing(schedules=[{"byday": "TU,WE", "freq": "WEEKLY", "opens_at": "10:00"}])
    service.schedules.update(valid_to=last)

    assert (ENDING in document(service).codes["focus"]) is is_ending

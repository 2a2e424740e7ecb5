"""Unreviewed imports: idempotence, validation, provenance and privacy."""

import json
import tracemalloc
from collections.abc import Iterator
from datetime import date
from importlib import import_module
from pathlib import Path
from typing import Any
from uuid import NAMESPACE_URL, uuid5

import pytest
from django.core.exceptions import ValidationError
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from localoffer.imports.actions.run import import_services
from localoffer.imports.sources import rows
from localoffer.imports.term_mapping import InvalidMappingError, Terms
from localoffer.imports.writer.stored_rows import WRITE_ORDER
from localoffer.listings.diff import field_values
from localoffer.models import (
    CheckedBy,
    Contact,
    Location,
    Organization,
    Schedule,
    Service,
    ServiceSlug,
    SourceRecord,
    Way,
)
from localoffer.privacy.masking import masked
from localoffer.reviews.actions.confirm import Confirmer, confirm
from localoffer.search.documents import service_document
from search.models import Note
from tests.localoffer.imports.support import count_rows_by_model
from tests.localoffer.support.feeds import DATA, a_service, at_a_place, run, write_feed
from tests.localoffer.support.prices import edit_price, price_of

pytestmark = pytest.mark.django_db

CLUB = DATA / "oruk/kite-club.json"
REPEATED_ID = str(uuid5(NAMESPACE_URL, "repeated"))


def read_club() -> dict[str, Any]:
    return json.loads(CLUB.read_text())


def as_page(*items: dict[str, Any]) -> dict[str, Any]:
    return {"total_items": len(items), "total_pages": 1, "page_number": 1, "contents": items}


def test_a_whole_open_referral_service_is_imported() -> None:
    club = read_club()

    output, code = run("import_services", CLUB)

    service = Service.objects.get(pk=club["id"])
    assert (output[-1], code) == ("1 added, 0 changed, 0 unchanged, 0 gone, 0 refused", 0)
    assert service.name == "Kite Club"
    assert (service.minimum_age, service.maximum_age) == (8, 17)
    assert service.organization.name == "High Flyers Trust"
    assert service.organization.identifiers.get().identifier == "9990001"
    # Kept although the parent is unknown.
    assert str(service.organization.parent_organization_id) == club["organization"]["parent_organization_id"]
    assert service.schedules.get().byday == "TU,SA"
    assert service.cost_options.get().amount == 4
    assert service.contacts.get().title == "Club leader"
    assert service.places.get().location.postal_code == "CV5 9ZZ"
    term_id = club["attributes"][0]["taxonomy_term"]["id"]
    assert service.unmapped_terms == [{"vocabulary": "Pastimes", "name": "Windborne pursuits", "id": term_id}]
    assert "funding" in service.extra


def test_out_of_range_latitude_goes_to_extra() -> None:
    run("import_services", CLUB)

    location = Location.objects.get()
    assert location.public_point is None
    assert location.extra["latitude"] == 152.4


def test_repeated_ids_are_rejected_after_the_first(tmp_path: Path) -> None:
    page = as_page(a_service(), a_service(description="Music"), a_service())

    output, code = run("import_services", write_feed(tmp_path / "feed.json", page))

    assert code == 1
    assert output[-1] == "1 added, 0 changed, 0 unchanged, 0 gone, 2 refused"
    assert [line.split(":")[0] for line in output[:2]] == ["refused row 2", "refused row 3"]
    assert Service.objects.count() == 1


@pytest.mark.parametrize("parent", ["page", "service_at_location", "organization"])
def test_a_service_is_found_inside_another_record(tmp_path: Path, parent: str) -> None:
    club = read_club()
    records = {
        "page": as_page(club),
        "service_at_location": club.pop("service_at_locations")[0] | {"service": club},
        "organization": club.pop("organization") | {"services": [club]},
    }

    output, code = run("import_services", write_feed(tmp_path / "feed.json", records[parent]))

    assert code == 0
    assert output[-1].startswith("1 added")
    assert str(Service.objects.get().pk) == club["id"]


@pytest.mark.parametrize("kind", ["organization", "taxonomy_term"])
def test_organisations_and_terms_are_rejected(tmp_path: Path, kind: str) -> None:
    club = read_club()
    records = {"organization": club["organization"], "taxonomy_term": club["attributes"][0]["taxonomy_term"]}

    output, code = run("import_services", write_feed(tmp_path / "feed.json", as_page(records[kind])))

    assert code == 1
    assert output[-1] == "0 added, 0 changed, 0 unchanged, 0 gone, 1 refused"
    assert not Service.objects.exists()


@pytest.mark.parametrize("file", ["oruk/kite-club.json", "outpost/two-clubs.json"])
def test_import_is_idempotent(file: str) -> None:
    run("import_services", DATA / file)
    before = count_rows_by_model()
    notes = Note.objects.count()

    output, code = run("import_services", DATA / file)

    assert code == 0
    assert output[-1] == f"0 added, 0 changed, {before['Service']} unchanged, 0 gone, 0 refused"
    assert count_rows_by_model() == before  # includes the history tables
    assert Note.objects.count() == notes


def test_only_changed_rows_are_written() -> None:
    before = a_service(description="Music", schedules=[{"id": str(uuid5(NAMESPACE_URL, "s")), "byday": "SA"}])
    import_services([before, a_service("Another")], source="feed")

    outcome = import_services([before | {"description": "Music and play"}, a_service("Another")], source="feed")

    assert str(outcome) == "0 added, 1 changed, 1 unchanged, 0 gone, 0 refused"
    service = Service.objects.get(pk=before["id"])
    assert service.description == "Music and play"
    assert [row.history_type for row in service.history.order_by("history_id")] == ["+", "~"]
    assert Schedule.history.count() == 1


def test_history_records_every_field() -> None:
    whole = read_club()

    def check(act: str) -> None:
        for model in (candidate for candidate in WRITE_ORDER if candidate._default_manager.exists()):
            for row in model._default_manager.all():
                entry = model.history.filter(id=row.pk).latest("history_id")  # type: ignore[attr-defined]
                assert field_values(entry) | field_values(row) == field_values(entry), model.__name__
                assert (entry.history_type, entry.history_user_id) == (act if model is Service else "+", None)
                assert entry.history_change_reason.startswith("Imported from feed (import ")

    import_services([whole], source="feed")
    check("+")
    import_services([whole | {"description": "100% “new”"}], source="feed")
    check("~")


def test_values_removed_from_source_are_cleared() -> None:
    times = [{"id": str(uuid5(NAMESPACE_URL, day)), "byday": day} for day in ("SA", "SU")]
    import_services([a_service(fees="Free", schedules=times)], source="feed")

    outcome = import_services([a_service(schedules=times[:1])], source="feed")

    assert outcome.changed == 1
    service = Service.objects.get()
    assert price_of(service) == ""
    assert [schedule.byday for schedule in service.schedules.all()] == ["SA"]


def test_local_edit_survives_while_source_value_is_unchanged() -> None:
    import_services([a_service(fees="£3", description="Music")], source="feed")
    service = Service.objects.get()
    edit_price(service, None, "£4 since September")

    import_services([a_service(fees="£3", description="Music and play")], source="feed")

    service.refresh_from_db()
    assert (price_of(service), service.description) == ("£4 since September", "Music and play")


def test_older_confirmation_does_not_replace_newer() -> None:
    checked = {"on": "2026-01-01", "by": "provider", "role": "Manager"}
    import_services([a_service(send={"checked": checked})], source="feed")
    service = Service.objects.get()
    service.checked_on, service.checked_by = date(2026, 11, 1), "council"
    service.save()

    import_services([a_service(send={"checked": checked | {"on": "2026-02-01"}})], source="feed")

    service.refresh_from_db()
    assert (service.checked_on, service.checked_by) == (date(2026, 11, 1), "council")


def test_source_withdraws_only_its_own_confirmation() -> None:
    def confirmed_row(**send: Any) -> dict[str, Any]:
        return a_service(send={"checked": {"on": "2026-01-01", "by": "provider"}} | send)

    import_services([confirmed_row(), confirmed_row() | a_service("Two")], source="feed")
    Service.objects.filter(name="Two").update(checked_on=date(2026, 11, 1), checked_by="council")

    outcome = import_services([confirmed_row(checked={}), confirmed_row(checked={}) | a_service("Two")], source="feed")

    assert outcome.refused == 0
    days = dict(Service.objects.values_list("name", "checked_on"))
    assert days == {"Saturday Sunbeams": None, "Two": date(2026, 11, 1)}


def test_second_source_updates_listing_and_both_are_recorded() -> None:
    import_services([a_service(fees="£3", alert="Bring a coat")], source="first feed")

    outcome = import_services([a_service(fees="£4")], source="second feed")

    service = Service.objects.get()
    assert outcome.changed == 1
    assert (price_of(service), service.alert) == (
        "£4",
        "Bring a coat",
    )  # a field that the second source omits is unchanged
    assert service.source == "second feed"
    assert [record.source for record in service.sources.all()] == ["first feed", "second feed"]


def test_removed_listing_is_flagged_but_not_hidden() -> None:
    import_services([a_service("Stays"), a_service("Goes")], source="feed")
    output: list[str] = []

    outcome = import_services([a_service("Stays")], source="feed", say=output.append)

    goes = Service.objects.get(name="Goes")
    assert str(outcome) == "0 added, 0 changed, 1 unchanged, 1 gone, 0 refused"
    assert output == [f"gone {goes.pk}: Goes"]
    assert goes.is_public
    assert list(Service.objects.gone_from("feed")) == [goes]


def test_relisted_listing_is_unflagged() -> None:
    both = [a_service("Stays"), a_service("Goes")]
    import_services(both, source="feed")
    import_services(both[:1], source="feed")

    outcome = import_services(both, source="feed")

    assert outcome.gone == 0
    assert not SourceRecord.objects.gone().exists()


def test_invalid_row_is_not_marked_removed() -> None:
    import_services([a_service("Stays"), a_service("Breaks")], source="feed")

    outcome = import_services([a_service("Stays"), a_service("Breaks", minimum_age="five")], source="feed")

    assert (outcome.gone, outcome.refused) == (0, 1)


def test_other_sources_listings_are_not_marked_removed() -> None:
    import_services([a_service("One")], source="first feed")

    outcome = import_services([a_service("Two")], source="second feed")

    assert outcome.gone == 0


@pytest.mark.parametrize(
    ("field", "values"),
    [
        ("minimum_age", {"minimum_age": "5-11"}),
        ("maximum_age", {"maximum_age": True}),
        ("minimum_age", {"minimum_age": 1e300}),
        ("name", {"name": ""}),
        ("name", {"name": None}),
        ("name", {"name": 7}),
        ("status", {"status": "open"}),
        ("description", {"description": ["Music"]}),
        ("assured_date", {"assured_date": "2026-02-31"}),
        ("last_modified", {"last_modified": "yesterday"}),
        ("organization", {"organization": "The club"}),
        ("organization.id", {"organization": {"id": ["7"], "name": "The club"}}),
        ("schedules", {"schedules": {"byday": "SA"}}),
        ("schedules[0].opens_at", {"schedules": [{"opens_at": "25:00"}]}),
        ("schedules[1].until", {"schedules": [{}, {"until": "Easter"}]}),
        ("schedules[0].send.except", {"schedules": [{"send": {"except": ["2026-02-31"]}}]}),
        ("cost_options[0].amount", {"cost_options": [{"amount": "£5"}]}),
        ("service_at_locations[0].location.latitude", {"service_at_locations": [{"location": {"latitude": "north"}}]}),
        ("service_at_locations[0].location.accessibility[0].send.answer",
         {"service_at_locations": [{"location": {"accessibility": [{"send": {"answer": "maybe"}}]}}]}),
        ("service_at_locations[0].id", {"service_at_locations": [{"id": True}]}),
        ("attributes[0].taxonomy_term", {"attributes": [{"taxonomy_term": "Autism"}]}),
        ("send", {"send": []}),
        ("send.kind", {"send": {"kind": "club"}}),
        ("send.waiting.weeks", {"send": {"waiting": {"weeks": "twelve"}}}),
        ("id", {"id": " "}),
        ("id", {"id": [7]}),
        ("id", {"id": None}),
    ],
)  # fmt: skip
def test_wrong_type_is_reported_by_field_and_saves_nothing(field: str, values: dict) -> None:
    before = count_rows_by_model()
    output: list[str] = []
    row = a_service(
        organization={"id": str(uuid5(NAMESPACE_URL, "o")), "name": "The club"}, service_at_locations=at_a_place()
    )

    outcome = import_services([row | values], source="feed", say=output.append)

    assert outcome.refused == 1
    assert output[0].split(": ")[1] == field
    assert output[0].startswith("refused row 1: " if field == "id" else f"refused {row['id']}: ")
    assert count_rows_by_model() == before | {"Source": before["Source"] + 1}


def test_unknown_fields_go_to_extra() -> None:
    row = a_service(
        eligibilitys=[{"minimum": 3}],
        organization_id=str(uuid5(NAMESPACE_URL, "nobody's")),
        schedules=[{"byday": "SA", "timezone": 0}],
        url="javascript:alert(1)",
        attributes=[{"id": str(uuid5(NAMESPACE_URL, "a")), "taxonomy_term": {"name": "Older people"}}],
    )

    assert import_services([row], source="feed").added == 1

    service = Service.objects.get()
    assert service.extra["eligibilitys"] == [{"minimum": 3}]
    assert service.extra["organization_id"] == row["organization_id"]
    assert service.extra["schedules[0]"] == {"timezone": 0}
    assert (service.url, service.extra["url"]) == ("", "javascript:alert(1)")
    assert service.unmapped_terms == [{"name": "Older people"}]


def test_terms_are_mapped_by_name_synonym_and_mapping_file(directory: None, tmp_path: Path) -> None:
    names = ("Autism", "ASD", "hearing impairment", "Aquatics", "Bowls")
    row = a_service(attributes=[{"taxonomy_term": {"name": name, "taxonomy": "Theirs"}} for name in names])
    mapping = tmp_path / "mapping.csv"
    mapping.write_text("term,code\nAquatics,things-to-do\n")

    output, _ = run("import_services", write_feed(tmp_path / "feed.json", [row]), mapping=mapping)
    assert output == ["1 added, 0 changed, 0 unchanged, 0 gone, 0 refused"]

    service = Service.objects.get()
    assert {link.term.code for link in service.terms.all()} == {"autism", "deaf-and-hearing", "things-to-do"}
    assert [term["name"] for term in service.unmapped_terms] == ["Bowls"]


def test_mapping_to_unknown_code_is_rejected(tmp_path: Path) -> None:
    mapping = tmp_path / "mapping.json"
    mapping.write_text(json.dumps({"Aquatics": "swimming"}))

    output, code = run("import_services", write_feed(tmp_path / "feed.json", [a_service()]), mapping=mapping)

    assert code == 2
    assert "swimming" in output[-1]
    with pytest.raises(InvalidMappingError):
        Terms({"Aquatics": "swimming"})


def test_dry_run_reports_without_saving(tmp_path: Path) -> None:
    file = write_feed(
        tmp_path / "feed.json", [a_service(service_at_locations=at_a_place()), a_service("Broken", fees=3)]
    )
    before = count_rows_by_model()

    output, code = run("import_services", file, dry_run=True)

    assert (output[-1], code) == ("1 added, 0 changed, 0 unchanged, 0 gone, 1 refused", 1)
    assert count_rows_by_model() == before
    assert not Note.objects.exists()


def test_source_defaults_to_file_name(tmp_path: Path) -> None:
    file = write_feed(tmp_path / "warwickshire.json", [a_service()])

    run("import_services", file)
    run("import_services", file, source="Warwickshire")

    assert [record.source for record in SourceRecord.objects.order_by("pk")] == ["warwickshire.json", "Warwickshire"]


def test_slugs_are_never_reused() -> None:
    other = a_service("Saturday Sunbeams!")
    import_services([a_service(), other], source="feed")
    slugs = set(Service.objects.values_list("slug", flat=True))
    Service.objects.get(pk=a_service()["id"]).delete()

    recreated = Service.objects.create(name="Saturday Sunbeams")

    assert slugs == {"saturday-sunbeams", f"saturday-sunbeams-{other['id'][:8]}"}
    assert recreated.slug not in slugs
    assert ServiceSlug.objects.count() == 3


def test_two_listings_share_an_organisation_and_a_place() -> None:
    shared = {"organization": {"id": str(uuid5(NAMESPACE_URL, "o")), "name": "The club"}}
    shared["service_at_locations"] = at_a_place(accessibility=[{"send": {"point": "hoist", "answer": "yes"}}])

    outcome = import_services([a_service("Swim", **shared), a_service("Dance", **shared)], source="feed")

    assert outcome.added == 2
    assert Organization.objects.count() == Location.objects.count() == 1
    assert Location.objects.get().accessibility.count() == 1
    assert import_services([a_service("Swim", **shared), a_service("Dance", **shared)], source="feed").unchanged == 2


def test_import_cannot_make_a_confidential_address_public() -> None:
    import_services([a_service(service_at_locations=at_a_place(address_1="1 Quiet Road"))], source="feed")
    location = Location.objects.get()
    location.mask_exact_address = True
    location.save()
    place = at_a_place(address_1="1 Quiet Road")
    place[0]["location"] |= {"mask_exact_address": False, "name": "Safe House"}

    import_services([a_service(service_at_locations=place)], source="feed")

    location.refresh_from_db()
    assert (location.name, location.mask_exact_address) == ("Safe House", True)


@pytest.mark.parametrize("keeps_its_number", [True, False])
def test_respelled_confidential_address_stays_confidential(keeps_its_number: bool) -> None:
    before = at_a_place(addresses=[{"address_1": "1 Quiet Rd", "postal_code": "CV6 1AA"}])
    import_services([a_service(service_at_locations=before)], source="feed")
    Location.objects.update(mask_exact_address=True)
    now = at_a_place(addresses=[{"address_1": "1 Quiet Road", "postal_code": "CV6 1AA"}])
    if keeps_its_number:
        now[0]["id"] = before[0]["id"]

    import_services([a_service(service_at_locations=now)], source="feed")

    place = Service.objects.get().places.get().location
    assert (place.address_1, place.mask_exact_address) == ("1 Quiet Road", True)


def test_replacement_contact_does_not_inherit_consent() -> None:
    person = {"id": str(uuid5(NAMESPACE_URL, "contact")), "name": "Jane Lee"}
    import_services([a_service(contacts=[person])], source="feed")
    Contact.objects.update(agreed_on=date(2026, 1, 5), agreed_with="Jane Lee, on the phone")

    import_services([a_service(contacts=[person | {"name": "Tom Hart"}])], source="feed")

    contact = Contact.objects.get()
    assert (contact.name, contact.is_public) == ("Tom Hart", False)


def test_team_replacing_a_person_is_public() -> None:
    person = {"id": str(uuid5(NAMESPACE_URL, "contact")), "name": "Jane Lee"}
    import_services([a_service(contacts=[person])], source="feed")

    import_services([a_service(contacts=[person | {"name": "Carousel team"}])], source="feed")

    assert Contact.objects.get().is_public


def test_renaming_a_contact_requires_new_consent() -> None:
    import_services(
        [a_service(contacts=[{"id": str(uuid5(NAMESPACE_URL, "contact")), "name": "Jane Lee"}])], source="feed"
    )
    Contact.objects.update(is_personal=True, agreed_on=date(2026, 1, 5), agreed_with="Jane Lee, on the phone")
    contact = Contact.objects.get()
    contact.name = "Tom Hart"

    with pytest.raises(ValidationError) as raised:
        contact.full_clean()
    assert "consent_mismatch" in [error.code for error in raised.value.error_dict["agreed_with"]]

    contact.agreed_with = "Tom Hart, by e-mail"
    contact.full_clean()


@pytest.mark.parametrize("runs_it", [{}, {"organization": {"id": str(uuid5(NAMESPACE_URL, "Quill")), "name": "Quill"}}])
def test_confidential_address_stays_confidential_after_being_omitted(runs_it: dict) -> None:
    before = at_a_place(addresses=[{"address_1": "1 Quiet Rd", "postal_code": "CV6 1AA"}])
    import_services([a_service(service_at_locations=before, **runs_it)], source="feed")
    Location.objects.update(mask_exact_address=True)
    now = at_a_place(addresses=[{"address_1": "1 Quiet Road", "postal_code": "CV6 1AA"}])

    for places in ([], now):
        import_services([a_service(service_at_locations=places, **runs_it)], source="feed")

    place = Service.objects.get().places.get().location
    assert (place.address_1, place.mask_exact_address) == ("1 Quiet Road", True)


def test_move_from_confidential_to_public_address_needs_review() -> None:
    home, hall = at_a_place(name="Home"), at_a_place(name="Hall")
    import_services([a_service(service_at_locations=home), a_service("Two", service_at_locations=hall)], source="feed")
    Location.objects.filter(name="Home").update(mask_exact_address=True)
    moved = [home[0] | {"location": hall[0]["location"]}]

    import_services([a_service(service_at_locations=moved), a_service("Two", service_at_locations=hall)], source="feed")

    assert Service.objects.get(name="Saturday Sunbeams").places.get().location.name == "Home"


@pytest.mark.parametrize("gets_another_id", [False, True])
def test_source_can_hide_address_of_confirmed_listing(
    gets_another_id: bool,
) -> None:
    home = at_a_place(name="Home", mask_exact_address=False)
    import_services([a_service(fees="£3", service_at_locations=home)], source="feed")
    confirm(service=Service.objects.get(), confirmer=Confirmer(CheckedBy.PROVIDER, "Manager", Way.LINK))
    hidden = home[0]["location"] | {"mask_exact_address": True}
    if gets_another_id:
        hidden["id"] = str(uuid5(NAMESPACE_URL, "a secret place"))

    import_services([a_service(fees="£4", service_at_locations=[home[0] | {"location": hidden}])], source="feed")

    service = Service.objects.get()
    assert service.places.get().location.mask_exact_address
    assert price_of(service) == "£3"


def test_markup_is_cleaned_to_plain_text() -> None:
    text = "<p>Music &amp; play.</p><script>alert(1)</script><ul><li>Drums</li><li>Bells</li></ul> 2 < 3"
    import_services([a_service(description=text, name="Tea & <b>cake</b>")], source="feed")

    service = Service.objects.get()
    assert service.name == "Tea & cake"
    assert "script" not in service.description
    assert "alert" not in service.description
    assert service.description.startswith("Music & play.\n")
    assert "- Drums\n- Bells" in service.description


def test_batches_are_written_while_reading(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("localoffer.imports.reader.BATCH_SIZE", 2)
    broken = {1: {"minimum_age": "5-11"}, 4: {"name": ""}}
    counts: list[int] = []
    output: list[str] = []

    def read() -> Iterator[dict]:
        for number in range(8):
            counts.append(Service.objects.count())
            yield a_service(f"Club {number}") | broken.get(number, {})

    outcome = import_services(read(), source="feed", say=output.append)

    assert counts == [0, 0, 0, 2, 2, 2, 4, 4]
    assert str(outcome) == "6 added, 0 changed, 0 unchanged, 0 gone, 2 refused"
    assert [line.split(": ")[1] for line in output] == ["minimum_age", "name"]


@pytest.mark.release
@pytest.mark.only_on("sqlite", reason="it reads a file and stores nothing")
@pytest.mark.parametrize("name", ["feed.json", "feed.ndjson", "clubs.csv"])
def test_memory_use_is_bounded(tmp_path: Path, name: str) -> None:
    description = "Music and play for children. " * 2_000
    file = tmp_path / name
    if file.suffix == ".csv":
        file.write_text("Name,Description\n" + "".join(f"Club {number},{description}\n" for number in range(200)))
    else:
        write_feed(file, [a_service(f"Club {number}", description=description) for number in range(200)])
    tracemalloc.start()

    count = sum(1 for _ in rows(str(file), source="feed"))

    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    assert count == 200
    # JSON is streamed. A CSV file is decoded whole, but its rows are not kept.
    size = file.stat().st_size
    assert peak < (size * 3 if file.suffix == ".csv" else size / 3)


def test_rows_sharing_an_id_are_not_duplicated() -> None:
    def row(hour: int) -> dict:
        times = [{"id": REPEATED_ID, "opens_at": "10:00"}, {"id": REPEATED_ID, "opens_at": f"{hour}:00"}]
        places = [*at_a_place(name="Hall"), *at_a_place(name="Annexe", description=f"Opens at {hour}")]
        return a_service(schedules=times, service_at_locations=[place | {"id": REPEATED_ID} for place in places])

    for hour in (11, 12, 13):
        import_services([row(hour)], source="feed")

    service = Service.objects.get()
    assert [schedule.opens_at.hour for schedule in service.schedules.all()] == [10, 13]
    assert {place.location.name for place in service.places.all()} == {"Hall", "Annexe"}


def test_unresolved_references_are_linked_once_imported() -> None:
    organisation = {"id": str(uuid5(NAMESPACE_URL, "Sunbeams CIC")), "name": "Sunbeams CIC"}
    place = at_a_place(name="Hall")
    only_named = {"id": place[0]["id"], "location_id": place[0]["location"]["id"]}
    waiting = a_service(organization_id=organisation["id"], service_at_locations=[only_named])

    import_services([waiting], source="feed")
    service = Service.objects.get()
    assert service.extra == {"organization_id": organisation["id"], "location_ids": [only_named["location_id"]]}
    before = count_rows_by_model()
    assert str(import_services([waiting], source="feed")) == "0 added, 0 changed, 1 unchanged, 0 gone, 0 refused"
    assert count_rows_by_model() == before

    import_services([a_service("Other", organization=organisation, service_at_locations=place)], source="another")
    assert import_services([waiting], source="feed").changed == 1

    service.refresh_from_db()
    assert service.organization
    assert service.organization.name == "Sunbeams CIC"
    assert [place.location.name for place in service.places.all()] == ["Hall"]
    assert service.extra == {}
    assert str(import_services([waiting], source="feed")) == "0 added, 0 changed, 1 unchanged, 0 gone, 0 refused"


def test_each_output_message_is_one_line(tmp_path: Path) -> None:
    rows = [
        a_service("Two\nlines"),
        a_service("Broken", assured_date="next\nweek"),
        a_service("Odd", **{"a\nb": 1e300}),
    ]
    file = write_feed(tmp_path / "feed.json", rows)

    output, _ = run("import_services", file)
    assert len(output) == 3
    assert output[0].endswith("assured_date: “next week” is not a date")

    output, _ = run("import_services", write_feed(tmp_path / "feed.json", []))
    assert output == [f"gone {rows[0]['id']}: Two lines", "0 added, 0 changed, 0 unchanged, 1 gone, 0 refused"]


def test_invalid_row_with_unnormalised_id_is_not_marked_removed() -> None:
    row = a_service()
    import_services([row], source="feed")

    outcome = import_services([row | {"id": f" {row['id'].upper()}", "fees": 3}], source="feed")

    assert str(outcome) == "0 added, 0 changed, 0 unchanged, 0 gone, 1 refused"


NUMBERS = [{"number": "01632 960111", "extension": "77"}, {"number": "01632 960222"}]


def test_the_extension_of_a_contacts_first_number_is_kept() -> None:
    import_services([a_service(contacts=[{"title": "Office", "phones": NUMBERS}])], source="feed")

    phones = [(phone.number, phone.extension, phone.description) for phone in Service.objects.get().phones.all()]
    assert phones == [("01632 960111", "77", "Office"), ("01632 960222", "", "Office")]


@pytest.mark.parametrize("name", ["SEND Team", "Front office", "Whoberley Primary School", "Manager", "Club secretary"])
def test_team_contact_is_public(name) -> None:
    import_services([a_service(contacts=[{"name": name, "phones": NUMBERS[1:]}])], source="feed")

    (contact,) = Service.objects.get().contacts.all()
    assert (contact.is_public, contact.phone) == (True, "01632 960222")


@pytest.mark.parametrize("name", ["Ann Persona", "Jo Field, SENCO", "Manager Asha Begum", "Zoë", "Club leader Đỗ Minh"])
def test_possible_person_is_private(name) -> None:
    import_services([a_service(contacts=[{"name": name, "phones": NUMBERS[1:]}])], source="feed")

    assert not Service.objects.get().contacts.get().is_public


def test_personal_numbers_are_private_without_consent() -> None:
    row = a_service(
        contacts=[{"name": "Sam", "phones": [{"number": "(01632) 960333"}, *NUMBERS]}],
        phones=[{"number": "01632 960333"}],
    )

    import_services([row], source="feed")

    service = Service.objects.get()
    assert [item.phone for item in service.contacts.all()] == ["01632 960111 ext. 77", "01632 960222"]
    assert not any(item.is_public for item in service.contacts.all())
    assert [item.number for item in service.phones.all()] == [
        "01632 960333"
    ]  # the listing's own number, although Sam has it too
    # An editor's change survives the next import.
    service.contacts.update(is_personal=False)
    Contact.history.update(history_user_id=1, history_change_reason=None)
    import_services([row], source="feed")
    assert all(item.is_public for item in service.contacts.all())


def test_personal_number_next_to_listing_number_is_masked() -> None:
    sam = {"name": "Sam", "phones": [{"number": "01632 960333 / 07700 900555"}]}
    fields = {"phones": [{"number": "01632 960333"}], "description": "Ring 01632 960333, or Sam on 07700 900555."}

    import_services([a_service(contacts=[sam], **fields)], source="feed")

    service = masked(Service.objects.with_parts().get())
    assert service.description == "Ring 01632 960333, or Sam on (kept private)."


def test_listing_email_stays_public_when_a_person_shares_it() -> None:
    people = [{"name": "Sam", "email": "Club@example.org"}, {"name": "Ann Persona", "email": "ann@example.org"}]

    import_services([a_service(email="club@example.org", contacts=people)], source="feed")

    service = masked(Service.objects.with_parts().get())
    assert service.email == "club@example.org"
    assert set(Contact.objects.values_list("email", flat=True)) == {"", "ann@example.org"}


def test_migration_makes_imported_people_private() -> None:
    row = a_service(phones=[{"number": "01632 960333"}], contacts=[{"name": "Duty desk"}], email="club@example.org")
    elsewhere = a_service("A club of others", phones=[{"number": "01632 960111"}])
    import_services([row, elsewhere], source="feed")
    service = Service.objects.get(name=row["name"])
    for name, phone in (("Sam", "+44 1632 960333"), ("Ann Persona", "01632 960111"), ("Jo Field", "01632 960222")):
        Contact.objects.create(service=service, name=name, phone=phone, email="Club@example.org")
    Contact.history.filter(name="Jo Field").update(history_user_id=1)  # edited by an editor
    name = "0018_people_named_by_imports"
    old_apps = MigrationLoader(connection, replace_migrations=False).project_state([("localoffer", name)]).apps

    import_module(f"localoffer.migrations.{name}").keep_people_private(old_apps, None)

    contacts = {contact.name: (contact.is_public, contact.phone, contact.email) for contact in service.contacts.all()}
    assert contacts["Sam"] == (False, "", "")  # the listing's own number and email, which stay public
    assert contacts["Ann Persona"] == (
        False,
        "01632 960111",
        "",
    )  # another listing publishes this number, but editors need it to reach her
    assert contacts["Jo Field"][0]
    assert contacts["Duty desk"][0]


def test_facets_are_inferred_from_description() -> None:
    row = a_service("Sunbeams", description="A club for autistic teenagers, every Tuesday.")

    import_services([row], source="feed")

    document = service_document(row["id"])
    assert document is not None
    assert document.told == {"need": {"autism"}, "day": {"tuesday"}, "kind": {"activity"}}


def test_access_details_and_service_area_are_indexed() -> None:
    facts = [{"description": "Ramp", "details": "Behind the orangery", "send": {"point": "step_free", "answer": "yes"}}]
    row = a_service(service_areas=[{"name": "Earlsdon"}], service_at_locations=at_a_place(accessibility=facts))

    import_services([row], source="feed")

    document = service_document(row["id"])
    assert document is not None
    assert "Behind the orangery" in document.body
    assert "Earlsdon" in document.body

"""Previewing, applying and undoing import plans."""

from collections.abc import Iterator
from datetime import time
from typing import Any
from uuid import NAMESPACE_URL, uuid4, uuid5

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from cms.models import User
from localoffer.imports.actions.apply import PlanStateError, apply, set_row_choice
from localoffer.imports.actions.plan import create_plan, has_many_missing, is_empty, populate_plan
from localoffer.imports.actions.run import import_services
from localoffer.imports.actions.undo import CHUNK_SIZE, reoffer_skipped_rows, undo
from localoffer.imports.reader import BATCH_SIZE
from localoffer.models import (
    AccessFact,
    CheckedBy,
    Choice,
    Claim,
    Comment,
    ImportPlan,
    Location,
    Organization,
    Outcome,
    PlanRow,
    PlanState,
    Provider,
    ProviderAccess,
    RowKind,
    Schedule,
    Service,
    ServiceAtLocation,
    Source,
    SourceRecord,
    Status,
    Term,
    TermMapping,
    Way,
)
from localoffer.reviews.actions.confirm import Confirmer, confirm, confirm_access, confirm_place
from localoffer.taxonomy.actions import merge
from search.models import Note
from tests.errors import raises_code
from tests.localoffer.imports.support import count_rows_by_model
from tests.localoffer.support.feeds import a_service, at_a_place
from tests.localoffer.support.prices import edit_price, price_of

pytestmark = pytest.mark.django_db
CLUB = {"id": str(uuid5(NAMESPACE_URL, "the club")), "name": "The club", "website": "https://club.example.org"}


@pytest.fixture
def editor(db: None) -> User:
    return User.objects.create_user(email="editor@example.org")


def phone_confirmer(officer: User) -> Confirmer:
    return Confirmer(CheckedBy.PROVIDER, "Manager", Way.PHONE, officer)


def make_plan(rows: list[dict[str, Any]], source: str = "feed") -> ImportPlan:
    source_row, _ = Source.objects.get_or_create(name=source)
    return populate_plan(create_plan(source=source_row, place="feed.json"), rows)


def apply_rows(rows: list[dict[str, Any]], by: User, source: str = "feed") -> ImportPlan:
    return apply(plan=make_plan(rows, source), by=by)


def edit_listing(service: Service, by: User, **values: Any) -> None:
    """Edit a listing as the admin form does."""
    for name, value in values.items():
        setattr(service, name, value)
    service._history_user = by
    service.save()


def directory_snapshot() -> dict[str, list[Any]]:
    """Return the directory's rows, without history or source records."""
    models = (Service, Organization, Location, ServiceAtLocation, Schedule)
    ignored = {"slug", "source_modified_at"}
    return {
        model.__name__: sorted(
            repr(sorted((name, value) for name, value in row.items() if name not in ignored))
            for row in model.objects.values()
        )
        for model in models
    }


def test_plan_previews_changes_without_writing(editor: User) -> None:
    import_services([a_service(fees="£3"), a_service("Goes")], source="feed")
    before, notes = directory_snapshot(), Note.objects.count()

    plan = make_plan(
        [a_service(fees="£4"), a_service("Comes", organization=CLUB), a_service("Broken", minimum_age="five")]
    )

    assert plan.state == PlanState.WAITING
    assert (plan.added, plan.changed, plan.unchanged, plan.gone, plan.refused) == (1, 1, 0, 1, 1)
    change = plan.rows.get(kind=RowKind.CHANGE)
    assert change.differences == [
        {"key": "fees", "label": "Price", "old": "£3", "new": "£4", "guard": "", "taken": True}
    ]
    assert plan.rows.get(kind=RowKind.GONE).name == "Goes"
    assert plan.rows.get(kind=RowKind.REFUSED).reason.startswith("minimum_age: ")
    assert (directory_snapshot(), Note.objects.count()) == (before, notes)


def test_applying_writes_and_queues_reindexing(editor: User) -> None:
    import_services([a_service(fees="£3"), a_service("Goes")], source="feed")

    plan = apply_rows([a_service(fees="£4"), a_service("Comes", service_at_locations=at_a_place())], editor)

    assert plan.state == PlanState.APPLIED
    assert price_of(Service.objects.get(name="Saturday Sunbeams")) == "£4"
    added = Service.objects.get(name="Comes")
    assert added.places.get().location.name == "Hall"
    assert added.history.get().history_user_id == editor.pk
    assert SourceRecord.objects.gone().get().service.name == "Goes"
    assert Note.objects.filter(document_id=str(added.pk)).exists()
    assert set(plan.rows.values_list("outcome", flat=True)) == {Outcome.DONE}
    assert set(plan.rows.values_list("row", flat=True)) == {None}


def test_only_accepted_fields_are_written_and_skipped_ones_are_not_reoffered(
    editor: User,
) -> None:
    import_services([a_service(fees="£3", description="Music")], source="feed")
    new = [a_service(fees="£4", description="Music and play")]
    plan = make_plan(new)
    row = plan.rows.get()
    set_row_choice(row, choice=Choice.TAKE, taken={"fees"})
    row.save()

    apply(plan=plan, by=editor)

    service = Service.objects.get()
    assert (price_of(service), service.description) == ("£4", "Music")
    assert is_empty(make_plan(new))


def test_skipped_addition_is_reoffered_only_when_it_changes(editor: User) -> None:
    plan = make_plan([a_service()])
    PlanRow.objects.update(choice=Choice.LEAVE)

    apply(plan=plan, by=editor)

    assert not Service.objects.exists()
    assert is_empty(make_plan([a_service()]))
    assert make_plan([a_service(fees="Free")]).added == 1


def test_skipped_rows_can_be_reoffered(editor: User) -> None:
    import_services([a_service(fees="£3"), a_service("Goes")], source="feed")
    now = [a_service(fees="£4"), a_service("Comes")]
    plan = make_plan(now)
    plan.rows.update(choice=Choice.LEAVE)
    apply(plan=plan, by=editor)
    assert is_empty(make_plan(now))

    reoffer_skipped_rows(plan=plan, by=editor)

    again = make_plan(now)
    assert (again.added, again.changed, again.gone) == (1, 1, 1)


def test_confirmed_values_are_guarded(editor: User) -> None:
    import_services([a_service(fees="£3", schedules=[{"byday": "SA"}])], source="feed")
    confirm(service=Service.objects.get(), confirmer=phone_confirmer(editor))
    new = [a_service(fees="£4", schedules=[{"byday": "SU"}])]

    plan = make_plan(new)
    row = plan.rows.get()

    assert row.is_guarded
    assert [
        (difference["key"], difference["taken"])
        for difference in sorted(row.differences, key=lambda difference: difference["key"])
    ] == [
        ("fees", False),
        ("parts.schedules", False),
    ]
    assert row.differences[0]["guard"].startswith("Details confirmed by the provider on ")
    apply(plan=plan, by=editor)
    assert price_of(Service.objects.get()) == "£3"
    assert Schedule.objects.get().byday == "SA"


def test_editor_can_overwrite_confirmed_values(editor: User) -> None:
    import_services([a_service(fees="£3")], source="feed")
    confirm(service=Service.objects.get(), confirmer=phone_confirmer(editor))
    plan = make_plan([a_service(fees="£4")])
    row = plan.rows.get()
    set_row_choice(row, choice=Choice.TAKE, taken={"fees"})
    row.save()

    apply(plan=plan, by=editor)

    assert price_of(Service.objects.get()) == "£4"


def test_unreviewed_import_keeps_confirmed_values_and_reoffers_them(editor: User) -> None:
    import_services([a_service(fees="£3")], source="feed")
    confirm(service=Service.objects.get(), confirmer=phone_confirmer(editor))

    outcome = import_services([a_service(fees="£4")], source="feed")

    assert str(outcome) == "0 added, 0 changed, 1 unchanged, 0 gone, 0 refused"
    assert price_of(Service.objects.get()) == "£3"
    assert make_plan([a_service(fees="£4")]).rows.get().is_guarded


def test_only_locally_edited_fields_are_guarded(editor: User) -> None:
    import_services([a_service(fees="£3", description="Music")], source="feed")
    edit_price(Service.objects.get(), editor, "£3.50")

    import_services([a_service(fees="£4", description="Music and play")], source="feed")

    service = Service.objects.get()
    assert (price_of(service), service.description) == ("£3.50", "Music and play")


def test_locally_edited_schedules_are_guarded(editor: User) -> None:
    import_services([a_service(schedules=[{"byday": "SA"}])], source="feed")
    times = Schedule.objects.get()
    times.byday, times._history_user = "FR", editor
    times.save()

    import_services([a_service(schedules=[{"byday": "SU"}])], source="feed")

    assert Schedule.objects.get().byday == "FR"


def test_local_cancellations_survive_schedule_changes(editor: User) -> None:
    def at(opens: str, *cancelled: str) -> list[dict[str, Any]]:
        day = {"id": str(uuid5(NAMESPACE_URL, "time")), "byday": "SA", "opens_at": opens}
        return [a_service(schedules=[day | {"send": {"except": list(cancelled)}}])]

    import_services(at("10:00", "2026-11-28"), source="feed")
    schedule = Schedule.objects.get()
    schedule.except_dates = [*schedule.except_dates, "2026-12-05"]
    schedule._history_user = editor
    schedule.save()
    plan = make_plan(at("11:00"))
    row = plan.rows.get()
    set_row_choice(row, choice=Choice.TAKE, taken={"parts.schedules"})
    row.save()

    apply(plan=plan, by=editor)
    import_services(at("12:00"), source="feed")

    schedule.refresh_from_db()
    assert (schedule.opens_at, schedule.except_dates) == (time(12), ["2026-12-05"])


def test_locally_chosen_venue_is_guarded_and_shown_by_name(editor: User) -> None:
    place = at_a_place()
    import_services([a_service(service_at_locations=place)], source="feed")
    at = ServiceAtLocation.objects.get()
    at.location, at._history_user = Location.objects.create(name="Our hall"), editor
    at.save()
    place[0]["description"] = "Upstairs"

    [moved] = [
        difference
        for difference in make_plan([a_service(service_at_locations=place)]).rows.get().differences
        if difference["key"].endswith(".location_id")
    ]

    assert (moved["old"], moved["new"], moved["taken"]) == ("Our hall", "Hall", False)


def test_applying_a_plan_is_not_a_local_edit(editor: User) -> None:
    apply_rows([a_service(fees="£3")], editor)

    assert import_services([a_service(fees="£4")], source="feed").changed == 1


def test_field_edited_after_preview_is_skipped(editor: User) -> None:
    import_services([a_service(fees="£3", description="Music")], source="feed")
    plan = make_plan([a_service(fees="£4", description="Music and play")])
    edit_price(Service.objects.get(), editor, "£3.50")

    apply(plan=plan, by=editor)

    service = Service.objects.get()
    assert (price_of(service), service.description) == ("£3.50", "Music and play")
    assert plan.rows.get().reason == "Skipped because these were edited after the preview: Price."


def test_listing_deleted_after_preview_is_not_recreated(editor: User) -> None:
    import_services([a_service(fees="£3")], source="feed")
    plan = make_plan([a_service(fees="£4")])
    Service.objects.all().delete()

    apply(plan=plan, by=editor)

    assert not Service.objects.exists()
    assert plan.rows.get().outcome == Outcome.REFUSED


def test_a_plan_is_applied_once(editor: User) -> None:
    plan = apply_rows([a_service()], editor)

    with raises_code(PlanStateError, "not_awaiting_review"):
        apply(plan=plan, by=editor)


def test_concurrent_planning_leaves_one_complete_plan() -> None:
    source = Source.objects.create(name="feed")
    first = create_plan(source=source, place="feed.json")

    def rows_with_a_second_reading() -> Iterator[dict[str, Any]]:
        for number in range(BATCH_SIZE + 1):
            yield a_service(f"Club {number}")
        populate_plan(create_plan(source=source, place="feed.json"), [a_service("Club 0"), a_service("Club 1")])

    first = populate_plan(first, rows_with_a_second_reading())

    waiting_plan = source.plans.get(state=PlanState.WAITING)
    assert (waiting_plan.added, waiting_plan.rows.count()) == (2, 2)
    assert (first.state, first.rows.count()) == (PlanState.UNREADABLE, 0)
    assert "newer import" in first.trouble


def test_new_plan_replaces_waiting_plan(editor: User) -> None:
    first = make_plan([a_service()])

    second = make_plan([a_service(), a_service("Another")])

    assert list(ImportPlan.objects.all()) == [second]
    assert first.pk != second.pk


# Probable duplicates


def sunbeams(**values: Any) -> dict[str, Any]:
    place = at_a_place(
        addresses=[
            {"address_1": "1 High St", "city": "", "state_province": "", "country": "GB", "postal_code": "CV1 1AA"}
        ]
    )
    return a_service(service_at_locations=place, url="https://sunbeams.example.org/", **values)


@pytest.mark.parametrize(
    ("theirs", "signs"),
    [
        (a_service("Saturday Sunbeams"), ["name"]),
        (a_service("saturday sunbeams!"), ["name"]),
        (a_service("Saturday Sunbeams session"), ["name"]),
        (a_service("Sunbeams Saturday Club", url="http://www.sunbeams.example.org"), ["name", "web address"]),
        (a_service("Sunbeams", contacts=[{"name": "Ann", "phones": [{"number": "+44 1632 960999"}]}]), ["similar name", "phone"]),
        (a_service("The Sunbeams", service_at_locations=at_a_place(addresses=[{"postal_code": "cv11aa"}])), ["similar name", "postcode"]),
    ],
)  # fmt: skip
def test_duplicate_lists_shared_match_keys(theirs: dict, signs: list[str]) -> None:
    import_services([sunbeams(contacts=[{"name": "Ann", "phones": [{"number": "01632 960999"}]}])], source="ours")

    row = make_plan([theirs | {"id": str(uuid5(NAMESPACE_URL, "theirs"))}]).rows.get()

    assert [(duplicate["name"], duplicate["signs"]) for duplicate in row.duplicates] == [("Saturday Sunbeams", signs)]
    assert row.choice == Choice.LEAVE


@pytest.mark.parametrize(
    "theirs",
    [
        a_service("Chess", url="https://sunbeams.example.org"),
        a_service("Saturday Sunbeams", service_at_locations=at_a_place(addresses=[{"postal_code": "CV6 2BB"}])),
        a_service("Sunday Swimmers"),
    ],
)
def test_different_club_is_not_a_duplicate(theirs: dict) -> None:
    import_services([sunbeams()], source="ours")

    row = make_plan([theirs | {"id": str(uuid5(NAMESPACE_URL, "theirs"))}]).rows.get()

    assert row.duplicates == []


def test_linked_duplicate_gets_later_source_changes(editor: User) -> None:
    import_services([sunbeams(fees="£3")], source="ours")
    theirs = a_service("Saturday Sunbeams", fees="£5") | {"id": str(uuid5(NAMESPACE_URL, "theirs"))}
    plan = make_plan([theirs])
    row = plan.rows.get()
    ours = Service.objects.get()
    set_row_choice(row, choice=Choice.SAME, taken=set(), same_as=ours.pk)
    row.save()

    apply(plan=plan, by=editor)

    assert price_of(Service.objects.get()) == "£3"
    assert {record.source for record in ours.sources.all()} == {"ours", "feed"}
    later = make_plan([theirs | {"fees": "£6"}]).rows.get()
    assert (later.kind, later.service_id) == (RowKind.CHANGE, ours.pk)
    undo(plan=plan, by=editor)
    assert ours.sources.get().source == "ours"


@pytest.mark.parametrize("source_postcode", ["CV61AA", "CV6"])
def test_linking_to_a_confidential_source_hides_the_address(editor: User, source_postcode: str) -> None:
    def at(postcode: str, **place: Any) -> list[dict[str, Any]]:
        return at_a_place(addresses=[{"address_1": "1 Quiet Road", "postal_code": postcode}], **place)

    website = {"url": "https://sunbeams.example.org/"}
    import_services([a_service(service_at_locations=at("CV6 1AA") + at("CV1 1AA"), **website)], source="ours")
    theirs = a_service(service_at_locations=at(source_postcode, mask_exact_address=True), **website)
    plan = make_plan([theirs | {"id": str(uuid5(NAMESPACE_URL, "theirs"))}])
    row = plan.rows.get()
    set_row_choice(row, choice=Choice.SAME, taken=set(), same_as=Service.objects.get().pk)
    row.save()

    apply(plan=plan, by=editor)

    secret = {"CV1 1AA": False, "CV6 1AA": True}
    assert dict(Location.objects.values_list("postal_code", "mask_exact_address")) == secret
    undo(plan=plan, by=editor)
    assert dict(Location.objects.values_list("postal_code", "mask_exact_address")) == secret


def home(street: str = "1 Quiet Road", **place: Any) -> list[dict[str, Any]]:
    """Return one venue in CV6 1AA."""
    return at_a_place(addresses=[{"address_1": street, "postal_code": "CV6 1AA"}], **place)


def confidential(at: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Return the same venue, marked as confidential."""
    return [at[0] | {"location": at[0]["location"] | {"mask_exact_address": True}}]


def apply_skipping_all(rows: list[dict[str, Any]], by: User, source: str = "feed") -> ImportPlan:
    plan = make_plan(rows, source)
    for row in plan.rows.all():
        set_row_choice(row, choice=Choice.LEAVE, taken=set())
        row.save()
    return apply(plan=plan, by=by)


def apply_as_duplicate(theirs: dict[str, Any], service: Service, by: User) -> ImportPlan:
    """Import one row, linking it to `service`."""
    plan = make_plan([theirs])
    row = plan.rows.get()
    set_row_choice(row, choice=Choice.SAME, taken=set(), same_as=service.pk)
    row.save()
    return apply(plan=plan, by=by)


def test_address_is_hidden_even_if_all_changes_are_skipped(editor: User) -> None:
    import_services([a_service(fees="£3", service_at_locations=home())], source="feed")
    service = Service.objects.get()
    confirm(service=service, confirmer=phone_confirmer(editor))

    plan = apply_skipping_all([a_service(fees="£4", service_at_locations=confidential(home()))], editor)

    assert service.places.get().location.mask_exact_address
    assert price_of(Service.objects.get()) == "£3"
    assert plan.rows.get().reason == "The address is now confidential, as it is in the source."


def test_address_is_hidden_when_a_linked_source_marks_it_confidential(editor: User) -> None:
    website = {"url": "https://sunbeams.example.org/"}
    import_services([a_service(service_at_locations=home(), **website)], source="ours")
    service = Service.objects.get()
    confirm(service=service, confirmer=phone_confirmer(editor))
    theirs = a_service(service_at_locations=home("1, Quiet Rd"), **website) | {"id": str(uuid4())}
    apply_as_duplicate(theirs, service, editor)

    apply_skipping_all([theirs | {"service_at_locations": confidential(home("1, Quiet Rd"))}], editor)

    assert service.places.get().location.mask_exact_address


def test_locally_corrected_address_is_hidden(editor: User) -> None:
    rows = [a_service(name, service_at_locations=home("1 Quite Road")) for name in ("Swim", "Dance")]
    import_services(rows, source="feed")
    swim = Service.objects.get(name="Swim")
    at = swim.places.get()
    at.location = Location.objects.create(address_1="1 Quiet Road", postal_code="CV6 1AA")
    at._history_user = editor
    at.save()

    apply_rows([row | {"service_at_locations": confidential(home("1 Quite Road"))} for row in rows], editor)

    corrected = swim.places.get().location
    assert (corrected.address_1, corrected.mask_exact_address) == ("1 Quiet Road", True)


@pytest.mark.parametrize("ours", [{"location_type": "postal"}, {"postal_code": "CV6 1AB"}])
def test_postal_or_corrected_home_address_is_hidden(editor: User, ours: dict[str, str]) -> None:
    import_services([a_service(service_at_locations=home())], source="feed")
    service = Service.objects.get()
    at = service.places.get()
    at.location = Location.objects.create(**{"address_1": "1 Quiet Road", "postal_code": "CV6 1AA"} | ours)
    at.save()
    confirm(service=service, confirmer=phone_confirmer(editor))

    apply_skipping_all([a_service(service_at_locations=confidential(home()))], editor)

    assert service.places.get().location.mask_exact_address


@pytest.mark.parametrize("other", [{"location_type": "virtual"}, {"name": "Fern Hall", "postal_code": "CV2 1AB"}])
def test_corrected_home_is_hidden_but_other_venue_is_not(editor: User, other: dict[str, str]) -> None:
    import_services([a_service(service_at_locations=home())], source="feed")
    service = Service.objects.get()
    service.places.update(location=Location.objects.create(address_1="1 Quiet Road", postal_code="CV6 1AB"))
    ServiceAtLocation.objects.create(service=service, location=Location.objects.create(**other))
    confirm(service=service, confirmer=phone_confirmer(editor))

    apply_skipping_all([a_service(service_at_locations=confidential(home()))], editor)

    secret = service.places.filter(location__mask_exact_address=True)
    assert [at.location.postal_code for at in secret] == ["CV6 1AB"]


def test_new_home_is_hidden_when_source_hides_the_old_one(editor: User) -> None:
    import_services([a_service(service_at_locations=home())], source="feed")
    service = Service.objects.get()
    at = service.places.get()
    at.location = Location.objects.create(address_1="9 Elm Way", postal_code="CV2 1AB")
    at.save()
    confirm(service=service, confirmer=phone_confirmer(editor))

    apply_skipping_all([a_service(service_at_locations=confidential(home()))], editor)

    assert service.places.get().location.mask_exact_address


def test_hall_in_another_district_stays_public(editor: User) -> None:
    website = {"url": "https://sunbeams.example.org/"}
    hall = at_a_place(name="Fern Hall", addresses=[{"address_1": "2 Fern Street", "postal_code": "CV2 1AB"}])
    import_services([a_service(service_at_locations=hall, **website)], source="ours")
    theirs = a_service(service_at_locations=confidential(home()), **website) | {"id": str(uuid4())}

    apply_as_duplicate(theirs, Service.objects.get(), editor)

    assert not Location.objects.secret().filter(name="Fern Hall").exists()


def test_address_made_public_locally_stays_public_until_source_changes(editor: User) -> None:
    hidden = confidential(home())
    import_services([a_service(fees="£3", service_at_locations=hidden)], source="feed")
    service = Service.objects.get()
    confirm(service=service, confirmer=phone_confirmer(editor))
    opened = service.places.get().location
    opened.mask_exact_address = False
    opened._history_user = editor
    opened.save()

    apply_skipping_all([a_service(fees="£4", service_at_locations=[hidden[0] | {"description": "Ring first"}])], editor)
    assert not service.places.get().location.mask_exact_address

    apply_skipping_all([a_service(fees="£4", service_at_locations=confidential(home("2 Quiet Road")))], editor)
    assert service.places.get().location.mask_exact_address


def test_shared_hall_stays_public_for_other_organisations(
    editor: User,
) -> None:
    rows = [
        a_service(name, service_at_locations=home(), organization={"id": str(uuid5(NAMESPACE_URL, name)), "name": name})
        for name in ("Refuge", "Chess")
    ]
    import_services(rows, source="ours")
    refuge, chess = (Service.objects.get(name=name) for name in ("Refuge", "Chess"))
    theirs = a_service("Refuge", service_at_locations=confidential(home("Quiet Road"))) | {"id": str(uuid4())}

    apply_as_duplicate(theirs, refuge, editor)

    assert refuge.places.get().location.mask_exact_address
    assert not chess.places.get().location.mask_exact_address


@pytest.mark.parametrize("source_postcode", ["CV6", ""])
def test_hall_that_source_lists_publicly_stays_public(editor: User, source_postcode: str) -> None:
    import_services([a_service(service_at_locations=home("Hall"))], source="feed")
    service = Service.objects.get()
    confirm(service=service, confirmer=phone_confirmer(editor))
    refuge = confidential(at_a_place(name="Refuge", addresses=[{"address_1": "", "postal_code": source_postcode}]))

    apply_skipping_all([a_service(service_at_locations=home("Hall") + refuge)], editor)

    assert not service.places.get().location.mask_exact_address


def test_confidential_venue_without_postcode_matches_none_of_several(editor: User) -> None:
    import_services([a_service(service_at_locations=home() + at_a_place(name="Pool"))], source="ours")
    theirs = a_service(service_at_locations=confidential(at_a_place(name="Coventry"))) | {"id": str(uuid4())}

    apply_as_duplicate(theirs, Service.objects.get(), editor)

    assert not Location.objects.secret().exists()


# Removed listings


def test_removed_listing_can_be_hidden_and_restored(editor: User) -> None:
    import_services([a_service(), a_service("Goes")], source="feed")
    plan = make_plan([a_service()])
    plan.rows.update(choice=Choice.HIDE)

    apply(plan=plan, by=editor)
    assert Service.objects.get(name="Goes").status == Status.INACTIVE

    undo(plan=plan, by=editor)
    assert Service.objects.get(name="Goes").status == Status.ACTIVE
    assert not SourceRecord.objects.gone().exists()


def test_skipped_removal_is_not_reoffered(editor: User) -> None:
    import_services([a_service(), a_service("Goes")], source="feed")
    SourceRecord.objects.update(last_seen="2026-01-01")
    plan = make_plan([a_service()])
    plan.rows.update(choice=Choice.LEAVE)

    apply(plan=plan, by=editor)

    assert not SourceRecord.objects.gone().exists()
    assert is_empty(make_plan([a_service()]))


def test_many_missing_listings_trigger_warning(editor: User) -> None:
    import_services([a_service("One"), a_service("Two"), a_service("Three")], source="feed")

    assert has_many_missing(make_plan([a_service("One")]))
    assert not has_many_missing(make_plan([a_service("One"), a_service("Two"), a_service("Three")]))


def test_relisted_listing_is_reported(editor: User) -> None:
    import_services([a_service(), a_service("Goes")], source="feed")
    import_services([a_service()], source="feed")

    plan = make_plan([a_service(), a_service("Goes")])

    assert plan.rows.get().differences[0]["new"] == "Listed again"
    apply(plan=plan, by=editor)
    assert not SourceRecord.objects.gone().exists()


@pytest.mark.parametrize("hidden_by", ["an import", "an editor"])
def test_relisting_republishes_only_what_an_import_hid(editor: User, hidden_by: str) -> None:
    both = [a_service(), a_service("Goes")]
    import_services(both, source="feed")
    plan = make_plan([a_service()])
    plan.rows.update(choice=Choice.HIDE if hidden_by == "an import" else Choice.TAKE)
    apply(plan=plan, by=editor)
    if hidden_by == "an editor":
        edit_listing(Service.objects.get(name="Goes"), editor, status=Status.INACTIVE)

    back = apply_rows(both, editor)

    goes = Service.objects.get(name="Goes")
    assert goes.status == (Status.ACTIVE if hidden_by == "an import" else Status.INACTIVE)
    if hidden_by == "an import":
        undo(plan=back, by=editor)
        assert Service.objects.get(name="Goes").status == Status.INACTIVE
        assert SourceRecord.objects.gone().get().service == goes


def test_relisting_restores_temporarily_closed_status(editor: User) -> None:
    both = [a_service(), a_service("Goes")]
    import_services(both, source="feed")
    edit_listing(Service.objects.get(name="Goes"), editor, status=Status.TEMPORARILY_CLOSED)
    plan = make_plan([a_service()])
    plan.rows.update(choice=Choice.HIDE)
    apply(plan=plan, by=editor)

    apply_rows(both, editor)

    assert Service.objects.get(name="Goes").status == Status.TEMPORARILY_CLOSED


@pytest.mark.parametrize("said_so_before", [False, True])
def test_relisting_applies_a_new_closure(editor: User, said_so_before: bool) -> None:
    open_now, closed = a_service("Goes"), a_service("Goes", status="temporarily closed")
    import_services([a_service(), closed if said_so_before else open_now], source="feed")
    goes = Service.objects.get(name="Goes")
    edit_listing(goes, editor, status=Status.ACTIVE)
    confirm(service=goes, confirmer=phone_confirmer(editor))
    plan = make_plan([a_service()])
    plan.rows.update(choice=Choice.HIDE)
    apply(plan=plan, by=editor)

    apply_rows([a_service(), closed], editor)

    goes.refresh_from_db()
    assert goes.status == (Status.ACTIVE if said_so_before else Status.TEMPORARILY_CLOSED)


# Undoing


def test_undo_restores_previous_state(editor: User) -> None:
    before = a_service(
        fees="£3",
        organization=CLUB,
        schedules=[{"byday": "SA"}, {"byday": "SU"}],
        service_at_locations=at_a_place(name="Old hall"),
    )
    before["service_at_locations"][0]["schedules"] = [{"byday": "MO", "opens_at": "10:00"}]
    import_services([before], source="feed")
    snapshot, digests = directory_snapshot(), SourceRecord.objects.get().said
    after = a_service(
        fees="£4",
        organization=CLUB | {"website": "https://new.example.org"},
        schedules=[{"byday": "FR"}],
        service_at_locations=at_a_place(name="New hall"),
    )
    plan = apply_rows(
        [after, a_service("Added", organization=CLUB | {"id": str(uuid5(NAMESPACE_URL, "new")), "name": "New"})], editor
    )
    assert directory_snapshot() != snapshot

    undo(plan=plan, by=editor)

    assert plan.state == PlanState.UNDONE
    assert set(plan.rows.values_list("outcome", flat=True)) == {Outcome.UNDONE}
    assert directory_snapshot() == snapshot
    assert SourceRecord.objects.get().said == digests
    again = make_plan([after, a_service("Added")])
    assert (again.added, again.changed) == (1, 1)


def test_command_import_can_be_undone(editor: User) -> None:
    import_services([a_service(organization=CLUB, service_at_locations=at_a_place())], source="feed")

    undo(plan=ImportPlan.objects.get(), by=editor)

    assert {name: rows for name, rows in directory_snapshot().items() if rows} == {}
    assert not SourceRecord.objects.exists()


@pytest.mark.parametrize("what", ["listing", "times", "place"])
def test_undo_skips_listings_edited_since(editor: User, what: str) -> None:
    place = at_a_place()
    import_services(
        [a_service(fees="£3", schedules=[{"byday": "SA"}], service_at_locations=place), a_service("Two", fees="£3")],
        source="feed",
    )
    plan = apply_rows(
        [
            a_service(
                fees="£4",
                schedules=[{"byday": "SA"}],
                service_at_locations=at_a_place(id=place[0]["location"]["id"], name="Big hall"),
            ),
            a_service("Two", fees="£4"),
        ],
        editor,
    )
    if what == "listing":
        edit_listing(Service.objects.get(name="Saturday Sunbeams"), editor, description="Music")
    elif what == "times":
        Schedule.objects.get().save()
    else:
        Location.objects.filter(name="Big hall").get().save()

    undo(plan=plan, by=editor)

    assert price_of(Service.objects.get(name="Saturday Sunbeams")) == "£4"
    assert price_of(Service.objects.get(name="Two")) == "£3"
    skipped = plan.rows.get(outcome=Outcome.NOT_UNDONE)
    assert (skipped.name, skipped.reason) == ("Saturday Sunbeams", "It has been edited since the import.")


@pytest.mark.parametrize("since", ["corrected", "confirmed", "answered anew"])
def test_undo_skips_access_facts_changed_since(editor: User, since: str) -> None:
    at = at_a_place(accessibility=[{"id": str(uuid5(NAMESPACE_URL, "hoist")), "description": "A hoist"}])
    import_services([a_service(service_at_locations=at)], source="feed")
    incoming = at[0]["location"]["accessibility"][0]
    incoming["description"] = "Two hoists"
    if since == "answered anew":
        incoming["id"] = str(uuid5(NAMESPACE_URL, "another"))
    plan = apply_rows([a_service(service_at_locations=at)], editor)
    place = Location.objects.get()
    if since == "answered anew":
        AccessFact.objects.create(location=place, description="Broken until May")
    elif since == "corrected":
        fact = place.accessibility.get()
        fact.description = "Broken until May"
        fact.save()
    else:
        confirm_access(location=place, confirmer=phone_confirmer(editor))

    undo(plan=plan, by=editor)

    assert plan.rows.get().reason == "It has been edited since the import."
    expected = "Two hoists" if since == "confirmed" else "Broken until May"
    assert place.accessibility.latest("pk").description == expected
    assert not place.accessibility.filter(description="A hoist").exists()


@pytest.mark.parametrize("is_another_place", [False, True])
def test_undo_keeps_address_confidential(editor: User, is_another_place: bool) -> None:
    home = at_a_place(name="Home", mask_exact_address=False)
    import_services([a_service(fees="£3", service_at_locations=home)], source="feed")
    hidden = home[0]["location"] | {"mask_exact_address": True}
    if is_another_place:  # another Signpost feed changes the ID of a confidential location
        hidden["id"] = str(uuid5(NAMESPACE_URL, "a secret place"))
    plan = apply_rows([a_service(fees="£4", service_at_locations=[home[0] | {"location": hidden}])], editor)

    undo(plan=plan, by=editor)

    service = Service.objects.get()
    assert service.places.get().location.mask_exact_address
    if is_another_place:
        assert price_of(service) == "£4"
        assert plan.rows.get(outcome=Outcome.NOT_UNDONE).reason.startswith("The address is now confidential")
    else:
        assert price_of(service) == "£3"


def test_undo_keeps_listing_with_comments(editor: User) -> None:
    plan = apply_rows([a_service()], editor)
    Comment.objects.create(
        service=Service.objects.get(), words="Is it on?", theme="content", due_on="2026-12-24", received_on="2026-11-26"
    )

    undo(plan=plan, by=editor)

    assert plan.rows.get().reason == "A family commented on it."
    assert Service.objects.exists()


def test_undo_keeps_claimed_and_managed_listings(editor: User) -> None:
    plan = apply_rows([a_service("Claimed"), a_service("Looked after"), a_service("Nobody's")], editor)
    claimed, looked_after = (Service.objects.get(name=name) for name in ("Claimed", "Looked after"))
    Claim.objects.create(service=claimed, name="Claimed", email="sam@example.org", received_on="2026-12-24")
    provider = Provider.objects.create(email="jo@example.org", joined_on="2026-12-24")
    ProviderAccess.objects.create(provider=provider, service=looked_after, given_on="2026-12-24")

    undo(plan=plan, by=editor)

    assert set(Service.objects.all()) == {claimed, looked_after}
    assert {"A provider has claimed it.", "A provider manages it."} <= {row.reason for row in plan.rows.all()}


def test_undo_keeps_listing_with_confirmed_venue(editor: User) -> None:
    plan = apply_rows([a_service(service_at_locations=at_a_place())], editor)
    confirm_place(place=ServiceAtLocation.objects.get(), confirmer=phone_confirmer(editor))

    undo(plan=plan, by=editor)

    assert plan.rows.get().reason == "Its venue details have been confirmed."
    assert Service.objects.exists()


def test_undo_resolves_terms_merged_since(editor: User) -> None:
    old, other, now = Term.objects.of("need")[:3]
    about = [{"taxonomy_term": {"name": term.name, "taxonomy": "SEND needs"}} for term in (old, other)]
    apply_rows([a_service(attributes=about[:1])], editor)
    plan = apply_rows([a_service(attributes=about[1:])], editor)
    merge(term=old, into=now, by=editor)

    undo(plan=plan, by=editor)

    assert [link.term for link in Service.objects.get().terms.all()] == [now]


@pytest.mark.parametrize(("merged", "into"), [(0, 3), (1, 3), (0, 1), (1, 0), (1, 2)])
def test_term_merge_does_not_block_undo(editor: User, merged: int, into: int) -> None:
    terms = Term.objects.of("need")[:4]
    about = [{"taxonomy_term": {"name": term.name, "taxonomy": "SEND needs"}} for term in terms]
    apply_rows([a_service(fees="£3", attributes=about[:1])], editor)
    plan = apply_rows([a_service(fees="£4", attributes=about[:3])], editor)
    merge(term=terms[merged], into=terms[into], by=editor)

    undo(plan=plan, by=editor)

    assert plan.rows.get().reason == ""
    listing = Service.objects.get()
    assert price_of(listing) == "£3"
    assert [link.term for link in listing.terms.all()] == [Term.everything.get(pk=terms[0].pk).current]


def test_undo_can_be_retried_after_later_import_is_undone(editor: User) -> None:
    first = apply_rows([a_service(fees="£3")], editor)
    second = apply_rows([a_service(fees="£4")], editor)

    undo(plan=first, by=editor)
    assert price_of(Service.objects.get()) == "£4"

    undo(plan=second, by=editor)
    undo(plan=first, by=editor)
    assert not Service.objects.exists()


def test_undo_keeps_location_used_by_another_listing(editor: User) -> None:
    place = at_a_place()
    plan = apply_rows([a_service(service_at_locations=place)], editor)
    import_services([a_service("Other", service_at_locations=place)], source="other")

    undo(plan=plan, by=editor)

    assert Service.objects.get().name == "Other"
    assert Location.objects.exists()


def test_an_import_that_was_not_applied_cannot_be_undone(editor: User) -> None:
    with raises_code(PlanStateError, "not_applied"):
        undo(plan=make_plan([a_service()]), by=editor)


def test_undo_restores_local_edit_guard(editor: User) -> None:
    import_services([a_service(fees="£3")], source="feed")
    edit_price(Service.objects.get(), editor, "£3.50")
    plan = make_plan([a_service(fees="£4")])
    row = plan.rows.get()
    set_row_choice(row, choice=Choice.TAKE, taken={"fees"})
    row.save()
    apply(plan=plan, by=editor)

    undo(plan=plan, by=editor)

    assert price_of(Service.objects.get()) == "£3.50"
    assert make_plan([a_service(fees="£5")]).rows.get().is_guarded


# Term mappings


def test_new_mapping_applies_to_next_import(directory: None) -> None:
    term = {"attributes": [{"taxonomy_term": {"name": "Older people"}}]}
    import_services([a_service(**term)], source="feed")
    assert Service.objects.get().unmapped_terms
    TermMapping.objects.create(theirs="older  People", term=Term.objects.get(code="autism"))

    import_services([a_service(**term)], source="feed")

    assert Service.objects.get().unmapped_terms == []
    assert Service.objects.get().terms.get().term.code == "autism"


def test_source_mapping_overrides_global_mapping(directory: None) -> None:
    feed = Source.objects.create(name="feed")
    TermMapping.objects.create(theirs="ASC", term=Term.objects.get(code="autism"))
    TermMapping.objects.create(theirs="ASC", source=feed)
    term = {"attributes": [{"taxonomy_term": {"name": "ASC"}}]}

    import_services([a_service(**term)], source="feed")
    import_services([a_service("Other", **term)], source="other")

    assert not Service.objects.get(name="Saturday Sunbeams").terms.exists()
    assert Service.objects.get(name="Other").terms.exists()
    assert not Service.objects.exclude(unmapped_terms=[]).exists()


def test_a_dry_run_leaves_no_plan() -> None:
    before = count_rows_by_model()

    import_services([a_service()], source="feed", dry_run=True)

    assert count_rows_by_model() == before


def test_confirmed_access_facts_are_guarded(editor: User) -> None:
    place = at_a_place(accessibility=[{"send": {"point": "hoist", "answer": "yes"}}])
    import_services([a_service(service_at_locations=place)], source="feed")
    confirm_access(location=Location.objects.get(), confirmer=phone_confirmer(editor))
    place[0]["location"]["accessibility"][0]["send"]["answer"] = "no"

    import_services([a_service(service_at_locations=place)], source="feed")

    assert Location.objects.get().accessibility.get().answer == "yes"


def test_undo_loads_text_to_redact_once_per_transaction(editor: User) -> None:
    """Once for each transaction, not for each listing: the text may change between two transactions."""

    def reads_to_undo(number: int) -> int:
        rows = [a_service(f"Club {item}", organization=CLUB, contacts=[a_person(item)]) for item in range(number)]
        import_services(rows, source="feed")
        with CaptureQueriesContext(connection) as queries:
            undo(plan=ImportPlan.objects.latest("pk"), by=editor)
        assert not Service.objects.exists()
        return sum('FROM "localoffer_serviceanswer"' in item["sql"] for item in queries)

    per_transaction = reads_to_undo(2)

    assert reads_to_undo(CHUNK_SIZE) == per_transaction
    assert reads_to_undo(2 * CHUNK_SIZE) == 2 * per_transaction


def a_person(number: int) -> dict[str, Any]:
    return {
        "id": str(uuid5(NAMESPACE_URL, f"person {number}")),
        "name": "Sam Lee",
        "phones": [{"id": str(uuid5(NAMESPACE_URL, f"phone {number}")), "number": f"07700 90055{number}"}],
    }

"""Later imports: changes, closures, conversions, existing listings and completeness."""

from datetime import date

import pytest

from cms.models import User
from localoffer.imports.actions.apply import apply
from localoffer.imports.actions.plan import create_plan, populate_plan
from localoffer.imports.actions.undo import undo
from localoffer.imports.sections import summarize_schools
from localoffer.listings.admin.home_tasks import LISTINGS, count_listing_tasks
from localoffer.listings.freshness import load_rules
from localoffer.models import (
    Choice,
    Kind,
    Location,
    School,
    SchoolImport,
    Service,
    ServiceAtLocation,
    ServiceTerm,
    Source,
    Status,
    Term,
)
from localoffer.reviews.actions.request import get_due_recipients
from localoffer.reviews.selectors import summarise_freshness
from localoffer.schools.imports import extract
from tests.factories.workbooks import workbook
from tests.localoffer.schools.imports.support import (
    ACADEMY,
    CLOSED,
    OPEN,
    PREDECESSOR,
    PRIMARY,
    ROWS,
    WITH_BASE,
    as_csv,
    as_zip,
    import_rows,
    listing_of,
    preview,
)

RENUMBERED = ACADEMY | {"EstablishmentNumber": "7999"}
RENAMED = {"EstablishmentName": "Riverside"}


@pytest.fixture
def user():
    return User.objects.create_user(email="editor@example.org")


def edit(row, user, **values):
    vars(row).update(values, _history_user=user)
    row.save()


def add_listing(name, **values):
    service = Service.objects.create(name=name, description="Our own words.", **values)
    ServiceAtLocation.objects.create(service=service, location=Location.objects.create(postal_code="cv69zb"))
    return service


def test_facts_are_updated_and_local_additions_kept(user):
    import_rows(WITH_BASE)
    service = listing_of(WITH_BASE)
    edit(service, user, url="https://example.org/send", checked_on=date(2026, 1, 5))
    edit(ServiceTerm(service=service, term=Term.objects.get(code="adhd")), user)
    import_rows(
        WITH_BASE | {"SEN1 (name)": "VI - Visual Impairment", "ResourcedProvisionCapacity": "16", "SchoolWebsite": ""}
    )
    service = listing_of(WITH_BASE)
    assert (service.url, service.school.specialist_places) == ("https://example.org/send", 16)
    assert {link.term.code for link in service.terms.all()} == {"adhd", "vision", "schools-and-colleges"}


def test_an_extract_with_fewer_columns_erases_nothing():
    import_rows(WITH_BASE, ACADEMY)
    kept = ("URN", "LA (code)", "EstablishmentName", "TypeOfEstablishment (name)", "EstablishmentStatus (name)")
    plan = import_rows(*({name: row[name] for name in kept} for row in (WITH_BASE, ACADEMY)), is_complete=True)
    assert plan.unchanged == 2
    assert not SchoolImport.objects.current().is_complete


def test_only_a_closed_row_hides_a_school(user):
    import_rows(PRIMARY, WITH_BASE)
    import_rows(ROWS[900109], authorities=["334"])
    plan = import_rows(PRIMARY | CLOSED, is_complete=True)
    assert Service.objects.exclude(status=Status.ACTIVE).get() == listing_of(PRIMARY)
    assert not preview(as_csv(PRIMARY | CLOSED)).rows.exists()
    undo(plan=plan, by=user)
    assert listing_of(PRIMARY).is_public


def test_a_schools_page_says_that_it_has_closed_only_if_the_register_does(client):
    import_rows(PRIMARY, WITH_BASE)
    import_rows(PRIMARY | CLOSED)
    Service.objects.update(status=Status.INACTIVE)
    assert "has closed" in client.get(listing_of(PRIMARY).get_absolute_url()).text
    assert "has closed" not in client.get(listing_of(WITH_BASE).get_absolute_url()).text


CONVERSIONS = {
    "number": as_csv(PREDECESSOR, ACADEMY | RENAMED),
    "open schools only": as_csv(ACADEMY),
    "name": as_csv(PREDECESSOR, RENUMBERED),
    "links": as_zip(
        schools=as_csv(PREDECESSOR, RENUMBERED | RENAMED),
        links=b"URN,LinkURN,LinkType\n900107,940000,Successor\n950107,940000,Predecessor\n",
    ),
}


@pytest.mark.parametrize("name", CONVERSIONS)
def test_a_conversion_keeps_the_listing_and_can_be_undone(name, user):
    import_rows(PREDECESSOR | OPEN)
    before = Service.objects.get()
    edit(before, user, description="Our own words.")
    edit(Location.objects.get(), user, description="Use the side gate.")
    plan = apply(plan=preview(CONVERSIONS[name]), by=user)
    assert summarize_schools(plan) == "0 new, 0 changed, 1 converted, 0 closed, 0 unchanged"
    after = Service.objects.published().get()
    assert (after.school.urn, after.slug, after.description) == (950107, before.slug, "Our own words.")
    assert after.name != before.name
    assert Location.objects.get().description == "Use the side gate."
    assert not preview(CONVERSIONS[name]).rows.exists()
    assert not preview(as_csv(PREDECESSOR | OPEN)).rows.exists()

    undo(plan=plan, by=user)
    assert listing_of(PREDECESSOR).name == before.name
    assert preview(CONVERSIONS[name]).rows.conversions().exists()


def test_a_closed_school_returns_when_its_successor_opens():
    for row in (PREDECESSOR | OPEN, PREDECESSOR, ACADEMY):
        plan = import_rows(row)
    assert plan.rows.conversions().exists()
    assert Service.objects.get().is_public


def test_another_school_on_a_closed_schools_site_is_not_a_conversion():
    import_rows(ROWS[900104] | OPEN)
    plan = import_rows(ROWS[900104], ROWS[900105])
    assert (plan.added, plan.gone) == (1, 1)


def test_an_existing_listing_is_linked_and_only_its_blanks_filled(user):
    own = add_listing("Hobbin Green Primary")
    plan = import_rows(WITH_BASE)
    service = Service.objects.get()
    assert (service.name, service.description, service.places.count()) == (own.name, own.description, 1)
    assert (service.kind, service.maximum_age, service.school.urn) == (Kind.SETTING, 11, 900102)
    differences = preview(as_csv(WITH_BASE | RENAMED)).rows.get().differences
    assert {difference["key"] for difference in differences if not difference["taken"]} == {"name"}
    undo(plan=plan, by=user)
    assert Service.objects.get(school=None, terms=None, sources=None).maximum_age is None


@pytest.mark.parametrize(
    ("name", "values", "choice"),
    [
        ("Hobbin autism base", {"kind": Kind.SETTING}, Choice.LEAVE),
        ("Hobbin Green Primary School", {"status": Status.INACTIVE}, Choice.LEAVE),
        ("Hobbin Green Primary School breakfast club", {"kind": Kind.CHILDCARE}, Choice.TAKE),
    ],
)
def test_a_doubtful_match_waits_for_an_editor(name, values, choice):
    add_listing(name, **values)
    assert import_rows(WITH_BASE, is_complete=True).rows.get().choice == choice
    assert SchoolImport.objects.current().is_complete == (choice == Choice.TAKE)


def test_another_sources_club_is_not_a_duplicate_of_its_school():
    import_rows(WITH_BASE)
    names = ["Hobbin Green Primary", "Hobbin Green Primary School breakfast club"]
    feed = [{"id": name, "name": name, "url": WITH_BASE["SchoolWebsite"]} for name in names]
    plan = populate_plan(create_plan(source=Source.objects.create(name="Clubs")), feed)
    assert [bool(row.duplicates) for row in plan.rows.all()] == [True, False]


def test_skipped_facts_are_offered_again():
    import_rows(WITH_BASE)
    content = as_csv(WITH_BASE | {"ResourcedProvisionCapacity": "16"})
    plan = preview(content, is_complete=True)
    plan.rows.update(choice=Choice.LEAVE)
    apply(plan=plan, by=None)
    assert not SchoolImport.objects.current().is_complete
    assert preview(content).changed == 1


def test_current_import_is_the_latest_applied_one_of_the_councils_own_schools(user, monkeypatch):
    current = SchoolImport.objects.current
    first = import_rows(PRIMARY, WITH_BASE)
    assert not current().is_complete
    monkeypatch.setattr(extract, "NATIONAL_ROWS", 2)
    apply(plan=preview(as_zip(edubasealldata20240102=as_csv(PRIMARY, WITH_BASE))), by=user)
    import_rows(*ROWS.values(), authorities=["334"])
    assert (current().authority, current().as_of, current().is_complete) == ("331", date(2024, 1, 2), True)
    partial = import_rows(PRIMARY, is_complete=True)
    assert not current().is_complete
    undo(plan=partial, by=user)
    assert current().is_complete
    undo(plan=first, by=user)
    assert not current().is_complete
    assert School.objects.get().authority == "334"


def test_only_schools_with_someone_to_ask_are_reviewed(user):
    import_rows(PRIMARY, WITH_BASE)
    edit(listing_of(PRIMARY), user, email="office@example.org")
    today = date(2026, 11, 2)
    assert [each.listings for each in get_due_recipients(load_rules(), today)] == [(listing_of(PRIMARY),)]
    assert summarise_freshness(load_rules(), today=today).whole.listings == 1
    assert [(task.code, count) for task, count in count_listing_tasks(LISTINGS, today=today)] == [("never", 1)]


def test_hidden_schools_are_named_and_neither_added_nor_closed():
    import_rows(PRIMARY, WITH_BASE)
    rows = [list(row.values()) for row in (PRIMARY, WITH_BASE | CLOSED, ACADEMY)]

    plan = preview(workbook(list(PRIMARY), *rows, hidden=[3, 4]).read(), is_complete=True)

    assert (plan.added, plan.unchanged, plan.gone) == (0, 1, 0)
    assert "left out: 3 to 4." in plan.trouble
    assert WITH_BASE["EstablishmentName"] not in plan.trouble
    assert not SchoolImport.objects.get(plan=plan).is_complete


def test_a_school_counts_towards_the_requirements_for_its_type_and_area():
    next_door = WITH_BASE | {"LA (code)": "333", "DistrictAdministrative (code)": ""}
    special_next_door = next_door | {"URN": "900200", "TypeOfEstablishment (code)": "07"}

    apply(plan=preview(as_csv(PRIMARY, ACADEMY, next_door, special_next_door), ["331", "333"]), by=None)

    assert listing_of(PRIMARY).statutory == ["LO02", "LO10"]
    assert listing_of(ACADEMY).statutory == ["LO03", "LO11"]
    assert listing_of(next_door).statutory == []
    assert listing_of(special_next_door).statutory == ["LO09"]

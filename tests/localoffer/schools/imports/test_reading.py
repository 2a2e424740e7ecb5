"""Reading GIAS files and mapping their rows."""

import io

import pytest
from openpyxl import Workbook

from localoffer.imports.actions.apply import apply
from localoffer.models import (
    Location,
    School,
    Service,
)
from search.models import CouncilArea
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.localoffer.schools.imports.support import (
    ACADEMY,
    PRIMARY,
    ROWS,
    SAMPLE,
    WITH_BASE,
    as_csv,
    as_zip,
    import_rows,
    listing_of,
    preview,
)
from tests.published import find_published

FACTS = ("urn", "type", "phase", "capacity", "specialist_places", "specialist_pupils")


def test_types_and_specialist_places():
    plan = import_rows(*ROWS.values(), authorities=["331", "333", "334", "335"])
    assert not plan.warnings
    assert sorted(School.objects.values_list(*FACTS)) == [
        (900101, "mainstream", "primary", 210, None, None),
        (900102, "mainstream_with_base", "primary", 420, 10, 9),
        (900103, "mainstream", "primary", 360, None, None),
        (900105, "special", "primary", 90, 90, 88),
        (900106, "special", "all_through", 150, 150, 157),
        (900108, "mainstream_with_base", "nursery", None, 8, 7),
        (900109, "alternative_provision", "secondary", 30, 30, 26),
        (950107, "special", "secondary", 96, 96, 91),
        (950110, "special", "primary", 40, 40, 18),
    ]
    assert School.objects.get(is_independent=True).needs == []
    assert listing_of(PRIMARY).url == "https://www.teasel.example.org"


def test_rows_of_the_published_register():
    content = find_published("gias/establishments.csv").read_bytes()
    plan = apply(plan=preview(content, ["202", "331", "332", "352"]), by=None)
    assert not plan.warnings
    assert sorted(School.objects.values_list(*FACTS)) == [
        (100007, "alternative_provision", "primary", 20, 20, 20),
        (103679, "mainstream", "primary", 440, None, None),
        (103681, "mainstream_with_base", "primary", 682, 12, 12),
        (103686, "mainstream", "primary", 525, None, None),
        (103760, "special", "all_through", 262, 262, 263),
        (103763, "special", "primary", 136, 136, 136),
        (103766, "mainstream_with_base", "nursery", None, 10, 10),
        (150498, "special", "secondary", 126, 126, 125),
        (150525, "special", "secondary", 110, 110, 47),
    ]
    assert School.objects.get(is_independent=True).needs == []
    assert Service.objects.get(school__urn=103679).url == "https://www.stoke.coventry.sch.uk"
    venue = Service.objects.get(school__urn=103681).places.get().location
    assert (venue.latitude, venue.longitude) == pytest.approx((52.398, -1.475), abs=0.001)


@pytest.mark.parametrize(
    ("base", "provision", "unit", "places"),
    [("Resourced provision and SEN unit", "12", "8", 20), ("SEN unit", "8", "8,0", 8), ("SEN unit", "", "0", None)],
)
def test_places_in_a_base(base, provision, unit, places):
    import_rows(
        WITH_BASE
        | {"TypeOfResourcedProvision (name)": base, "ResourcedProvisionCapacity": provision, "SenUnitCapacity": unit}
    )
    assert School.objects.get().specialist_places == places


def as_workbook(row):
    book = Workbook()
    book.active.append(list(row))
    book.active.append([int(cell) if cell.isdecimal() else cell for cell in row.values()])
    book.save(file := io.BytesIO())
    return file.getvalue()


FORMATS = {
    "windows": lambda row: as_csv(row, encoding="cp1252"),
    "mixed encodings": lambda row: as_csv(row | {"SiteName": "CafÃ©"}, encoding="cp1252"),
    "zip": lambda row: as_zip(groups=b"UID,Name\n1,Trust\n", schools=as_csv(row)),
    "workbook": as_workbook,
    "no leading zeros": lambda row: as_csv({name: cell.lstrip("0") for name, cell in row.items()}),
    "other headings": lambda row: as_csv(
        {
            name.removesuffix(" (name)").upper(): row[name]
            for name in reversed(row)
            if "(code)" not in name or name == "LA (code)"
        }
    ),
}


@pytest.mark.parametrize("name", FORMATS)
def test_each_format_gives_the_same_listing(name):
    apply(plan=preview(FORMATS[name](WITH_BASE | {"EstablishmentName": "St Thérèse’s"})), by=None)
    service = Service.objects.published().get()
    assert (service.name, service.minimum_age, service.maximum_age) == ("St Thérèse’s", 3, 11)
    assert (service.school.specialist_places, service.phones.get().number) == (10, "01632 960102")
    assert {link.term.code for link in service.terms.all()} == {"autism", "schools-and-colleges"}
    venue = Location.objects.get()
    assert (venue.latitude, venue.longitude) == pytest.approx((52.416, -1.519), abs=0.001)


@pytest.mark.parametrize(
    ("column", "value", "added", "refused"),
    [
        ("EstablishmentStatus (code)", "3", 1, 0),
        ("EstablishmentStatus (code)", "4", 0, 0),
        ("EstablishmentStatus (code)", "9", 0, 1),
        ("TypeOfEstablishment (code)", "18", 1, 0),
        ("TypeOfEstablishment (code)", "29", 0, 0),
        ("TypeOfEstablishment (code)", "47", 0, 0),
        ("TypeOfEstablishment (code)", "88", 0, 1),
        ("URN", "", 0, 1),
    ],
)
def test_only_open_schools_and_colleges_are_added(column, value, added, refused):
    plan = preview(as_csv(PRIMARY | {column: value}))
    assert (plan.added, plan.refused) == (added, refused)


def test_a_county_is_found_by_its_districts_and_keeps_its_schools_outside_them():
    CouncilArea.objects.update(codes=["E07000222"])
    inside = {"GSSLACode (name)": "E10000031", "DistrictAdministrative (code)": "E07000222", "LA (code)": "937"}
    import_rows(PRIMARY | inside, WITH_BASE | {"LA (code)": "937"}, ACADEMY)
    assert {school.urn for school in School.objects.all()} == {900101, 900102}


@pytest.mark.parametrize(
    ("content", "authorities", "code"),
    [
        (b"Name,Postcode\nClub,CV1 1AA\n", [], "not_gias"),
        (b"URN,LinkURN,LinkType\n1,2,Successor\n", [], "no_rows"),
        (as_zip(schools=as_csv(PRIMARY))[:-50], [], "bad_archive"),
        (as_zip(one=as_csv(PRIMARY), two=as_csv(PRIMARY)), [], "several_files"),
        (as_csv(PRIMARY)[:-50], [], "too_few_cells"),
        (as_csv(ROWS[900109]), [], "no_authority"),
        (as_csv(PRIMARY), ["331", "999"], "unknown_authority"),
        (as_csv(PRIMARY), ["Coventry"], "invalid_authority"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_unusable_input_is_rejected(content, authorities, code):
    with raises_code(UnreadableInputError, code):
        preview(content, authorities)


def test_one_base_under_both_headings_is_counted_once():
    plan = apply(plan=preview(SAMPLE.with_name("one-base.csv").read_bytes(), ["331"]), by=None)

    assert list(School.objects.order_by("urn").values_list("specialist_places", "specialist_pupils")) == [
        (16, 15),
        (20, 19),
    ]
    [warning] = plan.warnings
    assert "Quernstone" in warning


def test_section_41_approval_is_shown_until_it_is_withdrawn(client):
    school = ROWS[950110] | {"LA (code)": "331"}
    for approval in ("Approved", "Not approved"):
        import_rows(school | {"Section41Approved (name)": approval}, authorities=["331"])
        for url in (listing_of(school).get_absolute_url(), "/local-offer/schools/"):
            assert ("right to request this school" in client.get(url).text) is (approval == "Approved")

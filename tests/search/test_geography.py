import pytest

from cms.launch.demo import area as demo_area
from search import geography
from search.areas import directory
from search.areas.actions import load_postcodes
from search.areas.place_names import read_place_names
from search.exceptions import SearchError
from search.geography import find_place
from search.models import KnownPlace, LoadedTable, Postcode
from tests.errors import raises_code

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("places")]


@pytest.mark.parametrize("typed", ["CV1 5RR", "cv15rr", " cv1  5rr ", "near CV1 5RR", "CV1-5RR.", "Near: cv1 5rr"])
def test_a_postcode_is_found_however_it_is_typed(typed):
    place = find_place(typed)

    assert place.label == "CV1 5RR"
    assert place.point.latitude == pytest.approx(52.40711, abs=0.0002)
    assert place.point.longitude == pytest.approx(-1.50761, abs=0.0002)


@pytest.mark.parametrize(
    ("typed", "label"),
    [
        ("cv6", "CV6"),
        ("CV5 6", "CV5 6"),
        ("cv56", "CV5 6"),
        ("CV12", "CV12"),
        ("CV1 2", "CV1 2"),
        ("foleshill", "Foleshill"),
        ("in Potter's Green", "Potters Green"),
        ("the university hospital", "University Hospital Coventry"),
        ("COVENTRY", "Coventry city centre"),
        ("Stratford upon Avon", "Stratford-upon-Avon"),
    ],
)
def test_parts_of_postcodes_districts_and_landmarks_are_found(typed, label):
    assert find_place(typed).label == label


@pytest.mark.parametrize("typed", ["CV6 9ZZ", "M1 1AE", "nowhere", "", "   ", "\x00", "near", "🏊", "CV", "a" * 10_000])
def test_unknown_place_is_none(typed):
    assert find_place(typed) is None


@pytest.mark.parametrize(
    "typed", ["year 9 2 yo", "y9 2yo", "b1 2yo", "ks2 1st club", "clubs near me 12yr old", "im 15yr old"]
)
def test_age_or_school_year_is_not_a_postcode(typed):
    assert not [named for named in geography.places_in(typed.split()) if named.certain]


@pytest.mark.parametrize("age", ["7yr old", "7 year old", "5 to 7 year olds", "9yr girl"])
def test_an_age_beside_a_district_is_no_part_of_its_postcode(age):
    named = geography.places_in(["cv6", *age.split()])

    assert [item.near and item.near.label for item in named] == ["CV6"]


@pytest.mark.parametrize(
    ("typed", "label"), [("cv1 5 rr", "CV1 5RR"), ("near the hospital", "University Hospital Coventry")]
)
def test_places_are_found_in_queries(typed, label):
    assert geography.places_in(typed.split())[0].near.label == label


def test_distant_district_is_uncertain_and_unlocated():
    assert [(named.near, named.certain) for named in geography.places_in(["de24"])] == [(None, False)]


def test_every_named_place_is_geocoded():
    assert [place.name for place in read_place_names(demo_area.PLACE_NAMES) if not find_place(place.name)] == []


@pytest.mark.parametrize("outcode", ["CV6", "CV22", "B8", "W1A", "WV99", "BT1", "JE2", "BX9"])
def test_real_or_uncheckable_district_is_accepted(outcode):
    assert geography.has_district(outcode)


@pytest.mark.parametrize("outcode", ["CV56", "B82"])
def test_nonexistent_district_is_rejected(outcode):
    assert not geography.has_district(outcode)


def test_district_centroid_is_mean_of_postcodes():
    units = Postcode.objects.filter(code__regex=r"^CV6\d[A-Z]{2}$")

    mean = sum(unit.latitude for unit in units) / len(units)

    assert find_place("CV6").point.latitude == pytest.approx(mean)


def test_reloading_is_skipped(django_assert_max_num_queries):
    with django_assert_max_num_queries(4):
        assert load_postcodes() == Postcode.objects.count() > 2_000


def test_an_older_directory_is_read_with_current_council_codes(tmp_path):
    older = tmp_path / "ONSPD.csv"
    older.write_text("pcd;oseast1m;osnrth1m;oslaua\nS1  2HH;435400;0387100;E08000019\n", encoding="utf-16")

    assert list(directory.read_csv(older)) == [("S1  2HH", 435400, 387100, "E08000039")]


def test_the_code_changes_agree_with_the_package():
    councils, successors = {row[3] for row in directory.read_package()}, directory.read_successors()

    assert councils.isdisjoint(successors)
    assert councils >= set().union(*successors.values())


@pytest.mark.parametrize("column", ["lad25cd", "lad26cd", "LAD31CD"])
def test_csv_file_replaces_package_data(tmp_path, column):
    newer = tmp_path / "ONSPD.csv"
    newer.write_text(
        f"pcds,east1m,north1m,{column}\nCV1 5RR,433500,279000,E08000026\nCV1 1AA,,,\nM1 1AE,384700,398100,E08000003\n"
    )

    assert load_postcodes(newer) == 1
    assert load_postcodes() == 1, "set_up must not put the old one back"
    assert LoadedTable.objects.get(name="postcodes").version.startswith("ONSPD.csv")
    assert find_place("cv1").label == "CV1"
    assert not find_place("cv6")
    assert KnownPlace.objects.filter(name="Foleshill"), "place names are kept"


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("a,b\n1,2\n", "missing_column"),
        ("pcds,east1m,north1m,lad25cd\nCV1 5RR,433.500,279000,E08000026\n", "unreadable"),
        ("pcds,east1m,north1m,lad25cd\nCV1 5RR,433500,279000,E08000026\nCV1 5RS,4335", "unreadable"),
        ("pcds,east1m,north1m,lad25cd\nCV8 1AA,428500,272000,E07000222\n", "no_postcodes"),
        ("pcds,east1m,north1m,lad25cd\nM1 1AE,384700,398100,E08000003\n", "no_postcodes"),
    ],
)
def test_file_without_local_postcodes_is_rejected(tmp_path, text, code):
    wrong = tmp_path / "wrong.csv"
    wrong.write_text(text)

    with raises_code(SearchError, code):
        load_postcodes(wrong)

    assert Postcode.objects.count() > 2_000


def test_the_package_holds_all_postcodes_of_the_area():
    LoadedTable.objects.all().delete()

    assert load_postcodes() > 29_000
    assert set(Postcode.objects.filter(code="CV15RR").values_list("council", flat=True)) == {demo_area.CODE}

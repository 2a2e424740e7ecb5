"""The area and administrator options of `signpost set_up`."""

import io
import re

import pytest
from django.core.management import CommandError, call_command

from cms.models import SiteSettings, User
from search import bootstrap
from search.areas import directory
from search.areas.current import area
from search.geography import find_place
from search.indexing.actions import rebuild
from search.models import Postcode

pytestmark = pytest.mark.usefixtures("no_area")

WESTMINSTER, LAMBETH, BRISTOL = "E09000033", "E09000022", "E06000023"
# A model-written extract of the directory, with approximate grid references.
ROWS = [
    ("BS1 1AA", 359905.0, 172440.0, BRISTOL),
    ("CF101AA", 318200.0, 175900.0, "W06000015"),
    ("SE1 7PB", 530700.0, 179900.0, LAMBETH),
    ("SW161AA", 530000.0, 171500.0, LAMBETH),
    ("SW1A1AA", 529090.0, 179645.0, WESTMINSTER),
]


@pytest.fixture
def set_up(monkeypatch):
    """Run the command without the steps that the test database has had already."""
    monkeypatch.setattr("cms.management.commands.set_up.set_up", lambda report, **_: bootstrap.load_postcodes())
    monkeypatch.setattr("search.indexing.actions.rebuild", lambda: None)

    def run(*arguments):
        output = io.StringIO()
        call_command("set_up", *arguments, stdout=output)
        return output.getvalue()

    return run


@pytest.fixture
def few_postcodes(monkeypatch):
    monkeypatch.setattr(directory, "read_package", lambda starts=(): ROWS)


@pytest.fixture
def places_file(tmp_path):
    path = tmp_path / "places.csv"
    path.write_text("Name,Postcode,Other names\nBuckingham Palace,sw1a1aa,the Palace; Buck House\n")
    return path


def postcodes():
    return list(Postcode.objects.values_list("code", flat=True))


@pytest.mark.usefixtures("few_postcodes")
class TestArea:
    def test_a_new_site_has_no_area(self, set_up, client):
        set_up()

        assert (postcodes(), area().codes) == ([], ())
        assert client.get("/local-offer/search/", {"q": "swimming near me"}).status_code == 200

    def test_an_area_includes_its_neighbours_and_london_districts(self, set_up):
        set_up("--area", WESTMINSTER.lower(), "--area-name", "Westminster")

        assert postcodes() == ["SE17PB", "SW161AA", "SW1A1AA"]
        assert [find_place(text).label for text in ("sw1a", "sw1a 1", "sw1a1aa")] == ["SW1A", "SW1A 1", "SW1A 1AA"]
        assert (area().name, area().districts) == ("Westminster", ("SW1A",))
        assert (area().is_nearby("SE1"), area().is_nearby("BS1")) == (True, False)
        assert SiteSettings.objects.get().council_area_code == WESTMINSTER

    def test_the_site_is_named_after_its_area_until_someone_renames_it(self, set_up):
        set_up("--area-name", "Brisol")
        set_up("--area-name", "Bristol")
        assert SiteSettings.objects.get().site_name == "Bristol SEND Local Offer"

        SiteSettings.objects.update(site_name="Our Offer")
        set_up("--area-name", "Bristol")
        assert SiteSettings.objects.get().site_name == "Our Offer"

    def test_the_option_can_be_repeated(self, set_up):
        set_up("--area", WESTMINSTER, "--area", LAMBETH)

        assert area().districts == ("SE1", "SW16", "SW1A")

    @pytest.mark.parametrize(("old", "new"), [("e08000019", "E08000039"), ("E10000006", "E06000063 .* or E06000064")])
    def test_an_old_code_is_refused_with_its_replacement(self, set_up, old, new):
        with pytest.raises(CommandError, match=new):
            set_up("--area", old)

    @pytest.mark.parametrize("code", ["E10000031", "W06000015", "Bristol"])
    def test_an_unknown_code_changes_nothing(self, set_up, code):
        set_up("--area", BRISTOL)

        with pytest.raises(CommandError, match=f"Unknown area code: {code.upper()}"):
            set_up("--area", WESTMINSTER, "--area", code)

        assert postcodes() == ["BS11AA"]

    def test_running_it_again_keeps_the_area_its_name_and_its_places(self, set_up, places_file):
        set_up("--area", WESTMINSTER, "--area-name", "Westminster", "--places", places_file)
        before = area()

        set_up()
        set_up("--area", WESTMINSTER)

        assert area() == before
        assert find_place("buck house").label == "Buckingham Palace"

    def test_another_area_keeps_nothing_of_the_last(self, set_up, places_file):
        set_up("--area", WESTMINSTER, "--area-name", "Westminster", "--places", places_file)

        set_up("--area", BRISTOL)

        assert (area().name, find_place("Buckingham Palace"), postcodes()) == ("", None, ["BS11AA"])
        assert SiteSettings.objects.get().council_area_code == BRISTOL

    @pytest.mark.parametrize(
        ("text", "message"),
        [
            ("name,postcode\nSoho,SW1A\nClifton,BS1", "Line 3"),
            ("name,postcode\n,SW1A", "Line 2"),
            ("name,postcode,type\nSoho,SW1A,village", "Line 2"),
            ("name\nSoho", "postcode"),
        ],
    )
    def test_a_bad_places_file_changes_nothing(self, set_up, places_file, text, message):
        places_file.write_text(text)

        with pytest.raises(CommandError, match=message):
            set_up("--area", WESTMINSTER, "--places", places_file)

        assert postcodes() == []

    def test_the_demo_does_not_replace_another_area(self, set_up):
        set_up("--area", BRISTOL)

        with pytest.raises(CommandError, match=BRISTOL):
            call_command("demo")

    def test_another_councils_site_does_not_mention_coventry(self, set_up, client):
        bootstrap.set_up()
        set_up("--area", BRISTOL, "--area-name", "Bristol")
        SiteSettings.objects.update(demonstration=True)
        rebuild()  # the index file outlives earlier tests' listings

        for path in ("/", "/local-offer/", "/local-offer/search/?q=parent+carer+forum+near+me", "/privacy/"):
            assert not re.search(r"(?i)coventry|\bCV\d", client.get(path).text), path


@pytest.mark.release
def test_bristol_is_loaded_from_the_package_with_its_three_neighbours(set_up):
    assert "neighbours: E06000022, E06000024, E06000025." in set_up("--area", BRISTOL)
    assert find_place("BS1 5TR")
    assert find_place("BA1")


def test_postcodes_on_the_irish_grid_are_not_read(tmp_path):
    path = tmp_path / "postcodes.csv"
    path.write_text("pcds,east1m,north1m,laua\nBT33 0AA,337000,331000,N09000010\nSY11 4AA,337000,331000,E06000051\n")

    assert [row[0] for row in directory.read_csv(path)] == ["SY11 4AA"]
    assert not any(council.startswith("N") for *_, council in directory.read_package(["BT"]))


class TestAdministrator:
    def test_the_link_signs_the_administrator_in_once(self, set_up, client):
        set_up("--admin-email", "Ada@example.org")
        link = set_up("--admin-email", "ada@example.org").split()[-1]

        client.post(client.get(link).url, {"password1": "a long new password", "password2": "a long new password"})

        assert client.get("/admin/").status_code == 200
        assert User.objects.get().is_superuser
        assert "no longer works" in type(client)().get(link, follow=True).text
        assert "/key/" in link
        assert "/key/" not in set_up("--admin-email", "ada@example.org")

    @pytest.mark.parametrize("address", ["editor@example.org", "new@example.org", "not an address"])
    def test_nobody_else_is_made_a_superuser(self, set_up, address):
        User.objects.create_superuser("ada@example.org", "a long password")
        User.objects.create_user("editor@example.org")

        with pytest.raises(CommandError):
            set_up("--admin-email", address)

        assert User.objects.filter(is_superuser=True).count() == 1


@pytest.mark.parametrize(("verbosity", "steps"), [("1", ""), ("2", "Setting up: pages\n")])
def test_steps_are_listed_on_standard_error_when_verbose(set_up, monkeypatch, capsys, verbosity, steps):
    monkeypatch.setattr("cms.management.commands.set_up.set_up", lambda report, **_: report("pages"))

    assert set_up("--verbosity", verbosity).startswith("The site is set up.\n")
    assert capsys.readouterr().err == steps

"""Importing CSV files and Open Referral UK 1.0."""

import io
import json
from datetime import time
from io import StringIO
from pathlib import Path
from typing import Any
from uuid import NAMESPACE_URL, uuid5

import pytest
from django.core.management import call_command
from django.test import Client

from localoffer.imports.actions.run import import_services
from localoffer.imports.formats import csv_table, oruk_v1
from localoffer.imports.sources import rows
from localoffer.models import Service, Source
from localoffer.search.documents import service_document
from tests.localoffer.support.council import page, text
from tests.localoffer.support.feeds import DATA, run
from tests.localoffer.support.prices import price_of
from tests.published import find_published

pytestmark = pytest.mark.django_db


def write_csv(path: Path, text: str, encoding: str = "utf-8") -> str:
    path.write_bytes(text.encode(encoding))
    return str(path)


@pytest.fixture(params=["invented", "services-sample.csv", "services-valid.csv"])
def outpost_csv(request: pytest.FixtureRequest) -> Path:
    if request.param == "invented":
        return DATA / "outpost/two-clubs.csv"
    return find_published(f"outpost/{request.param}")


@pytest.mark.everyday
def test_outpost_csv_is_imported_with_continuation_rows(directory: None, outpost_csv: Path) -> None:
    output, _ = run("import_services", outpost_csv)

    assert output[-1].startswith("2 added")
    first = Service.objects.order_by("source_id").first()
    assert first.organization.name
    assert first.contacts.count() == 1  # the other contact is hidden
    assert first.places.count() == 2
    assert [float(price.amount) for price in first.cost_options.order_by("pk")] == [1, 0]
    assert list(first.schedules.order_by("pk").values_list("byday", "opens_at")) == [("MO", time(9)), ("TU", None)]
    assert first.answers.count() == 1


def test_outpost_csv_import_is_idempotent(directory: None, outpost_csv: Path) -> None:
    run("import_services", outpost_csv)

    output, code = run("import_services", outpost_csv)

    assert (output[-1], code) == ("0 added, 0 changed, 2 unchanged, 0 gone, 0 refused", 0)


@pytest.mark.everyday
def test_recognised_headings_are_mapped_automatically(tmp_path: Path, directory: None) -> None:
    text = (
        "Service name,Provider,Post code,Address,Telephone,Age range,Day,Start time,End time,Category,Price,Colour\n"
        '"Sunbeams, Saturday",The club,CV1 1AA,1 High St,01632 960001 / 01632 960002,5 to 11,Sat and Sunday,10:00,11:30,Autism; Kites,£3,red\n'
    )

    output, code = run("import_services", write_csv(tmp_path / "clubs.csv", text))

    service = Service.objects.get()
    assert (output[-1], code) == ("1 added, 0 changed, 0 unchanged, 0 gone, 0 refused", 0)
    assert (service.name, service.organization.name, price_of(service)) == ("Sunbeams, Saturday", "The club", "£3")
    assert (service.minimum_age, service.maximum_age) == (5, 11)
    assert service.places.get().location.postal_code == "CV1 1AA"
    assert [phone.number for phone in service.phones.all()] == ["01632 960001", "01632 960002"]
    times = service.schedules.get()
    assert (times.freq, times.byday, times.opens_at, times.closes_at) == ("WEEKLY", "SA,SU", time(10), time(11, 30))
    assert [link.term.code for link in service.terms.all()] == ["autism"]
    assert service.unmapped_terms == [{"name": "Kites"}]
    assert service.extra["Colour (column)"] == "red"


@pytest.mark.parametrize(("cell", "secret"), [("Yes", True), ("hidden", True), ("no", False), ("", False)])
def test_confidential_address_column(tmp_path: Path, cell: str, secret: bool) -> None:
    text = f"Name,Address,Postcode,Hide address\nChildminder,1 Quiet Road,CV1 1AA,{cell}\n"

    import_services(rows(write_csv(tmp_path / "them.csv", text), source="them"), source="them")

    assert Service.objects.get().places.get().location.mask_exact_address is secret


def test_unrecognised_headings_need_mapping(tmp_path: Path) -> None:
    file = write_csv(tmp_path / "clubs.csv", "A,B\nSunbeams,CV1 1AA\n")

    output, code = run("import_services", file)

    assert code == 2
    assert "the column that contains the listing name" in output[1]


def test_saved_column_mapping_is_used(tmp_path: Path) -> None:
    Source.objects.create(name="clubs.csv", columns={"A": "name", "B": "postcode", "C": "skip"})
    file = write_csv(tmp_path / "clubs.csv", "A,B,C\nSunbeams,CV1 1AA,secret\n")

    run("import_services", file)

    service = Service.objects.get()
    assert (service.name, service.places.get().location.postal_code) == ("Sunbeams", "CV1 1AA")
    assert "secret" not in json.dumps(service.extra)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "cp1252", "utf-16"])
@pytest.mark.parametrize("mark", [",", ";", "\t"])
def test_encodings_and_delimiters(tmp_path: Path, encoding: str, mark: str) -> None:
    file = write_csv(tmp_path / "clubs.csv", f"Name{mark}Cost\nCafé{mark}£3\n", encoding)

    run("import_services", file)

    assert (Service.objects.get().name, price_of(Service.objects.get())) == ("Café", "£3")


@pytest.mark.parametrize(
    ("cell", "ages"),
    [
        ("6 years - 14 years", (6, 14)),
        ("11+", (11, None)),
        ("0-19 years", (0, 19)),
        ("4 to 18", (4, 18)),
        ("up to 25", (None, 25)),
        ("Aged 5-11 yrs", (5, 11)),
        ("18 months to 4 years", (1.5, 4)),
        ("Birth to 5", (0, 5)),
        ("from 8", (8, None)),
        ("11 years and over", (11, None)),
        ("5s and under", (None, 5)),
        ("7", (7, 7)),
        ("all ages", (None, None)),
        ("Years 3 to 6", (7, 11)),
        ("Reception to Year 6", (4, 11)),
        ("05-Nov", (5, 11)),  # a range that a spreadsheet has turned into a date
    ],
)
def test_age_formats(tmp_path: Path, cell: str, ages: tuple[float | None, float | None]) -> None:
    run("import_services", write_csv(tmp_path / "clubs.csv", f"Name,Ages\nSunbeams,{cell}\n"))

    assert (Service.objects.get().minimum_age, Service.objects.get().maximum_age) == ages


def test_ages_that_need_their_wording_go_in_eligibility(tmp_path: Path) -> None:
    text = "Name,Ages,Who for\nSunbeams,Years 3 to 6,Anybody\nMoonbeams,All ages,Anybody\n"

    run("import_services", write_csv(tmp_path / "clubs.csv", text))

    eligibility = dict(Service.objects.values_list("name", "eligibility_description"))
    assert eligibility == {"Sunbeams": "Anybody\nAges: Years 3 to 6", "Moonbeams": "Anybody\nAges: all ages"}


@pytest.mark.parametrize(
    ("cell", "when"),
    [
        ("Sat and Sunday", ("WEEKLY", "SA,SU", "")),
        ("Mon-Fri", ("WEEKLY", "MO,TU,WE,TH,FR", "")),
        ("Tues to Thurs, Sat", ("WEEKLY", "TU,WE,TH,SA", "")),
        ("Weekdays", ("WEEKLY", "MO,TU,WE,TH,FR", "")),
        ("1st Wed of month", ("MONTHLY", "1WE", "")),
        ("First and third Saturday of the month", ("MONTHLY", "1SA,3SA", "")),
        ("Last Friday of the month", ("MONTHLY", "-1FR", "")),
        ("Monthly", ("", "", "Monthly")),
        ("Alternate Saturdays", ("", "", "Alternate Saturdays")),
        ("Not Fridays", ("", "", "Not Fridays")),
        ("Mon -", ("", "", "Mon -")),
        ("Mon-Wed-Fri", ("WEEKLY", "MO,WE,FR", "")),
        ("Every second Tuesday", ("", "", "Every second Tuesday")),
        ("Every 2nd Tuesday of the month", ("MONTHLY", "2TU", "")),
        ("1st Monday and 3rd Tuesday", ("", "", "1st Monday and 3rd Tuesday")),
    ],
)
def test_day_formats(tmp_path: Path, cell: str, when: tuple[str, str, str]) -> None:
    run("import_services", write_csv(tmp_path / "clubs.csv", f'Name,Day\nSunbeams,"{cell}"\n'))

    schedule = Service.objects.get().schedules.get()
    assert (schedule.freq, schedule.byday, schedule.description) == when


@pytest.mark.everyday
@pytest.mark.parametrize("named", ["Quentin Quokka", "Quentin Quokka, Happy Club", "Quentin Quokka at the office"])
def test_named_contact_without_phone_is_private(client: Client, tmp_path: Path, named: str) -> None:
    run("import_services", write_csv(tmp_path / "clubs.csv", f'Name,Contact name\nSunbeams,"{named}"\n'))

    service = Service.objects.get()
    assert service.contacts.get().name == named
    for url in (service.get_absolute_url(), f"/api/oruk/v3/services/{service.pk}"):
        response = client.get(url)
        assert response.status_code == 200
        assert "Quokka" not in response.content.decode()


def test_team_contact_without_own_number_has_no_colon(client: Client, tmp_path: Path) -> None:
    run(
        "import_services",
        write_csv(tmp_path / "clubs.csv", "Name,Contact name,Phone\nSunbeams,Reception,01632 960777\n"),
    )

    main = page(client, Service.objects.get().get_absolute_url()).main
    assert [text(line) for line in main.select(".listing__contact li")] == ["Call 01632 960777", "Reception"]


def test_spreadsheet_prices_and_phone_numbers_are_corrected(tmp_path: Path) -> None:
    run(
        "import_services",
        write_csv(
            tmp_path / "clubs.csv", "Name,Price,Phone,Postcode\nSunbeams,3.5,1632960777,cv61aa\nOther,0,n/a,CV6\n"
        ),
    )

    priced, free = Service.objects.order_by("-name")
    assert (price_of(priced), priced.phones.get().number) == ("£3.50", "01632 960777")
    assert (price_of(free), free.contacts.count() + free.phones.count()) == ("Free", 0)
    assert [service.places.get().location.postal_code for service in (priced, free)] == ["CV6 1AA", "CV6"]


@pytest.mark.parametrize(
    ("opens", "closes", "hours"),
    [
        ("10am", "12 noon", (time(10), time(12), "")),
        ("10am", "midday", (time(10), time(12), "")),
        ("9.30 a.m.", "1:15 PM", (time(9, 30), time(13, 15), "")),
        ("12am", "0130", (None, None, "Sat, 12am to 0130")),
        ("4pm", "15.30pm", (None, None, "Sat, 4pm to 15.30pm")),
        ("4", "late", (None, None, "Sat, 4 to late")),
        ("25:00", "", (None, None, "Sat, 25:00")),
        ("9:00", "11:00", (time(9), time(11), "")),
        ("4", "6pm", (time(16), time(18), "")),
        ("9.30", "1.30", (time(9, 30), time(13, 30), "")),
        ("1.30", "3.30", (time(13, 30), time(15, 30), "")),  # unlikely to mean the night
        ("2:00", "", (time(14), None, "")),
    ],
)
def test_time_formats(tmp_path: Path, opens: str, closes: str, hours: tuple[Any, Any, str]) -> None:
    output, _ = run(
        "import_services", write_csv(tmp_path / "clubs.csv", f"Name,Day,Opens,Closes\nSunbeams,Sat,{opens},{closes}\n")
    )

    assert output[-1].startswith("1 added")
    schedule = Service.objects.get().schedules.get()
    assert (schedule.opens_at, schedule.closes_at, schedule.description) == hours
    assert (schedule.time_check["guesses"][0]["byday"] if schedule.is_unsure else schedule.byday) == "SA"


@pytest.mark.parametrize("column", ["Opening hours", "Session times", "Start time"])
@pytest.mark.parametrize(
    ("written", "hours"),
    [
        ("4-6pm", (time(16), time(18), "")),
        ("From 4.30 pm until 6 pm", (time(16, 30), time(18), "")),
        ("11 – 1pm", (time(11), time(13), "")),
        ("9am-5", (time(9), time(17), "")),
        ("10:30 to 11:30pm", (time(22, 30), time(23, 30), "")),
        ("10:00-11:30", (time(10), time(11, 30), "")),
        ("10am to 12 noon", (time(10), time(12), "")),
        ("7-9", (None, None, "Sat, 7-9")),  # ambiguous
        ("1.30-3.30", (time(13, 30), time(15, 30), "")),
        ("4pm till late", (None, None, "Sat, 4pm till late")),
    ],
)
def test_start_and_end_in_one_cell(tmp_path: Path, column: str, written: str, hours: tuple[Any, Any, str]) -> None:
    run("import_services", write_csv(tmp_path / "clubs.csv", f"Name,Day,{column}\nSunbeams,Sat,{written}\n"))

    schedule = Service.objects.get().schedules.get()
    assert (schedule.opens_at, schedule.closes_at, schedule.description) == hours
    assert (schedule.time_check["guesses"][0]["byday"] if schedule.is_unsure else schedule.byday) == "SA"


def test_hours_without_a_day_appear_on_the_card(tmp_path: Path, directory: None) -> None:
    run("import_services", write_csv(tmp_path / "clubs.csv", "Name,Opening hours\nSunbeams,10am-4pm\n"))

    document = service_document(str(Service.objects.get().pk))
    assert document is not None
    assert document.card["when"] == "10am to 4pm"


def test_invalid_age_range_and_phone_are_not_published(tmp_path: Path) -> None:
    run(
        "import_services",
        write_csv(tmp_path / "clubs.csv", "Name,Youngest age,Oldest age,Phone\nSunbeams,14,5,see our website\n"),
    )

    service = Service.objects.get()
    assert (service.minimum_age, service.maximum_age, service.extra["minimum_age"]) == (None, None, 14)
    assert not service.phones.exists()
    assert not any(contact.phone for contact in service.contacts.all())
    assert not service.phones.exists()


def test_invalid_row_is_reported_by_its_own_id(tmp_path: Path) -> None:
    output, _ = run(
        "import_services", write_csv(tmp_path / "clubs.csv", "Name,Ref,Cost\nSunbeams,1,£3\n,A7,£3\n,,£4\n")
    )

    assert output[:2] == ["refused A7: name: is missing", "refused row 4: name: is missing"]


@pytest.mark.everyday
def test_row_numbers_match_the_spreadsheet(tmp_path: Path) -> None:
    lines = ["Clubs of 2026,,", ",,", "Name,Postcode,Cost", "Sunbeams,CV1 1AA,£3", ",,£4", ",,", "Sunbeams,CV1 1AA,£5"]

    output, _ = run("import_services", write_csv(tmp_path / "clubs.csv", "\n".join(lines)))

    assert sorted(line for line in output if line.startswith("refused")) == [
        "refused row 5: name: is missing",
        "refused row 7: name and postcode: duplicates an earlier row",
    ]


def test_row_without_id_is_matched_by_name_and_postcode(tmp_path: Path) -> None:
    run(
        "import_services",
        write_csv(tmp_path / "clubs.csv", "Name,Postcode,Cost\nSunbeams,CV1 1AA,£3\nSunbeams,CV6 2BB,£3\n"),
    )

    output, _ = run(
        "import_services",
        write_csv(tmp_path / "clubs.csv", "Name,Postcode,Cost\nSunbeams,CV6 2BB,£4\nSunbeams,CV1 1AA,£3\n"),
    )

    assert output == ["0 added, 1 changed, 1 unchanged, 0 gone, 0 refused"]


def test_columns_are_sampled() -> None:
    file = io.BytesIO(b"Name,,Name\nOne,x,a\n,,\nTwo,y,b\nThree,z,c\nFour,z,d\n")

    assert csv_table.sample_columns(file) == {
        "Name": ["One", "Two", "Three"],
        "Column 2": ["x", "y", "z"],
        "Name (3)": ["a", "b", "c"],
    }


def test_title_above_headings_is_skipped() -> None:
    text = "Clubs, as of today, for the website;;\n;;\nName;What;Cost\nSunbeams;Music, play, snacks, songs;£3\n"

    assert csv_table.sample_columns(io.BytesIO(text.encode())) == {
        "Name": ["Sunbeams"],
        "What": ["Music, play, snacks, songs"],
        "Cost": ["£3"],
    }


def test_quoted_commas_do_not_affect_delimiter_detection() -> None:
    text = 'Name;What\nSunbeams;"Music, play, songs,\nsnacks, drinks, cake,\na garden, a slide, mud"\n'

    assert csv_table.sample_columns(io.BytesIO(text.encode())) == {
        "Name": ["Sunbeams"],
        "What": ["Music, play, songs, snacks, drinks, cake, a garden, a slide, mud"],
    }


def test_cells_are_normalised(tmp_path: Path) -> None:
    """Covers decomposed accents, non-breaking spaces, formula errors and decimal commas."""
    plain = write_csv(tmp_path / "plain.csv", "Name;Price;Website\nCafé Lumière;3.50;\n")
    written = write_csv(tmp_path / "written.csv", "Name;Price;Website\nCafe\u0301\u00a0Lumie\u0300re;3,50;#N/A\n")

    assert list(rows(plain, source="a table")) == list(rows(written, source="a table"))


@pytest.mark.parametrize(("encoding", "times"), [("cp1252", 1), ("utf-8", 0)])
def test_command_prints_the_accented_words_of_a_guessed_encoding_once(tmp_path, encoding, times):
    path = tmp_path / "clubs.csv"
    path.write_bytes("Name,Cost\r\nCafé club,£3\r\n".encode(encoding))
    errors = StringIO()

    call_command("import_services", path, stdout=StringIO(), stderr=errors)

    assert errors.getvalue().count("Café, £3") == times


@pytest.mark.parametrize(
    "data",
    [
        "Name,Cost\nCafé club,£3\n".encode("cp850"),
        "Name,Cost\nMichał’s club,Free\n".encode("cp1250"),
        "Name,Cost\nChildren’s café,Free\n".encode("mac-roman"),
        "Name,Cost\nMon–Fri club,Free\n".encode() + "Pool,Children’s rate\n".encode("cp1252"),
    ],
    ids=["ms-dos", "polish", "mac", "mixed"],
)
def test_command_saves_nothing_if_the_encoding_is_in_doubt(tmp_path, data):
    (tmp_path / "clubs.csv").write_bytes(data)

    output, code = run("import_services", tmp_path / "clubs.csv")

    assert code == 2
    assert "CSV UTF-8" in output[-1]
    assert not Service.objects.exists()


def test_nul_in_a_cell_is_reported_with_its_line(tmp_path: Path) -> None:
    output, code = run("import_services", write_csv(tmp_path / "clubs.csv", "Name,Cost\nSun\0beams,£3\nMoonbeams,£4\n"))

    assert ("is not text at line 2" in output[-1], code) == (True, 2)


@pytest.mark.parametrize("content", [b"", b"\n\n", b'"' + b"x" * 2_000_000, b"PK\x03\x04\0\0 a workbook"])
def test_non_csv_file_is_rejected(tmp_path: Path, content: bytes) -> None:
    (tmp_path / "clubs.csv").write_bytes(content)

    _, code = run("import_services", tmp_path / "clubs.csv")

    assert code == 2


def version_1(**values: Any) -> dict[str, Any]:
    """Return an Open Referral UK 1.0 service."""
    key = str(uuid5(NAMESPACE_URL, "version 1"))
    return {
        "id": key,
        "name": "Sunbeams",
        "status": "active",
        "eligibilitys": [
            {"id": key, "minimum_age": 5, "maximum_age": 8},
            {"id": key, "minimum_age": 7, "maximum_age": 11, "eligibility": "With a referral"},
        ],
        "regular_schedules": [
            {"id": key, "weekday": "Saturday", "opens_at": "10:00", "closes_at": "11:00"},
            {"id": key, "freq": "DAILY", "opens_at": "12:00"},
        ],
        "service_taxonomys": [{"id": key, "taxonomy": {"id": "esd:1", "name": "Autism", "vocabulary": "needs"}}],
        "languages": [{"id": key, "language": "Polish"}],
        "service_areas": [{"id": key, "service_area": "Coventry"}],
        "fundings": [{"id": key, "source": "The council"}],
        "service_at_locations": [
            {
                "id": key,
                "location": {
                    "id": key,
                    "name": "Hall",
                    "physical_addresses": [{"id": key, "address_1": "1 High St", "postal_code": "CV1 1AA"}],
                    "accessibility_for_disabilities": [{"id": key, "accessibility": "Hearing loop"}],
                },
                "regular_schedule": [{"id": key, "weekday": "1", "opens_at": "09:00"}],
            }
        ],
        **values,
    }


@pytest.mark.everyday
def test_version_1_service_is_imported(directory: None) -> None:
    assert import_services([version_1()], source="feed").added == 1

    service = Service.objects.get()
    assert (service.minimum_age, service.maximum_age) == (5, 11)
    assert service.eligibility_description == "With a referral"
    assert list(service.schedules.order_by("opens_at").values_list("freq", "byday", "description")) == [
        ("WEEKLY", "SA", ""),
        ("WEEKLY", "MO,TU,WE,TH,FR,SA,SU", ""),
    ]
    assert [link.term.code for link in service.terms.all()] == ["autism"]
    assert service.languages.get().name == "Polish"
    assert service.service_areas.get().name == "Coventry"
    assert service.extra["funding"][0]["source"] == "The council"
    place = service.places.get()
    assert place.location.postal_code == "CV1 1AA"
    assert place.location.accessibility.get(point__code="hearing_loop")
    assert place.schedules.get().byday == "MO"


@pytest.mark.everyday
def test_version_1_envelope_is_read(tmp_path: Path) -> None:
    page = {"totalElements": 1, "number": 1, "first": True, "last": True, "content": [version_1()]}
    (tmp_path / "feed.json").write_text(json.dumps(page))

    assert [oruk_v1.is_version_1(row) for row in rows(str(tmp_path / "feed.json"))] == [True]


def test_listing_id_does_not_reveal_postcode(directory: None, tmp_path: Path) -> None:
    place = write_csv(tmp_path / "homes.csv", "Name,Postcode\nSunbeams,CV6 1AA\n")

    for _ in range(2):
        import_services(rows(place, source="Homes"), source="Homes")

    service = Service.objects.get()
    guessed = uuid5(NAMESPACE_URL, "Homes/Sunbeams/CV6 1AA")
    assert service.source_id == str(guessed)
    assert guessed not in (service.pk, service.places.get().oruk_id)
    assert uuid5(guessed, "service_at_locations[0]") != service.places.get().oruk_id


def test_row_without_id_is_unchanged_after_the_secret_key_changes(tmp_path: Path, settings) -> None:
    table = write_csv(tmp_path / "clubs.csv", "Name,Postcode,Cost\nSunbeams,CV1 1AA,£3\n")
    run("import_services", table)
    settings.OPAQUE_ID_KEY = settings.SECRET_KEY
    settings.SECRET_KEY = "new"

    output, _ = run("import_services", table)

    assert output == ["0 added, 0 changed, 1 unchanged, 0 gone, 0 refused"]

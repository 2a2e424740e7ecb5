"""Tables as people really save them. The files in `cases` are model-written."""

from datetime import time
from io import StringIO
from pathlib import Path

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.core.management import call_command
from django.urls import reverse
from openpyxl import Workbook, load_workbook

from localoffer.imports import sources
from localoffer.imports.formats.warnings import MAX_LOGGED_WARNINGS, WarningLog
from localoffer.models import ImportPlan, Service, Source
from signpost.inputs.exceptions import UnreadableInputError
from tests.localoffer.support.feeds import run
from tests.localoffer.support.prices import price_of

pytestmark = pytest.mark.django_db
CASES = Path(__file__).parent / "cases"


def import_case(name):
    return run("import_services", CASES / name)


@pytest.fixture
def import_text(tmp_path):
    def import_text(text, name="clubs.csv"):
        (tmp_path / name).write_text(text)
        return run("import_services", tmp_path / name)

    return import_text


def by_name(*fields):
    return {name: tuple(values) for name, *values in Service.objects.values_list("name", *fields)}


def sessions(owner):
    return list(owner.schedules.order_by("opens_at").values_list("byday", "opens_at", "closes_at"))


def numbers(name):
    service = Service.objects.get(name=name)
    return [each.phone for each in service.contacts.all() if each.phone] + [
        each.number for each in service.phones.all()
    ]


def test_ages_keep_their_units():
    import_case("ages-months.csv")

    assert by_name("minimum_age", "maximum_age", "eligibility_description") == {
        "Tiny Splash": (0.5, 1.5, ""),
        "Baby Signing": (0.5, 1, ""),
        "Toddler Gym": (1.5, 5, ""),
        "Homework Den": (11, 16, "Ages: Year 7 to Year 11"),
    }


@pytest.mark.parametrize(
    "text",
    [
        "Name,Min age (months),Max age (months)\nSplash,6,18\n",
        "Name,Min age,Max age\n,months,months\nSplash,6,18\n",
        "Name,Min age,Max age\nSplash,6,18 months\n",
    ],
)
def test_age_unit_written_once_applies_to_both_limits(import_text, text):
    _, code = import_text(text)

    assert (by_name("minimum_age", "maximum_age"), code) == ({"Splash": (0.5, 1.5)}, 0)


def test_second_address_line_is_kept():
    import_case("address-line-2.csv")

    assert Service.objects.get().places.get().location.address_1 == "Unit 4, 12 Mill Lane"


def test_contact_cells_hold_numbers_and_several_emails(client):
    import_case("contact-lost.csv")

    pantry, toys = (client.get(service.get_absolute_url()).text for service in Service.objects.order_by("name"))
    assert "01632 960113" in pantry
    assert "toys@example.org" in toys
    assert "loans@example.org" in toys


def test_number_beside_a_persons_name_is_private_and_reported(import_text, client):
    output, _ = import_text("Name,Contact\nSunbeams,Jo Lee 01632 960113\n")

    assert "960113" not in client.get(Service.objects.get().get_absolute_url()).text
    assert output[0].startswith("warning row 2: Contact: seems to name a person")


def test_plain_text_is_not_parsed_as_html():
    import_case("angle-brackets.csv")

    assert by_name("description") == {
        "Quiet Hour": ("For children <school age only. Bring a snack.",),
        "Film Night": ("Write to <film@example.org> to book.",),
    }


def test_unmatched_quote_refuses_the_file_with_its_line():
    with pytest.raises(UnreadableInputError, match="Line 2 has a quotation mark"):
        list(sources.rows(str(CASES / "open-quote.csv")))


def test_malformed_row_is_refused_with_its_line():
    output, code = import_case("extra-cell.csv")

    assert (output[0].split(":")[0], code) == ("refused line 2", 1)
    assert not by_name()


def test_malformed_row_does_not_mark_its_listing_as_gone(import_text):
    import_text("Name,Cost\nSunbeams,£3\nMoonbeams,£4\n")

    output, _ = import_text("Name,Cost\nSunbeams,£3, or free\nMoonbeams,£4\n")

    assert output[-1] == "0 added, 0 changed, 1 unchanged, 0 gone, 1 refused"


def test_only_numbers_that_can_be_dialled_are_published():
    output, code = import_case("phone-mangled.csv")

    assert (numbers("Swim Squad"), numbers("Drama Den"), code) == (["01632 960114", "01632 960115"], [], 0)
    assert output[0].startswith("warning row 3: Phone: “1.63296E+09”")


def test_row_per_session_is_one_listing():
    output, _ = import_case("row-per-session.csv")

    assert output == ["1 added, 0 changed, 0 unchanged, 0 gone, 0 refused"]
    assert sessions(Service.objects.get()) == [("MO", time(16), time(17)), ("TH", time(16, 30), time(17, 30))]


def test_sessions_keep_their_own_venue_ages_and_cost(import_text):
    import_text(
        "ID,Name,Venue,When,Ages,Cost,Hide address\n"
        "7,Swim,North Pool,Mon 4-5pm,5-8,3,no\n8,Other,,,,,\n7,Swim,South Pool,Thu 5-6pm,9-11,4,yes\n"
    )

    service = Service.objects.get(name="Swim")
    assert (service.minimum_age, service.maximum_age) == (5, 11)
    assert {
        place.location.name: (
            place.location.mask_exact_address,
            *place.schedules.values_list("byday", "description", "minimum_age", "maximum_age", "price").get(),
        )
        for place in service.places.all()
    } == {"North Pool": (False, "MO", "", 5, 8, 3), "South Pool": (True, "TH", "", 9, 11, 4)}


def test_day_and_hours_in_one_cell_become_a_schedule():
    import_case("when-in-one-cell.csv")

    assert [sessions(service) for service in Service.objects.order_by("name")] == [
        [("WE", time(11), time(13))],
        [("MO,TU,WE,TH,FR", time(7, 45), time(8, 40))],
    ]


def test_day_is_not_weekly_if_the_times_say_otherwise(import_text):
    output, _ = import_text("Name,Day,Times\nSunbeams,Saturday,10am-12pm alternate weeks\n")

    schedule = Service.objects.get().schedules.get()
    assert (schedule.byday, schedule.description) == ("", "Saturday, 10am-12pm alternate weeks")
    assert output[0].startswith("warning row 2: Times:")


@pytest.mark.parametrize("name", ["workbook.xlsx", "workbook.csv", "workbook"])
def test_workbook_is_read_whatever_its_name(tmp_path, name):
    (tmp_path / name).write_bytes((CASES / "workbook.xlsx").read_bytes())

    run("import_services", tmp_path / name)

    assert by_name("minimum_age", "maximum_age") == {"Workbook Club": (5, 11)}
    assert numbers("Workbook Club") == ["01632 960116"]


def test_merged_confidential_cell_hides_every_address_that_it_spans():
    import_case("merged-confidential.xlsx")

    assert by_name("places__location__mask_exact_address") == {
        "Acorn Childminding": (True,),
        "Birch Childminding": (True,),
    }


def test_merged_name_makes_one_listing_with_each_session():
    import_case("merged-sessions.xlsx")

    assert sessions(Service.objects.get()) == [("MO", time(16), time(17)), ("TH", time(17), time(18))]


def test_afternoon_typed_into_excel_is_not_read_as_early_morning(tmp_path):
    workbook = Workbook()
    workbook.active.append(["Name", "Day", "Start time", "End time"])
    workbook.active.append(["After school", "Monday", time(4, 30), time(6)])
    workbook.active.append(["Nursery", "Monday", time(6, 30), time(18)])
    workbook.active.append(["Zebra club", "Monday", time(7), time(9)])
    workbook.save(tmp_path / "clubs.xlsx")
    output = StringIO()

    call_command("import_services", tmp_path / "clubs.xlsx", stdout=output, stderr=output)

    assert "warning row 4: Times: “Monday, 7:00 to 9:00”" in output.getvalue()
    assert [sessions(each) for each in Service.objects.order_by("name")] == [
        [("MO", time(16, 30), time(18))],
        [("MO", time(6, 30), time(18))],
        [("", None, None)],
    ]


def test_sheet_that_is_not_read_is_named(tmp_path):
    workbook = load_workbook(CASES / "workbook.xlsx")
    workbook.create_sheet("Holiday clubs").append(["Name"])
    workbook.save(tmp_path / "clubs.xlsx")
    output = StringIO()

    call_command("import_services", tmp_path / "clubs.xlsx", stdout=output, stderr=output)

    assert "ignored: Holiday clubs (sheet)" in output.getvalue()


def test_outpost_table_is_recognised_with_retyped_headings(client):
    import_case("outpost-headings.csv")

    tutor, hidden = (client.get(each.get_absolute_url()) for each in Service.objects.order_by("-name"))
    assert (tutor.status_code, "CV6 1AA" in tutor.text) == (200, False)
    assert "Hidden Group" not in hidden.text


def test_totals_notes_and_repeated_headings_are_not_listings(import_text):
    output, code = import_text("Name,Cost\nText,£\nTotal Communication,3\nName,Cost\nTotal,£3.00\nSource: a survey,\n")

    assert (set(by_name()), code) == ({"Total Communication"}, 0)
    assert [line.split(":")[0] for line in output[:-1]] == [f"warning row {row}" for row in (2, 4, 5, 6)]


def test_table_with_only_headings_says_so(import_text):
    output, code = import_text("Name,Cost\n")

    assert (output[-1].endswith("it has headings but no rows"), code) == (True, 2)


def test_unpublished_columns_are_named_once_and_warnings_give_the_spreadsheet_row(import_text):
    output, _ = import_text('Ref,Name,Colour,Notes,Website\n1,One,"red\nblue\n",,\n2,Two,red,,#REF!\n')

    assert output[:-1] == [
        "warning row 3: Website: “#REF!” is a spreadsheet error",
        "stored but not published: Colour (column), Notes (column)",
    ]
    assert ImportPlan.objects.get().warnings[0] == "Stored but not published: Colour (column), Notes (column)"


def test_spreadsheet_error_does_not_publish_an_address(import_text):
    import_text("Name,Address,Hide address\nChildminder,1 Quiet Road,#N/A\n")

    assert Service.objects.get().places.get().location.mask_exact_address


def test_saved_mapping_matches_headings_in_any_case_or_spacing(import_text):
    Source.objects.create(name="clubs.csv", columns={"What it is": "name", "Phone": "skip"})

    output, _ = import_text("WHAT_IT_IS,phone\nSunbeams,01632 960113\n")

    assert numbers("Sunbeams") == []
    assert output[:-1] == ["ignored: phone (column)"]


def test_uploaded_workbook_is_mapped_and_its_report_has_warnings(admin_client):
    source = Source.objects.create(name="Avonford")
    file = SimpleUploadedFile("clubs.xlsx", (CASES / "workbook.xlsx").read_bytes())

    page = admin_client.post(reverse("imports:read"), {"source": source.pk, "file": file}, follow=True)
    page = admin_client.get(reverse("imports:columns", args=[page.context["object"].pk]))
    assert "For example: Workbook Club" in page.text
    page = admin_client.post(page.request["PATH_INFO"], {"column-0": "name", "column-2": "phone"}, follow=True)

    assert "To add (1)" in page.text
    assert "Stored but not published: Phone (column), Min age (column), Max age (column)" in page.text
    assert "Row 2: Phone: “CV6 1AA” is not a phone number" in page.text


def test_report_limits_row_warnings_but_keeps_ignored_columns():
    log = WarningLog()
    for row in range(MAX_LOGGED_WARNINGS + 2):
        log.add(f"warning row {row}: Column {row}: is wrong")
    log.add("ignored: Notes")

    lines = str(log).splitlines()
    assert (lines[0], lines[-1]) == ("Ignored: Notes", "Warnings not shown: 2")


@pytest.mark.parametrize("cost", ["3.50E+00", "1.200,00", "$3.50"])
def test_unclear_price_is_reported(import_text, cost):
    output, _ = import_text(f'Name,Cost\nSunbeams,"{cost}"\n')

    assert price_of(Service.objects.get()) == cost
    assert output[0].startswith("warning row 2: Cost:")

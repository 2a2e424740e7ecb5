"""Reading the Department for Education's tables."""

import io
from datetime import date
from decimal import Decimal

import pytest

from governance.indicators import defaults
from governance.indicators.admin.forms import ImportForm
from governance.indicators.imports import dfe
from governance.indicators.imports.dfe import guess_unit
from governance.indicators.periods import Period, parse_period
from governance.indicators.values import parse_value
from signpost.inputs import limits
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.factories.workbooks import workbook
from tests.governance.indicators.tables import BRISTOL, HEADER, INVENTED, row, table
from tests.published import find_published


@pytest.fixture(params=["invented", "published"])
def folder(request):
    return INVENTED if request.param == "invented" else find_published("dfe")


def read_figures(path, column, **filters):
    with path.open("rb") as file:
        extract = dfe.read_extract(file, column=column, filters=filters)
    return {(each.area_name, each.period.label): each for each in extract.observations}, guess_unit(extract)


@pytest.mark.parametrize(
    ("name", "column", "total", "period", "expected", "unit"),
    [
        ("caseload.csv", "ehcplans", "All EHC plans", "2024/25", "3477 66710 638745", "count"),
        (
            "requests.csv",
            "requests_received_in_year",
            "all requests for EHC needs assessments",
            "2019",
            "439 8131 82329",
            "count",
        ),
        (
            "timeliness_20_week.csv",
            "pc_plans_issued_20_weeks_ex",
            "All EHC plans issued",
            "2024",
            "63.4 42.3 46.4",
            "percent",
        ),
    ],
)
def test_published_tables_give_the_published_figures(name, column, total, period, expected, unit):
    found, guessed = read_figures(find_published("dfe") / name, column, breakdown=total)

    values = [found[area, period].value for area in ("Coventry", "West Midlands", "England")]
    assert (values, guessed) == ([Decimal(each) for each in expected.split()], unit)


@pytest.mark.parametrize(
    ("name", "column", "total", "expected", "unit"),
    [
        (
            "requests.csv",
            "requests_received_in_year",
            "all requests for EHC needs assessments",
            "400 6000 90000",
            "count",
        ),
        ("timeliness_20_week.csv", "pc_plans_issued_20_weeks_ex", "All EHC plans issued", "72.5 58.1 61.2", "percent"),
    ],
)
def test_each_level_is_read_whatever_the_case_of_the_column_and_filter(name, column, total, expected, unit):
    found, guessed = read_figures(INVENTED / name, column, breakdown=total)

    values = [found[area, "2024"].value for area in ("Coventry", "West Midlands", "England")]
    assert (values, guessed) == ([Decimal(figure) for figure in expected.split()], unit)


def test_a_symbol_is_kept_and_is_not_zero(folder):
    total = "All requests for EHC needs assessments"
    missing = read_figures(folder / "requests.csv", "requests_decided_to_assess", breakdown=total)[0][
        "Coventry", "2019"
    ]
    zero = read_figures(folder / "requests.csv", "requests_rya", breakdown=total)[0]["Coventry", "2019"]

    assert [(missing.value, missing.symbol), (zero.value, zero.symbol)] == [(None, "x"), (0, "")]


@pytest.mark.parametrize(
    ("filters", "named"), [({}, ["breakdown_topic", "breakdown"]), ({"breakdown": "age 5"}, ["breakdown_topic"])]
)
def test_ambiguous_rows_are_refused_with_the_columns_that_tell_them_apart(folder, filters, named):
    with pytest.raises(UnreadableInputError) as error:
        read_figures(folder / "caseload.csv", "ehcplans", **filters)

    assert [line.partition(":")[0] for line in str(error.value).splitlines()[1:]] == named


def test_an_unseen_layout_is_read_by_name():
    file = io.BytesIO(
        b"pupil_count,other,other,sen_provision,old_la_code,new_la_code,la_name,geographic_level,time_identifier,time_period\n"
        b"12,1,2,Total,331,E08000026,Coventry,Local authority,Academic year,201112\n"
        b"7,1,2,SEN support,331,E08000026,Coventry,Local authority,Academic year,201112\n"
        b"9,1,2,Total,928,z,Northamptonshire,Local authority,Academic year,201112\n"
        b"3,1,2,Total,331,E08000026,Coventry,School,Academic year,201112\n"
    )

    extract = dfe.read_extract(file, column="pupil_count", filters={"sen_provision": "Total"})

    found = [(each.area_code, each.period.label, each.value) for each in extract.observations]
    assert found == [("E08000026", "2011/12", 12), ("928", "2011/12", 9)]
    assert extract.skipped.total() == 1
    assert dfe.read_layout(file) == dfe.Layout(["pupil_count", "other"], {"sen_provision": ["Total", "SEN support"]})


@pytest.mark.parametrize(
    ("file", "column", "filters", "message"),
    [
        (io.BytesIO(b"Tribunals\nYear,Appeals\n2024,5"), "Appeals", {}, "no time_period"),
        (table(row(2024, 5)), "plan", {}, "Similar columns: “plans”"),
        (table(row(2024, 5)), "time_period", {}, "time or place"),
        (table(), "plans", {}, "no rows"),
        (table(row(2024, 5), row(2024, 6)), "plans", {}, "lines 2 and 3.*remove the repeated row"),
        (table(row(2024, 5), row(2023, "many")), "plans", {}, "Line 3: “many” is not a number"),
        (table(row(2024, "5,6"), columns="plans,plans"), "plans", {}, "two “plans” columns"),
        (table(row(2024, "All,5"), columns="sex,plans"), "plans", {"sex": "Total"}, "sex: “All”"),
    ],
)
def test_bad_tables_are_refused(file, column, filters, message):
    with pytest.raises(UnreadableInputError, match=message):
        dfe.read_extract(file, column=column, filters=filters)


def test_a_truncated_download_is_refused():
    data = (INVENTED / "caseload.csv").read_bytes()
    truncated = io.BytesIO(data[: data.index(b",1250,") + len(b",12")])

    with raises_code(UnreadableInputError, "too_few_cells"):
        dfe.read_extract(truncated, column="ehcplans", filters={"breakdown": "All EHC plans"})


@pytest.mark.parametrize("limit", ["MAX_INDICATOR_READINGS", "MAX_CSV_BYTES"])
def test_limits(monkeypatch, limit):
    monkeypatch.setattr(limits, limit, 1)

    with pytest.raises(UnreadableInputError, match="than 1 "):
        dfe.read_extract(table(row(2024, 5), row(2024, 6, BRISTOL)), column="plans", filters={})


@pytest.mark.parametrize(
    ("digits", "identifier", "start", "label"),
    [
        ("2024", "Reporting year", date(2024, 1, 1), "2024"),
        ("199900", "Academic year", date(1999, 9, 1), "1999/00"),
        ("201920", "Academic year", date(2019, 9, 1), "2019/20"),
        ("2024-2025", "Financial year", date(2024, 4, 1), "2024/25"),
        ("202425", "Spring term", date(2025, 1, 1), "2024/25 Spring term"),
        ("2024", "March", date(2024, 3, 1), "March 2024"),
        ("2024", "Week 10", date(2024, 3, 4), "2024 Week 10"),
    ],
)
def test_periods(digits, identifier, start, label):
    assert parse_period(digits, identifier) == Period(start, label)


@pytest.mark.parametrize(
    "pair", [("202426", "Academic year"), ("2024", "Academic year"), ("202425", "Calendar year"), ("2024", "")]
)
def test_inconsistent_periods_are_refused(pair):
    with pytest.raises(ValueError, match="year"):
        parse_period(*pair)


@pytest.mark.parametrize(("text", "value"), [("3,477", "3477"), ("63.4%", "63.4"), ("1e+05", "100000"), ("-£5", "-5")])
def test_numbers_as_spreadsheets_write_them(text, value):
    assert parse_value(text) == Decimal(value)


@pytest.mark.parametrize("text", ["63,4", "0,634", "NaN", "1e99", "3 477"])
def test_doubtful_numbers_are_refused(text):
    with pytest.raises(ValueError, match=r"not a number|too large"):
        parse_value(text)


def test_hidden_rows_are_skipped_and_named():
    rows = (line.split(",") for line in (f"{HEADER},plans", row(2023, 10), row(2024, 20)))

    extract = dfe.read_extract(workbook(*rows, hidden=[3]), column="plans", filters={})

    assert [each.value for each in extract.observations] == [10]
    assert extract.skipped == {"crossed out, hidden or filtered out (3)": 1}


@pytest.mark.parametrize("default", defaults.DEFAULT_INDICATORS[3:6], ids=lambda default: default.slug)
def test_built_in_indicator_reads_the_labels_of_2025_and_2026(folder, default):
    earlier = (folder / default.file_name).read_bytes()
    later = earlier.replace(b"PC_", b"pc_").replace(b"All EHC plans issued", b"All EHC plans")
    later = later.replace(b"for EHC needs assessments", b"for an EHC needs assessment")
    indicator = default.build()
    readings = []
    for file in map(io.BytesIO, (later, earlier)):
        extract = dfe.read_extract(file, column=indicator.import_column, filters=indicator.import_filters)
        readings.append(extract.observations)
        form = ImportForm(layout=dfe.read_layout(file), indicator=indicator)
        assert form["column"].initial == extract.column

        indicator.import_column = extract.column
        indicator.import_filters = {"breakdown": form["filter_1"].initial}
        assert defaults.get_file_name(indicator) == default.file_name
    assert readings[0] == readings[1]

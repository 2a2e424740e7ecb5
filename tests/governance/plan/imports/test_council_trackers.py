"""Trackers as councils keep them, imported into an empty three-year plan."""

from datetime import date
from io import BytesIO
from pathlib import Path

import pytest
from openpyxl import Workbook
from openpyxl.styles import Color, Font, PatternFill

from governance.models import PlanAction, ProgressUpdate, SubmittedUpdate
from governance.plan import selectors, snapshot
from governance.plan.actions import content, years
from governance.plan.imports.actions import import_actions
from governance.plan.imports.cells import read_status, read_timescale
from governance.plan.imports.reader import LeadReader
from signpost.inputs.exceptions import UnreadableInputError
from tests.errors import raises_code
from tests.factories import governance as making
from tests.factories import workbooks
from tests.governance.support import approval_rounds, officers
from tests.governance.support.database_dump import rows_containing
from tests.governance.support.trackers import preview_upload, read_actions

END = date(2030, 3, 31)
CASES = Path(__file__).with_name("cases")
HEADINGS = "Priority|Action|Due|RAG"
AUDIT = "Health|Audit|Dec-27"
TRAIN = "Health|Train|Dec-27"
BLUE = "00B0F0"
GREEN = "00B050"
LIGHT_GREEN = "C6EFCE"


@pytest.fixture(scope="module")
def module_data(module_db):
    send = making.board()
    approval_rounds.strategies_page()
    year = years.start_plan(
        title="Reform", starts_on=date(2027, 4, 1), ends_on=END, overseen_by=send.body, by=send.lead
    )
    return {"send_board": send, "year": year}


@pytest.fixture
def year(initial_data):
    return initial_data["year"]


def csv_file(lines):
    return BytesIO(lines.replace("|", "\n").encode())


def build_workbook(**sheets):
    workbook = Workbook()
    for name, lines in sheets.items():
        sheet = workbook.create_sheet(name)
        for line in lines.split("|"):
            sheet.append(line.split(","))
    return workbook


def save(workbook):
    workbook.save(file := BytesIO())
    return file


def outline(preview):
    assert not preview.errors
    return [(each.priority.number, each.priority.title, each.values["title"]) for each in preview.actions]


@pytest.mark.parametrize(
    "lines",
    [
        "Priority,Action,Due|Inclusion,Audit,Dec-27|,Train,Dec-27|0-25 health,Triage,Dec-27|Total,3,",
        "Priority no,Theme,Action,Due|1,Inclusion,Audit,Dec-27|1,,Train,Dec-27|2,0-25 health,Triage,Dec-27",
        "Our plan|Priority 1: Inclusion|Action,Due|Audit,Dec-27|Train,Dec-27|PRIORITY TWO - 0-25 health|Action,Due|Triage,Dec-27",
        "Ref,Action,Due|1,Inclusion,|1.1,Audit,Dec-27|1.2,Train,Dec-27|2,0-25 health,|2.1,Triage,Dec-27|Key: R = late",
        "Ref,Action,Due,Priority|Inclusion|a,Audit,Dec-27,High|b,Train,Dec-27,Low|0-25 health|c,Triage,Dec-27,Low",
        "Ref,Action,Due|Theme A: Inclusion|a,Audit,Dec-27|Year 2|b,Train,Dec-27|Theme B: 0-25 health|c,Triage,Dec-27",
    ],
)
def test_finds_priorities_however_they_are_laid_out(year, lines):
    expected = [(1, "Inclusion", "Audit"), (1, "Inclusion", "Train"), (2, "0-25 health", "Triage")]
    assert outline(read_actions(csv_file(lines), year)) == expected


def test_reads_a_sheet_for_each_priority_but_not_the_risk_log(year):
    workbook = build_workbook(
        Risks="Risk,Score,Action,Due|Cost,9,Monitor,Dec-27",
        Inclusion="Ref,Action,Due|1,Audit,Dec-27",
        Health="Health actions|Ref,Timescale,Action|1,Dec-27,Triage",
    )
    preview = read_actions(save(workbook), year)
    assert outline(preview) == [(1, "Inclusion", "Audit"), (2, "Health", "Triage")]
    assert [each.values["own_reference"] for each in preview.actions] == ["1.1", "2.1"]
    assert "“Risks”" in preview.skipped[0]


def test_reads_what_a_workbook_says_with_formatting(year):
    rows = "|".join(f"Health,{title},,Apr-27,Dec-27" for title in ("Audit", "Train", "Striped", "Hidden", "Dropped"))
    workbook = build_workbook(Plan=f"Priority,Action,RAG,Timescale|,,,Start,End|{rows}")
    sheet = workbook["Plan"]
    for cells in ("A1:A2", "B1:B2", "C1:C2", "D1:E1"):
        sheet.merge_cells(cells)
    sheet["E3"], sheet["E3"].number_format = date(2028, 3, 1), "[$-en-GB]mmm\\-yy;@"
    sheet["E4"] = date(2028, 3, 1)
    sheet["C3"].fill = PatternFill("solid", fgColor="FFC000")
    sheet["C4"].fill = PatternFill("solid", fgColor=Color(theme=6))
    sheet["B5"].fill = sheet["C5"].fill = PatternFill("solid", fgColor="DDEBF7")
    sheet.row_dimensions[6].hidden, sheet["B7"].font = True, Font(strike=True)

    preview = read_actions(save(workbook), year)

    read = [(each.values["due_on"].isoformat(), each.status) for each in preview.actions]
    assert read == [("2028-03-31", "amber"), ("2028-03-01", "green"), ("2027-12-31", "")]
    assert [each[:6] for each in preview.skipped[-2:]] == ["Line 6", "Line 7"]


def test_a_range_is_due_at_its_end(year):
    for text in ("Jan - Mar 2028", "Sep-27-Mar-28", "From 1/9/27 to 31/3/28", "Q3–Q4 2027/28", "31-Mar-28"):
        assert read_timescale(text, year).due_on == date(2028, 3, 31)
    assert read_timescale("Sept 2027 - ongoing", year) == (END, "ongoing")
    for text in ("31-Feb-28", "Mar 2029 - Mar 2028", "Not until March 2028", "Dec-27\nMar-28", "TBC"):
        with pytest.raises(ValueError, match="not a date"):
            read_timescale(text, year)


def test_only_a_clear_status_is_read():
    assert list(map(read_status, ["B", "r", "Green: on track", "A ↑"])) == ["complete", "red", "green", "amber"]
    assert not any(map(read_status, ["Amber/Red", "Not complete", "Blue (not started)", "In progress"]))


@pytest.mark.usefixtures("year")
def test_a_name_is_not_taken_for_a_post():
    read = LeadReader().read
    assert read("Director of Children’s Services / DCO") == (None, "Director of Children’s Services / DCO", False)
    assert read("Jo Bloggs (Head of SEND)") == (None, "Head of SEND", True)
    for text in ("Jo Bloggs", "JB", "Jo Bloggs Head of SEND", "S Head", "Young, Sam", "send@example.org"):
        assert read(text) == (None, "", True)


def test_an_action_can_continue_on_the_next_row_and_an_empty_banner_is_reported(year):
    lines = "#,Action,Due,KPI|Health|1,Audit,Dec-27,Signed|1,Audit,,Funded|Subject to funding"
    preview = read_actions(csv_file(lines), year)
    assert [each.values["success_measure"] for each in preview.actions] == ["Signed\nFunded"]
    assert [each[:6] for each in preview.skipped] == ["Line 5"]


def test_a_long_action_keeps_all_its_text(year):
    text = f"Open a hub. It will {'really ' * 40}help."
    [action] = read_actions(csv_file(f"Priority,Action,Due,Details|Health,{text},Dec-27,North"), year).actions
    assert (action.values["title"], action.values["description"]) == ("Open a hub", f"{text}\n\nNorth")


def test_a_corrected_tracker_updates_the_same_actions(send_board, year):
    def run(rows):
        import_actions(year=year, file=csv_file(f"Priority,Ref,Action,Due,RAG|{rows}"), by=send_board.lead)
        return dict(PlanAction.objects.values_list("title", "pk"))

    before = run("Helth,1.1,Audit,Dec-27,G|,1.2,Train,Dec-27,|,1.10a,Triaje,Dec-27,")
    after = run("Health,1.1,Audit,TBC,G|,1.2,Recruit,Dec-27,|,1.3,Train,Jan-28,|,1.10a,Triage,Dec-27,")
    content.add_action(priority=year.priorities.get(title="Health"), title="Review", due_on=END, by=send_board.lead)

    assert (after["Train"], after["Triage"]) == (before["Train"], before["Triaje"])
    [priority] = selectors.priorities_with_progress(year)
    assert [each.action.reference for each in priority.actions] == ["1.1", "1.2", "1.3", "1.10a", "1.12"]
    assert priority.actions[2].due_text == "January 2028"
    assert "Action 1.10a: Triage" in snapshot.plan_html(year.edition.page_id)
    assert SubmittedUpdate.objects.count() == 1


def test_the_lead_maps_a_column_and_settles_a_date_on_the_screen(send_board, year):
    lead = officers.signed_in(send_board.lead, role="Lead officer")
    file = csv_file("Commitment,Theme,Lead,Timescale,RAG,Progress|Audit,Health,Jo Bloggs,TBC,A,Started")
    data = {"sheets-0-column-0": "title"}
    refused = preview_upload(lead, year, file, **data)
    assert refused.status_code == 422
    url, (_, due) = refused.context["view"].action_url, refused.context["view"].preview.questions

    preview = lead.post(url, data | {due: "Dec-27"})
    changed = lead.post(url, data | {due: "Spring term 2028", "confirm": preview.context["choices"]})
    assert not PlanAction.objects.exists()
    lead.post(url, data | {due: "Spring term 2028", "confirm": changed.context["choices"]})

    assert PlanAction.objects.get().due_text == "Spring term 2028"
    assert SubmittedUpdate.objects.values_list("status", "text").get() == ("amber", "Started")
    assert not ProgressUpdate.objects.exists()
    assert not rows_containing("Bloggs")


def test_one_answer_settles_every_action_with_that_timescale(year):
    rows = "Priority,Action,Timescale|Inclusion,Audit,Short|Inclusion,Train,short|Inclusion,Survey,Medium"
    short, medium = read_actions(csv_file(rows), year).questions

    preview = read_actions(csv_file(rows), year, answers={short: "December 2027", medium: "May 2028"})

    assert [action.values["due_on"].month for action in preview.actions] == [12, 12, 5]


def test_importing_a_timescale_again_keeps_each_actions_own_date(send_board, year):
    priority = content.add_priority(year=year, number=1, title="Inclusion", by=send_board.lead)
    for title, due_on in (("Waits <18 weeks", date(2027, 12, 31)), ("Waits >18 weeks", date(2028, 5, 31))):
        content.add_action(priority=priority, title=title, due_on=due_on, by=send_board.lead)
    rows = "Priority,Action,Timescale|Inclusion,Waits <18 weeks,Short|Inclusion,Waits >18 weeks,Short"

    assert [action.outcome for action in read_actions(csv_file(rows), year).actions] == ["unchanged", "unchanged"]


def read_case(name, year, **choices):
    return read_actions(BytesIO((CASES / name).read_bytes()), year, **choices)


def statuses(preview):
    assert not preview.errors
    return [action.status for action in preview.actions]


def test_crossed_out_words_are_left_out_and_a_crossed_out_date_is_asked_for(send_board, year):
    priority = content.add_priority(year=year, number=1, title="Places", by=send_board.lead)
    content.add_action(priority=priority, title="Review the banding scheme", due_on=END, by=send_board.lead)
    unanswered = read_case("part-struck.xlsx", year)
    [question] = unanswered.questions
    assert unanswered.errors

    first, second = read_case("part-struck.xlsx", year, answers={question: "May 2028"}).actions

    assert first.values["title"] == "Open 24 new places"
    assert second.values["due_on"] == date(2028, 5, 31)


def test_a_word_document_is_named_as_one(year):
    with raises_code(UnreadableInputError, "word_document"):
        read_case("tracker-in-word.docx", year)


@pytest.mark.parametrize(
    ("name", "expected"),
    [("own-key.xlsx", ["not_started", "red"]), ("row-colour.xlsx", ["red", "green"]), ("rule-colour.xlsx", ["", ""])],
)
def test_status_from_a_colour(send_board, year, name, expected):
    content.add_priority(year=year, number=1, title="Places", by=send_board.lead)
    preview = read_case(name, year)
    assert statuses(preview) == expected
    assert ("conditional formatting" in str(preview.warnings)) is (name == "rule-colour.xlsx")


@pytest.mark.parametrize("place", ["above", "below", "beside", "sheet"])
@pytest.mark.parametrize(
    "key",
    [
        "Key: B = not started; G = complete",
        "Key: Not started (blue) / Complete (green)",
        "Key|Blue,Action not yet started|Green,Completed - evidence seen",
        "Key,Not started,Complete",
    ],
)
def test_a_key_is_followed_wherever_it_is(year, key, place):
    book = Workbook()
    sheet = book.active
    for line in ("Plan", "", "", "", HEADINGS, f"{AUDIT}|B", f"{TRAIN}|Green"):
        sheet.append(line.split("|"))
    if place == "sheet":
        sheet = book.create_sheet("Guidance")
    top, left = {"below": (9, 1), "beside": (5, 6)}.get(place, (2, 1))
    if place == "beside" and "|" not in key:
        top += 1
    for row, line in enumerate(key.split("|"), start=top):
        for column, text in enumerate(line.split(","), start=left):
            cell = sheet.cell(row, column, text)
            if colour := {"Not started": BLUE, "Complete": GREEN}.get(text):
                cell.fill = PatternFill("solid", fgColor=colour)

    assert statuses(read_actions(save(book), year)) == ["not_started", "complete"]


@pytest.mark.parametrize(
    ("title", "expected"),
    [
        ("Appendix A: Green Paper actions", ["amber", "green"]),
        ("Rate each action red, amber or green", ["amber", "green"]),
        ("Amber: some delay. Green: on track to be completed", ["amber", "green"]),
        ("Amber = under way with no issues, Green = not complete", ["", ""]),
        ("Amber = N/A, Green = done", ["", "complete"]),
        ("Light green = on track, dark green = complete", ["", ""]),
    ],
)
def test_only_a_clear_meaning_is_suggested(year, title, expected):
    assert statuses(read_actions(workbooks.workbook(title, HEADINGS, f"{AUDIT}|A", f"{TRAIN}|G"), year)) == expected


@pytest.mark.parametrize(
    ("second_row", "fills"),
    [
        (TRAIN, {"D2": BLUE}),
        (TRAIN, {"D2": Color(theme=0, tint=-0.25)}),
        (TRAIN, {"B2": GREEN, "D2": GREEN}),
        ("Schools|Train|Dec-27", {"B2": GREEN, "B3": "FF0000"}),
        (f"{TRAIN}|Complete", {"D2": GREEN, "D3": GREEN}),
    ],
    ids=["blue", "grey", "stripe", "colour for each priority", "contradicted"],
)
def test_doubtful_shading_is_asked_about_and_gives_no_status(year, second_row, fills):
    preview = read_actions(workbooks.workbook(HEADINGS, AUDIT, second_row, fills=fills), year)
    assert statuses(preview)[0] == ""
    assert preview.colour_questions


def answers_by_colour(preview):
    names = [name.removeprefix("colour-") for name in preview.colour_questions]
    return dict(zip(names, statuses(preview), strict=False))


@pytest.mark.parametrize(
    ("first", "second", "text", "names"),
    [
        (GREEN, LIGHT_GREEN, "", ["dark-green", "light-green"]),
        (GREEN, "92D050", "G", ["dark-green", "light-green"]),
        (Color(theme=4), Color(theme=4, tint=0.6), "", ["dark-blue", "light-blue"]),
        ("FFFF00", "FFC000", "", ["yellow", "orange"]),
    ],
)
def test_each_shade_follows_its_swatch_in_the_key(year, first, second, text, names):
    fills = {"B1": first, "C1": second, "D3": first, "D4": second}
    file = workbooks.workbook("Key|Complete|On track", HEADINGS, f"{AUDIT}|{text}", f"{TRAIN}|{text}", fills=fills)
    assert answers_by_colour(read_actions(file, year)) == {names[0]: "complete", names[1]: "green"}


@pytest.mark.parametrize(
    ("title", "second", "expected"),
    [
        ("Pale green = on track, dark green = done", LIGHT_GREEN, {"dark-green": "complete", "light-green": "green"}),
        ("Green = on track, dark green = done", LIGHT_GREEN, {"dark-green": "complete", "light-green": "green"}),
        ("Green = on track, dark green = done", GREEN, {"green": ""}),
        ("Green = done", LIGHT_GREEN, {"dark-green": "", "light-green": ""}),
        ("Plan", LIGHT_GREEN, {"dark-green": "", "light-green": ""}),
        ("Plan", "10B85A", {"green": "green"}),
    ],
)
def test_shades_with_a_key_in_words_or_none(year, title, second, expected):
    fills = {"D2": LIGHT_GREEN, "D3": GREEN, "D4": second}
    file = workbooks.workbook(title, HEADINGS, AUDIT, TRAIN, fills=fills)
    assert answers_by_colour(read_actions(file, year)) == expected


@pytest.mark.parametrize(
    ("title", "second", "expected"),
    [
        ("Yellow = not started, orange = at risk", "Orange", {"yellow": "not_started", "orange": "amber"}),
        ("Plan", "Light green", {"amber": "amber", "light-green": ""}),
    ],
)
def test_typed_shades(year, title, second, expected):
    file = workbooks.workbook(title, HEADINGS, f"{AUDIT}|Yellow", f"{TRAIN}|{second}")
    assert answers_by_colour(read_actions(file, year)) == expected


def test_a_shaded_subheading_is_not_a_key(year):
    file = workbooks.workbook(HEADINGS, f"{AUDIT}|G", "Completed", f"{TRAIN}|Done", fills={"A3": GREEN})
    assert statuses(read_actions(file, year)) == ["green", "complete"]


def test_a_rule_about_a_cells_own_text_does_not_hide_its_fill(year):
    rule = '<conditionalFormatting sqref="D2:D9"><cfRule type="containsText" priority="1"/></conditionalFormatting>'
    file = workbooks.workbook(HEADINGS, AUDIT, fills={"D2": GREEN})
    assert statuses(read_actions(workbooks.insert_xml(file, rule, b"<pageMargins"), year)) == ["green"]


def test_the_lead_says_once_what_a_colour_means(send_board, year):
    lead = officers.signed_in(send_board.lead, role="Lead officer")
    page = preview_upload(lead, year, workbooks.workbook(HEADINGS, AUDIT, f"{TRAIN}|B", fills={"D2": BLUE}))
    assert page.text.count('<select name="colour-') == 1

    for _ in ("changed preview", "import"):
        page = lead.post(
            page.context["view"].action_url, {"colour-blue": "complete", "confirm": page.context["choices"]}
        )

    assert [update.status for update in SubmittedUpdate.objects.all()] == ["complete", "complete"]

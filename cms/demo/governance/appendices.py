"""Invented Word and PDF papers, so that the demo's agenda pack shows both."""

from governance.files.actions import store_file
from governance.meetings.actions import papers
from governance.models import AgendaItem, Person
from signpost.exports.formats import FORMATS
from signpost.exports.letterhead import Letterhead
from signpost.exports.outline import Outline, Paragraph, Table

INVENTED = "Invented for the demonstration"

TIMETABLE = Outline(
    "Delivery timetable",
    INVENTED,
    (
        Paragraph("The partnership will report progress to the board each term.", number="1.1"),
        Table(
            "First year",
            ("Term", "Milestone"),
            (("Autumn", "Agree the action plan"), ("Spring", "Survey families"), ("Summer", "Review the priorities")),
        ),
    ),
)
FUNDING = Outline(
    "Funding summary",
    INVENTED,
    (Table("Planned spending", ("Area", "Each year"), (("Training", "£120,000"), ("Short breaks", "£340,000"))),),
)
FEES = Outline("Proposed fees", INVENTED, (Paragraph("The provider proposes £410 for an overnight stay."),))


def attach(outline: Outline, extension: str, item: AgendaItem, clerk: Person) -> None:
    if FORMATS[extension].is_available():
        data = FORMATS[extension].render(outline, Letterhead(""))
        file = store_file(name=f"{outline.title}.{extension}", data=data, by=clerk)
        papers.attach_paper(agenda_item=item, title=outline.title, file=file, by=clerk)

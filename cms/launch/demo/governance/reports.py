"""The demo's briefing note and highlight report. The narrative is model-written; the facts come from the other demo data."""

from datetime import date

from cms.launch.demo.governance import meetings
from cms.launch.demo.governance.steps import BOARD, COMMAND, SCRUTINY, get_body, get_person
from governance.meetings.actions import papers
from governance.models import AgendaItem, BoardReport, Document, Indicator
from governance.reports import briefing_note, selectors
from governance.reports.actions import attach_outline, edit_paragraph, save_report

NOTE_DATE = date(2025, 3, 13)
AUTHOR = {
    "author_name": "Leo Hartnell",
    "author_post": "Head of SEND (Strategy) and Specialist Services",
    "author_organisation": "Coventry City Council (demonstration)",
    "author_contact": "send.strategy@example.org",
}
INQUIRY_URL = "https://committees.parliament.uk/work/8684/solving-the-send-crisis/publications/"
NARRATIVE = {
    "purpose": (
        "This note explains how the partnership is co-producing a new local area SEND and alternative provision (AP) "
        "strategy, at a time when more children need support and their needs are more complex.\n"
        "The strategy will be written with children, young people, families and partners. It will cover expected "
        "national reform, the workforce, specialist places, joint commissioning and preparing for adulthood, and it "
        "must be affordable."
    ),
    "recommendations": (
        "Comment on this note and ask any questions.\nMake any recommendations to the relevant Cabinet Member."
    ),
    "national_context": (
        "The statutory SEND system dates from 2014. A parliamentary committee found in 2019 that it was not fit for "
        "purpose. The government consulted on reform from March 2022 and published an improvement plan in March 2023.\n"
        f"The Education Committee opened [a further inquiry]({INQUIRY_URL}) "
        "in December 2024, so reform is some way off. Meanwhile demand "
        "rises every year, above all for education, health and care (EHC) plans. Budgets and places have not kept up."
    ),
    "local_context": (
        "The SEND and AP Partnership Board monitors demand across the city. Partners have responded with a shared "
        "speech and language offer, developed with Speech and Language UK, and training for teachers and teaching "
        "assistants. Mainstream schools are opening enhanced resource centres, with outreach from special schools."
    ),
    "progress": (
        "Much of this year’s effort has gone into the workforce strategy, which helps mainstream schools meet a wider "
        "range of needs. Schools and early years settings have welcomed it."
    ),
    "health_inequalities": (
        "These recommendations do not themselves affect health inequalities. The strategy and its action plan aim to "
        "improve life outcomes for every child and young person with additional needs."
    ),
}
# A second sentence for two of the generated paragraphs.
ADDITIONS = {
    "Needs assessment": "It was co-led by public health and uses the 2021 census.",
    "Self-evaluation": "This was co-produced with children and families, and follows the framework for the coming local area inspection.",
}


def load(today: date) -> None:
    """Run after the boards, indicators and plan have been loaded."""
    note = BoardReport(
        kind=BoardReport.Kind.BRIEFING_NOTE,
        body=get_body(SCRUTINY),
        title="SEND and Alternative Provision Strategy Refresh",
        document=Document.objects.get(slug="strategy"),
        as_at=NOTE_DATE,
        **AUTHOR,
        indicator_ids=_ids("ehc-plans", "ehc-requests"),
        **NARRATIVE,
    )
    default = selectors.new_report(BoardReport.Kind.HIGHLIGHT, today)
    highlight = BoardReport(
        kind=BoardReport.Kind.HIGHLIGHT,
        body=get_body(BOARD),
        title="Progress on the SEND reform plan",
        as_at=today,
        plan=default.plan,
        round=default.round,
        **AUTHOR,
        purpose="This report is invented for the demonstration.",
        recommendations="Note progress and agree what to do about any action that is off track.",
    )
    for report in (note, highlight):
        save_report(report=report, by=COMMAND)
    for paragraph in briefing_note.list_paragraphs(note, NOTE_DATE):
        if addition := ADDITIONS.get(paragraph.label):
            text = paragraph.text.replace(". ", f". {addition} ", 1)
            edit_paragraph(report=note, paragraph=paragraph, text=text, by=COMMAND)
    _send_to_board(note)


def _send_to_board(note: BoardReport) -> None:
    """Make the note a public paper, so that making one of its indicators private asks the clerk about it."""
    clerk = get_person("clerk")
    item = AgendaItem.objects.get(meeting__body=get_body(BOARD), title=meetings.FORUM_UPDATE)
    outline = briefing_note.build(note, NOTE_DATE)
    attach_outline(outline=outline, title=f"Briefing note: {note.title}", agenda_item=item, by=clerk)
    papers.publish_papers(meeting=item.meeting, by=clerk)


def _ids(*slugs: str) -> list[int]:
    return list(Indicator.objects.filter(slug__in=slugs).values_list("pk", flat=True))

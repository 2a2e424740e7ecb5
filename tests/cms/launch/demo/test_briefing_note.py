"""The demo's briefing note gives the facts of the council's note of 13 March 2025."""

from io import StringIO

from django.core.management import call_command
from docx import Document as WordFile

from governance.models import BoardReport, Document, Edition
from governance.models.decisions.decision import NOT_STATED
from governance.reports import briefing_note
from signpost.exports.outline import as_text

FACTS = (
    "Thursday 13 March 2025",
    "Education and Children’s Services Scrutiny Board (2)",
    "Joint Strategic Needs Assessment 2024.",
    "It is reviewed every two years.",
    "approved by the SEND and AP Partnership Board in June 2024, then by the Health and Wellbeing Board.",
    "It is reviewed every year.",
    "academic year 2024/25 has six priorities",
    "School readiness",
    "Workforce strategy",
    "Extending inclusive mainstream environments",
    "Sufficiency of local high quality publicly funded specialist placements",
    "Extending the Local Offer",
    "Expanding transition pathways into adulthood",
    "lifting the cloud of limitation”.",
    "This was due to end on 31 December 2022. It applies until a new version is approved. Its review is late.",
    "is overseeing work on its replacement",
    "The plan has 6 actions, all of which are on track.",
    "Provide enough specialist places close to home",
    "Parent carer forum",
    "3,062 for Coventry in 2023/24",
    "held on 11 March 2025",
    "due to be ready by the end of June 2025",
)
# A note gives these when the action plan is its subject.
PLAN_FACTS = (
    "identified by young people and families",
    "early identification and intervention",
    "skilled and confident workforce",
    "range of inclusive mainstream school provision",
    "sufficiency of local publicly funded specialist provision",
    "places to go and things to do",
    "meaningful employment",
)


def test_the_facts_come_from_the_data_and_not_the_narrative(demonstration, tmp_path):
    call_command("briefing_note", output=tmp_path / "note.docx", stdout=StringIO())

    text = "".join(WordFile(tmp_path / "note.docx").element.xpath("//w:t/text()"))
    narrative = str(list(BoardReport.objects.values()))
    assert [fact for fact in FACTS if fact not in text or fact in narrative] == []
    interim = Edition.objects.get(title__startswith="Interim")
    assert [each for each in (NOT_STATED, "3,477", interim.title) if each in text] == []

    note = BoardReport.objects.filter(kind=BoardReport.Kind.BRIEFING_NOTE).first()
    note.document = Document.objects.get(slug="action-plan")
    on_the_plan = as_text(briefing_note.build(note, note.as_at))
    assert [fact for fact in PLAN_FACTS if fact not in on_the_plan or fact in narrative] == []

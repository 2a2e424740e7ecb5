"""The demo's briefing note gives the facts of the council's note of 13 March 2025."""

from io import StringIO

import pytest
from django.core.management import call_command
from docx import Document as WordFile

from governance.models import BoardReport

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
    "identified by young people and families",
    "early identification and intervention",
    "skilled and confident workforce",
    "range of inclusive mainstream school provision",
    "sufficiency of local publicly funded specialist provision",
    "places to go and things to do",
    "meaningful employment",
    "lifting the cloud of limitation”. It is under review",
    "This was due to end on 31 December 2022.",
    "3,062 for Coventry in 2023/24",
    "held on 11 March 2025",
    "due by the end of June 2025",
)


@pytest.mark.slow
def test_the_facts_come_from_the_data_and_not_the_narrative(demonstration, tmp_path):
    call_command("briefing_note", output=tmp_path / "note.docx", stdout=StringIO())

    text = "".join(WordFile(tmp_path / "note.docx").element.xpath("//w:t/text()"))
    narrative = str(list(BoardReport.objects.values()))
    assert [fact for fact in FACTS if fact not in text or fact in narrative] == []
    assert [
        each for each in ("not stated", "not recorded", "3,477", "new strategy was approved", "Draft:") if each in text
    ] == []

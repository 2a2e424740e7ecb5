"""Text for the demo's governed documents: quotations from the public paper of 13 March 2025, and invented
documents with their appendices.
"""

from dataclasses import dataclass, field
from typing import Any

import yaml

from cms.launch.demo.governance.steps import INVENTED
from signpost.exports.outline import Heading, Outline, Paragraph, Table
from signpost.resources import package_path

JSNA_EXCERPT = (
    "Coventry SEND & AP Joint Strategic Needs Assessment 2024 (JSNA) was co-led by public health. The JSNA underpins the "
    "evidence base for commissioning across the partnership. It also informs the partnership self-evaluation framework "
    "(SEF) and supporting action plan. The refreshed JSNA took into account the 2021 census data. It is agreed that the "
    "JSNA will continue to be refreshed at two yearly intervals (paragraph 4.2)."
)
SEF_EXCERPT = (
    "Coventry’s Local Area revised SEND and AP Self Evaluation Framework (SEF) was co-produced with all partners, "
    "including children and families. The SEF is reviewed annually in readiness for the next academic year (paragraph 4.3)."
)
SEF_APPROVAL = (
    "It was approved by the SEND and AP Partnership Board at its meeting in June 2024 and subsequently the Health and "
    "Well-being Board (paragraph 4.3)."
)
SCRUTINY_RECOMMENDATION = (
    "1) Consider the information provided to comment and/or raise questions. "
    "2) Identify any recommendations for the appropriate Cabinet Member."
)
PLAN_EXCERPT = """The six key thematic priorities drawn from the SEF, inform the joint local area SEND and AP action plan for the academic year 2024/25 (paragraph 4.5):

Priority 1. School readiness - focus on child development in the pre-school years
Priority 2. Workforce strategy
Priority 3. Extending inclusive mainstream environments
Priority 4. Sufficiency of local high quality publicly funded specialist placements
Priority 5. Extending the Local Offer – promoting inclusive communities
Priority 6. Expanding transition pathways into adulthood – focus supported internships"""


@dataclass(frozen=True, slots=True)
class Text:
    """A governed page's summary, and its body and cover as StreamField data."""

    summary: str
    body: list[dict[str, Any]]
    cover: list[dict[str, Any]] = field(default_factory=list)

    @property
    def priorities(self) -> list[dict[str, str]]:
        return next(block["value"] for block in self.body if block["type"] == "priorities")


def read_text(name: str) -> Text:
    path = package_path("cms.launch.demo", "data") / f"{name}.yaml"
    return Text(**yaml.safe_load(path.read_text(encoding="utf-8")))


# Papers that are attached as Word and PDF files, so that the agenda pack shows both.
TIMETABLE = Outline(
    "Delivery timetable",
    INVENTED,
    (
        Paragraph("The partnership will report progress to the board each term.", number="1.1"),
        Paragraph("Families helped to set this timetable: ☒ Yes ☐ No", number="1.2"),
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

EQUALITY_ASSESSMENT = Outline(
    "Equality impact assessment",
    "An invented example for the draft SEND and AP Strategy",
    (
        Heading("Who is affected"),
        Paragraph("Children and young people aged 0 to 25 with SEND, and their parents and carers."),
        Heading("Likely impact"),
        Paragraph("Earlier help should mean that fewer children miss school.", "Disability"),
        Paragraph("Autistic girls may be identified later, and so gain less from shorter waits.", "Sex"),
        Paragraph("Families who speak little English may not hear about new support.", "Race"),
        Heading("What we will do"),
        Paragraph("We will report waiting times by sex and ethnic group, and offer interpreters at drop-ins."),
    ),
)

"""Text for the demo's governed documents: quotations from the public paper of 13 March 2025, and invented
documents with their appendices.
"""

from dataclasses import dataclass
from typing import Any

import yaml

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
    """A governed page's summary, and its body as StreamField data."""

    summary: str
    body: list[dict[str, Any]]

    @property
    def priorities(self) -> list[dict[str, str]]:
        return next(block["value"] for block in self.body if block["type"] == "priorities")


def read_interim_strategy() -> Text:
    path = package_path("cms.demo", "data") / "interim_strategy.yaml"
    return Text(**yaml.safe_load(path.read_text(encoding="utf-8")))


def _heading(text: str) -> dict[str, Any]:
    return {"type": "heading", "value": text}


def _paragraph(html: str) -> dict[str, Any]:
    return {"type": "paragraph", "value": html}


def _priorities(*priorities: tuple[str, str]) -> dict[str, Any]:
    return {
        "type": "priorities",
        "value": [{"title": title, "text": text} for title, text in priorities],
    }


ACTION_PLAN = Text(
    summary="What the partnership will do this school year, priority by priority, and how we will measure progress.",
    body=[
        _heading("What this plan is"),
        _paragraph(
            "<p>This plan says what the council, the NHS, schools and voluntary groups will do this school year for "
            "children and young people with special educational needs or disabilities (SEND), and for those who learn "
            "outside a mainstream school (alternative provision).</p><p>It keeps the six priorities of 2024/25. Each now "
            "says what will be different for families by next July.</p>"
        ),
        _heading("How we will check"),
        _paragraph(
            "<p>The SEND and AP Partnership Board looks at progress every term. The Scrutiny Board looks at it once a year. "
            "Young people and parent carers sit on the Board.</p>"
        ),
    ],
)

DRAFT_STRATEGY = Text(
    summary="The draft of a new strategy for children and young people with SEND, written with families. Not in force.",
    body=[
        _heading("Why a new strategy"),
        _paragraph(
            "<p>More children need help than five years ago, and their needs are more complex. The last full strategy was "
            "for 2019 to 2022. This draft builds on the needs assessment of 2024, on the self-evaluation, and on what "
            "children, young people and families said in the workshop of 11 March 2025 and after it.</p>"
        ),
        _heading("What families told us"),
        _paragraph(
            "<ul><li>Tell us early, and in words we understand.</li><li>Do not make us say the same thing five times.</li>"
            "<li>Help before a diagnosis, not only after.</li><li>There is too little to do after 16.</li></ul>"
        ),
        _heading("What we want to change"),
        _priorities(
            (
                "Help before children start school",
                "Needs are seen and met before school, and families know who to ask.",
            ),
            (
                "Staff who understand your child",
                "Everyone who works with children knows the basics, and who to ask for more.",
            ),
            (
                "Local schools that include everyone",
                "Schools adapt first. A child moves only when that is best for the child.",
            ),
            ("Specialist places close to home", "Special school places in the city, paid for in a way that lasts."),
            ("More places to go and things to do", "Clubs, pools, cinemas and parks where everyone can take part."),
            ("A good start to adult life", "Work, friends, a home and health: planned from Year 9 on."),
        ),
        _heading("Money"),
        _paragraph(
            "<p>The strategy is to be carried out within the money that the council, the NHS and schools agree for it. "
            "Each year’s action plan says what it costs.</p>"
        ),
        _heading("Health inequalities"),
        _paragraph(
            "<p>The strategy aims to have a direct and good effect on the lives of all children and young people with "
            "additional needs.</p>"
        ),
    ],
)


# Papers that are attached as Word and PDF files, so that the agenda pack shows both.
TIMETABLE = Outline(
    "Delivery timetable",
    "Invented for the demonstration",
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
    "Invented for the demonstration",
    (Table("Planned spending", ("Area", "Each year"), (("Training", "£120,000"), ("Short breaks", "£340,000"))),),
)
FEES = Outline(
    "Proposed fees", "Invented for the demonstration", (Paragraph("The provider proposes £410 for an overnight stay."),)
)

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

"""Demo findings, judgements and national documents, linked to each year's priorities.

The first finding and the national documents come from the briefing note of 13 March 2025 (paragraphs 3.1, 4.2 and 4.5).
The other findings, the judgements and the choice of evidence for each priority are invented.
"""

from django.utils import timezone

from cms.launch.demo.governance.steps import COMMAND, get_person
from governance.documents.actions import editions
from governance.documents.renaming import suggest_details
from governance.evidence import actions
from governance.models import Edition, Indicator, InspectionCriterion, Judgement, NationalDocument, Priority

Rating = Judgement.Rating

# Finding, the slugs of its indicators, and the priorities that cite it.
INVENTED_FINDINGS = (
    ("More children start school needing help with speech and language", (), (1,)),
    ("Demand for EHC plans is growing faster than the child population", ("ehc-plans", "ehc-requests"), (2, 3, 4)),
    ("Specialist places are not keeping up with demand", ("specialist-places",), (4,)),
    ("Young people with SEND want more to do locally and more routes into work", (), (5, 6)),
)
# Criterion number, rating, reasons, and the priorities that cite it.
JUDGEMENTS = (
    (1, Rating.DEVELOPING, "Most needs are found before school, but waits for assessment are too long.", (1,)),
    (2, Rating.DEVELOPING, "Most parents feel heard at reviews, but fewer young people do.", ()),
    (3, Rating.IMPROVE, "Support in mainstream schools varies too much from one school to another.", (3,)),
    (4, Rating.STRENGTH, "Most supported interns move into paid work.", (6,)),
    (5, Rating.DEVELOPING, "There are good clubs, but too few at weekends and in the holidays.", (5,)),
    (6, Rating.STRENGTH, "The council and the NHS share one set of ambitions, and report on them in public.", ()),
    (7, Rating.STRENGTH, "The parent carer forum helps to design and review services.", ()),
    (8, Rating.DEVELOPING, "The needs assessment is up to date, but health and education data are not joined up.", ()),
    (9, Rating.IMPROVE, "Too many children travel out of the city for a specialist place.", (4,)),
    (10, Rating.DEVELOPING, "We audit EHC plans each term, but are slow to act on what we find.", ()),
    (11, Rating.DEVELOPING, "Joint training has started, but has not reached every school.", (2,)),
)
# The judgements that differ in the next edition's draft.
NEW_JUDGEMENTS = (
    (3, Rating.DEVELOPING, "Schools now share one standard for support, but some do not yet meet it."),
    (11, Rating.STRENGTH, "Joint training has reached every school."),
)


def load() -> None:
    """Run after the indicators and plans have been loaded."""
    jsna, sef = (Edition.objects.get(document__slug=slug, slug="2024") for slug in ("jsna", "sef"))
    census = actions.save_finding(
        edition=jsna,
        title="Population growth and ethnicity have changed significantly, particularly among children",
        detail="The assessment takes account of the 2021 census.",
        by=COMMAND,
    )
    cited: list[tuple[actions.Evidence, tuple[int, ...]]] = [(census, (4,))]
    numbers: tuple[int, ...]
    for title, slugs, numbers in INVENTED_FINDINGS:
        indicators = Indicator.objects.filter(slug__in=slugs)
        finding = actions.save_finding(edition=jsna, title=title, indicators=indicators, is_invented=True, by=COMMAND)
        cited.append((finding, numbers))
    for number, rating, reasons, numbers in JUDGEMENTS:
        criterion = InspectionCriterion.objects.get(number=number, is_removed=False)
        judgement = actions.save_judgement(
            edition=sef, criterion=criterion, rating=rating, reasons=reasons, is_invented=True, by=COMMAND
        )
        cited.append((judgement, numbers))
    review, improvement_plan = _add_national_documents()
    cited += [(review, (3,)), (improvement_plan, (2, 3, 6))]
    for priority in Priority.objects.filter(is_removed=False):
        evidence = [item for item, numbers in cited if priority.number in numbers]
        actions.set_citations(priority=priority, evidence=evidence, by=COMMAND)
    _draft_next_sef(sef)


def _draft_next_sef(last: Edition) -> None:
    period = suggest_details(last, timezone.localdate())["period"]
    draft = editions.begin_edition(
        document=last.document,
        title=f"SEND self-evaluation {period}",
        period=period,
        copy_current=True,
        provenance=Edition.Provenance.INVENTED,
        by=get_person("lead"),
    )
    for number, rating, reasons in NEW_JUDGEMENTS:
        criterion = InspectionCriterion.objects.get(number=number, is_removed=False)
        actions.save_judgement(edition=draft, criterion=criterion, rating=rating, reasons=reasons, by=COMMAND)


def _add_national_documents() -> tuple[NationalDocument, NationalDocument]:
    improvement_plan = actions.save_national_document(
        title="SEND and alternative provision improvement plan",
        publisher="HM Government",
        published_year=2023,
        source_url="https://www.gov.uk/government/publications/send-and-alternative-provision-improvement-plan",
        by=COMMAND,
    )
    review = actions.save_national_document(
        title="SEND Review: right support, right place, right time",
        publisher="HM Government",
        published_year=2022,
        source_url="https://www.gov.uk/government/consultations/send-review-right-support-right-place-right-time",
        superseded_by=improvement_plan,
        by=COMMAND,
    )
    return review, improvement_plan

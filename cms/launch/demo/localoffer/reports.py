"""Invented comments, unmet needs, review and annual report for the last academic year.

Days in the data file are counted from 1 September of that year.
"""

import json
from datetime import date, timedelta
from typing import Any

from cms.launch.demo.governance.steps import BOARD, COMMAND, get_body
from cms.launch.demo.localoffer import feedback, usage
from cms.models import User
from governance.documents.actions import editions
from governance.models import Document
from localoffer.models import CommentState, Consultation, ConsultedGroup, OfferReview
from localoffer.reports import actions as report_actions
from search.unmet_needs.actions import months_before
from signpost.dates import AcademicYear
from signpost.resources import package_path

FILE = package_path("cms.launch.demo", "data/last_year.json")


def load(day: date) -> None:
    """Run after the guides, boards and accounts have been loaded."""
    year = AcademicYear.containing(day).before
    data = json.loads(FILE.read_text())
    for row in data["comments"]:
        days = {name: year.first + timedelta(days=row[name]) for name in feedback.DAYS if name in row}
        state = CommentState.NOT_PUBLISHED if "ground" in row else CommentState.ANSWERED
        feedback.add_comment(row | days | {"state": state})
    for row in data["unmet_needs"]:
        usage.add_unmet_need(row, months_before(year.first, -row["month"]))
    _create_reviews(data, year)
    editions.create_document(
        title="Local Offer annual report",
        slug="local-offer-report",
        kind=Document.Kind.LOCAL_OFFER_REPORT,
        overseen_by=get_body(BOARD),
        summary="What families said about the Local Offer in a school year, and what came of it.",
        review_months=12,
        by=COMMAND,
    )
    editor = User.objects.get(email="editor@example.org")
    report_actions.create_report_draft(report_actions.freeze_report(year, by=editor), by=editor)


def _create_reviews(data: dict[str, Any], year: AcademicYear) -> None:
    reviewed_on = year.last - timedelta(days=50)
    next_on = reviewed_on + timedelta(days=365)
    review = OfferReview(begins=year.begins, reviewed_on=reviewed_on, next_on=next_on, **data["review"])
    groups = {group.code: group for group in ConsultedGroup.objects.all()}
    for code, days, how, said in data["asked"]:
        asked_on = year.first + timedelta(days=days)
        review.consultations.add(Consultation(group=groups[code], asked_on=asked_on, how=how, said=said))
    review.save()
    OfferReview.objects.create(begins=year.begins + 1, how_families_took_part="Two evenings so far.")

"""Invented comments, responses and print requests, and last year's review and annual report.

They are backdated, so they are saved directly instead of through the actions.
"""

import json
import secrets
from datetime import date, timedelta
from typing import Any

from django.utils import timezone

from cms.launch.demo.dates import resolve_text
from cms.launch.demo.governance.steps import BOARD, COMMAND, get_body
from cms.launch.demo.localoffer import usage
from cms.models import User
from governance.documents.actions import editions
from governance.models import Document
from localoffer.feedback.subjects import get_subject
from localoffer.models import (
    Comment,
    CommentState,
    Consultation,
    ConsultedGroup,
    OfferReview,
    OfferSettings,
    PaperRequest,
    Term,
)
from localoffer.reports import actions as report_actions
from search.unmet_needs.actions import months_before
from signpost.dates import AcademicYear
from signpost.resources import package_path

LAST_YEAR_FILE = package_path("cms.launch.demo", "data/last_year.json")
COMMENTS_FILE = package_path("cms.launch.demo", "data/comments.json")
DAYS = ("received_on", "answered_on", "act_by", "changed_on")


def load(day: date) -> None:
    """Set the comments' owner and add the comments."""
    rules = OfferSettings.load()
    rules.comments_owner = User.objects.get(email="editor@example.org")
    rules.safeguarding_email = "safeguarding@example.org"
    rules.escalation_email = "head-of-service@example.org"
    rules.save()
    for row in json.loads(resolve_text(COMMENTS_FILE.read_text(), day)):
        days = {name: date.fromisoformat(row[name]) for name in DAYS if name in row}
        add_comment(row | days)


def add_comment(values: dict[str, Any]) -> None:
    rules = OfferSettings.load()
    about = get_subject(**values.pop("about"))
    Comment.objects.create(
        **values,
        token=f"c{secrets.token_hex(24)}",
        service=about.service,
        guide=about.guide,
        about_name=about.name,
        due_on=values["received_on"] + timedelta(days=rules.days_to_answer),
        flagged_at=timezone.now() if "flag_reason" in values else None,
        owner=rules.comments_owner,
        decided_by=rules.comments_owner_id if "answered_on" in values else None,
    )


def load_print_requests(day: date) -> None:
    autism = Term.objects.get(vocabulary__code="need", code="autism")
    PaperRequest.objects.create(
        received_on=day - timedelta(days=2),
        way=PaperRequest.Way.PHONE,
        words="Clubs for a boy of 9 who is autistic, in large print.",
        need=autism,
        age=9,
        large_print=True,
        send_to="Invented Person, 1 Example Street",
    )
    PaperRequest.objects.create(
        received_on=day - timedelta(days=20),
        way=PaperRequest.Way.LIBRARY,
        words="Everything for children under 5, to lay out in the library.",
        age=4,
        sent_on=day - timedelta(days=18),
        send_to="Invented Library, 2 Example Street",
    )


def load_last_year(day: date) -> None:
    """Run after the guides, boards and accounts have been loaded. Days in the data file count from 1 September."""
    year = AcademicYear.containing(day).before
    data = json.loads(LAST_YEAR_FILE.read_text())
    for row in data["comments"]:
        days = {name: year.first + timedelta(days=row[name]) for name in DAYS if name in row}
        state = CommentState.NOT_PUBLISHED if "ground" in row else CommentState.ANSWERED
        add_comment(row | days | {"state": state})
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

"""Publish and correct annual reports, and create drafts for board approval.

Publishing freezes a report: later changes to the underlying records do not affect it.
"""

from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from wagtail.log_actions import log
from wagtail.models import Page

from localoffer.exceptions import ActionError
from localoffer.lib.personal_data import find_personal_data
from localoffer.lib.stored_reports import serialize_report
from localoffer.models import AnnualReport, OfferReview
from localoffer.reports.annual_report import build_annual_report
from localoffer.reports.governance_port import get_boards
from localoffer.reports.short_breaks import ShortBreaks, build_statement_paper, get_short_breaks
from signpost import settable_clock
from signpost.dates import AcademicYear, format_date
from signpost.errors import ErrorDetail

# Values of governance's `Document.Kind`.
REPORT = "local_offer_report"
STATEMENT = "short_breaks"


def validate_freeze(year: AcademicYear) -> list[str]:
    """Return the errors that prevent publishing the report for `year`."""
    errors: list[str] = []
    if AnnualReport.objects.filter(begins=year.begins).exists():
        return [ErrorDetail(f"The report for {year} has already been published.", code="already_published")]
    if settable_clock.today() <= year.last:
        errors.append(
            ErrorDetail(
                f"The school year {year} ends on {format_date(year.last)}. You can publish its report after that date.",
                code="year_not_ended",
            )
        )
    review = OfferReview.objects.filter(begins=year.begins).first()
    if review is None or review.reviewed_on is None:
        errors.append(
            ErrorDetail("Complete the Local Offer review first, including the review date.", code="review_required")
        )
    return errors


@transaction.atomic
def freeze_report(year: AcademicYear, *, by: AbstractBaseUser) -> AnnualReport:
    """Save and publish a snapshot of the year's report. Raises ActionError."""
    if errors := validate_freeze(year):
        raise ActionError.from_errors(errors)
    return _freeze(year, by=by)


def _freeze(year: AcademicYear, *, by: AbstractBaseUser, **correction: Any) -> AnnualReport:
    today = settable_clock.today()
    report = AnnualReport.objects.create(
        begins=year.begins,
        **correction,
        values=serialize_report(build_annual_report(year, today=today)),
        frozen_on=today,
        frozen_by=by.pk,
    )
    log(instance=report, action="localoffer.report.freeze", user=by)
    return report


def validate_correction(report: AnnualReport, *, wrong: str | None = None) -> list[str]:
    """Return the errors that prevent correcting `report`. The reason, `wrong`, is validated if it is given."""
    if report.after:
        return [
            ErrorDetail(
                "Someone else has published a corrected version. Read it before you make another correction.",
                code="already_corrected",
            )
        ]
    if wrong is not None and not wrong.strip():
        return [ErrorDetail("Enter the reason for the correction. It will be published.", code="reason_required")]
    return [
        ErrorDetail(f"Remove {sign} from the reason for the correction.", code="personal_data")
        for sign in find_personal_data(wrong or "")
    ]


@transaction.atomic
def correct_report(report: AnnualReport, *, wrong: str, by: AbstractBaseUser, withholds: bool = False) -> AnnualReport:
    """Publish a new version of the report from the current records. Raises ActionError.

    The old version keeps its URL and shows a notice. If `withholds` is true, it shows only the notice.
    """
    locked = AnnualReport.objects.select_for_update(of=("self",)).get(pk=report.pk)
    if errors := validate_correction(locked, wrong=wrong):
        raise ActionError.from_errors(errors)
    return _freeze(locked.year, by=by, version=locked.version + 1, corrects=wrong.strip(), withholds=withholds)


def validate_report_draft(report: AnnualReport) -> list[str]:
    """Return the errors that prevent creating a draft of `report` for approval."""
    return (
        [ErrorDetail("A draft for approval has already been created.", code="draft_exists")] if report.page_id else []
    )


@transaction.atomic
def create_report_draft(report: AnnualReport, *, by: AbstractBaseUser) -> Page:
    """Create a draft edition of the report for board approval. Raises ActionError."""
    locked = AnnualReport.objects.select_for_update(of=("self",)).get(pk=report.pk)
    if errors := validate_report_draft(locked):
        raise ActionError.from_errors(errors)
    period = str(locked.year) if locked.version == 1 else f"{locked.year}, version {locked.version}"
    follows = locked.before.page if locked.before else None
    locked.page = get_boards().place(REPORT, period, locked.paper, by, follows=follows)
    locked.save(update_fields=["page"])
    log(instance=locked, action="localoffer.report.place", user=by)
    return locked.page


def validate_statement_draft(breaks: ShortBreaks) -> list[str]:
    """Return the errors that prevent creating a draft of the short breaks statement for approval."""
    if breaks.statement.is_written():
        return []
    return [
        ErrorDetail(
            "Complete the statement first: eligibility, how to apply, how the services meet carers’ "
            "needs, and the review date.",
            code="statement_incomplete",
        )
    ]


@transaction.atomic
def create_statement_draft(*, by: AbstractBaseUser) -> Page:
    """Create a draft edition of the short breaks statement for board approval. Raises ActionError.

    There is one draft for each review month, which is brought up to date until it has been submitted.
    """
    breaks = get_short_breaks()
    if errors := validate_statement_draft(breaks):
        raise ActionError.from_errors(errors)
    period = f"{breaks.statement.reviewed_on:%B %Y}"
    breaks.statement.page = get_boards().place(STATEMENT, period, build_statement_paper(breaks), by)
    breaks.statement.save()
    log(instance=breaks.statement, action="localoffer.report.place", user=by)
    return breaks.statement.page

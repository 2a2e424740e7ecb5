"""Freezing a report: from then on it says what it said on that day, whatever becomes of the records."""

from typing import Any

from django.contrib.auth.base_user import AbstractBaseUser
from django.db import transaction
from wagtail.log_actions import log

from localoffer.exceptions import ActionError
from localoffer.lib.outline import as_values
from localoffer.lib.personal_data import find_personal_data
from localoffer.models import AnnualReport, OfferReview
from localoffer.reports.annual_report import annual_report
from localoffer.reports.governance_port import NotPlacedError, boards
from localoffer.reports.short_breaks import ShortBreaks, short_breaks, statement_paper
from search.lib import dates
from search.lib.dates import AcademicYear
from signpost.errors import ErrorDetail

# As the boards' side knows them.
REPORT = "local_offer_report"
STATEMENT = "short_breaks"


def refusals_to_freeze(year: AcademicYear) -> list[str]:
    """Why the report of `year` cannot be frozen now."""
    reasons: list[str] = []
    if AnnualReport.objects.filter(begins=year.begins).exists():
        return [ErrorDetail(f"The report for {year} has already been published.", code="already_published")]
    if dates.today() <= year.last:
        reasons.append(
            ErrorDetail(
                f"The school year {year} ends on {year.last:%-d %B %Y}. You can publish its report after that date.",
                code="year_not_ended",
            )
        )
    review = OfferReview.objects.filter(begins=year.begins).first()
    if review is None or review.reviewed_on is None:
        reasons.append(
            ErrorDetail("Complete the Local Offer review first, including the review date.", code="review_required")
        )
    return reasons


@transaction.atomic
def freeze(year: AcademicYear, *, by: AbstractBaseUser) -> AnnualReport:
    """Keeps the report as the records make it now; the public can read it from then on. Raises ActionError."""
    if reasons := refusals_to_freeze(year):
        raise ActionError.from_errors(reasons)
    return _freeze(year, by=by)


def _freeze(year: AcademicYear, *, by: AbstractBaseUser, **correction: Any) -> AnnualReport:
    today = dates.today()
    report = AnnualReport.objects.create(
        begins=year.begins,
        **correction,
        values=as_values(annual_report(year, today=today)),
        frozen_on=today,
        frozen_by=by.pk,
    )
    log(instance=report, action="localoffer.report.freeze", user=by)
    return report


def refusals_to_correct(report: AnnualReport, *, wrong: str | None = None) -> list[str]:
    """Why no corrected version can take the place of this one; `wrong` is what was wrong in it, once that is written."""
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
def correct(report: AnnualReport, *, wrong: str, by: AbstractBaseUser, withholds: bool = False) -> AnnualReport:
    """Freezes the report of that year anew, as the records make it now; the old version stays at its address and says so,
    and says nothing else where this `withholds` it. Raises ActionError."""
    held = AnnualReport.objects.select_for_update(of=("self",)).get(pk=report.pk)
    if reasons := refusals_to_correct(held, wrong=wrong):
        raise ActionError.from_errors(reasons)
    return _freeze(held.year, by=by, version=held.version + 1, corrects=wrong.strip(), withholds=withholds)


def refusals_to_place(report: AnnualReport) -> list[str]:
    """Why boards cannot be given this report now."""
    return (
        [ErrorDetail("A draft for approval has already been created.", code="draft_exists")] if report.page_id else []
    )


@transaction.atomic
def place(report: AnnualReport, *, by: AbstractBaseUser) -> None:
    """Makes a draft of its text on which boards can decide. Raises ActionError."""
    held = AnnualReport.objects.select_for_update(of=("self",)).get(pk=report.pk)
    if reasons := refusals_to_place(held):
        raise ActionError.from_errors(reasons)
    try:
        period = str(held.year) if held.version == 1 else f"{held.year}, version {held.version}"
        follows = held.before.page if held.before else None
        held.page = boards().place(REPORT, period, held.paper, by, follows=follows)
    except NotPlacedError as error:
        raise ActionError(str(error), code="draft_not_created") from error
    held.save(update_fields=["page"])
    log(instance=held, action="localoffer.report.place", user=by)


def refusals_to_place_statement(held: ShortBreaks) -> list[str]:
    """Why boards cannot be given the short breaks statement now."""
    if held.statement.is_written():
        return []
    return [
        ErrorDetail(
            "Complete the statement first: eligibility, how to apply, how the services meet carers’ "
            "needs, and the review date.",
            code="statement_incomplete",
        )
    ]


@transaction.atomic
def place_statement(*, by: AbstractBaseUser) -> None:
    """Makes a draft of the short breaks statement as it stands, on which boards can decide: one for each month in
    which it was looked at. Raises ActionError."""
    held = short_breaks()
    if reasons := refusals_to_place_statement(held):
        raise ActionError.from_errors(reasons)
    try:
        period = f"{held.statement.reviewed_on:%B %Y}"
        held.statement.page = boards().place(STATEMENT, period, statement_paper(held), by)
    except NotPlacedError as error:
        raise ActionError(str(error), code="draft_not_created") from error
    held.statement.save()
    log(instance=held.statement, action="localoffer.report.place", user=by)

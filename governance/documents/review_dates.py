"""Review dates and end dates of editions in force."""

from calendar import monthrange
from dataclasses import dataclass
from datetime import date, timedelta

from django.utils import timezone

from governance.models import Edition
from governance.states import EditionState

# A review starts this long before its deadline.
REVIEW_LEAD_TIME = timedelta(days=91)


@dataclass(frozen=True, slots=True)
class Review:
    """An edition's entry in the review register on a given date."""

    edition: Edition
    on: date

    @property
    def is_overdue(self) -> bool:
        return self.edition.review_by is not None and self.edition.review_by < self.on

    @property
    def is_due(self) -> bool:
        """Whether the review should have started."""
        return self.edition.review_by is not None and self.edition.review_by - REVIEW_LEAD_TIME <= self.on

    @property
    def is_past_its_end(self) -> bool:
        return self.edition.is_past_its_end(self.on)

    @property
    def sentence(self) -> str:
        return self.edition.standing_on(self.on)


def register(on: date | None = None) -> list[Review]:
    """Return every edition in force, ordered by review date or else by end date. Those with neither come last."""
    on = on or timezone.localdate()
    in_force = Edition.objects.filter(state=EditionState.IN_FORCE).select_related("document__overseen_by")
    reviews = [Review(edition, on) for edition in in_force]
    return sorted(
        reviews,
        key=lambda review: (review.edition.review_by or review.edition.period_ends or date.max, review.edition.pk),
    )


def due(on: date | None = None) -> list[Review]:
    """Return the reviews that are due, or whose edition is past its end date."""
    return [review for review in register(on) if review.is_due or review.is_past_its_end]


def next_review(edition: Edition) -> date | None:
    """Return the review date from the document's review cycle, or None if there is no cycle or effective date."""
    months = edition.document.review_months
    if not months or edition.effective_on is None:
        return None
    return months_after(edition.effective_on, months)


def months_after(day: date, months: int) -> date:
    """Add months to a date, using the last day of the month if it is shorter."""
    ahead = day.month - 1 + months
    year, month = day.year + ahead // 12, ahead % 12 + 1
    return date(year, month, min(day.day, monthrange(year, month)[1]))

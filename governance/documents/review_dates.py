"""Review dates and end dates of editions in force."""

from dataclasses import dataclass
from datetime import date, timedelta

from django.utils import timezone

from governance.models import Edition
from governance.states import EditionState

# A review starts this long before its deadline.
REVIEW_LEAD_TIME = timedelta(days=91)
# The states of an edition that may yet replace the one in force.
UNDER_WAY = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE, EditionState.ADOPTED)


@dataclass(frozen=True, slots=True)
class Review:
    """The state of an edition's review on a given date."""

    edition: Edition
    on: date

    @property
    def is_overdue(self) -> bool:
        return self.edition.is_review_overdue(self.on)

    @property
    def is_due(self) -> bool:
        """Whether the review should have started."""
        return self.edition.review_due_on is not None and self.edition.review_due_on - REVIEW_LEAD_TIME <= self.on

    @property
    def is_past_its_end(self) -> bool:
        return self.edition.is_past_its_end(self.on)


def find_replacement(edition: Edition) -> Edition | None:
    """Return the document's next edition, if one is being drafted or is on its way to coming into force."""
    return edition.document.editions.filter(state__in=UNDER_WAY).exclude(pk=edition.pk).last()


def register(on: date | None = None) -> list[Review]:
    """Return every edition in force, ordered by review date or else by end date. Those with neither come last."""
    on = on or timezone.localdate()
    in_force = Edition.objects.filter(state=EditionState.IN_FORCE).select_related("document__overseen_by")
    reviews = [Review(edition, on) for edition in in_force]
    return sorted(
        reviews,
        key=lambda review: (review.edition.review_due_on or review.edition.period_ends or date.max, review.edition.pk),
    )

"""Give a review date to the starter guides that were published without one."""

from django.db import transaction

from cms.starter.review_dates import set_review_date
from localoffer.models import GuidePage


@transaction.atomic
def set_missing_review_dates() -> None:
    for guide in GuidePage.objects.live().filter(review_by=None):
        set_review_date(guide)

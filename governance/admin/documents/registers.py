"""The register of review dates."""

from django.db.models import Case, QuerySet, When

from governance.admin.registers.base import Register
from governance.documents import review_dates
from governance.models import Edition


def _editions_by_review_date() -> QuerySet[Edition]:
    ids = [review.edition.pk for review in review_dates.register()]
    position = Case(*(When(pk=pk, then=index) for index, pk in enumerate(ids)), default=0)
    return Edition.objects.filter(pk__in=ids).select_related("document__overseen_by").order_by(position)


REVIEW_DATES = Register(
    "reviews",
    "Review dates",
    "Strategies and plans in force, in order of review date.",
    Edition,
    {
        "title": "Document",
        "document.title": "Document",
        "standing": "Status",
        "document.overseen_by": "Overseen by",
        "effective_on": "In force from",
        "period": "Period",
        "review_due_on": "Review by",
        "under_review_since": "Under review since",
    },
    ("document__overseen_by",),
    _editions_by_review_date,
)

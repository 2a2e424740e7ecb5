"""Find which public governance pages have content, so that menus and tiles link only to those.

Every page asks, and every governance change writes to the ledger, so the usual answers do not read that table."""

from datetime import date

from django.utils import timezone

from governance.core.ledger import visibility
from governance.documents.approval_status import BEGUN
from governance.meetings.forward_plan import selectors as forward_plan
from governance.models import Body, Decision, Edition, Indicator, Meeting, PlanYear
from governance.models.decisions.decision import taken_in_private
from governance.scrutiny.selectors import list_actions
from signpost.caching.lookups import cache_until_changed


def has_content(section: str) -> bool:
    """Return whether the page with this URL name, such as "decisions", has anything to list."""
    return _check(section, timezone.localdate())


@cache_until_changed
def _check(section: str, today: date) -> bool:
    adopted = Edition.objects.filter(state__in=BEGUN).exclude(effective_on__gt=today)
    match section:
        case "bodies":
            return Body.objects.exists()
        case "decisions":
            decisions = Decision.records
            return decisions.published().exclude(taken_in_private()).exists() or decisions.open_in_part().exists()
        case "documents":
            return adopted.exists() or visibility.public_documents().exists()
        case "forward-plan":
            return forward_plan.is_in_use(today)
        case "indicators":
            return Indicator.objects.public().filter(readings__isnull=False).exists()
        case "meetings":
            return Meeting.objects.exists()
        case "plan":  # Its page is also the way to the indicators.
            return PlanYear.objects.filter(edition__in=adopted).exists() or has_content("indicators")
        case "scrutiny":
            return list_actions(public=True).exists()
    raise ValueError(f"Unknown section: {section}")

"""The tracker screen."""

from django.http import HttpRequest, HttpResponse

from governance.admin.base import read_only_view, render_admin
from governance.admin.tracker import presenters
from governance.plan import selectors as plan_selectors
from governance.redaction import permissions as redaction_permissions


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    year = plan_selectors.current_year()
    plan = plan_selectors.priorities_with_progress(year) if year else []
    return render_admin(
        request,
        "tracker/index",
        "Tracker",
        columns=presenters.get_columns(redaction_permissions.redactor_for(request.user).rights),
        year=year,
        priorities=[(progress, len(plan_selectors.overdue_actions([progress]))) for progress in plan],
    )

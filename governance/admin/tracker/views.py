"""The tracker screen."""

from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from governance.admin.base import read_only_view, render_admin
from governance.admin.tracker import presenters
from governance.plan import selectors as plan_selectors
from governance.redaction import permissions as redaction_permissions


@read_only_view
def index(request: HttpRequest) -> HttpResponse:
    years = plan_selectors.approved_years()
    main = plan_selectors.current_year(years=years)
    plans = {
        year: [
            (each, len(plan_selectors.overdue_actions([each])))
            for each in plan_selectors.priorities_with_progress(year)
        ]
        for year in years
        if year == main or year.ends_on >= timezone.localdate()
    }
    return render_admin(
        request,
        "tracker/index",
        "Tracker",
        columns=presenters.get_columns(redaction_permissions.redactor_for(request.user).rights),
        plans=plans,
    )

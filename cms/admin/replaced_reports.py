"""Lead from Wagtail's reports to the screens that do their jobs.

Wagtail's own views must not answer, because the workflow reports would show editors every approval round.
"""

from django.urls import path
from django.views.generic import RedirectView

from governance.overview.tracker.views import redirect_to_tracker

_redirect_to_guides = RedirectView.as_view(pattern_name="guides:index")

# `cms.urls` puts these before Wagtail's, and requires admin access.
urlpatterns = [
    path("workflow/", redirect_to_tracker),
    path("workflow/results/", redirect_to_tracker),
    path("workflow_tasks/", redirect_to_tracker),
    path("workflow_tasks/results/", redirect_to_tracker),
    path("aging-pages/", _redirect_to_guides),
    path("aging-pages/results/", _redirect_to_guides),
]

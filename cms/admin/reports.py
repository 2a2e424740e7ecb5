"""Replacements for Wagtail's reports."""

from django.contrib.contenttypes.models import ContentType
from django.db.models import QuerySet
from django.urls import path
from django.views.generic import RedirectView
from wagtail.admin.views.reports.audit_logging import LogEntriesView
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.models import ModelLogEntry, PageLogEntry
from wagtail.permissions import policy_registry

from governance.core.redaction.permissions import redactor_for
from governance.overview.tracker.views import redirect_to_tracker

_redirect_to_guides = RedirectView.as_view(pattern_name="guides:index")


class SiteHistoryView(LogEntriesView):
    """Leave out the entries that name a file or quote a comment that the user may not read."""

    def filter_queryset(self, queryset: QuerySet) -> QuerySet:
        if queryset.model is ModelLogEntry:
            for model in (get_document_model(), get_image_model()):
                hidden = policy_registry.get_by_type(model).get_hidden_ids(self.request.user)
                queryset = queryset.exclude(
                    content_type=ContentType.objects.get_for_model(model), object_id__in=[str(pk) for pk in hidden]
                )
        elif queryset.model is PageLogEntry:
            hidden = redactor_for(self.request.user).rights.pages
            queryset = queryset.exclude(page_id__in=hidden, action__startswith="wagtail.comments.")
        return super().filter_queryset(queryset)


# `cms.urls` puts these before Wagtail's, and requires admin access.
urlpatterns = [
    path("site-history/", SiteHistoryView.as_view()),
    path("site-history/results/", SiteHistoryView.as_view(results_only=True)),
    # Other screens do the jobs of these reports.
    path("workflow/", redirect_to_tracker),
    path("workflow/results/", redirect_to_tracker),
    path("workflow_tasks/", redirect_to_tracker),
    path("workflow_tasks/results/", redirect_to_tracker),
    path("aging-pages/", _redirect_to_guides),
    path("aging-pages/results/", _redirect_to_guides),
]

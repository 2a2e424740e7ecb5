"""Wagtail's Ageing pages report. Every row links to the page's editor, so it lists only what the user may edit."""

from django.db.models import QuerySet
from django.urls import path
from wagtail.admin.auth import require_admin_access
from wagtail.admin.views.reports.aging_pages import AgingPagesView


class AgeingPagesView(AgingPagesView):
    def get_queryset(self) -> QuerySet:
        editable = self.permission_policy.instances_user_has_permission_for(self.request.user, "change")
        # Only a strategy's own class knows its public address.
        return super().get_queryset().filter(pk__in=editable).specific()


# Included before Wagtail's patterns, to override the same URLs.
urlpatterns = [
    path(f"aging-pages/{ending}", require_admin_access(AgeingPagesView.as_view(results_only=bool(ending))))
    for ending in ("", "results/")
]

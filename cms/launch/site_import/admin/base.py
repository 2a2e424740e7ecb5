"""The permission check and breadcrumbs that the screens share."""

from typing import Any

from django.urls import reverse

from cms.models import SiteImport
from cms.starter.permissions import can_manage
from signpost.screens.action_view import ActionView, Crumb

TITLE = "Import old website"


class SiteImportView(ActionView):
    model = SiteImport
    header_icon = "upload"
    success_message = ""

    def user_has_permission(self, permission: str) -> bool:
        return can_manage(self.request.user)  # an import adds pages, guides and redirects all over the site


class ImportScreen(SiteImportView):
    """A screen about one import."""

    subject = "site_import"

    @property
    def site_import(self) -> SiteImport:
        site_import: SiteImport = self.object
        return site_import

    def get_url(self, screen: str, *args: int) -> str:
        return reverse(f"site_import:{screen}", args=[self.kwargs["pk"], *args])

    def get_crumbs(self) -> list[Crumb]:
        return [(TITLE, reverse("site_import:index")), (self.site_import.source, self.get_url("status"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(site_import=self.site_import, **kwargs)

"""Admin screens for venues, and for the listings at each."""

from typing import Any

from django.urls import URLPattern, reverse
from wagtail.admin.panels import FieldPanel, FieldRowPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn
from wagtail.admin.views import generic

from localoffer.listings.admin.form import PARTS, AccessLinksPanel
from localoffer.listings.admin.versions import RecordHistoryMixin
from localoffer.models import Location, ServiceAtLocation
from localoffer.privacy.admin import PrivacyWarningMixin
from localoffer.ui.usage import DeleteView, UsageEditView, UsageView
from localoffer.ui.views import ListViewSet
from signpost.screens.action_view import build_breadcrumbs


class LocationCreateView(PrivacyWarningMixin, generic.CreateView):
    """Create a venue."""


class LocationEditView(PrivacyWarningMixin, UsageEditView):
    """Edit a venue."""


class LocationViewSet(RecordHistoryMixin, ListViewSet):
    model = Location
    add_view_class = LocationCreateView
    edit_view_class = LocationEditView
    delete_view_class = DeleteView
    usage_view_class = UsageView
    icon = "site"
    menu_label = "Venues"
    list_display = ["__str__", "city", BooleanColumn("mask_exact_address", label="Confidential address")]
    search_fields = ["name", "address_1", "postal_code", "city"]
    edit_handler = ObjectList(
        [
            FieldPanel("name"),
            FieldPanel("location_type"),
            FieldPanel("mask_exact_address"),
            FieldPanel("address_1"),
            FieldRowPanel([FieldPanel("city"), FieldPanel("state_province"), FieldPanel("postal_code")]),
            FieldRowPanel([FieldPanel("latitude"), FieldPanel("longitude")]),
            FieldPanel("description"),
            FieldPanel("organization"),
            AccessLinksPanel(heading="Accessibility"),
        ],
    )


class ServiceAtLocationEditView(generic.EditView):
    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        listing = (str(self.object.service), self.get_success_url())
        return build_breadcrumbs(f"Only at {self.object.location}", ("Listings", reverse("service:index")), listing)

    def get_success_url(self) -> str:
        return reverse("service:edit", args=[self.object.service_id])


class ServiceAtLocationViewSet(RecordHistoryMixin, ListViewSet):
    """A listing's details at one of its venues. The listing's own form adds and removes venues, and links here."""

    model = ServiceAtLocation
    icon = "site"
    edit_view_class = ServiceAtLocationEditView
    edit_handler = ObjectList([FieldPanel("description"), *PARTS])

    def get_common_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        disabled_urls = dict.fromkeys(f"{action}_url_name" for action in ("index", "add", "delete", "usage"))
        return super().get_common_view_kwargs(**kwargs) | disabled_urls

    def get_urlpatterns(self) -> list[URLPattern]:
        return [pattern for pattern in super().get_urlpatterns() if pattern.name in ("edit", "history")]

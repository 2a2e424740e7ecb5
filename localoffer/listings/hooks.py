"""Register the screens for listings, organisations and venues, and a listing's public page."""

from django.urls import path
from django.views.generic import RedirectView
from wagtail import hooks

from localoffer.listings import views
from localoffer.listings.admin import choosers, home_tasks
from localoffer.listings.admin.bulk_actions import BULK_ACTIONS
from localoffer.listings.admin.organisations import OrganizationViewSet
from localoffer.listings.admin.venues import LocationViewSet, ServiceAtLocationViewSet
from localoffer.listings.admin.viewsets import ServiceViewSet
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features

site.local_offer_menu.add_viewset(ServiceViewSet(), order=20)
site.directory_data_menu.add_viewset(OrganizationViewSet(), order=10)
site.directory_data_menu.add_viewset(LocationViewSet(), order=20)
features.add_viewsets(ServiceAtLocationViewSet())
features.add_viewsets(
    choosers.OrganizationChooserViewSet("choose_organisation"),
    choosers.LocationChooserViewSet("choose_place"),
    choosers.ServiceChooserViewSet("choose_listing"),
)
features.add_tasks(SharedTasks(home_tasks.find_editor_tasks), order=140)
features.add_tasks(SharedTasks(home_tasks.find_moderator_tasks, shown_if=home_tasks.is_only_moderator), order=140)

for action in BULK_ACTIONS:
    hooks.register("register_bulk_action", action)


site.public_urls.add(
    path("services/<slug:slug>/", views.service, name="service"),
    # The listing page has print styles that expand its collapsed sections.
    path("services/<slug:slug>/print/", RedirectView.as_view(pattern_name="localoffer:service"), name="print-service"),
    path("services/<slug:slug>/calendar.ics", views.service_calendar, name="service-calendar"),
    path("services/<slug:slug>/thumbnail/", views.service_thumbnail, name="service-thumbnail"),
    path("services/<slug:slug>/similar.json", views.similar_listings_json, name="similar-json"),
)

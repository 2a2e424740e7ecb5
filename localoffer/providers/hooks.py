"""Register the providers' own pages, and the screens for moderating their changes and claims."""

from django.urls import path
from django.views.generic import RedirectView

from localoffer.providers import claim_views, review_views, views
from localoffer.providers.admin import queue
from localoffer.providers.admin.changes import ChangeRuleViewSet, ChangeViewSet
from localoffer.providers.admin.claims import ClaimViewSet
from localoffer.providers.admin.providers import ProviderViewSet
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features
from signpost.admin_menu import has_permission

site.local_offer_menu.add_viewset(ChangeViewSet("changes"), order=40)
site.local_offer_menu.add_viewset(ProviderViewSet("providers"), order=80)
site.directory_settings_menu.add_viewset(ChangeRuleViewSet("change_rules"), order=50)
features.add_viewsets(ClaimViewSet("claims"))
features.add_tasks(SharedTasks(queue.find_tasks, shown_if=has_permission("localoffer.change_patch")), order=40)


site.public_urls.add(
    path("confirm-listings/<str:token>/", review_views.still_right, name="confirm-listings"),
    path("confirm-listings/<str:token>/send/", review_views.send_answer, name="send-answer"),
    # Some review emails that were already sent have this link.
    path("still-right/<str:token>/", RedirectView.as_view(pattern_name="localoffer:confirm-listings", permanent=True)),
    path("providers/", views.landing_page, name="providers"),
    path("providers/sign-in/", views.request_link, name="provider-sign-in"),
    path("providers/sign-in/sent/", views.link_sent, name="provider-link-sent"),
    path("providers/sign-in/<str:token>/", views.sign_in, name="provider-link"),
    path("providers/sign-out/", views.sign_out, name="provider-sign-out"),
    path("providers/terms/", views.terms, name="provider-terms"),
    path("providers/new/", claim_views.propose, name="propose-listing"),
    path("providers/claim/sent/", claim_views.claim_sent, name="claim-sent"),
    path("providers/claim/<slug:slug>/", claim_views.claim, name="claim-listing"),
    path("providers/listings/<slug:slug>/", views.listing, name="provider-listing"),
    path("providers/listings/<slug:slug>/confirm/", views.still_right, name="provider-confirm"),
    path("providers/listings/<slug:slug>/dates/", views.cancel, name="provider-dates"),
    path("providers/listings/<slug:slug>/availability/", views.availability, name="provider-availability"),
    path("providers/listings/<slug:slug>/change/", views.change, name="provider-change"),
    path("providers/listings/<slug:slug>/change/check/", views.check, name="provider-check"),
    path("providers/listings/<slug:slug>/change/preview/", views.preview, name="provider-preview"),
    path("providers/listings/<slug:slug>/change/discard/", views.discard, name="provider-discard"),
    path("providers/listings/<slug:slug>/change/<slug:page>/", views.change_page, name="provider-change-page"),
    path("providers/listings/<slug:slug>/withdraw/<int:pk>/", views.withdraw_request, name="provider-withdraw"),
)

"""Register the list of guides, and their letters."""

from django.urls import path

from localoffer.guides import views
from localoffer.guides.admin import viewsets
from localoffer.guides.admin.viewsets import GuideListingViewSet
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features

site.local_offer_menu.add_viewset(GuideListingViewSet("guides"), order=30)
features.add_tasks(SharedTasks(viewsets.find_tasks), order=150)


site.public_urls.add(path("letters/<slug:slug>.docx", views.letter, name="letter"))

"""Register the hand-over screen."""

from django.urls import path

from governance.overview.handover.admin import HandoverView
from governance.ui import site

site.admin_urls.add(path("people/<int:pk>/hand-over/", HandoverView.as_view(), name="handover"))

"""The site's URLs plus Wagtail's write API, which the site does not mount."""

from django.urls import path
from wagtail.api.v3.urls import api

from cms.urls import *  # noqa: F403

urlpatterns = [path("api/v3/", api.urls), *urlpatterns]  # noqa: F405

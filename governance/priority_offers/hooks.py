"""Register the buttons that accept an offer."""

from django.urls import path
from wagtail import hooks

from governance.priority_offers import admin
from governance.ui import site

hooks.register("after_edit_page", admin.add_to_draft)
site.admin_urls.add(path("plans/<int:pk>/add-priorities/", admin.add_to_plan, name="plan-add-priorities"))

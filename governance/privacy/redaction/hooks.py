"""Register the screens that redact a record and lift a redaction."""

from django.db.models import QuerySet
from django.http import HttpRequest
from django.urls import path
from wagtail import hooks

from governance.core.redaction import permissions
from governance.privacy.redaction import admin
from governance.privacy.redaction.admin import RedactionRegisterViewSet
from governance.ui import site

site.add_register(RedactionRegisterViewSet())
site.information_governance_menu.add("Redactions", "redactions_register:index", icon="no-view", order=30)
site.add_buttons(admin.ACTIONS)
site.add_buttons(admin.COMMON_ACTIONS, order=920)

site.admin_urls.add(path("withheld/new/", admin.withhold, name="withhold"))


@hooks.register("construct_page_chooser_queryset")
def exclude_private_pages(pages: QuerySet, request: HttpRequest) -> QuerySet:
    return pages.exclude(pk__in=permissions.private_pages(request.user))

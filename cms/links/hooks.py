"""Register the Broken links report and its task, and give the link checker the pages' URLs."""

from django.urls import path
from wagtail import hooks

from cms import site
from cms.links import admin, sources
from cms.starter.permissions import can_manage
from localoffer.listings.link_checker import PAGE_URLS_HOOK
from signpost import features

features.admin_urls.add(path("reports/broken-links/", admin.BrokenLinksView.as_view(), name="broken-links"))
site.reports_menu.add(admin.TITLE, "broken-links", icon="link", order=40, shown_if=can_manage)
hooks.register(PAGE_URLS_HOOK, sources.get_external_urls)
# After the Local Offer's housekeeping, so that links in listings come before links in pages.
features.add_tasks(admin.get_tasks, order=1000)

"""Register the screens for importing an old website."""

from django.urls import include, path
from wagtail import hooks

from cms import site
from cms.launch.site_import.admin import review, views
from cms.launch.site_import.admin.base import TITLE
from cms.launch.site_import.admin.queue import OverviewView, QueueView
from cms.launch.site_import.admin.review import LinkedPagesView
from cms.launch.site_import.files import get_pages_replacing
from cms.starter.permissions import can_manage
from governance.documents.attachments import DOCUMENT_PAGES_HOOK
from signpost import features

# After Starter pages, which a council adds first.
site.settings_menu.add(TITLE, "site_import:index", icon="upload", order=1001, shown_if=can_manage)
hooks.register(DOCUMENT_PAGES_HOOK, get_pages_replacing)

_IMPORT_URLS = [
    path("", views.StartView.as_view(), name="index"),
    path("<int:pk>/", views.StatusView.as_view(), name="status"),
    path("<int:pk>/linked-pages/", LinkedPagesView.as_view(), name="linked_pages"),
    path("<int:pk>/pages/", OverviewView.as_view(), name="tree"),
    path("<int:pk>/pages/<int:old_page_pk>/", QueueView.as_view(), name="preview"),
    path("<int:pk>/pages/<int:old_page_pk>/area/", review.AreaView.as_view(), name="area"),
    path("<int:pk>/files/<int:file_pk>/", views.FileView.as_view(), name="file"),
    path("<int:pk>/files/hosts/", views.HostsView.as_view(), name="hosts"),
    path("<int:pk>/files/attach/", views.AttachView.as_view(), name="attach"),
    path("<int:pk>/repeated-text/", review.RepeatsView.as_view(), name="repeats"),
    path("<int:pk>/parent/", views.ParentView.as_view(), name="parent"),
    path("<int:pk>/publish/", views.PublishView.as_view(), name="publish"),
    path("<int:pk>/discard/", views.DiscardView.as_view(), name="discard"),
]
features.admin_urls.add(path("old-website/", include((_IMPORT_URLS, "site_import"))))

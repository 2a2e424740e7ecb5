"""The root URLconf. Wagtail's catch-all comes last."""

from django.conf import settings
from django.urls import include, path, re_path
from django.views.generic import RedirectView
from django.views.static import serve
from wagtail.admin import urls as wagtailadmin_urls
from wagtail.documents import urls as wagtaildocs_urls

from cms import sitemaps, views
from cms.admin import workflow_reports
from cms.translations.routing import page_urls

handler400 = views.bad_request
handler403 = views.permission_denied
handler404 = views.page_not_found
handler500 = views.server_error

urlpatterns = [
    # Wagtail's two sign-in views would skip the second factor and the lock-out.
    path("_util/login/", RedirectView.as_view(pattern_name="account_login", query_string=True, permanent=True)),
    path("admin/login/", RedirectView.as_view(pattern_name="account_login", query_string=True)),
    re_path(r"^admin/password_reset/", RedirectView.as_view(pattern_name="account_reset_password")),
    path("admin/reports/", include(workflow_reports)),
    path("admin/", include(wagtailadmin_urls)),
    path("account/", include("cms.accounts.urls")),
    path("documents/", include(wagtaildocs_urls)),
    # Images only. Documents go through Wagtail's view, which checks permissions.
    re_path(
        r"^media/(?P<path>(?:images|original_images|avatar_images)/[^/]+)$",
        serve,
        {"document_root": settings.MEDIA_ROOT},
    ),
    path("health/live", views.live),
    path("health/ready", views.ready),
    path("brand.css", views.brand_css, name="brand_css"),
    path("robots.txt", sitemaps.robots),
    path("sitemap.xml", sitemaps.sitemap, name="sitemap"),
    path("sitemap-<slug:section>.xml", sitemaps.sitemap_section, name="sitemap-section"),
    path("local-offer/", include("localoffer.urls")),
    path("api/oruk/", include("localoffer.oruk.urls")),
    path("", include("governance.urls")),
    page_urls(),
]

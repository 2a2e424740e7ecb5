"""The root URLconf. Wagtail's catch-all comes last."""

from django.urls import URLPattern, URLResolver, include, path, re_path
from django.views.generic import RedirectView
from wagtail.admin import urls as wagtailadmin_urls
from wagtail.documents import urls as wagtaildocs_urls

from cms import site, sitemaps, views
from cms.accounts.views import sign_in_for_private_page
from cms.admin import bulk_actions, reports
from cms.media import views as media_views
from cms.media.addresses import serve_document
from cms.media.uploads import AccountView
from cms.translations.routing import page_urls
from signpost.internals.admin_views import as_admin_urls

handler400 = views.bad_request
handler500 = views.server_error

# Views that replace Wagtail's, at the same URLs.
_ADMIN_REPLACEMENTS: list[URLPattern | URLResolver] = [
    path("reports/", include(reports)),
    path("redirects/", include("cms.redirects.admin")),
    path("images/<int:image_id>/preview/<str:filter_spec>/", media_views.preview_image),
    path("account/", AccountView.as_view(), name="wagtailadmin_account"),
    path(
        "bulk/<str:app_label>/<str:model_name>/<str:action>/", bulk_actions.run_bulk_action, name="wagtail_bulk_action"
    ),
    path("", include("cms.admin.edit_views")),
]

urlpatterns = [
    # Wagtail's two sign-in views would skip the second factor and the lock-out.
    path("_util/login/", sign_in_for_private_page, name="wagtailcore_login"),
    path("admin/login/", RedirectView.as_view(pattern_name="account_login", query_string=True)),
    re_path(r"^admin/password_reset/", RedirectView.as_view(pattern_name="account_reset_password")),
    path("admin/", include(as_admin_urls(_ADMIN_REPLACEMENTS))),
    path("admin/", include(wagtailadmin_urls)),
    path("account/", include("cms.accounts.urls")),
    re_path(r"^documents/([0-9]{1,9})/(.*)$", serve_document, name="wagtaildocs_serve"),
    path("documents/", include(wagtaildocs_urls)),
    path("health/live", views.live),
    path("health/ready", views.ready),
    path("brand.css", views.brand_css, name="brand_css"),
    path("robots.txt", sitemaps.robots),
    path("sitemap.xml", sitemaps.sitemap, name="sitemap"),
    path("sitemap-<slug:section>.xml", sitemaps.sitemap_section, name="sitemap-section"),
    # From each feature's `hooks.py`.
    *site.public_urls.get_patterns(),
    path("local-offer/", include("localoffer.urls")),
    path("api/oruk/", include("localoffer.oruk.urls")),
    path("", include("governance.urls")),
    page_urls(),
]

"""Register the screens, buttons and public pages for translations."""

from django.urls import path
from wagtail import hooks

from cms import site
from cms.translations import admin, routing, views
from cms.translations.versions import admin as versions_admin
from cms.translations.versions import home_tasks, publishing
from signpost import features
from signpost.pages.publishing import VALIDATE_HOOK

site.public_urls.add(path("pages-in/<slug:code>/", views.language_pages, name="language_pages"))
hooks.register("before_serve_page", routing.redirect_untranslated)

# Before Wagtail's view, which has the same path.
features.admin_urls.add(path("translation/submit/page/<int:page_id>/", admin.TranslatePageView.as_view()), order=-1)
admin.limit_translate_buttons()

features.admin_urls.add(
    path("translation/version/<int:pk>/", versions_admin.AddVersionView.as_view(), name="add-document-version")
)
features.admin_urls.add(
    path("translation/page/<int:page_id>/", versions_admin.ChooseEditionView.as_view(), name="choose-document-version")
)
hooks.register("register_page_header_buttons", versions_admin.page_buttons)
hooks.register(VALIDATE_HOOK, publishing.validate_publish)
features.add_tasks(home_tasks.get_tasks)

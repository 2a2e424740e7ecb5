"""Register the screens, tasks and rules for the starter pages of a live site."""

from django.urls import URLResolver, include, path
from wagtail import hooks

from cms import site
from cms.starter import home_tasks, outlines, views
from signpost import features
from signpost.pages import publishing

hooks.register("find_unfinished_outlines", outlines.find_unfinished_outlines)
hooks.register(publishing.VALIDATE_HOOK, outlines.validate_outline)
# Before other urgent tasks, because one of these can be a safety correction.
features.add_tasks(home_tasks.get_tasks, order=-2)

site.starter_urls.add(
    path("local-details/", views.LocalDetailsView.as_view(), name="local-details"),
    path("<int:pk>/update/", views.update, name="update"),
)


@hooks.register("register_admin_urls")
def include_starter_urls() -> list[URLResolver]:
    return [path("starter-pages/", include((site.starter_urls.get_patterns(), "starter")))]

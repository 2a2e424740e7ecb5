"""Register an edition's pages and tasks, and the public pages of strategies."""

from django.urls import include, path
from wagtail import hooks

from governance.overview.editions.admin import actions, history, home_tasks, progress, start, submit, views
from governance.overview.editions.public import history as public_history
from governance.overview.editions.public import views as public_views
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

hooks.register("before_create_page", start.redirect_new_page)
hooks.register("after_edit_page", views.continue_to_submit)

site.add_buttons(actions.ACTIONS, order=135)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))
features.add_tasks(progress.get_returned_tasks)
hooks.register("construct_homepage_panels", progress.add_own_drafts_panel)

site.admin_urls.add(
    path("editions/new/", start.OfficerStartView.as_view(), name="edition-new"),
    path("documents/<int:pk>/", views.document, name="document"),
    path("editions/<int:pk>/", views.edition, name="edition"),
    path("editions/<int:pk>/text/", views.edition, {"tab": "text"}, name="edition-text"),
    path("editions/<int:pk>/people/", views.edition, {"tab": "people"}, name="edition-people"),
    path("editions/<int:pk>/papers/", views.edition, {"tab": "papers"}, name="edition-papers"),
    path("editions/<int:pk>/decisions/", views.edition, {"tab": "decisions"}, name="edition-decisions"),
    path("editions/<int:pk>/more/", views.edition, {"tab": "more"}, name="edition-more"),
    path("editions/<int:pk>/submit/", submit.SubmitView.as_view(), name="edition-submit"),
    path("editions/<int:pk>/compare/", history.compare, name="edition-compare"),
    path("editions/<int:pk>/drafts/", history.list_saved_drafts, name="edition-drafts"),
    path("editions/<int:pk>/drafts/<int:number>/", history.show_saved_draft, name="edition-draft"),
    path("editions/<int:pk>/drafts.csv", history.export_saved_drafts, name="edition-drafts-csv"),
    path("editions/<int:pk>/timeline/", history.full_timeline, name="edition-timeline"),
)

# Editors can open these without a governance role.
_DRAFT_URLS = [
    path("", progress.list_documents, name="index"),
    path("new/", start.StartView.as_view(), name="start"),
    path("<int:pk>/", progress.progress, name="progress"),
]
features.admin_urls.add(path("drafts/", include((_DRAFT_URLS, "drafts"))))
_sidebar = features.MenuGroup("register_admin_menu_item", progress.is_in_menu)
_sidebar.add("Strategies", "drafts:index", icon="doc-full", order=145)

site.public_urls.add(
    path("strategies/", public_views.documents, name="documents"),
    path("strategies/<slug:document>/", public_views.document, name="document"),
    path("strategies/<slug:document>/versions-and-approval/", public_history.document_history, name="document-history"),
    path(
        "strategies/<slug:document>/<slug:edition>/approval/", public_history.edition_approval, name="edition-approval"
    ),
    path("strategies/<slug:document>/<slug:edition>/", public_views.edition, name="edition"),
    path(
        "strategies/<slug:document>/<slug:edition>/download.<slug:form>", public_views.download, name="edition-download"
    ),
    path(
        "strategies/<slug:document>/<slug:edition>/files/<sha256:sha256>/<str:name>",
        public_views.file,
        name="edition-file",
    ),
    path("strategies/<slug:document>/<slug:edition>/approved/", public_views.approved_text, name="edition-approved"),
    path("strategies/<slug:document>/<slug:edition>/compare/", public_history.compare, name="edition-compare"),
)

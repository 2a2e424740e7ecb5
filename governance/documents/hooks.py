"""Register the screens for documents and their editions, and their rules for Wagtail's pages and files."""

from django.urls import include, path
from wagtail import hooks
from wagtail.documents import get_document_model
from wagtail.models import Page
from wagtail.permissions import register_permission_policy

from governance.documents import attachments, permissions
from governance.documents.admin import (
    actions,
    editor_list,
    history,
    home_tasks,
    page_editor,
    progress,
    recent_edits,
    saved_drafts,
    start,
    views,
)
from governance.documents.admin.page_button import edition_button
from governance.documents.public import history as public_history
from governance.documents.public import versions
from governance.documents.public import views as public_views
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features
from signpost.blocks import choosers

# Use `exact_class`, because Wagtail may register its own policy later.
register_permission_policy(Page, permissions.PagePolicy(Page))
register_permission_policy(get_document_model(), attachments.policy(), exact_class=True)
hooks.register("before_serve_document", attachments.check_document_access)
hooks.register(choosers.PRIVATE_FILE_HOOK, attachments.is_hidden_from_current_user)

features.add_viewsets(page_editor.DraftPageViewSet())
hooks.register("before_create_page", start.redirect_new_page)
hooks.register("before_edit_page", page_editor.subscribe_editor)
hooks.register("after_edit_page", views.continue_to_submit)
hooks.register("register_page_header_buttons", edition_button)

site.add_buttons(actions.ACTIONS, order=130)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))
features.add_tasks(progress.get_returned_tasks)
hooks.register("construct_homepage_panels", progress.add_own_drafts_panel)
hooks.register("construct_homepage_panels", recent_edits.replace_recent_edits_panel)

site.admin_urls.add(
    path("editions/new/", start.OfficerStartView.as_view(), name="edition-new"),
    path("documents/<int:pk>/", views.document, name="document"),
    path("editions/<int:pk>/", views.edition, name="edition"),
    path("editions/<int:pk>/text/", views.edition, {"tab": "text"}, name="edition-text"),
    path("editions/<int:pk>/people/", views.edition, {"tab": "people"}, name="edition-people"),
    path("editions/<int:pk>/papers/", views.edition, {"tab": "papers"}, name="edition-papers"),
    path("editions/<int:pk>/decisions/", views.edition, {"tab": "decisions"}, name="edition-decisions"),
    path("editions/<int:pk>/more/", views.edition, {"tab": "more"}, name="edition-more"),
    path("editions/<int:pk>/download.<slug:form>", views.download, name="edition-download"),
    path("editions/<int:pk>/compare/", history.compare, name="edition-compare"),
    path("editions/<int:pk>/drafts/", saved_drafts.index, name="edition-drafts"),
    path("editions/<int:pk>/drafts/<int:number>/", saved_drafts.detail, name="edition-draft"),
    path("editions/<int:pk>/drafts.csv", saved_drafts.export, name="edition-drafts-csv"),
    path("editions/<int:pk>/timeline/", history.full_timeline, name="edition-timeline"),
)

# Editors can open these without a governance role.
_DRAFT_URLS = [
    path("", editor_list.index, name="index"),
    path("new/", start.StartView.as_view(), name="start"),
    path("<int:pk>/", progress.progress, name="progress"),
]
features.admin_urls.add(path("drafts/", include((_DRAFT_URLS, "drafts"))))
_sidebar = features.MenuGroup("register_admin_menu_item", editor_list.is_in_menu)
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
    path("strategies/<slug:document>/<slug:edition>/compare/", versions.compare, name="edition-compare"),
)

"""Register a document's buttons, and its rules for Wagtail's pages and files. Its own pages are in `overview`."""

from django.urls import path
from wagtail import hooks
from wagtail.documents import get_document_model
from wagtail.models import Page
from wagtail.permissions import register_permission_policy

from governance.documents import attachments, permissions
from governance.documents.admin import actions, page_editor, views
from governance.documents.admin.page_editor import edition_button
from governance.ui import site
from signpost import features
from signpost.blocks import choosers

# Use `exact_class`, because Wagtail may register its own policy later.
register_permission_policy(Page, permissions.PagePolicy(Page))
register_permission_policy(get_document_model(), attachments.policy(), exact_class=True)
hooks.register("before_serve_document", attachments.check_document_access)
hooks.register(choosers.PRIVATE_FILE_HOOK, attachments.is_hidden_from_current_user)

features.add_viewsets(page_editor.DraftPageViewSet())
hooks.register("before_edit_page", page_editor.subscribe_editor)
hooks.register("register_page_header_buttons", edition_button)

site.add_buttons(actions.ACTIONS, order=130)
hooks.register("construct_homepage_panels", page_editor.replace_recent_edits_panel)

site.admin_urls.add(path("editions/<int:pk>/download.<slug:form>", views.download, name="edition-download"))

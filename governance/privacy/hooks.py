"""Register the screens for redaction, subject access, erasure, retention and legal holds."""

from django.db.models import QuerySet
from django.http import HttpRequest
from django.urls import path
from wagtail import hooks
from wagtail.log_actions import LogActionRegistry

from governance.core.redaction import permissions
from governance.privacy.actions.erase_row import PAGE_LOG_ACTION
from governance.privacy.admin import actions, home_tasks, redaction, views
from governance.privacy.admin.views import ErasureRegisterViewSet, HoldRegisterViewSet
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

site.add_register(ErasureRegisterViewSet())
site.add_register(HoldRegisterViewSet())
site.information_governance_menu.add("Subject access search", "governance_admin:disclosure", icon="search", order=20)
site.information_governance_menu.add("Erasure requests", "erasures_register:index", icon="bin", order=40)
site.information_governance_menu.add("Legal holds", "holds_register:index", icon="lock", order=50)
site.information_governance_menu.add("Retention and disposal", "governance_admin:disposal", icon="time", order=60)
site.add_buttons(actions.ACTIONS, order=910)
site.add_buttons(actions.COMMON_ACTIONS, order=930)
site.add_register(redaction.RedactionRegisterViewSet())
site.information_governance_menu.add("Redactions", "redactions_register:index", icon="no-view", order=30)
site.add_buttons(redaction.ACTIONS)
site.add_buttons(redaction.COMMON_ACTIONS, order=920)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

site.admin_urls.add(
    path("withheld/new/", redaction.withhold, name="withhold"),
    path("subject-access/", views.subject_access_search, name="disclosure"),
    path("disposal/", views.disposal, name="disposal"),
    path("disposal/request/", views.request_disposal, name="disposal-request"),
    path("disposal/approve/", views.approve_disposal, name="disposal-approve"),
    path("erasures/<int:pk>/receipt/", views.receipt, name="erasure-receipt"),
)


@hooks.register("register_log_actions")
def register_log_actions(log_actions: LogActionRegistry) -> None:
    log_actions.register_action(PAGE_LOG_ACTION, "Erase text", "Erased text")
    # Stored entries have this action, though nothing writes it.
    log_actions.register_action("governance.erase_comments", "Erase comments", "Erased comments")


@hooks.register("construct_page_chooser_queryset")
def exclude_private_pages(pages: QuerySet, request: HttpRequest) -> QuerySet:
    return pages.exclude(pk__in=permissions.private_pages(request.user))

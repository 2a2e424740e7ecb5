"""Register the menus, the home page's panels, the screens that span features and the prefix of their admin URLs."""

from django.urls import URLResolver, include, path
from wagtail import hooks

from governance.overview import plan_import, record_page, registers
from governance.overview.brief.views import brief
from governance.overview.discard import admin as discard
from governance.overview.handover.admin import HandoverView
from governance.overview.home import call_in_tasks, own_actions
from governance.overview.home import views as home_views
from governance.overview.tracker import views as tracker_views
from governance.ui import site
from governance.ui.buttons import registry as action_registry
from governance.ui.home_tasks import OfficerTasks
from signpost import features

site.set_up_menu.show_as("Set-up", icon="cogs", order=130)
site.governance_menu.show_as("Governance", icon="clipboard-list", order=150)
site.delivery_menu.show_as("Delivery", icon="tasks", order=151)
site.coproduction_menu.show_as("Co-production", icon="group", order=152)
site.information_governance_menu.show_as("Information governance", icon="lock", order=153)
site.governance_menu.add("Strategies and plans", "governance_admin:editions", icon="doc-full", order=10)
site.governance_menu.add("Registers", "governance_admin:registers", icon="list-ul", order=50)

site.add_buttons(discard.ACTIONS, order=900)
features.add_tasks(own_actions.get_tasks)
features.add_tasks(OfficerTasks(call_in_tasks.get_tasks))
hooks.register("construct_homepage_panels", home_views.add_warnings_panel)
hooks.register("construct_homepage_panels", home_views.add_next_meeting_panel)
hooks.register("construct_homepage_panels", home_views.add_scorecard_panel)

site.admin_urls.add(
    path("", home_views.index, name="desk"),
    path("editions/", tracker_views.tracker, name="editions"),
    path("actions/<slug:kind>/<int:pk>/<slug:name>/", action_registry.open_action, name="act"),
    path("imports/plan/", plan_import.ImportPlanView.as_view(), name="import-plan"),
    path("records/<slug:kind>/<int:pk>/", record_page.record, name="record"),
    path("records/<slug:kind>/<int:pk>/<slug:column>/", record_page.file, name="record-file"),
    path("meetings/<int:pk>/brief/", brief, name="meeting-brief"),
    path("people/<int:pk>/hand-over/", HandoverView.as_view(), name="handover"),
    path("registers/", registers.registers, name="registers"),
)

# A short URL for the tracker, which is in emails and bookmarks.
_SHORT_URLS = [path("", tracker_views.redirect_to_tracker, name="index")]
features.admin_urls.add(path("tracker/", include((_SHORT_URLS, "tracker_admin"))))


@hooks.register("register_admin_urls")
def get_governance_urls() -> list[URLResolver]:
    return [path("governance/", include((site.admin_urls.get_patterns(), "governance_admin")))]

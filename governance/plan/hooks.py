"""Register the screens for action plans, and their public pages."""

from django.urls import include, path
from wagtail import hooks

from governance.plan.admin import home_tasks, owner_views, tracker_import
from governance.plan.admin.owner_views import board_scorecard
from governance.plan.admin.viewsets import YearViewSet
from governance.plan.priority_offers.admin import add_to_draft
from governance.plan.public import indicators
from governance.plan.public import views as public_views
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

features.add_viewsets(YearViewSet())
site.delivery_menu.add("Action plan", "plan_admin:index", icon="tasks", order=10)
site.delivery_menu.add(
    owner_views.TITLE, "plan_admin:my-actions", icon="user", order=60, shown_if=owner_views.can_own_actions
)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))
hooks.register("after_edit_page", add_to_draft)
site.admin_urls.add(path("bodies/<int:pk>/scorecard/", board_scorecard, name="board-scorecard"))

_IMPORT_URLS = [
    path("<int:pk>/", tracker_import.ActionsImportView.as_view(), name="upload"),
    path("template/", tracker_import.template, name="template"),
]
features.admin_urls.add(path("plan-import/", include((_IMPORT_URLS, "plan_import_admin"))))

site.public_urls.add(
    # These come first, because a plan's URLs would take "indicators" for a year.
    path("plan/indicators/", indicators.index, name="indicators"),
    path("plan/indicators/<slug:slug>/", indicators.detail, name="indicator"),
    path("plan/indicators/<slug:slug>.json", indicators.download_json, name="indicator-json"),
    path("plan/indicators/<slug:slug>.csv", indicators.download_csv, name="indicator-csv"),
    path("plan/indicators/<slug:slug>.svg", indicators.chart, name="indicator-chart"),
    path("plan/indicators/measures/<int:pk>.svg", indicators.measure_chart, name="measure-chart"),
    path("plan/", public_views.current, name="plan"),
    path("plan/<slug:year>/", public_views.year, name="plan_year"),
    path("plan/<slug:year>/outturn/", public_views.outturn, name="plan_outturn"),
    path("plan/<slug:year>/<int:number>/", public_views.priority, name="plan_priority"),
)

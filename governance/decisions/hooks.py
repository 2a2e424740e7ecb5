"""Register the screens for decisions, and the public register."""

from django.urls import path

from governance.decisions.admin import actions, external, home_tasks, views
from governance.decisions.admin.import_view import DecisionsImportView
from governance.decisions.public import confirmations
from governance.decisions.public import views as public_views
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

features.add_viewsets(views.DecisionViewSet())
site.add_register(views.OverrideRegisterViewSet())
site.governance_menu.add("Decisions", "decisions_admin:index", icon="clipboard-list", order=30)
site.information_governance_menu.add(
    "Separation of duties exceptions", "overrides_register:index", icon="warning", order=70
)
site.add_buttons(actions.ACTIONS, order=10)
site.add_buttons(external.ACTIONS, order=160)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

site.admin_urls.add(
    path("decisions/inspect/<int:pk>/", views.detail, name="decision"),
    path("decisions/<int:pk>/confirm/", views.confirm, name="decision-confirm"),
    path("imports/decisions/", DecisionsImportView.as_view(), name="import-decisions"),
)
site.public_urls.add(
    path("decisions/", public_views.register, name="decisions"),
    path("decisions.json", public_views.register_json, name="decisions-json"),
    path("decisions.csv", public_views.register_csv, name="decisions-csv"),
    path("decisions/verify.py", public_views.verifier, name="verifier"),
    path("decisions/<int:pk>/", public_views.decision, name="decision"),
    path("decisions/<int:pk>.json", public_views.decision_json, name="decision-json"),
    path("decisions/<int:pk>/text/", public_views.text, name="decision-text"),
    path("decisions/<int:pk>/changes/", public_views.changes, name="decision-changes"),
    path("decisions/confirm/<int:number>/", confirmations.confirm, name="decision-confirm"),
)

"""Register the screens for board reports."""

from governance.reports.admin import home_tasks
from governance.reports.admin.viewsets import ReportViewSet
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

features.add_viewsets(ReportViewSet())
site.delivery_menu.add("Board reports", "governance_reports:index", icon="doc-full", order=40)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

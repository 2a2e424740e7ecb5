"""Register the screens for indicators. Their public pages are with the plan."""

from governance.indicators.admin import home_tasks
from governance.indicators.admin.viewsets import IndicatorViewSet, ReadingViewSet
from governance.ui import site
from governance.ui.home_tasks import OfficerTasks
from signpost import features

features.add_viewsets(IndicatorViewSet(), ReadingViewSet())
site.delivery_menu.add("Indicators", "indicators_admin:index", icon="table", order=50)
features.add_tasks(OfficerTasks(home_tasks.get_tasks))

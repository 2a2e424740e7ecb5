"""Register the screens for imports and their sources."""

from localoffer.imports.admin import viewset
from localoffer.imports.admin.check_times import CheckTimesViewSet
from localoffer.imports.admin.sources import SourceViewSet, TermMappingViewSet
from localoffer.imports.admin.viewset import ImportViewSet
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features

site.local_offer_menu.add_viewset(ImportViewSet("imports"), order=70)
features.add_viewsets(SourceViewSet(), TermMappingViewSet("words"), CheckTimesViewSet())
features.add_tasks(SharedTasks(viewset.find_tasks), order=90)

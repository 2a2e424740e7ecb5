"""Register the screens for school terms and bank holidays."""

from localoffer.schedules.admin import school_terms
from localoffer.schedules.admin.school_terms import BankHolidayViewSet, SchoolTermViewSet
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features

site.directory_settings_menu.add_viewset(SchoolTermViewSet(), order=30)
site.directory_settings_menu.add_viewset(BankHolidayViewSet(), order=40)
features.add_tasks(SharedTasks(school_terms.find_tasks), order=110)

"""Register the menus, the home page's panel and tasks, and what every admin list shares."""

from django.templatetags.static import static
from django.utils.html import format_html
from django.utils.safestring import SafeString
from wagtail import hooks

from localoffer.overview import dashboard
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from localoffer.ui.saved_filters import SavedViewViewSet
from signpost import features
from signpost.admin_menu import has_permission

_SETTINGS = "register_settings_menu_item"
_LOCAL_OFFER = site.local_offer_menu.hook_name

site.local_offer_menu.show_as("Local Offer", icon="list-ul", order=140)
site.directory_data_menu.show_as("Directory data", icon="table", order=100, parent_hook=_LOCAL_OFFER)
site.statutory_duties_menu.show_as("Statutory duties", icon="doc-full", order=110, parent_hook=_LOCAL_OFFER)
site.directory_settings_menu.show_as(
    "Directory settings", icon="folder-open-inverse", order=1002, parent_hook=_SETTINGS
)

hooks.register("construct_homepage_panels", dashboard.add_work_panel)
features.add_tasks(
    SharedTasks(dashboard.find_crisis_contact_tasks, shown_if=has_permission("search.change_crisiscontact")), order=20
)
features.add_tasks(SharedTasks(dashboard.find_moved_page_tasks), order=50)
features.add_tasks(SharedTasks(dashboard.find_role_tasks), order=70)

features.add_viewsets(SavedViewViewSet())


@hooks.register("insert_global_admin_css")
def add_admin_css() -> SafeString:
    return format_html('<link rel="stylesheet" href="{}">', static("localoffer/admin.css"))

"""Register the changes to Wagtail's own admin: its menus, home page, page approval, styles and scripts."""

from django.templatetags.static import static
from django.urls import path
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from wagtail import hooks

from cms.admin import bulk_publish, dashboard, menu, page_approval
from signpost import features

features.admin_urls.add(
    path("reports/", menu.show_reports, name="reports-index"),
    path("settings/", menu.show_settings, name="settings-index"),
    path("more/", menu.show_more, name="more-index"),
)

# Last, because these move entries into submenus, where another hook would not find them.
hooks.register("construct_main_menu", menu.arrange_main_menu, order=1000)
hooks.register("construct_reports_menu", menu.arrange_reports_menu, order=1000)
hooks.register("construct_settings_menu", menu.arrange_settings_menu, order=1000)

hooks.register("construct_homepage_panels", dashboard.add_crisis_contacts_warning)
hooks.register("construct_homepage_panels", dashboard.add_superuser_advice)
hooks.register("construct_homepage_panels", dashboard.remove_workflow_panels)
hooks.register("construct_homepage_panels", dashboard.remove_author_panels)
# Last, because Wagtail's own hooks add the items that it removes.
hooks.register("construct_homepage_summary_items", dashboard.remove_site_summary, order=1000)

features.add_viewsets(page_approval.OrdinaryPageViewSet())
features.add_tasks(page_approval.get_tasks)
# After Wagtail's own, which it replaces.
hooks.register("register_bulk_action", bulk_publish.PublishBulkAction, order=1)
hooks.register("before_edit_page", page_approval.show_review_screen)
# First, because a hook that redirects skips those after it.
hooks.register("after_create_page", page_approval.warn_if_no_approver, order=-1)
hooks.register("after_edit_page", page_approval.warn_if_no_approver, order=-1)


@hooks.register("insert_global_admin_css")
def admin_css() -> SafeString:
    return format_html('<link rel="stylesheet" href="{}">', static("cms/admin.css"))


@hooks.register("insert_global_admin_js")
def admin_js() -> SafeString:
    scripts = ("internals/admin.js", "cms/paste/clipboard.js", "cms/paste/notice.js", "cms/paste/editor.js")
    return format_html_join("", '<script src="{}"></script>', ((static(script),) for script in scripts))

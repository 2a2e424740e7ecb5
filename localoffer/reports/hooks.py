"""Register the screens and public pages for annual reports and the short breaks statement."""

from django.contrib.auth.models import Permission
from django.db.models import QuerySet
from django.urls import path
from wagtail import hooks
from wagtail.admin.admin_url_finder import register_admin_url_finder
from wagtail.log_actions import LogActionRegistry
from wagtail.models import ReferenceIndex

from localoffer.models import OfferReview, ShortBreaksStatement
from localoffer.reports import views
from localoffer.reports.admin import annual_reports, home_tasks
from localoffer.reports.admin.short_breaks import ShortBreaksViewSet, StatementURLFinder
from localoffer.ui import site
from localoffer.ui.home_tasks import SharedTasks
from signpost import features
from signpost.screens.action_view import ActionView

site.statutory_duties_menu.add_viewset(ShortBreaksViewSet("short_breaks"), order=20)
site.statutory_duties_menu.add_viewset(annual_reports.AnnualReportViewSet("annual_reports"), order=30)
site.directory_settings_menu.add_viewset(annual_reports.ConsultedGroupViewSet("consulted_groups"), order=70)
features.add_tasks(SharedTasks(home_tasks.find_tasks), order=120)

register_admin_url_finder(ShortBreaksStatement, StatementURLFinder)
register_admin_url_finder(OfferReview, annual_reports.ReviewURLFinder)
# This stops a consultee from being deleted while a review names it.
ReferenceIndex.register_model(OfferReview)


site.public_urls.add(
    path("annual-report/", views.annual_reports, name="annual-reports"),
    path("annual-report/<slug:slug>/", views.annual_report, name="annual-report"),
    path("annual-report/<slug:slug>/report.csv", views.annual_report_csv, name="annual-report-csv"),
    path("annual-report/<slug:slug>/report.pdf", views.annual_report_pdf, name="annual-report-pdf"),
    path("short-breaks-statement/", views.short_breaks_statement, name="short-breaks-statement"),
    path("short-breaks-statement/statement.pdf", views.short_breaks_pdf, name="short-breaks-pdf"),
    path("short-breaks-statement/<slug:code>/", views.short_breaks_group, name="short-breaks-group"),
)


@hooks.register("register_log_actions")
def register_log_actions(actions: LogActionRegistry) -> None:
    action_views: dict[str, type[ActionView]] = {
        "freeze": annual_reports.PublishView,
        "place": annual_reports.CreateDraftView,
        "correct": annual_reports.CorrectView,
    }
    for code, view in action_views.items():
        actions.register_action(f"localoffer.report.{code}", view.page_title, view.page_title)


@hooks.register("register_permissions")
def register_permissions() -> QuerySet[Permission]:
    return Permission.objects.filter(content_type__app_label="localoffer", codename="change_offerreview")

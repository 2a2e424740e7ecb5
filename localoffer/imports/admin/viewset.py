"""The list of imports, the task for those that await a decision, and the URLs of the import screens."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from wagtail.admin.ui.tables import Column, DateColumn
from wagtail.admin.views import generic
from wagtail.admin.widgets.button import HeaderButton

from localoffer.imports.actions.plan import UNDECIDED
from localoffer.imports.admin.confirm import ApplyView, AskAgainView, DiscardView, UndoView
from localoffer.imports.admin.preview import PlanView
from localoffer.imports.admin.upload import ColumnsView, EditedSpreadsheetView, NewImportView
from localoffer.listings.admin.queues import INDEX_TITLE, TIMES
from localoffer.models import ImportPlan
from localoffer.schools.admin import SchoolImportView
from localoffer.ui.home_tasks import build_task, cache_tasks, describe_count
from localoffer.ui.views import WorkListViewSet, WorkTitleColumn, can_open
from signpost.home.tasks import Group, TaskRow


class ImportIndexView(generic.IndexView):
    page_title = "Imports"
    queryset = ImportPlan.objects.select_related("source")

    @cached_property
    def header_buttons(self) -> list[Any]:
        buttons = [
            HeaderButton("New import", reverse("imports:read"), icon_name="download"),
            HeaderButton("Import schools", reverse("imports:schools"), icon_name="download"),
        ]
        return [button for button in buttons if can_open(self.request, button.url)]

    def list_related_screens(self) -> list[tuple[str, str]]:
        settings = [("Sources", reverse("source:index")), ("Import mappings", reverse("words:index"))]
        screens = [(label, url) for label, url in settings if can_open(self.request, url)]
        if self.request.user.has_perm(TIMES.permission):
            screens.append((INDEX_TITLE, reverse("check_times:index")))
        return screens


class ImportViewSet(WorkListViewSet):
    """Imports are created from a source, so there is no add view."""

    model = ImportPlan
    name = "imports"
    icon = "download"
    menu_label = "Imports"
    index_view_class = ImportIndexView
    index_template_name = "localoffer/admin/imports/index.html"
    form_fields = ["source"]

    @cached_property
    def list_display(self) -> list[Column]:
        return [
            WorkTitleColumn("title", label="Source", url_name=self.get_url_name("plan")),
            Column("get_state_display", label="Status", sort_key="state"),
            Column("added", label="To add", classname="on-wide-screens"),
            Column("changed", label="To update", classname="on-wide-screens"),
            Column("gone", label="Removed", classname="on-wide-screens"),
            DateColumn("made_at", label="Date", sort_key="made_at"),
        ]

    def get_urlpatterns(self) -> list[URLPattern]:
        views = (
            ("new/", "read", NewImportView),
            ("edited/", "edited", EditedSpreadsheetView),
            ("schools/", "schools", SchoolImportView),
            ("<int:pk>/", "plan", PlanView),
            ("<int:pk>/columns/", "columns", ColumnsView),
            ("<int:pk>/apply/", "apply", ApplyView),
            ("<int:pk>/undo/", "undo", UndoView),
            ("<int:pk>/include-skipped/", "ask_again", AskAgainView),
            ("<int:pk>/discard/", "discard", DiscardView),
        )
        return [
            path("", self.index_view, name="index"),
            path("results/", self.index_results_view, name="index_results"),
            *(path(route, self.construct_view(view), name=name) for route, name, view in views),
        ]


@cache_tasks
def find_tasks(today: date) -> Iterator[TaskRow]:
    if count := ImportPlan.objects.filter(state__in=UNDECIDED).count():
        context = describe_count(count, "import", "to review")
        yield build_task(
            Group.HOUSEKEEPING, "Apply or discard imports", context, "Review imports", reverse("imports:index")
        )

"""Admin views for the coverage checklist and its requirements."""

from collections.abc import Iterator
from datetime import date
from typing import Any

from django import forms
from django.urls import URLPattern, path, reverse
from django.views.generic import TemplateView
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, ObjectList
from wagtail.admin.ui.tables import BooleanColumn, Column
from wagtail.admin.widgets.button import HeaderButton

from localoffer.coverage.selectors import CoverageStatus, get_checklist, get_outlines
from localoffer.models import CoverageRow
from localoffer.ui.home_tasks import build_task, describe_count
from localoffer.ui.views import BaseAdminView
from signpost.caching.lookups import cache_until_changed
from signpost.home.tasks import Group, TaskRow
from signpost.screens.viewsets import StaffModelViewSet


class WriteNextView(BaseAdminView, TemplateView):
    """List the missing and partly covered requirements, with the content that each needs."""

    model = CoverageRow  # for permission checks
    page_title = "Coverage checklist"
    header_icon = "tasks"
    template_name = "localoffer/admin/coverage/index.html"
    permission_required = "view"

    @property
    def header_buttons(self) -> list[Any]:
        return [HeaderButton("Edit requirements", reverse("coverage_rows:index"), icon_name="list-ul")]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        result = get_checklist()
        may_change = self.user_has_permission("change")
        offered = get_outlines() if may_change else []
        outlines = {code: outline for outline in offered for code in outline.codes}
        context = {
            "lines": result.lines,
            "counts": result.counts,
            "to_write": [(line, outlines.get(line.row.code)) for line in result.to_write],
            "may_change": may_change,
        }
        return super().get_context_data(**context, **kwargs)


class _NeededInput(forms.CheckboxInput):
    """A tick box for a field that is stored, and may be posted, as a number. Any number above 0 means "needed"."""

    def __init__(self) -> None:
        super().__init__(check_test=bool)

    def format_value(self, value: Any) -> str:
        return "1"

    def value_from_datadict(self, data: Any, files: Any, name: str) -> Any:
        return int(data.get(name, "") not in ("", "0"))


class RowForm(WagtailAdminModelForm):
    """Edit a requirement. Its code cannot change, because listings and guides refer to it."""

    listings_needed = forms.IntegerField(label="Needs a listing", required=False, widget=_NeededInput)
    guides_needed = forms.IntegerField(label="Needs a guide", required=False, widget=_NeededInput)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.fields["code"].disabled = self.instance.pk is not None


class CoverageViewSet(StaffModelViewSet):
    model = CoverageRow
    name = "coverage_rows"
    url_prefix = "coverage"
    icon = "tasks"
    menu_label = "Coverage checklist"
    copy_view_enabled = False
    list_per_page = 100
    list_display = [
        "code",
        Column("plain_words", label="Summary"),
        Column("get_duty_display", label="Duty", classname="on-wide-screens"),
        BooleanColumn("listings_needed", label="Needs a listing"),
        BooleanColumn("guides_needed", label="Needs a guide"),
    ]
    search_fields = ["code", "covers", "plain_words"]
    search_backend_name = None
    edit_handler = ObjectList(
        [
            FieldRowPanel([FieldPanel("listings_needed"), FieldPanel("guides_needed")]),
            FieldPanel("plain_words"),
            FieldPanel("covers"),
            FieldRowPanel([FieldPanel("code"), FieldPanel("group"), FieldPanel("position")]),
            FieldRowPanel([FieldPanel("duty"), FieldPanel("reference"), FieldPanel("verified_on")]),
        ],
        base_form_class=RowForm,
    )

    @property
    def menu_url(self) -> str:
        return reverse(self.get_url_name("write_next"))

    def get_urlpatterns(self) -> list[URLPattern]:
        return [*super().get_urlpatterns(), path("checklist/", self.construct_view(WriteNextView), name="write_next")]


@cache_until_changed
def count_coverage(today: date) -> dict[str, int]:
    return get_checklist(with_listings=False).counts


def find_tasks(today: date) -> Iterator[TaskRow]:
    url = reverse("coverage_rows:write_next")
    for status, count in count_coverage(today).items():
        if count and status != CoverageStatus.COVERED:
            description = f"marked {CoverageStatus(status).label.lower()} on the coverage checklist"
            context = describe_count(count, "requirement", description)
            title = "Fill gaps in the Local Offer"
            is_missing = status == CoverageStatus.MISSING
            yield build_task(Group.HOUSEKEEPING, title, context, "Open checklist", url, is_set_up_step=is_missing)

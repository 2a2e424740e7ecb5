"""The list view of a `LedgerViewSet`. Its search and exports show only what the user may read."""

from datetime import date, datetime
from functools import cached_property, partial
from typing import Any

from django.contrib.admin.utils import get_fields_from_path
from django.db.models import Model, Q, QuerySet
from django.http import HttpResponse
from django.utils.html import format_html_join
from django.utils.http import content_disposition_header
from django.utils.text import Truncator, capfirst
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views.generic import IndexView
from wagtail.admin.widgets.button import Button
from wagtail.coreutils import multigetattr

from governance.models.hiding.reader import redacted_rows_filter
from governance.ui.base import get_current_person
from signpost.dates import format_date, format_date_time
from signpost.exports.csv_export import to_csv
from signpost.screens.action_view import build_breadcrumbs


class LedgerIndexView(IndexView):
    viewset: Any = None

    def get_base_queryset(self) -> QuerySet[Any]:
        return self.viewset.get_list_queryset(self.request)

    def search_queryset(self, queryset: QuerySet[Any]) -> QuerySet[Any]:
        """Match only text that the user may read, or a search would reveal what was redacted."""
        if not self.is_searching:
            return queryset
        matches = Q()
        for name in self.search_fields:
            relation, _, column = name.rpartition("__")
            model = get_fields_from_path(self.model, name)[-1].model
            rows = model._base_manager.filter(**{f"{column}__icontains": self.search_query})
            readable = rows.exclude(redacted_rows_filter(str(model._meta.model_name)))
            matches |= Q(**{f"{relation or 'pk'}__in": readable})
        return queryset.filter(matches)

    def user_has_permission(self, permission: str) -> bool:
        return permission == "add" and self.viewset.can_add(get_current_person(self.request))

    def user_has_any_permission(self, permissions: list[str]) -> bool:
        """Allow the list. The viewset has already required the governance permission."""
        return True

    @cached_property
    def header_more_buttons(self) -> list[Button]:
        by = get_current_person(self.request)
        links = self.viewset.get_list_buttons(by) if by else []
        return [*(Button(label, url=url, icon_name="plus") for label, url in links), *super().header_more_buttons]

    @cached_property
    def columns(self) -> list[Column]:
        first, *rest = self.list_display
        get_url = partial(self.viewset.get_row_url, by=get_current_person(self.request))
        return [
            self._build_column(TitleColumn, first, get_url=get_url),
            *(self._build_column(Column, name) for name in rest),
            Column("actions", accessor=self._render_links),
        ]

    def _build_column(self, column_class: type[Column], name: str, **options: Any) -> Column:
        def get_text(row: Model) -> Any:
            value = self._get_value(row, name)
            if isinstance(value, datetime):
                return format_date_time(value)
            return format_date(value) if isinstance(value, date) else value

        is_field = any(field.column == name and not field.is_relation for field in self.model._meta.fields)
        is_sortable = is_field and self.viewset.is_sortable
        label = self.get_heading(self.model.objects.none(), name)
        return column_class(name, label=label, accessor=get_text, sort_key=name if is_sortable else None, **options)

    def _get_value(self, row: Model, name: str) -> Any:
        """Return the viewset's `<name>_column(row)`, or the row's attribute as a reader would write it."""
        if column := getattr(self.viewset, f"{name}_column", None):
            return column(row)
        value = multigetattr(row, f"get_{name}_display" if hasattr(row, f"get_{name}_display") else name)
        if isinstance(value, bool):
            return "Yes" if value else "No"
        return "" if value is None else getattr(value, "label", value)

    def _render_links(self, row: Model) -> str:
        links = self.viewset.get_row_links(row, get_current_person(self.request))
        title = Truncator(str(row)).words(8)
        html = '<a class="governance-row-link" href="{1}">{0}<span class="w-sr-only">: {2}</span></a>'
        return format_html_join(" ", html, ((label, url, title) for label, url in links))

    def get_heading(self, queryset: QuerySet[Any], field: str) -> str:
        heading = super().get_heading(queryset, field)
        return capfirst(heading.replace("_", " "))

    def get_filename(self) -> str:
        return self.viewset.get_export_filename()

    def to_row_dict(self, item: Model) -> dict[str, Any]:
        return {name: self._get_value(item, name) for name in self.list_export}

    def write_csv_response(self, queryset: QuerySet[Any]) -> HttpResponse:
        """Build the file now. Wagtail would stream it, and so load the rows after the request's redaction has ended."""
        headings = [self.get_heading(queryset, name) for name in self.list_export]
        content = to_csv(headings, (list(self.to_row_dict(row).values()) for row in queryset))
        headers = {"Content-Disposition": content_disposition_header(True, f"{self.get_filename()}.csv")}
        return HttpResponse(content, "text/csv; charset=utf-8", headers=headers)

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        return build_breadcrumbs(self.get_page_title(), *self.viewset.get_parent_crumbs())

    def get_context_data(self, *args: Any, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(*args, **kwargs)
        return context | {"intro": self.viewset.intro} | self.viewset.get_index_context(self.request, context)

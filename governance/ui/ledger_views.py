"""The shared base for governance list, add and edit screens. `docs/contributing.md` has a recipe.

It saves through actions, so that each change is validated and written to the ledger. Its search and exports show only
what the user may read.
"""

from datetime import date, datetime
from functools import cached_property, partial
from typing import Any, TypeVar

from django.contrib.admin.utils import get_fields_from_path
from django.db.models import Model, Q, QuerySet
from django.forms import modelform_factory
from django.http import HttpRequest, HttpResponse, HttpResponseBase
from django.shortcuts import get_object_or_404
from django.template.response import TemplateResponse
from django.urls import URLPattern, path, reverse
from django.utils.html import format_html_join
from django.utils.http import content_disposition_header
from django.utils.text import Truncator, capfirst, slugify
from wagtail.admin.ui.tables import Column, TitleColumn
from wagtail.admin.views.generic import IndexView
from wagtail.admin.widgets.button import Button
from wagtail.coreutils import multigetattr

from governance.core.permissions import cache_lookups, validate_partnership_officer
from governance.models import Person
from governance.models.hiding.reader import redacted_rows_filter, unredacted
from governance.ui.action_view import GovernanceActionView
from governance.ui.base import get_current_person, read_only_view
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from signpost.dates import format_date, format_date_time
from signpost.exports.csv_export import to_csv
from signpost.screens.action_view import Crumb, build_breadcrumbs
from signpost.screens.viewsets import StaffModelViewSet

Row = TypeVar("Row", bound=Model)


class ViewSetActionView(GovernanceActionView):
    """A form about one of a viewset's rows. Add it to `get_urlpatterns()` with `as_view(viewset=self)`.

    The viewset supplies the row, the breadcrumbs, the page to go to afterwards and, without `validator`, the rule.
    """

    viewset: Any = None

    def get_object(self) -> Any:
        return self.viewset.get_row(self.request, **self.kwargs)

    def get_blocking_errors(self) -> list[str]:
        if self.validator:
            return super().get_blocking_errors()
        return self.viewset.validate(self.object, self.by)

    def get_crumbs(self) -> list[Crumb]:
        return self.viewset.get_crumbs(self.object)

    def get_success_url(self) -> str:
        return self.viewset.get_success_url(self.object, self.result)


class LedgerFormView(ViewSetActionView):
    """The add and edit screens, which call the viewset's `save()`. When adding, `object` is an unsaved row."""

    success_message = ""

    def get_form_class(self) -> type[Any]:
        return self.viewset.get_form_class(for_update=bool(self.object.pk))

    def run(self, **values: Any) -> Any:
        if parent_field := self.viewset.parent_field:
            values[parent_field] = getattr(self.object, parent_field)
        return self.viewset.save(self.object if self.object.pk else None, by=self.by, **values)

    def get_page_title(self) -> str:
        return f"Edit {self.viewset.noun}" if self.object.pk else self.viewset.add_title

    def get_button(self) -> str:
        return self.button or f"Save {self.viewset.noun}"

    def get_success_message(self) -> str:
        return self.success_message or f"{capfirst(self.viewset.noun)} saved."


def apply_changes(row: Row, values: dict[str, Any]) -> Row:
    """Return the row with these values, for an action that takes a whole row. A redacted row could not be saved."""
    if row.pk:
        with unredacted():
            row = type(row)._base_manager.get(pk=row.pk)
    for name, value in values.items():
        setattr(row, name, value)
    return row


class LedgerIndexView(IndexView):
    viewset: Any = None

    @cache_lookups()
    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:
        """Render the table here, so that its rows share their permission checks."""
        response: HttpResponseBase = super().get(request, *args, **kwargs)
        return response.render() if isinstance(response, TemplateResponse) else response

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


class LedgerViewSet(StaffModelViewSet):
    """List, add and edit screens for a governance model. Declare `form_fields` or `form_class`, and write `save()`.

    Everyone with the governance permission can read the list. `validate()` says who can change it. A name in
    `list_display` or `list_export` is an attribute of the row, or a `<name>_column(row)` method of the viewset.
    """

    icon = "clipboard-list"
    list_per_page = 50
    index_view_class = LedgerIndexView
    add_view_class = LedgerFormView
    edit_view_class = LedgerFormView
    index_template_name = "governance/admin/ui/list.html"

    # Text shown above the list.
    intro = ""
    is_sortable = True
    # URL patterns below `url_prefix`. None leaves the screen out.
    index_path: str | None = ""
    add_path: str | None = "new/"
    edit_path: str | None = "<int:pk>/"
    # The foreign key to the row that these are added under. `add_path` then has `<int:parent_pk>`.
    parent_field = ""
    form_class: type[BaseActionForm] | None = None

    @cached_property
    def noun(self) -> str:
        """One row's name in titles and messages."""
        return str(self.model_opts.verbose_name)

    @cached_property
    def add_title(self) -> str:
        return f"Add {self.noun}"

    def get_export_filename(self) -> str:
        return slugify(self.menu_label)

    def get_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        """Return the rows that the user may open."""
        return self.model.objects.all()

    def get_list_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        return self.get_queryset(request)

    def get_parent_queryset(self, request: HttpRequest) -> QuerySet[Any]:
        """Return the rows under which the user may open the add screen."""
        return self.model_opts.get_field(self.parent_field).related_model.objects.all()

    def get_row(self, request: HttpRequest, pk: int | None = None, parent_pk: int | None = None) -> Any:
        """Return the row that the URL names, or an unsaved one for the add screen."""
        values = {}
        if parent_pk is not None:
            values[self.parent_field] = get_object_or_404(self.get_parent_queryset(request), pk=parent_pk)
        return self.model(**values) if pk is None else get_object_or_404(self.get_queryset(request), pk=pk, **values)

    def validate(self, row: Any, by: Person) -> list[str]:
        """Return the reasons why `by` cannot save the row, which is unsaved on the add screen."""
        return validate_partnership_officer(by)

    def save(self, row: Any, **values: Any) -> Any:
        """Call the action. `row` is None when adding. `values` has the form's fields, `by` and any parent."""
        raise NotImplementedError

    def get_form_class(self, for_update: bool = False) -> type[Any]:
        return self.form_class or modelform_factory(self.model, ActionModelForm, fields=self.form_fields)

    def get_url(self, name: str, *args: Any) -> str:
        return reverse(self.get_url_name(name), args=args)

    def get_parent_crumbs(self) -> list[Crumb]:
        """Return the breadcrumbs between the dashboard and the list."""
        return []

    def get_crumbs(self, row: Any) -> list[Crumb]:
        """Return the breadcrumbs above a form."""
        return [*self.get_parent_crumbs(), (self.menu_label, self.get_url("index"))]

    def get_success_url(self, row: Any, result: Any) -> str:
        """Return where to go after an action has returned `result`."""
        return self.get_crumbs(row)[-1][1]

    def get_index_context(self, request: HttpRequest, context: dict[str, Any]) -> dict[str, Any]:
        """Return extra template context for the list."""
        return {}

    def get_list_buttons(self, by: Person) -> list[Crumb]:
        """Return the labels and URLs of further buttons for the list's header."""
        return []

    def can_add(self, by: Person | None) -> bool:
        is_offered = self.add_path is not None and not self.parent_field
        return is_offered and by is not None and not self.validate(self.model(), by)

    def can_edit(self, row: Any, by: Person | None) -> bool:
        return self.edit_path is not None and by is not None and not self.validate(row, by)

    def get_row_url(self, row: Any, by: Person | None) -> str | None:
        """Return the link for the list's first column."""
        return self.get_url("edit", row.pk) if self.can_edit(row, by) else None

    def get_row_links(self, row: Any, by: Person | None) -> list[Crumb]:
        """Return the labels and URLs for the list's last column. History also leads to redaction and erasure."""
        history = ("History", reverse("governance_admin:record", args=[self.model_name, row.pk]))
        return [("Edit", self.get_url("edit", row.pk)), history] if self.can_edit(row, by) else [history]

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_index_view_kwargs(
            viewset=self,
            page_title=self.menu_label,
            add_item_label=self.add_title,
            **kwargs,
        )

    def get_urlpatterns(self) -> list[URLPattern]:
        """Leave out Wagtail's delete, copy and history views, which would bypass the ledger."""
        urls = []
        if self.index_path is not None:
            urls += [
                path(self.index_path, read_only_view(self.index_view), name="index"),
                path(f"{self.index_path}results/", read_only_view(self.index_results_view), name="index_results"),
            ]
        if self.add_path is not None:
            urls.append(path(self.add_path, self.add_view_class.as_view(viewset=self), name="add"))
        if self.edit_path is not None:
            urls.append(path(self.edit_path, self.edit_view_class.as_view(viewset=self), name="edit"))
        return urls

    def on_register(self) -> None:
        """Register no menu item or model permissions. `hooks.py` adds the entry, and the actions have the rules."""

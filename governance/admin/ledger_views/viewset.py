"""A Wagtail viewset that saves through actions, so that each change is validated and written to the ledger."""

from collections.abc import Callable, Sequence
from dataclasses import KW_ONLY, dataclass
from functools import cached_property, partial
from http import HTTPStatus
from typing import Any

from django.db.models import Model, QuerySet
from django.forms import modelform_factory
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import URLPattern, path, reverse
from django.utils.text import capfirst, slugify

from governance.admin.base import Crumb, form_view, get_blocking_errors, read_only_view
from governance.admin.base_forms import ActionModelForm, BaseActionForm
from governance.admin.form_pages import post_data, process_form
from governance.admin.ledger_views.index import LedgerIndexView
from governance.models import Person
from governance.permissions import validate_partnership_officer
from signpost.screens.viewsets import StaffModelViewSet


@dataclass(frozen=True, slots=True)
class FormScreen:
    """A form about one row, whose fields are the arguments of an action. `title` and `success` may contain `{row}`."""

    name: str
    path: str
    form_class: type[BaseActionForm]
    action: Callable[..., Any]
    _: KW_ONLY
    title: str
    success: str
    button: str = "Save"
    template: str = "form"
    # The action's validator, if it is not the viewset's `validate()`.
    validate: Callable[..., list[str]] | None = None
    # The keyword by which `action` and `validate` take the row, if it is not the viewset's `row_argument`.
    row_argument: str = ""


class LedgerViewSet(StaffModelViewSet):
    """List, add and edit screens for a governance model. Declare `form_fields` or `form_class`, and write `save()`.

    Everyone with the governance permission can read the list. `validate()` says who can change it. A name in
    `list_display` or `list_export` is an attribute of the row, or a `<name>_column(row)` method of the viewset.
    """

    icon = "clipboard-list"
    list_per_page = 50
    index_view_class = LedgerIndexView
    index_template_name = "governance/admin/list.html"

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
    screens: Sequence[FormScreen] = ()
    # The response to a form submitted by someone whom `validate()` rejects.
    blocked_status = HTTPStatus.UNPROCESSABLE_ENTITY

    @cached_property
    def noun(self) -> str:
        """One row's name in titles and messages."""
        return str(self.model_opts.verbose_name)

    @cached_property
    def row_argument(self) -> str:
        """The keyword by which the actions in `screens` take the row."""
        return str(self.model_name)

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

    def get_form_title(self, row: Any) -> str:
        return f"Edit {self.noun}" if row.pk else self.add_title

    def get_form_context(self, row: Any) -> dict[str, Any]:
        """Return extra template context for the row's forms, such as `about`: a label and URL."""
        return {}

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

    def edit(self, request: HttpRequest, by: Person | None, **keys: int) -> HttpResponse:
        """Show and save the add or edit form."""
        row = self.get_row(request, **keys)
        parent = {self.parent_field: getattr(row, self.parent_field)} if self.parent_field else {}
        return self.handle_form(
            request,
            row,
            self.get_form_class(for_update=bool(row.pk)),
            partial(self.save, row if row.pk else None, by=by, **parent),
            title=self.get_form_title(row),
            button=f"Save {self.noun}",
            success=f"{capfirst(self.noun)} saved.",
            blocking_errors=get_blocking_errors(partial(self.validate, row), by=by),
        )

    def run_screen(self, request: HttpRequest, by: Person | None, screen: FormScreen, **keys: int) -> HttpResponse:
        row = self.get_row(request, **keys)
        argument = {screen.row_argument or self.row_argument: row}
        validate = partial(screen.validate, **argument) if screen.validate else partial(self.validate, row)
        return self.handle_form(
            request,
            row,
            screen.form_class,
            partial(screen.action, by=by, **argument),
            title=screen.title.format(row=row),
            button=screen.button,
            template=screen.template,
            success=screen.success.format(row=row),
            blocking_errors=get_blocking_errors(validate, by=by),
        )

    def handle_form(
        self, request: HttpRequest, row: Model, form_class: type[BaseActionForm], run: Callable[..., Any], **page: Any
    ) -> HttpResponse:
        """Show the form, or pass its cleaned data to `run`. `page` has further arguments for `process_form`."""
        form = form_class(post_data(request), request.FILES or None, about=row, request=request)
        page |= {"crumbs": self.get_crumbs(row), "next_url": partial(self.get_success_url, row)}
        response = process_form(request, form, run, **page, **self.get_form_context(row))
        if form.is_bound and page["blocking_errors"]:
            response.status_code = self.blocked_status
        return response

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
        for name, pattern in (("add", self.add_path), ("edit", self.edit_path)):
            if pattern is not None:
                urls.append(path(pattern, form_view(self.edit), name=name))
        view = form_view(self.run_screen)
        return urls + [path(screen.path, view, {"screen": screen}, name=screen.name) for screen in self.screens]

    def on_register(self) -> None:
        """Register no menu item or model permissions. `menu.py` has the menus, and the actions have the rules."""

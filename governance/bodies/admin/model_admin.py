"""Base classes for the ModelAdmin screens of bodies and people. Edits are written to the ledger, and nothing can be deleted."""

from collections.abc import Collection
from functools import cached_property
from typing import Any

from django.contrib.admin import AdminSite
from django.contrib.admin.options import IncorrectLookupParameters
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path
from django.utils.text import capfirst
from wagtail.admin.auth import permission_required
from wagtail_modeladmin.helpers import ButtonHelper, PermissionHelper
from wagtail_modeladmin.options import ModelAdmin
from wagtail_modeladmin.views import IndexView, InspectView

from governance.bodies.actions import base as base_actions
from governance.bodies.actions import registers
from governance.models import Person
from governance.models.hiding.reader import redacted_rows_filter
from governance.ui.base import get_current_person
from signpost.forms.staff import StaffModelForm


class RegisterPermissions(PermissionHelper):
    """Anyone with the view permission can list and inspect. Only clerks can add and edit."""

    def user_can_list(self, user: Any) -> bool:
        return self.user_has_specific_permission(user, self.get_perm_codename("view"))

    def user_can_inspect_obj(self, user: Any, obj: Any) -> bool:
        return self.user_can_list(user)

    def user_can_create(self, user: Any) -> bool:
        person = getattr(user, "person", None)
        return self.user_can_list(user) and person is not None and not base_actions.validate_register_access(by=person)

    def user_can_edit_obj(self, user: Any, obj: Any) -> bool:
        return self.user_can_create(user) and not registers.validate_can_edit(row=obj, by=user.person)

    def user_can_delete_obj(self, user: Any, obj: Any) -> bool:
        return False


class RegisterButtons(ButtonHelper):
    # A secondary button is illegible on the inspect page's dark footer.
    edit_button_classnames: list[str] = []

    @cached_property
    def editable_ids(self) -> set[int]:
        by = get_current_person(self.request)
        return set(registers.get_editable(self.model, by).values_list("pk", flat=True)) if by else set()

    def get_buttons_for_obj(self, obj: Any, exclude: Collection[str] = (), **classnames: Any) -> list[Any]:
        buttons = []
        if "inspect" not in exclude:
            buttons.append(self.inspect_button(obj.pk, **classnames))
        if obj.pk in self.editable_ids:
            buttons.append(self.edit_button(obj.pk, **classnames))
        return buttons

    def get_primary_button(self, obj: Any) -> Any:
        """Link a board's name to its page. The edit form has none of its members or actions."""
        if isinstance(obj, Person) and obj.pk in self.editable_ids:
            return self.edit_button(obj.pk)
        return self.inspect_button(obj.pk)


class RegisterIndex(IndexView):
    def get_page_title(self) -> str:
        return self.model_admin.get_menu_label()


class GovernanceModelAdmin(ModelAdmin):
    """A ModelAdmin with integer URLs and no delete view, which redirects invalid filters to the unfiltered list."""

    add_to_admin_menu = False
    inspect_view_enabled = True
    index_view_class = RegisterIndex
    permission_helper_class = RegisterPermissions
    button_helper_class = RegisterButtons
    list_per_page = 50
    index_view_extra_css = ["governance/admin.css"]

    def __init__(self, parent: Any = None) -> None:
        super().__init__(parent)
        # Related-field filters get their ordering from a Django admin site, and that app is not installed.
        self.admin_site = AdminSite()

    def register_indexing(self) -> None:
        """Stay out of Wagtail's reference index. These rows refer only to records with no usage or delete view."""

    def get_admin_urls_for_registration(self) -> tuple[URLPattern, ...]:
        """Omit the delete view, and require the view permission, because modeladmin shows history to anyone.

        Only integer keys match, because modeladmin's own URLs raise an error on any other key.
        """
        base = self.url_helper.base_url_path
        name = self.url_helper.get_action_url_name
        guarded = permission_required(f"governance.{self.permission_helper.get_perm_codename('view')}")
        urls = [
            path(f"{base}/", guarded(self.index_view), name=name("index")),
            path(f"{base}/create/", guarded(self.create_view), name=name("create")),
        ]
        urls += [
            path(
                f"{base}/{verb}/<int:instance_pk>/",
                guarded(_with_string_pk(getattr(self, f"{verb}_view"))),
                name=name(verb),
            )
            for verb in ("inspect", "edit", "history")
        ]
        return tuple(urls)

    def get_queryset(self, request: HttpRequest) -> Any:
        """Exclude from search results the rows that the user may not read."""
        queryset = super().get_queryset(request)
        return (
            queryset.exclude(redacted_rows_filter(str(self.model._meta.model_name)))
            if request.GET.get("q")
            else queryset
        )

    def index_view(self, request: HttpRequest) -> HttpResponse:
        if any("\x00" in value for value in request.GET.values()):  # PostgreSQL rejects NUL
            return redirect(self.url_helper.index_url)
        try:
            return super().index_view(request)
        except (IncorrectLookupParameters, ValueError):
            return redirect(self.url_helper.index_url)


def _with_string_pk(view: Any) -> Any:
    """Wrap a view to pass the primary key as a string, which modeladmin expects."""
    return lambda request, instance_pk: view(request, str(instance_pk))


class Inspect(InspectView):
    """An inspect view with capitalised field labels."""

    def get_field_label(self, field_name: str, field: Any = None) -> str:
        return capfirst(super().get_field_label(field_name, field))


class RegisterForm(StaffModelForm):
    """Saves through an action, which writes a ledger entry in the name of the current user."""

    def full_clean(self) -> None:
        """Run the action's validation last, when the instance has the form's values."""
        super().full_clean()
        if not self.is_bound:
            return
        for reason in registers.validate_record(row=self.instance, by=self._by()):
            self.add_error("user" if "user" in self.fields else None, reason)

    def save(self, commit: bool = True) -> Any:
        is_respelt = self.cleaned_data.get("is_respelt", False)
        return registers.save_record(row=self.instance, by=self._by(), is_respelt=is_respelt)

    def _by(self) -> Person:
        return Person.objects.get(user=self.for_user)

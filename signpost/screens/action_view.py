"""The base of every staff form that calls an action."""

from collections.abc import Callable
from functools import cached_property
from http import HTTPStatus
from typing import Any

from django import forms
from django.db.models import Model, QuerySet
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.response import TemplateResponse
from django.urls import reverse
from django.views.generic import FormView
from wagtail.admin import messages
from wagtail.admin.utils import get_valid_next_url_from_request
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin
from wagtail.admin.views.generic.permissions import PermissionCheckedMixin

from signpost.errors import BaseActionError, error_codes
from signpost.forms.staff import as_staff_form

# A breadcrumb's label and URL.
Crumb = tuple[str, str]


def build_breadcrumbs(title: str, *crumbs: Crumb) -> list[dict[str, str]]:
    """Return Wagtail's breadcrumb items, from the home page through `crumbs` to the current page."""
    trail = [("Home", reverse("wagtailadmin_home")), *crumbs, (title, "")]
    return [{"label": label, "url": url} for label, url in trail]


def _add_errors(form: forms.BaseForm, reasons: list[str]) -> None:
    for reason, code in zip(reasons, error_codes(reasons), strict=True):
        form.add_error(None, forms.ValidationError(reason, code=code))


class ActionView(PermissionCheckedMixin, WagtailAdminTemplateMixin, FormView):
    """Validate a form, call an action, and then show its errors, or give a message and redirect.

    The action is called with `by`, the record that the URL's `pk` names, and the form's fields. `page_title`,
    `success_message` and `button` may contain `{object}`.

    The user needs permission to change `model`. A view with no model is for administrators, unless it overrides
    `user_has_permission()`.
    """

    model: type[Model] | None = None
    permission_required = "change"
    # With no fields, the screen is a plain confirmation.
    form_class: type[Any] = forms.Form
    template_name = "signpost/screens/action.html"
    # Shown for a POST that has blocking errors, because a screen's own template and context may assume there are none.
    refusal_template_name = template_name
    # Set these two with `staticmethod()`. The validator takes `by` and the record, and returns the blocking errors.
    action: Callable[..., Any]
    validator: Callable[..., list[str]] | None = None
    # The keyword by which they take the record, if it is not the model's name.
    subject = ""
    # Text shown above the form.
    intro = ""
    # The text of the submit button, if it is not the title.
    button = ""
    success_message = "Saved."
    # An urgent action, such as taking something down, is never refused as out of date.
    is_urgent = False
    # The value that the action returned, for the message and the redirect.
    result: Any = None

    def user_has_permission(self, permission: str) -> bool:
        if self.permission_policy is None:
            return self.request.user.is_superuser
        return super().user_has_permission(permission)

    @cached_property
    def by(self) -> Any:
        """The actor that the action records."""
        return self.request.user

    @cached_property
    def object(self) -> Any:
        return self.get_object()

    def get_queryset(self) -> QuerySet[Any]:
        """Return the records that the user may open."""
        assert self.model is not None
        return self.model._default_manager.all()

    def get_object(self) -> Any:
        """Return the record that the screen is about, or None if the URL names none."""
        if "pk" not in self.kwargs:
            return None
        return get_object_or_404(self.get_queryset(), pk=self.kwargs["pk"])

    def get_arguments(self) -> dict[str, Any]:
        """Return the arguments that the validator and the action share."""
        arguments = {"by": self.by}
        if self.object is not None:
            arguments[self.subject or self.object._meta.model_name] = self.object
        return arguments

    @cached_property
    def blocking_errors(self) -> list[str]:
        return self.get_blocking_errors()

    def get_blocking_errors(self) -> list[str]:
        """Return the reasons why the action cannot run, whatever is entered. They are shown instead of a new form."""
        return self.validator(**self.get_arguments()) if self.validator else []

    def run(self, **values: Any) -> Any:
        """Call the action with the form's cleaned data."""
        return self.action(**self.get_arguments(), **values)

    def submit(self, form: forms.BaseForm) -> Any:
        """Override this in place of `run()` if the action needs the form itself."""
        return self.run(**form.cleaned_data)

    def get_form(self, form_class: type[Any] | None = None) -> Any:
        declared: Any = form_class or self.get_form_class()
        form = super().get_form(as_staff_form(declared))
        form.is_guarded = not self.is_urgent
        form.record = self.object
        form.also_shown = {} if self.blocking_errors else {**form.also_shown, **self.get_also_shown()}
        return form

    def get_also_shown(self) -> dict[str, Any]:
        """Return anything besides the record that the reader vouches for, by label. If it changes, they look again."""
        return {}

    def get_form_kwargs(self) -> dict[str, Any]:
        kwargs = super().get_form_kwargs()
        if issubclass(self.get_form_class(), forms.ModelForm):
            # Django writes the input to the instance, so it has its own. The action needs the record as it was.
            kwargs["instance"] = self.get_object()
        return kwargs

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        form = self.get_form()
        if self.blocking_errors:
            return self._show_blocking_errors(form)
        return self.form_valid(form) if form.is_valid() else self.form_invalid(form)

    def form_valid(self, form: Any) -> HttpResponse:
        try:
            self.result = self.submit(form)
        except BaseActionError as error:
            _add_errors(form, error.reasons)
            return self.form_invalid(form)
        except forms.ValidationError as error:
            form.add_error(None, error)
            return self.form_invalid(form)
        if message := self.get_success_message():
            messages.success(self.request, message)
        return redirect(self.next_url or self.get_success_url())

    def form_invalid(self, form: forms.BaseForm) -> HttpResponse:
        return self.render_to_response(self.get_context_data(form=form), status=HTTPStatus.UNPROCESSABLE_ENTITY)

    def _show_blocking_errors(self, form: forms.BaseForm) -> HttpResponse:
        _add_errors(form, self.blocking_errors)
        context = ActionView.get_context_data(self, form=form)
        return TemplateResponse(
            self.request, self.refusal_template_name, context, status=HTTPStatus.UNPROCESSABLE_ENTITY
        )

    def get_page_title(self) -> str:
        return self._name_object(self.page_title)

    def get_button(self) -> str:
        return self._name_object(self.button) or self.get_page_title()

    def get_success_message(self) -> str:
        return self._name_object(self.success_message)

    def _name_object(self, text: str) -> str:
        """Fill in `{object}`. Its own full stop would double the sentence's."""
        return text.replace("{object}", str(self.object).rstrip(".")) if "{object}" in text else text

    @property
    def next_url(self) -> str:
        """The path in the request's `next` parameter, by which a list has the user back with its filters."""
        url: str = get_valid_next_url_from_request(self.request)
        return url if url.startswith("/") else ""

    def get_success_url(self) -> str:
        """Return `success_url`, or else the last breadcrumb."""
        return str(self.success_url or self._get_parent_url())

    def get_crumbs(self) -> list[Crumb]:
        """Return the breadcrumbs between the home page and this screen."""
        return []

    def _get_parent_url(self) -> str:
        crumbs = self.get_crumbs()
        return crumbs[-1][1] if crumbs else reverse("wagtailadmin_home")

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        return build_breadcrumbs(self.get_page_title(), *self.get_crumbs())

    def _list_typed_texts(self, form: forms.BaseForm) -> list[str]:
        """Return what was posted in the text areas, so that it is not lost when blocking errors replace the form."""
        names = [bound.html_name for bound in form if isinstance(bound.field.widget, forms.Textarea)]
        return [text for name in names if (text := self.request.POST.get(name, "").strip())]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context: dict[str, Any] = super().get_context_data(**kwargs)
        return {
            "object": self.object,
            "intro": self.intro,
            "button": self.get_button(),
            # These replace the form even after a POST, because it may show what the user must not see.
            "blocking_errors": self.blocking_errors,
            "typed_texts": self._list_typed_texts(context["form"]),
            "back_url": self.next_url or self._get_parent_url(),
            **context,
        }

"""The shared `ActionView`, with governance's permission, actor and page."""

from functools import cached_property
from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpResponse

from governance.core.permissions import validate_officer, validate_partnership_officer
from governance.ui.base import READ_ONLY_MESSAGE, can_view_governance, get_current_person, is_information_officer
from governance.ui.base_forms import BaseActionForm
from signpost.screens.action_view import ActionView


class GovernanceActionView(ActionView):
    """Any governance user can open the screen, and `validator` says who can act. Partnership officers can by default."""

    form_class: type[Any] = BaseActionForm
    template_name = "governance/admin/ui/form.html"
    refusal_template_name = template_name
    header_icon = "clipboard-list"

    def user_has_permission(self, permission: str) -> bool:
        return can_view_governance(self.request.user)

    @cached_property
    def by(self) -> Any:
        """The user's `Person`. Without one there is a blocking error, so an action never gets None."""
        return get_current_person(self.request)

    @cached_property
    def blocking_errors(self) -> list[str]:
        return self.get_blocking_errors() if self.by else [READ_ONLY_MESSAGE]

    def get_blocking_errors(self) -> list[str]:
        return super().get_blocking_errors() if self.validator else validate_partnership_officer(self.by)

    def get_form_kwargs(self) -> dict[str, Any]:
        kwargs = super().get_form_kwargs()
        if issubclass(self.get_form_class(), BaseActionForm):
            kwargs.pop("instance", None)  # the form makes its own from `about`
            kwargs |= {"about": self.object, "request": self.request}
        return kwargs

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        if self.by is None:
            raise PermissionDenied(READ_ONLY_MESSAGE)
        return super().post(*args, **kwargs)

    def form_valid(self, form: Any) -> HttpResponse:
        if isinstance(form, BaseActionForm) and form.needs_review:
            return self.render_to_response(self.get_context_data(form=form))
        return super().form_valid(form)


class InformationOfficerView(GovernanceActionView):
    """Only the monitoring officer and the data protection officer can open the screen."""

    def user_has_permission(self, permission: str) -> bool:
        return super().user_has_permission(permission) and is_information_officer(self.request)

    def get_blocking_errors(self) -> list[str]:
        return validate_officer(self.by)

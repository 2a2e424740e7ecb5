"""An editor says that a listing may be wrong, reads who else says so, and settles it. Whoever may see listings reads why."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.admin_base.views import ListingFormView
from localoffer.models import Flag
from localoffer.reviews.actions.flag import flag, settle

MAY_BE_WRONG = "Flag for checking"
WHY_WRONG = "Review flags"


class FlagForm(forms.Form):
    words = forms.CharField(label="Reason", max_length=2000, widget=AdminAutoHeightTextInput)


class FlagView(ListingFormView):
    """What may be wrong with a listing."""

    form_class = FlagForm
    template_name = "localoffer/admin/reviews/flags.html"
    permission_required = "view"
    page_title = MAY_BE_WRONG
    header_icon = "warning"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not request.user.is_authenticated or not self.permission_policy.user_has_permission(request.user, "change"):
            raise PermissionDenied
        if "settle" not in request.POST:
            return super().post(request, *args, **kwargs)
        settle(service=self.object, by=request.user)
        messages.success(request, f"Flags resolved for “{self.object}”.")
        return redirect(self.get_success_url())

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(flags=self.object.flags.open(), **kwargs)

    def form_valid(self, form: FlagForm) -> HttpResponse:
        if not self.request.user.is_authenticated:
            raise PermissionDenied
        flag(service=self.object, reason=Flag.Reason.DOUBTED, words=form.cleaned_data["words"], by=self.request.user)
        messages.success(
            self.request, f"“{self.object}” has been flagged. Families are warned that its details may be wrong."
        )
        return redirect(self.get_success_url())

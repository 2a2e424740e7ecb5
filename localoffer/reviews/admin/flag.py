"""The admin view for flagging a listing and resolving its flags."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.admin_base.views import ListingFormView
from localoffer.models import Flag
from localoffer.reviews.actions.flag import flag, resolve_flags

FLAG_LABEL = "Flag for checking"
REVIEW_FLAGS_LABEL = "Review flags"


class FlagForm(forms.Form):
    words = forms.CharField(label="Reason", max_length=2000, widget=AdminAutoHeightTextInput)


class FlagView(ListingFormView):
    """Show a listing's open flags. Adding or resolving one needs the change permission."""

    form_class = FlagForm
    template_name = "localoffer/admin/reviews/flags.html"
    permission_required = "view"
    page_title = FLAG_LABEL
    header_icon = "warning"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not request.user.is_authenticated or not self.permission_policy.user_has_permission(request.user, "change"):
            raise PermissionDenied
        if "settle" not in request.POST:
            return super().post(request, *args, **kwargs)
        resolve_flags(service=self.object, by=request.user)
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

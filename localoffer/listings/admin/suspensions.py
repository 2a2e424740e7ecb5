"""The admin view for suspending a listing, lifting a suspension and reading past reasons."""

from typing import Any

from django import forms
from django.urls import reverse
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.listings.actions.suspend import lift, suspend
from localoffer.ui.tables import add_user_names
from localoffer.ui.views import ListingActionView

SUSPEND = "Suspend now"
SUSPENDED = "Review suspension"


class PrivateReasonForm(forms.Form):
    reason = forms.CharField(
        label="Reason",
        widget=AdminAutoHeightTextInput,
        help_text="Only staff who can suspend listings can read this. Families, providers and other editors cannot.",
        error_messages={"required": "Enter a reason. Only staff who can suspend listings can read it."},
    )


class SuspendForm(PrivateReasonForm):
    """`act` records which button the user saw, in case the listing has changed since."""

    act = forms.ChoiceField(choices=[("suspend", SUSPEND), ("lift", "Lift suspension")], widget=forms.HiddenInput)


class SuspendView(ListingActionView):
    """Suspend or reinstate one listing. Even viewing needs the suspend permission."""

    is_urgent = True
    form_class = SuspendForm
    template_name = "localoffer/admin/listings/suspend.html"
    permission_required = "suspend"
    header_icon = "no-view"

    def get_page_title(self) -> str:
        return "Suspended" if self.object.suspended_on else SUSPEND

    def get_success_url(self) -> str:
        return reverse("service:index")

    def get_initial(self) -> dict[str, Any]:
        return {"act": "lift" if self.object.suspended_on else "suspend"}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        times = add_user_names(self.object.suspensions.all(), "suspended_by", "lifted_by")
        return super().get_context_data(times=times, **kwargs)

    def run(self, **values: Any) -> str:
        if values["act"] == "suspend":
            suspend(service=self.object, reason=values["reason"], by=self.by)
            return f"“{self.object}” is suspended. Families are told that it is not available."
        lift(service=self.object, reason=values["reason"], by=self.by)
        return f"“{self.object}” is no longer suspended."

    def get_success_message(self) -> str:
        return str(self.result)

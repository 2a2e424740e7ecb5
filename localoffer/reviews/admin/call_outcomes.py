"""The screens that record the outcome of a call. Their forms are on the call's page."""

from django import forms
from django.template.defaultfilters import pluralize
from django.urls import reverse

from localoffer.models import ReviewRequest, Service
from localoffer.reviews.actions import call
from signpost.screens.action_view import ActionView, Crumb


class RoleForm(forms.Form):
    """A phone confirmation. It names the listings shown on the page, because more may have been added since."""

    role = forms.CharField(
        label="Role of the person you spoke to",
        max_length=200,
        help_text="For example, “manager”. The role is published, so do not enter a name.",
    )
    listings = forms.ModelMultipleChoiceField(Service.objects.all(), widget=forms.MultipleHiddenInput)


class AddressForm(forms.Form):
    """A corrected email address."""

    address = forms.EmailField(label="Correct email address", help_text="Saved to their record.")


class OutcomeView(ActionView):
    model = ReviewRequest
    subject = "request"
    http_method_names = ["post"]

    def get_crumbs(self) -> list[Crumb]:
        return [
            ("Call list", reverse("reviews:index")),
            (str(self.object), reverse("reviews:call", args=[self.object.pk])),
        ]

    def get_success_url(self) -> str:
        is_open = ReviewRequest.objects.open().filter(pk=self.object.pk).exclude(call_reason="").exists()
        return super().get_success_url() if is_open else reverse("reviews:index")


class ConfirmedView(OutcomeView):
    page_title = "Record phone confirmation"
    form_class = RoleForm
    action = staticmethod(call.record_phone_confirmation)

    def get_success_message(self) -> str:
        return f"{self.result} listing{pluralize(self.result)} confirmed by phone."


class NoAnswerView(OutcomeView):
    page_title = "Record unanswered call"
    action = staticmethod(call.record_unanswered_call)
    success_message = "Unanswered call recorded. The organisation has moved to the end of the call list."


class BouncedView(OutcomeView):
    page_title = "Record bounced email"
    action = staticmethod(call.record_bounce)
    success_message = "Bounced email recorded. Find the correct address."


class CorrectEmailView(OutcomeView):
    page_title = "Update address and resend"
    form_class = AddressForm
    action = staticmethod(call.correct_address)

    def get_success_message(self) -> str:
        if self.result:
            return f"Email address saved. We have emailed the {'owner' if self.object.owner else 'provider'}."
        return "Email address saved. The email could not be sent. We will try again tomorrow."

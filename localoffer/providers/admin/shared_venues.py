"""The screen on which a moderator decides whether a shared venue is confidential."""

from django import forms
from django.urls import reverse

from localoffer.models import VenueQuestion
from localoffer.providers.actions import shared_venues
from localoffer.providers.admin.queue import QUEUE_TITLE
from signpost.screens.action_view import ActionView, Crumb


class VenueQuestionForm(forms.Form):
    is_confidential = forms.TypedChoiceField(
        label="Should these listings hide the address too?",
        choices=[("yes", "Yes, it is a home or a refuge"), ("no", "No, it is a public venue")],
        coerce=lambda answer: answer == "yes",
        widget=forms.RadioSelect,
        error_messages={"required": "Select whether to hide the address."},
    )


class VenueQuestionView(ActionView):
    model = VenueQuestion
    subject = "question"
    form_class = VenueQuestionForm
    template_name = "localoffer/admin/providers/shared_venue.html"
    page_title = "Check a shared address"
    button = "Save answer"
    action = staticmethod(shared_venues.answer_question)
    validator = staticmethod(shared_venues.validate_answer)

    def user_has_permission(self, permission: str) -> bool:
        return self.request.user.has_perm("localoffer.change_patch")

    def get_crumbs(self) -> list[Crumb]:
        return [(QUEUE_TITLE, reverse("changes:index"))]

    def get_success_message(self) -> str:
        if self.object.venue.mask_exact_address:
            return "The address is now hidden on every listing."
        return "The address stays public on the other listings."

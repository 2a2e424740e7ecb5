"""The admin view for confirming a listing, a venue or its accessibility."""

from typing import Any

from django import forms
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from wagtail.admin import messages

from localoffer.admin_base.views import ListingFormView
from localoffer.models import CheckedBy, Service, Way
from localoffer.reviews.actions.confirm import (
    Confirmer,
    confirm,
    confirm_access,
    confirm_place,
    get_last_staff_role,
    get_latest_confirmations,
    validate_confirmation,
    withdraw_confirmation,
)

CONFIRM = "Confirm details"
ALL = "listing"
WAYS = {
    Way.READING: "From their website or documents",
    Way.VISIT: "On a visit",
    Way.PHONE: "By phone",
}


class ConfirmerForm(forms.Form):
    """Record who confirmed something, and how."""

    by = forms.ChoiceField(
        label="Confirmed by",
        choices=[(CheckedBy.COUNCIL, "The council"), (CheckedBy.PROVIDER, "The provider")],
        widget=forms.RadioSelect,
        initial=CheckedBy.COUNCIL,
    )
    way = forms.ChoiceField(label="Method", choices=list(WAYS.items()), widget=forms.RadioSelect, initial=Way.READING)
    role = forms.CharField(
        label="Role of the person confirming",
        max_length=200,
        help_text="For example, “Local Offer officer” or “pool manager”. The role is published, so do not enter a name.",
    )

    def get_confirmer(self, user: Any) -> Confirmer:
        data = self.cleaned_data
        return Confirmer(CheckedBy(data["by"]), data["role"], Way(data["way"]), recorded_by=user)


class ConfirmForm(ConfirmerForm):
    """Record what was confirmed of one listing."""

    what = forms.ChoiceField(label="Details checked", widget=forms.RadioSelect, initial=ALL)
    field_order = ["what"]

    def __init__(self, *args: Any, service: Service, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.places = {str(venue.pk): venue for venue in service.places.select_related("location")}
        several = len(self.places) > 1
        choices = [(ALL, "The whole listing")]
        for key, venue in self.places.items():
            if several:
                choices.append((f"place-{key}", f"Times, prices and contacts at {venue.location}"))
            choices.append((f"access-{key}", f"Accessibility at {venue.location}"))
        what = self.fields["what"]
        assert isinstance(what, forms.ChoiceField)
        what.choices = choices

    def save(self, *, service: Service, user: Any) -> None:
        """Save the confirmation, recorded by `user`."""
        confirmer = self.get_confirmer(user)
        scope, _, key = self.cleaned_data["what"].partition("-")
        if scope == "place":
            confirm_place(place=self.places[key], confirmer=confirmer)
        elif scope == "access":
            confirm_access(location=self.places[key].location, confirmer=confirmer)
        else:
            confirm(service=service, confirmer=confirmer)


class ConfirmView(ListingFormView):
    """Confirm a listing, or withdraw its latest confirmation."""

    form_class = ConfirmForm
    template_name = "localoffer/admin/reviews/confirm.html"
    page_title = CONFIRM
    header_icon = "check"

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "take_back" not in request.POST:
            return super().post(request, *args, **kwargs)
        last = {
            str(confirmation.pk): confirmation for confirmation in get_latest_confirmations(self.object).values()
        }.get(request.POST["take_back"])
        if last is None:
            messages.error(
                request, "Nothing was changed, because someone else has since added or withdrawn a confirmation."
            )
        else:
            withdraw_confirmation(said=last, by=self.user)
            messages.success(request, f"Confirmation withdrawn for “{self.object}”.")
        return redirect(self.get_success_url())

    def get_initial(self) -> dict[str, Any]:
        return {"role": get_last_staff_role(self.request.user)}

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"service": self.object}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        opened = timezone.now().isoformat()
        return super().get_context_data(last_said=get_latest_confirmations(self.object), opened=opened, **kwargs)

    def form_valid(self, form: ConfirmForm) -> HttpResponse:
        if error := validate_confirmation([self.object], opened=self.request.POST.get("opened", "")):
            form.add_error(None, forms.ValidationError(error, code="cannot_confirm"))
            return self.form_invalid(form)
        form.save(service=self.object, user=self.request.user)
        messages.success(self.request, f"Details confirmed for “{self.object}”.")
        return redirect(self.get_success_url())

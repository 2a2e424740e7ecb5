"""Admin views for accepting or refusing a provider's claim to a listing."""

from typing import Any

from django import forms
from django.core.exceptions import NON_FIELD_ERRORS
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.views.generic import DetailView
from wagtail.admin import messages
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.models import Claim, ClaimState, Service
from localoffer.providers import editable_fields
from localoffer.providers.actions import claims
from localoffer.providers.admin.queue import QUEUE_TITLE, list_edit_links, url_for_listing
from localoffer.providers.forms.claim import DETAIL_LABELS
from localoffer.suggestions.suggester import suggest_categories
from localoffer.ui.views import BaseAdminView, WorkListViewSet
from signpost.forms.text_limits import TextLimitsMixin
from signpost.screens.action_view import ActionView, Crumb


class AcceptForm(TextLimitsMixin, forms.Form):
    """Choose the access to grant for an existing listing."""

    whole_organisation = forms.TypedChoiceField(
        label="Access",
        choices=[("", "This listing only"), ("yes", "All the organisation’s listings, including any added later")],
        coerce=bool,
        required=False,
        empty_value=False,  # type: ignore[arg-type]  # the stubs allow only text
        widget=forms.RadioSelect,
    )
    reason = forms.CharField(label="Message to the provider", required=False, widget=AdminAutoHeightTextInput)


class AcceptNewForm(TextLimitsMixin, WagtailAdminModelForm):
    """Check and correct a new listing."""

    whole_organisation = AcceptForm.base_fields["whole_organisation"]
    reason = AcceptForm.base_fields["reason"]
    description = forms.CharField(required=False, widget=AdminAutoHeightTextInput)
    use_photo = forms.BooleanField(label="Use the photo", required=False, initial=True)
    version = forms.CharField(required=False, widget=forms.HiddenInput)

    class Meta:
        model = Claim
        fields = ["organization"]

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        claim = self.instance
        self.initial.update(description=claim.description, version=claim.version)
        suggested = suggest_categories(name=claim.name, description=claim.description, kind=claim.kind)
        for key, codes in suggested.items():
            # A provider may choose no needs, but a listing needs a topic.
            is_chosen = key in claim.details or (key == "need" and claim.details)
            hint = "Shown to the provider." if is_chosen else "Any ticks are suggested from the description."
            self.fields[key] = editable_fields.build_term_checkboxes(key, editable_fields.get_field(key).label, hint)
            terms = editable_fields.get_terms(key, claim.details.get(key, ()) if is_chosen else codes)
            self.initial[key] = [term.code for term in terms]
        self.fields["topic"].required = self.fields["description"].required = "publish" in self.data
        self.fields["topic"].error_messages["required"] = "Select a topic, so that families can browse to this listing."
        if "photo" not in claim.details:
            del self.fields["use_photo"]
        self.order_fields(["use_photo", "description", "topic", "need"])

    @property
    def arguments(self) -> dict[str, Any]:
        """Keyword arguments for `claims.accept()`, once the form is valid."""
        cleaned = dict(self.cleaned_data)
        edits: dict[str, Any] = {key: sorted(cleaned.pop(key)) for key in ("topic", "need")}
        if (description := cleaned.pop("description")) and description.split() != self.instance.description.split():
            edits["description"] = description
        if not cleaned.pop("use_photo", True):
            edits["photo"] = {"id": None, "alt": ""}
        return cleaned | {"edits": edits, "publish": "publish" in self.data, "version": cleaned["version"] or None}


class RejectForm(forms.Form):
    reason = forms.CharField(
        label="Reason",
        widget=AdminAutoHeightTextInput,
        help_text="We will email this to the provider.",
    )


def _describe_claim(claim: Claim, user: Any) -> dict[str, Any]:
    """Return the context for `claim_said.html`."""
    claimed = claim.service
    owner = claimed.organization if claimed else claim.organization
    return {
        "owner": owner,
        "others": owner.services.order_by("name") if owner else (),
        "listing_url": url_for_listing(claimed, user) if claimed else "",
        "details": [
            (label, editable_fields.format_value(key, claim.details[key]))
            for key, label in DETAIL_LABELS.items()
            if key in claim.details
        ],
        "photo": editable_fields.get_image(claim.details.get("photo")),
        "is_duplicate": not claimed and Service.objects.filter(name__iexact=claim.name).exists(),
    }


class ClaimView(BaseAdminView, DetailView):
    """Show a claim, its evidence and the listings it would give access to."""

    model = Claim
    permission_required = "change"
    template_name = "localoffer/admin/providers/claim.html"

    def get_page_title(self) -> str:
        return self.object.name

    def get_page_subtitle(self) -> str:
        return "New listing" if self.object.is_new else "Existing listing"

    def get_crumbs(self) -> list[Crumb]:
        return [(QUEUE_TITLE, reverse("changes:index"))]

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        claim = self.get_object()
        if claim.is_new and claim.state == ClaimState.WAITING:  # review and publish on one page
            return redirect("claims:accept", claim.pk)
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        is_pending = self.object.state == ClaimState.WAITING
        actions = [
            (AcceptView.page_title, reverse("claims:accept", args=[self.object.pk])),
            (RejectView.page_title, reverse("claims:refuse", args=[self.object.pk])),
        ]
        if not is_pending:
            actions = list_edit_links(self.object, self.request.user)
        context = _describe_claim(self.object, self.request.user)
        return super().get_context_data(acts=actions, is_pending=is_pending, **context, **kwargs)


class ClaimActionView(ActionView):
    model = Claim
    template_name = "localoffer/admin/providers/claim_act.html"
    success_message = ""

    def get_crumbs(self) -> list[Crumb]:
        return [
            (QUEUE_TITLE, reverse("changes:index")),
            (self.object.name, reverse("claims:detail", args=[self.object.pk])),
        ]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**_describe_claim(self.object, self.by), **kwargs)

    def run(self, **values: Any) -> None:
        super().run(**values)
        outcome = "Listing published" if values.get("publish") else "Decision saved"
        buttons = [messages.button(url, label) for label, url in list_edit_links(self.get_object(), self.by)]
        messages.success(self.request, f"{outcome}. We have emailed the provider.", buttons=buttons)

    def get_success_url(self) -> str:
        return reverse("changes:index")


class AcceptView(ClaimActionView):
    page_title = "Accept claim"
    action = staticmethod(claims.accept)

    def get_form_class(self) -> type[Any]:
        return AcceptNewForm if self.object.is_new else AcceptForm

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(is_proposal=self.object.is_new, **kwargs)

    def submit(self, form: Any) -> None:
        arguments = form.arguments if self.object.is_new else form.cleaned_data
        self.run(**arguments)

    def form_invalid(self, form: forms.BaseForm) -> HttpResponse:
        if form.has_error(NON_FIELD_ERRORS, "claim_changed"):  # start again from the provider's new text
            messages.warning(self.request, form.non_field_errors()[0])
            return redirect(self.request.path)
        return super().form_invalid(form)


class RejectView(ClaimActionView):
    page_title = "Reject claim"
    form_class = RejectForm
    action = staticmethod(claims.reject)


class ClaimViewSet(WorkListViewSet):
    """Claims come from providers, and are listed with their change requests."""

    model = Claim
    name = "claims"
    icon = "key"
    menu_label = "New listings and claims"
    form_fields = ["role"]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("<int:pk>/", self.construct_view(ClaimView), name="detail"),
            path("<int:pk>/accept/", self.construct_view(AcceptView), name="accept"),
            path("<int:pk>/refuse/", self.construct_view(RejectView), name="refuse"),
        ]

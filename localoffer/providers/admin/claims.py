"""Admin views for accepting or refusing a provider's claim to a listing."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import DetailView, FormView
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.ui.tables import BooleanColumn, Column, TitleColumn
from wagtail.admin.views import generic
from wagtail.admin.widgets import AdminAutoHeightTextInput

from localoffer.admin_base.tables import DayColumn
from localoffer.admin_base.views import BaseAdminView, WorkListViewSet
from localoffer.exceptions import ActionError
from localoffer.models import Claim, ClaimState
from localoffer.providers.actions import claims
from localoffer.providers.admin.links import url_for_listing


class AcceptForm(forms.Form):
    """Choose the access to grant for an existing listing."""

    only_this = forms.TypedChoiceField(
        label="Access",
        choices=[("", "All the organisation’s listings"), ("yes", "This listing only")],
        coerce=bool,
        required=False,
        widget=forms.RadioSelect,
    )
    reason = forms.CharField(
        label="Message to the provider", required=False, max_length=2_000, widget=AdminAutoHeightTextInput
    )


class AcceptNewForm(WagtailAdminModelForm):
    """Choose the organisation for a new listing. By default, this grants no access to its other listings."""

    only_this = forms.TypedChoiceField(
        label="Access",
        choices=[("yes", "This listing only"), ("", "All the organisation’s listings")],
        coerce=bool,
        required=False,
        initial="yes",
        widget=forms.RadioSelect,
    )
    reason = AcceptForm.base_fields["reason"]

    class Meta:
        model = Claim
        fields = ["organization"]


class RejectForm(forms.Form):
    reason = forms.CharField(
        label="Reason",
        max_length=2_000,
        widget=AdminAutoHeightTextInput,
        help_text="We will email this to the provider.",
    )


class ClaimFilterSet(WagtailFilterSet):
    class Meta:
        model = Claim
        fields = ["state", "is_new"]


class ClaimIndexView(generic.IndexView):
    page_title = "Listing claims"

    def get_base_queryset(self) -> QuerySet:
        return Claim.objects.in_queue_order()


class ClaimMixin(BaseAdminView, SingleObjectMixin):
    """Base for views of one claim."""

    model = Claim
    header_icon = "key"
    permission_required = "change"
    index_url_name = ""
    detail_url_name = ""
    act_url_name = ""

    def get_queryset(self) -> QuerySet:
        return Claim.objects.select_related("service__organization", "organization")

    def get_page_title(self) -> str:
        return self.object.name

    def get_page_subtitle(self) -> str:
        return "New listing" if self.object.is_new else "Existing listing"

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [(reverse(self.index_url_name), "Listing claims")]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        owner = self.object.service.organization if self.object.service else self.object.organization
        others = owner.services.order_by("name") if owner else ()
        claimed = self.object.service
        listing_url = url_for_listing(claimed, self.request.user) if claimed else ""
        return super().get_context_data(owner=owner, others=others, listing_url=listing_url, **kwargs)


class ClaimView(ClaimMixin, DetailView):
    """Show a claim, its evidence and the listings it would give access to."""

    template_name = "localoffer/admin/providers/claim.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        is_pending = self.object.state == ClaimState.WAITING
        actions = [
            (label, reverse(self.act_url_name, args=(self.object.pk, action)))
            for action, label in (("accept", "Accept claim"), ("refuse", "Reject claim"))
        ]
        return super().get_context_data(acts=actions if is_pending else [], **kwargs)


class ClaimActionView(ClaimMixin, FormView):
    """Accept or reject a claim."""

    template_name = "localoffer/admin/providers/claim_act.html"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        if kwargs["act"] not in ("accept", "refuse"):
            raise Http404
        self.object = self.get_object()

    def get_form_class(self) -> type[Any]:
        if self.kwargs["act"] == "refuse":
            return RejectForm
        return AcceptNewForm if self.object.is_new else AcceptForm

    def get_form_kwargs(self) -> dict[str, Any]:
        kwargs = super().get_form_kwargs()
        return kwargs | {"instance": self.object} if self.get_form_class() is AcceptNewForm else kwargs

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        label = "Accept claim" if self.kwargs["act"] == "accept" else "Reject claim"
        back = reverse(self.detail_url_name, args=(self.object.pk,))
        return super().get_context_data(label=label, back_url=back, **kwargs)

    def form_valid(self, form: Any) -> HttpResponse:
        if not self.request.user.is_authenticated:
            raise PermissionDenied
        action: Callable[..., Any] = claims.accept if self.kwargs["act"] == "accept" else claims.reject
        try:
            action(claim=Claim.objects.get(pk=self.object.pk), by=self.request.user, **form.cleaned_data)
        except ActionError as error:
            form.add_error(None, forms.ValidationError(str(error), code=error.code))
            return self.form_invalid(form)
        messages.success(self.request, "Decision saved. We have emailed the provider.")
        return redirect(reverse(self.index_url_name))


class ClaimViewSet(WorkListViewSet):
    """Claims come from providers, and cannot be added in the admin."""

    model = Claim
    name = "claims"
    icon = "key"
    menu_label = "Listing claims"
    index_view_class = ClaimIndexView
    form_fields = ["role"]
    filterset_class = ClaimFilterSet

    @cached_property
    def list_display(self) -> list[Column]:
        return [
            TitleColumn("name", label="Listing", url_name=self.get_url_name("detail")),
            BooleanColumn("is_new", label="New"),
            Column("get_state_display", label="Status"),
            Column("email", label="From", classname="on-wide-screens"),
            DayColumn("received_on", label="Received", sort_key="received_on"),
        ]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.index_view, name="index"),
            path("results/", self.index_results_view, name="index_results"),
            path("<int:pk>/", self.screen(ClaimView), name="detail"),
            path("<int:pk>/<slug:act>/", self.screen(ClaimActionView), name="act"),
        ]

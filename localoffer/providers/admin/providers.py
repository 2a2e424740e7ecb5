"""Admin views for listing providers, ending their access and marking them as trusted."""

from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.utils.functional import cached_property
from django.views.generic import FormView
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages
from wagtail.admin.ui.tables import Column
from wagtail.admin.views import generic

from localoffer.admin_base.tables import DayColumn
from localoffer.admin_base.views import BaseAdminView, WorkListViewSet, WorkTitleColumn
from localoffer.models import ProviderAccess, Trust
from localoffer.providers.actions import claims
from localoffer.providers.actions.trust import count_consecutive_accepted, is_trusted, set_trust


class ProviderIndexView(generic.IndexView):
    page_title = "Provider accounts"

    def get_base_queryset(self) -> QuerySet:
        return ProviderAccess.objects.select_related("provider", "organization", "service")


class TrustForm(forms.Form):
    trust = forms.ChoiceField(label="Trust this provider", choices=Trust.choices, widget=forms.RadioSelect)


class EndAccessView(BaseAdminView, SingleObjectMixin, FormView):
    """End a provider's access. The page also has the trust form."""

    model = ProviderAccess
    template_name = "localoffer/admin/providers/end_access.html"
    header_icon = "user"
    permission_required = "change"
    page_title = "Provider"
    form_class = forms.Form
    index_url_name = ""
    trust_url_name = ""

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.object = self.get_object()

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [(reverse(self.index_url_name), "Provider accounts")]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        provider = self.object.provider
        form = kwargs.get("form")
        return super().get_context_data(
            trust_form=form if isinstance(form, TrustForm) else TrustForm(initial={"trust": provider.trust}),
            trust_url=reverse(self.trust_url_name, args=(self.object.pk,)),
            trusted=is_trusted(provider),
            in_a_row=count_consecutive_accepted(provider, most=100),
            **kwargs,
        )

    def form_valid(self, form: forms.Form) -> HttpResponse:
        if not self.request.user.is_authenticated:
            raise PermissionDenied
        if self.object.ended_on is None:
            claims.end_access(access=self.object, by=self.request.user)
        messages.success(self.request, f"{self.object.provider} no longer manages {self.object.of}.")
        return redirect(reverse(self.index_url_name))


class TrustView(EndAccessView):
    """Set whether a provider is trusted, for all their listings."""

    form_class = TrustForm

    def form_valid(self, form: forms.Form) -> HttpResponse:
        if not self.request.user.is_authenticated:
            raise PermissionDenied
        set_trust(provider=self.object.provider, trust=form.cleaned_data["trust"], by=self.request.user)
        messages.success(self.request, f"Trust setting saved for {self.object.provider}.")
        return redirect(reverse(self.index_url_name))


class ProviderViewSet(WorkListViewSet):
    """Provider access is granted through claims. It can only be ended here."""

    model = ProviderAccess
    name = "providers"
    icon = "user"
    menu_label = "Provider accounts"
    index_view_class = ProviderIndexView
    form_fields = ["role"]
    linked_url_names = ("index", "trust")
    search_fields = ["provider__email", "organization__name", "service__name"]
    search_backend_name = None

    @cached_property
    def list_display(self) -> list[Column]:
        return [
            WorkTitleColumn("provider", label="Provider", url_name=self.get_url_name("end")),
            Column("of", label="Manages"),
            Column("role", label="Role", classname="on-wide-screens"),
            DayColumn("given_on", label="Since", sort_key="given_on"),
            DayColumn("ended_on", label="Ended", sort_key="ended_on"),
        ]

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", self.index_view, name="index"),
            path("results/", self.index_results_view, name="index_results"),
            path("<int:pk>/", self.screen(EndAccessView), name="end"),
            path("<int:pk>/trust/", self.screen(TrustView), name="trust"),
        ]

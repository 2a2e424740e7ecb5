"""Admin views for accepting or refusing a provider's claim to a listing."""

from collections.abc import Callable
from typing import Any

from django import forms
from django.core.exceptions import PermissionDenied
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import URLPattern, path, reverse
from django.views.generic import DetailView, FormView
from django.views.generic.detail import SingleObjectMixin
from wagtail.admin import messages

from localoffer.admin_base.views import BaseAdminView, WorkListViewSet
from localoffer.exceptions import ActionError
from localoffer.models import Claim, ClaimState, Service
from localoffer.providers import editable_fields
from localoffer.providers.actions import claims
from localoffer.providers.admin.claim_forms import AcceptForm, AcceptNewForm, RejectForm
from localoffer.providers.admin.links import list_edit_links, url_for_listing
from localoffer.providers.admin.queue import QUEUE_TITLE, redirect_claims
from localoffer.providers.forms.claim import DETAIL_LABELS


class ClaimMixin(BaseAdminView, SingleObjectMixin):
    """Base for views of one claim."""

    model = Claim
    header_icon = "key"
    permission_required = "change"
    detail_url_name = ""
    act_url_name = ""

    def get_queryset(self) -> QuerySet:
        return Claim.objects.select_related("service__organization", "organization")

    def get_page_title(self) -> str:
        return self.object.name

    def get_page_subtitle(self) -> str:
        return "New listing" if self.object.is_new else "Existing listing"

    def get_parent_breadcrumbs(self) -> list[tuple[str, str]]:
        return [(reverse("changes:index"), QUEUE_TITLE)]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        owner = self.object.service.organization if self.object.service else self.object.organization
        others = owner.services.order_by("name") if owner else ()
        claimed = self.object.service
        listing_url = url_for_listing(claimed, self.request.user) if claimed else ""
        details = self.object.details
        return super().get_context_data(
            owner=owner,
            others=others,
            listing_url=listing_url,
            details=[
                (label, editable_fields.format_value(key, details[key]))
                for key, label in DETAIL_LABELS.items()
                if key in details
            ],
            photo=editable_fields.get_image(details.get("photo")),
            is_duplicate=not claimed and Service.objects.filter(name__iexact=self.object.name).exists(),
            **kwargs,
        )


class ClaimView(ClaimMixin, DetailView):
    """Show a claim, its evidence and the listings it would give access to."""

    template_name = "localoffer/admin/providers/claim.html"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        claim = self.get_object()
        if claim.is_new and claim.state == ClaimState.WAITING:  # review and publish on one page
            return redirect(self.act_url_name, claim.pk, "accept")
        return super().get(request, *args, **kwargs)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        is_pending = self.object.state == ClaimState.WAITING
        actions = [
            (label, reverse(self.act_url_name, args=(self.object.pk, action)))
            for action, label in (("accept", "Accept claim"), ("refuse", "Reject claim"))
        ]
        if not is_pending:
            actions = list_edit_links(self.object, self.request.user)
        return super().get_context_data(acts=actions, is_pending=is_pending, **kwargs)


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
        if self.get_form_class() is AcceptNewForm:
            kwargs["reject_url"] = reverse(self.act_url_name, args=(self.object.pk, "refuse"))
        return super().get_context_data(label=label, back_url=back, **kwargs)

    def form_valid(self, form: Any) -> HttpResponse:
        if not self.request.user.is_authenticated:
            raise PermissionDenied
        action: Callable[..., Any] = claims.accept if self.kwargs["act"] == "accept" else claims.reject
        arguments = form.arguments if isinstance(form, AcceptNewForm) else form.cleaned_data
        try:
            action(claim=Claim.objects.get(pk=self.object.pk), by=self.request.user, **arguments)
        except ActionError as error:
            if error.code == "claim_changed":
                messages.warning(self.request, str(error))
                return redirect(self.request.path)
            form.add_error(None, forms.ValidationError(str(error), code=error.code))
            return self.form_invalid(form)
        outcome = "Listing published" if arguments.get("publish") else "Decision saved"
        links = list_edit_links(self.get_object(), self.request.user)
        buttons = [messages.button(url, label) for label, url in links]
        messages.success(self.request, f"{outcome}. We have emailed the provider.", buttons=buttons)
        return redirect(reverse("changes:index"))


class ClaimViewSet(WorkListViewSet):
    """Claims come from providers, and are listed with their change requests."""

    model = Claim
    name = "claims"
    icon = "key"
    menu_label = "New listings and claims"
    form_fields = ["role"]
    linked_url_names = ("detail", "act")

    def get_urlpatterns(self) -> list[URLPattern]:
        return [
            path("", redirect_claims, name="index"),
            path("results/", redirect_claims, name="index_results"),
            path("<int:pk>/", self.screen(ClaimView), name="detail"),
            path("<int:pk>/<slug:act>/", self.screen(ClaimActionView), name="act"),
        ]

"""The screens of Check access and booking. With `next` in its URL, it edits one venue and returns there."""

from typing import Any
from uuid import UUID

from django.db import transaction
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.auth import permission_required
from wagtail.admin.utils import get_valid_next_url_from_request

from localoffer.listings.admin.check_access.actions import save_access, save_joining
from localoffer.listings.admin.check_access.forms import AccessForm
from localoffer.listings.admin.check_access.joining_forms import JoiningForm, build_joining_forms
from localoffer.listings.admin.queues import ACCESS, QuestionView
from localoffer.models import Location, Service
from localoffer.privacy.admin import warn_about_privacy

_TEXT_CHANGED = "The quoted text changed after you opened the page. Check your answers against it, then save again."


class AccessView(QuestionView):
    queue = ACCESS
    template_name = "localoffer/admin/listings/check_access/question.html"

    def get_next_url(self) -> str:
        return get_valid_next_url_from_request(self.request) or super().get_next_url()

    def get(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._render(self._build_form(None, get_object_or_404(Location, pk=kwargs["pk"])))

    @transaction.atomic
    def post(self, request: Any, pk: UUID) -> HttpResponse:
        venue = get_object_or_404(Location.objects.select_for_update(), pk=pk)
        form = self._build_form(request.POST, venue)
        if request.POST.get("version") != form.version:
            messages.error(request, _TEXT_CHANGED)
            return self._render(form)
        if not form.is_valid():
            return self._render(form)
        # Saving can move the venue in the queue.
        next_url = self.get_next_url()
        save_access(form=form, by=request.user)
        edit_url = reverse("location:edit", args=[pk])
        self.report_saved(f"Saved the answers for “{venue}”.", key=pk, edit_url=edit_url, noun="venue")
        warn_about_privacy(request, venue)
        return redirect(next_url)

    def _build_form(self, data: Any, venue: Location) -> AccessForm:
        return AccessForm(data, venue, can_change_listings=self.request.user.has_perm("localoffer.change_service"))

    def _render(self, form: AccessForm) -> HttpResponse:
        is_in_queue = not get_valid_next_url_from_request(self.request)
        return self.render_to_response(self.get_context_data(form=form, is_in_queue=is_in_queue))


class _ListingView(QuestionView):
    """A listing that has no venue in the queue."""

    queue = ACCESS
    template_name = "localoffer/admin/listings/check_access/listing.html"

    def get(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._render(self._build_form(None))

    @transaction.atomic
    def post(self, request: Any, pk: UUID) -> HttpResponse:
        get_object_or_404(Service.objects.select_for_update(), pk=pk)
        form = self._build_form(request.POST)
        if request.POST.get("version") != form.version:
            messages.error(request, _TEXT_CHANGED)
            return self._render(form)
        if not form.is_valid():
            return self._render(form)
        save_joining(form=form, by=request.user)
        edit_url = reverse("service:edit", args=[pk])
        self.report_saved(f"Saved the answers for “{form.listing}”.", key=pk, edit_url=edit_url)
        return redirect(self.get_next_url())

    def _build_form(self, data: Any) -> JoiningForm:
        listings = Service.objects.filter(pk=self.kwargs["pk"])
        found = build_joining_forms(data, listings)
        return found[0] if found else JoiningForm(data, listings.get(), [])

    def _render(self, form: JoiningForm) -> HttpResponse:
        return self.render_to_response(self.get_context_data(form=form, is_in_queue=True))


def show_question(request: HttpRequest, pk: UUID) -> HttpResponse:
    """The queue's keys are those of venues and of listings."""
    view = AccessView.as_view()
    if Service.objects.filter(pk=pk).exists():
        view = permission_required("localoffer.change_service")(_ListingView.as_view())
    response: HttpResponse = view(request, pk=pk)
    return response

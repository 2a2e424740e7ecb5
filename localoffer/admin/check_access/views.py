"""The Check access screen. With `next` in its URL, it edits one venue and returns there."""

from typing import Any
from uuid import UUID

from django.db import transaction
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.utils import get_valid_next_url_from_request

from localoffer.admin.check_access.actions import save_access
from localoffer.admin.check_access.forms import AccessForm
from localoffer.admin.privacy_warnings import warn_about_privacy
from localoffer.admin.queues import ACCESS, QuestionView
from localoffer.models import Location


class AccessView(QuestionView):
    queue = ACCESS
    template_name = "localoffer/admin/check_access/question.html"

    def get_next_url(self) -> str:
        return get_valid_next_url_from_request(self.request) or super().get_next_url()

    def get(self, request: Any, *args: Any, **kwargs: Any) -> HttpResponse:
        return self._render(self._build_form(None, get_object_or_404(Location, pk=kwargs["pk"])))

    @transaction.atomic
    def post(self, request: Any, pk: UUID) -> HttpResponse:
        venue = get_object_or_404(Location.objects.select_for_update(), pk=pk)
        form = self._build_form(request.POST, venue)
        if request.POST.get("version") != form.version:
            messages.error(request, "This venue changed after you opened the page, so your answers were not saved.")
            return redirect(request.get_full_path())
        if not form.is_valid():
            return self._render(form)
        # Saving can move the venue in the queue.
        next_url = self.get_next_url()
        save_access(form=form, by=request.user)
        self.report_saved(f"Saved the access at “{venue}”.", key=pk, edit_url=reverse("location:edit", args=[pk]))
        warn_about_privacy(request, venue)
        return redirect(next_url)

    def _build_form(self, data: Any, venue: Location) -> AccessForm:
        return AccessForm(data, venue, can_change_listings=self.request.user.has_perm("localoffer.change_service"))

    def _render(self, form: AccessForm) -> HttpResponse:
        is_in_queue = not get_valid_next_url_from_request(self.request)
        return self.render_to_response(self.get_context_data(form=form, is_in_queue=is_in_queue))

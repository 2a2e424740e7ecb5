"""The admin view for listing, previewing and restoring a listing's versions."""

from datetime import datetime
from typing import Any

from django import forms
from django.contrib.auth import get_user_model
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.dateparse import parse_datetime
from wagtail.admin import messages

from localoffer.admin_base.views import ListingFormView
from localoffer.exceptions import ActionError
from localoffer.listings.actions import restore
from localoffer.providers.editable_fields import load_listing
from localoffer.providers.preview import preview_page

VERSIONS = "Versions"


class VersionForm(forms.Form):
    """Select the version to restore by its timestamp."""

    at = forms.CharField(widget=forms.HiddenInput)

    def clean_at(self) -> datetime:
        return _parse_timestamp(self.cleaned_data["at"])


class VersionsView(ListingFormView):
    """List a listing's versions, or preview the one given by `?at=`."""

    form_class = VersionForm
    template_name = "localoffer/admin/listings/versions.html"
    page_title = VERSIONS
    header_icon = "history"

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "at" not in request.GET:
            return super().get(request, *args, **kwargs)
        try:
            version = restore.version_at(self.object, _parse_timestamp(request.GET["at"]))
        except ActionError as error:
            raise Http404 from error
        return preview_page(request, restore.preview(load_listing(self.object.pk), version), base="version")

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        revisions = restore.list_revisions(self.object)
        users = get_user_model().objects.in_bulk([revision.by for revision in revisions if revision.by])
        rows = [
            (revision, users.get(revision.by) if revision.by else "", revision.at.isoformat()) for revision in revisions
        ]
        return super().get_context_data(rows=rows, **kwargs)

    def form_valid(self, form: VersionForm) -> HttpResponse:
        if not self.request.user.is_authenticated:
            raise PermissionDenied
        try:
            restore.restore(service=self.object, at=form.cleaned_data["at"], by=self.request.user)
        except ActionError as error:
            messages.error(self.request, str(error))
        else:
            messages.success(self.request, f"“{self.object}” has been restored. Check that the details are correct.")
        return redirect(reverse("service:versions", args=(self.object.pk,)))


def _parse_timestamp(value: str) -> datetime:
    """Parse a timezone-aware ISO timestamp, or raise Http404."""
    try:
        parsed = parse_datetime(value.replace(" ", "+"))
    except ValueError:
        parsed = None
    if parsed is None or parsed.tzinfo is None:
        raise Http404
    return parsed

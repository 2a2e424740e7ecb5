"""The history screens of listings, venues and organisations. Wagtail's own log misses imports and providers' changes."""

from datetime import datetime
from typing import Any

from django import forms
from django.contrib.auth import get_user_model
from django.http import Http404, HttpRequest, HttpResponse
from django.urls import reverse
from django.utils.dateparse import parse_datetime
from django.utils.text import capfirst
from django.views.generic import TemplateView
from modelcluster.models import get_all_child_relations
from wagtail.admin.views.generic.base import BaseObjectMixin

from localoffer.exceptions import ActionError
from localoffer.listings.actions import restore
from localoffer.providers.editable_fields import load_listing
from localoffer.providers.preview import preview_page
from localoffer.ui.views import BaseAdminView, ListingActionView
from signpost.screens.action_view import Crumb

VERSIONS = "History"


class RecordHistoryView(BaseObjectMixin, BaseAdminView, TemplateView):
    """List the changes to a record and to the rows that are edited with it."""

    any_permission_required = ["add", "change", "delete"]
    template_name = "localoffer/admin/ui/history.html"
    page_title = VERSIONS
    header_icon = "history"
    index_url_name = ""
    edit_url_name = ""

    def get_page_subtitle(self) -> str:
        return str(self.object)

    def get_crumbs(self) -> list[Crumb]:
        record = (str(self.object), reverse(self.edit_url_name, args=(self.object.pk,)))
        if not self.index_url_name:
            return [record]
        return [(capfirst(self.model._meta.verbose_name_plural), reverse(self.index_url_name)), record]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        histories = [(self.model, self.object.history.all())]
        for relation in get_all_child_relations(self.model):
            child = relation.related_model
            histories.append((child, child.history.filter(**{relation.field.attname: self.object.pk})))
        rows = _add_users(restore.group_revisions(histories))
        return super().get_context_data(object=self.object, rows=rows, **kwargs)


class RecordHistoryMixin:
    """Give a viewset `RecordHistoryView` in place of Wagtail's log."""

    @property
    def history_view(self: Any) -> Any:
        return self.construct_view(RecordHistoryView, header_icon="history")

    history_results_view = history_view


class VersionForm(forms.Form):
    """Select the version to restore by its timestamp."""

    at = forms.CharField(widget=forms.HiddenInput)

    def clean_at(self) -> datetime:
        return _parse_timestamp(self.cleaned_data["at"])


class VersionsView(ListingActionView):
    """List a listing's versions, or preview the one given by `?at=`."""

    form_class = VersionForm
    template_name = "localoffer/admin/listings/versions.html"
    page_title = VERSIONS
    header_icon = "history"
    action = staticmethod(restore.restore)
    success_message = "“{object}” has been restored. Check that the details are correct."

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if "at" not in request.GET:
            return super().get(request, *args, **kwargs)
        try:
            version = restore.version_at(self.object, _parse_timestamp(request.GET["at"]))
        except ActionError as error:
            raise Http404 from error
        return preview_page(request, restore.preview(load_listing(self.object.pk), version), base="version")

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        rows = _add_users(restore.list_revisions(self.object))
        return super().get_context_data(rows=rows, **kwargs)

    def get_success_url(self) -> str:
        return reverse("service:history", args=[self.object.pk])


def _add_users(revisions: list[restore.Revision]) -> list[tuple[restore.Revision, Any]]:
    users: dict[Any, Any] = get_user_model().objects.in_bulk([revision.by for revision in revisions if revision.by])
    return [(revision, users.get(revision.by)) for revision in revisions]


def _parse_timestamp(value: str) -> datetime:
    """Parse a timezone-aware ISO timestamp, or raise Http404."""
    try:
        parsed = parse_datetime(value.replace(" ", "+"))
    except ValueError:
        parsed = None
    if parsed is None or parsed.tzinfo is None:
        raise Http404
    return parsed

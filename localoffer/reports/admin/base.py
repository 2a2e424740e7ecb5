"""The base of a page that shows a statutory publication together with the form for its text."""

from typing import Any

from django.core.exceptions import PermissionDenied
from django.http import HttpResponse
from wagtail.admin.panels import Panel
from wagtail.admin.views.generic.mixins import PanelMixin
from wagtail.log_actions import log
from wagtail.models import Page

from localoffer.reports.governance_port import get_boards
from signpost.screens.action_view import ActionView


class PublicationView(PanelMixin, ActionView):
    """Whoever can view `model` reads the page. Its form needs `edit_permission`."""

    permission_required = "view"
    panel: Panel
    edit_permission: str

    @property
    def may_change(self) -> bool:
        return self.request.user.has_perm(self.edit_permission)

    def post(self, *args: Any, **kwargs: Any) -> HttpResponse:
        if not self.may_change:
            raise PermissionDenied
        return super().post(*args, **kwargs)

    def save(self, form: Any) -> Any:
        record = form.save()
        log(instance=record, action="wagtail.edit", user=self.by)
        return record

    def get_success_url(self) -> str:
        return self.request.path


def send_draft(page: Page, by: Any) -> str:
    """Send a draft to its lead officer if that is possible, and return the message for the sender."""
    if get_boards().send(page, by):
        return "Sent to the lead officer, who submits it to the boards."
    return "The draft is ready for a lead officer to submit to the boards."

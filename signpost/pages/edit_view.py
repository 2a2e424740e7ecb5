"""Wagtail's page editor, in one transaction, with the site's reasons not to publish."""

from typing import Any

from django.db import transaction
from django.http import HttpResponse
from wagtail.admin.views.pages.edit import EditView

from signpost.pages.publishing import validate_publish

_PUBLISHING_ACTIONS = ("publish", "submit", "restart_workflow")


class PageEditView(EditView):
    @transaction.atomic
    def form_valid(self, form: Any) -> HttpResponse:
        """Queue the emails about comments with the comments. Wagtail would send them after its commit."""
        if self.action_name in _PUBLISHING_ACTIONS:
            for error in validate_publish(form.instance):
                form.add_error(None, error)
        response: HttpResponse = self.form_invalid(form) if form.errors else super().form_valid(form)
        return response

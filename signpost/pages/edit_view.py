"""Wagtail's page editor, in one transaction."""

from typing import Any

from django.db import transaction
from django.http import HttpResponse
from wagtail.admin.views.pages.edit import EditView


class PageEditView(EditView):
    @transaction.atomic
    def form_valid(self, form: Any) -> HttpResponse:
        """Queue the emails about comments with the comments. Wagtail would send them after its commit."""
        response: HttpResponse = super().form_valid(form)
        return response

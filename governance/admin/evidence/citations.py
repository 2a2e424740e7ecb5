"""The screen that moves a lead officer's citations to the JSNA and self-evaluation in force."""

from functools import partial
from typing import cast

from django import forms
from django.http import HttpRequest, HttpResponse
from django.urls import reverse
from django.utils import timezone

from governance.admin.base import form_view
from governance.admin.form_pages import post_data, process_form
from governance.documents.drafting.permissions import get_led_bodies
from governance.evidence import actions, replacements
from governance.models import Person


class MoveForm(forms.Form):
    include_approved = forms.BooleanField(label="Also move the citations in approved plans", required=False)


def list_own_replacements(request: HttpRequest) -> list[replacements.Replacement]:
    return replacements.list_replacements(get_led_bodies(request.user), timezone.localdate())


@form_view
def move(request: HttpRequest, by: Person | None) -> HttpResponse:
    found = list_own_replacements(request)
    unmatched = [move for move in found if move.new is None]
    return process_form(
        request,
        MoveForm(post_data(request)),
        partial(actions.move_citations, by=cast(Person, by)),  # `form_view` refuses a POST without a person
        title="Move citations",
        crumbs=[("Evidence", reverse("evidence_admin:index"))],
        blocking_errors=[],
        success="Citations moved.",
        next_url=request.path if unmatched else "",
        template="evidence/move",
        matched=[move for move in found if move.new],
        unmatched=unmatched,
        has_approved=any(move.new and move.is_in_approved_plan for move in found),
    )

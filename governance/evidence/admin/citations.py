"""The task and the screen that move a lead officer's citations to the JSNA and self-evaluation in force."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone

from governance.documents.drafting.permissions import get_led_bodies
from governance.evidence import actions, replacements
from governance.ui.action_view import GovernanceActionView
from governance.ui.home_tasks import Officer, Task
from signpost.screens.action_view import Crumb


class MoveForm(forms.Form):
    include_approved = forms.BooleanField(label="Also move the citations in approved plans", required=False)


def list_own_replacements(request: HttpRequest) -> list[replacements.Replacement]:
    return replacements.list_replacements(get_led_bodies(request.user), timezone.localdate())


class MoveView(GovernanceActionView):
    form_class = MoveForm
    action = staticmethod(actions.move_citations)
    template_name = "governance/admin/evidence/move.html"
    page_title = "Move citations"
    success_message = "Citations moved."

    def get_blocking_errors(self) -> list[str]:
        """The action moves only the citations in the officer's own plans."""
        return []

    def get_crumbs(self) -> list[Crumb]:
        return [("Evidence", reverse("evidence_admin:index"))]

    def get_success_url(self) -> str:
        has_unmatched = any(move.new is None for move in list_own_replacements(self.request))
        return self.request.path if has_unmatched else super().get_success_url()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        found = list_own_replacements(self.request)
        return super().get_context_data(
            matched=[move for move in found if move.new],
            unmatched=[move for move in found if move.new is None],
            has_approved=any(move.new and move.is_in_approved_plan for move in found),
            **kwargs,
        )


def get_tasks(officer: Officer) -> Iterator[Task]:
    if not officer.led or not replacements.get_outdated_citations(officer.led).exists():
        return
    found = replacements.list_replacements(officer.led, officer.on)
    editions = [move.edition for move in found if move.new and not move.is_in_approved_plan]
    if editions:
        yield Task(
            officer.on,
            "Move citations to the new evidence",
            "Move citations",
            editions[0],
            reverse("evidence_admin:move"),
            context="; ".join(edition.title for edition in dict.fromkeys(editions)),
        )

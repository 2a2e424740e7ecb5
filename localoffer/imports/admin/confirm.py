"""Confirmation screens for applying, undoing and discarding an import."""

from collections import Counter
from typing import Any

from django.template.defaultfilters import pluralize
from django.urls import reverse
from wagtail.admin import messages

from localoffer.imports import tasks
from localoffer.imports.actions.apply import PlanStateError, apply
from localoffer.imports.actions.plan import (
    discard,
)
from localoffer.imports.actions.undo import reoffer_skipped_rows, undo
from localoffer.imports.admin.base import ImportActionView, ProgressMixin, get_plan_url
from localoffer.imports.preview.presenters import Headline
from localoffer.models import Choice, ImportPlan, PlanState, RowKind


class PlanActionView(ProgressMixin, ImportActionView):
    """Base view for an action on a plan, with a confirmation page."""

    template_name = "localoffer/admin/imports/action.html"

    def get_confirmation_text(self) -> list[str]:
        """Return the sentences for the confirmation page."""
        raise NotImplementedError

    def get_also_shown(self) -> dict[str, Any]:
        return {"what this will do": self.get_confirmation_text()}


def describe_effects(plan: ImportPlan) -> list[str]:
    """Return sentences that say what applying the plan will do."""
    rows = plan.rows
    of_kind = Counter(rows.values_list("kind", "choice"))
    changes = rows.filter(kind=RowKind.CHANGE).exclude(choice=Choice.LEAVE).values_list("differences", flat=True)
    taken = [[difference for difference in differences if difference["taken"]] for differences in changes.iterator()]
    guarded = sum(any(difference["guard"] for difference in differences) for differences in taken)
    if plan.is_for_schools:
        linked = "will be linked to the schools register"
        gone = "will be hidden, because the school has closed"
    else:
        linked = "will be linked to an existing listing, which will not change"
        gone = "will be marked as removed from the source"
    effects = [
        (of_kind[RowKind.ADD, Choice.TAKE], "will be added"),
        (of_kind[RowKind.ADD, Choice.SAME], linked),
        (rows.probable_duplicates().filter(choice=Choice.LEAVE).count(), "may already exist and will be skipped"),
        (sum(map(bool, taken)), "will be updated"),
        (guarded, "of these will overwrite details that someone checked or edited here"),
        (of_kind[RowKind.GONE, Choice.TAKE], gone),
        (of_kind[RowKind.GONE, Choice.HIDE], "will be hidden from families"),
    ]
    lines = [f"{count} listing{pluralize(count)} {text}." for count, text in effects if count]
    if plan.is_bulk_change and (count := rows.guarded().count() - guarded):
        lines.append(
            f"Edits that you have not ticked under “Needs your approval” will be skipped on {count} listing{pluralize(count)}."
        )
    if count := Headline(plan).hidden_contacts:
        effect = "be published, with consent recorded" if plan.consent_basis else "stay hidden"
        lines.append(f"{count} named contact{pluralize(count)} will {effect}.")
    return lines or ["No listings will change."]


def apply_plan(request: Any, plan: ImportPlan) -> None:
    """Apply the plan now or in the background."""
    if tasks.should_queue_changes(plan):
        tasks.enqueue_apply(plan=plan, by=request.user)
    else:
        apply(plan=plan, by=request.user)
        messages.success(request, "Import applied. You can undo it from this page.")


class ApplyView(PlanActionView):
    """Resume an import that was interrupted."""

    page_title = "Apply import"

    def get_confirmation_text(self) -> list[str]:
        return describe_effects(self.object)

    def run(self, **values: Any) -> str:
        apply_plan(self.request, self.object)
        return get_plan_url(self.object)


class UndoView(PlanActionView):
    def get_page_title(self) -> str:
        return "Undo change" if self.object.is_bulk_change else "Undo import"

    def get_confirmation_text(self) -> list[str]:
        if self.object.is_bulk_change:
            return [
                "The change will be reversed.",
                "Listings with a conflicting later edit will be skipped and listed.",
            ]
        return [
            "Listings that the import added will be deleted, and its changes will be reversed.",
            "Listings that have since been edited, claimed or commented on will be skipped and listed.",
            "Addresses that the import made confidential will stay confidential.",
        ]

    def run(self, **values: Any) -> str:
        if tasks.should_queue_changes(self.object):
            tasks.enqueue_undo(plan=self.object, by=self.by)
        else:
            undo(plan=self.object, by=self.by)
            noun = "Change" if self.object.is_bulk_change else "Import"
            messages.success(self.request, f"{noun} undone. Any skipped listings are shown below.")
        return get_plan_url(self.object)


class AskAgainView(PlanActionView):
    page_title = "Include skipped changes next time"

    def get_confirmation_text(self) -> list[str]:
        return [
            "Skipped changes will be included in the next import from this source, even if the source has not changed."
        ]

    def run(self, **values: Any) -> str:
        reoffer_skipped_rows(plan=self.object, by=self.by)
        messages.success(self.request, "Skipped changes will be included in the next import from this source.")
        return get_plan_url(self.object)


class DiscardView(PlanActionView):
    page_title = "Discard import"

    def get_confirmation_text(self) -> list[str]:
        return ["No changes will be applied. You can import from this source again later."]

    def run(self, **values: Any) -> str:
        if self.object.state in (PlanState.APPLYING, PlanState.APPLIED, PlanState.UNDOING, PlanState.UNDONE):
            raise PlanStateError(
                "This import cannot be discarded because part of it has been applied.", code="already_applied"
            )
        discard(self.object)
        messages.success(self.request, "Import discarded.")
        return reverse("imports:index")

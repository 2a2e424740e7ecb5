"""Confirmation screens for applying, undoing and discarding an import."""

from collections import Counter
from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from wagtail.admin import messages

from localoffer.imports import tasks
from localoffer.imports.actions.apply import PlanStateError, apply
from localoffer.imports.actions.plan import (
    discard,
)
from localoffer.imports.actions.undo import reoffer_skipped_rows, undo
from localoffer.imports.admin.base import ProgressView
from localoffer.imports.preview.presenters import Headline
from localoffer.models import Choice, PlanState, RowKind


class PlanActionView(ProgressView):
    """Base view for an action on a plan, with a confirmation page."""

    template_name = "localoffer/admin/imports/action.html"
    button = ""

    def get_confirmation_text(self) -> list[str]:
        """Return the sentences for the confirmation page."""
        raise NotImplementedError

    def perform_action(self) -> HttpResponse:
        raise NotImplementedError

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(asks=self.get_confirmation_text(), button=self.button, **kwargs)

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        try:
            return self.perform_action()
        except PlanStateError as error:
            messages.error(request, str(error))
            return redirect("imports:plan", self.object.pk)


class ApplyView(PlanActionView):
    button = "Apply import"

    def get_confirmation_text(self) -> list[str]:
        rows = self.object.rows
        of_kind = Counter(rows.values_list("kind", "choice"))
        changes = rows.filter(kind=RowKind.CHANGE).exclude(choice=Choice.LEAVE).values_list("differences", flat=True)
        taken = [
            [difference for difference in differences if difference["taken"]] for differences in changes.iterator()
        ]
        guarded = sum(any(difference["guard"] for difference in differences) for differences in taken)
        if self.object.is_for_schools:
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
        if self.object.is_bulk_change and (count := rows.guarded().count() - guarded):
            lines.append(
                f"Edits that you have not ticked under “Needs your approval” will be skipped on {count} listing{pluralize(count)}."
            )
        if count := Headline(self.object).hidden_contacts:
            effect = "be published, with consent recorded" if self.object.consent_basis else "stay hidden"
            lines.append(f"{count} named contact{pluralize(count)} will {effect}.")
        return lines or ["No listings will change."]

    def perform_action(self) -> HttpResponse:
        if tasks.should_queue_changes(self.object):
            tasks.enqueue_apply(plan=self.object, by=self.user)
        else:
            apply(plan=self.object, by=self.user)
            messages.success(self.request, "Import applied. You can undo it from this page.")
        return redirect("imports:plan", self.object.pk)


class UndoView(PlanActionView):
    button = "Undo import"

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        if self.object.is_bulk_change:
            self.button = "Undo change"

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

    def perform_action(self) -> HttpResponse:
        if tasks.should_queue_changes(self.object):
            tasks.enqueue_undo(plan=self.object, by=self.user)
        else:
            undo(plan=self.object, by=self.user)
            noun = "Change" if self.object.is_bulk_change else "Import"
            messages.success(self.request, f"{noun} undone. Any skipped listings are shown below.")
        return redirect("imports:plan", self.object.pk)


class AskAgainView(PlanActionView):
    button = "Include skipped changes next time"

    def get_confirmation_text(self) -> list[str]:
        return [
            "Skipped changes will be included in the next import from this source, even if the source has not changed."
        ]

    def perform_action(self) -> HttpResponse:
        reoffer_skipped_rows(plan=self.object, by=self.user)
        messages.success(self.request, "Skipped changes will be included in the next import from this source.")
        return redirect("imports:plan", self.object.pk)


class DiscardView(PlanActionView):
    button = "Discard import"

    def get_confirmation_text(self) -> list[str]:
        return ["No changes will be applied. You can import from this source again later."]

    def perform_action(self) -> HttpResponse:
        if self.object.state in (PlanState.APPLYING, PlanState.APPLIED, PlanState.UNDOING, PlanState.UNDONE):
            raise PlanStateError(
                "This import cannot be discarded because part of it has been applied.", code="already_applied"
            )
        discard(self.object)
        messages.success(self.request, "Import discarded.")
        return redirect("imports:index")

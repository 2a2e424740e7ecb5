"""The one screen for a self-evaluation's judgements, with the last edition's beside them."""

from dataclasses import dataclass
from functools import partial
from typing import Any, cast

from django import forms
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.urls import reverse

from governance.admin.base import get_blocking_errors
from governance.admin.base_forms import BaseActionForm, correction_reason_field
from governance.admin.documents.views import get_edition_crumbs
from governance.admin.fields import textarea
from governance.admin.form_pages import post_data, process_form
from governance.documents import approval_status
from governance.evidence import actions, selectors, snapshot
from governance.ledger.corrections import is_different
from governance.models import Edition, InspectionCriterion, Judgement, Person
from governance.models.redaction.reader import unredacted
from governance.states import CORRECTABLE

_RATINGS = [*Judgement.Rating.choices, ("", "Not judged")]


@dataclass(frozen=True, slots=True)
class _Row:
    criterion: InspectionCriterion
    judgement: Judgement | None
    previous: Judgement | None
    rating: forms.BoundField
    reasons: forms.BoundField


class JudgementsForm(BaseActionForm):
    """A rating and reasons for each criterion. Its cleaned data has only the answers that changed."""

    def configure(self, about: Edition) -> None:
        self.previous = selectors.find_previous_edition(about)
        previous = {}
        if self.previous:
            previous = {
                judgement.criterion_id: judgement for judgement in selectors.list_public_judgements(self.previous)
            }
        current = {judgement.criterion_id: judgement for judgement in snapshot.list_judgements(about)}
        criteria = InspectionCriterion.objects.filter(Q(is_removed=False) | Q(pk__in=list(current)))
        self.rows = [
            self._add_row(criterion, current.get(criterion.pk), previous.get(criterion.pk)) for criterion in criteria
        ]
        if current and actions.is_corrected_directly(about):
            self.fields["reason"] = correction_reason_field()
            self.fields["reason"].required = False

    def _add_row(self, criterion: InspectionCriterion, judgement: Judgement | None, previous: Judgement | None) -> _Row:
        rating = f"rating_{criterion.pk}"
        reasons = f"reasons_{criterion.pk}"
        self.fields[rating] = forms.ChoiceField(choices=_RATINGS, required=False, label=f"Judgement {criterion.number}")
        self.fields[reasons] = forms.CharField(
            required=False, widget=textarea(3), label=f"Reasons for judgement {criterion.number}"
        )
        if judgement:
            self.initial[rating] = judgement.rating
            self.initial[reasons] = judgement.reasons
        return _Row(criterion, judgement, previous, self[rating], self[reasons])

    def clean(self) -> dict[str, Any]:
        data = super().clean()
        answers = {}
        for row in self.rows:
            if row.rating.name not in self.data or row.rating.errors or row.reasons.errors:
                continue
            rating = data[row.rating.name]
            reasons = data[row.reasons.name]
            has_new_reasons = is_different(row.reasons.initial or "", reasons)
            if rating and not reasons:
                self.add_error(row.reasons.name, forms.ValidationError("Enter the reasons.", code="required"))
            elif reasons and has_new_reasons and not rating:
                self.add_error(row.rating.name, forms.ValidationError("Select a judgement.", code="required"))
            elif has_new_reasons or rating != (row.rating.initial or ""):
                answers[row.criterion] = (rating, reasons)
        return {"answers": answers, "reason": data.get("reason", "")}


def edit_judgements(request: HttpRequest, by: Person | None, edition: Edition) -> HttpResponse:
    is_summary = snapshot.is_summary(edition)
    needs_correction = edition.state in CORRECTABLE and not is_summary
    success = "Judgements saved."
    next_url = ""
    if needs_correction:
        success = "Judgements saved as a draft. Send the correction to have them checked."
        next_url = reverse("governance_admin:edition-correct", args=[edition.pk])
    return process_form(
        request,
        JudgementsForm(post_data(request), about=edition),
        partial(actions.save_judgements, edition=edition, by=cast(Person, by)),  # None is a blocking error
        title=f"Judgements: {edition}",
        crumbs=get_edition_crumbs(edition),
        blocking_errors=get_blocking_errors(actions.validate_judgements, edition=edition, by=by),
        success=success,
        next_url=next_url,
        template="evidence/judgements",
        edition=edition,
        is_summary=is_summary,
        needs_correction=needs_correction,
        has_unapproved_edits=_has_unapproved_edits(edition),
    )


def _has_unapproved_edits(edition: Edition) -> bool:
    pin = approval_status.adopted_pin(edition)
    approved = snapshot.read_snapshot(pin) if pin else None
    if approved is None:
        return False
    with unredacted():
        return snapshot.render(approved) != snapshot.render(snapshot.list_judgements(edition))

"""The one screen for a self-evaluation's judgements, with the last edition's beside them."""

from dataclasses import dataclass
from typing import Any

from django import forms
from django.db.models import Q
from django.urls import reverse

from governance.core.ledger.corrections import is_different
from governance.documents import approval_status, judgements
from governance.documents.admin.views import get_edition_crumbs
from governance.evidence import actions, selectors
from governance.models import Edition, InspectionCriterion, Judgement
from governance.models.hiding.reader import unredacted
from governance.states import CORRECTABLE
from governance.ui.action_view import GovernanceActionView
from governance.ui.base_forms import BaseActionForm, correction_reason_field
from governance.ui.fields import textarea
from signpost.screens.action_view import Crumb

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
        earlier = selectors.list_public_judgements(self.previous) if self.previous else []
        previous = {judgement.criterion_id: judgement for judgement in earlier}
        current = {judgement.criterion_id: judgement for judgement in judgements.list_judgements(about)}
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


class JudgementsView(GovernanceActionView):
    """It shares a URL with a JSNA's findings, and that URL's view passes it the `edition`."""

    form_class = JudgementsForm
    action = staticmethod(actions.save_judgements)
    validator = staticmethod(actions.validate_judgements)
    template_name = "governance/admin/evidence/judgements.html"
    page_title = "Judgements: {object}"

    def get_object(self) -> Edition:
        return self.kwargs["edition"]

    @property
    def needs_correction(self) -> bool:
        return self.object.state in CORRECTABLE and not judgements.is_summary(self.object)

    def get_crumbs(self) -> list[Crumb]:
        return get_edition_crumbs(self.object)

    def get_success_message(self) -> str:
        if self.needs_correction:
            return "Judgements saved as a draft. Send the correction to have them checked."
        return "Judgements saved."

    def get_success_url(self) -> str:
        if self.needs_correction:
            return reverse("governance_admin:edition-correct", args=[self.object.pk])
        return super().get_success_url()

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            edition=self.object,
            is_summary=judgements.is_summary(self.object),
            needs_correction=self.needs_correction,
            has_unapproved_edits=_has_unapproved_edits(self.object),
            **kwargs,
        )


def _has_unapproved_edits(edition: Edition) -> bool:
    pin = approval_status.adopted_pin(edition)
    approved = judgements.read_snapshot(pin) if pin else None
    if approved is None:
        return False
    with unredacted():
        return judgements.render(approved) != judgements.render(judgements.list_judgements(edition))

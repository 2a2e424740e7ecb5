"""Forms for recording evidence and linking it to a priority."""

from typing import Any

from django import forms
from django.db.models import Q
from django.utils import timezone

from governance.evidence import actions
from governance.models import Edition, Finding, Indicator, InspectionCriterion, Judgement, NationalDocument, Priority
from governance.models.hiding.reader import redacted_rows_filter, redaction_notice
from governance.states import EditionState
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import raise_errors, set_queryset, textarea
from governance.ui.repeats import RepeatCheckForm, find_similar

ENDED = (EditionState.SUPERSEDED, EditionState.LAPSED, EditionState.WITHDRAWN, EditionState.REJECTED)


class FindingForm(RepeatCheckForm, ActionModelForm):
    indicators = forms.ModelMultipleChoiceField(
        Indicator.objects.all(), required=False, widget=forms.CheckboxSelectMultiple, label="Indicators that show this"
    )

    class Meta(ActionModelForm.Meta):
        model = Finding
        fields = ["title", "detail"]
        widgets = {"title": textarea(2)}
        help_texts = {"title": "One sentence."}

    def configure(self, about: Finding) -> None:
        if about.pk:
            links = about.indicator_links.filter(is_removed=False)
            self.initial["indicators"] = sorted(links.values_list("indicator", flat=True))

    def find_repeat(self, values: dict[str, Any]) -> Any:
        if self.about.pk:
            return None
        return find_similar(self.about.edition.findings.filter(is_removed=False), "title", values["title"])


class CriterionForm(ActionModelForm):
    number = forms.IntegerField(min_value=1, max_value=999)

    class Meta(ActionModelForm.Meta):
        model = InspectionCriterion
        fields = ["number", "title"]
        widgets = {"title": textarea(2)}
        help_texts = {
            "title": "Self-evaluations that have been submitted keep the old wording. If the meaning changes, add a new criterion."
        }

    def clean_number(self) -> int:
        number: int = self.cleaned_data["number"]
        criterion = self.about if self.about.pk else None
        raise_errors(actions.validate_criterion_number(number=number, criterion=criterion), code="duplicate")
        return number


class NationalDocumentForm(ActionModelForm):
    published_year = forms.IntegerField(min_value=1900, label="Year published")
    superseded_by = forms.ModelChoiceField(
        NationalDocument.objects.none(), required=False, empty_label="Not superseded"
    )

    class Meta(ActionModelForm.Meta):
        model = NationalDocument
        fields = ["title", "publisher", "published_year", "source_url", "superseded_by"]

    def configure(self, about: NationalDocument) -> None:
        set_queryset(self, "superseded_by", NationalDocument.objects.filter(is_removed=False).exclude(pk=about.pk or 0))

    def clean_published_year(self) -> int:
        year: int = self.cleaned_data["published_year"]
        if year > timezone.localdate().year:
            raise forms.ValidationError("The year cannot be in the future.", code="future")
        return year


class RemoveForm(BaseActionForm):
    def configure(self, about: Any) -> None:
        effect = (
            "Judgements already made against it will still be shown."
            if isinstance(about, InspectionCriterion)
            else "It will also be removed from any priority that cites it."
        )
        self.intro = f"You are removing “{about}”. {effect} The audit trail keeps a copy."


class EvidenceField(forms.ModelMultipleChoiceField):
    widget = forms.CheckboxSelectMultiple

    def label_from_instance(self, item: Any) -> str:
        if isinstance(item, NationalDocument):
            return f"{item} ({item.published_year}{', superseded' if item.superseded_by_id else ''})"
        state = "" if item.edition.state == EditionState.IN_FORCE else f", {item.edition.get_state_display().lower()}"
        return redaction_notice(f"edition:{item.edition_id}") or f"{item} ({item.edition}{state})"


class CitationsForm(BaseActionForm):
    intro = "Evidence from a draft appears on the public page once it is approved and in force."

    finding = EvidenceField(Finding.objects.none(), required=False, label="JSNA findings")
    judgement = EvidenceField(Judgement.objects.none(), required=False, label="Self-evaluation judgements")
    national_document = EvidenceField(NationalDocument.objects.none(), required=False, label="National documents")

    def configure(self, about: Priority) -> None:
        citations = list(about.citations.filter(is_removed=False).values(*self.fields))
        self.initial = {name: [citation[name] for citation in citations if citation[name]] for name in self.fields}
        current = Q(edition__in=Edition.objects.exclude(state__in=ENDED).exclude(redacted_rows_filter("edition")))
        for name, model in (("finding", Finding), ("judgement", Judgement)):
            # Superseded evidence is offered only while it is cited, so that saving does not drop it unseen.
            choices = model.objects.filter(current | Q(pk__in=self.initial[name]), is_removed=False)
            set_queryset(self, name, choices.select_related())
        set_queryset(self, "national_document", NationalDocument.objects.filter(is_removed=False))

    def clean(self) -> dict[str, Any]:
        return {"evidence": [item for chosen in self.cleaned_data.values() for item in chosen]}

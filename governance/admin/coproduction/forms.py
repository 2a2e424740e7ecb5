"""Forms for the co-production record. Each form's fields are the arguments of one action."""

from datetime import date
from typing import Any

from django import forms
from django.db.models import Q
from django.utils import timezone

from governance.admin.forms.fields import DayInput, set_queryset, textarea
from governance.coproduction import actions, selectors
from governance.models import Edition, Engagement, FeedbackTheme, PlanAction, StakeholderGroup
from governance.plan import selectors as plan_selectors

PUBLIC_TEXT = "The public can read this once the draft is public. Do not name anyone."
WHOLE_DOCUMENT = "The whole document"
MAX_NUMBER_REACHED = 1_000_000


def raise_errors(errors: list[str], *, code: str) -> None:
    if errors:
        raise forms.ValidationError([forms.ValidationError(error, code=code) for error in errors])


class GroupForm(forms.Form):
    name = forms.CharField(max_length=100)
    is_active = forms.BooleanField(
        required=False,
        initial=True,
        label="In use",
        help_text="Strategies are expected to engage every group in use. Past engagements are kept either way.",
    )

    def __init__(self, *args: Any, group: StakeholderGroup | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.group = group
        if group:
            self.initial.update(name=group.name, is_active=group.is_active)

    def clean_name(self) -> str:
        name: str = self.cleaned_data["name"]
        raise_errors(actions.validate_group_name(name=name, group=self.group), code="unique")
        return name


class EngagementForm(forms.Form):
    group = forms.ModelChoiceField(StakeholderGroup.objects.none(), label="Stakeholder group")
    method = forms.ChoiceField(choices=[("", "---------"), *Engagement.Method.choices])
    held_on = forms.DateField(
        label="Date", widget=DayInput(), initial=timezone.localdate, help_text="For a survey, the closing date."
    )
    number_reached = forms.IntegerField(
        min_value=1, max_value=MAX_NUMBER_REACHED, help_text="How many people took part."
    )
    summary = forms.CharField(required=False, max_length=2000, widget=textarea(3), help_text=PUBLIC_TEXT)

    def __init__(self, *args: Any, engagement: Engagement | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        current = Q(pk=engagement.group_id) if engagement else Q(pk__in=[])
        set_queryset(self, "group", StakeholderGroup.objects.filter(Q(is_active=True) | current))
        if engagement:
            self.initial.update({name: getattr(engagement, name) for name in self.fields})

    def clean_held_on(self) -> date:
        held_on: date = self.cleaned_data["held_on"]
        raise_errors(actions.validate_engagement_date(held_on=held_on), code="future_date")
        return held_on


class ThemeForm(forms.Form):
    title = forms.CharField(max_length=200, label="Theme", help_text="For example, “Waiting for a diagnosis”.")
    you_said = forms.CharField(max_length=2000, widget=textarea(4), help_text=f"Summarise the feedback. {PUBLIC_TEXT}")
    engagements = forms.ModelMultipleChoiceField(
        Engagement.objects.none(), required=False, widget=forms.CheckboxSelectMultiple, label="Raised at"
    )

    def __init__(self, *args: Any, edition: Edition, theme: FeedbackTheme | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        engagements = edition.engagements.filter(is_removed=False).select_related("group")
        set_queryset(self, "engagements", engagements)
        if not engagements:
            del self.fields["engagements"]
        if theme:
            sources = theme.sources.filter(is_removed=False).values_list("engagement", flat=True)
            self.initial.update(title=theme.title, you_said=theme.you_said, engagements=list(sources))


class PlanActionField(forms.ModelChoiceField):
    def label_from_instance(self, action: PlanAction) -> str:
        return f"{action.priority.year.label}, action {action.reference}: {action.title}"


class ResponseForm(forms.Form):
    response_type = forms.ChoiceField(
        choices=FeedbackTheme.ResponseType, widget=forms.RadioSelect, label="Type of response"
    )
    response = forms.CharField(max_length=2000, widget=textarea(4), help_text=PUBLIC_TEXT)
    section = forms.CharField(required=False, max_length=255, label="Section that changed")
    action = PlanActionField(PlanAction.objects.none(), required=False, label="Plan action", empty_label="None")

    def __init__(self, *args: Any, theme: FeedbackTheme, hidden_pages: frozenset[int], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.intro = f"You said: {theme.you_said}"
        self.initial.update({name: getattr(theme, name) for name in self.fields})
        if headings := selectors.get_section_headings(theme.edition):
            # The saved section stays on offer even if its heading has since been reworded.
            sections = dict.fromkeys(filter(None, (*headings, theme.section, WHOLE_DOCUMENT)))
            self.fields["section"].widget = forms.Select(choices=[("", "None"), *((each, each) for each in sections)])
        plan_actions = (
            plan_selectors.actions()
            .exclude(priority__year__edition__page__in=hidden_pages)
            .select_related("priority__year")
        )
        set_queryset(self, "action", plan_actions.order_by("-priority__year__start_year", "priority__number", "number"))

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        for error in actions.validate_response_link(
            response_type=data.get("response_type", ""), section=data.get("section", ""), action=data.get("action")
        ):
            self.add_error("section", forms.ValidationError(error, code="link_required"))
        return data


class RemovalForm(forms.Form):
    reason = forms.CharField(max_length=500, widget=textarea(2), help_text="This is kept in the audit trail.")

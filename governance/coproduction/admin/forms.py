"""Forms for the co-production record. Each form's fields are the arguments of one action."""

from datetime import date
from typing import Any

from django import forms
from django.db.models import Q
from django.utils import timezone

from governance.coproduction import actions, selectors
from governance.coproduction.sections import split_sections
from governance.core.redaction.permissions import private_pages
from governance.documents.draft_diff import preview_snapshot
from governance.models import Edition, Engagement, StakeholderGroup
from governance.ui.base_forms import ActionModelForm, BaseActionForm
from governance.ui.fields import PlanActionField, raise_errors, set_queryset, textarea
from governance.ui.repeats import RepeatCheckForm

WHOLE_DOCUMENT = "The whole document"
MAX_NUMBER_REACHED = 1_000_000


def say_when_public(edition: Edition) -> str:
    if selectors.public_editions().contains(edition):
        return "The public can read this as soon as you save it. Do not name anyone."
    return "The public can read this once the website names this draft. Do not name anyone."


def ask_who_took_part(form: forms.BaseForm, event: selectors.Event) -> None:
    """Add the `groups` field. A group that is no longer in use stays on offer if it took part."""
    selected = [group.pk for group in selectors.get_event_groups(event)]
    form.initial["groups"] = selected
    form.fields["groups"] = forms.ModelMultipleChoiceField(
        StakeholderGroup.objects.filter(Q(is_active=True) | Q(pk__in=selected)),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        label="Groups that took part",
        help_text="Select all that apply. The boards and the public will see that these groups were engaged.",
    )


def offer_sections_and_actions(form: BaseActionForm, edition: Edition, saved_section: str = "") -> None:
    """Set the choices for `section` and `action`. A saved section stays on offer if its heading has been reworded."""
    draft = preview_snapshot(edition)
    found = split_sections(draft.html, at_subheadings=True)[1:] if draft else []
    if headings := [section.name for section in found]:
        sections = dict.fromkeys(filter(None, (*headings, saved_section, WHOLE_DOCUMENT)))
        choices = [(section, section) for section in sections]
        form.fields["section"].widget = forms.Select(choices=[("", "None"), *choices])
    private = private_pages(form.request.user)
    set_queryset(form, "action", PlanActionField.ACTIONS.exclude(priority__year__edition__page__in=private))


class GroupForm(ActionModelForm):
    class Meta(ActionModelForm.Meta):
        model = StakeholderGroup
        fields = ["name", "is_active"]
        help_texts = {
            "is_active": "Strategies are expected to engage every group in use. Past engagements are kept either way."
        }

    def clean_name(self) -> str:
        name: str = self.cleaned_data["name"]
        raise_errors(actions.validate_group_name(name=name, group=self.about if self.about.pk else None), code="unique")
        return name


class EngagementForm(RepeatCheckForm, ActionModelForm):
    number_reached = forms.IntegerField(
        required=False,
        min_value=1,
        max_value=MAX_NUMBER_REACHED,
        help_text="How many people took part, if you counted them. The public sees 1 to 4 as “Fewer than 5”.",
    )
    summary = forms.CharField(required=False, widget=textarea(3))

    class Meta(ActionModelForm.Meta):
        model = Engagement
        fields = ["group", "method", "held_on", "number_reached", "summary"]
        labels = {"group": "Stakeholder group"}
        help_texts = {"held_on": "For a survey, the closing date."}

    def configure(self, about: Engagement) -> None:
        when_public = say_when_public(about.edition)
        self.fields["summary"].help_text = f"What you heard. It joins the comments to answer. {when_public}"
        set_queryset(self, "group", StakeholderGroup.objects.filter(Q(is_active=True) | Q(pk=about.group_id)))
        if not about.pk:
            self.initial["group"] = self.request.GET.get("group")
            self.initial["held_on"] = timezone.localdate()
        if about.is_linked:
            self.intro = actions.LINKED_ENGAGEMENT
            for name in ("group", "method", "held_on"):
                self.fields[name].disabled = True

    def find_repeat(self, values: dict[str, Any]) -> Engagement | None:
        if self.about.pk:
            return None
        logged = Engagement.objects.filter(edition=self.about.edition, is_removed=False)
        return logged.filter(group=values["group"], method=values["method"], held_on=values["held_on"]).last()

    def clean_held_on(self) -> date:
        held_on: date = self.cleaned_data["held_on"]
        raise_errors(actions.validate_engagement_date(held_on=held_on), code="future_date")
        return held_on


class RemovalForm(BaseActionForm):
    reason = forms.CharField(widget=textarea(2), help_text="This is kept in the audit trail.")

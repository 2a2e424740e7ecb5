"""The screens on which editors give guides an owner, ask the owners and deal with their answers."""

from datetime import timedelta
from functools import cached_property
from typing import Any

from django import forms
from django.conf import settings
from django.db.models import Q, QuerySet
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.views.generic import TemplateView
from wagtail.admin.widgets import AdminDateInput
from wagtail.admin.widgets.button import HeaderButton

from localoffer.models import GuideCheck, GuideOwner, GuideOwnership, GuidePage, ReviewRequest, Term
from localoffer.reviews.actions.request import LOOKAHEAD_DAYS
from localoffer.reviews.admin import REVIEWS_TITLE
from localoffer.reviews.guides import actions
from localoffer.reviews.guides.forms import LocalAnswersForm, build_text_field
from localoffer.reviews.guides.questions import list_open_questions
from localoffer.reviews.guides.selectors import OwnedGuide, get_editable_guides, list_owned_guides
from localoffer.ui.views import BaseAdminView
from signpost import settable_clock
from signpost.dates import months_after
from signpost.screens.action_view import ActionView, Crumb

TITLE = "Guide owners"


def _list_guides(user: Any) -> list[OwnedGuide]:
    return list_owned_guides(GuideOwnership.objects.filter(guide__in=get_editable_guides(user)))


def _get_answers(user: Any) -> QuerySet[GuideCheck]:
    return GuideCheck.objects.filter(guide__in=get_editable_guides(user)).select_related("guide", "owner")


class OwnersView(BaseAdminView, TemplateView):
    """List the answers that await an editor, then each owner's guides."""

    model = ReviewRequest
    permission_required = "change"
    page_title = TITLE
    header_icon = "user"
    template_name = "localoffer/admin/reviews/owners.html"

    @property
    def header_buttons(self) -> list[Any]:
        return [HeaderButton("Add an owner", reverse("reviews:add_owner"), icon_name="plus")]

    def get_crumbs(self) -> list[Crumb]:
        return [(REVIEWS_TITLE, reverse("reviews:overview"))]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        guides = _list_guides(self.user)
        return super().get_context_data(
            answers=_get_answers(self.user).filter(settled_on=None).order_by("pk"),
            guides=guides,
            to_ask=sum(guide.needs_asking for guide in guides),
            unowned=get_editable_guides(self.user).filter(ownership=None).count(),
            **kwargs,
        )


class OwnerActionView(ActionView):
    model = ReviewRequest
    header_icon = "user"

    def get_crumbs(self) -> list[Crumb]:
        return [(REVIEWS_TITLE, reverse("reviews:overview")), (TITLE, reverse("reviews:owners"))]


class GuidesField(forms.ModelMultipleChoiceField):
    def label_from_instance(self, obj: Any) -> str:
        ownership = getattr(obj, "ownership", None)
        return f"{obj.draft_title} ({ownership.owner})" if ownership else str(obj.draft_title)


class OwnerForm(forms.ModelForm):
    topics = forms.ModelMultipleChoiceField(
        Term.objects.none(),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="They get every guide on these topics that has no owner yet.",
    )
    guides = GuidesField(
        GuidePage.objects.none(),
        required=False,
        widget=forms.CheckboxSelectMultiple,
        help_text="A guide that you tick is taken from its present owner, whose link no longer shows it.",
    )

    class Meta:
        model = GuideOwner
        fields = ["name", "email", "post"]

    def __init__(self, *args: Any, guides: QuerySet[GuidePage], **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.unowned = guides.filter(ownership=None)
        self.owned = list(guides.filter(ownership__owner=self.instance)) if self.instance.pk else []
        self.initial["guides"] = self.owned
        is_used = Q(guides__page__in=self.unowned) | Q(children__guides__page__in=self.unowned)
        fields: Any = self.fields
        fields["topics"].queryset = Term.objects.filter(is_used, vocabulary__code="topic", parent=None).distinct()
        fields["guides"].queryset = guides.select_related("ownership__owner")

    def clean_email(self) -> str:
        return str(self.cleaned_data["email"]).lower()

    def clean(self) -> None:
        super().clean()
        name = self.cleaned_data.get("name", "").casefold()
        post = self.cleaned_data.get("post", "").casefold()
        if "@" in post or (name and name in post):
            message = "The post is published, so it cannot include their name or email address."
            self.add_error("post", forms.ValidationError(message, code="personal"))
        if not self.instance.pk and not self.get_chosen_guides():
            raise forms.ValidationError("Tick at least one topic or guide.", code="no_guides")

    def get_chosen_guides(self) -> set[GuidePage]:
        topics = self.cleaned_data.get("topics", [])
        by_topic = self.unowned.filter(Q(terms__term__in=topics) | Q(terms__term__parent__in=topics))
        return {*by_topic, *self.cleaned_data.get("guides", [])}


class OwnerView(OwnerActionView):
    form_class = OwnerForm
    template_name = "localoffer/admin/reviews/owner.html"
    button = "Save owner"

    def get_queryset(self) -> QuerySet[GuideOwner]:
        """Leave out the owner of a guide that the user cannot edit, because a new address could read its draft."""
        others = GuideOwnership.objects.exclude(guide__in=get_editable_guides(self.by))
        return GuideOwner.objects.exclude(ownerships__in=others)

    def get_page_title(self) -> str:
        return str(self.object or "Add an owner")

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"guides": get_editable_guides(self.by)}

    def submit(self, form: Any) -> int:
        guides = form.get_chosen_guides()
        actions.save_owner(owner=form.instance, guides=guides, released=set(form.owned) - guides)
        return len(guides)

    def get_success_message(self) -> str:
        if not self.result:
            return "The owner has no guides left, so their details have been deleted."
        return f"Owner saved, with {self.result} guide{pluralize(self.result)}. No email has been sent."


class AskForm(forms.Form):
    owners = forms.ModelMultipleChoiceField(
        GuideOwner.objects.none(),
        widget=forms.CheckboxSelectMultiple,
        help_text="Those with a guide to check are ticked. Tick anyone else to ask them again.",
        error_messages={"required": "Tick at least one owner."},
    )


class AskView(OwnerActionView):
    form_class = AskForm
    page_title = "Email owners"
    intro = "Each owner gets one email, with a private link to the latest draft of each of their guides."

    def get_blocking_errors(self) -> list[str]:
        return [] if settings.CAN_SEND_EMAIL else ["Nobody can be asked until an administrator sets up email."]

    def get_form(self, form_class: type[Any] | None = None) -> Any:
        form = super().get_form(form_class)
        guides = _list_guides(self.by)
        owners = form.fields["owners"]
        owners.queryset = GuideOwner.objects.filter(pk__in=[guide.owner.pk for guide in guides])
        owners.label_from_instance = lambda owner: f"{owner} ({owner.email})"
        owners.initial = sorted({guide.owner.pk for guide in guides if guide.needs_asking})
        return form

    def run(self, **values: Any) -> tuple[int, int]:
        return actions.ask_owners(**values), len(values["owners"])

    def get_success_message(self) -> str:
        sent, chosen = self.result
        message = f"{sent} owner{pluralize(sent)} emailed."
        return message if sent == chosen else f"{message} {chosen - sent} could not be reached yet."


class SettleForm(LocalAnswersForm):
    accept = forms.BooleanField(label="Accept it as a check", required=False, initial=True)
    review_by = forms.DateField(label="Next review due", required=False, widget=AdminDateInput)
    reply = build_text_field("Reply to the owner", help_text="This is emailed to them.")

    def __init__(self, *args: Any, check: GuideCheck, is_acceptable: bool, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for question in list_open_questions(check.guide.get_latest_revision_as_object()):
            if answer := check.local_answers.get(question):
                self.add_question(question, initial=answer)
        self.order_fields([*self.questions])
        self.fields["reply"].required = not check.is_correct
        if check.owner is None:
            del self.fields["reply"]
        if not is_acceptable:
            del self.fields["accept"], self.fields["review_by"]
            return
        self.fields["accept"].help_text = f"While its wording is the same, the guide says: “{check}.”"
        self._suggest_review_date(check.guide)

    def _suggest_review_date(self, guide: GuidePage) -> None:
        """Keep a date that is still far off. A starter guide that has none gets its own when it is published."""
        today = settable_clock.today()
        planned = guide.get_latest_revision_as_object().review_by
        is_far_off = planned is not None and planned > today + timedelta(days=LOOKAHEAD_DAYS)
        is_undated_draft = planned is None and not guide.live
        self.initial["review_by"] = planned if is_far_off or is_undated_draft else months_after(today, 12)

    def clean_review_by(self) -> Any:
        review_by = self.cleaned_data["review_by"]
        if review_by and review_by <= settable_clock.today():
            raise forms.ValidationError("Enter a date in the future.", code="not_future")
        return review_by


class AnswerView(OwnerActionView):
    form_class = SettleForm
    template_name = "localoffer/admin/reviews/answer.html"
    button = "Save and next"

    def get_queryset(self) -> QuerySet[GuideCheck]:
        return _get_answers(self.by)

    def get_page_title(self) -> str:
        return str(self.object.guide.draft_title)

    def get_blocking_errors(self) -> list[str]:
        return ["Someone has already dealt with this answer."] if self.object.settled_on else []

    @cached_property
    def refusal(self) -> str:
        return actions.describe_why_unacceptable(self.object)

    def get_also_shown(self) -> dict[str, Any]:
        return {"the guide’s wording or the owner’s answer": self.refusal}

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"check": self.object, "is_acceptable": not self.refusal}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(refusal=self.refusal, **kwargs)
        offered = context["form"].questions.values()
        answers = self.object.local_answers.items()
        return context | {"overtaken": [(question, answer) for question, answer in answers if question not in offered]}

    def submit(self, form: Any) -> str:
        values = form.cleaned_data
        accept = values.get("accept", False)
        actions.settle_answer(
            check=self.object,
            by=self.by,
            accept=accept,
            review_by=values.get("review_by"),
            local_answers=form.local_answers,
            reply=values.get("reply", ""),
        )
        if form.local_answers:
            return "Local answers added to “{}”."
        return "Check of “{}” accepted." if accept else "Answer about “{}” closed."

    def get_success_message(self) -> str:
        return str(self.result.format(self.get_page_title()))

    def get_success_url(self) -> str:
        following = self.get_queryset().filter(settled_on=None).order_by("pk").first()
        return reverse("reviews:answer", args=[following.pk]) if following else reverse("reviews:owners")

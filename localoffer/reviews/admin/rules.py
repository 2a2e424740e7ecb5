"""Admin views for review rules, with a preview of the listings that a rule would hide."""

from typing import Any

from django import forms
from django.urls import URLPattern
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, MultiFieldPanel, ObjectList
from wagtail.admin.views import generic

from localoffer.models import ReviewRule
from localoffer.reviews.actions.hide import plan_hiding, unhide_listings
from signpost import settable_clock
from signpost.screens.viewsets import StaffModelViewSet

READ_FIRST = (
    "Check the listings below that this rule would hide. Then tick “I have checked which "
    "listings will be hidden” and save again."
)


class RuleForm(WagtailAdminModelForm):
    """Changing an enabled hiding rule requires confirmation that the preview was checked."""

    has_read = forms.BooleanField(label="I have checked which listings will be hidden", required=False)

    def clean(self) -> dict[str, Any]:
        cleaned = super().clean() or self.cleaned_data
        changes = {"hides", "days_to_overdue", "days_to_hidden"} & set(self.changed_data)
        if cleaned.get("hides") and changes and not cleaned.get("has_read"):
            self.add_error("has_read", forms.ValidationError(READ_FIRST, code="preview_not_checked"))
        return cleaned


class RuleEditView(generic.EditView):
    """Edit a rule, previewing what the form's values would hide today."""

    template_name = "localoffer/admin/reviews/review_rule.html"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        # Preview the saved rule if the form's numbers are invalid.
        is_clean = not {"days_to_due", "days_to_overdue", "days_to_hidden"} & set(context["form"].errors)
        rule = context["form"].instance if is_clean else self.get_object()
        return context | {"plan": plan_hiding(rule, today=settable_clock.today()), "rule": rule}

    def save_instance(self) -> Any:
        rule = super().save_instance()
        unhide_listings(rule, today=settable_clock.today())
        return rule


class ReviewRuleViewSet(StaffModelViewSet):
    model = ReviewRule
    name = "review_rules"
    icon = "tasks"
    edit_view_class = RuleEditView
    copy_view_enabled = False
    edit_handler = ObjectList(
        [
            FieldRowPanel([FieldPanel("days_to_due"), FieldPanel("days_to_overdue")]),
            MultiFieldPanel(
                [FieldPanel("hides"), FieldPanel("days_to_hidden"), FieldPanel("has_read")],
                heading="Hiding",
            ),
        ],
        base_form_class=RuleForm,
    )

    def get_common_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        """The reviews screen lists the rules, and there is always one for each type."""
        urls = {
            "index_url_name": "reviews:overview",
            "index_results_url_name": None,
            "add_url_name": None,
            "delete_url_name": None,
        }
        return super().get_common_view_kwargs(**kwargs) | urls

    def get_urlpatterns(self) -> list[URLPattern]:
        names = ("edit", "history", "history_results", "usage")
        return [pattern for pattern in super().get_urlpatterns() if pattern.name in names]

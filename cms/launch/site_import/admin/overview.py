"""The list of old pages with their decisions, where several can be decided at once."""

from functools import cached_property
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.core.paginator import Paginator
from django.template.defaultfilters import pluralize
from wagtail.admin import messages

from cms.launch.site_import import actions, selectors
from cms.launch.site_import.admin.review import ReviewScreen
from cms.launch.site_import.drafts.placement import describe_pages_elsewhere
from cms.launch.site_import.review.nearest import NearestPages
from cms.models import OldPage

ROWS_PER_SCREEN = 100


class _TickedPagesForm(forms.Form):
    def __init__(self, *, old_pages: list[OldPage], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.fields["pages"] = forms.TypedMultipleChoiceField(
            label="Old pages",
            choices=[(old_page.pk, old_page.title) for old_page in old_pages],
            coerce=int,
            required="create" not in self.data,
            error_messages={"required": "Tick at least one page."},
        )


class OverviewView(ReviewScreen):
    form_class = _TickedPagesForm
    template_name = "wagtailadmin/site_import/tree.html"
    page_title = "Old pages"

    @cached_property
    def nearest(self) -> NearestPages:
        return NearestPages()

    @cached_property
    def example_page(self) -> OldPage:
        """A page of middling length. The first is usually a landing page, with a layout of its own."""
        by_length = sorted((old_page for old_page, _ in self.tree), key=lambda old_page: old_page.word_count)
        return by_length[len(by_length) // 2]

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"old_pages": [old_page for old_page, _ in self.tree]}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        shown = Paginator(self.tree, ROWS_PER_SCREEN).get_page(self.request.GET.get("p"))
        return super().get_context_data(
            shown=shown,
            rows=[(old_page, depth, self.nearest.find(old_page)) for old_page, depth in shown],
            ticked=self.request.POST.getlist("pages"),
            first_undecided=self.find_undecided(),
            failures=selectors.get_failures(self.site_import),
            elsewhere=describe_pages_elsewhere(self.site_import),
            has_drafts=any(old_page.page_id for old_page, _ in self.tree),
            **kwargs,
        )

    def submit(self, form: Any) -> None:
        if "create" in self.request.POST:
            actions.redirect_undecided(site_import=self.site_import)
            actions.create_drafts(site_import=self.site_import, by=self.by)
            return

        ticked = [old_page for old_page, _ in self.tree if old_page.pk in form.cleaned_data["pages"]]
        is_kept = "keep" in self.request.POST
        choice = OldPage.Choice.PAGE if is_kept else OldPage.Choice.REDIRECT
        choices = {}
        for old_page in ticked:
            target = self.nearest.find(old_page)
            try:
                actions.validate_choice(old_page, choice, target, self.by)
            except ValidationError as error:
                raise ValidationError(f"{old_page.title}: {error.message}", code=error.code) from error
            choices[old_page.pk] = (choice, target)
        actions.set_choices(site_import=self.site_import, choices=choices, by=self.by)
        outcome = "kept" if is_kept else "redirected"
        messages.success(self.request, f"{len(ticked)} page{pluralize(len(ticked))} will be {outcome}.")

    def get_success_url(self) -> str:
        return self.get_url("status") if "create" in self.request.POST else self.request.get_full_path()

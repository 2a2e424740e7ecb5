"""The screens for deciding about old pages: one at a time beside the guide on its subject, or several from a list."""

from functools import cached_property
from html import unescape
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.core.paginator import Paginator
from django.db import transaction
from django.http import HttpResponse
from django.template.defaultfilters import pluralize
from django.utils.html import strip_tags
from django.utils.text import Truncator
from wagtail.admin import messages
from wagtail.admin.widgets import AdminPageChooser
from wagtail.models import Page

from cms.launch.site_import import actions, selectors
from cms.launch.site_import.admin import presenters
from cms.launch.site_import.admin.presenters import render_preview
from cms.launch.site_import.admin.review import PageScreen, ReviewScreen
from cms.launch.site_import.drafts.placement import describe_pages_elsewhere
from cms.launch.site_import.review.nearest import NearestPages
from cms.models import OldPage
from cms.word.parts import Part
from localoffer.models import Term

ROWS_PER_SCREEN = 100
# The buttons that are not one of an old page's choices.
_SHOW_GUIDE = "show"
_REDIRECT_ELSEWHERE = "elsewhere"
_WORDS_IN_LABEL = 10


class _DecisionForm(forms.Form):
    decision = forms.ChoiceField(choices=[(name, name) for name in (*OldPage.Choice, _SHOW_GUIDE, _REDIRECT_ELSEWHERE)])
    target = forms.ModelChoiceField(
        Page.objects.all(),
        label="Another page to redirect to",
        required=False,
        widget=AdminPageChooser(show_edit_link=False),
    )

    def __init__(self, *, old_page: OldPage, parts: dict[str, Part], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._parts = parts
        self.fields["guide"] = forms.ModelChoiceField(
            selectors.get_guides(old_page),
            label="Guide",
            empty_label="Choose a guide",
            required=False,
            initial=old_page.suggestion_id,
        )
        self.fields["parts"] = forms.MultipleChoiceField(
            label="Text to add",
            choices=[(key, key) for key in parts],
            required=False,
            error_messages={"invalid_choice": "The old page has been read again. Check the ticked text."},
        )
        self.fields["topic"] = forms.ModelChoiceField(
            Term.objects.of("topic"), label="Topic, if you keep it", empty_label="No topic", required=False
        )

    def clean(self) -> None:
        decision = self.cleaned_data.get("decision")
        if decision in (OldPage.Choice.ADD, _SHOW_GUIDE) and not self.cleaned_data.get("guide"):
            self.add_error("guide", ValidationError("Choose a guide.", code="required"))
        has_text = any(self._parts[key].type != "heading" for key in self.cleaned_data.get("parts", []))
        if decision == OldPage.Choice.ADD and not has_text:
            self.add_error("parts", ValidationError("Tick some text, or redirect the page.", code="required"))


class QueueView(PageScreen):
    form_class = _DecisionForm
    template_name = "wagtailadmin/site_import/queue.html"

    def get_page_title(self) -> str:
        return str(self.old_page.title)

    @cached_property
    def preview(self) -> presenters.Preview:
        return presenters.build_preview(self.old_page)

    @cached_property
    def nearest(self) -> Page:
        return NearestPages().find(self.old_page)

    def get_initial(self) -> dict[str, Any]:
        old_page = self.old_page
        initial: dict[str, Any] = {
            "parts": [key for key in self.preview.parts if key not in old_page.unticked_parts],
            "topic": old_page.topic.current.pk if old_page.topic else None,
        }
        if old_page.choice == OldPage.Choice.ADD:
            initial["guide"] = old_page.redirect_to_id
        return initial

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"old_page": self.old_page, "parts": self.preview.parts}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(preview=self.preview, **kwargs)
        form = context["form"]
        if form.is_bound:
            guide = form.cleaned_data.get("guide")
        else:
            guide = selectors.get_guides(self.old_page).filter(pk=form["guide"].initial).first()
        if guide:
            context["guide"] = guide.specific.get_latest_revision_as_object()
        elif self.old_page.topic_id:
            context["guides_on_topic"] = selectors.get_guides_on_topic(self.old_page)
        context["can_trim"] = guide is not None and guide.pk != self.old_page.added_to_id
        context["parts"] = [
            _describe_part(key, part, form["parts"].value()) for key, part in self.preview.parts.items()
        ]
        context["overview_url"] = (
            f"{self.get_url('tree')}?p={self.position // ROWS_PER_SCREEN + 1}#row-{self.old_page.pk}"
        )
        context["next_undecided"] = self.find_undecided(after=self.position)
        return context

    def form_valid(self, form: _DecisionForm) -> HttpResponse:
        if form.cleaned_data["decision"] == _SHOW_GUIDE:
            return self.render_to_response(self.get_context_data(form=form))
        return super().form_valid(form)

    def get_success_message(self) -> str:
        return f"Saved your decision on “{self.old_page.title}”."

    def get_success_url(self) -> str:
        if next_page := self.find_undecided(after=self.position):
            return self.get_url("preview", next_page.pk)
        return self.get_url("tree")

    @transaction.atomic
    def submit(self, form: Any) -> None:
        answers = form.cleaned_data
        choice = answers["decision"]
        if choice == OldPage.Choice.ADD:
            unticked = self.preview.parts.keys() - answers["parts"]
            actions.add_to_guide(old_page=self.old_page, guide=answers["guide"], unticked_parts=unticked, by=self.by)
        elif choice == _REDIRECT_ELSEWHERE:
            choices = {self.old_page.pk: (OldPage.Choice.REDIRECT, answers["target"])}
            actions.set_choices(site_import=self.site_import, choices=choices, by=self.by)
        else:
            actions.set_choices(
                site_import=self.site_import, choices={self.old_page.pk: (choice, self.nearest)}, by=self.by
            )
        if "topic" in form.changed_data:
            actions.set_topics(site_import=self.site_import, topics={self.old_page.pk: answers["topic"]})


def _describe_part(key: str, part: Part, ticked: list[str]) -> dict[str, Any]:
    html = render_preview([part])
    text = unescape(strip_tags(html.replace("><", "> <")))
    return {"key": key, "html": html, "label": Truncator(text).words(_WORDS_IN_LABEL), "is_ticked": key in ticked}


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

"""The screens that correct what was read: the content area, the linked pages and the repeated text."""

from copy import copy
from functools import cached_property
from typing import Any

from django import forms
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.template.defaultfilters import pluralize
from django.utils.http import urlencode

from cms.launch.site_import import actions, selectors
from cms.launch.site_import.admin import presenters
from cms.launch.site_import.admin.base import ImportScreen
from cms.launch.site_import.admin.forms import AreaForm
from cms.launch.site_import.extraction.repeats import Repeat
from cms.launch.site_import.extraction.selection import suggest_areas
from cms.launch.site_import.review import repeated_text
from cms.launch.site_import.review.linked_pages import LinkedPage, find_linked_pages
from cms.models import OldPage, SiteImport

_KEEP = "keep"
_DROP = "drop"


class ReviewScreen(ImportScreen):
    """A screen that needs the stored pages."""

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        is_running = self.site_import.is_working and not selectors.is_stopped(self.site_import)
        if is_running or not self.site_import.has_copy:
            return redirect(f"{self.get_url('status')}?{urlencode({'next': request.get_full_path()})}")
        return super().get(request, *args, **kwargs)

    @cached_property
    def tree(self) -> list[tuple[OldPage, int]]:
        return selectors.get_tree(self.site_import)

    def find_undecided(self, after: int = -1) -> OldPage | None:
        """Return the next undecided page below a position in the tree, or else the first."""
        rows = [*self.tree[after + 1 :], *self.tree[: max(after, 0)]]
        return next((old_page for old_page, _ in rows if old_page.needs_decision), None)

    @property
    def undecided_count(self) -> int:
        return sum(old_page.needs_decision for old_page, _ in self.tree)


class PageScreen(ReviewScreen):
    @cached_property
    def position(self) -> int:
        for position, (old_page, _) in enumerate(self.tree):
            if old_page.pk == self.kwargs["old_page_pk"]:
                return position
        raise Http404

    @cached_property
    def old_page(self) -> OldPage:
        return self.tree[self.position][0]


class AreaView(PageScreen):
    form_class = AreaForm
    template_name = "wagtailadmin/site_import/area.html"
    page_title = "Correct the content area"

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"site_import": self.site_import, "areas": suggest_areas(self.old_page.html)}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(preview=presenters.build_preview(self.old_page), **kwargs)

    def form_valid(self, form: AreaForm) -> HttpResponse:
        if "apply" in self.request.POST:
            return super().form_valid(form)
        trial = copy(self.site_import)
        trial.area = form.get_area()
        trial.remove = form.get_remove()
        self.old_page.site_import = trial
        return self.render_to_response(self.get_context_data(form=form))

    def submit(self, form: Any) -> None:
        actions.set_content_area(
            site_import=self.site_import, area=form.get_area(), remove=form.get_remove(), by=self.by
        )

    def get_success_url(self) -> str:
        return self.get_url("preview", self.old_page.pk)


class LinkedPagesForm(forms.Form):
    def __init__(self, *, linked_pages: list[LinkedPage], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.fields["urls"] = forms.MultipleChoiceField(
            label="Linked pages",
            choices=[(linked_page.url, linked_page.link_text) for linked_page in linked_pages],
            error_messages={
                "required": "Tick the pages to add.",
                "invalid_choice": "The list has changed. Check the ticked pages and try again.",
            },
        )


class LinkedPagesView(ImportScreen):
    form_class = LinkedPagesForm
    template_name = "wagtailadmin/site_import/linked_pages.html"
    page_title = "Linked pages"
    action = staticmethod(actions.add_linked_pages)

    @cached_property
    def linked_pages(self) -> list[LinkedPage]:
        return find_linked_pages(self.site_import)

    @property
    def can_add(self) -> bool:
        return bool(self.linked_pages) and self.site_import.is_from_web and self.site_import.has_copy

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"linked_pages": self.linked_pages}


class _RepeatsForm(forms.Form):
    def __init__(self, *, site_import: SiteImport, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        dropped = site_import.dropped_keys
        repeats = repeated_text.get_repeats(site_import)
        for repeat in sorted(repeats, key=lambda repeat: not repeat.reason_to_drop):
            self.fields[repeat.key] = forms.ChoiceField(
                label=str(repeat),
                help_text=_describe(repeat),
                choices=[(_KEEP, "Keep"), (_DROP, "Leave out")],
                initial=_DROP if repeat.key in dropped else _KEEP,
                # The list may have grown since the form was opened.
                required=False,
                widget=forms.RadioSelect,
            )

    def get_answers(self) -> dict[str, bool]:
        return {key: answer == _DROP for key, answer in self.cleaned_data.items() if answer}


def _describe(repeat: Repeat) -> str:
    count = f"On {repeat.page_count:,} page{pluralize(repeat.page_count)}."
    if repeat.reason_to_drop:
        return f"{count} Suggested: leave out. {repeat.reason_to_drop}"
    return f"{count} Suggested: keep."


class RepeatsView(ReviewScreen):
    form_class = _RepeatsForm
    template_name = "wagtailadmin/site_import/repeats.html"
    page_title = "Check repeated text"
    success_message = "Your answers have been saved."

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"site_import": self.site_import}

    def submit(self, form: Any) -> None:
        actions.answer_repeats(site_import=self.site_import, answers=form.get_answers(), by=self.by)

    def get_success_url(self) -> str:
        return self.get_url("tree")

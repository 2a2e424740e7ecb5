"""The screens for choosing pages, previewing them and correcting the content area."""

from copy import copy
from functools import cached_property
from itertools import takewhile
from typing import Any

from django.core.paginator import Page as ListPage
from django.core.paginator import Paginator
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.http import urlencode
from wagtail.admin import messages
from wagtail.admin.utils import get_valid_next_url_from_request

from cms.models import OldPage
from cms.site_import import actions, selectors
from cms.site_import.admin import presenters
from cms.site_import.admin.base import ImportScreen
from cms.site_import.admin.forms import AreaForm, ChoicesForm
from cms.site_import.drafts.moving import describe_pages_elsewhere
from cms.site_import.extraction import suggest_areas

ROWS_PER_SCREEN = 100


class ReviewScreen(ImportScreen):
    """A screen that needs the stored pages. Its links to the others are submit buttons, so no choice is lost."""

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        is_running = self.site_import.is_working and not selectors.is_stopped(self.site_import)
        if is_running or not self.site_import.has_copy:
            return redirect(f"{self.get_url('status')}?{urlencode({'next': request.get_full_path()})}")
        return super().get(request, *args, **kwargs)

    @cached_property
    def tree(self) -> list[tuple[OldPage, int]]:
        return selectors.get_tree(self.site_import)

    def save_choices(self, form: ChoicesForm) -> None:
        if form.changes:
            actions.set_choices(site_import=self.site_import, choices=form.changes, by=self.request.user)
        if form.topic_changes:
            actions.set_topics(site_import=self.site_import, topics=form.topic_changes)
        if form.changes or form.topic_changes:
            messages.success(self.request, "Your choices have been saved.")

    def get_next_url(self) -> str:
        return get_valid_next_url_from_request(self.request) or self.request.get_full_path()


class TreeView(ReviewScreen):
    template_name = "wagtailadmin/site_import/tree.html"
    page_title = "Choose what to import"

    def get_rows(self) -> list[tuple[OldPage, int]]:
        return self.tree

    @cached_property
    def similar_pages(self) -> list[OldPage]:
        return [old_page for old_page, _ in self.tree if old_page.suggestion_id]

    @cached_property
    def shown(self) -> "ListPage[tuple[OldPage, int]]":
        return Paginator(self.get_rows(), ROWS_PER_SCREEN).get_page(self.request.GET.get("p"))

    @cached_property
    def example_page(self) -> OldPage:
        """A page of middling length. The first is usually a landing page, with a layout of its own."""
        by_length = sorted((old_page for old_page, _ in self.tree), key=lambda old_page: old_page.word_count)
        return by_length[len(by_length) // 2]

    def get_form(self, form_class: Any = None) -> ChoicesForm:
        return ChoicesForm(tree=self.shown.object_list, user=self.request.user, **self.get_form_kwargs())

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            failures=selectors.get_failures(self.site_import),
            elsewhere=describe_pages_elsewhere(self.site_import),
            has_drafts=any(old_page.page_id for old_page, _ in self.tree),
            **kwargs,
        )

    def save(self, form: ChoicesForm) -> str:
        self.save_choices(form)
        if "create" in self.request.POST:
            actions.create_drafts(site_import=self.site_import, by=self.request.user)
            return self.get_url("status")
        return self.get_next_url()


class _PageScreen(ReviewScreen):
    @cached_property
    def position(self) -> int:
        for position, (old_page, _) in enumerate(self.tree):
            if old_page.pk == self.kwargs["old_page_pk"]:
                return position
        raise Http404

    @cached_property
    def old_page(self) -> OldPage:
        return self.tree[self.position][0]


class PreviewView(_PageScreen):
    template_name = "wagtailadmin/site_import/preview.html"

    def get_page_title(self) -> str:
        return f"Preview: {self.old_page.title}"

    @cached_property
    def descendants(self) -> list[OldPage]:
        depth = self.tree[self.position][1]
        rows = takewhile(lambda row: row[1] > depth, self.tree[self.position + 1 :])
        return [old_page for old_page, _ in rows]

    def get_form(self, form_class: Any = None) -> ChoicesForm:
        return ChoicesForm(tree=[(self.old_page, 0)], user=self.request.user, **self.get_form_kwargs())

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(preview=presenters.build_preview(self.old_page), **kwargs)
        screen = self.position // ROWS_PER_SCREEN + 1
        context["tree_url"] = f"{self.get_url('tree')}?p={screen}#row-{self.old_page.pk}"
        if self.position + 1 < len(self.tree):
            next_page, _ = self.tree[self.position + 1]
            context["next_url"] = self.get_url("preview", next_page.pk)
        return context

    def save(self, form: ChoicesForm) -> str:
        if form.cleaned_data["include_descendants"]:
            for old_page in self.descendants:
                form.changes[old_page.pk] = form.changes[self.old_page.pk]
                if self.old_page.pk in form.topic_changes:
                    form.topic_changes[old_page.pk] = form.topic_changes[self.old_page.pk]
        self.save_choices(form)
        return self.get_next_url()


class AreaView(_PageScreen):
    template_name = "wagtailadmin/site_import/area.html"
    page_title = "Correct the content area"

    def get_form(self, form_class: Any = None) -> AreaForm:
        return AreaForm(
            site_import=self.site_import,
            areas=suggest_areas(self.old_page.html),
            **self.get_form_kwargs(),
        )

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

    def save(self, form: AreaForm) -> str:
        actions.set_content_area(
            site_import=self.site_import, area=form.get_area(), remove=form.get_remove(), by=self.request.user
        )
        return self.get_url("preview", self.old_page.pk)

"""The base of the screens that need the stored pages, and the screen for correcting the content area."""

from copy import copy
from functools import cached_property
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect
from django.utils.http import urlencode

from cms.launch.site_import import actions, selectors
from cms.launch.site_import.admin import presenters
from cms.launch.site_import.admin.base import ImportScreen
from cms.launch.site_import.admin.forms import AreaForm
from cms.launch.site_import.extraction.suggestions import suggest_areas
from cms.models import OldPage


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

"""What the editors' own screens share, beside what Wagtail's admin gives them."""

from codecs import BOM_UTF8
from collections.abc import Iterable, Iterator
from typing import Any

from django import forms
from django.contrib.admin.utils import quote
from django.core.exceptions import PermissionDenied
from django.http import HttpRequest
from django.urls import reverse
from django.views.generic import FormView
from django.views.generic.detail import SingleObjectMixin
from django_filters import ChoiceFilter
from wagtail.admin.utils import get_valid_next_url_from_request
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin
from wagtail.admin.views.generic.permissions import PermissionCheckedMixin
from wagtail.admin.views.mixins import SpreadsheetExportMixin
from wagtail.admin.viewsets.model import ModelViewSet

from localoffer.models import Service


class ToDoFilter(ChoiceFilter):
    """Narrows a list to one kind of work. It asks as Wagtail's own filters do: a drop-down is cut by their panel."""

    def __init__(self, choices: Iterable[tuple[str, str]]) -> None:
        super().__init__(label="To do", choices=list(choices), widget=forms.RadioSelect, empty_label="All")


class AdminScreen(PermissionCheckedMixin, WagtailAdminTemplateMixin):
    """A screen that is none of Wagtail's own views, and the way that leads to it."""

    request: HttpRequest

    @property
    def user(self) -> Any:
        """Who works on it."""
        if not self.request.user.is_authenticated:
            raise PermissionDenied
        return self.request.user

    def way_here(self) -> list[tuple[str, str]]:
        """The screens above this one: the address and name of each."""
        return []

    def get_breadcrumbs_items(self) -> list[dict[str, Any]]:
        way = [*self.way_here(), ("", self.get_page_title())]
        return [*self.breadcrumbs_items, *({"url": url, "label": label} for url, label in way)]


class TableForOthers(SpreadsheetExportMixin):
    """A list that can be had as a table, safe to open in a spreadsheet."""

    def stream_csv(self, queryset: Iterable[Any]) -> Iterator[bytes]:
        """Begins with the mark by which spreadsheets know that it is UTF-8."""
        yield BOM_UTF8
        yield from super().stream_csv(queryset)


class ListViewSet(ModelViewSet):
    """A list with its screens. Above it stand the views that editors saved of it."""

    index_results_template_name = "localoffer/admin/base/list.html"


class WorkListViewSet(ListViewSet):
    """A list of what comes by itself and is worked on its own screens: nothing is added, edited or deleted by hand."""

    list_per_page = 50
    # The names of its own screens that lead to one another.
    leads_to: tuple[str, ...] = ("index", "detail", "act")

    def screen(self, view: type[Any]) -> Any:
        """A screen of this list, told the names of those it leads to, each as `<name>_url_name`."""
        return self.construct_view(view, **{f"{each}_url_name": self.get_url_name(each) for each in self.leads_to})

    def get_index_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        by_hand = dict.fromkeys(f"{act}_url_name" for act in ("add", "edit", "delete", "copy", "inspect"))
        return super().get_index_view_kwargs(**kwargs) | by_hand

    def register_admin_url_finder(self) -> None:
        """Reports lead to a row's own screen where there is one; none of these has Wagtail's form."""
        if any(pattern.name == "edit" for pattern in self.get_urlpatterns()):
            super().register_admin_url_finder()


class ListingScreen(AdminScreen, SingleObjectMixin, FormView):
    """One question about one listing. Leads back to where it was asked from."""

    model = Service
    permission_required = "change"
    index_url_name = ""
    edit_url_name = ""

    def setup(self, request: HttpRequest, *args: Any, **kwargs: Any) -> None:
        super().setup(request, *args, **kwargs)
        self.object = self.get_object()

    def get_page_subtitle(self) -> str:
        return str(self.object)

    def way_here(self) -> list[tuple[str, str]]:
        return [(reverse(self.index_url_name), "Listings"), (self.edit_url, str(self.object))]

    def get_success_url(self) -> str:
        return get_valid_next_url_from_request(self.request) or self.edit_url or reverse(self.index_url_name)

    @property
    def edit_url(self) -> str:
        """Nothing for who may open the screen but not write listings."""
        may_write = self.permission_policy.user_has_permission(self.request.user, "change")
        return reverse(self.edit_url_name, args=(quote(self.object.pk),)) if may_write else ""

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(edit_url=self.edit_url, back_url=self.get_success_url(), **kwargs)

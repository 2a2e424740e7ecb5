"""The base of every list, add and edit screen."""

from collections.abc import Iterator
from typing import Any

from wagtail.admin.panels import InlinePanel, Panel
from wagtail.admin.viewsets.model import ModelViewSet

from signpost.forms.staff import as_staff_form


class StaffModelViewSet(ModelViewSet):
    """Wagtail's viewset, whose forms have text limits and the guard against lost changes."""

    def get_add_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return _with_staff_form(super().get_add_view_kwargs(**kwargs))

    def get_edit_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        view_kwargs = _with_staff_form(super().get_edit_view_kwargs(**kwargs))
        view_kwargs["form_class"].row_headings = dict(_iter_row_headings(view_kwargs["panel"]))
        return view_kwargs


def _with_staff_form(view_kwargs: dict[str, Any]) -> dict[str, Any]:
    return view_kwargs | {"form_class": as_staff_form(view_kwargs["form_class"])}


def _iter_row_headings(panel: Panel | None) -> Iterator[tuple[str, str]]:
    if isinstance(panel, InlinePanel):
        yield panel.relation_name, panel.heading
    for child in getattr(panel, "children", ()):
        yield from _iter_row_headings(child)

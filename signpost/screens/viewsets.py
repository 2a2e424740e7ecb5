"""The base of every list, add and edit screen."""

from typing import Any

from wagtail.admin.viewsets.model import ModelViewSet

from signpost.forms.staff import as_staff_form


class StaffModelViewSet(ModelViewSet):
    """Wagtail's viewset, whose forms have text limits and the guard against lost changes."""

    def get_add_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return _with_staff_form(super().get_add_view_kwargs(**kwargs))

    def get_edit_view_kwargs(self, **kwargs: Any) -> dict[str, Any]:
        return _with_staff_form(super().get_edit_view_kwargs(**kwargs))


def _with_staff_form(view_kwargs: dict[str, Any]) -> dict[str, Any]:
    return view_kwargs | {"form_class": as_staff_form(view_kwargs["form_class"])}

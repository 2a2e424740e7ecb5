"""The form views of a `LedgerViewSet`."""

from typing import Any, TypeVar

from django.db.models import Model
from django.utils.text import capfirst

from governance.models.hiding.reader import unredacted
from governance.ui.action_view import GovernanceActionView
from signpost.screens.action_view import Crumb

Row = TypeVar("Row", bound=Model)


class ViewSetActionView(GovernanceActionView):
    """A form about one of a viewset's rows. Add it to `get_urlpatterns()` with `as_view(viewset=self)`.

    The viewset supplies the row, the breadcrumbs, the page to go to afterwards and, without `validator`, the rule.
    """

    viewset: Any = None

    def get_object(self) -> Any:
        return self.viewset.get_row(self.request, **self.kwargs)

    def get_blocking_errors(self) -> list[str]:
        if self.validator:
            return super().get_blocking_errors()
        return self.viewset.validate(self.object, self.by)

    def get_crumbs(self) -> list[Crumb]:
        return self.viewset.get_crumbs(self.object)

    def get_success_url(self) -> str:
        return self.viewset.get_success_url(self.object, self.result)


class LedgerFormView(ViewSetActionView):
    """The add and edit screens, which call the viewset's `save()`. When adding, `object` is an unsaved row."""

    success_message = ""

    def get_form_class(self) -> type[Any]:
        return self.viewset.get_form_class(for_update=bool(self.object.pk))

    def run(self, **values: Any) -> Any:
        if parent_field := self.viewset.parent_field:
            values[parent_field] = getattr(self.object, parent_field)
        return self.viewset.save(self.object if self.object.pk else None, by=self.by, **values)

    def get_page_title(self) -> str:
        return f"Edit {self.viewset.noun}" if self.object.pk else self.viewset.add_title

    def get_button(self) -> str:
        return self.button or f"Save {self.viewset.noun}"

    def get_success_message(self) -> str:
        return self.success_message or f"{capfirst(self.viewset.noun)} saved."


def apply_changes(row: Row, values: dict[str, Any]) -> Row:
    """Return the row with these values, for an action that takes a whole row. A redacted row could not be saved."""
    if row.pk:
        with unredacted():
            row = type(row)._base_manager.get(pk=row.pk)
    for name, value in values.items():
        setattr(row, name, value)
    return row

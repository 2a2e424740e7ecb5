"""The screen for adding the pages that an import's content links to."""

from functools import cached_property
from typing import Any

from django import forms

from cms.launch.site_import import actions
from cms.launch.site_import.admin.base import ImportScreen
from cms.launch.site_import.review.linked_pages import LinkedPage, find_linked_pages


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

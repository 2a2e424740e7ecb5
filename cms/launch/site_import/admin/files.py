"""The screens for allowing a file host, and for attaching the documents of redirected pages."""

from collections.abc import Iterator
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from wagtail.admin import messages
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.launch.site_import import files
from cms.launch.site_import.admin.base import ImportScreen
from cms.models import SiteImport
from governance.documents.attachments import get_hidden_file_ids
from signpost.pages.approval import is_approval_required


class HostsView(ImportScreen):
    template_name = "wagtailadmin/site_import/hosts.html"
    page_title = "Files on other websites"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(hosts=files.get_files_by_host(self.site_import).items(), **kwargs)

    def submit(self, form: Any) -> None:
        files.allow_host(site_import=self.site_import, host=self.request.POST.get("host", ""), by=self.by)


class _AttachForm(forms.Form):
    def __init__(self, *, site_import: SiteImport, user: Any, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        readable = Document.objects.exclude(pk__in=get_hidden_file_ids(Document, user)).order_by("pk")
        self._pages: dict[str, Page] = {}
        for page, documents in files.get_unattached(site_import).items():
            name = f"page_{page.pk}"
            self._pages[name] = page
            self.fields[name] = forms.ModelMultipleChoiceField(
                readable.filter(pk__in=[document.pk for document in documents]),
                label=page.draft_title,
                initial=documents,
                required=False,
                widget=forms.CheckboxSelectMultiple,
            )

    def iter_chosen(self) -> Iterator[tuple[Page, list[Document]]]:
        for name, documents in self.cleaned_data.items():
            if documents:
                yield self._pages[name], list(documents)


class AttachView(ImportScreen):
    form_class = _AttachForm
    template_name = "wagtailadmin/site_import/attach.html"
    page_title = "Attach documents"

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"site_import": self.site_import, "user": self.by}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(needs_approval=is_approval_required(), **kwargs)

    def submit(self, form: Any) -> None:
        for page, documents in form.iter_chosen():
            try:
                files.attach_documents(page=page, documents=documents, by=self.by)
            except ValidationError as error:
                reason = " ".join(error.messages)
                messages.error(self.request, f"Nothing was attached to “{page.draft_title}”. {reason}")
            else:
                messages.success(self.request, f"Attached to “{page.draft_title}”. {_describe_change(page)}")


def _describe_change(page: Page) -> str:
    page.refresh_from_db()
    if page.workflow_in_progress:
        return "The change is waiting for approval."
    if page.has_unpublished_changes:
        return "The change is in its draft, which still needs publishing from the page editor."
    return "The change is published."

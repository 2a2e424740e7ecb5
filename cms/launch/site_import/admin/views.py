"""The screens for starting, following, publishing and discarding an import, and for deciding about its files."""

from collections.abc import Iterator
from functools import cached_property
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.template.defaultfilters import pluralize
from django.urls import reverse
from wagtail.admin import messages
from wagtail.admin.utils import get_valid_next_url_from_request
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.launch.site_import import actions, files, selectors
from cms.launch.site_import.admin import presenters
from cms.launch.site_import.admin.base import TITLE, ImportScreen, SiteImportView
from cms.launch.site_import.admin.forms import ParentForm, ReplacementForm, StartForm
from cms.launch.site_import.drafts.removal import plan_discard
from cms.models import HomePage, OldFile, SiteImport
from cms.starter.permissions import needs_approval
from governance.documents.attachments import get_hidden_file_ids
from signpost.inputs import limits
from signpost.pages.approval import is_approval_required
from signpost.refresh import set_refresh

_REFRESH_SECONDS = 3


class StartView(SiteImportView):
    template_name = "wagtailadmin/site_import/index.html"
    page_title = TITLE
    form_class = StartForm
    action = staticmethod(actions.start_import)

    def get_initial(self) -> dict[str, Any]:
        return {"parent": HomePage.objects.filter(alias_of=None).first()}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        imports = SiteImport.objects.select_related("created_by").defer("repeated")
        return {**super().get_context_data(**kwargs), "imports": imports, "limits": limits}

    def get_success_url(self) -> str:
        return reverse("site_import:status", args=[self.result.pk])


class StatusView(ImportScreen):
    """Show the progress of a background step, then its result. Posting runs a stopped step again."""

    action = staticmethod(actions.resume)

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if not SiteImport.objects.filter(pk=kwargs["pk"]).exists():
            messages.success(request, "The import has been discarded.")
            return redirect("site_import:index")
        if self.site_import.has_copy and not self.site_import.is_working:
            if next_url := get_valid_next_url_from_request(request):
                return redirect(next_url)
            if self.site_import.status == SiteImport.Status.REVIEW:
                return redirect(self.get_url("tree"))
        response = super().get(request, *args, **kwargs)
        if self.site_import.is_working and not self.is_stopped:
            set_refresh(response, url=request.get_full_path(), seconds=_REFRESH_SECONDS)
        return response

    @cached_property
    def is_stopped(self) -> bool:
        return selectors.is_stopped(self.site_import)

    def get_page_title(self) -> str:
        if self.is_stopped:
            return "The import has stopped"
        return self.site_import.get_status_display() if self.site_import.is_working else "Imported pages"

    def get_template_names(self) -> list[str]:
        screen = "progress" if self.site_import.is_working else "result"
        return [f"wagtailadmin/site_import/{screen}.html"]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs)
        if self.is_stopped:
            context["failures"] = selectors.get_failures(self.site_import)
        elif not self.site_import.is_working:
            context |= presenters.build_result(self.site_import, only_noted="notes" in self.request.GET)
        return context


class FileView(ImportScreen):
    form_class = ReplacementForm
    template_name = "wagtailadmin/site_import/file.html"
    page_title = "Review a file"

    @cached_property
    def old_file(self) -> OldFile:
        return get_object_or_404(self.site_import.files, pk=self.kwargs["file_pk"], is_image=False)

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"user": self.by}

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(old_file=self.old_file, **kwargs)

    def submit(self, form: Any) -> None:
        if "accept" in self.request.POST:
            actions.accept_files(site_import=self.site_import, files=[self.old_file], by=self.by)
        else:
            actions.replace_file(old_file=self.old_file, document=form.cleaned_data["document"], by=self.by)


class ParentView(ImportScreen):
    form_class = ParentForm
    template_name = "wagtailadmin/site_import/parent.html"
    page_title = "Change the parent page"

    def get_form_kwargs(self) -> dict[str, Any]:
        return super().get_form_kwargs() | {"site_import": self.site_import}

    def submit(self, form: Any) -> None:
        parent = form.cleaned_data["parent"]
        count = actions.change_parent(
            site_import=self.site_import, parent=parent, page_ids=form.cleaned_data["pages"], by=self.by
        )
        moved = f"Moved {count} page{pluralize(count)}, with any pages below." if count else "No pages were moved."
        messages.success(self.request, f"The parent is now “{parent.draft_title}”. {moved}")


class PublishView(ImportScreen):
    template_name = "wagtailadmin/site_import/publish.html"
    page_title = "Publish the imported pages"
    action = staticmethod(actions.publish)

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        publishable = selectors.get_publishable(self.site_import)
        drafts = [old_page.page for old_page in publishable if old_page.is_to_import]
        additions = [old_page for old_page in publishable if selectors.has_text_to_add(old_page)]
        changed = [*drafts, *(old_page.redirect_to for old_page in additions)]
        return super().get_context_data(
            noted_count=selectors.count_pages_with_notes(self.site_import),
            draft_count=len(drafts),
            redirect_count=len(publishable) - len(changed),
            addition_count=len(additions),
            undecided_count=self.site_import.pages.filter(needs_decision=True).count(),
            needs_approval=bool(changed) and needs_approval(changed[0]),
            **presenters.count_file_questions(self.site_import),
            **kwargs,
        )


class DiscardView(ImportScreen):
    template_name = "wagtailadmin/site_import/discard.html"
    page_title = "Discard this import"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(
            plan=plan_discard(self.site_import, self.by),
            related_imports=selectors.get_related_imports(self.site_import),
            **kwargs,
        )

    def submit(self, form: Any) -> None:
        plan = plan_discard(self.site_import, self.by)
        if plan.kept:
            reasons = " ".join(f"{reason}: {count}." for reason, count in plan.kept.items())
            messages.warning(self.request, f"{plan.kept_count} page{pluralize(plan.kept_count)} will stay. {reasons}")
        actions.discard(site_import=self.site_import, by=self.by)


class HostsView(ImportScreen):
    template_name = "wagtailadmin/site_import/hosts.html"
    page_title = "Files on other websites"

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(hosts=files.get_files_by_host(self.site_import).items(), **kwargs)

    def submit(self, form: Any) -> None:
        actions.allow_host(site_import=self.site_import, host=self.request.POST.get("host", ""), by=self.by)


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
                actions.attach_documents(page=page, documents=documents, by=self.by)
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

"""The admin view for importing a file in three steps: upload, preview and confirm."""

from collections.abc import Sequence
from dataclasses import dataclass
from http import HTTPStatus
from typing import IO, Any
from uuid import uuid4

from django import forms
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect
from django.utils.http import urlencode
from django.views.generic import View
from wagtail.admin import messages
from wagtail.admin.views.generic.base import WagtailAdminTemplateMixin

from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.pending_uploads import PendingUpload, UploadGoneError
from signpost.tables.accents import warn_about_accents


@dataclass(frozen=True, slots=True)
class ImportResult:
    """The outcome of an import or its dry run. The preview lists `rows`, and `url` shows the imported records."""

    summary: str
    url: str
    rows: Sequence[object] = ()


class ImportView(WagtailAdminTemplateMixin, View):
    """Import a file after previewing a dry run. A subclass sets `form_class`, implements `run` and checks permissions.

    The steps after the upload have `?upload=TOKEN` in their URL. A token works only for its user and path, and only
    until the file is imported. A template that extends this one can replace the `intro` and `preview` blocks.
    """

    template_name = "signpost/import.html"
    header_icon = "upload"
    # The upload form, and its field for the file to import.
    form_class: type[forms.Form]
    file_field = "file"
    intro = ""
    confirm_label = "Confirm import"
    success_message = "Imported. {summary}."
    # The exceptions from `run` that are shown to the user.
    error_classes: tuple[type[Exception], ...] = (UnreadableInputError,)

    def run(self, file: IO[bytes], options: forms.Form, *, dry_run: bool) -> ImportResult:
        """Import the file, or with `dry_run` only check it. Add anything that needs attention to `self.warnings`."""
        raise NotImplementedError

    def get_blocking_errors(self) -> list[str]:
        """Return the reasons why this user cannot import now."""
        return []

    def get_form(self, *data: Any) -> forms.Form:
        return self.form_class(*data)

    def get_details(self, form: Any) -> dict[str, Any]:
        """Return the JSON values from the upload form that later steps need. They become `self.details`."""
        return {}

    def get_options_form(self, data: Any) -> forms.Form:
        """Return the form for choices that depend on the file. If it has fields, it is shown before the preview."""
        return forms.Form(data)

    def is_matched(self, options: Any) -> bool:
        """Return whether the options form suggests every answer, so that the preview can come first."""
        return False

    def get_preview_key(self, options: forms.Form) -> str:
        """Return text that changes whenever the user must see a new preview before confirming."""
        return repr(options.cleaned_data)

    def is_confirmed(self, options: forms.Form, preview_key: str) -> bool:
        """Return whether to import now. Otherwise the preview is shown again."""
        return self.request.POST.get("confirm") == preview_key

    def get(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        is_post = request.method == "POST"
        self.token = request.GET.get("upload", "")
        self.warnings = list[str]()
        if errors := self.get_blocking_errors():
            return self.render(HTTPStatus.FORBIDDEN if is_post else HTTPStatus.OK, blocking_errors=errors)
        try:
            return self._continue_import(is_post) if self.token else self._start_import(is_post)
        except UploadGoneError:
            messages.warning(
                request, "That upload has been imported or has expired. Upload the file again if you need to."
            )
            return redirect(request.path)

    def post(self, request: HttpRequest, **kwargs: Any) -> HttpResponse:
        return self.get(request, **kwargs)

    def render(self, status: HTTPStatus = HTTPStatus.OK, **context: Any) -> HttpResponse:
        if "form" in context and context["form"].errors:
            status = HTTPStatus.UNPROCESSABLE_ENTITY
        return self.render_to_response(self.get_context_data(**context), status=status)

    @property
    def action_url(self) -> str:
        return f"{self.request.path}?{urlencode({'upload': self.token})}" if self.token else self.request.path

    @property
    def upload(self) -> PendingUpload:
        return PendingUpload(f"{self.request.user.pk} {self.action_url}")

    def _start_import(self, is_post: bool) -> HttpResponse:
        form = self.get_form(self.request.POST, self.request.FILES) if is_post else self.get_form()
        if form.is_valid():
            file = form.cleaned_data[self.file_field]
            self.details = {"file_name": file.name, **self.get_details(form)}
            self.token = uuid4().hex
            self.upload.save(file, self.details)
            options = self.get_options_form({})
            if options.fields:
                return redirect(self.action_url)
            options.full_clean()
            if result := self._try_import(options, errors_to=form, dry_run=True):
                return self.render(form=options, preview=result, choices=self.get_preview_key(options))
            self.upload.delete()
            self.token = ""
        return self.render(form=form)

    def _continue_import(self, is_post: bool) -> HttpResponse:
        self.details = self.upload.read_details()
        options = self.get_options_form(self.request.POST if is_post else self._get_matched_options())
        if not options.is_valid():
            return self.render(form=options)
        # Import only what was previewed. Changed choices get a new preview.
        choices = self.get_preview_key(options)
        is_confirmed = self.is_confirmed(options, choices)
        result = self._try_import(options, errors_to=options, dry_run=not is_confirmed)
        if not (result and is_confirmed):
            return self.render(form=options, preview=result, choices=choices)
        messages.success(self.request, self.success_message.format(summary=result.summary))
        return self.render(imported=result) if self.warnings else redirect(result.url)

    def _get_matched_options(self) -> QueryDict | None:
        """Return what the options form would post if nobody changed it, or None if it must be shown."""
        options = self.get_options_form(None)
        if not self.is_matched(options):
            return None
        data = QueryDict(mutable=True)
        for field in options:
            value = field.value() or ""
            data.setlist(field.html_name, value if isinstance(value, list) else [value])
        return data

    def _try_import(self, options: forms.Form, *, errors_to: forms.Form, dry_run: bool) -> ImportResult | None:
        try:
            with self.upload.open() if dry_run else self.upload.consume() as file:
                if dry_run:
                    self.warnings += warn_about_accents(file)
                    file.seek(0)
                return self.run(file, options, dry_run=dry_run)
        except self.error_classes as error:
            for message in getattr(error, "reasons", None) or str(error).splitlines():
                errors_to.add_error(None, message)
            return None

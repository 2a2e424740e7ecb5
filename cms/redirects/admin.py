"""Admin views that replace Wagtail's for listing, adding, editing and importing redirects."""

import re
from collections.abc import Iterable
from itertools import islice
from typing import IO, Any

from django import forms
from django.conf import settings
from django.core.validators import URLValidator
from django.template.defaultfilters import pluralize
from django.urls import path, reverse
from django.utils.encoding import iri_to_uri, uri_to_iri
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.auth import permission_required
from wagtail.admin.utils import get_valid_next_url_from_request
from wagtail.contrib.redirects import forms as wagtail_forms
from wagtail.contrib.redirects import views
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents import get_document_model
from wagtail.documents.widgets import AdminDocumentChooser
from wagtail.log_actions import log
from wagtail.permissions import policy_registry

from cms.redirects.matching import RedirectMap
from signpost.forms.staff import StaffFormMixin
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.import_view import ImportResult, ImportView
from signpost.inputs.limits import MAX_REDIRECT_ROWS
from signpost.screens.action_view import build_breadcrumbs
from signpost.tables.reader import Row, Table, describe_hidden, open_table
from signpost.transactions import batch_transaction, batched

# As in a web server's rules: /old/*, /old/(.+), /old/[0-9]+, /old/\d+, /old$, /old/:slug and /old/{id}.
WILDCARD = re.compile(r"\*|\(\.\+|\]\+|\\[dw]\+|\$$|/:[a-z]|\{[a-z_]+\}")


class PathOrUrlField(forms.CharField):
    def validate(self, value: str) -> None:
        super().validate(value)
        if value and not re.fullmatch(r"/(?![/\\])[^\t\r\n]*", value):
            message = "Enter a path that starts with / or a URL that starts with https://."
            URLValidator(schemes=["http", "https"], message=message)(iri_to_uri(value))


class RedirectForm(wagtail_forms.RedirectForm):
    """Needs a destination, and accepts a path as one, because listings are not in the page chooser."""

    old_path = PathOrUrlField(
        label="Redirect from", max_length=255, help_text="The old URL or its path, such as /Services/View.aspx?id=12"
    )
    redirect_link = PathOrUrlField(
        label="Or redirect to a path or URL",
        max_length=255,
        required=False,
        help_text="For example, /local-offer/whats-on/",
    )

    class Meta(wagtail_forms.RedirectForm.Meta):
        # Without redirect_link, whose model field rejects a path.
        fields = ("old_path", "site", "is_permanent", "redirect_page")

    def __init__(self, *args: Any, others: RedirectMap | None = None, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.others = others
        self.initial["redirect_link"] = self.instance.redirect_link

    def clean_old_path(self) -> str:
        old_path: str = self.cleaned_data["old_path"]
        if WILDCARD.search(old_path):
            raise forms.ValidationError("Wildcards such as * do not work. Add a redirect for each old URL.", "wildcard")
        return old_path

    def clean_redirect_link(self) -> str:
        link: str = self.cleaned_data["redirect_link"]
        if bool(link) == bool(self.cleaned_data.get("redirect_page")):
            raise forms.ValidationError("Give one destination: a page, a document, a path or a URL.", "one_destination")
        old_path = Redirect.normalise_path(self.cleaned_data.get("old_path", ""))
        if link.startswith(("/", f"{settings.SITE_URL}/")) and Redirect.normalise_path(link) == old_path:
            raise forms.ValidationError("The old and new URLs are the same, so no redirect is needed.", "same_url")
        if link and "old_path" in self.cleaned_data:
            self._validate_no_loop(old_path, link)
        self.instance.redirect_link = link
        return link

    def _validate_no_loop(self, old_path: str, link: str) -> None:
        others = self.others or RedirectMap(Redirect.objects.exclude(pk=self.instance.pk))
        if loop := others.find_loop(old_path, link):
            raise forms.ValidationError(
                f"This would send visitors round in a loop: {' to '.join(loop)}. Change or delete one of these redirects.",
                "loop",
            )


class RedirectEditForm(StaffFormMixin, RedirectForm):
    """Adds a document chooser. Wagtail's redirects cannot refer to a document, so its path is stored."""

    redirect_document = forms.ModelChoiceField(
        label="Or redirect to a document",
        queryset=get_document_model().objects.none(),
        required=False,
        widget=AdminDocumentChooser(show_edit_link=False),
    )
    field_order = ("old_path", "redirect_page", "redirect_document", "redirect_link")

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        # An administrator manages redirects, but cannot edit pages or documents.
        self.fields["redirect_page"].widget.show_edit_link = False
        policy = policy_registry.get_by_type(get_document_model())
        documents: Any = self.fields["redirect_document"]
        documents.queryset = policy.instances_user_has_permission_for(self.for_user, "choose")

    def clean_redirect_link(self) -> str:
        if document := self.cleaned_data.get("redirect_document"):
            if self.cleaned_data["redirect_link"]:
                raise forms.ValidationError("Clear this field to redirect to the document.", "one_destination")
            self.cleaned_data["redirect_link"] = self.fields["redirect_link"].clean(uri_to_iri(document.url))
        return super().clean_redirect_link()


class UploadForm(forms.Form):
    file = forms.FileField(error_messages={"required": "Select a file."})


class _TargetColumn(views.RedirectTargetColumn):
    def get_cell_context_data(self, instance: Redirect, parent_context: Any) -> dict[str, Any]:
        """Link to a page's editor only for someone who may edit it."""
        context: dict[str, Any] = super().get_cell_context_data(instance, parent_context)
        if instance.redirect_page:
            context["url"] = AdminURLFinder(parent_context["request"].user).get_edit_url(instance.redirect_page)
        return context


class RedirectIndexView(views.IndexView):
    columns = [
        _TargetColumn(column.name, label=column.label, width=column.width) if column.name == "redirect_page" else column
        for column in views.IndexView.columns
    ]


class RedirectCreateView(views.CreateView):
    """Takes `old_path` and `next` from the query string, for the Missing pages report."""

    form_class = RedirectEditForm

    def get_initial(self) -> dict[str, str]:
        return {"old_path": self.request.GET.get("old_path", "")}

    def get_add_url(self) -> str:
        return str(self.request.get_full_path())

    def get_success_url(self) -> str:
        return str(get_valid_next_url_from_request(self.request) or super().get_success_url())


class RedirectsImportView(ImportView):
    """Wagtail's importer rejects paths as destinations, and fails partway through a file with a blank line."""

    page_title = "Import redirects"
    form_class = UploadForm
    intro = (
        "Upload a CSV file or Excel workbook with the column headings “From” and “To”. "
        "Each cell is a full URL, or a path that starts with a slash."
    )

    def get_breadcrumbs_items(self) -> list[dict[str, str]]:
        return build_breadcrumbs(self.page_title, ("Redirects", reverse("wagtailredirects:index")))

    def run(self, file: IO[bytes], options: forms.Form, *, dry_run: bool) -> ImportResult:
        redirects: dict[str, Redirect] = {}
        rows, table = self._read_rows(file)
        positions = [table.positions["from"], table.positions["to"]]
        others = RedirectMap(Redirect.objects.all())
        for row in rows:
            old, new = map(row.get_address, positions)
            form = RedirectForm({"old_path": old, "redirect_link": new, "is_permanent": True}, others=others)
            if form.is_valid() and form.instance.old_path not in redirects:
                redirects[form.instance.old_path] = form.instance
                others.add(form.instance.old_path, form.instance.redirect_link)
            else:
                reason = next((errors[0] for errors in form.errors.values()), "An earlier row has the same old URL.")
                self.warnings.append(f"Row {row.number} (“{old}” to “{new}”) is skipped. {reason}")
        skipped = len(self.warnings) + len(table.hidden_lines)
        if table.hidden_lines:
            self.warnings.append(describe_hidden(table.hidden_lines))
        self.warnings += table.describe_ignored(positions)
        if not dry_run:
            _save(redirects.values())
        return ImportResult(
            f"{len(redirects):,} new redirect{pluralize(redirects)}, {skipped:,} skipped",
            reverse("wagtailredirects:index"),
            [f"{redirect.old_path} to {redirect.link}" for redirect in redirects.values()],
        )

    def _read_rows(self, file: IO[bytes]) -> tuple[list[Row], Table]:
        with open_table(
            file, expected=("from", "to"), on_bad_row=lambda _, error: self.warnings.append(error)
        ) as table:
            if not {"from", "to"} <= set(table.columns):
                message = "Give the column of old URLs the heading “From”, and the new ones the heading “To”."
                raise UnreadableInputError(message, code="missing_columns")
            rows = list(islice(table, MAX_REDIRECT_ROWS + 1))
        if not (rows or self.warnings):
            raise UnreadableInputError("The file has headings but no visible rows.", code="no_rows")
        if len(rows) > MAX_REDIRECT_ROWS:
            raise UnreadableInputError(
                f"The file has more than {MAX_REDIRECT_ROWS:,} rows. Split it.", code="too_many_rows"
            )
        return rows, table


def _save(redirects: Iterable[Redirect]) -> None:
    for batch in batched(redirects, 200):
        with batch_transaction():
            for redirect in Redirect.objects.bulk_create(batch):
                log(redirect, "wagtail.create")


_import_view = permission_required("wagtailredirects.add_redirect")(RedirectsImportView.as_view())

# `cms.urls` puts these before Wagtail's, and requires admin access.
urlpatterns = [
    path("", RedirectIndexView.as_view()),
    path("results/", RedirectIndexView.as_view(results_only=True)),
    path("add/", RedirectCreateView.as_view()),
    path("<int:redirect_id>/", views.EditView.as_view(form_class=RedirectEditForm)),
    path("import/", _import_view, name="import_redirects"),
]

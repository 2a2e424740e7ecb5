"""The forms of a website import."""

from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from wagtail.admin.widgets import AdminPageChooser
from wagtail.documents import get_document_model
from wagtail.documents.widgets import AdminDocumentChooser
from wagtail.models import Page
from wagtail.permissions import policy_registry

from cms.launch.site_import.drafts.placement import find_top_pages
from cms.launch.site_import.extraction.selection import Area, validate_selector
from cms.launch.site_import.sources.web import parse_addresses
from cms.models import HomePage, SiteImport, StandardPage
from signpost.inputs import limits
from signpost.inputs.uploads import FileSizeValidator

_MAX_TEXT_LENGTH = 2_000
# Unlike a plain comma, this cannot be typed in a one-line field, so the list can be split again.
_SELECTOR_SEPARATOR = ",\n"


class StartForm(forms.Form):
    address = forms.CharField(
        label="Addresses of the old pages",
        help_text=(
            "Enter a section, such as www.example.org/send/, or a sitemap. Or paste a list of pages, one on each line. "
            "The pages under each address are read too. You can add other linked pages next."
        ),
        required=False,
        widget=forms.Textarea({"rows": 4, "spellcheck": "false"}),
    )
    upload = forms.FileField(
        label="ZIP file of saved pages (optional)",
        help_text=(
            f"Up to {limits.format_size(limits.MAX_SITE_UPLOAD_BYTES)}, with their documents and images. "
            "The whole file is read instead of the old website. "
            "If it holds one folder of the website, enter that folder’s address above, so that old links redirect."
        ),
        required=False,
        validators=[FileSizeValidator(limits.MAX_SITE_UPLOAD_BYTES)],
        widget=forms.FileInput({"accept": ".zip"}),
    )
    parent = forms.ModelChoiceField(
        Page.objects.all(),
        label="Put the new pages under",
        help_text="Pages that you import as guides go with the other guides instead.",
        widget=AdminPageChooser(target_models=[HomePage, StandardPage], show_edit_link=False),
    )

    def clean_address(self) -> str:
        address: str = self.cleaned_data["address"]
        if not address:
            return ""
        urls = parse_addresses(address)
        if len(urls) > 1 and self.files.get("upload"):
            raise ValidationError("With a ZIP file, enter only the address of its folder.", code="list_with_upload")
        return "\n".join(urls)

    def clean(self) -> None:
        address = self.cleaned_data.get("address")
        upload = self.cleaned_data.get("upload")
        if not address and not upload and not self.errors:
            self.add_error("address", ValidationError("Enter an address, or choose a ZIP file.", code="required"))


class ParentForm(forms.Form):
    parent = forms.ModelChoiceField(
        Page.objects.all(),
        label="Put the pages under",
        widget=AdminPageChooser(target_models=[HomePage, StandardPage], show_edit_link=False),
    )

    def __init__(self, *, site_import: SiteImport, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.fields["parent"].initial = site_import.parent_id
        top_pages = find_top_pages(site_import)
        self.fields["pages"] = forms.TypedMultipleChoiceField(
            label="Which pages should move there?",
            choices=[(top.page.pk, str(top)) for top in top_pages],
            initial=[top.page.pk for top in top_pages if not top.is_moved_by_editor],
            coerce=int,
            required=False,
            widget=forms.CheckboxSelectMultiple,
        )


class AreaForm(forms.Form):
    """The content area and the parts to remove, picked by their text or typed as CSS selectors."""

    other_area = forms.CharField(
        label="CSS selector for the content",
        help_text="For example, #content. This replaces your answer above.",
        required=False,
        max_length=_MAX_TEXT_LENGTH,
        validators=[validate_selector],
    )
    other_remove = forms.CharField(
        label="CSS selector for more parts to leave out",
        help_text="For example, .newsletter, .rating",
        required=False,
        max_length=_MAX_TEXT_LENGTH,
        validators=[validate_selector],
    )

    def __init__(self, *, site_import: SiteImport, areas: list[Area], **kwargs: Any) -> None:
        super().__init__(**kwargs)
        removed = site_import.remove.split(_SELECTOR_SEPARATOR)
        self.fields["area"] = forms.ChoiceField(
            label="Which part holds the content?",
            choices=[("", "Find it automatically"), *_list_choices(areas, [site_import.area])],
            initial=site_import.area,
            required=False,
            widget=forms.RadioSelect,
        )
        self.fields["remove"] = forms.MultipleChoiceField(
            label="Which parts should still be left out?",
            choices=_list_choices([], removed),
            initial=removed,
            required=False,
            widget=forms.CheckboxSelectMultiple,
        )

    def get_area(self) -> str:
        return str(self.cleaned_data["other_area"] or self.cleaned_data["area"])

    def get_remove(self) -> str:
        selectors = [*self.cleaned_data["remove"], self.cleaned_data["other_remove"]]
        return _SELECTOR_SEPARATOR.join(filter(None, selectors))


def _list_choices(suggestions: list[Area], saved: list[str]) -> list[tuple[str, str]]:
    labels = {area.selector: area.sample for area in suggestions}
    for selector in filter(None, saved):
        labels.setdefault(selector, f"Your earlier choice: {selector}")
    return list(labels.items())


class ReplacementForm(forms.Form):
    def __init__(self, *, user: Any, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        policy = policy_registry.get_by_type(get_document_model())
        self.fields["document"] = forms.ModelChoiceField(
            policy.instances_user_has_permission_for(user, "choose"),
            label="Replacement document",
            help_text="Upload a corrected copy, or choose a document that is already here.",
            required="accept" not in self.data,
            widget=AdminDocumentChooser,
        )

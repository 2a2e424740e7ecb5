"""Forms for one redirect, and for a file of them."""

import re
from typing import Any

from django import forms
from django.conf import settings
from django.core.validators import URLValidator
from django.utils.encoding import iri_to_uri, uri_to_iri
from wagtail.contrib.redirects import forms as wagtail_forms
from wagtail.contrib.redirects.models import Redirect
from wagtail.documents import get_document_model
from wagtail.documents.widgets import AdminDocumentChooser
from wagtail.permissions import policy_registry

from cms.redirects.matching import RedirectMap
from signpost.forms.staff import StaffFormMixin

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

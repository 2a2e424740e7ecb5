"""The base of the page editor's forms."""

from typing import Any

from django import forms
from wagtail.admin.forms import WagtailAdminPageForm
from wagtail.models import PageLogEntry

from signpost.database.erasure import ERASURE_ACTION_PART
from signpost.forms.text_limits import TextLimitsMixin


class PageForm(TextLimitsMixin, WagtailAdminPageForm):
    """Wagtail's form with text limits.

    Wagtail warns of a newer version, but lets the editor save over it. An erasure is a newer version that they cannot.
    """

    last_erasure = forms.IntegerField(required=False, widget=forms.HiddenInput)

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        entries = PageLogEntry.objects.filter(page=self.instance.pk or 0, action__contains=ERASURE_ACTION_PART)
        self.initial["last_erasure"] = entries.order_by("pk").values_list("pk", flat=True).last()

    def clean(self) -> Any:
        if self.cleaned_data.get("last_erasure") != self.initial["last_erasure"]:
            message = (
                "Personal details were erased from this page after you opened it, so nothing was saved. "
                "Copy any changes that you need, then open the page again."
            )
            self.add_error(None, forms.ValidationError(message, code="erased_since"))
        return super().clean()

"""The base of the page editor's forms."""

from wagtail.admin.forms import WagtailAdminPageForm

from signpost.forms.text_limits import TextLimitsMixin


class PageForm(TextLimitsMixin, WagtailAdminPageForm):
    """Wagtail's form with text limits. Wagtail has its own warning about two editors."""

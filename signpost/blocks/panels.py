"""The page editor's link to the Word import."""

from wagtail.admin.panels import Panel


class WordImportPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "signpost/word_import_panel.html"

        def is_shown(self) -> bool:
            # A governed page is created with its edition, not by an import.
            return bool(self.instance.pk) or not hasattr(self.instance, "pinned_fields")

"""The note above the editor of an Easy Read or translation."""

from typing import Any

from wagtail.admin.panels import Panel

from cms.translations.versions.public_text import find_public_text


class VersionPanel(Panel):
    class BoundPanel(Panel.BoundPanel):
        template_name = "wagtailadmin/translations/version_panel.html"

        def is_shown(self) -> bool:
            return bool(self.instance.is_document_version)

        def get_context_data(self, parent_context: dict[str, Any] | None = None) -> dict[str, Any]:
            context: dict[str, Any] = super().get_context_data(parent_context)
            edition_id = self.instance.edition_id
            return context | {"page": self.instance, "text": edition_id and find_public_text(edition_id)}

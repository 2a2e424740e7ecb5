from wagtail import hooks
from wagtail.snippets.apps import WagtailSnippetsAppConfig


class SnippetsConfig(WagtailSnippetsAppConfig):
    def ready(self) -> None:
        """Load the hooks, so that commands and the worker get the snippets and permission policies that they register."""
        super().ready()
        hooks.search_for_hooks()

from django.apps import AppConfig


class LaunchConfig(AppConfig):
    """An app with no models, so that Django finds its templates and connects its signal handlers."""

    name = "cms.launch"

    def ready(self) -> None:
        from cms.launch.site_import import signal_handlers as site_import_signal_handlers
        from cms.launch.starter_pages import signal_handlers as starter_signal_handlers

        site_import_signal_handlers.connect()
        starter_signal_handlers.connect()

from django.apps import AppConfig


class CmsConfig(AppConfig):
    name = "cms"
    verbose_name = "Site"

    def ready(self) -> None:
        from cms import governing_papers, indexing, inline_scripts, letterhead, spreadsheet_exports
        from cms.accounts import signal_handlers as account_signal_handlers
        from signpost import sqlite_lookups

        inline_scripts.replace()
        spreadsheet_exports.install()
        sqlite_lookups.install()
        indexing.register()
        letterhead.register_site()
        governing_papers.register()
        account_signal_handlers.connect()

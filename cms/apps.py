from django.apps import AppConfig


class CmsConfig(AppConfig):
    name = "cms"
    verbose_name = "Site"

    def ready(self) -> None:
        from cms import governing_papers, indexing, inline_scripts, letterhead, spreadsheet_exports
        from signpost import sqlite_lookups

        inline_scripts.replace()
        spreadsheet_exports.install()
        sqlite_lookups.install()
        indexing.register()
        letterhead.register_site()
        governing_papers.register()

from django.apps import AppConfig
from django.core import checks


class CmsConfig(AppConfig):
    name = "cms"
    verbose_name = "Site"

    def ready(self) -> None:
        from cms.accounts import signal_handlers as account_signal_handlers
        from cms.integrations import (
            built_in_pages,
            consultation_comments,
            decision_search,
            document_search,
            file_search,
            page_search,
            plan_listings,
            report_approval,
            site_details,
            topics,
            waiting_times,
        )
        from cms.integrations.kept_files import actions as kept_files
        from cms.integrations.personal_data import checks as personal_data_checks
        from cms.integrations.promoted_results import selectors as promoted_results
        from cms.media import addresses as document_addresses
        from cms.models import NewsPage
        from cms.models.checks import check_page_types
        from cms.news.forms import NewsForm
        from cms.redirects import signal_handlers as redirect_signal_handlers
        from cms.starter import review_dates as starter_review_dates
        from cms.translations import signal_handlers as translation_signal_handlers
        from cms.weekly_email import personal_data as weekly_email_signal_handlers
        from signpost.caching import table_versions
        from signpost.database import sqlite_lookups
        from signpost.forms.checks import check_edit_forms
        from signpost.pages import publishing

        checks.register(check_page_types, checks.Tags.models)
        checks.register(check_edit_forms, checks.Tags.urls)
        checks.register(personal_data_checks.check_file_fields, checks.Tags.models)
        checks.register(personal_data_checks.check_folders, checks.Tags.files, deploy=True)
        NewsPage.base_form_class = NewsForm
        sqlite_lookups.install()
        table_versions.install()
        built_in_pages.register()
        consultation_comments.register()
        decision_search.register()
        document_search.register()
        page_search.register()
        file_search.register()
        kept_files.register()
        plan_listings.register()
        promoted_results.register()
        publishing.register()
        report_approval.register()
        site_details.register()
        topics.register()
        waiting_times.register()
        document_addresses.connect()
        account_signal_handlers.connect()
        redirect_signal_handlers.connect()
        starter_review_dates.connect()
        translation_signal_handlers.connect()
        weekly_email_signal_handlers.connect()

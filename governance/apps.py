from typing import Any

from django.apps import AppConfig
from django.conf import settings
from django.core import checks
from django.db.backends.signals import connection_created
from django.db.models.signals import post_migrate, post_save, pre_delete


class GovernanceConfig(AppConfig):
    name = "governance"
    verbose_name = "Governance"

    def ready(self) -> None:
        from governance.checks import check_text_columns, check_triggers
        from governance.coproduction.consultations import signal_handlers as reviewer_links
        from governance.core.ledger import erasure_triggers
        from governance.core.ledger.actors import register_sqlite_functions
        from governance.core.redaction.read_guard import refuse_unredacted_read
        from governance.decisions import signal_handlers as decisions
        from governance.evidence.signal_handlers import copy_citations, copy_evidence
        from governance.meetings.packs.signal_handlers import update_packs
        from governance.meetings.paper_sources import signal_handlers as paper_sources
        from governance.plan.actions.strategy import copy_links
        from governance.plan.rounds import signal_handlers as owner_links
        from governance.signals import edition_copied, priority_copied
        from signpost import reserved_urls
        from signpost.database.reads import pre_read

        checks.register(check_text_columns, checks.Tags.models)
        checks.register(check_triggers, checks.Tags.database)
        reserved_urls.register()
        connection_created.connect(register_sqlite_functions)
        connection_created.connect(erasure_triggers.register_sqlite_functions)
        pre_read.connect(refuse_unredacted_read)
        priority_copied.connect(copy_citations)
        edition_copied.connect(copy_evidence)
        priority_copied.connect(copy_links)
        post_save.connect(update_packs, sender="governance.LedgerEntry")
        paper_sources.connect()
        post_migrate.connect(_install_triggers, sender=self)
        # These need a deleted account's person, so they come before it is unlinked.
        decisions.connect()
        reviewer_links.connect()
        owner_links.connect()
        pre_delete.connect(_unlink_deleted_user, sender=settings.AUTH_USER_MODEL)


def _install_triggers(using: str, **kwargs: Any) -> None:
    from governance.core.ledger import triggers

    triggers.install(using)


def _unlink_deleted_user(instance: Any, **kwargs: Any) -> None:
    """Unlink the person from a deleted account with a ledger entry, which SET NULL would not write.

    During a request, the entry is attributed to the user who deleted the account.
    """
    from simple_history.models import HistoricalRecords

    from governance.bodies.actions import registers
    from governance.models import Person

    request = getattr(HistoricalRecords.context, "request", None)
    by = Person.objects.filter(user=request.user.pk).exclude(user=instance).first() if request else None
    registers.unlink_account(user=instance, by=by)

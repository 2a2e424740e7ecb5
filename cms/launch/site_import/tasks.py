"""Run the step that an import's status names. Every step is safe to run again."""

import logging
from typing import Any

from django.core.exceptions import ValidationError
from django.utils import timezone
from django_tasks import task
from wagtail.log_actions import LogContext

from cms.launch.site_import import publishing, reading
from cms.launch.site_import.drafts.pages import DraftWriter
from cms.launch.site_import.drafts.removal import discard_drafts
from cms.launch.site_import.progress import CancelledError, Progress
from cms.launch.site_import.review import repeated_text
from cms.models import SiteImport, User
from search.indexing import outbox
from signpost.background.locks import distributed_lock
from signpost.background.tasks import BACKEND, IMPORT_QUEUE
from signpost.inputs.exceptions import UnreadableInputError

LOCK_ID = 0x5349_5445
SECONDS_TO_WAIT = 60

logger = logging.getLogger(__name__)


@task(backend=BACKEND, queue_name=IMPORT_QUEUE)
def continue_import(*, site_import_id: int, status: str, user_id: int | None) -> None:
    unfinished = SiteImport.objects.filter(pk=site_import_id, status=status)
    site_import = unfinished.first()
    if site_import is None:
        return
    try:
        by = User.objects.get(pk=user_id) if user_id else None
        run_step(site_import, Progress(site_import), by)
    except CancelledError:
        return
    except UnreadableInputError as error:
        unfinished.update(error=str(error))
    except ValidationError as error:
        unfinished.update(error=" ".join(error.messages))
    except Exception:
        logger.exception("Website import %s stopped.", site_import_id)
        unfinished.update(error="The import stopped unexpectedly. The work so far has been kept.")


def run_step(site_import: SiteImport, progress: Progress, by: Any) -> None:
    """Raises UnreadableInputError, ValidationError or CancelledError."""
    if site_import.status == SiteImport.Status.READING:
        if site_import.has_copy:
            reading.store_added_pages(site_import, progress)
        else:
            reading.store_pages(site_import, progress)
        repeated_text.update_list(site_import, progress)
        reading.describe_pages(site_import, progress)
        next_status = SiteImport.Status.REVIEW
    else:
        _change_pages(site_import, progress, by)
        next_status = SiteImport.Status.DONE
    unfinished = SiteImport.objects.filter(pk=site_import.pk, status=site_import.status)
    unfinished.update(status=next_status, updated_at=timezone.now())


def _change_pages(site_import: SiteImport, progress: Progress, by: Any) -> None:
    """Take a lock, because two imports of one site would each add the same pages."""
    with distributed_lock("site-import.lock", LOCK_ID, SECONDS_TO_WAIT) as is_held:
        if not is_held:
            raise ValidationError("Another website import is running. Try again when it has finished.", code="busy")
        with outbox.defer_indexing(), LogContext(user=by, generate_uuid=False):
            match site_import.status:
                case SiteImport.Status.IMPORTING:
                    DraftWriter(site_import, by, progress.wait).run(progress)
                case SiteImport.Status.PUBLISHING:
                    publishing.publish_pages(site_import, progress, by)
                case SiteImport.Status.DISCARDING:
                    discard_drafts(site_import, progress, by)

"""Collect the facts and warnings for the status page."""

import logging
import shutil
import tempfile
from dataclasses import dataclass
from datetime import datetime, timedelta
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.template.defaultfilters import filesizeformat, pluralize
from django.utils import dateformat, timezone
from django.utils.text import get_text_list
from django_tasks import TaskResultStatus
from django_tasks_db.models import DBTaskResult

from cms import lost_files
from cms.models import JobRun
from cms.operations import backup
from cms.operations.jobs import heartbeats
from cms.operations.jobs.queue import FAILED_RETENTION
from cms.operations.jobs.schedule import Job, get_schedule
from governance.audit import integrity
from search.indexing.replicas import Replica, get_replicas
from search.models import Note
from signpost.background import mail_errors
from signpost.background.mail import describe_missing_server
from signpost.background.tasks import is_queue_enabled
from signpost.dates import format_date_time
from signpost.inputs.limits import MB
from signpost.version import get_version

# Needed to see the report.
PERMISSION = "cms.change_sitesettings"
# How long a job or a task may wait before it counts as late.
MAX_WAIT = timedelta(minutes=30)
# Backups and ledger checks are expected nightly.
MAX_AGE = timedelta(days=2)
# Room for ten of the largest requests.
MIN_FREE_BYTES = 1024 * MB

logger = logging.getLogger(__name__)


@dataclass(frozen=True, slots=True)
class Status:
    label: str
    text: str
    warning: str = ""
    detail: str = ""


def get_site_statuses() -> list[Status]:
    return [
        Status("Version", get_version()),
        _describe_database(),
        _describe_files(),
        _describe_disk_space(),
        *(_describe_index(replica, is_local=not number) for number, replica in enumerate(get_replicas())),
        _describe_workers(),
        _describe_queue(),
        _describe_email(),
        _describe_backup(),
        _describe_ledger_check(),
    ]


def get_job_statuses() -> list[Status]:
    runs = JobRun.objects.in_bulk(field_name="name")
    return [_describe_job(job, runs.get(job.name) or JobRun()) for job in get_schedule()]


def _describe_database() -> Status:
    version = ".".join(map(str, connection.get_database_version()))
    return Status("Database", f"{connection.display_name} {version}")


def _describe_files() -> Status:
    if folders := lost_files.find_lost_folders():
        return Status("Stored files", "Missing", lost_files.describe_loss(folders))
    return Status("Stored files", "Found")


def _describe_disk_space() -> Status:
    folders = {
        "site data": settings.DATA_DIR,
        "uploads": settings.MEDIA_ROOT,
        "temporary files": tempfile.gettempdir(),
        "backups": settings.BACKUP_DIR,
    }
    amounts = []
    nearly_full: list[str] = []
    for purpose, folder in folders.items():
        if not folder or not Path(folder).is_dir():
            continue
        free = shutil.disk_usage(folder).free
        amounts.append(f"{filesizeformat(free)} for {purpose}")
        if free < MIN_FREE_BYTES:
            nearly_full.append(purpose)
    warning = ""
    if nearly_full:
        warning = (
            f"Disk space is running out for {get_text_list([*nearly_full], 'and')}. Free some, or saving will fail."
        )
    return Status("Free disk space", ", ".join(amounts), warning)


def _describe_index(replica: Replica, *, is_local: bool) -> Status:
    label = "Search index" if is_local else "Search cluster"
    unavailable = Status(label, "Unavailable", f"The {label.lower()} is not responding.")
    try:
        waiting = len(replica.due(Note.objects.untried()))
        refreshed_on = replica.renewed_on()
    except Exception:  # noqa: BLE001 the page must work when search does not
        logger.warning("The status page could not read %s.", replica.name)
        return unavailable
    if not replica.is_available():
        return unavailable
    text = f"{waiting} change{pluralize(waiting)} waiting."
    if refreshed_on:
        text += f" Last refreshed on {dateformat.format(datetime.fromisoformat(refreshed_on), 'j F Y')}."
    failed = Note.objects.failed().values("source", "document_id").distinct().count() if is_local else 0
    return Status(label, text, f"{failed} item{pluralize(failed)} could not be indexed for search." if failed else "")


def _describe_workers() -> Status:
    if count := len(heartbeats.get_live_workers()):
        return Status("Worker", f"{count} running")
    work = "scheduled jobs, emails and large imports" if is_queue_enabled() else "scheduled jobs"
    return Status("Worker", "Not running", f"No worker is running, so {work} are waiting.")


def _describe_queue() -> Status:
    tasks = DBTaskResult.objects.all()
    waiting = tasks.filter(status=TaskResultStatus.READY)
    oldest = waiting.order_by("enqueued_at").values_list("enqueued_at", flat=True).first()
    failed = tasks.failed().count()
    text = f"{waiting.count()} waiting, {tasks.running().count()} running, {failed} failed."
    warnings = []
    if oldest:
        text += f" The oldest has waited since {format_date_time(oldest)}."
        if timezone.now() - oldest > MAX_WAIT:
            warnings.append(f"A task has been waiting since {format_date_time(oldest)}.")
    if failed:
        names = ", ".join(sorted(set(tasks.failed().values_list("queue_name", flat=True))))
        warnings.append(f"{failed} task{pluralize(failed)} failed in the last {FAILED_RETENTION.days} days ({names}).")
    detail = "" if is_queue_enabled() else "The queue is switched off, so emails and imports are handled at once."
    return Status("Queue", text, " ".join(warnings), detail)


def _describe_email() -> Status:
    if reason := describe_missing_server():
        return Status("Email", "Not set up", reason) if settings.IS_HTTPS else Status("Email", reason)
    fault = mail_errors.get_latest_fault()
    if fault is None:
        return Status("Email", f"No mail server faults in the last {mail_errors.FAULT_RETENTION.days} days.")
    return Status(
        "Email",
        f"Last fault: {fault.code}, on {format_date_time(fault.at)}.",
        f"An email could not be sent because of a mail server fault ({fault.code}).",
        "Give this code to whoever runs the mail server. Notifications and review requests are tried again.",
    )


def _describe_backup() -> Status:
    run = JobRun.objects.filter(name=backup.JOB_NAME).first() or JobRun()
    warning = ""
    if run.failures:
        warning = "The last backup failed."
    elif not run.succeeded_at:
        warning = "No backup has been recorded."
    elif timezone.now() - run.succeeded_at > MAX_AGE:
        warning = f"The last backup is more than {MAX_AGE.days} days old."
    return Status(
        "Last backup", format_date_time(run.succeeded_at) if run.succeeded_at else "None", warning, run.summary
    )


def _describe_ledger_check() -> Status:
    label = "Last ledger check"
    check = integrity.load_last_check()
    if check is None:
        return Status(label, "None", "The ledger has not been checked yet.")
    if not check.report.is_whole:
        return Status(label, format_date_time(check.at), "The last ledger check found problems.")
    is_old = timezone.now() - check.at > MAX_AGE
    warning = f"The last ledger check is more than {MAX_AGE.days} days old." if is_old else ""
    return Status(label, format_date_time(check.at), warning, f"No problems found in {check.report.entries} entries.")


def _describe_job(job: Job, run: JobRun) -> Status:
    now = timezone.now()
    is_running = bool(run.locked_until and run.locked_until > now)
    text = f"Last run {format_date_time(run.finished_at)}." if run.finished_at else "Not run yet."
    if is_running:
        text += " Running now."
    warning = ""
    if run.failures:
        warning = f"The job “{job.label}” failed. It will be tried again."
    elif run.due_at and not is_running and now - run.due_at > MAX_WAIT:
        warning = f"The job “{job.label}” is overdue. It was due on {format_date_time(run.due_at)}."
    return Status(job.label, f"{job.when}. {text}", warning, run.summary)

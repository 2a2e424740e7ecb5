"""The jobs that the worker runs, and when. Times of day are local."""

from collections.abc import Callable
from dataclasses import dataclass
from datetime import UTC, datetime, time, timedelta
from io import StringIO

from dateutil import rrule
from django.conf import settings
from django.core.management import CommandError, call_command
from django.utils import timezone

from cms.integrations import built_in_pages
from cms.models import SiteSettings
from cms.operations.backup import JOB_NAME
from cms.operations.backup.scheduled import back_up_after_erasure, back_up_nightly
from cms.operations.jobs import heartbeats, queue
from search.indexing import actions as indexing_actions
from signpost.dates import format_time

NIGHTLY = "nightly"


@dataclass(frozen=True, slots=True)
class Every:
    minutes: int

    def next_after(self, moment: datetime) -> datetime:
        return moment + timedelta(minutes=self.minutes)

    def __str__(self) -> str:
        return {1: "Every minute", 60: "Hourly"}.get(self.minutes, f"Every {self.minutes} minutes")


@dataclass(frozen=True, slots=True)
class Daily:
    at: time

    def next_after(self, moment: datetime) -> datetime:
        rule = rrule.rrule(rrule.DAILY, dtstart=_on_same_day(moment, self.at))
        return _get_next(rule, moment)

    def __str__(self) -> str:
        return f"Daily at {format_time(self.at)}"


@dataclass(frozen=True, slots=True)
class Monthly:
    """The first day of each month."""

    at: time

    def next_after(self, moment: datetime) -> datetime:
        rule = rrule.rrule(rrule.MONTHLY, dtstart=_on_same_day(moment, self.at), bymonthday=1)
        return _get_next(rule, moment)

    def __str__(self) -> str:
        return f"Monthly on the 1st at {format_time(self.at)}"


def _on_same_day(moment: datetime, at: time) -> datetime:
    return timezone.make_aware(datetime.combine(timezone.localdate(moment), at))


def _get_next(rule: rrule.rrule, moment: datetime) -> datetime:
    # Python compares two times in the same zone by their clock faces, which is wrong when the clocks change.
    following = rule.after(moment.astimezone(UTC))
    assert following is not None  # the rule has no end
    return following.astimezone(UTC)


@dataclass(frozen=True, slots=True)
class Job:
    """A recurring job. `run` returns a summary, or raises if the job failed.

    A worker runs the jobs in one `group` in turn. Any other job has its own thread, so nothing delays it.
    """

    name: str
    label: str
    when: Every | Daily | Monthly
    run: Callable[[], str]
    group: str = ""


class Command:
    """A management command as a job. `summary` selects lines of its output, by default the last."""

    def __init__(self, *args: str, summary: slice = slice(-1, None)) -> None:
        self.args = args
        self.summary = summary

    def __call__(self) -> str:
        output = StringIO()
        try:
            call_command(*self.args, stdout=output)
        except SystemExit as error:
            if error.code:
                raise CommandError(self._summarize(output) or f"Exit status {error.code}") from None
        return self._summarize(output)

    def _summarize(self, output: StringIO) -> str:
        return "; ".join(output.getvalue().splitlines()[self.summary])


def sync_search_index() -> str:
    """Sync the index. Neither a rejected document nor another process holding the index is a failure of the job."""
    built_in_pages.queue_changes()
    result = indexing_actions.sync()
    if result.waiting:
        return "Another process was updating the index"
    return f"{result.done} updated, {len(result.failures)} not indexed"


def check_links() -> str:
    if SiteSettings.objects.filter(demonstration=True).exists():
        return "Skipped on a demonstration site"
    return Command("check_links")()


def read_calendars() -> str:
    if SiteSettings.objects.filter(demonstration=True).exists():
        return "Skipped on a demonstration site"
    return Command("read_calendars")()


def _prune_tasks() -> str:
    heartbeats.delete_expired()
    return f"{queue.delete_finished()} old tasks deleted"


# No job is due between 01:00 and 02:00, when the clocks change.
JOBS = (
    Job("publish_scheduled", "Publish scheduled pages", Every(1), Command("publish_scheduled")),
    Job("send_webhooks", "Update the change feed and webhooks", Every(1), Command("send_webhooks", "--queue")),
    Job("search_sync", "Update the search index", Every(5), sync_search_index),
    Job(
        "send_safeguarding_reminders",
        "Chase unread safeguarding items",
        Every(60),
        Command("send_safeguarding_reminders"),
    ),
    Job(
        "bring_into_force",
        "Bring approved documents into force",
        Daily(time(0, 5)),
        Command("bring_into_force"),
        NIGHTLY,
    ),
    Job("report_acting_clerks", "Report acting clerks", Daily(time(0, 5)), Command("report_acting_clerks"), NIGHTLY),
    Job("ledger_verify", "Check the ledger", Daily(time(2, 15)), Command("ledger", "verify"), NIGHTLY),
    Job("ledger_checkpoint", "Create a checkpoint", Daily(time(2, 30)), Command("ledger", "checkpoint"), NIGHTLY),
    Job("clearsessions", "Delete expired sessions", Daily(time(3, 0)), Command("clearsessions"), NIGHTLY),
    Job("prune_tasks", "Delete old tasks", Daily(time(3, 0)), _prune_tasks, NIGHTLY),
    Job("check_links", "Check links", Daily(time(3, 30)), check_links),
    Job("read_calendars", "Read providers’ calendars", Daily(time(4, 30)), read_calendars),
    Job("maintain_listings", "Maintain listings", Daily(time(5, 0)), Command("maintain_listings", summary=slice(3))),
    Job("remind", "Send weekly emails", Daily(time(6, 0)), Command("remind"), NIGHTLY),
)


def get_schedule() -> tuple[Job, ...]:
    jobs = list(JOBS)
    if settings.BACKUP_DIR:
        jobs.append(Job(JOB_NAME, "Back up the site", Daily(time(4, 0)), back_up_nightly, NIGHTLY))
        # In the same group, because only one backup can run at a time.
        jobs.append(Job("backup_after_erasure", "Back up after an erasure", Every(2), back_up_after_erasure, NIGHTLY))
    if settings.BOUNCE_MAILBOX_URL:
        jobs.append(Job("process_bounces", "Read bounced emails", Every(60), Command("process_bounces", "--mailbox")))
    if settings.CHECKPOINT_MAIL_TO:
        recipients = (f"--mail-to={address}" for address in settings.CHECKPOINT_MAIL_TO)
        command = Command("ledger", "checkpoint", *recipients)
        jobs.append(Job("email_checkpoint", "Email a checkpoint", Monthly(time(2, 45)), command, NIGHTLY))
    return tuple(jobs)

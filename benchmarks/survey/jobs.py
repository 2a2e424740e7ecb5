"""Run the scheduled jobs, and the commands that export and import."""

import resource
import shlex
import tempfile
from collections.abc import Callable
from contextlib import redirect_stderr
from functools import partial
from io import StringIO
from pathlib import Path

from django.core.management import get_commands
from django.db.models import Count

from benchmarks.support.costs import Cost
from benchmarks.support.measuring import change_every_table, record_statements
from benchmarks.survey import calendars, samples
from cms.operations.jobs.schedule import Command, get_schedule
from governance.meetings.packs import storage as pack_storage
from governance.models import Meeting
from governance.states import MeetingState

APPS = ("cms", "governance", "localoffer", "search")
CALENDARS = "read_calendars"
SKIPPED_ON_A_DEMO = ("check_links", CALENDARS)
# `{folder}` is an empty folder, and `{file}` is the sample. Imports come last, because they add to the site.
COMMANDS = {
    "briefing_note --output {folder}/note.pdf": None,
    "inspection_pack --output {folder}/pack.zip": None,
    "ledger export {folder}/ledger.jsonl": None,
    "export_guides {folder}": None,
    "retention": None,
    "search rebuild": None,
    "import_guides {file}": samples.write_guides,
    "import_services {file} --source Feed": samples.write_feed,
    "import_services {file} --source Spreadsheet --accept-suggestions": samples.write_spreadsheet,
    "import_schools {file} --authority 331": samples.write_schools,
    "import_indicator {file} --indicator plans --column plans --where breakdown=Total": samples.write_statistics,
    "import_decisions {file}": samples.write_decisions,
    "import_meeting {file} --body 'Schools Forum'": samples.write_meeting,
    "import_word {file} --parent / --publish": samples.write_word_file,
    "import_site {file} --parent / --publish": samples.write_website,
}


def list_jobs() -> list[str]:
    return [*_get_background_jobs(), CALENDARS, *COMMANDS]


def list_other_commands() -> list[str]:
    """Return Signpost's commands that nothing here runs."""
    scheduled = {job.run.args[0] for job in get_schedule() if isinstance(job.run, Command)}
    listed = {line.split()[0] for line in (CALENDARS, *COMMANDS)}
    return sorted(name for name, app in get_commands().items() if app in APPS and name not in scheduled | listed)


def measure_job(name: str, scale: int) -> Cost:
    """Run a job once, straight after an edit. `scale` multiplies the size of its sample."""
    with tempfile.TemporaryDirectory() as folder:
        job = _prepare_job(name, Path(folder), scale)
        change_every_table()
        error = ""
        started = _get_processor_seconds()
        with record_statements() as statements, redirect_stderr(StringIO()):
            try:
                job()
            except Exception as failure:  # noqa: BLE001 (it is reported, and the other jobs still run)
                error = repr(failure)
        return Cost((_get_processor_seconds() - started) * 1000, len(statements), error)


def _get_processor_seconds() -> float:
    """Include finished child processes, because each calendar is parsed in one."""
    usages = map(resource.getrusage, (resource.RUSAGE_SELF, resource.RUSAGE_CHILDREN))
    return sum(usage.ru_utime + usage.ru_stime for usage in usages)


def _get_background_jobs() -> dict[str, Callable[[], object]]:
    meetings = Meeting.objects.filter(state=MeetingState.PUBLISHED).alias(size=Count("items__papers"))
    jobs = {f"scheduled {job.name}": job.run for job in get_schedule() if job.name not in SKIPPED_ON_A_DEMO}
    return jobs | {"build an agenda pack": partial(pack_storage.build, meetings.latest("size", "pk").pk, "pack")}


def _prepare_job(name: str, folder: Path, scale: int) -> Callable[[], object]:
    if name == CALENDARS:
        calendars.follow_calendars(scale)
        return calendars.read_calendars
    if name in COMMANDS:
        return _prepare_command(name, folder, scale)
    return _get_background_jobs()[name]


def _prepare_command(line: str, folder: Path, scale: int) -> Command:
    write_sample = COMMANDS[line]
    file = write_sample(folder, scale) if write_sample else None
    return Command(*(argument.format(folder=folder, file=file) for argument in shlex.split(line)))

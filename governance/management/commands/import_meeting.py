"""Import a meeting from Modern.gov."""

from pathlib import Path
from typing import Any

import requests
from django.core.management.base import CommandError, CommandParser

from governance.bodies.actions import registers
from governance.core.ledger.actors import Command as ByCommand
from governance.exceptions import ActionError
from governance.meetings.imports import moderngov
from governance.meetings.imports.actions import import_meeting
from signpost.cli.importing import ImportCommand
from signpost.dates import format_date
from signpost.inputs import bounded_readers, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError

TIMEOUT = 30  # seconds


class Command(ImportCommand):
    help = "Import a meeting from Modern.gov, given a saved GetMeeting response or its URL."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("place", help="a file, or https://.../mgWebService.asmx/GetMeeting?lMeetingId=345")
        parser.add_argument("--body", required=True, help="the name of the committee or board")
        parser.add_argument("--dry-run", action="store_true", help="show what would change, and change nothing")

    def handle(self, *args: Any, place: str, body: str, dry_run: bool, **options: Any) -> None:
        board = registers.find_body(body)
        if board is None:
            raise CommandError(f"There is no board or committee called “{body}”.", returncode=2)
        try:
            result = import_meeting(
                published=moderngov.read(_read_source(place)),
                body=board,
                source=place if place.startswith("https://") else "",
                by=ByCommand("import_meeting"),
                dry_run=dry_run,
                say=self.stdout.write,
            )
        except (OSError, requests.RequestException, UnreadableInputError) as error:
            raise CommandError(f"{place}: {error}", returncode=2) from error
        except LimitError as error:
            raise CommandError(f"{place} {error}.", returncode=2) from error
        except ActionError as exc:
            raise CommandError(str(exc)) from exc
        for line in result.agenda:
            self.stdout.write(line)
        self.stdout.write(
            f"{'Would import' if dry_run else 'Imported'} the meeting of {format_date(result.meeting.starts_at)}: {result}."
        )


def _read_source(place: str) -> bytes:
    if not place.startswith("https://"):
        return bounded_readers.read_file(Path(place), limits.MAX_GOVERNANCE_IMPORT_BYTES)
    response = requests.get(place, timeout=TIMEOUT, stream=True)
    response.raise_for_status()
    response.raw.decode_content = True
    return bounded_readers.read_stream(response.raw, limits.MAX_GOVERNANCE_IMPORT_BYTES)

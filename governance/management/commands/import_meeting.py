"""Take in a meeting from Modern.gov."""

from pathlib import Path
from typing import Any

import requests
from django.core.management.base import BaseCommand, CommandError, CommandParser

from governance.bodies.actions import registers
from governance.exceptions import ActionError
from governance.imports import moderngov
from governance.imports.actions.meetings import import_meeting
from governance.ledger.actors import Command as ByCommand
from signpost.inputs import bounded_readers, limits
from signpost.inputs.exceptions import UnreadableInputError
from signpost.inputs.limits import LimitError

PATIENCE = 30  # seconds


class Command(BaseCommand):
    help = "Takes in a meeting from Modern.gov: a saved answer of GetMeeting, or its address."

    def add_arguments(self, parser: CommandParser) -> None:
        parser.add_argument("place", help="a file, or https://.../mgWebService.asmx/GetMeeting?lMeetingId=345")
        parser.add_argument("--body", required=True, help="whose meeting it is, by name")
        parser.add_argument("--dry-run", action="store_true", help="say what would happen and change nothing")

    def handle(self, *args: Any, place: str, body: str, dry_run: bool, **options: Any) -> None:
        whose = registers.find_body(body)
        if whose is None:
            raise CommandError(f"There is no body called “{body}”.", returncode=2)
        try:
            done = import_meeting(
                published=moderngov.read(_fetched(place)),
                body=whose,
                source=place if place.startswith("https://") else "",
                by=ByCommand("import_meeting"),
                dry_run=dry_run,
                say=self.stdout.write,
            )
        except (OSError, requests.RequestException, UnreadableInputError) as error:
            raise CommandError(f"{place}: {error}", returncode=2) from error
        except LimitError as error:
            raise CommandError(f"{place} {error}.", returncode=2) from error
        except ActionError as refused:
            raise CommandError(str(refused)) from refused
        self.stdout.write(
            f"{'Would take' if dry_run else 'Took'} in the meeting of {done.meeting.starts_at:%-d %B %Y}: {done}."
        )


def _fetched(place: str) -> bytes:
    if not place.startswith("https://"):
        return bounded_readers.read_file(Path(place), limits.MAX_GOVERNANCE_IMPORT_BYTES)
    answer = requests.get(place, timeout=PATIENCE, stream=True)
    answer.raise_for_status()
    answer.raw.decode_content = True
    return bounded_readers.read_stream(answer.raw, limits.MAX_GOVERNANCE_IMPORT_BYTES)

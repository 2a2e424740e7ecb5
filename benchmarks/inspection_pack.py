"""Measure how long an inspection pack takes to build. The target is under a minute for 2,000 decisions.

    python -m benchmarks.inspection_pack [decisions]

The data is generated in a temporary SQLite database: meetings of ten items, each with a confirmed decision, and
published minutes drawn from those decisions. Only the command is timed.
"""

import os
import sys
import tempfile
import time
from datetime import timedelta
from pathlib import Path

from tqdm import tqdm

DECISIONS = 2000
ITEMS_PER_MEETING = 10
TARGET_SECONDS = 60
WORDING = "That the board approve proposal {}, and receive a report on its cost and its effect on waiting times. "


def generate(decisions: int) -> None:
    from django.utils import timezone

    from governance.exports.minutes import generate_draft
    from governance.ledger import chain
    from governance.models import AgendaItem, Confirmation, Decision, Meeting, Minutes, Terms
    from governance.states import MeetingState, Outcome
    from tests.factories.governance import BY, board

    officers, now = board(), timezone.now()
    # Write directly to the ledger: the actions' validation would take far longer than building the pack.
    for first in tqdm(range(0, decisions, ITEMS_PER_MEETING), desc="Generating meetings", disable=None, leave=False):
        starts_at = now - timedelta(weeks=1 + first // ITEMS_PER_MEETING)
        with chain.write_transaction():
            meeting = Meeting(body=officers.body, starts_at=starts_at, state=MeetingState.HELD)
            chain.save_with_entry(meeting, action="meeting.held", by=BY)
            for number in range(first, min(first + ITEMS_PER_MEETING, decisions)):
                item = AgendaItem(meeting=meeting, number=number - first + 1, title=f"Proposal {number}")
                chain.save_with_entry(item, action="item.listed", by=BY)
                decision = Decision(
                    body=officers.body,
                    agenda_item=item,
                    title=item.title,
                    outcome=Outcome.APPROVED,
                    wording=WORDING.format(number) * 3,
                    reasons="Families asked for it, and it is within the budget. " * 4,
                    decided_on=starts_at.date(),
                    recorded_at=now,
                )
                chain.save_with_entry(decision, action="decision.recorded", by=BY)
                confirmation = Confirmation(
                    decision=decision, confirmed_by=officers.chair, confirmed_at=now, manner=Terms.Confirming.values[0]
                )
                chain.save_with_entry(confirmation, action="decision.confirmed", by=BY)
            chain.save_with_entry(
                Minutes(meeting=meeting, text=generate_draft(meeting), written_at=now), action="minutes.written", by=BY
            )


def main(decisions: int) -> None:
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {
            "DATA_DIR": folder,
            "DJANGO_SETTINGS_MODULE": "cms.settings",
            "DATABASE_URL": f"sqlite:///{folder}/db",
        }
        import django
        from django.core.management import call_command

        django.setup()
        call_command("migrate", verbosity=0)
        generate(decisions)
        pack = Path(folder) / "pack.zip"
        clock, cpu = time.perf_counter(), time.process_time()
        call_command("inspection_pack", output=pack)
        clock, cpu = time.perf_counter() - clock, time.process_time() - cpu
        print(
            f"{decisions:,} decisions: {cpu:.1f} CPU seconds, {clock:.1f} seconds elapsed "
            f"(target {TARGET_SECONDS}), {pack.stat().st_size / 1e6:.1f} MB"
        )


if __name__ == "__main__":
    main(int(sys.argv[1]) if len(sys.argv) > 1 else DECISIONS)

"""Measure how long an inspection pack takes to build. The target is under a minute for 2,000 decisions.

    python -m benchmarks.inspection_pack [decisions]

The data is generated in a temporary SQLite database: meetings of ten items, each with a confirmed decision, and
published minutes drawn from those decisions. Only the command is timed.
"""

import os
import sys
import tempfile
import time
from pathlib import Path

DECISIONS = 2000
TARGET_SECONDS = 60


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
        from benchmarks.support.decisions import generate_decisions
        from tests.factories.governance import board

        officers = board()
        generate_decisions(officers.body, officers.chair, range(decisions))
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

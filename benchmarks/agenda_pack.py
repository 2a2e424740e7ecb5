"""Measure the build of an agenda pack. The target for 500 pages is under 30 seconds and 500 MB.

    python -m benchmarks.agenda_pack [--output FILE.pdf]

About 35% of the pages are typeset (a submitted strategy and four Word papers), 55% are tagged PDFs and 10% are scans.
The pack is built in a new process, so the time includes loading the PDF libraries and the memory includes Django.
"""

import argparse
import multiprocessing
import os
import resource
import shutil
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from datetime import timedelta
from pathlib import Path
from typing import Any

import django

from benchmarks.support.demo_site import ISOLATED_SETTINGS


def prepare() -> int:
    """Publish a meeting's papers and return its ID."""
    from django.core.management import call_command
    from django.utils import timezone

    from benchmarks.support import papers as samples
    from cms.models import StrategyPage
    from governance.files.actions import store_file
    from governance.meetings.actions import agenda, papers, schedule
    from tests.factories import governance as making

    call_command("migrate", verbosity=0)
    board = making.board()
    by = board.clerk
    meeting = schedule.schedule_meeting(body=board.body, starts_at=timezone.now() + timedelta(days=21), by=by)
    edition = making.draft(board)
    page = StrategyPage.objects.get(pk=edition.page_id)
    page.body = samples.html_report(30)
    page.save_revision(user=board.lead.user)
    agenda.list_item(meeting=meeting, submission=making.submit(edition, making.route(board), board), by=by)
    files = {f"report-{number}.docx": samples.word_report(sections) for number, sections in enumerate((40, 25, 15, 10))}
    files |= {f"appendix-{number}.pdf": samples.pdf_report(37 + number) for number in range(5)}
    files |= {"letters.pdf": samples.scan(50), "budget.csv": b"Service,Cost\n"}
    for name, data in files.items():
        item = agenda.list_item(meeting=meeting, title=name, by=by)
        papers.attach_paper(agenda_item=item, file=store_file(name=name, data=data, by=by), by=by)
    papers.publish_papers(meeting=meeting, by=by)
    return meeting.pk


def measure(meeting_id: int, output: Path | None) -> str:
    from pypdf import PdfReader

    from governance.models import PackLayout
    from governance.packs import storage

    clock, cpu = time.perf_counter(), time.process_time()
    storage.build(meeting_id, "pack")
    clock, cpu = time.perf_counter() - clock, time.process_time() - cpu
    peak = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)
    (path,) = Path(os.environ["DATA_DIR"], "packs").glob("*.pdf")
    if output:
        shutil.copy(path, output)
    return (
        f"Pages in each section: {', '.join(str(pages) for _, pages in PackLayout.objects.get().sections)}\n"
        f"{len(PdfReader(path).pages)} pages: {clock:.1f} seconds elapsed (target 30), {cpu:.1f} CPU seconds, "
        f"{peak / 1e6:.0f} MB peak memory (target 500), {path.stat().st_size / 1e6:.1f} MB file"
    )


def in_new_process(function: Callable[..., Any], *arguments: Any) -> Any:
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn"), initializer=django.setup) as pool:
        return pool.submit(function, *arguments).result()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--output", type=Path, help="keep a copy of the pack")
    output = parser.parse_args().output
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= ISOLATED_SETTINGS | {
            "DATA_DIR": folder,
            "DJANGO_SETTINGS_MODULE": "cms.settings",
            "DATABASE_URL": f"sqlite:///{folder}/db",
        }
        print(in_new_process(measure, in_new_process(prepare), output))


if __name__ == "__main__":
    main()

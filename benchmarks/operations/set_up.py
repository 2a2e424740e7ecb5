"""Compare the processor time of `set_up` on an empty site with `migrate` on a stock Wagtail site.

    python -m benchmarks.set_up

Both use a temporary SQLite database.
"""

import os
import subprocess
import sys
import tempfile
from pathlib import Path

from benchmarks.support.arguments import create_parser
from benchmarks.support.demo_site import ROOT
from benchmarks.support.empty_site import use_site
from benchmarks.support.jobs import (
    time_processor,
)


def _time_python(*arguments: str, folder: str) -> float:
    """Run Python in `folder`, and return the processor time that it used in seconds."""
    environment = {name: value for name, value in os.environ.items() if name != "DJANGO_SETTINGS_MODULE"}
    command = [sys.executable, *arguments]
    return time_processor(
        lambda: subprocess.run(command, cwd=folder, env=environment, stdout=subprocess.DEVNULL, check=True)
    )


def main() -> None:
    create_parser(__doc__).parse_args()
    with tempfile.TemporaryDirectory() as stock, tempfile.TemporaryDirectory() as site:
        _time_python("-m", "wagtail.bin.wagtail", "start", "stock", stock, folder=stock)
        migrate = _time_python("manage.py", "migrate", folder=stock)
        with use_site(Path(site)):
            set_up = _time_python(str(ROOT / "manage.py"), "set_up", folder=site)
    print(f"Stock Wagtail's migrate: {migrate:.1f} s")
    print(f"Signpost's set_up: {set_up:.1f} s")
    print(f"Ratio: {set_up / migrate:.2f}")


if __name__ == "__main__":
    main()

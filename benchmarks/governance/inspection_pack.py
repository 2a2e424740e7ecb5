"""Measure how long an inspection pack takes to build, with a tenth of the decisions and then with them all.

    python -m benchmarks.inspection_pack [decisions]

The data is generated in a temporary SQLite database: meetings of ten items, each with a confirmed decision, and
published minutes drawn from those decisions. Only the command is timed.
"""

from pathlib import Path

from benchmarks.support.arguments import read_size
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import measure_command, run_on_site

DECISIONS = 2000


def measure(largest: int, folder: Path) -> dict[int, Costs]:
    from benchmarks.governance.sample_decisions import generate_decisions
    from governance.models import Decision
    from tests.factories.governance import board

    officers = board()
    costs = {}
    for size in get_sizes(largest):
        generate_decisions(officers.body, officers.chair, range(Decision.objects.count(), size))
        pack = folder / "pack.zip"
        costs[size] = measure_command(f"{size:,} decisions", "inspection_pack", "--output", pack)
        costs[size]["File, MB"] = pack.stat().st_size / 1e6
        pack.unlink()
    return costs


def main() -> None:
    decisions = read_size(__doc__, "decisions", DECISIONS)
    with empty_site() as folder:
        check_growth("Decisions", run_on_site(measure, decisions, folder))


if __name__ == "__main__":
    main()

"""Count the queries and time each page of a large plan, and of one with a tenth of its actions.

    python -m benchmarks.plan [--actions 500]

Each plan has 12 closed rounds and six priorities, each with a measure. Each action has an owner, a milestone and an
update in every closed round, and one in three is rescheduled. Caches are emptied before each request. Times are the
best processor time of several runs on a temporary SQLite site.
"""

import os

from benchmarks.support.arguments import create_parser, positive_integer
from benchmarks.support.cold_pages import measure_page
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import run_on_site

ACTIONS = 500
PRIORITIES = 6
CLOSED_ROUNDS = 12


def _compare(largest: int) -> dict[int, Costs]:
    from django.db import transaction
    from django.test.utils import setup_test_environment

    from tests.governance.support import approval_rounds, large_plans

    setup_test_environment(debug=False)
    cast = approval_rounds.boards()
    costs = {}
    for actions in get_sizes(largest):
        with transaction.atomic():
            year = large_plans.build(cast, priorities=PRIORITIES, actions=actions, closed_rounds=CLOSED_ROUNDS)
        costs[actions] = {}
        for name, (client, url) in large_plans.list_pages(cast, year).items():
            costs[actions] |= measure_page(name, client, url)
    return costs


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("--actions", type=positive_integer, default=ACTIONS, help="the size of the larger plan")
    actions = parser.parse_args().actions
    with empty_site():
        os.environ["PAGE_CACHE"] = "false"
        check_growth("Actions", run_on_site(_compare, actions))


if __name__ == "__main__":
    main()

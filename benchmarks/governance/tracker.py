"""Count the queries and time the tracker and the officers' home pages, with many documents and with a tenth of them.

    python -m benchmarks.tracker [--documents 100]

The documents are strategies and plans in ten states, from a new draft to in force. Every table is marked as changed
before each request. Times are the best processor time of several runs on a temporary SQLite site.
"""

from benchmarks.support.arguments import create_parser, positive_integer
from benchmarks.support.cold_pages import measure_page
from benchmarks.support.empty_site import empty_site
from benchmarks.support.growth import Costs, check_growth, get_sizes
from benchmarks.support.jobs import run_on_site

DOCUMENTS = 100


def _compare(largest: int) -> dict[int, Costs]:
    from django.db import transaction
    from django.test.utils import setup_test_environment

    from tests.governance.support import approval_rounds
    from tests.governance.support.many_documents import Documents

    setup_test_environment(debug=False)
    documents = Documents(approval_rounds.boards())
    costs: dict[int, Costs] = {}
    for count in get_sizes(largest):
        with transaction.atomic():
            documents.grow_to(count)
        costs[count] = {}
        for name, (client, url) in documents.list_pages().items():
            costs[count] |= measure_page(name, client, url)
    return costs


def main() -> None:
    parser = create_parser(__doc__)
    parser.add_argument("--documents", type=positive_integer, default=DOCUMENTS, help="the size of the larger site")
    documents = parser.parse_args().documents
    with empty_site():
        check_growth("Documents", run_on_site(_compare, documents))


if __name__ == "__main__":
    main()

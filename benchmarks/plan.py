"""Count the queries and time each plan page, for a plan of 6 actions and one of 500.

    python -m benchmarks.plan

Each plan has six priorities. Each action has a milestone and a progress update. Exits with status 1 if the larger
plan needs more queries. Times are the best of several runs on a temporary SQLite site.
"""

import os
import sys
import tempfile
import time
from typing import Any

SIZES = (6, 500)
PRIORITIES = 6
RUNS = 3


def _open_site(folder: str) -> None:
    os.environ |= {
        "DATA_DIR": folder,
        "PAGE_CACHE": "false",
        "DJANGO_SETTINGS_MODULE": "cms.settings",
        "DATABASE_URL": f"sqlite:///{folder}/db",
    }
    import django
    from django.core.management import call_command
    from django.test.utils import setup_test_environment

    django.setup()
    call_command("set_up", verbosity=0)
    setup_test_environment(debug=False)


def _build_plans() -> list[Any]:
    """Create one plan of each size, and take each through both boards."""
    from django.db import transaction
    from django.utils import timezone

    from governance.documents.actions import editions
    from governance.models import Document
    from governance.plan import selectors
    from governance.plan.actions import content, progress, years
    from signpost.dates import AcademicYear
    from tests.governance.support import approval_rounds

    cast, plans = approval_rounds.boards(), []
    document = editions.create_document(
        title="Plan", slug="benchmark", kind=Document.Kind.ACTION_PLAN, overseen_by=cast.board, by=cast.lead
    )
    for start_year, size in enumerate(SIZES, start=AcademicYear.containing(timezone.localdate()).begins):
        with transaction.atomic():
            year = years.start_year(document=document, start_year=start_year, copy_previous=False, by=cast.lead)
            priorities = [content.add_priority(year=year, title="A priority", by=cast.lead) for _ in range(PRIORITIES)]
            for number in range(size):
                priority = priorities[number % PRIORITIES]
                action = content.add_action(priority=priority, title="An action", due_on=year.ends_on, by=cast.lead)
                content.add_milestone(action=action, title="A milestone", due_on=year.ends_on, by=cast.lead)
            approval_rounds.adopt(cast, year.edition)
            for action in selectors.actions().filter(priority__year=year):
                progress.add_update(action=action, status="amber", text="Some progress.", by=cast.lead)
        plans.append(year)
    return plans


def _measure(client: Any, url: str) -> tuple[int, float]:
    """Return the number of queries for a page, and its best time in milliseconds."""
    from django.db import connection
    from django.test.utils import CaptureQueriesContext

    times = []
    for _ in range(RUNS):
        started = time.perf_counter()
        response = client.get(url, secure=True)
        times.append(time.perf_counter() - started)
        if response.status_code != 200:
            sys.exit(f"{url} returned {response.status_code}")
    with CaptureQueriesContext(connection) as queries:
        client.get(url, secure=True)
    return len(queries), min(times) * 1000


def _compare() -> bool:
    from django.test import Client
    from django.urls import reverse

    from governance.models import Person
    from tests.governance.support import officers

    plans = _build_plans()
    public, officer = Client(), officers.signed_in(Person.objects.get(user__email="lead@example.org"))
    pages = {
        "Public year": (public, lambda year: year.get_absolute_url()),
        "Public priority": (public, lambda year: year.priorities.first().get_absolute_url()),
        "Admin year": (officer, lambda year: reverse("plan_admin:year", args=[year.pk])),
        "Admin priority": (officer, lambda year: reverse("plan_admin:priority", args=[year.priorities.first().pk])),
    }
    is_fixed = True
    print(f"{'Page':16}" + "".join(f"{f'{size} actions':>22}" for size in SIZES))
    for name, (client, url_of) in pages.items():
        results = [_measure(client, url_of(year)) for year in plans]
        print(f"{name:16}" + "".join(f"{f'{queries} queries, {ms:.0f} ms':>22}" for queries, ms in results))
        is_fixed &= results[-1][0] <= results[0][0]
    return is_fixed


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as site:
        _open_site(site)
        sys.exit(0 if _compare() else 1)

"""Send readers and writers to a served demo site, kill a web worker, and check what was saved.

Each visitor is a thread that sends its next request as soon as it has a response. Django must be set up for the site.
"""

import random
import re
import time
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from http import HTTPStatus
from itertools import cycle, islice
from urllib.parse import urlencode

import requests
from django.db.models import Count
from django.urls import reverse

from benchmarks.support.forms import read_form, submit_form
from benchmarks.support.preparation import add_second_factor, reset_password
from benchmarks.support.served_site import ServedSite
from governance.audit import integrity
from governance.models import ProgressUpdate
from governance.plan import selectors
from localoffer.models import GuidePage, Organization, Service

SEARCHES = (
    "swimming on saturday",
    "autism support for teenagers",
    "short breaks near CV6 1AA",
    "how do I get an EHC plan",
    "speach therapy",
    "my son has no friends",
    "help with transport to school",
    "free holiday clubs",
)
TIMEOUT_SECONDS = 130  # longer than nginx waits
# The time that a killed process may take to close its connections.
SECONDS_TO_DIE = 1


@dataclass(frozen=True, slots=True)
class Request:
    """A request and its outcome. `text` is the unique text that a POST saves, and is empty for a GET."""

    path: str
    text: str
    started: float
    finished: float
    status: int | str  # the name of the exception, if there was no response
    succeeded: bool
    was_cached: bool


@dataclass(frozen=True, slots=True)
class Form:
    """An admin form, the user who fills it in and the field that they change."""

    email: str
    path: str
    field: str
    # Answers to the required fields that start empty.
    answers: tuple[tuple[str, str], ...] = ()


@dataclass(frozen=True, slots=True)
class Result:
    """A run's requests, and the state of the site afterwards."""

    seconds: float
    reads: list[Request]
    writes: list[Request]
    # The killed worker's POSTs and half-sent responses. Their users were shown an error, so none is acknowledged.
    interrupted: list[Request]
    interrupted_but_saved: int
    retried_by_nginx: int
    failed: list[Request]
    lost: list[Request]
    saved_twice: int
    ledger_problems: list[str]
    worker_was_replaced: bool

    @property
    def passed(self) -> bool:
        has_faults = self.failed or self.lost or self.saved_twice or self.ledger_problems
        return bool(self.reads and self.writes and self.worker_was_replaced and not has_faults)


class Visitor:
    def __init__(self, site: ServedSite) -> None:
        self.url = site.url
        self.session = site.open_session()
        self.requests: list[Request] = []

    def sign_in(self, email: str, password: str, code: str) -> None:
        response = submit_form(self.session, self.url + reverse("account_login"), login=email, password=password)
        response = submit_form(self.session, response.url, code=code)
        assert response.url == self.url + reverse("wagtailadmin_home"), response.url

    def read(self, pages: list[list[str]], seed: int, deadline: float) -> None:
        """Choose a kind of page, then a page of that kind, until the deadline."""
        rng = random.Random(seed)
        with self.session:
            while time.monotonic() < deadline:
                self._send(rng.choice(rng.choice(pages)))

    def write(self, form: Form, deadline: float) -> None:
        """Open and submit the form until the deadline, with new text each time."""
        with self.session:
            while time.monotonic() < deadline:
                if html := self._send(form.path):
                    text = f"Load test {uuid.uuid4().hex}"
                    typed = {name: [value] for name, value in (*form.answers, (form.field, text))}
                    self._send(form.path, text, read_form(html, form.field) | typed)

    def _send(self, path: str, text: str = "", data: dict[str, list[str]] | None = None) -> str:
        """Record a request, and return the page if it succeeded. It is never repeated."""
        method, expected = ("POST", HTTPStatus.FOUND) if data else ("GET", HTTPStatus.OK)
        started = time.monotonic()
        page = ""
        was_cached = False
        try:
            response = self.session.request(
                method, self.url + path, data=data, allow_redirects=False, timeout=TIMEOUT_SECONDS
            )
            status = response.status_code
            page = response.text
            was_cached = "Cache-Status" in response.headers
        except requests.RequestException as error:
            status = type(error).__name__
        self.requests.append(Request(path, text, started, time.monotonic(), status, status == expected, was_cached))
        return page if status == expected else ""


def run_traffic(site: ServedSite, *, readers: int, writers: int, seconds: float) -> Result:
    """Run the visitors for `seconds`, and kill the busiest web worker half-way through."""
    pages = _list_pages()
    reading = [Visitor(site) for _ in range(readers)]
    writing = _sign_in_writers(site, list(islice(_iter_forms(), writers)))
    retried_before = _count_retries(site)
    started = time.monotonic()
    with ThreadPoolExecutor(readers + writers) as pool:
        running = [pool.submit(visitor.read, pages, seed, started + seconds) for seed, visitor in enumerate(reading)]
        running += [pool.submit(visitor.write, form, started + seconds) for visitor, form in writing.items()]
        time.sleep(seconds / 2)
        workers = site.list_web_workers()
        victim = max(workers, key=lambda worker: len(worker.net_connections("tcp")))
        killed_at = time.monotonic()
        victim.kill()
        for future in running:
            future.result()
    elapsed = time.monotonic() - started

    sent = [request for visitor in (*reading, *writing) for request in visitor.requests]
    interrupted = [request for request in sent if _was_interrupted(request, killed_at)]
    acknowledged = [request for request in sent if request.text and request.succeeded]
    saved = _count_saved_texts()
    report = integrity.verify()
    workers_after = site.list_web_workers()
    return Result(
        seconds=elapsed,
        reads=[request for visitor in reading for request in visitor.requests if request.succeeded],
        writes=acknowledged,
        interrupted=interrupted,
        interrupted_but_saved=sum(request.text in saved for request in interrupted),
        retried_by_nginx=_count_retries(site) - retried_before,
        failed=[request for request in sent if not request.succeeded and request not in interrupted],
        lost=[request for request in acknowledged if request.text not in saved],
        saved_twice=sum(saved.get(request.text, 0) > 1 for request in sent if request.text),
        ledger_problems=[*report.problems, *report.differences],
        worker_was_replaced=victim not in workers_after and len(workers_after) == len(workers),
    )


def _list_pages() -> list[list[str]]:
    """Return the paths to read, grouped by kind."""
    slugs = Service.objects.published().values_list("slug", flat=True)
    return [
        ["/"],
        [reverse("localoffer:service", args=[slug]) for slug in slugs],
        [guide.get_url_parts()[2] for guide in GuidePage.objects.live().public()],
        [f"{reverse('localoffer:search')}?{urlencode({'q': query})}" for query in SEARCHES],
        [reverse("localoffer:whats-on")],
    ]


def _iter_forms() -> Iterator[Form]:
    """Alternate between an officer's progress update, which writes to the ledger, and an editor's change."""
    actions = selectors.actions().filter(priority__year=selectors.current_year())
    for action, organization in zip(cycle(actions), Organization.objects.order_by("name")):
        yield Form("lead@example.org", reverse("plan_admin:update", args=[action.pk]), "text", (("status", "green"),))
        yield Form("editor@example.org", reverse("organization:edit", args=[organization.pk]), "description")


def _sign_in_writers(site: ServedSite, forms: list[Form]) -> dict[Visitor, Form]:
    """Give each form a visitor with a session of their own."""
    accounts = {email: (reset_password(email), add_second_factor(email)) for email in {form.email for form in forms}}
    writers = {Visitor(site): form for form in forms}
    for visitor, form in writers.items():
        password, codes = accounts[form.email]
        visitor.sign_in(form.email, password, codes.pop())
    return writers


def _was_interrupted(request: Request, killed_at: float) -> bool:
    was_in_flight = request.started < killed_at + SECONDS_TO_DIE and request.finished > killed_at
    # nginx cannot repeat a request once the response has begun, so it closes the connection.
    was_cut_off = request.status in ("ChunkedEncodingError", "ConnectionError")
    return was_in_flight and (was_cut_off or (bool(request.text) and request.status == HTTPStatus.BAD_GATEWAY))


def _count_saved_texts() -> dict[str, int]:
    """Count the rows that hold each text. An organisation's earlier descriptions are in its history."""
    updates = ProgressUpdate.objects.order_by().values_list("text").annotate(rows=Count("pk"))
    descriptions = Organization.history.order_by().values_list("description").annotate(rows=Count("pk"))
    return dict([*updates, *descriptions])


def _count_retries(site: ServedSite) -> int:
    """Count the requests for which nginx logged more than one attempt."""
    return len(re.findall(r'upstream="\d+, ', site.read_logs()["signpost.log"]))

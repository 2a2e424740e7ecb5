"""The integrity check.

It checks the hash chain and its checkpoints, each row and its latest history record against its last ledger entry,
each decision's state against its rows, and stored files against their hashes. A page that differs from its adopted
snapshot is reported but is not a failure, because the public sees the snapshot.
"""

import hashlib
import json
from collections.abc import Callable, Iterable, Iterator
from dataclasses import asdict, dataclass, field
from datetime import datetime
from itertools import islice
from typing import Any

from django.db.models import Max, Model
from django.template.defaultfilters import pluralize
from django.utils import timezone
from wagtail.models import Page

from governance.core.files import storage
from governance.core.ledger import checkpoints, triggers, visibility
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger.canonical_json import canonical, digest
from governance.core.ledger.merkle import Tree
from governance.core.ledger.serializers import GENESIS_HASH, VERSION, changed_columns, hashed_fields, serialize_rows
from governance.decisions.actions.state import find_wrong_states
from governance.documents import approval_status, snapshot_format
from governance.documents.actions import snapshots
from governance.documents.pages import GovernedPage
from governance.models import Edition, Erasure, KeptFile, LedgerEntry, LedgerPayload, Pin, PinnedFile
from governance.models.hiding.reader import unredacted
from governance.verify import is_sha256
from signpost.dates import format_date, format_time
from signpost.durable_files import write_durably


@dataclass(frozen=True, slots=True)
class Report:
    """The result of a check. `entries` is the length of the chain and `head` is its last hash."""

    entries: int
    head: str
    problems: tuple[str, ...]
    differences: tuple[str, ...]
    # Authorised erasures. They are not failures, and their rows are not compared.
    erased: tuple[str, ...] = ()

    @property
    def is_whole(self) -> bool:
        return not self.problems


@dataclass(slots=True)
class _Chain:
    entries: int = 0
    head: str = GENESIS_HASH
    problems: list[str] = field(default_factory=list)
    # For each subject, the number of the last entry that recorded the row, and the recorded row.
    recorded: dict[str, tuple[int, dict[str, Any]]] = field(default_factory=dict)
    # Erased subjects. Their earlier entries have no payload, so their rows cannot be compared.
    erased: dict[str, int] = field(default_factory=visibility.erased_subjects)
    tree: Tree = field(default_factory=Tree)


@unredacted()
def verify(*, progress: Callable[[Iterator[LedgerEntry]], Iterable[LedgerEntry]] = iter) -> Report:
    """Run the full check. `progress` may wrap the iterator of entries, for example with a progress bar."""
    chain = _read_chain(progress)
    problems = [
        *_check_triggers(),
        *chain.problems,
        *checkpoints.find_inconsistencies(chain.tree),
        *_check_rows(chain),
        *_check_histories(chain),
        *_check_decision_states(),
        *_check_snapshots(chain),
        *_check_files(),
    ]
    differing = _check_pages(unless_unreadable=bool(problems))
    return Report(chain.entries, chain.head, tuple(problems), differing, tuple(_describe_erasures()))


def matches_checkpoint(size: int, root: bytes) -> bool:
    """Return whether the first `size` entries have this root. Every entry and payload is hashed afresh."""
    if size > LedgerEntry.objects.count():
        return False
    with unredacted():
        chain = _read_chain(lambda entries: islice(entries, size))
    return not chain.problems and chain.tree.root() == root


def _describe_erasures() -> Iterator[str]:
    for receipt in Erasure.objects.select_related("request").order_by("pk"):
        yield f"{receipt.subject}: {receipt.notice[0].lower()}{receipt.notice[1:]}."


def _check_triggers() -> Iterator[str]:
    """Report missing triggers, without which a table could be changed and restored without a trace."""
    for table in triggers.failing_statuses():
        yield (
            f"{table.table} is not protected against changes that bypass the audit trail: {', '.join(table.missing)} "
            f"{pluralize(table.missing, 'is,are')} missing or changed. Run `signpost migrate` to restore "
            "the database triggers, and find out who removed them."
        )


def _check_pages(*, unless_unreadable: bool) -> tuple[str, ...]:
    try:
        editions = list(Edition.objects.filter(page__isnull=False).select_related("page").order_by("pk"))
        readings = approval_status.get_public_access_by_edition(editions).values()
        return (*_check_adopted_pages(readings), *_check_live_pages(readings))
    except (AttributeError, LookupError, TypeError, ValueError):
        if unless_unreadable:
            return ("The pages were not compared: some of the records needed cannot be read.",)
        raise


def _read_chain(progress: Callable[[Iterator[LedgerEntry]], Iterable[LedgerEntry]]) -> _Chain:
    chain = _Chain()
    expected = 1
    entries = LedgerEntry.objects.order_by("seq").select_related("payload")
    for entry in progress(entries.iterator(chunk_size=500)):
        if not isinstance(entry.seq, int):  # SQLite allows text in an integer column
            chain.problems.append(f"An entry has an invalid number: “{entry.seq}”.")
            continue
        if entry.seq != expected:
            chain.problems.append(f"{_describe_gap(expected, entry.seq - 1)} from the ledger.")
        row, faults = _read_entry(entry, chain)
        chain.problems.extend(f"Entry {entry.seq} {fault}" for fault in faults)
        if row is not None:
            chain.recorded[entry.subject] = (entry.seq, row)
        chain.entries += 1
        chain.head = entry.hash
        expected = entry.seq + 1
    return chain


def _read_entry(entry: LedgerEntry, chain: _Chain) -> tuple[dict[str, Any] | None, list[str]]:
    """Return the row that an entry recorded (None if absent or unreadable), and errors worded to follow its number."""
    name = f"({entry.action} of {entry.subject})"
    errors = []
    if entry.version != VERSION:
        errors.append("has an unknown format version.")
    chain.tree.append(bytes.fromhex(entry.hash) if is_sha256(entry.hash) else b"")
    if not _is_hash_valid(entry):
        errors.append(f"{name} was changed: its hash does not match its contents.")
    if entry.previous != chain.head:
        errors.append("does not link to the previous entry.")
    if not hasattr(entry, "payload"):
        if entry.seq > chain.erased.get(entry.subject, 0):
            errors.append(f"{name} is missing its recorded data.")
        return None, errors
    payload = _read_payload(entry.payload, entry.payload_digest)
    if payload is None:
        errors.append(f"{name} has recorded data that was altered.")
        return None, errors
    return payload.get("row"), errors


def _is_hash_valid(entry: LedgerEntry) -> bool:
    try:
        return digest(hashed_fields(entry)) == entry.hash
    except (TypeError, ValueError):  # SQLite allows bytes in a text column
        return False


def _read_payload(payload: LedgerPayload, payload_digest: str) -> dict[str, Any] | None:
    """Return the parsed payload, or None if it does not match its digest or is not canonical JSON."""
    if not isinstance(payload.canonical, str):
        return None
    text = payload.canonical.encode()
    if hashlib.sha256(text).hexdigest() != payload_digest:
        return None
    data = json.loads(text)
    return data if canonical(data) == text else None


def _check_rows(chain: _Chain) -> Iterator[str]:
    """Check that each row matches its last entry, and that every recorded row still exists."""
    unmatched = dict(chain.recorded)
    for model in ledger_registry.recorded_models():
        if not model._base_manager.exists():
            continue
        try:
            for subject, row in serialize_rows(model._base_manager.all()):
                if subject in chain.recorded:
                    yield from _compare_row(subject, row, *unmatched.pop(subject))
                elif subject not in chain.erased:
                    yield f"{subject} is not in the ledger."
        except (ValueError, TypeError) as error:  # SQLite allows any text in a date or JSON column
            yield f"A row of {model._meta.db_table} cannot be read: {error}."
            unmatched = {subject: entry for subject, entry in unmatched.items() if not _is_about(model, subject)}
    for subject, (seq, _) in unmatched.items():
        yield f"{subject}, recorded in entry {seq}, is missing."


def _check_histories(chain: _Chain) -> Iterator[str]:
    """Check that each row's latest history record matches its last entry."""
    for model in ledger_registry.recorded_models():
        if not hasattr(model, "history"):
            continue
        recorded = {subject: row for subject, (_, row) in chain.recorded.items() if _is_about(model, subject)}
        try:
            newest = dict(_latest_history_rows(model))
        except (ValueError, TypeError) as error:  # as in _check_rows()
            yield f"The history of {model._meta.db_table} cannot be read: {error}."
            continue
        for subject, row in recorded.items():
            if subject not in newest:
                yield f"{subject} is missing its history."
            elif changed := changed_columns(newest[subject], row):
                differing = ", ".join(changed)
                yield f"{subject}: its latest history entry does not match the ledger: {differing}."


def _check_decision_states() -> Iterator[str]:
    try:
        wrong = list(find_wrong_states())
    except (AttributeError, LookupError, TypeError, ValueError) as error:  # as in _check_rows()
        yield f"The decisions’ states cannot be checked: {error}."
        return
    for pk in wrong:
        yield f"The stored state of decision:{pk} does not match its records. Run `signpost ledger rebuild`."


def _latest_history_rows(model: type[Model]) -> Iterator[tuple[str, dict[str, Any]]]:
    """Yield each subject with the values in its latest history record."""
    history = model.history.model._base_manager  # type: ignore[attr-defined]
    key = model._meta.pk.attname
    if not history.exists():
        return
    newest = history.values(key).annotate(newest=Max("history_id")).values("newest")
    yield from serialize_rows(history.filter(history_id__in=newest), of=model)


def _is_about(model: type[Model], subject: str) -> bool:
    return subject.partition(":")[0] == model._meta.model_name


def _compare_row(subject: str, now: dict[str, Any], seq: int, then: dict[str, Any]) -> Iterator[str]:
    if changed := changed_columns(now, then):
        yield f"{subject} does not match entry {seq}: {', '.join(changed)}."


def _check_snapshots(chain: _Chain) -> Iterator[str]:
    for pin in Pin.objects.order_by("pk").iterator(chunk_size=50):
        if f"pin:{pin.pk}" not in chain.erased and not snapshots.is_intact(pin):
            yield f"pin:{pin.pk} does not match its hash."


def _check_files() -> Iterator[str]:
    erased = set(Erasure.objects.values_list("sha256", flat=True))
    for model in (PinnedFile, KeptFile):
        files = model._base_manager.exclude(sha256__in=erased).order_by("sha256", "pk")
        intact = {sha256: storage.is_intact(sha256) for sha256 in set(files.values_list("sha256", flat=True))}
        for file in files:
            if not intact[file.sha256]:
                name = f"{model._meta.model_name}:{file.pk} ({file.name})"
                yield f"{name}: the file is missing or has been altered."


def _check_adopted_pages(readings: Iterable[approval_status.PublicAccess]) -> Iterator[str]:
    for reading in readings:
        edition = reading.edition
        pin = reading.adopted
        if pin is None or edition.page is None:
            continue
        if not snapshot_format.matches(pin, edition.page.specific.as_submitted(pin).pinned_content()):
            yield f"Page {edition.page_id} differs from the adopted version of {edition}. The public sees the adopted version."


def _check_live_pages(readings: Iterable[approval_status.PublicAccess]) -> Iterator[str]:
    public = [reading.edition.page_id for reading in readings if reading.pin]
    for page in Page.objects.live().type(GovernedPage).exclude(pk__in=public).order_by("pk"):
        yield f"Page {page.pk} is marked as live, but its text is not adopted and in force; the public does not see it."


def _describe_gap(first: int, last: int) -> str:
    return f"Entry {first} is missing" if first == last else f"Entries {first} to {last} are missing"


@dataclass(frozen=True, slots=True)
class Check:
    """The time and result of an integrity check."""

    at: datetime
    report: Report

    @property
    def sentence(self) -> str:
        local = timezone.localtime(self.at)
        when = f"Checked on {format_date(local)} at {format_time(local)}"
        if self.report.is_whole:
            return f"{when}: no problems found in {self.report.entries} entries, the records or the stored files."
        return f"{when}: the integrity check failed. Do not make any changes. Contact your site administrator."


def save_last_check(report: Report) -> Check:
    """Store the result of a check that has just run, replacing the previous one."""
    check = Check(timezone.now(), report)
    data = json.dumps({"at": check.at.isoformat()} | asdict(report))
    # Owner-only, because the findings may name records that are not public.
    write_durably(checkpoints.folder() / "last-check.json", data.encode(), mode=0o600)
    return check


def load_last_check() -> Check | None:
    """Return the last check, or None if there is none or its file is unreadable."""
    try:
        data = json.loads((checkpoints.folder() / "last-check.json").read_text())
        report = Report(
            entries=data["entries"],
            head=data["head"],
            problems=tuple(data["problems"]),
            differences=tuple(data["differences"]),
            erased=tuple(data.get("erased", ())),
        )
        return Check(datetime.fromisoformat(data["at"]), report)
    except (OSError, ValueError, KeyError, TypeError):
        return None

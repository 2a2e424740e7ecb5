"""Describe ledger entries in sentences. Names are looked up when read, so an erased name is not shown."""

import json
from collections import defaultdict
from collections.abc import Iterable
from datetime import datetime
from typing import Any, cast

from django.contrib.auth import get_user_model
from django.db.models import Model, QuerySet

from governance.audit.event_text import EVENT_TEXT
from governance.audit.field_changes import FieldChange, Line, RelatedNames, diff_rows
from governance.core.ledger import registry as ledger_registry
from governance.core.ledger import visibility
from governance.core.ledger.actors import account_reference
from governance.models import (
    Apology,
    Appointment,
    Attendance,
    ConsultationComment,
    Decision,
    LedgerEntry,
    Membership,
    Paper,
    Person,
    Reviewer,
    Risk,
    SubmittedUpdate,
    Withholding,
)
from governance.models.hiding.reader import public_redactor, redaction_notice, unredacted
from signpost.database.erasure import ERASED


def sentences(found: Iterable[LedgerEntry]) -> list[Line]:
    """Return a timeline line for each entry, in the order given."""
    listed = list(found)
    rows = _rows(listed) | _account_names({entry.subject for entry in listed})
    unnamed = _find_unnamed_files(listed)
    people = actor_names(listed)
    history = _load_payloads(listed)
    payloads = {seq: payload for seq, (_, payload) in history.items()}
    changed = _changes([entry for entry in listed if entry.subject not in unnamed], history)
    return [
        Line(
            seq=entry.seq,
            at=datetime.fromisoformat(entry.at),
            sentence=_sentence(entry, rows.get(entry.subject), people, payloads.get(entry.seq, {}), unnamed),
            why=payloads.get(entry.seq, {}).get("why", "") or redaction_notice(entry.subject),
            subject=entry.subject,
            changes=changed.get(entry.seq, ()),
        )
        for entry in listed
    ]


def _find_unnamed_files(listed: list[LedgerEntry]) -> set[str]:
    """Return the redacted and removed papers and files. The trail names them to nobody, because it gets passed on."""
    prefixes = ("paper:", "appendix:", "keptfile:", "pinnedfile:")
    files = {entry.subject for entry in listed if entry.subject.startswith(prefixes)}
    if not files:
        return set()
    unnamed = set(visibility.removed_subjects() | visibility.removed_attachment_files())
    if Withholding.objects.filter(lifted_at=None).exists():
        unnamed.update(public_redactor().hidden.parts)
    return files & unnamed


def _changes(
    listed: list[LedgerEntry], history: dict[int, tuple[str, dict[str, Any]]]
) -> dict[int, tuple[FieldChange, ...]]:
    """Return the fields that each entry changed, keyed by entry number."""
    listed_seqs = {entry.seq for entry in listed}
    models = {str(model._meta.model_name): model for model in ledger_registry.recorded_models()}
    last: dict[str, dict[str, Any]] = {}
    pairs = {}
    for seq, (subject, payload) in history.items():
        row = payload.get("row")
        model = models.get(subject.partition(":")[0])
        # Even the names of the fields would tell other boards that a risk’s score had moved.
        if row and model and model is not Risk:
            if seq in listed_seqs and subject in last:
                pairs[seq] = (model, last[subject], row)
            last[subject] = row
    names = RelatedNames((model, row) for model, before, after in pairs.values() for row in (before, after))
    return {seq: diff_rows(model, before, after, names) for seq, (model, before, after) in pairs.items()}


def _sentence(
    entry: LedgerEntry, row: Model | str | None, people: dict[str, str], payload: dict[str, Any], unnamed: set[str]
) -> str:
    text = EVENT_TEXT.get(entry.action, f"recorded “{entry.action}” for {{what}}")
    values = _placeholders(row, payload)
    if entry.subject in unnamed and str(row) != ERASED:
        values["what"] = f"paper {row.number}" if isinstance(row, Paper) else "(name withheld)"
    sentence = text.format_map(values)
    if not sentence.endswith((".", "?")):
        sentence += "."
    # A submission follows automatically from starting an approval round or confirming a decision.
    return sentence if entry.action == "submission.proposed" else f"{people[entry.actor]} {sentence}"


def _placeholders(row: Model | str | None, payload: dict[str, Any]) -> dict[str, Any]:
    """Return the values for an event's placeholders, with a fallback for a row that has been deleted."""
    values: dict[str, Any] = defaultdict(lambda: "a deleted record")
    values["fingerprint"] = payload.get("file_list_sha256", "withheld")
    if row is None:
        return values
    values["what"] = getattr(row, "decision", None) or row
    values["detail"] = payload.get("detail", "withheld")
    for name in ("meeting", "body", "number"):
        if hasattr(row, name):
            values[name] = getattr(row, f"{name}_name", getattr(row, name))
    if isinstance(row, Apology | Attendance):
        values["member"] = row.membership
    if isinstance(row, Attendance):
        values["state"] = Attendance.State(payload.get("row", {}).get("state", row.state)).label.lower()
    if isinstance(row, Appointment | Membership):
        values["body"] = row.body
    return values


def _rows(listed: list[LedgerEntry]) -> dict[str, Model]:
    """Return the entries' subjects, with one query for each model."""
    pks_by_model: dict[str, set[int]] = defaultdict(set)
    for entry in listed:
        name, _, pk = entry.subject.partition(":")
        if pk.isdecimal():
            pks_by_model[name].add(int(pk))
    subjects: list[type[Model]] = [*ledger_registry.recorded_models(), ConsultationComment, Reviewer, SubmittedUpdate]
    models = {str(model._meta.model_name): model for model in subjects}
    return {
        f"{name}:{row.pk}": row
        for name, pks in pks_by_model.items()
        if name in models
        for row in _with_relations(models[name]).filter(pk__in=pks)
    }


def _with_relations(model: type[Model]) -> QuerySet[Any]:
    """Load all that a sentence names. `select_related()` leaves out optional and reverse relations."""
    rows = model._base_manager.select_related()
    if model is Appointment:
        return rows.prefetch_related("body")
    if model is Decision:
        return rows.prefetch_related("current")
    if hasattr(model, "decision_id"):
        return rows.prefetch_related("decision__body", "decision__current")
    return rows


def actor_names(listed: list[LedgerEntry]) -> dict[str, str]:
    """Return each actor's display name, keyed by their ledger reference."""
    actors = {entry.actor for entry in listed}
    pks = [int(pk) for kind, _, pk in (actor.partition(":") for actor in actors) if kind == "person" and pk.isdecimal()]
    names = {f"person:{person.pk}": person.name for person in Person.objects.filter(pk__in=pks).exclude(name=ERASED)}
    names |= _account_names(actors)
    return {actor: names.get(actor) or _unnamed(actor) for actor in actors}


def _account_names(references: set[str]) -> dict[str, str]:
    """Name the user accounts among the references. A linked person's name comes first, because it can be redacted."""
    parts = (reference.partition(":") for reference in references)
    pks = [int(pk) for kind, _, pk in parts if kind == "account" and pk.isdecimal()]
    names = {pk: f"Account {pk} (deleted)" for pk in pks}
    for user in get_user_model().objects.filter(pk__in=pks):
        names[user.pk] = f"{user.get_full_name()} ({user.email})" if user.get_full_name() else user.email
    for person in Person.objects.filter(user__in=pks):
        names[cast(int, person.user_id)] = "A former user" if person.name == ERASED else person.name
    return {account_reference(pk): name for pk, name in names.items()}


def _unnamed(actor: str) -> str:
    """Return a label for a command, a migration, the system or a person whose name was erased."""
    match actor.partition(":"):
        case "command", _, name:
            return f"The command “{name}”"
        case "migration", _, name:
            return f"A software upgrade ({name})"
        case "system", _, "safeguarding":
            return "A moderator"
        case "system", _, _:
            return "The system"
    return "A former user"


def _load_payloads(listed: list[LedgerEntry]) -> dict[int, tuple[str, dict[str, Any]]]:
    """Return every readable payload about the entries' subjects, with its subject, by entry number in order."""
    related = LedgerEntry.objects.filter(subject__in={entry.subject for entry in listed}, payload__isnull=False)
    with unredacted():
        payloads = list(related.order_by("seq").values_list("seq", "subject", "payload__canonical"))
    return {seq: (subject, json.loads(text)) for seq, subject, text in payloads if not redaction_notice(subject, text)}

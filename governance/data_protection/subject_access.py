"""What the record holds about somebody or something, by name, body and period: for a request under Article 15 of the UK
GDPR (a person asks for their own data) or the Freedom of Information Act 2000. It only finds; whoever answers the request
reads it through, since others may be named in the same words."""

import json
from collections import defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from datetime import date
from typing import Any, TypeAlias

from django.db.models import ForeignKey, Model, Q, QuerySet

from governance.audit.field_changes import RelatedNames, display_value
from governance.audit.timeline import entries
from governance.data_protection import erasure_scope
from governance.ledger import registry as ledger_registry
from governance.ledger.serializers import serialize_unredacted, subject_of
from governance.models import Appointment, Body, KeptFile, Membership, Person, PinnedFile, Post
from governance.models.redaction.columns import COMPUTED, ERASED, texts
from governance.models.redaction.matching import plainly, searched
from governance.models.redaction.related_rows import by_kind
from governance.redaction import permissions as redaction_permissions
from signpost.errors import ErrorDetail

# The ways from a row to its bodies: those whose people read it, and of a text all to which its edition was put.
_OF_THE_EDITION = redaction_permissions.BODIES["edition"]
_BODIES = redaction_permissions.BODIES | {
    "appointment": ("body",),
    "attendance": ("meeting__body",),
    "confirmationlink": ("decision__body",),
    "decisionnotice": ("decision__body",),
    "opening": ("decision__body",),
    "pin": tuple(f"edition__{way}" for way in _OF_THE_EDITION),
    "pinauthor": tuple(f"pin__edition__{way}" for way in _OF_THE_EDITION),
    "pinnedfile": tuple(f"pin__edition__{way}" for way in _OF_THE_EDITION),
    "route": ("stages__body",),
    "routestage": ("body",),
}


# Where a text stands that is not what a column of the row says now.
_EARLIER, _WHY = "in an earlier version", "why it was changed"

# By model, the rows that mean somebody: the person, and each of their seats, by which they came, declared and voted.
Means: TypeAlias = Mapping[type[Model], set[int]]


@dataclass(frozen=True, slots=True)
class Found:
    """One row that names them, with the day it was last entered and the columns that do."""

    subject: str
    kind: str
    entered: str
    says: str


def refusals(*, by: Person, on: date) -> list[str]:
    """Why `by` may not take this away."""
    posts = (Post.DATA_PROTECTION_OFFICER, Post.MONITORING_OFFICER)
    held_today = Appointment.objects.on(on).filter(person=by, post__in=posts)
    return (
        []
        if held_today.exists()
        else [
            ErrorDetail(
                "Only the data protection officer or the monitoring officer can do this.",
                code="not_data_protection_officer",
            )
        ]
    )


def about(name: str, *, body: Body | None = None, since: date | None = None, until: date | None = None) -> list[Found]:
    """Every row that names them in its words, however these are typed there, or did before, or means a person of that
    name. Who has it, or had it, is looked for by each name they had."""
    name = plainly(name).strip()
    if not name:
        return []
    called = {pk: {plainly(each).strip() for each in names} for pk, names in erasure_scope.names_had().items()}
    persons = {pk for pk, names in called.items() if any(name in each for each in names)}
    means: Means = {
        Person: persons,
        Membership: set(Membership.objects.filter(person__in=persons).values_list("pk", flat=True)),
    }
    holding = _texts({name}.union(*(called[pk] for pk in persons)) - {plainly(ERASED)})
    numbers = by_kind(holding)
    found = []
    for model in ledger_registry.recorded_models():
        for row in _rows(model, numbers.get(str(model._meta.model_name), []), means, body):
            if line := _line(row, holding.get(subject_of(row), {}), means, since, until):
                found.append(line)
    return found


def files(
    *, body: Body | None = None, since: date | None = None, until: date | None = None
) -> list[KeptFile | PinnedFile]:
    """The files of the record, each once: what stands inside is not searched, so somebody must read them."""
    entered = set(entries(since=since, until=until).values_list("subject", flat=True))
    kept = [*_of(KeptFile, body), *_of(PinnedFile, body)]
    return list({each.sha256: each for each in kept if subject_of(each) in entered and each.name != ERASED}.values())


def _texts(names: Collection[str]) -> dict[str, dict[str, str]]:
    """By row, the texts that hold one of the names (as it is, as its history has it, and beside its entries), each with where
    it stands when no column says it now."""
    found: dict[str, dict[str, str]] = defaultdict(dict)

    def keep(subject: str, text: str | None, where: str) -> None:
        if text and text not in found.get(subject, ()) and any(name in searched(text) for name in names):
            found[subject][text] = where

    for subject, row in erasure_scope.texts_of_rows():
        for text in row:
            keep(subject, text, _EARLIER)
    for subject, payload in erasure_scope.payloads():
        if any(name in searched(erasure_scope.as_read(payload)) for name in names):
            for text, where in _said_beside(subject, json.loads(payload)):
                keep(subject, text, where)
    return found


def _said_beside(subject: str, payload: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """What an entry says in words, each with where it stands. The rest of it, salts, digests and codes, says nothing of
    anybody, and three letters of a name are in many."""
    kind = subject.partition(":")[0]
    row = payload.get("row", {})
    for column in texts(ledger_registry.get_model(kind)):
        if isinstance(text := row.get(column), str):  # or its digest
            yield text, _EARLIER
    for column in COMPUTED.get(kind, ()):
        for text in _strings(row.get(column)):
            yield text, column
    yield payload.get("why", ""), _WHY


def _strings(value: Any) -> Iterator[str]:
    """Every text in something that JSON can hold."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, list | dict):
        for each in value.values() if isinstance(value, dict) else value:
            yield from _strings(each)


def _of(model: type[Model], body: Body | None) -> QuerySet:
    """The rows of a body, and those of none: these may be about anything."""
    rows = model._base_manager.order_by("pk")
    if body is None:
        return rows
    of_it, of_any = Q(pk__in=[]), Q(pk__in=[])
    for way in _BODIES.get(str(model._meta.model_name), ()):
        of_it |= Q(pk__in=model._base_manager.filter(**{way: body.pk}).values("pk"))
        of_any |= Q(pk__in=model._base_manager.filter(**{f"{way}__isnull": False}).values("pk"))
    return rows.filter(of_it | ~of_any)


def _rows(model: type[Model], numbers: Collection[int], means: Means, body: Body | None) -> QuerySet:
    named = Q(pk__in=numbers)
    for field in model._meta.concrete_fields:
        if isinstance(field, ForeignKey) and field.related_model in means:
            named |= Q(**{f"{field.name}__in": means[field.related_model]})
    return _of(model, body).filter(named)


def _line(row: Model, holds: Mapping[str, str], means: Means, since: date | None, until: date | None) -> Found | None:
    last = entries(subject=subject_of(row), since=since, until=until).first()
    if last is None and (since or until):
        return None
    names = RelatedNames([(type(row), serialize_unredacted(row))])
    standing = [(field, getattr(row, field.attname)) for field in row._meta.concrete_fields]
    columns = [
        f"{field.verbose_name}: {display_value(field, value, names)}"
        for field, value in standing
        if value in (means.get(field.related_model, ()) if isinstance(field, ForeignKey) else tuple(holds))
    ]
    before = [f"{where}: {text}" for text, where in holds.items() if text not in dict(standing).values()]
    return Found(subject_of(row), str(row._meta.verbose_name), last.at if last else "", "; ".join(columns + before))

"""What an erasure takes with it: the words of a row as it is and as its history has it, and every other place in the
record that repeats them. And what stands against it: a hold, or a duty that still needs the row."""

import json
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from django.apps import apps
from django.db.models import ForeignKey, Model, Q
from django.utils import timezone

from governance.decisions import selectors as decision_selectors
from governance.ledger import registry as ledger_registry
from governance.ledger.serializers import subject_of
from governance.models import (
    Appointment,
    CallIn,
    Decision,
    Document,
    Edition,
    KeptFile,
    LedgerPayload,
    LegalHold,
    Meeting,
    MeetingAction,
    Membership,
    Paper,
    Person,
    Pin,
    PinnedFile,
    Submission,
)
from governance.models.redaction.columns import ADDRESS, ERASED, texts
from governance.models.redaction.hidden import scopes, titles_of_open_texts, withheld_parts
from governance.models.redaction.matching import Copy, copies_of, plainly, says_something
from governance.models.redaction.reader import neutral_address
from governance.models.redaction.related_rows import belongings, may_tell_of
from governance.rules.effective_dates import UNANSWERED
from governance.states import TO_COME, EditionState
from signpost.errors import ErrorDetail

# In these an edition needs its text no more.
OVER = (EditionState.SUPERSEDED, EditionState.LAPSED, EditionState.WITHDRAWN, EditionState.REJECTED)


@dataclass(frozen=True, slots=True)
class Words:
    """The words of one row that are erased, the longest first, and whether every entry of it had them."""

    subject: str
    row: Model
    words: tuple[str, ...]


def own(row: Model, part: str = "") -> Words:
    """What stands in the row itself, and stood in it before."""
    model = type(row)
    columns = _columns(model, part)
    lines = [*model._base_manager.filter(pk=row.pk).values_list(*columns)] if columns else []
    history = getattr(model, "history", None)
    if columns and history is not None:
        lines += history.model._base_manager.filter(**{model._meta.pk.attname: row.pk}).values_list(*columns)
    found = {value for line in lines for value in line if value and value != ERASED}
    if ADDRESS in columns:
        found = {value for value in found if says_something(value) and value != neutral_address(row)}
    return Words(subject_of(row), row, tuple(sorted(found, key=len, reverse=True)))


def _columns(model: type[Model], part: str) -> tuple[str, ...]:
    """An address is made of the title, and goes with it."""
    if part == "title" and ADDRESS in texts(model):
        return (part, ADDRESS)
    return (part,) if part else texts(model)


def repeated(taken: Words, chosen: Collection[str] | None = None) -> list[Words]:
    """Every other row that repeats the words, with them as they are typed there: of the same meeting or edition; a
    person's name anywhere. What withholding knows again, erasing knows again. Others of the same name keep theirs, and
    what repeats it may mean them: of that, only the `chosen` rows (all, when None)."""
    said = known_again(taken)
    if not said:
        return []
    within = frozenset() if isinstance(taken.row, Person) else scopes([taken.subject])[taken.subject]
    others = {subject_of(each) for each in namesakes(taken)}
    found: dict[str, set[str]] = {}
    for subject, words in (*_in_rows(said), *_in_payloads(said)):
        is_theirs = subject in others or (others and chosen is not None and subject not in chosen)
        if subject != taken.subject and not is_theirs and _is_near(subject, taken, within):
            found.setdefault(subject, set()).add(words)
    return [
        Words(subject, row, tuple(sorted(words, key=len, reverse=True)))
        for subject, words in sorted(found.items())
        if (row := row_of(subject)) is not None
    ]


def may_mean_others(taken: Words) -> list[Words]:
    """Of a name that others have too, every row that repeats it: an officer says in which of them it means this person."""
    return repeated(taken) if namesakes(taken) else []


def namesakes(taken: Words) -> list[Person]:
    """Where the words are a person's name, the others who have it, or had it."""
    if not isinstance(taken.row, Person):
        return []
    said = known_again(taken)
    named = {pk for pk, names in names_had().items() if any(copy.is_in(name) for copy in said for name in names)}
    return list(Person.objects.filter(pk__in=named - {taken.row.pk}))


def names_had() -> dict[int, set[str]]:
    """By person, what they are called, and were before."""
    found: dict[int, set[str]] = {}
    for source in (Person, Person.history.model):
        for pk, name in source._base_manager.order_by().values_list("id", "name"):
            found.setdefault(pk, set()).add(name)
    return found


def disposed_with(row: Model) -> list[Model]:
    """What has no time of its own, and goes when that of the row is over: the texts of an edition, and what was said of
    them on their way."""
    if not isinstance(row, Edition):
        return []
    submissions = Submission.objects.filter(passage__edition=row)
    coproduction = [*row.engagements.all(), *row.feedback_themes.all(), *row.engagement_gaps.all()]
    coproduction += row.consultations.all()
    return [*row.pins.all(), *row.implications.all(), *row.passages.all(), *submissions, *coproduction]


def files(rows: Sequence[Model], *, is_retention: bool) -> list[Model]:
    """The files whose bytes go with the rows: their own, and every other entry of the same bytes. When only its time is
    over, bytes that another record still needs stay."""
    own_files = [file for row in rows for file in _files_of(row)]
    hashes = {each.sha256 for each in own_files}
    same: list[KeptFile | PinnedFile] = [
        *KeptFile.objects.filter(sha256__in=hashes),
        *PinnedFile.objects.filter(sha256__in=hashes),
    ]
    needed = set()
    if is_retention:
        needed = {each.sha256 for each in same if each not in own_files} | _needed_by_papers(own_files, rows)
    return [each for each in same if each.sha256 not in needed]


def losing(files: Sequence[Model]) -> list[Model]:
    """What loses its file when these go: each by itself, the text with which it was pinned, and whatever it is kept for,
    such as a paper, signed minutes or evidence."""
    kept = [each.pk for each in files if isinstance(each, KeptFile)]
    kept_for = [
        row
        for model in ledger_registry.recorded_models()
        for field in model._meta.concrete_fields
        if isinstance(field, ForeignKey) and field.related_model is KeptFile
        for row in model._base_manager.filter(**{f"{field.name}__in": kept})
    ]
    pinned = [each.pin for each in files if isinstance(each, PinnedFile)]
    return [*files, *kept_for, *pinned]


def _files_of(row: Model) -> list[KeptFile | PinnedFile]:
    match row:
        case KeptFile() | PinnedFile():
            return [row]
        case Paper() if row.file is not None:
            return [row.file]
        case Pin():
            return list(row.files.all())
    return []


def _needed_by_papers(own_files: Sequence[Model], rows: Sequence[Model]) -> set[str]:
    papers = Paper.objects.filter(file__in=[each.pk for each in own_files if isinstance(each, KeptFile)])
    gone = [each.pk for each in rows if isinstance(each, Paper)]
    return set(papers.exclude(pk__in=gone).values_list("file__sha256", flat=True))


def row_of(subject: str) -> Model | None:
    """The row that the ledger calls so, of whatever kind."""
    kind, _, number = subject.partition(":")
    try:
        return apps.get_model("governance", kind)._base_manager.filter(pk=int(number)).first()
    except (LookupError, ValueError):
        return None


# What stands in the way


def held_back(row: Model) -> list[str]:
    """The holds on the row, on the meeting or edition it belongs to, or on what would go with it, in words."""
    return [said for _, said in holds_on([row])]


def holds_on(rows: Collection[Model]) -> Iterator[tuple[Model, str]]:
    """The same of many rows, each with the one that it keeps."""
    holds = list(LegalHold.objects.filter(lifted_at=None))
    if not holds:
        return
    belong = belongings([subject_of(row) for row in rows])
    for row in rows:
        named = {*belong[subject_of(row)], *map(subject_of, disposed_with(row))}
        for hold in holds:
            if hold.subject in named:
                yield row, ErrorDetail(f"This record is under a legal hold: {hold.reason}", code="legal_hold")


def duties(row: Model) -> list[str]:
    """What still needs the words of the row, in words."""
    match row:
        case Person():
            return list(_of_person(row))
        case Pin():
            return _of_edition(row.edition)
        case Edition():
            return _of_edition(row)
        case Document():
            return [reason for each in row.editions.all() for reason in _of_edition(each)]
        case Decision():
            return list(_of_decision(row))
        case Meeting():
            return _of_meeting(row)
    meeting = getattr(row, "meeting", None)
    return _of_meeting(meeting) if isinstance(meeting, Meeting) else []


def _of_person(person: Person) -> Iterator[str]:
    today = timezone.localdate()
    if person.user_id:
        yield ErrorDetail("This person still has an account. Remove it first.", code="has_account")
    for post in Appointment.objects.on(today).filter(person=person):
        yield ErrorDetail(
            f"This person currently holds a post: {post.get_post_display().lower()} of {post.body or 'the council'}.",
            code="holds_post",
        )
    for seat in Membership.objects.on(today).filter(person=person).select_related("body"):
        yield ErrorDetail(f"This person is a current member of the {seat.body}.", code="holds_seat")
    if MeetingAction.objects.filter(owner=person, state=MeetingAction.State.OPEN).exists():
        yield ErrorDetail("This person has an open action from a meeting.", code="has_open_action")
    if decision_selectors.open_conditions().filter(Q(owner=person) | Q(discharger=person)).exists():
        yield ErrorDetail(
            "This person owns, or must sign off, a condition that is still open.", code="has_open_condition"
        )


def _of_edition(edition: Edition) -> list[str]:
    if edition.state in OVER:
        return []
    state = edition.get_state_display().lower()
    return [
        ErrorDetail(
            f"“{edition}” is {state}, so its text is still needed. Withhold it until it is replaced or withdrawn.",
            code="text_needed",
        )
    ]


def _of_decision(decision: Decision) -> Iterator[str]:
    if Decision.objects.unconfirmed().filter(pk=decision.pk).exists():
        yield ErrorDetail(
            "The decision has not been confirmed. Re-record it without the text instead.", code="decision_unconfirmed"
        )
    if CallIn.objects.filter(decision=decision, state__in=UNANSWERED).exists():
        yield ErrorDetail("The decision has been called in and the call-in is still open.", code="call_in_pending")
    if decision_selectors.open_conditions().filter(decision=decision).exists():
        yield ErrorDetail("A condition of the decision is still open.", code="condition_open")


def _of_meeting(meeting: Meeting) -> list[str]:
    if meeting.state not in TO_COME:
        return []
    return [ErrorDetail(f"{meeting} has not taken place yet, and its members need this.", code="meeting_upcoming")]


# Where the words are repeated


def known_again(taken: Words) -> list[Copy]:
    """The words that are looked for elsewhere, also as an address has them."""
    names = own(taken.row, "name").words if isinstance(taken.row, Person) else None
    titles: frozenset[str] = frozenset()
    if names is None:
        titles = titles_of_open_texts([taken.subject], withheld_parts())[taken.subject]
    found = {}
    for words in taken.words:
        if names is not None and words not in names:
            continue
        is_text = isinstance(taken.row, Pin)
        for each in copies_of(words, notice=ERASED, is_name=names is not None, is_text=is_text, titles=titles):
            found[each.said] = each
            if says_something(each.address):
                found[each.address] = Copy(each.address, ERASED, frozenset())
    return sorted(found.values(), key=lambda each: len(each.said), reverse=True)


def _in_rows(said: list[Copy]) -> Iterator[tuple[str, str]]:
    """Each row with the words as it repeats them."""
    for subject, row in texts_of_rows():
        for words in _typed(said, row):
            yield subject, words


def texts_of_rows() -> Iterator[tuple[str, list[str | None]]]:
    """Each row of the record with its texts, as it is and as its history has it. The database cannot compare words as
    people do, so whoever looks for some reads every text."""
    for name in ledger_registry.POLICIES:
        model = ledger_registry.get_model(name)
        columns = texts(model)
        is_outside_ledger = ledger_registry.POLICIES[name].kept is ledger_registry.Mutability.FREE
        if not columns or is_outside_ledger or name in ("LedgerEntry", "LedgerPayload", "Erasure"):
            continue
        history = getattr(model, "history", None)
        for source in (model, *([history.model] if history is not None else [])):
            rows = source._base_manager.order_by().values_list(model._meta.pk.attname, *columns)
            for pk, *row in rows.iterator():
                yield f"{model._meta.model_name}:{pk}", row


def _typed(said: list[Copy], row: Iterable[Any]) -> Iterator[str]:
    for text in row:
        for each in said if text else ():
            yield from each.typed_in(text)


def payloads() -> Iterator[tuple[str, str]]:
    """What the ledger has beside the entries of each row."""
    return LedgerPayload.objects.order_by().values_list("entry__subject", "canonical").iterator()


def _in_payloads(said: list[Copy]) -> Iterator[tuple[str, str]]:
    for subject, text in payloads():
        read = as_read(text)
        for each in said:
            if each.is_in(read):
                yield subject, each.said


def saying(taken: Words, payloads: Iterable[tuple[int, str]]) -> list[int]:
    """The numbers of those entries of a row beside which the ledger says its words."""
    exactly = [json.dumps(words, ensure_ascii=False)[1:-1] for words in taken.words]
    copies = [Copy(words, ERASED, frozenset()) for words in taken.words if plainly(words).strip()]
    return [
        entry
        for entry, text in payloads
        if any(words in text for words in exactly) or any(each.is_in(as_read(text)) for each in copies)
    ]


def as_read(payload: str) -> str:
    """What stands in JSON, as it was typed."""
    return payload.replace('\\"', '"')


def _is_near(subject: str, taken: Words, within: frozenset[str]) -> bool:
    if isinstance(taken.row, Person):
        return True
    if getattr(row_of(subject), "subject", None) == taken.subject:  # a note on its withholding
        return True
    return bool(within & may_tell_of(subject))

"""Decide who may read private or withheld content in the admin.

- Current members and officers of the body that took it, or of any body that received the same text.
- The monitoring officer and the data protection officer.
- Auditors, read-only.
- The owner of an action from a private item, for that action.

Private answers to reviewers have fewer readers: see `private_answers`.

No other group grants this, and nor does being a superuser. Everyone else sees the lawful public part, with a notice
that the rest is private or withheld and on which ground.
"""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from datetime import date
from functools import cache, cached_property, partial
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple

from django.apps import apps
from django.db import connection
from django.db.models import CharField, F, IntegerField, Model, Q, QuerySet, Value
from django.utils import timezone

from governance.core.ledger import visibility
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import covered_by_partnership, list_partnership_posts
from governance.core.redaction import private_answers
from governance.models import (
    Appointment,
    Body,
    Edition,
    LedgerPayload,
    MeetingAction,
    Membership,
    Person,
    Pin,
    Withholding,
)
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS, SLUG_COLUMN
from governance.models.hiding.figures import list_hidden_titles
from governance.models.hiding.hidden import Hidden, withheld
from governance.models.hiding.indicators import PRIVATE_NOTICE, hide_indicators
from governance.models.hiding.kinds import KINDS, MEMBERSHIP_KIND
from governance.models.hiding.reader import Redactor, current_officer, neutral_slug, set_redacted, unredacted
from governance.models.hiding.related_rows import by_kind
from governance.models.submissions import Access
from signpost.caching.lookups import cache_until_changed

READ_ALL = "governance.read_private_record"
PRIVATE_FIGURES_NOTICE = "Private. Only the officers who keep the indicators can read this history."

# An amended text with no submission has the same readers as the text it amends.
_AMENDED = (
    "amends__submissions__passage__submissions__body",
    "amended_under__submission__passage__submissions__body",
    "edition__document__overseen_by",
)
# The public field to show in place of a private one, if it is filled in.
PUBLIC_SUBSTITUTES = {
    ("agendaitem", "title"): "public_title",
    ("decision", "title"): "public_title",
    ("decision", "wording"): "public_wording",
}
# Lookups from an edition to each model whose text also appears on the edition's draft page.
_DRAFTED = {"document": "document", "edition": "pk", "pin": "pins", "submission": "passages__submissions"}
# Fields that are compared but never displayed.
_COMPARED = ("content", "manifest")


class Reader(NamedTuple):
    """A body whose members and officers may read a row."""

    pk: int
    name: str


@dataclass(frozen=True, slots=True)
class Rights:
    """The content hidden from the members and officers of a set of bodies."""

    # Private subjects, with their notices.
    private: dict[str, str]
    # Withheld content.
    hidden: Hidden
    # Subjects hidden in full, apart from public fields: private rows, people whose name is withheld, and redaction
    # notes.
    wholly: dict[str, str]
    # Draft pages that are wholly or partly hidden.
    pages: frozenset[int]
    # Draft pages whose existence or title is hidden.
    unlisted: frozenset[int]


@cache_until_changed
def rights_of(bodies: frozenset[int] | None) -> Rights:
    """Return the content hidden from these bodies. None means every body.

    Everything is computed eagerly, because a lazy value could cache data from a transaction that is later rolled
    back.
    """
    if bodies is None:
        return Rights({}, Hidden(), {}, frozenset(), frozenset())
    with unredacted():
        hidden = replace(withheld(partial(_readable_subjects, bodies)), erased={})
        private = {
            subject: notice(read_by[0].name if read_by else "body")
            for subject, read_by in private_row_readers().items()
            if not _is_among(bodies, read_by)
        }
        notices = {subject: next(iter(parts.values())) for subject, parts in hidden.parts.items()}
        untitled = [subject for subject, parts in hidden.parts.items() if {"", "title"} & parts.keys()]
        parts = [subject for subject in hidden.parts if not subject.startswith("document:")]
        unlisted = _draft_pages([*untitled, *(subject for subject in private if subject.startswith("edition:"))])
        return Rights(
            private=private,
            hidden=hidden,
            wholly=private | related_notices(notices) if notices else private,
            pages=unlisted | _draft_pages([*private, *parts]),
            unlisted=unlisted,
        )


def _readable_subjects(bodies: frozenset[int] | None, subjects: Collection[str]) -> set[str]:
    """Return the subjects that belong to one of these bodies, or whose text was submitted to one."""
    return {subject for subject, read_by in readers_of(subjects).items() if _is_among(bodies, read_by)}


def _is_among(bodies: frozenset[int] | None, read_by: Iterable[Reader]) -> bool:
    return bodies is None or any(reader.pk in bodies for reader in read_by)


def _draft_pages(subjects: Collection[str]) -> frozenset[int]:
    """Return the IDs of the subjects' draft pages."""
    if not subjects:
        return frozenset()
    numbers = by_kind(subjects)
    hidden = Q(pk__in=[])
    for kind, lookup in _DRAFTED.items():
        hidden |= Q(**{f"{lookup}__in": numbers.get(kind, [])})
    return frozenset(Edition._base_manager.filter(hidden, page__isnull=False).values_list("page", flat=True))


@cache_until_changed
def _get_bodies(user_id: int, on: date) -> frozenset[int] | None:
    """Return the IDs of the bodies where the user holds a post or a seat, or None for a council-wide post."""
    posts = Appointment.objects.on(on).filter(person__user=user_id).order_by()
    seats = Membership.objects.on(on).filter(person__user=user_id).order_by()
    covered = Body.objects.filter(covered_by_partnership(posts, on)).order_by()
    rows = posts.values_list("body").union(seats.values_list("body"), covered.values_list("pk"))
    bodies = frozenset(body for (body,) in rows)
    if None in bodies:  # Only a council-wide post has no body.
        return None
    return bodies


class OfficerRedactor(Redactor):
    """Redact every row that a request loads according to one user's rights."""

    def __init__(self, user: Any) -> None:
        self.user = user
        self._are_over: dict[str, bool] = {}

    @cached_property
    def bodies(self) -> frozenset[int] | None:
        """The IDs of the bodies whose content the user may read in full, or None for all."""
        if self.user.has_perm(READ_ALL) and not self.user.is_superuser:
            return None
        return _get_bodies(self.user.pk, timezone.localdate())

    @cached_property
    def rights(self) -> Rights:
        return rights_of(self.bodies)

    @cached_property
    def _closed_answers(self) -> private_answers.ClosedAnswers:
        with unredacted():
            return private_answers.find_closed_answers(self.user.pk, timezone.localdate())

    @cached_property
    def reads_every_figure(self) -> bool:
        """Whether the user may read the private indicators and forecasts of every board."""
        return self.bodies is None or list_partnership_posts().filter(person__user=self.user.pk).exists()

    def _has_closed_figures(self, subject: str) -> bool:
        """Return whether the subject or its history holds figures that the user may not read."""
        if not subject.startswith(("indicator:", "measure:")) or self.reads_every_figure:
            return False
        return subject in visibility.subjects_with_private_figures()

    def _get_whole_notice(self, subject: str) -> str | None:
        """Return the notice for a row that is hidden in full, apart from its public fields."""
        if subject.startswith("feedbacktheme:") and subject in self._closed_answers.current:
            return private_answers.NOTICE
        return self.rights.wholly.get(subject)

    def can_read(self, subject: str) -> bool:
        """Return whether the row belongs to one of the user's bodies, or its text was submitted to one."""
        if subject not in self._are_over:
            self._are_over[subject] = bool(_readable_subjects(self.bodies, [subject]))
        return self._are_over[subject]

    @cached_property
    def hidden(self) -> Hidden:
        return self.rights.hidden

    def redact(self, row: Any) -> Any:
        """Replace the text that the user may not read. The row can no longer be saved."""
        kind = str(row._meta.model_name)
        if isinstance(row, LedgerPayload):
            return self._redact_payload(row)
        row = super().redact(row)
        if isinstance(row, Pin):
            self._hide_private_targets(row)
        if SLUG_COLUMN in PUBLIC_TEXT_COLUMNS.get(kind, ()) and SLUG_COLUMN in row.__dict__:
            is_private = f"{kind}:{row.pk}" in self.rights.private
            if (address := neutral_slug(row) if is_private else self.address(row)) != row.slug:
                set_redacted(row, SLUG_COLUMN, address)
        if (
            kind not in _HIDDEN_IN_FULL
            or (placeholder := self._get_whole_notice(f"{kind}:{row.pk}")) is None
            or self._is_own_action(row)
        ):
            return row
        if isinstance(row, MeetingAction) and row.__dict__.get("outcome"):
            set_redacted(row, "outcome", "")
        for column in private_columns(kind):
            is_public_reason = column == "closed_reason" and row.access == Access.NOT_FOR_PUBLICATION
            if row.__dict__.get(column) and not is_public_reason:
                set_redacted(row, column, self._in_place(row, kind, column) or placeholder)
        return row

    def _hide_private_targets(self, pin: Pin) -> None:
        """A board that was sent the snapshot reads all of it, because it approves only what it was shown."""
        html = pin.__dict__.get("html", "")
        shown = hide_indicators(html, dict.fromkeys(list_hidden_titles(), PRIVATE_NOTICE))
        if shown != html and not self.can_read(subject_of(pin)):
            set_redacted(pin, "html", shown)

    def _is_own_action(self, row: Any) -> bool:
        """Return whether the row is an action assigned to the user, who must see it even without a seat on the body."""
        owner = row.__dict__.get("owner_id") if isinstance(row, MeetingAction) else None
        return owner is not None and owner == self._person

    @cached_property
    def _person(self) -> int | None:
        return Person.objects.filter(user=self.user.pk).values_list("pk", flat=True).first()

    def address(self, row: Any) -> str:
        """Return the public slug, so that links work even for users who may read the title."""
        with unredacted():
            return self._public.address(row)

    @cached_property
    def _public(self) -> Redactor:
        return Redactor()

    def keeps_back(self, subject: str, text: str = "") -> str:
        """Return the notice that replaces a subject's payload or `text`, or "" if the user may read it."""
        if whole := self._get_whole_notice(subject):
            return whole
        if visibility.PRIVATE_ANSWER in text and subject in self._closed_answers.earlier:
            return private_answers.NOTICE
        if self._has_closed_figures(subject):
            return PRIVATE_FIGURES_NOTICE
        if parts := self.hidden.parts.get(subject):
            return next(iter(parts.values()))
        with unredacted():
            match = self.hidden.repeated(text, subject) if text else None
            return match.notice if match and not self.can_read(subject) else ""

    def kept_back(self, kind: str) -> Q:
        """Return a filter for the rows of a model that the user cannot read in full."""
        condition = Q(pk__in=by_kind([*self.rights.wholly, *self.hidden.parts]).get(kind, ()))
        if self.hidden.copies and (columns := PUBLIC_TEXT_COLUMNS.get(kind, ())):
            with unredacted():
                rows = list(apps.get_model("governance", kind)._base_manager.values_list("pk", *columns))
            repeating = [
                pk for pk, *texts in rows if any(self.hidden.repeated(text, f"{kind}:{pk}") for text in texts if text)
            ]
            condition |= Q(pk__in=repeating)
        return condition

    def _redact_payload(self, payload: LedgerPayload) -> LedgerPayload:
        """Redact a ledger payload, which repeats its row's text."""
        with unredacted():
            has_private_figures = not self.reads_every_figure and visibility.subjects_with_private_figures()
            has_private_answer = visibility.PRIVATE_ANSWER in str(payload.canonical)
            if not (self.rights.wholly or self.hidden or has_private_figures or has_private_answer):
                return payload
            placeholder = self.keeps_back(payload.entry.subject, str(payload.canonical))
        if placeholder:
            set_redacted(payload, "canonical", placeholder)
        return payload

    def _in_place(self, row: Any, kind: str, column: str) -> str:
        if column == "html":
            return f"<p>{self.rights.wholly[f'{kind}:{row.pk}']}</p>"
        return str(row.__dict__.get(PUBLIC_SUBSTITUTES.get((kind, column), ""), ""))

    def _redact_repeats(self, row: Any, text: str) -> str:
        """Leave the text of the user's own bodies unchanged, even if it repeats withheld text."""
        read = super()._redact_repeats(row, text)
        return text if read != text and self.can_read(f"{row._meta.model_name}:{row.pk}") else read


def redactor_for(user: Any) -> OfficerRedactor:
    """Return the user's redactor, reusing the current request's if it is theirs."""
    now = current_officer()
    return now if isinstance(now, OfficerRedactor) and now.user == user else OfficerRedactor(user)


def can_read_draft(edition: Edition, user: Any) -> bool:
    """Return whether `user` may read the edition's whole draft."""
    return edition.page_id not in redactor_for(user).rights.pages


def can_open_files(row: Model, user: Any) -> bool:
    """Return whether `user` may open the row's files (signed minutes, signed sheet or evidence), as one of its body."""
    return redactor_for(user).can_read(subject_of(row))


def private_pages(user: Any) -> frozenset[int]:
    """Return the IDs of draft pages whose existence or title is hidden from `user`."""
    return redactor_for(user).rights.unlisted | discarded_pages()


@cache_until_changed
def discarded_pages() -> frozenset[int]:
    discarded = Edition._base_manager.filter(Edition.DISCARDED, page__isnull=False)
    return frozenset(discarded.values_list("page", flat=True))


def restricted_pages() -> frozenset[int]:
    """Return the IDs of draft pages that are wholly or partly hidden from at least some admin users."""
    return rights_of(frozenset()).pages


def notice(body: str) -> str:
    """Return the notice shown in place of private text."""
    return f"Private. Only members and officers of the {body} can read the full text."


def private_columns(kind: str) -> list[str]:
    """Return the text columns of a private row that only its bodies may read."""
    declared = KINDS[kind]
    columns = (*declared.public, *declared.never_public)
    return [column for column in columns if column not in (*declared.public_part, *_COMPARED, SLUG_COLUMN)]


def redactable_columns(kind: str) -> set[str]:
    """Return every column of a model that some reader may see a notice in."""
    if kind == "ledgerpayload":
        return {"canonical"}
    private = private_columns(kind) if kind in _HIDDEN_IN_FULL else ()
    return {*KINDS[kind].public, *KINDS[kind].computed, *private}


def related_notices(notices: dict[str, str]) -> dict[str, str]:
    """Return notices for other rows that reveal the withheld subjects: a member's person row, and the redaction
    itself.
    """
    related = {}
    seats = [int(subject.partition(":")[2]) for subject in notices if subject.startswith(f"{MEMBERSHIP_KIND}:")]
    for person, seat in Membership.objects.filter(pk__in=seats).values_list("person", "pk") if seats else ():
        related[f"person:{person}"] = notices[f"{MEMBERSHIP_KIND}:{seat}"]
    redactions = Withholding.objects.filter(subject__in=notices)
    return related | {f"withholding:{pk}": notices[subject] for pk, subject in redactions.values_list("pk", "subject")}


def readers_of(subjects: Collection[str]) -> dict[str, list[Reader]]:
    """Map each subject to the bodies that may read it, its own first."""
    numbers = {kind: pks for kind, pks in by_kind(subjects).items() if kind in KINDS}  # an account is not a row
    rows = {apps.get_model("governance", kind): pks for kind, pks in numbers.items() if KINDS[kind].read_by}
    return readers(model._base_manager.filter(pk__in=pks) for model, pks in rows.items())


def private_row_readers() -> dict[str, list[Reader]]:
    """Map every private row to the bodies that may read it."""
    with connection.cursor() as cursor:
        cursor.execute(*_compile_private_rows())
        private = sorted(cursor.fetchall())
    found: dict[str, list[Reader]] = {}
    # Each model's readers are cached separately, because a change affects few of them.
    for kind, rows in groupby(private, key=itemgetter(0)):
        found |= _cached_readers_of(tuple(f"{kind}:{pk}" for _, pk in rows))
    return found


_cached_readers_of = cache_until_changed(readers_of)


@cache
def _compile_private_rows() -> tuple[str, tuple[Any, ...]]:
    """Return the SQL and parameters for each private row's kind and ID. It takes longer to compile than to run."""
    first, *more = (
        rows.order_by().values_list(Value(rows.model._meta.model_name, CharField()), F("pk"))
        for rows in visibility.private_rows()
    )
    return first.union(*more).query.sql_with_params()


def readers(found: Iterable[QuerySet]) -> dict[str, list[Reader]]:
    """Map the rows of several querysets to the bodies that may read them, in one query."""
    queries = [query for rows in found for query in _bodies(rows)]
    return _by_subject(queries[0].union(*queries[1:]) if queries else ())


def _by_subject(answers: Iterable[tuple]) -> dict[str, list[Reader]]:
    known: dict[str, list[Reader]] = {}
    for kind, pk, _, body, name in sorted(answers, key=lambda row: (row[2], row[3] or 0)):
        at = known.setdefault(f"{kind}:{pk}", [])
        if body is not None and (reader := Reader(body, name)) not in at:
            at.append(reader)
    return known


def _bodies(rows: QuerySet) -> Iterator[QuerySet]:
    """Yield one queryset per lookup from the rows to a body, all with the same columns."""
    kind = str(rows.model._meta.model_name)
    lookups = [(rows, lookup) for lookup in KINDS[kind].read_by]
    if (pin := visibility.AMENDED.get(rows.model)) is not None:
        amended = rows.filter(**{f"{pin}submissions": None})
        lookups += [(amended, f"{pin}{lookup}") for lookup in _AMENDED]
    for rank, (queryset, lookup) in enumerate(lookups):
        named = "name" if lookup == "pk" else f"{lookup}__name"
        yield queryset.order_by().values_list(
            Value(kind, CharField()), F("pk"), Value(rank, IntegerField()), F(lookup), F(named)
        )


_HIDDEN_IN_FULL = frozenset(
    {
        "person",
        MEMBERSHIP_KIND,
        "withholding",
        "minutes",
        *(str(model._meta.model_name) for model in (*dict(visibility.PRIVATE), *visibility.PRIVATE_TEXTS)),
    }
)

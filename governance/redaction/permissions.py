"""Who reads in the admin what the public does not, taken in private or withheld since: whoever holds a post or a seat,
today, at the body that took it or at a body before which the same text was put; the monitoring officer and the data
protection officer; auditors, who change nothing. What was asked in private is read by who is to do it, too. No other group
gives that right, and no superuser has it for being one. Everybody else reads the lawful public part, and that there is
more, or that a part is withheld and on which ground."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass, replace
from functools import cache, cached_property, partial
from typing import Any, NamedTuple

from django.apps import apps
from django.db import connection
from django.db.models import CharField, F, IntegerField, Model, Q, QuerySet, Value
from django.utils import timezone

from governance.ledger import visibility
from governance.ledger.serializers import subject_of
from governance.models import (
    COUNCIL_WIDE,
    Appointment,
    Edition,
    LedgerPayload,
    MeetingAction,
    Membership,
    Person,
    Withholding,
)
from governance.models.redaction.cache import while_unchanged
from governance.models.redaction.columns import ADDRESS, NAMES, NEVER_PUBLIC, WORDS
from governance.models.redaction.hidden import Hidden, withheld
from governance.models.redaction.reader import Reading, as_held, neutral_address, officer, put
from governance.models.redaction.related_rows import by_kind
from governance.models.submissions import Access

READ_ALL = "governance.read_private_record"

# By kind of row, the ways to the bodies whose people read all of it: its own first, then those before which the same
# text was put.
_OF_THE_TEXT = ("passage__submissions__body", "passage__edition__document__overseen_by")
_PUT = tuple(f"submission__{way}" for way in _OF_THE_TEXT)
_AT_THE_ITEM = ("agenda_item__meeting__body", *(f"agenda_item__{way}" for way in _PUT))
_OF_THE_DECISION = ("decision__body", *(f"decision__{way}" for way in _PUT))
# Also who decided on it: a body that changed the wording has it no more while those before it are asked again.
_OF_THE_PIN = ("submissions__body", *(f"submissions__{way}" for way in _OF_THE_TEXT), "decisions__body")
# By whom a text is read that no body has before it, since it amends one that a body had: as that one is.
_AMENDED = (
    "amends__submissions__passage__submissions__body",
    "amended_under__submission__passage__submissions__body",
    "edition__document__overseen_by",
)
BODIES: dict[str, tuple[str, ...]] = {
    "agendaitem": ("meeting__body", *_PUT),
    "body": ("pk",),
    "callin": _OF_THE_DECISION,
    "condition": _OF_THE_DECISION,
    "confirmation": _OF_THE_DECISION,
    "consultation": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    "decision": ("body", *_PUT, *_AT_THE_ITEM, "concerns__body", *(f"concerns__{way}" for way in _PUT)),
    "document": ("overseen_by", "editions__passages__submissions__body"),
    "edition": ("document__overseen_by", "passages__submissions__body"),
    "engagement": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    "engagementgap": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    "feedbacktheme": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    "finding": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    "judgement": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    "scrutinydetail": ("meeting_action__body", "meeting_action__asked_of"),
    "implication": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    "workshop": ("edition__document__overseen_by", "edition__passages__submissions__body"),
    **{
        kind: (f"{year}edition__document__overseen_by", f"{year}edition__passages__submissions__body")
        for kind, year in (
            ("planyear", ""),
            ("ambition", "year__"),
            ("priority", "year__"),
            ("planaction", "priority__year__"),
            ("measure", "priority__year__"),
            ("milestone", "action__priority__year__"),
            ("progressupdate", "action__priority__year__"),
        )
    },
    "interest": _AT_THE_ITEM,
    "keptfile": ("papers__meeting__body", *(f"papers__{way}" for way in _AT_THE_ITEM)),
    "meeting": ("body",),
    "meetingaction": ("body", "asked_of", *_AT_THE_ITEM),
    "membership": ("person__memberships__body", "person__appointments__body"),
    "minutes": ("meeting__body",),
    "override": _AT_THE_ITEM,
    "overrideproposal": _AT_THE_ITEM,
    "paper": ("meeting__body", *_AT_THE_ITEM),
    "passage": ("submissions__body", "edition__document__overseen_by"),
    "person": ("memberships__body", "appointments__body"),
    "pin": _OF_THE_PIN,
    "pinnedfile": tuple(f"pin__{way}" for way in _OF_THE_PIN),
    "planneddecision": ("body",),
    "rectification": ("body", *_OF_THE_DECISION),
    "submission": ("body", *_OF_THE_TEXT),
    "terms": ("body",),
    "workitem": ("body", "arose_from__meeting__body", *(f"arose_from__{way}" for way in _PUT)),
}
# What of a private row anyone may read (section 100C of the Local Government Act 1972 and its grounds).
PUBLIC_PART = {
    "agendaitem": ("public_title", "public_summary", "exclusion_resolution"),
    "submission": ("public_title",),
    "decision": ("public_title", "public_wording"),
}
# What is read in the place of a private text, where there is something.
IN_PLACE = {
    ("agendaitem", "title"): "public_title",
    ("decision", "title"): "public_title",
    ("decision", "wording"): "public_wording",
}
# What of an edition stands on the page on which it is drafted, by kind of row.
_DRAFTED = {"document": "document", "edition": "pk", "pin": "pins", "submission": "passages__submissions"}
# Never shown, only compared.
_COMPARED = ("content", "manifest")


class Reader(NamedTuple):
    """A body whose people read a row."""

    pk: int
    name: str


@dataclass(frozen=True, slots=True)
class Rights:
    """What the people of some bodies may not read."""

    # What was taken in private, as the ledger names it, each with what stands in its place.
    private: dict[str, str]
    # What is withheld.
    hidden: Hidden
    # Of what nothing is read that is not public: private rows; the people whose name is withheld; and why something was
    # withheld.
    wholly: dict[str, str]
    # The pages on which a text is drafted that is not read, or not all of it.
    pages: frozenset[int]
    # Those of a text that they do not even read is there, or of which they do not read the title.
    unlisted: frozenset[int]


@while_unchanged
def rights_of(bodies: frozenset[int] | None) -> Rights:
    """What the people of these bodies may not read; None stands for every body. All of it is worked out at once: what was
    asked for later could be of a change that is taken back, and would be kept."""
    if bodies is None:
        return Rights({}, Hidden(), {}, frozenset(), frozenset())
    with as_held():
        hidden = replace(withheld(partial(_read_of, bodies)), erased={})
        private = {
            subject: notice(read_by[0].name if read_by else "body")
            for subject, read_by in readers_of_what_is_private().items()
            if not _is_among(bodies, read_by)
        }
        notices = {subject: next(iter(parts.values())) for subject, parts in hidden.parts.items()}
        kept = [subject for subject, parts in hidden.parts.items() if {"", "title"} & parts.keys()]
        parts = [subject for subject in hidden.parts if not subject.startswith("document:")]
        unlisted = _drafted_on([*kept, *(subject for subject in private if subject.startswith("edition:"))])
        return Rights(
            private=private,
            hidden=hidden,
            wholly=private | notices_beside(notices) if notices else private,
            pages=unlisted | _drafted_on([*private, *parts]),
            unlisted=unlisted,
        )


def _read_of(bodies: frozenset[int] | None, subjects: Collection[str]) -> set[str]:
    """Those of the subjects that are of one of these bodies, or whose text was put before one of them."""
    return {subject for subject, read_by in readers_of(subjects).items() if _is_among(bodies, read_by)}


def _is_among(bodies: frozenset[int] | None, read_by: Iterable[Reader]) -> bool:
    return bodies is None or any(each.pk in bodies for each in read_by)


def _drafted_on(subjects: Collection[str]) -> frozenset[int]:
    """The pages on which the texts of these subjects are drafted."""
    if not subjects:
        return frozenset()
    numbers, hidden = by_kind(subjects), Q(pk__in=[])
    for kind, way in _DRAFTED.items():
        hidden |= Q(**{f"{way}__in": numbers.get(kind, [])})
    return frozenset(Edition.objects.filter(hidden, page__isnull=False).values_list("page", flat=True))


class OfficerReading(Reading):
    """What one account may read, hidden in every row that the request loads."""

    def __init__(self, user: Any) -> None:
        self.user = user
        self._are_over: dict[str, bool] = {}

    @cached_property
    def bodies(self) -> frozenset[int] | None:
        """The bodies of whose texts they read all; None for every body."""
        if self.user.has_perm(READ_ALL) and not self.user.is_superuser:
            return None
        today = timezone.localdate()
        posts = set(Appointment.objects.on(today).filter(person__user=self.user.pk).values_list("body", "post"))
        if any(post in COUNCIL_WIDE for _, post in posts):
            return None
        seats = Membership.objects.on(today).filter(person__user=self.user.pk)
        return frozenset([*(body for body, _ in posts if body), *seats.values_list("body", flat=True)])

    @cached_property
    def rights(self) -> Rights:
        """What they do not read."""
        return rights_of(self.bodies)

    def is_over(self, subject: str) -> bool:
        """Whether the row is of one of their bodies, or its text was put before one of them."""
        if subject not in self._are_over:
            self._are_over[subject] = bool(_read_of(self.bodies, [subject]))
        return self._are_over[subject]

    @cached_property
    def hidden(self) -> Hidden:
        return self.rights.hidden

    def redact(self, row: Any) -> Any:
        """The row with what they do not read replaced. It is no longer fit to be saved."""
        kind = str(row._meta.model_name)
        if isinstance(row, LedgerPayload):
            return self._of_entry(row)
        row = super().redact(row)
        if ADDRESS in WORDS.get(kind, ()) and ADDRESS in row.__dict__:
            is_private = f"{kind}:{row.pk}" in self.rights.private
            if (address := neutral_address(row) if is_private else self.address(row)) != row.slug:
                put(row, ADDRESS, address)
        if kind not in _KINDS or (said := self.rights.wholly.get(f"{kind}:{row.pk}")) is None or self._is_asked(row):
            return row
        for column in words_of(kind):
            is_said_in_public = column == "closed_reason" and row.access == Access.NOT_FOR_PUBLICATION
            if row.__dict__.get(column) and not is_said_in_public:
                put(row, column, self._in_place(row, kind, column) or said)
        return row

    def _is_asked(self, row: Any) -> bool:
        """Whether it is something that they were asked to do: who has no seat there must know what it is."""
        owner = row.__dict__.get("owner_id") if isinstance(row, MeetingAction) else None
        return owner is not None and owner == self._person

    @cached_property
    def _person(self) -> int | None:
        return Person.objects.filter(user=self.user.pk).values_list("pk", flat=True).first()

    def address(self, row: Any) -> str:
        """What leads to the public page, for those too who read its title."""
        with as_held():
            return self._public.address(row)

    @cached_property
    def _public(self) -> Reading:
        return Reading()

    def keeps_back(self, subject: str, text: str = "") -> str:
        """What stands in the place of what was entered of a subject, or of a text about it; empty when they read it."""
        if whole := self.rights.wholly.get(subject):
            return whole
        if parts := self.hidden.parts.get(subject):
            return next(iter(parts.values()))
        with as_held():
            found = self.hidden.repeated(text, subject) if text else None
            return found.notice if found and not self.is_over(subject) else ""

    def kept_back(self, kind: str) -> Q:
        """The rows of a kind of which they do not read all."""
        found = Q(pk__in=by_kind([*self.rights.wholly, *self.hidden.parts]).get(kind, ()))
        if self.hidden.copies and (columns := WORDS.get(kind, ())):
            rows = apps.get_model("governance", kind)._base_manager.values_list("pk", *columns)
            repeating = [
                pk
                for pk, *texts in rows
                if any(copy.is_in(text) for copy in self.hidden.copies for text in texts if text)
            ]
            found |= Q(pk__in=repeating)
        return found

    def _of_entry(self, payload: LedgerPayload) -> LedgerPayload:
        """What was entered of a row repeats its words."""
        with as_held():
            if not (self.rights.wholly or self.hidden):
                return payload
            text = str(payload.canonical).replace('\\"', '"')
            said = self.keeps_back(payload.entry.subject, text)
        if said:
            put(payload, "canonical", said)
        return payload

    def _in_place(self, row: Any, kind: str, column: str) -> str:
        if column == "html":
            return f"<p>{self.rights.wholly[f'{kind}:{row.pk}']}</p>"
        return str(row.__dict__.get(IN_PLACE.get((kind, column), ""), ""))

    def _without_copies(self, row: Any, text: str) -> str:
        """What their own bodies wrote they read as it is, whatever it repeats."""
        read = super()._without_copies(row, text)
        return text if read != text and self.is_over(f"{row._meta.model_name}:{row.pk}") else read


def of(user: Any) -> OfficerReading:
    """What `user` reads: asked once a request."""
    now = officer()
    return now if isinstance(now, OfficerReading) and now.user == user else OfficerReading(user)


def reads_draft(edition: Edition, user: Any) -> bool:
    """Whether `user` reads all of what is drafted of the edition."""
    return edition.page_id not in of(user).rights.pages


def opens_files_of(row: Model, user: Any) -> bool:
    """Whether `user` opens the files that a row holds (signed minutes, a signed sheet, evidence): the people of its body."""
    return of(user).is_over(subject_of(row))


def private_pages(user: Any) -> frozenset[int]:
    """The numbers of the pages on which texts are drafted of which `user` does not even read that they are there, or not
    what they are called."""
    return of(user).rights.unlisted


def kept_from_anybody() -> frozenset[int]:
    """The numbers of the pages on which texts are drafted that not everybody in the admin reads, or not all of them."""
    return rights_of(frozenset()).pages


def notice(body: str) -> str:
    """What stands in the place of a private text."""
    return f"Private. Only members and officers of the {body} can read the full text."


def words_of(kind: str) -> list[str]:
    """The texts of a row that is read by right of a body alone."""
    columns = [*WORDS.get(kind, ()), *NEVER_PUBLIC.get(kind, {})]
    return [each for each in columns if each not in (*PUBLIC_PART.get(kind, ()), *_COMPARED, ADDRESS)]


def notices_beside(notices: dict[str, str]) -> dict[str, str]:
    """By subject, what stands in the place of what says again, elsewhere, what is withheld of the subjects of `notices`:
    of the person whose name it is, in every seat; and of the officer's note."""
    found = {}
    seats = [int(subject.partition(":")[2]) for subject in notices if subject.startswith(f"{NAMES}:")]
    for person, seat in Membership.objects.filter(pk__in=seats).values_list("person", "pk") if seats else ():
        found[f"person:{person}"] = notices[f"{NAMES}:{seat}"]
    made = Withholding.objects.filter(subject__in=notices)
    return found | {f"withholding:{pk}": notices[subject] for pk, subject in made.values_list("pk", "subject")}


def readers_of(subjects: Collection[str]) -> dict[str, list[Reader]]:
    """By subject, the bodies whose people read it: its own first."""
    rows = {apps.get_model("governance", kind): pks for kind, pks in by_kind(subjects).items() if kind in BODIES}
    return readers(model._base_manager.filter(pk__in=pks) for model, pks in rows.items())


def readers_of_what_is_private() -> dict[str, list[Reader]]:
    """The same of every row that was taken in private."""
    with connection.cursor() as cursor:
        cursor.execute(*_question_of_what_is_private())
        return _by_subject(cursor.fetchall())


@cache
def _question_of_what_is_private() -> tuple[str, tuple]:
    """Its words and values are the same whoever asks: to put it into words takes longer than to answer it."""
    sql, values = _asked(visibility.private_rows()).query.sql_with_params()
    return sql, tuple(values)


def readers(found: Iterable[QuerySet]) -> dict[str, list[Reader]]:
    """The same of rows, whatever they are of: asked in one query."""
    asked = list(found)
    return _by_subject(_asked(asked) if asked else ())


def _asked(found: Iterable[QuerySet]) -> QuerySet:
    first, *more = (each for rows in found for each in _bodies(rows))
    return first.union(*more)


def _by_subject(answers: Iterable[tuple]) -> dict[str, list[Reader]]:
    known: dict[str, list[Reader]] = {}
    for kind, pk, _, body, name in sorted(answers, key=lambda row: (row[2], row[3] or 0)):
        at = known.setdefault(f"{kind}:{pk}", [])
        if body is not None and (reader := Reader(body, name)) not in at:
            at.append(reader)
    return known


def _bodies(rows: QuerySet) -> Iterator[QuerySet]:
    """One query for each way from a row to a body, all of the same columns."""
    kind = str(rows.model._meta.model_name)
    ways = [(rows, way) for way in BODIES[kind]]
    if (pin := visibility.AMENDED.get(rows.model)) is not None:
        amended = rows.filter(**{f"{pin}submissions": None})
        ways += [(amended, f"{pin}{way}") for way in _AMENDED]
    for nearness, (found, way) in enumerate(ways):
        named = "name" if way == "pk" else f"{way}__name"
        yield found.order_by().values_list(
            Value(kind, CharField()), F("pk"), Value(nearness, IntegerField()), F(way), F(named)
        )


_KINDS = frozenset(
    {
        "person",
        NAMES,
        "withholding",
        "minutes",
        *(str(model._meta.model_name) for model in (*dict(visibility.PRIVATE), *visibility.PRIVATE_TEXTS)),
    }
)

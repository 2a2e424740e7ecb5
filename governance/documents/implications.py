"""What papers to a body must set out (equality, finance, the law and the like): a list for each body and kind of
document, and beside each what an edition says of it and which post signed that off."""

from collections.abc import Iterable
from dataclasses import dataclass

from django.db.models import Q, QuerySet
from django.utils import timezone
from django.utils.formats import date_format

from governance.models import Body, Edition, Implication, ImplicationType, Meeting, Submission
from governance.models.redaction.reader import Reading, redacted
from signpost.errors import ErrorDetail

# Both boards on the default strategy route require this. One statement answers for every body that does.
HEALTH_INEQUALITIES = "Health inequalities impact"


@dataclass(frozen=True, slots=True)
class Line:
    """One kind of implication, and what an edition says of it, if it says anything yet."""

    kind: ImplicationType
    said: Implication | None

    @property
    def name(self) -> str:
        return self.kind.name

    @property
    def text(self) -> str:
        """For a reader: what it means, or why nothing needs to be said; “Not yet provided”."""
        if self.said is None:
            return "Not yet provided."
        return self.said.text or f"None needed: {self.said.none_needed_because}"

    @property
    def signed_off(self) -> str:
        """Which post signed it off, and when."""
        if self.said is None or self.said.signed_off_on is None:
            return ""
        return f"Signed off by the {self.said.signed_off_by_post}, {date_format(self.said.signed_off_on, 'j F Y')}."

    @property
    def is_missing(self) -> bool:
        return self.kind.required and self.said is None


def asked_of(edition: Edition, bodies: Iterable[Body | int]) -> QuerySet[ImplicationType]:
    """The kinds that papers on the edition must set out for any of the bodies."""
    asked = ImplicationType.objects.filter(Q(body=None) | Q(body__in=bodies))
    return asked.filter(document_kind__in=["", edition.document.kind])


def of_edition(edition: Edition, *, body: Body | None = None, also: Iterable[int] = ()) -> list[Line]:
    """Return the implications that `body` asks for. Without one, return those of the overseeing body, the boards on the
    edition's approval route and the bodies whose IDs are in `also`."""
    bodies: list[Body | int] = [body] if body else [edition.document.overseen_by, *_before(edition), *also]
    found = edition.implications.select_related("kind").for_the_public()
    said = {each.kind_id: each for each in found}
    kinds = asked_of(edition, bodies) | ImplicationType.objects.filter(pk__in=said)
    return _without_repeats(Line(kind, said.get(kind.pk)) for kind in kinds.distinct())


def kinds_answered_by(kind: ImplicationType) -> list[ImplicationType]:
    """Return `kind` and any other bodies' kinds that the same statement answers."""
    if kind.name != HEALTH_INEQUALITIES:
        return [kind]
    return [kind, *ImplicationType.objects.filter(name=kind.name, document_kind="").exclude(pk=kind.pk)]


def _without_repeats(lines: Iterable[Line]) -> list[Line]:
    """List a statement that several bodies share only once."""
    unique: dict[object, Line] = {}
    for line in lines:
        is_shared = line.name == HEALTH_INEQUALITIES
        unique.setdefault((line.text, line.signed_off, line.is_missing) if is_shared else line.kind.pk, line)
    return list(unique.values())


def before_meeting(meeting: Meeting, edition: Edition) -> list[Line]:
    """What the papers of a meeting said of the edition. Once it has begun they say that for good, whatever was set out for
    another body since, or is asked for now."""
    out = meeting.papers_published_at
    if out is None or meeting.starts_at > timezone.now():
        return of_edition(edition, body=meeting.body)
    history = Implication.history.filter(edition=edition.pk, history_date__lte=max(out, meeting.starts_at))
    then = {each.id: each.instance for each in history.order_by("history_id")}
    return _without_repeats(Line(each.kind, redacted(each, Reading())) for _, each in sorted(then.items()))


def names_missing(edition: Edition, body: Body) -> list[str]:
    """What the body asks for and the edition does not say yet."""
    return [each.name for each in of_edition(edition, body=body) if each.is_missing]


def missing(meeting: Meeting) -> list[str]:
    """What the papers of a meeting must still set out, in sentences: an edition each."""
    items = meeting.agenda.order_by("number")
    sentences: list[str] = []
    for item in items.select_related("submission__passage__edition__document"):
        if item.submission is None:
            continue
        edition = item.submission.passage.edition
        if short := names_missing(edition, meeting.body):
            sentences.append(
                ErrorDetail(
                    f"Item {item.number} is missing required implications: {', '.join(short)}. "
                    f"Ask the lead officer to add them to “{edition}”.",
                    code="implications_missing",
                )
            )
    return sentences


def _before(edition: Edition) -> list[int]:
    """Return the IDs of the boards that have considered the edition or are due to."""
    so_far = Submission.objects.filter(passage__edition=edition).values_list("body", flat=True)
    current = edition.passages.filter(ended_at__isnull=True).values_list("stages", flat=True)
    return [*so_far, *(stage["body"] for stages in current for stage in stages)]

"""Read the report implications (equality, finance, legal) that bodies require, and an edition's statement for each."""

from collections.abc import Collection, Iterable, Iterator
from dataclasses import dataclass

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.documents import draft_diff
from governance.models import Body, Edition, Implication, ImplicationType, Meeting, Pin, RouteStage, Submission
from governance.models.hiding.reader import Redactor, redacted
from governance.states import EditionState
from signpost.caching.expiry import has_passed
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# Both boards on the default strategy route require this. One statement answers for every body that does.
HEALTH_INEQUALITIES = "Health inequalities impact"
# The default routes offer these to every body, but do not require them.
OFFERED_BY_DEFAULT = ("Finance", "Legal")


@dataclass(frozen=True, slots=True)
class Line:
    """An implication type and the edition's statement for it (`said`), if there is one."""

    kind: ImplicationType
    said: Implication | None

    @property
    def name(self) -> str:
        return self.kind.name

    @property
    def text(self) -> str:
        """The statement, the reason why none is needed, or a placeholder."""
        if self.said is None:
            return "Not yet provided."
        return self.said.text or f"None needed: {self.said.none_needed_because}"

    @property
    def signed_off(self) -> str:
        """The post that signed it off and the date and, if the text has changed since, whether it still applies."""
        if self.said is None or self.said.signed_off_on is None:
            return ""
        signed = f"Signed off by the {self.said.signed_off_by_post}, {format_date(self.said.signed_off_on)}"
        if self.said.confirmed_on:
            day = format_date(self.said.confirmed_on)
            return f"{signed}. The lead officer confirmed on {day} that this still applies to the revised text."
        return f"{signed}, for an earlier version of the text." if self.needs_review else f"{signed}."

    @property
    def needs_review(self) -> bool:
        """Whether a changed text went forward without this being confirmed or renewed."""
        return self.said is not None and self.said.predates_text and self.said.confirmed_on is None

    @property
    def is_missing(self) -> bool:
        return self.kind.required and self.said is None


class Statements:
    """The implications of several editions, loaded in two queries."""

    def __init__(self, editions: Collection[Edition]) -> None:
        self._kinds = list(ImplicationType.objects.all())
        statements = Implication.objects.filter(edition__in=editions).select_related("kind").for_the_public()
        self._statements = {(statement.edition_id, statement.kind_id): statement for statement in statements}

    def list_lines(self, edition: Edition, body_ids: Collection[int]) -> list[Line]:
        """Return the implications that any of the bodies asks for, and any others that have been written."""
        lines = []
        for kind in self._kinds:
            said = self._statements.get((edition.pk, kind.pk))
            is_for_body = kind.body_id is None or kind.body_id in body_ids
            is_for_document = kind.document_kind in ("", edition.document.kind)
            if said or (is_for_body and is_for_document):
                lines.append(Line(kind, said))
        return _without_repeats(_without_replaced_defaults(lines))


def get_implication_types(edition: Edition, bodies: Iterable[Body | int]) -> QuerySet[ImplicationType]:
    """Return the implication types that any of the bodies asks for on this edition."""
    types = ImplicationType.objects.filter(Q(body=None) | Q(body__in=bodies))
    return types.filter(document_kind__in=["", edition.document.kind])


def of_edition(edition: Edition, *, body: Body | None = None, also: Iterable[int] = ()) -> list[Line]:
    """Return the implications that `body` asks for. Without one, return those of the overseeing body, the boards on the
    edition's approval route and the bodies whose IDs are in `also`."""
    body_ids = [body.pk] if body else [edition.document.overseen_by_id, *_get_board_ids(edition), *also]
    return Statements([edition]).list_lines(edition, body_ids)


def for_papers(edition: Edition, body: Body) -> list[Line]:
    """Return the implications to print. An optional one is left out until it is written."""
    return [line for line in of_edition(edition, body=body) if line.said or line.kind.required]


def _without_replaced_defaults(lines: list[Line]) -> Iterator[Line]:
    """Leave out an unused default type if a body has its own with the same name."""
    own_codes = {line.kind.code for line in lines if line.kind.body_id}
    for line in lines:
        is_replaced = line.kind.body_id is None and line.kind.code in own_codes
        if line.said or line.kind.required or not is_replaced:
            yield line


def list_recordable_kinds(edition: Edition) -> list[ImplicationType]:
    """Return the types that can be written for the edition. A draft may yet take any approval route."""
    kinds = [line.kind for line in of_edition(edition)]
    if edition.state == EditionState.DRAFTING:
        boards = RouteStage.objects.current().values_list("body", flat=True)
        kinds += get_implication_types(edition, boards)
    return kinds


def list_to_review(edition: Edition, *, since: Pin | None) -> list[Line]:
    """Return the statements to confirm or renew before the draft is sent: all of them if it has changed `since`."""
    if since is None:
        return []
    has_changed = not draft_diff.matches_draft(since)
    return [line for line in of_edition(edition) if line.said and (has_changed or line.needs_review)]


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
    """Return the edition's implications as they appear in a meeting's papers.

    Once the papers are published and the meeting has started, later edits and new requirements are ignored.
    """
    published_at = meeting.papers_published_at
    if published_at is None or not has_passed(meeting.starts_at, timezone.now()):
        return for_papers(edition, meeting.body)
    history = Implication.history.filter(edition=edition.pk, history_date__lte=max(published_at, meeting.starts_at))
    statements = {version.id: version for version in history.select_related("kind").order_by("history_id")}
    return _without_repeats(
        Line(version.kind, redacted(version.instance, Redactor())) for _, version in sorted(statements.items())
    )


def names_missing(edition: Edition, body: Body) -> list[str]:
    """Return the names of the implications that the body requires and the edition lacks."""
    return [line.name for line in of_edition(edition, body=body) if line.is_missing]


def validate_meeting_implications(meeting: Meeting) -> list[str]:
    """Return an error for each agenda item whose edition lacks required implications."""
    items = meeting.agenda.order_by("number")
    errors: list[str] = []
    for item in items.select_related("submission__passage__edition__document"):
        if item.submission is None:
            continue
        edition = item.submission.passage.edition
        if names := names_missing(edition, meeting.body):
            errors.append(
                ErrorDetail(
                    f"Item {item.number} is missing required implications: {', '.join(names)}. "
                    f"Ask the lead officer to add them to “{edition}”.",
                    code="implications_missing",
                )
            )
    return errors


def _get_board_ids(edition: Edition) -> list[int]:
    """Return the IDs of the boards that have considered the edition or are due to."""
    so_far = Submission.objects.filter(passage__edition=edition).values_list("body", flat=True)
    current = edition.passages.filter(ended_at__isnull=True).values_list("stages", flat=True)
    return [*so_far, *(stage["body"] for stages in current for stage in stages)]

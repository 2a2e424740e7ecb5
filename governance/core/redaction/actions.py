"""Let the monitoring officer withhold published text, files or names immediately, and restore them.

Withheld content stays in the database, and its hash stays in the chain.
"""

from collections.abc import Iterable

from django.apps import apps
from django.db import models
from django.utils import timezone

from governance.core.ledger import chain
from governance.core.ledger.serializers import subject_of
from governance.core.permissions import holds
from governance.exceptions import ActionError, raise_if_errors
from governance.models import (
    AgendaItem,
    Decision,
    Erasure,
    KeptFile,
    Membership,
    Paper,
    Person,
    Pin,
    Post,
    PriorApproval,
    TextCorrection,
    Withholding,
)
from governance.models.hiding.columns import PUBLIC_TEXT_COLUMNS
from governance.models.hiding.hidden import withheld_parts
from governance.models.hiding.kinds import KINDS
from governance.models.hiding.reader import unredacted
from governance.models.hiding.related_rows import by_kind, dependent_decisions, related_subjects
from governance.models.hiding.versions import versions_of
from governance.signals import record_changed
from governance.states import GRANTING
from signpost.errors import ErrorDetail

# Labels for columns whose names are technical.
_LABELS = {"html": "Text"}
REMOVALS = frozenset(
    {"withholding.made", "membership.name_withheld", "erasure.made", "item.closed", "paper.closed", "submission.closed"}
)


def withhold(
    *,
    subject: models.Model,
    ground: Withholding.Ground,
    by: Person,
    part: str = "",
    note: str = "",
    keep_current: bool = False,
    also: Iterable[tuple[models.Model, str]] = (),
) -> Withholding:
    """Replace the field `part`, or all the text, with a notice for the public, in every version of the record.

    `keep_current` leaves its current version public, for when a correction has already removed the information.
    `also` lists (row, field) for other records to redact on the same ground. Each gets a redaction of its own.
    """
    with chain.write_transaction():
        raise_if_errors(validate_withholding(subject=subject, ground=ground, part=part, by=by))
        later = versions_of(subject_of(subject)).later
        kept = find_current_version(subject) if keep_current else ""
        if kept:
            later = later[: later.index(kept)]
        withholding = record_redaction(subject=subject, ground=ground, part=part, note=note, by=by, kept_version=kept)
        for version in later:
            _copy_redaction(withholding, onto=version, by=by)
        for row, column in also:
            is_hidden = {"", column} & withheld_parts().get(subject_of(row), {}).keys()  # with another version
            if not is_hidden:
                withhold(subject=row_of(subject_of(row)), part=column, ground=ground, note=note, by=by)
        return withholding


def find_current_version(row: models.Model) -> str:
    """Return the subject of the version that has taken this one's place, or "" if there is none."""
    later = versions_of(subject_of(row)).later
    if isinstance(row, Pin):  # its last snapshot may be a correction that nobody accepted
        is_approved = models.Q(decisions__in=Decision.records.still_valid().filter(outcome__in=GRANTING))
        is_corrected = models.Q(correction__state=TextCorrection.State.ACCEPTED)
        accepted = set(map(subject_of, row.edition.pins.filter(is_approved | is_corrected)))
        later = [version for version in later if version in accepted]
    if isinstance(row, PriorApproval | KeptFile):
        approvals = PriorApproval.objects.filter(state=PriorApproval.State.ACCEPTED).select_related("file")
        public = {subject_of(row) for approval in approvals for row in (approval, approval.file)}
        later = [version for version in later if version in public]
    return later[-1] if later else ""


def record_redaction(
    *, subject: models.Model, ground: Withholding.Ground, part: str, note: str, by: Person, kept_version: str = ""
) -> Withholding:
    """Save a redaction and its copies, in the transaction of an action that has checked who may make it."""
    withholding = Withholding(
        subject=subject_of(subject),
        part=part,
        kept_version=kept_version,
        ground=ground,
        note=note,
        withheld_at=timezone.now(),
        withheld_by=by,
    )
    chain.save_with_entry(withholding, action="withholding.made", by=by)
    for other in _copies_on_other_agendas(subject):
        copy_redactions(came_from=subject, onto=other, by=by)
        send_changed_signals(other)
    if isinstance(subject, Membership):
        _anonymize_seats(subject.person, by)
    send_changed_signals(subject)
    return withholding


def validate_withholding(
    *, subject: models.Model, by: Person, ground: str | None = None, part: str | None = None
) -> list[str]:
    errors = validate_monitoring_officer(by)
    kind = subject._meta.model_name or ""
    if not KINDS[kind].is_redactable:
        return [*errors, ErrorDetail("That record is not public, so there is nothing to withhold.", code="not_public")]
    if part and part not in PUBLIC_TEXT_COLUMNS.get(kind, ()):
        known = ", ".join(PUBLIC_TEXT_COLUMNS.get(kind, ())) or "none"
        errors.append(
            ErrorDetail(
                f"There is no field “{part}” to withhold. Leave it blank to withhold everything, or use "
                f"one of: {known}.",
                code="unknown_part",
            )
        )
    if ground is not None and ground not in Withholding.Ground.values:
        errors.append(ErrorDetail("Enter the ground for withholding it.", code="ground_required"))
    if Withholding.objects.filter(subject=subject_of(subject), part=part or "", lifted_at__isnull=True).exists():
        errors.append(ErrorDetail("This is already withheld.", code="already_withheld"))
    return errors


def copy_redactions(*, came_from: models.Model, onto: models.Model, by: Person) -> None:
    """Copy a row's redactions to another row that republishes its text, such as the same item on another agenda."""
    for original in Withholding.objects.filter(subject=subject_of(came_from), lifted_at__isnull=True):
        part = original.part or "title"
        if getattr(came_from, part) and getattr(came_from, part) == getattr(onto, part):
            _copy_redaction(original, onto=subject_of(onto), by=by)


def _copy_redaction(original: Withholding, *, onto: str, by: Person) -> None:
    """Keep the original's time and officer, so that `linked_redactions()` finds the copy."""
    if Withholding.objects.filter(subject=onto, part=original.part, lifted_at__isnull=True).exists():
        return
    copy = Withholding(
        subject=onto,
        part=original.part,
        ground=original.ground,
        note=original.note,
        withheld_at=original.withheld_at,
        withheld_by=original.withheld_by,
    )
    chain.save_with_entry(copy, action="withholding.made", by=by, why="It is withheld where it came from.")


def _copies_on_other_agendas(subject: models.Model) -> Iterable[models.Model]:
    """Return the same item, or its papers, on other agendas."""
    match subject:
        case AgendaItem():
            return on_other_agendas(subject)
        case Paper():
            is_copy = models.Q(agenda_item__in=on_other_agendas(subject.agenda_item))
            if subject.file_id and (submission := subject.agenda_item.submission):
                edition_id = submission.passage.edition_id
                is_copy |= models.Q(file=subject.file_id, agenda_item__submission__passage__edition=edition_id)
            return Paper.objects.filter(is_copy).exclude(pk=subject.pk)
    return ()


def on_other_agendas(item: AgendaItem) -> list[AgendaItem]:
    """Return the same item on earlier and later agendas, after a cancellation, adjournment or deferral.

    Its title may have been different there.
    """
    items = {item.pk: item}
    unseen = [item]
    while unseen:
        current = unseen.pop()
        of_meetings = models.Q(meeting__continued_as=current.meeting_id) | models.Q(
            meeting__continues=current.meeting_id
        )
        deferred = models.Q(led_to__agenda_item=current.pk) | models.Q(work_item__arose_from=current.pk)
        with unredacted():
            titles = {current.title, *current.history.values_list("title", flat=True)}
        same = AgendaItem.objects.filter(
            of_meetings | deferred, meeting__body=current.meeting.body_id, title__in=titles
        )
        new = {other.pk: other for other in same.exclude(pk__in=items).distinct()}
        items |= new
        unseen += new.values()
    return [current for current in items.values() if current.pk != item.pk]


def lift(*, withholding: Withholding, reason: str, by: Person) -> Withholding:
    """Lift a redaction and its copies. A member stays anonymous until the clerk changes that."""
    with chain.write_transaction():
        withholding = Withholding.objects.select_for_update().get(pk=withholding.pk)
        raise_if_errors(validate_lift(withholding=withholding, reason=reason, by=by))
        for redaction in linked_redactions(withholding):
            redaction.lifted_at = timezone.now()
            chain.save_with_entry(redaction, action="withholding.lifted", by=by, why=reason)
            send_changed_signals(row_of(redaction.subject))
        withholding.refresh_from_db()
        return withholding


def linked_redactions(withholding: Withholding) -> list[Withholding]:
    """Return an active redaction and its copies on later versions and other agendas, except erased ones."""
    kind = withholding.subject.partition(":")[0]
    same = Withholding.objects.filter(
        subject__startswith=f"{kind}:",
        part=withholding.part,
        withheld_at=withholding.withheld_at,
        withheld_by=withholding.withheld_by_id,
        lifted_at__isnull=True,
    )
    erased = Erasure.objects.filter(subject__in=same.values("subject")).values("subject")
    return list(same.exclude(subject__in=erased).order_by("pk"))


def validate_lift(*, withholding: Withholding, by: Person, reason: str | None = None) -> list[str]:
    errors = validate_monitoring_officer(by)
    if withholding.lifted_at:
        errors.append(ErrorDetail("This is already public again.", code="already_restored"))
    if Erasure.objects.filter(subject=withholding.subject).exists():
        errors.append(ErrorDetail("This has been erased, so it cannot be restored.", code="already_erased"))
    if reason is not None and not reason.strip():
        errors.append(ErrorDetail("Enter the reason for making it public again.", code="reason_required"))
    return errors


def validate_monitoring_officer(by: Person) -> list[str]:
    if holds(by, post=Post.MONITORING_OFFICER, body=None, on=timezone.localdate()):
        return []
    return [ErrorDetail("Only the current monitoring officer or a deputy can do this.", code="not_monitoring_officer")]


def _anonymize_seats(person: Person, by: Person) -> None:
    """Anonymise the person in every seat, so that a name withheld at one board does not appear at another."""
    for seat in Membership.objects.filter(person=person).exclude(public_form=Membership.PublicForm.SEAT):
        seat.public_form = Membership.PublicForm.SEAT
        chain.save_with_entry(seat, action="membership.name_withheld", by=by)


def send_changed_signals(subject: models.Model) -> None:
    """Send `record_changed` for every decision that may repeat the row's text, so that search is updated at once."""
    named = subject_of(subject)
    belongs = related_subjects([named])[named]
    near = by_kind(belongs)
    repeats = (
        models.Q(pk__in=dependent_decisions(belongs))
        | models.Q(agenda_item__meeting__in=near.get("meeting", ()))
        | models.Q(submission__passage__edition__in=near.get("edition", ()))
        | models.Q(submission__passage__edition__document__in=near.get("document", ()))
        | models.Q(body__submissions__passage__edition__in=near.get("edition", ()))
    )
    if KINDS[str(subject._meta.model_name)].is_copied:  # any snapshot may show it in a live block
        repeats |= models.Q(pin__isnull=False)
    decisions = Decision.records.all() if isinstance(subject, Membership) else Decision.records.filter(repeats)
    for pk in sorted(set(decisions.values_list("pk", flat=True))):
        record_changed.send(sender=Decision, pk=pk)


def list_redactable_kinds() -> list[str]:
    """Return the names of the models that can be withheld."""
    return [name for name, kind in KINDS.items() if kind.is_redactable]


def row_of(subject: str) -> models.Model:
    """Return the row for a reference such as `decision:7`, or raise ActionError."""
    name, _, number = subject.partition(":")
    if name in list_redactable_kinds() and number.isdecimal():
        model = apps.get_model("governance", name)
        if row := model._base_manager.filter(pk=int(number)).first():
            return row
    raise ActionError(
        [
            ErrorDetail(
                f"There is no record “{subject}”. Copy the reference from its page or from the audit trail.",
                code="unknown_reference",
            )
        ]
    )


def list_column_choices(row: models.Model) -> list[tuple[str, str]]:
    """Return (name, label) for each non-empty column that can be withheld."""
    columns = PUBLIC_TEXT_COLUMNS.get(row._meta.model_name or "", ())
    filled = [column for column in columns if getattr(row, column)]
    return [(column, column_label(row, column)) for column in filled]


def column_label(row: models.Model, column: str) -> str:
    return _LABELS.get(column) or str(row._meta.get_field(column).verbose_name).capitalize()  # type: ignore[union-attr]

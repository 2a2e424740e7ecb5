"""Taking published words, files or a name from the public at once, with a ground; and giving them back. The
monitoring officer does this. What is withheld stays in the record, and its fingerprint in the chain."""

from collections.abc import Iterable

from django.db import models
from django.utils import timezone

from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.serializers import subject_of
from governance.models import AgendaItem, Appointment, Decision, Erasure, Membership, Paper, Person, Post, Withholding
from governance.models.redaction.columns import NAMES, WORDS
from governance.models.redaction.related_rows import belongings, by_kind, hanging_on
from governance.redaction.references import row_of
from governance.signals import record_changed
from signpost.errors import ErrorDetail


def withhold(
    *, subject: models.Model, ground: Withholding.Ground, by: Person, part: str = "", note: str = ""
) -> Withholding:
    """From now on the public reads a notice in the place of `part` of the row, or of all its words."""
    with chain.write_transaction():
        raise_if_errors(refusals(subject=subject, ground=ground, part=part, by=by))
        withholding = Withholding(
            subject=subject_of(subject),
            part=part,
            ground=ground,
            note=note,
            withheld_at=timezone.now(),
            withheld_by=by,
        )
        chain.save_with_entry(withholding, action="withholding.made", by=by)
        for each in _elsewhere(subject):
            carry(came_from=subject, onto=each, by=by)
            tell(each)
        if isinstance(subject, Membership):
            _show_the_seat_alone(subject.person, by)
        tell(subject)
        return withholding


def refusals(*, subject: models.Model, by: Person, ground: str | None = None, part: str | None = None) -> list[str]:
    """Why it is not withheld."""
    reasons = _lacks(by)
    kind = subject._meta.model_name or ""
    if kind not in WORDS and kind != NAMES:
        return [*reasons, ErrorDetail("That record is not public, so there is nothing to withhold.", code="not_public")]
    if part and part not in WORDS.get(kind, ()):
        known = ", ".join(WORDS.get(kind, ())) or "none"
        reasons.append(
            ErrorDetail(
                f"There is no field “{part}” to withhold. Leave it blank to withhold everything, or use "
                f"one of: {known}.",
                code="unknown_part",
            )
        )
    if ground is not None and ground not in Withholding.Ground.values:
        reasons.append(ErrorDetail("Enter the ground for withholding it.", code="ground_required"))
    if Withholding.objects.filter(subject=subject_of(subject), part=part or "", lifted_at__isnull=True).exists():
        reasons.append(ErrorDetail("This is already withheld.", code="already_withheld"))
    return reasons


def carry(*, came_from: models.Model, onto: models.Model, by: Person) -> None:
    """What is withheld of a row stays so in the row in which its words come before the public anew, such as the same item
    on another agenda. It is the same withholding, made at the same moment (`all_of`)."""
    for made in Withholding.objects.filter(subject=subject_of(came_from), lifted_at__isnull=True):
        part = made.part or "title"
        is_there = Withholding.objects.filter(subject=subject_of(onto), part=made.part, lifted_at__isnull=True).exists()
        if not is_there and getattr(came_from, part) and getattr(came_from, part) == getattr(onto, part):
            again = Withholding(
                subject=subject_of(onto),
                part=made.part,
                ground=made.ground,
                note=made.note,
                withheld_at=made.withheld_at,
                withheld_by=made.withheld_by,
            )
            chain.save_with_entry(again, action="withholding.made", by=by, why="It is withheld where it came from.")


def _elsewhere(subject: models.Model) -> Iterable[models.Model]:
    """The same item, or the papers of it, on other agendas."""
    match subject:
        case AgendaItem():
            return on_other_agendas(subject)
        case Paper():
            return Paper.objects.filter(agenda_item__in=on_other_agendas(subject.agenda_item))
    return ()


def on_other_agendas(item: AgendaItem) -> list[AgendaItem]:
    """From which it came and to which it went: its meeting was called off or broke off, or the body put it off. It may have had
    another title there."""
    found, unseen = {item.pk: item}, [item]
    while unseen:
        each = unseen.pop()
        of_meetings = models.Q(meeting__continued_as=each.meeting_id) | models.Q(meeting__continues=each.meeting_id)
        put_off = models.Q(led_to__agenda_item=each.pk) | models.Q(work_item__arose_from=each.pk)
        called = {each.title, *each.history.values_list("title", flat=True)}
        same = AgendaItem.objects.filter(of_meetings | put_off, meeting__body=each.meeting.body_id, title__in=called)
        new = {other.pk: other for other in same.exclude(pk__in=found).distinct()}
        found |= new
        unseen += new.values()
    return [each for each in found.values() if each.pk != item.pk]


def lift(*, withholding: Withholding, why: str, by: Person) -> Withholding:
    """The public reads it again, on every agenda to which it came. A name stays as the seat alone: the clerk sets how a
    member is shown."""
    with chain.write_transaction():
        withholding = Withholding.objects.select_for_update().get(pk=withholding.pk)
        raise_if_errors(refusals_to_lift(withholding=withholding, why=why, by=by))
        for each in all_of(withholding):
            each.lifted_at = timezone.now()
            chain.save_with_entry(each, action="withholding.lifted", by=by, why=why)
            tell(row_of(each.subject))
        withholding.refresh_from_db()
        return withholding


def all_of(withholding: Withholding) -> list[Withholding]:
    """A withholding that stands, as it is and as it was carried along from one agenda to the next."""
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


def refusals_to_lift(*, withholding: Withholding, by: Person, why: str | None = None) -> list[str]:
    """Why it stays withheld."""
    reasons = _lacks(by)
    if withholding.lifted_at:
        reasons.append(ErrorDetail("This is already public again.", code="already_restored"))
    if Erasure.objects.filter(subject=withholding.subject).exists():
        reasons.append(ErrorDetail("This has been erased, so it cannot be restored.", code="already_erased"))
    if why is not None and not why.strip():
        reasons.append(ErrorDetail("Enter the reason for making it public again.", code="reason_required"))
    return reasons


def _lacks(by: Person) -> list[str]:
    held = Appointment.objects.on(timezone.localdate()).filter(post=Post.MONITORING_OFFICER, person=by)
    return (
        []
        if held.exists()
        else [
            ErrorDetail("Only the current monitoring officer or a deputy can do this.", code="not_monitoring_officer")
        ]
    )


def _show_the_seat_alone(person: Person, by: Person) -> None:
    """In every seat: a name that is withheld at one board is not read at another."""
    for seat in Membership.objects.filter(person=person).exclude(public_form=Membership.PublicForm.SEAT):
        seat.public_form = Membership.PublicForm.SEAT
        chain.save_with_entry(seat, action="membership.name_withheld", by=by)


def tell(subject: models.Model) -> None:
    """What shows the words of a row elsewhere, such as search, must know at once that they are read otherwise: of every
    decision that may repeat them."""
    named = subject_of(subject)
    belongs = belongings([named])[named]
    near = by_kind(belongs)
    repeats = (
        models.Q(pk__in=hanging_on(belongs))
        | models.Q(agenda_item__meeting__in=near.get("meeting", ()))
        | models.Q(submission__passage__edition__in=near.get("edition", ()))
        | models.Q(submission__passage__edition__document__in=near.get("document", ()))
        | models.Q(body__submissions__passage__edition__in=near.get("edition", ()))
    )
    decisions = Decision.objects.all() if isinstance(subject, Membership) else Decision.objects.filter(repeats)
    for pk in sorted(set(decisions.values_list("pk", flat=True))):
        record_changed.send(sender=Decision, pk=pk)

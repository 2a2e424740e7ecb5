"""An edition is adopted when every body on its route has accepted the same text, and comes into
force on the day the route says; the edition before it ends in the same transaction."""

from datetime import date, datetime

from django.utils import timezone

from governance.documents import approval_status, review_dates, workflow
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor
from governance.ledger.serializers import subject_of
from governance.models import Decision, Edition, LedgerEntry, Passage
from governance.rules import approval_routes, effective_dates
from governance.signals import record_changed
from governance.states import EditionState
from signpost.errors import ErrorDetail


def adopt_edition(*, passage: Passage, by: Actor) -> Edition:
    """Ends a passage with the adoption of its edition. Comes into force at once if its day has come."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=passage.edition_id)
        raise_if_errors(refusals(passage=passage))
        edition.state = EditionState.ADOPTED
        edition.effective_on = effective_date(passage)
        chain.keep(edition, action="edition.adopted", by=by)
        passage.ended_at = timezone.now()
        chain.keep(passage, action="passage.ended", by=by)
        if not refusals_to_bring_into_force(edition=edition):
            edition = bring_into_force(edition=edition, by=by)
        else:
            workflow.follow(edition)
            record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def refusals(*, passage: Passage) -> list[str]:
    """Why the edition is not adopted: which body has not accepted this text."""
    edition = passage.edition
    reasons: list[str] = []
    if edition.state != EditionState.IN_GOVERNANCE:
        reasons.append(
            ErrorDetail(
                f"{edition} cannot be adopted because its status is “{edition.get_state_display()}”.",
                code="edition_not_awaiting_approval",
            )
        )
    accepted = approval_status.acceptances(passage)
    missing = [stage for stage in approval_routes.stages(passage) if stage.number not in accepted]
    reasons.extend(
        ErrorDetail(f"The {stage.body_name} has not approved this edition.", code="stage_not_approved")
        for stage in missing
    )
    if not accepted or (not missing and approval_status.accepted_text(passage, accepted) is None):
        reasons.append(
            ErrorDetail("The boards did not all approve the same version.", code="different_versions_approved")
        )
    return reasons


def effective_date(passage: Passage) -> date | None:
    """The day from which the edition is in force: as the route says after its last body decided, but not before
    each decision has effect. None while one of them may still be called in, or was."""
    decided = [each for each in approval_status.acceptances(passage).values() if each.decided_on]
    starts = [effective_dates.starts_on(each) for each in decided]
    if not decided or None in starts:
        return None
    by_route = approval_routes.effective_date(
        approval_routes.stages(passage), decided_on=max(effective_dates.first_day(each) for each in decided)
    )
    return max(by_route, *(day for day in starts if day))


def date_edition(*, edition: Edition, by: Actor) -> Edition:
    """Works out anew from when an adopted edition is in force, after a notice or a call-in, by its latest passage;
    brings it into force if that day has come."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        passage = edition.latest_passage
        if edition.state != EditionState.ADOPTED or passage is None:
            return edition
        day = effective_date(passage)
        if edition.effective_on == day:
            return edition
        edition.effective_on = day
        chain.keep(edition, action="edition.dated", by=by)
        if not refusals_to_bring_into_force(edition=edition):
            return bring_into_force(edition=edition, by=by)
        record_changed.send(sender=Edition, pk=edition.pk)
        return edition


def suspend_edition(*, edition: Edition, by: Actor) -> Edition:
    """What was called in within its time has no effect before that is answered, though the request was entered only when the
    edition was in force: it waits again, and the one whose place it took is in force as before."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        passage = edition.latest_passage
        if edition.state != EditionState.IN_FORCE or passage is None or effective_date(passage) is not None:
            return edition
        before = _replaced_by(edition)
        edition.state, edition.effective_on = EditionState.ADOPTED, None
        chain.keep(edition, action="edition.suspended", by=by)
        if before:
            before.state = EditionState.IN_FORCE
            chain.keep(before, action="edition.restored", by=by)
        for changed in filter(None, (edition, before)):
            _tell(changed)
        return edition


def _replaced_by(edition: Edition) -> Edition | None:
    """The one of the same document that was in force until this one came: entered as superseded just before, if there was
    any."""
    came = LedgerEntry.objects.filter(subject=subject_of(edition), action="edition.in_force").order_by("-seq").first()
    ended = LedgerEntry.objects.filter(seq=came.seq - 1, action="edition.superseded").first() if came else None
    if ended is None:
        return None
    of_document = Edition.objects.select_for_update().filter(document=edition.document_id)
    return of_document.filter(pk=ended.subject.partition(":")[2]).first()


def bring_into_force(*, edition: Edition, by: Actor) -> Edition:
    """From now on this is the edition in force; the one before it is superseded, and so is one that would only come after
    it by having waited longer. Is this such a one itself, or one that was entered long after its day, it is superseded and
    the newer stays in force."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        raise_if_errors(refusals_to_bring_into_force(edition=edition))
        before = (
            Edition.objects.select_for_update()
            .filter(document_id=edition.document_id, state=EditionState.IN_FORCE)
            .first()
        )
        if before and _is_overtaken(edition, newer=before):
            return _give_way(edition, newer=before, by=by)
        if before:
            before.state = EditionState.SUPERSEDED
            chain.keep(before, action="edition.superseded", by=by)
        edition.state = EditionState.IN_FORCE
        if edition.review_by is None:
            edition.review_by = review_dates.next_review(edition)
        chain.keep(edition, action="edition.in_force", by=by)
        for changed in filter(None, (before, edition)):
            _tell(changed)
        dated = Edition.objects.select_for_update().filter(
            document_id=edition.document_id, state=EditionState.ADOPTED, effective_on__isnull=False
        )
        for waiting in dated:
            if _is_overtaken(waiting, newer=edition):
                _give_way(waiting, newer=edition, by=by)
        return edition


def _is_overtaken(edition: Edition, *, newer: Edition) -> bool:
    """Whether the other was decided on later, and this one began before it, or only waited: for its notice, a call-in or the
    days of its route. A day to come that a body named is meant, whatever is in force until then."""
    decided, newer_decided = map(_decided, (edition, newer))
    if decided is None or newer_decided is None:
        return _began_before(edition, newer)
    if newer_decided <= decided:
        return False
    return _began_before(edition, newer) or not any(each.effective_on for each in _accepted(edition))


def _began_before(edition: Edition, newer: Edition) -> bool:
    return bool(edition.effective_on and newer.effective_on and edition.effective_on < newer.effective_on)


def _decided(edition: Edition) -> tuple[date, datetime] | None:
    """The day on which the last word on the edition was spoken, by a body or on a condition, however late that was entered;
    and when it was adopted here, for two of one day. None where no source says the day."""
    passage, accepted = edition.latest_passage, _accepted(edition)
    met = [each.discharge for decision in accepted for each in decision.conditions.all() if each.suspensive]
    days = [each.original.decided_on for each in (*accepted, *filter(None, met)) if each.original.decided_on]
    return (max(days), passage.ended_at) if days and passage and passage.ended_at else None


def _accepted(edition: Edition) -> list[Decision]:
    """What the bodies on its latest route decided that lets it come into force."""
    passage = edition.latest_passage
    return list(approval_status.acceptances(passage).values()) if passage else []


def _give_way(edition: Edition, *, newer: Edition, by: Actor) -> Edition:
    """The newer one is in force. This keeps its day if it was in force until then; else it never comes into force."""
    edition.state = EditionState.SUPERSEDED
    edition.effective_on = edition.effective_on if _began_before(edition, newer) else None
    chain.keep(edition, action="edition.superseded", by=by)
    _tell(edition)
    return edition


def _tell(edition: Edition) -> None:
    """Wagtail's workflow, and whoever else has to know, hear how the edition stands now."""
    workflow.follow(edition)
    record_changed.send(sender=Edition, pk=edition.pk)


def refusals_to_bring_into_force(*, edition: Edition) -> list[str]:
    """Why the edition is not in force yet."""
    # What a call-in restores is in force at once; nobody else brings back what was replaced.
    if edition.state != EditionState.ADOPTED:
        return [
            ErrorDetail(
                f"{edition} has not been adopted. Its status is “{edition.get_state_display()}”.",
                code="edition_not_adopted",
            )
        ]
    if edition.effective_on is None:
        return [
            ErrorDetail(f"{edition} has been adopted but is not yet in force.", code="no_effective_date"),
            *obstacles(edition),
        ]
    if edition.effective_on > timezone.localdate():
        return [
            ErrorDetail(
                f"{edition} has been adopted and comes into force on {edition.effective_on:%-d %B %Y}.",
                code="effective_date_in_future",
            )
        ]
    return []


def obstacles(edition: Edition) -> list[str]:
    """Why nobody knows yet from when an adopted edition is in force."""
    return [sentence for decision in _accepted(edition) for sentence in effective_dates.obstacles(decision)]


def bring_due_into_force(*, by: Actor) -> list[Edition]:
    """Every adopted edition whose day has come, the earliest first; without those that a newer one took the place of."""
    due = Edition.objects.filter(state=EditionState.ADOPTED, effective_on__lte=timezone.localdate())
    found = []
    for edition in due.order_by("effective_on", "pk"):
        edition.refresh_from_db()
        if edition.state == EditionState.ADOPTED:
            found.append(bring_into_force(edition=edition, by=by))
    return [edition for edition in found if edition.state == EditionState.IN_FORCE]

"""The officers who may check a correction. They need no post at the approving board, which may have no officers."""

from django.db.models import QuerySet
from django.utils import timezone
from wagtail.models import Revision

from governance.core import permissions
from governance.core.redaction.permissions import can_read_draft
from governance.models import Appointment, Judgement, Person, Pin, Post
from signpost.errors import ErrorDetail

_JUDGEMENT_EDITS = ("judgement.created", "judgement.changed")


def validate_checker(corrected: Pin, by: Person) -> list[str]:
    if _has_edited(corrected, by):
        return [ErrorDetail("You worked on this correction, so another officer must check it.", code="own_correction")]
    is_officer = _get_appointments().filter(person=by).exists()
    if not is_officer or permissions.get_access_error(by):
        message = "Only a clerk, lead officer, scrutiny officer or monitoring officer can check a correction."
        return [ErrorDetail(message, code="not_governance_officer")]
    if not can_read_draft(corrected.edition, by.user):
        return [ErrorDetail("You do not have access to this text.", code="text_not_readable")]
    return []


def list_checkers(corrected: Pin) -> list[Person]:
    """Return the officers to ask: the responsible board's clerks, or else any clerk, or else any other officer."""
    everyone = _get_appointments()
    clerks = everyone.filter(post=Post.CLERK)
    own_clerks = clerks.filter(body=corrected.edition.document.overseen_by_id)
    for appointments in (own_clerks, clerks, everyone):
        people = Person.objects.filter(appointments__in=appointments).select_related("user").distinct()
        if checkers := [person for person in people if not validate_checker(corrected, person)]:
            return checkers
    return []


def _get_appointments() -> QuerySet[Appointment]:
    return Appointment.objects.on(timezone.localdate()).filter(post__in=permissions.CHECKING_POSTS)


def _has_edited(corrected: Pin, person: Person) -> bool:
    """Return whether the person sent the correction or wrote any of it. Writing the approved text does not count."""
    if corrected.pinned_by_id == person.pk:
        return True
    if corrected.amends is None:
        return False
    period = (corrected.amends.pinned_at, corrected.pinned_at)
    judged = Judgement.history.filter(edition=corrected.edition_id, history_change_reason__in=_JUDGEMENT_EDITS)
    if judged.filter(history_user_id=person.user_id, history_date__range=period).exists():
        return True
    if not corrected.authors.contains(person):
        return False
    revisions = Revision.page_revisions.filter(object_id=str(corrected.edition.page_id), user=person.user_id)
    return bool(revisions.filter(created_at__range=period).exists())

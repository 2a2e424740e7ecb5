"""The officers who may add and check a document that is already in force."""

from django.db.models import QuerySet
from django.utils import timezone

from governance.core import permissions
from governance.core.redaction.permissions import can_open_files
from governance.models import Appointment, Body, Person, Post, PriorApproval
from signpost.errors import ErrorDetail


def get_led_bodies(by: Person | None) -> QuerySet[Body]:
    posts = Appointment.objects.on(timezone.localdate()).filter(person=by, post=Post.LEAD_OFFICER)
    return Body.objects.filter(pk__in=posts.values("body"))


def validate_any_lead(*, by: Person) -> list[str]:
    if get_led_bodies(by).exists():
        return []
    return [ErrorDetail("Only a lead officer can add a document that is already in force.", code="not_lead_officer")]


def validate_checker(approval: PriorApproval, by: Person) -> list[str]:
    if by.pk in (approval.sent_by_id, approval.file.kept_by_id):
        return [ErrorDetail("You added this document, so another officer must check it.", code="own_entry")]
    is_officer = _get_holders(*permissions.CHECKING_POSTS).contains(by)
    if is_officer and not permissions.get_access_error(by) and can_open_files(approval, by.user):
        return []
    message = f"Only an officer of the {approval.document.overseen_by}, or the monitoring officer, can check this."
    return [ErrorDetail(message, code="not_governance_officer")]


def list_checkers(approval: PriorApproval) -> list[Person]:
    """Return the officers to ask: the clerks who may check it, or else anyone who may."""
    for people in (_get_holders(Post.CLERK), _get_holders(*permissions.CHECKING_POSTS)):
        if checkers := [person for person in people if not validate_checker(approval, person)]:
            return checkers
    return []


def _get_holders(*posts: Post) -> QuerySet[Person]:
    appointments = Appointment.objects.on(timezone.localdate()).filter(post__in=posts)
    return Person.objects.filter(pk__in=appointments.values("person")).select_related("user")

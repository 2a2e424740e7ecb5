"""Find the chair or officer who signs off a condition, and check whether they can do it without the clerk."""

from django.urls import reverse
from django.utils import timezone

from governance.core import permissions
from governance.core.ledger.serializers import subject_of
from governance.core.redaction.permissions import redactor_for
from governance.models import Condition, Override, Person, Post
from governance.rules import separation_of_duties
from signpost.errors import ErrorDetail


def get_url(condition: Condition) -> str:
    return reverse("governance_admin:act", args=["condition", condition.pk, "review"])


def list_delegates(condition: Condition) -> list[Person]:
    """Return the named officer, or the chair, or failing that the vice-chair. Leave out anyone with a conflict."""
    if condition.discharging == Condition.Discharging.OFFICER and condition.discharger:
        return [] if _validate_independent(condition.discharger, condition) else [condition.discharger]
    if condition.discharging == Condition.Discharging.CHAIR:
        for post in (Post.CHAIR, Post.VICE_CHAIR):
            holders = permissions.holders(post=post, body=condition.decision.body, on=timezone.localdate())
            if people := [person for person in holders if not _validate_independent(person, condition)]:
                return people
    return []


def needs_clerk(condition: Condition) -> bool:
    """Return whether nobody can accept the changes for themselves, so that the clerk must arrange it."""
    return all(validate_can_act(person, condition) for person in list_delegates(condition))


def validate_can_act(person: Person, condition: Condition) -> list[str]:
    if condition.is_external:
        message = "Another team keeps this board’s record, so the clerk enters the answer."
        return [ErrorDetail(message, code="signed_off_elsewhere")]
    return _validate_independent(person, condition) or _validate_can_read(person, condition)


def _validate_independent(person: Person, condition: Condition) -> list[str]:
    duty = Override.Duty.DISCHARGE
    errors = separation_of_duties.validate_not_owner(person, condition=condition, verb="say")
    errors += separation_of_duties.validate_not_author(person, duty=duty, pin=condition.sent_version, item=None)
    errors += separation_of_duties.validate_no_interest(person, duty=duty, item=condition.decision.agenda_item)
    if not errors and condition.sent_version and condition.sent_version.pinned_by_id == person.pk:
        errors.append(ErrorDetail("You sent these changes, so someone else must accept them.", code="author_conflict"))
    return errors


def _validate_can_read(person: Person, condition: Condition) -> list[str]:
    if error := permissions.get_access_error(person):
        return [error]
    redactor = redactor_for(person.user)
    if any(redactor.keeps_back(subject_of(row)) for row in (condition, condition.sent_version) if row):
        message = "You cannot read all of this text here. Ask the clerk for the changes."
        return [ErrorDetail(message, code="text_not_readable")]
    return []

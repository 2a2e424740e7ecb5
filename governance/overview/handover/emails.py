"""Tell a successor what they have taken on."""

from collections.abc import Sequence

from django.urls import reverse

from governance.bodies import access
from governance.core.emails import absolute_url
from governance.models import Appointment, Membership, Person
from governance.overview.handover.selectors import Responsibility, describe_held
from signpost.mail import send_notification


def notify_successor(
    successor: Person,
    *,
    leaver: Person,
    held: Sequence[Appointment | Membership],
    work: Sequence[Responsibility],
    by: Person,
) -> None:
    """Send one email. Actions are counted instead of quoted, because they may be exempt or unpublished."""
    if successor == by or not successor.contact_email:
        return
    lines = [f"- {describe_held(row)}" for row in held]
    lines += [f"- {responsibility.label}: {len(responsibility.rows)}" for responsibility in work]
    paragraphs = [f"{by} has recorded that you are taking these over from {leaver}:", "\n".join(lines)]
    for problem in access.list_problems(held):
        if problem.code == "role_missing":
            paragraphs.append(f"An administrator must still give you the {problem.role} role.")
        else:
            paragraphs.append(f"An administrator must still give you an active account with the {problem.role} role.")
    if successor.user and successor.user.has_perm("wagtailadmin.access_admin"):
        paragraphs.append(f"Your tasks will appear on your home page:\n{absolute_url(reverse('wagtailadmin_home'))}")
    paragraphs.append(f"If this is a mistake, tell {by}.\n")
    send_notification(successor.contact_email, f"You are taking over from {leaver}", "\n\n".join(paragraphs))

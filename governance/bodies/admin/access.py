"""Tell the clerk and the administrators when a new post holder is locked out."""

from collections.abc import Iterable, Sequence

from django.conf import settings
from django.contrib.auth import get_user_model
from django.db.models import Q
from django.http import HttpRequest
from django.urls import reverse
from wagtail.admin import messages

from governance.bodies import access
from governance.bodies.access import AccessProblem
from governance.core.emails import absolute_url
from governance.models import Appointment, Membership
from signpost.mail import send_notification


def report_access_problems(request: HttpRequest, rows: Iterable[Appointment | Membership]) -> None:
    """Show one warning and send one email for these new posts and seats, if any holder cannot act."""
    problems = access.list_problems(rows)
    if not problems:
        return
    sentences = [str(problem) for problem in problems]
    if not request.user.has_perm("cms.change_user"):
        if _notify_administrators(problems, appointed_by=str(request.user)):
            sentences.append("We have emailed the administrator.")
        else:
            sentences.append("Tell your administrator, because we could not email them.")
    messages.warning(request, " ".join(sentences))


def _notify_administrators(problems: Sequence[AccessProblem], *, appointed_by: str) -> bool:
    """Email the administrators, or the superusers if there are none. Return whether anyone is emailed."""
    users = get_user_model().objects.filter(is_active=True)
    manages_accounts = Q(groups__permissions__codename="change_user")
    administrators = users.filter(manages_accounts).distinct() or users.filter(is_superuser=True)
    if not administrators or not settings.CAN_SEND_EMAIL:
        return False
    names = ", ".join(dict.fromkeys(problem.person.name for problem in problems))
    steps = "\n\n".join(_describe_fix(problem, appointed_by) for problem in problems)
    message = f"{appointed_by} has appointed someone who cannot yet do the job in Signpost.\n\n{steps}\n"
    for administrator in administrators:
        send_notification(administrator.email, f"Signpost access needed for {names}", message)
    return True


def _describe_fix(problem: AccessProblem, appointed_by: str) -> str:
    person = problem.person
    if person.user is None:
        url = absolute_url(reverse("wagtailusers_users:post_holders"))
        return (
            f"{person} ({person.contact_email or 'no email address given'}) needs an account with the {problem.role} "
            f"role. Invite them if they have none, then ask {appointed_by} to link it under “People”:\n{url}"
        )
    url = absolute_url(reverse("wagtailusers_users:edit", args=[person.user_id]))
    return f"{person} ({person.user.email}) needs an active account with the {problem.role} role:\n{url}"

"""Email notifications to officers about drafts and decisions.

They are sent after the transaction commits. Each names its document and the outcome, unless that is exempt or redacted.
"""

from collections.abc import Iterable

from django.conf import settings
from django.db.models import Model
from django.urls import reverse
from django.utils import timezone
from django.utils.text import Truncator, capfirst

from governance.core import permissions
from governance.core.ledger import visibility
from governance.core.ledger.serializers import subject_of
from governance.models import OPEN_STATES, Decision, Edition, Paper, Person, Post, Submission
from governance.models.hiding.reader import Redactor, unredacted
from governance.states import GRANTING, ConditionState, EditionState
from signpost.dates import format_date
from signpost.mail import send_notification

_SIGN_IN = "This is about a document that you lead. Its details are not sent by email. Sign in to read it and see what happens next:"
_MAKE_CHANGES = "The text must change before it can go forward. Make the changes and send them for checking:"


@unredacted()
def get_safe_name(row: Model, *, length: int = 120, column: str = "") -> str:
    """Return the row's `column`, `title` or `text` on one line. Return "" if it is exempt, redacted or erased.

    With no name, an email must also leave out the outcome. The result does not depend on who is signed in.
    """
    redactor = Redactor()
    subject = subject_of(row)
    if subject in redactor.hidden.parts or subject in redactor.hidden.erased or visibility.has_private_source(row):
        return ""
    if not column:
        column = "title" if hasattr(row, "title") else "text"
    stored = type(row)._base_manager.get(pk=row.pk)
    name = getattr(stored, column)
    if getattr(redactor.redact(stored), column) != name:
        return ""
    return Truncator(" ".join(name.split())).chars(length)


def quote_name(row: Model, fallback: str) -> str:
    """Return the row's safe name in quotation marks, or `fallback`, such as "a draft"."""
    name = get_safe_name(row)
    return f"“{name}”" if name else fallback


def notify_submitted(submission: Submission) -> None:
    """Email whoever gets a draft to the body that it has reached."""
    edition = submission.passage.edition
    name = quote_name(edition, "A draft")
    if submission.body.is_recorded_elsewhere:
        subject = f"{name} is ready to send to the {submission.body}"
        _notify_leads(edition, subject, f"{subject}. Enter the date of its meeting, and download the papers:")
        return
    clerks = permissions.holders(post=Post.CLERK, body=submission.body, on=timezone.localdate())
    url = absolute_url(reverse("governance_admin:edition", args=[edition.pk]))
    message = f"{name} is waiting for a meeting of the {submission.body}. As its clerk, read the draft and add it to an agenda:\n\n{url}"
    notify(clerks, f"{name} has been submitted to the {submission.body}", message)


def notify_removed_from_agenda(submission: Submission) -> None:
    """Email the edition's lead officers."""
    edition = submission.passage.edition
    subject = f"{quote_name(edition, 'A draft')} was removed from an agenda of the {submission.body}"
    message = f"{subject}. It can be added to another agenda, or you can return it to draft. See why it was removed:"
    _notify_leads(edition, subject, message)


def notify_decision_confirmed(decision: Decision, *, state_before: str = "") -> None:
    """Tell the lead officers what was decided about their edition, where that leaves it and what to do next."""
    edition = _find_edition(decision)
    if edition is None:
        return
    name = get_safe_name(decision) and get_safe_name(edition)
    if not name:
        subject = f"A decision of the {decision.body_name} {_describe_recording(decision)}"
        _notify_leads(edition, subject, f"{subject}. {_SIGN_IN}")
        return
    subject, intro = _describe_decision(decision, name)
    paragraphs = [intro, _quote_reasons(decision)]
    if state_before and state_before != edition.state:
        if edition.state == EditionState.IN_FORCE:
            subject = f"Now in force. {subject}"
        elif state_before == EditionState.IN_FORCE:
            paragraphs.append("The document is no longer in force.")
    resolution = _get_resolution(decision)
    paragraphs.append(_list_open_conditions(resolution))
    path = ""
    if _needs_changes(resolution):
        paragraphs.append(_MAKE_CHANGES)
        path = reverse("governance_admin:decision-changes", args=[resolution.pk])
    else:
        paragraphs.append(_describe_status(edition, f"“{name}”"))
    _notify_leads(edition, subject, "\n\n".join(filter(None, paragraphs)), path=path)


def notify_in_force(edition: Edition) -> None:
    """Email the lead officers. If a decision caused this, its own email repeats this one and so replaces it."""
    if name := quote_name(edition, ""):
        _notify_leads(edition, f"{name} is now in force", _describe_status(edition, name))
    else:
        _notify_leads(edition, "A document’s status has changed", _SIGN_IN)


def get_edition_state(decision: Decision) -> str:
    """Return the stored state of the edition that a decision affects, or "" if there is none."""
    edition = _find_edition(decision)
    return edition.state if edition else ""


def _find_edition(decision: Decision) -> Edition | None:
    submission_id = _get_resolution(decision).original.submission_id
    if submission_id is None:
        return None
    return Edition.objects.get(passages__submissions=submission_id)


def _get_resolution(decision: Decision) -> Decision:
    """Return the decision that set the condition which this one signs off, or else this one."""
    original = decision.original
    if original.kind == Decision.Kind.DISCHARGE and original.concerns:
        return original.concerns
    return decision


def _describe_recording(decision: Decision) -> str:
    if decision.kind == Decision.Kind.CORRECTION:
        return "has been corrected"
    return "has been recorded" if decision.is_external else "is confirmed"


def _describe_decision(decision: Decision, name: str) -> tuple[str, str]:
    """Return the email's subject and first paragraph."""
    body = decision.body_name
    if decision.kind == Decision.Kind.DISCHARGE:
        finding = "met" if decision.outcome in GRANTING else "not met"
        return f"Condition {finding}: {name} ({body})", f"A condition that the {body} set on “{name}” is {finding}."
    intro = f"The decision of the {body} on “{name}” {_describe_recording(decision)}."
    intro += f" The outcome is: {decision.resolved}."
    if decision.kind != Decision.Kind.CORRECTION:
        return f"{capfirst(decision.resolved)}: {name} ({body})", intro
    earlier = decision.concerns
    if earlier and earlier.outcome != decision.outcome and get_safe_name(earlier):
        intro += f" It was recorded as: {earlier.resolved}."
    return f"The decision on “{name}” has been corrected ({body})", intro


def _quote_reasons(decision: Decision) -> str:
    """Return why the text was not accepted, which the lead officer needs in order to act."""
    if decision.outcome in GRANTING:
        return ""
    reasons = get_safe_name(decision, column="reasons", length=2000)
    if not reasons:
        return ""
    label = f"The {decision.signer}’s comment" if decision.signer else "Reasons"
    return f"{label}: {reasons}"


def _list_open_conditions(decision: Decision) -> str:
    lines = []
    for condition in decision.conditions.filter(state=ConditionState.OPEN):
        label = f"Condition {condition.number}"
        if condition.due_on:
            label += f", due by {format_date(condition.due_on)}"
        text = get_safe_name(condition, length=500) or "sign in to read it."
        lines.append(f"- {label}: {text}")
    return "\n".join(["Still to be met:", *lines]) if lines else ""


def _describe_status(edition: Edition, name: str) -> str:
    """Say where the edition stands, and introduce the link to its page, which gives the next step."""
    if submission := Submission.objects.filter(passage__edition=edition, state__in=OPEN_STATES).first():
        status = f"is waiting for a decision of the {submission.body}"
    elif edition.state == EditionState.DRAFTING:
        status = "is a draft again"
    elif edition.state == EditionState.IN_FORCE and edition.effective_on:
        status = f"is in force from {format_date(edition.effective_on)}"
    elif edition.state == EditionState.ADOPTED and edition.effective_on:
        status = f"has every approval, and will come into force on {format_date(edition.effective_on)}"
    else:
        status = f"has the status “{edition.get_state_display()}”"
    return f"{name} {status}. See what happens next:"


def _needs_changes(decision: Decision) -> bool:
    to_change = decision.conditions.filter(changes_text=True, state=ConditionState.OPEN, sent_version=None)
    return to_change.filter(decision__submission__isnull=False, decision__submission__passage__ended_at=None).exists()


def notify_paper_taken_down(paper: Paper, copies: list[str]) -> None:
    """Email the monitoring officer. The title and the reason are left out, because they may name someone."""
    url = absolute_url(reverse("governance_admin:record", args=["paper", paper.pk]))
    message = f"The clerk has taken down paper {paper.number} of this meeting: {paper.meeting}.\n\n"
    if copies:
        places = "\n".join(f"- {copy}" for copy in copies)
        message += f"The identical file is also withheld in these places:\n\n{places}\n\n"
    message += (
        "Anyone who has already downloaded the paper or its agenda pack still has their copy.\n\n"
        f"Read the paper and the clerk’s reason. You can restore it from the same page:\n\n{url}"
    )
    notify(permissions.monitoring_officers(), f"Paper taken down: {paper.meeting}", message)


def _notify_leads(edition: Edition, subject: str, message: str, *, path: str = "") -> None:
    leads = permissions.holders(post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    url = absolute_url(path or reverse("governance_admin:edition", args=[edition.pk]))
    notify(leads, subject, f"{message}\n\n{url}")


def get_account_email(person: Person) -> str:
    """Return the address to which `notify` writes, or "" if the person has no active account."""
    if person.user and person.user.is_active:
        return str(person.user.email)
    return ""


def notify(people: Iterable[Person], subject: str, message: str) -> None:
    """Send a separate email to each person who has an active account with an email address."""
    for person in people:
        if address := get_account_email(person):
            send_notification(address, subject, f"{message}\n")


def absolute_url(path: str) -> str:
    return f"{settings.WAGTAILADMIN_BASE_URL}{path}"

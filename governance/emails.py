"""Mail about the record that Wagtail's own workflow does not send: papers are out, a decision waits for the chair's word,
it has that word. Sent once the change is committed. A message says that something is there and where; what was decided,
and about whom, is read here, behind the sign-in."""

from collections.abc import Iterable

from django.conf import settings
from django.urls import reverse
from django.utils import timezone

from governance import permissions
from governance.models import Decision, Edition, Meeting, Person, Post, Submission, Terms
from governance.rules import effective_dates, separation_of_duties, terms_of_reference
from signpost.mail import send_notification


def papers_are_out(meeting: Meeting) -> None:
    """To the members of the body on the day, as far as they have an account here."""
    message = f"Read the agenda and papers:\n\n{address(_public(meeting))}"
    tell(_members(meeting), f"Agenda published: {meeting}", message)


def waits_for_its_confirmation(decision: Decision) -> None:
    """To the chair, and to whoever decided it between meetings, unless they had to see to the condition that it finds met.
    Where a link or the signed sheet is the rule, the clerk sends that."""
    if (
        terms_of_reference.confirmation_method(decision.body, effective_dates.day_of(decision))
        != Terms.Confirming.CHAIR
    ):
        return
    chairs = permissions.holders(post=Post.CHAIR, body=decision.body, on=timezone.localdate())
    could = {*chairs, *([decision.decided_by] if decision.decided_by else [])}
    asked = {person for person in could if not separation_of_duties.validate_discharge_confirmer(person, decision)}
    asks = "The clerk has recorded a decision. Please check that the record is accurate and confirm it:"
    tell(asked, f"Please confirm a decision of the {decision.body_name}", f"{asks}\n\n{address(_where(decision))}")


def is_elsewhere(meeting: Meeting) -> None:
    """To whoever was told of its papers: the meeting has another place."""
    if meeting.papers_published_at is None:
        return
    message = f"The venue for this meeting has changed. New venue: {meeting.place or 'to be confirmed'}.\n\n{address(_public(meeting))}"
    tell(_members(meeting), f"Change of venue: {meeting}", message)


def is_called_off(meeting: Meeting) -> None:
    """To whoever was told of its papers: the meeting does not take place then."""
    if meeting.papers_published_at is None:
        return
    state = meeting.get_state_display().lower()
    message = f"This meeting is {state}. View the meeting details:\n\n{address(_public(meeting))}"
    tell(_members(meeting), f"{meeting.get_state_display()}: {meeting}", message)


def is_taken_off(submission: Submission) -> None:
    """To the lead officer of what was on an agenda and comes off it."""
    said = "The edition can be added to another agenda, or you can return it to draft. See why it was removed:"
    _tell_leads(submission.passage.edition, f"Edition removed from an agenda of the {submission.body}", said)


def is_confirmed(decision: Decision) -> None:
    """To the lead officer of the document it was about."""
    if decision.submission is None:
        return
    edition = decision.submission.passage.edition
    _tell_leads(edition, f"A decision of the {decision.body_name} is confirmed", "See the next step:")


def _tell_leads(edition: Edition, subject: str, said: str) -> None:
    leads = permissions.holders(post=Post.LEAD_OFFICER, body=edition.document.overseen_by, on=timezone.localdate())
    tell(leads, subject, f"{said}\n\n{address(reverse('governance_admin:edition', args=[edition.pk]))}")


def tell(people: Iterable[Person], subject: str, message: str) -> None:
    """One message each, once the change is committed, to those whose address is that of an account here."""
    for person in people:
        if person.user and person.user.is_active and person.user.email:
            send_notification(person.user.email, subject, f"{message}\n")


def _members(meeting: Meeting) -> Iterable[Person]:
    seats = meeting.body.memberships.filter(pk__in=_in_force(meeting))
    return Person.objects.filter(memberships__in=seats).distinct()


def _public(meeting: Meeting) -> str:
    return reverse("governance:meeting", args=[meeting.pk])


def _where(decision: Decision) -> str:
    """Where the chair confirms it: its item, open on the page of its meeting, or the decision itself."""
    if decision.agenda_item is None:
        return reverse("governance_decisions_modeladmin_inspect", args=[decision.pk])
    item = decision.agenda_item
    return f"{reverse('governance_admin:meeting', args=[item.meeting_id])}?item={item.pk}#item-{item.pk}"


def _in_force(meeting: Meeting) -> list[int]:
    return [
        each.pk for each in meeting.body.memberships.model.objects.on(timezone.localdate()).filter(body=meeting.body)
    ]


def address(path: str) -> str:
    """What a message leads to."""
    return f"{settings.WAGTAILADMIN_BASE_URL}{path}"

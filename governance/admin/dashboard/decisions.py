"""Tasks about decisions, from the forward plan to sign-off and call-in."""

from collections.abc import Iterator
from datetime import date

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone

from governance.admin.dashboard.tasks import Task, TaskSource
from governance.decisions import selectors as decision_selectors
from governance.decisions.actions import confirm, duty_overrides, publish
from governance.forward_plan import actions as forward_plan_actions
from governance.models import (
    Body,
    Decision,
    Person,
    PlannedDecision,
)
from governance.rules import effective_dates
from governance.states import CallInState

# The button label of a sign-off, which links straight to the confirmation screen.
CONFIRM = "Confirm"


def forward_plan_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find forward plan entries that need a notice, or whose decision date has passed."""
    planned = PlannedDecision.objects.filter(body__in=bodies, state=PlannedDecision.State.PLANNED)

    def build() -> Iterator[Task]:
        for entry in planned.select_related("body"):
            if entry.last_day < on:
                sentence = f"Record the decision, or reschedule or withdraw the forward plan entry: {entry.title} ({entry.body})"
                yield Task(entry.last_day, sentence, "Open", entry.body)
            elif entry.noticed_at is None:
                sentence = f"Give notice in the forward plan: {entry.title} ({entry.body})"
                yield Task(forward_plan_actions.notice_due(entry), sentence, "Give notice", entry.body)
            elif (due_on := forward_plan_actions.second_notice_due(entry)) and on <= due_on:
                sentence = (
                    "Publish the second notice of the private meeting, with any representations received and the "
                    f"response to them: {entry.title} ({entry.body})"
                )
                yield Task(due_on, sentence, "Open", entry.body)

    return TaskSource(planned, build)


def override_tasks(person: Person) -> TaskSource:
    """Find override requests that need a second officer's approval."""

    def build() -> Iterator[Task]:
        for proposal in duty_overrides.proposals_awaiting(person):
            item = proposal.agenda_item
            sentence = f"Review a separation-of-duties override request: {item.title}, {item.meeting}"
            yield Task(timezone.localdate(proposal.expires_at), sentence, "Review", item)

    return TaskSource(duty_overrides.proposals_from_others(person), build)


def sign_off_tasks(bodies: list[Body], person: Person) -> TaskSource:
    """Find decisions that `person` can confirm, as chair or as the person who decided between meetings."""
    decisions = Decision.objects.unconfirmed().filter(Q(body__in=bodies) | Q(decided_by=person))

    def build() -> Iterator[Task]:
        for decision in decisions.select_related("body", "agenda_item__meeting", "pin"):
            if not confirm.validate_confirmation(decision=decision, by=person):
                noun = "corrected decision" if decision.kind == Decision.Kind.CORRECTION else "decision"
                sentence = f"Confirm the {noun} on {decision.title}: {decision.resolved}"
                yield Task(timezone.localdate(decision.recorded_at), sentence, CONFIRM, decision)

    return TaskSource(decisions, build)


def sign_off_link_tasks(bodies: list[Body], clerk: Person, on: date) -> TaskSource:
    """Find recent decisions that need a sign-off link. Older ones appear as overdue sign-offs instead."""
    fresh = Decision.objects.unconfirmed().filter(
        body__in=bodies, recorded_at__date__gte=on - decision_selectors.CONFIRM_WITHIN, confirmation_links=None
    )

    def build() -> Iterator[Task]:
        for decision in fresh.select_related("body", "agenda_item"):
            if not confirm.validate_send_link(decision=decision, by=clerk):
                sentence = f"Send a sign-off link to the chair of the {decision.body_name}: {decision.title}"
                yield Task(timezone.localdate(decision.recorded_at), sentence, "Send", decision)

    return TaskSource(fresh, build)


def overdue_sign_off_tasks(bodies: list[Body], on: date) -> TaskSource:
    """Find decisions that were not confirmed in time, so that the clerk can remind the chair or send a link."""
    overdue = decision_selectors.confirmations_overdue(on=on).filter(body__in=bodies)

    def build() -> Iterator[Task]:
        for decision in overdue:
            sentence = f"Sign-off is overdue for the decision of the {decision.body} on {decision.title}"
            last_day = timezone.localdate(decision.recorded_at) + decision_selectors.CONFIRM_WITHIN
            yield Task(last_day, sentence, "Follow up", decision)

    return TaskSource(overdue, build)


def publication_tasks(bodies: list[Body], clerk: Person) -> TaskSource:
    """Find unpublished decisions that are subject to call-in. Publication starts the call-in period."""

    def build() -> Iterator[Task]:
        for decision in effective_dates.unpublished_decisions(bodies):
            if decision.is_external:
                sentence = f"Enter when the {decision.body_name} published its decision, for call-in: {decision.title}"
                url = reverse("governance_admin:act", args=["decision", decision.pk, "publish"])
                yield Task(effective_dates.day_of(decision), sentence, "Enter date", decision, url)
            elif not publish.validate_publication(decision=decision, by=clerk):
                sentence = (
                    f"Publish the decision of the {decision.body_name} to start the call-in period: {decision.title}"
                )
                yield Task(effective_dates.day_of(decision), sentence, "Publish", decision)

    return TaskSource(effective_dates.publication_candidates(bodies), build)


def rescission_tasks(bodies: list[Body]) -> TaskSource:
    """Find unconfirmed rescissions whose target decision has since been corrected."""
    rescissions = Decision.objects.rescinding_what_was_corrected().filter(body__in=bodies)

    def build() -> Iterator[Task]:
        for decision in rescissions:
            sentence = f"Re-record the rescission against the corrected decision: {decision.title}"
            yield Task(timezone.localdate(decision.recorded_at), sentence, "Record", decision)

    return TaskSource(rescissions, build)


def call_in_tasks(bodies: list[Body]) -> TaskSource:
    """Find call-ins that await a validity ruling or an outcome."""
    call_ins = decision_selectors.call_ins_open().filter(decision__body__in=bodies)

    def build() -> Iterator[Task]:
        for call_in in call_ins:
            instruction = (
                "Decide whether this call-in is valid"
                if call_in.state == CallInState.RECEIVED
                else "Record the outcome of this call-in"
            )
            day = timezone.localdate(call_in.received_at)
            yield Task(day, f"{instruction}: {call_in.decision.title}, {call_in.decision.body}", "Open", call_in)

    return TaskSource(call_ins, build)


def reconsideration_tasks(bodies: list[Body]) -> TaskSource:
    """Find called-in decisions that were referred back and concern no edition. Nothing reschedules them
    automatically.
    """
    referred = effective_dates.awaiting_reconsideration(None).filter(body__in=bodies).select_related("body")

    def build() -> Iterator[Task]:
        for decision in referred:
            body = decision.body
            day = max(timezone.localdate(each.received_at) for each in decision.call_ins.all())
            yield Task(
                day, f"Arrange for this called-in decision to be reconsidered: {decision.title}, {body}", "Record", body
            )

    return TaskSource(referred, build)

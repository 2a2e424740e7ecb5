"""The clerk records what a body resolved at its meeting; `decisions.actions.delegated` what was decided for it between meetings, and
`decisions.actions.confirm` says that it is right. Who wrote the text and who records what was decided on it are two persons."""

from dataclasses import replace

from django.utils import timezone

from governance import permissions
from governance.decisions import shortfalls
from governance.decisions.actions import base as decision_base
from governance.documents import approval_status
from governance.documents.actions import snapshots
from governance.exceptions import refuse_for
from governance.ledger import chain
from governance.lib.dates import when
from governance.models import (
    CLOSED,
    OPEN_STATES,
    AgendaItem,
    Condition,
    Decision,
    Override,
    Person,
    Pin,
    Post,
    RouteStage,
    Submission,
)
from governance.rules import (
    agenda,
    approval_routes,
    attendance,
    exempt_information,
    quorum,
    separation_of_duties,
    voting,
)
from governance.rules.resolutions import cannot, refusals_without_quorum
from governance.rules.types import Resolution
from governance.states import (
    GRANTING,
    ON_AN_AGENDA,
    OUTCOMES_WITHOUT_QUORUM,
    ConditionState,
    MeetingState,
    SubmissionState,
)
from signpost.dates import format_date


def record_decision(
    *,
    agenda_item: AgendaItem,
    resolution: Resolution,
    by: Person,
    submission: Submission | None = None,
    replaces: Decision | None = None,
) -> Decision:
    """What a body resolved on one agenda item, with the quorum as computed for that item. Until it
    is confirmed, its recorder may record it again with `replaces`; both stay."""
    with chain.writing():
        item = AgendaItem.objects.select_for_update().get(pk=agenda_item.pk)
        refuse_for(refusals(agenda_item=item, by=by, resolution=resolution, submission=submission, replaces=replaces))
        corrected = resolution.concerns if resolution.kind == Decision.Kind.CORRECTION else None
        submission = corrected.submission if corrected else item.submission
        text = decision_base.text_of(item.submission, resolution)
        decision = Decision(
            body=item.meeting.body,
            agenda_item=item,
            submission=submission,
            pin=text or (corrected.pin if corrected else None),
            title=corrected.title if corrected else item.title,
            # Of a correction too: the body that puts its minutes right must be able to (`quorum_of_outcome`: the first).
            quorum=quorum.for_item(item).as_json(),
            counted=[each.pk for each in attendance.entitled(item)],
            shortfalls=shortfalls.find_for_item(item),
            replaces=replaces,
        )
        if exempt_information.is_private(item):
            resolution = replace(resolution, public_title=exempt_information.title(item))
        decision_base.enter_decision(decision=decision, resolution=resolution, by=by)
        if item.submission and item.submission.state in OPEN_STATES:
            decision_base.mark_decided(submission=item.submission, by=by)
        return decision


def refusals(
    *,
    agenda_item: AgendaItem,
    by: Person,
    resolution: Resolution | None = None,
    submission: Submission | None = None,
    replaces: Decision | None = None,
) -> list[str]:
    """Why `by` may not record this decision. Without a `resolution` only what is known before is judged, so that a
    screen can ask before the form is filled in."""
    item, body = agenda_item, agenda_item.meeting.body
    amended = resolution.amended if resolution else None
    found = agenda.refusals(item) + _not_held(item)
    found += permissions.lacks(by, post=Post.CLERK, body=body, on=timezone.localdate())
    found += exempt_information.refusals_to_record(item, resolution.public_wording if resolution else None)
    found += _recorded_before(item, by=by, replaces=replaces)
    if submission and submission.pk != item.submission_id:
        found.append("That edition is not what this item is about.")
    text = decision_base.text_of(item.submission, resolution)
    found += separation_of_duties.refusals(by, duty=Override.Duty.RECORD, pin=text, item=item)
    found += _not_before_the_body(item.submission, replaces) + _as_open_as_its_text(item)
    found += _not_as_pinned(item, amended)
    found += _put_right_from_its_condition(replaces, resolution)
    if resolution is None:
        return found
    if item.submission and resolution.kind != Decision.Kind.RESOLUTION:
        found.append("This item is about an edition. Put this on an item of its own.")
    found += _not_possible(item, resolution)
    found += _holds_up_what_went_on(resolution) + _went_on_since_it_was_met(resolution)
    found += _says_what_is_private(item, resolution.concerns)
    found += voting.refusals(item=item, votes=resolution.votes, outcome=resolution.outcome)
    met_on = attendance.day_of(item.meeting)
    return found + decision_base.refusals(body=body, resolution=resolution, met_on=met_on, replaces=replaces)


def cautions(*, agenda_item: AgendaItem) -> list[str]:
    """What nothing forbids, and the clerk should know before recording: everyone will read it of the decision."""
    pin = agenda_item.submission.pin if agenda_item.submission else None
    if pin is None:
        return []
    found = []
    if snapshots.is_as_erased(pin):
        found.append(
            "Words were erased from the text since it was put before the body. Everyone reads a notice in their place. "
            "For a text without it, record that the body refers it back."
        )
    if attendance.comes_after(pin.pinned_at, agenda_item):
        pinned = timezone.localtime(pin.pinned_at)
        found.append(
            f"The text was pinned on {format_date(pinned.date())} at {pinned:%H:%M}, after the body took this item. The "
            "public page will say so. If the body had another text before it, have that one pinned."
        )
    return found


def _as_open_as_its_text(item: AgendaItem) -> list[str]:
    """A decision at a meeting is as private as its item, whatever becomes of the text later."""
    if item.submission is None or item.submission.access not in CLOSED or exempt_information.is_private(item):
        return []
    return ["The text is private, so what is decided on it is too. Take this item in private, on the same ground."]


def _says_what_is_private(item: AgendaItem, concerns: Decision | None) -> list[str]:
    """What is about a private decision is private with it. What is about that again is taken in private itself, so that
    nobody has to look further back than `ABOUT` does."""
    if concerns is None or exempt_information.is_private(item) or not exempt_information.covers(concerns):
        return []
    if exempt_information.was_taken_in_private(concerns):
        return []
    return ["That decision is about one that was taken in private. Take this item in private too, on the same ground."]


def _holds_up_what_went_on(resolution: Resolution) -> list[str]:
    """A correction lets no edition wait that was let go on: only a condition that was met before is written down again."""
    first = resolution.concerns
    if resolution.kind != Decision.Kind.CORRECTION or first is None or first.submission is None:
        return []
    stage = approval_routes.stage(first.submission.passage, first.submission.stage)
    went_on = approval_routes.lets_go_on(stage, outcome=first.outcome, quorum_met=first.quorum_of_outcome.get("met"))
    if not went_on or approval_status.waits_for_conditions(first):
        return []
    met = list(first.conditions.filter(state=ConditionState.MET))
    return [
        f"Condition {number}: the edition went on from there, so it cannot wait for this. If it was met, write it in the "
        "words that it had; else say that the edition does not wait for it, or have the body rescind the decision."
        for number, each in enumerate(resolution.conditions, start=1)
        if each.suspensive and not any(condition.says(each.text) for condition in met)
    ]


def _went_on_since_it_was_met(resolution: Resolution) -> list[str]:
    """An edition that waited for a condition rests on its being met, once nothing else held it up."""
    if resolution.concerns is None:
        return []
    met = Condition.objects.filter(discharge=resolution.concerns, state=ConditionState.MET)
    condition = met.filter(suspensive=True, decision__submission__isnull=False).first()
    if condition is None:
        return []
    stays_met = (resolution.kind == Decision.Kind.CORRECTION) == (resolution.outcome in GRANTING)
    if stays_met or approval_status.waits_for_conditions(condition.decision):
        return []
    return [
        f"The edition went on when condition {condition.number} was met, so it cannot wait for it again. Have the body "
        f"rescind the decision on which it hangs: {condition.decision}."
    ]


def _not_held(item: AgendaItem) -> list[str]:
    meeting = item.meeting
    match meeting.state:
        case MeetingState.HELD:
            return []
        case MeetingState.ADJOURNED if item.taken_at is not None:
            return []
        case MeetingState.ADJOURNED:
            return ["The meeting broke off. Say when this item was taken, if it was taken before that."]
        case MeetingState.SCHEDULED | MeetingState.PUBLISHED:
            return ["Nothing can be recorded before the meeting is marked as held."]
    return [f"The meeting was {meeting.get_state_display().lower()}, so it decided nothing."]


def _recorded_before(item: AgendaItem, *, by: Person, replaces: Decision | None) -> list[str]:
    """One decision an item; the recorder may replace the last one until it is confirmed."""
    last = Decision.objects.standing().filter(agenda_item=item).first()
    if last is None:
        return [] if replaces is None else ["There is no decision on this item to replace."]
    if replaces is None:
        return [f"This item was already recorded by the clerk {when(last.recorded_at)}: {last.resolved}."]
    return decision_base.not_the_last(last, replaces) or decision_base.refusals_to_replace(last, by=by)


def _put_right_from_its_condition(replaces: Decision | None, resolution: Resolution | None) -> list[str]:
    """What says whether a condition is met stays that, whatever its recorder puts right in it."""
    if replaces is None or replaces.kind != Decision.Kind.DISCHARGE:
        return []
    if resolution and resolution.kind == Decision.Kind.DISCHARGE:
        return []
    return ["It says whether a condition is met. Record it anew from there, under “What came of it”."]


def _not_before_the_body(submission: Submission | None, replaces: Decision | None) -> list[str]:
    if submission is None:
        return []
    expected = (SubmissionState.DECIDED,) if replaces else ON_AN_AGENDA
    found = []
    if submission.state not in expected:
        found.append(f"The edition is {submission.get_state_display().lower()}, so this item cannot decide on it.")
    return found + decision_base.refusals_of_text(submission)


def _not_as_pinned(item: AgendaItem, amended: Pin | None) -> list[str]:
    """Why the body cannot have changed the wording to that text."""
    if amended is None:
        return []
    submission = item.submission
    if submission is None:
        return [] if amended.amends_id else ["That text amends none."]
    found = snapshots.faults(amended)
    if amended.amends_id != submission.pin_id:
        found.append("That text does not amend the one that was before the body. Pin it again.")
    stage = approval_routes.stage(submission.passage, submission.stage)
    if stage.amending == RouteStage.Amending.NO:
        found.append(
            f"By its route the {item.meeting.body} does not change the wording. Record that it refers it back."
        )
    return found


def _not_possible(item: AgendaItem, resolution: Resolution) -> list[str]:
    """What the route does not let the body resolve, or too few members."""
    stage = approval_routes.stage(item.submission.passage, item.submission.stage) if item.submission else None
    if resolution.kind == Decision.Kind.RESOLUTION and resolution.outcome not in approval_routes.outcomes(
        stage, quorum_met=None
    ):
        return [cannot(item.meeting.body, resolution.outcome)]
    return _no_quorum(item, resolution)


def _no_quorum(item: AgendaItem, resolution: Resolution) -> list[str]:
    """Too few to resolve anything note it for information or put it off, and do not resolve what was recommended."""
    present = quorum.for_item(item)
    if found := refusals_without_quorum(resolution.kind, present.met):
        return [*found, *present.sentences]
    if present.met is not False or resolution.outcome in OUTCOMES_WITHOUT_QUORUM:
        recommended = item.recommendation.strip()
        if present.met is False and recommended and resolution.wording.strip() == recommended:
            return [
                "The quorum was not met, so the body cannot have resolved what was recommended. Write down what was noted, "
                "or until when it is put off."
            ]
        return []
    return [f"The quorum was not met, so the item can only be noted or deferred. {' '.join(present.sentences)}"]

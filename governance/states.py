"""The states of editions, submissions, meetings, conditions and call-ins, with their allowed transitions."""

from django.db.models import TextChoices


class EditionState(TextChoices):
    DRAFTING = "drafting", "Drafting"
    IN_GOVERNANCE = "in_governance", "Awaiting approval"
    ADOPTED = "adopted", "Adopted"
    IN_FORCE = "in_force", "In force"
    SUPERSEDED = "superseded", "Superseded"
    LAPSED = "lapsed", "Lapsed"
    WITHDRAWN = "withdrawn", "Withdrawn"
    REJECTED = "rejected", "Rejected"
    DISCARDED = "discarded", "Discarded"


# The editions whose approved text can be corrected.
CORRECTABLE = frozenset({EditionState.ADOPTED, EditionState.IN_FORCE})


class SubmissionState(TextChoices):
    PROPOSED = "proposed", "Proposed"
    SCHEDULED = "scheduled", "Scheduled"
    PUBLISHED = "published", "Papers published"
    DECIDED = "decided", "Decided"
    WITHDRAWN = "withdrawn", "Withdrawn"


class MeetingState(TextChoices):
    SCHEDULED = "scheduled", "Scheduled"
    PUBLISHED = "published", "Papers published"
    HELD = "held", "Held"
    ADJOURNED = "adjourned", "Adjourned"
    INQUORATE = "inquorate", "Inquorate"
    POSTPONED = "postponed", "Postponed"
    CANCELLED = "cancelled", "Cancelled"
    REPORTED = "reported", "Historical record"
    DISCARDED = "discarded", "Discarded"


class Outcome(TextChoices):
    APPROVED = "approved", "Approved"
    APPROVED_WITH_CONDITIONS = "approved_with_conditions", "Approved with conditions"
    ENDORSED = "endorsed", "Endorsed"
    AGREED_IN_PRINCIPLE = "agreed_in_principle", "Agreed in principle"
    NOTED = "noted", "Noted"
    DEFERRED = "deferred", "Deferred"
    REFERRED_BACK = "referred_back", "Referred back"
    REJECTED = "rejected", "Rejected"
    WITHDRAWN = "withdrawn", "Withdrawn"
    ENTERED_BY_MISTAKE = "entered_by_mistake", "Entered by mistake"


# Outcomes of a resolution. "Entered by mistake" describes the record, not something that was resolved.
RESOLVABLE = tuple(outcome for outcome in Outcome if outcome != Outcome.ENTERED_BY_MISTAKE)
# Outcomes that grant the request, and on which a text can be adopted or amended.
GRANTING = frozenset(
    {
        Outcome.APPROVED,
        Outcome.APPROVED_WITH_CONDITIONS,
        Outcome.ENDORSED,
        Outcome.AGREED_IN_PRINCIPLE,
        Outcome.NOTED,
    }
)
# Outcomes of a motion to rescind. Noting it decides nothing, although an older rescission that was noted and
# confirmed keeps its effect (see `GRANTING`).
RESCINDING = frozenset({Outcome.APPROVED, Outcome.REJECTED})
# Outcomes that can have conditions.
CONDITIONAL = frozenset({Outcome.APPROVED_WITH_CONDITIONS, Outcome.AGREED_IN_PRINCIPLE})
# Outcomes that can delegate authority.
DELEGATING = frozenset({Outcome.APPROVED, Outcome.APPROVED_WITH_CONDITIONS})

# Outcomes that leave the decision still to be taken, so that its forward plan notice remains valid.
STILL_TO_DECIDE = frozenset({Outcome.DEFERRED, Outcome.REFERRED_BACK, Outcome.ENTERED_BY_MISTAKE})

# Outcomes available to an inquorate meeting.
OUTCOMES_WITHOUT_QUORUM = frozenset({Outcome.NOTED, Outcome.DEFERRED})

EDITION_TRANSITIONS: dict[EditionState, frozenset[EditionState]] = {
    EditionState.DRAFTING: frozenset({EditionState.IN_GOVERNANCE, EditionState.WITHDRAWN, EditionState.DISCARDED}),
    EditionState.IN_GOVERNANCE: frozenset(
        {EditionState.ADOPTED, EditionState.DRAFTING, EditionState.REJECTED, EditionState.WITHDRAWN}
    ),
    # A call-in or rescission before the effective date returns it to its boards or authors. A newer edition may
    # overtake it.
    EditionState.ADOPTED: frozenset(
        {EditionState.IN_FORCE, EditionState.IN_GOVERNANCE, EditionState.DRAFTING, EditionState.SUPERSEDED}
    ),
    # A call-in received in time may be recorded after the effective date. The previous edition is then restored.
    EditionState.IN_FORCE: frozenset({EditionState.SUPERSEDED, EditionState.LAPSED, EditionState.ADOPTED}),
    EditionState.SUPERSEDED: frozenset({EditionState.IN_FORCE}),
    EditionState.LAPSED: frozenset(),
    # The minutes were corrected, or the body rescinded its decision.
    EditionState.WITHDRAWN: frozenset({EditionState.IN_GOVERNANCE, EditionState.DRAFTING}),
    EditionState.REJECTED: frozenset({EditionState.IN_GOVERNANCE, EditionState.DRAFTING}),
    EditionState.DISCARDED: frozenset(),
}

SUBMISSION_TRANSITIONS: dict[SubmissionState, frozenset[SubmissionState]] = {
    # It goes straight to "decided" only by a decision between meetings.
    SubmissionState.PROPOSED: frozenset(
        {SubmissionState.SCHEDULED, SubmissionState.DECIDED, SubmissionState.WITHDRAWN}
    ),
    SubmissionState.SCHEDULED: frozenset(
        {SubmissionState.PUBLISHED, SubmissionState.PROPOSED, SubmissionState.DECIDED, SubmissionState.WITHDRAWN}
    ),
    SubmissionState.PUBLISHED: frozenset(
        {SubmissionState.PROPOSED, SubmissionState.DECIDED, SubmissionState.WITHDRAWN}
    ),
    # Only after being noted or deferred, when it returns to another meeting.
    SubmissionState.DECIDED: frozenset({SubmissionState.PROPOSED}),
    SubmissionState.WITHDRAWN: frozenset(),
}

# On an agenda and not decided yet.
ON_AN_AGENDA = (SubmissionState.SCHEDULED, SubmissionState.PUBLISHED)

MEETING_TRANSITIONS: dict[MeetingState, frozenset[MeetingState]] = {
    MeetingState.SCHEDULED: frozenset(
        {
            MeetingState.PUBLISHED,
            MeetingState.HELD,
            MeetingState.INQUORATE,
            MeetingState.POSTPONED,
            MeetingState.CANCELLED,
            MeetingState.DISCARDED,
            MeetingState.REPORTED,
        }
    ),
    MeetingState.PUBLISHED: frozenset(
        {MeetingState.HELD, MeetingState.INQUORATE, MeetingState.POSTPONED, MeetingState.CANCELLED}
    ),
    # A meeting marked as held by mistake returns to its previous state.
    MeetingState.HELD: frozenset({MeetingState.ADJOURNED, MeetingState.SCHEDULED, MeetingState.PUBLISHED}),
    MeetingState.ADJOURNED: frozenset(),
    MeetingState.INQUORATE: frozenset(),
    MeetingState.POSTPONED: frozenset(),
    MeetingState.CANCELLED: frozenset(),
    MeetingState.REPORTED: frozenset({MeetingState.DISCARDED}),
    MeetingState.DISCARDED: frozenset(),
}


# A meeting is either scheduled, or recorded afterwards from a historical source.
MEETING_BEGINNINGS = (MeetingState.SCHEDULED, MeetingState.REPORTED)
# The meeting took place, so its decisions can be recorded.
HAS_MET = frozenset({MeetingState.HELD, MeetingState.ADJOURNED})
# Meetings that can still be held, and those that were called off, whose items wait for another meeting.
TO_COME = frozenset({MeetingState.SCHEDULED, MeetingState.PUBLISHED})
CALLED_OFF = frozenset({MeetingState.CANCELLED, MeetingState.POSTPONED, MeetingState.INQUORATE})


class ItemState(TextChoices):
    LISTED = "listed", "On the agenda"
    TAKEN_OFF = "taken_off", "Removed from the agenda"


# An item can be removed until the agenda is published. After that, the body records it as withdrawn.
ITEM_TRANSITIONS: dict[ItemState, frozenset[ItemState]] = {
    ItemState.LISTED: frozenset({ItemState.TAKEN_OFF}),
    ItemState.TAKEN_OFF: frozenset(),
}


class ConditionState(TextChoices):
    OPEN = "open", "Open"
    MET = "met", "Met"
    LAPSED = "lapsed", "Lapsed"


# A condition is met when its discharging authority signs it off, and lapses if its decision is rescinded.
CONDITION_TRANSITIONS: dict[ConditionState, frozenset[ConditionState]] = {
    ConditionState.OPEN: frozenset({ConditionState.MET, ConditionState.LAPSED}),
    # The body rescinded the discharge, or corrected its minutes.
    ConditionState.MET: frozenset({ConditionState.OPEN}),
    ConditionState.LAPSED: frozenset(),
}


class CallInState(TextChoices):
    RECEIVED = "received", "Received"
    REFUSED = "refused", "Not valid"
    ACCEPTED = "accepted", "Called in"
    UPHELD = "upheld", "Decision upheld"
    REFERRED_BACK = "referred_back", "Referred back to the decision-maker"
    TO_COUNCIL = "to_council", "Referred to full Council"


CALL_IN_TRANSITIONS: dict[CallInState, frozenset[CallInState]] = {
    CallInState.RECEIVED: frozenset({CallInState.REFUSED, CallInState.ACCEPTED}),
    CallInState.REFUSED: frozenset(),
    CallInState.ACCEPTED: frozenset({CallInState.UPHELD, CallInState.REFERRED_BACK, CallInState.TO_COUNCIL}),
    CallInState.UPHELD: frozenset(),
    CallInState.REFERRED_BACK: frozenset(),
    # Full Council upholds the decision or refers it back. It cannot substitute its own decision.
    CallInState.TO_COUNCIL: frozenset({CallInState.UPHELD, CallInState.REFERRED_BACK}),
}

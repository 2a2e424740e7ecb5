"""Validate and describe votes and consensus. The figures must be possible given who was entitled to vote."""

from datetime import date

from django.template.defaultfilters import pluralize

from governance.models import AgendaItem, Body, Decision, Terms
from governance.rules import attendance, terms_of_reference
from governance.rules.types import Votes
from governance.states import OUTCOMES_WITHOUT_QUORUM, Outcome
from signpost.errors import ErrorDetail


def validate_votes(*, item: AgendaItem, votes: Votes, outcome: Outcome | None = None) -> list[str]:
    """Validate the votes on an item at a meeting, including against its attendance."""
    in_force = terms_of_reference.in_force(item.meeting.body, attendance.day_of(item.meeting))
    errors = validate_vote_fields(votes, outcome=outcome, terms_in_force=in_force)
    if not (_total_votes(votes) or votes.mover or votes.seconder):
        return errors
    if item.meeting.body.has_minutes_elsewhere and not item.meeting.attendance.exists():
        return errors  # attendance is in the signed minutes
    entitled = attendance.entitled_members(item)
    if _total_votes(votes) > len(entitled):
        members_were = f"{len(entitled)} {pluralize(entitled, 'member was,members were')}"
        errors.append(
            ErrorDetail(
                f"{_total_votes(votes)} votes are recorded, but only {members_were} present and entitled to vote on "
                "this item. Check the votes and the attendance.",
                code="too_many_votes",
            )
        )
    people = {voter.person_id for voter in entitled}
    for role, member in (("mover", votes.mover), ("seconder", votes.seconder)):
        if member and member.person_id not in people:
            errors.append(
                ErrorDetail(
                    f"The {role} must be a member who was present and entitled to vote on this item.",
                    code="proposer_not_entitled",
                )
            )
    return errors


def validate_written_votes(*, body: Body, votes: Votes, outcome: Outcome, on: date) -> list[str]:
    """Validate a written procedure. Responses count as votes, and the meeting quorum applies."""
    in_force = terms_of_reference.in_force(body, on)
    decides = outcome not in OUTCOMES_WITHOUT_QUORUM
    errors = validate_vote_fields(votes, outcome=outcome if decides else None, terms_in_force=in_force)
    answered = _total_votes(votes)
    members = count_voting_members(body, on)
    if answered > members:
        errors.append(
            ErrorDetail(
                f"{answered} responses are recorded, but only {members} had a vote on that date. Check the numbers.",
                code="too_many_responses",
            )
        )
    needed = in_force.quorum_rule["at_least"] if in_force and in_force.quorum == Terms.Quorum.RULE else 0
    if decides and not votes.by_consensus and answered < needed:
        errors.append(
            ErrorDetail(
                f"{answered} of {members} members responded, and a written resolution needs {needed}. "
                "Enter the responses, record it as deferred, or take it to a meeting.",
                code="too_few_responses",
            )
        )
    return errors


def count_voting_members(body: Body, on: date) -> int:
    """Return the number of people who may respond to a written procedure."""
    seats = body.memberships.on(on).filter(voting=True, substitute=False)
    return seats.values("person").distinct().count()


def describe_written_responses(body: Body, votes: Votes, on: date) -> str:
    """Describe how many members responded in writing."""
    if not was_voted_on(votes):
        return "The number of written responses is not recorded."
    return f"{_total_votes(votes)} of {count_voting_members(body, on)} members responded in writing."


def validate_vote_fields(
    votes: Votes, *, outcome: Outcome | None = None, terms_in_force: Terms | None = None
) -> list[str]:
    """Validate the votes without checking attendance."""
    errors: list[str] = []
    decides = terms_in_force.deciding if terms_in_force else Terms.Deciding.NOT_RECORDED
    if votes.by_consensus and was_voted_on(votes):
        errors.append(ErrorDetail("Record either a consensus or a vote, not both.", code="consensus_and_votes"))
    elif was_voted_on(votes) and decides == Terms.Deciding.CONSENSUS:
        errors.append(ErrorDetail("This board decides by consensus. Leave the votes blank.", code="consensus_only"))
    if was_voted_on(votes) and (votes.votes_for is None or votes.votes_against is None):
        errors.append(
            ErrorDetail(
                "Enter the votes for and the votes against. Enter 0 if there were none.", code="votes_incomplete"
            )
        )
    if was_voted_on(votes) and not terms_of_reference.powers_of(terms_in_force).votes:
        errors.append(ErrorDetail("This board does not vote. Leave the votes blank.", code="no_voting"))
    errors += _validate_result(votes, outcome, terms_in_force)
    if votes.mover and votes.seconder and votes.mover.person_id == votes.seconder.person_id:
        errors.append(ErrorDetail("The seconder must be different from the mover.", code="seconder_is_mover"))
    if votes.seconder and votes.mover is None:
        errors.append(ErrorDetail("Choose the mover as well as the seconder.", code="mover_required"))
    return errors


def _validate_result(votes: Votes, outcome: Outcome | None, terms_in_force: Terms | None) -> list[str]:
    """Validate the outcome against the votes.

    A majority of those voting decides, and a tie needs a casting vote (schedule 12, paragraph 39 of the Local
    Government Act 1972).
    """
    if (votes.votes_for, votes.votes_against, votes.abstentions or 0) == (0, 0, 0):
        return [ErrorDetail("All the vote counts are 0. Check them or leave them blank.", code="no_votes")]
    if votes.casting_vote:
        if not terms_of_reference.has_casting_vote(terms_in_force):
            return [ErrorDetail("The terms of reference do not give the chair a casting vote.", code="no_casting_vote")]
        if not _is_tie(votes):
            return [
                ErrorDetail("The chair has a casting vote only when the vote is tied.", code="casting_vote_not_tied")
            ]
        return []
    if outcome is None or votes.votes_for is None or votes.votes_against is None:
        return []
    if outcome == Outcome.REJECTED:
        if votes.votes_for > votes.votes_against:
            return [
                ErrorDetail(
                    "More members voted for than against, so the motion was carried, not rejected. Correct "
                    "the votes or the outcome.",
                    code="carried_not_rejected",
                )
            ]
        return []
    if _is_tie(votes):
        return [
            ErrorDetail(
                "The vote was tied, so the motion was not carried. If the chair used a casting vote, record it.",
                code="vote_tied",
            )
        ]
    if votes.votes_against > votes.votes_for:
        return [ErrorDetail("More members voted against than for, so the motion was not carried.", code="not_carried")]
    return []


def was_voted_on(votes: Votes) -> bool:
    """Return whether any vote count is recorded."""
    return any(count is not None for count in (votes.votes_for, votes.votes_against, votes.abstentions))


def describe_vote(decision: Decision) -> str:
    """Describe for the public how a decision was agreed. Return "" if nothing is recorded."""
    sentences = []
    if decision.mover:
        seconder = f", seconded by {decision.seconder.public_name}" if decision.seconder else ""
        sentences.append(f"Moved by {decision.mover.public_name}{seconder}.")
    if decision.by_consensus:
        sentences.append("Agreed by consensus.")
    elif decision.votes_for is not None:
        sentences.append(
            f"{decision.votes_for} for, {decision.votes_against or 0} against, {decision.abstentions or 0} abstained."
        )
    if decision.casting_vote:
        sentences.append("The chair’s casting vote decided it.")
    return " ".join(sentences)


def _is_tie(votes: Votes) -> bool:
    return votes.votes_for is not None and votes.votes_for == votes.votes_against


def _total_votes(votes: Votes) -> int:
    return (votes.votes_for or 0) + (votes.votes_against or 0) + (votes.abstentions or 0)

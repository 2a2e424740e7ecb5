"""All that the word on a decision makes final, as whoever gives it reads it first: the same by mail and signed in."""

from collections.abc import Iterator

from governance.decisions import shortfalls
from governance.lib.dates import when
from governance.models import Basis, Condition, Decision
from governance.models.decisions import OUTSIDE_A_MEETING
from governance.rules import attendance, exempt_information, voting
from governance.states import Outcome
from signpost.dates import format_date

NOT_WRITTEN = "Not recorded"


def made_final(decision: Decision) -> list[tuple[str, str]]:
    """What was recorded, each part with its name. Of what a chair would miss, it says that nothing is written down."""
    found = shortfalls.describe(decision)
    warning = [("Procedural shortfall", " ".join(found))] if found else []
    always = [
        ("Date", format_date(decision.decided_on) if decision.decided_on else NOT_WRITTEN),
        ("Outcome", decision.get_outcome_display()),
        ("Motion" if decision.outcome == Outcome.REJECTED else "Resolution", decision.wording),
        ("Reasons", decision.reasons or NOT_WRITTEN),
        ("Attendance", " ".join(decision.quorum.get("sentences", [])) or NOT_WRITTEN),
        ("Vote", voting.in_words(decision) or NOT_WRITTEN),
        ("Interests", " ".join(attendance.interests_in(decision)) or NOT_WRITTEN),
    ]
    owed = decision.conditions.select_related("owner", "discharger")
    conditions = [(f"Condition {each.number}", _condition(each)) for each in owed]
    formal = [(name, words) for name, words in _formal(decision) if words]
    return [*warning, *_about(decision), *always, *conditions, *formal]


def _about(decision: Decision) -> Iterator[tuple[str, str]]:
    """What it is about, where that is an earlier decision."""
    earlier = decision.concerns
    if earlier and decision.kind != Decision.Kind.RESOLUTION:
        day = f" on {format_date(earlier.decided_on)}" if earlier.decided_on else ""
        was = f"the decision taken{day}: {earlier.title}, {earlier.get_outcome_display().lower()}"
        yield "Decision type", f"{decision.get_kind_display()}. This relates to {was}."


def _why_private(decision: Decision) -> str:
    """On which ground it is private, and why that outweighs the public interest; empty for one that is open."""
    ground = exempt_information.reason(decision)
    # Of what is not for publication the ground says why.
    return ground if decision.closed_reason in ground else f"{ground} {decision.closed_reason}"


def _condition(condition: Condition) -> str:
    """Its words, who must meet it and by when, who says that it is met, and whether the text waits."""
    owner = condition.owner_title or str(condition.owner or "not assigned")
    due = f", by {format_date(condition.due_on)}" if condition.due_on else ", with no due date"
    says = str(condition.discharger or condition.get_discharging_display())
    waits = (
        "The document cannot proceed until it is met."
        if condition.suspensive
        else "The document can proceed before it is met."
    )
    return f"{condition.text.rstrip('.')}. Owner: {owner}{due}. Signed off by: {says}. {waits}"


def _formal(decision: Decision) -> Iterator[tuple[str, str]]:
    """What most decisions have none of."""
    if decision.pin:
        yield "Document", f"“{decision.pin.title}”, version saved {when(decision.pin.pinned_at)}"
    if decision.kind == Decision.Kind.CORRECTION:
        yield "Attendance at the original decision", " ".join(decision.quorum_of_outcome.get("sentences", []))
    yield "Alternative options considered", decision.alternatives
    yield "Minute", decision.minute_number
    if decision.basis in OUTSIDE_A_MEETING:
        power = decision.authority or (f"“{decision.authorised_by.title}”" if decision.authorised_by else "")
        who = f", {decision.decided_by}" if decision.decided_by else ""
        yield "Decided between meetings", f"{decision.get_basis_display()}{who}" + (f", under {power}" if power else "")
    if decision.effective_on:
        yield "Effective date", format_date(decision.effective_on)
    if decision.delegates:
        until = f", until {format_date(decision.delegates_until)}" if decision.delegates_until else ", until revoked"
        yield "Delegated authority", f"{Basis(decision.delegates).label}{until}"
    if decision.is_key:
        agreed = (
            f" {decision.get_urgency_display()}, agreed by {decision.urgency_agreed_by}." if decision.urgency else ""
        )
        yield "Key decision", f"Yes.{agreed}"
    yield "Conflicts of interest", decision.conflicts
    yield "Dispensations", decision.dispensations
    yield "Taken in private", _why_private(decision)
    yield "Public title", decision.public_title
    yield "Public summary", decision.public_wording

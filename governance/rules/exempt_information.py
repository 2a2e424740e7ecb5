"""Rules for items taken in private: the exemption ground, and what must still be public.

See sections 100A to 100C and Schedule 12A of the Local Government Act 1972. A body outside Part VA gives its own
reason.
"""

from datetime import date
from typing import Any

from governance.models import CLOSED, Access, AgendaItem, Body, Decision, Paper, Submission
from governance.rules import attendance, terms_of_reference
from governance.rules.types import Privacy
from signpost.errors import ErrorDetail, error_codes

# Schedule 12A, part 1 (England).
PARAGRAPHS = {
    1: "information about an individual",
    2: "information that would show who an individual is",
    3: "the financial or business affairs of a particular person or organisation",
    4: "consultations or negotiations on a matter between the council and its staff",
    5: "legal advice that is protected in court proceedings",
    6: "a notice or an order that the council means to make",
    7: "the prevention, investigation or prosecution of crime",
}
# The fields that say whether and why an agenda item or submission is private.
COLUMNS = ("access", "exempt_paragraph", "closed_reason", "public_title")
DEFAULT_PUBLIC_TITLE = "An item taken in private"
NOT_FOR_PUBLICATION = "Not for publication"


def is_private(item: AgendaItem) -> bool:
    return item.access in CLOSED


def privacy_fields(of: AgendaItem | Submission) -> dict[str, Any]:
    """Return the privacy fields, to copy to another row about the same matter."""
    return {name: getattr(of, name) for name in COLUMNS}


def privacy_fields_for(body: Body, item: AgendaItem, *, on: date) -> dict[str, Any]:
    """Return the privacy fields for a matter arising from a private item, using a ground available to `body`."""
    grounds = available_grounds(body, on)
    return privacy_fields(item) | ({} if item.access in grounds else {"access": grounds[0], "exempt_paragraph": None})


def is_private_decision(decision: Decision) -> bool:
    """Return whether the decision, or any earlier decision that it concerns, was taken in private."""
    if was_taken_in_private(decision):
        return True
    return decision.concerns is not None and is_private_decision(decision.concerns)


def was_taken_in_private(decision: Decision) -> bool:
    item = decision.agenda_item
    return decision.is_kept_private or (item is not None and is_private(item))


def is_private_paper(paper: Paper) -> bool:
    """Return whether the paper or its agenda item is private."""
    return paper.access in CLOSED or is_private(paper.agenda_item)


def title(item: AgendaItem) -> str:
    """Return the item's title as the public may see it."""
    return (item.public_title or DEFAULT_PUBLIC_TITLE) if is_private(item) else item.display_title


def public_urgency_reason(item: AgendaItem) -> str:
    """Return the public reason for taking the item without notice, or "" if it is not urgent."""
    return "Withheld, because the item is private." if item.urgent_reason and is_private(item) else item.urgent_reason


def safe_title(decision: Decision) -> str:
    """Return the public title of a private decision. At a meeting, this is the item's public title."""
    item = decision.agenda_item
    return title(item) if item and is_private(item) else decision.public_title or DEFAULT_PUBLIC_TITLE


def describe_decision_ground(decision: Decision) -> str:
    """Describe a decision's exemption ground, whether it was taken at a meeting or between meetings."""
    item = decision.agenda_item
    return describe_ground(item if item and is_private(item) else decision)


def describe_ground(item: AgendaItem | Decision | Submission | Privacy) -> str:
    """Describe for the public why an item or a decision between meetings is private. Return "" if it is open."""
    match item.access:
        case Access.EXEMPT if item.exempt_paragraph in PARAGRAPHS:
            about = PARAGRAPHS[item.exempt_paragraph]
            return f"Not open to the public: {about} (paragraph {item.exempt_paragraph} of Schedule 12A)."
        case Access.EXEMPT:
            return "Not open to the public: exempt information (Schedule 12A)."
        case Access.CONFIDENTIAL:
            return "Not open to the public: information given in confidence (section 100A(3))."
        case Access.NOT_FOR_PUBLICATION:
            return f"Not for publication. {item.closed_reason}".strip()
    return ""


def validate_private_item(item: AgendaItem) -> list[str]:
    """Return errors if a private item lacks the public details that the law requires on an agenda."""
    if not is_private(item):
        return []
    privacy = Privacy(
        access=Access(item.access), exempt_paragraph=item.exempt_paragraph, closed_reason=item.closed_reason
    )
    day = attendance.day_of(item.meeting)
    errors = validate_privacy(item.meeting.body, privacy, public_title=item.public_title, on=day)
    return [
        ErrorDetail(f"Item {item.number} is private: {error[0].lower()}{error[1:]}", code=code)
        for error, code in zip(errors, error_codes(errors), strict=True)
    ]


def available_grounds(body: Body, on: date) -> tuple[Access, ...]:
    """Return the grounds on which the body can take an item in private on this date."""
    if terms_of_reference.powers(body, on).public_access:
        return Access.EXEMPT, Access.CONFIDENTIAL
    return (Access.NOT_FOR_PUBLICATION,)


def validate_access(body: Body, access: Access, *, on: date) -> list[str]:
    """Return errors if the body cannot use this ground on this date. Open items always pass."""
    if access not in CLOSED or access in available_grounds(body, on):
        return []
    if access == Access.NOT_FOR_PUBLICATION:
        message = "Council business can only be private as exempt or confidential. Choose one of these."
    else:
        message = (
            f"The rules on exempt information do not apply to the {body}. Choose “not for "
            "publication” and give the reason."
        )
    return [ErrorDetail(message, code="wrong_ground")]


def validate_private_decision(
    body: Body, privacy: Privacy, *, public_title: str, public_wording: str, on: date
) -> list[str]:
    """Validate a private decision between meetings.

    The same grounds apply as at a meeting, and the public wording is required when it is recorded (for an executive,
    regulations 13 and 20 of SI 2012/2089).
    """
    errors = validate_privacy(body, privacy, public_title=public_title, on=on)
    if privacy.access in CLOSED and not public_wording.strip():
        errors.append(ErrorDetail("Enter the public wording of the decision.", code="public_wording_required"))
    return errors


def validate_privacy(body: Body, privacy: Privacy, *, public_title: str, on: date) -> list[str]:
    """Validate the ground, reason and public title of a private matter."""
    if privacy.access not in CLOSED:
        return []
    errors = validate_access(body, privacy.access, on=on)
    if privacy.access == Access.EXEMPT and privacy.exempt_paragraph not in PARAGRAPHS:
        errors.append(
            ErrorDetail("Choose the paragraph of Schedule 12A that applies (1 to 7).", code="exempt_paragraph_required")
        )
    if privacy.access != Access.CONFIDENTIAL and not privacy.closed_reason.strip():
        errors.append(
            ErrorDetail(
                "Explain why the public interest in withholding it outweighs the public interest in disclosing it.",
                code="public_interest_required",
            )
        )
    if not public_title.strip():
        errors.append(ErrorDetail("Enter a public title.", code="public_title_required"))
    return errors


def validate_outcome_publication(item: AgendaItem) -> list[str]:
    """Validate that a private item has an exclusion resolution and a public summary (section 100C(2))."""
    if not is_private(item):
        return []
    errors = validate_private_item(item)
    if item.access == Access.EXEMPT and not item.exclusion_resolution.strip():
        errors.append(
            ErrorDetail(
                f"Item {item.number} is exempt: enter the resolution to exclude the press and public.",
                code="exclusion_resolution_required",
            )
        )
    if not item.public_summary.strip():
        errors.append(
            ErrorDetail(f"Item {item.number} is private: enter a public summary.", code="public_summary_required")
        )
    return errors

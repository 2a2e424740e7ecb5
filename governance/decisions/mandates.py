"""Check who may take a decision between meetings, on which basis and with what authority."""

from datetime import date

from django.utils import timezone

from governance.core import permissions
from governance.models import (
    Appointment,
    Basis,
    Body,
    Decision,
    DecisionState,
    LegalKind,
    Override,
    Person,
    Pin,
    Post,
)
from governance.models.decisions.decision import OUTSIDE_A_MEETING, Status
from governance.rules import (
    resolutions,
    separation_of_duties,
    terms_of_reference,
)
from governance.rules.types import Mandate
from governance.states import DELEGATING, GRANTING
from signpost.dates import format_date
from signpost.errors import ErrorDetail

# The lawful bases for each kind of body. A council committee acts collectively or through an officer (Local
# Government Act 1972, section 101). An executive can also act through one member (Local Government Act 2000, section
# 9E). A partnership follows its own terms of reference.
_PARTNERSHIP_BASES = frozenset({Basis.DELEGATED, Basis.CHAIRS_ACTION, Basis.WRITTEN_PROCEDURE})
LAWFUL_BASES: dict[LegalKind | None, frozenset[Basis]] = {
    LegalKind.COUNCIL_COMMITTEE: frozenset({Basis.DELEGATED}),
    LegalKind.SCRUTINY: frozenset({Basis.DELEGATED}),
    LegalKind.EXECUTIVE: frozenset({Basis.DELEGATED, Basis.INDIVIDUAL_EXECUTIVE}),
    LegalKind.INDIVIDUAL_MEMBER: frozenset({Basis.DELEGATED, Basis.INDIVIDUAL_EXECUTIVE}),
    LegalKind.OFFICER: frozenset({Basis.DELEGATED}),
    LegalKind.PARTNERSHIP: _PARTNERSHIP_BASES,
    LegalKind.ORGANISATION: _PARTNERSHIP_BASES,
    LegalKind.WORKSHOP: frozenset(),
    None: _PARTNERSHIP_BASES,
}
CHAIRS = (Post.CHAIR, Post.VICE_CHAIR)


def validate_mandate(
    body: Body, mandate: Mandate, *, on: date, text: Pin | None = None, concerns: Decision | None = None
) -> list[str]:
    """Check that the decision maker had the authority on that date.

    A decision is sufficient authority for discharging its own conditions and correcting errors in its text.
    """
    basis = Basis(mandate.basis)
    authority = mandate.authorised_by
    if basis not in OUTSIDE_A_MEETING:
        return [
            ErrorDetail(f"“{basis.label}” is not a valid basis for a decision between meetings.", code="invalid_basis")
        ]
    is_left_to_them = authority is not None and authority == concerns
    errors = validate_terms_started(body, on)
    if not errors and not is_left_to_them:
        errors = _validate_lawful_basis(body, basis, on)
    errors += _validate_decision_maker(body, mandate, on, is_left_to_them=is_left_to_them)
    errors += _validate_authority(body, mandate, on, is_left_to_them=is_left_to_them)
    if text and timezone.localdate(text.pinned_at) > on:
        errors.append(
            ErrorDetail(
                f"This version was submitted on {format_date(timezone.localdate(text.pinned_at))}, so it cannot "
                f"have been decided on {format_date(on)}. Correct the date, or take the decision again.",
                code="decided_before_submission",
            )
        )
    if mandate.decided_by:
        errors += _validate_not_author(mandate.decided_by, text)
    return errors


def validate_terms_started(body: Body, day: date) -> list[str]:
    first = body.terms.order_by("valid_from").first()
    if first is None or day >= first.valid_from:
        return []
    return [
        ErrorDetail(
            f"The terms of reference of the {body} start on {format_date(first.valid_from)}. A decision cannot "
            "be dated before then.",
            code="before_terms_of_reference",
        )
    ]


def _validate_lawful_basis(body: Body, basis: Basis, day: date) -> list[str]:
    in_force = terms_of_reference.in_force(body, day)
    kind = LegalKind(in_force.legal_kind) if in_force else None
    if basis in lawful_bases(body, day):
        return []
    if basis == Basis.CHAIRS_ACTION:
        explanation = (
            "Its chair cannot take decisions alone. Record the officer who took the decision, or take it to a meeting."
        )
    elif basis == Basis.WRITTEN_PROCEDURE:
        explanation = (
            "It cannot take decisions by written procedure. Record the officer who took the decision, or take "
            "it to a meeting."
        )
    elif basis == Basis.INDIVIDUAL_EXECUTIVE:
        explanation = (
            "Only a member of the executive can take a decision alone (section 9E of the Local Government Act 2000)."
        )
    else:
        explanation = "It has no powers to delegate to an officer."
    named = f"the {body} is a {kind.label.lower()}" if kind else f"the legal status of the {body} has not been recorded"
    return [
        ErrorDetail(
            f"“{basis.label}” is not available because {named}. {explanation}", code=f"unlawful_{basis.name.lower()}"
        )
    ]


def _validate_decision_maker(body: Body, mandate: Mandate, day: date, *, is_left_to_them: bool) -> list[str]:
    basis = mandate.basis
    decided_by = mandate.decided_by
    if basis == Basis.WRITTEN_PROCEDURE:
        if decided_by is None:
            return []
        message = "A written procedure is decided by all members. Leave the decision maker blank."
        return [ErrorDetail(message, code="decision_maker_in_written_procedure")]
    if decided_by is None:
        return [ErrorDetail("Select who took the decision.", code="decision_maker_required")]
    if basis == Basis.CHAIRS_ACTION and not is_chair(decided_by, body, day):
        return [
            ErrorDetail(
                f"Only the chair of the {body} can take chair’s action. {decided_by} was not the chair on that date.",
                code="decision_maker_not_chair",
            )
        ]
    if basis == Basis.INDIVIDUAL_EXECUTIVE:
        is_member = body.memberships.on(day).filter(person=decided_by).exists()
        if not (is_member and resolutions.is_executive(body, day)):
            return [
                ErrorDetail(
                    f"Only a member of the executive can take a decision alone. {decided_by} was not an executive "
                    f"member of the {body} on that date.",
                    code="decision_maker_not_executive",
                )
            ]
    if basis == Basis.DELEGATED and not is_left_to_them and not is_officer(decided_by, body, day):
        return [
            ErrorDetail(
                f"Only an officer of the {body} can use delegated powers, and {decided_by} was not one on "
                f"{format_date(day)}. Record their appointment first, or select the officer who took the decision.",
                code="decision_maker_not_officer",
            )
        ]
    return []


def lawful_bases(body: Body, day: date) -> frozenset[Basis]:
    """Return the bases on which a decision may be taken for the body between meetings on `day`."""
    in_force = terms_of_reference.in_force(body, day)
    return LAWFUL_BASES[LegalKind(in_force.legal_kind) if in_force else None]


def is_officer(person: Person, body: Body, day: date) -> bool:
    """Return whether `person` held an officer's post, at the body or council-wide, on `day`."""
    return any(permissions.holds(person, post=post, body=body, on=day) for post in Post if post not in CHAIRS)


def is_chair(person: Person, body: Body, day: date) -> bool:
    """Return whether `person` is the chair or a vice-chair on `day`."""
    return any(permissions.holds(person, post=post, body=body, on=day) for post in CHAIRS)


def chairs(body: Body, day: date) -> list[Person]:
    """Return the body's chairs and vice-chairs on `day`."""
    held = Appointment.objects.on(day).filter(body=body, post__in=CHAIRS)
    return list(Person.objects.filter(appointments__in=held).select_related("user").distinct().order_by("name"))


def _validate_authority(body: Body, mandate: Mandate, day: date, *, is_left_to_them: bool) -> list[str]:
    authority = mandate.authorised_by
    if authority is None:
        if mandate.clause.strip():
            return []
        return [
            ErrorDetail(
                "Give the authority for this decision: either the delegating resolution or the clause of the "
                "constitution.",
                code="authority_required",
            )
        ]
    if mandate.clause.strip():
        return [
            ErrorDetail(
                "Give either the delegating resolution or the clause of the constitution, but not both.",
                code="two_authorities",
            )
        ]
    errors: list[str] = []
    if authority.body_id != body.pk:
        errors.append(
            ErrorDetail(
                f"That is a resolution of the {authority.body}, which cannot delegate the powers of the {body}. "
                "Choose one of its own resolutions, or enter the clause of the constitution.",
                code="delegation_by_other_body",
            )
        )
    if not _was_in_effect(authority, day):
        errors.append(
            ErrorDetail(
                "The delegating resolution has not been confirmed or is no longer in effect.",
                code="delegation_not_in_effect",
            )
        )
    if authority.outcome not in (GRANTING if is_left_to_them else DELEGATING):
        errors.append(
            ErrorDetail(
                f"The outcome of that resolution was “{authority.get_outcome_display().lower()}”, so it does not "
                "delegate any power. Choose one that was approved.",
                code="delegation_not_approved",
            )
        )
    since = max(filter(None, (authority.decided_on, authority.effective_on)), default=None)
    if since is not None and day < since:
        errors.append(
            ErrorDetail(
                f"That delegation starts on {format_date(since)}, after the date of this decision.",
                code="delegation_not_started",
            )
        )
    return errors if is_left_to_them else errors + _validate_delegation_scope(authority, mandate.basis, day)


def _was_in_effect(resolution: Decision, day: date) -> bool:
    """Return whether the delegation applied on `day`. Rescinding it does not affect earlier decisions."""
    state = DecisionState.objects.get(decision=resolution)
    if state.status != Status.RESCINDED:
        return state.is_valid
    rescissions = resolution.later.confirmed_or_imported().filter(kind=Decision.Kind.RESCISSION, outcome__in=GRANTING)
    return rescissions.filter(current__decided_on__gt=day).exists()


def _validate_delegation_scope(resolution: Decision, basis: Basis, day: date) -> list[str]:
    if not resolution.delegates:
        return [
            ErrorDetail(
                "That resolution does not record a delegation. Choose the delegating resolution, or enter the "
                "clause of the constitution.",
                code="no_delegation",
            )
        ]
    if resolution.delegates != basis:
        given = Basis(resolution.delegates).label.lower()
        return [
            ErrorDetail(
                f"That resolution authorises “{given}”, not “{Basis(basis).label.lower()}”.",
                code="delegation_for_other_basis",
            )
        ]
    if resolution.delegates_until and day > resolution.delegates_until:
        return [
            ErrorDetail(
                f"That delegation expired on {format_date(resolution.delegates_until)}. Ask the committee or board "
                "to renew it.",
                code="delegation_expired",
            )
        ]
    return []


def _validate_not_author(decided_by: Person, pin: Pin | None) -> list[str]:
    if separation_of_duties.validate_not_author(decided_by, duty=Override.Duty.RECORD, pin=pin, item=None):
        return [
            ErrorDetail(
                f"{decided_by} wrote part of this text, so someone else must take the decision.",
                code="decision_maker_is_author",
            )
        ]
    return []

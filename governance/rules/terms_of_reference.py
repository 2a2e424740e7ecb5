"""A body's powers on a given date, from its terms of reference and legal type.

Powers are defined in one table so that no other module has to check the type of a body.
"""

from dataclasses import dataclass
from datetime import date

from django.db.models import QuerySet
from django.utils.formats import date_format

from governance.models import Body, LegalKind, Terms
from signpost.errors import ErrorDetail

AGREED_BY_THE_PARTNERSHIP = "Agreed by the partnership; it binds no organisation until that organisation decides."


@dataclass(frozen=True, slots=True)
class Powers:
    """The legal powers of a type of body, regardless of its own terms."""

    decides: bool = True
    # Whether the body has more than one member, and so can vote.
    votes: bool = True
    # Members must be in the room to count and to vote (schedule 12 of the Local Government Act 1972).
    in_the_room_only: bool = False
    # Meetings and papers are public by law (sections 100A to 100E of that Act; SI 2012/2089 for an executive).
    public_access: bool = False
    # Decisions of an executive, whoever takes them, can be called in (section 9F of the Local Government Act 2000).
    call_in: bool = False
    # A member with a disclosable pecuniary interest takes no part without a dispensation (sections 31 and 33 of
    # the Localism Act 2011).
    code_of_conduct: bool = False
    # The chair has a casting vote (schedule 12, paragraphs 39 and 44, of the Local Government Act 1972). Otherwise
    # the body's own terms apply.
    casting_vote: bool = False
    # A note on whom its decisions bind, if that is not obvious.
    binding: str = ""


BY_KIND: dict[LegalKind, Powers] = {
    LegalKind.COUNCIL_COMMITTEE: Powers(
        in_the_room_only=True, public_access=True, code_of_conduct=True, casting_vote=True
    ),
    LegalKind.SCRUTINY: Powers(in_the_room_only=True, public_access=True, code_of_conduct=True, casting_vote=True),
    LegalKind.EXECUTIVE: Powers(in_the_room_only=True, public_access=True, call_in=True, code_of_conduct=True),
    LegalKind.INDIVIDUAL_MEMBER: Powers(votes=False, public_access=True, call_in=True, code_of_conduct=True),
    LegalKind.OFFICER: Powers(votes=False, call_in=True),
    LegalKind.PARTNERSHIP: Powers(binding=AGREED_BY_THE_PARTNERSHIP),
    LegalKind.ORGANISATION: Powers(),
    LegalKind.WORKSHOP: Powers(decides=False, votes=False),
}
# The kinds that have a forward plan, and whose decisions can be called in.
EXECUTIVE_KINDS = tuple(kind for kind, powers in BY_KIND.items() if powers.call_in)

# A body with no recorded terms has the same requirements as a partnership.
UNKNOWN = Powers()


def get_executive_terms(today: date) -> QuerySet[Terms]:
    """Return the current and future terms of the bodies that take executive decisions."""
    return Terms.objects.filter(legal_kind__in=EXECUTIVE_KINDS).exclude(valid_to__lt=today)


def in_force(body: Body, on: date) -> Terms | None:
    """Return the body's terms of reference on this date."""
    if body.loaded_terms is None:
        return _load_in_force(body, on)
    valid = (terms for terms in body.loaded_terms if terms.valid_from <= on <= (terms.valid_to or on))
    return max(valid, key=lambda terms: terms.valid_from, default=None)


def _load_in_force(body: Body, on: date) -> Terms | None:
    terms: Terms | None = Terms.objects.on(on).filter(body=body.pk).order_by("-valid_from").first()
    if terms:
        terms.body = body
    return terms


def confirmation_method(body: Body, on: date) -> Terms.Confirming:
    """Return how decisions on this date are confirmed. By default the chair signs in."""
    terms = in_force(body, on)
    return Terms.Confirming(terms.confirming) if terms else Terms.Confirming.CHAIR


def powers(body: Body, on: date) -> Powers:
    """Return the powers of the body's legal type on this date."""
    return powers_of(in_force(body, on))


def powers_of(terms: Terms | None) -> Powers:
    return BY_KIND[LegalKind(terms.legal_kind)] if terms else UNKNOWN


def lapsed_terms(body: Body, on: date) -> Terms | None:
    """Return the body's most recently ended terms, if none are in force on this date."""
    if in_force(body, on):
        return None
    return body.terms.filter(valid_to__lt=on).order_by("-valid_to").first()


def validate_can_decide(body: Body, on: date) -> list[str]:
    """Return errors if the body cannot make decisions on this date."""
    if (ended := lapsed_terms(body, on)) and ended.valid_to:
        return [
            ErrorDetail(
                f"The terms of reference of the {body} ended on {date_format(ended.valid_to, 'j F Y')}. "
                f"Add the terms that applied on {date_format(on, 'j F Y')} first.",
                code="terms_ended",
            )
        ]
    if powers(body, on).decides:
        return []
    return [
        ErrorDetail(
            f"The {body} gathers views and does not make decisions. Record its conclusions in the minutes.",
            code="body_cannot_decide",
        )
    ]


def has_casting_vote(terms: Terms | None) -> bool:
    """Return whether the law or the terms give the chair a casting vote."""
    return powers_of(terms).casting_vote or (terms is not None and terms.casting_vote)

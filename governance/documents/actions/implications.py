"""What an edition means for equality, finance, the law and the like is set out, and a post signs it off; a body says
what its papers must set out."""

from datetime import date

from django.utils import timezone
from django.utils.text import slugify

from governance import permissions
from governance.documents import implications
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.models import Body, Document, Edition, Implication, ImplicationType, Person, Post
from governance.states import EditionState
from signpost.errors import ErrorDetail

# While it can still be decided on; what was decided stands as it was then.
OPEN = (EditionState.DRAFTING, EditionState.IN_GOVERNANCE)


def set_out(
    *,
    edition: Edition,
    kind: ImplicationType,
    by: Person,
    text: str = "",
    none_needed_because: str = "",
    signed_off_by_post: str = "",
    signed_off_on: date | None = None,
) -> Implication:
    """What the edition means in one respect, or why nothing needs to be said of it; said again, it takes the place of
    what was said before, which stays in its history."""
    with chain.writing():
        edition = Edition.objects.select_for_update().get(pk=edition.pk)
        words = [each.strip() for each in (text, none_needed_because, signed_off_by_post)]
        reasons = refusals_of_words(edition, kind, *words, signed_off_on=signed_off_on)
        raise_if_errors([*refusals(edition=edition, by=by), *reasons])
        saved = []
        for each in implications.kinds_answered_by(kind):
            said = edition.implications.filter(kind=each).first() or Implication(edition=edition, kind=each)
            said.text, said.none_needed_because, said.signed_off_by_post = words
            said.signed_off_on = signed_off_on
            saved.append(chain.keep(said, action="implication.set_out", by=by))
        return saved[0]


def refusals(*, edition: Edition, by: Person) -> list[str]:
    """Why nothing more is set out: the lead officer does it, until the edition is decided on."""
    overseen_by = edition.document.overseen_by
    reasons = permissions.lacks(by, post=Post.LEAD_OFFICER, body=overseen_by, on=timezone.localdate())
    if edition.state not in OPEN:
        reasons.append(
            ErrorDetail(
                "The implications can no longer be changed because the edition’s status is "
                f"“{edition.get_state_display()}”.",
                code="implications_locked",
            )
        )
    if not implications.of_edition(edition):
        reasons.append(
            ErrorDetail(
                "No committee or board requires implications for this document.", code="no_implications_required"
            )
        )
    return reasons


def refusals_of_words(
    edition: Edition,
    kind: ImplicationType,
    text: str,
    none_needed_because: str,
    signed_off_by_post: str,
    *,
    signed_off_on: date | None,
) -> list[str]:
    """Why it cannot be set out so."""
    reasons: list[str] = []
    if bool(text) == bool(none_needed_because):
        reasons.append(
            ErrorDetail(
                "Enter either the implications or the reason why there are none, but not both.",
                code="implication_text_or_reason",
            )
        )
    if not signed_off_by_post or signed_off_on is None:
        reasons.append(
            ErrorDetail(
                "Enter the job title of the officer who signed this off, and the date.", code="sign_off_required"
            )
        )
    elif signed_off_on > timezone.localdate():
        reasons.append(ErrorDetail("The sign-off date must be today or in the past.", code="sign_off_in_future"))
    if kind not in [each.kind for each in implications.of_edition(edition)]:
        reasons.append(
            ErrorDetail(
                f"No committee or board requires “{kind}” implications for this document.",
                code="implication_not_required",
            )
        )
    return reasons


def ask_for(
    *, body: Body, name: str, by: Person, document_kind: Document.Kind | str = "", required: bool = True
) -> ImplicationType:
    """From now on the papers of the body set it out: of one kind of document, or of all."""
    with chain.writing():
        raise_if_errors(refusals_to_ask(body=body, name=name, document_kind=document_kind, by=by))
        kind = ImplicationType(
            body=body,
            name=name.strip(),
            code=slugify(name)[:50],
            document_kind=document_kind,
            required=required,
            order=body.implication_types.count() + 1,
        )
        return chain.keep(kind, action="implicationtype.asked_for", by=by)


def refusals_to_ask(*, body: Body, by: Person, name: str | None = None, document_kind: str = "") -> list[str]:
    """Why its papers do not set it out from now on: the clerk of the body says so."""
    reasons = permissions.lacks(by, post=Post.CLERK, body=body, on=timezone.localdate())
    if name is not None and not slugify(name):
        reasons.append(ErrorDetail("Enter a name, such as “Equality” or “Finance”.", code="name_required"))
    if (
        name is not None
        and body.implication_types.filter(name__iexact=name.strip(), document_kind=document_kind).exists()
    ):
        reasons.append(
            ErrorDetail(f"The {body} already requires “{name.strip()}” implications.", code="implication_type_exists")
        )
    return reasons

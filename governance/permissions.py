"""Who may act for a body: authority is an appointment in force on the day. A group of the admin
only gives the screens."""

from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import date

from django.db.models import Q, QuerySet
from django.utils import timezone

from governance.ledger.actors import Actor
from governance.models import COUNCIL_WIDE, Appointment, Body, Person, Post, Terms
from signpost.errors import ErrorDetail

# What the screens of governance ask of an account.
PERMISSION = "governance.view_edition"

# By person, post, body and day, what a page that reads has asked already.
_known: ContextVar[dict[tuple[int, Post, int | None, date], bool] | None] = ContextVar("authority_known", default=None)


def holds(person: Person, *, post: Post, body: Body | None, on: date) -> bool:
    """Whether `person` holds `post` at `body`, or for the whole council, on the day `on`."""
    known, asked = _known.get(), (person.pk, post, body.pk if body else None, on)
    if known is None:
        return _holds(person, post=post, body=body, on=on)
    if asked not in known:
        known[asked] = _holds(person, post=post, body=body, on=on)
    return known[asked]


def shut_out(person: Person) -> str:
    """Why somebody who holds a post cannot act in it on the screens, and who mends that; empty when they can."""
    if person.user is None:
        return ErrorDetail(f"{person} cannot sign in. Link an account to them under “People”.", code="no_account")
    if not person.user.is_active:
        return ErrorDetail(
            f"{person} cannot sign in because their account is deactivated. End their appointment and appoint "
            "someone else, or ask an administrator to reactivate the account.",
            code="account_inactive",
        )
    if not person.user.has_perm(PERMISSION):
        return ErrorDetail(
            f"{person} can sign in but does not have access to the governance screens. Ask an administrator to "
            "give their account a role.",
            code="no_governance_access",
        )
    return ""


@contextmanager
def asked_once() -> Iterator[None]:
    """For a page that only reads and says of many things what may be done with them: who holds a post is looked up
    once in it, and not for each of them."""
    before = _known.set({})
    try:
        yield
    finally:
        _known.reset(before)


def _holds(person: Person, *, post: Post, body: Body | None, on: date) -> bool:
    return _holding(post=post, body=body, on=on).filter(person=person).exists()


def has_held(person: Person, *, post: Post, body: Body, until: date) -> bool:
    """Whether `person` held `post` at `body`, or for the whole council, on that day or some day before."""
    held = Appointment.objects.filter(person=person, post=post, valid_from__lte=until)
    return held.filter(_at(body)).exists()


def holders(*, post: Post, body: Body, on: date) -> QuerySet[Person]:
    """Everyone who holds `post` at `body`, or for the whole council, on the day `on`."""
    return Person.objects.filter(appointments__in=_holding(post=post, body=body, on=on)).distinct()


def has_clerk(body: Body, on: date) -> bool:
    """Whether somebody who can sign in is clerk of the body."""
    return holders(post=Post.CLERK, body=body, on=on).filter(user__is_active=True).exists()


def left_by_their_clerk(on: date) -> QuerySet[Body]:
    """The bodies at work that had a clerk, and have none who can sign in."""
    had_one = Body.objects.filter(appointments__post=Post.CLERK, terms__in=Terms.objects.on(on))
    clerks = Appointment.objects.on(on).filter(post=Post.CLERK, person__user__is_active=True)
    return had_one.exclude(appointments__in=clerks).distinct().order_by("name")


def lacks(person: Person, *, post: Post, body: Body, on: date) -> list[str]:
    """Why `person` may not act in `post`: a sentence, or nothing."""
    if holds(person, post=post, body=body, on=on):
        return []
    return [
        ErrorDetail(
            f"Only the {post.label.lower()} of the {body} can do this. You do not currently hold that appointment.",
            code=f"not_{post.value}",
        )
    ]


def validate_partnership_officer(by: Actor) -> list[str]:
    """Check that `by` may maintain partnership-wide data, such as indicators. Commands always may."""
    posts = (Post.LEAD_OFFICER, Post.CLERK, Post.SCRUTINY_OFFICER)
    if (
        not isinstance(by, Person)
        or Appointment.objects.on(timezone.localdate()).filter(person=by, post__in=posts).exists()
    ):
        return []
    return [ErrorDetail("Only a lead officer, clerk or scrutiny officer can do this.", code="not_partnership_officer")]


def _holding(*, post: Post, body: Body | None, on: date) -> QuerySet[Appointment]:
    return Appointment.objects.on(on).filter(_at(body), post=post)


def _at(body: Body | None) -> Q:
    """At the body itself, or for the whole council."""
    return Q(body=body) | Q(body=None, post__in=COUNCIL_WIDE)

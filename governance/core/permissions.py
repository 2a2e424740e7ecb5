"""Authority to act for a body, which comes from a current appointment. Admin groups only grant access to the views."""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from datetime import date
from itertools import product
from typing import Any, TypeVar

from django.db.models import Exists, Q, QuerySet
from django.utils import timezone

from governance.core.ledger.actors import Actor
from governance.models import (
    COUNCIL_WIDE,
    Appointment,
    Body,
    Document,
    LegalKind,
    Membership,
    Person,
    Post,
    Terms,
)
from signpost.errors import ErrorDetail

# The Django permission that the governance admin views require.
PERMISSION = "governance.view_edition"
# The information officers, who answer requests for information and erase it.
INFORMATION_POSTS = (Post.DATA_PROTECTION_OFFICER, Post.MONITORING_OFFICER)
# The officers who can check another's work without a post at its board.
CHECKING_POSTS = (Post.CLERK, Post.LEAD_OFFICER, Post.SCRUTINY_OFFICER, Post.MONITORING_OFFICER)

# The results of `_look_up()`, while `cache_lookups()` is active.
_cache: ContextVar[dict[Hashable, Any] | None] = ContextVar("authority_known", default=None)

T = TypeVar("T")


def holds(person: Person, *, post: Post, body: Body | None, on: date) -> bool:
    """Return whether `person` holds `post` at `body`, or council-wide, on the date."""
    key = ("holds", person.pk, post, body.pk if body else None, on)
    return _look_up(key, lambda: _appointments(post=post, body=body, on=on).filter(person=person.pk).exists())


def get_access_error(person: Person) -> str:
    """Return the reason why a post holder cannot use the governance admin and how to fix it, or an empty string."""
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
def cache_lookups() -> Iterator[None]:
    """Cache who holds each post. Use this only in read-only views that ask many times."""
    token = _cache.set({})
    try:
        yield
    finally:
        _cache.reset(token)


def _look_up(key: Hashable, load: Callable[[], T]) -> T:
    cache = _cache.get()
    if cache is None:
        return load()
    if key not in cache:
        cache[key] = load()
    result: T = cache[key]
    return result


def holders_until(*, post: Post, body: Body, until: date) -> QuerySet[Person]:
    """Return everyone who held `post` at `body`, or council-wide, at any time up to `until`."""
    held = Appointment.objects.filter(_at_body_or_council_wide(body), post=post, valid_from__lte=until)
    return Person.objects.filter(pk__in=held.values("person"))


def holders(*, post: Post, body: Body, on: date) -> QuerySet[Person]:
    """Return everyone who holds `post` at `body`, or council-wide, on the date."""
    return Person.objects.filter(appointments__in=_appointments(post=post, body=body, on=on)).distinct()


def list_holders(*, post: Post, body: Body, on: date) -> list[Person]:
    """Return `holders()` with their accounts. Within `cache_lookups()`, each post is loaded once."""
    key = ("holders", post, body.pk, on)
    return _look_up(key, lambda: list(holders(post=post, body=body, on=on).select_related("user")))


def holds_information_post(user: Any) -> bool:
    """Return whether the account belongs to today's monitoring officer or data protection officer."""
    posts = Appointment.objects.on(timezone.localdate()).filter(post__in=INFORMATION_POSTS)
    return posts.filter(person__user=user.pk).exists()


def monitoring_officers() -> QuerySet[Person]:
    """Return today's monitoring officer and deputies, if they can sign in."""
    appointments = Appointment.objects.on(timezone.localdate()).filter(post=Post.MONITORING_OFFICER)
    return Person.objects.filter(appointments__in=appointments, user__is_active=True).distinct()


def has_clerk(body: Body, on: date) -> bool:
    """Return whether the body has a clerk who can sign in."""
    return any(clerk.user and clerk.user.is_active for clerk in list_holders(post=Post.CLERK, body=body, on=on))


def bodies_without_clerk(on: date) -> QuerySet[Body]:
    """Return the active bodies that have had a clerk but now have none who can sign in."""
    had_clerk = Body.objects.filter(appointments__post=Post.CLERK, terms__in=Terms.objects.on(on))
    needs_clerk = had_clerk.exclude(official_record=Body.OfficialRecord.EXTERNAL)
    return needs_clerk.exclude(appointments__in=_active_clerks(on)).distinct().order_by("name")


def validate_post(person: Person, *, post: Post, body: Body, on: date) -> list[str]:
    """Return an error unless `person` holds `post` at `body` on the date."""
    if holds(person, post=post, body=body, on=on):
        return []
    if post == Post.CLERK and body.is_recorded_elsewhere:
        message = f"Only the clerk who enters the decisions of the {body} in Signpost can do this."
        return [ErrorDetail(message, code="not_clerk")]
    return [
        ErrorDetail(
            f"Only the {post.label.lower()} of the {body} can do this. You do not currently hold that appointment.",
            code=f"not_{post.value}",
        )
    ]


def validate_clerk(*, body: Body, by: Person) -> list[str]:
    return validate_post(by, post=Post.CLERK, body=body, on=timezone.localdate())


def validate_document_lead(document: Document, by: Actor) -> list[str]:
    """Check that `by` is today's lead officer of the body that oversees the document. Commands always may."""
    if not isinstance(by, Person):
        return []
    return validate_post(by, post=Post.LEAD_OFFICER, body=document.overseen_by, on=timezone.localdate())


def list_partnership_posts() -> QuerySet[Appointment]:
    """Return today's appointments whose holders may maintain partnership-wide data, such as indicators."""
    posts = (Post.LEAD_OFFICER, Post.CLERK, Post.SCRUTINY_OFFICER)
    return Appointment.objects.on(timezone.localdate()).filter(post__in=posts)


def validate_partnership_officer(by: Actor) -> list[str]:
    """Check that `by` may maintain partnership-wide data. Commands always may."""
    if not isinstance(by, Person) or _is_partnership_officer(by):
        return []
    return [ErrorDetail("Only a lead officer, clerk or scrutiny officer can do this.", code="not_partnership_officer")]


def _is_partnership_officer(person: Person) -> bool:
    return _look_up(("partnership officer", person.pk), lambda: list_partnership_posts().filter(person=person).exists())


def validate_scrutiny_officer(by: Person, *, body: Body) -> list[str]:
    """Check that `by` may record a scrutiny board's questions and recommendations."""
    today = timezone.localdate()
    if any(holds(by, post=post, body=body, on=today) for post in (Post.CLERK, Post.SCRUTINY_OFFICER)):
        return []
    return [ErrorDetail(f"Only the clerk or scrutiny officer of the {body} can do this.", code="not_board_officer")]


def get_responders(body: Body, on: date) -> QuerySet[Person]:
    """Return the people who answer scrutiny for an executive: its voting members, chair and responders."""
    posts = _responding_posts(on).filter(body=body)
    seats = _responding_seats(on).filter(body=body)
    return Person.objects.filter(Q(pk__in=posts.values("person")) | Q(pk__in=seats.values("person")))


def get_responding_bodies(person: Person, on: date) -> QuerySet[Body]:
    """Return the bodies for which `person` is one of `get_responders()`."""
    posts = _responding_posts(on).filter(person=person)
    seats = _responding_seats(on).filter(person=person)
    return Body.objects.filter(Q(pk__in=posts.values("body")) | Q(pk__in=seats.values("body")))


def _responding_posts(on: date) -> QuerySet[Appointment]:
    return Appointment.objects.on(on).filter(post__in=(Post.RESPONDER, Post.CHAIR))


def _responding_seats(on: date) -> QuerySet[Membership]:
    return Membership.objects.on(on).filter(voting=True, substitute=False)


def _appointments(*, post: Post, body: Body | None, on: date) -> QuerySet[Appointment]:
    applies = _at_body_or_council_wide(body)
    if post == Post.CLERK and body is not None and body.is_recorded_elsewhere:
        applies |= Q(Exists(_bodies_left_to_partnership(on).filter(pk=body.pk)), body__in=_partnerships(on))
    return Appointment.objects.on(on).filter(applies, post=post)


def get_clerked_bodies(by: Person | None, on: date | None = None) -> QuerySet[Body]:
    """Return the bodies for which `by` acts as clerk, by default today."""
    on = on or timezone.localdate()
    held = Appointment.objects.on(on).filter(person=by, post=Post.CLERK)
    return Body.objects.filter(Q(pk__in=held.values("body")) | covered_by_partnership(held, on))


def covered_by_partnership(held: QuerySet[Appointment], on: date) -> Q:
    """Return a filter for the other bodies that the holder of these appointments acts for, as a partnership's clerk."""
    is_clerk = Exists(held.filter(post=Post.CLERK, body__in=_partnerships(on)))
    return Q(is_clerk, pk__in=_bodies_left_to_partnership(on))


def get_acting_clerks(on: date) -> set[tuple[int, int]]:
    """Return the user ID of each partnership clerk who can sign in, with the ID of each other body they act for."""
    users = _active_clerks(on).filter(body__in=_partnerships(on)).values_list("person__user", flat=True)
    bodies = _bodies_left_to_partnership(on).values_list("pk", flat=True)
    return set(product(users, bodies))


def _bodies_left_to_partnership(on: date) -> QuerySet[Body]:
    """Return the bodies recorded elsewhere that have no clerk who can sign in. The partnership's clerks act for them."""
    return Body.objects.filter(official_record=Body.OfficialRecord.EXTERNAL).exclude(
        appointments__in=_active_clerks(on)
    )


def _active_clerks(on: date) -> QuerySet[Appointment]:
    return Appointment.objects.on(on).filter(post=Post.CLERK, person__user__is_active=True)


def _partnerships(on: date) -> QuerySet[Body]:
    return Body.objects.filter(terms__in=Terms.objects.on(on).filter(legal_kind=LegalKind.PARTNERSHIP))


def _at_body_or_council_wide(body: Body | None) -> Q:
    return Q(body=body) | Q(body=None, post__in=COUNCIL_WIDE)


def validate_officer(by: Person) -> list[str]:
    appointments = Appointment.objects.on(timezone.localdate()).filter(post__in=INFORMATION_POSTS, person=by)
    if appointments.exists():
        return []
    message = "Only the data protection officer or the monitoring officer can do this."
    return [ErrorDetail(message, code="not_data_protection_officer")]

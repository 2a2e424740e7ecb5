"""Find post holders without accounts, accounts that are waiting to be linked, and leavers."""

from dataclasses import dataclass
from datetime import date

from django.contrib.auth.models import Group
from django.db.models import Exists, OuterRef, Q, QuerySet, Value
from django.db.models.functions import Concat, Trim

from cms.models import User
from governance.bodies import access
from governance.models import Appointment, Membership, Person
from governance.models.hiding.reader import unredacted
from signpost.caching.lookups import cache_until_changed


@dataclass(frozen=True, slots=True)
class Match:
    """A person with no account, and an unlinked account that seems to be theirs."""

    person_id: int
    account_id: int


@dataclass(frozen=True, slots=True)
class Holder:
    """A post holder with no linked account. `match` is set once they have been invited."""

    person: Person
    roles: list[str]
    match: Match | None


@cache_until_changed
@unredacted()
def find_matches(on: date) -> tuple[Match, ...]:
    """Match the holders of posts and seats to accounts by email address, or by name if the person has no address."""
    accounts = User.objects.filter(is_active=True, person=None).alias(
        name=Trim(Concat("first_name", Value(" "), "last_name"))
    )
    by_email = accounts.filter(email__iexact=OuterRef("email"))
    by_name = accounts.filter(name__iexact=OuterRef("name"))
    people = Person.objects.filter(_holds(access.match_not_ended(on), person="pk"), user=None).annotate(
        by_email=by_email.values("pk")[:1],
        by_name=by_name.order_by("-pk").values("pk")[:1],
    )
    matches = []
    for person_id, email, same_email, same_name in people.values_list("pk", "email", "by_email", "by_name"):
        account_id = same_email if email else same_name
        if account_id:
            matches.append(Match(person_id, account_id))
    return tuple(matches)


def list_holders_without_accounts(on: date) -> list[Holder]:
    matches = {match.person_id: match for match in find_matches(on)}
    roles: dict[Person, list[str]] = {}
    for problem in access.list_missing_accounts(on):
        roles.setdefault(problem.person, []).append(problem.role)
    return [Holder(person, roles[person], matches.get(person.pk)) for person in sorted(roles, key=str)]


@cache_until_changed
def count_holders_to_invite(on: date) -> int:
    return sum(1 for holder in list_holders_without_accounts(on) if holder.match is None)


def get_leavers(on: date, *, manager_id: int, is_superuser: bool) -> QuerySet[User]:
    """Return the active accounts that this manager could deactivate, whose posts and seats have all ended.

    An account that has only other roles, such as Editor, belongs to someone who has changed jobs.
    """
    roles = Group.objects.filter(user=OuterRef("pk"))
    has_holders_role = Q(Exists(roles.filter(name__in=access.HOLDERS_ROLES)))
    has_no_role = Q(~Exists(roles), is_superuser=False)
    has_left = match_left(on, person="person")
    leavers = User.objects.filter(has_left, has_holders_role | has_no_role, is_active=True).exclude(pk=manager_id)
    if not is_superuser:
        leavers = leavers.filter(is_superuser=False)
    return leavers.order_by("last_name", "first_name")


@cache_until_changed
def count_leavers(on: date, *, manager_id: int, is_superuser: bool) -> int:
    return get_leavers(on, manager_id=manager_id, is_superuser=is_superuser).count()


def match_left(on: date, *, person: str) -> Q:
    """Match the rows whose `person` field names someone whose posts and seats have all ended."""
    return _holds(Q(), person=person) & ~_holds(access.match_not_ended(on), person=person)


def _holds(period: Q, *, person: str) -> Q:
    """Match the rows whose `person` field names someone with a post or a seat in the period."""
    posts = Appointment.objects.filter(period, person=OuterRef(person))
    seats = Membership.objects.filter(period, person=OuterRef(person))
    return Q(Exists(posts)) | Q(Exists(seats))

"""Who is in the registers: people and the accounts that act as them, bodies, routes and their stages. Each decides
who may act or whom a text goes to, so each is in the ledger; of a person only digests, since a name must be erasable."""

from collections.abc import Iterable
from typing import Any, TypeVar

from django.core.exceptions import ValidationError
from django.db.models import Q
from django.utils import timezone
from django.utils.text import slugify

from governance.bodies.actions import appointments
from governance.exceptions import raise_if_errors
from governance.ledger import chain
from governance.ledger.actors import Actor, System
from governance.models import Body, Person, Route, RouteStage
from governance.models.bodies import new_salt
from governance.rules import approval_routes
from signpost.dates import format_date
from signpost.errors import ErrorDetail

Row = TypeVar("Row", Person, Body, Route, RouteStage)


def enter(*, row: Row, by: Actor, why: str = "", is_respelt: bool = False) -> Row:
    """A person, a body, a route or one of its stages: new, or as it was changed. A body that is renamed keeps its former
    name for what it did under it, unless that was only spelt wrong."""
    with chain.write_transaction():
        if isinstance(row, Body) and not is_respelt:
            _keep_former_name(row)
        raise_if_errors(_faults(row) + refusals(row=row, by=by))
        if isinstance(row, Person):
            row.salt = new_salt()
        verb = "entered" if row._state.adding else "changed"
        return chain.save_with_entry(row, action=f"{row._meta.model_name}.{verb}", by=by, why=why)


def _keep_former_name(body: Body) -> None:
    """The new name counts from tomorrow: what is decided today was put to the body under the old one."""
    before, today = Body.objects.filter(pk=body.pk).first(), timezone.localdate().isoformat()
    if before is None or before.name == body.name or any(each["until"] == today for each in before.former_names):
        return
    body.former_names = [*before.former_names, {"name": before.name, "until": today}]


def enter_route(*, name: str, stages: Iterable[dict[str, Any]], by: Actor, assumption: str = "") -> Route:
    """A route with its stages in their order; of each the body, and what else is not as usual."""
    with chain.write_transaction():
        route = enter(row=Route(name=name, assumption=assumption), by=by)
        for number, stage in enumerate(stages, start=1):
            enter(row=RouteStage(route=route, number=number, **stage), by=by)
        return route


def take_off(*, stage: RouteStage, reason: str, by: Person) -> RouteStage:
    """The body is asked no more along the route, from today. An edition that is under way keeps the route with which it
    set out, and the stage stays in the record."""
    with chain.write_transaction():
        stage = RouteStage.objects.select_for_update().get(pk=stage.pk)
        raise_if_errors(refusals_to_take_off(stage=stage, reason=reason, by=by))
        stage.taken_off_on = timezone.localdate()
        return chain.save_with_entry(stage, action="routestage.taken_off", by=by, why=reason)


def refusals_to_take_off(*, stage: RouteStage, by: Person, reason: str | None = None) -> list[str]:
    """Why it stays on its route."""
    found = refusals_to_keep(row=stage, by=by) + _taken_off(stage)
    if reason is not None and not reason.strip():
        found.append(ErrorDetail("Enter a reason for removing this stage.", code="reason_required"))
    return found


def person_of_account(*, user: Any, by: Actor) -> Person:
    """Who acts with an account; entered under its name if they are not there yet."""
    with chain.write_transaction():
        held = Person.objects.filter(user=user).first()
        return held or enter(row=Person(name=str(user), user=user), by=by)


def find_body(name: str) -> Body | None:
    """By its name, however that is written, or by one that it alone had: a paper of then says that."""
    if found := Body.objects.filter(name__iexact=name).first():
        return found
    spoken = name.casefold()
    former = [each for each in Body.objects.exclude(former_names=[]) if spoken in each.former_names_said]
    return former[0] if len(former) == 1 else None


def body_named(*, name: str, by: Actor) -> Body:
    """The body that has that name, or had it; entered if it is not there yet."""
    with chain.write_transaction():
        return find_body(name) or enter(row=Body(name=name, slug=slugify(name)[:100]), by=by)


def part_from_account(*, user: Any, by: Actor | None = None) -> None:
    """The person stays when their account goes, and nobody acts as them. Without `by` the site does it, since the
    account is being deleted."""
    with chain.write_transaction():
        for person in Person.objects.select_for_update().filter(user=user):
            person.user, person.salt = None, new_salt()
            chain.save_with_entry(person, action="person.account_deleted", by=by or System("accounts"))


def refusals(*, row: Row, by: Actor) -> list[str]:
    """Why `by` does not enter the row so: a clerk of a body that it is about does, or any clerk where it is about none
    yet. A command was run by who set the site up."""
    found = refusals_to_keep(row=row, by=by) if isinstance(by, Person) else []
    if isinstance(row, Person) and isinstance(by, Person):
        return found or _refusals_of_account(row, by)
    if isinstance(row, RouteStage) and row.route_id and row.body_id:
        return found or _taken_off(row) or _circles_with(row)
    return found


def refusals_to_keep(*, row: Row, by: Person) -> list[str]:
    """Why `by` is not the one to write the row, whatever they would write."""
    about = bodies_about(row)
    if not about:
        return appointments.refusals_to_keep(by=by)
    found = [appointments.refusals_to_keep(by=by, body=body) for body in about]
    return [] if any(not reasons for reasons in found) else found[0]


def bodies_about(row: Row) -> list[Body]:
    """The bodies whose clerks write the row."""
    if row.pk is None and not isinstance(row, RouteStage):
        return []
    match row:
        case Person():
            held = Q(appointments__person=row) | Q(memberships__person=row)
            return list(Body.objects.filter(held).distinct())
        case Route():
            # Of a route without a stage, those that had one.
            asked = row.stages.standing() if row.stages.standing().exists() else row.stages.all()
            return list(Body.objects.filter(pk__in=asked.values_list("body", flat=True)))
        case RouteStage():
            return bodies_about(row.route) if row.route_id else []
    return [row]


def _refusals_of_account(person: Person, by: Person) -> list[str]:
    """Nobody makes themselves somebody else: not by taking a person's place, nor by giving it away. An account takes
    over every post its person holds, so the clerk of each body agrees: the same one."""
    before = Person.objects.filter(pk=person.pk).values_list("user_id", flat=True).first()
    if person.user_id == before:
        return []
    if person.user_id and person.user_id == by.user_id:
        return [ErrorDetail("You cannot link your own account. Ask another clerk to do it.", code="own_account")]
    if before:
        return [
            ErrorDetail(
                "This person is already linked to another account. The link cannot be changed.",
                code="account_already_linked",
            )
        ]
    if person.pk is None:
        return []
    if person.appointments.filter(body=None).exists():
        return [
            ErrorDetail(
                "This person holds a council-wide post. Ask the site administrator to link their account using "
                "“manage.py appoint”.",
                code="account_for_council_wide_post",
            )
        ]
    posts = Body.objects.filter(appointments__person=person).distinct()
    lacking = [body for body in posts if appointments.refusals_to_keep(by=by, body=body)]
    return [
        ErrorDetail(
            f"This person holds a post at the {body}. Ask its clerk to link the account.", code="account_for_other_body"
        )
        for body in lacking[:1]
    ]


def _taken_off(stage: RouteStage) -> list[str]:
    if stage.taken_off_on is None:
        return []
    return [
        ErrorDetail(
            f"This stage was removed from the approval route on {format_date(stage.taken_off_on)}. Add a new "
            "stage instead.",
            code="stage_already_removed",
        )
    ]


def _circles_with(stage: RouteStage) -> list[str]:
    """Whether the route would come back to where it was with the stage as it is now."""
    if stage.number is None:
        return []
    stages = [*stage.route.stages.standing().exclude(pk=stage.pk), stage]
    return approval_routes.validate_no_loops(stages) + approval_routes.validate_workshop_position(stages)


def _faults(row: Row) -> list[str]:
    try:
        row.full_clean()
    except ValidationError as invalid:
        return list(invalid.messages)
    return []

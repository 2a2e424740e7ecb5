"""Set up the default routes: a strategy goes to a workshop and two boards, and an action plan to the boards alone."""

from django.forms import model_to_dict
from django.utils import timezone
from django.utils.text import slugify

from governance.bodies.actions import base, registers, terms
from governance.core.ledger import chain
from governance.core.ledger.actors import Actor
from governance.documents import routes
from governance.documents.implications import HEALTH_INEQUALITIES, OFFERED_BY_DEFAULT
from governance.exceptions import raise_if_errors
from governance.models import Body, ImplicationType, LegalKind, Route, RouteStage
from governance.rules import approval_routes
from governance.states import Outcome
from signpost.errors import ErrorDetail

NAME = "Workshop, then Partnership Board, then Health and Wellbeing Board"
PLAN_ROUTE_NAME = "Boards only, with no workshop"
WORKSHOP_NAME = "Partnership workshop"
BOARD_ACCEPTS = [Outcome.APPROVED, Outcome.APPROVED_WITH_CONDITIONS, Outcome.ENDORSED]


def create_default_route(
    *, partnership_board: Body, health_board: Body, by: Actor, workshop_body: Body | None = None, assumption: str = ""
) -> Route:
    """Create the routes and return the strategy's. Papers to both boards then need a health inequalities impact."""
    boards = (partnership_board, health_board)
    with chain.write_transaction():
        errors = validate_default_route(by=by)
        if partnership_board == health_board:
            errors.append(ErrorDetail("Choose two different boards.", code="same_board"))
        raise_if_errors(
            errors or [error for body in boards for error in base.validate_register_access(by=by, body=body)]
        )
        workshop = {
            "body": workshop_body or _get_or_create_workshop_body(by=by),
            "purpose": RouteStage.Purpose.WORKSHOP,
            "accepts": [Outcome.NOTED],
        }
        stages = [workshop, *({"body": body, "accepts": BOARD_ACCEPTS} for body in boards)]
        route = registers.create_route(name=NAME, assumption=assumption, stages=stages, by=by)
        for body in boards:
            _require_health_inequalities(body=body, by=by)
        _offer_default_implications(by=by)
        create_plan_route(by=by)
        return route


def create_plan_route(*, by: Actor) -> None:
    """Copy the strategy route without its workshop, unless its first board already has such a route. Idempotent."""
    strategy_route = routes.workshop_routes().first()
    stages = approval_routes.board_stages(strategy_route) if strategy_route else []
    if not stages or routes.routes_without_workshop(stages[0].body) or Route.objects.filter(name=PLAN_ROUTE_NAME):
        return
    copies = [model_to_dict(stage, exclude=["id", "route", "number"]) | {"body": stage.body} for stage in stages]
    registers.create_route(name=PLAN_ROUTE_NAME, stages=copies, by=by)


def validate_default_route(*, by: Actor) -> list[str]:
    if existing := routes.workshop_routes().first():
        message = f"Strategies already have a route that starts with a workshop: “{existing}”."
        return [ErrorDetail(message, code="route_exists")]
    return base.validate_register_access(by=by)


def _get_or_create_workshop_body(*, by: Actor) -> Body:
    body = registers.get_or_create_body(name=WORKSHOP_NAME, by=by)
    if not body.terms.exists():
        terms.agree_terms(body=body, legal_kind=LegalKind.WORKSHOP, valid_from=timezone.localdate(), by=by)
    return body


def _require_health_inequalities(*, body: Body, by: Actor) -> None:
    code = slugify(HEALTH_INEQUALITIES)
    kind = body.implication_types.filter(code=code, document_kind="").first()
    kind = kind or ImplicationType(body=body, code=code, name=HEALTH_INEQUALITIES)
    kind.required = True
    chain.save_with_entry(kind, action="implicationtype.asked_for", by=by)


def _offer_default_implications(*, by: Actor) -> None:
    for order, name in enumerate(OFFERED_BY_DEFAULT, start=1):
        code = slugify(name)
        if not ImplicationType.objects.filter(body=None, code=code).exists():
            kind = ImplicationType(code=code, name=name, required=False, order=order)
            chain.save_with_entry(kind, action="implicationtype.offered", by=by)

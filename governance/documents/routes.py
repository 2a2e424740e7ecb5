"""Find a draft's workshop, and the approval route that the draft is expected to take."""

from collections import defaultdict
from collections.abc import Collection
from datetime import date
from functools import cached_property

from django.db.models import Q, QuerySet

from governance.core.ledger import visibility
from governance.documents import implications
from governance.models import Body, Document, Edition, Route, RouteStage, Workshop
from governance.rules import approval_routes
from governance.states import EditionState


def current_workshops() -> QuerySet[Workshop]:
    """Return planned and completed workshops, including those for private drafts."""
    return Workshop.objects.exclude(state=Workshop.State.CANCELLED).select_related("edition__document", "body", "route")


def public_workshops() -> QuerySet[Workshop]:
    """Return the workshops that may appear on a public page or in a report, with any redactions applied."""
    return current_workshops().exclude(edition__in=visibility.private_editions()).for_the_public()  # type: ignore[attr-defined]


def workshop_for(edition: Edition) -> Workshop | None:
    return get_workshops([edition]).get(edition.pk)


def get_workshops(editions: Collection[Edition]) -> dict[int, Workshop]:
    """Return each edition's first planned or completed workshop, by edition ID."""
    return {workshop.edition_id: workshop for workshop in current_workshops().filter(edition__in=editions).reverse()}


def workshop_as_at(edition: Edition, day: date) -> Workshop | None:
    """Return the draft's public workshop, if it had been held or arranged by `day`."""
    arranged = Workshop.history.filter(history_date__date__lte=day).values("id")
    return public_workshops().filter(Q(held_on__lte=day) | Q(pk__in=arranged), edition=edition).last()


def workshop_routes() -> QuerySet[Route]:
    """Return the routes that start with a workshop, oldest first."""
    stages = RouteStage.objects.current().filter(purpose=RouteStage.Purpose.WORKSHOP)
    return Route.objects.filter(pk__in=stages.values("route")).order_by("pk")


def default_route(edition: Edition) -> Route | None:
    """Return the route that a draft takes unless its lead officer chooses another."""
    was_submitted = edition.passages.exists()
    return RouteChooser().find_default(edition.document, workshop_for(edition), was_submitted=was_submitted)


def routes_without_workshop(body: Body) -> QuerySet[Route]:
    """Return the routes that include a body and have no workshop, oldest first."""
    stages = RouteStage.objects.current().filter(body=body)
    return Route.objects.filter(pk__in=stages.values("route")).exclude(pk__in=workshop_routes()).order_by("pk")


def expected_route(edition: Edition) -> Route | None:
    """Return the usable route that a draft is most likely to take. Its lead officer chooses when they submit it."""
    was_submitted = edition.passages.exists()
    return RouteChooser().find_expected(edition.document, workshop_for(edition), was_submitted=was_submitted)


def expected_implications(edition: Edition, route: Route | None) -> list[implications.Line]:
    """Return the edition's implications. For a draft, include those that the boards on `route` will ask for."""
    if route is None or edition.state != EditionState.DRAFTING:
        return implications.of_edition(edition)
    return implications.of_edition(edition, also=[stage.body_id for stage in approval_routes.board_stages(route)])


def others_awaiting_approval(edition: Edition) -> QuerySet[Edition]:
    """Return the document's other editions that have been submitted and not yet decided."""
    return edition.document.editions.filter(state=EditionState.IN_GOVERNANCE).exclude(pk=edition.pk)


class RouteChooser:
    """Loads every route once, so that choosing for many drafts costs no more queries than for one."""

    @cached_property
    def _routes(self) -> list[Route]:
        return list(Route.objects.order_by("pk"))

    @cached_property
    def _stages(self) -> dict[int, list[RouteStage]]:
        stages = defaultdict(list)
        for stage in RouteStage.objects.current():
            stages[stage.route_id].append(stage)
        return stages

    @cached_property
    def with_workshop(self) -> list[Route]:
        return [route for route in self._routes if any(stage.is_workshop for stage in self.get_stages(route))]

    @cached_property
    def _without_workshop(self) -> list[Route]:
        return [route for route in self._routes if route not in self.with_workshop]

    def get_stages(self, route: Route) -> list[RouteStage]:
        return self._stages[route.pk]

    def find_default(self, document: Document, workshop: Workshop | None, *, was_submitted: bool) -> Route | None:
        """Return the route that a draft takes unless its lead officer chooses another.

        A draft with a workshop stays on that workshop's route. A strategy that has never been submitted takes the
        oldest workshop route that includes its overseeing body. Other drafts have no default.
        """
        if workshop:
            return workshop.route
        if document.kind != Document.Kind.STRATEGY or was_submitted:
            return None
        return next(iter(self._filter_by_overseer(self.with_workshop, document)), None)

    def find_expected(self, document: Document, workshop: Workshop | None, *, was_submitted: bool) -> Route | None:
        """Return the usable route that a draft is most likely to take."""
        likely = [
            self.find_default(document, workshop, was_submitted=was_submitted),
            *self._filter_by_overseer(self._without_workshop, document),
            *sorted(self._without_workshop, key=lambda route: route.name),
            *self.with_workshop,
        ]
        for route in likely:
            if route and not approval_routes.validate_stages(route, self.get_stages(route)):
                return route
        return None

    def _filter_by_overseer(self, routes: list[Route], document: Document) -> list[Route]:
        body_id = document.overseen_by_id
        return [route for route in routes if any(stage.body_id == body_id for stage in self.get_stages(route))]

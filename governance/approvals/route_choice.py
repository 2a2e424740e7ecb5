"""Choose the approval route that a draft is expected to take."""

from collections import defaultdict
from functools import cached_property

from governance.models import Document, Route, RouteStage, Workshop
from governance.rules import approval_routes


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

"""The screens for approval routes."""

import pytest
from django.urls import reverse

from governance.models import Route, RouteStage
from tests.governance.support import officers

pytestmark = pytest.mark.django_db


def test_a_route_is_entered_with_its_stages(cast, clerk):
    clerk.post(reverse("governance_routes_modeladmin_create"), {"name": "Straight to the board", "assumption": ""})
    route = Route.objects.get(name="Straight to the board")
    stage = {"route": route.pk, "number": 1, "body": cast.board.pk, "purpose": "decide", "notice_days": 5}
    clerk.post(
        reverse("governance_route-stages_modeladmin_create"),
        stage | {"accepts": ["approved", "endorsed"], "effective_after_days": 0, "amending": "alone"},
    )

    entered = route.stages.get()
    assert (entered.accepts, entered.amending) == (["approved", "endorsed"], RouteStage.Amending.ALONE)
    shown = officers.text(clerk.get(reverse("governance_routes_modeladmin_inspect", args=[route.pk])))
    assert "proceeds when approved or endorsed" in shown

import pytest

from governance.approvals.actions import default_route
from tests.governance.support import approval_rounds


@pytest.fixture(scope="module")
def default_route_data(module_db):
    """Module data with a draft and the default approval route."""
    cast = approval_rounds.boards()
    route = default_route.create_default_route(partnership_board=cast.board, health_board=cast.wellbeing, by=cast.clerk)
    return {"cast": cast, "default": route, "draft": approval_rounds.draft(cast, "First draft.")}

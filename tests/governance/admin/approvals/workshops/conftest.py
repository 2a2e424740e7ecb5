"""The screens share the feature's fixtures."""

from tests.governance.approvals.conftest import default_route_data

__all__ = ["default_route_data"]

"""The screens share the feature's fixtures."""

from tests.governance.plan.conftest import (
    approved_plan_data,
    draft_plan_data,
    ending_plan_data,
    measured_plan_data,
    rate_indicator,
    travel_plan,
    two_action_plan_data,
)

__all__ = [
    "approved_plan_data",
    "draft_plan_data",
    "ending_plan_data",
    "measured_plan_data",
    "rate_indicator",
    "travel_plan",
    "two_action_plan_data",
]

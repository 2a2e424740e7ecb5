"""The screens share the feature's fixtures."""

from tests.governance.imports.tracker.conftest import existing_plan_data

__all__ = ["existing_plan_data"]
